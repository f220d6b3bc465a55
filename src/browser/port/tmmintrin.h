// Gives libsodium's Argon2 the instructions of SSSE3 that it uses, by those of WebAssembly.
#pragma once

#include <wasm_simd128.h>

typedef v128_t __m128i;

#define _mm_loadu_si128 wasm_v128_load
#define _mm_storeu_si128 wasm_v128_store
#define _mm_xor_si128 wasm_v128_xor
#define _mm_add_epi64 wasm_i64x2_add
#define _mm_srli_epi64 wasm_u64x2_shr
#define _mm_slli_epi64 wasm_i64x2_shl
#define _mm_setr_epi8 wasm_i8x16_make
#define _mm_shuffle_epi8 wasm_i8x16_swizzle
#define _MM_SHUFFLE(d, c, b, a) a, b, c, d
#define _mm_shuffle_epi32(x, ...) __builtin_shufflevector(x, x, __VA_ARGS__)
#define _mm_alignr_epi8(high, low, eight) wasm_i64x2_shuffle(low, high, 1, 2)
#define _mm_mul_epu32(x, y) wasm_u64x2_extmul_low_u32x4(_mm_shuffle_epi32(x, 0, 2, 0, 2), _mm_shuffle_epi32(y, 0, 2, 0, 2))
