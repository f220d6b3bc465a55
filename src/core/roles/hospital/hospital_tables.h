// Declares the tables of a hospital's store. A hospital's backup is a checkpoint of that store, so it has them all.
#pragma once

#include "core/roles/hospital_base_tables.h"

// X(id, name, Retention)
#define CADUCEUS_HOSPITAL_TABLES(X)            \
  X(6, sealed_backups, backed_up)              \
  X(8, sealed_backup_bytes, backed_up)         \
  X(9, refolded_names, backed_up)              \
  X(14, visits, backed_up)                     \
  X(15, hospital_counts, backed_up)            \
  X(16, held_records, backed_up)               \
  X(17, records_by_place, backed_up)           \
  X(18, taken_deliveries, backed_up)           \
  X(19, batches_of_patients, backed_up)        \
  X(20, bodies_in_doubt, backed_up)            \
  X(21, notices, backed_up)                    \
  X(42, mailed_records, backed_up)             \
  X(22, waiting_groups, backed_up)             \
  X(23, open_bundles, backed_up)               \
  X(24, hospital_slots, backed_up)             \
  X(25, grant_memories, backed_up)             \
  X(26, emergency_memories, backed_up)         \
  X(28, keyslots, backed_up)                   \
  X(29, erasure_receipts, backed_up)           \
  X(30, held_disputes, backed_up)              \
  X(31, batches_before_restore, backed_up)     \
  X(31, hospital_restores, backed_up)          \
  X(32, lost_groups, backed_up)                \
  X(33, openings, backed_up)                   \
  X(34, retired_tokens, backed_up)             \
  X(35, doctor_backings, backed_up)            \
  X(35, confirmation_rule, backed_up)          \
  X(36, disputed_records, backed_up)           \
  X(37, readmissions, backed_up)               \
  X(38, med_accounts, backed_up)               \
  X(39, names_of_patients, backed_up)          \
  X(40, feed_states, backed_up)                \
  X(41, feed_journals, backed_up)              \
  X(80, hidden_records, backed_up)             \
  X(81, journalled_erasures, backed_up)        \
  X(82, erasure_cutoff, backed_up)             \
  X(50, orders, backed_up)                     \
  X(51, order_lists, backed_up)                \
  X(52, orders_by_person, backed_up)           \
  X(53, order_changes, backed_up)              \
  X(54, cancelled_invitations, backed_up)      \
  X(55, unbound_numbers, backed_up)            \
  X(70, staff_entries, backed_up)              \
  X(71, staff_lists, backed_up)                \
  X(72, case_numbers, backed_up)               \
  X(93, taken_over, backed_up)                 \
  X(94, inherited_records, backed_up)          \
  X(95, inherited_by_patient, backed_up)       \
  X(96, replaced_patients, backed_up)          \
  X(97, wanted_records, backed_up)             \
  X(98, kept_tokens, backed_up)                \
  X(105, matching_slots, backed_up)            \
  X(106, slot_cards, backed_up)                \
  X(107, awaited_slots, backed_up)             \
  X(108, comparison_attempts, backed_up)       \
  X(110, read_allowances, backed_up)           \
  X(111, case_reads, backed_up)                \
  X(112, kept_calls, backed_up)                \
  X(113, bound_keys, backed_up)                \
  X(114, excluded_subjects, backed_up)         \
  X(115, erased_records, backed_up)            \
  X(116, listed_emergencies, backed_up)        \
  X(117, identifier_systems, backed_up)        \
  X(118, numbers_by_holder, backed_up)         \
  X(119, holders_by_number, backed_up)         \
  X(120, holders_by_cursor, backed_up)         \
  X(121, holders_by_expiry, backed_up)         \
  X(122, number_table_state, backed_up)        \
  X(123, refused_merges, backed_up)            \
  X(130, journal_position, backed_up)          \
  X(131, queued_endings, backed_up)            \
  X(132, ended_agreements, backed_up)          \
  X(133, reserved_backups, backed_up)          \
  X(134, backup_reservations, backed_up)       \
  X(137, offered_licences, backed_up)          \
  X(143, emergency_choices, backed_up)         \
  X(144, findable, backed_up)                  \
  X(145, findable_since, backed_up)            \
  X(146, lookup_counts, backed_up)             \
  X(147, answered_lookups, backed_up)          \
  X(162, successor_counts, backed_up)          \
  X(172, desk_codes, backed_up)                \
  X(173, codes_by_newcomer, backed_up)         \
  X(174, codes_by_patient, backed_up)          \
  X(175, representations, backed_up)           \
  X(182, retired_blobs, backed_up)             \
  X(183, retired_bytes, backed_up)             \
  X(184, older_rows_from, backed_up)           \
  X(185, professions, backed_up)               \
  X(186, directories, backed_up)               \
  X(187, directory_versions, backed_up)        \
  X(188, announced_notices, backed_up)         \
  X(189, notified_patients, backed_up)         \
  X(190, queued_notifications, backed_up)      \
  X(191, notification_turns, backed_up)        \
  X(200, console_progress, backed_up)          \
  X(201, audit_entries, backed_up)             \
  X(202, audited_names, backed_up)             \
  X(203, emergency_episodes, backed_up)        \
  X(204, episode_lists, backed_up)             \
  X(205, emergency_reviews, backed_up)         \
  X(206, pending_invitations, backed_up)       \
  X(207, patients_by_birth, backed_up)         \
  X(208, service_keys, backed_up)              \
  X(209, unsigned_records, backed_up)          \
  X(210, held_error_reports, backed_up)        \
  X(211, error_reports_of_patients, backed_up) \
  X(212, error_work_list, backed_up)           \
  X(213, error_report_changes, backed_up)      \
  X(226, record_digests, backed_up)            \
  X(227, author_reads, backed_up)              \
  X(228, disputes_indexed, backed_up)          \
  X(229, team_grants, backed_up)               \
  X(230, team_grant_bodies, backed_up)         \
  X(231, spent_uses, backed_up)                \
  X(232, intake_rows, backed_up)               \
  X(233, intake_counts, backed_up)             \
  X(234, noted_intake_records, backed_up)      \
  X(235, invited_by_expiry, backed_up)         \
  X(236, search_index_state, backed_up)        \
  X(237, record_lists, backed_up)              \
  X(238, indexed_people, backed_up)            \
  X(239, patients_by_newest, backed_up)        \
  X(240, patient_lists, backed_up)             \
  X(241, patient_list_sizes, backed_up)        \
  X(243, readmissions_by_patient, backed_up)   \
  X(244, next_swept_merge, backed_up)          \
  X(245, unanswered_disputes, backed_up)       \
  X(246, known_rights, backed_up)              \
  X(247, right_readers, backed_up)             \
  X(248, granted_terms, backed_up)             \
  X(249, catalogue_heads, backed_up)           \
  X(250, rights_by_reader, backed_up)          \
  X(251, catalogue_changes, backed_up)         \
  X(252, file_versions, backed_up)             \
  X(253, changed_files, backed_up)             \
  X(254, record_facts, backed_up)              \
  X(224, outlined_records, backed_up)          \
  X(225, outlined_facts, backed_up)            \
  X(255, imported_records, backed_up)          \
  X(7, sealed_backup_days, retired)            \
  X(27, openings_of_days, retired)

namespace caduceus::roles::hospital_table {

CADUCEUS_HOSPITAL_TABLES(CADUCEUS_DECLARE_TABLE)
inline constexpr auto all =
    std::to_array({CADUCEUS_HOSPITAL_BASE_TABLES(CADUCEUS_LIST_TABLE) CADUCEUS_HOSPITAL_TABLES(CADUCEUS_LIST_TABLE)});
static_assert(has_unique_ids(all, {hospital_restores.id, confirmation_rule.id}));

}  // namespace caduceus::roles::hospital_table
