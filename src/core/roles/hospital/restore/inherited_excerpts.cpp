#include "core/roles/hospital/restore/inherited_excerpts.h"

#include <algorithm>
#include <set>

#include "core/roles/emergency/index_entries.h"
#include "core/roles/hospital/emergency/own_excerpts.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

// Returns what is left of an item, without its description, once its record may no longer be read; otherwise the item itself.
// An excluded record leaves nothing.
std::optional<CatalogueItem> item_at_successor(const WriteSet& step, const PatientFile& file, const Identity& patient,
                                               const CatalogueItem& item) {
  const TransactionHash htxm = hash_of(*item.terms);
  CatalogueItem bare{item.place, ItemState::erased, item.terms, item.earlier};
  if (const auto waiting = step.get(inherited_records, htxm)) return waiting->is_erased ? bare : item;
  const auto held = step.get(held_records, htxm);
  if (!held || held->patient != patient) return item;
  const FileRecord& record = file.at(held->place);
  if (!record.is_for_emergencies()) return std::nullopt;
  if (record.is_erased) return bare;
  if (item.state != ItemState::current || (record.state == RecordState::current && !record.is_hidden)) return item;
  bare.state = item_state(record.state);
  bare.is_hidden = record.is_hidden;
  return bare;
}

}  // namespace

ConsolePage<ExcerptToHandOver> excerpts_to_hand_over(const WriteSet& step, const Identity& self, const AskExcerptsToHandOver& ask) {
  // Decoding a link takes as long as a pairing.
  constexpr std::size_t at_once = 32;
  ConsolePage<ExcerptToHandOver> page;
  if (ask.are_inherited) {
    for (const auto& [name, row] : read_page(step, inherited_excerpts, {}, ask.cursor, page.next))
      page.rows.items.push_back({name, Wiped(row.keys.key.expose()), Wiped(row.keys.token.expose())});
    return page;
  }
  for (const auto& [patient, own] : read_page(step, own_excerpts, {}, ask.cursor, page.next, at_once)) {
    const auto link = active_visit_of(step, patient);
    if (!link) continue;
    for (const OwnExcerpt& one : own.excerpts.items) {
      const ExcerptKeys keys = excerpt_keys(list_token(link->agreement.factors(), one.slot));
      page.rows.items.push_back({{patient, self, one.slot}, Wiped(keys.key.expose()), Wiped(keys.token.expose())});
    }
  }
  return page;
}

bool has_excerpt_ended(const WriteSet& step, const ExcerptName& name, std::span<const Identity> signers,
                       std::span<const Bytes32> named_slots) {
  // A node that is still fetching MED finds no keyslot there.
  if (!named_slots.empty() && std::ranges::count(named_slots, name.slot) == 0) return true;
  if (step.get(replaced_patients, name.patient) || step.get(ended_agreements, name.patient)) return true;
  if (patient_standing(step, name.patient).is_closed()) return true;
  return std::ranges::any_of(signers, [&](const Identity& one) { return has_choice(step, name.patient, subject_of(one)); });
}

bool prune_excerpt(const WriteSet& step, const Identity& self, const Identity& patient, Excerpt& excerpt) {
  const PatientFile file(step, self, patient, PatientFile::Facts::skipped);
  std::vector<CatalogueItem> items;
  std::set<TransactionHash> removed;
  std::set<RecordPlace> missing;
  for (const CatalogueItem& item : excerpt.page.items.items) {
    const auto left = item.terms ? item_at_successor(step, file, patient, item) : item;
    if (left) items.push_back(*left);
    if (left == item) continue;
    removed.insert(hash_of(*item.terms));
    // A hidden record may come back, and a correction is not in this excerpt.
    if (left && has_bytes_in_excerpt(item) && (left->is_hidden || left->state == ItemState::corrected)) missing.insert(item.place);
  }
  excerpt.page.items.items = std::move(items);
  excerpt.left_out += static_cast<std::uint32_t>(missing.size());
  excerpt.mark_updates_by(missing);
  std::erase_if(excerpt.records.items, [&](const ExcerptRecord& record) { return removed.contains(record.head.htxm); });
  return !removed.empty();
}

}  // namespace caduceus::roles
