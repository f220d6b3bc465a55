#include "core/roles/hospital/consent/coverage.h"

#include "core/clinical/select/disclosure.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/consent/authorship.h"
#include "core/roles/hospital/consent/circumstances.h"
#include "core/roles/hospital/consent/emergency_cover.h"
#include "core/roles/hospital/consent/erased_stops.h"
#include "core/roles/hospital/consent/rights.h"
#include "core/roles/hospital/consent/stop_keys.h"
#include "core/roles/hospital/records/hidden_names.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/key_holders.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles {
namespace {

bool is_taken_back_from(const Identity& reader, const PatientFile& file, const FileRecord& record) {
  return file.has_choices() && file.is_set(taken_back_subject(reader, file.revisions().first_version(record.htxm)));
}

// Applies the protocol's table to a catalogue grant. The comments cite its rows. The judge says which records give away a withheld one.
class GrantJudge {
 public:
  GrantJudge(const WriteSet& step, const PatientFile& file, const KnownGrant& grant)
      : step_(step), file_(file), grant_(grant), open_(terms_of(step, grant.policy).value()), policy_(policy_hash(grant.policy)) {
    if (open_.terms.follows()) paused_since_ = names_due_since(step, file, grant.reader());
  }

  FileCover cover() {
    read_choices();
    // A grant of only what the patient chose depends on no record's bytes.
    const auto needs_facts = [&](const Case& one) { return !one.is_chosen && !one.is_own && (!one.is_settled || may_mark(one)); };
    if (std::ranges::any_of(cases_, needs_facts)) {
      read_facts();
      find_closed_versions();
      judge_records();
    }
    found_.has_marks = open_.terms.follows() || open_.terms.is_version_2();
    if (found_.has_marks) mark_outdated();
    found_.records.reserve(cases_.size());
    for (Case& one : cases_) {
      one.cover.may_be_guess = one.is_by_reader && !one.cover.is_in;
      found_.records.push_back(std::move(one.cover));
    }
    mark_erased_stops(file_, policy_, found_);
    add_filler_tags();
    return std::move(found_);
  }

 private:
  using Reason = std::optional<HeldBackReason>;
  using Judge = clinical::DisclosureJudge;

  struct Case {
    const FileRecord* record = nullptr;
    const clinical::RecordFacts* facts = nullptr;
    bool is_taken_back = false;
    bool is_released = false;
    bool is_chosen = false;   // or released
    bool is_by_reader = false;
    bool is_own = false;      // The reader wrote it, and the patient has made no choice about it. Its facts are never read.
    bool is_settled = false;  // by rows 1 to 3, or for lack of facts
    bool is_named = false;    // among the withheld, by its number or its bytes
    bool is_for_safety = false;  // The patient chose it although it has a hidden name.
    bool is_excluded = false;
    bool corrects_closed = false;
    const Case* replaced = nullptr;
    std::vector<const Case*> version_of{}, updated{}, updated_by_identity{};
    clinical::RecordFacts::Names hidden_elsewhere{};
    RecordCover cover{};
  };

  [[nodiscard]] Case* numbered(std::uint64_t number) {
    const auto found = file_.index_of(number);
    return found ? &cases_[*found] : nullptr;
  }
  [[nodiscard]] std::size_t index_of(const Case* one) const { return static_cast<std::size_t>(one - cases_.data()); }
  [[nodiscard]] bool is_old(const Case& one) const { return open_.withheld.is_old(one.record->place) && !is_late(one); }
  // The patient could not see the record when choosing.
  [[nodiscard]] bool is_late(const Case& one) const { return one.record->hold.was_held_at(made()); }

  void read_choices() {
    std::set<RecordPlace> named;
    for (const WithheldRecord& withheld : open_.withheld.records.items) {
      named.insert(withheld.place);
      withheld_digests_.insert(withheld.digest);
    }
    cases_.reserve(file_.records().size());
    for (const FileRecord& record : file_.records()) {
      Case one{&record, &no_facts_, is_taken_back_from(grant_.reader(), file_, record)};
      one.is_released = file_.has_choices() && file_.is_set(released_subject(policy_, record.htxm));
      const bool is_barred = one.is_taken_back || record.is_notice || record.hold.mark.is_confidential;
      const bool was_chosen = open_.terms.is_chosen(record.place) || one.is_released;
      one.is_chosen = one.cover.is_in = was_chosen && !is_barred;
      one.is_named = named.contains(record.place);
      one.is_for_safety = one.is_chosen && one.is_named && !one.is_released;
      one.is_by_reader = !open_.terms.team && record.terms.doctor.name == grant_.policy.doctor.name;
      one.is_own = one.is_by_reader && !was_chosen && !one.is_named;
      one.is_settled = is_barred || one.is_chosen || one.is_own || is_old(one);
      cases_.push_back(std::move(one));
    }
    has_lost_cursor_ = open_.withheld.after && numbered(fact_number(*open_.withheld.after)) == nullptr;
  }

  void read_facts() {
    auto tagged = tagged_names(step_, file_, grant_.reader());
    for (std::size_t i = 0; i < cases_.size(); ++i) {
      Case& one = cases_[i];
      if (const auto replaced = file_.replaced_by(*one.record)) one.replaced = &cases_[*replaced];
      if (one.is_own) continue;
      if (file_.facts(i) != nullptr) one.facts = file_.facts(i);
      if (tagged[i]) one.hidden_elsewhere = *std::move(tagged[i]);
      if (file_.facts(i) == nullptr || !tagged[i]) found_.awaits_analysis = one.is_settled = true;
      if (one.record->damage && one.record->damage->blind_from) unread_.push_back(&one);
      one.is_excluded = one.record->excluded_since.has_value();
      match_digest(one);
      link_versions(one);
      for (const clinical::RecordUpdate& update : one.facts->updates.items) link_update(update);
    }
  }

  void match_digest(Case& one) const {
    const auto& digest = one.record->digest;
    if (!digest || one.record->is_erased) return;
    if (withheld_digests_.contains(*digest)) one.is_named = true;
    if (is_old(one) || !file_.has_choices()) return;
    if (file_.is_set(taken_back_subject(grant_.reader(), *digest))) one.is_named = true;
    // The wallet hides a repeat from emergencies, but this reader may have what it repeats.
    if (!one.record->is_hidden_as_repeat && file_.is_set(excluded_content_subject(*digest))) one.is_excluded = true;
  }

  // An erased record's note still says what it replaces.
  void link_versions(Case& one) {
    if (one.replaced != nullptr) {
      one.version_of.push_back(one.replaced);
      one.updated_by_identity.push_back(one.replaced);
      return;
    }
    for (const std::uint64_t number : one.facts->version_of.items) {
      if (const Case* const earlier = numbered(number)) one.version_of.push_back(earlier);
    }
  }

  // The reader has no record of a later batch while an earlier one is judged, so a link to it has no effect.
  void link_update(const clinical::RecordUpdate& update) {
    Case *const record = numbered(update.record), *const by = numbered(update.by);
    if (record == nullptr || by == nullptr) return;
    by->updated.push_back(record);
    if (update.kind != clinical::UpdateKind::content) by->updated_by_identity.push_back(record);
    if (update.kind == clinical::UpdateKind::version) record->updated_by_identity.push_back(by);
  }

  // A version may come before its predecessor. Each round only adds, so the loop ends.
  void find_closed_versions() {
    const auto is_closed_case = [&](const Case& one) {
      const RecordCircumstances circumstances{.is_released = one.is_released,
                                              .was_held = is_late(one),
                                              .is_moved = one.record->is_moved,
                                              .corrects_closed = one.corrects_closed};
      return is_closed_to_reader(open_, one.record->place, circumstances);
    };
    for (bool has_added = true; std::exchange(has_added, false);) {
      for (Case& one : cases_) {
        if (one.replaced != nullptr && !one.corrects_closed && is_closed_case(*one.replaced)) one.corrects_closed = has_added = true;
      }
    }
  }

  [[nodiscard]] static clinical::Standing standing_in_grant(const Case& one) {
    using enum clinical::Standing;
    // The reason for holding another record back would tell the representative of a confidential one.
    if (one.is_own || one.record->hold.mark.is_confidential) return absent;
    if (one.is_chosen) return one.is_for_safety ? shown : ticked;
    if (why_withheld(one) || may_be_labelled(one)) return withheld;
    return one.is_settled ? unshared : ordinary;
  }

  void judge_records() {
    std::vector<clinical::JudgedRecord> judged;
    judged.reserve(cases_.size());
    for (Case& one : cases_) {
      const FileRecord& record = *one.record;
      judged.push_back({one.facts, fact_number(record.place), record.place.batch, standing_in_grant(one), file_.replaced_by(record),
                        one.is_by_reader, record.hold.mark.is_held(), is_upload(one), std::move(one.hidden_elsewhere)});
    }
    using enum clinical::JudgedFor;
    const clinical::JudgeOptions options{.purpose = open_.withheld.is_version_3() ? consent : older_consent,
                                         .holds_stops = is_stop_key_everywhere(step_, file_.patient()),
                                         .tracks_allergies = paused_since_.has_value()};
    const Judge done(std::move(judged), options, [this](const Judge& judge, std::size_t i, const clinical::Disclosure& verdict) {
      Case& one = cases_[i];
      if (one.is_settled) return false;
      one.cover = apply_rows(judge, one, verdict);
      if (one.cover.is_in && waits_for_patient(judge, one)) one.cover = {false, HeldBackReason::history};
      return one.cover.is_in;
    });
  }

  // Applies rows 4 to 11.
  [[nodiscard]] RecordCover apply_rows(const Judge& judge, const Case& one, const clinical::Disclosure& verdict) const {
    using enum HeldBackReason;
    if (verdict.is_version) {
      const Reason reason = why_version_stays(one, verdict);
      return {!reason, reason};
    }
    if (!open_.terms.follows() || one.record->withdraws) return {};
    if (one.corrects_closed || (one.replaced != nullptr && (is_old(*one.replaced) || one.replaced->cover.held_back)))
      return {false, corrects_unshared};
    if (const Reason reason = why_withheld(one)) return {false, reason};
    if (const Reason reason = why_repeat(verdict)) return {false, reason};
    if (may_be_labelled(one)) return {false, unreadable};
    if (is_upload(one)) return {false, uploaded};
    if (one.record->is_erased) return {};
    if (one.facts->is_unreadable || may_repeat_unread(judge, one)) return {false, unreadable};
    // A record that the patient cannot see brings in only its corrections.
    const auto lets_in = [&](const Case* earlier) {
      return judge.reader_has(index_of(earlier)) && (!earlier->record->hold.mark.is_held() || earlier == one.replaced);
    };
    // Every old diagnosis of an import would update "No known problems".
    if (std::ranges::any_of(one.updated, lets_in)) {
      const bool stays = is_bulk(one) && is_history(one) && std::ranges::none_of(one.updated_by_identity, lets_in);
      return stays ? RecordCover{false, history} : RecordCover{true};
    }
    if ((one.facts->topics & open_.terms.topics) == 0) return {};
    return is_history(one) ? RecordCover{false, history} : RecordCover{true};
  }

  [[nodiscard]] Reason why_version_stays(const Case& one, const clinical::Disclosure& verdict) const {
    const auto is_labelled = [](const Case* version) { return version->facts->is_labelled; };
    if (is_labelled(&one) && !std::ranges::all_of(one.version_of, is_labelled)) return HeldBackReason::labelled;
    if (one.is_named) return HeldBackReason::withheld;
    if (may_be_labelled(one)) return HeldBackReason::unreadable;
    if (const Reason reason = why_repeat(verdict)) return reason;
    const auto is_newly_excluded = [&](const Case* version) { return version->record->excluded_since > made(); };
    if (is_newly_excluded(&one) || std::ranges::any_of(one.version_of, is_newly_excluded)) return HeldBackReason::excluded;
    return std::nullopt;
  }

  [[nodiscard]] static Reason why_withheld(const Case& one) {
    if (one.facts->is_labelled) return HeldBackReason::labelled;
    if (one.is_taken_back || one.is_named) return HeldBackReason::withheld;
    if (one.is_excluded) return HeldBackReason::excluded;
    return std::nullopt;
  }

  [[nodiscard]] static Reason why_repeat(const clinical::Disclosure& verdict) {
    if (!verdict.is_repeat) return std::nullopt;
    return !verdict.updates && verdict.names_problem() ? HeldBackReason::hidden_problem : HeldBackReason::updates_withheld;
  }

  // The patient may have withheld a moved record where it was before. A hospital that lacks its name tags cannot judge a new record.
  [[nodiscard]] bool waits_for_patient(const Judge& judge, const Case& one) const {
    if (one.record->is_moved && !open_.withheld.is_old(one.record->place)) return true;
    return paused_since_ && *paused_since_ <= one.record->terms.written && !judge.has_new_allergy(index_of(&one));
  }

  [[nodiscard]] static bool is_upload(const Case& one) { return origin_of(one.record->terms.doctor) == RecordOrigin::patient; }
  // It was damaged before its analysis.
  [[nodiscard]] static bool may_be_labelled(const Case& one) {
    return one.record->damage && one.record->medium == Medium::fhir && one.facts->is_unreadable;
  }
  // A record that was analysed while a withheld one was damaged may repeat that one.
  [[nodiscard]] bool may_repeat_unread(const Judge& judge, const Case& one) const {
    return std::ranges::any_of(unread_, [&](const Case* damaged) {
      const RecordPlace& place = one.record->place;
      return damaged->record->place.batch <= place.batch && *damaged->record->damage->blind_from <= place &&
             !judge.reader_has(index_of(damaged)) && !judge.verdict(index_of(damaged)).passes();
    });
  }

  // A wallet dates a grant back, for a hospital whose clock is behind.
  [[nodiscard]] Time made() const { return grant_.policy.not_before + request_window; }

  [[nodiscard]] bool is_bulk(const Case& one) const {
    return (has_lost_cursor_ || one.record->is_imported) && origin_of(one.record->terms.doctor) == RecordOrigin::system;
  }

  [[nodiscard]] bool is_history(const Case& one) const {
    constexpr std::uint64_t late_delivery = 600, day = 86'400, late_record = 30 * day;  // s
    const RecordTerms& terms = one.record->terms;
    const bool is_only_urgent = (one.facts->topics | clinical::urgent_topics) == clinical::urgent_topics;
    if (open_.terms.is_version_2() && is_only_urgent) return false;
    const std::uint64_t began = grant_.policy.not_before.value() / 1000;
    if (terms.written.value() / 1000 + late_delivery < began && !is_late(one)) return true;
    const auto& recorded = one.facts->recorded;
    return is_bulk(one) ? recorded.value_or(0) < began - began % day : recorded && *recorded + late_record < began;
  }

  [[nodiscard]] static bool is_missed(const Case* one) {
    return one != nullptr && (!one->cover.is_in || one->record->damage) && !one->record->is_erased &&
           one->record->state == RecordState::current;
  }

  // Says whether the reader may be told, by a tag, that this record has ended something.
  [[nodiscard]] bool may_tag(const Case& one) const {
    if (open_.terms.follows()) return true;
    // Such a grant's pages have no fillers, so a tag would show that a confidential record exists.
    if (one.record->is_notice || one.record->hold.mark.is_confidential) return false;
    return open_.terms.is_version_2() && !one.is_chosen && (one.is_taken_back || !is_old(one));
  }
  [[nodiscard]] bool may_mark(const Case& one) const { return may_tag(one) || (open_.terms.is_version_2() && one.is_named); }
  // A doctor's chart has their own records under another right.
  [[nodiscard]] bool marks_entries(const Case* update) const { return is_missed(update) && !update->is_own && may_mark(*update); }

  void mark_outdated() {
    for (Case& one : cases_) {
      if (one.cover.is_in) one.cover.outdated.merge(file_.outdated_entries(*one.record));
      one.cover.may_tag_stops = is_missed(&one) && !one.is_by_reader && may_tag(one) && (one.is_taken_back || !is_old(one));
      for (const clinical::RecordUpdate& update : one.facts->updates.items) {
        Case* const record = update.position == clinical::RecordUpdate::no_position ? nullptr : numbered(update.record);
        if (record != nullptr && record->cover.is_in && marks_entries(numbered(update.by))) record->cover.outdated.insert(update.position);
      }
      if (one.facts->ends.items.empty() || !is_missed(&one) || !may_tag(one)) continue;
      for (const auto& code : one.facts->ends.items) found_.outdated_tags.insert(outdated_tag(policy_, code.value));
    }
  }

  void add_filler_tags() {
    constexpr std::size_t tag_block = 16;
    std::set<std::uint16_t>& tags = found_.outdated_tags;
    for (std::uint32_t n = 0; (tags.empty() && open_.terms.follows()) || tags.size() % tag_block != 0; ++n)
      tags.insert(outdated_tag(mac(open_.fillers, {encode(n)}), {}));
  }

  const WriteSet& step_;
  const PatientFile& file_;
  const KnownGrant& grant_;
  OpenTerms open_;
  Bytes32 policy_;
  clinical::RecordFacts no_facts_;
  std::vector<Case> cases_;
  std::set<RecordDigest> withheld_digests_;
  std::vector<const Case*> unread_;  // They were damaged while later records were analysed.
  std::optional<Time> paused_since_;
  bool has_lost_cursor_ = false;
  FileCover found_;
};

// Decides for a list grant or an author.
bool covers_record(const KnownRight& right, const PatientFile& file, const FileRecord& record) {
  if (const auto* const grant = std::get_if<KnownGrant>(&right.basis))
    return std::ranges::binary_search(grant->policy.records.items, record.place) && !is_taken_back_from(grant->reader(), file, record) &&
           !record.hold.mark.is_confidential;
  return is_written_by(record.terms, file.hospital(), std::get<KnownAuthor>(right.basis).licence);
}

// A corrected record still counts, since its correction may be held or labelled.
bool has_waiting_history(const PatientFile& file, const FileCover& cover, const Identity& reader) {
  const auto is_answered = [&](const FileRecord& one) { return file.is_set(history_answered_subject(reader, one.htxm)); };
  for (std::size_t i = cover.records.size(); i-- > 0;) {
    const FileRecord& record = file.records()[i];
    if (cover.records[i].held_back != HeldBackReason::history) continue;
    if (record.hold.mark.is_held() || record.is_hidden || record.is_erased || record.state == RecordState::withdrawn) continue;
    return !file.has_choices() || std::ranges::none_of(std::span(file.records()).subspan(i), is_answered);
  }
  return false;
}

}  // namespace

FileCover cover_file(const WriteSet& step, const PatientFile& file, const KnownRight& right) {
  const auto* const grant = std::get_if<KnownGrant>(&right.basis);
  FileCover cover;
  if (grant != nullptr && is_catalogue_grant(grant->policy)) {
    cover = GrantJudge(step, file, *grant).cover();
  } else if (const auto* const emergency = std::get_if<KnownEmergency>(&right.basis)) {
    cover = emergency_cover(step, file, emergency->reader);
  } else {
    cover.records.reserve(file.records().size());
    for (const FileRecord& record : file.records()) cover.records.push_back({covers_record(right, file, record)});
    if (std::holds_alternative<KnownAuthor>(right.basis)) cover.ranked_updates = RankedUpdates::stated;
    mark_erased_stops(file, grant != nullptr ? policy_hash(grant->policy) : Bytes32{}, cover);
  }
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    const FileRecord& record = file.records()[i];
    if (cover.records[i].is_in && record.hold.released != Time(0) && was_released_by_deadline(step, record.htxm))
      cover.records[i].outdated.insert(CatalogueItem::released_by_deadline);
  }
  return cover;
}

HoldGaps hold_gaps_of(const WriteSet& step, const PatientFile& file, const FileCover& cover, const Policy& policy) {
  const Time made = policy.not_before + request_window;
  const auto open = terms_of(step, policy);
  HoldGaps gaps{.omits_confidential = is_childs_wallet(step, policy.patient, made)};
  if (open && open->terms.follows()) {
    const Identity reader = open->terms.team.value_or(policy.doctor);
    if (open->terms.is_version_2() || names_due_since(step, file, reader)) gaps.has_unseen = has_waiting_history(file, cover, reader);
  }
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    const FileRecord& record = file.records()[i];
    if (record.hold.mark.is_confidential) gaps.omits_confidential = true;
    if (record.hold.is_restricted || record.is_erased || cover.records[i].is_in || (open && open->terms.follows())) continue;
    if (record.state == RecordState::current && record.terms.written < made && record.hold.was_held_at(made)) gaps.has_unseen = true;
  }
  return gaps;
}

Checked<HeldBack> held_back(const WriteSet& step, const Policy& policy, Time now) {
  TRY_VOID(check_in_force(step, policy, now));
  const auto open = terms_of(step, policy);
  if (!open) return reject(Reject::right_unknown);
  const PatientFile file(step, policy.hospital, policy.patient);
  const FileCover cover = GrantJudge(step, file, {policy, open->terms.team}).cover();
  if (cover.awaits_analysis) return reject(Reject::hospital_busy);
  HeldBack found;
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    const FileRecord& record = file.records()[i];
    if (record.hold.mark.is_held()) continue;
    if (const auto reason = cover.records[i].held_back; reason && !record.is_erased) found.records.items.push_back({record.place, *reason});
    if (cover.records[i].is_in && !open->terms.is_chosen(record.place)) found.added.items.push_back(record.place);
  }
  if (std::max(found.records.items.size(), found.added.items.size()) > HeldBack::most) return reject(Reject::too_long);
  return found;
}

}  // namespace caduceus::roles
