// Queues what a hospital has to tell a patient or a doctor. Each notice is written in the step that it tells of, and becomes a message
// later.
#pragma once

#include "core/roles/hospital/state/tables.h"
#include "core/roles/letter.h"

namespace caduceus::roles {

struct NewRecord {
  TransactionHash htxm{};
  static auto fields(auto& self, auto visit) { return visit(self.htxm); }
};
struct NewAccess {
  std::uint64_t number = 0;  // of the log entry
  static auto fields(auto& self, auto visit) { return visit(self.number); }
};

// The record has a note: a letter NotedRecord after the record's own.
struct NewNote {
  TransactionHash htxm{};
  static auto fields(auto& self, auto visit) { return visit(self.htxm); }
};

// Only stores of 0.4.0 and earlier have this notice to a doctor. It is dropped, because the doctor's next refresh brings the status.
struct NewStatus {
  TransactionHash htxm{};
  static auto fields(auto& self, auto visit) { return visit(self.htxm); }
};

// What a hospital has to tell its patients (docs/protocol.md §5–§7): each is a letter to be written and left at the
// patient's relay. A notice is on disk with what it tells of, and goes once the relay has the letter.
struct Notice {
  Identity patient;
  std::variant<NewRecord, NewAccess, ErasureReceipt, DisputeReply, NewNote, NewStatus, ErrorReport, CatalogueChanged> what;

  [[nodiscard]] bool is_for_doctor() const {
    return std::holds_alternative<NewStatus>(what) || std::holds_alternative<CatalogueChanged>(what);
  }

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.what); }
};

// Table 21: by number, in the order in which they are to arrive.
inline constexpr Table<std::uint64_t, Notice> notices{hospital_table::notices};

void notify(WriteSet& step, const Notice& notice);

}  // namespace caduceus::roles
