// Sharing with consent (docs/protocol.md §6, TAKA): a three-party key agreement in which the patient's grant, made beforehand, is one of
// the three parts. The way of a grant:
//
//   patient   make_grant(policy, c1, factors)                       → Grant, sealed under the key agreed with the doctor
//   doctor    GrantRequester::begin(grant, records, …)              → GrantRequest, sealed to the hospital's key
//   hospital  AcceptedRequest::check(request, …)                    → what to remember; persisted();
//             answer(link, batches)                                 → Answer
//   doctor    open(answer)                                          → the records
#pragma once

#include <optional>
#include <vector>

#include "core/crypto/answer.h"
#include "core/crypto/certificateless_signature.h"
#include "core/crypto/key_agreement.h"
#include "core/crypto/registration.h"

namespace caduceus {

// States what the patient consents to.
struct Policy {
  static constexpr std::uint32_t most_uses = 1000;

  ByteArray<16> id{};
  Identity patient;
  Identity doctor;
  Identity hospital;  // where the records lie
  RecordPlaces records;
  Time not_before;
  Time expires;
  Text<1, 64> purpose;
  std::uint32_t uses = 1;

  static auto fields(auto& self, auto visit) {
    return visit(self.id, self.patient, self.doctor, self.hospital, self.records, self.not_before, self.expires, self.purpose, self.uses);
  }
  // Errors: policy_parties, policy_records, policy_period, policy_uses.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const Policy&, const Policy&) = default;
};

// Returns H(policy).
Bytes32 policy_hash(const Policy& policy);

// No record has this number. A policy of it alone is a catalogue grant's, and a request for it alone asks for a listing (§17).
constexpr RecordPlace catalogue_place{0, 1};
[[nodiscard]] inline bool is_listing(const RecordPlaces& records) {
  return records.items.size() == 1 && records.items.front() == catalogue_place;
}
[[nodiscard]] inline bool is_catalogue_grant(const Policy& policy) { return is_listing(policy.records); }
// Returns the doctor that a care team's policy names. Only the terms make a grant a team's.
[[nodiscard]] Identity care_team();
struct GrantTerms;  // catalogue_grant.h

// What a hospital knows of a record beyond a catalogue grant's terms. These facts decide whether the record needs its own key.
struct RecordCircumstances {
  bool is_released = false;           // The patient has added it to this grant.
  bool was_held = false;              // The patient could not see it when the grant was made.
  bool is_version_of_shared = false;  // It is a new version of records that the reader can all decrypt.
  bool is_moved = false;              // It has got its number by a move or a succession.
  bool corrects_closed = false;       // It corrects or withdraws an old, withheld or moved record, or a correction of one.
};

struct Grant {
  Policy policy;
  G2 alpha;                                   // α_C = (c1 + Q)^{-1}·P2
  List<G2, most_records_at_once, 1> factors;  // F_j = c1·κ_j·P2, in the order of the policy's records

  static auto fields(auto& self, auto visit) { return visit(self.policy, self.alpha, self.factors); }
  // Errors: grant_factors.
  [[nodiscard]] Checked<void> check() const;
};

// Makes the patient's grant, from c1 of her first visit to the policy's hospital and the factors s_α^j of the policy's records in their order.
// Errors: policy_…, grant_factors; grant_not_for_us when the policy is not of this patient's visit.
[[nodiscard]] Checked<Grant> make_grant(const Policy& policy, const Initiator& first_visit, std::span<const Secret<Scalar>* const> factors);

struct GrantRequest {
  Policy policy;
  RecordPlaces records;  // some or all of the policy's
  Time time;
  Identity patient;
  G1 t_b;  // b·P1
  G2 alpha_cb;  // b·α_C
  RequestProof proof;
  SignedLicence licence;

  static auto fields(auto& self, auto visit) {
    return visit(self.policy, self.records, self.time, self.patient, self.t_b, self.alpha_cb, self.proof, self.licence);
  }
  // Errors: policy_records.
  [[nodiscard]] Checked<void> check() const;
};

// Returns H(request).
Bytes32 request_hash(const GrantRequest& request);
// Checks that the doctor signed the request, for whoever looks at it later. Errors: those of verify() in certificateless_signature.h.
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& doctor, const GrantRequest& request);

// Returns the request that shows a grant of either form to a catalogue. Errors: grant_not_for_us, request_licence.
[[nodiscard]] Checked<GrantRequest> show_grant(const G1& ppub, const SigningKey& doctor, const SignedLicence& licence, const Grant& grant,
                                               Time now, Rng& rng);

// Keeps the doctor's side of one request until the answer is opened.
class GrantRequester {
 public:
  // Draws b, t, t_b. The licence is the doctor's. Errors: grant_not_for_us, grant_records, policy_records, request_licence.
  [[nodiscard]] static Checked<GrantRequester> begin(const G1& ppub, const SigningKey& doctor, const SignedLicence& licence,
                                                     const Grant& grant, const RecordPlaces& records, Time now, Rng& rng);

  [[nodiscard]] const GrantRequest& request() const { return request_; }

  // Opens an answer that has every record. What the records hash to is still to be compared with the chain.
  // Errors: answer_records, point_is_identity, gt_is_one, and those of open_body().
  [[nodiscard]] Checked<std::vector<RecordBody>> open(const Answer& answer, std::span<const SecretKey* const> chosen = {}) const;
  // Returns sk_j of the records asked for, in their order, of an answer with this T_a: for bodies that come in pieces (answer.h), and for
  // answers in which a record is missing. Under a catalogue grant, `chosen` is CatalogueGrant::keys_of() those records (grant_factors).
  [[nodiscard]] Checked<std::vector<SecretKey>> record_keys(const G1& t_a, std::span<const SecretKey* const> chosen = {}) const;
  // Erases b, once no repeated answer is waited for any more.
  void erase() { b_ = {}; }

  static auto fields(auto& self, auto visit) { return visit(self.request_, self.b_, self.factors_); }
  // Checks what was stored. Errors: grant_factors.
  [[nodiscard]] Checked<void> check() const;

 private:
  GrantRequest request_;
  Secret<Scalar> b_;
  List<G2, most_records_at_once, 1> factors_;  // F_j of the records asked for, or a catalogue grant's F
};

// Remembers a request that was answered, for as long as it could come again.
struct AnsweredRequest {
  Bytes32 request{};  // H(request)
  Time time;  // the request's
  Secret<Scalar> a;

  static auto fields(auto& self, auto visit) { return visit(self.request, self.time, self.a); }
};

// Holds what a hospital remembers of one policy, by (ID_C, H(policy)).
struct GrantMemory {
  std::uint32_t used = 0;
  bool revoked = false;
  List<AnsweredRequest, Policy::most_uses> answered;

  static auto fields(auto& self, auto visit) { return visit(self.used, self.revoked, self.answered); }
  [[nodiscard]] GrantMemory copy() const;
};

// Holds what the hospital knows of time and SUP when a request comes in.
struct HospitalView {
  Time now;
  Time newest_sblock;  // the newest committed one here
  VerificationKey doctor;  // as registered on SUP
  VerificationKey licence_issuer;
  bool doctor_is_revoked = false;  // the revocation trie's word
  bool licence_is_verified = false;  // by this issuer's key, before: a doctor brings the same licence again and again
  bool consent_is_verified = false;  // by are_consented(), under the T_1 of this patient's first visit
};

// Checks the times and the licence of any request by the view's doctor.
// Errors: request_time, sup_behind, doctor_revoked, request_licence, licence_….
[[nodiscard]] Checked<void> check_standing(const G1& ppub, const SignedLicence& licence, Time sent, const HospitalView& view);

// Verifies a request of show_grant(). `link` is null for an unknown patient, and `terms` for a list grant. The caller checks
// for a revocation afterwards. Errors: those of AcceptedRequest::check().
[[nodiscard]] Checked<void> verify_shown_grant(const G1& ppub, const Identity& self, const Responder* link, const GrantRequest& request,
                                               const GrantTerms* terms, const HospitalView& view);

// ConsentClaim has the terms of e(T_1 + Q·P1, α_CB) = e(T_b, P2), which holds only for who was given the grant (R11).
struct ConsentClaim {
  G1 t1;
  Scalar q;
  G2 alpha_cb;
  G1 t_b;

  [[nodiscard]] static ConsentClaim of(const G1& t1, const GrantRequest& request);
};

// Says whether all claims hold, by one product under fresh weights of 128 bits (R6).
[[nodiscard]] bool are_consented(std::span<const ConsentClaim> claims, Rng& rng);

// RecordBatch has all records that a hospital stored together for a patient, in their order. The i-th has the number (batch, i), from which
// its factor follows. A record that is not here any more is null.
struct RecordBatch {
  std::uint32_t batch = 1;
  std::vector<const RecordBody*> records;
};

// A request that passed every check. It answers once what it asks to be remembered is on disk.
class AcceptedRequest {
 public:
  // Checks a request for a patient who was here: `first_visit` is the hospital's with her, `memory` what it remembers of the policy. A refusal
  // depends on the visit or the memory only where the patient gave the grant (R22).
  // Errors: policy_…, point_is_identity, grant_not_for_us, grant_records, request_time, sup_behind, grant_not_yet_in_force, grant_expired,
  // doctor_revoked, request_licence, licence_…, signature_other_key, request_signature, grant_forged; then grant_revoked, grant_used_up.
  // A catalogue grant needs its `terms` (right_unknown, team_other). Its coverage and uses are left to the caller, and `used`
  // counts each new request; more than 1,000 within the request window are refused as hospital_busy.
  // `circumstances` are those of the request's records in their order, or empty if none has any (needs_record_key()).
  [[nodiscard]] static Checked<AcceptedRequest> check(const G1& ppub, const Identity& self, const Responder& first_visit,
                                                      const GrantRequest& request, const HospitalView& view, const GrantMemory& memory,
                                                      Rng& rng, const GrantTerms* terms = nullptr,
                                                      std::span<const RecordCircumstances> circumstances = {});
  // Returns the refusal of a request for a patient who was never here. It is the one that check() has for a forged grant, and takes as long
  // (R22).
  [[nodiscard]] static Reject refuse_unknown(const G1& ppub, const Identity& self, const GrantRequest& request, const HospitalView& view);

  // Counts one use more and holds this request's a. For a request that was answered before it is the memory as it was.
  [[nodiscard]] const GrantMemory& to_persist() const { return memory_; }
  void persisted() { is_persisted_ = true; }

  // Return T_a, and sk_j of the i-th record asked for, whose factor is s_α^j. REQUIRES: persisted() (CHECK).
  // Errors: gt_is_one, point_is_identity.
  [[nodiscard]] const G1& t_a() const;
  [[nodiscard]] Checked<SecretKey> record_key(std::size_t i, const Secret<Scalar>& factor) const;
  // Returns the whole answer. It takes the requested records from the batches, and derives each one's factor from its place there, so no
  // record can be encrypted under another's key. The same request gets the same bytes. REQUIRES: persisted() (CHECK).
  // Errors: grant_not_for_us if `link` is not the one that check() had; record_place if the batches lack a requested number.
  [[nodiscard]] Checked<Answer> answer(const Responder& link, std::span<const RecordBatch> batches) const;

 private:
  // Returns K_j = e(a·κ_j·T_b, T_1').
  [[nodiscard]] Secret<Gt> paired(const Secret<Scalar>& factor) const;

  GrantRequest request_;
  AnswerTerms terms_;
  G2 t1_prime_;
  Secret<Scalar> a_;
  Secret<G1> shared_;  // a·T_b
  Secret<Gt> k_;  // of a catalogue grant
  std::vector<bool> needs_record_key_;  // likewise, for each record asked for
  GrantMemory memory_;
  bool is_persisted_ = false;
};

}  // namespace caduceus
