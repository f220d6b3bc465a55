#include "core/roles/hospital/lifecycle/retirement_notices.h"

#include "core/roles/hospital/consent/team_grants.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/hospital/state/due_excerpts.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

bool may_retire(const Identity& hospital, const std::optional<Identity>& admitter, const std::optional<Card>& card) {
  return admitter ? admitter == hospital : card && card->relay == hospital;
}

std::optional<Card> home_card_of(const WriteSet& step, const Identity& self, const Identity& patient) {
  const auto link = visit_of(step, patient);
  return link && link->card.relay == self ? link->card : step.get(home_cards, patient);
}

std::vector<RetirementNotice> notices_of_move(const WriteSet& step, const Identity& self, const NameMove& move,
                                              const AdmitterOf& admitter_of) {
  std::vector<Identity> names;
  for (const EarlierName& one : earlier_names_of(step, move.before)) {
    if (one.is_moved && one.is_own) names.push_back(one.name);
  }
  names.push_back(move.before);
  std::vector<RetirementNotice> all;
  for (const Identity& one : names) {
    const auto account = step.get(med_accounts, one);
    const auto admitter = account ? admitter_of(*account) : std::nullopt;
    const auto card = admitter ? std::nullopt : home_card_of(step, self, one);
    if (may_retire(self, admitter, card)) all.push_back({move, one, card});
  }
  // The oldest names and the newest reach the most members.
  while (all.size() > RetirementNotices::most) all.erase(all.begin());
  if (all.empty() && move.is_return) all.push_back({move, move.before});
  return all;
}

// Follows only the orders that both names gave here. By another link, a hospital could reach any patient's name.
std::optional<Identity> name_to_retire(const WriteSet& step, const RetirementNotice& notice) {
  Identity last = notice.admitted;
  for (const Identity& next : successors_of(step, notice.admitted)) {
    if (last == notice.move.successor || retirement_of(step, last).value().by != last) break;
    last = next;
  }
  // Of two orders by the same keys, neither overrules the other.
  if (last == notice.move.successor || (notice.move.is_own && last != notice.move.before)) return std::nullopt;
  return last;
}

}  // namespace

RetirementNotices notices_after(const WriteSet& step, const Identity& self, std::uint64_t after, const AdmitterOf& admitter_of) {
  constexpr std::size_t at_once = 16;
  std::vector<std::pair<std::uint64_t, NameMove>> moves;
  step.for_each_from(name_moves, {}, encode(after + 1), [&](std::uint64_t number, NameMove move) {
    moves.emplace_back(number, std::move(move));
    return moves.size() < at_once;
  });
  RetirementNotices page{{}, after};
  for (const auto& [number, move] : moves) {
    const std::vector<RetirementNotice> made = notices_of_move(step, self, move, admitter_of);
    if (page.notices.items.size() + made.size() > RetirementNotices::most) break;
    std::ranges::copy(made, std::back_inserter(page.notices.items));
    page.next = number;
  }
  return page;
}

void take_return(WriteSet& step, const Identity& sender, const NameMove& move, const MayRecover& may_recover) {
  const auto undone = move.is_return ? step.get(retirements, move.successor) : std::nullopt;
  if (undone && (undone->by == sender || may_recover(sender, undone->by))) step.erase(retirements, move.successor);
}

bool take_retirement(WriteSet& step, const Identity& sender, const CheckedNotice& checked, const AdmitterOf& admitter_of, Time now) {
  const NameMove& move = checked.notice.move;
  if (move.before == move.successor || !may_retire(sender, admitter_of(checked.admitted_account), checked.notice.card)) return false;
  const auto patient = name_to_retire(step, checked.notice);
  if (!patient) return false;
  // Otherwise a hospital could take over another one's retirement, and then withdraw it. One that the journal has repeated has no account.
  if (const auto known = retirement_of(step, *patient); known && known->account && known->by != sender) return false;
  if (!retire_name(step, *patient, {move.successor, sender, move.is_own, checked.successor_account})) return false;
  if (step.get(replaced_patients, *patient)) return false;
  raise_notification(step, sender, *patient, NotificationKind::order, now);
  if (step.has_under(visits, encode(*patient))) queue_ending(step, NameRetired{*patient, move.successor});
  return true;
}

bool may_state_representation(const WriteSet& step, const Identity& self, const Identity& signer, const Identity& patient,
                              const AdmitterOf& admitter_of) {
  const auto may_retire_name = [&](const Identity& one) {
    const auto account = step.get(med_accounts, one);
    const auto link = visit_of(step, one);
    return may_retire(signer, account ? admitter_of(*account) : std::nullopt, link ? std::optional(link->card) : std::nullopt);
  };
  return signer == self || std::ranges::any_of(names_in_file(step, patient), may_retire_name);
}

bool retire_name(WriteSet& step, const Identity& patient, Retirement retirement) {
  const auto known = step.get(retirements, patient);
  const bool is_repeat = known && known->successor == retirement.successor;
  if (is_repeat && known->is_overruled && retirement.by != patient) return false;
  if (is_repeat && known->is_own) retirement.is_own = true;
  step.put(retirements, patient, retirement);
  step.put(predecessors, {retirement.successor, patient}, Byte{0});
  drop_team_grants(step, patient);
  // A thief may have given an order, and not have linked yet.
  const auto order = step.get(readmissions, patient);
  if (order && order->reason.value == own_order && order->patient != retirement.successor && !step.get(replaced_patients, patient))
    erase_readmission(step, patient);
  return !is_repeat;
}

void record_move(WriteSet& step, NameMove move, Time now) {
  auto undone = retirement_of(step, move.successor);
  move.is_return = undone || step.get(replaced_patients, move.successor);
  if (undone) {
    undone->is_overruled = true;
    step.put(retirements, move.successor, *undone);
  }
  if (move.is_return || move.before != move.successor) append_move(step, move, now);
  if (step.get(replaced_patients, move.successor)) count_as_patient(step, move.successor, true);
  if (move.before == move.successor) {
    queue_excerpt(step, move.before);
    return step.erase(replaced_patients, move.before);
  }
  if (!step.get(replaced_patients, move.before)) count_as_patient(step, move.before, false);
  set_successor(step, move.before, move.successor);
  pass_bars_on(step, move.before, move.successor, now);
  step.put(predecessors, {move.successor, move.before}, Byte{0});
  if (!retirement_of(step, move.before)) step.erase(retirements, move.before);
  if (move.is_own) retire_name(step, move.before, {move.successor, move.before, true});
}

}  // namespace caduceus::roles
