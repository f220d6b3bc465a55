# What runs core on a computer: files, disks, sockets, threads. A target a folder.

caduceus_library(files
  HEADERS files/data_file.h files/data_file_io.h
  SOURCES files/data_file.cpp files/data_file_io.cpp
  USES crypto)

# R4's schema and tables are made from the npm package that holds its definitions, and go into the binary (fhir/schema.S).
set(r4 ${CMAKE_SOURCE_DIR}/tools/node_modules/@medplum/definitions/dist/fhir/r4)
set(schema ${CMAKE_CURRENT_BINARY_DIR}/r4.schema.json)
set(tables ${CMAKE_CURRENT_BINARY_DIR}/tables.json)
if(NOT EXISTS ${r4}/fhir.schema.json)
  message(FATAL_ERROR "FHIR's schema is not there yet: run ./dev setup")
endif()
add_custom_command(OUTPUT ${schema} ${tables}
  COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/fhir_schema.mjs ${r4} ${CMAKE_CURRENT_SOURCE_DIR}/fhir/versions.json ${schema} ${tables}
  DEPENDS ${CMAKE_SOURCE_DIR}/tools/fhir_schema.mjs fhir/versions.json ${r4}/fhir.schema.json ${r4}/profiles-resources.json
          ${r4}/compartmentdefinition-patient.json ${r4}/search-parameters.json ${r4}/valuesets.json ${r4}/v3-codesystems.json
  VERBATIM)
set_source_files_properties(fhir/schema.S PROPERTIES OBJECT_DEPENDS "${schema};${tables}"
  COMPILE_DEFINITIONS "CADUCEUS_FHIR_SCHEMA=\"${schema}\";CADUCEUS_FHIR_TABLES=\"${tables}\"")

# Debian's package of valijson would install Qt and MariaDB, so ./dev setup only unpacks it. Another system may have it installed.
find_path(VALIJSON valijson/schema.hpp HINTS ${CMAKE_SOURCE_DIR}/build/sources/valijson/usr/include REQUIRED)
add_library(valijson INTERFACE)
target_include_directories(valijson SYSTEM INTERFACE ${VALIJSON})
caduceus_library(fhir
  HEADERS fhir/bundle.h fhir/bundle_reader.h fhir/file.h fhir/forms.h fhir/ips.h fhir/json_text.h fhir/references.h fhir/resource.h
          fhir/validate.h fhir/visits.h fhir/json_edit.h fhir/labels.h fhir/ips_profiles.h fhir/preconditions.h
          fhir/narrative.h fhir/ips_documents.h
  SOURCES fhir/bundle.cpp fhir/bundle_reader.cpp fhir/file.cpp fhir/forms.cpp fhir/ips.cpp fhir/json_text.cpp fhir/references.cpp
          fhir/resource.cpp fhir/schema.S fhir/validate.cpp fhir/visits.cpp fhir/json_edit.cpp fhir/labels.cpp fhir/ips_profiles.cpp
          fhir/narrative.cpp fhir/ips_documents.cpp
  USES base clinical files nlohmann_json::nlohmann_json
  PRIVATE_USES valijson)

caduceus_test(fhir
  SOURCES files/data_file_io_test.cpp fhir/narrative_test.cpp
          fhir/bundle_test.cpp fhir/file_test.cpp fhir/forms_test.cpp fhir/ips_test.cpp fhir/json_text_test.cpp fhir/references_test.cpp fhir/resource_test.cpp
          fhir/validate_test.cpp fhir/visits_test.cpp ${CMAKE_SOURCE_DIR}/test/clinical/charts.cpp
  USES fhir)

find_package(pugixml REQUIRED)
# libzip's own CMake files require its command-line tools.
find_library(LIBZIP zip REQUIRED)

caduceus_test(hl7v2 SOURCES formats/hl7v2_test.cpp USES formats)

caduceus_library(formats
  HEADERS formats/any_file.h formats/bulk_export.h formats/cda.h formats/common/derived.h formats/dicom.h formats/dicom_study.h
          formats/hl7v2.h formats/hl7v2/hl7v2_message.h formats/hl7v2/hl7v2_patients.h formats/hl7v2/hl7v2_translation.h
          formats/hl7v2/hl7v2_types.h formats/common/json_syntax.h formats/common/labelled_file.h formats/plain_files.h
          formats/common/text_decoding.h formats/current_reading.h formats/unwrapping.h formats/common/zip_archive.h
  SOURCES formats/any_file.cpp formats/bulk_export.cpp formats/cda/ccda_findings.cpp formats/cda/ccda_medicines.cpp
          formats/cda/ccda_results.cpp formats/cda/ccda_section.cpp formats/cda/ccda_section.h formats/cda.cpp formats/cda/cda_document.cpp
          formats/cda/cda_document.h formats/cda/cda_narrative.cpp formats/cda/cda_narrative.h formats/common/derived.cpp formats/dicom.cpp
          formats/dicom_study.cpp formats/hl7v2.cpp formats/hl7v2/hl7v2_documents.cpp formats/hl7v2/hl7v2_findings.cpp
          formats/hl7v2/hl7v2_medicines.cpp formats/hl7v2/hl7v2_message.cpp formats/hl7v2/hl7v2_patients.cpp
          formats/hl7v2/hl7v2_results.cpp formats/hl7v2/hl7v2_translation.cpp formats/hl7v2/hl7v2_types.cpp formats/common/json_syntax.cpp
          formats/common/text_decoding.cpp formats/cda/wst500.cpp formats/cda/wst500.h
          formats/plain_files.cpp
          formats/archive_reading.cpp formats/cda/ccda_procedures.cpp formats/cda/cda_products.cpp formats/cda/cda_products.h
          formats/current_reading.cpp formats/first_derivation.cpp formats/first_derivation.h formats/hl7v2/hl7v2_visits.cpp
          formats/patient_export.cpp formats/patient_export.h
          formats/hl7v2/hl7v2_quotes.cpp formats/hl7v2/hl7v2_quotes.h formats/hl7v2/hl7v2_timing.cpp formats/hl7v2/hl7v2_timing.h
          formats/payloads.cpp formats/payloads.h formats/common/record_bundle.cpp formats/common/record_bundle.h formats/unwrapping.cpp
          formats/common/zip_archive.cpp formats/cda/cda_medicine_row.cpp formats/cda/cda_medicine_row.h
          formats/common/strict_reading.cpp formats/common/strict_reading.h
  USES fhir
  PRIVATE_USES crypto pugixml::pugixml ZLIB::ZLIB ${LIBZIP})

caduceus_test(formats
  SOURCES formats/any_file_test.cpp formats/cda_test.cpp formats/current_reading_test.cpp formats/interop_test.cpp
          formats/unwrapping_test.cpp formats/common/zip_writer_test.cpp formats/hl7v2/hl7v2_quotes_test.cpp
          formats/common/text_decoding_test.cpp formats/sender_habits_test.cpp formats/common/strict_reading_test.cpp
  USES formats)

find_package(PNG 1.6 REQUIRED)
find_package(TIFF 4.5 REQUIRED)
find_library(TURBOJPEG turbojpeg REQUIRED)

caduceus_library(picture
  HEADERS picture/picture_file.h
  SOURCES picture/bmp_file.cpp picture/formats.cpp picture/formats.h picture/jpeg_file.cpp picture/pgm_file.cpp picture/picture_file.cpp
          picture/png_file.cpp picture/tiff_file.cpp
  USES finger
  PRIVATE_USES PNG::PNG TIFF::TIFF ${TURBOJPEG})

caduceus_test(picture SOURCES picture/picture_file_test.cpp USES picture)

find_library(ROCKSDB rocksdb REQUIRED)

caduceus_library(store
  HEADERS store/blob_store.h store/durable_file.h store/large_file.h store/passphrase.h store/public_file.h
          store/rocks_scan.h store/rocks_store.h store/s3_answer.h store/s3_blob_store.h store/s3_client.h store/store.h
  SOURCES store/batch_number.cpp store/batch_number.h store/blob_store.cpp store/durable_file.cpp store/file_blob_store.cpp store/keystore_file.cpp
          store/large_file.cpp store/manifest_check.cpp store/manifest_check.h
          store/passphrase.cpp store/rocks_scan.cpp store/rocks_store.cpp store/s3_answer.cpp store/s3_blob_store.cpp
          store/s3_client.cpp store/store.cpp
  USES base
  PRIVATE_USES ${ROCKSDB} CURL::libcurl pugixml::pugixml OpenSSL::Crypto)

caduceus_test(store
  SOURCES store/batch_number_test.cpp store/checkpoint_test.cpp store/durable_file_test.cpp store/file_blob_store_test.cpp
          store/passphrase_test.cpp store/rocks_scan_test.cpp store/rocks_store_test.cpp store/s3_blob_store_test.cpp store/store_test.cpp
          ${CMAKE_SOURCE_DIR}/test/store/blob_store_cases.cpp ${CMAKE_SOURCE_DIR}/test/store/s3_mock.cpp
  USES faulty_disk ${ROCKSDB} OpenSSL::SSL OpenSSL::Crypto)

# Asio and OpenSSL are seen by sources only.
caduceus_library(net
  HEADERS net/callers.h net/certificate.h net/client.h net/tls_counts.h net/tls_switchboard.h net/tls_transport.h net/transport.h
  SOURCES net/address.cpp net/callers.cpp net/certificate.cpp net/certificate_name.cpp net/client.cpp net/frame.cpp
          net/tls_arrivals.cpp net/tls_connection.cpp net/tls_counts.cpp net/tls_session.cpp net/tls_transport.cpp
  USES door version
  PRIVATE_USES Boost::headers OpenSSL::SSL OpenSSL::Crypto)

caduceus_test(net
  SOURCES net/address_test.cpp net/callers_test.cpp net/certificate_test.cpp net/client_test.cpp net/frame_test.cpp net/protocol_test.cpp
          net/tls_abuse_test.cpp net/tls_transport_test.cpp net/transport_test.cpp
  USES loopback Boost::headers OpenSSL::SSL OpenSSL::Crypto)

caduceus_library(runtime
  HEADERS runtime/channel.h runtime/door_sessions.h runtime/endpoints_file.h runtime/epoch_files.h runtime/fair_share.h
          runtime/all_cores.h runtime/flow_control.h runtime/member_peers.h runtime/migrations.h runtime/node_clock.h runtime/timed_blobs.h
          runtime/runtime.h runtime/sealed_tables.h runtime/stored_value.h runtime/system.h runtime/guarded_clock.h
  SOURCES runtime/door_sessions.cpp runtime/epoch_files.cpp runtime/flow_control.cpp runtime/member_peers.cpp runtime/node_clock.cpp runtime/timed_blobs.cpp
          runtime/runtime.cpp runtime/sealed_tables.cpp runtime/stored_value.cpp runtime/system.cpp runtime/guarded_clock.cpp runtime/wall_clock.cpp
          runtime/system_random.cpp
  USES roles door net store Boost::headers)

caduceus_test(runtime
  SOURCES runtime/door_sessions_test.cpp runtime/epoch_files_test.cpp runtime/flow_control_test.cpp runtime/sealed_tables_test.cpp
          runtime/migrations_test.cpp runtime/system_test.cpp runtime/timed_blobs_test.cpp
  USES runtime consortium faulty_disk)

caduceus_library(sup_node
  HEADERS sup/remembering_committee.h sup/sup_check.h sup/sup_node.h sup/sup_replay.h sup/sup_server.h sup/sup_service.h sup/sup_store.h
          sup/verification_queue.h sup/resumption_file.h sup/dealing_precomputer.h
  SOURCES sup/remembering_committee.cpp sup/sup_check.cpp sup/sup_node.cpp sup/sup_node_epochs.cpp sup/sup_replay.cpp sup/sup_server.cpp
          sup/sup_service.cpp sup/sup_store.cpp sup/verification_queue.cpp sup/dealing_precomputer.cpp
  USES runtime Boost::headers)

caduceus_test(sup_node
  SOURCES sup/remembering_committee_test.cpp sup/sup_abuse_test.cpp sup/sup_check_test.cpp sup/sup_server_test.cpp sup/sup_store_test.cpp
          sup/verification_queue_test.cpp
  USES sup_node consortium faulty_disk loopback sim OpenSSL::SSL OpenSSL::Crypto)

caduceus_library(med_node
  HEADERS med/light_node.h med/light_store.h med/med_check.h med/med_node.h med/med_server.h med/med_service.h med/med_store.h
          med/med_pruning.h med/med_state_stream.h med/med_upkeep.h med/final_tree.h med/place_search.h
  SOURCES med/light_node.cpp med/light_store.cpp med/med_check.cpp med/med_node.cpp med/med_server.cpp med/med_service.cpp med/med_store.cpp
          med/med_pruning.cpp med/med_state_stream.cpp med/med_upkeep.cpp med/final_tree.cpp med/place_search.cpp
  USES runtime Boost::headers
  PRIVATE_USES ZLIB::ZLIB)

caduceus_test(med_node
  SOURCES med/light_node_test.cpp med/light_store_test.cpp med/med_abuse_test.cpp med/med_answers_test.cpp med/med_server_test.cpp
          med/med_store_test.cpp
  USES med_node consortium faulty_disk loopback sim OpenSSL::SSL OpenSSL::Crypto)

caduceus_library(notify
  HEADERS notify/notification_sender.h notify/notification_text.h notify/sender_health.h notify/web_push.h
  SOURCES notify/notification_sender.cpp notify/notification_text.cpp notify/sender_health.cpp notify/web_push.cpp
  USES hospital_roles runtime
  PRIVATE_USES CURL::libcurl OpenSSL::Crypto nlohmann_json::nlohmann_json)

caduceus_library(records
  HEADERS hospital/state/blob_changes.h hospital/state/blob_guard.h hospital/state/callers.h hospital/state/daily_budget.h
          hospital/state/endings.h hospital/state/held_transport.h hospital/state/journal.h hospital/state/journal_entry.h
          hospital/state/journal_shipper.h hospital/state/journalled_store.h hospital/state/long_value_reader.h
          hospital/state/reader_view.h hospital/state/record_context.h hospital/state/record_store.h
          hospital/mail/notifications.h hospital/mail/record_letters.h
          hospital/members/directory_exchange.h hospital/members/endpoints.h hospital/members/enrolment_front.h
          hospital/members/key_issuer.h hospital/members/level_announcer.h hospital/members/share_keeper.h
          hospital/records/analyses.h hospital/records/blob_repair.h hospital/records/blob_scrub.h hospital/records/choices.h
          hospital/records/erasures.h hospital/records/intake.h hospital/records/long_value_mover.h hospital/records/pages.h
          hospital/records/patient_submissions.h hospital/records/record_deliveries.h hospital/records/record_publisher.h
          hospital/records/record_streams.h hospital/records/renewals.h hospital/records/service_signers.h
          hospital/patients/backup_keeper.h hospital/patients/front_desk.h hospital/patients/new_keys.h hospital/patients/record_visits.h
          hospital/patients/successor_tokens.h
          hospital/audit/disputes.h hospital/audit/record_admin.h
          hospital/consent/catalogues.h hospital/consent/consents.h hospital/consent/health_links.h hospital/consent/protocol_3_answers.h
          hospital/consent/record_access.h hospital/consent/record_answers.h
          hospital/emergency/excerpt_comparison.h hospital/emergency/excerpt_updates.h hospital/emergency/excerpt_writer.h
          hospital/emergency/lost_excerpts.h
          hospital/emergency/excerpt_copies.h hospital/emergency/excerpt_source.h hospital/emergency/excerpt_answers.h
          hospital/restore/excerpt_succession.h
          hospital/emergency/keyslot_changes.h hospital/emergency/lookups.h hospital/emergency/record_backings.h
          hospital/emergency/record_vault.h
          hospital/lifecycle/migrations.h hospital/lifecycle/orders.h hospital/lifecycle/readmissions.h hospital/lifecycle/standings.h
          hospital/restore/checkpoints.h hospital/restore/file_mirror.h hospital/restore/handovers.h hospital/restore/journal_replay.h
          hospital/restore/journal_upkeep.h
          hospital/restore/mirrored_files.h hospital/restore/progress_reporter.h
          hospital/record_server.h hospital/request_gate.h
  SOURCES hospital/state/blob_changes.cpp hospital/state/blob_guard.cpp hospital/state/callers.cpp hospital/state/endings.cpp
          hospital/state/journal.cpp hospital/state/journal_entry.cpp hospital/state/journal_shipper.cpp hospital/state/journalled_store.cpp
          hospital/state/long_value_reader.cpp hospital/state/record_context.cpp hospital/state/record_store.cpp
          hospital/mail/notifications.cpp hospital/mail/record_letters.cpp
          hospital/members/directory_exchange.cpp hospital/members/endpoints.cpp hospital/members/enrolment_front.cpp
          hospital/members/key_issuer.cpp hospital/members/level_announcer.cpp hospital/members/share_keeper.cpp
          hospital/records/analyses.cpp hospital/records/blob_repair.cpp hospital/records/blob_scrub.cpp hospital/records/choices.cpp
          hospital/records/erasures.cpp hospital/records/intake.cpp hospital/records/long_value_mover.cpp hospital/records/pages.cpp
          hospital/records/patient_submissions.cpp hospital/records/record_deliveries.cpp hospital/records/record_publisher.cpp
          hospital/records/record_streams.cpp hospital/records/renewals.cpp hospital/records/service_signers.cpp
          hospital/patients/backup_keeper.cpp hospital/patients/front_desk.cpp hospital/patients/new_keys.cpp
          hospital/patients/record_visits.cpp hospital/patients/successor_tokens.cpp
          hospital/audit/disputes.cpp hospital/audit/record_admin.cpp
          hospital/consent/catalogues.cpp hospital/consent/consents.cpp hospital/consent/health_links.cpp
          hospital/consent/protocol_3_answers.cpp hospital/consent/record_access.cpp hospital/consent/record_answers.cpp
          hospital/emergency/excerpt_comparison.cpp hospital/emergency/excerpt_updates.cpp hospital/emergency/excerpt_writer.cpp
          hospital/emergency/lost_excerpts.cpp
          hospital/emergency/excerpt_copies.cpp hospital/emergency/excerpt_source.cpp hospital/emergency/excerpt_answers.cpp
          hospital/restore/excerpt_succession.cpp
          hospital/emergency/keyslot_changes.cpp hospital/emergency/lookups.cpp hospital/emergency/record_backings.cpp
          hospital/emergency/record_vault.cpp
          hospital/lifecycle/migrations.cpp hospital/lifecycle/orders.cpp hospital/lifecycle/readmissions.cpp hospital/lifecycle/standings.cpp
          hospital/restore/checkpoints.cpp hospital/restore/file_mirror.cpp hospital/restore/handovers.cpp
          hospital/restore/journal_upkeep.cpp
          hospital/restore/journal_replay.cpp hospital/restore/mirrored_files.cpp hospital/restore/progress_reporter.cpp
          hospital/record_server.cpp hospital/request_gate.cpp
  USES hospital_roles notify runtime
  PRIVATE_USES formats)

caduceus_test(records CHEAP_ARGON2
  SOURCES hospital/patients/backup_keeper_test.cpp hospital/members/enrolment_front_test.cpp hospital/consent/record_access_test.cpp hospital/audit/record_admin_test.cpp
          hospital/consent/record_answers_test.cpp hospital/emergency/record_backings_test.cpp hospital/records/record_deliveries_test.cpp
          hospital/records/emergency_deliveries_test.cpp
          hospital/consent/catalogues_test.cpp hospital/state/journal_test.cpp hospital/restore/journal_upkeep_test.cpp hospital/request_gate_test.cpp
          hospital/state/callers_test.cpp hospital/records/choices_test.cpp hospital/state/endings_test.cpp hospital/records/renewals_test.cpp
          hospital/lifecycle/migrations_test.cpp hospital/restore/mirrored_files_test.cpp
          hospital/records/record_publisher_test.cpp hospital/record_server_test.cpp hospital/records/blob_repair_test.cpp hospital/state/record_store_test.cpp hospital/records/record_streams_test.cpp
          hospital/emergency/excerpt_writer_test.cpp
          hospital/emergency/excerpt_answers_test.cpp hospital/emergency/excerpt_copies_test.cpp hospital/restore/excerpt_succession_test.cpp
          hospital/emergency/lookups_test.cpp hospital/records/pages_test.cpp hospital/records/long_value_mover_test.cpp hospital/state/blob_guard_test.cpp
          hospital/emergency/record_vault_test.cpp hospital/emergency/keyslot_changes_test.cpp hospital/patients/record_visits_test.cpp ${CMAKE_SOURCE_DIR}/test/node/record_store_cases.cpp
  USES records hospital consortium faulty_disk loopback doctor_roles threshold_world)

caduceus_library(hospital
  HEADERS hospital/hospital_node.h hospital/chain_mirror.h hospital/chain_note.h hospital/chain_revival.h hospital/journal_barrier.h
  SOURCES hospital/hospital_node.cpp hospital/chain_mirror.cpp hospital/chain_note.cpp hospital/chain_revival.cpp hospital/journal_barrier.cpp
  USES med_node records sup_node)

caduceus_test(hospital SOURCES hospital/chain_mirror_test.cpp hospital/hospital_node_test.cpp
  USES hospital consortium faulty_disk loopback sim)
