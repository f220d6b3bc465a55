#include "client/doctor/records/excerpt_client.h"

#include <future>
#include <thread>

#include "client/doctor/records/hospital_watch.h"
#include "client/network/successions.h"
#include "core/roles/doctor/records/case_excerpts.h"
#include "core/roles/excerpt_holders.h"

namespace caduceus {
namespace {

struct WantedExcerpt {
  roles::agent::Right right;
  roles::ExcerptParties parties;
  std::vector<RecordsClient::Call> calls{};  // one for each holder that is asked
};

// Returns nothing if a hospital has gone, and SUP does not say whether it was broken into.
std::optional<std::vector<roles::FormerMember>> former_members_for(DoctorSession& session, std::span<const roles::agent::Right> rights) {
  Successions successions(session.chains().committees());
  const auto has_gone = [&](const roles::agent::Right& one) { return successions.find(one.key.hospital) != nullptr; };
  if (std::ranges::any_of(rights, has_gone) && !successions.read_decisions(session.chains().sup())) return std::nullopt;
  std::vector<roles::FormerMember> former;
  for (const DepartedHospital& one : successions.all()) former.push_back({one.hospital, one.successor, one.decision.has_value()});
  return former;
}

// A successor with an entry in the index lists the inherited records itself.
bool is_excerpt_replaced(const roles::WriteSet& view, const WantedExcerpt& wanted) {
  if (wanted.parties.is_withdrawn()) return true;
  const Identity& keeper = wanted.parties.signers.back();
  const auto opened = view.get(roles::doctor_cases, wanted.right.subject);
  const roles::CaseHospital* const successor = opened && keeper != wanted.right.key.hospital ? opened->find(keeper) : nullptr;
  return successor != nullptr && successor->has_token();
}

// A holder may be some blocks behind the hospital that committed the emergency, or may have only just started.
void ask_excerpt_holder(HospitalWatch& watch, RecordsClient::Call& call) {
  constexpr std::chrono::milliseconds soon{10}, longest{320};
  const HospitalWatch::Lease lease = watch.lease(call.hospital);
  for (auto wait = soon;; wait *= 2) {
    call.response = lease.client.exchange(call.hospital, call.request);
    const auto* const refusal = call.answer<Refusal>();
    const bool is_early =
        refusal != nullptr && (roles::is_passing(*refusal) || refusal->reason.value == name(Reject::emergency_not_committed));
    if (!is_early || wait > longest) return;
    std::this_thread::sleep_for(wait);
  }
}

// Asks all holders at once, except one that is much later than another to answer a probe.
void ask_excerpt_holders(DoctorSession& session, std::span<WantedExcerpt> all) {
  std::set<Identity> holders;
  for (const WantedExcerpt& wanted : all) {
    for (const RecordsClient::Call& call : wanted.calls) holders.insert(call.hospital);
  }
  if (holders.empty()) return;
  HospitalWatch watch(session.chains(), {holders.begin(), holders.end()});
  const std::set<Identity> late = watch.late();
  std::vector<std::future<void>> threads;
  for (WantedExcerpt& wanted : all) {
    std::erase_if(wanted.calls, [&](const RecordsClient::Call& call) { return late.contains(call.hospital); });
    for (RecordsClient::Call& call : wanted.calls)
      threads.push_back(std::async(std::launch::async, [&watch, &call] { ask_excerpt_holder(watch, call); }));
  }
  for (std::future<void>& one : threads) one.get();
}

Result<void> take_holders_answers(DoctorSession& session, const WantedExcerpt& wanted) {
  const roles::agent::RightKey& key = wanted.right.key;
  std::vector<VerificationKey> signers;
  for (const Identity& signer : wanted.parties.signers) {
    if (const auto account = session.account_of(signer)) signers.push_back(account->key);
  }
  roles::WriteSet step = session.step();
  std::vector<roles::agent::OpenedExcerpt> replies;
  for (const RecordsClient::Call& call : wanted.calls) {
    const auto* const refusal = call.answer<Refusal>();
    if (refusal != nullptr && roles::agent::take_holders_refusal(step, key, *refusal)) return session.write(step);
    const auto reply = call.result<roles::AskExcerpt>();
    if (!reply) continue;
    auto opened = roles::agent::open_reply(step, session.self().ppub, wanted.right, signers, *reply);
    if (opened) {
      replies.push_back(*std::move(opened));
    } else {
      session.tell(Message::refused(Message("the answer of {0}"_t, {call.hospital.name.value}), opened.error()));
    }
  }
  roles::agent::take_excerpt(step, key, std::move(replies), session.now());
  return step.writes().empty() ? Result<void>() : session.write(step);
}

}  // namespace

Result<void> refresh_excerpts(DoctorSession& session, std::span<const roles::agent::RightKey> rights,
                              const std::set<Identity>& unreachable) {
  roles::WriteSet tidied = session.step();
  std::vector<roles::agent::Right> silent;
  for (const roles::agent::RightKey& key : rights) {
    auto right = tidied.get(roles::agent::reader_rights, key);
    if (!right) continue;
    roles::agent::forget_needless_excerpt(tidied, *right);
    if (right->is_in_force(session.now()) && roles::agent::needs_excerpt(*right)) silent.push_back(*std::move(right));
  }
  if (!tidied.writes().empty()) TRY_VOID(session.write(tidied));
  const auto former = silent.empty() ? std::nullopt : former_members_for(session, silent);
  if (!former) return {};

  roles::WriteSet step = session.step();
  std::vector<WantedExcerpt> all;
  for (const roles::agent::Right& right : silent) {
    WantedExcerpt wanted{right, roles::excerpt_parties(right.key.hospital, session.chains().hospitals(), *former)};
    if (is_excerpt_replaced(step, wanted)) {
      roles::agent::drop_excerpt(step, right.key);
      continue;
    }
    for (const Identity& holder : wanted.parties.holders) {
      if (unreachable.contains(holder)) continue;
      if (auto request = roles::agent::ask_excerpt(step, session.self(), right, holder, session.now(), session.random()))
        wanted.calls.push_back({holder, *std::move(request)});
    }
    if (!wanted.calls.empty()) all.push_back(std::move(wanted));
  }
  if (!step.writes().empty()) TRY_VOID(session.write(step));
  ask_excerpt_holders(session, all);
  for (const WantedExcerpt& wanted : all) TRY_VOID(take_holders_answers(session, wanted));
  return {};
}

}  // namespace caduceus
