// Says which records a reader has under the patient's grants. Only the storing hospital can judge later records, so the
// wallet keeps its last answer to AskHeldBack (docs/protocol.md §17, "The wallet").
#pragma once

#include "core/roles/patient/consent/consents.h"

namespace caduceus::roles::patient {

struct ReportedCoverage {
  HeldBack answer{};
  RecordPlace newest{};  // of the wallet's records at that hospital, when it asked
  Bytes32 choices{};  // hash of the Exclusions that the hospital had then

  static auto fields(auto& self, auto visit) { return visit(self.answer, self.newest, self.choices); }
};
inline constexpr Table<PolicyId, ReportedCoverage> reported_coverage{patient_table::reported_coverage};

// Returns those of the grants whose hospital has to be asked, for their terms or because records or choices have changed.
// Notes the others as current.
[[nodiscard]] std::vector<GrantView> unchecked_grants(WriteSet& step, std::span<const GrantView> all);
// Errors: right_unknown if the terms are still missing; those of check_terms().
[[nodiscard]] Checked<void> take_coverage(WriteSet& step, const GrantView& grant, HeldBack answer);

// Where grants differ about a record, the first of these counts.
enum class SharedState : std::uint8_t { chosen, added, held_back, being_taken_back, taken_back };
struct SharedRecord {
  SharedState state = SharedState::chosen;
  std::optional<HeldBackReason> reason{};
  PolicyId grant{};

  [[nodiscard]] bool is_covered() const { return state <= SharedState::added; }
};
using SharedRecords = std::map<RecordName, SharedRecord>;
// REQUIRES: the grants have one reader.
[[nodiscard]] SharedRecords shared_records(const WriteSet& step, std::span<const GrantView> all);

// Returns the chosen records that the terms also name as withheld. The reader has them for safety, and they open no hidden name.
[[nodiscard]] RecordNames chosen_for_safety(const WriteSet& step, std::span<const GrantView> all);

// Says who has some version of a record under an open grant, apart from one reader.
class OtherReaders {
 public:
  OtherReaders(const WriteSet& step, const Identity& reader, Time now);

  [[nodiscard]] std::set<Identity> of(const RecordName& name) const;

 private:
  const WriteSet& step_;
  std::map<TransactionHash, std::set<Identity>> by_first_version_;
};

}  // namespace caduceus::roles::patient
