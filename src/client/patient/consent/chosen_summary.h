// Makes the summary that leaves the network on paper, as a file or by a link. It has only the records that the patient chose.
#pragma once

#include "client/patient/consent/patient_proposal.h"

namespace caduceus {

// Returns the chart of the chosen records, which says that it is a choice. It shows nothing of the others, except that an entry
// which one of them changes is marked as out of date. REQUIRES: `whole` was made of the same step, without hidden records.
[[nodiscard]] PatientSummary part_of_summary(const roles::WriteSet& step, const PatientSummary& whole,
                                             const roles::patient::RecordNames& chosen, const Session* names);

// Applies a choice to the proposal for all topics, which has no sensitive record. Allergies and medicines that are left out are
// named in `troubles`. Errors: records are still loading; none is chosen; those of choose_records().
[[nodiscard]] Result<std::shared_ptr<const PatientSummary>> chosen_summary(Wallet& wallet, const RecordChoice& input,
                                                                           LongRecords long_records, std::vector<Message>& troubles);

// Names the sensitive records of a summary that nobody has chosen.
void warn_of_sensitive_records(const Wallet& wallet, const PatientSummary& summary, std::vector<Message>& troubles);

}  // namespace caduceus
