// Keeps what each hospital says of the patient's records that it has erased, or has hidden for erasure (docs/protocol.md §5, "Erased records
// in a wallet"). A wallet with new keys, or on a new device, never gets those records.
#pragma once

#include "core/roles/messages/records.h"
#include "core/roles/patient/records/patient_records.h"

namespace caduceus::roles::patient {

// By hospital and htxM.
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
