// Proposes the records that answer a consent request (docs/reference/chart.md, "Topics"). The judge (disclosure.h) decides
// which records are sensitive, and those are never proposed. Any other record that updates a proposed one is proposed, too.
#pragma once

#include <set>

#include "core/clinical/merge/chart.h"
#include "core/clinical/read/security_labels.h"
#include "core/clinical/read/topics.h"
#include "core/clinical/select/chart_facts.h"

namespace caduceus::clinical {

struct SourceProposal {
  std::string contents;  // "allergies: Penicillin; medicines: Warfarin"
  bool fits = false;  // the request's topics and period
  bool is_sensitive = false;  // It is withheld, or a repeat.
  bool is_proposed = false;
  std::set<std::size_t> updated_by;  // the sources without which this one misleads
  Texts problems;  // that it would disclose, as an entry or as the reason for one
  Texts dangers;  // the allergies, alerts and medicines in it that are in force
  bool has_text = false;  // a letter or note, which `contents` does not cover
  Topics topics = 0;
  Disclosure disclosure{};
  Texts hidden_names{};  // for users: those that make it a repeat, or that it shows for safety
};

// Returns one for each of the chart's sources. REQUIRES: the facts are that chart's.
[[nodiscard]] std::vector<SourceProposal> propose(const Chart& chart, const ChartFacts& facts, const Scope& scope,
                                                  const Standings& standings);
// Does the same for a caller that has no other use for the facts.
[[nodiscard]] std::vector<SourceProposal> propose(const Chart& chart, const Scope& scope, const Standings& standings);

}  // namespace caduceus::clinical
