#include "host/hospital/restore/excerpt_succession.h"

#include "core/roles/hospital/restore/inherited_excerpts.h"
#include "core/roles/hospital/state/console_page.h"

namespace caduceus {

Checked<void> ExcerptSuccession::on(const RecordCall& call, const roles::AskExcerptsToHandOver& ask) {
  // The keys leave the node only once SUP names who is to have them.
  const auto gone = context_.chains().sup().departure(context_.self());
  if (!gone || !gone->successor) return reject(Reject::caller_other);
  context_.answer(call, roles::response_with(roles::excerpts_to_hand_over(context_.step(), context_.self(), ask)));
  return {};
}

Checked<void> ExcerptSuccession::on(const RecordCall& call, roles::HandOverExcerpt handed) {
  if (call.caller == context_.self() || !copies_.parties_of(handed.name.hospital).is_signer(call.caller))
    return reject(Reject::caller_other);
  TRY_VOID(uploads_.check_uploader(call.caller));
  roles::WriteSet step = context_.step();
  step.put(roles::inherited_excerpts, handed.name, {std::move(handed.keys)});
  context_.commit(call, step, roles::Done{});
  return {};
}

void ExcerptSuccession::rest() {
  context_.after(ExcerptCopies::pause, [this] { begin_round(); });
}

void ExcerptSuccession::begin_round() {
  constexpr std::size_t at_once = 64;
  // A restored node does not know yet what has ended.
  if (!endings_.are_applied()) return rest();
  const roles::WriteSet step = context_.step();
  for (auto& row : roles::read_page(step, roles::due_inherited_excerpts, {}, std::exchange(next_due_, {}), next_due_, at_once))
    round_.push_back(std::move(row.first));
  for (auto& row : roles::read_page(step, roles::inherited_excerpts, {}, std::exchange(next_in_turn_, {}), next_in_turn_, at_once))
    round_.push_back(std::move(row.first));
  revise_next();
}

void ExcerptSuccession::revise_next() {
  if (round_.empty()) return rest();
  load_and_revise(round_.front(), [this] { revise_next(); });
  round_.pop_front();
}

void ExcerptSuccession::when_current(const Identity& patient, std::chrono::milliseconds patience, const std::function<void(bool)>& then) {
  await_each(roles::inherited_excerpts_of(context_.step(), patient), context_.now() + static_cast<std::uint64_t>(patience.count()), then);
}

void ExcerptSuccession::await_each(std::vector<roles::ExcerptName> names, Time deadline, const std::function<void(bool)>& then) {
  if (names.empty()) return then(true);
  const roles::ExcerptName name = std::move(names.back());
  names.pop_back();
  const auto go_on = [this, names, deadline, then](bool is_held) { is_held ? await_each(names, deadline, then) : then(false); };
  load_and_revise(name, [this, name, deadline, go_on] {
    const roles::WriteSet step = context_.step();
    if (step.get(roles::due_inherited_excerpts, name) || context_.now() >= deadline) return go_on(false);
    const auto row = step.get(roles::inherited_excerpts, name);
    source_.when_held(name.hospital, row ? row->checked : 0, std::chrono::milliseconds(distance(deadline, context_.now())), go_on);
  });
}

void ExcerptSuccession::load_and_revise(const roles::ExcerptName& name, const std::function<void()>& then) {
  const auto finish = [this, then](const roles::WriteSet& revised) {
    if (!revised.writes().empty()) context_.write(revised, [] {});
    context_.after({}, then);
  };
  roles::WriteSet step = context_.step();
  auto wanted = revise(step, name, nullptr);
  if (!wanted) return finish(step);
  source_.read(name.hospital, {*std::move(wanted)}, false, [this, name, finish](const std::vector<roles::ListedChange>& changes) {
    roles::WriteSet later = context_.step();
    if (!changes.empty()) static_cast<void>(revise(later, name, &changes.front().change));
    finish(later);
  });
}

std::optional<roles::StoredChange> ExcerptSuccession::revise(roles::WriteSet& step, const roles::ExcerptName& name,
                                                             const roles::ExcerptChange* loaded) {
  auto row = step.get(roles::inherited_excerpts, name);
  if (!row) return std::nullopt;
  const roles::ExcerptParties parties = copies_.parties_of(name.hospital);
  const Bytes32 address = roles::excerpt_address(name.patient, name.hospital, name.slot, roles::excerpt_locator(row->keys.key));
  const auto entry = step.get(roles::excerpt_entries, {name.hospital, address});
  // The row outlasts a withdrawal until the other holder has that, so that a repeated exclusion waits for it, too.
  if (parties.is_withdrawn() || (entry && entry->is_withdrawal() && source_.is_held(name.hospital, entry->number))) {
    step.erase(roles::inherited_excerpts, name);
    step.erase(roles::due_inherited_excerpts, name);
    return std::nullopt;
  }
  // A change of its own would make the other holder skip those that this hospital has yet to fetch.
  if (parties.signers.back() != context_.self() || !copies_.may_serve(name.hospital)) return std::nullopt;

  const bool is_due = step.get(roles::due_inherited_excerpts, name).has_value();
  const auto checked = [&](std::uint64_t newest) {
    if (std::exchange(row->checked, newest) != newest) step.put(roles::inherited_excerpts, name, *row);
    if (is_due) step.erase(roles::due_inherited_excerpts, name);
    return std::nullopt;
  };
  // A change that arrives later is compared in its turn.
  if (!entry || entry->is_withdrawal()) return checked(entry ? entry->number : 0);
  const std::uint64_t number = roles::next_excerpt_number(step, name.hospital, context_.now());
  const auto publish = [&](roles::ListedChange change) {
    source_.publish(step, std::move(change));
    return checked(number);
  };
  // A withdrawal cannot be undone, and a node that is catching up may see an older keyslot.
  const bool has_med = context_.is_sup_current() && context_.chains().heights().med_final >= context_.chains().sup().anchor().height;
  const auto account = has_med ? step.get(roles::med_accounts, name.patient) : std::nullopt;
  const std::vector<Bytes32> keyslots = account ? context_.chains().keyslots_of(*account) : std::vector<Bytes32>();
  if (roles::has_excerpt_ended(step, name, parties.signers, keyslots))
    return publish(roles::withdraw_excerpt(name.hospital, number, address));
  if (row->checked == entry->number && !is_due) return std::nullopt;
  if (loaded == nullptr || loaded->number != entry->number) return step.get(roles::excerpt_changes, {name.hospital, entry->number});

  auto excerpt = roles::open_excerpt(name.patient, row->keys.key, *loaded);
  if (!excerpt) return publish(roles::withdraw_excerpt(name.hospital, number, address));
  if (!roles::prune_excerpt(step, context_.self(), name.patient, *excerpt)) return checked(entry->number);
  return publish(roles::seal_excerpt(name, row->keys, number, *excerpt, context_.random()));
}

}  // namespace caduceus
