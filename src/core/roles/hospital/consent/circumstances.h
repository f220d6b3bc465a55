// Finds the facts by which needs_record_key() decides whether a record is encrypted so that only a doctor for whom the patient chose it
// can open it (docs/protocol.md §17, "Keys"). It uses none of the rules of coverage.h, so that a fault in those rules cannot let a reader
// decrypt a record that the patient left out.
#pragma once

#include "core/roles/hospital/consent/rights.h"

namespace caduceus::roles {

// Returns the circumstances of these records under a catalogue grant, in their order. It reads nothing for a chosen record, and otherwise
// only the record and its earlier versions.
[[nodiscard]] std::vector<RecordCircumstances> circumstances_of(const WriteSet& step, const Policy& policy, const OpenTerms& open,
                                                                std::span<const RecordPlace> records);
// Says whether the reader could decrypt a record if the hospital sent it.
[[nodiscard]] bool can_decrypt(const OpenTerms& open, const RecordPlace& place, const RecordCircumstances& circumstances);
// Says whether the reader could not decrypt a record even if it were a version of shared ones. That also holds for its corrections.
[[nodiscard]] bool is_closed_to_reader(const OpenTerms& open, const RecordPlace& place, RecordCircumstances circumstances);

}  // namespace caduceus::roles
