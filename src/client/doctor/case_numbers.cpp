// caduceus doctor emergency case-number: ties an emergency access to a case in the hospital's own systems, for its review.
#include "client/doctor/doctor_operations.h"
#include "client/doctor/doctor_reading.h"
#include "client/doctor/readable_records.h"
#include "core/base/shown_text.h"
#include "core/roles/grant_messages.h"

namespace caduceus {
namespace {

struct CaseNumberInput {
  std::string of_case, number;

  void declare(const Command& command) {
    command.add_option("--case", of_case, "The id from caduceus doctor emergency open, or its prefix").required();
    command.add_option("--number", number, "Your hospital's case number; without it, the current one is shown");
  }
};

struct LocalCaseNumber {
  std::string number;
  CADUCEUS_KEYS(LocalCaseNumber, number);
};

Result<Reported<LocalCaseNumber>> give_case_number(DoctorSession& session, const CaseNumberInput& input) {
  if (input.number.size() > roles::longest_case_number) {
    return session.fail(Phrase::desk_words_size,
                        {"--number", "1", std::to_string(roles::longest_case_number), std::to_string(input.number.size())});
  }
  TRY(const roles::EmergencyCase opened, case_named(session, input.of_case));
  TRY(const auto kept, session.hospitals().ask(session.self().hospital(), roles::SetCaseNumber{opened.htxu(), {input.number}}));
  Reported report(LocalCaseNumber{one_line(kept.value)});
  report.say(session.say(Phrase::local_case_number), report.output.number);
  return report;
}

}  // namespace

void add_case_numbers(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "emergency case-number",
                            "Give an emergency access a local case number, which your privacy officer sees",
                            "doctor emergency case-number --dir dr-lee --access 3f… --number ED-2291", give_case_number));
}

}  // namespace caduceus
