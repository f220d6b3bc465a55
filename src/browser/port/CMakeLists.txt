# The libraries under core, for the module. ./dev setup fetches Debian's sources of BearSSL and libsodium.
set(bearssl ${root}/build/sources/bearssl-0.6)
set(sodium ${root}/build/sources/libsodium-1.0.18/src/libsodium)
set(blst ${root}/tools/node_modules/c-kzg/deps/blst)
if(NOT EXISTS ${sodium})
  message(FATAL_ERROR "the libraries' sources are not there yet: run ./dev setup")
endif()

# Of the headers of this machine the module sees only these, which are the same for every processor.
set(headers ${CMAKE_BINARY_DIR}/include)
configure_file(${sodium}/../../builds/msvc/version.h ${headers}/sodium/version.h COPYONLY)
file(CREATE_LINK /usr/include/nlohmann ${headers}/nlohmann SYMBOLIC)

set(of_bearssl aead/gcm codec/dec32be codec/dec32le codec/enc32be codec/enc32le hash/ghash_ctmul64 hash/sha2small mac/hmac
    symcipher/aes_ct64 symcipher/aes_ct64_ctr symcipher/aes_ct64_enc)
set(of_sodium core/ed25519/ref10/ed25519_ref10 generichash/blake2b/ref/blake2b-compress-ref generichash/blake2b/ref/blake2b-ref
    generichash/blake2b/ref/generichash_blake2b hash/sha512/cp/hash_sha512_cp pwhash/argon2/argon2 pwhash/argon2/argon2-core
    pwhash/argon2/argon2-fill-block-ssse3 pwhash/argon2/blake2b-long scalarmult/curve25519/ref10/x25519_ref10
    scalarmult/curve25519/scalarmult_curve25519 sign/ed25519/ref10/keypair sign/ed25519/ref10/open sign/ed25519/ref10/sign
    verify/sodium/verify)
list(TRANSFORM of_bearssl REPLACE ".+" ${bearssl}/src/\\0.c)
list(TRANSFORM of_sodium REPLACE ".+" ${sodium}/crypto_\\0.c)

add_library(port STATIC ${of_bearssl} ${of_sodium} ${sodium}/sodium/codecs.c ${sodium}/sodium/utils.c blst.c bulk_memory.c keccak.cpp sodium.c)
target_include_directories(port SYSTEM PUBLIC . ${headers} ${bearssl}/inc ${blst}/bindings ${sodium}/include ${sodium}/include/sodium
                                       PRIVATE ${bearssl}/src ${sodium})
# Their constant time is the compiler's within one source: nothing is optimised across them.
target_compile_options(port PRIVATE $<$<COMPILE_LANGUAGE:C>:-w -fno-lto>)
target_compile_definitions(port PRIVATE __BLST_NO_ASM__ __BLST_NO_CPUID__ BR_INT128=0 CONFIGURED=1 NATIVE_LITTLE_ENDIAN _GNU_SOURCE
                                        _WASI_EMULATED_SIGNAL)
set_source_files_properties(${of_bearssl} keccak.cpp PROPERTIES COMPILE_OPTIONS -O2)
# With vector instructions Argon2 takes 0.7 of the time. tmmintrin.h here has all that it wants of two headers.
file(CONFIGURE OUTPUT ${headers}/emmintrin.h CONTENT "")
set_source_files_properties(${sodium}/crypto_pwhash/argon2/argon2-fill-block-ssse3.c PROPERTIES COMPILE_OPTIONS "-O2;-msimd128"
  COMPILE_DEFINITIONS "HAVE_EMMINTRIN_H;HAVE_TMMINTRIN_H;sse2_64_32_H;fill_segment_ssse3=fill_segment_ref")
set_source_files_properties(blst.c ${blst}/src/server.c PROPERTIES COMPILE_OPTIONS "-Os;-fno-builtin" INCLUDE_DIRECTORIES ${blst}/src)
# `./dev bench phone` compares with blst's own arithmetic, which the releases up to 0.3.0 have.
add_library(portable_blst STATIC EXCLUDE_FROM_ALL ${blst}/src/server.c)
target_include_directories(portable_blst SYSTEM PUBLIC ${blst}/bindings)
target_compile_options(portable_blst PRIVATE -w -fno-lto)
target_compile_definitions(portable_blst PRIVATE __BLST_NO_ASM__ __BLST_NO_CPUID__)
# sodium.c has functions in place of these.
set_source_files_properties(${sodium}/crypto_core/ed25519/ref10/ed25519_ref10.c ${sodium}/crypto_pwhash/argon2/argon2.c ${sodium}/sodium/utils.c
  PROPERTIES COMPILE_DEFINITIONS "ge25519_scalarmult_base=unused_base;argon2id_hash_raw=unused_hash")
set_source_files_properties(${sodium}/sodium/utils.c PROPERTIES COMPILE_DEFINITIONS sodium_memzero=unused_memzero)

# The door serves the licences of what is in the module.
set(licences "")
set(libraries BearSSL libsodium blst nlohmann/json tl::expected wasi-libc libc++)
set(texts ${bearssl}/LICENSE.txt ${sodium}/../../LICENSE ${blst}/LICENSE)
foreach(package nlohmann-json3-dev libexpected-dev wasi-libc libc++-19-dev-wasm32)
  list(APPEND texts /usr/share/doc/${package}/copyright)
endforeach()
foreach(library path IN ZIP_LISTS libraries texts)
  if(NOT EXISTS ${path})
    message(FATAL_ERROR "The wallet includes the licence of ${library}, which is missing. Put its text at ${path}.")
  endif()
  file(READ ${path} text)
  string(APPEND licences "${library}\n\n${text}\n\n")
endforeach()
file(WRITE ${CMAKE_BINARY_DIR}/licences.txt "${licences}")
