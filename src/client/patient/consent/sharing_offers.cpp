// caduceus patient offers, decline-offer.
#include "client/patient/consent/sharing_offers.h"

#include "client/patient/records/record_readings.h"
#include "client/patient/session/own_entry.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/consent/name_lists.h"
#include "core/roles/patient/consent/shared_records.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/record_queue.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

Bytes32 offer_id(const pat::HeldGrant& grant, OfferKind kind, const Identity& hospital) {
  return hash({as_bytes("offer"), pat::consent_id(grant), encode(static_cast<Byte>(kind)), encode(hospital)});
}

class OfferFinder {
 public:
  OfferFinder(const roles::WriteSet& step, Time now) : step_(step), now_(now), records_(pat::records_of(step)) {
    const roles::Revisions revisions = pat::revisions_of(step);
    std::erase_if(records_, [&](const pat::HeldRecord& one) {
      return one.erased || pat::state_of(step, revisions, one) != roles::RecordState::current;
    });
  }

  // REQUIRES: these are all open grants of one reader.
  void add_held_back(std::span<const pat::GrantView> all) {
    shared_ = pat::shared_records(step_, all);
    for (const pat::HeldRecord& record : records_) {
      const auto known = shared_.find(record.name());
      if (known == shared_.end() || !known->second.reason) continue;
      const auto grant = std::ranges::find(all, known->second.grant, [](const pat::GrantView& one) { return one.held.policy.id; });
      SharingOffer* const offer = add(*grant, OfferKind::held_back, known->first);
      const auto is_history = [](const pat::SharedRecord& one) { return one.reason == roles::HeldBackReason::history; };
      if (offer != nullptr && has_version(record, is_history)) offer->history.insert(record.notice.place);
    }
  }

  // REQUIRES: as for add_held_back().
  void add_reader(std::span<const pat::GrantView> all) {
    add_held_back(all);
    add_hospitals(all);
    add_older_terms(all);
    add_other_hospitals(all);
    add_repeats(all);
    const pat::GrantView& longest = *std::ranges::max_element(all, {}, [](const pat::GrantView& one) { return one.held.policy.expires; });
    const auto decided = decided_up_to(all);
    std::set<std::string> news, covered = covered_names(shared_);
    for (const pat::HeldRecord& record : records_) {
      if (is_readers_own(step_, record, longest.reader())) {
        covered.insert(to_string(record.name()));
      } else if (is_news(record, decided, all.front().held.made)) {
        news.insert(to_string(record.name()));
      }
    }
    std::optional<std::set<std::string>> needed;
    for (const pat::HeldRecord& record : records_) {
      const pat::RecordName name = record.name();
      if (shared_.contains(name) || !news.contains(to_string(name)) || is_declined(longest, OfferKind::update, name) ||
          pat::is_taken_back(step_, longest.reader(), record))
        continue;
      if (!needed) needed = needed_records(news, covered);
      if (needed->contains(to_string(name)) || has_version(record, [](const pat::SharedRecord& one) { return one.is_covered(); })) {
        add(longest, OfferKind::update, name);
      } else if (is_long_fhir(record)) {
        add(longest, OfferKind::large, name);
      }
    }
  }

  [[nodiscard]] std::vector<SharingOffer> offers() const {
    std::vector<SharingOffer> all;
    all.reserve(offers_.size());
    for (const auto& [id, offer] : offers_) all.push_back(offer);
    return all;
  }

 private:
  [[nodiscard]] bool is_declined(const pat::GrantView& grant, OfferKind kind, const pat::RecordName& name) const {
    return step_.get(pat::declined_offers, offer_id(grant.held, kind, name.hospital)) >= name.place;
  }
  // Returns null if the patient has declined the record.
  SharingOffer* add(const pat::GrantView& grant, OfferKind kind, const pat::RecordName& name) {
    if (is_declined(grant, kind, name)) return nullptr;
    const Bytes32 id = offer_id(grant.held, kind, name.hospital);
    if (!offers_.contains(id)) offers_[id] = {id, kind, grant.held.policy.id, grant.reader(), name.hospital, {}, {}, grant.topics()};
    if (kind != OfferKind::hospital) offers_[id].records.insert(name.place);
    return &offers_[id];
  }

  // Offers the consent that follows, or else lasts longest.
  void add_older_terms(std::span<const pat::GrantView> all) {
    const Identity& reader = all.front().reader();
    const Bytes32 id = hash({as_bytes("older terms"), encode(reader)});
    if (std::ranges::any_of(all, &pat::GrantView::is_version_2)) return;
    if (step_.get(pat::declined_offers, id)) return;
    const auto rank = [](const pat::GrantView& one) { return std::pair(one.topics() != 0, one.held.policy.expires); };
    const pat::GrantView* best = nullptr;
    for (const pat::GrantView& grant : all) {
      if ((best == nullptr || rank(*best) < rank(grant)) && !pat::has_lapsed(step_, grant)) best = &grant;
    }
    if (best != nullptr) offers_[id] = {id, OfferKind::older_terms, best->held.policy.id, reader, {}, {}, {}, best->topics()};
  }

  void add_hospitals(std::span<const pat::GrantView> all) {
    const pat::GrantView* following = nullptr;
    std::set<Identity> followed;
    for (const pat::GrantView& grant : all) {
      if (grant.topics() == 0) continue;
      following = &grant;
      if (!pat::has_lapsed(step_, grant)) followed.insert(grant.hospital());
    }
    if (following == nullptr) return;
    for (const Identity& hospital : pat::hospitals_to_follow(step_, {})) {
      if (!followed.contains(hospital)) add(*following, OfferKind::hospital, {hospital, catalogue_place});
    }
  }

  void add_other_hospitals(std::span<const pat::GrantView> all) {
    const Identity& reader = all.front().reader();
    const Bytes32 id = hash({as_bytes("other hospitals"), encode(reader)});
    for (const pat::GrantView& grant : all) {
      const Identity& hospital = grant.hospital();
      if (grant.topics() == 0 || !pat::is_paused(step_, reader, hospital) || pat::answer_at(step_, all, hospital) ||
          pat::has_lapsed(step_, grant))
        continue;
      offers_.try_emplace(id, SharingOffer{id, OfferKind::other_hospitals, grant.held.policy.id, reader})
          .first->second.paused.insert(hospital);
    }
  }

  // A hospital learns a name too late for the records that it has shared already.
  void add_repeats(std::span<const pat::GrantView> all) {
    const Identity& reader = all.front().reader();
    std::optional<pat::RecordNames> repeats;
    for (const pat::GrantView& grant : all) {
      const auto list = step_.get(pat::name_lists, pat::NameListKey{reader, grant.hospital()});
      if (!list || list->names.items.empty()) continue;
      for (const auto& [name, one] : shared_) {
        if (one.grant != grant.held.policy.id || one.state != pat::SharedState::added || is_declined(grant, OfferKind::repeats, name))
          continue;
        if (!repeats) repeats = repeats_for(reader);
        if (repeats->contains(name)) add(grant, OfferKind::repeats, name);
      }
    }
  }

  pat::RecordNames repeats_for(const Identity& reader) {
    const clinical::DisclosureJudge judge = judged().judge(judged().for_reader(step_, {reader}));
    const std::vector<pat::HeldRecord>& records = judged().summary().records;
    pat::RecordNames all;
    for (std::size_t i = 0; i < records.size(); ++i) {
      if (judge.verdict(i).is_repeat) all.insert(records[i].name());
    }
    return all;
  }

  const JudgedRecords& judged() {
    if (!judged_) judged_.emplace(step_, LongRecords(), Language::english, now_);
    return *judged_;
  }

  // Returns the cursors of the reader's first decision, after which records are new to the patient. At other hospitals, time decides.
  [[nodiscard]] pat::NewestRecords decided_up_to(std::span<const pat::GrantView> all) const {
    pat::NewestRecords cursors;
    for (const pat::GrantView& grant : all) {
      const auto withheld = grant.held.made == all.front().held.made ? pat::withheld_by(step_, grant) : std::nullopt;
      if (withheld) cursors.emplace(grant.hospital(), withheld->after.value_or(catalogue_place));
    }
    return cursors;
  }

  // Says whether the patient could not know what the record says when they first decided.
  [[nodiscard]] bool is_news(const pat::HeldRecord& record, const pat::NewestRecords& decided, Time made) const {
    const auto cursor = decided.find(record.name().hospital);
    if (cursor == decided.end() ? record.notice.terms.written >= made : cursor->second < record.notice.place) return true;
    return held_reading(step_, record.htxm()).found_more > made;
  }

  [[nodiscard]] bool has_version(const pat::HeldRecord& record, bool (*fits)(const pat::SharedRecord&)) const {
    return std::ranges::any_of(pat::versions_up_to(step_, record.htxm()), [&](const TransactionHash& version) {
      const auto found = shared_.find(step_.get(pat::records_by_hash, version).value_or(pat::RecordName{}));
      return found != shared_.end() && fits(found->second);
    });
  }

  // Returns the records that update what the reader has, or have an allergy or alert that the reader does not know.
  // A stop misleads without the medicine or dose that takes its place, so after one, new medicines count, too.
  std::set<std::string> needed_records(const std::set<std::string>& news, const std::set<std::string>& covered) {
    if (rows_.empty()) rows_ = proposal_for(step_, judged(), {});
    std::set<std::string> known, needed;
    for (const ProposedRecord& row : rows_) {
      if (!covered.contains(row.record)) continue;
      known.insert(row.dangers.begin(), row.dangers.end());
      needed.insert(row.updated_by.begin(), row.updated_by.end());
    }
    clinical::Topics watched = bit_of(clinical::Topic::allergies) | bit_of(clinical::Topic::alerts);
    for (const ProposedRecord& row : rows_) {
      if (news.contains(row.record) && needed.contains(row.record) && std::ranges::count(row.topics, "medicines") > 0)
        watched |= bit_of(clinical::Topic::medicines);
    }
    for (const ProposedRecord& row : rows_) {
      const bool warns = (clinical::topics_named(row.topics) & watched) != 0;
      if (warns && std::ranges::any_of(row.dangers, [&](const std::string& one) { return !known.contains(one); }))
        needed.insert(row.record);
    }
    return needed;
  }

  const roles::WriteSet& step_;
  Time now_;
  std::vector<pat::HeldRecord> records_;  // the current ones
  std::optional<JudgedRecords> judged_;  // made when they are first needed
  std::vector<ProposedRecord> rows_;  // likewise
  pat::SharedRecords shared_;  // of the present reader
  std::map<Bytes32, SharingOffer> offers_;
};

// Returns the last record in the wallet that the grant's hospital holds back as history.
std::optional<pat::HeldRecord> last_history_of(const roles::WriteSet& step, const pat::GrantView& grant) {
  if (grant.topics() == 0 || !grant.is_version_2()) return std::nullopt;
  const roles::HeldBack said = step.get(pat::reported_coverage, grant.held.policy.id).value_or(pat::ReportedCoverage{}).answer;
  for (std::size_t i = said.records.items.size(); i-- > 0;) {
    const roles::HeldBackRecord& one = said.records.items[i];
    if (one.reason != roles::HeldBackReason::history) continue;
    if (auto record = step.get(pat::held_records, pat::RecordName{grant.hospital(), one.place})) return record;
  }
  return std::nullopt;
}

// Returns until when each consent of earlier keys is offered. A grant under the present keys settles it.
std::map<Identity, Time> renewals_of(const roles::WriteSet& step) {
  std::map<Identity, Time> all;
  step.for_each_under(pat::earlier_consents, {},
                      [&](const Identity& reader, const pat::EarlierConsent& one) { all[reader] = one.offered_until; });
  for (pat::HeldGrant& held : pat::grants_of(step)) all[pat::view_of(step, std::move(held)).reader()] = {};
  all.erase(care_team());
  return all;
}

// A later decision about the doctor settles it.
void add_expired_consents(const roles::WriteSet& step, Time now, std::vector<SharingOffer>& offers) {
  constexpr std::uint64_t lately = 90ULL * 86'400'000;  // ms
  std::map<Identity, pat::HeldGrant> last;  // that followed
  for (const pat::HeldGrant& held : pat::grants_of(step)) {
    const Identity& doctor = held.policy.doctor;
    if (last.contains(doctor) && last.at(doctor).policy.expires < held.made) last.erase(doctor);
    const bool lasts_longer = !last.contains(doctor) || last.at(doctor).policy.expires < held.policy.expires;
    if (doctor != care_team() && lasts_longer && !held.revocation && pat::view_of(step, held).topics() != 0) last[doctor] = held;
  }
  for (const auto& [doctor, held] : last) {
    const Bytes32 id = offer_id(held, OfferKind::expired, doctor);
    if (held.policy.expires <= now && now < held.policy.expires + lately && !step.get(pat::declined_offers, id))
      offers.push_back({id, OfferKind::expired, {}, doctor});
  }
}

}  // namespace

std::vector<SharingOffer> sharing_offers(const roles::WriteSet& step, Time now) {
  std::vector<SharingOffer> offers;
  if (own_representation(step).has_ended(now) || pat::is_loading(step)) return offers;
  if (const auto by_reader = pat::open_grants_by_reader(step, now); !by_reader.empty()) {
    OfferFinder finder(step, now);
    for (const auto& [reader, all] : by_reader) finder.add_reader(all);
    offers = finder.offers();
  }
  for (const auto& [reader, until] : renewals_of(step)) {
    if (now < until) offers.push_back({hash({as_bytes("renewal"), encode(reader)}), OfferKind::renewal, {}, reader});
  }
  add_expired_consents(step, now, offers);
  return offers;
}

void decline_offer(roles::WriteSet& step, const SharingOffer& offer, Time now) {
  if (offer.kind == OfferKind::other_hospitals) {
    const std::vector<pat::GrantView> given = pat::open_grants_by_reader(step, now)[offer.reader];
    for (const Identity& hospital : offer.paused) pat::note_answer(step, given, hospital, false);
    return;
  }
  if (offer.kind != OfferKind::renewal)
    return step.put(pat::declined_offers, offer.id, offer.records.empty() ? catalogue_place : *offer.records.rbegin());
  pat::EarlierConsent earlier = step.get(pat::earlier_consents, offer.reader).value_or(pat::EarlierConsent{});
  earlier.offered_until = {};
  step.put(pat::earlier_consents, offer.reader, earlier);
}

std::set<Identity> note_answered_history(roles::WriteSet& step, Time now) {
  std::set<Identity> hospitals;
  if (pat::is_loading(step)) return hospitals;
  for (const auto& [reader, all] : pat::open_grants_by_reader(step, now)) {
    for (const pat::GrantView& grant : all) {
      const auto last = last_history_of(step, grant);
      // The hospital's last answer may lack the correction of a record that it names.
      if (!last || pat::is_history_answered(step, reader, *last) || !pat::unchecked_grants(step, {&grant, 1}).empty()) continue;
      OfferFinder finder(step, now);
      finder.add_held_back(all);
      const auto asks = [&](const SharingOffer& one) { return one.hospital == grant.hospital() && !one.history.empty(); };
      if (std::ranges::none_of(finder.offers(), asks) && pat::answer_history(step, reader, *last, now)) hospitals.insert(grant.hospital());
    }
  }
  return hospitals;
}

void note_following_wish(roles::WriteSet& step, const pat::HeldGrant& grant, const Identity& hospital, bool is_wanted) {
  const Bytes32 id = offer_id(grant, OfferKind::hospital, hospital);
  if (!is_wanted) return step.put(pat::declined_offers, id, catalogue_place);
  step.erase(pat::declined_offers, id);
}

void carry_over_consents(roles::WriteSet& step, const roles::WriteSet& old, Time now) {
  const std::vector<pat::GrantView> open = pat::open_grants(old, now);
  std::optional<JudgedRecords> judged;
  for (const auto& [reader, until] : renewals_of(old)) {
    if (step.get(pat::earlier_consents, reader)) continue;
    if (!judged) judged.emplace(old, LongRecords(), Language::english, now);
    pat::EarlierConsent earlier{until};
    for (const TransactionHash& htxm : records_kept_from(old, *judged, reader)) {
      auto& half = earlier.left_out.items.emplace_back();
      std::copy_n(htxm.begin(), half.size(), half.begin());
    }
    earlier.left_out.items.resize(std::min(earlier.left_out.items.size(), pat::EarlierConsent::most_left_out));
    for (const pat::GrantView& grant : open) {
      if (grant.reader() == reader) earlier.offered_until = std::max(earlier.offered_until, grant.held.policy.expires);
    }
    step.put(pat::earlier_consents, reader, earlier);
  }
}

}  // namespace caduceus
