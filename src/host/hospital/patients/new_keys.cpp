#include "host/hospital/patients/new_keys.h"

#include <iostream>

#include "core/roles/hospital/audit/earlier_log.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/patients/retirement_alarms.h"
#include "core/sup/state/custody.h"

namespace caduceus {
namespace {

constexpr std::uint64_t retirements_request = UINT64_MAX - 7;  // no other request to a hospital has this number

// Runs on a worker. `accounts` has those that are known without Argon2id.
std::vector<roles::CheckedNotice> check_notices(RecordContext& context, const roles::RetirementNotices& page,
                                                std::map<Identity, Identity> accounts) {
  const auto account_of = [&](const Identity& patient) {
    if (!accounts.contains(patient)) accounts.emplace(patient, context.chains().account_of(context.net(), patient));
    return accounts.at(patient);
  };
  std::vector<roles::CheckedNotice> all;
  for (roles::RetirementNotice one : page.notices.items) {
    if (one.admitted.role != Role::patient || one.move.successor.role != Role::patient) continue;
    // Such a notice retires nobody, so it needs no account.
    if (one.move.before == one.move.successor) {
      all.push_back({one});
      continue;
    }
    if (one.card && (one.card->patient.identity != one.admitted || !roles::verify(context.ppub(), *one.card))) one.card.reset();
    all.push_back({one, account_of(one.admitted), account_of(one.move.successor)});
  }
  return all;
}

}  // namespace

roles::AdmitterOf admitters_on_sup(RecordContext& context) {
  return [&context](const Identity& account) -> std::optional<Identity> {
    const auto admission = TrieDraft(context.chains().sup().state()).record<sup::AdmissionRecord>(sup::StateKey::admission(account));
    if (!admission || admission->admitters.items.empty() || !context.is_seated(admission->admitters.items.front())) return std::nullopt;
    return admission->admitters.items.front();
  };
}

void RecordNewKeys::start() {
  context_.after({}, [this] { tick(); });
}

Checked<void> RecordNewKeys::on(const RecordCall& call, const roles::AskRetirements& ask) {
  members_[call.caller].offered = ask.newest;
  if (!is_current()) return reject(Reject::sup_behind);
  const roles::WriteSet step = context_.step();
  context_.commit(call, step, roles::response_with(roles::notices_after(step, context_.self(), ask.after, admitters_on_sup(context_))));
  return {};
}

void RecordNewKeys::tick() {
  const Identity& self = context_.self();
  const std::uint64_t newest = roles::newest_move(context_.step());
  if (newest > heard_from(self) && !reading_.contains(self))
    read(self, roles::notices_after(context_.step(), self, heard_from(self), admitters_on_sup(context_)));
  for (auto& [name, member] : members_) {
    if (!member.peer || member.is_asked || reading_.contains(name) || (member.told == newest && member.offered == 0)) continue;
    const std::uint64_t heard = heard_from(name);
    if (member.offered <= heard) member.offered = 0;
    if (std::exchange(member.told, newest) == newest && member.offered == 0) continue;
    member.is_asked = true;
    const roles::AskRetirements ask{heard, newest};
    context_.transport().send(*member.peer, frame_of(Channel::request, roles::NumberedRequest{retirements_request, ask}));
  }
  context_.after(std::chrono::milliseconds(500), [this] { tick(); });
}

void RecordNewKeys::on_response(const Identity& member, const roles::NumberedResponse& response) {
  Member& state = members_[member];
  if (response.number != retirements_request || !std::exchange(state.is_asked, false)) return;
  if (const auto page = roles::answer_to<roles::AskRetirements>(response.response)) return read(member, *page);
  state.told = 0;
}

void RecordNewKeys::read(const Identity& sender, const roles::RetirementNotices& page) {
  if (page.next <= heard_from(sender) || !is_current() || !context_.is_seated(sender)) return;
  const roles::WriteSet step = context_.step();
  if (!budget_.take(to_string(sender), page.notices.items.size(), context_.now())) return;
  std::map<Identity, Identity> accounts;
  for (const roles::RetirementNotice& one : page.notices.items) {
    for (const Identity& patient : {one.admitted, one.move.successor}) {
      if (const auto account = step.get(roles::med_accounts, patient)) accounts.emplace(patient, *account);
    }
  }
  reading_.insert(sender);
  context_.work([this, page, accounts](RecordContext::Worker& /*own*/) { return check_notices(context_, page, accounts); },
                [this, sender, next = page.next](std::vector<roles::CheckedNotice> notices) { take(sender, next, std::move(notices)); });
}

void RecordNewKeys::take(const Identity& sender, std::uint64_t next, std::vector<roles::CheckedNotice> notices) {
  roles::WriteSet step = context_.step();
  const roles::MayRecover may_recover = context_.request_context(step, sender).sup.may_recover;
  std::optional<roles::RetirementAlarm> alarm;
  for (roles::CheckedNotice& one : notices) {
    roles::take_return(step, sender, one.notice.move, may_recover);
    if (one.notice.move.before == one.notice.move.successor) continue;
    const auto account = context_.chains().sup().patient_account(one.admitted_account);
    // SUP is behind here, or the sender lies.
    if (!account) return context_.after(std::chrono::seconds(10), [this, sender] { reading_.erase(sender); });
    std::optional<roles::Card>& card = one.notice.card;
    if (card && account->key_hash != patient_key_hash(one.notice.admitted, card->patient.public_point)) card.reset();
    if (!roles::take_retirement(step, sender, one, admitters_on_sup(context_), context_.now()) || sender == context_.self()) continue;
    if (auto raised = roles::count_retirement(step, sender, context_.now())) alarm = std::move(raised);
  }
  if (alarm) {
    std::clog << "ALARM: " << sender.name.value << " has replaced the keys of " << alarm->names
              << " patients today, which ends their emergency cards. Ask its operator why: see members.md, \"A hospital is expelled\"\n";
  }
  reading_.erase(sender);
  step.put(roles::heard_name_moves, sender, next);
  context_.write(step, [] {});
}

std::uint64_t RecordNewKeys::heard_from(const Identity& member) const {
  return context_.step().get(roles::heard_name_moves, member).value_or(0);
}

}  // namespace caduceus
