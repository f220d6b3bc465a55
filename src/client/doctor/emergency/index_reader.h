// Reads a patient's emergency index from MED (docs/protocol.md §7). The ids of its entries follow from the vault key.
#pragma once

#include "client/doctor/session/doctor_session.h"
#include "core/roles/doctor/records/case_records.h"
#include "core/roles/doctor/records/paging.h"
#include "core/roles/emergency/vault_slots.h"

namespace caduceus {

class IndexReader {
 public:
  // MED has `count` entries. Those under an earlier vault key count too, and are never found.
  // REQUIRES: the session outlives the reader.
  IndexReader(DoctorSession& session, VaultKey vault, const Identity& account, std::uint32_t count);

  // Gives the case the hospitals' entries and the first page of records, mostly in one round trip.
  [[nodiscard]] Result<void> read_first(roles::EmergencyCase& opened);
  // Returns the ids and keys of the entries that the case lacks of the present members.
  [[nodiscard]] std::vector<roles::agent::AwaitedEntry> awaited_entries(const roles::EmergencyCase& opened) const;
  // Returns the records of the next ids. Gaps are entries that the patient deleted.
  [[nodiscard]] Result<std::vector<IndexEntry>> read_next();

  // Returns H(keyslot) as MED had it at the last read.
  [[nodiscard]] const std::optional<Bytes32>& named_slot() const { return named_slot_; }
  [[nodiscard]] bool has_found_all() const { return found_ >= count_; }
  [[nodiscard]] bool is_at_end() const;
  // Says whether it is unlikely that further ids have records.
  [[nodiscard]] bool seems_whole() const;

 private:
  [[nodiscard]] Result<std::vector<IndexEntry>> read(std::span<const Identity> hospitals, std::vector<roles::CaseHospital>& linked,
                                                     std::uint32_t end);
  [[nodiscard]] Bytes key_of(const roles::EntryId& id) const;

  DoctorSession& session_;
  VaultKey vault_;
  std::string account_;
  Bytes32 index_;
  std::uint32_t count_;
  std::uint32_t found_ = 0;
  std::uint32_t next_ = 0;
  std::size_t last_found_ = 0;
  std::optional<Bytes32> named_slot_;
};

// The rest of the index names what a hospital does not list, or has lost. If there is a rest, the session keeps the reader, and the
// case has a gap until read_rest_of_index(). Errors of both: the disk fails.
[[nodiscard]] Result<void> keep_rest_of_index(DoctorSession& session, const roles::EmergencyCase& opened, IndexReader index);
// Reads all of it, or one piece. Wipes the vault key at the end, or if MED fails. Does nothing if the session has no reader for the case.
[[nodiscard]] Result<void> read_rest_of_index(DoctorSession& session, const TransactionHash& htxu,
                                              roles::agent::Extent extent = roles::agent::Extent::everything);
// Does that for the cases whose doctor has not gone on loading.
[[nodiscard]] Result<void> read_overdue_indexes(DoctorSession& session, roles::agent::Extent extent);

}  // namespace caduceus
