// Declares the tables of a wallet's store.
#pragma once

#include "core/roles/storage/table_declaration.h"

namespace caduceus::roles {

// account/patient_succession.h derives from this column what new keys keep, and what the patient is told will end.
enum class AfterNewKeys : std::uint8_t {
  by_scope,  // The default: a shared table is copied, and a device's own table is fetched or computed again.
  copied,  // The table is copied although it is a device's own.
  copied_once,  // Only the first attempt copies it, so that a later one brings back no row that the new wallet has erased.
  converted,  // A function of its own carries it, because its rows cannot be used as they are.
  remade,  // The new keys make their own rows, and the patient loses nothing.
  // With each of these endings the patient loses something. They are told in this order.
  consents_end,
  links_end,
  devices_end,
  card_ends,
  fingers_end,
  lookup_ends,
  emergencies_end,
  leaving_ends,
  requests_end,
  notifications_end,
  numbers_end,
};

}  // namespace caduceus::roles

// X(id, name, Retention, DeviceScope[, AfterNewKeys[, recovery rank]])
//
// A shared table comes after those to which its rows refer. Sharing a further table is safe, since older programs skip
// its rows. Giving a further table a recovery rank is not: an older program on another device refuses that backup.
#define CADUCEUS_PATIENT_TABLES(X)                                                            \
  X(0, store_format, backed_up, per_device)                                                   \
  X(220, seen_records, backed_up, shared)                                                     \
  X(221, seen_emergencies, backed_up, shared)                                                 \
  X(222, seen_answers, backed_up, shared)                                                     \
  X(223, own_names, backed_up, shared)                                                        \
  X(62, visits, backed_up, shared, remade, 1)                                                 \
  X(67, correspondents, backed_up, shared, remade, 12)                                        \
  X(68, doctors, backed_up, shared, requests_end, 2)                                          \
  X(69, questions, backed_up, shared, requests_end, 13)                                       \
  X(70, grants, backed_up, shared, consents_end, 6)                                           \
  X(255, grant_terms, backed_up, shared, consents_end)                                        \
  X(53, unwitnessed_revocations, backed_up, shared, consents_end)                             \
  X(240, unserved_hospitals, backed_up, shared, consents_end)                                 \
  X(254, catalogue_support, backed_up, shared, remade)                                        \
  X(253, own_choices, backed_up, shared)                                                      \
  X(252, declined_offers, backed_up, shared, consents_end)                                    \
  X(40, hospital_answers, backed_up, shared, consents_end)                                    \
  X(41, name_lists, backed_up, shared, consents_end)                                          \
  X(140, reported_accesses, backed_up, shared, converted)                                     \
  X(75, disputes, backed_up, shared, converted, 7)                                            \
  X(76, disputes_by_hash, backed_up, shared, converted, 8)                                    \
  X(90, doctor_bars, backed_up, shared, converted)                                            \
  X(237, retired_vaults, backed_up, shared, card_ends)                                        \
  X(103, held_exclusions, backed_up, shared, by_scope, 5)                                     \
  /* A backup would bring back a removed device, a cancelled code or an abandoned address. */ \
  X(153, devices, local, shared, devices_end)                                                 \
  X(251, catalogue_devices, local, shared, devices_end)                                       \
  X(157, newest_code, local, shared, devices_end)                                             \
  X(158, family_members, local, shared, copied_once)                                          \
  X(194, email_choices, local, shared, notifications_end)                                     \
  /* Accesses and consents under earlier keys, and error reports. */                          \
  X(160, earlier_accesses, backed_up, shared, converted)                                      \
  X(94, withdrawn_documents, backed_up, shared, converted)                                    \
  X(246, earlier_consents, backed_up, shared, converted)                                      \
  X(214, own_error_reports, backed_up, shared)                                                \
  X(215, error_report_outcomes, backed_up, shared)                                            \
  X(216, error_answers, backed_up, shared)                                                    \
  X(217, seen_error_answers, backed_up, shared)                                               \
  /* What leaves the network. */                                                              \
  X(50, own_links, backed_up, shared, links_end)                                              \
  X(51, card_details, backed_up, shared)                                                      \
  X(143, adopted_card_choices, backed_up, shared)                                             \
  /* Each device fetches or computes its own rows of these. */                                \
  X(60, outbox, backed_up, per_device)                                                        \
  X(61, outbox_next, backed_up, per_device)                                                   \
  X(52, link_statuses, backed_up, per_device)                                                 \
  X(63, held_records, backed_up, per_device, numbers_end)                                     \
  X(64, record_bytes, backed_up, per_device)                                                  \
  X(65, records_by_hash, backed_up, per_device)                                               \
  X(203, renumbered_records, backed_up, per_device)                                           \
  X(66, batch_sizes, backed_up, per_device)                                                   \
  X(71, log_letters, backed_up, per_device)                                                   \
  X(72, log_heads, backed_up, per_device)                                                     \
  X(250, author_reads, backed_up, per_device)                                                 \
  X(93, held_excerpt_reads, backed_up, per_device, copied)                                    \
  X(195, opaque_entries, backed_up, per_device)                                               \
  X(196, disclosed_entries, backed_up, per_device)                                            \
  X(197, opaque_cursors, backed_up, per_device)                                               \
  X(198, hold_news, backed_up, per_device)                                                    \
  X(145, listed_erasures, backed_up, per_device)                                              \
  X(166, earlier_logs, backed_up, per_device)                                                 \
  X(167, earlier_log_entries, backed_up, per_device)                                          \
  X(73, found_emergencies, backed_up, per_device, converted)                                  \
  X(74, scanned_up_to, backed_up, per_device)                                                 \
  X(77, vaults, backed_up, per_device, card_ends, 3)                                          \
  X(78, indexed_records, backed_up, per_device, by_scope, 15)                                 \
  X(79, next_entry, backed_up, per_device, by_scope, 10)                                      \
  X(80, calls, backed_up, per_device, by_scope, 11)                                           \
  X(81, early_receipts, backed_up, per_device)                                                \
  X(82, old_entries, backed_up, per_device, by_scope, 14)                                     \
  X(83, other_entries, backed_up, per_device)                                                 \
  X(84, verified_requests, backed_up, per_device)                                             \
  X(85, token_slots, backed_up, per_device, emergencies_end, 9)                               \
  X(86, record_notes, backed_up, per_device)                                                  \
  X(87, recoveries, backed_up, per_device, devices_end)                                       \
  X(88, numbered_ids, backed_up, per_device)                                                  \
  X(89, mail_read_at, backed_up, per_device)                                                  \
  X(89, early_notes, backed_up, per_device)                                                   \
  X(148, emergency_setups, backed_up, per_device, fingers_end, 4)                             \
  /* The chains and the hospitals give these again. */                                        \
  X(92, departures, cache, per_device)                                                        \
  X(104, own_slots, cache, per_device)                                                        \
  X(110, custody_seen, cache, per_device)                                                     \
  X(54, endings_level_seen, cache, per_device)                                                \
  X(112, hospital_entries, cache, per_device)                                                 \
  X(233, index_ranks, cache, per_device)                                                      \
  X(234, index_overflow, cache, per_device)                                                   \
  X(235, compared_entries, cache, per_device)                                                 \
  X(238, swept_vaults, cache, per_device)                                                     \
  X(236, handed_change, cache, per_device)                                                    \
  X(176, held_entries, cache, per_device)                                                     \
  X(177, held_statement, cache, per_device)                                                   \
  X(179, hospital_statements, cache, per_device)                                              \
  X(224, held_hospital_names, cache, per_device, converted)                                   \
  X(225, held_doctor_names, cache, per_device, converted)                                     \
  X(226, doctor_name_salt, cache, per_device)                                                 \
  X(249, reported_coverage, cache, per_device)                                                \
  X(124, found_repeats, cache, per_device)                                                    \
  X(245, record_readings, cache, per_device)                                                  \
  X(42, record_labels, cache, per_device)                                                     \
  X(59, document_copies, cache, per_device)                                                   \
  X(239, hospital_losses, cache, per_device)                                                  \
  X(129, hospital_conditions, cache, per_device)                                              \
  X(229, record_losses, cache, per_device)                                                    \
  X(200, damaged_titles, cache, per_device)                                                   \
  /* Without these cursors a wallet compares, scans and sends everything again. */            \
  X(109, slot_upkeeps, cache, per_device)                                                     \
  X(230, record_queues, cache, per_device)                                                    \
  X(231, wallet_version, cache, per_device)                                                   \
  X(111, hospital_cursors, cache, per_device)                                                 \
  X(248, last_author_reads, cache, per_device)                                                \
  X(247, delivered_team_grants, cache, per_device)                                            \
  X(43, sent_name_lists, cache, per_device)                                                   \
  X(44, judged_for_names, cache, per_device)                                                  \
  X(125, stop_key_deliveries, cache, per_device)                                              \
  X(126, judged_cursors, cache, per_device)                                                   \
  X(149, sent_choices, cache, per_device, lookup_ends)                                        \
  X(91, told_bars, cache, per_device)                                                         \
  X(155, hosted_rows, cache, per_device)                                                      \
  X(156, replica_cursor, cache, per_device)                                                   \
  X(163, scan_states, cache, per_device)                                                      \
  X(164, records_known_below, cache, per_device)                                              \
  X(165, records_scanned_from, cache, per_device)                                             \
  /* A restored wallet is a new device. */                                                    \
  X(154, own_device, local, per_device)                                                       \
  X(180, kept_letters, local, per_device)                                                     \
  X(181, postings, local, per_device)                                                         \
  X(182, mail_hosts, local, per_device)                                                       \
  /* Only the device that began these steps can finish them. */                               \
  X(178, held_standings, local, per_device, leaving_ends)                                     \
  X(161, key_replacements, local, per_device)                                                 \
  X(193, email_codes, local, per_device)                                                      \
  /* The first migration erases these. */                                                     \
  X(201, medicine_records, retired, per_device)                                               \
  X(202, indexed_medicines, retired, per_device)

namespace caduceus::roles::patient_table {

using enum Retention;
using enum DeviceScope;
using enum AfterNewKeys;
inline constexpr TableOwner owner = TableOwner::patient;
CADUCEUS_PATIENT_TABLES(CADUCEUS_DECLARE_TABLE)
inline constexpr auto all = std::to_array({CADUCEUS_PATIENT_TABLES(CADUCEUS_LIST_TABLE)});
static_assert(has_unique_ids(all, {mail_read_at.id}));

}  // namespace caduceus::roles::patient_table
