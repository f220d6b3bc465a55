#include "core/roles/hospital/catalogues.h"

#include "core/crypto/hash.h"
#include "core/roles/hospital/authorship.h"
#include "core/roles/hospital/coverage.h"
#include "core/roles/hospital/hospital_readmission.h"
#include "core/roles/hospital/hospital_sharing.h"

namespace caduceus::roles {
namespace {

using FileVersion = std::pair<Identity, std::uint64_t>;

struct CatalogueHead {
  FileVersion file{};  // from which it was made
  CatalogueCursor cursor{};
  List<std::uint16_t, CataloguePage::most_tags> outdated_tags{};
  std::uint32_t unreadable = 0;

  static auto fields(auto& self, auto visit) { return visit(self.file, self.cursor, self.outdated_tags, self.unreadable); }
};
struct CatalogueChange {
  TransactionHash htxm{};
  Bytes32 hash{};  // of the cursor after it

  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.hash); }
};

constexpr Table<RightId, CatalogueHead> catalogue_heads{hospital_table::catalogue_heads};
// A stored item has no title or keyword, so that none outlives its record's erasure.
constexpr Table<std::pair<RightId, TransactionHash>, CatalogueItem> catalogue_rows{hospital_table::catalogue_rows};
constexpr Table<std::pair<RightId, std::uint64_t>, CatalogueChange> catalogue_changes{hospital_table::catalogue_changes};

using CatalogueItems = std::map<TransactionHash, CatalogueItem>;

// Returns the rows under one right, by the rest of their keys.
template <class K, class V>
std::map<K, V> rows_of_right(const WriteSet& step, const Table<std::pair<RightId, K>, V>& table, const RightId& right) {
  std::map<K, V> rows;
  step.for_each_under(table, right, [&](const auto& key, V value) {
    rows.emplace(key.second, std::move(value));
    return true;
  });
  return rows;
}

void erase_rows_of_right(WriteSet& step, const auto& table, const RightId& right) {
  for (const auto& row : rows_of_right(step, table, right)) step.erase(table, {right, row.first});
}

FileVersion file_version_of(const WriteSet& step, const KnownRight& right) {
  const Identity name = std::holds_alternative<KnownAuthor>(right.basis) ? file_name_of(step, right.patient) : right.patient;
  return {name, step.get(file_versions, name).value_or(0)};
}

const Policy* catalogue_policy_of(const KnownRight& right) {
  const auto* const grant = std::get_if<KnownGrant>(&right.basis);
  return grant != nullptr && is_catalogue_grant(grant->policy) ? &grant->policy : nullptr;
}

CatalogueItem item_of(const PatientFile& file, const HeldRecord& record, const RecordCover& cover) {
  CatalogueItem item{record.place, ItemState::erased, record.terms};
  if (record.is_erased) return item;
  const StatedStatus status = file.status_of(record);
  item.state = item_state(status.state);
  item.corrected_by = status.corrected_by;
  if (item.state != ItemState::current) {
    // The whole list in every version would grow with the square of the corrections.
    if (record.note.value && record.note.value->replaces) item.earlier.items.push_back(*record.note.value->replaces);
    return item;
  }
  item.earlier.items = file.revisions().earlier_versions(hash_of(record.terms));
  item.earlier.items.resize(std::min(item.earlier.items.size(), CatalogueItem::most_earlier));
  std::copy_n(cover.outdated.begin(), std::min(cover.outdated.size(), CatalogueItem::most_outdated),
              std::back_inserter(item.outdated.items));
  return item;
}

// Returns what a catalogue that had `before` has now.
CatalogueItems items_of(const PatientFile& file, const FileCover& cover, const CatalogueItems& before) {
  CatalogueItems items;
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    const HeldRecord& record = file.records()[i];
    const TransactionHash htxm = hash_of(record.terms);
    // An erased record has no topic any more, yet its reader has to delete the copy.
    const bool was_listed = record.is_erased && before.contains(htxm) && before.at(htxm).state != ItemState::gone;
    if (cover.records[i].is_in || was_listed) items.emplace(htxm, item_of(file, record, cover.records[i]));
  }
  for (auto& [htxm, item] : items) {
    if (item.corrected_by && !items.contains(*item.corrected_by)) item.corrected_by.reset();
  }
  for (const auto& [htxm, item] : before) items.try_emplace(htxm, CatalogueItem{item.place, ItemState::gone});
  return items;
}

// Appends a change for each item that differs, the newest record first.
void append_changes(WriteSet& step, const RightId& right, const PatientFile& file, const FileCover& cover, CatalogueCursor& cursor) {
  const CatalogueItems before = rows_of_right(step, catalogue_rows, right), items = items_of(file, cover, before);
  std::vector<std::pair<RecordPlace, TransactionHash>> changed;
  for (const auto& [htxm, item] : items) {
    if (!before.contains(htxm) || before.at(htxm) != item) changed.emplace_back(item.place, htxm);
  }
  std::ranges::sort(changed, std::greater());
  for (const auto& [place, htxm] : changed) {
    cursor = {cursor.change + 1, hash({as_bytes("catalogue change"), right, cursor.hash, encode(items.at(htxm))})};
    step.put(catalogue_rows, {right, htxm}, items.at(htxm));
    step.put(catalogue_changes, {right, cursor.change}, {htxm, cursor.hash});
  }
}

// A reader gets one message until they list again, so a feed fills no mailbox.
void send_prompts(WriteSet& step, const KnownRight& right, const Identity* lister) {
  for (const auto& [reader, state] : rows_of_right(step, right_readers, right.id)) {
    if (state.is_prompted || (lister != nullptr && reader == *lister)) continue;
    step.put(right_readers, {right.id, reader}, {right.patient, true});
    notify(step, {reader, CatalogueChanged{right.patient}});
  }
}

Checked<CatalogueHead> update_catalogue(WriteSet& step, const Identity& hospital, const KnownRight& right, const Identity* lister) {
  const FileVersion version = file_version_of(step, right);
  CatalogueHead before = step.get(catalogue_heads, right.id).value_or(CatalogueHead{});
  if (before.file == version) return before;
  const PatientFile file(step, hospital, version.first);
  const FileCover cover = cover_file(step, file, right);
  if (cover.awaits_analysis) return reject(Reject::hospital_busy);
  CatalogueHead head{version, before.cursor, {cover.outdated_tags}};
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    if (cover.records[i].held_back == HeldBackReason::unreadable && file.status_of(file.records()[i]).state != RecordState::withdrawn)
      ++head.unreadable;
  }
  append_changes(step, right.id, file, cover, head.cursor);
  step.put(catalogue_heads, right.id, head);
  step.put(file_versions, version.first, version.second);
  if (head.cursor != before.cursor && catalogue_policy_of(right) != nullptr) send_prompts(step, right, lister);
  return head;
}

// Returns false if the item does not fit.
bool add_to_page(const WriteSet& step, const KnownRight& right, const TransactionHash& htxm, CataloguePage& page, std::size_t& room) {
  const auto* const emergency = std::get_if<KnownEmergency>(&right.basis);
  const bool has_tokens = emergency != nullptr && !emergency->handover;
  CatalogueItem item = step.get(catalogue_rows, {right.id, htxm}).value();
  std::optional<SecretKey> token;
  if (item.state == ItemState::current || item.state == ItemState::withdrawal) {
    const HeldRecord record = step.get(held_records, htxm).value();
    item.title = record.title;
    item.media_type.value = record.media_type.value;
    item.size = record.size;
    if (emergency != nullptr) item.keywords.items = emergency_keywords(record);
    if (has_tokens) token = emergency_token(record.factor, *emergency->slot);
  }
  const std::size_t size = encode(item).size() + encode_secret(token).size();
  if (size > room) return false;
  room -= size;
  page.items.items.push_back(std::move(item));
  if (has_tokens) page.tokens.items.push_back(std::move(token));
  return true;
}

// A change is not skipped for a later one of the same record, since a restore may lose that one.
CataloguePage page_after(const WriteSet& step, const KnownRight& right, const CatalogueHead& head, const CatalogueCursor& cursor,
                         std::size_t& room) {
  const auto known = step.get(catalogue_changes, {right.id, cursor.change});
  CataloguePage page;
  page.is_from_beginning = !known || known->hash != cursor.hash;
  if (!page.is_from_beginning) page.cursor = cursor;
  std::set<TransactionHash> listed;
  for (const std::uint64_t end = std::min(head.cursor.change, page.cursor.change + CataloguePage::most_items); page.cursor.change < end;) {
    const CatalogueChange next = step.get(catalogue_changes, {right.id, page.cursor.change + 1}).value();
    if (listed.insert(next.htxm).second && !add_to_page(step, right, next.htxm, page, room)) break;
    page.cursor = {page.cursor.change + 1, next.hash};
  }
  const std::size_t tag_bytes = head.outdated_tags.items.size() * sizeof(std::uint16_t);
  page.has_more = page.cursor != head.cursor || tag_bytes > room;
  if (page.has_more) return page;
  room -= tag_bytes;
  page.outdated_tags = head.outdated_tags;
  page.unreadable = head.unreadable;
  return page;
}

// Every htxM is public, so the answer must not depend on whose record it is.
bool is_lost_record(const WriteSet& step, const Identity& hospital, const KnownRight& right, const TransactionHash& htxm) {
  if (step.get(held_records, htxm) || step.get(inherited_records, htxm) || step.get(erased_records, {hospital, htxm})) return false;
  if (const auto* const grant = std::get_if<KnownGrant>(&right.basis))
    return !has_choice(step, right.patient, taken_back_subject(grant->reader(), htxm));
  return std::holds_alternative<KnownAuthor>(right.basis) || !has_choice(step, right.patient, htxm);
}

// Reads only the record's own versions, and not the whole file.
bool is_barred_from(const WriteSet& step, const KnownGrant& grant, const RecordPlace& place) {
  auto htxm = step.get(records_by_place, {grant.policy.patient, place});
  if (!htxm) return false;
  for (std::set<TransactionHash> seen; seen.insert(*htxm).second;) {
    const auto record = step.get(held_records, *htxm);
    if (record && record->terms.doctor == desk() && is_catalogue_grant(grant.policy)) return true;
    if (record && record->note.value && record->note.value->replaces) htxm = record->note.value->replaces;
  }
  return has_choice(step, grant.policy.patient, taken_back_subject(grant.reader(), *htxm));
}

// Uses the catalogue where it is up to date, and else judges anew.
bool covers_all(const WriteSet& step, const Policy& policy, std::set<RecordPlace> records) {
  const KnownRight right = step.get(known_rights, {policy.patient, grant_right_id(policy.patient, policy_hash(policy))}).value();
  if (const auto head = step.get(catalogue_heads, right.id); head && head->file == file_version_of(step, right)) {
    return std::ranges::all_of(records, [&](const RecordPlace& place) {
      const auto item =
          step.get(catalogue_rows, {right.id, step.get(records_by_place, {policy.patient, place}).value_or(TransactionHash{})});
      return item && item->state != ItemState::gone;
    });
  }
  const PatientFile file(step, policy.hospital, policy.patient);
  const FileCover cover = cover_file(step, file, right);
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    if (cover.records[i].is_in) records.erase(file.records()[i].place);
  }
  return records.empty();
}

}  // namespace

Checked<CataloguePage> answer_query(WriteSet& step, const CatalogueQuery& query, const ReaderView& view, std::size_t& room) {
  const Identity& reader = view.licence.doctor;
  TRY(const KnownRight right, right_in_force(step, query.right, view));
  TRY(const CatalogueHead head, update_catalogue(step, view.hospital, right, &reader));
  if (step.get(right_readers, {right.id, reader})->is_prompted) step.put(right_readers, {right.id, reader}, {right.patient});
  std::vector<TransactionHash> lost = query.missing.items;
  std::erase_if(lost, [&](const TransactionHash& htxm) { return !is_lost_record(step, view.hospital, right, htxm); });
  if (lost.size() * sizeof(TransactionHash) > room) return reject(Reject::too_long);
  room -= lost.size() * sizeof(TransactionHash);
  CataloguePage page = page_after(step, right, head, query.cursor, room);
  page.lost.items = std::move(lost);
  return page;
}

Checked<void> check_covered(const WriteSet& step, const Policy& policy, std::span<const RecordPlace> records) {
  const auto open = terms_of(step, policy);
  if (!open && is_catalogue_grant(policy)) return reject(Reject::right_unknown);
  const KnownGrant grant{policy, open ? open->terms.team : std::nullopt};
  const std::vector<RecordPlace>& chosen = open ? open->terms.chosen.items : policy.records.items;
  std::set<RecordPlace> others;
  for (const RecordPlace& place : records) {
    if (!std::ranges::binary_search(chosen, place)) {
      others.insert(place);
    } else if (is_barred_from(step, grant, place)) {
      return reject(Reject::grant_records);
    }
  }
  if (others.empty() || (open && covers_all(step, policy, std::move(others)))) return {};
  return reject(Reject::grant_records);
}

Checked<void> prompt_readers(WriteSet& step, const Identity& hospital, const Identity& patient, Time now) {
  for (const KnownRight& right : rights_to(step, patient)) {
    const Policy* const policy = catalogue_policy_of(right);
    if (policy == nullptr || !check_in_force(step, *policy, now)) continue;
    if (std::ranges::all_of(rows_of_right(step, right_readers, right.id), [](const auto& one) { return one.second.is_prompted; })) continue;
    TRY_VOID(update_catalogue(step, hospital, right, nullptr));
  }
  return {};
}

ConsoleCursor sweep_catalogues(WriteSet& step, const ConsoleCursor& cursor, Time now) {
  constexpr std::size_t rights_at_once = 32;
  constexpr std::uint64_t named_for = 86'400'000;  // ms after its end, a right is still refused by name without being shown
  ConsoleCursor next;
  for (const auto& [key, right] : read_page(step, known_rights, {}, cursor, next, rights_at_once)) {
    const auto* const grant = std::get_if<KnownGrant>(&right.basis);
    const bool has_ended = now >= right.until || (grant != nullptr && is_revoked(step, {right.patient, policy_hash(grant->policy)}));
    const bool is_forgotten =
        now >= right.until && (distance(now, right.until) > named_for || std::holds_alternative<KnownAuthor>(right.basis));
    if (has_ended && step.get(catalogue_heads, right.id)) {
      step.erase(catalogue_heads, right.id);
      erase_rows_of_right(step, catalogue_rows, right.id);
      erase_rows_of_right(step, catalogue_changes, right.id);
    }
    if (!is_forgotten) continue;
    erase_rows_of_right(step, right_readers, right.id);
    step.erase(granted_terms, right.id);
    step.erase(known_rights, key);
  }
  return next;
}

}  // namespace caduceus::roles
