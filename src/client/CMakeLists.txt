# What a person's program does, as functions that take and return values. A folder a party.

caduceus_library(words
  HEADERS words/columns.h words/messages.h words/refusals.h
  SOURCES words/columns.cpp words/messages.cpp words/refusal_words.cpp
  USES base nlohmann_json::nlohmann_json)

caduceus_library(operation
  HEADERS operation/chart_output.h operation/chart_report.h operation/command.h operation/operation.h operation/origin_output.h operation/output.h operation/report.h operation/start_output.h
          operation/file_names.h operation/message_codes.h operation/results_report.h
  SOURCES operation/chart_report.cpp operation/command.cpp operation/message_codes.cpp operation/output.cpp operation/report.cpp operation/results_report.cpp
          operation/file_names.cpp
  USES words clinical nlohmann_json::nlohmann_json)

caduceus_library(member_client
  HEADERS consortium/enrolling.h consortium/enrolment.h consortium/member.h consortium/member_backup.h consortium/speaker.h
  SOURCES consortium/enrolling.cpp consortium/enrolment.cpp consortium/member.cpp consortium/member_backup.cpp
  USES roles runtime words)

caduceus_library(network_client
  HEADERS network/chain_reader.h network/consensus_keys.h network/custody_reader.h network/joining.h network/light_session.h
          network/network_file.h network/node_client.h network/node_peers.h network/receipt_file.h network/sup_client.h
          network/address_book.h network/med_stall.h network/post.h network/silent_hosts.h network/successions.h
  SOURCES network/chain_reader.cpp network/consensus_keys.cpp network/joining.cpp network/light_session.cpp network/med_batches.cpp
          network/med_places.cpp
          network/address_book.cpp network/network_file.cpp network/post.cpp
          network/node_client.cpp network/node_peers.cpp network/receipt_file.cpp network/sup_client.cpp network/successions.cpp
  USES member_client med_node sup_node Boost::headers nlohmann_json::nlohmann_json)

caduceus_library(directory_client
  HEADERS directory/directory_cache.h directory/hospital_findings.h directory/directory_operation.h directory/representative_text.h directory/standing_text.h directory/privacy_text.h
  SOURCES directory/directory_cache.cpp directory/directory_operation.cpp directory/representative_text.cpp directory/standing_text.cpp directory/privacy_text.cpp
  USES operation network_client)

caduceus_library(scan_client
  HEADERS scan/lock_words.h scan/lookup_input.h scan/scan_input.h scan/touch_operation.h
  SOURCES scan/lock_words.cpp scan/lookup_input.cpp scan/scan_input.cpp scan/touch_operation.cpp
  USES operation roles store finger picture)

caduceus_library(patient_client
  HEADERS patient/records/access_logs.h patient/audit/access_report.h patient/audit/continuing_access.h patient/emergency/emergency_index.h
          patient/records/own_records.h patient/sharing/patient_grants.h patient/patient_operations.h patient/account/desk_code.h
          patient/session/own_entry.h patient/session/leaving.h patient/consent/patient_proposal.h patient/sync/notification_settings.h
          patient/records/opaque_logs.h patient/records/earlier_keys.h patient/consent/consent_upkeep.h
          patient/consent/following.h patient/consent/stop_upkeep.h patient/consent/judged_records.h patient/consent/name_upkeep.h
          patient/records/record_readings.h patient/records/record_pages.h
          patient/consent/sharing_offers.h patient/consent/pending_erasures.h patient/session/devices.h patient/session/wallet_names.h
          patient/consent/chosen_summary.h patient/chart/export_all.h patient/consent/patient_links.h patient/records/error_reports.h
          patient/session/askers.h patient/records/hospital_linking.h patient/session/incoming_mail.h patient/account/patient_visit.h
          patient/records/patient_summary.h patient/sync/patient_sync.h patient/session/unwitnessed_choices.h
          patient/records/record_history.h patient/restore/recovery.h patient/account/replaced_keys.h patient/session/wallet.h
          patient/records/kept_card_details.h
          patient/session/wallet_backup.h patient/session/wallet_migrations.h patient/emergency/emergency_choices.h
          patient/emergency/emergency_setup.h patient/emergency/index_order.h
          patient/emergency/slot_holders.h patient/emergency/doctor_bars.h patient/emergency/hidden_repeats.h
          patient/sync/hiding_upkeep.h patient/sharing/repeat_report.h
  SOURCES patient/records/access_logs.cpp patient/audit/access_report.cpp patient/audit/continuing_access.cpp
          patient/emergency/emergency_index.cpp patient/records/own_records.cpp patient/emergency/patient_biometrics.cpp
          patient/records/error_reports.cpp patient/chart/own_documents.cpp patient/chart/export_archive.cpp patient/chart/export_archive.h
          patient/chart/long_bundle.cpp patient/chart/long_bundle.h patient/audit/patient_dispute.cpp patient/chart/patient_marks.cpp
          patient/sharing/patient_grants.cpp patient/patient_operations.cpp patient/chart/patient_read.cpp patient/account/desk_code.cpp
          patient/session/own_entry.cpp patient/session/leaving.cpp patient/consent/patient_proposal.cpp
          patient/sync/notification_settings.cpp patient/chart/patient_receipt.cpp patient/sharing/patient_requests.cpp
          patient/account/patient_status.cpp patient/records/patient_summary.cpp patient/records/patient_summary_document.cpp
          patient/sync/sync_command.cpp patient/emergency/doctor_bars.cpp
          patient/sync/patient_sync.cpp patient/session/unwitnessed_choices.cpp patient/account/patient_visit.cpp
          patient/records/record_content.cpp patient/audit/staff_activity.cpp patient/account/patient_privacy.cpp
          patient/consent/pending_erasures.cpp patient/consent/stop_upkeep.cpp patient/records/opaque_logs.cpp
          patient/consent/judged_records.cpp patient/consent/name_upkeep.cpp
          patient/records/earlier_keys.cpp patient/consent/consent_upkeep.cpp patient/consent/following.cpp patient/sharing/granting.cpp
          patient/sharing/shared_list.cpp patient/records/record_readings.cpp patient/records/record_pages.cpp
          patient/consent/sharing_offers.cpp patient/session/devices.cpp patient/session/wallet_names.cpp patient/session/askers.cpp
          patient/records/hospital_linking.cpp patient/session/incoming_mail.cpp patient/chart/chart_commands.cpp
          patient/account/device_list.cpp patient/chart/error_report_commands.cpp patient/sharing/health_link_commands.cpp
          patient/account/leaving_commands.cpp patient/sharing/offer_commands.cpp patient/chart/record_list.cpp
          patient/consent/chosen_summary.cpp patient/chart/export_all.cpp patient/consent/patient_links.cpp
          patient/sharing/card_details.cpp patient/restore/recovered_wallet.cpp patient/restore/recovery.cpp
          patient/records/kept_card_details.cpp
          patient/account/replaced_keys.cpp patient/session/wallet.cpp patient/session/wallet_backup.cpp
          patient/sharing/patient_exclusions.cpp patient/records/record_history.cpp patient/emergency/emergency_choices.cpp
          patient/emergency/emergency_setup.cpp patient/emergency/index_order.cpp
          patient/emergency/slot_holders.cpp patient/emergency/hidden_repeats.cpp patient/sync/hiding_upkeep.cpp
          patient/sharing/repeat_report.cpp
  USES operation scan_client directory_client patient_roles fhir formats nlohmann_json::nlohmann_json)

caduceus_library(doctor_client
  HEADERS doctor/session/employment.h doctor/session/chart_cache.h doctor/chart/patient_list.h doctor/emergency/emergency_handover.h
          doctor/session/referrals.h doctor/consent/request_notifications.h doctor/patients/number_search.h
          doctor/patients/reading_access.h doctor/session/access_tokens.h doctor/patients/card_input.h doctor/emergency/doctor_backing.h
          doctor/delivery/doctor_delivery.h doctor/session/doctor_folder.h doctor/consent/doctor_grants.h
          doctor/emergency/doctor_matching.h doctor/doctor_operations.h doctor/records/doctor_reading.h doctor/session/doctor_session.h
          doctor/doctor_status.h doctor/writing/doctor_writing.h doctor/import/emr_chart.h doctor/import/emr_import.h
          doctor/records/fetched_records.h doctor/session/received_content.h doctor/session/page_input.h doctor/emergency/index_reader.h
          doctor/session/pin_keys.h doctor/emergency/prepared_unlock.h doctor/records/case_lists.h doctor/chart/doctor_chart.h
          doctor/patients/known_patient.h doctor/patients/renamed_patients.h doctor/session/readable_records.h
          doctor/records/catalogue_client.h doctor/records/hospital_watch.h doctor/delivery/hospital_renewals.h
          doctor/delivery/emergency_routes.h
          doctor/records/stored_copies.h doctor/session/record_copies.h doctor/emergency/reason_input.h doctor/chart/grant_givers.h
          doctor/chart/chart_coverage.h doctor/chart/chart_refresh.h doctor/patients/care_team.h doctor/emergency/emergency_case.h
          doctor/records/older_hospital_client.h doctor/records/excerpt_client.h doctor/records/case_upkeep.h
  SOURCES doctor/session/access_tokens.cpp doctor/patients/card_input.cpp doctor/consent/doctor_ask.cpp doctor/emergency/doctor_backing.cpp
          doctor/delivery/doctor_delivery.cpp doctor/emergency/doctor_emergency.cpp doctor/consent/doctor_fetch.cpp
          doctor/session/doctor_folder.cpp doctor/consent/doctor_grants.cpp doctor/emergency/doctor_matching.cpp
          doctor/doctor_operations.cpp doctor/session/doctor_session.cpp doctor/doctor_status.cpp doctor/writing/doctor_write.cpp
          doctor/writing/doctor_writing.cpp doctor/session/employment.cpp doctor/session/chart_cache.cpp doctor/writing/draft_commands.cpp
          doctor/writing/form_commands.cpp doctor/chart/patient_list.cpp doctor/patients/number_search.cpp
          doctor/patients/reading_access.cpp doctor/chart/results_command.cpp doctor/chart/timeline_command.cpp
          doctor/emergency/emergency_handover.cpp doctor/session/referrals.cpp doctor/consent/request_notifications.cpp
          doctor/writing/hold_commands.cpp doctor/emergency/emergency_case.cpp doctor/import/emr_chart.cpp doctor/import/emr_import.cpp
          doctor/records/fetched_records.cpp doctor/session/received_content.cpp doctor/writing/record_sources.cpp
          doctor/emergency/index_reader.cpp doctor/session/pin_keys.cpp doctor/emergency/prepared_unlock.cpp
          doctor/records/shown_records.cpp doctor/records/case_lists.cpp doctor/chart/doctor_chart.cpp doctor/patients/known_patient.cpp
          doctor/patients/renamed_patients.cpp doctor/session/readable_records.cpp doctor/records/hospital_watch.cpp
          doctor/records/catalogue_client.cpp doctor/chart/chart_coverage.cpp doctor/chart/chart_refresh.cpp doctor/patients/care_team.cpp
          doctor/delivery/emergency_routes.cpp
          doctor/records/older_hospital_client.cpp doctor/delivery/hospital_renewals.cpp doctor/records/stored_copies.cpp
          doctor/session/record_copies.cpp doctor/emergency/patient_lookup.cpp doctor/emergency/reason_input.cpp
          doctor/chart/grant_givers.cpp doctor/patients/link_check.cpp doctor/chart/chart_commands.cpp doctor/records/doctor_reading.cpp
          doctor/token_commands.cpp doctor/records/excerpt_client.cpp doctor/records/case_upkeep.cpp
  USES operation scan_client directory_client doctor_roles formats nlohmann_json::nlohmann_json)

caduceus_library(hospital_client
  HEADERS hospital/status/backup_disks.h hospital/status/journal_note.h hospital/session/journal_place.h hospital/session/desk.h
          hospital/audit/audit_progress.h hospital/session/hospital_blobs.h hospital/session/hospital_folder.h
          hospital/people/hospital_directory.h hospital/status/feed_counts.h
          hospital/status/excerpt_status.h hospital/succession/excerpt_transfer.h
          hospital/session/own_node.h hospital/audit/audit_lists.h
          hospital/audit/csv.h hospital/people/invitation_lists.h hospital/people/representatives.h hospital/desk_operations.h
          hospital/session/paged_search.h hospital/session/staff_log_queue.h hospital/session/staff_logging.h hospital/audit/log_lines.h
          hospital/session/staff_accounts.h hospital/status/pilot_limits.h hospital/status/portal_note.h hospital/status/tls_note.h
          hospital/people/hospital_invite.h hospital/status/hospital_status.h hospital/people/kept_licences.h
          hospital/session/lost_periods.h hospital/members/peer_versions.h hospital/session/order_client.h
          hospital/session/patient_numbers.h hospital/session/record_search.h hospital/members/seat_changes.h
          hospital/members/succession_vote.h hospital/succession/record_transfer.h hospital/succession/record_recovery.h
          hospital/succession/trusted_state.h hospital/succession/thiefs_retirements.h hospital/members/peer_progress.h
  SOURCES hospital/status/backup_disks.cpp hospital/status/journal_note.cpp hospital/session/journal_place.cpp hospital/session/desk.cpp
          hospital/audit/audit_progress.cpp hospital/audit/hospital_audit.cpp hospital/session/hospital_blobs.cpp
          hospital/succession/hospital_closing.cpp hospital/people/hospital_directory.cpp hospital/people/privacy_commands.cpp
          hospital/audit/audit_lists.cpp hospital/audit/csv.cpp hospital/audit/emergency_review.cpp hospital/audit/access_log_search.cpp
          hospital/people/invitation_lists.cpp hospital/people/representatives.cpp hospital/people/standing_commands.cpp
          hospital/records/error_work_list.cpp hospital/status/feed_counts.cpp
          hospital/status/excerpt_status.cpp hospital/succession/excerpt_transfer.cpp
          hospital/audit/hospital_disputes.cpp
          hospital/people/hospital_doctors.cpp hospital/session/hospital_folder.cpp hospital/people/hospital_invite.cpp
          hospital/people/admission_commands.cpp
          hospital/session/staff_log_queue.cpp hospital/session/staff_logging.cpp hospital/audit/staff_log_search.cpp
          hospital/members/consortium_rules.cpp hospital/members/hospital_members.cpp hospital/status/hospital_status.cpp
          hospital/people/kept_licences.cpp hospital/members/peer_versions.cpp hospital/session/lost_periods.cpp
          hospital/people/finger_commands.cpp hospital/desk_operations.cpp hospital/session/staff_accounts.cpp
          hospital/status/pilot_limits.cpp hospital/status/portal_note.cpp hospital/status/tls_note.cpp hospital/session/order_client.cpp
          hospital/people/order_commands.cpp hospital/people/number_commands.cpp hospital/session/patient_numbers.cpp
          hospital/people/missing_care_commands.cpp
          hospital/records/delayed_records.cpp hospital/session/record_search.cpp hospital/members/seat_changes.cpp
          hospital/members/succession_vote.cpp hospital/succession/record_transfer.cpp hospital/succession/record_recovery.cpp
          hospital/succession/trusted_state.cpp hospital/succession/thiefs_retirements.cpp hospital/people/identifier_systems.cpp
          hospital/members/peer_progress.cpp hospital/records/record_commands.cpp
  USES operation scan_client directory_client records nlohmann_json::nlohmann_json
  PRIVATE_USES OpenSSL::SSL OpenSSL::Crypto)

caduceus_library(intake
  HEADERS intake/result_records.h intake/released_records.h intake/patient_merges.h intake/sent_documents.h intake/versions.h
          intake/entry_subjects.h intake/entry_writer.h intake/filing.h intake/intake.h intake/missed_updates.h intake/node_rows.h
          intake/order_index.h intake/record_drafts.h intake/sent_entries.h intake/sent_orders.h intake/subject.h intake/inherited_labels.h
  SOURCES intake/result_records.cpp intake/released_records.cpp intake/patient_merges.cpp intake/sent_documents.cpp intake/versions.cpp
          intake/entry_subjects.cpp intake/entry_writer.cpp intake/filing.cpp intake/intake.cpp intake/missed_updates.cpp intake/node_rows.cpp
          intake/order_index.cpp intake/record_drafts.cpp intake/sent_entries.cpp intake/sent_orders.cpp intake/subject.cpp
          intake/inherited_labels.cpp
  USES hospital_client fhir formats nlohmann_json::nlohmann_json)

find_package(ZLIB REQUIRED)
caduceus_library(import
  HEADERS import/batch_queue.h import/document_import.h import/folder_import.h import/import_journal.h import/import_run.h
          import/resent_care.h
          import/import_tally.h import/import_target.h import/input_file.h import/resource_import.h import/resource_outline.h import/spool.h
  SOURCES import/batch_queue.cpp import/document_import.cpp import/folder_import.cpp import/import_journal.cpp import/import_tally.cpp
          import/resent_care.cpp
          import/import_target.cpp import/input_file.cpp import/resource_import.cpp import/resource_outline.cpp import/spool.cpp
  USES intake formats hospital_client
  PRIVATE_USES ZLIB::ZLIB)
caduceus_test(import SOURCES import/batch_queue_test.cpp import/folder_import_test.cpp import/spool_test.cpp USES import ZLIB::ZLIB)

caduceus_test(client
  SOURCES consortium/enrolment_test.cpp consortium/member_test.cpp doctor/session/access_tokens_test.cpp
          doctor/emergency/doctor_backing_test.cpp doctor/session/doctor_folder_test.cpp doctor/consent/doctor_grants_test.cpp
          doctor/doctor_status_test.cpp doctor/session/chart_cache_test.cpp doctor/import/emr_import_test.cpp
          doctor/session/pin_keys_test.cpp doctor/session/received_content_test.cpp doctor/writing/record_sources_test.cpp
          hospital/status/backup_disks_test.cpp hospital/audit/audit_progress_test.cpp hospital/session/hospital_folder_test.cpp
          hospital/audit/csv_test.cpp hospital/session/staff_accounts_test.cpp operation/results_report_test.cpp
          operation/message_codes_test.cpp
          operation/chart_report_test.cpp operation/file_names_test.cpp
          hospital/status/excerpt_status_test.cpp
          hospital/status/hospital_status_test.cpp hospital/people/kept_licences_test.cpp hospital/session/record_search_test.cpp
          network/receipt_file_test.cpp network/silent_hosts_test.cpp operation/report_test.cpp patient/audit/access_report_test.cpp
          patient/records/own_records_test.cpp patient/sharing/patient_grants_test.cpp patient/consent/sharing_offers_test.cpp
          patient/consent/name_upkeep_test.cpp
          patient/chart/own_documents_test.cpp directory/privacy_text_test.cpp patient/emergency/index_order_test.cpp
          patient/emergency/hidden_repeats_test.cpp
          patient/records/patient_summary_test.cpp patient/session/wallet_backup_test.cpp patient/session/wallet_test.cpp
          words/columns_test.cpp words/refusals_test.cpp doctor/session/record_copies_test.cpp patient/session/wallet_names_test.cpp
          doctor/chart/chart_coverage_test.cpp
  USES patient_client doctor_client hospital_client nlohmann_json::nlohmann_json)
