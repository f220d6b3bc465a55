#include "core/roles/patient/consent/shared_records.h"

#include <algorithm>

#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/consent/sharing_choices.h"

namespace caduceus::roles::patient {
namespace {

ReportedCoverage coverage_basis(const WriteSet& step, const NewestRecords& newest, const Identity& hospital) {
  const auto found = newest.find(hospital);
  return {{}, found == newest.end() ? catalogue_place : found->second, sha256(encode(cursor_at(step, hospital).exclusions))};
}

void note_shared(SharedRecords& all, const GrantView& grant, const RecordPlace& place, SharedState state,
                 std::optional<HeldBackReason> reason = {}) {
  const SharedRecord one{state, reason, grant.held.policy.id};
  SharedRecord& known = all.try_emplace(RecordName{grant.hospital(), place}, one).first->second;
  if (state < known.state) known = one;
}

// The patient's choices show at once, whatever the hospital last said.
void apply_own_choices(const WriteSet& step, const GrantView& grant, std::span<const HeldRecord> records, SharedRecords& all) {
  const Bytes32 policy = policy_hash(grant.held.policy);
  std::set<Bytes32> untold;
  for (const Exclusion& one : exclusions_to_tell(step, grant.hospital())) untold.insert(one.subject);
  for (const HeldRecord& record : records) {
    if (record.name().hospital != grant.hospital()) continue;
    if (is_taken_back(step, grant.reader(), record)) {
      const bool waits = untold.contains(taken_back_subject(grant.reader(), versions_up_to(step, record.htxm()).back()));
      all[record.name()] = {waits ? SharedState::being_taken_back : SharedState::taken_back, {}, grant.held.policy.id};
    } else if (is_released(step, policy, record)) {
      note_shared(all, grant, record.notice.place, SharedState::chosen);
    }
  }
}

}  // namespace

std::vector<GrantView> unchecked_grants(WriteSet& step, std::span<const GrantView> all) {
  std::vector<GrantView> unchecked;
  std::optional<NewestRecords> newest;
  for (const GrantView& grant : all) {
    if (!is_catalogue_grant(grant.held.policy) || grant.is_without_records() || step.get(departures, grant.hospital())) continue;
    if (!newest) newest = newest_records(step);
    const ReportedCoverage basis = coverage_basis(step, *newest, grant.hospital());
    const auto known = step.get(reported_coverage, grant.held.policy.id);
    if (known && known->newest == basis.newest && known->choices == basis.choices) continue;
    const auto withheld = withheld_by(step, grant);
    if (!grant.terms || (withheld && withheld->after.value_or(catalogue_place) < basis.newest)) {
      unchecked.push_back(grant);
    } else {
      step.put(reported_coverage, grant.held.policy.id, basis);
    }
  }
  return unchecked;
}

Checked<void> take_coverage(WriteSet& step, const GrantView& grant, HeldBack answer) {
  const auto terms = std::exchange(answer.terms, std::nullopt);
  if (!grant.terms) {
    if (!terms) return reject(Reject::right_unknown);
    TRY_VOID(check_terms(grant.held.policy, *terms));
    step.put(grant_terms, grant.held.policy.id, PackedTerms::of(*terms));
  }
  ReportedCoverage coverage = coverage_basis(step, newest_records(step), grant.hospital());
  coverage.answer = std::move(answer);
  step.put(reported_coverage, grant.held.policy.id, coverage);
  return {};
}

SharedRecords shared_records(const WriteSet& step, std::span<const GrantView> all) {
  SharedRecords shared;
  for (const GrantView& grant : all) {
    for (const RecordPlace& place : grant.chosen()) note_shared(shared, grant, place, SharedState::chosen);
    const HeldBack said = step.get(reported_coverage, grant.held.policy.id).value_or(ReportedCoverage{}).answer;
    for (const RecordPlace& place : said.added.items) note_shared(shared, grant, place, SharedState::added);
    for (const HeldBackRecord& one : said.records.items) note_shared(shared, grant, one.place, SharedState::held_back, one.reason);
  }
  if (!step.has_under(held_exclusions, {})) return shared;
  const std::vector<HeldRecord> records = records_of(step);
  for (const GrantView& grant : all) apply_own_choices(step, grant, records, shared);
  return shared;
}

RecordNames chosen_for_safety(const WriteSet& step, std::span<const GrantView> all) {
  RecordNames found;
  for (const GrantView& grant : all) {
    const Withheld withheld = withheld_by(step, grant).value_or(Withheld{});
    for (const WithheldRecord& one : withheld.records.items) {
      if (grant.terms->is_chosen(one.place)) found.insert({grant.hospital(), one.place});
    }
  }
  return found;
}

OtherReaders::OtherReaders(const WriteSet& step, const Identity& reader, Time now) : step_(step) {
  for (const auto& [other, given] : open_grants_by_reader(step, now)) {
    if (other == reader) continue;
    for (const auto& [name, one] : shared_records(step, given)) {
      const auto record = one.is_covered() || one.state == SharedState::being_taken_back ? step.get(held_records, name) : std::nullopt;
      if (record) by_first_version_[versions_up_to(step, record->htxm()).back()].insert(other);
    }
  }
}

std::set<Identity> OtherReaders::of(const RecordName& name) const {
  const auto record = step_.get(held_records, name);
  if (!record) return {};
  const auto found = by_first_version_.find(versions_up_to(step_, record->htxm()).back());
  return found == by_first_version_.end() ? std::set<Identity>() : found->second;
}

}  // namespace caduceus::roles::patient
