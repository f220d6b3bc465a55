// Tells a doctor which of a patient's records they may read. That list is a catalogue, and the hospital keeps one for each grant,
// emergency or author, as a chain of changes (docs/protocol.md §17, "Catalogues"). A query without news reads the patient's choices and
// erasures but no record, and writes nothing.
#pragma once

#include "core/roles/hospital/consent/coverage.h"
#include "core/roles/hospital/consent/rights.h"
#include "core/roles/messages/state.h"

namespace caduceus::roles {

// A refusal, and a page without items and lost records, take at most this many bytes of an answer.
constexpr std::size_t least_query_room = 402;

// Brings the catalogue up to date, and returns the next page. `query.shown` is not looked at. What the page has beyond
// least_query_room is taken from `room`. `is_caught_up`: the request has waited long enough for analyses, so other records come later.
// Errors: hospital_busy until the patient's file is analysed; too_long if the lost records do not fit; those of right_in_force().
[[nodiscard]] Checked<CataloguePage> answer_query(WriteSet& step, const CatalogueQuery& query, const ReaderView& view, std::size_t& room,
                                                  bool is_caught_up = false);
// Brings a catalogue up to date, and returns the stamp that its last page would have. Errors: as answer_query().
[[nodiscard]] Checked<CatalogueStamp> catalogue_stamp(WriteSet& step, const RightId& id, const ReaderView& view);

// These return what an emergency's catalogue says of a record and of the patient, without a chain. `reports` are the patient's open ones.
[[nodiscard]] CatalogueItem emergency_item(const WriteSet& step, const PatientFile& file, const FileRecord& record,
                                           const RecordCover& cover, clinical::Rank rank, std::span<const ErrorReport> reports);
void describe_for_emergency(const WriteSet& step, const Identity& hospital, const Identity& patient, CataloguePage& page);

// Checks that a grant of either form covers these records now. A later record is covered once it is analysed.
// Errors: grant_records, whether or not a record exists; right_unknown.
[[nodiscard]] Checked<void> check_covered(const WriteSet& step, const Policy& policy, std::span<const RecordPlace> records);

// Brings the catalogues of the patient's catalogue grants up to date where a reader has not been prompted yet.
// Errors: hospital_busy until the file is analysed.
[[nodiscard]] Checked<void> prompt_readers(WriteSet& step, const Identity& hospital, const Identity& patient, Time now);

// Looks at a few rights from the cursor on, and deletes the catalogues of those that have ended. Returns the next cursor.
[[nodiscard]] ConsoleCursor sweep_catalogues(WriteSet& step, const ConsoleCursor& cursor, Time now);

}  // namespace caduceus::roles
