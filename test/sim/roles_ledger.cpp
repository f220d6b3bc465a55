#include "test/sim/roles_ledger.h"

#include <algorithm>

#include "core/sup/transition.h"
#include "test/sim/roles_custody_checker.h"
#include "test/sim/roles_world.h"

namespace caduceus::sim {
namespace {

constexpr std::uint64_t sblock_every = 2'000, mblock_every = 5'000;  // ms
constexpr std::size_t blocks_until_final = 2;

void for_each_slot(const Bundle& bundle, const auto& visit) {
  visit(bundle.hospital, bundle.slot);
  for (const RecordGroup& group : bundle.groups.items) visit(group.doctor, group.slot);
}

}  // namespace

RolesLedger::RolesLedger(Kernel& kernel, const RolesWorld& world)
    : kernel_(kernel), world_(world), sblocks_{world.sup()}, seats_(world.genesis().seat_rules()) {}

void RolesLedger::start(CustodyChecker* custody) {
  custody_ = custody;
  next_sblock();
  next_mblock();
}

void RolesLedger::next_sblock() {
  sup::Transition next(sup(), {{}, height() + 1, now()}, world_.genesis().anchoring, &seats_);
  for (Waiting& one : std::exchange(waiting_, {})) {
    if (kernel_.happens(4)) {
      waiting_.push_back(std::move(one));  // for a later block
      continue;
    }
    const Checked<void> applied = next.apply(one.transaction);
    if (one.then) one.then(applied.map([this] { return sup::Committed{height() + 1, now()}; }));
    if (!applied) continue;
    if (const auto* const answer = std::get_if<DisputeAnswer>(&one.transaction)) answers_.emplace(answer->terms.dispute, answer->terms);
    if (const auto* const word = std::get_if<CustodyTransaction>(&one.transaction)) custody_->committed(word->terms);
  }
  sblocks_.push_back(next.state());
  if (custody_ != nullptr) custody_->block_made();
  kernel_.after(sblock_every, [this] { next_sblock(); });
}

void RolesLedger::revoke(const Identity& doctor) { submit(SupTransaction(world_.revocation(doctor))); }

std::vector<std::pair<TransactionHash, sup::EmergencyRecord>> RolesLedger::emergencies(Height from) const {
  std::vector<std::pair<TransactionHash, sup::EmergencyRecord>> all;
  sup().for_each_emergency(from, [&](const TransactionHash& htxu, const sup::EmergencyRecord& record) {
    all.emplace_back(htxu, record);
    return true;
  });
  return all;
}

std::optional<DisputeAnswerTerms> RolesLedger::answer(const TransactionHash& dispute) const {
  const auto found = answers_.find(dispute);
  return found == answers_.end() ? std::nullopt : std::optional(found->second);
}

std::optional<sup::Committed> RolesLedger::revocation(const Identity& doctor) const {
  return sup().committed(hash_of(world_.revocation(doctor).terms));
}

std::vector<Bundle> RolesLedger::take_bundles() {
  std::vector<Bundle> taken;
  std::set<std::pair<Identity, Slot>> used;
  for (Bundle& one : std::exchange(bundles_, {})) {
    bool is_new = true;
    for_each_slot(one, [&](const Identity& signer, const Slot& slot) {
      is_new = is_new && !used.contains({signer, slot}) && !used_slots(signer).contains(slot);
    });
    if (!is_new) continue;
    for_each_slot(one, [&](const Identity& signer, const Slot& slot) { used.emplace(signer, slot); });
    taken.push_back(std::move(one));
  }
  return taken;
}

std::set<Slot> RolesLedger::used_slots(const Identity& signer) const {
  const auto final = slots_.find(signer);
  std::set<Slot> used = final == slots_.end() ? std::set<Slot>() : final->second;
  for (const Mblock& block : open_) {
    for (const Bundle& bundle : block.bundles) {
      for_each_slot(bundle, [&](const Identity& who, const Slot& slot) {
        if (who == signer) used.insert(slot);
      });
    }
  }
  return used;
}

// Makes a block, or loses the newest one that is not final, with all that it had.
void RolesLedger::next_mblock() {
  if (!open_.empty() && kernel_.happens(8)) {
    for (const Bundle& bundle : open_.back().bundles) {
      for (const TransactionHash& htxm : record_hashes(bundle)) records_.erase(htxm);
    }
    open_.pop_back();
  } else {
    ++mblocks_;
    open_.push_back({mblocks_, take_bundles(), std::exchange(calls_, {})});
    std::ranges::sort(open_.back().calls, {}, &Call::number);
    place(open_.back(), Fate::in_block);
  }
  if (open_.size() > blocks_until_final) {
    place(open_.front(), Fate::final);
    for (const Bundle& bundle : open_.front().bundles) {
      for_each_slot(bundle, [&](const Identity& signer, const Slot& slot) { slots_[signer].insert(slot); });
    }
    for (const Call& call : open_.front().calls) execute(call);
    open_.erase(open_.begin());
  }
  kernel_.after(mblock_every, [this] { next_mblock(); });
}

void RolesLedger::place(const Mblock& block, Fate fate) {
  for (const Bundle& bundle : block.bundles) {
    for (const RecordGroup& group : bundle.groups.items) {
      for (const RecordLine& line : group.records.items) {
        const RecordTerms terms{group.doctor, bundle.hospital, line.record, line.written};
        records_.insert_or_assign(hash_of(terms), Place{terms, block.height, fate});
      }
    }
  }
}

void RolesLedger::execute(const Call& call) {
  std::uint64_t& next = next_calls_[call.account];
  if (call.number != next) return;
  const auto changes = med::run_emr_index(*this, call);
  if (!changes) return;
  ++next;
  for (const med::StorageChange& change : *changes) {
    if (change.value.empty()) {
      storage_.erase(change.key);
    } else {
      storage_.insert_or_assign(change.key, change.value);
    }
  }
}

std::optional<RolesLedger::Place> RolesLedger::find(const TransactionHash& htxm) const {
  const auto found = records_.find(htxm);
  return found == records_.end() ? std::nullopt : std::optional(found->second);
}

std::uint64_t RolesLedger::next_call(const Identity& account) const {
  const auto found = next_calls_.find(account);
  return found == next_calls_.end() ? 0 : found->second;
}

std::optional<Bytes> RolesLedger::get(ByteView key) const {
  const auto found = storage_.find(Bytes(key.begin(), key.end()));
  return found == storage_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace caduceus::sim
