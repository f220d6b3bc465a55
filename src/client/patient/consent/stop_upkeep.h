// Makes sure that a stop which a reader does not get still marks its entry at another hospital (docs/protocol.md §17). The hospitals do
// that by stop tags once they have the patient's stop key, and the wallet marks the entries that tags do not reach.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "client/patient/records/patient_summary.h"
#include "core/clinical/merge/updates.h"

namespace caduceus {

// Returns the linked hospitals that may lack the stop key or the news that all have it, each with SetStopKey::is_everywhere. A hospital that
// has refused or was silent is due again after the next comparison with it.
[[nodiscard]] std::map<Identity, bool> stop_keys_due(const roles::WriteSet& step);
void note_stop_key_answer(roles::WriteSet& step, const Identity& hospital, bool is_everywhere, bool is_acknowledged);
// Asks those hospitals until none is due.
void send_stop_key(Wallet& wallet);
[[nodiscard]] bool has_acknowledged_stop_key(const roles::WriteSet& step, const Identity& hospital);

// Returns the entries that a record of another hospital ends, each with its stop.
[[nodiscard]] std::vector<clinical::EntryUpdate> stops_across_hospitals(const PatientSummary& summary);
// Says, without making a chart, whether these new records can change which entries have to be marked.
[[nodiscard]] bool may_change_marks(const roles::WriteSet& step, std::span<const roles::patient::HeldRecord> news, Time now);
// Marks each of those entries that an emergency or the reader of a consent has without its stop, as well as those whose stop another
// hospital has erased. If the summary has all of the patient's records, it also lifts the marks of entries that nothing ends any more.
// Returns false if a hospital had no room for a mark.
[[nodiscard]] bool note_outdated_entries(roles::WriteSet& step, const PatientSummary& summary, bool has_all_records, Time now);
// Marks the entries and tells their hospitals, which a new grant needs before it goes out. It makes a chart.
void mark_outdated_entries(Wallet& wallet, std::vector<Message>& troubles);

}  // namespace caduceus
