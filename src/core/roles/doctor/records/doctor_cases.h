// What a doctor does for a patient who cannot consent (docs/protocol.md §7): his hospital backs each request, and SUP
// has it before anybody answers it.
//
//   begin_opening → Backing → a holder's keyslot → open_vault, with a scan of the patient → her entries: a case
//   begin_reading of a case's records at one hospital → Backing → ask_reading → reading_keys
//
// A case holds tokens of the patient's records, sealed with the tables, for a day: then it takes her biometrics again.
#pragma once

#include "core/chain/sup_signing.h"
#include "core/crypto/primitives/keystore.h"
#include "core/crypto/vault.h"
#include "core/roles/doctor/session/doctor.h"
#include "core/roles/doctor/session/doctor_tables.h"
#include "core/roles/emergency/emergency_right.h"
#include "core/roles/emergency/index_entries.h"
#include "core/roles/messages/emergency.h"
#include "core/sup/query.h"

namespace caduceus::roles {

constexpr std::uint64_t case_life = emergency_right_life;

template <class T>
using CaseList = List<T, 16'384>;

enum class ListState : std::uint8_t { no_answer = 1, older_release = 2, answered = 3 };
constexpr bool is_known(ListState state) { return state >= ListState::no_answer && state <= ListState::answered; }

// A hospital that has an entry of its own in the index, and what came of asking it for its list.
struct CaseHospital {
  Identity hospital;
  SecretKey token;  // τ_A
  ListState state = ListState::no_answer;
  Time as_of;  // of its last answer
  bool is_all = true;
  // Only earlier releases filled these.
  CaseList<RecordPlace> newer;
  CaseList<RecordPlace> documents;  // now at most unmoved_place

  // Says whether records there may be under the patient's earlier keys.
  [[nodiscard]] bool has_unmoved() const { return documents.items == std::vector{unmoved_place}; }
  // An entry without a token only names a gap.
  [[nodiscard]] bool has_token() const;
  void set_unmoved() { documents.items = {unmoved_place}; }
  static auto fields(auto& self, auto visit) {
    return visit(self.hospital, self.token, self.state, self.as_of, self.is_all, self.newer, self.documents);
  }
};

// Says how a case came to a colleague, and when the original ends.
struct CaseOrigin {
  HandoverChain chain{};
  Time until{};

  static auto fields(auto& self, auto visit) { return visit(self.chain, self.until); }
};

// A patient's index that a doctor opens, kept by the htxU of its opening.
struct EmergencyCase {
  Identity patient;
  Identity account;  // the patient's on MED
  EmergencyTerms terms;  // of the opening
  Bytes32 nonce{};
  std::optional<sup::Committed> committed;
  CaseList<IndexEntry> entries;  // the first page of the index; case_records.h has all records
  Tail<CaseList<CaseHospital>> hospitals{};
  Tail<CaseOrigin> origin{};  // only after `hospitals`, if the case was handed over; all its tokens are then τ′

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.account, self.terms, self.nonce, self.committed, self.entries, self.hospitals, self.origin);
  }
  [[nodiscard]] TransactionHash htxu() const { return hash_of(terms); }
  [[nodiscard]] Time until() const { return origin.value ? origin.value->until : terms.ts3 + case_life; }
  [[nodiscard]] std::span<const CaseHospital> linked() const;
  // Returns null if the hospital has no entry of its own.
  [[nodiscard]] const CaseHospital* find(const Identity& hospital) const;
};

// A request for records of one hospital, kept by its htxU.
struct EmergencyReading {
  TransactionHash of_case{};
  EmergencyTerms terms;
  EmergencyScope scope;
  List<TransactionHash, most_records_at_once> records;  // htxM, in the order of the scope's

  static auto fields(auto& self, auto visit) { return visit(self.of_case, self.terms, self.scope, self.records); }
  [[nodiscard]] TransactionHash htxu() const { return hash_of(terms); }
};
// The request as it left, kept until its answer is opened: the hospital answers no other request of this reading.
struct AskedReading {
  EmergencyRequester requester;
  SealedTo sealed;

  static auto fields(auto& self, auto visit) { return visit(self.requester, self.sealed); }
};

// Tables 49 to 51.
inline constexpr Table<TransactionHash, EmergencyCase> doctor_cases{doctor_table::doctor_cases};
inline constexpr Table<TransactionHash, EmergencyReading> doctor_readings{doctor_table::doctor_readings};
inline constexpr Table<TransactionHash, AskedReading> doctor_asked_readings{doctor_table::doctor_asked_readings};

// Begins to open a patient's index. It is on disk before it is backed.
[[nodiscard]] EmergencyCase begin_opening(WriteSet& step, const DoctorSelf& self, const Identity& patient, const Identity& account,
                                          std::uint16_t reason, Time now, Rng& rng);
// Does the same under this nonce, which is a guess's id for a keyslot of version 3 (§13).
[[nodiscard]] EmergencyCase begin_opening(WriteSet& step, const DoctorSelf& self, const Identity& patient, const Identity& account,
                                          std::uint16_t reason, Time now, const Bytes32& nonce);

// Returns the cases whose request was committed, the newest first.
[[nodiscard]] std::vector<EmergencyCase> open_cases(const WriteSet& view);

// Begins to read records of a case that one hospital keeps. It is on disk before it is backed.
// Errors: Reject::request_unknown (no such case), record_unknown (not in the case), policy_records (none, or more than
// 256), emergency_kind; emergency_marks if a case that was handed over lacks the hospital's `marks` for `now`.
[[nodiscard]] Checked<EmergencyReading> begin_reading(WriteSet& step, const DoctorSelf& self, const TransactionHash& of_case,
                                                      const Identity& hospital, std::vector<RecordPlace> places, Time now, Rng& rng,
                                                      std::span<const Bytes32> marks = {});

// Makes the doctor's half of a tx_ur's signature. Its nonce is in memory only: a doctor who is interrupted begins again, with another nonce.
class BackingDraft {
 public:
  // `confirmation`: by pin_key(), of a doctor who has a PIN (R23).
  BackingDraft(const DoctorSelf& self, const EmergencyTerms& terms, Rng& rng, std::optional<G1> confirmation = std::nullopt);
  // Asks the hospital for its nonce.
  [[nodiscard]] BeginBacking request() const { return {transaction_.terms, transaction_.nonces[0], licence_, {confirmation_}}; }
  // Signs, once, with the nonce that the hospital gave.
  // Errors: Reject::aggregate_w_not_own.
  [[nodiscard]] Checked<CompleteBacking> complete(const DoctorSelf& self, const Backing& backing, Rng& rng) &&;

 private:
  SignedLicence licence_;
  OwnNonce own_;
  EmergencyTransaction transaction_;
  std::optional<G1> confirmation_;
};

// Asks a holder for the keyslot, by a committed opening. Errors: as EmergencyRequester::begin().
[[nodiscard]] Checked<EmergencyRequester> ask_keyslot(const DoctorSelf& self, const EmergencyCase& opened, const Identity& holder, Time now,
                                                      Rng& rng);
// Proves the emergency to a hospital, under its list's token or its excerpt's. Errors: as ask_keyslot().
[[nodiscard]] Checked<EmergencyRight> show_emergency(const DoctorSelf& self, const EmergencyCase& opened, const Identity& hospital,
                                                     const SecretKey& token, Time now, Rng& rng);
[[nodiscard]] SealedTo seal_request(const EmergencyRequest& request, const G1& hospital_key, Rng& rng);

// Returns the vault key, if the keyslot is the one that MED names, the patient signed it under the L of her account,
// and the scans are of her: one for each that was enrolled, in their order.
// Errors: Reject::keyslot_other, patient_unknown, biometrics_differ, template_unusable (also another number of scans),
// keyslot_…, signature_….
[[nodiscard]] Checked<VaultKey> open_vault(const DoctorSelf& self, const Identity& patient, const Bytes32& key_hash,
                                           const Bytes32& slot_hash, ByteView keyslot, std::span<const Template> scans);

// Makes the request of a reading, or returns the stored one again.
// Errors: Reject::request_unknown, and as EmergencyRequester::begin().
[[nodiscard]] Checked<SealedTo> ask_reading(WriteSet& step, const DoctorSelf& self, const TransactionHash& htxu, const G1& hospital_key,
                                            Time now, Rng& rng);
// Returns the newest reading of just these records that the hospital was asked for, and did not answer: it is on SUP,
// and asked again it is no second one. Nothing: there is none, or it is too old for the hospital.
[[nodiscard]] std::optional<EmergencyReading> unanswered_reading(const WriteSet& step, const TransactionHash& of_case,
                                                                 const Identity& hospital, std::vector<RecordPlace> places, Time now);
// Returns what opens the records of an answer with this T_a, in the order of the scope's.
// Errors: Reject::request_unknown, and as EmergencyRequester::record_keys().
[[nodiscard]] Checked<std::vector<SecretKey>> reading_keys(const WriteSet& step, const DoctorSelf& self, const TransactionHash& htxu,
                                                           const G1& t_a);
// Erases b: what was opened is where it belongs, or the hospital refused it for good.
void finish_reading(WriteSet& step, const TransactionHash& htxu);
// Forgets cases older than a day, and readings that no hospital answers any more.
void expire_cases(WriteSet& step, Time now);

// The doctor's hospital endorses 50 requests a day (R23), and cannot see which of them are for a card. This limit leaves some for cards.
constexpr std::uint32_t most_finger_attempts = 30;
// Says whether the doctor may commit another lookup, or another unlock by anything but a card, on this day in UTC.
[[nodiscard]] bool has_finger_attempt_left(const WriteSet& view, Time now);
void count_finger_attempt(WriteSet& step, Time now);

// A doctor's PIN (docs/protocol.md R23) opens a key whose signature confirms to his hospital that he himself asks for
// access in an emergency. The key lies in his tables, sealed under the PIN as well.
constexpr std::size_t least_pin = 6;  // characters

// Table 59: the key in force under 0; under 1 a key that the hospital has not accepted yet.
inline constexpr Table<Byte, Blob<1, 1024>> doctor_pin_keys{doctor_table::doctor_pin_keys};

// Makes a key for a new PIN, to be on disk before the hospital is told of it. After an interruption the same PIN gives
// the same key.
// Errors: Reject::too_short, if the PIN has less than six characters.
[[nodiscard]] Checked<SetPinKey> choose_pin(WriteSet& step, const SecretBytes& pin, const Argon2Cost& cost, Rng& rng);
// Puts the chosen key in force, in place of the one before, or drops it.
void accept_pin(WriteSet& step);
void drop_pin(WriteSet& step);

[[nodiscard]] bool has_pin(const WriteSet& step);
// Opens the key that confirms requests by sign_part() of their htxU. Takes as long as opening a keystore.
// REQUIRES: has_pin().
// Errors: Reject::keystore_passphrase, if the PIN is another one.
[[nodiscard]] Checked<BlsKey> pin_key(const WriteSet& step, const SecretBytes& pin);

}  // namespace caduceus::roles
