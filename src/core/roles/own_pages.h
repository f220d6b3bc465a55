// The questions by which a wallet loads its records in pages, the most important first (docs/protocol.md §5, "Pages").
#pragma once

#include "core/roles/hospital_condition.h"
#include "core/roles/letter.h"
#include "core/roles/lost_period.h"
#include "core/roles/patient_standing.h"
#include "core/roles/record_hold.h"

namespace caduceus::roles {

// After a wallet has asked for its history, a hospital mails it at least so many records.
constexpr std::uint32_t least_mailed_records = 32;

// Names the patient's records that the hospital cannot read.
struct DamagedTitles {
  static constexpr std::size_t most = 12;

  std::uint32_t count = 0;
  List<Text<0, 256>, most> titles{};

  static auto fields(auto& self, auto visit) { return visit(self.count, self.titles); }
};

struct OwnOrder {
  static constexpr std::size_t most = 1U << 18U;

  List<RecordPlace, most> records{};
  std::uint32_t urgent = 0;  // so many of the first may bear on allergies, alerts, medicines or problems
  LostPeriods lost_periods{};
  DamagedTitles damaged{};
  PatientStanding standing{};
  HoldNews holds{};
  HospitalCondition condition{};

  static auto fields(auto& self, auto visit) {
    return visit(self.records, self.urgent, self.lost_periods, self.damaged, self.standing, self.holds, self.condition);
  }
};
// Asks for the numbers of the caller's records after a cursor, by rank.
struct AskOwnOrder {
  using Answer = OwnOrder;

  std::optional<RecordPlace> after{};

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

struct OwnPage {
  static constexpr std::size_t most_records = 512;
  static constexpr std::size_t full = 1U << 20U;  // bytes of records; a page ends with the record that reaches this
  static constexpr std::string_view associated = "own page";

  std::uint32_t answered = 0;  // so many of the first that were asked for; one that cannot be read has no contents
  List<LetterContent, 2 * most_records> contents{};  // of the mailbox messages about these records

  static auto fields(auto& self, auto visit) { return visit(self.answered, self.contents); }
};
// The answer is encrypted under the key of an AskOwn for `catalogue_place` with this nonce.
struct AskOwnPage {
  using Answer = OwnPage;

  List<RecordPlace, OwnPage::most_records, 1> records{};
  Bytes32 nonce{};  // fresh

  static auto fields(auto& self, auto visit) { return visit(self.records, self.nonce); }
};

}  // namespace caduceus::roles
