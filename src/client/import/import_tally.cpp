#include "client/import/import_tally.h"

#include <mutex>

#include "client/hospital/session/patient_numbers.h"
#include "core/base/shown_text.h"

namespace caduceus::importing {
namespace {

struct SkipWords {
  const char* name = "";
  Wording phrase;
};
constexpr std::array<SkipWords, 8> skip_words{{{"not_member", "Skipped, about people who have not joined: {0}"_t},
                                               {"unresolved", "Skipped, it is not known whether the patient has joined: {0}"_t},
                                               {"unused", "Skipped, not needed by any imported record: {0}"_t},
                                               {"outdated", "Skipped, not newer than the hospital's version: {0}"_t},
                                               {"no_patient", "Skipped, the patient cannot be identified: {0}"_t},
                                               {"conflict", "Skipped, the patient's details conflict: {0}"_t},
                                               {"unreadable", "Skipped, unreadable: {0}"_t},
                                               {"refused", "Skipped, refused: {0}"_t}}};

void list_remarks(Report& report, std::string heading, const ImportRemarks& remarks) {
  report.say(std::move(heading));
  for (const ImportRemark& one : remarks.examples) {
    report.say(std::string("  ").append(one.where).append(one.why.empty() ? "" : ": ").append(one.why));
  }
}

}  // namespace

void Tally::note(std::string_view kind, ImportRemarks& remarks, const ImportRemark& remark, std::uint64_t count) {
  constexpr std::size_t most_examples = 10, longest = 1000;
  remarks.count += count;
  if (remark.where.empty()) return;
  const ImportRemark shown{shown_text(remark.where, longest), shown_text(remark.why, longest)};
  if (remarks.examples.size() < most_examples) remarks.examples.push_back(shown);
  if (details_) details_(json_line({{"reason", kind}, {"where", shown.where}, {"why", shown.why}, {"count", count}}));
}

void Tally::skip(Skip reason, const ImportRemark& remark, std::uint64_t count) {
  const char* const name = skip_words.at(static_cast<std::size_t>(reason)).name;
  if (count > 0) note(name, totals.skipped[name], reason == Skip::not_member ? ImportRemark() : remark, count);
}

void Tally::skip(roles::NumberVerdict verdict, const clinical::Person& person, const std::string& where, std::uint64_t count) {
  if (verdict == roles::NumberVerdict::not_member) return skip(Skip::not_member, ImportRemark(), count);
  const ImportRemark remark{where, where.empty() ? "" : explain_verdict(verdict, person, language_)};
  skip(is_conflict(verdict) ? Skip::conflict : Skip::no_patient, remark, count);
}

bool Tally::has_skipped(Skip reason) const { return totals.skipped.contains(skip_words.at(static_cast<std::size_t>(reason)).name); }

void Tally::warn(const std::string& where, const Failure& why) { note("warning", totals.warnings, {where, in_words(language_, why)}, 1); }

void Tally::count(const IntakeOutcome& outcome, const std::string& where) {
  using enum IntakeOutcome::Status;
  switch (outcome.status) {
    case written:
      ++totals.written;
      if (!outcome.code.empty()) note("warning", totals.warnings, {where, outcome.why}, 1);
      return;
    case repeat: ++totals.repeated; return;
    case outdated: return skip(Skip::outdated, {where, outcome.why});
    case not_member:
      if (!outcome.code.empty() && outcome.code != "not_member") note("warning", totals.warnings, {where, outcome.why}, 1);
      return skip(Skip::not_member, ImportRemark());
    case unresolved: return skip(Skip::unresolved, {where, outcome.why});
    case refused: return skip(Skip::refused, {where, outcome.why});
    case try_again: CHECK(false);
  }
}

void Tally::tell(Wording phrase, std::initializer_list<std::string> with) {
  static std::mutex terminal;
  const std::scoped_lock lock(terminal);
  const auto now = std::chrono::steady_clock::now();
  if (!progress_ || (phrase == last_phrase_ && now < last_told_ + std::chrono::seconds(1))) return;
  last_phrase_ = phrase;
  last_told_ = now;
  progress_(say(language_, phrase, with));
}

Reported<FolderImportOutput> Tally::report() const {
  using std::to_string;
  Reported report(totals);
  report.say(say(language_, "Files: {0}; patients who have joined: {1}; new records: {2}"_t,
                 {to_string(totals.files), to_string(totals.patients), to_string(totals.records)}));
  report.say(say(language_, "Items imported: {0}; already there: {1}"_t, {to_string(totals.written), to_string(totals.repeated)}));
  std::uint64_t open = 0;
  for (std::size_t i = 0; i < skip_words.size(); ++i) {
    const auto found = totals.skipped.find(skip_words[i].name);
    if (found == totals.skipped.end()) continue;
    list_remarks(report, say(language_, skip_words[i].phrase, {to_string(found->second.count)}), found->second);
    if (static_cast<Skip>(i) >= Skip::no_patient) open += found->second.count;
  }
  if (totals.warnings.count > 0) {
    list_remarks(report, say(language_, "Warnings: {0}"_t, {to_string(totals.warnings.count)}), totals.warnings);
  }
  if (totals.care_settled)
    report.say(say(language_, "Patients whose missing records have now arrived: {0}"_t, {to_string(*totals.care_settled)}));
  if (totals.care_unsettled) {
    report.say(say(language_, "Patients who stay on the list of caduceus hospital missing-care, because skipped items may be theirs: {0}"_t,
                   {to_string(*totals.care_unsettled)}));
  }
  if (open > 0)
    report.missing =
        Message("items that need attention: {0}. Fix them and run the import again; --report lists them all"_t, {to_string(open)});
  return report;
}

}  // namespace caduceus::importing
