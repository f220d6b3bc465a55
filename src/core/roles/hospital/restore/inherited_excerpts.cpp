#include "core/roles/hospital/restore/inherited_excerpts.h"

#include <algorithm>
#include <set>

#include "core/roles/emergency/index_entries.h"
#include "core/roles/hospital/consent/emergency_cover.h"
#include "core/roles/hospital/emergency/own_excerpts.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

// Finds a record of an excerpt in the successor's file.
std::optional<std::size_t> index_at_successor(const WriteSet& step, const PatientFile& file, const TransactionHash& htxm) {
  const auto held = step.get(held_records, htxm);
  return held && held->patient == file.patient() ? file.index_of(fact_number(held->place)) : std::nullopt;
}

// Returns what is left of an item, without its description, once its record may no longer be read; otherwise the item itself.
// `record` is null if the successor's file lacks it.
CatalogueItem item_at_successor(const WriteSet& step, const FileRecord* record, const CatalogueItem& item) {
  CatalogueItem bare{item.place, ItemState::erased, item.terms, item.earlier};
  if (const auto waiting = step.get(inherited_records, hash_of(*item.terms))) return waiting->is_erased ? bare : item;
  if (record == nullptr) return item;
  if (record->is_erased) return bare;
  if (item.state != ItemState::current || (record->state == RecordState::current && !record->is_hidden)) return item;
  bare.state = item_state(record->state);
  bare.is_hidden = record->is_hidden;
  return bare;
}

// A removal is for good, so a record that only awaits its analysis stays. That analysis queues the excerpt again.
bool is_left_out_for_certain(const FileCover& cover, std::size_t i) {
  return !cover.records[i].is_in && !(cover.awaits_analysis && cover.records[i].held_back);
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
  const PatientFile file(step, self, patient);
  const FileCover cover = emergency_cover(step, file, std::nullopt);
  std::vector<CatalogueItem> items;
  std::set<TransactionHash> removed;
  std::set<RecordPlace> removed_places, missing;
  for (const CatalogueItem& item : excerpt.page.items.items) {
    const auto i = item.terms ? index_at_successor(step, file, hash_of(*item.terms)) : std::nullopt;
    const CatalogueItem left = item.terms ? item_at_successor(step, i ? &file.records()[*i] : nullptr, item) : item;
    const bool is_left_out = i && is_left_out_for_certain(cover, *i);
    if (!is_left_out) items.push_back(left);
    if (!is_left_out && left == item) continue;
    removed.insert(hash_of(*item.terms));
    removed_places.insert(item.place);
    // A withdrawn record updates nothing. A hidden one may come back, and a correction is not in this excerpt.
    if (!has_bytes_in_excerpt(item) || left.state == ItemState::withdrawn) continue;
    missing.insert(item.place);
    if (!is_left_out && left.state != ItemState::erased) ++excerpt.left_out;
    if (is_left_out && cover.records[*i].held_back) ++excerpt.page.unreadable;
  }
  excerpt.page.items.items = std::move(items);
  excerpt.mark_updates_by(missing);
  std::erase_if(excerpt.records.items, [&](const ExcerptRecord& record) { return removed.contains(record.head.htxm); });
  if (auto& tags = excerpt.page.stop_tags)
    std::erase_if(tags->medicines.items, [&](const TaggedMedicine& one) { return removed_places.contains(one.record); });
  return !removed.empty();
}

}  // namespace caduceus::roles
