// Prepares the records of a wallet's chart for the judge (disclosure.h), as a hospital's analysis prepares those of its file. The facts
// are found once, and can be judged many times:
//
//     const DisclosureJudge judge(facts.judged(standings), {.purpose = JudgedFor::emergency, .looks_back = true});
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/clinical/select/disclosure.h"

namespace caduceus::clinical {

// Has the standings of a chart's sources by their indexes. A source that it lacks is ordinary.
using Standings = std::map<std::size_t, Standing>;
[[nodiscard]] Standings as_withheld(const std::set<std::size_t>& sources);

class ChartFacts {
 public:
  // The chart outlives it. Letters are searched only if Source::letters has their text.
  explicit ChartFacts(const Chart& chart);
  explicit ChartFacts(Chart&& chart) = delete;

  // Facts name a source by its index. They are as facts_of_sources() gives them.
  [[nodiscard]] const RecordFacts& of(std::size_t source) const { return facts_.at(source); }
  // Returns one record for each source, at the source's index, so that verdicts name sources. They point into this object. A source that
  // does not feed the chart is absent, and Source::is_own marks what the reader wrote.
  [[nodiscard]] std::vector<JudgedRecord> judged(const Standings& standings) const;

  // Returns a name as users read it: "HIV infection", or "Dolutegravir" for any key of that ingredient.
  [[nodiscard]] std::string shown(const RecordFacts::Name& name) const;
  // Does the same for several names, and leaves out duplicates.
  [[nodiscard]] Texts shown(const std::vector<HiddenName>& names) const;

 private:
  const Chart* chart_;
  std::vector<RecordFacts> facts_;
  std::map<std::string, std::string> shown_;
};

}  // namespace caduceus::clinical
