// Makes the floors that call blst. blst's values are made of encodings, and CHECKed to be what they should be.
#include <blst.h>
#include <blst_aux.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "bench/floor.h"
#include "core/base/check.h"
#include "core/base/rng.h"

namespace caduceus::bench {
namespace {

using WideHash = ByteArray<48>;  // hash_to_field reduces it mod r

blst_p1_affine affine_g1(ByteView bytes) {
  blst_p1_affine point;
  CHECK(bytes.size() == 48 && blst_p1_uncompress(&point, bytes.data()) == BLST_SUCCESS);
  return point;
}

blst_p2_affine affine_g2(ByteView bytes) {
  blst_p2_affine point;
  CHECK(bytes.size() == 96 && blst_p2_uncompress(&point, bytes.data()) == BLST_SUCCESS);
  return point;
}

blst_p1 jacobian_g1(ByteView bytes) {
  const blst_p1_affine affine = affine_g1(bytes);
  blst_p1 point;
  blst_p1_from_affine(&point, &affine);
  return point;
}

blst_scalar scalar(ByteView big_endian) {
  blst_scalar value;
  CHECK(big_endian.size() == 32);
  blst_scalar_from_bendian(&value, big_endian.data());
  return value;
}

// Hashes to Zr by blst_expand_message_xmd and blst_scalar_from_be_bytes.
void hash_to_scalar(blst_scalar& out, const HashInput& input) {
  WideHash wide;
  blst_expand_message_xmd(wide.data(), wide.size(), input.bytes.data(), input.bytes.size(), as_bytes(input.tag).data(), input.tag.size());
  blst_scalar_from_be_bytes(&out, wide.data(), wide.size());
}

// Hashes to G1 by blst_hash_to_g1.
void hash_to_g1(blst_p1& out, const HashInput& input) {
  blst_hash_to_g1(&out, input.bytes.data(), input.bytes.size(), as_bytes(input.tag).data(), input.tag.size(), nullptr, 0);
}

// MultiProduct has room for the sum of products of a number of points, with the scalars side by side. blst reads up to
// 8 bytes beyond the last scalar.
struct MultiProduct {
  explicit MultiProduct(std::size_t count) : scalars(count + 1), scratch(blst_p1s_mult_pippenger_scratch_sizeof(count) / sizeof(limb_t)) {}

  // Calls blst_p1s_mult_pippenger.
  void operator()(blst_p1& out, const std::vector<blst_p1_affine>& points) {
    const std::array<const blst_p1_affine*, 2> first_point{points.data(), nullptr};
    const std::array<const Byte*, 2> first_scalar{scalars.data()->b, nullptr};
    blst_p1s_mult_pippenger(&out, first_point.data(), points.size(), first_scalar.data(), 255, scratch.data());
  }

  std::vector<blst_scalar> scalars;
  std::vector<limb_t> scratch;
};

// Checks Π e(g1[i], g2[i]) = 1 by blst_miller_loop_n and blst_final_exp.
template <std::size_t N>
bool product_is_one(const std::array<blst_p1_affine, N>& g1, const std::array<blst_p2_affine, N>& g2) {
  const std::array<const blst_p1_affine*, 2> first_g1{g1.data(), nullptr};
  const std::array<const blst_p2_affine*, 2> first_g2{g2.data(), nullptr};
  blst_fp12 product;
  blst_miller_loop_n(&product, first_g2.data(), first_g1.data(), N);
  blst_final_exp(&product, &product);
  return blst_fp12_is_one(&product);
}

// blst_hash_to_g1 of every input, and one blst_p1s_to_affine.
void hash_all(std::vector<blst_p1_affine>& out, std::vector<blst_p1>& room, const std::vector<HashInput>& inputs) {
  for (std::size_t i = 0; i < inputs.size(); ++i) hash_to_g1(room[i], inputs[i]);
  const std::array<const blst_p1*, 2> first{room.data(), nullptr};
  blst_p1s_to_affine(out.data(), first.data(), inputs.size());
}

// Bench is what the primitives are called on. No call uses another one's result, which is at least as fast as if it
// did.
struct Bench {
  blst_scalar scalar{};
  blst_p1 p1{};
  blst_p2 p2{};
  blst_p1_affine p1_affine{};
  blst_p2_affine p2_affine{};
  ByteArray<48> p1_bytes{};
  ByteArray<96> p2_bytes{};

  Bench() {
    SeededRng rng(1);
    const auto bytes = rng.bytes<32>();
    blst_scalar_from_be_bytes(&scalar, bytes.data(), bytes.size());
    // These are Jacobian, as multiplication leaves them.
    blst_p1_mult(&p1, blst_p1_generator(), scalar.b, 255);
    blst_p2_mult(&p2, blst_p2_generator(), scalar.b, 255);
    blst_p1_to_affine(&p1_affine, &p1);
    blst_p2_to_affine(&p2_affine, &p2);
    blst_p1_compress(p1_bytes.data(), &p1);
    blst_p2_compress(p2_bytes.data(), &p2);
  }
};

void repeat(std::size_t times, const auto& work) {
  for (std::size_t i = 0; i < times; ++i) work();
}

}  // namespace

// 1 blst_miller_loop, 1 blst_final_exp
Work pairing_floor(ByteView g1, ByteView g2) {
  return [p = affine_g1(g1), q = affine_g2(g2)] {
    blst_fp12 value;
    blst_miller_loop(&value, &q, &p);
    blst_final_exp(&value, &value);
    return !blst_fp12_is_one(&value);
  };
}

// 1 blst_p2s_add of q points, 1 blst_hash_to_g1, 1 blst_p1_to_affine, 1 blst_p2_to_affine, 1 blst_miller_loop_n of 2, 1
// blst_final_exp
Work quorum_floor(const QuorumFloor& input) {
  std::vector<blst_p2_affine> keys(input.public_keys.size());
  std::ranges::transform(input.public_keys, keys.begin(), affine_g2);
  blst_p1 negative = jacobian_g1(input.sum);
  blst_p1_cneg(&negative, true);
  std::array<blst_p1_affine, 2> g1{};
  blst_p1_to_affine(&g1[1], &negative);
  std::array<blst_p2_affine, 2> g2{{{}, *blst_p2_affine_generator()}};

  return [keys, message = input.message, g1, g2]() mutable {
    blst_p2 key;
    const std::array<const blst_p2_affine*, 2> first{keys.data(), nullptr};
    blst_p2s_add(&key, first.data(), keys.size());
    blst_p2_to_affine(g2.data(), &key);
    blst_p1 hashed;
    hash_to_g1(hashed, message);
    blst_p1_to_affine(g1.data(), &hashed);
    return product_is_one(g1, g2);
  };
}

// 2 blst_expand_message_xmd and blst_scalar_from_be_bytes (t, h), 1 blst_p1_mult (T), 1 blst_p1_compress (T)
Work certificateless_sign_floor(const CertificatelessSignFloor& input) {
  return [nonce_input = input.nonce, challenge = input.challenge]() mutable {
    blst_scalar t;
    hash_to_scalar(t, nonce_input);
    blst_p1 nonce;
    blst_p1_mult(&nonce, blst_p1_generator(), t.b, 255);
    blst_p1_compress(&*(challenge.bytes.end() - 48), &nonce);
    blst_scalar h;
    hash_to_scalar(h, challenge);
    return true;
  };
}

// 2 blst_expand_message_xmd and blst_scalar_from_be_bytes (f, h), 1 blst_p1s_mult_pippenger of 3 terms (T'), 1
// blst_p1_compress (T')
Work certificateless_verify_floor(const CertificatelessVerifyFloor& input) {
  std::vector<blst_p1_affine> points(input.points.size());
  std::ranges::transform(input.points, points.begin(), affine_g1);
  MultiProduct multi_product(points.size());
  std::ranges::transform(input.scalars, multi_product.scalars.begin(), scalar);

  return [points, multi_product, factor = input.factor, challenge = input.challenge, expected = scalar(input.expected)]() mutable {
    blst_scalar f;
    hash_to_scalar(f, factor);
    blst_p1 nonce;
    multi_product(nonce, points);
    blst_p1_compress(&*(challenge.bytes.end() - 48), &nonce);
    blst_scalar h;
    hash_to_scalar(h, challenge);
    return std::ranges::equal(h.b, expected.b);
  };
}

// 1 blst_expand_message_xmd and blst_scalar_from_be_bytes (c), 1 blst_hash_to_g1 (P_w), 2 blst_p1_mult (ρ·P_w, c·K1),
// 2 blst_p1_add_or_double (S), 1 blst_p2_mult (T)
Work aggregate_sign_floor(const AggregateSignFloor& input) {
  return [challenge = input.challenge, string = input.string, k0 = jacobian_g1(input.k0), k1 = jacobian_g1(input.k1),
          rho = scalar(input.rho)] {
    blst_scalar c;
    hash_to_scalar(c, challenge);
    blst_p1 s;
    hash_to_g1(s, string);
    blst_p1_mult(&s, &s, rho.b, 255);
    blst_p1 second;
    blst_p1_mult(&second, &k1, c.b, 255);
    blst_p1_add_or_double(&s, &s, &k0);
    blst_p1_add_or_double(&s, &s, &second);
    blst_p2 t;
    blst_p2_mult(&t, blst_p2_generator(), rho.b, 255);
    return !blst_p1_is_inf(&s) && !blst_p2_is_inf(&t);
  };
}

// For n messages under one w this calls:
// n blst_expand_message_xmd and blst_scalar_from_be_bytes (c_i), 1 blst_p1s_add of n points (ΣQ0_i), 1
// blst_p1s_mult_pippenger of n terms (Σc_i·Q1_i), 1 blst_p1_add_or_double, 1 blst_hash_to_g1 (P_w), 1
// blst_p1s_to_affine of 2 points, 1 blst_miller_loop_n of 3, 1 blst_final_exp; cold: before these 2n blst_hash_to_g1, 2
// blst_p1s_to_affine of n points (Q0_i, Q1_i)
Work aggregate_verify_floor(AggregateVerifyFloor input) {
  const std::size_t n = input.challenges.size();
  std::vector<blst_p1> room(n);
  std::vector<blst_p1_affine> first(n);
  std::vector<blst_p1_affine> second(n);
  hash_all(first, room, input.signature0);
  hash_all(second, room, input.signature1);

  blst_p1 negative = jacobian_g1(input.s);
  blst_p1_cneg(&negative, true);
  std::array<blst_p1_affine, 3> g1{};
  blst_p1_to_affine(&g1[2], &negative);
  const std::array<blst_p2_affine, 3> g2{affine_g2(input.t), affine_g2(input.parameter), *blst_p2_affine_generator()};

  return [input = std::move(input), room = std::move(room), first = std::move(first), second = std::move(second),
          multi_product = MultiProduct(n), g1, g2, n]() mutable {
    if (input.cold) {
      hash_all(first, room, input.signature0);
      hash_all(second, room, input.signature1);
    }
    for (std::size_t i = 0; i < n; ++i) hash_to_scalar(multi_product.scalars[i], input.challenges[i]);
    std::array<blst_p1, 2> points{};
    hash_to_g1(points[0], input.string);
    multi_product(points[1], second);
    blst_p1 sum;
    const std::array<const blst_p1_affine*, 2> summands{first.data(), nullptr};
    blst_p1s_add(&sum, summands.data(), n);
    blst_p1_add_or_double(&points[1], &points[1], &sum);
    const std::array<const blst_p1*, 2> both{points.data(), nullptr};
    blst_p1s_to_affine(g1.data(), both.data(), 2);
    return product_is_one(g1, g2);
  };
}

Recipe operator+(Recipe a, const Recipe& b) {
  a.g1_multiplications += b.g1_multiplications;
  a.g2_multiplications += b.g2_multiplications;
  a.multi_products.insert(a.multi_products.end(), b.multi_products.begin(), b.multi_products.end());
  a.pairings.insert(a.pairings.end(), b.pairings.begin(), b.pairings.end());
  a.g1_hashes += b.g1_hashes;
  a.g2_hashes += b.g2_hashes;
  a.scalar_hashes += b.scalar_hashes;
  a.g1_decodings += b.g1_decodings;
  a.g2_decodings += b.g2_decodings;
  a.g1_encodings += b.g1_encodings;
  a.g2_encodings += b.g2_encodings;
  return a;
}

Work recipe_floor(const Recipe& recipe) {
  return [recipe, on = Bench()] {
    bool all_well = true;
    blst_p1 out1;
    blst_p2 out2;
    repeat(recipe.g1_multiplications, [&] { blst_p1_mult(&out1, &on.p1, on.scalar.b, 255); });
    repeat(recipe.g2_multiplications, [&] { blst_p2_mult(&out2, &on.p2, on.scalar.b, 255); });
    for (const std::size_t points : recipe.multi_products) {
      MultiProduct product(points);
      std::fill_n(product.scalars.begin(), points, on.scalar);
      product(out1, std::vector<blst_p1_affine>(points, on.p1_affine));
    }
    for (const std::size_t factors : recipe.pairings) {
      const std::vector<blst_p1_affine> g1(factors, on.p1_affine);
      const std::vector<blst_p2_affine> g2(factors, on.p2_affine);
      const std::array<const blst_p1_affine*, 2> first_g1{g1.data(), nullptr};
      const std::array<const blst_p2_affine*, 2> first_g2{g2.data(), nullptr};
      blst_fp12 value;
      blst_miller_loop_n(&value, first_g2.data(), first_g1.data(), factors);
      blst_final_exp(&value, &value);
      all_well = all_well && !blst_fp12_is_one(&value);
    }
    const HashInput input{Bytes(recipe.hash_size, 0x5a), "CADUCEUS-V1-H0"};
    repeat(recipe.g1_hashes, [&] { hash_to_g1(out1, input); });
    repeat(recipe.g2_hashes, [&] {
      blst_hash_to_g2(&out2, input.bytes.data(), input.bytes.size(), as_bytes(input.tag).data(), input.tag.size(), nullptr, 0);
    });
    blst_scalar hashed;
    repeat(recipe.scalar_hashes, [&] { hash_to_scalar(hashed, input); });
    repeat(recipe.g1_decodings, [&] {
      const blst_p1_affine point = affine_g1(on.p1_bytes);
      all_well = all_well && blst_p1_affine_in_g1(&point);
    });
    repeat(recipe.g2_decodings, [&] {
      const blst_p2_affine point = affine_g2(on.p2_bytes);
      all_well = all_well && blst_p2_affine_in_g2(&point);
    });
    ByteArray<96> bytes;
    repeat(recipe.g1_encodings, [&] { blst_p1_compress(bytes.data(), &on.p1); });
    repeat(recipe.g2_encodings, [&] { blst_p2_compress(bytes.data(), &on.p2); });
    return all_well;
  };
}

}  // namespace caduceus::bench
