#include "core/roles/doctor/chart/chart_basis.h"

#include <algorithm>
#include <set>

#include "core/clinical/merge/stops.h"
#include "core/clinical/read/topics.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/doctor_restore.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles::agent {
namespace {

constexpr std::uint64_t oldest_followed = 900'000;  // ms

// A re-admission or a succession gives one record a second row.
void merge_rows(ReadableRow& kept, ReadableRow other, bool other_wins) {
  if (other_wins) std::swap(kept, other);
  if (other.row.has_ended()) kept.row.take_state(*other.row.state);
  std::ranges::move(other.row.copies.items, std::back_inserter(kept.row.copies.items));
  kept.is_own = kept.is_own || other.is_own;
}

// A hospital that omits a record may know of an exclusion that the index does not have yet.
bool is_out_of_reach(const Cover& cover, const Right& right) {
  if (right.kind != RightKind::emergency || cover.standing >= Standing::omitted) return false;
  return right.listing.contact == Contact::failed || cover.standing == Standing::lost || cover.was_missed || cover.was_tried;
}

class BasisBuilder {
 public:
  BasisBuilder(const WriteSet& view, const Identity& patient, Time now) : view_(view), patient_(patient), now_(now) {
    for (Right& right : rights_of(view, patient)) {
      right.listing.as_of = confirmed_at(view, right);
      if (right.successor) successors_[right.key.hospital] = *right.successor;
      rights_.emplace(std::pair(right.key.hospital, right.key.id), std::move(right));
    }
    Time newest;
    for (const auto& [key, right] : rights_) {
      if (right.kind == RightKind::grant)
        histories_[right.grant.id] = view.get(doctor_grant_histories, right.grant.id).value_or(GrantHistory{});
      if (right.kind != RightKind::emergency || !right.is_in_force(now)) continue;
      if (right.from >= newest) std::tie(newest, basis_.emergency) = std::tie(right.from, right.subject);
      if (!right.listing.was_complete) continue;
      const Right*& deciding = deciding_[key.first];
      if (deciding == nullptr || deciding->from < right.from) deciding = &right;
    }
    if (basis_.emergency) newest_emergency_ = emergency_right_id(patient, *basis_.emergency);
  }

  ChartBasis build(const Identity& home) && {
    basis_.version = view_.get(chart_versions, patient_).value_or(0);
    view_.for_each_under(reader_rows, encode(patient_), [&](const RowKey& /*key*/, Row row) { add_row(std::move(row)); });
    add_undelivered(home);
    note_departures();
    std::erase_if(basis_.records, [&](const ReadableRow& one) { return one.row.htxm && erased_.contains(record_key(one.row)); });
    link_versions();
    const Time team_until = view_.get(care_team_patients, patient_).value_or(Time(0));
    const auto is_that_grant = [&](const auto& one) { return one.second.grant.is_team && one.second.until == team_until; };
    basis_.lacks_team_grant = now_ < team_until && std::ranges::none_of(rights_, is_that_grant);
    basis_.restored = view_.get(restore_time, Byte{0});
    for (const auto& [key, right] : rights_) {
      if (right_in_force(key.first, key.second) != nullptr) add_right(right);
      const bool is_newest_emergency = right.kind == RightKind::emergency && (!basis_.emergency || key.second == newest_emergency_);
      if (is_newest_emergency && right.has_ended && now_ < right.until) basis_.lacks_gone = true;
    }
    add_stopped_entries();
    add_outdated_tags();
    add_ended_consents();
    add_register_notes();
    add_lost_periods();
    add_conditions();
    count_waiting();
    for (const auto& [hospital, oldest] : oldest_grants_) add_cutoff(basis_.hospitals[hospital], oldest);
    std::ranges::stable_sort(basis_.records, {}, [](const ReadableRow& one) { return one.row.since; });
    return std::move(basis_);
  }

 private:
  using RecordKey = std::pair<Identity, TransactionHash>;  // No hospital has a say in another one's records.
  struct OldestGrant {
    Time given{UINT64_MAX};
    Time newest_record{};
  };

  [[nodiscard]] RecordKey record_key(const Row& row) const {
    const auto successor = successors_.find(row.key.hospital);
    return {successor == successors_.end() ? row.key.hospital : successor->second, row.htxm.value_or(TransactionHash{})};
  }

  [[nodiscard]] const Right* right_in_force(const Identity& hospital, const RightId& id) const {
    const auto found = rights_.find({hospital, id});
    return found != rights_.end() && found->second.is_in_force(now_) && !found->second.listing.is_suspended ? &found->second : nullptr;
  }

  // The patient may have excluded a record, or its whole hospital, between two emergencies.
  [[nodiscard]] bool is_overruled(const Row& row, const Right& right) const {
    if (right.kind != RightKind::emergency) return false;
    if (!rights_.contains({right.key.hospital, newest_emergency_})) return true;
    const auto deciding = deciding_.find(right.key.hospital);
    if (deciding == deciding_.end() || deciding->second->from <= right.from) return false;
    const Cover* const newer = row.find(deciding->second->key.id);
    return newer == nullptr ? row.find(right.key.id)->standing != Standing::lost : newer->standing >= Standing::omitted;
  }

  [[nodiscard]] std::optional<Supplier> supplier_of(const Row& row, const Cover& cover, const Right& right) const {
    if (right.kind == RightKind::emergency || right.successor || cover.was_missed || cover.standing > Standing::listed) return std::nullopt;
    if (row.has_ended() && !cover.position) return std::nullopt;
    // It may be lost or taken back, and would have the listed records refused with it.
    if (cover.standing != Standing::listed && right.listing.contact == Contact::unfinished) return std::nullopt;
    if (right.kind == RightKind::authorship)
      return right.listing.is_older ? std::nullopt : std::optional(Supplier{FetchCost::look, right.key});
    if (!cover.position) return Supplier{right.grant.is_team ? FetchCost::look : FetchCost::none, right.key, right.grant.id};
    if (!histories_.at(right.grant.id).has_use(*cover.position, right.grant.uses)) return std::nullopt;
    return Supplier{FetchCost::use, right.key, right.grant.id};
  }

  // A grant that its hospital refuses must not keep another one from bringing the record.
  [[nodiscard]] std::tuple<bool, bool, FetchCost> rank_of(const Supplier& one) const {
    return {one.cost == FetchCost::use, rights_.at({one.right.hospital, one.right.id}).listing.contact == Contact::failed, one.cost};
  }

  // A grant that does not follow marks entries although a later right may have brought their updates, so such a right overrules it.
  // Removes the overruled marks, and returns the grant that does not follow and keeps its marks.
  std::optional<RightId> drop_overruled_marks(Row& row) const {
    const auto right_of = [&](const Cover& cover) -> const Right& { return rights_.at({row.key.hospital, cover.right}); };
    const auto is_fixed = [](const Right& right) { return right.kind == RightKind::grant && right.grant.topics == 0; };
    const Right* latest = nullptr;
    for (const Cover& cover : row.covers.items) {
      const Right& right = right_of(cover);
      if (cover.standing != Standing::listed || (right.kind != RightKind::emergency && !right.grant.consent)) continue;
      if (latest == nullptr || (is_fixed(*latest) && (!is_fixed(right) || latest->from < right.from))) latest = &right;
    }
    if (latest == nullptr) return std::nullopt;
    for (Cover& cover : row.covers.items) {
      if (cover.right == latest->key.id || !is_fixed(right_of(cover))) continue;
      std::erase_if(cover.outdated.items, [](std::uint32_t position) { return position != CatalogueItem::released_by_deadline; });
    }
    return is_fixed(*latest) ? std::optional(latest->key.id) : std::nullopt;
  }

  // REQUIRES: all of the row's covers count.
  ReadableRow readable(Row row) {
    ReadableRow made;
    made.fixed_grant = drop_overruled_marks(row);
    bool shows_copy = false;
    bool is_confirmed = false;
    bool is_emergency = false;
    for (const Cover& cover : row.covers.items) {
      const Right& right = rights_.at({row.key.hospital, cover.right});
      covering_.insert(right.key);
      made.order = std::min(made.order, cover.order);
      shows_copy = shows_copy || (right.is_used && cover.standing != Standing::omitted);
      is_confirmed = is_confirmed || (cover.standing == Standing::listed && right.listing.contact == Contact::complete);
      is_emergency = is_emergency || right.kind == RightKind::emergency;
      made.is_hidden = made.is_hidden || cover.is_hidden;
      made.is_damaged |= cover.is_damaged;
      made.is_unavailable |= is_out_of_reach(cover, right);
      made.is_own = made.is_own || right.kind == RightKind::authorship;
      made.is_unconfirmed = made.is_unconfirmed || cover.standing > Standing::listed;
      if (cover.standing == Standing::listed) made.as_of = std::max(made.as_of, right.listing.as_of);
      if (cover.is_chosen) newest_chosen_[right.key.id] = std::max(newest_chosen_[right.key.id], row.written);
      if (auto supplier = supplier_of(row, cover, right); supplier && (!made.supplier || rank_of(*supplier) < rank_of(*made.supplier)))
        made.supplier = std::move(supplier);
    }
    made.is_unconfirmed = made.is_unconfirmed && !is_confirmed;
    if (made.is_hidden) made.supplier.reset();
    if (!shows_copy) row.copies = {};
    if (!is_emergency) row.keywords = {};
    made.row = std::move(row);
    return made;
  }

  // A hospital does not know the earlier versions of a record that it has lost, and the patient's choice may name only those.
  // REQUIRES: rows come in the order of their numbers.
  bool has_left(const Row& row, const Cover& cover, const Right& right) {
    if (right.kind == RightKind::authorship) return cover.standing == Standing::gone;
    const auto is_unshared = [&](const TransactionHash& earlier) { return unshared_.contains({row.key.hospital, cover.right, earlier}); };
    if (cover.standing >= Standing::omitted && row.htxm) unshared_.emplace(row.key.hospital, cover.right, *row.htxm);
    return cover.standing == Standing::gone || (cover.standing == Standing::lost && std::ranges::any_of(row.earlier.items, is_unshared));
  }

  void add_row(Row row) {
    const RecordKey key = record_key(row);
    if (row.state == ItemState::erased) return static_cast<void>(erased_.insert(key));
    std::vector<Cover> counting;
    bool is_gone = false;
    for (const Cover& cover : row.covers.items) {
      const Right* const right = right_in_force(row.key.hospital, cover.right);
      if (right == nullptr) continue;
      if (!has_left(row, cover, *right) && !is_overruled(row, *right)) counting.push_back(cover);
      // An exclusion is not revealed to somebody who never had the record.
      is_gone = is_gone || right->kind != RightKind::emergency || !row.copies.items.empty();
    }
    if (counting.empty()) {
      if (!row.has_ended() && (is_gone || row.was_granted)) departed_.emplace_back(key, is_gone);
      return;
    }
    row.covers.items = std::move(counting);
    ReadableRow made = readable(std::move(row));
    if (made.row.htxm && !held_.emplace(key, basis_.records.size()).second) {
      ReadableRow& kept = basis_.records[held_.at(key)];
      const bool is_newer = made.row.key.hospital == key.first;  // Numbers only increase.
      return merge_rows(kept, std::move(made), is_newer);
    }
    basis_.records.push_back(std::move(made));
  }

  void add_undelivered(const Identity& home) {
    for (const Written& one : written_for(view_, patient_)) {
      const Identity& hospital = one.record.hospital(home);
      if (one.record.place || held_.contains({hospital, one.htxm})) continue;
      ReadableRow made{written_row(view_, patient_, one.htxm, one.record), false, true};
      made.row.key = {patient_, hospital, {UINT32_MAX, 1}};
      basis_.records.push_back(std::move(made));
    }
  }

  void note_departures() {
    std::set<RecordKey> replaced;
    for (const ReadableRow& one : basis_.records) {
      for (const TransactionHash& earlier : one.row.earlier.items) replaced.emplace(record_key(one.row).first, earlier);
    }
    for (const auto& [key, is_gone] : departed_) {
      if (held_.contains(key) || replaced.contains(key)) continue;
      basis_.lacks_gone = basis_.lacks_gone || is_gone;
      if (!is_gone) basis_.ended[key.first] = now_;
    }
  }

  void add_stopped_entries() {
    std::vector<RightKey> in_force;
    for (const auto& [key, right] : rights_) {
      if (right_in_force(key.first, key.second) != nullptr) in_force.push_back(right.key);
    }
    basis_.stopped = stopped_entries(view_, in_force);
  }

  void add_outdated_tags() {
    for (const auto& [key, right] : rights_) {
      const std::vector<std::uint16_t>& stated = right.listing.outdated_tags.items;
      if (stated.empty() || right_in_force(key.first, key.second) == nullptr) continue;
      std::vector<std::uint16_t>& tags = basis_.outdated_tags[right.kind == RightKind::grant ? right.subject : Bytes32{}];
      tags.insert(tags.end(), stated.begin(), stated.end());
      std::ranges::sort(tags);
    }
  }

  // The end of a hospital's last consent is a gap even if no record has left, since later ones no longer come.
  void add_ended_consents() {
    std::map<Identity, Time> ends;
    view_.for_each_under(ended_consents, encode(patient_), [&](const auto& key, Time when) { ends[key.second] = when; });
    for (const auto& [key, right] : rights_) {
      if (right.kind != RightKind::grant || !right.is_over(now_) || right.is_pruned) continue;
      Time& end = ends[key.first];
      end = std::max(end, std::min(right.until, now_));
    }
    for (const auto& [hospital, when] : ends) {
      const auto found = basis_.hospitals.find(hospital);
      const bool is_covered = found != basis_.hospitals.end() && (found->second.is_granted || found->second.is_listed_in_emergency);
      if (!is_covered || basis_.ended.contains(hospital)) basis_.ended[hospital] = when;
    }
  }

  void add_register_notes() {
    std::multimap<Time, const Right*> by_time;
    for (const auto& [key, right] : rights_) {
      if (right.kind == RightKind::emergency && right.listing.is_suspended) continue;
      if (right.is_in_force(now_) && right.listing.noted != Time(0)) by_time.emplace(right.listing.noted, &right);
    }
    for (const auto& [time, right] : by_time) {
      const Listing& listing = right->listing;
      const auto known = basis_.notes.try_emplace(right->key.hospital, listing.note).first;
      // A refusal has no date of death.
      if (!listing.is_suspended || listing.note.death.holds() != known->second.death.holds()) known->second = listing.note;
      if (!listing.is_suspended) continue;
      basis_.suspended.insert(right->key.hospital);
      basis_.ended.erase(right->key.hospital);
    }
  }

  // A restore may have lost all of a patient's records, and the right with them, so a right counts until its own end.
  void add_lost_periods() {
    std::set<Identity> hospitals;
    for (const auto& [key, right] : rights_) {
      if (now_ < right.until) hospitals.insert(key.first);
    }
    for (const Identity& hospital : hospitals) {
      if (auto periods = view_.get(hospital_losses, hospital)) basis_.lost_periods.emplace(hospital, *std::move(periods));
    }
  }

  // A doctor has an author's right at home for every patient, which counts only with a record.
  void add_conditions() {
    const bool has_own = std::ranges::any_of(basis_.records, &ReadableRow::is_own);
    for (const auto& [key, right] : rights_) {
      const bool counts = now_ < right.until && (has_own || right.kind != RightKind::authorship);
      if (counts) basis_.conditions[key.first] = view_.get(hospital_conditions, key.first).value_or(HospitalCondition{});
    }
  }

  // The rights at one hospital mostly cover the same records, so their counts are not added.
  void count_waiting() {
    Waiting& waiting = basis_.waiting;
    std::map<Identity, std::uint64_t> unlisted;
    for (const auto& [key, right] : rights_) {
      if (right_in_force(key.first, key.second) == nullptr || (right.kind == RightKind::emergency && key.second != newest_emergency_))
        continue;
      unlisted[key.first] = std::max(unlisted[key.first], right.listing.waiting);
      waiting.is_urgent = waiting.is_urgent || right.listing.waits_for_urgent;
    }
    for (const auto& [hospital, count] : unlisted) waiting.unlisted += count;
    waiting.records = waiting.unlisted;
    for (const ReadableRow& one : basis_.records) {
      if (!is_waiting(one)) continue;
      ++waiting.records;
      waiting.is_urgent = waiting.is_urgent || clinical::is_urgent(one.order.rank);
    }
  }

  // The copies of the doctor's own records are not in their rows.
  [[nodiscard]] bool is_waiting(const ReadableRow& one) const {
    const Row& row = one.row;
    if (one.is_own || one.is_hidden || !row.is_fhir || !row.copies.items.empty() || row.state > ItemState::current) return false;
    const Cover* const emergency = row.find(newest_emergency_);
    return one.supplier || (emergency != nullptr && emergency->standing == Standing::listed && !emergency->was_missed);
  }

  // A later version ends the earlier ones, whichever right has brought it.
  void link_versions() {
    std::map<RecordKey, const Row*> newest;
    for (const ReadableRow& one : basis_.records) {
      for (const TransactionHash& earlier : one.row.earlier.items) {
        const Row*& later = newest[{record_key(one.row).first, earlier}];
        if (later == nullptr || later->earlier.items.size() <= one.row.earlier.items.size()) later = &one.row;
      }
    }
    for (ReadableRow& one : basis_.records) {
      Row& row = one.row;
      const RecordKey key = record_key(row);
      if (const auto later = newest.find(key); later != newest.end() && row.state != ItemState::withdrawal) {
        row.take_state(later->second->state == ItemState::withdrawal ? ItemState::withdrawn : ItemState::corrected);
        row.corrected_by = later->second->htxm;
      }
      if (row.state != ItemState::corrected) row.corrected_by.reset();
      const RecordKey named{key.first, row.corrected_by.value_or(TransactionHash{})};
      one.lacks_correction =
          row.state == ItemState::corrected && !newest.contains(key) && (!held_.contains(named) || erased_.contains(named));
      // The title of a record that has ended may be another patient's.
      if (row.has_ended() && row.copies.items.empty() && !one.is_own) row.title = {};
    }
  }

  [[nodiscard]] bool has_right(const Identity& hospital, RightKind kind) const {
    return std::ranges::any_of(
        rights_, [&](const auto& one) { return one.first.first == hospital && one.second.kind == kind && one.second.is_in_force(now_); });
  }

  // An author's catalogue is read seldom, and says nothing of the records of others. But a silent employer may hold a care team's
  // grant, or what the doctor wrote on another device.
  [[nodiscard]] bool dates_its_hospital(const Right& authorship) const {
    const Listing& listing = authorship.listing;
    const bool is_alone =
        !has_right(authorship.key.hospital, RightKind::grant) && !has_right(authorship.key.hospital, RightKind::emergency);
    if (!covering_.contains(authorship.key)) return is_alone && !basis_.emergency && listing.contact == Contact::failed && !listing.refusal;
    return listing.contact != Contact::none && (is_alone || listing.contact != Contact::complete);
  }

  void add_right(const Right& right) {
    const Listing& listing = right.listing;
    if (right.kind == RightKind::authorship && listing.was_complete && !listing.is_older) basis_.restored.reset();
    if (right.kind == RightKind::authorship && !dates_its_hospital(right)) return;
    if (right.kind == RightKind::emergency && right.key.id != newest_emergency_) return;
    HospitalBasis& hospital = basis_.hospitals[right.key.hospital];
    if (listing.as_of != Time(0)) hospital.as_of = std::min(hospital.as_of, listing.as_of);
    hospital.is_behind = hospital.is_behind || (listing.contact != Contact::complete && !listing.is_loading());
    if (right.kind == RightKind::emergency) hospital.is_listed_in_emergency = listing.as_of != Time(0);
    if (right.kind == RightKind::grant) add_consent(hospital, right);
  }

  void add_consent(HospitalBasis& hospital, const Right& right) {
    const Listing& listing = right.listing;
    hospital.shares_nothing = (hospital.shares_nothing || !hospital.is_granted) && is_empty_right(view_, right);
    hospital.is_granted = true;
    (right.grant.topics == 0 ? hospital.hold_gaps.has_unseen : hospital.has_waiting_history) |= listing.hold_gaps.has_unseen;
    hospital.hold_gaps.omits_confidential |= listing.hold_gaps.omits_confidential;
    if (!right.successor) hospital.topics |= right.grant.topics;
    hospital.successor = right.successor;
    hospital.unreadable = std::max(hospital.unreadable, listing.unreadable);
    if (right.grant.topics != 0 && listing.as_of + oldest_followed < now_) hospital.is_behind = true;
    // A wallet backdates a policy by the request window, to allow for slow clocks.
    const OldestGrant grant{right.from + request_window, newest_chosen_[right.key.id]};
    hospital.granted = std::max(hospital.granted, grant.given);
    OldestGrant& oldest = oldest_grants_[right.key.hospital];
    if (grant.given < oldest.given || (grant.given == oldest.given && grant.newest_record > oldest.newest_record)) oldest = grant;
    for (const Identity& named : right.grant.hospitals.items) {
      if (grants_of_consent(right, named) < std::ranges::count(right.grant.hospitals.items, named))
        basis_.hospitals[named].lacks_grant = true;
    }
  }

  // A list grant does not name its consent, and is recognised by its end.
  [[nodiscard]] std::ptrdiff_t grants_of_consent(const Right& one, const Identity& hospital) const {
    std::ptrdiff_t count = 0;
    for (auto next = rights_.lower_bound({hospital, {}}); next != rights_.end() && next->first.first == hospital; ++next) {
      const Right& other = next->second;
      if (other.kind == RightKind::grant && (other.grant.consent ? other.grant.consent == one.grant.consent : other.until == one.until))
        ++count;
    }
    return count;
  }

  // A later grant proves nothing, because it may add a single record. Neither does the time of a grant, because the wallet
  // may not have synced: that time is only the upper bound.
  static void add_cutoff(HospitalBasis& hospital, const OldestGrant& oldest) {
    if (hospital.topics != 0 || hospital.shares_nothing) return;
    hospital.cutoff = oldest.newest_record == Time(0) ? oldest.given : std::min(oldest.given, oldest.newest_record);
  }

  const WriteSet& view_;
  const Identity& patient_;
  Time now_;
  std::map<std::pair<Identity, RightId>, Right> rights_;
  std::map<GrantId, GrantHistory> histories_;
  std::map<Identity, Identity> successors_;
  RightId newest_emergency_{};
  std::map<Identity, const Right*> deciding_;  // each hospital's newest emergency with a complete listing
  std::set<RightKey> covering_;  // the rights that cover a record
  std::map<RightId, Time> newest_chosen_;
  std::map<Identity, OldestGrant> oldest_grants_;
  std::map<RecordKey, std::size_t> held_;
  std::set<RecordKey> erased_;
  std::set<std::tuple<Identity, RightId, TransactionHash>> unshared_;
  std::vector<std::pair<RecordKey, bool>> departed_;  // and whether its right is still in force
  ChartBasis basis_;
};

// The patient's wallet marks an entry for all readers, also for one who has its stop.
bool has_its_stop(const clinical::Chart& chart, const clinical::Entry& entry) {
  if (entry.is_ended_by_tag) return true;
  if (!entry.changed_by || entry.status != clinical::Status::past) return false;
  const clinical::Entry& change = chart.entries[*entry.changed_by];
  return change.kind == entry.kind && clinical::is_ending(change);
}

// `head` is the record of the entry that heads the line.
bool is_marked(const clinical::Chart& chart, const ChartBasis& basis, const clinical::Entry& entry, const ReadableRow& head) {
  if (has_its_stop(chart, entry)) return false;
  const ReadableRow& record = basis.records.at(entry.source);
  const bool is_taken = entry.kind == clinical::Kind::medicine && entry.status <= clinical::Status::planned;
  if (is_taken && basis.stopped.contains({record.row.key.hospital, record.row.key.place, static_cast<std::uint32_t>(entry.position)}))
    return true;
  // Another right has brought an update, and answers for the line from there on.
  const bool is_overtaken = record.fixed_grant && !head.is_own && head.row.key.hospital == record.row.key.hospital &&
                            head.row.find(*record.fixed_grant) == nullptr;
  for (const Cover& cover : record.row.covers.items) {
    if (!is_overtaken && std::ranges::binary_search(cover.outdated.items, static_cast<std::uint32_t>(entry.position))) return true;
  }
  for (const auto& [policy, tags] : basis.outdated_tags) {
    for (const std::string& code : clinical::ending_codes(chart, entry)) {
      if (std::ranges::binary_search(tags, outdated_tag(policy, code))) return true;
    }
  }
  return false;
}

}  // namespace

clinical::RecordStatus ReadableRow::status() const {
  using enum clinical::RecordStatus;
  if (row.has_ended()) return row.state == ItemState::corrected ? corrected : withdrawn;
  return row.state && !is_unconfirmed ? current : unknown;
}

clinical::Source ReadableRow::source() const {
  const RecordPlace& place = row.key.place;
  clinical::Source source;
  source.id = row.htxm ? to_hex(*row.htxm) : "";
  source.hospital = row.key.hospital.name.value;
  source.name =
      source.hospital + ":" + (is_delivered ? std::to_string(place.batch) + "." + std::to_string(place.index) : source.id.substr(0, 8));
  source.title = row.title.value;
  source.written = static_cast<clinical::Seconds>(row.written.value() / 1000);
  source.sequence = std::uint64_t{place.batch} << 32U | place.index;
  if (row.state == ItemState::withdrawal) source.content = clinical::Content::notice;
  source.status = status();
  source.lacks_correction = lacks_correction;
  source.is_own = is_own;
  source.is_unavailable = is_unavailable && !is_hidden;
  source.is_unconfirmed = is_unconfirmed;
  if (row.writer) source.origin = origin_of(*row.writer);
  for (const TransactionHash& one : row.earlier.items) source.earlier_ids.push_back(to_hex(one));
  // A hospital's first keyword is the title. The index has only topics.
  for (const auto& word : row.keywords.items) source.keywords.push_back(word.value);
  if (!source.keywords.empty() && !clinical::is_topic_key(source.keywords.front())) source.keywords.erase(source.keywords.begin());
  std::erase(source.keywords, clinical::patient_keyword);
  for (const auto& report : row.reports.items) source.reports.push_back(report.value);
  // The chart names what was granted and cannot be had: it may be an allergy.
  const bool is_missed = is_unconfirmed || std::ranges::any_of(row.covers.items, &Cover::was_missed);
  if (is_missed && row.keywords.items.empty() && !source.title.empty()) source.keywords = {source.title};
  return source;
}

ChartBasis chart_basis(const WriteSet& view, const Identity& home, const Identity& patient, Time now) {
  return BasisBuilder(view, patient, now).build(home);
}

std::vector<std::size_t> outdated_entries(const clinical::Chart& chart, const ChartBasis& basis) {
  std::set<std::size_t> all;
  for (const std::vector<clinical::Line>& section : chart.sections) {
    for (const clinical::Line& line : section) {
      const ReadableRow& head = basis.records.at(chart.entries[line.entry].source);
      const auto is_outdated = [&](std::size_t i) { return is_marked(chart, basis, chart.entries[i], head); };
      // An earlier result says nothing about the latest one, whereas a stop may name any order of a medicine.
      if (is_outdated(line.entry) || (is_endable(chart, line) && std::ranges::any_of(line.merged, is_outdated))) all.insert(line.entry);
      std::ranges::copy_if(line.merged, std::inserter(all, all.end()), is_outdated);
    }
  }
  return {all.begin(), all.end()};
}

}  // namespace caduceus::roles::agent
