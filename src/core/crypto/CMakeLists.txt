find_library(ARGON2 argon2 REQUIRED)
find_library(SODIUM sodium REQUIRED)
find_library(FEC fec REQUIRED)
find_library(CRYPTOPP cryptopp REQUIRED)
set(crypto_dependencies OpenSSL::Crypto ${ARGON2} ${SODIUM} ${CRYPTOPP} ${FEC})
set(crypto_dependencies ${crypto_dependencies} PARENT_SCOPE)  # The C++ library links them, too.

caduceus_library(crypto
  HEADERS aead.h aggregate_equation.h aggregate_signature.h answer.h catalogue_grant.h certificateless_signature.h ed25519.h emergency.h fuzzy_extractor.h
          grant.h group.h hash.h key_agreement.h keystore.h keystore_passphrase.h multi_signature.h one_time_string.h openssl_check.h point_list.h
          registration.h sealing_key.h vault.h
  SOURCES aead.cpp aggregate_equation.cpp aggregate_signature.cpp answer.cpp blst_access.h catalogue_grant.cpp certificateless_signature.cpp ed25519.cpp
          emergency.cpp fuzzy_extractor.cpp generator_table.cpp generator_table.h grant.cpp group.cpp hadamard_reed_solomon.cpp hash.cpp
          keccak.cpp key_agreement.cpp keystore.cpp multi_signature.cpp one_time_string.cpp openssl_check.cpp point_list.cpp
          registration.cpp scalar.cpp sealing_key.cpp vault.cpp
  USES base
  PRIVATE_USES blst ${crypto_dependencies})

caduceus_test(crypto
  SOURCES aead_test.cpp answer_test.cpp catalogue_grant_test.cpp fuzzy_extractor_test.cpp group_test.cpp keystore_test.cpp one_time_string_test.cpp
          point_list_test.cpp secret_test.cpp sharing_test.cpp vectors_aggregate_test.cpp vectors_emergency_test.cpp
          vectors_first_visit_test.cpp vectors_grant_test.cpp vectors_hash_test.cpp vectors_registration_test.cpp vectors_vault_test.cpp
  USES crypto nlohmann_json::nlohmann_json)
