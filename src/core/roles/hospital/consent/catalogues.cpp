#include "core/roles/hospital/consent/catalogues.h"

#include <unordered_map>

#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/audit/earlier_log.h"
#include "core/roles/hospital/consent/catalogue_chain.h"
#include "core/roles/hospital/consent/coverage.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/consent/stop_keys.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/records/error_reports.h"
#include "core/roles/hospital/records/file_ranking.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

using FileVersion = std::pair<Identity, std::uint64_t>;

struct CatalogueHead {
  FileVersion file{};  // from which it was made
  CatalogueCursor cursor{};
  List<std::uint16_t, CataloguePage::most_tags> outdated_tags{};
  std::uint32_t unreadable = 0;
  RegisterNote note{};
  HoldGaps hold_gaps{};
  Tail<StopTags> stop_tags{};

  static auto fields(auto& self, auto visit) {
    return visit(self.file, self.cursor, self.outdated_tags, self.unreadable, self.note, self.hold_gaps, self.stop_tags);
  }
};
constexpr Table<RightId, CatalogueHead> catalogue_heads{hospital_table::catalogue_heads};

CatalogueStamp stamp_of_head(const RightId& right, const CatalogueHead& head) {
  const Bytes32 whole = hash({as_bytes("catalogue stamp"), right, head.cursor.hash, encode(head.outdated_tags), encode(head.unreadable),
                              encode(head.note), encode(head.hold_gaps), encode(head.stop_tags)});
  return decode<CatalogueStamp>(ByteView(whole).first(sizeof(CatalogueStamp))).value();
}

std::map<Identity, RightReader> readers_of_right(const WriteSet& step, const RightId& right) {
  std::map<Identity, RightReader> readers;
  step.for_each_under(right_readers, right, [&](const auto& key, RightReader state) { readers.emplace(key.second, std::move(state)); });
  return readers;
}

const Policy* catalogue_policy_of(const KnownRight& right) {
  const auto* const grant = std::get_if<KnownGrant>(&right.basis);
  return grant != nullptr && is_catalogue_grant(grant->policy) ? &grant->policy : nullptr;
}

FileVersion file_version_of(const WriteSet& step, const KnownRight& right) {
  const Identity name = std::holds_alternative<KnownAuthor>(right.basis) ? file_name_of(step, right.patient) : right.patient;
  // An earlier release counts no changes. What it can store during a downgrade only ever raises these terms.
  std::uint64_t version = step.get(file_versions, name).value_or(0) + step.get(batches_of_patients, name).value_or(0);
  for (const Exclusion& one : exclusions_of(step, name)) version += (2 * one.time.value()) + (one.is_excluded ? 1U : 0U);
  // A release that read the records differently has judged them differently, so its catalogue must not count as up to date.
  // That includes release 0.3.0, which also applies version 1 to all terms.
  if (catalogue_policy_of(right) != nullptr || std::holds_alternative<KnownEmergency>(right.basis))
    version += std::uint64_t{clinical::derivation_version} << 56U;
  return {name, version + erasures_of(step, name).size()};
}

ChainItem item_of(const PatientFile& file, const FileRecord& record, const RecordCover& cover, clinical::Rank rank) {
  ChainItem item{record.htxm, record.place, record.is_erased ? ItemState::erased : item_state(record.state), rank};
  if (record.is_erased) return item;
  item.is_hidden = record.is_hidden;
  item.hold = record.hold.mark;
  item.is_damaged = record.damage.has_value();
  if (item.state != ItemState::current) {
    item.corrected_by = file.revisions().status_of(record.terms).corrected_by;
    // The whole list in every version would grow with the square of the corrections.
    if (record.replaces) item.earlier.items.push_back(*record.replaces);
    return item;
  }
  item.earlier.items = file.revisions().earlier_versions(record.htxm);
  item.earlier.items.resize(std::min(item.earlier.items.size(), CatalogueItem::most_earlier));
  std::copy_n(cover.outdated.begin(), std::min(cover.outdated.size(), CatalogueItem::most_outdated),
              std::back_inserter(item.outdated.items));
  return item;
}

void attach_reports(ChainItem& item, std::span<const ErrorReport> reports) {
  if (item.state != ItemState::current || item.is_hidden) return;
  for (const ErrorReport& one : reports) {
    if (one.said.htxm == item.htxm || std::ranges::count(item.earlier.items, one.said.htxm) > 0)
      item.reports.items.push_back(one.said.id());
  }
}

using ListedItems = std::unordered_map<TransactionHash, const ChainItem*, HtxmHasher>;

// Returns the items of the records that are not gone, the best first.
std::vector<ChainItem> ranked_items(const PatientFile& file, const FileCover& cover, const ListedItems& listed,
                                    std::span<const ErrorReport> reports) {
  // An erased record has no topic any more, yet its reader has to delete the copy.
  const auto is_listed = [&](std::size_t i) {
    return cover.records[i].is_in || (file.records()[i].is_erased && listed.contains(file.records()[i].htxm));
  };
  std::vector<ChainItem> items;
  items.reserve(cover.records.size());
  std::set<TransactionHash> corrections;
  for (const auto& [i, rank] : rank_file(file, is_listed, cover.ranked_updates)) {
    items.push_back(item_of(file, file.records()[i], cover.records[i], rank));
    if (file.records()[i].replaces) corrections.insert(items.back().htxm);
  }
  for (ChainItem& item : items) {
    if (item.corrected_by && !corrections.contains(*item.corrected_by)) item.corrected_by.reset();
    attach_reports(item, reports);
  }
  return items;
}

constexpr auto ending_rank = clinical::Rank::current;  // A reader may be showing that record.

// A short file is analysed only on demand, so a new rank could tell that a withheld record has come. It fits one page anyway.
clinical::Rank next_rank(const ChainItem& before, const ChainItem& item, bool is_short) {
  if (!item.may_be_fetched()) return before.state == item.state ? before.rank : ending_rank;
  return is_short && is_urgent(before.rank) ? before.rank : item.rank;
}

// Returns the items that differ from those of the chain.
std::vector<ChainItem> changed_items(const PatientFile& file, const FileCover& cover, const std::vector<ChainChange>& chain,
                                     std::span<const ErrorReport> reports) {
  ListedItems listed(chain.size());
  for (const ChainChange& one : chain) {
    if (one.item.state != ItemState::gone) listed.emplace(one.item.htxm, &one.item);
  }
  if (chain.empty()) return ranked_items(file, cover, listed, reports);
  const bool is_short = listed.size() < outline_row_records;
  std::vector<ChainItem> changed;
  for (ChainItem& item : ranked_items(file, cover, listed, reports)) {
    const auto before = listed.extract(item.htxm);
    if (before) item.rank = next_rank(*before.mapped(), item, is_short);
    if (!before || *before.mapped() != item) changed.push_back(std::move(item));
  }
  for (const ChainChange& one : chain) {
    if (listed.contains(one.item.htxm)) changed.push_back({one.item.htxm, one.item.place, ItemState::gone, ending_rank});
  }
  std::ranges::stable_sort(changed, {}, &ChainItem::rank);
  return changed;
}

// A reader gets one message until they list again, so a feed fills no mailbox.
void send_prompts(WriteSet& step, const KnownRight& right, const Identity* lister) {
  for (const auto& [reader, state] : readers_of_right(step, right.id)) {
    if (state.is_prompted || (lister != nullptr && reader == *lister)) continue;
    step.put(right_readers, {right.id, reader}, {right.patient, true});
    notify(step, {reader, CatalogueChanged{right.patient}});
  }
}

Checked<CatalogueHead> update_catalogue(WriteSet& step, const Identity& hospital, const KnownRight& right, const Identity* lister,
                                        bool is_caught_up = false) {
  const FileVersion version = file_version_of(step, right);
  CatalogueHead before = step.get(catalogue_heads, right.id).value_or(CatalogueHead{});
  if (before.file == version) return before;
  const PatientFile file(step, hospital, version.first);
  const FileCover cover = cover_file(step, file, right);
  const bool is_emergency = std::holds_alternative<KnownEmergency>(right.basis);
  // An emergency does not wait for the tags alone. They follow with the analysis that the excerpt needs.
  const bool awaits_analysis = cover.awaits_analysis || (!is_emergency && stop_tags_await_analysis(step, file, cover));
  if (awaits_analysis && !is_caught_up) return reject(Reject::hospital_busy);
  CatalogueHead head{version, before.cursor};
  head.outdated_tags.items.assign(cover.outdated_tags.begin(), cover.outdated_tags.end());
  head.stop_tags.value = stop_tags_of(step, file, cover);
  const bool is_excluded = is_emergency && has_choice(step, right.patient, subject_of(hospital));
  if (!is_excluded) head.note = shown_standing(step, version.first).note;
  if (awaits_analysis) head.file.second = UINT64_MAX;  // so that the next query judges again
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    if (cover.records[i].held_back == HeldBackReason::unreadable && file.records()[i].state != RecordState::withdrawn) ++head.unreadable;
  }
  head.cursor =
      append_changes(step, right.id, head.cursor,
                     changed_items(file, cover, changes_after(step, right.id, {}).value(), open_error_reports(step, version.first)));
  if (const auto* const grant = std::get_if<KnownGrant>(&right.basis)) head.hold_gaps = hold_gaps_of(step, file, cover, grant->policy);
  step.put(catalogue_heads, right.id, head);
  if (outgrows_outline(step, version.first)) step.put(changed_files, version.first, Byte{1});
  if (head.cursor != before.cursor && catalogue_policy_of(right) != nullptr) send_prompts(step, right, lister);
  return head;
}

CatalogueItem item_for_reader(const WriteSet& step, const ChainItem& listed, const HeldRecord& record, bool is_emergency) {
  CatalogueItem item{listed.place, listed.state, {}, listed.earlier, listed.corrected_by};
  if (listed.state != ItemState::gone) item.terms = record.terms;
  item.is_hidden = listed.is_hidden;
  item.hold = listed.hold;
  item.is_damaged = listed.is_damaged;
  if (!listed.may_be_fetched()) return item;
  item.title = record.title;
  item.media_type.value = record.media_type.value;
  item.size = record.size;
  item.rank = listed.rank;
  item.outdated = listed.outdated;
  for (const Bytes32& id : listed.reports.items) item.reports.items.push_back({report_for_reader(step, id, listed.htxm)});
  if (is_emergency) item.keywords.items = emergency_keywords(record);
  return item;
}

// Returns false if the item does not fit.
bool add_to_page(const WriteSet& step, const KnownRight& right, const ChainItem& listed, CataloguePage& page, std::size_t& room) {
  const auto* const emergency = std::get_if<KnownEmergency>(&right.basis);
  const bool has_tokens = emergency != nullptr && !emergency->handover;
  const HeldRecord record = step.get(held_records, listed.htxm).value();
  CatalogueItem item = item_for_reader(step, listed, record, emergency != nullptr);
  std::optional<SecretKey> token;
  if (has_tokens && listed.may_be_fetched()) token = emergency_token(record.factor, *emergency->slot);
  const std::size_t size = encode(item).size() + encode_secret(token).size();
  if (size > room) return false;
  room -= size;
  page.items.items.push_back(std::move(item));
  if (has_tokens) page.tokens.items.push_back(std::move(token));
  return true;
}

// The chain is ranked only within each update, so a new allergy may come after thousands of results. Up to half of a page
// therefore goes to the best pending changes. The cursor passes only what follows it in the chain, so they may come again.
// Returns the indexes of `pending` in the order in which a page takes them.
std::vector<std::size_t> page_order(const std::vector<ChainChange>& pending, std::size_t page_size) {
  std::vector<std::pair<clinical::Rank, std::size_t>> best;
  for (std::size_t i = 1; i < pending.size(); ++i) {
    if (pending[i].item.rank != clinical::Rank::other) best.emplace_back(pending[i].item.rank, i);
  }
  std::ranges::sort(best);
  std::vector<std::size_t> order;
  if (!pending.empty()) order.push_back(0);  // so that the smallest page moves the cursor
  for (std::size_t i = 0; i < std::min(best.size(), page_size / 2); ++i) order.push_back(best[i].second);
  const std::set<std::size_t> taken(order.begin(), order.end());
  for (std::size_t i = 0; i < pending.size() && order.size() < page_size; ++i) {
    if (!taken.contains(i)) order.push_back(i);
  }
  return order;
}

// Fills a page, and returns which of the pending changes it has. A correction comes only together with its pending earlier versions. If a
// restore loses it, only those can tell the reader that the patient has hidden the record.
std::vector<bool> fill_page(const WriteSet& step, const KnownRight& right, const std::vector<ChainChange>& pending, std::size_t page_size,
                            CataloguePage& page, std::size_t& room) {
  std::unordered_map<TransactionHash, std::size_t, HtxmHasher> ended;
  for (std::size_t i = 0; i < pending.size(); ++i) {
    if (pending[i].item.state != ItemState::current) ended.emplace(pending[i].item.htxm, i);
  }
  std::vector<bool> is_sent(pending.size());
  for (const std::size_t i : page_order(pending, page_size)) {
    std::vector<std::size_t> together{i};
    for (const TransactionHash& htxm : pending[i].item.earlier.items) {
      if (pending[i].item.state == ItemState::current && ended.contains(htxm)) together.push_back(ended.at(htxm));
    }
    std::erase_if(together, [&](std::size_t one) { return is_sent[one]; });
    const std::size_t before = page.items.items.size();
    const auto add = [&](std::size_t one) { return add_to_page(step, right, pending[one].item, page, room); };
    if (before + together.size() > CataloguePage::most_items || !std::ranges::all_of(together, add)) {
      page.items.items.resize(before);
      page.tokens.items.resize(std::min(before, page.tokens.items.size()));
      break;
    }
    for (const std::size_t one : together) is_sent[one] = true;
  }
  return is_sent;
}

// A page tells of the whole chain, so its cursor has the hash of the chain's end: a restore that loses any of it is noticed.
CataloguePage page_after(const WriteSet& step, const KnownRight& right, const CatalogueHead& head, const CatalogueQuery& query,
                         std::size_t& room) {
  auto after = query.cursor == head.cursor ? std::optional(std::vector<ChainChange>()) : changes_after(step, right.id, query.cursor);
  CataloguePage page{.is_from_beginning = !after || query.cursor == CatalogueCursor{}, .unreadable = head.unreadable};
  page.cursor = {after ? query.cursor.change : 0, head.cursor.hash};
  page.hold_gaps = head.hold_gaps;
  const std::vector<ChainChange> pending = after ? *std::move(after) : changes_after(step, right.id, {}).value();
  const std::size_t tag_bytes = (head.outdated_tags.items.size() * sizeof(std::uint16_t)) + encode(head.stop_tags).size();
  const bool has_room = tag_bytes <= room;
  std::vector<bool> is_sent(pending.size());
  if (has_room) {
    room -= tag_bytes;
    page.outdated_tags = head.outdated_tags;
    page.stop_tags = head.stop_tags.value;
    is_sent = fill_page(step, right, pending, std::min<std::size_t>(query.page_size, CataloguePage::most_items), page, room);
  }
  for (std::size_t i = 0; i < pending.size(); ++i) {
    if (!is_sent[i]) ++page.waiting;
    if (!is_sent[i] && is_urgent(pending[i].item.rank)) ++page.urgent_waiting;
    if (page.waiting == 0) page.cursor.change = pending[i].number;
  }
  page.has_more = page.waiting > 0 || !has_room;
  if (!page.has_more) page.stamp = stamp_of_head(right.id, head);
  return page;
}

void describe_patient(const WriteSet& step, const Identity& hospital, const Identity& patient, CataloguePage& page) {
  if (has_choice(step, patient, subject_of(hospital))) return;
  page.registered = step.get(names_of_patients, patient);
  const EarlierStanding earlier = earlier_standing_of(step, hospital, patient);
  if (!earlier.has_waiting_file) page.settled_names = static_cast<std::uint16_t>(earlier.names.items.size());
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
  if (hold_of(step, *htxm).mark.is_confidential) return true;
  for (std::set<TransactionHash> seen; seen.insert(*htxm).second;) {
    const auto record = step.get(held_records, *htxm);
    if (record && is_notice(*record) && is_catalogue_grant(grant.policy)) return true;
    if (record && record->note.value && record->note.value->replaces) htxm = record->note.value->replaces;
  }
  return has_choice(step, grant.policy.patient, taken_back_subject(grant.reader(), *htxm));
}

// Uses the catalogue where it is up to date, and else judges anew.
bool covers_all(const WriteSet& step, const Policy& policy, std::set<RecordPlace> records) {
  const KnownRight right = step.get(known_rights, {policy.patient, grant_right_id(policy.patient, policy_hash(policy))}).value();
  if (const auto head = step.get(catalogue_heads, right.id); head && head->file == file_version_of(step, right)) {
    const std::vector<ChainChange> chain = changes_after(step, right.id, {}).value();
    for (const ChainChange& one : chain) {
      if (one.item.state != ItemState::gone) records.erase(one.item.place);
    }
    return records.empty();
  }
  const PatientFile file(step, policy.hospital, policy.patient);
  const FileCover cover = cover_file(step, file, right);
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    if (cover.records[i].is_in) records.erase(file.records()[i].place);
  }
  return records.empty();
}

}  // namespace

Checked<CataloguePage> answer_query(WriteSet& step, const CatalogueQuery& query, const ReaderView& view, std::size_t& room,
                                    bool is_caught_up) {
  const Identity& reader = view.licence.doctor;
  TRY(const KnownRight right, right_in_force(step, query.right, view));
  TRY(const CatalogueHead head, update_catalogue(step, view.hospital, right, &reader, is_caught_up));
  if (step.get(right_readers, {right.id, reader})->is_prompted) step.put(right_readers, {right.id, reader}, {right.patient});
  std::vector<TransactionHash> lost = query.missing.items;
  std::erase_if(lost, [&](const TransactionHash& htxm) { return !is_lost_record(step, view.hospital, right, htxm); });
  if (lost.size() * sizeof(TransactionHash) > room) return reject(Reject::too_long);
  room -= lost.size() * sizeof(TransactionHash);
  CataloguePage page = page_after(step, right, head, query, room);
  page.lost.items = std::move(lost);
  page.note = head.note;
  if (std::holds_alternative<KnownEmergency>(right.basis)) describe_patient(step, view.hospital, right.patient, page);
  return page;
}

CatalogueItem emergency_item(const WriteSet& step, const PatientFile& file, const FileRecord& record, const RecordCover& cover,
                             clinical::Rank rank, std::span<const ErrorReport> reports) {
  ChainItem listed = item_of(file, record, cover, rank);
  attach_reports(listed, reports);
  return item_for_reader(step, listed, step.get(held_records, record.htxm).value(), true);
}

void describe_for_emergency(const WriteSet& step, const Identity& hospital, const Identity& patient, CataloguePage& page) {
  if (has_choice(step, patient, subject_of(hospital))) return;
  page.note = shown_standing(step, patient).note;
  describe_patient(step, hospital, patient, page);
}

Checked<CatalogueStamp> catalogue_stamp(WriteSet& step, const RightId& id, const ReaderView& view) {
  TRY(const KnownRight right, right_in_force(step, id, view));
  TRY(const CatalogueHead head, update_catalogue(step, view.hospital, right, &view.licence.doctor));
  return stamp_of_head(id, head);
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
    if (std::ranges::all_of(readers_of_right(step, right.id), [](const auto& one) { return one.second.is_prompted; })) continue;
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
      erase_chain(step, right.id);
    }
    if (!is_forgotten) continue;
    for (const auto& [reader, state] : readers_of_right(step, right.id)) {
      step.erase(right_readers, {right.id, reader});
      step.erase(rights_by_reader, {reader, key});
    }
    step.erase(granted_terms, right.id);
    step.erase(known_rights, key);
  }
  return next;
}

}  // namespace caduceus::roles
