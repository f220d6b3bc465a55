// Gives core/crypto libargon2's function, over libsodium's Argon2 (sodium.c).
#pragma once

#include <cstddef>
#include <cstdint>

inline constexpr int ARGON2_OK = 0;
extern "C" int argon2id_hash_raw(uint32_t passes, uint32_t memory, uint32_t lanes, const void* words, size_t words_size, const void* salt,
                                 size_t salt_size, void* key, size_t key_size);
