// What a hospital's node does about records for whoever is enrolled, over mutual TLS; the caller is the identity in its certificate.
// record_senders.h says who may send each request; anybody else is refused as caller_other. docs/formats.md, "Records".
#pragma once

#include "core/base/codec.h"
#include "core/base/large_variant.h"
#include "core/base/refusal.h"
#include "core/crypto/vault.h"
#include "core/med/signing.h"
#include "core/roles/directory.h"
#include "core/roles/handover_request.h"
#include "core/roles/history_request.h"
#include "core/roles/letter.h"
#include "core/roles/newcomer_request.h"
#include "core/roles/notification_request.h"
#include "core/roles/patient_document.h"
#include "core/roles/replica.h"
#include "core/roles/succession_request.h"
#include "core/roles/upkeep_request.h"
#include "core/sup/state_entries.h"

namespace caduceus::roles {

// Mail (mailbox.h). Anybody's: leave an envelope for somebody whose mail is kept here.
struct Deposit {
  Envelope envelope;
  Tail<NotificationKind> notification{};  // protocol 3: the message is worth one
  static auto fields(auto& self, auto visit) { return visit(self.envelope, self.notification); }
};
// The owner's. Answered by Mail list; what is not discarded comes again.
struct Collect {
  std::uint64_t after = 0;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};
struct Discard {
  std::uint64_t up_to = 0;
  static auto fields(auto& self, auto visit) { return visit(self.up_to); }
};

// A patient's: the first visit (§4), and her card, so that the hospital can write to her. Answered by Reply, then Ack.
struct Meet {
  Card card;
  Hello hello;
  static auto fields(auto& self, auto visit) { return visit(self.card, self.hello); }
};
struct ConfirmMeeting {
  Confirm confirm;
  static auto fields(auto& self, auto visit) { return visit(self.confirm); }
};

// A doctor's of this hospital, or that of a hospital which it takes over: a record's bytes, in their order, before it is delivered. Whole once offset + bytes = size; a part that came
// already is answered again. Kept for an hour. A patient uploads a document in the same way (patient_document.h).
struct Upload {
  static constexpr std::size_t most_bytes = 768U << 10U;

  ByteArray<16> id{};  // the doctor's choice, fresh for each record
  Bytes32 salt{};
  std::uint64_t size = 0;  // of the EMR; below 2^32
  std::uint64_t offset = 0;
  Blob<0, most_bytes> bytes;

  static auto fields(auto& self, auto visit) { return visit(self.id, self.salt, self.size, self.offset, self.bytes); }
};
// What was uploaded becomes the patient's records: one batch, whose lines' hashes are those of the uploads, in their order. Answered by
// Delivered; the same delivery again has the same answer.
struct DeliveredRecord {
  ByteArray<16> upload{};
  Text<0, 256> title;
  Text<1, 128> media_type;
  static auto fields(auto& self, auto visit) { return visit(self.upload, self.title, self.media_type); }
};
struct Deliver {
  Identity patient;
  med::SignedGroup group;
  SignedLicence licence;
  List<DeliveredRecord, 4096, 1> records;
  Tail<List<RecordNote, 4096, 1>> notes{};  // of each, in their order
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.group, self.licence, self.records, self.notes); }
};

// A doctor's of any hospital: an AccessRequest, sealed to this hospital's key, use "req". Answered by Answer when all of it is short, by
// StreamedAnswer when it is long.
struct AskRecords {
  SealedTo request;
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};
constexpr std::string_view request_use = "req";

// A patient's: a record of her own, under own_record_key(). Answered by StreamedAnswer.
struct AskOwn {
  RecordPlace place;
  Bytes32 nonce{};  // fresh
  static auto fields(auto& self, auto visit) { return visit(self.place, self.nonce); }
};
[[nodiscard]] SecretKey own_record_key(const AgreedKeys& keys, const AskOwn& asked);

// Of the caller's own streamed answer: bytes part·part_bytes on of the i-th sealed body. In order; the newest one may be asked again. Answered by Part.
struct AskPart {
  static constexpr std::size_t part_bytes = 1U << 20U;

  ByteArray<16> answer{};
  std::uint32_t record = 0;
  std::uint32_t part = 0;
  static auto fields(auto& self, auto visit) { return visit(self.answer, self.record, self.part); }
};

// A doctor's of this hospital: that it backs an emergency request (§7). It is given the hospital's nonce; both sign; the hospital submits it, and
// answers by Committed when SUP has it. The hospital's own nonce is used once: a doctor that begins again gets another.
struct BeginBacking {
  EmergencyTerms terms;
  SignatureNonce nonce{};  // the doctor's
  SignedLicence licence;
  Tail<G1> confirmation{};  // of htxU, under the key that his PIN opens (R23)
  static auto fields(auto& self, auto visit) { return visit(self.terms, self.nonce, self.licence, self.confirmation); }
};
// A doctor's of this hospital: the public half of a BLS key that his PIN opens. The first one stays until the operator resets it.
struct SetPinKey {
  G2 key;
  G1 possession;
  static auto fields(auto& self, auto visit) { return visit(self.key, self.possession); }
};
struct CompleteBacking {
  TransactionHash htxu{};
  EncodedSum part;  // the doctor's
  static auto fields(auto& self, auto visit) { return visit(self.htxu, self.part); }
};

// A patient's: from now on nothing more by this policy. On disk before it is answered by Done.
struct RevokeGrant {
  Identity patient;
  Identity hospital;
  Bytes32 policy{};  // H(policy)
  Time time;
  Signature signature;  // hers, "revoke-grant", over what stands before it
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.policy, self.time, self.signature); }
};
[[nodiscard]] RevokeGrant sign_revocation(const G1& ppub, const SigningKey& patient, const Identity& hospital, const Bytes32& policy,
                                          Time now, Rng& rng);
// Reject::letter_parties, signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& patient, const RevokeGrant& revocation);

// A patient's: this hospital is to hold her keyslot, in place of the one before.
struct StoreKeyslot {
  Keyslot keyslot;
  static auto fields(auto& self, auto visit) { return visit(self.keyslot); }
};
// A patient's: all entries of her index have tokens of this keyslot now, and this hospital takes no older ones any more (R20).
struct RetireTokens {
  Identity patient;
  Identity hospital;
  Bytes32 slot{};  // H(Keyslot)
  Time time;
  Signature signature;  // hers, "retire-tokens", over what stands before it
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.slot, self.time, self.signature); }
};
[[nodiscard]] RetireTokens sign_retirement(const G1& ppub, const SigningKey& patient, const Identity& hospital, const Bytes32& slot,
                                           Time now, Rng& rng);
// Reject::letter_parties, signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& patient, const RetireTokens& retirement);
// A patient's: her entries of the access log after the first so many. Answered by Accesses.
struct AskAccesses {
  std::uint64_t after = 0;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};
// A patient's, whose relay has lost letters: those about her records here are to be written anew. Answered by Done once that is on disk; four times a day.
struct TellAgain {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
// A patient's, to the hospital that backed the request: the words of a dispute that is committed on SUP, whose hash is of them.
struct DisputeWords {
  TransactionHash dispute{};
  Identity patient;  // whose account it is: known from now on to this hospital, which is to answer her
  Party reply_to;
  Text<1, 4096> words;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.patient, self.reply_to, self.words); }
};

// A patient's, after DisputeWords: which records the disputed request was for, as she calls them, so that whoever answers knows.
struct DisputedRecords {
  struct Record {
    Identity hospital;
    RecordPlace place;
    Text<0, 256> title;
    static auto fields(auto& self, auto visit) { return visit(self.hospital, self.place, self.title); }
  };
  TransactionHash dispute{};
  List<Record, most_records_at_once> records;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.records); }
};

// The hospital's own: its operator.
struct AskRecordStatus {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
// A copy of its tables and keys as they are now, for a backup. Answered by Checkpoint.
struct MakeCheckpoint {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
// Has the node state a finished backup on SUP (core/sup/progress.h). Answered by Done once that is committed.
struct StateBackup {
  Bytes32 manifest{};  // its SHA-256
  static auto fields(auto& self, auto visit) { return visit(self.manifest); }
};
struct EraseRecord {
  TransactionHash htxm{};
  Text<1, 256> reason;
  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.reason); }
};
struct AskLog {
  std::uint64_t after = 0;
  Tail<LogChain> chain{};
  static auto fields(auto& self, auto visit) { return visit(self.after, self.chain); }
};
struct AskDisputes {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
struct AnswerDispute {
  TransactionHash dispute{};
  Text<1, 4096> words;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.words); }
};

// A patient who stands at the desk without her keys, or with an old copy of them: her next first visit is taken (R7 holds again from then
// on), and all her records here are hers anew, under new places. `before`: who she was, if she is enrolled under another name now.
// A patient who still has her keys may order it herself, as `before`, for another name: so she replaces keys that were stolen.
struct Readmit {
  Identity patient;
  Identity before;
  Text<1, 256> reason;
  Tail<Signature> signature{};  // of a patient's own order: by the keys of `before`, "replace-keys", over (hospital, patient, before)
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.before, self.reason, self.signature); }
};
[[nodiscard]] Signature sign_replacement(const G1& ppub, const SigningKey& before, const Identity& hospital, const Identity& patient,
                                         Rng& rng);
// Checks the signature of a patient's own order. Errors: Reject::caller_other if it has none, signature_….
[[nodiscard]] Checked<void> verify_replacement(const G1& ppub, const VerificationKey& before, const Identity& hospital,
                                               const Readmit& order);
// Is the reason of an order that a patient gives herself.
constexpr std::string_view own_order = "She asked for it herself, by her keys. / 患者本人凭密钥申请。";
// The doctor chooses a PIN anew.
struct ResetPinKey {
  Identity doctor;
  static auto fields(auto& self, auto visit) { return visit(self.doctor); }
};
// All records here, by patient and place, after this one. Answered by RecordList.
struct AskRecordList {
  std::optional<std::pair<Identity, RecordPlace>> after;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

// To a holder of the master secrets: a message of an enrolment (§12), or of the vault by matching (§13). Both are long
// and costly to decode, so a worker does that. Answered by HolderAnswer.
struct AskIssuer {
  Blob<1, 1U << 16U> message;
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};
struct AskVaultHolder {
  Blob<1, 1U << 20U> message;
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};
struct HolderAnswer {
  Blob<0, 1U << 20U> message;
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};

// The hospital's own: a ConsoleQuestion (hospital/console_service.h). Answered by ConsoleAnswer once what it changed is on disk.
struct AskConsole {
  Blob<1, 32'768> question;  // before protocol 4, at most 4,096 bytes
  static auto fields(auto& self, auto visit) { return visit(self.question); }
};
struct ConsoleAnswer {
  std::optional<Blob<0, 5'000'000>> message;  // none: the node is still indexing; ask again
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};

// The hospital's own: a NumberQuestion (number_request.h). Answered by ConsoleAnswer once what it changed is on disk.
struct AskNumbers {
  static constexpr std::size_t most_bytes = 1U << 20U;

  Blob<1, most_bytes> question;
  static auto fields(auto& self, auto visit) { return visit(self.question); }
};

// A FrontDeskRequest (front_desk.h), which says who may send it. Answered by a HolderAnswer with the encoded answer.
struct AskFrontDesk {
  Blob<1, 66'000> message;  // before protocol 4, at most 8,192 bytes
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};

// The hospital's own: an IntakePart (intake_request.h). Answered by a ConsoleAnswer with the encoded answer.
struct AskIntake {
  Blob<1, 1'100'000> part;
  static auto fields(auto& self, auto visit) { return visit(self.part); }
};

// Binds the caller's name to one TLS key (docs/protocol.md R28). Answered by Done once that is on disk.
struct BindKey {
  Blob<1, 4096> certificate;  // a member's own (core/door/x509.h), for the key of this connection
  static auto fields(auto& self, auto visit) { return visit(self.certificate); }
};

// Protocol 4 (docs/protocol.md §17). A reader's CatalogueRequest (catalogue_request.h). Answered by CatalogueReply.
struct AskCatalogue {
  SealedTo request;
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};
struct CatalogueReply {
  SealedTo answer;
  static auto fields(auto& self, auto visit) { return visit(self.answer); }
};
// An AuthorRequest (author_request.h). Answered as AskRecords is.
struct AskAuthored {
  SealedTo request;
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};
// A ConsentQuestion (grant_messages.h), which says who may send it. Answered by EncodedAnswer once what it changed is on disk.
struct AskConsent {
  Blob<1, 1'100'000> question;
  static auto fields(auto& self, auto visit) { return visit(self.question); }
};
// A NewKeysQuestion (new_keys_request.h), which says who may send it. Answered by EncodedAnswer.
struct AskNewKeys {
  Blob<1, 32'768> question;
  static auto fields(auto& self, auto visit) { return visit(self.question); }
};
struct EncodedAnswer {
  static constexpr std::size_t most_bytes = 4U << 20U;

  Blob<0, most_bytes> message;
  static auto fields(auto& self, auto visit) { return visit(self.message); }
};

// The hospital's own: an OrderRequest (order_request.h). Answered by ConsoleAnswer once what it changed is on disk.
struct AskOrders {
  Blob<1, 1U << 16U> request;
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};

// Any member's: an EndpointsQuestion (endpoints.h). Answered by EncodedAnswer.
struct AskEndpoints {
  Blob<1, EncodedAnswer::most_bytes> question;
  static auto fields(auto& self, auto visit) { return visit(self.question); }
};

// From a sender of messages. Answered by an EncodedAnswer with the hospital's LostPeriods (lost_period.h).
struct AskLostPeriods {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// A LinkQuestion (health_link.h), which says who may send it. Answered by Done or EncodedAnswer.
struct AskLinks {
  Blob<1, 400U << 10U> question;
  static auto fields(auto& self, auto visit) { return visit(self.question); }
};

struct RecordRequestKinds {
  using Variant =
      std::variant<Deposit, Collect, Discard, Meet, ConfirmMeeting, Upload, Deliver, AskRecords, AskOwn, AskPart, BeginBacking,
                   CompleteBacking, RevokeGrant, StoreKeyslot, AskAccesses, DisputeWords, AskRecordStatus, EraseRecord, AskLog, AskDisputes,
                   AnswerDispute, MakeCheckpoint, TellAgain, SetPinKey, RetireTokens, DisputedRecords, Readmit, ResetPinKey, AskRecordList,
                   NamePatient, AskPatientNames, AskNetwork, TakeOver, AskToHandOver, HandOver, AskIssuer, AskVaultHolder, AskStatuses,
                   AskEmergencyList, SetExclusion, AskHistory, AskLetters, NameSystems, AskRegister, BindKey, AskEnded, OfferLicence,
                   AskRenewals, SignAgain, ReserveBackup, CancelCode, UpdateDirectory, AskDirectories, AskConsole, ExchangeRows,
                   ManageChannels, AskNotified, AskFrontDesk, AskSuccessor, ReportError, AskErrorReports, AddDocument, WithdrawDocument,
                   AskNumbers, AskIntake, AskCatalogue, AskAuthored, AskConsent, AskOrders, AskNewKeys, StateBackup, AskEndpoints,
                   AskLostPeriods, AskTransfer, AskLinks>;
};
using RecordRequest = LargeVariant<RecordRequestKinds>;
// Returns a request that every release decodes: earlier ones refuse it, and later ones answer by ProtocolNumber. It works
// through a public gateway, too, where no TLS handshake tells the release.
[[nodiscard]] constexpr AskPart protocol_probe() { return {{}, UINT32_MAX, UINT32_MAX}; }
[[nodiscard]] bool is_protocol_probe(const RecordRequest& request);

struct Done {  // what was asked for is on disk
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
struct MailList {
  List<NumberedEnvelope, Mailbox::most_collected> envelopes;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.envelopes, self.is_all); }
};
struct Uploaded {
  std::uint64_t bytes = 0;  // that are here
  static auto fields(auto& self, auto visit) { return visit(self.bytes); }
};
struct Delivered {
  std::uint32_t batch = 0;
  std::uint32_t records = 0;  // n
  static auto fields(auto& self, auto visit) { return visit(self.batch, self.records); }
};
struct StreamedAnswer {
  ByteArray<16> answer{};
  std::optional<G1> t_a;  // of a doctor's
  List<std::uint64_t, most_records_at_once, 1> sizes;  // of the sealed bodies
  static auto fields(auto& self, auto visit) { return visit(self.answer, self.t_a, self.sizes); }
};
struct Part {
  Blob<0, AskPart::part_bytes> bytes;
  static auto fields(auto& self, auto visit) { return visit(self.bytes); }
};
struct Backing {
  SignatureNonce nonce{};  // the hospital's
  static auto fields(auto& self, auto visit) { return visit(self.nonce); }
};
struct Accesses {
  List<SignedLogEntry, 64> entries;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.entries, self.is_all); }
};
struct RecordStatus {
  std::uint64_t patients = 0;
  std::uint64_t records = 0;
  std::uint64_t bytes = 0;  // of these
  std::uint64_t unpublished = 0;  // records that no final block has yet
  std::uint64_t letters = 0;  // that wait here
  LogHead log;
  Height sup;  // newest committed block here
  Time sup_time;
  Height med;  // newest block of MED here
  Height med_final;  // newest anchored one
  // Of a hospital that was restored from a backup: it waits until then. 0: for nothing.
  Time publishes_again;
  Time votes_again;  // once SUP has a block of this time
  bool is_another_seen = false;  // meanwhile somebody else votes in its name

  static auto fields(auto& self, auto visit) {
    return visit(self.patients, self.records, self.bytes, self.unpublished, self.letters, self.log, self.sup, self.sup_time, self.med,
                 self.med_final, self.publishes_again, self.votes_again, self.is_another_seen);
  }
};
struct Checkpoint {
  Text<0, 1024> problem;  // none: it is where the node was told to put it
  static auto fields(auto& self, auto visit) { return visit(self.problem); }
};
struct LogList {
  List<LogEntry, 256> entries;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.entries, self.is_all); }
};
struct OpenDispute {
  TransactionHash dispute{};
  TransactionHash htxu{};
  Text<1, 4096> words;
  bool is_answered = false;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.htxu, self.words, self.is_answered); }
};
struct DisputeList {
  List<OpenDispute, 1024> disputes;
  // What each is about, in their order.
  struct Context {
    Identity patient;
    Identity doctor;
    Time time;  // of the request
    bool is_opening = false;  // of her index; else a reading
    List<DisputedRecords::Record, most_records_at_once> records;
    static auto fields(auto& self, auto visit) { return visit(self.patient, self.doctor, self.time, self.is_opening, self.records); }
  };
  Tail<List<Context, 1024>> contexts{};
  static auto fields(auto& self, auto visit) { return visit(self.disputes, self.contexts); }
};

struct RecordList {
  struct Record {
    Identity patient;
    RecordPlace place;
    TransactionHash htxm{};
    Identity doctor;
    Time written;
    Text<0, 256> title;
    std::uint64_t size = 0;
    bool is_erased = false;
    static auto fields(auto& self, auto visit) {
      return visit(self.patient, self.place, self.htxm, self.doctor, self.written, self.title, self.size, self.is_erased);
    }
  };
  List<Record, 1024> records;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.records, self.is_all); }
};

struct RecordResponseKinds {
  using Variant = std::variant<Refusal, Done, MailList, Reply, Ack, Uploaded, Delivered, Answer, StreamedAnswer, Part, Backing,
                               sup::Committed, Accesses, RecordStatus, ErasureReceipt, LogList, DisputeList, Checkpoint, RecordList,
                               PatientNames, NetworkFiles, HandedPart, HolderAnswer, ProtocolNumber, SignedStatuses, History, Register,
                               EndedRights, Renewals, Directories, ConsoleAnswer, ReplicaPage, ChannelList, Notified, SuccessorToken,
                               ErrorReports, DocumentProgress, CatalogueReply, EncodedAnswer>;
};
using RecordResponse = LargeVariant<RecordResponseKinds>;

// A request and its response have the same number, the asker's choice.
struct NumberedRequest {
  std::uint64_t number = 0;
  RecordRequest request;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.request); }
};
struct NumberedResponse {
  std::uint64_t number = 0;
  RecordResponse response;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.response); }
};

constexpr std::size_t most_record_request = 2U << 20U;  // bytes of a frame
constexpr std::size_t most_whole_answer = 4U << 20U;  // bytes of an Answer
constexpr std::size_t most_record_response = 5U << 20U;  // of a frame

}  // namespace caduceus::roles

extern template class caduceus::LargeVariant<caduceus::roles::RecordRequestKinds>;
extern template struct caduceus::Codec<caduceus::roles::RecordRequest::Variant>;
extern template class caduceus::LargeVariant<caduceus::roles::RecordResponseKinds>;
extern template struct caduceus::Codec<caduceus::roles::RecordResponse::Variant>;
