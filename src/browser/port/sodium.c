// Has what the chosen sources of libsodium, and core, want of the rest of it.
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "crypto_pwhash/argon2/argon2.h"
#include "private/ed25519_ref10.h"

int sodium_init(void) { return 0; }
void sodium_misuse(void) { abort(); }
void sodium_memzero(void* const memory, const size_t size) { explicit_bzero(memory, size); }

// The module's memory never goes back to the system, so Argon2's is wiped.
int argon2id_hash_raw(uint32_t passes, uint32_t memory, uint32_t lanes, const void* words, size_t words_size, const void* salt,
                      size_t salt_size, void* key, size_t key_size) {
  argon2_context context = {.out = key, .outlen = key_size, .pwd = (uint8_t*)words, .pwdlen = words_size, .salt = (uint8_t*)salt,
                            .saltlen = salt_size, .t_cost = passes, .m_cost = memory, .lanes = lanes, .threads = lanes,
                            .flags = ARGON2_FLAG_CLEAR_MEMORY};
  return argon2_ctx(&context, Argon2_id);
}

int crypto_pwhash_argon2id(unsigned char* const key, unsigned long long key_size, const char* const words, unsigned long long words_size,
                           const unsigned char* const salt, unsigned long long passes, size_t bytes, int algorithm) {
  return argon2id_hash_raw(passes, bytes / 1024, 1, words, words_size, salt, crypto_pwhash_argon2id_SALTBYTES, key, key_size);
}

// Multiplies the base point as any other one, in constant time. libsodium's table for it is a tenth of all that a phone loads.
void ge25519_scalarmult_base(ge25519_p3* product, const unsigned char* scalar) {
  unsigned char encoded[32];
  memset(encoded, 0x66, sizeof encoded);
  encoded[0] = 0x58;
  ge25519_p3 base;
  ge25519_frombytes(&base, encoded);
  ge25519_scalarmult(product, scalar, &base);
}
