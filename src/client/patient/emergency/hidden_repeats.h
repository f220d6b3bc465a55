// Finds the records at all hospitals that repeat what the patient has hidden from emergencies, and hides them too (docs/protocol.md §7,
// "Exclusions"). That reaches other hospitals without telling them a name. A repeat that has a further medicine or an alert is a gap until
// the patient has answered, who did not choose to hide those.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "client/patient/consent/judged_records.h"
#include "core/roles/patient/records/found_repeats.h"

namespace caduceus {

// Makes the chart once, and judges it under the choices of any step. Records are named by their indexes in the summary.
class RepeatFinder {
 public:
  using Repeats = std::map<std::size_t, roles::patient::FoundRepeat>;

  RepeatFinder(const roles::WriteSet& step, LongRecords long_records, Language language, Time now);

  [[nodiscard]] const PatientSummary& summary() const { return judged_.summary(); }
  [[nodiscard]] Repeats repeats(const roles::WriteSet& step) const;

  // Stores the repeats, and hides those that need no answer. It lifts the hiding of a record that is no repeat any more, unless a record
  // that this device cannot read may be the cause. Returns false if a hospital had no room for a choice.
  [[nodiscard]] bool hide_repeats(roles::WriteSet& step, bool has_all_records, Time now) const;

  // Returns the current medicines of these hidden records whose later orders are hidden, too.
  [[nodiscard]] clinical::Texts hidden_medicines(const roles::WriteSet& step, const std::set<std::size_t>& hidden) const;
  // Returns the records that the patient would also have to hide to hide all names of this hidden one, each with those names.
  [[nodiscard]] std::map<std::size_t, clinical::Texts> open_records(const roles::WriteSet& step, std::size_t hidden) const;

 private:
  struct Dangers {
    clinical::Texts names{};
    bool forbids_gap = false;  // The repeat stays visible until the patient has answered.
  };

  [[nodiscard]] const roles::patient::HeldRecord& record(std::size_t i) const { return summary().records[i]; }
  [[nodiscard]] std::map<std::size_t, clinical::Disclosure> corrected_repeats(const roles::WriteSet& step,
                                                                              const clinical::Standings& chosen,
                                                                              const clinical::DisclosureJudge& judge) const;
  [[nodiscard]] std::map<std::size_t, clinical::Disclosure> left_out_by_hospitals(const roles::WriteSet& step,
                                                                                  const clinical::Standings& chosen) const;
  [[nodiscard]] std::map<std::size_t, Dangers> dangers(const roles::WriteSet& step, const clinical::DisclosureJudge& judge) const;
  void lift_former_repeats(roles::WriteSet& step, const Repeats& found, bool has_all_records, Time now) const;
  [[nodiscard]] bool is_read(std::size_t source) const;

  JudgedRecords judged_;
  std::vector<TransactionHash> first_versions_;
};

}  // namespace caduceus
