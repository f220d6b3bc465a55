// Counts the runs of Argon2id in a process of a test, through LD_PRELOAD: each adds a byte to the file that ARGON2_RUNS names.
// It is never installed.
#include <argon2.h>
#include <dlfcn.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

// Returns the library's own function of this name.
static void* counted(const char* name) {
  FILE* const runs = fopen(getenv("ARGON2_RUNS"), "a");
  if (runs == NULL || fputc('.', runs) == EOF || fclose(runs) != 0) abort();
  return dlsym(RTLD_NEXT, name);
}

int argon2id_hash_raw(const uint32_t t_cost, const uint32_t m_cost, const uint32_t parallelism, const void* pwd, const size_t pwdlen,
                      const void* salt, const size_t saltlen, void* hash, const size_t hashlen) {
  __typeof__(&argon2id_hash_raw) real = counted(__func__);
  return real(t_cost, m_cost, parallelism, pwd, pwdlen, salt, saltlen, hash, hashlen);
}

int crypto_pwhash_argon2id(unsigned char* const out, unsigned long long outlen, const char* const passwd, unsigned long long passwdlen,
                           const unsigned char* const salt, unsigned long long opslimit, size_t memlimit, int alg) {
  __typeof__(&crypto_pwhash_argon2id) real = counted(__func__);
  return real(out, outlen, passwd, passwdlen, salt, opslimit, memlimit, alg);
}
