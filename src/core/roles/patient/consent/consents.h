// Gives consent by catalogue grants, and reads grants of either form together with their terms (docs/protocol.md §17). A consent is
// all grants of one decision: one reader, purpose and end, at any number of hospitals.
#pragma once

#include "core/clinical/read/topics.h"
#include "core/roles/grant_messages.h"
#include "core/roles/patient/consent/packed_terms.h"
#include "core/roles/patient/consent/patient_grants.h"
#include "core/roles/patient/records/patient_records.h"

namespace caduceus::roles::patient {

using ConsentId = ByteArray<16>;
using RecordNames = std::set<RecordName>;

inline constexpr Table<PolicyId, PackedTerms> grant_terms{patient_table::grant_terms};
// The hospitals that the patient chose for a care team, and that got no grant. Only wallets up to 0.4.0 write it. The team is told of them.
using UnservedHospitals = List<Identity, 1024>;
inline constexpr Table<ConsentId, UnservedHospitals> unserved_hospitals{patient_table::unserved_hospitals};

struct GrantView {
  HeldGrant held{};
  std::optional<GrantTerms> terms{};  // of a catalogue grant, unless this device has yet to get them

  [[nodiscard]] const Identity& hospital() const { return held.policy.hospital; }
  // Returns the doctor, or the care team's hospital.
  [[nodiscard]] const Identity& reader() const { return terms && terms->team ? *terms->team : held.policy.doctor; }
  [[nodiscard]] clinical::Topics topics() const { return terms ? terms->topics : clinical::Topics{}; }
  [[nodiscard]] bool is_version_2() const { return terms && terms->is_version_2(); }
  // Such a grant only lets a stop at its hospital mark the entries of other hospitals.
  [[nodiscard]] bool is_without_records() const { return terms && !terms->follows() && terms->chosen.items.empty(); }
  [[nodiscard]] bool lacks_terms() const { return !terms && is_catalogue_grant(held.policy); }
  [[nodiscard]] bool spends_uses() const { return terms ? terms->spends_uses() : !lacks_terms(); }
  // A used-up grant is still open, since its reader keeps the copies.
  [[nodiscard]] bool is_open(Time now) const { return !held.revocation && now < held.policy.expires; }
  [[nodiscard]] std::span<const RecordPlace> chosen() const;
};
[[nodiscard]] GrantView view_of(const WriteSet& step, HeldGrant held);
// Returns the open grants, the oldest first.
[[nodiscard]] std::vector<GrantView> open_grants(const WriteSet& step, Time now);
// Leaves out those whose terms this device lacks.
[[nodiscard]] std::map<Identity, std::vector<GrantView>> open_grants_by_reader(const WriteSet& step, Time now);
[[nodiscard]] ConsentId consent_id(const HeldGrant& grant);
[[nodiscard]] std::vector<GrantView> grants_in(const WriteSet& step, const ConsentId& id);
// Returns nothing without the terms, and if the hospital has closed or the link was replaced, which ends the grant.
[[nodiscard]] std::optional<Withheld> withheld_by(const WriteSet& step, const GrantView& grant);
// Says whether the grant is known to have ended in one of these two ways.
[[nodiscard]] bool has_lapsed(const WriteSet& step, const GrantView& grant);

// The number of the newest record at each hospital that has any.
using NewestRecords = std::map<Identity, RecordPlace>;
[[nodiscard]] NewestRecords newest_records(const WriteSet& step);

struct ConsentChoice {
  Identity reader{};  // a doctor, or the hospital of a care team
  std::string purpose{};
  Time expires{};
  std::uint32_t uses = 1;
  QuestionId question{};  // zeros: none
  RecordNames chosen{};
  RecordNames withheld{};  // unticked or sensitive
  clinical::Topics topics = 0;
  std::set<Identity> followed{};  // the hospitals whose later records of these topics are covered
  std::optional<NewestRecords> seen{};  // when the patient chose; nothing: as the wallet is now
  StatedName patient{};
  int version = 3;  // of the terms; an extension has the version of its consent
  RecordNames repeats{};  // those of the withheld that only give away another one, and end no entry
  RecordNames for_safety{};  // those of the chosen that have a hidden name, which they must not open
  std::set<Identity> included{};  // hospitals that get a grant even without records, so that a stop there marks entries
};
// A hospital is wholly withheld if something there is withheld and nothing chosen. Following it would tell the reader of it.
[[nodiscard]] bool is_followed_by_default(const WriteSet& step, const Identity& hospital, bool is_wholly_withheld);
// Returns the linked hospitals at which this choice follows by default.
[[nodiscard]] std::set<Identity> hospitals_to_follow(const WriteSet& step, const ConsentChoice& choice);

// A grant before any cryptography.
struct GrantDraft {
  Identity hospital{};
  GrantTerms terms{};
  Withheld withheld{};
};
// Divides a choice into grants. Those without records come last.
// Errors: record_unknown, record_erased, records_loading, too_long; policy_records if there would be no grant.
[[nodiscard]] Checked<std::vector<GrantDraft>> draft_grants(const WriteSet& step, const ConsentChoice& choice);

// Makes the grants, and lifts the take-backs of the chosen records. A doctor's grants go into the outbox.
// Errors: those of draft_grants(); agreement_unknown, visit_unknown, request_unknown (no open request of this doctor for these
// hospitals), policy_….
[[nodiscard]] Checked<std::vector<GrantView>> give_consent(WriteSet& step, const PatientSelf& self, const ConsentChoice& choice, Time now,
                                                           Rng& rng);

// Returns a consent's reader, purpose, end, uses, topics and version, with nothing chosen.
// Errors: grant_revoked, grant_expired; right_unknown without the terms.
[[nodiscard]] Checked<ConsentChoice> extension_of(const WriteSet& step, std::span<const GrantView> consent, Time now);
// Adds records and hospitals to a consent: a few records by releasing them, and the rest by further grants, which it returns.
// `choice` began as extension_of(). Errors: as give_consent().
[[nodiscard]] Checked<std::vector<GrantView>> extend_consent(WriteSet& step, const PatientSelf& self, std::span<const GrantView> consent,
                                                             ConsentChoice choice, Time now, Rng& rng);

// Begins to revoke the grants that another device added to a consent before it knew of the revocation.
void revoke_extensions(WriteSet& step, const PatientSelf& self, Time now, Rng& rng);

// Computes what the reader gets, the same each time. REQUIRES: the grant has its terms. Errors: visit_unknown, record_unknown.
[[nodiscard]] Checked<CatalogueGrantContent> grant_content(const WriteSet& step, const GrantView& grant);

}  // namespace caduceus::roles::patient
