#include "core/threshold/products.h"

#include <bit>

#include "core/crypto/point_list.h"

namespace caduceus::threshold {
namespace {

constexpr std::size_t radix = 16;
constexpr std::size_t digit_count = 64;

// Returns table[index] after reading every entry.
template <class T>
T oblivious_entry(std::span<const T> table, std::uint64_t index) {
  using Words = std::array<std::uint64_t, sizeof(T) / 8>;
  Words chosen{};
  for (std::uint64_t i = 0; i < table.size(); ++i) {
    // The mask passes through a volatile, so that the compiler cannot turn it into a branch.
    const volatile std::uint64_t opaque = 0 - (((i ^ index) - 1) >> 63);
    const std::uint64_t mask = opaque;
    const auto words = std::bit_cast<Words>(table[i]);
    for (std::size_t w = 0; w < words.size(); ++w) chosen[w] |= words[w] & mask;
  }
  return std::bit_cast<T>(chosen);
}

// Digits writes a scalar as Σ (digit_i + 1)·16^i mod r. No table then needs the identity, which has no affine form.
class Digits {
 public:
  explicit Digits(const Scalar& scalar) : bytes_((scalar - all_ones()).encode()) {}
  std::uint64_t operator[](std::size_t i) const { return std::uint64_t{bytes_.expose()[31 - i / 2]} >> (i % 2 * 4) & 15U; }

 private:
  static const Scalar& all_ones() {
    static const Scalar ones = Scalar::reduce(Bytes(32, 0x11));
    return ones;
  }
  Secret<Bytes32> bytes_;
};

std::vector<AffineG1> small_multiples(const G1& point) {
  const AffineG1 step(point);
  std::array<G1, radix> multiples;
  G1 running;
  for (G1& multiple : multiples) multiple = running += step;
  return to_affine(std::span<const G1>(multiples));
}

template <class T>
T declassified(T value) {
  declassify(ByteView(reinterpret_cast<const Byte*>(&value), sizeof value));
  return value;
}

}  // namespace

SecretScalars random_scalars(std::size_t count, Rng& rng) {
  SecretScalars scalars(count);
  for (Scalar& scalar : scalars) scalar = Scalar::random(rng);
  return scalars;
}

G1 published(const G1& point) { return declassified(normalised(point)); }
Scalar published(Scalar scalar) { return declassified(scalar); }

G1 negated_if(unsigned bit, const G1& point) { return oblivious_entry<G1>(std::array{point, G1() - point}, bit); }

FixedBase::FixedBase(G1 base) : rows_(digit_count) {
  for (auto& row : rows_) {
    row = small_multiples(base);
    base = G1(row.back());
  }
}

G1 FixedBase::times(const Scalar& scalar) const {
  const Digits digits(scalar);
  G1 product;
  for (std::size_t i = 0; i < digit_count; ++i) product += oblivious_entry<AffineG1>(rows_[i], digits[i]);
  return product;
}

G1 secret_combination(std::span<const Scalar> scalars, std::span<const G1> points) {
  CHECK(scalars.size() == points.size());
  WipedVector<G1> columns(digit_count);
  for (std::size_t p = 0; p < points.size(); ++p) {
    const std::vector<AffineG1> row = small_multiples(points[p]);
    const Digits digits(scalars[p]);
    for (std::size_t i = 0; i < digit_count; ++i) columns[i] += oblivious_entry<AffineG1>(row, digits[i]);
  }
  G1 total;
  for (std::size_t i = digit_count; i-- > 0;) {
    for (std::size_t factor = 1; factor < radix; factor *= 2) total = total + total;
    total += columns[i];
  }
  return total;
}

G1 public_combination(std::span<const Scalar> scalars, std::span<const G1> points, std::size_t bits) {
  CHECK(scalars.size() == points.size());
  std::vector<Term<CurveG1>> terms(points.size());
  for (std::size_t i = 0; i < points.size(); ++i) terms[i] = {scalars[i], points[i]};
  return public_sum_of_products<CurveG1>(terms, bits);
}

std::vector<EncodedG1> encode_points(std::span<const G1> points) {
  std::vector<EncodedG1> encoded(points.size());
  std::ranges::transform(points, encoded.begin(), EncodedG1::of);
  return encoded;
}

Checked<std::vector<G1>> decode_points(std::span<const EncodedG1> encoded) { return decode_point_list(encoded); }

}  // namespace caduceus::threshold
