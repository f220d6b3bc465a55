// A hospital's records port (core/roles/messages/request_list.h), put together: `caduceus hospital serve` is this with a TLS transport, beside
// both chains' nodes.
#pragma once

#include "host/hospital/audit/disputes.h"
#include "host/hospital/audit/record_admin.h"
#include "host/hospital/consent/catalogues.h"
#include "host/hospital/consent/consents.h"
#include "host/hospital/consent/health_links.h"
#include "host/hospital/consent/protocol_3_answers.h"
#include "host/hospital/consent/record_answers.h"
#include "host/hospital/emergency/excerpt_answers.h"
#include "host/hospital/emergency/excerpt_source.h"
#include "host/hospital/emergency/excerpt_writer.h"
#include "host/hospital/emergency/keyslot_changes.h"
#include "host/hospital/emergency/lookups.h"
#include "host/hospital/emergency/record_backings.h"
#include "host/hospital/emergency/record_vault.h"
#include "host/hospital/lifecycle/orders.h"
#include "host/hospital/lifecycle/readmissions.h"
#include "host/hospital/lifecycle/standings.h"
#include "host/hospital/mail/notifications.h"
#include "host/hospital/members/directory_exchange.h"
#include "host/hospital/members/endpoints.h"
#include "host/hospital/members/enrolment_front.h"
#include "host/hospital/members/level_announcer.h"
#include "host/hospital/members/share_keeper.h"
#include "host/hospital/patients/backup_keeper.h"
#include "host/hospital/patients/front_desk.h"
#include "host/hospital/patients/new_keys.h"
#include "host/hospital/patients/record_visits.h"
#include "host/hospital/patients/successor_tokens.h"
#include "host/hospital/records/blob_scrub.h"
#include "host/hospital/records/choices.h"
#include "host/hospital/records/intake.h"
#include "host/hospital/records/long_value_mover.h"
#include "host/hospital/records/pages.h"
#include "host/hospital/records/patient_submissions.h"
#include "host/hospital/records/record_deliveries.h"
#include "host/hospital/records/record_publisher.h"
#include "host/hospital/records/renewals.h"
#include "host/hospital/request_gate.h"
#include "host/hospital/restore/checkpoints.h"
#include "host/hospital/restore/excerpt_succession.h"
#include "host/hospital/restore/file_mirror.h"
#include "host/hospital/restore/handovers.h"
#include "host/hospital/restore/progress_reporter.h"
#include "host/hospital/state/callers.h"
#include "host/runtime/flow_control.h"
#include "host/runtime/member_peers.h"

namespace caduceus {

class RecordServer final : public TransportEvents {
 public:
  struct Options {
    std::chrono::milliseconds publish_every{30'000};
    std::filesystem::path checkpoint{};  // the folder that holds a copy of the store when the operator asks for one; on the store's disk
    std::vector<std::string> elsewhere{};  // where the other hospitals' records ports listen
    ShareStore* shares = nullptr;  // without it the hospital takes no share of the master secrets
    NotificationSender* notifications = nullptr;  // without it the hospital offers none
    SuccessorTokens::Options successors{};
    ServiceSigners::Enrol enrol_signer{};  // without it the hospital takes no documents from patients
    roles::BackupLimits backups{};
    RecordContext::AccountCheck is_current_account{};  // without it no account is ever removed
    MirroredFolders mirrored{};
    ProgressReporter::OnLoss on_loss{};
    BlobScrub::Options scrub{};
    Journal* journal = nullptr;  // of the store, if the hospital keeps one
    RecordCheckpoints::OnCheckpoint on_checkpoint{};
    std::uint64_t hold_days = roles::usual_hold_days;
    DirectoryExchange::LicenceEnds licence_ends{};  // of the licences that the hospital has issued, also while it was stopped
  };
  // What a monitor reads, at a cost that does not grow with the tables.
  struct Figures {
    roles::RecordStatus status;
    AnswerCounts answers;
    std::uint64_t callers = 0, backup_bytes = 0, backup_limit = 0;
    bool is_current = false;  // requests are not refused with Reject::sup_behind
    bool has_room = true;  // nor with Reject::disk_full
    bool lacks_share = false;
    roles::RetirementAlarms retirement_alarms{};
    std::vector<roles::Feed> feeds{};
    const SenderHealth* notifications = nullptr;
    Journal::Status journal = Journal::Status::off;
  };

  // The transport's configured peers are the other hospitals, in this order. The store has RecordContext::columns. All outlive it. Failure: as
  // RecordContext::open().
  [[nodiscard]] static Result<std::unique_ptr<RecordServer>> open(Runtime& runtime, const sup::Genesis& genesis, HospitalKeys keys,
                                                                  std::vector<Identity> hospitals, store::Store& store,
                                                                  store::BlobStore& blobs, ChainAccess& chains, const Options& options);

  // Stops the runtime.
  ~RecordServer() override;
  RecordServer(const RecordServer&) = delete;
  RecordServer& operator=(const RecordServer&) = delete;

  [[nodiscard]] static TransportLimits limits();
  // Says whom the transport admits: whoever is enrolled, and for sealed backups and enrolment some who show no certificate.
  [[nodiscard]] bool admits(const Caller& caller) const;
  void start(Transport& transport);
  // Registers the key of the certificate that the node shows (docs/protocol.md R28). REQUIRES: start() was called.
  void register_key_of(ByteView certificate) { keys_.register_own(caller_key(certificate, certificate).tls); }
  // Adds hospitals that are new to its peers. REQUIRES: start() was called.
  void meet(const Members& members);
  [[nodiscard]] Figures figures();
  [[nodiscard]] const DamageReport& damage() const { return scrub_.report(); }
  [[nodiscard]] RecordEndpoints& endpoints() { return endpoints_; }

  void on_up(PeerId peer, const Caller& who) override;
  void on_frame(PeerId from, Bytes frame) override;
  void on_down(PeerId peer) override;
  void on_trouble(const std::string& what) override;

 private:
  RecordServer(std::unique_ptr<RecordContext> context, std::vector<Identity> hospitals, const Options& options);

  struct Decoded;
  template <class Request>
  struct DecodedAs;
  using Connected = std::shared_ptr<ConnectedCaller>;

  // Decodes a request, unless no caller of this kind may send it. Any thread may call it.
  [[nodiscard]] Checked<std::shared_ptr<Decoded>> decode_for(const Identity& caller, const roles::RecordRequest& request) const;
  void ask(PeerId from, const Connected& caller, Bytes frame);
  void admit(RecordCall call, const Checked<std::shared_ptr<Decoded>>& decoded);
  // Hands a request to the one service that has an on() for it, or else to its plain handler.
  template <class Request>
  [[nodiscard]] Checked<void> dispatch(const RecordCall& call, Request request);
  [[nodiscard]] auto services();
  [[nodiscard]] Checked<void> take_part(RecordCall call, const roles::IntakePart& part);
  void hear(PeerId from, const Bytes& frame);
  void ban(PeerId peer, const std::string& why);

  std::vector<Identity> hospitals_;
  std::map<PeerId, Connected> callers_;
  Transport* transport_ = nullptr;
  std::unique_ptr<RecordContext> context_;
  FairQueue questions_;
  RecordCallers keys_{*context_};
  RecordEndings endings_{*context_};
  RecordLetters letters_{*context_, hospitals_};
  RecordNotifications notifications_;
  LevelAnnouncer level_{*context_};
  DirectoryExchange directories_;
  EnrolmentFront front_{*context_, hospitals_};
  RecordRenewals renewals_{*context_};
  RecordEndpoints endpoints_{*context_, hospitals_, [this](const std::string& address) { backups_.name_also(address); }};
  ShareKeeper shares_;
  RecordStreams streams_{*context_};
  RecordAnalyses analyses_{*context_};
  ExcerptCopies excerpt_copies_{*context_};
  ExcerptSource excerpt_source_{*context_, excerpt_copies_};
  ExcerptWriter excerpt_writer_;
  RecordDeliveries deliveries_;
  ExcerptSuccession excerpt_succession_{*context_, endings_, deliveries_, excerpt_copies_, excerpt_source_};
  RecordHistory history_{*context_,
                         endings_,
                         {std::bind_front(&ExcerptWriter::when_current, &excerpt_writer_),
                          std::bind_front(&ExcerptSuccession::when_current, &excerpt_succession_)}};
  RecordPages pages_{*context_, analyses_};
  RecordErasures erasures_{*context_, analyses_, endings_, letters_, streams_};
  ServiceSigners signers_;
  PatientSubmissions submissions_{*context_, deliveries_, signers_, letters_, erasures_};
  RecordIntake intake_{*context_, deliveries_, signers_, letters_};
  RecordPublisher publisher_;
  LongValueMover mover_{*context_};
  BlobScrub scrub_;
  RecordVisits visits_{*context_, endings_};
  RecordFrontDesk front_desk_{*context_, endings_, visits_};
  RecordNewKeys new_keys_{*context_, endings_};
  SuccessorTokens successors_;
  BackupKeeper backups_;
  RecordAdmin admin_{*context_, letters_};
  RecordDisputes disputes_{*context_, letters_};
  RecordAnswers answers_{*context_, streams_, letters_};
  Protocol3Answers earlier_readers_{*context_};
  RecordCatalogues catalogues_{*context_, analyses_, endings_, letters_};
  RecordConsents consents_{*context_, analyses_, endings_};
  RecordLinks links_{*context_, endings_};
  RecordBackings backings_{*context_};
  RecordSlots slots_{*context_, endings_};
  RecordComparisons comparisons_{*context_, slots_, letters_};
  RecordCalls calls_{*context_};
  RecordLookups lookups_{*context_, letters_};
  ExcerptAnswers excerpt_answers_{*context_, excerpt_copies_, excerpt_source_, letters_};
  RecordReadmissions readmissions_{*context_, endings_, visits_};
  RecordStandings standings_{*context_, endings_};
  RecordOrders orders_{*context_, endings_, visits_, letters_};
  ProgressReporter progress_;
  FileMirror files_;
  RecordCheckpoints checkpoints_;
  RecordHandovers handovers_{*context_, deliveries_, letters_};
  RequestGate gate_{*context_, keys_, endings_, progress_, directories_};
};

}  // namespace caduceus
