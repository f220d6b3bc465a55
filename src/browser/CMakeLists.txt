# The patient's wallet as WebAssembly: core and client as they are, and this folder in place of host. It is a project of its
# own, since it has another compiler; cmake/browser.cmake builds it with the rest. The same sources and the same packages of
# Debian make the same bytes, wherever the checkout lies.
cmake_minimum_required(VERSION 3.25)
project(wallet LANGUAGES C CXX)
cmake_path(SET root NORMALIZE ${CMAKE_CURRENT_SOURCE_DIR}/../..)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_EXECUTABLE_SUFFIX .wasm)
find_program(CMAKE_CXX_COMPILER_LAUNCHER ccache)
find_program(CMAKE_C_COMPILER_LAUNCHER ccache)
find_program(WASM_OPT wasm-opt REQUIRED)
find_program(WASM_DIS wasm-dis REQUIRED)
find_program(WASM_AS wasm-as REQUIRED)
find_program(NODE node REQUIRED)
include_directories(${root}/src ${root})
add_compile_options(-Oz -flto -mbulk-memory -Wall -Wextra -Werror -Wno-missing-field-initializers -Wno-builtin-macro-redefined
  "$<$<COMPILE_LANGUAGE:CXX>:-fno-exceptions;-fno-rtti;-fno-c++-static-destructors;-fwhole-program-vtables;-fvirtual-function-elimination>")
# A function with one caller is not inlined for that alone: short functions are much alike, and compress better.
set(few_inlined -mllvm=-inline-threshold=-14980)
add_compile_options("$<$<COMPILE_LANGUAGE:CXX>:-fvisibility=hidden;${few_inlined}>")
add_compile_definitions(NDEBUG __FILE__=__FILE_NAME__ JSON_NO_IO _LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_FAST)
add_link_options(-flto LINKER:--stack-first,-z,stack-size=1048576,--max-memory=1073741824)
add_subdirectory(port)

# wallet_sources(TARGET FOLDER NAME…) compiles these sources of a folder of src together.
function(wallet_sources target folder)
  list(TRANSFORM ARGN REPLACE ".+" "#include \"src/${folder}/\\0.cpp\"\n" OUTPUT_VARIABLE lines)
  string(JOIN "" text ${lines})
  string(MAKE_C_IDENTIFIER "${folder}_${ARGV2}" unit)
  file(CONFIGURE OUTPUT ${unit}.cpp CONTENT "${text}")
  target_sources(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${unit}.cpp)
endfunction()

add_library(core STATIC)
target_link_libraries(core PUBLIC port)
wallet_sources(core core/base bytes codec declassify identity refusal result secret shown_text)
wallet_sources(core core/base rng)
wallet_sources(core core/crypto aead aggregate_equation aggregate_signature answer certificateless_signature emergency encryption_factors
  fuzzy_extractor generator_table grant group hash)
wallet_sources(core core/crypto hashed_identities index_key key_agreement keystore licence multi_signature one_time_string record_body
  registration request_proof)
wallet_sources(core core/crypto ed25519 scalar sealing_key slot_ledger stream_pieces vault)
wallet_sources(core core/door session member_name own_certificate x509)
wallet_sources(core core/trie merkle_tree nibbles patricia_trie rlp trie_beginning trie_draft trie_node trie_proof trie_store trie_update)
wallet_sources(core core/chain bls_committee commit committee committee_chain consensus_key list_committee mblock_header med_body med_parameters med_transaction
  quorum_certificate record_prover revocation seat sup_block sup_body sup_signing sup_transaction work)
wallet_sources(core core/med anchored_client emr_index receipt signing state)
wallet_sources(core core/sup anchoring commit_search genesis query state_entries)
wallet_sources(core core/threshold issuing products proof shared_secret)
wallet_sources(core core/roles access_log card index_entry_id letter mailbox newcomer record_request recovery_code sealed_backup tables)
wallet_sources(core core/roles/patient logged_access patient patient_access_list patient_accesses patient_disputes patient_grants
  patient_index patient_index_keywords patient_letters patient_notes patient_records patient_recovery patient_slot_upkeep patient_visits)

add_executable(linked)
target_link_libraries(linked PRIVATE core)
target_link_options(linked PRIVATE -mexec-model=reactor LINKER:${few_inlined},-mllvm=-enable-merge-functions,--wrap=strtod,--wrap=snprintf
  LINKER:--wrap=strtoull,--wrap=strtoll,--wrap=strtoul)
wallet_sources(linked host fhir/names fhir/resource fhir/summary fhir/tables fhir/visits)
wallet_sources(linked host net/address net/certificate_name runtime/epoch_files runtime/sealed_tables runtime/wall_clock store/batch store/keystore_file store/store)
wallet_sources(linked client words/columns words/refusals operation/command
  operation/json_input operation/report)
wallet_sources(linked client/consortium authority_client enrolling enrolment front_client invitation member member_backup)
wallet_sources(linked client/network chain_reader joining med_reader network_file node_client node_folder receipt_file records_client
  registering sup_client sup_reader)
wallet_sources(linked client/patient access_words asked_for backup_client chosen_records emergency_index grant_words patient_access_report
  patient_dispute patient_disputed_records patient_grants patient_receipt patient_record_list patient_requests patient_start)
wallet_sources(linked client/patient patient_status patient_summary patient_sync patient_visit record_content record_download
  record_file_name record_words)
wallet_sources(linked client/patient patient_grant departed_hospitals recovered_wallet recovery slot_keepers wallet wallet_backup wallet_on_med)
wallet_sources(linked browser connection folder module numbers system words)

add_custom_command(OUTPUT wallet.wasm
  COMMAND ${WASM_OPT} -Oz -Oz -ocimfs 20 --low-memory-unused --zero-filled-memory --strip-debug --strip-producers $<TARGET_FILE:linked>
          -o small.wasm
  COMMAND ${WASM_DIS} small.wasm -o small.wat
  COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/order_functions.mjs small.wat ordered.wat
  COMMAND ${WASM_AS} --enable-bulk-memory --enable-mutable-globals --enable-sign-ext --enable-simd ordered.wat -o wallet.wasm
  DEPENDS linked order_functions.mjs VERBATIM)
add_custom_target(wallet DEPENDS wallet.wasm)

add_subdirectory(${root}/test/browser test)
