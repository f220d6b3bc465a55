#include "core/roles/hospital/audit/emergency_review.h"

#include <algorithm>

#include "core/base/shown_text.h"
#include "core/roles/hospital/audit/audit_index.h"
#include "core/roles/hospital/audit/staff_log.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr std::uint64_t longest_episode = 86'400'000;  // as long as a doctor's agent keeps a case open

using EpisodeList = std::pair<std::optional<Identity>, bool>;  // a doctor's or everybody's; only the open ones
using EpisodeKey = std::pair<EpisodeList, std::pair<std::uint64_t, Bytes32>>;  // with the inverted time, and the id

constexpr Table<Bytes32, EmergencyEpisode> emergency_episodes{hospital_table::emergency_episodes};
constexpr Table<EpisodeKey, Byte> episode_lists{hospital_table::episode_lists};
constexpr Table<Bytes32, CaseNumber> case_numbers{hospital_table::case_numbers};  // by htxU
// By htxU and number.
constexpr Table<std::pair<Bytes32, std::uint64_t>, EmergencyReview> emergency_reviews{hospital_table::emergency_reviews};

std::vector<EpisodeKey> list_keys(const EmergencyEpisode& episode) {
  const std::pair place(~episode.began().value(), episode.id());
  std::vector<EpisodeKey> keys{{{std::nullopt, false}, place}, {{episode.doctor, false}, place}};
  if (episode.state() != ReviewState::justified) keys.emplace_back(EpisodeList(std::nullopt, true), place);
  return keys;
}

void put_episode(WriteSet& step, const EmergencyEpisode& episode) {
  step.put(emergency_episodes, episode.id(), episode);
  for (const EpisodeKey& key : list_keys(episode)) step.put(episode_lists, key, Byte{0});
}

void erase_episode(WriteSet& step, const EmergencyEpisode& episode) {
  step.erase(emergency_episodes, episode.id());
  for (const EpisodeKey& key : list_keys(episode)) step.erase(episode_lists, key);
}

EmergencyEpisode episode_at(const WriteSet& step, const EpisodeKey& key) {
  auto episode = step.get(emergency_episodes, key.second.second);
  CHECK(episode.has_value());
  return *std::move(episode);
}

// Returns at most one key more than `most`.
std::vector<EpisodeKey> keys_in_period(const WriteSet& step, const EpisodeList& list, Time from, Time to, const ConsoleCursor& cursor,
                                       std::size_t most = console_page_rows) {
  std::vector<EpisodeKey> keys;
  const Bytes first = resume_at(encode(list), encode(std::pair(list, ~to.value())), cursor);
  step.for_each_from(episode_lists, encode(list), first, [&](const EpisodeKey& key, Byte /*nothing*/) {
    if (Time(~key.second.first) < from) return false;
    keys.push_back(key);
    return keys.size() <= most;
  });
  return keys;
}

std::vector<EpisodeKey> keys_around(const WriteSet& step, const Identity& doctor, Time time) {
  constexpr std::uint64_t reach = longest_episode + 2 * emergency_life;  // the log's time of a request is later than SUP's
  const Time from(time.value() - std::min(time.value(), reach));
  return keys_in_period(step, {doctor, false}, from, time + reach, {});
}

enum class EpisodeFit : Byte { none, by_time, by_patient };

EpisodeFit fit_of(const WriteSet& step, const EmergencyEpisode& episode, const EmergencyAct& act) {
  const auto& acts = episode.acts.items;
  if (acts.size() == EmergencyEpisode::most_acts || act.time > episode.began() + longest_episode) return EpisodeFit::none;
  const std::vector<Identity> patients = episode.patients();
  if (!patients.empty() && !act.patients.items.empty()) {
    const auto is_same_file = [&](const Identity& one, const Identity& other) {
      return one == other || present_name(step, one) == present_name(step, other);
    };
    return std::ranges::find_first_of(patients, act.patients.items, is_same_file) != patients.end() ? EpisodeFit::by_patient
                                                                                                    : EpisodeFit::none;
  }
  const bool is_opened = std::ranges::any_of(acts, [](const EmergencyAct& one) { return one.kind != AuditKind::looked_up; });
  const bool continues = act.kind == AuditKind::read ? is_opened : !is_opened && act.time <= acts.back().time + emergency_life;
  return continues ? EpisodeFit::by_time : EpisodeFit::none;
}

std::vector<EmergencyEpisode> group_acts(const WriteSet& step, const Identity& doctor, const Identity& hospital,
                                         std::vector<EmergencyAct> acts) {
  std::ranges::sort(acts, {}, [](const EmergencyAct& one) { return std::tie(one.time, one.kind, one.htxu); });
  std::vector<EmergencyEpisode> episodes;
  for (EmergencyAct& act : acts) {
    EmergencyEpisode* best = nullptr;
    EpisodeFit least = EpisodeFit::by_time;
    for (EmergencyEpisode& one : episodes) {
      const EpisodeFit fit = fit_of(step, one, act);
      if (fit < least) continue;
      least = fit;
      best = &one;
    }
    if (best == nullptr) best = &episodes.emplace_back(EmergencyEpisode{doctor, hospital, {}});
    best->acts.items.push_back(std::move(act));
  }
  return episodes;
}

void merge_act(EmergencyAct& known, const EmergencyAct& told) {
  if (!told.is_logged) return;
  if (!known.is_logged) {
    const ReviewState state = std::max(known.state, ReviewState::unreviewed);  // a reviewer has not seen whose it is
    known = told;
    known.state = state;
  }
  auto& patients = known.patients.items;
  for (const Identity& one : told.patients.items) {
    if (patients.size() < Candidates::most && std::ranges::count(patients, one) == 0) patients.push_back(one);
  }
}

// Adds titles and reviews. Returns how many rows that took.
std::size_t describe_episode(const WriteSet& step, EmergencyEpisode& episode) {
  std::map<std::uint64_t, EmergencyReview> reviews;
  constexpr std::size_t most_title_bytes = 2U << 20U;  // further records are listed by number, so that the answer fits
  std::size_t rows = 0, title_bytes = 0;
  for (EmergencyAct& act : episode.acts.items) {
    if (!act.patients.items.empty() && title_bytes < most_title_bytes) describe_records(step, act.patients.items.front(), act.records);
    for (const AuditedRecord& one : act.records.items) title_bytes += one.title.value.size();
    rows += 1 + act.records.items.size();
    step.for_each_under(emergency_reviews, act.htxu, [&](const auto& key, EmergencyReview review) {
      reviews.emplace(key.second, std::move(review));
      if (reviews.size() > EmergencyEpisode::most_reviews) reviews.erase(reviews.begin());
    });
  }
  for (auto& [number, review] : reviews) episode.reviews.items.push_back(std::move(review));
  return rows + reviews.size();
}

bool repeats_last_review(const WriteSet& step, const EmergencyEpisode& episode, EmergencyReview review) {
  return std::ranges::all_of(episode.acts.items, [&](const EmergencyAct& act) {
    std::map<std::uint64_t, EmergencyReview> reviews;
    step.for_each_under(emergency_reviews, act.htxu,
                        [&](const auto& key, const EmergencyReview& one) { reviews.emplace(key.second, one); });
    if (reviews.empty()) return false;
    review.time = reviews.rbegin()->second.time;
    return encode(review) == encode(reviews.rbegin()->second);
  });
}

}  // namespace

void note_emergency_act(WriteSet& step, const Identity& doctor, const Identity& hospital, const EmergencyAct& act) {
  std::vector<EmergencyAct> acts;
  for (const EpisodeKey& key : keys_around(step, doctor, act.time)) {
    EmergencyEpisode episode = episode_at(step, key);
    erase_episode(step, episode);
    std::ranges::move(episode.acts.items, std::back_inserter(acts));
  }
  const auto known = std::ranges::find(acts, act.htxu, &EmergencyAct::htxu);
  known == acts.end() ? acts.push_back(act) : merge_act(*known, act);
  for (const EmergencyEpisode& episode : group_acts(step, doctor, hospital, std::move(acts))) put_episode(step, episode);
  note_audited(step, doctor);
}

bool note_disputed(WriteSet& step, const Identity& doctor, const Bytes32& htxu, Time time) {
  for (const EpisodeKey& key : keys_around(step, doctor, time)) {
    EmergencyEpisode episode = episode_at(step, key);
    const auto act = std::ranges::find(episode.acts.items, htxu, &EmergencyAct::htxu);
    if (act == episode.acts.items.end() || act->is_disputed) continue;
    act->is_disputed = true;
    act->state = std::max(act->state, ReviewState::unreviewed);
    put_episode(step, episode);
    return true;
  }
  return false;
}

ConsolePage<EmergencyEpisode> list_emergencies(const WriteSet& step, const ListEmergencies& list) {
  const AuditFilter& filter = list.filter;
  const NameMatch doctor(step, Role::doctor, filter.doctor), patient(step, Role::patient, filter.patient);
  const auto names_patient = [&](const EmergencyAct& act) {
    return filter.patient.value.empty() ||
           std::ranges::any_of(act.patients.items, [&](const Identity& one) { return patient.matches(step, one); });
  };
  ConsolePage<EmergencyEpisode> page;
  std::size_t rows = 0;
  const bool are_all_wanted = filter.doctor.value.empty() && filter.patient.value.empty();
  const std::size_t most_keys = std::min<std::uint64_t>(are_all_wanted ? list.most : UINT64_MAX, console_page_rows);
  for (const EpisodeKey& key : keys_in_period(step, {std::nullopt, list.only_open}, filter.from, filter.to, list.cursor, most_keys)) {
    if (rows++ >= console_page_rows || page.rows.items.size() >= list.most) {
      page.next.value = encode(key);
      break;
    }
    EmergencyEpisode episode = episode_at(step, key);
    if (!doctor.matches(step, episode.doctor) || std::ranges::none_of(episode.acts.items, names_patient)) continue;
    rows += describe_episode(step, page.rows.items.emplace_back(std::move(episode)));
  }
  return page;
}

CaseNumber set_case_number(WriteSet& step, const Identity& doctor, const SetCaseNumber& order, Time now) {
  CaseNumber number{shown_text(order.number.value, longest_case_number)};
  CaseNumber earlier = step.get(case_numbers, order.htxu).value_or(CaseNumber());
  if (number.value.empty() || number == earlier) return earlier;
  step.put(case_numbers, order.htxu, number);
  log_node_action(step, "case-number", doctor, now, "htxu=" + to_hex(order.htxu) + " number=" + number.value,
                  {.account = {doctor.name.value}, .role = StaffRole::doctor, .channel = StaffChannel::node});
  return number;
}

ConsolePage<NumberedCase> case_numbers_of(const WriteSet& step, const AskCaseNumbers& ask) {
  ConsolePage<NumberedCase> page;
  for (const Bytes32& htxu : ask.htxus.items) {
    if (auto number = step.get(case_numbers, htxu)) page.rows.items.emplace_back(htxu, *std::move(number));
  }
  return page;
}

std::optional<EmergencyEpisode> find_episode(const WriteSet& step, ByteView id) {
  std::vector<EmergencyEpisode> found;
  step.for_each_under(emergency_episodes, id, [&](const Bytes32& /*id*/, EmergencyEpisode one) {
    found.push_back(std::move(one));
    return found.size() < 2;
  });
  return found.size() == 1 ? std::optional(std::move(found.front())) : std::nullopt;
}

ReviewOutcome review_emergency(WriteSet& step, ReviewEmergency order, std::uint64_t number, Time now) {
  auto found = find_episode(step, order.id.value);
  if (!found) return ReviewOutcome::no_such_emergency;
  EmergencyEpisode& episode = *found;
  if (order.acts_seen && *order.acts_seen != episode.acts.items.size()) return ReviewOutcome::has_changed;
  if (repeats_last_review(step, episode, order.review)) return ReviewOutcome::kept;
  erase_episode(step, episode);
  order.review.time = now;
  for (EmergencyAct& act : episode.acts.items) {
    act.state = order.review.is_justified ? ReviewState::justified : ReviewState::investigate;
    step.put(emergency_reviews, {act.htxu, number}, order.review);
  }
  put_episode(step, episode);
  return ReviewOutcome::kept;
}

Checked<ConsolePage<NumberedCase>> handle(const RequestContext& context, const AskCaseNumbers& request) {
  return case_numbers_of(context.step, request);
}

Checked<ConsolePage<EmergencyEpisode>> handle(const RequestContext& context, const ListEmergencies& request) {
  auto page = list_emergencies(context.step, request);
  for (EmergencyEpisode& episode : page.rows.items) {
    for (EmergencyAct& act : episode.acts.items) {
      if (const auto record = context.sup.emergency(act.htxu)) act.reason = record->terms.reason;
    }
  }
  return page;
}

}  // namespace caduceus::roles
