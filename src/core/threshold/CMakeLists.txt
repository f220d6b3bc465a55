caduceus_library(threshold
  HEADERS comparison.h dealing.h guess.h issuing.h lock_slot.h matching_slot.h scan_kind.h proof.h shared_secret.h
  SOURCES comparison.cpp dealing.cpp guess.cpp issuing.cpp lock_slot.cpp matching_slot.cpp scan_kind.cpp proof.cpp shared_secret.cpp
  USES crypto
  PRIVATE_USES chain)

caduceus_test(threshold
  SOURCES dealing_test.cpp issuing_test.cpp lock_slot_test.cpp matching_test.cpp proof_test.cpp stepped_test.cpp
          ${CMAKE_SOURCE_DIR}/test/threshold_vectors_test.cpp
  USES threshold threshold_world sup roles nlohmann_json::nlohmann_json)
