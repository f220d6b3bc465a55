// Defines what patients and doctors ask of a hospital's staff log (docs/protocol.md §7, "The staff log"). Both questions travel
// in an AskConsent.
#pragma once

#include "core/base/codec.h"
#include "core/base/number.h"
#include "core/crypto/key_agreement.h"

namespace caduceus::roles {

// An entry of the staff log, or a pending order, as its patient sees it. It uses texts for names, so that a wallet can show the
// actions of later releases.
struct StaffActivity {
  static constexpr std::size_t longest_text = 4096;
  using Name = Text<0, longest_text>;

  Time time{};
  Name who{}, role{};
  Name kind{};  // "change", "view" or "order"
  Name action{}, outcome{};
  Name order{};  // a pending order's id
  Time due{};    // when that order takes effect without approval; 0: never
  Name sentence{};  // what that order would do
  std::optional<RecordPlace> record{};  // which that order would erase

  static auto fields(auto& self, auto visit) {
    return visit(self.time, self.who, self.role, self.kind, self.action, self.outcome, self.order, self.due, self.sentence, self.record);
  }
};
struct StaffActivities {
  List<StaffActivity, 1024> rows{};  // on the first page, pending orders come first; then the newest entries
  StaffActivity::Name next{};        // empty after the last page

  static auto fields(auto& self, auto visit) { return visit(self.rows, self.next); }
};
// A patient's.
struct AskStaffActivity {
  using Answer = StaffActivities;

  StaffActivity::Name cursor{};
  bool only_changes = false, in_chinese = false;
  StaffActivity::Name object_to{};  // a pending order's id

  static auto fields(auto& self, auto visit) { return visit(self.cursor, self.only_changes, self.in_chinese, self.object_to); }
};

constexpr std::size_t longest_case_number = 64;
using CaseNumber = Text<0, longest_case_number>;

// A doctor's, to their own hospital. The answer is the emergency's number from now on; an empty `number` only asks for it.
struct SetCaseNumber {
  using Answer = CaseNumber;

  Bytes32 htxu{};
  CaseNumber number{};

  static auto fields(auto& self, auto visit) { return visit(self.htxu, self.number); }
};

}  // namespace caduceus::roles
