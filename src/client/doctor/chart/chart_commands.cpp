// Runs `caduceus doctor chart`, `show`, `refresh` and `seen`, which show what the doctor has of a patient, or one record as it was written.
#include "client/doctor/chart/chart_refresh.h"
#include "client/doctor/chart/doctor_chart.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/patients/card_input.h"
#include "client/doctor/records/fetched_records.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/records/chart_looks.h"
#include "host/formats/current_reading.h"

namespace caduceus {
namespace {

Result<void> note_look(DoctorSession& session, const DoctorChart& chart, std::uint64_t version) {
  const bool has_records = std::ranges::any_of(chart.records, [](const ReadableRecord& one) { return !one.file.empty(); });
  roles::WriteSet step = session.step();
  // A page may report a version from the middle of the first fetch, whose rest is no news.
  const bool is_first = !step.get(roles::agent::chart_looks, chart.patient).value_or(roles::agent::ChartLook{}).had_records;
  const bool is_whole = version >= chart.basis.version && chart.basis.waiting.unlisted == 0;
  roles::agent::note_look(step, chart.patient, {version, session.now(), has_records && (!is_first || is_whole)});
  return session.write(step);
}

struct RefreshChartInput {
  CardInput patient;
  bool with_documents = false;
  PageInput page;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_flag("--documents", with_documents, "Also fetch the reports and pictures that cost no use of a grant"_t);
    page.declare(command);
  }
};
struct SeenChartInput : OfflineInput {
  CardInput patient;
  std::uint64_t version = 0;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_option("--up-to", version, "The chart's version, from caduceus doctor chart --json"_t).required();
    OfflineInput::declare(command);
  }
};
struct ChartState {
  bool changed = false;  // since the last look
  CADUCEUS_KEYS(ChartState, changed);
};

Reported<ChartState> chart_state(const DoctorSession& session, const Identity& patient) {
  Reported report(ChartState{roles::agent::has_changed_since_look(session.step(), patient)});
  report.say(session.say(report.output.changed ? "changed since you last looked"_t : "no change is marked"_t));
  return report;
}

struct RefreshedChart {
  Flattened<ChartState> state;
  Flattened<PageProgress> progress;
  CADUCEUS_KEYS(RefreshedChart, state, progress);
};

Result<Reported<RefreshedChart>> refresh_one_chart(DoctorSession& session, const RefreshChartInput& input) {
  TRY(const Identity patient, input.patient.read_identity(session));
  std::vector<Message> troubles;
  const RefreshDepth depth = input.with_documents ? RefreshDepth::documents : RefreshDepth::summary;
  PageProgress progress;
  if (input.page.is_set) {
    progress = refresh_page(session, patient, troubles, depth);
  } else {
    refresh_chart(session, patient, troubles, depth);
  }
  TRY_VOID(check_may_read(session));
  const Reported<ChartState> state = chart_state(session, patient);
  Reported report(RefreshedChart{{state.output}, {progress}});
  report.shown = state.shown;
  progress.say(session, report);
  report.troubles = std::move(troubles);
  return report;
}

Result<Reported<ChartState>> mark_chart_seen(DoctorSession& session, const SeenChartInput& input) {
  TRY(const Identity patient, input.patient.read_identity(session));
  TRY_VOID(note_look(session, *chart_of(session, patient), input.version));
  return chart_state(session, patient);
}

struct ChartOfInput : ChartScopeInput {
  bool is_brief = false;

  void declare(const Command& command) {
    ChartScopeInput::declare(command);
    command.add_flag("--brief", is_brief, "Show only current entries, without the history or the list of records"_t);
  }
};
struct ShowRecordInput : OfflineInput {
  CardInput patient;
  std::string record;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_option("--record", record, "The record number, such as h2:1.2"_t).required();
    OfflineInput::declare(command);
  }
};

struct HeldChart {
  DoctorSummary summary;
  std::vector<FetchedRow> records;
  CADUCEUS_KEYS(HeldChart, summary, records);
};

Result<Reported<HeldChart>> show_chart(DoctorSession& session, const ChartOfInput& input) {
  Reported<HeldChart> report;
  TRY(auto chart, input.read(session, report));
  std::vector<FetchedRecord> fetched;
  for (const ReadableRecord& one : chart->records) {
    if (one.fetched && !input.is_brief) fetched.push_back({one.hospital, one.title, one.file, *one.fetched, one.patient});
  }
  report.output.summary = add_chart(session, *chart, report, input.is_brief ? ChartExtent::brief : ChartExtent::whole);
  if (!input.is_offline) TRY_VOID(note_look(session, *chart, chart->basis.version));
  // The JSON of a whole history takes nearly as much memory as its chart, so a long chart leaves the cache first.
  if (fetched.size() > ChartCache::most_records / 2) {
    chart.reset();
    session.charts.expire(session.now() + ChartCache::life);
    return_free_memory(fetched.size());
  }
  report.output.records = received_rows(session, fetched, {}).records;
  return report;
}

// The form in which the doctor corrects a record that they have typed.
struct FilledForm {
  OneOf<"note", "allergy", "prescribe", "stop", "resolve"> form;
  std::vector<std::array<std::string, 2>> fields;  // name and value
  CADUCEUS_KEYS(FilledForm, form, fields);
};
struct DoctorRecordView {
  Flattened<ViewedRecord> viewed;
  Omittable<FilledForm> typed{};
  CADUCEUS_KEYS(DoctorRecordView, viewed, typed);
};

Result<Reported<DoctorRecordView>> show_record(DoctorSession& session, const ShowRecordInput& input) {
  TRY(const Identity patient, input.patient.read_identity(session));
  std::vector<Message> troubles;
  if (!input.is_offline) refresh_to_show(session, patient, troubles);
  TRY_VOID(check_may_read(session));
  std::vector<ReadableRecord> found = readable_records(session, patient);
  std::erase_if(found, [&](const ReadableRecord& one) { return one.file.empty() || trimmed_id(one.name()) != trimmed_id(input.record); });
  if (found.empty())
    return failure("you hold no record {0} of this patient, or your access to it has ended: doctor chart lists those that you hold"_t,
                   {one_line(input.record)});
  const auto bytes = read_unchanged(found.front());
  if (!bytes) return failure(found.front().file.string(), bytes.error());
  const clinical::Resources record(formats::current_reading(std::string(as_text(bytes->expose()))));
  if (!record.is_fhir()) return failure("{0} is not a FHIR record: open its file"_t, {found.front().name()});
  const auto chart = chart_of(session, patient);
  const auto viewed = record_report(record, source_of(found.front()), chart->chart);
  Reported report(DoctorRecordView{viewed.output});
  report.shown = viewed.shown;
  if (const std::string reason = withdrawal_reason(found.front(), chart->records, session.language()); !reason.empty()) {
    report.output.viewed.status_text += " " + reason;
    report.say("! " + reason);
  }
  if (const auto typed = own_typed_record(found.front())) {
    FilledForm& filled = report.output.typed.emplace(FilledForm{typed->form, {}});
    for (const auto& [name, value] : typed->fields) filled.fields.push_back({name, value});
  }
  report.troubles = troubles;
  return report;
}

}  // namespace

void add_charts(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "chart",
                            "Summarise a patient's fetched records: alerts, allergies, medicines, problems and results"_t,
                            "doctor chart --dir dr-lee --patient card", show_chart));
  table.push_back(operation(Effect::reads, "show", "Show one FHIR record as readable text, with its status"_t,
                            "doctor show --dir dr-lee --patient card --record h1:1.2", show_record));
  table.push_back(operation(Effect::writes, "refresh", "Bring a patient's chart up to date, without spending a use of any grant"_t,
                            "doctor refresh --dir dr-lee --patient card --documents", refresh_one_chart));
  table.push_back(operation(Effect::writes, "seen", "Mark a chart's changes as seen"_t,
                            "doctor seen --dir dr-lee --patient card --up-to 42", mark_chart_seen));
}

}  // namespace caduceus
