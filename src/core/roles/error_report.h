// Defines a patient's report of an error in a record, and the hospital's answer (docs/protocol.md §5, "Error reports").
#pragma once

#include "core/chain/med_transaction.h"
#include "core/crypto/hash.h"

namespace caduceus::roles {

constexpr std::size_t longest_report_text = 3000;  // bytes: 1,000 Chinese characters
using ReportText = Text<1, longest_report_text>;

// A patient's request. Answered by Done once it is on disk; the same request again changes nothing.
struct ReportError {
  TransactionHash htxm{};
  ReportText words;

  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.words); }
  [[nodiscard]] Bytes32 id() const { return hash({as_bytes("error report"), htxm, as_bytes(words.value)}); }
};

struct ErrorAnswer {
  ReportText words;
  Time time;

  static auto fields(auto& self, auto visit) { return visit(self.words, self.time); }
};

// A report as the hospital has it. Once it is answered, it is also sent to the patient's mailbox.
struct ErrorReport {
  ReportError said;
  Time time;
  std::optional<ErrorAnswer> answer{};

  static auto fields(auto& self, auto visit) { return visit(self.said, self.time, self.answer); }
};

struct ErrorReports {
  static constexpr std::size_t most = 500;  // of one patient at one hospital

  List<ErrorReport, most> reports;
  static auto fields(auto& self, auto visit) { return visit(self.reports); }
};

// A patient's request for their reports, except those whose answers the wallet has. Answered by ErrorReports.
struct AskErrorReports {
  List<Bytes32, ErrorReports::most> answered;
  static auto fields(auto& self, auto visit) { return visit(self.answered); }
};

}  // namespace caduceus::roles
