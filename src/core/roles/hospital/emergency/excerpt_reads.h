// Decides whether a holder gives an excerpt to a doctor, and keeps those reads for the patient (docs/protocol.md §7, "Excerpts").
#pragma once

#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/state/excerpt_list.h"

namespace caduceus::roles {

enum class CopyState : std::uint8_t {
  not_held,  // SUP does not name this hospital as a holder
  unchecked,  // it has to ask for changes first
  checked,
};

// Has what the holder knows beside its tables.
struct ExcerptView {
  CommittedEmergency unlock{};  // the original one, after a hand-over
  std::vector<Bytes32> keyslots{};  // that MED names for the patient
  HasKeyslot has_keyslot{};
  CopyState copy = CopyState::not_held;
};

// Returns the newest change at the address that the doctor may read. REQUIRES: verify_emergency_request() has passed.
// Errors: emergency_barred, patient_left, patient_moved, card_cancelled, hospital_busy, excerpt_unknown.
[[nodiscard]] Checked<ExcerptEntry> find_excerpt(const WriteSet& step, const AskExcerpt& ask, const ExcerptView& view);

// Counts an answer that has a ciphertext. The first answer under an unlock request is also stored as a read, and logged. A withdrawal
// is no read. The step has to be durable before the answer leaves. Errors: emergency_limit.
[[nodiscard]] Checked<void> record_excerpt_read(WriteSet& step, const AskExcerpt& ask, const ExcerptEntry& entry, Time now);

}  // namespace caduceus::roles
