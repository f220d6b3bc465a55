// Defines what members, wallets and agents ask about patients who have new keys (docs/protocol.md §4, "New keys").
#pragma once

#include "core/roles/letter.h"

namespace caduceus::roles {

// Says that a hospital has given the records of one name to another.
struct NameMove {
  Identity before{};
  Identity successor{};
  bool is_own = false;  // the old keys ordered it
  bool is_return = false;  // the successor had been retired or replaced

  static auto fields(auto& self, auto visit) { return visit(self.before, self.successor, self.is_own, self.is_return); }
};

struct RetirementNotice {
  NameMove move{};
  Identity admitted{};  // by the sender: `before`, or a name that passed to it by the patient's own orders
  std::optional<Card> card{};  // of that name, with the sender as its mailbox host

  static auto fields(auto& self, auto visit) { return visit(self.move, self.admitted, self.card); }
};
struct RetirementNotices {
  static constexpr std::size_t most = 8;

  List<RetirementNotice, most> notices{};
  std::uint64_t next = 0;  // the `after` of the next request

  static auto fields(auto& self, auto visit) { return visit(self.notices, self.next); }
};
// A hospital's, to another. Answered by RetirementNotices.
struct AskRetirements {
  std::uint64_t after = 0;
  std::uint64_t newest = 0;  // of the sender's own moves, so that the receiver asks in turn

  static auto fields(auto& self, auto visit) { return visit(self.after, self.newest); }
};

constexpr std::size_t most_earlier_names = 256;

// A name that a patient had, as one hospital knows it, and how far its log there has been read.
struct EarlierName {
  Identity name{};
  bool is_moved = false;  // otherwise the hospital has only another's word for it
  bool is_retired = false;
  bool is_own = false;
  std::uint64_t accesses = 0;  // LogEntry::of_patient
  std::uint64_t author_reads = 0;  // LogEntry::number

  static auto fields(auto& self, auto visit) {
    return visit(self.name, self.is_moved, self.is_retired, self.is_own, self.accesses, self.author_reads);
  }
};
using EarlierNames = List<EarlierName, most_earlier_names>;

struct EarlierStanding {
  EarlierNames names{};
  bool has_waiting_file = false;  // one of them is still linked here
  bool is_excluded = false;  // that name has kept this hospital out of emergencies

  static auto fields(auto& self, auto visit) { return visit(self.names, self.has_waiting_file, self.is_excluded); }
};
struct EarlierLogEntry {
  SignedLogEntry logged{};
  List<TransactionHash, most_records_at_once> records{};  // that it names; zeros where that is no longer known

  static auto fields(auto& self, auto visit) { return visit(self.logged, self.records); }
};
struct EarlierLog {
  static constexpr std::size_t most = 64;

  EarlierStanding standing{};
  List<EarlierLogEntry, most> entries{};
  bool is_all = true;

  static auto fields(auto& self, auto visit) { return visit(self.standing, self.entries, self.is_all); }
};
// A patient's, to any member. Answered by EarlierLog.
struct AskEarlierLog {
  EarlierNames read{};  // of the last answer

  static auto fields(auto& self, auto visit) { return visit(self.read); }
};

// Is empty unless the patient has had other keys.
struct PersonNames {
  std::optional<Card> present{};
  EarlierNames earlier{};

  static auto fields(auto& self, auto visit) { return visit(self.present, self.earlier); }
};
// From a doctor of this hospital. Answered by PersonNames.
struct AskPersonNames {
  Identity patient{};

  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};

// Travels in an AskNewKeys.
using NewKeysQuestion = std::variant<AskRetirements, AskEarlierLog, AskPersonNames>;

}  // namespace caduceus::roles
