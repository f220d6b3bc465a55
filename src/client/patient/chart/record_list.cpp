// Lists and searches a patient's own records.
#include <algorithm>

#include "client/operation/chart_report.h"
#include "client/patient/emergency/emergency_index.h"
#include "client/patient/records/own_records.h"
#include "client/patient/records/patient_summary.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/records/record_readings.h"
#include "client/patient/session/wallet_names.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/clinical/select/search.h"
#include "core/clinical/show/plain_names.h"
#include "core/clinical/show/record_heading.h"
#include "core/clinical/text/rtf.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/emergency/patient_index.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct RecordsInput : ListInput {
  bool verify = false;
  std::optional<std::uint64_t> newest;
  std::string search;
  int utc_offset = 0;
  std::vector<std::string> only;
  bool is_new = false, describe = false;

  void declare(const Command& command) {
    const Option offline = ListInput::declare(command);
    command.add_flag("--verify", verify, "Fail if the records' status cannot be checked on MED"_t).excludes(offline);
    command.add_option("--newest", newest, "Show at most this many, newest first"_t).positive();
    command.add_option("--search", search, "Only the records that contain all of these words"_t);
    command.add_option("--utc-offset", utc_offset, "For dates in --search: how many minutes your time zone is ahead of UTC"_t);
    command.add_option("--only", only, "Only these records, such as h1:1.1,h2:1.2"_t).delimiter(',');
    command.add_flag("--new", is_new, "Only recent records that you have not marked as seen"_t);
    command.add_flag("--describe", describe, "Also say what each record contains"_t);
  }
  [[nodiscard]] bool reads_all() const { return describe || !search.empty(); }
};

struct PatientRecordRow {
  std::string place, hospital, htxm, title, date;
  std::string heading;  // the title for people, without the date
  std::optional<std::string> kind;  // of FHIR: the main resource's type
  std::string media_type;
  std::uint64_t size = 0;
  std::string doctor;
  RecordOriginName origin;
  Time written;
  OwnRecordState state;
  std::optional<std::uint64_t> height;
  std::optional<std::string> replaced_by;
  bool withdrawn = false;
  OneOf<"current", "corrected", "withdrawn", "unknown"> status;
  bool excluded = false, indexed = false;
  bool hidden_as_repeat = false;  // It is left out of emergencies for as long as it repeats an excluded record.
  bool is_new = false;
  std::string contents{};  // with --describe or --search
  std::vector<std::string> excerpts{};  // where the search found its words
  Omittable<std::string> instant{};  // the time behind `date`
  Omittable<std::string> doctor_of{};  // the author's hospital, if they wrote at another one in an emergency
  CADUCEUS_KEYS(PatientRecordRow, place, hospital, htxm, title, date, heading, kind, media_type, size, doctor, origin, written, state,
                height, replaced_by, withdrawn, status, excluded, indexed, hidden_as_repeat, is_new, contents, excerpts, instant,
                doctor_of);
};

struct PatientRecordsOutput {
  std::vector<PatientRecordRow> records;
  std::optional<Time> as_of;
  std::size_t not_searched = 0;  // records that do not match, but could not be searched whole
  bool is_approximate = false;  // nothing matched, and these have a word with a similar spelling
  CADUCEUS_KEYS(PatientRecordsOutput, records, as_of, not_searched, is_approximate);
};

// Null of what is no FHIR, or too long to lie in the wallet.
std::optional<std::string> kind_of(const roles::WriteSet& step, const pat::HeldRecord& record) {
  if (!record.notice.media_type.value.starts_with("application/fhir+json")) return std::nullopt;
  const auto bytes = step.get(pat::record_bytes, record.htxm());
  const std::string kind = bytes ? kind_in(as_text(bytes->value)) : "";
  return kind.empty() ? std::nullopt : std::optional(kind);
}

// Reads a record for its row's heading and contents, and searches it. A visit is long, and is parsed only on request.
void describe_row(const Wallet& wallet, const pat::HeldRecord& record, const LongRecords& long_records, bool reads_all,
                  PatientRecordRow& row, clinical::RecordSearch& search) {
  const clinical::Formatter format(wallet.language());
  const bool is_read = reads_all || (row.kind && row.kind != "Encounter" && row.kind != "Composition");
  const bool has_entries = reads_as_fhir(wallet.step(), record);
  const bool has_text = is_read && (has_entries || clinical::has_readable_text(row.media_type));
  const std::string text = has_text ? held_text(wallet.step(), long_records, record.htxm()) : "";
  const clinical::Resources resources(has_entries ? std::string_view(text) : "");
  auto entries = entries_of(resources, format, seconds_at(wall_clock()));
  use_plain_names(format, entries);
  clinical::Source source;
  source.title = plain_title(format, title_after_day(record.notice));
  clinical::RecordHeading heading = record_heading(format, source, entries);
  row.heading = std::move(heading.title);
  if (reads_all) row.contents = std::move(heading.contents);
  const std::string instant = record_instant(row.title, row.date, seconds_at(row.written), entries);
  if (!instant.empty()) row.instant.emplace(instant);
  if (search.is_match()) return;
  search.add_time(instant);
  search.add_heading(clinical::joined(
      {row.date, row.title, row.heading, wallet.display_name(record.name().hospital), wallet.display_name(record.notice.terms.doctor)},
      " "));
  for (const clinical::Entry& entry : entries) search.add_entry(format, entry);
  if (text.empty() && !record.erased) search.skip();
  if (!text.empty() && !resources.is_fhir()) search.add_file(row.media_type, text);
  row.excerpts = search.excerpts();
}

PatientRecordRow record_row(const roles::WriteSet& step, const pat::HeldRecord& record, const Corrections& corrections,
                            roles::RecordState state, bool is_excluded) {
  const roles::RecordNotice& notice = record.notice;
  const auto correction = corrections.find(record.htxm());
  const auto employer = outside_employer(step, notice.terms);
  return {.place = to_string(notice.place),
          .hospital = short_name(record.name().hospital),
          .htxm = to_hex(record.htxm()),
          .title = notice.title.value,
          .date = day_of(notice),
          .heading = {},
          .kind = kind_of(step, record),
          .media_type = notice.media_type.value,
          .size = notice.size,
          .doctor = short_name(notice.terms.doctor),
          .origin = roles::origin_of(notice.terms.doctor),
          .written = notice.terms.written,
          .state = state_name(record),
          .height = record.on_med ? std::optional(record.on_med->height.value()) : std::nullopt,
          .replaced_by = correction == corrections.end() ? std::nullopt : std::optional(correction->second.by),
          .withdrawn = correction != corrections.end() && correction->second.withdraws,
          .status = pat::status_in_wallet(step, record, state),
          .excluded = is_excluded,
          .indexed = pat::is_found_by_entry(step, record),
          .doctor_of = employer ? Omittable<std::string>(short_name(*employer)) : Omittable<std::string>()};
}

// The title is the doctor's text: it comes last.
std::vector<std::string> row_of(const Wallet& wallet, const pat::HeldRecord& record, const Corrections& corrections, Time now) {
  const Language language = wallet.language();
  const std::string correction = correction_in_words(language, corrections, record.htxm());
  const Identity& signer = record.notice.terms.doctor;
  const auto employer = outside_employer(wallet.step(), record.notice.terms);
  const std::string author = employer ? say(language, "{0} of {1}"_t, {short_name(signer), short_name(*employer)}) : short_name(signer);
  return {day_of(record.notice), to_string(record.name()), author_in_words(language, roles::origin_of(signer), author),
          correction.empty() ? state_in_words(language, record, now) : correction, title_after_day(record.notice)};
}

// Asks MED where the records stand that are not confirmed yet.
Result<void> look_on_med(Wallet& wallet, const RecordsInput& input, std::vector<Message>& troubles) {
  const auto looked = input.is_offline ? Result<void>{} : look_at_records(wallet);
  if (input.verify) {
    TRY_VOID(looked);
    return look_at_calls(wallet);
  }
  if (!looked) troubles.push_back(Message("the status of your records on the chain could not be looked up: {0}"_t, {looked.error()}));
  return {};
}

void say_records(const Wallet& wallet, const std::vector<pat::HeldRecord>& shown, const Corrections& corrections,
                 Reported<PatientRecordsOutput>& report, bool describes) {
  std::map<std::string, const PatientRecordRow*> listed;
  for (const PatientRecordRow& row : report.output.records) listed[row.htxm] = &row;
  std::vector<std::vector<std::string>> rows;
  for (const pat::HeldRecord& record : shown) {
    const auto found = listed.find(to_hex(record.htxm()));
    if (found == listed.end()) continue;
    const PatientRecordRow& row = *found->second;
    rows.push_back(row_of(wallet, record, corrections, wall_clock()));
    if (row.status.text() == "unknown" && !record.erased) rows.back().at(3) = wallet.say("lost by the hospital"_t);
    if (describes) rows.back().back() = one_line(clinical::Formatter(wallet.language()).clauses({row.heading, row.contents}));
    for (const std::string& excerpt : row.excerpts) rows.push_back({"", "", "", "", "  " + excerpt});
  }
  report.say_in_columns(rows);
  if (rows.empty())
    report.say(wallet.say(shown.empty() ? "you have no records yet: add a hospital, and they will arrive when you sync"_t : "nothing"_t));
  if (report.output.not_searched > 0)
    report.say(wallet.say("Records that could not be fully searched, such as PDFs and pictures: {0}."_t,
                          {std::to_string(report.output.not_searched)}));
}

PatientRecordsOutput matching_records(const Wallet& wallet, const std::vector<pat::HeldRecord>& all, const RecordsInput& input,
                                      const Corrections& corrections, const LongRecords& long_records,
                                      const clinical::RecordSearch& query) {
  const roles::WriteSet step = wallet.step();
  const roles::Revisions revisions = pat::revisions_of(step);
  const std::set<TransactionHash> excluded = pat::hidden_by_patient(step), hidden = pat::excluded_records(step);
  const std::set<std::string> only(input.only.begin(), input.only.end());
  PatientRecordsOutput found;
  for (const pat::HeldRecord& record : all) {
    if (found.records.size() == input.newest) break;
    if (!only.empty() && !only.contains(to_string(record.name()))) continue;
    const roles::RecordState state = pat::state_of(step, revisions, record);
    const bool is_new = !has_ended(state) && pat::is_new_record(step, record, wall_clock());
    if (input.is_new && !is_new) continue;
    PatientRecordRow row = record_row(step, record, corrections, state, excluded.contains(record.htxm()));
    row.hidden_as_repeat = !row.excluded && hidden.contains(record.htxm());
    row.is_new = is_new;
    clinical::RecordSearch search = query;
    describe_row(wallet, record, long_records, input.reads_all(), row, search);
    if (search.is_match()) {
      found.records.push_back(std::move(row));
    } else if (search.has_skipped()) {
      ++found.not_searched;
    }
  }
  return found;
}

Result<Reported<PatientRecordsOutput>> records(Wallet& wallet, const RecordsInput& input) {
  if (input.search.size() > 256) return failure("{0} can have at most {1} bytes"_t, {"--search", "256"});
  Freshness freshness = look_first(wallet, input.is_offline);
  TRY_VOID(look_on_med(wallet, input, freshness.troubles));
  const LongRecords long_records = input.reads_all() && !input.is_offline ? fetch_long_records(wallet, freshness.troubles) : LongRecords();
  std::vector<pat::HeldRecord> all = pat::records_of(wallet.step());
  if (input.newest) put_newest_first(all);
  const Corrections corrections = corrections_of(wallet.step());
  clinical::RecordSearch query(input.search, input.utc_offset);
  Reported report(matching_records(wallet, all, input, corrections, long_records, query));
  if (report.output.records.empty() && !input.search.empty()) {
    query.forgive_typing();
    report.output = matching_records(wallet, all, input, corrections, long_records, query);
    report.output.is_approximate = !report.output.records.empty();
    if (report.output.is_approximate) report.say(wallet.say("No exact match. These records have a word with a similar spelling."_t));
  }
  // People read a whole list to its end, so the newest comes last.
  if (!input.newest) {
    put_newest_first(all);
    std::ranges::reverse(all);
  }
  for (const std::string& notice : release_notices(wallet)) report.say(notice);
  say_records(wallet, all, corrections, report, input.describe);
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

}  // namespace

void add_records(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "records", "List your records, with date, hospital, title and status on the chain"_t,
                            "patient records --dir pat-a", records));
}

}  // namespace caduceus
