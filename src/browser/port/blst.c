// Compiles blst with faster products, sums and differences in BLS12-381's base field. It takes the place of blst's own unit, server.c.
//
// WebAssembly has no carry flag, so blst's portable product spends most of its time on passing carries between 32-bit words. With limbs of
// 30 bits, the 13 products of a column fit into 64 bits together, and a column needs one carry. Everything outside the product keeps blst's
// representation: twelve words in Montgomery's form, with R = 2^384.
//
// The operands are secrets. The three functions field_… have no branch, and no address depends on an operand. test/browser/curve_test.mjs
// checks that in the module that is shipped, and compares the results with native blst.

// clang-format off
#include "keygen.c"
#include "hash_to_field.c"
#include "e1.c"
#include "map_to_g1.c"
#include "e2.c"
#include "map_to_g2.c"
#include "fp12_tower.c"
#include "pairing.c"
#include "aggregate.c"
#include "exp.c"
#include "sqrt.c"
#include "recip.c"
#include "bulk_addition.c"
#include "multi_scalar.c"
#include "consts.c"

// The portable versions of the six functions at the end of this file get other names, and the linker drops them.
#define add_mod_384 unused_add_mod_384
#define sub_mod_384 unused_sub_mod_384
#define mul_mont_384 unused_mul_mont_384
#define sqr_mont_384 unused_sqr_mont_384
#define mul_mont_384x unused_mul_mont_384x
#define sqr_n_mul_mont_383 unused_sqr_n_mul_mont_383
#include "no_asm.h"
#undef add_mod_384
#undef sub_mod_384
#undef mul_mont_384
#undef sqr_mont_384
#undef mul_mont_384x
#undef sqr_n_mul_mont_383

#undef __BLST_NO_ASM__  // vect.c would include no_asm.h again
#include "vect.c"
#include "exports.c"
// clang-format on

#include <stdint.h>

// Unrolling a loop with constant bounds also removes the conditions on its counter.
#define UNROLLED _Pragma("clang loop unroll(full)")
#define INLINED static inline __attribute__((always_inline))

enum { word_bits = 32, word_count = 12, limb_bits = 30, limb_count = 13 };
static const uint64_t limb_mask = (1U << limb_bits) - 1;
static const uint64_t minus_inverse_of_p = 0x3ffcfffd;  // modulo 2^30

// Cuts words · 2^shift into limbs. REQUIRES: shift is at most 6, so that nothing is lost.
INLINED void cut_into_limbs(uint64_t limbs[limb_count], const vec384 words, int shift) {
  limbs[0] = (uint64_t)words[0] << shift & limb_mask;
  UNROLLED for (int i = 1; i < limb_count; ++i) {
    const int bit = i * limb_bits - shift, word = bit / word_bits;
    const uint64_t above = word + 1 < word_count ? words[word + 1] : 0;
    limbs[i] = (above << word_bits | words[word]) >> bit % word_bits & limb_mask;
  }
}

// Keeps the lowest 384 bits. No word begins beyond bit 22 of a limb, so two limbs cover each.
INLINED void join_into_words(vec384 words, const uint64_t limbs[limb_count]) {
  UNROLLED for (int i = 0; i < word_count; ++i) {
    const int bit = i * word_bits, limb = bit / limb_bits;
    words[i] = (limb_t)((limbs[limb + 1] << limb_bits | limbs[limb]) >> bit % limb_bits);
  }
}

// Subtracts p from a value, unless the value is less than p.
INLINED void subtract_p_if_possible(uint64_t value[limb_count], const uint64_t p[limb_count]) {
  uint64_t difference[limb_count];
  uint64_t borrow = 0;
  UNROLLED for (int i = 0; i < limb_count; ++i) {
    const uint64_t limb = value[i] - p[i] - borrow;
    difference[i] = limb & limb_mask;
    borrow = limb >> 63;
  }
  uint64_t keeps_value = 0 - borrow;
  launder(keeps_value);  // The compiler must not learn that this is a condition.
  UNROLLED for (int i = 0; i < limb_count; ++i) value[i] = difference[i] ^ ((difference[i] ^ value[i]) & keeps_value);
}

// Computes a · b / 2^384 modulo p, column by column. Thirteen limbs divide by 2^390, so `a` is multiplied by 2^6 first. The result is
// reduced if one operand is; blst passes an unreduced one when it converts to Montgomery's form. The result may overwrite an operand.
__attribute__((noinline)) static void field_product(vec384 result, const vec384 a, const vec384 b) {
  uint64_t x[limb_count], y[limb_count], p[limb_count];
  cut_into_limbs(x, a, limb_count * limb_bits - word_count * word_bits);
  cut_into_limbs(y, b, 0);
  cut_into_limbs(p, BLS12_381_P, 0);

  uint64_t m[limb_count];  // is chosen so that the lower thirteen limbs of x · y + m · p are zero
  uint64_t upper[limb_count];
  uint64_t carry = 0;
  UNROLLED for (int column = 0; column < 2 * limb_count - 1; ++column) {
    // Each sum has at most 13 terms below 2^60, and less than 2^36 besides. Both together could overflow, so they are carried apart.
    uint64_t of_operands = 0, of_modulus = carry;
    UNROLLED for (int i = 0; i < limb_count; ++i) {
      const int j = column - i;
      if (j >= 0 && j < limb_count) of_operands += x[i] * y[j];
      if (j > 0 && j < limb_count) of_modulus += m[i] * p[j];
    }
    of_modulus += of_operands & limb_mask;
    if (column < limb_count) {
      m[column] = of_modulus * minus_inverse_of_p & limb_mask;
      of_modulus += m[column] * p[0];
    } else {
      upper[column - limb_count] = of_modulus & limb_mask;
    }
    carry = (of_operands >> limb_bits) + (of_modulus >> limb_bits);
  }
  upper[limb_count - 1] = carry;
  subtract_p_if_possible(upper, p);
  join_into_words(result, upper);
}

// Adds p to a value if it is negative. The lower half of each entry is one of its words, and the last entry has the sign.
INLINED void add_p_if_negative(vec384 result, const int64_t value[word_count]) {
  uint64_t is_negative = (uint64_t)(value[word_count - 1] >> 63);
  launder(is_negative);
  uint64_t sum = 0;
  UNROLLED for (int i = 0; i < word_count; ++i) {
    sum = (sum >> word_bits) + (limb_t)value[i] + (BLS12_381_P[i] & is_negative);
    result[i] = (limb_t)sum;
  }
}

// The sum and the difference give what blst's loops give. Unrolled and with a constant modulus, they save an eighth of a pairing.
__attribute__((noinline)) static void field_sum(vec384 result, const vec384 a, const vec384 b) {
  int64_t value[word_count];
  int64_t sum = 0;
  UNROLLED for (int i = 0; i < word_count; ++i) value[i] = sum = (sum >> word_bits) + a[i] + b[i] - BLS12_381_P[i];
  add_p_if_negative(result, value);
}

__attribute__((noinline)) static void field_difference(vec384 result, const vec384 a, const vec384 b) {
  int64_t value[word_count];
  int64_t sum = 0;
  UNROLLED for (int i = 0; i < word_count; ++i) value[i] = sum = (sum >> word_bits) + a[i] - b[i];
  add_p_if_negative(result, value);
}

// blst passes BLS12_381_P to each of these functions, and never another modulus.

void add_mod_384(vec384 result, const vec384 a, const vec384 b, const vec384 p) { field_sum(result, a, b); }

void sub_mod_384(vec384 result, const vec384 a, const vec384 b, const vec384 p) { field_difference(result, a, b); }

void mul_mont_384(vec384 result, const vec384 a, const vec384 b, const vec384 p, limb_t n0) { field_product(result, a, b); }

void sqr_mont_384(vec384 result, const vec384 a, const vec384 p, limb_t n0) { field_product(result, a, a); }

// Squares `a` so many times, and multiplies by `b`. The count comes from a fixed exponent.
void sqr_n_mul_mont_383(vec384 result, const vec384 a, size_t count, const vec384 p, limb_t n0, const vec384 b) {
  vec384 power;
  for (; count > 0; --count, a = power) field_product(power, a, a);
  field_product(result, a, b);
}

// Multiplies in the quadratic extension, where i² = −1, by Karatsuba's three products.
void mul_mont_384x(vec384x result, const vec384x a, const vec384x b, const vec384 p, limb_t n0) {
  vec384 of_reals, of_imaginaries, of_sums, sum_of_b;
  field_sum(of_sums, a[0], a[1]);
  field_sum(sum_of_b, b[0], b[1]);
  field_product(of_sums, of_sums, sum_of_b);
  field_product(of_reals, a[0], b[0]);
  field_product(of_imaginaries, a[1], b[1]);
  field_difference(result[0], of_reals, of_imaginaries);
  field_difference(result[1], of_sums, of_reals);
  field_difference(result[1], result[1], of_imaginaries);
}
