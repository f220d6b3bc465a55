// Gives core/crypto OpenSSL's HMAC(), over BearSSL.
#pragma once

#include <openssl/evp.h>

inline void* HMAC(const EVP_MD* digest, const void* key, int key_size, const void* bytes, size_t size, void* out, unsigned* out_size) {
  caduceus::Secret<br_hmac_key_context> keyed;
  caduceus::Secret<br_hmac_context> context;
  br_hmac_key_init(&keyed.expose(), digest, key, key_size);
  br_hmac_init(&context.expose(), &keyed.expose(), 0);
  br_hmac_update(&context.expose(), bytes, size);
  *out_size = br_hmac_out(&context.expose(), out);
  return out;
}
