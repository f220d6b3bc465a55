#include "host/hospital/emergency/excerpt_source.h"

#include <algorithm>
#include <iostream>

#include "core/roles/hospital/emergency/own_excerpts.h"
#include "core/roles/hospital/state/inherited_excerpt_rows.h"

namespace caduceus {

void ExcerptSource::on(const RecordCall& call, const roles::AskExcerptChanges& ask) {
  const roles::ExcerptParties parties = copies_.parties_of(ask.hospital);
  const bool is_own = ask.hospital == context_.self(), is_for_holder = parties.is_holder(call.caller);
  // A signer's question prompts its holders.
  if (parties.is_signer(call.caller)) copies_.refresh(ask.hospital);
  if (is_for_holder && signs(ask.hospital)) confirm(ask.hospital, call.caller, ask.after);
  const roles::WriteSet step = context_.step();
  roles::ExcerptChanges answer{{}, roles::excerpt_list_of(step, ask.hospital).newest};
  if (!is_for_holder && !parties.is_signer(call.caller)) return context_.answer(call, roles::response_with(answer));
  answer.as_of = !is_own ? copies_.as_of(ask.hospital) : own_as_of_ ? own_as_of_() : Time{};
  auto rows = roles::changes_after(step, ask.hospital, ask.after);
  if (rows.empty()) return context_.answer(call, roles::response_with(answer));
  read(ask.hospital, std::move(rows), false, [this, call, answer](std::vector<roles::ListedChange> changes) mutable {
    if (changes.empty()) return context_.refuse(call, Reject::hospital_busy);
    answer.changes.items = std::move(changes);
    // No holder may get a change that a crash could still undo.
    context_.commit(call, context_.step(), roles::response_with(std::move(answer)));
  });
}

bool ExcerptSource::signs(const Identity& hospital) const {
  if (hospital == context_.self()) return true;
  const std::vector<Identity> signers = copies_.parties_of(hospital).signers;
  return !signers.empty() && signers.back() == context_.self();
}

std::vector<Identity> ExcerptSource::other_holders(const Identity& hospital) const {
  std::vector<Identity> holders = copies_.parties_of(hospital).holders;
  std::erase(holders, context_.self());
  return holders;
}

void ExcerptSource::confirm(const Identity& hospital, const Identity& holder, std::uint64_t number) {
  roles::WriteSet step = context_.step();
  roles::ExcerptListHead head = roles::excerpt_list_of(step, hospital);
  Confirmation& confirmed = confirmed_[{hospital, holder}];
  confirmed.number = number;
  if (number >= head.newest) confirmed.was_current = context_.now();
  if (head.newest > 0 && !std::exchange(head.was_fetched, true)) {
    step.put(roles::excerpt_lists, hospital, head);
    context_.write(step, [] {});
  }
  for (const auto& [id, waiter] : waiters_) {
    if (waiter.hospital == hospital && waiter.number <= number) context_.after({}, [this, held = id] { release(held, true); });
  }
}

roles::ExcerptStatus ExcerptSource::status(std::uint64_t due) {
  const Identity& self = context_.self();
  const roles::WriteSet step = context_.step();
  const roles::ExcerptListHead own = roles::excerpt_list_of(step, self);
  roles::ExcerptStatus found{own.excerpts, due};
  // A hospital that has left no longer revises what it has inherited.
  if (context_.is_seated(self))
    step.for_each_under(roles::due_inherited_excerpts, {}, [&](const roles::ExcerptName& /*name*/, Byte /*one*/) { ++found.due; });
  step.for_each_under(roles::excerpt_lists, {}, [&](const Identity& hospital, const roles::ExcerptListHead& head) {
    if (hospital == self) return;
    found.held += head.excerpts;
    found.held_bytes += head.bytes;
  });
  const roles::ExcerptParties parties = copies_.parties_of(self);
  for (const Identity& holder : parties.holders) {
    const Confirmation& confirmed = confirmed_[{self, holder}];
    roles::HolderProgress& progress = found.holders.items.emplace_back(roles::HolderProgress{holder});
    if (confirmed.number < own.newest) progress.behind_since = std::max(confirmed.was_current, started_);
    // The other holder asks the successor, and confirms nothing here any more.
    if (parties.is_signer(holder) && !progress.behind_since) break;
  }
  return found;
}

bool ExcerptSource::is_held(const Identity& hospital, std::uint64_t number) {
  const std::vector<Identity> holders = other_holders(hospital);
  const auto has_it = [&](const Identity& holder) { return confirmed_[{hospital, holder}].number >= number; };
  return holders.empty() || !roles::excerpt_list_of(context_.step(), hospital).was_fetched || std::ranges::any_of(holders, has_it);
}

void ExcerptSource::when_held(const Identity& hospital, std::uint64_t number, std::chrono::milliseconds patience,
                              std::function<void(bool)> then) {
  if (is_held(hospital, number)) return then(true);
  waiters_.emplace(++last_waiter_, Waiter{hospital, number, std::move(then)});
  context_.after(patience, [this, id = last_waiter_] { release(id, false); });
  for (const Identity& holder : other_holders(hospital))
    copies_.ask(holder, {hospital, UINT64_MAX}, [](const std::optional<roles::ExcerptChanges>&) {});
}

void ExcerptSource::release(std::uint64_t waiter, bool has_succeeded) {
  if (auto waiting = waiters_.extract(waiter)) waiting.mapped().then(has_succeeded);
}

void ExcerptSource::read(const Identity& hospital, std::vector<roles::StoredChange> rows, bool is_urgent, Loaded then) {
  constexpr std::chrono::seconds patience{3};
  std::vector<roles::BlobReference> blobs;
  for (const roles::StoredChange& row : rows) {
    if (!row.value) blobs.push_back(row.blob);
  }
  auto arrived = [this, hospital, wanted = std::move(rows), done = std::move(then)](const LongValueReader::Values& values) mutable {
    std::vector<roles::ListedChange> changes;
    auto next = values.begin();
    for (roles::StoredChange& row : wanted) {
      if (!row.value) {
        if (next == values.end()) break;
        if (!*next) {
          replace_lost(hospital, row);
          break;
        }
        row.value = decode<roles::ListedChange>((*next++)->expose()).value();
      }
      changes.push_back(*std::move(row.value));
    }
    done(std::move(changes));
  };
  context_.long_values().read({std::move(blobs), std::move(arrived), patience, is_urgent});
}

void ExcerptSource::replace_lost(const Identity& hospital, const roles::StoredChange& row) {
  roles::WriteSet step = context_.step();
  const auto entry = step.get(roles::excerpt_entries, {hospital, row.summary.address});
  const auto present = entry ? step.get(roles::excerpt_changes, {hospital, entry->number}) : std::nullopt;
  if (!present || present->value || present->blob.id != row.blob.id) return;
  std::clog << "excerpts: the blob of an excerpt of " << hospital.name.value << " is lost or damaged: check the disk or S3 service\n";
  if (signs(hospital)) {
    // Holders read in order, so the list has to go on past it.
    publish(step, roles::withdraw_excerpt(hospital, roles::next_excerpt_number(step, hospital, context_.now()), row.summary.address));
    if (const auto patient = step.get(roles::patients_by_excerpt, row.summary.address)) roles::queue_excerpt(step, *patient);
  } else {
    roles::forget_change(step, hospital, row.summary.address);
  }
  context_.write(step, [] {});
}

void ExcerptSource::publish(roles::WriteSet& step, roles::ListedChange listed) {
  roles::sign_change(context_.ppub(), context_.keys().keys.signing, listed.change, context_.random());
  CHECK(roles::store_change(step, std::move(listed)));
}

}  // namespace caduceus
