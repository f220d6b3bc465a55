// caduceus patient records: what her hospitals keep of her, and where it stands on MED.
#include <nlohmann/json.hpp>

#include "client/patient/patient_operations.h"
#include "client/patient/patient_sync.h"
#include "client/patient/record_words.h"
#include "client/patient/wallet_on_med.h"
#include "core/roles/patient/patient_index.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;
using nlohmann::json;

struct RecordsInput : ListInput {
  bool verify = false;
  std::optional<std::uint64_t> newest;

  void declare(const Command& command) {
    const Option offline = ListInput::declare(command);
    command.add_flag("--verify", verify, "fail if MED cannot be asked where each of them stands").excludes(offline);
    command.add_option("--newest", newest, "at most so many, the newest first").positive();
  }
};

// Null of what is no FHIR, or too long to lie in the wallet.
json kind_of(const roles::WriteSet& step, const pat::HeldRecord& record) {
  if (!record.notice.media_type.value.starts_with("application/fhir+json")) return nullptr;
  const auto bytes = step.get(pat::record_bytes, record.htxm());
  const std::string kind = bytes ? kind_in(as_text(bytes->value)) : "";
  return kind.empty() ? json() : json(kind);
}

json to_json(const roles::WriteSet& step, const pat::HeldRecord& record, const Corrections& corrections) {
  const auto indexed = step.get(pat::indexed_records, record.htxm());
  const roles::RecordNotice& notice = record.notice;
  const auto correction = corrections.find(record.htxm());
  return {{"place", to_string(notice.place)},
          {"hospital", short_name(record.name().hospital)},
          {"htxm", to_hex(record.htxm())},
          {"title", notice.title.value},
          {"date", day_of(notice)},
          {"kind", kind_of(step, record)},
          {"media_type", notice.media_type.value},
          {"size", notice.size},
          {"doctor", short_name(notice.terms.doctor)},
          {"written", notice.terms.written.value()},
          {"state", state_name(record)},
          {"height", record.on_med ? json(record.on_med->height.value()) : json()},
          {"replaced_by", correction == corrections.end() ? json() : json(correction->second.by)},
          {"withdrawn", correction != corrections.end() && correction->second.withdraws},
          {"indexed", indexed && indexed->is_on_med}};
}

// The title is the doctor's text: it comes last.
std::vector<std::string> row_of(Language language, const pat::HeldRecord& record, const Corrections& corrections, Time now) {
  const std::string correction = correction_in_words(language, corrections, record.htxm());
  return {day_of(record.notice), to_string(record.name()), short_name(record.notice.terms.doctor),
          correction.empty() ? state_in_words(language, record, now) : correction, title_after_day(record.notice)};
}

// Asks MED where the records stand that are not confirmed yet.
Result<void> look_on_med(Wallet& wallet, const RecordsInput& input, std::vector<std::string>& troubles) {
  const auto looked = input.is_offline ? Result<void>{} : look_at_records(wallet);
  if (input.verify) {
    TRY_VOID(looked);
    return look_at_calls(wallet);
  }
  if (!looked) troubles.push_back(wallet.say(Phrase::chain_not_asked, {wallet.say(looked.error())}));
  return {};
}

Result<Report> records(Wallet& wallet, const RecordsInput& input) {
  Freshness freshness = look_first(wallet, input.is_offline);
  TRY_VOID(look_on_med(wallet, input, freshness.troubles));
  const roles::WriteSet step = wallet.step();
  std::vector<pat::HeldRecord> shown = pat::records_of(step);
  if (input.newest) {
    put_newest_first(shown);
    shown.resize(std::min<std::size_t>(shown.size(), *input.newest));
  }
  const Corrections corrections = corrections_of(step);
  json all = json::array();
  for (const pat::HeldRecord& record : shown) all.push_back(to_json(step, record, corrections));

  // People read a whole list to its end, where the newest stands.
  if (!input.newest) {
    put_newest_first(shown);
    std::ranges::reverse(shown);
  }
  std::vector<std::vector<std::string>> rows;
  for (const pat::HeldRecord& record : shown) rows.push_back(row_of(wallet.language(), record, corrections, wall_clock()));
  Report report{{"records", "", std::move(all)}};
  report.say_in_columns(rows);
  if (rows.empty()) report.say(wallet.say(Phrase::no_records_yet));
  add_freshness(wallet, freshness, report);
  return report;
}

}  // namespace

void add_records(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation("records", "your records: date, hospital, title, and whether they are on the chain",
                            "patient records --dir pat-a", records));
}

}  // namespace caduceus
