// Sharing without consent, when the patient is unconscious (docs/protocol.md §7). What both hospitals and the patient check lies on SUP: a
// committed tx_ur, signed by the doctor and the hospital that backs it. Here are the requests that follow it, and the answers' keys.
//
//   open   the doctor asks a holder of the patient's keyslot for it; biometrics open it at the doctor's own node (fuzzy_extractor.h, vault.h)
//   read   with the tokens τ_j that the index held, the doctor asks the hospital for the records; only who opened the index has them (R15)
#pragma once

#include <optional>
#include <vector>

#include "core/crypto/answer.h"
#include "core/crypto/certificateless_signature.h"
#include "core/crypto/registration.h"

namespace caduceus {

enum class EmergencyKind : std::uint8_t { open = 1, read = 2 };
constexpr bool is_known(EmergencyKind kind) { return kind == EmergencyKind::open || kind == EmergencyKind::read; }

// Says whose records are wanted, of which hospital, and which. It names no records when the keyslot is asked for.
struct EmergencyScope {
  Identity patient;
  Identity hospital;  // that is asked
  List<RecordPlace, most_records_at_once> records;  // strictly ascending
  Bytes32 nonce{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.records, self.nonce); }
  friend bool operator==(const EmergencyScope&, const EmergencyScope&) = default;
};

// Returns hUR: H(ID_C, nonce) of an opening, H(η) of a reading. Without the nonce nobody learns from SUP who the patient is.
Bytes32 emergency_hash(EmergencyKind kind, const EmergencyScope& scope);

// Returns mark_j = MAC(τ_j, ID_B, ts3). With it the patient finds every read of hers by reading SUP.
Bytes32 emergency_mark(const SecretKey& token, const Identity& doctor, Time ts3);

// A read request may end with a list mark, by which a wallet tells whose it is without trying each record's token (§7).
constexpr std::size_t most_marked_records = most_records_at_once - 1;
[[nodiscard]] Bytes32 list_mark(const SecretKey& list_token, const Bytes32& first_mark);
// Appends it to the marks of 1 to most_marked_records records. Leaves any other list as it is.
void add_list_mark(std::vector<Bytes32>& marks, const SecretKey& list_token);
// Counts the marks that stand for records.
[[nodiscard]] std::size_t count_record_marks(std::span<const Bytes32> marks);

// Goes from the doctor to the hospital, sealed to its key.
struct EmergencyRequest {
  EmergencyKind kind = EmergencyKind::open;
  EmergencyScope scope;
  Bytes32 htxu{};  // names the committed tx_ur
  Time time;
  G1 t_b;  // b·P1
  List<Bytes32, most_records_at_once> proofs;  // MAC(τ_j, htxU, T_b, ID_A), in the order of the records
  RequestProof proof;
  SignedLicence licence;

  static auto fields(auto& self, auto visit) {
    return visit(self.kind, self.scope, self.htxu, self.time, self.t_b, self.proofs, self.proof, self.licence);
  }
  // Errors: emergency_kind, policy_records; emergency_marks when there is not one proof a record.
  [[nodiscard]] Checked<void> check() const;
};

Bytes32 request_hash(const EmergencyRequest& request);
// Returns the request's proof of one token.
[[nodiscard]] Bytes32 reading_proof(const SecretKey& token, const EmergencyRequest& request);
// Checks that the doctor signed the request, for whoever looks at it later. Errors: those of verify() in certificateless_signature.h.
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& doctor, const EmergencyRequest& request);

// Keeps the doctor's side of one request.
class EmergencyRequester {
 public:
  // Draws b, t, t_b. A reading has the tokens τ_j of its records, in their order, an opening has none.
  // Errors: request_licence, and those of EmergencyRequest::check().
  [[nodiscard]] static Checked<EmergencyRequester> begin(const G1& ppub, const IdentityKeys& doctor, const SignedLicence& licence,
                                                         EmergencyKind kind, const EmergencyScope& scope, const Bytes32& htxu,
                                                         std::span<const SecretKey* const> tokens, Time now, Rng& rng);

  [[nodiscard]] const EmergencyRequest& request() const { return request_; }

  // Opens an answer that has every record, with K = e(Ŝ1_B, H1'-KA(ID_A)).
  // Errors: emergency_kind, answer_records, and those of answer_key() and open_body().
  [[nodiscard]] Checked<std::vector<RecordBody>> open_records(const IdentityKeys& doctor, const Answer& answer) const;
  // Opens the answer to an opening: the keyslot.
  [[nodiscard]] Checked<SecretBytes> open_keyslot(const IdentityKeys& doctor, const Answer& answer) const;
  // Returns sk_j of the records asked for, in their order, of an answer with this T_a, for bodies that come in pieces and for answers in which a
  // record is missing. Returns the keyslot's key when no records were asked for.
  [[nodiscard]] Checked<std::vector<SecretKey>> record_keys(const IdentityKeys& doctor, const G1& t_a) const;
  void erase() { b_ = {}; }

  static auto fields(auto& self, auto visit) { return visit(self.request_, self.b_); }

 private:
  EmergencyRequest request_;
  Secret<Scalar> b_;
};

// Holds what SUP's committed state says of a tx_ur.
struct CommittedEmergency {
  EmergencyKind kind = EmergencyKind::open;
  Identity doctor;
  Identity hospital;  // that backs the doctor
  Bytes32 hur{};
  std::vector<Bytes32> marks;
  Time ts3;
  Time committed;  // of its Sblock
};

// Says for how many milliseconds a committed request may be used (§10).
constexpr std::uint64_t emergency_life = 1'800'000;

// Holds what the hospital that is asked knows of time and SUP.
struct EmergencyView {
  Time now;
  Time newest_sblock;
  std::optional<CommittedEmergency> committed;  // under the request's htxU
  VerificationKey doctor;
  VerificationKey licence_issuer;  // the hospital that backs it
  bool doctor_is_revoked = false;
};

// Checks what the request and SUP say, which is the same whatever the hospital `self` has of the patient: nothing of hers is looked at before
// (R22). The doctor's signature is left to AcceptedEmergency::check().
// Errors: emergency_kind, policy_records, emergency_marks, point_is_identity, grant_not_for_us (another hospital is asked), request_time,
// sup_behind, emergency_not_committed, emergency_other_request, emergency_parties, request_licence, emergency_expired, doctor_revoked.
[[nodiscard]] Checked<void> check_committed(const Identity& self, const EmergencyRequest& request, const EmergencyView& view,
                                            std::uint64_t life = emergency_life);

// Says in which forms a hospital takes a patient's tokens (R20).
struct TokenForms {
  std::vector<Bytes32> keyslots;  // H(Keyslot) of each that MED names; a token is bound to one
  bool takes_unbound = true;  // until the patient retires the tokens that are bound to none
};
// Returns τ_j in the form under which this mark of a committed reading was made. Errors: emergency_marks when no form gives the mark.
[[nodiscard]] Checked<SecretKey> find_token(const Secret<Scalar>& factor, const TokenForms& forms, const CommittedEmergency& committed,
                                            const Bytes32& mark);

// Holds what a hospital remembers of one committed tx_ur, by htxU: the requests it answered, each with its a. An opening may be asked three
// times (§10), a reading once; the same request again is not another.
struct EmergencyMemory {
  static constexpr std::size_t most_openings = 3;

  struct Answered {
    Bytes32 request{};
    Secret<Scalar> a;
    static auto fields(auto& self, auto visit) { return visit(self.request, self.a); }
  };
  List<Answered, most_openings> answered;

  static auto fields(auto& self, auto visit) { return visit(self.answered); }
  [[nodiscard]] EmergencyMemory copy() const;
};

// A request that passed every check. It answers once what it asks to be remembered is on disk.
class AcceptedEmergency {
 public:
  // `tokens` are τ_j of the request's records in their order, as the hospital computes them (CHECK: one a record). A record that is not here any
  // more has none (null), and its mark is not checked; at least one record has to be here. After a hand-over, `handed` is the τ′ of all proofs (§17).
  // Errors: those of check_committed(), emergency_used, emergency_marks, licence_…, signature_other_key, request_signature.
  [[nodiscard]] static Checked<AcceptedEmergency> check(const G1& ppub, const IdentityKeys& self, const EmergencyRequest& request,
                                                        std::span<const SecretKey* const> tokens, const EmergencyView& view,
                                                        const EmergencyMemory& memory, Rng& rng, const SecretKey* handed = nullptr);

  [[nodiscard]] const EmergencyMemory& to_persist() const { return memory_; }
  void persisted() { is_persisted_ = true; }

  // Return T_a, and sk_j of the i-th record asked for. REQUIRES: persisted() (CHECK).
  [[nodiscard]] const G1& t_a() const;
  [[nodiscard]] Checked<SecretKey> record_key(std::size_t i) const;
  // Return the whole answer. A record that is not here any more has a null body.
  // REQUIRES: persisted(); a body for each record of the request, in their order (CHECK).
  [[nodiscard]] Checked<Answer> answer_records(std::span<const RecordBody* const> bodies) const;
  [[nodiscard]] Checked<Answer> answer_keyslot(ByteView keyslot) const;

 private:
  EmergencyRequest request_;
  AnswerTerms terms_;
  Secret<G1> shared_;  // a·T_b
  Secret<Gt> k_;  // e(H1-KA(ID_B), Ŝ2_A)
  EmergencyMemory memory_;
  bool is_persisted_ = false;
};

}  // namespace caduceus
