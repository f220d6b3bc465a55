caduceus_library(roles
  HEADERS access_log.h author_request.h catalogue_request.h consent_request.h derived_random.h desk_code.h desk_notice.h directory.h
          directory_excerpt.h emergency_reasons.h emergency_right.h endpoints.h error_report.h exclusion.h grant_messages.h health_link.h
          hospital_base_tables.h hospital_condition.h index_entries.h letter.h logged_entry.h long_value.h lookup.h lost_period.h mailbox.h
          newcomer.h outbox.h patient_document.h patient_name.h patient_standing.h profession.h record_hold.h record_numbers.h
          record_origin.h record_status.h replica.h representation.h row_format.h scan_codes.h sealed_backup.h staff_actor.h
          store_format.h table_declaration.h tables.h vault_slots.h
          messages/audit.h messages/consent.h messages/emergency.h messages/envelopes.h messages/lifecycle.h messages/mail.h
          messages/members.h messages/patients.h messages/records.h messages/request_list.h messages/restore.h messages/state.h
  SOURCES access_log.cpp author_request.cpp catalogue_request.cpp desk_code.cpp directory.cpp directory_excerpt.cpp emergency_right.cpp
          endpoints.cpp exclusion.cpp grant_messages.cpp health_link.cpp index_entries.cpp letter.cpp lookup.cpp mailbox.cpp newcomer.cpp
          outbox.cpp profession.cpp record_numbers.cpp record_origin.cpp record_status.cpp replica.cpp representation.cpp scan_codes.cpp
          sealed_backup.cpp tables.cpp vault_slots.cpp
          messages/audit.cpp messages/consent.cpp messages/emergency.cpp messages/envelopes.cpp messages/lifecycle.cpp messages/mail.cpp
          messages/records.cpp
  USES med sup clinical)

caduceus_library(hospital_roles
  HEADERS hospital/state/console_page.h hospital/state/counts.h hospital/state/emergency_rows.h hospital/state/endings.h
          hospital/state/known_rights.h hospital/state/name_changes.h hospital/state/patient_rows.h hospital/state/plain_handlers.h
          hospital/state/tables.h
          hospital/mail/notices.h hospital/mail/notification_addresses.h hospital/mail/notifications.h
          hospital/members/directories.h hospital/members/hospital_enrolment.h hospital/members/hospital_shares.h
          hospital/members/professions.h
          hospital/records/damaged_records.h hospital/records/error_reports.h hospital/records/feeds.h hospital/records/file_analysis.h
          hospital/records/file_ranking.h hospital/records/hidden_records.h hospital/records/history.h hospital/records/holds.h
          hospital/records/hospital_deliveries.h hospital/records/hospital_publishing.h hospital/records/hospital_records.h
          hospital/records/intake.h hospital/records/key_holders.h hospital/records/mail_limit.h hospital/records/opaque_log.h
          hospital/records/patient_documents.h hospital/records/patient_file.h hospital/records/readers.h hospital/records/renewals.h
          hospital/records/search_index.h hospital/records/service_records.h
          hospital/patients/desk_codes.h hospital/patients/hospital_patients.h hospital/patients/hospital_sealed_backups.h
          hospital/patients/invitations.h hospital/patients/name_variants.h hospital/patients/number_table.h hospital/patients/numbers.h
          hospital/patients/paper_entries.h hospital/patients/representatives.h hospital/patients/retired_names.h
          hospital/patients/retirement_alarms.h
          hospital/patients/succession_limits.h
          hospital/audit/audit_index.h hospital/audit/doctors_release.h hospital/audit/earlier_log.h hospital/audit/emergency_review.h
          hospital/audit/staff_log.h
          hospital/consent/authorship.h hospital/consent/catalogue_chain.h hospital/consent/catalogues.h hospital/consent/circumstances.h
          hospital/consent/coverage.h hospital/consent/health_links.h hospital/consent/hospital_sharing.h
          hospital/consent/protocol_3_readers.h hospital/consent/rights.h hospital/consent/stamp_cache.h hospital/consent/team_grants.h
          hospital/emergency/ended_access.h hospital/emergency/handed_reads.h hospital/emergency/hospital_backing.h
          hospital/emergency/hospital_emergency.h hospital/emergency/kept_calls.h hospital/emergency/lookup.h
          hospital/lifecycle/console_indexes.h hospital/lifecycle/desk_code_use.h hospital/lifecycle/hospital_readmission.h
          hospital/lifecycle/intake_step.h hospital/lifecycle/order_texts.h hospital/lifecycle/ordered_changes.h hospital/lifecycle/orders.h
          hospital/lifecycle/paper_orders.h hospital/lifecycle/register_search.h hospital/lifecycle/retirement_notices.h
          hospital/lifecycle/senders.h hospital/lifecycle/staff_activity.h hospital/lifecycle/standings.h
          hospital/restore/endings_journal.h hospital/restore/handed_patients.h hospital/restore/later_endings.h hospital/restore/progress.h
          hospital/restore/repeated_erasures.h
  SOURCES hospital/state/endings.cpp hospital/state/name_changes.cpp hospital/state/patient_rows.cpp
          hospital/mail/notices.cpp hospital/mail/notification_addresses.cpp hospital/mail/notifications.cpp
          hospital/members/directories.cpp hospital/members/hospital_enrolment.cpp hospital/members/hospital_shares.cpp
          hospital/members/professions.cpp
          hospital/records/damaged_records.cpp hospital/records/error_reports.cpp hospital/records/feeds.cpp
          hospital/records/file_analysis.cpp hospital/records/file_ranking.cpp hospital/records/hidden_records.cpp
          hospital/records/history.cpp hospital/records/holds.cpp hospital/records/hospital_deliveries.cpp
          hospital/records/hospital_publishing.cpp hospital/records/hospital_records.cpp hospital/records/intake.cpp
          hospital/records/key_holders.cpp hospital/records/mail_limit.cpp hospital/records/opaque_log.cpp
          hospital/records/patient_documents.cpp hospital/records/patient_file.cpp hospital/records/readers.cpp
          hospital/records/renewals.cpp hospital/records/search_index.cpp hospital/records/service_records.cpp
          hospital/patients/desk_codes.cpp hospital/patients/hospital_patients.cpp hospital/patients/hospital_sealed_backups.cpp
          hospital/patients/invitations.cpp hospital/patients/name_variants.cpp hospital/patients/number_table.cpp
          hospital/patients/numbers.cpp hospital/patients/paper_entries.cpp hospital/patients/representatives.cpp
          hospital/patients/retired_names.cpp hospital/patients/retirement_alarms.cpp hospital/patients/succession_limits.cpp
          hospital/audit/audit_index.cpp hospital/audit/doctors_release.cpp hospital/audit/earlier_log.cpp
          hospital/audit/emergency_review.cpp hospital/audit/staff_log.cpp
          hospital/consent/authorship.cpp hospital/consent/catalogue_chain.cpp hospital/consent/catalogues.cpp
          hospital/consent/circumstances.cpp hospital/consent/coverage.cpp hospital/consent/health_links.cpp
          hospital/consent/hospital_sharing.cpp hospital/consent/protocol_3_readers.cpp hospital/consent/rights.cpp
          hospital/consent/stamp_cache.cpp hospital/consent/team_grants.cpp hospital/consent/number_search.cpp
          hospital/emergency/ended_access.cpp hospital/emergency/handed_reads.cpp hospital/emergency/hospital_backing.cpp
          hospital/emergency/hospital_emergency.cpp hospital/emergency/kept_calls.cpp hospital/emergency/lookup.cpp
          hospital/lifecycle/console_indexes.cpp hospital/lifecycle/console_requests.cpp hospital/lifecycle/desk_code_use.cpp
          hospital/lifecycle/hospital_readmission.cpp hospital/lifecycle/intake_step.cpp hospital/lifecycle/order_texts.cpp
          hospital/lifecycle/ordered_changes.cpp hospital/lifecycle/orders.cpp hospital/lifecycle/paper_orders.cpp
          hospital/lifecycle/register_search.cpp hospital/lifecycle/retirement_notices.cpp hospital/lifecycle/senders.cpp
          hospital/lifecycle/staff_activity.cpp hospital/lifecycle/standings.cpp
          hospital/restore/endings_journal.cpp hospital/restore/handed_patients.cpp hospital/restore/inherited_retirements.cpp
          hospital/restore/later_endings.cpp
          hospital/restore/progress.cpp hospital/restore/repeated_erasures.cpp
  USES roles)

caduceus_library(doctor_roles
  HEADERS doctor/doctor.h doctor/case_handover.h doctor/doctor_cases.h doctor/doctor_deliveries.h doctor/doctor_grants.h doctor/name_history.h doctor/patient_names.h
          doctor/patient_index.h doctor/doctor_restore.h doctor/doctor_tables.h doctor/case_records.h doctor/rights_overview.h doctor/paging.h
          doctor/record_catalogue.h doctor/catalogue_grants.h doctor/catalogue_refresh.h doctor/chart_basis.h doctor/chart_looks.h
          doctor/older_hospitals.h doctor/older_tables.h doctor/vault_opening.h doctor/doctor_rights.h doctor/doctor_referrals.h
  SOURCES doctor/doctor.cpp doctor/case_handover.cpp doctor/doctor_cases.cpp doctor/doctor_deliveries.cpp doctor/doctor_grants.cpp doctor/patient_names.cpp
          doctor/patient_index.cpp doctor/doctor_restore.cpp doctor/case_records.cpp doctor/rights_overview.cpp
          doctor/record_catalogue.cpp doctor/catalogue_grants.cpp doctor/catalogue_refresh.cpp doctor/chart_basis.cpp
          doctor/older_hospitals.cpp doctor/older_tables.cpp doctor/vault_opening.cpp doctor/doctor_rights.cpp doctor/doctor_referrals.cpp
  USES roles)

caduceus_library(patient_roles
  HEADERS patient/patient.h patient/patient_succession.h patient/earlier_logs.h patient/patient_news.h
          patient/emergency_scan.h patient/patient_tables.h patient/card_details.h patient/own_links.h
          patient/patient_access_list.h patient/patient_accesses.h patient/patient_grants.h patient/patient_index.h
          patient/index_conflicts.h patient/retired_vaults.h patient/patient_devices.h patient/replication.h patient/shared_tables.h
          patient/author_reads.h patient/late_records.h patient/consents.h patient/grant_audit.h patient/shared_records.h patient/sharing_choices.h
          patient/patient_error_reports.h
          patient/document_copies.h patient/export_parts.h patient/photo_metadata.h patient/lost_records.h patient/record_queue.h patient/own_standings.h patient/packed_terms.h
          patient/patient_letters.h patient/family_members.h patient/patient_matching.h patient/patient_records.h patient/patient_recovery.h patient/patient_history.h
          patient/patient_locks.h patient/patient_notifications.h
  SOURCES patient/patient.cpp patient/patient_succession.cpp patient/earlier_logs.cpp patient/patient_news.cpp
          patient/emergency_scan.cpp patient/patient_access_list.cpp patient/patient_accesses.cpp patient/patient_grants.cpp
          patient/index_conflicts.cpp patient/retired_vaults.cpp patient/patient_devices.cpp patient/replication.cpp patient/shared_tables.cpp
          patient/author_reads.cpp patient/late_records.cpp patient/consents.cpp patient/grant_audit.cpp patient/shared_records.cpp patient/sharing_choices.cpp
          patient/patient_error_reports.cpp
          patient/document_copies.cpp patient/export_parts.cpp patient/photo_metadata.cpp patient/lost_records.cpp patient/record_queue.cpp patient/own_standings.cpp patient/packed_terms.cpp
          patient/patient_index.cpp patient/patient_letters.cpp patient/patient_matching.cpp patient/patient_records.cpp
          patient/patient_recovery.cpp patient/patient_slot_upkeep.cpp patient/patient_history.cpp
          patient/patient_locks.cpp
  USES roles)

caduceus_test(roles
  SOURCES access_log_test.cpp letter_test.cpp mailbox_test.cpp outbox_test.cpp doctor/repeated_letters_test.cpp sealed_backup_test.cpp tables_test.cpp doctor/doctor_cases_test.cpp
          doctor/doctor_deliveries_test.cpp doctor/doctor_test.cpp hospital/emergency/hospital_backing_test.cpp hospital/records/hospital_deliveries_test.cpp
          endpoints_test.cpp messages/envelopes_test.cpp
          hospital/members/directories_test.cpp hospital/patients/desk_codes_test.cpp hospital/patients/succession_limits_test.cpp patient/patient_succession_test.cpp
          hospital/emergency/hospital_emergency_test.cpp hospital/patients/hospital_patients_test.cpp hospital/records/hospital_publishing_test.cpp
          hospital/consent/catalogues_test.cpp hospital/consent/coverage_test.cpp hospital/consent/long_file_test.cpp
          hospital/lifecycle/console_requests_test.cpp hospital/mail/notifications_test.cpp hospital/patients/numbers_test.cpp
          hospital/lifecycle/orders_test.cpp hospital/lifecycle/standings_test.cpp hospital/patients/paper_entries_test.cpp
          hospital/lifecycle/hospital_readmission_test.cpp hospital/patients/hospital_sealed_backups_test.cpp hospital/members/hospital_shares_test.cpp
          hospital/records/feeds_test.cpp hospital/records/intake_test.cpp hospital/lifecycle/register_search_test.cpp hospital/audit/staff_log_test.cpp
          hospital/records/error_reports_test.cpp hospital/records/service_records_test.cpp patient/patient_error_reports_test.cpp patient/lost_records_test.cpp
          patient/record_queue_test.cpp patient/own_standings_test.cpp
          hospital/consent/hospital_sharing_test.cpp hospital/hospital_test.cpp patient/patient_access_list_test.cpp patient/patient_index_test.cpp
          patient/replication_test.cpp patient/consents_test.cpp
          patient/patient_letters_test.cpp patient/patient_news_test.cpp patient/patient_matching_test.cpp patient/patient_records_test.cpp
          patient/emergency_scan_test.cpp patient/earlier_logs_test.cpp hospital/patients/retired_names_test.cpp
          catalogue_request_test.cpp doctor/vectors_catalogue_test.cpp hospital/members/professions_test.cpp
          hospital/members/dealing_cache_test.cpp hospital/members/quorum_settings_test.cpp hospital/restore/break_in_test.cpp hospital/anchored_blocks_test.cpp
          patient/patient_recovery_test.cpp patient/patient_test.cpp hospital/records/damaged_records_test.cpp hospital/records/hidden_records_test.cpp
          hospital/records/holds_test.cpp hospital/records/key_holders_test.cpp patient/late_records_test.cpp
          hospital/restore/endings_journal_test.cpp hospital/restore/progress_test.cpp hospital/consent/health_links_test.cpp lookup_test.cpp
          consent_request_test.cpp scan_codes_test.cpp doctor/doctor_restore_test.cpp doctor/record_catalogue_test.cpp
          doctor/doctor_tables_test.cpp patient/patient_tables_test.cpp
  USES hospital_roles doctor_roles patient_roles attacks nlohmann_json::nlohmann_json)
