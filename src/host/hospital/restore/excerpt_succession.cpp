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
  roles::WriteSet step = context_.step();
  auto wanted = revise(step, round_.front(), nullptr);
  if (!wanted) return finish(step);
  source_.read(round_.front().hospital, {*std::move(wanted)}, false, [this](const std::vector<roles::ListedChange>& changes) {
    roles::WriteSet later = context_.step();
    // An excerpt that cannot be read, or has changed meanwhile, waits for a later round.
    if (!changes.empty()) static_cast<void>(revise(later, round_.front(), &changes.front().change));
    finish(later);
  });
}

void ExcerptSuccession::finish(const roles::WriteSet& step) {
  round_.pop_front();
  if (!step.writes().empty()) context_.write(step, [] {});
  context_.after({}, [this] { revise_next(); });
}

std::optional<roles::StoredChange> ExcerptSuccession::revise(roles::WriteSet& step, const roles::ExcerptName& name,
                                                             const roles::ExcerptChange* loaded) {
  auto row = step.get(roles::inherited_excerpts, name);
  if (!row) return std::nullopt;
  const auto forget = [&] {
    step.erase(roles::inherited_excerpts, name);
    step.erase(roles::due_inherited_excerpts, name);
    return std::nullopt;
  };
  const roles::ExcerptParties parties = copies_.parties_of(name.hospital);
  const Bytes32 address = roles::excerpt_address(name.patient, name.hospital, name.slot, roles::excerpt_locator(row->keys.key));
  const auto entry = step.get(roles::excerpt_entries, {name.hospital, address});
  if (parties.is_withdrawn() || (entry && entry->is_withdrawal())) return forget();
  // A change that arrives later is compared in its turn.
  if (!entry && step.get(roles::due_inherited_excerpts, name)) step.erase(roles::due_inherited_excerpts, name);
  // A change of its own would make the other holder skip those that this hospital has yet to fetch.
  if (!entry || parties.signers.back() != context_.self() || !copies_.may_serve(name.hospital)) return std::nullopt;

  const std::uint64_t number = roles::next_excerpt_number(step, name.hospital, context_.now());
  const auto withdraw = [&] {
    source_.publish(step, roles::withdraw_excerpt(name.hospital, number, address));
    return forget();
  };
  // A withdrawal cannot be undone, and a node that is catching up may see an older keyslot.
  const bool has_med = context_.is_sup_current() && context_.chains().heights().med_final >= context_.chains().sup().anchor().height;
  const auto account = has_med ? step.get(roles::med_accounts, name.patient) : std::nullopt;
  const std::vector<Bytes32> keyslots = account ? context_.chains().keyslots_of(*account) : std::vector<Bytes32>();
  if (roles::has_excerpt_ended(step, name, parties.signers, keyslots)) return withdraw();
  if (row->checked == entry->number && !step.get(roles::due_inherited_excerpts, name)) return std::nullopt;
  if (loaded == nullptr || loaded->number != entry->number) return step.get(roles::excerpt_changes, {name.hospital, entry->number});

  auto excerpt = roles::open_excerpt(name.patient, row->keys.key, *loaded);
  if (!excerpt) return withdraw();
  row->checked = entry->number;
  if (roles::prune_excerpt(step, context_.self(), name.patient, *excerpt)) {
    source_.publish(step, roles::seal_excerpt(name, row->keys, number, *excerpt, context_.random()));
    row->checked = number;
  }
  step.put(roles::inherited_excerpts, name, *row);
  step.erase(roles::due_inherited_excerpts, name);
  return std::nullopt;
}

}  // namespace caduceus
