#include "client/doctor/case_lists.h"

#include <future>
#include <set>

#include "client/doctor/fetched_records.h"
#include "core/roles/doctor/doctor_rights.h"
#include "core/roles/doctor/doctor_statuses.h"

namespace caduceus {
namespace {

// Nothing: the hospital runs an earlier release.
using ListAnswer = Result<std::optional<roles::EmergencyList>>;

// Runs on a thread of its own, and does not use the session.
ListAnswer list_from(HospitalWatch& watch, const Identity& hospital, const roles::AskEmergencyList& ask,
                     const EmergencyRequester& requester, const IdentityKeys& keys) {
  const auto [lock, client] = watch.lease(hospital);
  TRY(const bool is_known, client.has_protocol_3(hospital));
  if (!is_known) return std::nullopt;
  TRY(const roles::RecordResponse response, ask_until_committed(client, hospital, ask));
  const auto* const answer = std::get_if<Answer>(&response);
  if (answer == nullptr) return RecordsClient::unexpected(hospital, response);
  const auto opened = requester.open_keyslot(keys, *answer);
  auto list = opened ? decode<roles::EmergencyList>(opened->expose()) : reject(opened.error());
  if (!list) return failure("{0}: {1}", {to_string(hospital), Failure::of(list.error())});
  return *std::move(list);
}

Result<std::future<ListAnswer>> begin_asking(DoctorSession& session, HospitalWatch& watch, const roles::EmergencyCase& opened,
                                             const roles::CaseHospital& of) {
  TRY(const MemberAccount account, session.account_of(of.hospital));
  auto requester = roles::ask_keyslot(session.self(), opened, of.hospital, session.now(), session.random());
  if (!requester) return session.refused(Phrase::the_request, requester.error());
  roles::AskEmergencyList ask{roles::seal_request(requester->request(), account.sealing_key, session.random()),
                              roles::list_proof(of.token, requester->request())};
  return std::async(std::launch::async, list_from, std::ref(watch), of.hospital, std::move(ask), *std::move(requester),
                    std::cref(session.self().keys));
}

bool is_named_as_file(const std::string& title) {
  constexpr std::size_t longest_ending = 5;
  const std::size_t dot = title.rfind('.');
  const bool has_ending = dot != std::string::npos && title.size() - dot > 2 && title.size() - dot <= longest_ending;
  return has_ending && std::ranges::all_of(title.substr(dot + 1), [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); });
}

}  // namespace

Result<std::vector<std::string>> ask_for_lists(DoctorSession& session, roles::EmergencyCase& opened, HospitalWatch& watch,
                                               const std::set<Identity>& unreachable) {
  if (!opened.hospitals.value) return std::vector<std::string>();
  std::vector<roles::CaseHospital>& hospitals = opened.hospitals.value->items;
  std::vector<Result<std::future<ListAnswer>>> answers;
  answers.reserve(hospitals.size());
  for (const roles::CaseHospital& one : hospitals) {
    if (unreachable.contains(one.hospital)) {
      answers.emplace_back(failure("{0}: {1}", {to_string(one.hospital), Failure("no answer in time")}));
    } else {
      answers.push_back(begin_asking(session, watch, opened, one));
    }
  }
  std::vector<std::string> troubles;
  roles::WriteSet step = session.step();
  for (std::size_t i = 0; i < hospitals.size(); ++i) {
    ListAnswer list = answers[i] ? answers[i]->get() : ListAnswer(tl::unexpected(answers[i].error()));
    if (!list) {
      troubles.push_back(session.say(list.error()));
    } else if (*list) {
      roles::take_list(step, opened, hospitals[i], **std::move(list), session.now());
    } else {
      hospitals[i].state = roles::ListState::older_release;
    }
  }
  step.put(roles::doctor_cases, opened.htxu(), opened);
  TRY_VOID(session.write(step));
  return troubles;
}

std::vector<const IndexEntry*> live_entries(const roles::WriteSet& view, const roles::EmergencyCase& opened) {
  std::vector<const IndexEntry*> all = roles::most_urgent_first(opened);
  std::erase_if(all, [&](const IndexEntry* entry) {
    return roles::has_ended(view, entry->hospital, entry->htxm) || view.get(roles::known_erasures, {entry->hospital, entry->htxm});
  });
  return all;
}

const roles::CaseHospital* hospital_of(const roles::EmergencyCase& opened, const IndexEntry& entry) {
  if (!opened.hospitals.value) return nullptr;
  const auto& all = opened.hospitals.value->items;
  const auto found = std::ranges::find(all, entry.hospital, &roles::CaseHospital::hospital);
  return found == all.end() ? nullptr : &*found;
}

bool is_for_summary(const roles::EmergencyCase& opened, const IndexEntry& entry) {
  const roles::CaseHospital* const hospital = hospital_of(opened, entry);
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
  const std::span<const roles::CaseHospital> hospitals =
      opened.hospitals.value ? opened.hospitals.value->items : std::span<const roles::CaseHospital>();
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
