#include "core/roles/hospital/emergency/own_excerpts.h"

#include <algorithm>

#include "core/roles/emergency/index_entries.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/patient_rows.h"

namespace caduceus::roles {
namespace {

bool may_have_excerpt(const WriteSet& step, const Identity& hospital, const Identity& patient) {
  return !step.get(ended_agreements, patient) && !step.get(replaced_patients, patient) && !has_choice(step, patient, subject_of(hospital));
}

// Returns the first record that can have changed the excerpts, if nothing else can have.
std::optional<RecordPlace> first_changed_record(const ExcerptTask& task) {
  if (task.is_comparison || task.dues.urgent || !task.dues.gathered || !task.doubted.empty() || !task.has_its_slots()) return std::nullopt;
  return task.dues.gathered->from;
}

}  // namespace

bool ExcerptTask::has_its_slots() const {
  const auto is_wanted = [&](const OwnExcerpt& one) { return std::ranges::count(slots, one.slot) > 0; };
  return slots.size() == own.excerpts.items.size() && std::ranges::all_of(own.excerpts.items, is_wanted);
}

ExcerptTask excerpt_task(const WriteSet& step, const Identity& hospital, const Identity& patient, const NamedKeyslots& named) {
  ExcerptTask task{hospital, patient, excerpt_dues(step, patient), step.get(own_excerpts, patient).value_or(OwnExcerpts{}), named.slots};
  // An exclusion has to hold before every holder has been asked for lost changes.
  const std::uint64_t unchecked = task.dues.urgent ? step.get(unchecked_excerpts, Byte{0}).value_or(0) : 0;
  for (const OwnExcerpt& one : task.own.excerpts.items) {
    const auto entry = step.get(excerpt_entries, {hospital, one.address});
    if (!entry || entry->number != one.number || one.number <= unchecked) task.doubted.insert(one.address);
    // A node that is still fetching MED sees no keyslot, so only a final block ends one.
    const bool stays = !named.has_final && task.slots.size() < OwnExcerpts::most;
    if (stays && std::ranges::count(task.slots, one.slot) == 0) task.slots.push_back(one.slot);
  }
  if (!task.slots.empty() && !may_have_excerpt(step, hospital, patient)) task.slots.clear();
  return task;
}

ExcerptPlan plan_excerpts(const WriteSet& step, const ExcerptTask& task, Unanalysed unanalysed,
                          const std::set<TransactionHash>& unreadable) {
  if (const auto from = first_changed_record(task)) {
    const LaterRecords later = judge_later_records(step, task.patient, *from);
    if (later == LaterRecords::irrelevant) return {};
    if (later == LaterRecords::unanalysed && unanalysed == Unanalysed::await) return {.awaits_analysis = true};
  }
  ExcerptPlan plan;
  std::set<Bytes32> addresses;
  if (const auto link = task.slots.empty() ? Checked<Visit>(reject(Reject::visit_unknown)) : active_visit_of(step, task.patient)) {
    plan.draft = select_excerpt(step, task.hospital, task.patient, unreadable);
    if (plan.draft.awaits_analysis() && unanalysed == Unanalysed::await) return {.awaits_analysis = true};
    if (unanalysed == Unanalysed::count) plan.draft.excerpt.left_out += plan.draft.unanalysed;
    plan.digest = plan.draft.digest();
    for (const Bytes32& slot : task.slots) {
      ExcerptKeys keys = excerpt_keys(list_token(link->agreement.factors(), slot));
      const Bytes32 address = excerpt_address(task.patient, task.hospital, slot, excerpt_locator(keys.key));
      addresses.insert(address);
      const auto is_current = [&](const OwnExcerpt& one) { return one.address == address && one.digest == plan.digest; };
      if (task.doubted.contains(address) || std::ranges::none_of(task.own.excerpts.items, is_current))
        plan.written.push_back({slot, std::move(keys)});
    }
  }
  for (const OwnExcerpt& one : task.own.excerpts.items) {
    if (!addresses.contains(one.address)) plan.withdrawn.push_back(one.address);
  }
  return plan;
}

std::vector<ListedChange> make_changes(const ExcerptTask& task, const ExcerptPlan& plan, std::uint64_t first, Rng& rng) {
  std::vector<ListedChange> changes;
  changes.reserve(plan.written.size() + plan.withdrawn.size());
  for (const ExcerptPlan::Written& one : plan.written)
    changes.push_back(seal_excerpt({task.patient, task.hospital, one.slot}, one.keys, first + changes.size(), plan.draft.excerpt, rng));
  for (const Bytes32& address : plan.withdrawn) changes.push_back(withdraw_excerpt(task.hospital, first + changes.size(), address));
  return changes;
}

bool complete_task(WriteSet& step, const ExcerptTask& task, const ExcerptPlan& plan, std::vector<ListedChange> changes) {
  if (!plan.written.empty() && excerpt_dues(step, task.patient).urgent != task.dues.urgent) return false;
  clear_excerpt_dues(step, task.patient, task.dues);
  if (plan.draft.awaits_analysis()) queue_excerpt(step, task.patient, ExcerptQueue::gathered);
  if (changes.empty()) return true;
  OwnExcerpts own = task.own;
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const ExcerptChange& change = changes[i].change;
    std::erase_if(own.excerpts.items, [&](const OwnExcerpt& one) { return one.address == change.address; });
    if (change.is_withdrawal()) {
      step.erase(patients_by_excerpt, change.address);
    } else {
      own.excerpts.items.push_back({plan.written.at(i).slot, change.address, plan.digest, change.number});
      step.put(patients_by_excerpt, change.address, task.patient);
    }
    own.newest = change.number;
    store_change(step, std::move(changes[i]));
  }
  step.put(own_excerpts, task.patient, own);
  return true;
}

bool take_back_change(WriteSet& step, const ListedChange& listed) {
  if (!is_new_change(step, listed.change)) return false;
  const auto patient = step.get(patients_by_excerpt, listed.change.address);
  if (!patient && !listed.change.is_withdrawal()) return true;
  // Storing it makes the next number higher, whatever the clock says, and makes the patient's next task doubt the address.
  store_change(step, listed);
  if (patient) queue_excerpt(step, *patient);
  return false;
}

}  // namespace caduceus::roles
