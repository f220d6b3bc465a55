#include "client/doctor/case_lists.h"

#include <set>

#include "core/roles/doctor/chart_basis.h"

namespace caduceus {
namespace {

bool is_named_as_file(const std::string& title) {
  constexpr std::size_t longest_ending = 5;
  const std::size_t dot = title.rfind('.');
  const bool has_ending = dot != std::string::npos && title.size() - dot > 2 && title.size() - dot <= longest_ending;
  return has_ending && std::ranges::all_of(title.substr(dot + 1), [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); });
}

}  // namespace

Result<std::vector<std::string>> list_case(DoctorSession& session, roles::EmergencyCase& opened, const ListingOptions& options) {
  const TransactionHash htxu = opened.htxu();
  std::vector<roles::agent::Right> rights = roles::agent::rights_of(session.step(), opened.patient);
  std::erase_if(rights, [&](const roles::agent::Right& one) { return one.subject != htxu; });
  // The reads that follow must not wait behind a round that tries these.
  for (const Identity& hospital : options.unreachable) session.silent_since[hospital] = session.now();
  TRY(const ListingOutcome outcome, list_rights(session, std::move(rights), options));
  opened = session.step().get(roles::doctor_cases, htxu).value();
  std::vector<std::string> troubles;
  troubles.reserve(outcome.failures.size());
  for (const auto& [hospital, why] : outcome.failures) troubles.push_back(session.say(why));
  return troubles;
}

CaseStatuses statuses_in_case(const DoctorSession& session, const roles::EmergencyCase& opened) {
  const roles::RightId right = roles::emergency_right_id(opened.patient, opened.htxu());
  const auto basis = roles::agent::chart_basis(session.step(), session.self().hospital(), opened.patient, session.now());
  CaseStatuses all;
  for (const roles::agent::ReadableRow& one : basis.records) {
    if (one.row.find(right) != nullptr) all.emplace(std::pair(one.row.key.hospital, one.row.htxm.value()), one.status());
  }
  return all;
}

std::vector<const IndexEntry*> live_entries(const DoctorSession& session, const roles::EmergencyCase& opened) {
  const CaseStatuses statuses = statuses_in_case(session, opened);
  std::vector<const IndexEntry*> all = roles::most_urgent_first(opened);
  std::erase_if(all, [&](const IndexEntry* entry) {
    const auto found = statuses.find({entry->hospital, entry->htxm});
    return found == statuses.end() || found->second == clinical::RecordStatus::corrected ||
           found->second == clinical::RecordStatus::withdrawn;
  });
  return all;
}

bool is_for_summary(const roles::EmergencyCase& opened, const IndexEntry& entry) {
  const roles::CaseHospital* const hospital = opened.find(entry.hospital);
  if (hospital == nullptr || hospital->state != roles::ListState::answered) return !is_named_as_file(roles::title_of(entry));
  return std::ranges::find(hospital->documents.items, entry.place) == hospital->documents.items.end();
}

std::vector<HospitalStanding> standings_of(const roles::EmergencyCase& opened, Language language, const Session* names) {
  std::vector<HospitalStanding> all;
  std::set<Identity> seen;
  const auto add = [&](const Identity& hospital, ListStateName state, Time as_of, Phrase phrase, std::size_t newer = 0) {
    const std::string text = say(
        language, phrase, {names != nullptr ? names->display_name(hospital) : hospital.name.value, to_text(as_of), std::to_string(newer)});
    if (seen.insert(hospital).second) all.push_back({hospital.name.value, state, as_of, {text, phrase != Phrase::list_answered}});
  };
  const std::span<const roles::CaseHospital> hospitals = opened.linked();
  for (const roles::CaseHospital& one : hospitals) {
    if (one.state == roles::ListState::answered)
      add(one.hospital, "answered", one.as_of, one.is_all ? Phrase::list_answered : Phrase::list_cut, one.newer.items.size());
    if (one.state == roles::ListState::older_release) add(one.hospital, "older_release", {}, Phrase::list_older_release);
    add(one.hospital, "no_answer", {}, Phrase::list_no_answer);
  }
  for (const IndexEntry& entry : opened.entries.items) {
    if (!seen.contains(entry.hospital)) add(entry.hospital, "not_asked", {}, Phrase::list_not_asked);
  }
  if (hospitals.empty()) all.push_back({"", "not_asked", {}, {say(language, Phrase::list_none), true}});
  return all;
}

}  // namespace caduceus
