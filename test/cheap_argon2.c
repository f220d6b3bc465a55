// Replaces Argon2id by one BLAKE2b in the processes of a test, through LD_PRELOAD (cmake/tiers.cmake). It is never installed.
//
// The key still depends on the passphrase, the salt and the cost, but it is not Argon2id's. So such a test cannot share keystores or index
// keys with a process that runs without this library, such as the browser wallet.
//
// If CADUCEUS_ARGON2_LOG names a file, each run appends a line with its memory in KiB, so that a test can count them.
#include <argon2.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

static void log_run(uint64_t kibibytes) {
  const char* const path = getenv("CADUCEUS_ARGON2_LOG");
  FILE* const log = path == NULL ? NULL : fopen(path, "a");
  if (log == NULL) return;
  fprintf(log, "%llu\n", (unsigned long long)kibibytes);
  fclose(log);
}

static int derive(uint64_t passes, uint64_t kibibytes, uint64_t lanes, const void* passphrase, size_t passphrase_size, const void* salt,
                  size_t salt_size, void* key, size_t key_size) {
  log_run(kibibytes);
  const uint64_t parameters[] = {passes, kibibytes, lanes, passphrase_size, salt_size};
  crypto_generichash_state state;
  if (crypto_generichash_init(&state, NULL, 0, key_size) != 0) return -1;
  crypto_generichash_update(&state, (const unsigned char*)parameters, sizeof parameters);
  crypto_generichash_update(&state, passphrase, passphrase_size);
  crypto_generichash_update(&state, salt, salt_size);
  return crypto_generichash_final(&state, key, key_size);
}

int argon2id_hash_raw(const uint32_t t_cost, const uint32_t m_cost, const uint32_t parallelism, const void* pwd, const size_t pwdlen,
                      const void* salt, const size_t saltlen, void* hash, const size_t hashlen) {
  return derive(t_cost, m_cost, parallelism, pwd, pwdlen, salt, saltlen, hash, hashlen);
}

int crypto_pwhash_argon2id(unsigned char* const out, unsigned long long outlen, const char* const passwd, unsigned long long passwdlen,
                           const unsigned char* const salt, unsigned long long opslimit, size_t memlimit, int alg) {
  if (alg != crypto_pwhash_argon2id_ALG_ARGON2ID13) return -1;
  return derive(opslimit, memlimit / 1024, 1, passwd, passwdlen, salt, crypto_pwhash_argon2id_SALTBYTES, out, outlen);
}
