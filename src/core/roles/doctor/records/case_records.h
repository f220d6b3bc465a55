// Keeps the tokens of an emergency's records, from the patient's index and the hospitals' lists, and the emergency's other keys
// (docs/protocol.md §7). MED keeps an entry of the index for ever, also after the patient has hidden its record. So only an entry's
// topics are kept here, and all titles and keywords are a hospital's.
#pragma once

#include "core/roles/doctor/records/doctor_cases.h"
#include "core/roles/doctor/records/record_catalogue.h"
#include "core/roles/excerpt.h"
#include "core/roles/messages/consent.h"

namespace caduceus::roles::agent {

struct ListedRecord {
  IndexEntry entry;
  bool is_fhir = false;
};

struct CaseRecord {
  IndexEntry entry{};
  std::optional<bool> is_fhir{};  // once its hospital has listed it
  bool is_newer = false;  // the index is known to lack it

  // Returns its date and title, or nothing if only the index has named it.
  [[nodiscard]] std::string title() const;
  static auto fields(auto& self, auto visit) { return visit(self.entry, self.is_fhir, self.is_newer); }
};

// The entry that the index would have for a member that the patient adds later.
struct AwaitedEntry {
  Identity hospital{};
  ByteArray<16> id{};
  std::optional<SecretKey> key{};  // A colleague does not get it.

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.id, self.key); }
};
using KeysByHospital = List<std::pair<Identity, ExcerptKeys>, 1024>;

struct CaseKeys {
  Bytes32 slot{};  // H(Keyslot)
  CaseList<AwaitedEntry> awaited{};
  bool is_shown_at_home = false;  // the doctor's hospital has been told whose records the doctor has unlocked
  // Only a case that was handed over has the rest.
  std::optional<Bytes32> handover{};  // handover_id()
  KeysByHospital excerpts{};  // each with σ′
  CaseList<Identity> unreadable{};  // the hospitals that the patient has added since

  static auto fields(auto& self, auto visit) {
    return visit(self.slot, self.awaited, self.is_shown_at_home, self.handover, self.excerpts, self.unreadable);
  }
};
inline constexpr Table<RightId, CaseKeys> case_keys{doctor_table::case_keys};

[[nodiscard]] RightId right_id_of(const EmergencyCase& opened);
// Returns nothing if the case has no token of that hospital, or the keys of its hand-over have not arrived.
[[nodiscard]] std::optional<ExcerptKeys> excerpt_keys_of(const WriteSet& view, const EmergencyCase& opened, const Identity& hospital);
// Returns what a case keeps of its entry in the index.
[[nodiscard]] CaseHospital case_hospital(const Identity& hospital, IndexEntry entry);
// Takes an awaited entry that MED now has. Adds the hospital and its right, or else notes it as unreadable.
// REQUIRES: the case and its keys are stored.
void add_awaited(WriteSet& step, const TransactionHash& htxu, const Identity& hospital, const SealedEntry& sealed);

[[nodiscard]] RightKey key_of(const EmergencyCase& opened, const Identity& hospital);
[[nodiscard]] std::vector<Right> rights_of_case(const WriteSet& view, const EmergencyCase& opened);
// Says whether a hospital refuses an emergency as it does after a change of the keyslot (R20). A hospital that has never accepted the
// emergency may only be behind on MED, so its refusal counts only while no other accepts. `all` are the emergency's rights.
[[nodiscard]] bool is_ended_by_new_keyslot(const Right& right, std::span<const Right> all);
// Guesses by the topics, and takes newer records first.
[[nodiscard]] LoadOrder guessed_order(const IndexEntry& entry);

// Adds the case's rights, unless they are known, and the records of its first page of the index.
void add_emergency(WriteSet& step, const EmergencyCase& opened, bool is_whole_index = true);
// Adds those of these entries of the index that the case lacks.
void add_indexed(WriteSet& step, const EmergencyCase& opened, std::span<const IndexEntry> entries);
// Adds the current records that the right's hospital has listed. The caller stores the right.
void add_listed(WriteSet& step, Right& right, std::vector<ListedRecord> listed, bool is_all, Time now);
// Adds a current record of the hospital's excerpt, which has no token. The caller stores the right.
void add_excerpted(WriteSet& step, Right& right, ListedRecord record);
// Erases the words that earlier releases took from the index, unless a hospital has listed their record.
void erase_index_words(WriteSet& step);

[[nodiscard]] std::optional<CaseRecord> case_record(const WriteSet& view, const RightKey& right, const TransactionHash& htxm);
[[nodiscard]] std::optional<CaseRecord> case_record(const WriteSet& view, const RightKey& right, const RecordPlace& place);
// Also erases its keys and excerpts.
void erase_case_records(WriteSet& step, const RightId& right);

}  // namespace caduceus::roles::agent
