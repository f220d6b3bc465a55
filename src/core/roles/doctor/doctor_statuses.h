// Remembers what hospitals have signed about the status of records that the doctor has read (docs/protocol.md §5).
#pragma once

#include "core/roles/doctor/doctor.h"
#include "core/roles/doctor/doctor_tables.h"

namespace caduceus::roles {

struct KnownStatus {
  StatedStatus status;
  Time as_of;

  static auto fields(auto& self, auto visit) { return visit(self.status, self.as_of); }
};

// Table 99, by the hospital that keeps the record, and its htxM: no hospital has a say in another one's records.
inline constexpr Table<std::pair<Identity, TransactionHash>, KnownStatus> known_statuses{doctor_table::known_statuses};
// The records that a hospital left out of its last answer about them, as it does after a restore. No correction reaches them.
inline constexpr Table<std::pair<Identity, TransactionHash>, Byte> unconfirmed_records{doctor_table::unconfirmed_records};
// The doctor's own records that came from a backup, until the hospital has been asked about them. Their status is unknown.
inline constexpr Table<std::pair<Identity, TransactionHash>, Byte> restored_records{doctor_table::restored_records};

// Takes a hospital's word. A record that has ended never becomes current again, whatever arrives late.
// REQUIRES: the hospital's signature was verified, or the word came under the keys of its answer.
void note_statuses(WriteSet& step, const Identity& hospital, std::span<const StatedStatus> statuses, Time as_of);
// Notes which of the records that were asked about the answers leave out. REQUIRES: their signatures were verified.
void note_unconfirmed(WriteSet& step, const Identity& hospital, std::span<const TransactionHash> asked,
                      std::span<const SignedStatuses> answers);
// Says whether the record is known to be corrected or withdrawn.
[[nodiscard]] bool has_ended(const WriteSet& step, const Identity& hospital, const TransactionHash& htxm);

}  // namespace caduceus::roles
