# The patient's wallet as WebAssembly: core and client as they are, and this folder in place of host. It is a project of its
# own, since it has another compiler; cmake/browser.cmake builds it with the rest. The same sources and the same packages of
# Debian make the same bytes, wherever the checkout lies.
cmake_minimum_required(VERSION 3.25)
project(wallet LANGUAGES C CXX)
cmake_path(SET root NORMALIZE ${CMAKE_CURRENT_SOURCE_DIR}/../..)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_EXECUTABLE_SUFFIX .wasm)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
find_program(CMAKE_CXX_COMPILER_LAUNCHER ccache)
find_program(CMAKE_C_COMPILER_LAUNCHER ccache)
find_program(NODE node REQUIRED)
include_directories(${root}/src ${root})
option(CADUCEUS_TOGETHER "compile the sources in a few units; preset dev compiles each alone" ON)
# Presets quick and dev turn this off. Only cryptography and tries are then optimised, and the module is several times as large.
option(CADUCEUS_SHRINK "optimise the module as a whole, and split it for a phone's first download" ON)
if(CADUCEUS_SHRINK)
  set(lto -flto)
  set(whole_program -fwhole-program-vtables -fvirtual-function-elimination)
endif()
add_compile_options(-Oz ${lto} -mbulk-memory -Wall -Wextra -Werror -Wno-missing-field-initializers -Wno-builtin-macro-redefined
  "$<$<COMPILE_LANGUAGE:CXX>:-fno-exceptions;-fno-rtti;-fno-c++-static-destructors;${whole_program}>")
# A function with one caller is not inlined for that alone: short functions are much alike, and compress better.
set(few_inlined -mllvm=-inline-threshold=-14980)
add_compile_options("$<$<COMPILE_LANGUAGE:CXX>:-fvisibility=hidden;${few_inlined}>")
add_compile_definitions(NDEBUG __FILE__=__FILE_NAME__ JSON_NO_IO _LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_FAST)
add_link_options(${lto} LINKER:--stack-first,-z,stack-size=1048576,--max-memory=1073741824)
include(${root}/cmake/expected.cmake)
add_subdirectory(port)

# wallet_unit(TARGET UNIT FOLDER/ NAME… FOLDER/ NAME…) compiles these sources of folders of src as one.
function(wallet_unit target unit)
  set(text "")
  set(sources)
  foreach(word IN LISTS ARGN)
    if(word MATCHES "/$")
      set(folder ${word})
    else()
      string(APPEND text "#include \"src/${folder}${word}.cpp\"\n")
      list(APPEND sources ${root}/src/${folder}${word}.cpp)
    endif()
  endforeach()
  file(CONFIGURE OUTPUT ${unit}_unit.cpp CONTENT "${text}")
  if(CADUCEUS_TOGETHER)
    set(sources ${CMAKE_CURRENT_BINARY_DIR}/${unit}_unit.cpp)
  endif()
  target_sources(${target} PRIVATE ${sources})
  if(NOT CADUCEUS_SHRINK AND NOT unit STREQUAL foundations)
    set_source_files_properties(${sources} PROPERTIES COMPILE_OPTIONS -O0)
  endif()
endfunction()

add_library(core STATIC)
target_link_libraries(core PUBLIC port)
wallet_unit(core foundations
  core/base/ bytes codec declassify identity message refusal result rng secret shown_text wording zip_writer
  core/crypto/ primitives/aead aggregate_equation aggregate_signature answer catalogue_grant certificateless_signature primitives/ed25519
    emergency primitives/fuzzy_extractor primitives/generator_table grant primitives/group primitives/hash key_agreement
    primitives/keystore multi_signature one_time_string registration primitives/scalar primitives/sealing_key vault
  core/door/ session x509
  core/trie/ merkle_tree patricia_trie rlp trie_node trie_proof trie_update)
wallet_unit(core chains
  core/chain/ committee committee_chain mblock_header med_body med_transaction quorum_certificate revocation sup_block sup_signing
    sup_transaction
  core/med/ anchored_client emr_index receipt signing state
  core/sup/ state/anchoring state/emergency_range genesis query state/state_entries
  core/threshold/ issuing lock_slot matching_slot proof scan_kind shared_secret
  core/roles/ access_log author_request people/desk_code people/directory people/directory_excerpt people/endpoints emergency/exclusion
    grant_messages health_link emergency/index_entries letter emergency/lookup mailbox people/newcomer outbox people/profession
    records/record_origin records/record_status replica people/representation emergency/scan_codes sealed_backup storage/tables
    emergency/vault_slots name_tags
  core/roles/messages/ mail records audit consent emergency lifecycle envelopes
  core/roles/patient/ session/patient records/lost_records audit/patient_news audit/patient_access_list audit/patient_accesses
    consent/patient_grants records/patient_history emergency/patient_index patient_letters records/patient_records
    emergency/index_conflicts emergency/retired_vaults patient_devices replication shared_tables consent/packed_terms records/record_queue
    session/own_standings audit/author_reads records/late_records records/earlier_logs audit/earlier_accesses records/scan_cursor
    consent/consents audit/grant_audit consent/shared_records consent/sharing_choices audit/emergency_scan records/patient_error_reports
    records/document_copies records/export_parts records/photo_metadata emergency/patient_locks emergency/patient_matching
    audit/patient_bars consent/name_lists
    account/patient_recovery emergency/patient_slot_upkeep account/patient_succession)
wallet_unit(core clinical
  core/clinical/ text/folding text/frozen_folding text/search_terms text/typed_date text/rtf read/examinations
  core/base/ bounded_json json_limits
  core/clinical/ merge/chart text/dates read/document_entries read/dosage read/entry read/finding_entries text/format read/medicine_entries
    lines/chart_building lines/diagnoses merge/record_days merge/visits show/visit_rows
    read/medicine_words lines/products lines/medicine_history lines/omissions lines/medicine_list
    lines/merging merge/allergens read/elements merge/line_groups merge/links text/names read/ranges select/ranking
    merge/replaced_documents merge/reports merge/scopes merge/stops lines/summary lines/ageing read/original
    text/units read/common_tests lines/test_identity lines/series show/graph_points
    merge/patient_statements read/person show/presentation merge/record_findings show/record_heading show/record_view merge/source_state
    text/base64 text/charset text/frozen_charset text/code_status read/mentions show/plain_names select/search select/proposal
    select/chart_facts select/disclosure select/ingredients select/record_facts
    read/security_labels read/resources read/result_entries text/terminology read/topics merge/updates text/value merge/versions)

add_executable(linked)
target_link_libraries(linked PRIVATE core)
target_link_options(linked PRIVATE -mexec-model=reactor LINKER:${few_inlined},-mllvm=-enable-merge-functions)
wallet_unit(linked client
  host/fhir/ resource visits
  host/net/ address certificate_name
  host/runtime/ epoch_files sealed_tables wall_clock
  host/store/ keystore_file store
  client/words/ columns messages refusal_words
  client/operation/ chart_report command file_names message_codes output report results_report
  client/consortium/ enrolling enrolment member member_backup
  client/directory/ directory_cache directory_operation representative_text standing_text privacy_text
  client/network/ address_book chain_reader joining med_places network_file node_client post receipt_file successions sup_client
  client/scan/ lock_words lookup_input
  client/patient/ records/access_logs account/desk_code session/own_entry session/leaving session/wallet_names account/patient_privacy
    consent/pending_erasures emergency/doctor_bars consent/stop_upkeep
  client/patient/ audit/access_report emergency/emergency_choices emergency/emergency_index emergency/emergency_setup
    emergency/index_order emergency/slot_holders chart/patient_marks records/own_records audit/patient_dispute
    sharing/patient_exclusions sharing/patient_grants chart/patient_receipt sharing/patient_requests session/devices session/askers
    records/hospital_linking session/incoming_mail chart/chart_commands account/device_list chart/error_report_commands
    account/leaving_commands sharing/offer_commands chart/record_list records/opaque_logs records/earlier_keys
    consent/judged_records consent/name_upkeep
    records/kept_card_details
    consent/consent_upkeep consent/following sharing/granting records/record_readings sharing/shared_list consent/sharing_offers
    audit/staff_activity records/error_reports chart/long_bundle chart/own_documents records/record_pages audit/continuing_access
    account/patient_status records/patient_summary sync/sync_command
    sync/patient_sync session/unwitnessed_choices account/patient_visit sync/hiding_upkeep emergency/hidden_repeats sharing/repeat_report
    records/record_content records/record_history restore/recovered_wallet restore/recovery account/replaced_keys session/wallet
    session/wallet_backup consent/patient_proposal sync/notification_settings
  browser/ connection family password_change folder gateways med_batches module shut_out system unicode words
  host/fhir/ ips ips_documents ips_profiles json_text narrative references
  client/patient/ records/patient_summary_document sharing/card_details consent/chosen_summary chart/export_all consent/patient_links
    sharing/health_link_commands
  browser/ current_reading export_archive fhir_definitions)

# Copies code.wasm to wallet.wasm, and adds the translations of the texts that the linker has kept (words.h).
set(catalogue ${root}/tools/catalogue.mjs ${root}/po/zh_CN.po)
add_custom_command(OUTPUT wallet.wasm
  COMMAND ${NODE} ${catalogue} wallet $<TARGET_FILE:linked> code.wasm wallet.wasm
  DEPENDS ${catalogue} linked ${CMAKE_CURRENT_BINARY_DIR}/code.wasm VERBATIM)

if(CADUCEUS_SHRINK)
  find_program(WASM_OPT wasm-opt REQUIRED)
  find_program(WASM_DIS wasm-dis REQUIRED)
  find_program(WASM_AS wasm-as REQUIRED)
  find_program(WASM_SPLIT wasm-split REQUIRED)
  target_link_options(linked PRIVATE LINKER:--strip-debug,--keep-section=name,--keep-section=target_features)
  # With reference types, Debian 13's wasm-split would put the placeholders into a second table.
  set(wasm_features --enable-bulk-memory --enable-mutable-globals --enable-sign-ext --enable-simd)
  # It also shortens the name under which it exports the table, and module.ts needs that name.
  set(export_table [[/"table"/! s/^ [(]export "[^"]+" ([(]table .*)/& (export "table" \1/]])
  add_custom_command(OUTPUT code_unordered.wasm later_unordered.wasm
    COMMAND ${WASM_OPT} -Oz -ocimfs 20 --low-memory-unused --zero-filled-memory --strip-debug --strip-producers $<TARGET_FILE:linked>
            --strip-target-features --print-function-map -o small.wasm > function_names.txt
    COMMAND ${WASM_DIS} small.wasm -o small.wat
    COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/later_functions.mjs small.wat function_names.txt later_functions.txt
    COMMAND ${WASM_SPLIT} ${wasm_features} small.wasm --split-funcs=@later_functions.txt -o1 code_unordered.wasm -o2 later_unordered.wasm
    DEPENDS linked later_functions.mjs VERBATIM)
  foreach(part code later)
    add_custom_command(OUTPUT ${part}.wasm
      COMMAND ${WASM_DIS} ${part}_unordered.wasm -o ${part}_unordered.wat
      COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/order_functions.mjs ${part}_unordered.wat ${part}.wat
      COMMAND sed -E -i "${export_table}" ${part}.wat
      COMMAND ${WASM_AS} ${wasm_features} ${part}.wat -o ${part}.wasm
      DEPENDS ${CMAKE_CURRENT_BINARY_DIR}/${part}_unordered.wasm order_functions.mjs VERBATIM)
  endforeach()
else()
  target_link_options(linked PRIVATE LINKER:--strip-all,--compress-relocations)
  # The later module is empty: it has only WebAssembly's magic number and version.
  add_custom_command(OUTPUT code.wasm later.wasm
    COMMAND ${CMAKE_COMMAND} -E copy $<TARGET_FILE:linked> code.wasm
    COMMAND printf [[\0asm\1\0\0\0]] > later.wasm
    DEPENDS linked VERBATIM)
endif()
add_custom_target(wallet DEPENDS wallet.wasm later.wasm)

if(CADUCEUS_TESTS)
  add_subdirectory(${root}/test/browser test)
endif()
