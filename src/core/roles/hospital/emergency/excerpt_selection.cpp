#include "core/roles/hospital/emergency/excerpt_selection.h"

#include <algorithm>
#include <map>

#include "core/clinical/select/proposal.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/consent/catalogues.h"
#include "core/roles/hospital/consent/emergency_cover.h"
#include "core/roles/hospital/consent/stop_keys.h"
#include "core/roles/hospital/records/error_reports.h"
#include "core/roles/hospital/state/lost_periods.h"

namespace caduceus::roles {
namespace {

bool has_excerpt_content(const clinical::RecordFacts& facts) {
  constexpr clinical::Topics topics = clinical::urgent_topics | clinical::bit_of(clinical::Topic::medicines);
  const auto is_alert = [](const clinical::RankedEntry& entry) { return entry.rank <= clinical::Rank::alert; };
  return (facts.topics & topics) != 0 || std::ranges::any_of(facts.ranked.items, is_alert);
}

class ExcerptSelector {
 public:
  ExcerptSelector(const WriteSet& step, const Identity& hospital, const Identity& patient, const std::set<TransactionHash>& unreadable)
      : step_(step),
        unreadable_(unreadable),
        file_(step, hospital, patient),
        cover_(emergency_cover(step, file_, std::nullopt)),
        reports_(open_error_reports(step, patient)),
        updates_(file_.records().size()),
        is_selected_(file_.records().size()),
        is_left_out_(file_.records().size()) {
    draft_.excerpt.page.is_from_beginning = true;
    describe_for_emergency(step, hospital, patient, draft_.excerpt.page);
    draft_.excerpt.lost_periods = lost_periods_of(step);
    draft_.excerpt.page.unreadable =
        static_cast<std::uint32_t>(std::ranges::count(cover_.records, HeldBackReason::unreadable, &RecordCover::held_back));
    draft_.is_unjudged = cover_.awaits_analysis;
    draft_.excerpt.page.outdated_tags.items.assign(cover_.outdated_tags.begin(), cover_.outdated_tags.end());
    draft_.excerpt.page.stop_tags = stop_tags_of(step, file_, cover_);
    if (auto& tags = draft_.excerpt.page.stop_tags) medicines_ = std::exchange(tags->medicines.items, {});
    room_ -= encode_secret(draft_.excerpt).size();
  }

  ExcerptDraft draft() {
    find_updates();
    select();
    // Ranks among the selected records alone do not change when another record comes.
    for (const auto& [i, rank] : rank_file(file_, [&](std::size_t one) -> bool { return is_selected_[one]; })) add(i, rank);
    // An erased record has no topic any more, yet a reader has to delete the copy.
    for (std::size_t i = file_.records().size(); i-- > 0;) {
      if (cover_.records[i].is_in && file_.records()[i].is_erased && !is_selected_[i]) add(i, clinical::Rank::other);
    }
    mark_gaps();
    if (auto& tags = draft_.excerpt.page.stop_tags) std::ranges::sort(tags->medicines.items);
    return std::move(draft_);
  }

 private:
  struct Update {
    std::size_t by = 0;
    std::uint32_t position = clinical::RecordUpdate::no_position;
  };

  // Only records that an emergency covers count. The cover has marked what the others update.
  void find_updates() {
    const auto link = [&](std::optional<std::size_t> record, std::optional<std::size_t> by, std::uint32_t position) {
      if (record && by && cover_.records[*record].is_in && cover_.records[*by].is_in) updates_[*record].push_back({*by, position});
    };
    for (std::size_t i = 0; i < updates_.size(); ++i) {
      link(file_.replaced_by(file_.records()[i]), i, clinical::RecordUpdate::no_position);
      if (file_.facts(i) == nullptr) continue;
      for (const auto& update : file_.facts(i)->updates.items)
        link(file_.index_of(update.record), file_.index_of(update.by), update.position);
    }
  }

  void select() {
    std::vector<std::size_t> pending;
    for (std::size_t i = 0; i < is_selected_.size(); ++i) {
      if (!cover_.records[i].is_in) continue;
      const clinical::RecordFacts* const facts = file_.facts(i);
      if (facts == nullptr) ++draft_.unanalysed;
      // A record that was damaged before its analysis may be about anything.
      if (facts != nullptr && (has_excerpt_content(*facts) || (facts->is_unreadable && file_.records()[i].damage))) pending.push_back(i);
    }
    while (!pending.empty()) {
      const std::size_t i = pending.back();
      pending.pop_back();
      if (is_selected_[i]) continue;
      is_selected_[i] = true;
      for (const Update& update : updates_[i]) pending.push_back(update.by);
    }
  }

  void add(std::size_t i, clinical::Rank rank) {
    const FileRecord& record = file_.records()[i];
    const bool is_wanted = !record.is_erased && !has_ended(record.state);
    if (!is_wanted || record.is_hidden) {
      add_item(i, rank, false);
      is_left_out_[i] = is_wanted;
    } else {
      is_left_out_[i] = record.damage || unreadable_.contains(record.htxm) || !add_item(i, rank, true);
    }
    if (is_left_out_[i]) ++draft_.excerpt.left_out;
  }

  // Returns false if the item, or its record, does not fit.
  bool add_item(std::size_t i, clinical::Rank rank, bool has_bytes) {
    const FileRecord& record = file_.records()[i];
    std::vector<CatalogueItem>& items = draft_.excerpt.page.items.items;
    const ExcerptRecord empty{RecordHead{{}, record.htxm, {}}};
    // An update may become a mark, which is shorter.
    const std::uint64_t beside = has_bytes ? encode(empty).size() + record.size + (updates_[i].size() * encode(ExcerptUpdate{}).size()) : 0;
    if (beside + encode(record.terms).size() > room_ || items.size() == CataloguePage::most_items) return false;
    CatalogueItem item = emergency_item(step_, file_, record, cover_.records[i], rank, reports_);
    if (!has_bytes)
      item = {.place = item.place,
              .state = item.state,
              .terms = item.terms,
              .earlier = item.earlier,
              .corrected_by = item.corrected_by,
              .is_hidden = item.is_hidden};
    const auto medicines = std::ranges::equal_range(medicines_, record.place, {}, &TaggedMedicine::record);
    const std::uint64_t size = beside + encode(item).size() + (has_bytes ? medicines.size() * encode(TaggedMedicine{}).size() : 0);
    if (size > room_) return false;
    room_ -= size;
    items.push_back(std::move(item));
    listed_.push_back(i);
    if (!has_bytes) return true;
    draft_.excerpt.records.items.push_back(empty);
    draft_.bodies.push_back({record.body, record.size});
    for (const TaggedMedicine& one : medicines) draft_.excerpt.page.stop_tags->medicines.items.push_back(one);
    return true;
  }

  // Marks the entries that a missing record updates, and names no correction that is not listed.
  void mark_gaps() {
    std::set<TransactionHash> listed;
    for (const std::size_t i : listed_) listed.insert(file_.records()[i].htxm);
    for (CatalogueItem& item : draft_.excerpt.page.items.items) {
      if (item.corrected_by && !listed.contains(*item.corrected_by)) item.corrected_by.reset();
    }
    std::set<RecordPlace> missing;
    for (const std::size_t i : listed_) {
      for (const Update& update : updates_[i]) {
        const RecordPlace& by = file_.records()[update.by].place;
        if (is_left_out_[update.by]) missing.insert(by);
        if (update.position != clinical::RecordUpdate::no_position)
          draft_.excerpt.updates.items.push_back({file_.records()[i].place, update.position, by});
      }
    }
    draft_.excerpt.mark_updates_by(missing);
  }

  const WriteSet& step_;
  const std::set<TransactionHash>& unreadable_;
  PatientFile file_;
  FileCover cover_;
  std::vector<ErrorReport> reports_;
  std::vector<std::vector<Update>> updates_;  // of each record
  std::vector<bool> is_selected_, is_left_out_;
  std::vector<std::size_t> listed_;
  std::vector<TaggedMedicine> medicines_;  // of all covered records
  std::uint64_t room_ = excerpt_room;
  ExcerptDraft draft_;
};

}  // namespace

Bytes32 ExcerptDraft::digest() const {
  const SecretBytes encoded = encode_secret(excerpt);
  return hash({as_bytes("excerpt draft"), encoded.expose()});
}

ExcerptDraft select_excerpt(const WriteSet& step, const Identity& hospital, const Identity& patient,
                            const std::set<TransactionHash>& unreadable) {
  return ExcerptSelector(step, hospital, patient, unreadable).draft();
}

LaterRecords judge_later_records(const WriteSet& step, const Identity& patient, const RecordPlace& from) {
  std::vector<std::pair<RecordPlace, TransactionHash>> later;
  step.for_each_from(records_by_place, encode(patient), encode(std::pair(patient, from)),
                     [&](const auto& key, const TransactionHash& htxm) { later.emplace_back(key.second, htxm); });
  LaterRecords found = LaterRecords::irrelevant;
  for (const auto& [place, htxm] : later) {
    const auto facts = step.get(record_facts, {patient, place});
    if (facts && facts->derivation == clinical::derivation_version) {
      const bool is_linked = !facts->updates.items.empty() || !facts->version_of.items.empty();
      if (is_linked || facts->is_unreadable || has_excerpt_content(*facts) || !facts->ingredients.items.empty())
        found = LaterRecords::relevant;
      continue;
    }
    // Neither an erased record nor the hospital's own notice is ever analysed.
    const HeldRecord record = step.get(held_records, htxm).value();
    if (!record.is_erased && !is_notice(record)) return LaterRecords::unanalysed;
    if (record.is_erased) found = LaterRecords::relevant;
  }
  return found;
}

}  // namespace caduceus::roles
