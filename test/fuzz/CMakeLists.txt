# Every fuzz target is in one program, `fuzz`: docs/reference/testing.md. `fuzz_core` has only those that test src/core, and builds without all the rest.
# Preset asan links libFuzzer. In every other build replay.cpp takes its place, and each target is a ctest.

caduceus_unit(fuzz_world_units fuzz_world chains.cpp sharing_world.cpp world.cpp)
add_library(fuzz_world STATIC ${fuzz_world_units})
target_link_libraries(fuzz_world PUBLIC med roles sup sup_world threshold_world caduceus_flags)
target_include_directories(fuzz_world PUBLIC ${CMAKE_SOURCE_DIR})

caduceus_unit(core_target_units core_targets base_targets.cpp catalogue_targets.cpp med_targets.cpp roles_targets.cpp sealing_targets.cpp sharing_targets.cpp
  signature_targets.cpp sup_targets.cpp threshold_targets.cpp trie_targets.cpp)
add_library(fuzz_core_targets OBJECT target.cpp ${core_target_units})
target_link_libraries(fuzz_core_targets PUBLIC fuzz_world hospital_roles doctor_roles patient_roles)
caduceus_unit(other_target_units other_targets app_targets.cpp document_targets.cpp hl7v2_targets.cpp host_targets.cpp picture_targets.cpp)
add_executable(fuzz ${other_target_units})
target_link_libraries(fuzz PRIVATE fuzz_core_targets commands memory_store picture)
add_executable(fuzz_core EXCLUDE_FROM_ALL)
target_link_libraries(fuzz_core PRIVATE fuzz_core_targets)
if(CADUCEUS_FUZZ)
  target_link_options(fuzz_core_targets INTERFACE -fsanitize=fuzzer)
else()
  target_sources(fuzz_core_targets PRIVATE replay.cpp)
  add_dependencies(fuzz fuzz_corpus)
endif()

# The seeds, a folder a target: what make_corpus writes, beside what corpus.tar.xz keeps.
set(corpus ${CMAKE_CURRENT_BINARY_DIR}/corpus)
caduceus_unit(seeds seeds app_seeds.cpp catalogue_seeds.cpp document_seeds.cpp
  make_corpus.cpp med_seeds.cpp roles_seeds.cpp sharing_seeds.cpp sup_seeds.cpp threshold_seeds.cpp)
add_executable(make_corpus EXCLUDE_FROM_ALL ${seeds})
target_link_libraries(make_corpus PRIVATE fuzz_world hospital memory_store)
add_custom_command(OUTPUT ${corpus}.made
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${corpus}
  COMMAND ${CMAKE_COMMAND} -E tar xf ${CMAKE_CURRENT_SOURCE_DIR}/corpus.tar.xz
  COMMAND make_corpus ${corpus}
  COMMAND ${CMAKE_COMMAND} -E touch ${corpus}.made
  DEPENDS corpus.tar.xz make_corpus VERBATIM)
add_custom_target(fuzz_corpus DEPENDS ${corpus}.made)

# Each target NAME has two tests. fuzz.NAME, in the quick tier, runs its seeds; fuzz.NAME.mutants goes on until there were RUNS.
function(caduceus_fuzz_targets runs)
  if(CADUCEUS_FUZZ)
    return()
  endif()
  foreach(name ${ARGN})
    caduceus_check(fuzz.${name} COMMAND $<TARGET_FILE:fuzz> -runs=0 -seed=1 ${corpus}/${name})
    caduceus_check(fuzz.${name}.mutants SLICE mutants SEEDED COMMAND $<TARGET_FILE:fuzz> -runs=${runs} -seed=@SEED@ ${corpus}/${name})
    set_tests_properties(fuzz.${name} fuzz.${name}.mutants PROPERTIES ENVIRONMENT FUZZ=${name})
  endforeach()
endfunction()

# These judge an input in microseconds.
caduceus_fuzz_targets(2200
  account ack body_opener codec dispute_record emergency_page emergency_record hex identity index_entry
  index_operation index_record licence mblock_header med_question med_reply med_request med_response merkle_proof pruned_body
  patient_account policy record_head record_proof revocation_entry rlp safety_state scalar sealed sealed_entry
  signer_set slot slot_ledger slot_mark snapshot_part stream_edits sup_block sup_question trie_edits trie_node
  trie_proof used_slots clock_jump resumption cda dicom rtf unwrapping photo_metadata export_files emergency_range
  address backup_manifest certificate certificate_name chart fhir_bundle frame kept_record network_file receipt s3_answer
  hl7v2 mllp picture s3_headers start_invitation sup_client_answer sup_client_request wallet_entry)
# These multiply points, pair, seal 64 KiB, or verify blocks.
caduceus_fuzz_targets(300
  access_request aggregate answer backup_request bls_key card confirm emergency_memory emergency_request
  emergency_requester envelope author_request catalogue_answer catalogue_grant catalogue_request stop_tags consent_question opaque_log hold_news erased_records new_keys_question order_request transfer_question endpoints_question retirement_notices
  g1 g2 genesis grant grant_content grant_memory grant_request grant_requester held_record hello helper hospital_visit
  identity_keys individual_signature initiator issued_keys keyslot keystore letter log_entry master_secrets med_body
  front_desk_request link_question link_statuses
  intake_request med_message multi_signature notice number_question open_bundle pending_registration quorum_certificate record_request
  record_response registration_request reply responder scan sealed_to sealing_key sealing_public_key signature
  signed_bundle signed_licence stream sup_body sup_message sup_reply sup_transaction system_parameters
  timeout_certificate vault_request scan_code verification_key wallet_letter threshold_message epoch_ends custody_word issuing_message
  authority_answer authority_request chain_snapshot door_frame enrolment_token med_state_stream med_upkeep_message member relay)
