# Each repair of docs/protocol.md that is built, attacked: docs/security.md says which test mounts what.
caduceus_units(attacks_units attacks bad_points.cpp chosen_nonce.cpp consortium.cpp)
add_library(attacks STATIC ${attacks_units})
target_sources(attacks PUBLIC FILE_SET HEADERS BASE_DIRS ${CMAKE_SOURCE_DIR}
  FILES bad_points.h chosen_nonce.h consortium.h fields.h refusal.h sharing_attacker.h)
target_link_libraries(attacks PUBLIC crypto caduceus_flags GTest::gmock)

caduceus_test(attacks
  SOURCES cancelling_errors_test.cpp
  TOGETHER certificateless_test.cpp changed_bits_test.cpp changed_fields_test.cpp identity_elements_test.cpp
           identity_hash_test.cpp invalid_points_test.cpp one_time_string_test.cpp registration_test.cpp
           rogue_key_test.cpp sealed_test.cpp sum_across_ws_test.cpp
  USES attacks published)

# The same for sharing: key agreement, grants, emergencies, the index (R7, R8, R10 to R15).
caduceus_test(sharing_attacks
  TOGETHER agreement_test.cpp consent_test.cpp emergency_test.cpp grant_fields_test.cpp hospital_view_test.cpp
           secrecy_test.cpp vault_test.cpp
  USES attacks)
