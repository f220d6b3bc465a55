#include "core/roles/hospital/consent/rights.h"

#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/consent/authorship.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/hidden_names.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

// An author shows the right again after this time. It only bounds the cache.
constexpr std::uint64_t authorship_memory = 90ULL * 86'400'000;  // ms

// Returns whether the reader is new.
bool add_reader(WriteSet& step, const KnownRight& right, const Identity& reader) {
  if (step.get(right_readers, {right.id, reader})) return false;
  step.put(right_readers, {right.id, reader}, {right.patient});
  step.put(rights_by_reader, {reader, {right.patient, right.id}}, Byte{1});
  return true;
}

Checked<void> check_basis(const WriteSet& step, const KnownRight& right, const ReaderView& view) {
  if (const auto* const grant = std::get_if<KnownGrant>(&right.basis)) {
    if (grant->team && grant->team != view.licence.hospital) return reject(Reject::team_other);
    return check_in_force(step, grant->policy, view.now);
  }
  const auto* const emergency = std::get_if<KnownEmergency>(&right.basis);
  if (emergency == nullptr) return check_author(step, view.hospital, view.licence);
  if (view.now >= right.until) return reject(Reject::emergency_expired);
  TRY_VOID(check_bars(step, right.patient, emergency->unlocked_by.value.value_or(emergency->reader), emergency_began(right.until),
                      emergency->handover));
  const bool has_slot = emergency->slot && std::ranges::count(view.keyslots(right.patient), *emergency->slot) > 0;
  if (step.get(replaced_patients, right.patient)) return reject(Reject::patient_moved);
  if (!has_slot) return reject(Reject::emergency_marks);
  return {};
}

}  // namespace

Checked<OpenTerms> open_terms(const Policy& policy, const GrantTerms& terms, const AgreedKeys& link) {
  TRY_VOID(check_terms(policy, terms));
  TRY(Withheld withheld, open_withheld(terms, link));
  return OpenTerms{terms, std::move(withheld),
                   derive_key(KeyHash::hsk, "outdated-fillers", {link.to_responder.expose(), policy_hash(policy)})};
}

std::optional<OpenTerms> terms_of(const WriteSet& step, const Policy& policy) {
  if (!is_catalogue_grant(policy)) return std::nullopt;
  return step.get(granted_terms, grant_right_id(policy.patient, policy_hash(policy)));
}

std::vector<KnownRight> rights_to(const WriteSet& step, const Identity& patient) {
  std::vector<KnownRight> all;
  step.for_each_under(known_rights, encode(patient), [&](const auto& /*key*/, KnownRight right) { all.push_back(std::move(right)); });
  return all;
}

std::vector<PatientRight> rights_of_reader(const WriteSet& step, const Identity& reader, std::size_t most) {
  std::vector<PatientRight> all;
  step.for_each_under(rights_by_reader, encode(reader), [&](auto key, Byte /*value*/) {
    all.push_back(std::move(key.second));
    return all.size() < most;
  });
  return all;
}

// StampCache::note() names the tables that this reads.
Checked<void> check_in_force(const WriteSet& step, const Policy& policy, Time now) {
  if (now >= policy.expires) return reject(Reject::grant_expired);
  if (is_revoked(step, {policy.patient, policy_hash(policy)})) return reject(Reject::grant_revoked);
  if (step.get(replaced_patients, policy.patient) || retirement_of(step, policy.patient)) return reject(Reject::name_replaced);
  if (has_representation_ended(step, policy.patient, now)) return reject(Reject::representation_ended);
  return check_still_shared(step, policy.patient, policy.not_before);
}

Checked<KnownRight> keep_grant(WriteSet& step, const Policy& policy, const OpenTerms* terms, Time now) {
  CHECK((terms != nullptr) == is_catalogue_grant(policy));
  TRY_VOID(check_in_force(step, policy, now));
  const PolicyKey key{policy.patient, policy_hash(policy)};
  KnownRight right{grant_right_id(key.first, key.second), policy.patient, policy.expires,
                   KnownGrant{policy, terms != nullptr ? terms->terms.team : std::nullopt}};
  if (step.get(known_rights, {right.patient, right.id})) return right;
  step.put(known_rights, {right.patient, right.id}, right);
  if (terms != nullptr) step.put(granted_terms, right.id, *terms);
  // The end of a link revokes each grant that has this row. A remembered right meets no pairing that would end it otherwise.
  if (!step.get(grant_memories, key)) step.put(grant_memories, key, GrantMemory{});
  return right;
}

Checked<void> admit_grant(WriteSet& step, const GrantRequest& request, const OpenTerms* terms, Time now) {
  if (terms != nullptr) TRY_VOID(check_reader(request.policy, terms->terms, request.licence.licence));
  TRY(const KnownRight right, keep_grant(step, request.policy, terms, now));
  if (add_reader(step, right, request.licence.licence.doctor) && terms != nullptr && !terms->terms.spends_uses())
    notify(step, {right.patient, NewAccess{AccessLog(step).add(right.patient, request, now).number}});
  return {};
}

void admit_emergency(WriteSet& step, const EmergencyRight& right, const VerifiedEmergency& verified, Time now) {
  const Identity &patient = right.request.scope.patient, &reader = right.request.licence.licence.doctor;
  const KnownRight known{emergency_right_id(patient, right.request.htxu), patient, verified.until,
                         KnownEmergency{reader, verified.slot, right.handover, {verified.unlocked_by}}};
  step.put(known_rights, {patient, known.id}, known);
  add_reader(step, known, reader);
  record_listing(step, right.request, now);
}

void admit_author(WriteSet& step, const Identity& patient, const Licence& licence, Time now) {
  const KnownRight right{author_right_id(patient, licence.doctor), patient, now + authorship_memory, KnownAuthor{licence}};
  if (add_reader(step, right, licence.doctor)) step.put(known_rights, {patient, right.id}, right);
}

void end_emergencies(WriteSet& step, const Identity& patient) {
  for (KnownRight& right : rights_to(step, patient)) {
    auto* const emergency = std::get_if<KnownEmergency>(&right.basis);
    if (emergency == nullptr) continue;
    emergency->slot.reset();
    step.put(known_rights, {patient, right.id}, right);
  }
}

ConsoleCursor sweep_hidden_names(WriteSet& step, const ConsoleCursor& cursor, Time now) {
  constexpr std::size_t lists_at_once = 8;
  constexpr std::uint64_t grace = 86'400'000;  // ms
  ConsoleCursor next;
  for (const auto& row : read_page(step, hidden_names, {}, cursor, next, lists_at_once)) {
    const Identity& patient = row.first.first;
    const NameListReader& reader = row.first.second;
    const auto needs_list = [&](const KnownRight& right) {
      const auto* const grant = std::get_if<KnownGrant>(&right.basis);
      return grant != nullptr && grant->reader() == reader && now < right.until && !is_revoked(step, {patient, policy_hash(grant->policy)});
    };
    if (reader && row.second.received + grace < now && std::ranges::none_of(rights_to(step, patient), needs_list))
      drop_hidden_names(step, patient, reader);
  }
  return next;
}

Checked<KnownRight> right_in_force(const WriteSet& step, const RightId& id, const ReaderView& view) {
  const auto reader = step.get(right_readers, {id, view.licence.doctor});
  if (!reader) return reject(Reject::right_unknown);
  KnownRight right = step.get(known_rights, {reader->patient, id}).value();
  TRY_VOID(check_basis(step, right, view));
  return right;
}

}  // namespace caduceus::roles
