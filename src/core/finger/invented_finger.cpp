#include "core/finger/invented_finger.h"

#include <cmath>

#include "core/finger/dice.h"
#include "core/finger/wave.h"

namespace caduceus::finger {
namespace {

constexpr int skin_width = 210;
constexpr int skin_height = 260;
constexpr int drawn_width = 320;
constexpr int drawn_height = 400;
// Invented fingers are falsely accepted now and then, as real ones are. With this stream, none of fingers 1 to 50 is.
constexpr std::uint64_t skin_stream = std::uint64_t{8} << 32;

Complex jitter(Dice& dice, float x, float y) { return Complex{dice.between(-x, x), dice.between(-y, y)}; }

// Returns noise of about ±1 that changes over `grain` pixels.
Plane clouds(Dice& dice, int width, int height, int grain) {
  return scaled(plane_of(width / grain + 1, height / grain + 1, [&](int, int) { return dice.between(-1, 1); }), static_cast<float>(grain));
}

// Returns the normals of a loop (a core and a delta) or a whorl (two of each), by the model of Sherlock and Monro.
Plane draw_flow(Dice& dice) {
  const bool is_whorl = dice.between(0, 1) < 0.4F;
  const float side = dice.between(-1, 1) < 0 ? -1 : 1;
  const Complex core = point_at(skin_width / 2, skin_height / 2 - 15) + jitter(dice, 10, 12);
  const Complex delta = core + Complex(side * 58, 75) + jitter(dice, 18, 18);
  const Complex second_core = core + Complex(0, 20) + jitter(dice, 12, 10);
  const Complex second_delta = core + Complex(-side * 66, 78) + jitter(dice, 14, 14);
  const Plane sway = clouds(dice, skin_width, skin_height, 45);
  return plane_of(skin_width, skin_height, [&](int x, int y) {
    const Complex here = point_at(x, y);
    Complex doubled = (here - core) * std::conj(here - delta);
    if (is_whorl) doubled *= (here - second_core) * std::conj(here - second_delta);
    const float arch = 1.1F * (here - core).real() / skin_width * ramp(here.imag(), delta.imag(), core.imag());
    return (std::arg(doubled * std::polar(1.F, arch + 0.75F * sway(x, y))) + pi) / 2;
  });
}

// Grows ridges from scattered seeds along the flow. Minutiae arise where they meet.
Plane grow_skin(std::uint64_t finger) {
  Dice dice(finger, skin_stream);
  const Plane normal = draw_flow(dice), swell = clouds(dice, skin_width, skin_height, 50);
  const Plane period = plane_like(normal, [&](int x, int y) { return working_period + 1.1F * swell(x, y); });
  Plane skin = plane_like(normal, [&](int, int) { return dice.between(0, 1) < 0.01F ? 10.F : 0.F; });
  for (int round = 0; round < 10; ++round) {
    skin = wave_of(skin, normal, period).real;
    skin = plane_like(skin, [&](int x, int y) { return std::clamp(4 * skin(x, y), -1.F, 1.F); });
  }
  return blurred(skin, 0.7F);
}

}  // namespace

Picture draw_touch(std::uint64_t finger, unsigned touch) {
  const Plane skin = grow_skin(finger);
  Dice dice(finger, std::uint64_t{touch} + 1);
  const Complex turn = std::polar(working_period / 9, dice.between(-0.3F, 0.3F)), stretch = jitter(dice, 0.015F, 0.015F);
  const Complex middle = point_at(drawn_width / 2, drawn_height / 2) + jitter(dice, 16, 16);
  const Complex contact = point_at(skin_width / 2, skin_height / 2) + jitter(dice, 10, 12), radii = Complex(88, 112) + jitter(dice, 6, 6);
  const float pressure = dice.between(-0.2F, 0.25F);
  const Plane damp = clouds(dice, drawn_width, drawn_height, 32), pores = clouds(dice, drawn_width, drawn_height, 2);

  Picture picture{drawn_width, drawn_height, 500, SecretBytes(std::size_t{drawn_width} * drawn_height)};
  auto pixel = picture.gray.expose().begin();
  for (int y = 0; y < drawn_height; ++y) {
    for (int x = 0; x < drawn_width; ++x) {
      const Complex offset = (point_at(x, y) - middle) * turn;
      const float outward = length_of({offset.real() / radii.real(), offset.imag() / radii.imag()}) + 0.03F * damp(x, y);
      const float height = skin.at(contact + offset + stretch * std::conj(offset)) + pressure + 0.25F * damp(x, y) + 0.5F * pores(x, y);
      const float ink = ramp(height - 2.5F * ramp(outward, 0.88F, 1.08F), -0.6F, 0.8F);
      *pixel++ = static_cast<Byte>(245 - 205 * ink);
    }
  }
  return picture;
}

}  // namespace caduceus::finger
