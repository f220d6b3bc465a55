// Declares the tables of a doctor's store.
#pragma once

#include "core/roles/storage/table_declaration.h"

// X(id, name, Retention)
#define CADUCEUS_DOCTOR_TABLES(X)                                                       \
  X(0, store_format, backed_up)                                                         \
  X(40, doctor_outbox, backed_up)                                                       \
  X(41, doctor_outbox_next, backed_up)                                                  \
  X(42, doctor_patients, backed_up)                                                     \
  X(43, doctor_slots, backed_up)                                                        \
  X(44, doctor_deliveries, backed_up)                                                   \
  X(70, emergency_routes, backed_up)                                                    \
  X(71, unpublished_outside, backed_up)                                                 \
  X(45, doctor_agreements, backed_up)                                                   \
  X(46, doctor_questions, backed_up)                                                    \
  X(47, doctor_grants, backed_up)                                                       \
  X(52, doctor_grant_histories, backed_up)                                              \
  X(53, written_digests, backed_up)                                                     \
  X(54, patient_names, backed_up)                                                       \
  X(55, written_records, backed_up)                                                     \
  X(56, doctor_mail_read, backed_up)                                                    \
  X(59, doctor_pin_keys, backed_up)                                                     \
  X(90, doctor_accesses, backed_up)                                                     \
  X(91, patient_numbers, backed_up)                                                     \
  X(100, written_facts, backed_up)                                                      \
  X(101, named_systems, backed_up)                                                      \
  X(102, registered_births, backed_up)                                                  \
  X(124, registered_numbers, backed_up)                                                 \
  X(125, name_histories, backed_up)                                                     \
  X(142, known_dismissal, backed_up)                                                    \
  X(170, sent_referrals, backed_up)                                                     \
  X(192, announced_requests, backed_up)                                                 \
  X(227, former_records, backed_up)                                                     \
  X(230, patient_labels, backed_up)                                                     \
  X(239, catalogue_grants, backed_up)                                                   \
  X(183, stated_revocations, backed_up)                                                 \
  /* Only stores and backups of earlier releases have rows in these. */                 \
  X(99, known_statuses, backed_up)                                                      \
  X(141, known_erasures, backed_up)                                                     \
  X(250, unconfirmed_records, backed_up)                                                \
  /* SUP and the hospitals give these again. */                                         \
  X(57, proven_accounts, cache)                                                         \
  X(58, refused_keys, cache)                                                            \
  X(178, known_givers, cache)                                                           \
  X(240, reader_rights, cache)                                                          \
  X(241, reader_rows, cache)                                                            \
  X(232, stop_tags, cache)                                                              \
  X(242, reader_progress, cache)                                                        \
  X(233, rights_overview, cache)                                                        \
  X(234, confirmed_stamps, cache)                                                       \
  X(127, hospital_losses, cache)                                                        \
  X(129, hospital_conditions, cache)                                                    \
  X(243, chart_versions, cache)                                                         \
  X(244, care_team_patients, cache)                                                     \
  X(237, ended_consents, cache)                                                         \
  /* The index is rebuilt when its salt is missing. */                                  \
  X(246, patient_index_salt, cache)                                                     \
  X(247, rows_by_patient, cache)                                                        \
  X(248, patients_by_number, cache)                                                     \
  X(249, copy_endings, cache)                                                           \
  /* One-time secrets are erased after use (R14). A backup would keep them for ever. */ \
  X(48, doctor_fetches, local)                                                          \
  X(235, fetch_deadlines, local)                                                        \
  X(236, case_records, local)                                                           \
  X(64, case_keys, local)                                                               \
  X(65, case_excerpts, local)                                                           \
  X(66, excerpt_records, local)                                                         \
  X(67, waiting_excerpt_keys, local)                                                    \
  X(49, doctor_cases, local)                                                            \
  X(199, waiting_handovers, local)                                                      \
  X(198, sent_handovers, local)                                                         \
  X(50, doctor_readings, local)                                                         \
  X(51, doctor_asked_readings, local)                                                   \
  /* A restored referral would send the patient its consent request again. */           \
  X(171, unchecked_referrals, local)                                                    \
  /* Only the device that sent a message repeats it. */                                 \
  X(180, kept_letters, local)                                                           \
  X(181, postings, local)                                                               \
  X(182, mail_hosts, local)                                                             \
  /* It counts only for a day. */                                                       \
  X(68, finger_attempts, local)                                                         \
  /* A restored draft may have been signed or discarded since. */                       \
  X(231, doctor_drafts, local)                                                          \
  /* Each restore decides these anew. */                                                \
  X(60, restored_without_pin, local)                                                    \
  X(238, restore_time, local)                                                           \
  X(245, chart_looks, local)                                                            \
  X(61, restored_records, retired)

namespace caduceus::roles::doctor_table {

using enum Retention;
inline constexpr TableOwner owner = TableOwner::doctor;
CADUCEUS_DOCTOR_TABLES(CADUCEUS_DECLARE_TABLE)
inline constexpr auto all = std::to_array({CADUCEUS_DOCTOR_TABLES(CADUCEUS_LIST_TABLE)});
static_assert(has_unique_ids(all));

}  // namespace caduceus::roles::doctor_table
