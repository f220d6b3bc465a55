// Defines floors: the primitives that an operation cannot do without, called bare. Only floor_*.cpp see blst, OpenSSL
// and Crypto++. Each of them lists its calls in a comment, so that anyone can count them.
//
// A floor is made from encodings, and keeps its own points, scalars and buffers. It has no allocation, no codec, no
// scalar arithmetic, and none of our types. Points that are decoded once (keys, signatures, system parameters) are
// affine already. A floor computes what the operation computes, and says whether that came out right.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "bench/measure.h"
#include "core/base/bytes.h"

namespace caduceus::bench {

// HashInput is what a hash takes: seq(…) of docs/protocol.md, put together already, and its tag.
struct HashInput {
  Bytes bytes;
  std::string_view tag;
};

// These floors are in floor_symmetric.cpp.

struct SealFloor {
  Bytes32 key;
  Bytes plain;
  std::size_t chunk = 0;
};
Work seal_floor(const SealFloor& input);

// Hashes each message by Keccak-256.
Work keccak_floor(std::vector<Bytes> messages);
// Hashes by SHA-256 as often as a tree of this many leaves takes, over as many bytes.
Work merkle_floor(std::size_t leaves, std::size_t leaf_size);
// Takes SHA-256 of SHA-256 of the message, `times` times.
Work double_hash_floor(Bytes message, std::size_t times);

// These floors are in floor_blst.cpp.

Work pairing_floor(ByteView g1, ByteView g2);

struct QuorumFloor {
  std::vector<Bytes> public_keys;  // the signers' keys, on G2
  HashInput message;
  Bytes sum;  // G1
};
Work quorum_floor(const QuorumFloor& input);

struct CertificatelessSignFloor {
  HashInput nonce;      // → t
  HashInput challenge;  // → h; has the length that it will have
};
Work certificateless_sign_floor(const CertificatelessSignFloor& input);

struct CertificatelessVerifyFloor {
  HashInput factor;            // → f
  HashInput challenge;         // → h; T' is its last 48 bytes
  std::vector<Bytes> points;   // P1, L, Ppub
  std::vector<Bytes> scalars;  // v, −h, −hf; big-endian
  Bytes expected;              // h, big-endian
};
Work certificateless_verify_floor(const CertificatelessVerifyFloor& input);

struct AggregateSignFloor {
  HashInput challenge;  // → c
  HashInput string;     // → P_w
  Bytes k0;
  Bytes k1;
  Bytes rho;
};
Work aggregate_sign_floor(const AggregateSignFloor& input);

// AggregateVerifyFloor verifies signatures under one w.
struct AggregateVerifyFloor {
  HashInput string;                   // → P_w
  std::vector<HashInput> challenges;  // → c_i
  std::vector<HashInput> signature0;  // → H1-SIG0(ID_i)
  std::vector<HashInput> signature1;  // → H1-SIG1(ID_i)
  bool cold = false;                  // the floor hashes the identities itself
  Bytes s;                            // S_w
  Bytes t;                            // T_w
  Bytes parameter;                    // s_agg·P2
};
Work aggregate_verify_floor(AggregateVerifyFloor input);

// Recipe makes a floor by counting how many of each of blst's primitives an operation cannot do without.
// docs/paper/evaluation.md lists them by row.
struct Recipe {
  std::size_t g1_multiplications = 0;      // blst_p1_mult, 255 bits
  std::size_t g2_multiplications = 0;      // blst_p2_mult, 255 bits
  std::vector<std::size_t> multi_products{};  // blst_p1s_mult_pippenger, each of this many points
  std::vector<std::size_t> pairings{};        // blst_miller_loop_n, each of this many, and blst_final_exp
  std::size_t g1_hashes = 0;               // blst_hash_to_g1
  std::size_t g2_hashes = 0;               // blst_hash_to_g2
  std::size_t scalar_hashes = 0;           // blst_expand_message_xmd of hash_size bytes, blst_scalar_from_be_bytes
  std::size_t g1_decodings = 0;            // blst_p1_uncompress, blst_p1_affine_in_g1
  std::size_t g2_decodings = 0;            // blst_p2_uncompress, blst_p2_affine_in_g2
  std::size_t g1_encodings = 0;            // blst_p1_compress of a point that was just computed
  std::size_t g2_encodings = 0;            // blst_p2_compress
  std::size_t hash_size = 64;

  friend Recipe operator+(Recipe a, const Recipe& b);
};

Work recipe_floor(const Recipe& recipe);

}  // namespace caduceus::bench
