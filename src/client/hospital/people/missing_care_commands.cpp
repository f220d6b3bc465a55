// caduceus hospital missing-care and settle-care: the front desk's list of patients whose records have to be sent again.
#include <algorithm>

#include "client/hospital/session/own_node.h"
#include "client/hospital/session/record_search.h"
#include "core/base/shown_text.h"
#include "core/base/wording.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

struct MissingCareRow {
  std::string patient, known_as, born;
  Time from, until;
  bool after_emergency = false;  // that came before the patient added this hospital
  bool after_merge = false;  // of a number that was not known to be the patient's
  bool needs_number = false;  // The patient has no record number here, so the period lasts until now.
  CADUCEUS_KEYS(MissingCareRow, patient, known_as, born, from, until, after_emergency, after_merge, needs_number);
};
struct HospitalMissingCare {
  std::vector<MissingCareRow> patients;  // those who have waited longest come first
  CADUCEUS_KEYS(HospitalMissingCare, patients);
};

void say_missing_care(const Desk& desk, const std::string& patient, const MissingCareRow& row, Report& report) {
  report.say_in_columns({{patient, one_line(row.known_as), row.born}});
  report.say("  " + say(desk.language(), "Records from {0} to {1} may be missing."_t, {to_text(row.from), to_text(row.until)}));
  if (row.after_emergency)
    report.say("  " + say(desk.language(), "A doctor of this hospital used emergency access before the patient added the hospital."_t));
  const Wording how_to_identify =
      "This hospital has no name for the patient, who added it in their app. Ask the privacy officer which doctor used emergency access at the start of this period, and that doctor who it was. Then register the name and record number."_t;
  if (row.known_as.empty() && row.after_emergency) report.say("  " + say(desk.language(), how_to_identify));
  if (row.after_merge) report.say("  " + say(desk.language(), "Another medical record number was merged into the patient's."_t));
  const Wording without_number =
      "The patient has no medical record number here, so what this hospital's systems send is discarded. Enter the number, or give the patient an invitation that has it."_t;
  if (row.needs_number) report.say("  " + say(desk.language(), without_number));
}

Result<Reported<HospitalMissingCare>> list_missing_care(Desk& desk, const NoInput& /*input*/) {
  TRY(auto all, list_rows(desk, roles::ListMissingCare{}));
  const auto end_of = [now = wall_clock()](const roles::PatientWithMissingCare& one) {
    return one.care.until == Time(0) ? now : one.care.until;
  };
  std::ranges::stable_sort(all, {}, end_of);
  Reported<HospitalMissingCare> report;
  for (const roles::PatientWithMissingCare& one : all) {
    const roles::PatientName name = one.name.value_or(roles::PatientName{});
    report.output.patients.push_back({to_string(one.patient), name.known_as.value, name.born.value, one.care.from, end_of(one),
                                      one.care.follows_emergency, one.care.follows_merge, one.care.until == Time(0)});
    say_missing_care(desk, plain_name(one.patient), report.output.patients.back(), report);
  }
  const Wording advice =
      "Their charts warn of this until the records are sent again. Import them with caduceus hospital import, or have the hospital's systems send them again and then run caduceus hospital settle-care."_t;
  report.say(say(desk.language(), all.empty() ? "No patient's records have to be sent again."_t : advice));
  return report;
}

struct SettleCareInput {
  std::string patient;

  void declare(const Command& command) {
    command.add_option("--patient", patient, "The full patient id, as on the patient's card"_t).required();
  }
};
struct SettledCare {
  std::string patient;
  CADUCEUS_KEYS(SettledCare, patient);
};

Result<Reported<SettledCare>> settle_missing_care(Desk& desk, const SettleCareInput& input) {
  TRY(const Identity patient, whole_patient_id(input.patient));
  TRY(const auto listed, desk.ask(roles::ListMissingCare{patient}));
  if (listed.rows.items.empty()) return failure("this patient is not on the list: see caduceus hospital missing-care"_t);
  roles::SettleMissingCare order{{}, listed.rows.items.front().care.until};
  if (order.sending_began == Time(0))
    return failure("this patient has no medical record number here, so nothing can have been sent again: enter the number first"_t);
  order.patients.items.push_back(patient);
  TRY_VOID(desk.ask(order));
  Reported report(SettledCare{to_string(patient)});
  report.say(say(desk.language(), "The patient is off the list, and charts no longer warn that these records are missing."_t));
  return report;
}

}  // namespace

void add_missing_care_commands(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "missing-care", "List the patients whose records this hospital's systems have to send again"_t,
                            "hospital missing-care --dir h1", list_missing_care)
                      .open_to(LeastRole::any_staff));
  table.push_back(operation(Effect::writes, "settle-care",
                            "Confirm that a patient's missing records were sent again, or that there are none"_t,
                            "hospital settle-care --dir h1 --patient d077e5ce11a4b0c95f3e", settle_missing_care)
                      .open_to(LeastRole::clerk));
}

}  // namespace caduceus
