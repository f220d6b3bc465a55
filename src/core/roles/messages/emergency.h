// Defines the requests of emergency access: the endorsement by the doctor's hospital, keyslots, the comparison of a card or a
// fingerprint, and lookups (docs/protocol.md §7 and §13).
#pragma once

#include "core/roles/emergency/bar.h"
#include "core/roles/emergency/vault_slots.h"
#include "core/roles/excerpt.h"
#include "core/roles/letter.h"
#include "core/roles/messages/state.h"

namespace caduceus::roles {

// Asks the doctor's hospital to endorse an emergency request (§7), and gets the hospital's nonce. A nonce signs once, so a doctor who
// begins again gets another.
struct BeginBacking {
  EmergencyTerms terms;
  SignatureNonce nonce{};  // the doctor's
  SignedLicence licence;
  Tail<G1> confirmation{};  // of htxU, under the key that the doctor's PIN opens (R23)
  static auto fields(auto& self, auto visit) { return visit(self.terms, self.nonce, self.licence, self.confirmation); }
};

// Registers the public half of the BLS key that the doctor's PIN opens. The first key stays until the operator resets it.
struct SetPinKey {
  G2 key;
  G1 possession;
  static auto fields(auto& self, auto visit) { return visit(self.key, self.possession); }
};

// Brings the doctor's part of the signature. The hospital adds its own, and answers once SUP has committed the request.
struct CompleteBacking {
  TransactionHash htxu{};
  EncodedSum part;  // the doctor's
  static auto fields(auto& self, auto visit) { return visit(self.htxu, self.part); }
};

struct Backing {
  SignatureNonce nonce{};  // the hospital's
  static auto fields(auto& self, auto visit) { return visit(self.nonce); }
};

// Lets a doctor choose a new PIN.
struct ResetPinKey {
  Identity doctor;
  static auto fields(auto& self, auto visit) { return visit(self.doctor); }
};

// Stores the patient's keyslot of version 1 or 2, in place of the one before.
struct StoreKeyslot {
  Keyslot keyslot;
  static auto fields(auto& self, auto visit) { return visit(self.keyslot); }
};

// Has the hospital refuse tokens of older keyslots, because all entries of the index now have tokens of this one (R20).
struct RetireTokens {
  Identity patient;
  Identity hospital;
  Bytes32 slot{};  // H(Keyslot)
  Time time;
  Signature signature;  // the patient's, "retire-tokens", over the fields before it
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.slot, self.time, self.signature); }
};
[[nodiscard]] RetireTokens sign_retirement(const G1& ppub, const SigningKey& patient, const Identity& hospital, const Bytes32& slot,
                                           Time now, Rng& rng);
// Errors: Reject::letter_parties, signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& patient, const RetireTokens& retirement);

// The explanation of card_cancelled begins so if a hospital has retired the patient's keys. The hospital's name follows.
constexpr std::string_view card_ended_by = "the card was ended by ";

// Has the hospital keep the caller's keyslot, and write to this card when it is used. Without the slot's bytes, a hospital that lacks
// them refuses with keyslot_unknown.
struct KeepSlot {
  Card card;
  Bytes32 hash{};  // H(slot)
  std::optional<EncodedSlot> slot;
  static auto fields(auto& self, auto visit) { return visit(self.card, self.hash, self.slot); }
};

// Returns a keyslot to its patient, or to a doctor with a licence.
struct AskSlot {
  Identity patient;
  Bytes32 hash{};
  std::optional<SignedLicence> licence;
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hash, self.licence); }
};

// Gives the keyslot that MED names to a holder that lacks it.
struct BringSlot {
  EmergencyRequest request;  // of kind "open", to this holder
  EncodedSlot slot;
  static auto fields(auto& self, auto visit) { return visit(self.request, self.slot); }
};

// Asks a holder for the first round of comparing a card or a fingerprint with a keyslot (§13).
struct BeginComparison {
  EmergencyRequest request;  // of kind "open", to this holder; its nonce is opening_nonce()
  std::uint64_t round = 0;   // of the sharing that the doctor knows
  threshold::OpeningRequest opening;
  static auto fields(auto& self, auto visit) { return visit(self.request, self.round, self.opening); }
};

// Carries the quorum's blindings in their order, as many as fit into one message. The answer is Done until the holder has k of them.
struct FinishComparison {
  static constexpr std::size_t most_blindings = 8;

  TransactionHash htxu{};
  List<threshold::Blinding, most_blindings, 1> blindings;
  static auto fields(auto& self, auto visit) { return visit(self.htxu, self.blindings); }
};
using DoneOrOpeningPart = std::variant<Done, threshold::OpeningPart>;

// Tells a member of the patient's emergency choices, such as how the patient can be looked up. A former representative can only cancel a card.
struct SetChoices {
  static constexpr std::string_view purpose = "emergency-choices";

  Card card;
  EmergencyChoices choices;
  Signature signature;  // the patient's, of the choices
  static auto fields(auto& self, auto visit) { return visit(self.card, self.choices, self.signature); }
};

// Tells a member which doctors the patient has barred from emergency access, and which bars are lifted. The answer has all bars that the
// member keeps for the patient.
struct SetBars {
  static constexpr std::string_view purpose = "bars";

  Card card;
  Bars bars;
  Signature signature;  // the patient's, of signed_bytes()

  [[nodiscard]] Bytes signed_bytes() const { return encode(std::pair(card.patient.identity, bars)); }
  static auto fields(auto& self, auto visit) { return visit(self.card, self.bars, self.signature); }
};

enum class CardAllergies : Byte { off, on, with_sensitive };
constexpr bool is_known(CardAllergies choice) { return choice <= CardAllergies::with_sensitive; }

// What the patient has chosen to print on the emergency card beside its code. The default prints nothing.
struct CardChoices {
  static constexpr std::size_t longest_contact = 240;

  CardAllergies allergies = CardAllergies::off;
  Text<0, longest_contact> contact{};

  [[nodiscard]] bool prints_nothing() const { return allergies == CardAllergies::off && contact.value.empty(); }
  static auto fields(auto& self, auto visit) { return visit(self.allergies, self.contact); }
  friend bool operator==(const CardChoices&, const CardChoices&) = default;
};

// Stores what the caller's emergency card shows beside its code, and returns what the patient's file has. Without choices it only asks.
struct KeepCardDetails {
  std::optional<CardChoices> choices{};
  static auto fields(auto& self, auto visit) { return visit(self.choices); }
};

// Finds the patients who have chosen to be found by a handle, such as a name and birth date.
struct LookUp {
  EmergencyRequest request;  // of kind "open", about sought_by() the handle
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};

// Returns the changes to a hospital's list of excerpts after this number. Only that hospital and its present holders get the changes.
struct AskExcerptChanges {
  Identity hospital{};
  std::uint64_t after = 0;
  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.after); }
};

struct ExcerptChanges {
  static constexpr std::size_t most = 1024, most_bytes = 768U << 10U;

  List<ListedChange, most> changes{};  // in the order of their numbers
  std::uint64_t newest = 0;  // the highest number in the list
  Time as_of{};  // the list, up to `newest`, has every change that was made to a file before this time
  static auto fields(auto& self, auto visit) { return visit(self.changes, self.newest, self.as_of); }
};

// Asks a holder for the urgent records of a hospital that does not answer.
struct AskExcerpt {
  Identity hospital{};  // that stores the records
  Bytes32 locator{};  // excerpt_locator()
  std::uint64_t known = 0;  // the number of the change that the reader has
  EmergencyRight right{};  // addressed to the holder, with a proof under the excerpt's token
  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.locator, self.known, self.right); }
};

struct ExcerptReply {
  std::optional<ExcerptChange> change{};  // if it is newer than the reader's
  Time as_of{};
  static auto fields(auto& self, auto visit) { return visit(self.change, self.as_of); }
};

// Returns the reads of the caller's excerpts that this holder has served after this time.
struct AskExcerptReads {
  Time after{};
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

struct ExcerptRead {
  TransactionHash htxu{};
  Identity doctor{};
  Identity hospital{};  // whose excerpt was read
  Time time{};

  static auto fields(auto& self, auto visit) { return visit(self.htxu, self.doctor, self.hospital, self.time); }
  friend bool operator==(const ExcerptRead&, const ExcerptRead&) = default;
};
constexpr std::size_t most_excerpt_reads = 1024;
using ExcerptReads = List<ExcerptRead, most_excerpt_reads>;  // the oldest first

// Returns how far the hospital's excerpts have reached their holders, and what it holds for others.
struct AskExcerptStatus {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

struct HolderProgress {
  Identity hospital{};
  std::optional<Time> behind_since{};  // when it last had the newest change, or else the node's start; nothing if it has that now
  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.behind_since); }
};

struct ExcerptStatus {
  std::uint64_t own = 0;
  std::uint64_t due = 0;  // patients whose excerpts may have to change
  std::uint64_t held = 0, held_bytes = 0;
  List<HolderProgress, 2> holders{};
  static auto fields(auto& self, auto visit) { return visit(self.own, self.due, self.held, self.held_bytes, self.holders); }
};

// Has the hospital submit these calls to MED until they are final. The last one names a keyslot that the hospital has.
struct KeepCalls {
  static constexpr std::size_t most = 64;

  List<med::SignedCall, most, 1> calls;
  static auto fields(auto& self, auto visit) { return visit(self.calls); }
};

}  // namespace caduceus::roles
