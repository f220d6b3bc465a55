// Does one of blst's operations on raw operands. It is compiled natively and to WebAssembly, so that curve_test.mjs can compare the two
// (curve.mjs runs both). The native program reads jobs from its input, and writes each back with the result.
#include <blst.h>
#include <stddef.h>
#include <stdint.h>

typedef struct {
  uint64_t operation;
  blst_fp2 a, b;  // in Montgomery's form, and not necessarily reduced
  union {
    blst_fp12 gt;
    blst_fp2 fp2;
    blst_fp fp;
    struct {
      byte g1[48], g2[96], are_in_groups;
    } points;
  } result;  // arrives as zeros
} Job;

// The order is that of `operations` in curve.mjs.
enum { sum, difference, product, square, product2, square2, inverse, root, root2, multiples, pairing };

static Job job;

// Hashes `a` to both groups, multiplies by the scalar in `b`, encodes the points, and decodes them again.
static void make_multiples(void) {
  blst_p1 p;
  blst_p2 q;
  blst_p1_affine p_again;
  blst_p2_affine q_again;
  blst_hash_to_g1(&p, (const byte*)&job.a, sizeof job.a, (const byte*)"test", 4, NULL, 0);
  blst_hash_to_g2(&q, (const byte*)&job.a, sizeof job.a, (const byte*)"test", 4, NULL, 0);
  blst_p1_mult(&p, &p, (const byte*)&job.b, 255);
  blst_p2_mult(&q, &q, (const byte*)&job.b, 255);
  blst_p1_compress(job.result.points.g1, &p);
  blst_p2_compress(job.result.points.g2, &q);
  job.result.points.are_in_groups = blst_p1_uncompress(&p_again, job.result.points.g1) == BLST_SUCCESS && blst_p1_affine_in_g1(&p_again) &&
                                    blst_p2_uncompress(&q_again, job.result.points.g2) == BLST_SUCCESS && blst_p2_affine_in_g2(&q_again);
}

// Takes `a` as the coordinates in G1. The formulas do not care whether it is on the curve, so any operand gives a comparable result.
static void pair(void) {
  const blst_p1_affine p = {job.a.fp[0], job.a.fp[1]};
  blst_miller_loop(&job.result.gt, blst_p2_affine_generator(), &p);
  blst_final_exp(&job.result.gt, &job.result.gt);
}

// The first six operations work in place, as most of blst's own calls do.
Job* run_job(void) {
  blst_fp* const fp = &job.result.fp;
  blst_fp2* const fp2 = &job.result.fp2;
  if (job.operation <= square2) *fp2 = job.a;
  switch (job.operation) {
    case sum: blst_fp_add(fp, fp, &job.b.fp[0]); break;
    case difference: blst_fp_sub(fp, fp, &job.b.fp[0]); break;
    case product: blst_fp_mul(fp, fp, &job.b.fp[0]); break;
    case square: blst_fp_sqr(fp, fp); break;
    case product2: blst_fp2_mul(fp2, fp2, &job.b); break;
    case square2: blst_fp2_sqr(fp2, fp2); break;
    case inverse: blst_fp_inverse(fp, &job.a.fp[0]); break;
    case root: blst_fp_sqrt(fp, &job.a.fp[0]); break;
    case root2: blst_fp2_sqrt(fp2, &job.a); break;
    case multiples: make_multiples(); break;
    case pairing: pair(); break;
  }
  return &job;
}

#ifndef __wasm__
#include <stdio.h>

int main(void) {
  while (fread(&job, sizeof job, 1, stdin) == 1) {
    if (fwrite(run_job(), sizeof job, 1, stdout) != 1) return 1;
  }
  return 0;
}
#endif
