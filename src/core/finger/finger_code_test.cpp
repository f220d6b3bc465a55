#include "core/finger/finger_code.h"

#include <gtest/gtest.h>

#include "core/finger/dice.h"
#include "core/finger/invented_finger.h"

namespace caduceus::finger {
namespace {

Touch touch_of(std::uint64_t finger, unsigned touch) { return read_touch(draw_touch(finger, touch)).value(); }
Code code_of_picture(const Picture& picture) { return code_of(std::array{read_touch(picture).value()}, Use::open).value(); }

Plane as_plane(const Picture& picture) {
  auto pixel = picture.gray.expose().begin();
  return plane_of(static_cast<int>(picture.width), static_cast<int>(picture.height), [&](int, int) { return *pixel++; });
}

Picture as_picture(const Plane& plane) {
  Picture picture{static_cast<std::size_t>(plane.width()), static_cast<std::size_t>(plane.height()), 0, SecretBytes(plane.values().size())};
  std::ranges::transform(plane.values(), picture.gray.expose().begin(),
                         [](float gray) { return static_cast<Byte>(std::clamp(gray, 0.F, 255.F)); });
  return picture;
}

std::optional<Problem> problem_of(const Picture& picture) {
  const auto touch = read_touch(picture);
  return touch ? std::nullopt : std::optional(touch.error());
}

void expect_misfit(const std::vector<Touch>& touches, std::size_t touch, Problem problem) {
  const auto code = code_of(touches, Use::enrol);
  ASSERT_FALSE(code);
  EXPECT_EQ(code.error().touch, touch);
  EXPECT_EQ(code.error().problem, problem);
  EXPECT_TRUE(code_of(touches, Use::open));
}

TEST(finger_code, a_finger_matches_itself_and_no_other) {
  std::vector<Code> enrolled, scanned;
  for (std::uint64_t n = 1; n <= 4; ++n) {
    enrolled.push_back(code_of(std::array{touch_of(n, 1), touch_of(n, 2), touch_of(n, 3), touch_of(n, 4)}, Use::enrol).value());
    scanned.push_back(code_of(std::array{touch_of(n, 5), touch_of(n, 6)}, Use::open).value());
  }
  for (std::size_t i = 0; i < enrolled.size(); ++i) {
    for (std::size_t j = 0; j < scanned.size(); ++j) EXPECT_EQ(wrong_bits(enrolled[i], scanned[j]) <= tolerance, i == j) << i << ' ' << j;
  }
}

// Enrolled patients depend on this code. An extractor that makes another one is a new kind of scan.
TEST(finger_code, the_code_is_frozen) {
  constexpr std::string_view hex =
"45b6521c2ce826865ee2011b5761057772910dce587ecbddd8a3ecc1d91060f38c5a3621b506eca2c95b2542859fda60d3f7d61a004769038c3745b5c6b74366"
"4b78ebaf76fb0ce4648cc3b07ad042d8a87d9e1487e82bcd1e8bf448238da4164a410c574e797ce450a073656985b9cf684ff3f63bb117f401e338efc1457025"
"f4d2668f20d2ad6ada5a6ff1d2f82a2c9347ce9d910326a61295cce48b80e056d4d737fa61172cdb90e4121a10de42152b822a465afa02f063245198f35d4101"
"e881cdf9e7d264824a43f28d8d2975c21fab2ea84885b8be820d41743ed33e2094775feec845139c8a01ca5f9d9faf6f919619d8844177c47871f356237b1f7c";
  Code frozen;
  std::ranges::copy(from_hex(hex).value(), frozen.expose().begin());
  EXPECT_LE(wrong_bits(code_of_picture(draw_touch(1, 1)), frozen), 32U);
}

TEST(finger_code, angle_resolution_and_polarity_do_not_matter) {
  const Code code = code_of_picture(draw_touch(2, 1));
  const Plane print = as_plane(draw_touch(2, 2));
  const auto distance = [&](const Plane& changed) { return wrong_bits(code, code_of_picture(as_picture(changed))); };
  const std::size_t limit = distance(print) + 100;
  ASSERT_LT(limit, tolerance);
  for (const float angle : {0.7F, pi / 2, pi}) {
    const Complex turn = std::polar(1.F, angle);
    EXPECT_LT(distance(plane_of(440, 440, [&](int x, int y) { return print.at(point_at(x - 220, y - 220) * turn + point_at(160, 200)); })),
              limit)
        << angle;
  }
  for (const float factor : {0.5F, 2.F}) EXPECT_LT(distance(scaled(print, factor)), limit) << factor;
  EXPECT_LT(distance(plane_like(print, [&](int x, int y) { return 255 - print(x, y); })), limit);
  EXPECT_LT(distance(plane_of(1600, 1500, [&](int x, int y) { return print.nearest(x - 900, y - 200); })), limit);
}

TEST(finger_code, enrolment_names_the_touch_that_does_not_belong) {
  const Touch a = touch_of(1, 1), b = touch_of(1, 2), c = touch_of(1, 3), stranger = touch_of(2, 1);
  expect_misfit({stranger, a, b, c}, 0, Problem::other_finger);
  expect_misfit({a, b, c, stranger}, 3, Problem::other_finger);
  expect_misfit({a, b, stranger, touch_of(2, 2)}, 2, Problem::other_finger);
  expect_misfit({a, b, a, c}, 2, Problem::same_touch);
}

TEST(finger_code, impossible_sizes_are_refused) {
  EXPECT_EQ(problem_of({}), Problem::too_small);
  EXPECT_EQ(problem_of(as_picture(Plane(400, 60))), Problem::too_small);
  EXPECT_EQ(problem_of({300, 300, 500, SecretBytes(299)}), Problem::not_a_picture);
  EXPECT_EQ(problem_of({SIZE_MAX / 2 + 1, 256, 500, {}}), Problem::too_large);
}

TEST(finger_code, poor_touches_are_refused) {
  const Plane print = as_plane(draw_touch(3, 1));
  EXPECT_EQ(problem_of(as_picture(plane_like(print, [&](int x, int y) { return 240 + print(x, y) / 40; }))), Problem::faint);
  EXPECT_EQ(problem_of(as_picture(plane_of(100, 100, [&](int x, int y) { return print(x + 100, y + 100); }))), Problem::partial);
  EXPECT_TRUE(problem_of(as_picture(blurred(print, 8))));
}

TEST(finger_code, other_pictures_are_refused) {
  Dice dice(1, 1);
  const Plane noise = plane_of(300, 300, [&](int, int) { return dice.between(0, 255); });
  EXPECT_EQ(problem_of(as_picture(Plane(300, 300, 255))), Problem::faint);
  EXPECT_EQ(problem_of(as_picture(noise)), Problem::smudged);
  EXPECT_EQ(problem_of(as_picture(blurred(noise, 1.5F))), Problem::smudged);
  EXPECT_EQ(problem_of(as_picture(plane_like(noise, [](int x, int) { return x % 9 < 4 ? 0.F : 255.F; }))), Problem::smudged);
}

}  // namespace
}  // namespace caduceus::finger
