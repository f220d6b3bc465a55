// Gives core/crypto the functions of OpenSSL that it calls, over BearSSL, whose AES runs in constant time without
// instructions for it. There is one cipher, AES-256-GCM, and one digest, SHA-256.
#pragma once

#include <bearssl.h>

#include <cstring>

#include "core/base/secret.h"

struct evp_cipher_ctx_st {
  br_aes_ct64_ctr_keys keys;
  br_gcm_context gcm;
  unsigned char tag[16];
  bool is_sealing;
};
struct evp_md_ctx_st : br_sha256_context {};
using EVP_CIPHER_CTX = evp_cipher_ctx_st;
using EVP_MD_CTX = evp_md_ctx_st;
using EVP_CIPHER = char;
using EVP_MD = br_hash_class;
enum { EVP_CTRL_AEAD_GET_TAG, EVP_CTRL_AEAD_SET_TAG };

inline const EVP_CIPHER* EVP_CIPHER_fetch(void*, const char* name, void*) { return name; }
inline EVP_CIPHER_CTX* EVP_CIPHER_CTX_new() { return new EVP_CIPHER_CTX{}; }
inline void EVP_CIPHER_CTX_free(EVP_CIPHER_CTX* context) {
  caduceus::wipe(context, sizeof *context);
  delete context;
}
inline int EVP_CIPHER_CTX_is_encrypting(const EVP_CIPHER_CTX* context) { return context->is_sealing; }

inline int EVP_CipherInit_ex2(EVP_CIPHER_CTX* context, const EVP_CIPHER*, const unsigned char* key, const void* nonce, int seals, void*) {
  if (key != nullptr) {
    br_aes_ct64_ctr_init(&context->keys, key, 32);
    br_gcm_init(&context->gcm, &context->keys.vtable, br_ghash_ctmul64);
  }
  br_gcm_reset(&context->gcm, nonce, 12);
  context->is_sealing = seals != 0;
  return 1;
}

// REQUIRES: all associated data come in the first call, which has no `out`.
inline int EVP_CipherUpdate(EVP_CIPHER_CTX* context, unsigned char* out, int*, const unsigned char* in, int size) {
  if (out == nullptr) {
    br_gcm_aad_inject(&context->gcm, in, size);
    br_gcm_flip(&context->gcm);
  } else if (size > 0) {
    br_gcm_run(&context->gcm, context->is_sealing, std::memmove(out, in, size), size);
  }
  return 1;
}

inline int EVP_CipherFinal_ex(EVP_CIPHER_CTX* context, unsigned char*, int*) {
  if (!context->is_sealing) return br_gcm_check_tag(&context->gcm, context->tag);
  br_gcm_get_tag(&context->gcm, context->tag);
  return 1;
}

inline int EVP_CIPHER_CTX_ctrl(EVP_CIPHER_CTX* context, int what, int size, void* tag) {
  if (size != sizeof context->tag) return 0;
  what == EVP_CTRL_AEAD_GET_TAG ? std::memcpy(tag, context->tag, size) : std::memcpy(context->tag, tag, size);
  return 1;
}

inline const EVP_MD* EVP_sha256() { return &br_sha256_vtable; }
inline const EVP_MD* EVP_MD_fetch(void*, const char*, void*) { return EVP_sha256(); }
inline EVP_MD_CTX* EVP_MD_CTX_new() { return new EVP_MD_CTX{}; }
inline void EVP_MD_CTX_free(EVP_MD_CTX* context) {
  caduceus::wipe(context, sizeof *context);
  delete context;
}
inline int EVP_DigestInit_ex2(EVP_MD_CTX* context, const EVP_MD*, void*) { return br_sha256_init(context), 1; }
inline int EVP_DigestUpdate(EVP_MD_CTX* context, const void* bytes, size_t size) { return br_sha256_update(context, bytes, size), 1; }
inline int EVP_DigestFinal_ex(EVP_MD_CTX* context, unsigned char* out, void*) { return br_sha256_out(context, out), 1; }

inline int EVP_Digest(const void* bytes, size_t size, unsigned char* out, unsigned* out_size, const EVP_MD*, void*) {
  caduceus::Secret<br_sha256_context> context;
  br_sha256_init(&context.expose());
  br_sha256_update(&context.expose(), bytes, size);
  br_sha256_out(&context.expose(), out);
  *out_size = br_sha256_SIZE;
  return 1;
}
