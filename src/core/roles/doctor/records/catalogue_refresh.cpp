#include "core/roles/doctor/records/catalogue_refresh.h"

#include <algorithm>
#include <set>

#include "core/base/shown_text.h"
#include "core/roles/doctor/records/case_records.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/stopped_medicines.h"
#include "core/roles/records/patient_document.h"

namespace caduceus::roles::agent {
namespace {

template <class T>
std::vector<T> updated_marks(const Listing& listing, const std::vector<T>& before, const std::vector<T>& stated) {
  std::set<T> all(stated.begin(), stated.end());
  if (listing.has_restarted) all.insert(before.begin(), before.end());
  return {all.begin(), all.end()};
}

bool is_fhir_item(const CatalogueItem& item) {
  return item.media_type.value.starts_with("application/fhir+json") || (item.terms && is_export(*item.terms, item.media_type.value));
}

// Lets the doctor list and correct what they wrote on another device, or after the backup that was restored.
void adopt_written(WriteSet& step, const Row& row) {
  const std::pair key{row.key.patient, row.htxm.value()};
  auto record = step.get(written_records, key);
  if (record ? !record->place || record->place == row.key.place : row.state == ItemState::erased) return;
  if (!record) {
    record = WrittenRecord{{}, row.written, {shown_text(row.title.value, 256)}, {}, row.state == ItemState::withdrawal, {}};
    if (!row.earlier.items.empty()) record->replaces = row.earlier.items.front();
  }
  record->place = row.key.place;
  step.put(written_records, key, *record);
  index_written(step, key.first, key.second);
}

// A list grant's records have had their rows since it came.
std::vector<RecordPlace> chosen_for(const WriteSet& view, const Right& right) {
  if (!right.grant.consent) return {};
  return view.get(catalogue_grants, right.grant.id).value().terms.chosen.items;
}

// An erasure was undone, or rejected in a restore. That holds under every right.
// Only a catalogue from the beginning takes back an erasure that was complete.
void take_return(Row& row, const RightId& right) {
  const bool was_erased = row.state == ItemState::erased && row.cover(right).standing != Standing::listed;
  if (was_erased) row.state.reset();
  for (Cover& cover : row.covers.items) {
    if (std::exchange(cover.is_hidden, false) || was_erased) cover.was_missed = false;
  }
}

void take_item(WriteSet& step, Right& right, std::span<const RecordPlace> chosen, const CatalogueItem& item, Time now) {
  Row row = row_at(step, right.key, item.place, now);
  cover_if_chosen(row, right, chosen);
  right.has_news = true;
  if (!item.terms) {
    if (row.find(right.key.id) == nullptr) return;
    row.cover(right.key.id).standing = Standing::gone;
    return put_row(step, std::move(row));
  }
  const TransactionHash htxm = hash_of(*item.terms);
  if (row.htxm && row.htxm != htxm) row = Row{.key = row.key, .since = now, .covers = row.covers};
  std::tie(row.htxm, row.writer, row.written) = std::tie(htxm, item.terms->doctor, item.terms->written);
  row.is_inherited = item.terms->hospital != row.key.hospital;
  if (!item.is_hidden && item.state != ItemState::erased) take_return(row, right.key.id);
  row.take_state(item.state);
  row.hold = item.hold;
  if (item.earlier.items.size() >= row.earlier.items.size()) row.earlier.items = item.earlier.items;
  if (item.corrected_by) row.corrected_by = item.corrected_by;
  if (!item.keywords.items.empty()) row.keywords.items = item.keywords.items;
  if (row.title.value.empty() && !item.keywords.items.empty()) row.title.value = item.keywords.items.front().value;
  // A keyword is too short for the reason in a withdrawal's title.
  const bool needs_title = item.keywords.items.empty() || item.state == ItemState::withdrawal;
  if (needs_title && !item.title.value.empty()) row.title.value = item.title.value;
  row.is_fhir = row.is_fhir || is_fhir_item(item);
  row.reports = item.reports;
  row.size = std::max(row.size, item.size);
  row.was_granted = row.was_granted || right.kind == RightKind::grant;
  Cover& cover = row.cover(right.key.id);
  if (std::exchange(cover.standing, Standing::listed) > Standing::listed) cover.was_missed = false;
  if (item.is_hidden) cover.is_hidden = true;
  // A damaged record is not asked for until it is repaired. A copy that the agent has is sound, and stays.
  if (std::exchange(cover.is_damaged, item.is_damaged) != item.is_damaged) cover.was_missed = item.is_damaged && row.copies.items.empty();
  cover.order = {item.rank, right.listing.items++};
  cover.outdated.items = updated_marks(right.listing, cover.outdated.items, item.outdated.items);
  if (right.kind == RightKind::authorship) adopt_written(step, row);
  put_row(step, std::move(row));
}

void take_registered_name(WriteSet& step, const Identity& patient, const CataloguePage& page) {
  if (page.registered) take_stated_name(step, patient, {{page.registered->known_as.value}, {page.registered->born.value}});
}

ListedRecord listed_record(const CatalogueItem& item, const Identity& hospital) {
  return {{item.keywords, hash_of(item.terms.value()), hospital, item.place, {}}, is_fhir_item(item)};
}

void add_to_case(WriteSet& step, Right& right, CataloguePage& page, Time as_of) {
  right.listing.settled_names = page.settled_names;
  take_registered_name(step, right.key.patient, page);
  std::vector<ListedRecord> listed;
  for (std::size_t i = 0; i < page.items.items.size(); ++i) {
    const CatalogueItem& item = page.items.items[i];
    if (item.state != ItemState::current) continue;
    listed.push_back(listed_record(item, right.key.hospital));
    if (i < page.tokens.items.size() && page.tokens.items[i]) listed.back().entry.token = *std::move(page.tokens.items[i]);
  }
  add_listed(step, right, std::move(listed), true, as_of);
}

void expect_again(WriteSet& step, Right& right) {
  right.listing.expects_records = true;
  for (Row& row : rows_beside(step, right.key)) {
    const Cover* const cover = row.find(right.key.id);
    if (cover == nullptr || cover->standing != Standing::listed) continue;
    row.cover(right.key.id).standing = Standing::expected;
    step.put(reader_rows, row.key, row);
  }
}

// A lost record is asked about again and again, since it can still be erased or taken back.
void take_losses(WriteSet& step, Right& right, std::size_t asked, const CataloguePage& page) {
  const std::set lost(page.lost.items.begin(), page.lost.items.end());
  auto& missing = right.listing.missing.items;
  asked = std::min(asked, missing.size());
  for (std::size_t i = 0; i < asked; ++i) {
    const auto [place, htxm] = missing[i];
    Row row = row_at(step, right.key, place, {});
    if (row.find(right.key.id) == nullptr) continue;
    Standing& standing = row.cover(right.key.id).standing;
    if (standing == Standing::listed || standing == Standing::gone) continue;
    if (lost.contains(htxm)) {
      standing = Standing::lost;
      row.cover(right.key.id).is_hidden = false;  // The order was lost with it.
      missing.emplace_back(place, htxm);
    } else {
      standing = standing == Standing::indexed ? Standing::omitted : Standing::gone;
    }
    put_row(step, std::move(row));
  }
  missing.erase(missing.begin(), missing.begin() + static_cast<std::ptrdiff_t>(asked));
  right.listing.undecided -= std::min<std::uint64_t>(asked, right.listing.undecided);
}

// REQUIRES: the catalogue has been read to its end.
void find_missing(WriteSet& step, Right& right, Time now) {
  const std::vector<RecordPlace> chosen = chosen_for(step, right);
  for (const RecordPlace& place : chosen) {
    Row row = row_at(step, right.key, place, now);
    if (row.find(right.key.id) != nullptr) continue;
    cover_if_chosen(row, right, chosen);
    put_row(step, std::move(row));
  }
  std::vector<std::pair<RecordPlace, TransactionHash>> undecided;
  std::vector<std::pair<RecordPlace, TransactionHash>> lost;
  for (Row& row : rows_beside(step, right.key)) {
    const Cover* const cover = row.find(right.key.id);
    if (cover == nullptr || (cover->standing > Standing::expected && cover->standing != Standing::lost)) continue;
    if (row.htxm) {
      (cover->standing == Standing::lost ? lost : undecided).emplace_back(row.key.place, *row.htxm);
    } else {
      row.cover(right.key.id).standing = Standing::omitted;
      put_row(step, std::move(row));
    }
  }
  right.listing.expects_records = false;
  right.listing.undecided = undecided.size();
  undecided.insert(undecided.end(), lost.begin(), lost.end());
  right.listing.missing.items = std::move(undecided);
}

// Takes what a page says of the whole catalogue.
void take_totals(WriteSet& step, Right& right, const CataloguePage& page) {
  Listing& listing = right.listing;
  if (std::exchange(listing.waiting, page.waiting) != page.waiting) count_change(step);
  listing.waits_for_urgent = page.urgent_waiting > 0;
  listing.stamp = page.stamp;
  if (std::exchange(listing.hold_gaps, page.hold_gaps) != page.hold_gaps) count_change(step, right.key.patient);
  if (page.stop_tags) take_stop_tags(step, right.key, *page.stop_tags, listing.has_restarted ? EarlierTags::kept : EarlierTags::replaced);
  if (page.has_more && page.items.items.empty()) return;  // There may have been no room for the tags.
  auto tags = updated_marks(listing, listing.outdated_tags.items, page.outdated_tags.items);
  if (tags != listing.outdated_tags.items || page.unreadable != listing.unreadable) count_change(step, right.key.patient);
  listing.outdated_tags.items = std::move(tags);
  listing.unreadable = page.unreadable;
}

void take_register_note(WriteSet& step, Right& right, const RegisterNote& note, bool is_suspended, Time as_of) {
  Listing& listing = right.listing;
  if (listing.note == note && listing.is_suspended == is_suspended) return;
  std::tie(listing.note, listing.is_suspended, listing.noted) = std::tie(note, is_suspended, as_of);
  right.has_news = true;
  put_right(step, right);
  count_change(step, right.key.patient);
}

// A hospital names a death first, so the other refusal says that there is none.
void take_suspension(WriteSet& step, Right& right, const Refusal& refusal, Time as_of) {
  const bool has_died = refusal.reason.value == name(Reject::patient_deceased);
  if (right.kind != RightKind::grant || (!has_died && refusal.reason.value != name(Reject::patient_left))) return;
  RegisterNote note = right.listing.note;
  if (has_died || note.death.holds()) note.death = {{std::string(Death::undated)}, !has_died};
  take_register_note(step, right, note, true, as_of);
}

bool take_page(WriteSet& step, Right right, const CatalogueQuery& query, CataloguePage page, Time as_of) {
  Listing& listing = right.listing;
  const bool restarts = page.is_from_beginning && query.cursor != CatalogueCursor{};
  const bool resumes = right.may_resume(as_of) && page.is_from_beginning;
  if (resumes) resume_grant(step, right);
  if (restarts || resumes || listing.is_older) expect_again(step, right);
  listing.has_restarted = listing.has_restarted || restarts;
  const std::vector<RecordPlace> chosen = page.items.items.empty() ? std::vector<RecordPlace>() : chosen_for(step, right);
  for (const CatalogueItem& item : page.items.items) take_item(step, right, chosen, item, as_of);
  take_register_note(step, right, page.note, false, as_of);
  take_totals(step, right, page);
  if (!page.has_more) take_losses(step, right, query.missing.items.size(), page);
  if (!page.has_more && listing.expects_records) find_missing(step, right, as_of);
  if (right.kind == RightKind::emergency) add_to_case(step, right, page, as_of);
  const Contact contact = page.has_more || listing.undecided > 0 ? Contact::unfinished : Contact::complete;
  if (std::exchange(listing.contact, contact) != contact) count_change(step);
  if (contact == Contact::complete || !listing.was_complete) listing.as_of = as_of;
  listing.was_complete = listing.was_complete || contact == Contact::complete;
  listing.cursor = page.cursor;
  listing.refusal.reset();
  listing.is_shown = true;
  listing.is_older = false;
  put_right(step, right);
  return contact == Contact::unfinished;
}

bool names_the_end(const Right& right, const Refusal& refusal) {
  using enum Reject;
  // A hospital that has never accepted the proof may only be behind on MED.
  if (refusal.reason.value == name(emergency_marks)) return right.listing.is_shown;
  // The chart has to go on saying that the card is an old one.
  if (right.kind == RightKind::emergency && refusal.reason.value == name(patient_moved)) return right.listing.is_shown;
  return std::ranges::any_of(
      std::array{grant_revoked, name_replaced, patient_moved, representation_ended, team_other, emergency_expired, emergency_barred},
      [&](Reject one) { return refusal.reason.value == name(one); });
}

// Ends an emergency at the hospitals that have only ever refused its proof, once all that accepted the proof refuse it, too.
void end_unaccepted_rights(WriteSet& step, const RightKey& key) {
  bool was_accepted = false;
  std::vector<RightKey> unaccepted;
  for (const Right& right : rights_of(step, key.patient)) {
    if (right.key.id != key.id) continue;
    const Listing& listing = right.listing;
    const bool is_refused = listing.refusal && listing.refusal->reason.value == name(Reject::emergency_marks);
    if (listing.is_shown && !is_refused) return;
    was_accepted = was_accepted || listing.is_shown;
    if (is_refused && !listing.is_shown) unaccepted.push_back(right.key);
  }
  if (!was_accepted) return;
  for (const RightKey& one : unaccepted) end_right(step, one);
}

}  // namespace

CatalogueQuery next_query(const Right& right, Extent extent) {
  // The rows of a right that has ended are pruned, so one that resumes is listed anew.
  CatalogueQuery query{right.key.id, right.has_ended ? CatalogueCursor{} : right.listing.cursor};
  // Rows that run far ahead of the first read would delay its screen.
  if (extent == Extent::page) query.page_size = page_size_after(right.has_cost() && !right.is_used ? 0 : right.listing.items);
  for (const auto& [place, htxm] : right.listing.missing.items) {
    if (query.missing.items.size() < CatalogueQuery::most_missing) query.missing.items.push_back(htxm);
  }
  if (right.kind == RightKind::authorship && !right.is_outside_authorship()) query.shown = AuthorRight{right.key.patient};
  return query;
}

Checked<ShownRight> show_right(const WriteSet& view, const DoctorSelf& self, const Right& right, Time now, Rng& rng) {
  if (right.is_outside_authorship()) return reject(Reject::caller_other);
  if (right.kind == RightKind::authorship) return AuthorRight{right.key.patient};
  if (right.kind == RightKind::grant) {
    const Grant grant = view.get(doctor_grants, right.grant.id).value().content.grant;
    GrantRight shown;
    TRY(shown.request, show_grant(self.ppub, self.keys.signing, self.licence, grant, now, rng));
    if (auto held = view.get(catalogue_grants, right.grant.id)) shown.terms = std::move(held->terms);
    return shown;
  }
  const auto opened = view.get(doctor_cases, right.subject);
  const CaseHospital* const linked = opened ? opened->find(right.key.hospital) : nullptr;
  if (linked == nullptr) return reject(Reject::request_unknown);
  TRY(EmergencyRight shown, show_emergency(self, *opened, right.key.hospital, linked->token, now, rng));
  return shown;
}

bool take_result(WriteSet& step, const RightKey& key, const CatalogueQuery& query, CatalogueResult result, Time as_of) {
  auto right = step.get(reader_rights, key);
  if (!right) return false;
  if (auto* const page = std::get_if<CataloguePage>(&result)) return take_page(step, *std::move(right), query, std::move(*page), as_of);
  const Refusal& refusal = std::get<Refusal>(result);
  if (refusal.reason.value == name(Reject::right_unknown) && std::exchange(right->listing.is_shown, false)) {
    put_right(step, *right);
    return true;
  }
  take_suspension(step, *right, refusal, as_of);
  note_failure(step, key, refusal);
  if (right->kind != RightKind::authorship && names_the_end(*right, refusal)) end_right(step, key);
  if (right->kind == RightKind::emergency) end_unaccepted_rights(step, key);
  return false;
}

void take_excerpt_item(WriteSet& step, Right& right, const CatalogueItem& item, Time now) {
  const Cover before = row_at(step, right.key, item.place, now).cover(right.key.id);
  take_item(step, right, {}, item, now);
  if (item.state == ItemState::current) add_excerpted(step, right, listed_record(item, right.key.hospital));
  Row row = row_at(step, right.key, item.place, now);
  Cover& cover = row.cover(right.key.id);
  if (before.standing != Standing::listed) {
    cover.standing = Standing::expected;
    cover.was_missed = false;
    right.listing.expects_records = true;
    put_row(step, std::move(row));
  } else if (cover.outdated.items != before.outdated.items) {
    // The excerpt marks what its missing records update. Only a catalogue from the beginning takes such a mark back.
    right.listing.cursor = {};
    expect_again(step, right);
  }
}

void take_excerpt_notes(WriteSet& step, Right& right, const CataloguePage& page, Time as_of) {
  take_registered_name(step, right.key.patient, page);
  take_register_note(step, right, page.note, false, as_of);
  if (page.stop_tags) take_stop_tags(step, right.key, *page.stop_tags, EarlierTags::kept);
  std::vector<std::uint16_t>& known = right.listing.outdated_tags.items;
  std::set<std::uint16_t> tags(known.begin(), known.end());
  tags.insert(page.outdated_tags.items.begin(), page.outdated_tags.items.end());
  if (tags.size() != known.size()) count_change(step, right.key.patient);
  known.assign(tags.begin(), tags.end());
}

void note_failure(WriteSet& step, const RightKey& key, std::optional<Refusal> refusal) {
  auto right = step.get(reader_rights, key);
  if (!right || (right->listing.contact == Contact::failed && encode(right->listing.refusal) == encode(refusal))) return;
  // The reason of an end decides whether the right may resume, so an outage must not replace it.
  if (right->has_ended && !(refusal && names_the_end(*right, *refusal))) return;
  right->listing.as_of = confirmed_at(step, *right);
  right->listing.contact = Contact::failed;
  right->listing.refusal = std::move(refusal);
  put_right(step, *right);
  count_change(step);
}

bool is_no_news(const Right& right, const CatalogueResult& result) {
  const Listing& listing = right.listing;
  const auto* const page = std::get_if<CataloguePage>(&result);
  if (page == nullptr || listing.contact != Contact::complete || !listing.is_shown || listing.expects_records) return false;
  return !page->has_more && page->cursor == listing.cursor && page->stamp == listing.stamp && page->unreadable == listing.unreadable &&
         page->lost.items.size() == listing.missing.items.size() && page->settled_names == listing.settled_names &&
         updated_marks(listing, listing.outdated_tags.items, page->outdated_tags.items) == listing.outdated_tags.items;
}

}  // namespace caduceus::roles::agent
