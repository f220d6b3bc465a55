// Brings the rows of record_catalogue.h up to date with a hospital's catalogue (docs/protocol.md §17). For each right in force:
//
//   do { query = next_query(right), with show_right() unless it is shown } while (take_result(query, the hospital's result));
#pragma once

#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus::roles::agent {

[[nodiscard]] CatalogueQuery next_query(const Right& right, Extent extent = Extent::everything);
// Errors: Reject::request_unknown for an emergency without this hospital's token; those of show_grant() and ask_keyslot().
[[nodiscard]] Checked<ShownRight> show_right(const WriteSet& view, const DoctorSelf& self, const Right& right, Time now, Rng& rng);

// Takes what the hospital has signed at `as_of`. Returns whether a further query is needed. A page without news reads no row.
// REQUIRES: the query is next_query() of the stored right.
[[nodiscard]] bool take_result(WriteSet& step, const RightKey& key, const CatalogueQuery& query, CatalogueResult result, Time as_of);
// These two take parts of an excerpt (case_excerpts.h), which do not count as the hospital's answer. The caller stores the right.
// REQUIRES: the item has its terms.
void take_excerpt_item(WriteSet& step, Right& right, const CatalogueItem& item, Time now);
void take_excerpt_notes(WriteSet& step, Right& right, const CataloguePage& page, Time as_of);
// Notes that the hospital did not answer, or refused the whole request. The rows stay.
void note_failure(WriteSet& step, const RightKey& key, std::optional<Refusal> refusal = {});
// Says whether a result would change nothing but the right's "as of".
[[nodiscard]] bool is_no_news(const Right& right, const CatalogueResult& result);

}  // namespace caduceus::roles::agent
