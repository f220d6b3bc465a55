// Defines what patients, doctors and hospitals write to each other, and how they find each other. A letter is signed by
// who writes, sealed to who reads, and relayed by a hospital (mailbox.h) that can do neither. Every letter may come
// twice, late, or never; each reader takes it so.
//
//   doctor → patient    Hello, Confirm (§4, the doctor begins)     GrantQuestion, ScopedQuestion, AccessReport, TakesCatalogueGrants
//   doctor → doctor     Referral, ReferralTaken (§6)               SealedHandover, SealedExcerptKeys (§17)
//   patient → doctor    Reply, Ack                                 GrantCount, SealedGrant, SealedCatalogueGrant, GrantDenied, GrantEnded
//   hospital → patient  RecordNotice, NotedRecord (§5)     SignedLogEntry (§6, §7)     ErasureReceipt     DisputeReply     ErrorReport
//   hospital → doctor   CatalogueChanged (§17)     SignedStatuses (§5), which only hospitals up to 0.4.0 send
#pragma once

#include <variant>

#include "core/base/large_variant.h"
#include "core/chain/med_transaction.h"
#include "core/crypto/certificateless_signature.h"
#include "core/crypto/primitives/sealing_key.h"
#include "core/roles/access_log.h"
#include "core/roles/mailbox.h"
#include "core/roles/records/error_report.h"
#include "core/roles/records/record_status.h"

namespace caduceus::roles {

// Whom a letter can be written to: his key, where it is sealed to, and the hospital that keeps his mail.
struct Party {
  VerificationKey key;
  G1 sealing;      // E
  Identity relay;  // a hospital's is itself, a doctor's the one it belongs to

  static auto fields(auto& self, auto visit) { return visit(self.key, self.sealing, self.relay); }
};

// A hospital or a doctor is known by its account on SUP; a patient by the card that she carries and hands over (card,
// QR code, wristband), since nothing public names her (docs/protocol.md §1, §2).
struct Card {
  VerificationKey patient;   // ID_C, L_C
  SealingPublicKey sealing;  // E with its proof
  Identity relay;            // which hospital keeps her mail
  Signature signature;       // hers, "card", over what stands before it

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.sealing, self.relay, self.signature); }
  [[nodiscard]] Party party() const { return {patient, sealing.key, relay}; }
};

// `sealing` is the signer's own (CHECK).
[[nodiscard]] Card make_card(const G1& ppub, const SigningKey& patient, const SealingKey& sealing, const Identity& relay, Rng& rng);
// That one person made it, who was enrolled as this patient. Whether L_C is the registered one (R3), her account on SUP says:
// patient_key_hash(). Reject::card_parties, signature_…, possession_of_sealing_key.
[[nodiscard]] Checked<void> verify(const G1& ppub, const Card& card);

// A doctor asks for consent. The words are for the patient to read; which records, she says.
struct GrantQuestion {
  ByteArray<16> id{};
  Identity hospital;  // where the records lie
  Text<1, 64> purpose;
  Text<0, 1024> words;  // what is wanted, and why
  std::uint32_t uses = 1;
  Time until;  // for how long

  static auto fields(auto& self, auto visit) { return visit(self.id, self.hospital, self.purpose, self.words, self.uses, self.until); }
};

// A clinical::Scope as it is sent.
struct RequestScope {
  std::uint16_t topics = 0;
  Text<0, 10> from, to;

  static auto fields(auto& self, auto visit) { return visit(self.topics, self.from, self.to); }
};
// The doctor who passed a request on to the one who asks.
struct Referrer {
  Identity doctor;
  Time time;
  Signature signature;  // "referral": see consent_request.h

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.time, self.signature); }
};
// Asks for records at all of the patient's hospitals. The question's hospital is the one on the card, and limits nothing.
struct ScopedQuestion {
  GrantQuestion question;
  RequestScope scope;
  std::optional<Referrer> referrer;

  static auto fields(auto& self, auto visit) { return visit(self.question, self.scope, self.referrer); }
};
// Announces how many grants answer a ScopedQuestion.
struct GrantCount {
  ByteArray<16> question{};
  std::uint32_t grants = 0;

  static auto fields(auto& self, auto visit) { return visit(self.question, self.grants); }
};
// Has a colleague ask the patient.
struct Referral {
  Card card;
  Text<0, 256> patient_name;
  ScopedQuestion request;

  static auto fields(auto& self, auto visit) { return visit(self.card, self.patient_name, self.request); }
};
struct ReferralTaken {
  ByteArray<16> question{};
  static auto fields(auto& self, auto visit) { return visit(self.question); }
};

// What a patient consents to, and what the doctor needs to find his way in it.
struct GrantContent {
  ByteArray<16> question{};  // that it answers; zeros: none
  Grant grant;
  List<Text<0, 256>, most_records_at_once> titles;  // of the records, in their order

  static auto fields(auto& self, auto visit) { return visit(self.question, self.grant, self.titles); }
};
// AEAD under the key agreed with the doctor (to_initiator), bound to both identities. That key follows from long-term keys (R7).
struct SealedGrant {
  Blob<28, 256U << 10U> sealed;
  static auto fields(auto& self, auto visit) { return visit(self.sealed); }
};
[[nodiscard]] SealedGrant seal_grant(const Identity& patient, const Identity& doctor, const AgreedKeys& keys, const GrantContent& content,
                                     Rng& rng);
// Reject::sealed_invalid, grant_not_for_us, and as decode().
[[nodiscard]] Checked<GrantContent> open_grant(const Identity& patient, const Identity& doctor, const AgreedKeys& keys,
                                               const SealedGrant& sealed);

struct GrantDenied {
  ByteArray<16> question{};
  Text<0, 1024> words;
  static auto fields(auto& self, auto visit) { return visit(self.question, self.words); }
};

// A record of the patient's, as its hospital took it from the doctor. Of a long one the bytes are left out: AskOwn (record_request.h) has them.
struct RecordNotice {
  static constexpr std::size_t most_inline = 768U << 10U;

  RecordPlace place;
  std::uint32_t batch_size = 1;  // n
  RecordTerms terms;  // htxM = hash_of(terms)
  Bytes32 salt{};
  Text<0, 256> title;
  Text<1, 128> media_type;
  std::uint64_t size = 0;  // of the EMR, bytes
  std::optional<Blob<0, most_inline>> emr;

  static auto fields(auto& self, auto visit) {
    return visit(self.place, self.batch_size, self.terms, self.salt, self.title, self.media_type, self.size, self.emr);
  }
};

// The hospital's word that a record's key and salt are destroyed (R9).
struct ErasureReceipt {
  Identity hospital;
  TransactionHash htxm{};
  Time time;
  Text<0, 256> reason;
  Signature signature;  // the hospital's, "erasure", over what stands before it

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.htxm, self.time, self.reason, self.signature); }
};
[[nodiscard]] ErasureReceipt sign_erasure(const G1& ppub, const SigningKey& hospital, const TransactionHash& htxm, Time now,
                                          std::string_view reason, Rng& rng);
// Reject::letter_parties (another hospital's), signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& hospital, const ErasureReceipt& receipt);

// What a tx_answer's hash is of: the words of the hospital that backed a disputed request.
struct DisputeReply {
  TransactionHash dispute{};
  Text<0, 4096> words;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.words); }
};

// What the writer of a record says of it beside its bytes. `replaces`: the htxM of an earlier record of this patient at this hospital,
// which this one corrects; or withdraws, when nothing takes its place.
struct RecordNote {
  List<Text<1, 64>, 64> keywords;
  std::optional<TransactionHash> replaces;
  bool withdraws = false;

  static auto fields(auto& self, auto visit) { return visit(self.keywords, self.replaces, self.withdraws); }
  friend bool operator==(const RecordNote&, const RecordNote&) = default;
};
// Comes after the record's notice, in a letter of its own: a wallet of release 0.1.0 refuses it, and has the record.
struct NotedRecord {
  TransactionHash htxm{};
  RecordNote note;
  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.note); }
};

// A doctor's own word that a hospital answered a request by a grant. The wallet looks for it in that hospital's log.
struct AccessReport {
  ByteArray<16> grant{};
  Bytes32 request{};  // H(request)
  Time time;
  RecordPlaces records;

  static auto fields(auto& self, auto visit) { return visit(self.grant, self.request, self.time, self.records); }
};

// Holds a CatalogueGrantContent (grant_messages.h).
struct SealedCatalogueGrant {
  Blob<28, 1'000'000> sealed;
  static auto fields(auto& self, auto visit) { return visit(self.sealed); }
};
struct TakesCatalogueGrants {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
// Prompts a reader to refresh this patient's catalogues.
struct CatalogueChanged {
  Identity patient;
  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};
// Holds an emergency that is handed to a colleague. It is sealed once more, so that its tokens are in no Letter.
struct SealedHandover {
  SealedTo sealed;
  static auto fields(auto& self, auto visit) { return visit(self.sealed); }
};
// Holds the HandedKeys of such an emergency, and is sealed in the same way.
struct SealedExcerptKeys {
  SealedTo sealed;
  static auto fields(auto& self, auto visit) { return visit(self.sealed); }
};

// Tells a doctor of a revocation, which the storing hospital may be unable to do.
struct GrantEnded {
  ByteArray<16> grant{};
  static auto fields(auto& self, auto visit) { return visit(self.grant); }
};

struct LetterContentKinds {
  using Variant = std::variant<Hello, Reply, Confirm, Ack, GrantQuestion, SealedGrant, GrantDenied, RecordNotice, SignedLogEntry,
                               ErasureReceipt, DisputeReply, NotedRecord, SignedStatuses, AccessReport, ScopedQuestion, GrantCount,
                               Referral, ReferralTaken, ErrorReport, SealedCatalogueGrant, TakesCatalogueGrants, CatalogueChanged,
                               SealedHandover, GrantEnded, SealedExcerptKeys>;
};
using LetterContent = LargeVariant<LetterContentKinds>;

struct Letter {
  Identity from;
  Identity to;
  Time sent;
  LetterContent content;
  Signature signature;  // the writer's, "letter", over what stands before it

  static auto fields(auto& self, auto visit) { return visit(self.from, self.to, self.sent, self.content, self.signature); }
};

[[nodiscard]] inline bool is_of_handover(const Letter& letter) {
  return std::holds_alternative<SealedHandover>(letter.content) || std::holds_alternative<SealedExcerptKeys>(letter.content);
}

// At most SealedTo::limit bytes in all (CHECK): every content's limits keep it below.
[[nodiscard]] Envelope write_letter(const G1& ppub, const SigningKey& from, const Party& to, LetterContent content, Time now, Rng& rng);
// Who it is from it claims, until verify(). Reject::sealed_invalid, point_is_identity, letter_parties (to somebody else), and as decode().
// A message that `is_needless` gets no signature, since decoding its point takes long.
[[nodiscard]] Checked<Letter> open_letter(const SealingKey& self, const Envelope& envelope,
                                          const std::function<bool(const Letter&)>& is_needless = {});
// `from` is the registered key of whom it names. Reject::letter_parties, signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& from, const Letter& letter);

}  // namespace caduceus::roles

extern template class caduceus::LargeVariant<caduceus::roles::LetterContentKinds>;
extern template struct caduceus::Codec<caduceus::roles::LetterContent::Variant>;
