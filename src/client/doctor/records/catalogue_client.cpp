#include "client/doctor/records/catalogue_client.h"

#include <future>

#include "client/doctor/records/excerpt_client.h"
#include "client/doctor/records/older_hospital_client.h"
#include "client/network/successions.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/catalogue_refresh.h"
#include "core/roles/doctor/records/doctor_cases.h"

namespace caduceus {
namespace {

class CatalogueLister {
 public:
  using Right = roles::agent::Right;
  using Call = RecordsClient::Call;

  CatalogueLister(DoctorSession& session, const ListingOptions& options) : session_(session), options_(options), beside_(options.beside) {}

  Result<ListingOutcome> list(std::vector<Right> rights) && {
    constexpr int most_rounds = 256;  // The next refresh goes on.
    std::ranges::stable_partition(rights, [](const Right& one) { return one.kind == roles::agent::RightKind::emergency; });
    for (Right& right : rights) waiting_[right.key.hospital].push_back(std::move(right));
    for (const Identity& hospital : stamps_from_) waiting_.try_emplace(hospital);
    for (int round = 0; round < most_rounds && (!waiting_.empty() || !beside_.empty()); ++round) TRY_VOID(make_round());
    for (const auto& [hospital, some] : older_) {
      roles::WriteSet step = session_.step();
      const Time began = session_.now();
      if (const auto asked = ask_older_hospital(session_, step, some, options_); !asked) {
        fail(step, some, asked.error());
        note_silence(hospital, began);
      }
      if (!step.writes().empty()) TRY_VOID(session_.write(step));
    }
    // A refusal is no failure if the right has ended, which a later answer of another hospital can decide.
    // The chart names a suspension.
    for (const auto& [key, refusal] : refused_) {
      const auto right = session_.step().get(roles::agent::reader_rights, key);
      if (right && !right->has_ended && !right->listing.is_suspended)
        outcome_.failures.try_emplace(key.hospital, RecordsClient::unexpected(key.hospital, refusal).value());
    }
    return std::move(outcome_);
  }

 private:
  struct Batch {
    std::vector<Right> rights;  // in the order of the queries
    roles::CatalogueRequester requester;
  };

  void fail(roles::WriteSet& step, std::span<const Right> rights, const Failure& why, const std::optional<Refusal>& refusal = {}) {
    for (const Right& right : rights) {
      roles::agent::note_failure(step, right.key, refusal);
      if (!right.has_ended) outcome_.failures.try_emplace(right.key.hospital, why);
    }
  }

  // A watch has connections of its own.
  void note_silence(const Identity& hospital, Time began) {
    if (options_.watch != nullptr) session_.hospitals().silent().note_failure(hospital, began, session_.now());
  }

  // Returns queries for the first rights. An emergency that cannot be shown is left to the earlier requests.
  std::vector<roles::CatalogueQuery> queries_for(std::vector<Right>& rights) {
    std::vector<roles::CatalogueQuery> queries;
    const roles::WriteSet view = session_.step();
    for (std::size_t shown = 0; shown < roles::CatalogueRequest::most_shown;) {
      if (queries.size() == std::min(rights.size(), roles::CatalogueRequest::most_queries)) break;
      const auto right = rights.begin() + std::ssize(queries);
      roles::CatalogueQuery query = roles::agent::next_query(*right, options_.extent);
      if (!query.shown && !right->listing.is_shown) {
        auto proof = roles::agent::show_right(view, session_.self(), *right, session_.now(), session_.random());
        if (!proof) {
          older_[right->key.hospital].push_back(*right);
          rights.erase(right);
          continue;
        }
        query.shown = *std::move(proof);
        ++shown;
      }
      queries.push_back(std::move(query));
    }
    queries.resize(roles::queries_that_fit(queries));
    return queries;
  }

  // Moves as many of the rights as fit one request into a new batch.
  Result<void> add_batch(const Identity& hospital, std::vector<Right>& rights, std::vector<Batch>& batches) {
    if (options_.unreachable.contains(hospital)) return failure("{0}: {1}"_t, {to_string(hospital), Failure("no answer in time"_t)});
    std::vector<roles::CatalogueQuery> queries = queries_for(rights);
    const bool wants_stamps = stamps_from_.erase(hospital) > 0;
    if (queries.empty() && !wants_stamps) return {};
    const auto end = rights.begin() + std::ssize(queries);
    TRY(const MemberAccount account, session_.account_of(hospital));
    const roles::DoctorSelf& self = session_.self();
    auto requester =
        roles::CatalogueRequester::begin(self.ppub, self.keys.signing, self.licence, {account.key, account.sealing_key, hospital},
                                         std::move(queries), session_.now(), session_.random(), wants_stamps,
                                         /*wants_stop_tags=*/true);
    if (!requester) return failure("the request"_t, requester.error());
    batches.push_back({{rights.begin(), end}, *std::move(requester)});
    rights.erase(rights.begin(), end);
    return {};
  }

  // Returns the batches' calls first.
  std::vector<Call> exchange(const std::vector<Batch>& batches) {
    std::vector<Call> calls;
    calls.reserve(batches.size());
    for (const Batch& one : batches) calls.push_back({one.requester.request().hospital, roles::AskCatalogue{one.requester.sealed()}});
    if (options_.watch != nullptr) {
      std::vector<std::future<void>> threads;
      threads.reserve(calls.size());
      for (Call& call : calls)
        threads.push_back(std::async(std::launch::async, [&] { options_.watch->lease(call.hospital).client.exchange_each({&call, 1}); }));
      for (std::future<void>& one : threads) one.get();
      return calls;
    }
    std::ranges::move(beside_, std::back_inserter(calls));
    for (const Batch& one : batches) {
      const Identity& hospital = one.requester.request().hospital;
      if (auto binding = session_.hospitals().key_binding(hospital, session_.self().ppub, session_.self().keys.signing, session_.random()))
        calls.push_back({hospital, *std::move(binding)});
    }
    session_.hospitals().exchange_each(calls);
    std::ranges::move(std::span(calls).subspan(batches.size(), beside_.size()), beside_.begin());
    beside_ = {};
    return calls;
  }

  // The hospital may be some blocks behind the one that committed an emergency, or still be reading the patient's records.
  [[nodiscard]] bool is_worth_a_wait(const Refusal& refusal) const {
    // An emergency's reads would queue behind the wait for a busy hospital.
    const bool is_early = refusal.reason.value == name(Reject::emergency_not_committed) ||
                          (refusal.reason.value == name(Reject::hospital_busy) && !session_.step().has_under(roles::doctor_cases, {}));
    return is_early && !options_.is_background && std::chrono::steady_clock::now() < patience_;
  }

  void take(roles::WriteSet& step, const Right& right, const roles::CatalogueQuery& query, roles::CatalogueResult result, Time as_of) {
    constexpr std::uint64_t stored_every = 60'000;  // ms
    const Identity& hospital = right.key.hospital;
    if (const auto* const refusal = std::get_if<Refusal>(&result); refusal != nullptr && is_worth_a_wait(*refusal)) {
      must_pause_ = true;
      return waiting_[hospital].push_back(right);
    }
    if (options_.is_background && distance(right.listing.as_of, as_of) < stored_every && roles::agent::is_no_news(right, result)) return;
    const bool has_more = roles::agent::take_result(step, right.key, query, std::move(result), as_of);
    Right taken = step.get(roles::agent::reader_rights, right.key).value();
    const bool has_page =
        options_.extent == roles::agent::Extent::page && taken.listing.is_loading() && taken.listing.items > right.listing.items;
    if (has_more && !has_page) return waiting_[hospital].push_back(std::move(taken));
    if (taken.listing.refusal) refused_.emplace_back(right.key, *taken.listing.refusal);
  }

  [[nodiscard]] Result<roles::CatalogueAnswer> answer_in(const Batch& batch, const Call& call) const {
    if (!call.response) return tl::unexpected(call.response.error());
    const auto* const reply = call.answer<roles::CatalogueReply>();
    if (reply == nullptr) return RecordsClient::unexpected(call.hospital, *call.response);
    auto answer = batch.requester.open(session_.self().ppub, reply->answer);
    if (!answer) return failure(Message("the answer of {0}"_t, {call.hospital.name.value}), answer.error());
    return *std::move(answer);
  }

  void take(roles::WriteSet& step, Batch& batch, const Call& call) {
    auto answer = answer_in(batch, call);
    if (!answer) {
      for (Right& right : std::exchange(waiting_[call.hospital], {})) batch.rights.push_back(std::move(right));
      const auto* const refusal = call.answer<Refusal>();
      if (refusal == nullptr) note_silence(call.hospital, batch.requester.request().time);
      return fail(step, batch.rights, answer.error(), refusal != nullptr ? std::optional(*refusal) : std::nullopt);
    }
    outcome_.answered.insert(call.hospital);
    if (const auto& lost = answer->lost_periods.value) roles::agent::note_lost_periods(step, call.hospital, *lost);
    roles::agent::note_condition(step, call.hospital, answer->condition);
    if (batch.requester.request().wants_stamps) outcome_.stamps[call.hospital] = std::move(answer->stamps.items);
    session_.hospitals().silent().forget(call.hospital);
    const Time as_of = std::min(answer->time, session_.now());
    for (std::size_t i = 0; i < batch.rights.size(); ++i)
      take(step, batch.rights[i], batch.requester.request().queries.items[i], std::move(answer->results.items[i]), as_of);
  }

  Result<void> make_round() {
    if (std::exchange(must_pause_, false)) std::this_thread::sleep_for(std::exchange(pause_, std::min(2 * pause_, longest_pause)));
    roles::WriteSet step = session_.step();
    std::vector<Batch> batches;
    for (auto& [hospital, rights] : waiting_) {
      if (const auto added = add_batch(hospital, rights, batches); !added) fail(step, std::exchange(rights, {}), added.error());
    }
    const std::vector<Call> calls = exchange(batches);
    for (std::size_t i = 0; i < batches.size(); ++i) take(step, batches[i], calls[i]);
    std::erase_if(waiting_, [](const auto& one) { return one.second.empty(); });
    return step.writes().empty() ? Result<void>() : session_.write(step);
  }

  static constexpr std::chrono::milliseconds longest_pause{500};

  DoctorSession& session_;
  const ListingOptions& options_;
  std::span<Call> beside_;
  std::set<Identity> stamps_from_ = options_.stamps_from;
  std::map<Identity, std::vector<Right>> waiting_, older_;
  std::vector<std::pair<roles::agent::RightKey, Refusal>> refused_;
  ListingOutcome outcome_;
  std::chrono::steady_clock::time_point patience_ = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  std::chrono::milliseconds pause_{5};
  bool must_pause_ = false;
};

// What a hospital said after a break-in must not reach the successor's records, so its rows are not merged, and its grants end.
Result<void> note_successors(DoctorSession& session, std::span<roles::agent::Right> rights) {
  Successions successions(session.chains().committees());
  const auto has_gone = [&](const roles::agent::Right& one) { return successions.find(one.key.hospital) != nullptr; };
  if (std::ranges::none_of(rights, has_gone) || !successions.read_decisions(session.chains().sup())) return {};
  roles::WriteSet step = session.step();
  for (roles::agent::Right& right : rights) {
    const std::vector<Identity> successors = successions.successors_of(right.key.hospital);
    if (successors.empty()) continue;
    const auto was_broken_into = [&](const Identity& one) { return one != successors.back() && successions.find(one)->decision; };
    const bool is_distrusted = was_broken_into(right.key.hospital) || std::ranges::any_of(successors, was_broken_into);
    const auto last = is_distrusted ? std::nullopt : std::optional(successors.back());
    if (std::exchange(right.successor, last) != last) roles::agent::put_right(step, right);
    if (last || right.kind != roles::agent::RightKind::grant) continue;
    roles::agent::end_right(step, right.key);
    right.has_ended = true;
    right.listing.refusal.reset();
  }
  return step.writes().empty() ? Result<void>() : session.write(step);
}

}  // namespace

void ListingOutcome::add_troubles(std::vector<Message>& troubles) const {
  for (const auto& [hospital, why] : failures)
    troubles.push_back(Message("{0} did not say whether its records are still current: {1}"_t, {hospital.name.value, why}));
}

std::set<Identity> late_hospitals(DoctorSession& session, std::span<const roles::agent::Right> rights) {
  constexpr std::uint64_t left_out_for = 5000, remembered_for = 120'000;  // ms
  const Time now = session.now();
  std::set<Identity> hospitals;
  bool is_unread = false;
  for (const roles::agent::Right& right : rights) {
    if (!right.is_in_force(now)) continue;
    hospitals.insert(right.key.hospital);
    const bool is_unused = right.kind == roles::agent::RightKind::grant && !right.is_used;
    is_unread = is_unread || (is_unused && !roles::agent::is_empty_right(session.step(), right));
  }
  if (!is_unread || hospitals.size() < 2) return {};
  std::erase_if(session.late_since, [&](const auto& one) { return distance(one.second, now) > remembered_for; });
  std::set<Identity> late = HospitalWatch(session.chains(), {hospitals.begin(), hospitals.end()}).late();
  std::erase_if(late,
                [&](const Identity& one) { return distance(session.late_since.try_emplace(one, now).first->second, now) > left_out_for; });
  return late;
}

Result<ListingOutcome> list_rights(DoctorSession& session, std::vector<roles::agent::Right> rights, const ListingOptions& options) {
  const auto needs_no_listing = [now = session.now()](const roles::agent::Right& one) {
    return (!one.is_in_force(now) && !one.may_resume(now)) || (one.is_outside_authorship() && one.successor);
  };
  std::erase_if(rights, needs_no_listing);
  if (!rights.empty()) TRY_VOID(note_successors(session, rights));
  std::erase_if(rights, needs_no_listing);
  std::vector<roles::agent::RightKey> emergencies;
  for (const roles::agent::Right& one : rights) {
    if (one.kind == roles::agent::RightKind::emergency) emergencies.push_back(one.key);
  }
  TRY(ListingOutcome outcome, CatalogueLister(session, options).list(std::move(rights)));
  TRY_VOID(refresh_excerpts(session, emergencies, options.unreachable));
  return outcome;
}

}  // namespace caduceus
