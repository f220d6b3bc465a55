// caduceus doctor emergency: a patient who cannot consent (docs/protocol.md §7). All of it lies on SUP before anything
// is shown, and the patient sees it when she wakes.
#include "client/doctor/chart/doctor_chart.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/delivery/hospital_renewals.h"
#include "client/doctor/emergency/doctor_backing.h"
#include "client/doctor/emergency/emergency_case.h"
#include "client/doctor/emergency/emergency_handover.h"
#include "client/doctor/emergency/index_reader.h"
#include "client/doctor/emergency/prepared_unlock.h"
#include "client/doctor/emergency/reason_input.h"
#include "client/doctor/import/emr_import.h"
#include "client/doctor/records/case_lists.h"
#include "client/doctor/records/case_upkeep.h"
#include "client/doctor/records/fetched_records.h"
#include "client/operation/chart_report.h"
#include "client/operation/operation.h"
#include "client/scan/touch_operation.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/topics.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/grant_messages.h"

namespace caduceus {
namespace {

struct CaseHospitalRow {
  std::string hospital;
  ListStateName state;
  std::optional<Time> as_of;
  std::string text;
  CADUCEUS_KEYS(CaseHospitalRow, hospital, state, as_of, text);
};
struct CaseEndedRow {
  std::string hospital;
  std::string place;
  RecordStatusName status;
  CADUCEUS_KEYS(CaseEndedRow, hospital, place, status);
};
struct CaseEntryRow {
  std::string hospital;
  std::string place;
  std::string htxm;
  std::string title;
  std::string date;
  std::vector<std::string> keywords;
  bool for_summary = false;
  bool is_newer = false;  // it was written after the patient's index was last updated
  CADUCEUS_KEYS(CaseEntryRow, hospital, place, htxm, title, date, keywords, for_summary, is_newer);
};
struct CaseLists {
  std::string case_;
  std::vector<CaseEntryRow> entries;
  std::vector<CaseEndedRow> ended;
  std::vector<CaseHospitalRow> hospitals;
  std::uint64_t unlisted = 0;  // the records of pages that have not been loaded
  CADUCEUS_KEYS(CaseLists, case_, entries, ended, hospitals, unlisted);
};
struct ScanComparison {
  std::vector<std::string> holders;
  std::uint64_t sent = 0;
  std::uint64_t received = 0;
  std::uint64_t ms = 0;
  CADUCEUS_KEYS(ScanComparison, holders, sent, received, ms);
};
struct OpenedCase {
  Flattened<CaseLists> lists;
  std::string htxu;
  Omittable<ScanComparison> comparison{};
  CADUCEUS_KEYS(OpenedCase, lists, htxu, comparison);
};
struct CaseRow {
  Flattened<CaseLists> lists;
  std::string patient;
  std::optional<std::string> patient_name;
  std::uint64_t reason = 0;
  Time opened;
  Time until;
  CaseStateName state;
  CADUCEUS_KEYS(CaseRow, lists, patient, patient_name, reason, opened, until, state);
};
struct CaseRows {
  std::vector<CaseRow> cases;
  CADUCEUS_KEYS(CaseRows, cases);
};
struct CaseReading {
  Flattened<ReceivedRows> received;
  std::vector<CaseHospitalRow> hospitals;
  std::vector<std::string> htxu;
  Omittable<DoctorSummary> summary{};  // not with --page
  Flattened<PageProgress> progress{};
  CADUCEUS_KEYS(CaseReading, received, hospitals, htxu, summary, progress);
};

struct OpenInput {
  PresentedInput presented;
  ReasonInput reason;
  TypedPin pin;
  PageInput page;

  void declare(const Command& command) {
    presented.declare(command);
    reason.declare(command);
    pin.declare(command);
    page.declare(command);
  }
};
struct ReadInput {
  std::string of_case;
  std::vector<std::string> records;
  std::vector<std::string> keywords;
  bool all = false;
  std::filesystem::path out;
  TypedPin pin;
  PageInput page;

  void declare(const Command& command) {
    command.add_option("--case", of_case, "The id from caduceus doctor emergency open, or its prefix"_t).required();
    const auto which = command.add_option("--records", records, "The records to fetch, such as h2:1.1,h3:2.4"_t);
    const auto words =
        command.add_option("--keyword", keywords, "Fetch all records with a keyword that contains this text"_t).excludes(which);
    const auto every = command.add_flag("--all", all, "Fetch all records in the index"_t).excludes(which).excludes(words);
    page.declare(command).excludes(which).excludes(words).excludes(every);
    command.add_option("--out", out, "The directory in which to save the records"_t).required().makes_file();
    pin.declare(command);
  }
};

// Returns the day with which a title begins; empty when there is none.
std::string day_in(const std::string& title) {
  const std::string first = title.substr(0, title.find(' '));
  return is_date(first) ? first : "";
}

std::vector<CaseHospitalRow> hospitals_of(const DoctorSession& session, const roles::EmergencyCase& opened) {
  std::vector<CaseHospitalRow> all;
  for (const HospitalStanding& one : standings_of(session.step(), opened, session.language(), &session)) {
    all.push_back({one.hospital, one.state, one.as_of == Time(0) ? std::nullopt : std::optional(one.as_of), one.text});
  }
  return all;
}

// Names a record that only the index knows of by its topics.
std::string title_or_topics(const DoctorSession& session, const CaseEntry& one) {
  if (std::string title = one.title(); !title.empty()) return title;
  const clinical::Formatter format(session.language());
  clinical::Texts keys, names;
  for (const auto& keyword : one.entry.keywords.items) keys.push_back(keyword.value);
  for (const clinical::Topic topic : clinical::topics_in(clinical::topics_named(keys))) names.push_back(topic_name(format, topic));
  return names.empty() ? session.say("A record without a title"_t) : session.say("A record without a title ({0})"_t, {format.list(names)});
}

CaseLists lists_of(const DoctorSession& session, const roles::EmergencyCase& opened, std::span<const CaseEntry> entries) {
  CaseLists lists{to_hex(opened.htxu()), {}, {}, hospitals_of(session, opened)};
  for (const roles::agent::Right& right : roles::agent::rights_of_case(session.step(), opened)) lists.unlisted += right.listing.coming();
  for (const CaseEntry& one : entries) {
    const IndexEntry& entry = one.entry;
    // The title of a record that was corrected or withdrawn may be another patient's, and stays out.
    if (one.has_ended()) {
      lists.ended.push_back({entry.hospital.name.value, to_text(entry.place), one.status});
      continue;
    }
    std::vector<std::string> keywords;
    for (const auto& keyword : entry.keywords.items) keywords.push_back(keyword.value);
    const std::string title = title_or_topics(session, one);
    lists.entries.push_back({entry.hospital.name.value, to_text(entry.place), to_hex(entry.htxm), title, day_in(title), std::move(keywords),
                             one.is_for_summary(), one.is_newer});
  }
  return lists;
}

// Returns what to do if a change of the patient's card or fingerprints has ended the emergency.
std::optional<std::string> advice_after_end(const DoctorSession& session, std::span<const HospitalStanding> standings) {
  const auto has_ended = [](const HospitalStanding& one) { return one.finding.reason == clinical::SourceReason::emergency_ended; };
  if (std::ranges::none_of(standings, has_ended)) return std::nullopt;
  return clinical::Formatter(session.language()).say(clinical::advice_for(clinical::SourceAction::unlock_again));
}

void say_entries(const DoctorSession& session, const roles::EmergencyCase& opened, const CaseLists& lists, Report& report) {
  const std::vector<HospitalStanding> standings = standings_of(session.step(), opened, session.language());
  for (const HospitalStanding& one : standings) report.say(one.text);
  if (const auto advice = advice_after_end(session, standings)) report.say(*advice);
  if (lists.unlisted > 0)
    report.say(session.say("Records not loaded yet, and not in this chart: {0}."_t, {std::to_string(lists.unlisted)}));
  if (!lists.ended.empty())
    report.say(session.say("Records left out because they were corrected or withdrawn: {0}."_t, {std::to_string(lists.ended.size())}));
  for (const CaseEntryRow& entry : lists.entries) {
    std::string others;
    const bool has_title = !entry.keywords.empty() && entry.keywords.front() == entry.title;
    for (std::size_t i = 1; has_title && i < entry.keywords.size(); ++i)
      others += (others.empty() ? "" : "; ") + one_line(entry.keywords[i]);
    report.say("  " + entry.hospital + ":" + entry.place + "  " + one_line(entry.title) +
               (entry.is_newer ? "  (" + session.say("newer than the index"_t) + ")" : ""));
    if (!others.empty()) report.say("      " + others);
  }
}

Reported<OpenedCase> case_report(const DoctorSession& session, const roles::EmergencyCase& opened, std::vector<Message> troubles) {
  const std::string id = to_hex(opened.htxu());
  Reported report(OpenedCase{lists_of(session, opened, case_entries(session, opened)), id});
  report.troubles = std::move(troubles);
  report.say(session.say("emergency access {0}"_t, {id}));
  say_entries(session, opened, report.output.lists, report);
  if (!report.output.lists.entries.empty())
    report.say(session.say("To read all of it: doctor emergency read --case {0} --all --out FOLDER"_t, {id.substr(0, 8)}));
  return report;
}

// Asks the hospitals for their lists, and reports the case with them.
Result<Reported<OpenedCase>> listed_case(DoctorSession& session, roles::EmergencyCase& opened, const ListingOptions& options) {
  TRY(std::vector<Message> troubles, list_case(session, opened, options));
  return case_report(session, opened, std::move(troubles));
}

ScanComparison comparison_of(const MatchingReport& matching) {
  ScanComparison made{{}, matching.sent, matching.received, static_cast<std::uint64_t>(matching.took.count())};
  for (const Identity& holder : matching.quorum) made.holders.push_back(holder.name.value);
  return made;
}

Result<Reported<OpenedCase>> open_index(DoctorSession& session, const OpenInput& input) {
  TRY(const std::uint16_t reason, input.reason.read());
  TRY(Presented shown, input.presented.read(session));
  const auto has_expired = [&] { return session.self().licence.licence.expires <= session.now(); };
  if (has_expired()) static_cast<void>(take_renewals(session));
  if (has_expired()) return failure("the licence"_t, Reject::licence_expired);
  TRY(const PinOptions pin, input.pin.confirming(session));
  HospitalWatch watch(session.chains());
  MatchingReport matching;
  TRY(const roles::EmergencyCase opened,
      open_case(session, {shown.patient, shown.scan, reason, pin, watch, input.page.extent(), shown.guess ? &*shown.guess : nullptr},
                matching));
  keep_pin_key(session, opened.htxu(), pin);
  auto report = case_report(session, opened, matching.unlisted);
  if (!matching.quorum.empty()) report.output.comparison = comparison_of(matching);
  report.troubles.insert(report.troubles.begin(), matching.lies.begin(), matching.lies.end());
  return report;
}

Result<Reported<OpenedCase>> accept_case(DoctorSession& session, const AcceptHandoverInput& input) {
  HospitalWatch watch(session.chains());
  TRY(roles::EmergencyCase opened, accept_handover(session, input, watch));
  return listed_case(session, opened,
                     {.unreachable = watch.unreachable(opened.committed.value()), .watch = &watch, .extent = input.page.extent()});
}

struct RefreshInput {
  std::string of_case;
  PageInput page;

  void declare(const Command& command) {
    command.add_option("--case", of_case, "The id from caduceus doctor emergency open, or its prefix"_t).required();
    page.declare(command);
  }
};
Result<Reported<OpenedCase>> refresh_case(DoctorSession& session, const RefreshInput& input) {
  TRY(roles::EmergencyCase opened, case_named(session, input.of_case));
  TRY_VOID(check_may_read(session));
  TRY_VOID(find_added_hospitals(session, opened));
  opened = session.step().get(roles::doctor_cases, opened.htxu()).value();
  HospitalWatch none(session.chains(), {});
  return listed_case(session, opened, {.watch = &none, .extent = input.page.extent()});
}

struct CaseListInput : OfflineInput {
  std::string of_case;
  bool is_brief = false;
  bool is_unread = false;

  void declare(const Command& command) {
    command.add_option("--case", of_case, "Only the emergency access with this id"_t);
    command.add_flag("--brief", is_brief, "Leave out the lists of records"_t);
    command.add_flag("--unread", is_unread, "List only the records that have not been fetched"_t);
    OfflineInput::declare(command);
  }
};

Result<Reported<CaseRows>> cases(DoctorSession& session, const CaseListInput& input) {
  const roles::WriteSet view = session.step();
  Reported<CaseRows> report;
  const auto may_read = check_may_read(session);
  if (!may_read) report.troubles.push_back(may_read.error());
  for (const roles::EmergencyCase& one : may_read ? roles::open_cases(session.step()) : std::vector<roles::EmergencyCase>()) {
    const auto name = shown_name(view, one.patient);
    const Time opened = one.terms.ts3, until = one.until();
    const std::string id = to_hex(one.htxu());
    if (!id.starts_with(trimmed_id(input.of_case))) continue;
    std::vector<CaseEntry> entries = input.is_brief ? std::vector<CaseEntry>() : case_entries(session, one);
    if (input.is_unread) std::erase_if(entries, [](const CaseEntry& entry) { return entry.is_here; });
    const CaseStateName state = state_of_case(view, one);
    report.output.cases.push_back({lists_of(session, one, entries), to_string(one.patient), name, one.terms.reason, opened, until, state});
    const std::string whose = name ? one_line(*name) + " (" + to_string(one.patient) + ")" : to_string(one.patient);
    const Wording heading = state == CaseStateName("open") ? "emergency access {0}: {1}, opened {2}, can be read until {3}"_t
                                                           : "emergency access {0}: {1}, opened {2}, has ended early"_t;
    report.say(session.say(heading, {id.substr(0, 8), whose, to_text(opened), to_text(until)}));
    say_entries(session, one, report.output.cases.back().lists, report);
  }
  if (report.output.cases.empty()) report.say(session.say("nothing"_t));
  return report;
}

// Adds the places of "h2:1.1,H3:2.4", with white space anywhere.
Result<void> add_named(DoctorSession& session, const std::string& text, PlacesByHospital& wanted) {
  for (std::string_view rest = text; !rest.empty();) {
    const std::string one(rest.substr(0, rest.find(',')));
    rest.remove_prefix(std::min(rest.size(), one.size() + 1));
    if (one.empty()) continue;  // a comma at the end
    const std::size_t colon = one.rfind(':');
    if (colon == std::string::npos) return failure("\"{0}\" does not say which hospital: write h2:1.2"_t, {one});
    TRY(const Identity hospital, session.hospital_named(one.substr(0, colon)));
    TRY(const std::vector<RecordPlace> places, parse_places(one.substr(colon + 1)));
    wanted[hospital].insert(wanted[hospital].end(), places.begin(), places.end());
  }
  return {};
}

bool has(std::string_view text, std::string_view part) {
  const auto same = [](char a, char b) {
    return std::tolower(static_cast<unsigned char>(a)) == std::tolower(static_cast<unsigned char>(b));
  };
  return !std::ranges::search(text, part, same).empty();
}

// An empty result must not pass for "no such record" while a list is missing.
tl::unexpected<Failure> nothing_found(const DoctorSession& session, const roles::EmergencyCase& opened, const std::string& finding) {
  std::string gaps;
  const std::vector<HospitalStanding> standings = standings_of(session.step(), opened, session.language());
  for (const HospitalStanding& one : standings) {
    if (one.finding.reason != clinical::SourceReason::none) gaps += one.text + " ";
  }
  if (const auto advice = advice_after_end(session, standings)) return failure(gaps + *advice);
  if (const auto unlisted = lists_of(session, opened, {}).unlisted)
    gaps += session.say("Records not loaded yet, and not in this chart: {0}."_t, {std::to_string(unlisted)}) + " ";
  if (gaps.empty()) return failure(finding);
  const std::string id = to_hex(opened.htxu()).substr(0, 8);
  return failure("{0}. Records may be missing. {1}To ask the hospitals again: doctor emergency refresh --case {2}"_t, {finding, gaps, id});
}

Result<PlacesByHospital> choose(DoctorSession& session, const ReadInput& input, const roles::EmergencyCase& opened) {
  PlacesByHospital wanted;
  for (const std::string& text : input.records) TRY_VOID(add_named(session, trimmed_id(text) + ",", wanted));
  for (auto& [hospital, places] : wanted) {
    std::ranges::sort(places);
    places.erase(std::ranges::unique(places).begin(), places.end());
  }
  if (!wanted.empty()) return wanted;
  for (const CaseEntry& known : case_entries(session, opened)) {
    const IndexEntry& entry = known.entry;
    const bool is_meant =
        input.all || std::ranges::any_of(input.keywords, [&](const std::string& word) {
          return !word.empty() && std::ranges::any_of(entry.keywords.items, [&](const auto& one) { return has(one.value, word); });
        });
    if (is_meant && !known.has_ended()) wanted[entry.hospital].push_back(entry.place);
  }
  if (!wanted.empty()) return wanted;
  std::string words;
  for (const std::string& word : input.keywords) words += (words.empty() ? "" : ", ") + word;
  if (!input.all && words.empty()) return failure("which records? --all, --keyword, or --records h2:1.1"_t);
  return nothing_found(
      session, opened,
      input.all ? session.say("the index has no entries"_t)
                : session.say(
                      "no entry has the keyword {0}. Only titles and keywords were searched, so a record may still mention it: use --all"_t,
                      {words}));
}

Result<Reported<CaseReading>> read_records(DoctorSession& session, const ReadInput& input) {
  TRY(roles::EmergencyCase opened, case_named(session, input.of_case));
  if (!input.page.is_set) TRY_VOID(read_rest_of_index(session, opened.htxu()));
  const bool is_loading =
      std::ranges::any_of(roles::agent::rights_of_case(session.step(), opened), [](const auto& one) { return one.listing.waiting > 0; });
  const auto may_have_returned = [&] { return std::ranges::any_of(case_entries(session, opened), &CaseEntry::was_missed); };
  // A hospital gives marks only under a hand-over that it remembers, and a restore may have lost that.
  if (opened.origin.value || (!input.page.is_set && (is_loading || may_have_returned()))) {
    TRY_VOID(list_case(session, opened, {.extent = input.page.extent()}));
  } else if (!input.page.is_set) {
    TRY_VOID(refresh_case_excerpts(session, opened));
  }
  TRY(const PlacesByHospital wanted, input.page.is_set ? Result<PlacesByHospital>() : choose(session, input, opened));
  TRY(const PinOptions pin, input.pin.confirming(session));
  recall_pin_key(session, opened.htxu(), pin);
  PageProgress progress;
  TRY(const Reading reading,
      input.page.is_set ? read_case_page(session, opened, input.out, pin, progress) : read_case(session, opened, wanted, input.out, pin));
  keep_pin_key(session, opened.htxu(), pin);
  Reported report(CaseReading{received_rows(session, reading.records, reading.missing), hospitals_of(session, opened), {}, {}, {progress}});
  for (const TransactionHash& htxu : reading.htxus) report.output.htxu.push_back(to_hex(htxu));
  if (!input.page.is_set) report.output.summary = add_chart(session, *chart_of(session, opened.patient, opened.htxu()), report);
  progress.say(session, report);
  report.say("");
  if (!progress.has_more) add_records(session, reading.records, report);
  report.missing = what_is_missing(reading.missing);
  return report;
}

// Ties an emergency access to a case in the hospital's own systems, for its review.
struct CaseNumberInput {
  std::string of_case, number;

  void declare(const Command& command) {
    command.add_option("--case", of_case, "The id from caduceus doctor emergency open, or its prefix"_t).required();
    command.add_option("--number", number, "Your hospital's case number; without it, the current one is shown"_t);
  }
};

struct LocalCaseNumber {
  std::string number;
  CADUCEUS_KEYS(LocalCaseNumber, number);
};

Result<Reported<LocalCaseNumber>> give_case_number(DoctorSession& session, const CaseNumberInput& input) {
  if (input.number.size() > roles::longest_case_number) {
    return failure("{0} takes {1} to {2} bytes, not {3}"_t,
                   {"--number", "1", std::to_string(roles::longest_case_number), std::to_string(input.number.size())});
  }
  TRY(const roles::EmergencyCase opened, case_named(session, input.of_case));
  TRY(const auto kept, session.hospitals().ask(session.self().hospital(), roles::SetCaseNumber{opened.htxu(), {input.number}}));
  Reported report(LocalCaseNumber{one_line(kept.value)});
  report.say(session.say("case number"_t), report.output.number);
  return report;
}

}  // namespace

void add_emergencies(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "emergency open",
                            "Unlock a patient's emergency index with their emergency card or fingerprint"_t,
                            "doctor emergency open --dir dr-lee --patient card --scan touches --reason unconscious", open_index));
  table.push_back(operation(Effect::reads, "emergency cases", "List your open emergency accesses and their records"_t,
                            "doctor emergency cases --dir dr-lee", cases));
  table.push_back(operation(Effect::writes, "emergency refresh", "Ask the patient's hospitals again for records that the index lacks"_t,
                            "doctor emergency refresh --dir dr-lee --access 3f…", refresh_case));
  table.push_back(operation(Effect::writes, "emergency read", "Fetch records from an unlocked index, and show a summary and the files"_t,
                            "doctor emergency read --dir dr-lee --access 3f… --all --out fetched", read_records));
  add_handovers(table);
  table.push_back(operation(Effect::writes, "emergency case-number",
                            "Give an emergency access a local case number, which your privacy officer sees"_t,
                            "doctor emergency case-number --dir dr-lee --access 3f… --number ED-2291", give_case_number));
  table.push_back(operation(Effect::writes, "emergency accept", "Accept an emergency access that a colleague has handed to you"_t,
                            "doctor emergency accept --dir dr-kim --handover 7c…", accept_case));
  table.push_back(touch_operation<DoctorSession>("doctor finger touch --dir dr-lee --picture touch.png"));
}

}  // namespace caduceus
