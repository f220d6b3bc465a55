#include "core/roles/doctor/records/case_excerpts.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/crypto/answer.h"
#include "core/roles/doctor/records/catalogue_refresh.h"

namespace caduceus::roles::agent {
namespace {

// Both have the right's id first, so that erase_case_records() finds their rows.
constexpr Table<std::pair<RightId, Identity>, CaseExcerpt> case_excerpts{doctor_table::case_excerpts};
using ExcerptRecordKey = std::pair<RightId, std::pair<Identity, TransactionHash>>;
constexpr Table<ExcerptRecordKey, ExcerptRecord> excerpt_records{doctor_table::excerpt_records};

void erase_excerpt_records(WriteSet& step, const RightKey& key, const std::set<TransactionHash>& kept = {}) {
  for (const TransactionHash& htxm : records_in_excerpt(step, key)) {
    if (!kept.contains(htxm)) step.erase(excerpt_records, {key.id, {key.hospital, htxm}});
  }
}

// A record that the hospital has listed meanwhile stays.
void take_back_given(WriteSet& step, const RightKey& key, const CaseExcerpt& known, const std::set<RecordPlace>& kept = {}) {
  for (const RecordPlace& place : known.given.items) {
    Row row = row_at(step, key, place, {});
    const Cover* const cover = row.find(key.id);
    if (kept.contains(place) || cover == nullptr || cover->standing != Standing::expected) continue;
    row.cover(key.id).standing = Standing::gone;
    put_row(step, std::move(row));
  }
}

// Puts one excerpt in the place of the one before.
class ExcerptTaker {
 public:
  ExcerptTaker(WriteSet& step, Right& right, CaseExcerpt& known, Time now)
      : step_(step), right_(right), known_(known), now_(now), given_(known.given.items.begin(), known.given.items.end()) {}

  void take(const Excerpt& excerpt) {
    for (const ExcerptRecord& one : excerpt.records.items) records_.emplace(one.head.htxm, &one);
    known_.left_out = excerpt.left_out + excerpt.page.unreadable;
    erase_excerpt_records(step_, right_.key);
    for (const CatalogueItem& item : excerpt.page.items.items) take(item);
    take_back_given(step_, right_.key, known_, named_);
    known_.given.items.assign(given_.begin(), given_.end());
    if (!is_news()) return;
    take_excerpt_notes(step_, right_, excerpt.page, known_.as_of);
    if (!excerpt.lost_periods.items.empty()) note_lost_periods(step_, right_.key.hospital, excerpt.lost_periods);
  }

 private:
  // An excerpt from before the hospital's own answer may have a record that the patient has hidden since.
  [[nodiscard]] bool is_news() const { return right_.listing.as_of < known_.as_of; }

  [[nodiscard]] bool may_name(const Row& row) const {
    if (row.state == ItemState::erased || (!is_news() && std::ranges::any_of(row.covers.items, &Cover::is_hidden))) return false;
    const Cover* const cover = row.find(right_.key.id);
    if (cover != nullptr && cover->standing == Standing::gone && !given_.contains(row.key.place)) return false;
    return is_news() || !right_.listing.was_complete || (cover != nullptr && cover->standing == Standing::listed);
  }

  void take(const CatalogueItem& item) {
    const RightKey& key = right_.key;
    const Row row = row_at(step_, key, item.place, now_);
    if (!item.terms || item.is_damaged || !may_name(row)) return;
    const TransactionHash htxm = hash_of(*item.terms);
    if (item.state == ItemState::current && !item.is_hidden) {
      const auto found = records_.find(htxm);
      if (found == records_.end() || record_hash(found->second->head.salt, found->second->emr.value) != item.terms->record) {
        ++known_.left_out;
        return;
      }
      step_.put(excerpt_records, {key.id, {key.hospital, htxm}}, *found->second);
    }
    named_.insert(item.place);
    const Cover* const cover = row.find(key.id);
    const bool is_listed = cover != nullptr && cover->standing == Standing::listed;
    if (cover == nullptr || (!is_listed && cover->standing != Standing::expected)) given_.insert(item.place);
    if (is_news() || !is_listed) take_excerpt_item(step_, right_, item, now_);
  }

  WriteSet& step_;
  Right& right_;
  CaseExcerpt& known_;
  Time now_;
  std::set<RecordPlace> given_;
  std::set<RecordPlace> named_;
  std::map<TransactionHash, const ExcerptRecord*> records_;
};

void empty_excerpt(WriteSet& step, const RightKey& key, CaseExcerpt& known) {
  take_back_given(step, key, known);
  erase_excerpt_records(step, key);
  known.has_content = false;
  known.left_out = 0;
}

}  // namespace

CaseExcerpt excerpt_of(const WriteSet& view, const RightKey& right) {
  return view.get(case_excerpts, {right.id, right.hospital}).value_or(CaseExcerpt{});
}

bool needs_excerpt(const Right& right) {
  const Listing& listing = right.listing;
  if (right.kind != RightKind::emergency || right.has_ended || listing.is_suspended || listing.contact != Contact::failed) return false;
  if (right.successor || !listing.refusal) return true;
  return is_passing(*listing.refusal) || listing.refusal->reason.value == name(Reject::emergency_not_committed);
}

Checked<AskExcerpt> ask_excerpt(const WriteSet& view, const DoctorSelf& self, const Right& right, const Identity& holder, Time now,
                                Rng& rng) {
  const auto opened = view.get(doctor_cases, right.subject);
  const auto keys = opened ? excerpt_keys_of(view, *opened, right.key.hospital) : std::nullopt;
  if (!opened || !keys) return reject(Reject::excerpt_unknown);
  TRY(EmergencyRight shown, show_emergency(self, *opened, holder, keys->token, now, rng));
  return AskExcerpt{right.key.hospital, excerpt_locator(keys->key), excerpt_of(view, right.key).number, std::move(shown)};
}

Checked<OpenedExcerpt> open_reply(const WriteSet& view, const G1& ppub, const Right& right, std::span<const VerificationKey> signers,
                                  const ExcerptReply& reply) {
  if (!reply.change) return OpenedExcerpt{0, std::nullopt, reply.as_of};
  const ExcerptChange& change = *reply.change;
  const RightKey& key = right.key;
  const auto opened = view.get(doctor_cases, right.subject);
  const auto keys = opened ? excerpt_keys_of(view, *opened, key.hospital) : std::nullopt;
  const auto kept = view.get(case_keys, key.id);
  if (!keys || !kept || change.hospital != key.hospital) return reject(Reject::excerpt_unknown);
  if (change.address != excerpt_address(key.patient, key.hospital, kept->slot, excerpt_locator(keys->key)))
    return reject(Reject::excerpt_unknown);
  if (std::ranges::none_of(signers, [&](const VerificationKey& one) { return verify(ppub, one, change).has_value(); }))
    return reject(Reject::signature_invalid);
  if (change.is_withdrawal()) return OpenedExcerpt{change.number, std::nullopt, reply.as_of};
  TRY(Excerpt content, open_excerpt(key.patient, keys->key, change));
  return OpenedExcerpt{change.number, std::move(content), reply.as_of};
}

void take_excerpt(WriteSet& step, const RightKey& key, std::vector<OpenedExcerpt> replies, Time now) {
  auto right = step.get(reader_rights, key);
  if (!right || replies.empty()) return;
  CaseExcerpt known = excerpt_of(step, key);
  const OpenedExcerpt& newest = *std::ranges::max_element(replies, {}, &OpenedExcerpt::number);
  const Time as_of = std::min(now, std::ranges::max_element(replies, {}, &OpenedExcerpt::as_of)->as_of);
  const bool is_changed = newest.number > known.number;
  if (!is_changed && as_of <= known.as_of) return;
  known.as_of = std::max(known.as_of, as_of);
  if (is_changed) {
    known.number = newest.number;
    known.has_content = true;
    if (newest.content) {
      ExcerptTaker(step, *right, known, now).take(*newest.content);
    } else {
      empty_excerpt(step, key, known);
    }
    put_right(step, *right);
  }
  step.put(case_excerpts, {key.id, key.hospital}, known);
  count_change(step);
}

bool take_holders_refusal(WriteSet& step, const RightKey& key, const Refusal& refusal) {
  constexpr std::array endings{Reject::emergency_barred, Reject::patient_left, Reject::patient_moved, Reject::card_cancelled};
  auto right = step.get(reader_rights, key);
  if (!right || std::ranges::none_of(endings, [&](Reject one) { return refusal.reason.value == name(one); })) return false;
  CaseExcerpt known = excerpt_of(step, key);
  empty_excerpt(step, key, known);
  known.number = 0;  // The hospital may accept the right, and fall silent again.
  known.refusal = refusal;
  step.put(case_excerpts, {key.id, key.hospital}, known);
  right->listing.is_suspended = true;
  put_right(step, *right);
  note_stale_copies(step, 0);
  count_change(step, key.patient);
  return true;
}

void drop_excerpt(WriteSet& step, const RightKey& key) {
  CaseExcerpt known = excerpt_of(step, key);
  if (!known.has_content) return;
  empty_excerpt(step, key, known);
  step.put(case_excerpts, {key.id, key.hospital}, known);
  count_change(step);
}

void forget_needless_excerpt(WriteSet& step, const Right& right) {
  const RightKey& key = right.key;
  if (!right.has_ended && right.listing.contact != Contact::complete) return;
  const bool has_stale_records = right.has_ended && !records_in_excerpt(step, key).empty();
  if (!step.get(case_excerpts, {key.id, key.hospital}) && !has_stale_records) return;
  // A restored hospital may have lost a record, which can then be read only from the excerpt.
  std::set<TransactionHash> lost;
  for (const auto& [place, htxm] : right.listing.missing.items) {
    if (!right.has_ended) lost.insert(htxm);
  }
  erase_excerpt_records(step, key, lost);
  step.erase(case_excerpts, {key.id, key.hospital});
}

std::optional<ExcerptRecord> excerpt_record(const WriteSet& view, const RightKey& right, const TransactionHash& htxm) {
  return view.get(excerpt_records, {right.id, {right.hospital, htxm}});
}

std::set<TransactionHash> records_in_excerpt(const WriteSet& view, const RightKey& right) {
  std::set<TransactionHash> all;
  const Bytes prefix = encode(std::pair(right.id, right.hospital));
  view.for_each_bytes(excerpt_records.id, prefix, prefix, [&](ByteView key, ByteView /*record*/) {
    all.insert(decode<ExcerptRecordKey>(key).value().second.second);
    return true;
  });
  return all;
}

}  // namespace caduceus::roles::agent
