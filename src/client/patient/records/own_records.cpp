#include "client/patient/records/own_records.h"

#include <algorithm>

#include "client/patient/session/wallet.h"
#include "core/base/shown_text.h"
#include "core/base/sort_by.h"
#include "core/roles/emergency/index_entries.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/records/desk_notice.h"
#include "host/fhir/visits.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

}  // namespace

std::string day_of(const roles::RecordNotice& notice) {
  return roles::date_and_title(notice.title.value, notice.terms.written).substr(0, 10);
}

std::string title_after_day(const roles::RecordNotice& notice) {
  std::string title = one_line(notice.title.value);
  const std::string day = day_of(notice) + " ";
  return title.starts_with(day) ? title.substr(day.size()) : title;
}

void put_newest_first(std::vector<pat::HeldRecord>& records) {
  std::vector<std::tuple<std::string, Time, std::size_t>> order;
  order.reserve(records.size());
  for (const pat::HeldRecord& record : records) order.emplace_back(day_of(record.notice), record.notice.terms.written, order.size());
  sort_by(order, {}, std::greater());
  std::vector<pat::HeldRecord> sorted;
  sorted.reserve(order.size());
  for (const auto& [day, written, i] : order) sorted.push_back(std::move(records[i]));
  records = std::move(sorted);
}

std::string kind_in(std::string_view text) {
  constexpr std::string_view before = R"("resourceType":")";
  constexpr std::size_t longest = 64;
  std::string first;
  bool has_visit = false;
  for (std::size_t at = text.find(before); at != std::string_view::npos; at = text.find(before, at)) {
    at += before.size();
    fhir::Resource found;
    found.type = text.substr(at, std::min(longest, text.find('"', at) - at));
    if (found.type == "Composition") return found.type;
    has_visit = has_visit || found.type == "Encounter";
    if (first.empty() && found.type != "Bundle" && !fhir::is_context(found)) first = found.type;
  }
  return has_visit ? "Encounter" : first;
}

OwnRecordState state_name(const pat::HeldRecord& record) {
  if (record.erased) return "erased";
  if (!record.on_med) return "not on chain";
  if (record.on_med->is_final) return "anchored";
  return "in a block";
}

std::string state_in_words(Language language, const pat::HeldRecord& record, Time now) {
  constexpr std::uint64_t long_ago = 600'000;  // ms: a record is on the chain after some seconds
  if (record.erased) return say(language, "erased"_t);
  if (roles::is_desk_notice(record.notice.terms.doctor)) return {};  // MED never has it
  if (record.on_med) return say(language, record.on_med->is_final ? "confirmed on the chain"_t : "on the chain, confirmed soon"_t);
  if (record.notice.terms.written + long_ago > now) return say(language, "on its way to the chain, which can take a few minutes"_t);
  return say(language, "not on the chain: ask {0} why"_t, {short_name(record.notice.terms.hospital)});
}

Corrections corrections_of(const roles::WriteSet& step) {
  Corrections all;
  step.for_each_under(pat::record_notes, {}, [&](const TransactionHash& later, const roles::RecordNote& note) {
    if (!note.replaces || *note.replaces == later) return;
    const auto by = step.get(pat::records_by_hash, later);
    const auto earlier = step.get(pat::records_by_hash, *note.replaces);
    if (by && earlier && by->hospital == earlier->hospital) all[*note.replaces] = {to_string(*by), note.withdraws};
  });
  step.for_each_under(pat::record_losses, {}, [&](const pat::RecordName& name, const pat::RecordLoss& loss) {
    const auto record = step.get(pat::held_records, name);
    if (record && loss.resent_as) all.insert({record->htxm(), {to_string(pat::RecordName{name.hospital, *loss.resent_as}), false}});
  });
  return all;
}

std::string correction_in_words(Language language, const Corrections& all, const TransactionHash& htxm) {
  const auto found = all.find(htxm);
  if (found == all.end()) return "";
  return found->second.withdraws ? say(language, "withdrawn by the doctor or hospital"_t)
                                 : say(language, "replaced by {0}"_t, {found->second.by});
}

}  // namespace caduceus
