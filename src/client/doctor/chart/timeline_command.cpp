// caduceus doctor timeline: the records of a chart from all hospitals, the newest first, and the search in their contents.
#include "client/doctor/chart/doctor_chart.h"
#include "client/operation/origin_output.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/patient_statements.h"
#include "core/clinical/select/search.h"
#include "core/clinical/show/record_heading.h"
#include "core/clinical/text/rtf.h"
#include "host/formats/current_reading.h"

namespace caduceus {
namespace {

struct TimelineRecord {
  std::string record;  // "h1:1.2"
  std::string hospital;
  std::string date;  // the day that it is about or on which it stops a medicine, or else on which it was written; may be empty
  std::string title;
  std::string contents;
  std::vector<std::string> excerpts;  // where the search found its words
  OneOf<"fhir", "document", "notice", "not_fetched", "unreadable"> content;
  std::string file;  // empty if it is not here
  std::optional<std::string> doctor;
  RecordOriginName origin;
  std::optional<Time> written;
  bool is_own = false;
  bool is_delivered = false;  // its hospital has it
  bool verified = false;
  RecordStatusName status;
  std::string status_text;
  std::optional<std::string> corrected_by;  // a record of this timeline
  Omittable<std::string> instant;  // the time behind `date`
  std::vector<std::string> error_reports;  // the patient's open ones, as sentences
  std::string stay;  // the id of the one among the timeline's stays that it belongs to; otherwise empty
  Omittable<std::string> doctor_of{};  // the author's hospital, if that does not store the record
  bool is_typed = false;  // The doctor has typed it into a form, and corrects it there.
  bool is_sensitive = false;  // The doctor has signed that form as sensitive.
  CADUCEUS_KEYS(TimelineRecord, record, hospital, date, title, contents, excerpts, content, file, doctor, origin, written, is_own,
                is_delivered, verified, status, status_text, corrected_by, error_reports, instant, stay, doctor_of, is_typed, is_sensitive);
};
struct Timeline {
  std::vector<TimelineRecord> records;
  std::uint64_t not_searched = 0;  // records that do not match, but could not be searched whole
  std::optional<ChartCutoff> cutoff;
  std::vector<ChartStay> stays;  // none in a search
  std::vector<std::string> gaps;  // why records may be missing from it
  std::uint64_t older = 0;  // records that --most has left out
  std::vector<std::string> hospitals;  // of all records
  std::vector<std::string> footnotes;  // the chart's
  CADUCEUS_KEYS(Timeline, records, not_searched, cutoff, stays, gaps, older, hospitals, footnotes);
};

struct TimelineInput : ChartScopeInput {
  std::string search, hospital;
  int utc_offset = 0;
  bool is_own = false;
  std::uint32_t most = 0;
  std::vector<std::string> also;

  void declare(const Command& command) {
    ChartScopeInput::declare(command);
    command.add_option("--search", search, "Only the records that contain all of these words"_t);
    command.add_option("--utc-offset", utc_offset, "For dates in --search: how many minutes your time zone is ahead of UTC"_t);
    command.add_option("--hospital", hospital, "Only the records at this hospital"_t);
    command.add_flag("--own", is_own, "Only the records that you wrote"_t);
    command.add_option("--most", most, "Only the newest records, up to this number"_t);
    command.add_option("--also", also, "With --most: also these records, such as h2:1.2"_t);
  }
};

// An author works elsewhere if they wrote in an emergency, or if a successor has inherited the record.
std::optional<Identity> employer_elsewhere(DoctorSession& session, const ReadableRecord& record) {
  const auto writer = record.is_own ? session.self().identity() : record.writer;
  const auto employer = writer ? session.directory().names()->employer_of(*writer) : std::nullopt;
  return employer != record.hospital ? employer : std::nullopt;
}

TimelineRecord timeline_record(DoctorSession& session, const ReadableRecord& record, const clinical::Source& source,
                               std::span<const clinical::Entry> entries) {
  const clinical::Formatter format(session.language());
  clinical::RecordHeading heading = record_heading(format, source, entries);
  TimelineRecord made;
  made.record = source.name;
  made.hospital = source.hospital;
  made.date = day_of_record(source, entries);
  if (const std::string instant = record_instant(source.title, made.date, source.written, entries); !instant.empty())
    made.instant.emplace(instant);
  made.title = std::move(heading.title);
  made.contents = entries.empty() ? format.clauses(source.keywords) : std::move(heading.contents);
  made.content = source.content;
  made.file = record.file.string();
  if (const auto writer = record.is_own ? session.self().identity() : record.writer) made.doctor = to_string(*writer);
  if (const auto employer = employer_elsewhere(session, record)) made.doctor_of = employer->name.value;
  if (record.written != Time(0)) made.written = record.written;
  made.error_reports = error_report_texts(format, source);
  made.origin = source.origin;
  made.is_own = record.is_own;
  made.is_delivered = record.place.has_value();
  made.verified = record.fetched && record.fetched->on_chain && record.fetched->on_chain->is_final;
  made.status = source.status;
  made.status_text = status_text(format, source.status);
  return made;
}

// A chart keeps no attachments, so a record with one is read again.
void search_contents(const DoctorChart& chart, std::size_t i, std::span<const clinical::Entry> entries, clinical::RecordSearch& search) {
  const clinical::Formatter format(chart.chart.language);
  const ReadableRecord& record = chart.records[i];
  if (!entries.empty() && std::ranges::none_of(entries, &clinical::Entry::has_unread_text)) {
    for (const clinical::Entry& entry : entries) search.add_entry(format, entry);
    return;
  }
  const std::string type = record.file.empty() ? "" : media_type_of_record(record.file, record.key);
  const bool is_fhir = type == "application/fhir+json" || !entries.empty();
  const auto bytes = is_fhir || clinical::has_readable_text(type) ? read_unchanged(record) : reject(Reject::record_unknown);
  if (!bytes) return search.skip();
  if (!is_fhir) return search.add_file(type, as_text(bytes->expose()));
  const clinical::Resources resources(formats::current_reading(std::string(as_text(bytes->expose()))));
  if (!resources.is_fhir()) search.skip();
  for (const clinical::Entry& entry : entries_of(resources, format, chart.chart.now)) search.add_entry(format, entry);
}

void say_timeline(const Session& session, Reported<Timeline>& report) {
  std::vector<std::vector<std::string>> rows;
  for (const TimelineRecord& one : report.output.records) {
    rows.push_back({one.date, one.record, one_line(one.title)});
    if (const auto origin = author_in_words(session.language(), one.origin); !origin.empty()) rows.push_back({"", "", "! " + origin});
    if (one.is_sensitive) rows.push_back({"", "", "  " + session.say("signed as sensitive"_t)});
    if (one.doctor && one.doctor_of) rows.push_back({"", "", "  " + session.say("{0} of {1}"_t, {*one.doctor, *one.doctor_of})});
    if (!one.status_text.empty() && !one.file.empty()) rows.push_back({"", "", "! " + one.status_text});
    for (const std::string& text : one.error_reports) rows.push_back({"", "", "! " + text});
    for (const std::string& excerpt : one.excerpts) rows.push_back({"", "", "  " + excerpt});
  }
  report.say_in_columns(rows);
  if (report.output.older > 0) report.say("…");
  if (rows.empty()) report.say(session.say("nothing"_t));
  say_stays(report.output.stays, session.language(), report);
  if (report.output.not_searched > 0)
    report.say(session.say("Records that could not be fully searched, such as PDFs and pictures: {0}."_t,
                           {std::to_string(report.output.not_searched)}));
}

void narrow_timeline(Timeline& timeline, const TimelineInput& input, const clinical::Chart& chart) {
  for (const clinical::Source& source : chart.sources) {
    if (std::ranges::count(timeline.hospitals, source.hospital) == 0) timeline.hospitals.push_back(source.hospital);
  }
  for (TimelineRecord& one : std::exchange(timeline.records, {})) {
    if ((input.is_own && !one.is_own) || (!input.hospital.empty() && one.hospital != input.hospital)) continue;
    if (input.most == 0 || timeline.records.size() < input.most || std::ranges::count(input.also, one.record) > 0) {
      timeline.records.push_back(std::move(one));
    } else {
      ++timeline.older;
    }
  }
}

// Reads only the doctor's own records that the timeline shows, and that have no more entries than a form.
void mark_typed(Timeline& timeline, const DoctorChart& chart, std::span<const std::span<const clinical::Entry>> entries) {
  std::map<std::string, const ReadableRecord*> own;
  for (std::size_t i = 0; i < chart.records.size(); ++i) {
    if (chart.records[i].is_own && chart.chart.sources[i].content == clinical::Content::fhir && entries[i].size() <= 1)
      own.emplace(chart.records[i].name(), &chart.records[i]);
  }
  for (TimelineRecord& row : timeline.records) {
    const auto typed = own.contains(row.record) ? own_typed_record(*own.at(row.record)) : std::nullopt;
    row.is_typed = typed.has_value();
    row.is_sensitive = typed && typed->fields.contains("sensitive");
  }
}

// Returns the id of the stay under which a record is folded. A search has no `visits`, and folds nothing.
std::string stay_of_record(const clinical::Chart& chart, const clinical::Source& source, const std::vector<clinical::VisitRow>& visits) {
  const bool is_of_stay = source.visit && !visits.empty() && chart.entries[chart.visits[*source.visit].entry].is_admission;
  return is_of_stay ? visits[*source.visit].id : std::string();
}

Result<Reported<Timeline>> show_timeline(DoctorSession& session, const TimelineInput& input) {
  if (input.search.size() > 256) return failure("{0} can have at most {1} bytes"_t, {"--search", "256"});
  Reported<Timeline> report;
  TRY(const auto chart, input.read(session, report));
  const auto entries = entries_by_source(chart->chart);
  const clinical::RecordSearch query(input.search, input.utc_offset);
  const auto visits = input.search.empty() ? visit_rows(chart->chart) : std::vector<clinical::VisitRow>();
  std::map<std::string, std::string> names;
  for (const clinical::Source& source : chart->chart.sources) names.emplace(source.id, source.name);
  for (std::size_t i = 0; i < chart->records.size(); ++i) {
    const ReadableRecord& record = chart->records[i];
    const clinical::Source& source = chart->chart.sources[i];
    // The title of a withdrawn record may be another patient's.
    if (record.file.empty() && !record.is_own && (!source.feeds_chart() || source.content == clinical::Content::notice)) continue;
    // The chart has not read a record that has ended. Its author may see what it was about.
    const bool is_read_here = record.is_own && !source.feeds_chart() && source.content == clinical::Content::fhir;
    const auto ended =
        is_read_here ? clinical::record_entries(chart->json_of(i), session.language(), chart->chart.now) : clinical::RecordEntries();
    TimelineRecord row = timeline_record(session, record, source, is_read_here ? ended.entries : entries[i]);
    row.status_text = clinical::joined({row.status_text, withdrawal_reason(record, chart->records, session.language())}, " ");
    if (record.corrected_by && names.contains(to_hex(*record.corrected_by))) row.corrected_by = names[to_hex(*record.corrected_by)];
    row.stay = stay_of_record(chart->chart, source, visits);
    if (clinical::RecordSearch search = query; !search.is_match()) {
      search.add_time(row.instant.value_or(""));
      search.add_heading(clinical::joined({row.date, row.title, row.contents, source.hospital_name}, " "));
      search_contents(*chart, i, entries[i], search);
      if (!search.is_match() && search.has_skipped()) ++report.output.not_searched;
      if (!search.is_match()) continue;
      row.excerpts = search.excerpts();
    }
    report.output.records.push_back(std::move(row));
  }
  std::ranges::sort(report.output.records, std::greater(),
                    [](const TimelineRecord& one) { return std::tie(one.date, one.written, one.record); });
  narrow_timeline(report.output, input, chart->chart);
  mark_typed(report.output, *chart, entries);
  const clinical::ChartPresenter presenter(chart->chart);
  report.output.cutoff = chart_cutoff(presenter);
  report.output.gaps = presenter.gaps();
  report.output.stays = chart_stays(chart->chart, visits);
  report.output.footnotes = presenter.footnotes();
  say_sources(presenter, report);
  say_timeline(session, report);
  return report;
}

}  // namespace

void add_timeline(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "timeline", "List a patient's records from all hospitals, or search their contents"_t,
                            "doctor timeline --dir dr-lee --patient card --search warfarin", show_timeline));
}

}  // namespace caduceus
