// Proposes the records that answer a consent request (docs/reference/chart.md, "Topics"). A sensitive record is never proposed.
// Any other record that updates a proposed one is proposed, too.
#pragma once

#include <set>

#include "core/clinical/merge/chart.h"
#include "core/clinical/read/security_labels.h"
#include "core/clinical/read/topics.h"

namespace caduceus::clinical {

struct SourceProposal {
  std::string contents;  // "allergies: Penicillin; medicines: Warfarin"
  bool fits = false;  // the request's topics and period
  bool is_sensitive = false;
  bool is_proposed = false;
  std::set<std::size_t> updated_by;  // the sources without which this one misleads
  Texts problems;  // that it would disclose, as an entry or as the reason for one
  Texts dangers;  // the allergies, alerts and medicines in it that are in force
  bool has_text = false;  // a letter or note, which `contents` does not cover
  Topics topics = 0;
  Texts hidden_problems{};  // that it mentions, if that is why it is sensitive
};

// Returns one for each of the chart's sources. `sensitive` has indexes of sources.
[[nodiscard]] std::vector<SourceProposal> propose(const Chart& chart, const Scope& scope, const std::set<std::size_t>& sensitive);

// Returns the topics for which an entry's record is proposed.
[[nodiscard]] Topics topics_answered_by(const Entry& entry);
// Returns, in lower case, the name of the problem that an entry diagnoses. Empty for any other entry, and for the reason of a visit:
// senders copy that from a diagnosis without its label, so it must not count as an open diagnosis.
[[nodiscard]] std::string diagnosis_of(const Entry& entry);
// Returns the problems that an entry gives as its reason. Everyday reasons, such as "follow-up", are none.
[[nodiscard]] Texts indications_of(const Entry& entry);
// A record with one of these topics is not held back for the medicine or the reason that it shares with a withheld one.
inline constexpr Topics urgent_topics = bit_of(Topic::allergies) | bit_of(Topic::alerts);

}  // namespace caduceus::clinical
