// Answers the questions inside an AskConsole (docs/formats.md, "The admin console"). The indexes that they need are
// brought up to date first, a bounded amount for each request, so data of any earlier release is covered.
#pragma once

#include "core/roles/hospital/emergency_review.h"
#include "core/roles/hospital/hospital_error_reports.h"
#include "core/roles/hospital/key_holders.h"
#include "core/roles/hospital/record_release.h"
#include "core/roles/hospital/register_search.h"
#include "core/roles/hospital/staff_log.h"
#include "core/roles/record_request.h"

namespace caduceus::roles {

// Remembers an invitation until it is used, or until 30 days after it has expired. Answered by Done.
struct PendingInvitation {
  Identity newcomer;
  Time expires;
  std::optional<PatientName> name{};  // only in answers

  static auto fields(auto& self, auto visit) { return visit(self.newcomer, self.expires, self.name); }
};

struct ListInvitations {
  using Row = PendingInvitation;

  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.cursor); }
};

// Asks for the registered patients who have this birth date, and a name that may be the same person's.
struct ListNamesakes {
  using Row = NamePatient;

  PatientName name;
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.name, self.cursor); }
};

// Answered by a u64 that changes with every emergency request, error report, review and invitation.
struct AskRevision {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// Asks for one page of the hashes of the access log's entries, as they are stored now. It ends where one is missing.
struct HashLog {
  using Row = Bytes32;

  std::uint64_t after = 0;

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

// Asks for the patients of an error report, or of an emergency, whose id may be shortened.
struct AskWhose {
  using Row = Identity;

  Blob<4, 32> id;

  static auto fields(auto& self, auto visit) { return visit(self.id); }
};

// A question that has a Row is answered by a ConsolePage of those.
using ConsoleQuestion =
    std::variant<SearchLog, ListAuditedDoctors, ListEmergencies, ReviewEmergency, PendingInvitation, ListInvitations, ListNamesakes,
                 AskRevision, SearchRecords, SearchPatients, DescribePatients, ListErrorReports, AnswerErrorReport, HashLog, StaffEvent,
                 ReadStaffLog, SearchStaffLog, AskCaseNumbers, AskWhose, ListUnconfirmed, ListWaiting>;

// Reads SUP's committed state, as sup::SupState does. PendingInvitation and ListNamesakes call none of these.
struct ConsoleChain {
  using Visit = std::function<bool(const TransactionHash&, const sup::EmergencyRecord&)>;

  std::function<void(Height since, const Visit&)> for_each_emergency;
  std::function<std::optional<sup::EmergencyRecord>(const TransactionHash&)> emergency;
  std::function<bool(const Identity&)> has_account;
  std::function<void(const TransactionHash& first, const std::function<bool(const DisputeTerms&)>&)> for_each_dispute{};
};

// The answer is empty while an index is still behind: the caller writes the step and asks again.
// The search index is the caller's to build, by build_search_index().
[[nodiscard]] ConsoleAnswer answer_console(WriteSet& step, const Identity& hospital, const ConsoleChain& chain,
                                           const ConsoleQuestion& question, Time now);

}  // namespace caduceus::roles
