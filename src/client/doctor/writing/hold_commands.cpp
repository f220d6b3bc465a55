// caduceus doctor held, release: the records that the doctor's hospital has not given to their patient yet.
#include "client/doctor/writing/doctor_writing.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/chart.h"
#include "core/clinical/read/security_labels.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/record_catalogue.h"
#include "core/roles/grant_messages.h"
#include "core/roles/people/representation.h"
#include "host/formats/any_file.h"

namespace caduceus {
namespace {

struct HoldsInput {
  CardInput patient;

  void declare(const Command& command) { patient.declare(command); }
};
struct ReleaseInput : HoldsInput {
  std::string record;
  bool is_for_representative = false;

  void declare(const Command& command) {
    HoldsInput::declare(command);
    command.add_option("--record", record, "The record's number, such as 1.2, from caduceus doctor held"_t).required();
    command.add_flag("--to-representative", is_for_representative,
                     "Release your confidential record although a parent or guardian may read it"_t);
  }
};

struct HoldRow {
  std::string patient, name, place;
  std::string title;  // empty without a right to the record
  Time written;
  std::optional<Time> until;
  bool confidential = false;
  CADUCEUS_KEYS(HoldRow, patient, name, place, title, written, until, confidential);
};
struct HoldRows {
  std::vector<HoldRow> records;
  CADUCEUS_KEYS(HoldRows, records);
};

Reported<HoldRows> holds_report(const DoctorSession& session, std::span<const roles::ListedHold> all) {
  const roles::WriteSet view = session.step();
  Reported<HoldRows> report;
  std::vector<std::vector<std::string>> lines;
  for (const roles::ListedHold& one : all) {
    const roles::agent::Row known = roles::agent::row_at(view, {one.patient, session.self().hospital()}, one.place, {});
    const HoldRow row{to_string(one.patient),
                      roles::shown_name(view, one.patient).value_or(""),
                      to_text(one.place),
                      one_line(one.title.value.empty() ? known.title.value : one.title.value),
                      one.written,
                      one.mark.until,
                      one.mark.is_confidential};
    std::string state = session.say(row.until ? Failure("held until {0}"_t, {to_text(*row.until)}) : Failure("released to the patient"_t));
    if (row.confidential) state = session.say("not for a parent or guardian"_t);
    lines.push_back(
        {row.name.empty() ? row.patient : one_line(row.name), row.place, row.title.empty() ? to_text(row.written) : row.title, state});
    report.output.records.push_back(row);
  }
  report.say_in_columns(lines);
  if (lines.empty()) report.say(session.say("nothing"_t));
  return report;
}

Result<Reported<HoldRows>> list_held(DoctorSession& session, const HoldsInput& input) {
  const RecordsClient::Sparing sparing(session.hospitals());  // Pages ask by themselves, and a chart may be waiting.
  roles::AskHolds ask;
  if (!input.patient.card.empty() || !input.patient.known.empty()) {
    TRY(ask.patient, input.patient.read_identity(session));
  }
  TRY(const auto all, session.hospitals().ask(session.self().hospital(), ask));
  return holds_report(session, all.items);
}

Result<Reported<HoldRows>> release_held(DoctorSession& session, const ReleaseInput& input) {
  TRY(const Identity patient, input.patient.read_identity(session));
  TRY(auto all, session.hospitals().ask(session.self().hospital(), roles::AskHolds{patient}));
  const std::string number = trimmed_id(input.record), own = session.self().hospital().name.value + ":";
  const auto found = std::ranges::find_if(
      all.items, [&](const roles::ListedHold& one) { return number == to_text(one.place) || number == own + to_text(one.place); });
  if (found == all.items.end()) return failure(one_line(number), Reject::record_not_held);
  if (found->mark.is_confidential && !found->mark.until && !input.is_for_representative)
    return failure("a parent or guardian may read this confidential record: to release it anyway, add --to-representative"_t);
  TRY(found->mark, session.hospitals().ask(session.self().hospital(), roles::ReleaseHold{found->htxm, input.is_for_representative}));
  return holds_report(session, {&*found, 1});
}

void add_hold_warning(Chart& chart, const Message& text) { chart.judged.warnings.push_back(chart.hold_warnings.emplace_back(text)); }

}  // namespace

std::string fhir_in(const RecordSource& source) {
  return source.media_type.starts_with("application/fhir+json") ? formats::file_part(source.file, 0, fhir::most_records_size).value_or("")
                                                                : "";
}

void warn_of_unlabelled(DoctorSession& session, Chart& chart, const Sources& sources) {
  const RecordsClient::Sparing sparing(session.hospitals());
  const auto holds = session.hospitals().ask(session.self().hospital(), roles::AskHolds{chart.patient()});
  if (!holds || holds->items.empty()) return;
  const auto is_unlabelled = [&](const RecordSource& source) {
    const clinical::SecurityLabels labels = clinical::security_labels(fhir_in(source));
    return std::ranges::any_of(holds->items, [&](const roles::ListedHold& one) {
      return !(one.mark.is_confidential ? labels.is_restricted : labels.awaits_release);
    });
  };
  const Failure text(
      "This patient has a held record. A new file without its label reaches their app, or a parent's, even if it is about that record."_t);
  if (std::ranges::any_of(sources.records, is_unlabelled)) add_hold_warning(chart, text);
}

void warn_of_holds(DoctorSession& session, Chart& chart, const Sources& sources) {
  const auto registered = session.step().get(roles::registered_births, chart.patient());
  bool is_delayed = false, is_confidential = false, is_urgent = false, lacks_age = false;
  for (const RecordSource& source : sources.records) {
    const std::string json = fhir_in(source);
    const clinical::SecurityLabels labels = clinical::security_labels(json);
    std::string born = registered ? registered->value : "";
    if (labels.is_restricted && born.empty()) born = roles::birth_date_in(json).value;
    lacks_age = lacks_age || (labels.is_restricted && born.empty());
    const bool is_kept = labels.is_restricted && session.now() < roles::day_of_majority(born, 18).value_or(Time(0));
    if (!labels.awaits_release && !is_kept) continue;
    (is_kept ? is_confidential : is_delayed) = true;
    is_urgent =
        is_urgent || std::ranges::any_of(clinical::record_entries(json, session.language(), 0).entries, [](const clinical::Entry& entry) {
          return entry.kind == clinical::Kind::allergy || entry.kind == clinical::Kind::medicine;
        });
  }
  const auto warn = [&](const Failure& text) { add_hold_warning(chart, text); };
  if (lacks_age)
    warn(Failure("If this is a child whose birth date the front desk has not recorded, a parent may get this record at once."_t));
  if (!is_delayed && !is_confidential) return;
  if (is_delayed) warn(Failure("The patient gets this when a clinician releases it, or at your hospital's deadline."_t));
  if (is_confidential) warn(Failure("This is kept from a child's representative, and from doctors who have only their consent."_t));
  if (is_confidential)
    add_hold_warning(
        chart,
        "A parent can still infer that a confidential record exists: from a skipped record number, a medicine that it stops, or their app's data."_t);
  if (is_urgent) warn(Failure("It has an allergy or a medicine that the patient's app will not show. Tell the patient yourself."_t));
}

void add_holds(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "held", "List your records, or one patient's, that wait for release to the patient"_t,
                            "doctor held --dir dr-lee", list_held));
  table.push_back(operation(Effect::writes, "release", "Release a held record to its patient"_t,
                            "doctor release --dir dr-lee --patient card --record 1.2", release_held));
}

}  // namespace caduceus
