#include "host/hospital/emergency/lost_excerpts.h"

#include <algorithm>

namespace caduceus {

void LostExcerpts::note_start() {
  roles::WriteSet step = context_.step();
  if (step.get(roles::unchecked_excerpts, Byte{0})) return;
  step.put(roles::unchecked_excerpts, Byte{0}, roles::excerpt_list_of(step, context_.self()).newest);
  context_.write(step, [] {});
}

void LostExcerpts::ask_holders() {
  roles::WriteSet step = context_.step();
  const auto unchecked = step.get(roles::unchecked_excerpts, Byte{0});
  if (!unchecked) return;
  bool are_read = true;
  for (const Identity& name : copies_.parties_of(context_.self()).holders) {
    const Holder& holder = holders_.try_emplace(name, Holder{*unchecked}).first->second;
    are_read = are_read && holder.is_read;
    if (!holder.is_read && !holder.is_asked) ask(name);
  }
  if (!are_read) return;
  step.erase(roles::unchecked_excerpts, Byte{0});
  context_.write(step, [] {});
}

void LostExcerpts::ask(const Identity& holder) {
  holders_.at(holder).is_asked = true;
  copies_.ask(holder, {context_.self(), holders_.at(holder).cursor}, [this, holder](std::optional<roles::ExcerptChanges> answer) {
    Holder& state = holders_.at(holder);
    if (answer && !answer->changes.items.empty()) return verify(holder, *std::move(answer));
    state.is_asked = false;
    state.is_read = answer && answer->newest <= state.cursor;
  });
}

void LostExcerpts::verify(const Identity& holder, roles::ExcerptChanges answer) {
  std::vector<roles::ListedChange>& changes = answer.changes.items;
  const std::uint64_t last = changes.back().change.number;
  const roles::WriteSet step = context_.step();
  std::erase_if(changes,
                [&](const auto& one) { return one.change.hospital != context_.self() || !roles::is_new_change(step, one.change); });
  context_.work(
      [this, lost = std::move(changes)](RecordContext::Worker& /*own*/) mutable {
        const VerificationKey own = context_.keys().keys.signing.verification_key();
        std::erase_if(lost, [&](const roles::ListedChange& one) { return !roles::verify(context_.ppub(), own, one); });
        return std::move(lost);
      },
      [this, holder, last](const std::vector<roles::ListedChange>& verified) { take(holder, verified, last); });
}

void LostExcerpts::take(const Identity& holder, const std::vector<roles::ListedChange>& changes, std::uint64_t last) {
  roles::WriteSet step = context_.step();
  std::vector<Bytes32> unknown;
  std::uint64_t floor = 0;
  for (const roles::ListedChange& one : changes) {
    if (roles::take_back_change(step, one)) unknown.push_back(one.change.address);
    floor = std::max(floor, one.change.number);
  }
  if (!step.writes().empty()) context_.write(step, [] {});
  const auto go_on = [this, holder, last] {
    Holder& state = holders_.at(holder);
    state.is_asked = false;
    if (std::exchange(state.cursor, std::max(state.cursor, last)) < last) ask(holder);
  };
  if (unknown.empty()) return go_on();
  const auto withdraw = [self = context_.self(), unknown](std::uint64_t first) {
    std::vector<roles::ListedChange> withdrawals;
    withdrawals.reserve(unknown.size());
    for (const Bytes32& address : unknown) withdrawals.push_back(roles::withdraw_excerpt(self, first + withdrawals.size(), address));
    return withdrawals;
  };
  updates_.sign_next(floor, withdraw, [this, go_on](std::vector<roles::ListedChange> withdrawals) {
    roles::WriteSet later = context_.step();
    for (roles::ListedChange& one : withdrawals) {
      // An update may have made that excerpt again meanwhile.
      if (const auto patient = later.get(roles::patients_by_excerpt, one.change.address)) roles::queue_excerpt(later, *patient);
      roles::store_change(later, std::move(one));
    }
    context_.write(later, go_on);
  });
}

}  // namespace caduceus
