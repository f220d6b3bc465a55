// Keeps how far a wallet has caught up with each hospital (docs/protocol.md §5, "A wallet misses nothing"), and what the
// patient has excluded from emergencies (§7, "Exclusions").
#pragma once

#include <set>

#include "core/roles/messages/records.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/patient/session/patient_tables.h"

namespace caduceus::roles::patient {

struct HospitalCursor {
  std::optional<RecordPlace> after;  // the wallet has every record up to this one
  Time asked;                        // when it last tried
  Time complete;                     // when it last had all; 0: never
  List<Exclusion, Exclusion::most> exclusions;  // that the hospital is known to have

  static auto fields(auto& self, auto visit) { return visit(self.after, self.asked, self.complete, self.exclusions); }
};
struct HeldExclusion {
  Exclusion exclusion;
  Identity hospital;  // that is to obey it, and its successors after it

  static auto fields(auto& self, auto visit) { return visit(self.exclusion, self.hospital); }
};

// An Exclusion that is about grants (sharing_choices.h), as one of the patient's devices made it. No hospital can change it.
struct OwnChoice {
  bool is_set = false;
  Time made{};
  std::optional<Time> confirmed{};

  static auto fields(auto& self, auto visit) { return visit(self.is_set, self.made, self.confirmed); }
};
inline constexpr Table<Bytes32, OwnChoice> own_choices{patient_table::own_choices};  // by subject

// Table 103 is in backups. Table 111 is not: a restored wallet compares everything anew.
inline constexpr Table<Bytes32, HeldExclusion> held_exclusions{patient_table::held_exclusions};  // by subject
inline constexpr Table<Identity, HospitalCursor> hospital_cursors{patient_table::hospital_cursors};

[[nodiscard]] HospitalCursor cursor_at(const WriteSet& step, const Identity& hospital);
// Says whether it is time to ask a hospital again: after ten minutes, or after one if something is left to do.
[[nodiscard]] bool is_catch_up_due(const WriteSet& step, const Identity& hospital, Time now);
// Returns the records of a page about which the wallet lacks a letter.
[[nodiscard]] std::vector<TransactionHash> missed_records(const WriteSet& step, const Identity& hospital, const History& page);
// Moves the cursor over the page's records, up to the first one that is still missed. The last page's exclusions are
// taken over where they are later than the wallet's.
void take_history(WriteSet& step, const Identity& hospital, const AskHistory& asked, const History& page, Time now);

[[nodiscard]] Revisions revisions_of(const WriteSet& step);
// Notes a choice, later than any before it whatever the clock says.
void choose_exclusion(WriteSet& step, const Identity& hospital, const Bytes32& subject, bool is_excluded, Time now);
// Says whether the patient has excluded this subject at this hospital.
[[nodiscard]] bool is_excluded(const WriteSet& step, const Identity& hospital, const Bytes32& subject);
// Says whether the wallet, and not the patient, keeps the record with this first version out, because it repeats a hidden one.
[[nodiscard]] bool is_hidden_as_repeat(const WriteSet& step, const TransactionHash& first_version);
// Returns the records that the patient has hidden from emergencies, by themselves or with their hospital.
[[nodiscard]] std::set<TransactionHash> hidden_by_patient(const WriteSet& step);
// Returns all records that emergencies leave out: those, and their repeats.
[[nodiscard]] std::set<TransactionHash> excluded_records(const WriteSet& step);
// Returns the choices that a hospital is to obey and is not known to have, those about emergencies first. The exclusion of a
// repeat comes last, after the choice which says that it is one.
[[nodiscard]] std::vector<Exclusion> exclusions_to_tell(const WriteSet& step, const Identity& hospital);
// Says whether the hospital may lack an exclusion. A device that has never reached it relies on what it told another.
[[nodiscard]] bool may_list_excluded(const WriteSet& step, const Identity& hospital);
void exclusion_is_told(WriteSet& step, const Identity& hospital, const Exclusion& exclusion);
// Says whether the choice is the patient's own about what emergencies leave out. The exclusion of a repeat is not.
[[nodiscard]] bool is_about_emergencies(const WriteSet& step, const Exclusion& exclusion);
// Notes when a hospital was first known to have an OwnChoice.
void confirm_choice(WriteSet& step, const Exclusion& exclusion, Time now);

// Has what each hospital says of the records that it has erased, or has hidden for erasure, by hospital and htxM (docs/protocol.md §5,
// "Erased records in a wallet"). A wallet with new keys, or on a new device, never gets those records.
inline constexpr Table<std::pair<Identity, TransactionHash>, ErasedRecord> listed_erasures{patient_table::listed_erasures};

// Says whether it is worth sending AskErased. A hidden record shows in the history only as one that the wallet misses.
[[nodiscard]] bool may_have_erasures(const WriteSet& step, const Identity& hospital, const History& page);
// Replaces the hospital's list. If a record has come back that the wallet lacks, the next comparison starts from the beginning.
void take_erased_records(WriteSet& step, const Identity& hospital, const ErasedRecords& listed);

// Counts the records that the wallet lacks because this hospital has hidden them.
[[nodiscard]] std::size_t count_hidden_records(const WriteSet& step, const Identity& hospital);
// Returns the listed records that updated anything, each with its hospital.
[[nodiscard]] std::vector<std::pair<Identity, ErasedRecord>> erased_stops_of(const WriteSet& step);

}  // namespace caduceus::roles::patient
