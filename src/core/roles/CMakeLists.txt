caduceus_library(roles
  HEADERS access_log.h author_request.h catalogue_request.h consent_request.h derived_random.h people/desk_code.h records/desk_notice.h
          people/directory.h people/directory_excerpt.h emergency/emergency_reasons.h emergency/emergency_right.h people/endpoints.h
          records/error_report.h emergency/exclusion.h excerpt.h grant_messages.h health_link.h storage/hospital_base_tables.h
          records/hospital_condition.h emergency/index_entries.h letter.h logged_entry.h storage/long_value.h emergency/lookup.h
          records/lost_period.h mailbox.h name_tags.h people/newcomer.h outbox.h records/patient_document.h people/patient_name.h
          people/patient_search.h people/patient_standing.h people/profession.h records/record_hold.h people/record_numbers.h records/record_origin.h
          records/record_status.h replica.h people/representation.h storage/row_format.h emergency/scan_codes.h emergency/bar.h sealed_backup.h
          people/staff_actor.h storage/store_format.h storage/table_declaration.h storage/tables.h emergency/vault_slots.h
          excerpt_holders.h emergency/stop_tags.h
          messages/audit.h messages/consent.h messages/emergency.h messages/envelopes.h messages/lifecycle.h messages/mail.h
          messages/members.h messages/patients.h messages/records.h messages/request_list.h messages/restore.h messages/state.h
  SOURCES access_log.cpp author_request.cpp catalogue_request.cpp people/desk_code.cpp people/directory.cpp people/directory_excerpt.cpp
          emergency/emergency_right.cpp people/endpoints.cpp emergency/exclusion.cpp excerpt.cpp grant_messages.cpp health_link.cpp
          emergency/index_entries.cpp letter.cpp emergency/lookup.cpp mailbox.cpp name_tags.cpp people/newcomer.cpp outbox.cpp people/profession.cpp
          people/patient_search.cpp people/record_numbers.cpp records/record_origin.cpp records/record_status.cpp replica.cpp people/representation.cpp
          emergency/scan_codes.cpp sealed_backup.cpp storage/tables.cpp emergency/vault_slots.cpp
          excerpt_holders.cpp emergency/stop_tags.cpp
          messages/audit.cpp messages/consent.cpp messages/emergency.cpp messages/envelopes.cpp messages/lifecycle.cpp messages/mail.cpp
          messages/records.cpp
  USES med sup clinical)

caduceus_library(hospital_roles
  HEADERS hospital/state/console_page.h hospital/state/counts.h hospital/state/emergency_rows.h hospital/state/endings.h
          hospital/state/due_excerpts.h hospital/state/lost_periods.h hospital/emergency/excerpt_selection.h hospital/emergency/own_excerpts.h
          hospital/state/known_rights.h hospital/state/name_changes.h hospital/state/patient_rows.h hospital/state/plain_handlers.h
          hospital/state/name_match_rows.h hospital/state/tables.h hospital/state/bars.h
          hospital/state/excerpt_list.h hospital/state/inherited_excerpt_rows.h hospital/emergency/excerpt_reads.h
          hospital/restore/inherited_excerpts.h
          hospital/mail/notices.h hospital/mail/notification_addresses.h hospital/mail/notifications.h
          hospital/members/directories.h hospital/members/hospital_enrolment.h hospital/members/hospital_shares.h
          hospital/members/professions.h
          hospital/records/damaged_records.h hospital/records/error_reports.h hospital/records/feeds.h hospital/records/file_analysis.h
          hospital/records/file_ranking.h hospital/records/hidden_records.h hospital/records/history.h hospital/records/holds.h
          hospital/records/hospital_deliveries.h hospital/records/hospital_publishing.h hospital/records/hospital_records.h
          hospital/records/intake.h hospital/records/hidden_names.h hospital/records/key_holders.h hospital/records/mail_limit.h hospital/records/opaque_log.h
          hospital/records/patient_documents.h hospital/records/patient_file.h hospital/records/renewals.h
          hospital/records/search_index.h hospital/records/service_records.h
          hospital/patients/desk_codes.h hospital/patients/hospital_patients.h hospital/patients/hospital_sealed_backups.h
          hospital/patients/invitations.h hospital/patients/name_variants.h hospital/patients/number_table.h hospital/patients/numbers.h
          hospital/patients/paper_entries.h hospital/patients/representatives.h hospital/patients/retired_names.h
          hospital/patients/retirement_alarms.h hospital/patients/missing_care.h
          hospital/patients/succession_limits.h
          hospital/audit/audit_index.h hospital/audit/doctors_release.h hospital/audit/earlier_log.h hospital/audit/emergency_review.h
          hospital/audit/staff_log.h
          hospital/emergency/emergency_writes.h hospital/consent/emergency_cover.h hospital/consent/file_cover.h hospital/consent/stop_keys.h
          hospital/consent/erased_stops.h
          hospital/consent/authorship.h hospital/consent/catalogue_chain.h hospital/consent/catalogues.h hospital/consent/circumstances.h
          hospital/consent/coverage.h hospital/consent/health_links.h hospital/consent/hospital_sharing.h
          hospital/consent/protocol_3_readers.h hospital/consent/rights.h hospital/consent/stamp_cache.h hospital/consent/team_grants.h
          hospital/emergency/ended_access.h hospital/emergency/handed_reads.h hospital/emergency/hospital_backing.h
          hospital/emergency/hospital_emergency.h hospital/emergency/kept_calls.h hospital/emergency/lookup.h
          hospital/lifecycle/console_indexes.h hospital/lifecycle/desk_code_use.h hospital/lifecycle/hospital_readmission.h
          hospital/lifecycle/intake_step.h hospital/lifecycle/order_texts.h hospital/lifecycle/ordered_changes.h hospital/lifecycle/orders.h
          hospital/lifecycle/paper_orders.h hospital/lifecycle/register_search.h hospital/lifecycle/retirement_notices.h
          hospital/lifecycle/senders.h hospital/lifecycle/staff_activity.h hospital/lifecycle/standings.h hospital/lifecycle/namesakes.h
          hospital/restore/endings_journal.h hospital/restore/handed_patients.h hospital/restore/later_endings.h hospital/restore/progress.h
          hospital/restore/repeated_erasures.h
  SOURCES hospital/state/bars.cpp hospital/state/endings.cpp hospital/state/name_changes.cpp hospital/state/patient_rows.cpp
          hospital/state/excerpt_list.cpp hospital/emergency/excerpt_reads.cpp hospital/restore/inherited_excerpts.cpp
          hospital/mail/notices.cpp hospital/mail/notification_addresses.cpp hospital/mail/notifications.cpp
          hospital/members/directories.cpp hospital/members/hospital_enrolment.cpp hospital/members/hospital_shares.cpp
          hospital/members/professions.cpp
          hospital/records/damaged_records.cpp hospital/records/error_reports.cpp hospital/records/feeds.cpp
          hospital/records/file_analysis.cpp hospital/records/file_ranking.cpp hospital/records/hidden_records.cpp
          hospital/records/history.cpp hospital/records/holds.cpp hospital/records/hospital_deliveries.cpp
          hospital/records/hospital_publishing.cpp hospital/records/hospital_records.cpp hospital/records/intake.cpp
          hospital/records/key_holders.cpp hospital/records/hidden_names.cpp hospital/records/mail_limit.cpp hospital/records/opaque_log.cpp
          hospital/records/patient_documents.cpp hospital/records/patient_file.cpp
          hospital/records/renewals.cpp hospital/records/search_index.cpp hospital/records/service_records.cpp
          hospital/patients/desk_codes.cpp hospital/patients/hospital_patients.cpp hospital/patients/hospital_sealed_backups.cpp
          hospital/patients/invitations.cpp hospital/patients/name_variants.cpp hospital/patients/number_table.cpp
          hospital/patients/numbers.cpp hospital/patients/paper_entries.cpp hospital/patients/representatives.cpp
          hospital/patients/retired_names.cpp hospital/patients/retirement_alarms.cpp hospital/patients/succession_limits.cpp
          hospital/patients/missing_care.cpp
          hospital/audit/audit_index.cpp hospital/audit/doctors_release.cpp hospital/audit/earlier_log.cpp
          hospital/audit/emergency_review.cpp hospital/audit/staff_log.cpp
          hospital/emergency/emergency_writes.cpp hospital/consent/emergency_cover.cpp hospital/consent/stop_keys.cpp
          hospital/patients/kept_card_details.cpp
          hospital/consent/erased_stops.cpp
          hospital/consent/authorship.cpp hospital/consent/catalogue_chain.cpp hospital/consent/catalogues.cpp
          hospital/consent/circumstances.cpp hospital/consent/coverage.cpp hospital/consent/health_links.cpp
          hospital/consent/hospital_sharing.cpp hospital/consent/protocol_3_readers.cpp hospital/consent/rights.cpp
          hospital/consent/stamp_cache.cpp hospital/consent/team_grants.cpp hospital/consent/number_search.cpp
          hospital/emergency/ended_access.cpp hospital/emergency/handed_reads.cpp hospital/emergency/hospital_backing.cpp
          hospital/state/due_excerpts.cpp hospital/emergency/excerpt_selection.cpp hospital/emergency/own_excerpts.cpp
          hospital/emergency/hospital_emergency.cpp hospital/emergency/kept_calls.cpp hospital/emergency/lookup.cpp
          hospital/lifecycle/console_indexes.cpp hospital/lifecycle/console_requests.cpp hospital/lifecycle/desk_code_use.cpp
          hospital/lifecycle/hospital_readmission.cpp hospital/lifecycle/intake_step.cpp hospital/lifecycle/order_texts.cpp
          hospital/lifecycle/ordered_changes.cpp hospital/lifecycle/orders.cpp hospital/lifecycle/paper_orders.cpp
          hospital/lifecycle/register_search.cpp hospital/lifecycle/retirement_notices.cpp hospital/lifecycle/senders.cpp
          hospital/lifecycle/staff_activity.cpp hospital/lifecycle/standings.cpp hospital/lifecycle/namesakes.cpp
          hospital/restore/endings_journal.cpp hospital/restore/handed_patients.cpp hospital/restore/inherited_retirements.cpp
          hospital/restore/later_endings.cpp
          hospital/restore/progress.cpp hospital/restore/repeated_erasures.cpp
  USES roles)

caduceus_library(doctor_roles
  HEADERS doctor/session/doctor.h doctor/records/case_handover.h doctor/records/doctor_cases.h doctor/records/doctor_deliveries.h
          doctor/records/doctor_grants.h doctor/records/name_history.h doctor/records/patient_names.h doctor/records/patient_index.h
          doctor/records/doctor_restore.h doctor/session/doctor_tables.h doctor/records/case_records.h doctor/records/rights_overview.h
          doctor/records/stopped_medicines.h
          doctor/records/paging.h doctor/records/record_catalogue.h doctor/records/catalogue_grants.h doctor/records/catalogue_refresh.h
          doctor/chart/chart_basis.h doctor/records/chart_looks.h doctor/records/older_hospitals.h doctor/records/older_tables.h
          doctor/emergency/vault_opening.h doctor/records/doctor_rights.h doctor/records/doctor_referrals.h doctor/records/case_excerpts.h
  SOURCES doctor/session/doctor.cpp doctor/records/case_handover.cpp doctor/records/doctor_cases.cpp doctor/records/doctor_deliveries.cpp
          doctor/records/doctor_grants.cpp doctor/records/patient_names.cpp doctor/records/patient_index.cpp
          doctor/records/doctor_restore.cpp doctor/records/case_records.cpp doctor/records/rights_overview.cpp
          doctor/records/stopped_medicines.cpp
          doctor/records/record_catalogue.cpp doctor/records/catalogue_grants.cpp doctor/records/catalogue_refresh.cpp
          doctor/chart/chart_basis.cpp doctor/records/older_hospitals.cpp doctor/records/older_tables.cpp
          doctor/emergency/vault_opening.cpp doctor/records/doctor_rights.cpp doctor/records/doctor_referrals.cpp
          doctor/records/case_excerpts.cpp
  USES roles)

caduceus_library(patient_roles
  HEADERS patient/session/patient.h patient/account/patient_succession.h patient/records/earlier_logs.h patient/audit/patient_news.h
          patient/audit/earlier_accesses.h patient/records/scan_cursor.h patient/audit/patient_bars.h
          patient/audit/emergency_scan.h patient/session/patient_tables.h patient/emergency/card_details.h patient/consent/own_links.h
          patient/audit/patient_access_list.h patient/audit/patient_accesses.h patient/consent/patient_grants.h
          patient/emergency/patient_index.h patient/emergency/index_conflicts.h patient/emergency/retired_vaults.h
          patient/patient_devices.h patient/replication.h patient/shared_tables.h patient/audit/author_reads.h
          patient/records/late_records.h patient/consent/consents.h patient/audit/grant_audit.h patient/consent/shared_records.h
          patient/consent/sharing_choices.h patient/records/patient_error_reports.h patient/records/document_copies.h
          patient/records/export_parts.h patient/records/photo_metadata.h patient/records/lost_records.h patient/records/record_queue.h
          patient/session/own_standings.h patient/consent/packed_terms.h patient/patient_letters.h patient/session/family_members.h
          patient/consent/name_lists.h
          patient/emergency/patient_matching.h patient/records/patient_records.h patient/account/patient_recovery.h
          patient/records/patient_history.h patient/records/found_repeats.h
          patient/emergency/patient_locks.h patient/session/patient_notifications.h
  SOURCES patient/session/patient.cpp patient/account/patient_succession.cpp patient/records/earlier_logs.cpp
          patient/audit/earlier_accesses.cpp patient/records/scan_cursor.cpp patient/audit/patient_bars.cpp
          patient/audit/patient_news.cpp patient/audit/emergency_scan.cpp patient/audit/patient_access_list.cpp
          patient/audit/patient_accesses.cpp patient/consent/patient_grants.cpp patient/emergency/index_conflicts.cpp
          patient/emergency/retired_vaults.cpp patient/patient_devices.cpp patient/replication.cpp patient/shared_tables.cpp
          patient/audit/author_reads.cpp patient/records/late_records.cpp patient/consent/consents.cpp patient/audit/grant_audit.cpp
          patient/consent/shared_records.cpp patient/consent/sharing_choices.cpp patient/records/patient_error_reports.cpp
          patient/records/document_copies.cpp patient/records/export_parts.cpp patient/records/photo_metadata.cpp
          patient/records/lost_records.cpp patient/records/record_queue.cpp patient/session/own_standings.cpp
          patient/consent/packed_terms.cpp patient/emergency/patient_index.cpp patient/patient_letters.cpp patient/consent/name_lists.cpp
          patient/emergency/patient_matching.cpp patient/records/patient_records.cpp patient/account/patient_recovery.cpp
          patient/emergency/patient_slot_upkeep.cpp patient/records/patient_history.cpp patient/emergency/patient_locks.cpp
  USES roles)

caduceus_test(roles
  SOURCES excerpt_holders_test.cpp hospital/state/excerpt_list_test.cpp
          access_log_test.cpp letter_test.cpp mailbox_test.cpp outbox_test.cpp doctor/records/repeated_letters_test.cpp
          sealed_backup_test.cpp storage/tables_test.cpp doctor/records/doctor_cases_test.cpp doctor/records/doctor_deliveries_test.cpp
          doctor/session/doctor_test.cpp hospital/emergency/hospital_backing_test.cpp hospital/records/hospital_deliveries_test.cpp
          people/endpoints_test.cpp people/patient_search_test.cpp messages/envelopes_test.cpp hospital/members/directories_test.cpp hospital/patients/desk_codes_test.cpp
          hospital/patients/succession_limits_test.cpp patient/account/patient_succession_test.cpp
          hospital/emergency/hospital_emergency_test.cpp hospital/patients/hospital_patients_test.cpp hospital/records/hospital_publishing_test.cpp
          excerpt_test.cpp hospital/emergency/own_excerpts_test.cpp hospital/restore/inherited_excerpts_test.cpp
          hospital/consent/emergency_cover_test.cpp hospital/consent/stop_keys_test.cpp
          hospital/patients/kept_card_details_test.cpp
          hospital/consent/erased_stops_test.cpp patient/records/listed_erasures_test.cpp
          hospital/consent/catalogues_test.cpp hospital/consent/coverage_test.cpp hospital/consent/long_file_test.cpp
          hospital/consent/name_tags_test.cpp hospital/consent/older_terms_test.cpp
          hospital/lifecycle/console_requests_test.cpp hospital/mail/notifications_test.cpp hospital/patients/numbers_test.cpp
          hospital/patients/missing_care_test.cpp hospital/state/bars_test.cpp
          hospital/lifecycle/orders_test.cpp hospital/lifecycle/standings_test.cpp hospital/patients/paper_entries_test.cpp
          hospital/lifecycle/hospital_readmission_test.cpp hospital/patients/hospital_sealed_backups_test.cpp hospital/members/hospital_shares_test.cpp
          hospital/records/feeds_test.cpp hospital/records/intake_test.cpp hospital/lifecycle/register_search_test.cpp hospital/audit/staff_log_test.cpp
          hospital/records/error_reports_test.cpp hospital/records/service_records_test.cpp patient/records/patient_error_reports_test.cpp
          patient/records/lost_records_test.cpp patient/records/record_queue_test.cpp patient/session/own_standings_test.cpp
          hospital/consent/hospital_sharing_test.cpp hospital/hospital_test.cpp patient/audit/patient_access_list_test.cpp
          patient/emergency/patient_index_test.cpp patient/replication_test.cpp patient/consent/consents_test.cpp
          patient/patient_letters_test.cpp patient/audit/patient_news_test.cpp
          patient/audit/patient_bars_test.cpp patient/emergency/patient_matching_test.cpp
          patient/audit/emergency_scan_test.cpp patient/records/earlier_logs_test.cpp
          hospital/patients/retired_names_test.cpp catalogue_request_test.cpp doctor/records/vectors_catalogue_test.cpp
          hospital/members/professions_test.cpp
          hospital/members/dealing_cache_test.cpp hospital/members/quorum_settings_test.cpp hospital/restore/break_in_test.cpp hospital/anchored_blocks_test.cpp
          patient/account/patient_recovery_test.cpp patient/session/patient_test.cpp hospital/records/damaged_records_test.cpp
          hospital/records/hidden_records_test.cpp hospital/records/holds_test.cpp hospital/records/key_holders_test.cpp
          patient/records/late_records_test.cpp hospital/restore/endings_journal_test.cpp hospital/restore/progress_test.cpp
          hospital/consent/health_links_test.cpp emergency/lookup_test.cpp emergency/index_entries_test.cpp
          consent_request_test.cpp emergency/scan_codes_test.cpp
          doctor/records/doctor_restore_test.cpp doctor/records/record_catalogue_test.cpp doctor/session/doctor_tables_test.cpp
          doctor/records/case_excerpts_test.cpp
          patient/session/patient_tables_test.cpp
  USES hospital_roles doctor_roles patient_roles attacks nlohmann_json::nlohmann_json)
