// Keeps the records of a hospital that closed (docs/protocol.md §14, "A hospital closes"). A record waits here until its
// patient visits, and is then hers like any other, under a new place (hospital_readmission.h).
#pragma once

#include "core/roles/hospital/hospital_deliveries.h"

namespace caduceus::roles {

// Table 93 has the hospitals whose records this one has agreed to keep.
inline constexpr Table<Identity, Byte> taken_over{93};
// Table 94 has the records that wait. Their places and factors mean nothing. Table 95 has them by patient.
inline constexpr Table<TransactionHash, HeldRecord> inherited_records{94};
inline constexpr Table<std::pair<Identity, TransactionHash>, Byte> inherited_by_patient{95};

// Says whether the record is here: it waits, or is its patient's already.
[[nodiscard]] bool has_inherited(const WriteSet& step, const HandedRecord& record);
// Keeps a record whose bytes are here. REQUIRES: it is not here yet. Errors: Reject::record_hash if the bytes are not
// those of its terms; delivery_records if it is no patient's, or claims to be this hospital's own.
[[nodiscard]] Checked<void> inherit(WriteSet& step, const Identity& self, const HandedRecord& record, const UploadedRecord& body);
// Lets a record that waits do so for this patient: she may have replaced her keys since it came.
void readdress(WriteSet& step, const HandedRecord& record);

// Returns the first record after this htxM that a successor is to get: a patient's, or one that waits here; not one that is
// erased, nor a notice of the desk's.
[[nodiscard]] std::optional<HeldRecord> next_to_hand_over(const WriteSet& step, const std::optional<TransactionHash>& after);
// Makes the word to a patient, in English and Chinese. She reads it as a record of the desk's.
[[nodiscard]] std::string closing_notice(const Identity& hospital, const Identity& successor);

}  // namespace caduceus::roles
