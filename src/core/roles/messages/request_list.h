// Lists every request that a hospital serves to callers with a certificate, with who may send it and what it always has to wait for.
// host/hospital/request_gate.h enforces each row. A handler adds the conditions that depend on a request's content, and can only narrow its
// row. docs/reference/requests.md is generated from this file, and docs/reference/architecture.md shows how to add a request.
#pragma once

#include "core/roles/messages/audit.h"
#include "core/roles/messages/consent.h"
#include "core/roles/messages/emergency.h"
#include "core/roles/messages/lifecycle.h"
#include "core/roles/messages/mail.h"
#include "core/roles/messages/members.h"
#include "core/roles/messages/patients.h"
#include "core/roles/messages/records.h"
#include "core/roles/messages/restore.h"
#include "core/roles/messages/state.h"

// X(request, its answer, who may send it, what it waits for, seconds for which a client waits, envelope, number in that envelope)
// clang-format off
#define CADUCEUS_REQUESTS(X) \
  /* state */ \
  X(BindKey,              Done,                           any_patient | any_doctor | unproven_key, nothing,               15, none, 44) \
  X(AskRecordStatus,      RecordStatus,                   administrator,                 nothing,               15, none, 16) \
  /* mail */ \
  X(Deposit,              Done,                           anybody,                       disk_space,            15, none, 0) \
  X(Collect,              MailList,                       any_patient | any_doctor,      nothing,               15, none, 1) \
  X(Discard,              Done,                           any_patient | any_doctor,      nothing,               15, none, 2) \
  X(AskLetters,           MailList,                       any_patient,                   nothing,               15, none, 41) \
  X(AskLostPeriods,       LostPeriods,                    any_patient | any_doctor,      nothing,               15, none, 72) \
  X(ManageChannels,       ChannelList,                    any_patient,                   nothing,               15, none, 55) \
  X(AskNotified,          Notified,                       any_doctor,                    nothing,               15, none, 56) \
  X(ExchangeRows,         ReplicaPage,                    any_patient,                   nothing,               15, none, 54) \
  /* members */ \
  X(AskNetwork,           NetworkFiles,                   anybody | former_representative | lapsed_doctor, due_orders,            15, none, 31) \
  X(KeepToken,            Time,                           administrator,                 nothing,               15, issuer, 0) \
  X(AskNonces,            threshold::NonceCommitment,     seated_hospital,               nothing,               15, issuer, 1) \
  X(AskKeyPart,           threshold::KeyPart,             any_hospital,                  nothing,               15, issuer, 2) \
  X(AdmitHospital,        sup::Committed,                 administrator,                 nothing,               15, issuer, 3) \
  X(SettingVote,          sup::Committed,                 administrator,                 nothing,               15, issuer, 4) \
  X(SuccessionVote,       sup::Committed,                 administrator,                 nothing,               15, issuer, 5) \
  X(UpdateDirectory,      Done,                           administrator,                 nothing,               15, none, 51) \
  X(AskDirectories,       Directories,                    any_hospital | any_user | lapsed_doctor, nothing,               15, none, 52) \
  X(AskNames,             DirectoryExcerpts,              administrator | any_user,      nothing,               15, front_desk, 5) \
  X(SetPrivacyNotice,     Done,                           administrator,                 nothing,               15, front_desk, 6) \
  X(AskPrivacyNotice,     PrivacyNotice,                  administrator | any_user,      nothing,               15, front_desk, 7) \
  X(EndpointsQuestion,    EndpointList,                   any_hospital | any_user | lapsed_doctor, nothing,               15, endpoints, 0) \
  /* records */ \
  X(Upload,               Uploaded,                       any_hospital | any_doctor | linked_patient, disk_space | journal,  15, none, 5) \
  X(Deliver,              Delivered,                      any_doctor | shows_licence,    journal,               60, none, 6) \
  X(OfferLicence,         Done,                           administrator,                 nothing,               15, none, 46) \
  X(AskRenewals,          Renewals,                       any_doctor | lapsed_doctor,    nothing,               15, none, 47) \
  X(SignAgain,            Done,                           any_doctor,                    nothing,               15, none, 48) \
  X(EraseRecord,          ErasureReceipt,                 administrator,                 restore,               15, none, 17) \
  X(SearchRecords,        ConsolePage<FoundRecord>,       administrator,                 search_index,          15, console, 8) \
  X(AskOwn,               StreamedAnswer,                 linked_patient,                nothing,               15, none, 8) \
  X(AskPart,              Part,                           any_patient | any_doctor | shows_licence, nothing,               15, none, 9) \
  X(SetExclusion,         Done,                           linked_patient,                nothing,               15, none, 39) \
  X(AskHistory,           History,                        linked_patient,                nothing,               15, none, 40) \
  X(AskOwnOrder,          OwnOrder,                       linked_patient,                nothing,               15, consent, 7) \
  X(AskOwnPage,           RawBytes,                       linked_patient,                nothing,               15, consent, 8) \
  X(AskErased,            ErasedRecords,                  linked_patient,                nothing,               15, consent, 30) \
  X(AskReading,           SealedReading,                  linked_patient,                nothing,               15, consent, 6) \
  X(AskHolds,             ListedHolds,                    own_doctor,                    nothing,               15, consent, 11) \
  X(AskLinked,            bool,                           own_doctor,                    nothing,               15, consent, 44) \
  X(ReleaseHold,          HoldMark,                       own_doctor,                    nothing,               15, consent, 12) \
  X(ListWaiting,          ConsolePage<WaitingRecord>,     administrator,                 nothing,               15, console, 20) \
  X(AddDocument,          DocumentProgress,               linked_patient,                journal,               15, none, 61) \
  X(WithdrawDocument,     ErasureReceipt,                 linked_patient,                nothing,               15, none, 62) \
  X(ReportError,          Done,                           linked_patient,                nothing,               15, none, 59) \
  X(AskErrorReports,      ErrorReports,                   linked_patient,                nothing,               15, none, 60) \
  X(ListErrorReports,     ConsolePage<ListedErrorReport>, administrator,                 audit_index,           15, console, 11) \
  X(AnswerErrorReport,    std::optional<ErrorAnswer>,     administrator,                 audit_index,           15, console, 12) \
  X(IntakePart,           Done,                           administrator,                 nothing,               60, intake_part, 0) \
  X(FindIntakeRows,       FoundIntakeRows,                administrator,                 nothing,               60, intake, 0) \
  X(ReadIntakeRecord,     RawBytes,                       administrator,                 nothing,               60, intake, 1) \
  X(WriteIntake,          Done,                           administrator,                 disk_space | journal,  60, intake, 2) \
  X(WriteFeed,            Done,                           administrator,                 disk_space | journal,  60, intake, 4) \
  X(ReadSystemRecord,     RawBytes,                       administrator,                 nothing,               60, intake, 6) \
  X(ListFeeds,            Feeds,                          administrator,                 nothing,               60, feeds, 0) \
  X(ListFeedEvents,       FeedEvents,                     administrator,                 nothing,               60, feeds, 1) \
  X(WatchFeed,            Feed,                           administrator,                 nothing,               60, feeds, 2) \
  X(ListSystemRecords,    SystemRecords,                  administrator,                 nothing,               60, feeds, 4) \
  X(AskRestrictedFate,    RestrictedFate,                 administrator,                 nothing,               60, feeds, 5) \
  /* patients */ \
  X(Meet,                 Reply,                          any_patient,                   due_orders | named_outage, 15, none, 3) \
  X(ConfirmMeeting,       Ack,                            any_patient,                   named_outage,          15, none, 4) \
  X(NamePatient,          Done,                           administrator,                 nothing,               15, none, 29) \
  X(NameSystems,          Done,                           administrator,                 nothing,               15, none, 42) \
  X(AskRegister,          Register,                       administrator | own_doctor,    nothing,               15, none, 43) \
  X(SearchPatients,       ConsolePage<FoundPatient>,      administrator,                 search_index,          15, console, 9) \
  X(DescribePatients,     ConsolePage<FoundPatient>,      administrator,                 search_index,          15, console, 10) \
  X(ListUnconfirmed,      ConsolePage<FoundPatient>,      administrator,                 search_index,          15, console, 19) \
  X(PendingInvitation,    Done,                           administrator,                 nothing,               15, console, 4) \
  X(ListInvitations,      ConsolePage<PendingInvitation>, administrator,                 nothing,               15, console, 5) \
  X(ListNamesakes,        ConsolePage<NamePatient>,       administrator,                 birth_index | search_index, 15, console, 6) \
  X(KeepDeskCode,         Done,                           administrator,                 nothing,               15, front_desk, 0) \
  X(UseDeskCode,          Done,                           any_patient | former_representative | replaced_keys, nothing, 15, front_desk, 1) \
  X(SetRepresentative,    Representation,                 administrator,                 nothing,               15, front_desk, 2) \
  X(AskOwnEntry,          OwnEntry,                       any_patient | former_representative, due_orders,            15, front_desk, 3) \
  X(AskGiver,             std::optional<Representative>,  any_doctor,                    nothing,               15, front_desk, 4) \
  X(MatchPeople,          NumberMatches,                  administrator,                 named_outage_to_write, 15, numbers, 0) \
  X(MergeNumbers,         NumberMatch,                    administrator,                 named_outage_to_write, 15, numbers, 1) \
  X(ChangeNumber,         NumberMatch,                    administrator,                 named_outage_to_write, 15, consent, 23) \
  X(ListJoined,           JoinedPage,                     administrator,                 named_outage_to_write, 15, numbers, 2) \
  X(FindNumbers,          JoinedPatients,                 administrator,                 named_outage_to_write, 15, numbers, 3) \
  X(BindNumber,           NumberChange,                   administrator,                 named_outage_to_write, 15, numbers, 4) \
  X(ReserveNumbers,       NumberChange,                   administrator,                 named_outage_to_write, 15, numbers, 5) \
  X(UnbindNumber,         NumberChange,                   administrator,                 named_outage_to_write, 15, numbers, 6) \
  X(ListRefusedMerges,    RefusedMerges,                  administrator,                 named_outage_to_write, 15, numbers, 7) \
  X(DismissMerge,         bool,                           administrator,                 named_outage_to_write, 15, numbers, 8) \
  X(ForgetAllNumbers,     bool,                           administrator,                 named_outage_to_write, 15, numbers, 9) \
  X(CheckUnmatched,       UnmatchedPeople,                administrator,                 nothing,               60, feeds, 3) \
  X(ListMissingCare,      ConsolePage<PatientWithMissingCare>, administrator,            nothing,               15, consent, 19) \
  X(SettleMissingCare,    Done,                           administrator,                 nothing,               15, consent, 20) \
  X(AskSuccessor,         SuccessorToken,                 linked_patient,                nothing,               15, none, 58) \
  X(AskRetirements,       RetirementNotices,              seated_hospital,               nothing,               15, new_keys, 0) \
  X(AskRetirementAlarms,  RetirementAlarms,               administrator,                 nothing,               15, new_keys, 3) \
  X(AskPersonNames,       PersonNames,                    own_doctor,                    nothing,               15, new_keys, 2) \
  X(ReserveBackup,        Done,                           any_patient,                   nothing,               15, none, 49) \
  X(CancelCode,           Done,                           any_patient | former_representative | retiring_keys, nothing, 15, none, 50) \
  /* audit */ \
  X(AskAccesses,          Accesses,                       linked_patient | retiring_keys, nothing, 15, none, 14) \
  X(AskOpenings,          Accesses,                       any_patient | retiring_keys, nothing, 15, vault, 2) \
  X(AskAuthorReads,       AuthorReads,                    linked_patient,                nothing,               15, consent, 1) \
  X(AskEarlierLog,        EarlierLog,                     any_patient,                   nothing,               15, new_keys, 1) \
  X(AskOpaqueLog,         OpaqueLog,                      linked_patient,                nothing,               15, consent, 13) \
  X(AskLog,               LogList,                        administrator,                 nothing,               15, none, 18) \
  X(AskRevision,          std::uint64_t,                  administrator,                 audit_index,           15, console, 7) \
  X(HashLog,              ConsolePage<Bytes32>,           administrator,                 nothing,               15, console, 13) \
  X(AskWhose,             ConsolePage<Identity>,          administrator,                 audit_index,           15, console, 18) \
  X(SearchLog,            ConsolePage<AuditEntry>,        administrator,                 nothing,               15, console, 0) \
  X(ListAuditedDoctors,   ConsolePage<Identity>,          administrator,                 audit_index,           15, console, 1) \
  X(SetCaseNumber,        CaseNumber,                     own_doctor,                    nothing,               15, consent, 10) \
  X(ListEmergencies,      ConsolePage<EmergencyEpisode>,  administrator,                 audit_index,           15, console, 2) \
  X(AskCaseNumbers,       ConsolePage<NumberedCase>,      administrator,                 audit_index,           15, console, 17) \
  X(ReviewEmergency,      ReviewOutcome,                  administrator,                 audit_index,           15, console, 3) \
  X(StaffEvent,           Done,                           administrator,                 nothing,               15, console, 14) \
  X(AwaitOutcome,         Done,                           administrator,                 nothing,               15, consent, 28) \
  X(ReadStaffLog,         StaffLogList,                   administrator,                 nothing,               15, console, 15) \
  X(SearchStaffLog,       ConsolePage<StaffEntry>,        administrator,                 nothing,               15, console, 16) \
  X(AskStaffActivity,     StaffActivities,                linked_patient,                due_orders,            15, consent, 9) \
  X(DisputeWords,         Done,                           any_patient,                   nothing,               15, none, 15) \
  X(DisputedRecords,      Done,                           any_patient,                   nothing,               15, none, 25) \
  X(AskPatientDisputes,   PatientDisputes,                administrator | any_patient,   nothing,               15, consent, 27) \
  X(AskDisputes,          DisputeList,                    administrator,                 nothing,               15, none, 19) \
  X(AnswerDispute,        Done,                           administrator,                 nothing,               60, none, 20) \
  /* consent */ \
  X(AskRecords,           WholeOrStreamed,                any_doctor | shows_licence,    nothing,               15, none, 7) \
  X(AskCatalogue,         CatalogueReply,                 any_doctor | shows_licence,    nothing,               60, none, 65) \
  X(AskAuthored,          WholeOrStreamed,                any_doctor | shows_licence,    named_outage,          15, none, 66) \
  X(RevokeGrant,          Done,                           linked_patient | former_representative, nothing,               15, none, 12) \
  X(AskHeldBack,          HeldBack,                       linked_patient,                nothing,               15, consent, 0) \
  X(SetHiddenNames,       Done,                           linked_patient,                disk_space,            15, consent, 24) \
  X(KeepTeamGrant,        PolicyHashes,                   linked_patient,                nothing,               15, consent, 2) \
  X(AskTeamGrants,        TeamGrants,                     any_doctor | shows_licence,    nothing,               15, consent, 3) \
  X(AskTeamPatients,      TeamPatients,                   any_doctor | shows_licence,    nothing,               15, consent, 4) \
  X(SearchByNumber,       NumberSearchResult,             own_doctor,                    nothing,               15, consent, 34) \
  X(AskTeamHolders,       TeamHolders,                    own_doctor,                    nothing,               15, consent, 35) \
  X(SetStopKey,           Done,                           linked_patient,                nothing,               15, consent, 25) \
  X(AskMarks,             ReadMarks,                      any_doctor | shows_licence,    nothing,               15, consent, 5) \
  X(AskStatuses,          SignedStatuses,                 any_doctor,                    nothing,               15, none, 37) \
  X(AskEnded,             EndedRights,                    any_doctor,                    nothing,               15, none, 45) \
  X(PutLink,              Done,                           linked_patient,                disk_space,            15, links, 0) \
  X(ListLinks,            LinkStatuses,                   any_patient,                   nothing,               15, links, 1) \
  X(OpenLink,             LinkVerdict,                    administrator,                 restore | named_outage, 15, links, 2) \
  X(FetchLink,            LinkFile,                       administrator,                 restore,               15, links, 3) \
  /* emergency */ \
  X(BeginBacking,         Backing,                        own_doctor | shows_licence,    nothing,               15, none, 10) \
  X(CompleteBacking,      sup::Committed,                 any_doctor | shows_licence,    nothing,               60, none, 11) \
  X(SetPinKey,            Done,                           own_doctor,                    nothing,               15, none, 23) \
  X(ResetPinKey,          Done,                           administrator,                 nothing,               15, none, 27) \
  X(StoreKeyslot,         Done,                           linked_patient,                nothing,               15, none, 13) \
  X(RetireTokens,         Done,                           linked_patient,                nothing,               15, none, 24) \
  X(KeepSlot,             Done,                           any_patient | retiring_keys, nothing, 15, vault, 0) \
  X(AskSlot,              RawBytes,                       any_doctor | any_patient | retiring_keys | shows_licence, nothing, 15, vault, 1) \
  X(BringSlot,            Done,                           any_doctor | shows_licence,    nothing,               15, vault, 3) \
  X(BeginComparison,      threshold::Blinding,            any_doctor | shows_licence,    nothing,               15, vault, 4) \
  X(FinishComparison,     DoneOrOpeningPart,              any_doctor | shows_licence,    nothing,               15, vault, 5) \
  X(SetChoices,           Done,                           any_patient | former_representative | retiring_keys, nothing, 15, vault, 6) \
  X(SetBars,              Bars,                           any_patient | retiring_keys,   nothing,               15, consent, 18) \
  X(KeepCardDetails,      CardChoices,                    linked_patient,                nothing,               15, consent, 29) \
  X(LookUp,               Candidates,                     any_doctor | shows_licence,    nothing,               15, vault, 7) \
  X(AskExcerptChanges,    ExcerptChanges,                 any_hospital,                  nothing,               15, consent, 14) \
  X(AskExcerpt,           ExcerptReply,                   any_doctor | shows_licence,    nothing,               15, consent, 15) \
  X(AskExcerptReads,      ExcerptReads,                   any_patient | retiring_keys,   nothing,               15, consent, 16) \
  X(AskExcerptStatus,     ExcerptStatus,                  administrator,                 nothing,               15, consent, 21) \
  X(KeepCalls,            Done,                           any_patient | retiring_keys, nothing, 15, vault, 8) \
  /* lifecycle */ \
  X(Readmit,              Done,                           administrator | any_patient | replaced_keys, restore, 60, none, 26) \
  X(Leave,                PatientStanding,                any_patient,                   nothing,               15, front_desk, 8) \
  X(AskStandings,         PatientStandings,               administrator | any_patient,   nothing,               15, front_desk, 9) \
  X(PlaceOrder,           OrderOutcome,                   administrator,                 restore,               15, orders, 0) \
  X(ApproveOrder,         OrderOutcome,                   administrator,                 restore,               15, orders, 1) \
  X(CancelOrder,          OrderOutcome,                   administrator,                 restore,               15, orders, 2) \
  X(CancelInvitation,     Identity,                       administrator,                 restore,               15, orders, 3) \
  X(ListOrders,           OrderPage,                      administrator,                 restore,               15, orders, 4) \
  X(BeginPaperAttempt,    OrderOutcome,                   administrator,                 restore,               15, orders, 5) \
  X(FinishPaperOrder,     OrderOutcome,                   administrator,                 restore,               15, orders, 6) \
  X(ListPaperPatients,    PaperPage,                      administrator,                 restore,               15, orders, 7) \
  X(ListCancelledErasures, ConsolePage<CancelledErasure>, administrator,                 nothing,               15, consent, 26) \
  /* restore */ \
  X(MakeCheckpoint,       Checkpoint,                     administrator,                 nothing,               60, none, 21) \
  X(StateBackup,          Done,                           administrator,                 nothing,               15, none, 70) \
  X(TakeOver,             Done,                           administrator,                 nothing,               15, none, 32) \
  X(AskToHandOver,        HandedPart,                     administrator,                 restore,               15, none, 33) \
  X(HandOver,             Done,                           any_hospital,                  journal,               60, none, 34) \
  X(AskPatientToHandOver, PatientToHandOver,              administrator,                 nothing,               15, transfer, 0) \
  X(HandOverPatient,      bool,                           any_hospital,                  nothing,               15, transfer, 1) \
  X(HandOverAbsentRecord, bool,                           any_hospital,                  nothing,               15, transfer, 2) \
  X(HandOverLostPeriod,   bool,                           any_hospital,                  nothing,               15, transfer, 3) \
  X(AskExcerptsToHandOver, ConsolePage<ExcerptToHandOver>, administrator,                 restore,               15, consent, 22) \
  X(HandOverExcerpt,      Done,                           any_hospital,                  nothing,               15, consent, 17) \
  X(ListRetirements,      ConsolePage<NoticedRetirement>, any_hospital,                  restore,               15, new_keys, 4) \
  X(WithdrawRetirements,  WithdrawRetirements::Names,     administrator,                 restore,               15, new_keys, 5)
// clang-format on

namespace caduceus::roles {

// Who may send a request. Anybody else is refused with caller_other.
namespace sender {
constexpr unsigned administrator = 1U << 0U;  // The hospital itself, with its node's own key: its console, staff portal and public gateway.
constexpr unsigned other_hospital = 1U << 1U;  // Any other hospital.
constexpr unsigned seated_hospital = 1U << 2U;  // A hospital that votes on SUP, including this one.
constexpr unsigned any_doctor = 1U << 3U;  // A doctor of any hospital, who is licensed and not dismissed.
constexpr unsigned own_doctor = 1U << 4U;  // Such a doctor whom this hospital employs.
constexpr unsigned any_patient = 1U << 5U;  // A patient, whether or not linked to this hospital.
constexpr unsigned linked_patient = 1U << 6U;  // A patient who is linked to this hospital.
constexpr unsigned miner = 1U << 7U;  // A miner of MED.
// A patient's keys can lose their rights. They are then served only if the row also names their state.
constexpr unsigned former_representative = 1U << 8U;  // Keys of somebody who no longer acts for the patient, such as an adult's parent.
constexpr unsigned replaced_keys = 1U << 9U;  // Keys that were replaced or retired.
constexpr unsigned retiring_keys = 1U << 10U;  // Keys that were retired by their own order, which has yet to be given at this hospital.
constexpr unsigned unproven_key = 1U << 11U;  // The request proves the caller's key itself, so the gate checks only the kind of caller.
// The employer's directory and SUP give a doctor's standing. These two relax that.
constexpr unsigned lapsed_doctor = 1U << 12U;  // Also a doctor who is dismissed, or whose licence has expired. A renewal needs the request.
constexpr unsigned shows_licence = 1U << 13U;  // A licence in the request, or in one that it continues, counts in place of the directory.

constexpr unsigned any_hospital = administrator | other_hospital;  // This hospital or any other.
constexpr unsigned any_user = any_doctor | any_patient | former_representative;  // Any doctor, patient or former representative.
constexpr unsigned anybody = any_hospital | any_doctor | any_patient | miner;  // Any hospital, doctor, patient or miner.
}  // namespace sender

// What a request waits for. If that does not come, it is refused with sup_behind or hospital_busy, and may be sent again.
namespace wait_for {
constexpr unsigned nothing = 0;
constexpr unsigned restore = 1U << 0U;  // A restored node has repeated all revocations. Doctors and patients always wait for that.
constexpr unsigned disk_space = 1U << 1U;  // At least 1 GiB of the disk is free.
constexpr unsigned journal = 1U << 2U;  // The continuous backup has the change, if the hospital keeps one.
constexpr unsigned named_outage = 1U << 3U;  // The continuous backup has the change, or SUP says that it is down.
constexpr unsigned named_outage_to_write = 1U << 4U;  // As the one above, but only if the request changes something.
constexpr unsigned due_orders = 1U << 5U;  // The front desk's orders about the caller are brought up to date.
constexpr unsigned search_index = 1U << 6U;  // The index of records and patients is complete.
constexpr unsigned birth_index = 1U << 7U;  // The index of patients by birth date is complete.
constexpr unsigned audit_index = 1U << 8U;  // The index of the audit log has caught up with the log and with SUP.
}  // namespace wait_for

// Released programs wrap many requests in an outer request of opaque bytes. Only envelopes.h knows how.
enum class RequestEnvelope : Byte {
  none,
  issuer,
  vault,
  console,
  front_desk,
  numbers,
  intake_part,
  intake,
  feeds,
  consent,
  orders,
  new_keys,
  endpoints,
  transfer,
  links,
};

struct RequestRow {
  unsigned senders;
  unsigned waits;
  unsigned seconds;
  RequestEnvelope envelope;
  Byte number;

  [[nodiscard]] constexpr bool names(unsigned sender) const { return (senders & sender) != 0; }
  [[nodiscard]] constexpr bool waits_for(unsigned what) const { return (waits & what) != 0; }
};

namespace request_list {
using namespace sender;  // NOLINT(google-build-using-namespace)
using namespace wait_for;  // NOLINT(google-build-using-namespace)

template <class Request>
struct Row;
#define CADUCEUS_DECLARE_ROW(Request, ItsAnswer, senders, waits, seconds, envelope, number)      \
  template <>                                                                                    \
  struct Row<Request> {                                                                          \
    using Answered = ItsAnswer;                                                                  \
    static constexpr RequestRow row{senders, waits, seconds, RequestEnvelope::envelope, number}; \
  };
CADUCEUS_REQUESTS(CADUCEUS_DECLARE_ROW)
#undef CADUCEUS_DECLARE_ROW
}  // namespace request_list

template <class T>
concept IsRequest = requires { request_list::Row<T>::row; };
template <class Request>
using AnswerTo = typename request_list::Row<Request>::Answered;
// Each row has one address, which stands for its request at run time.
template <class Request>
inline constexpr const RequestRow* row_of = &request_list::Row<Request>::row;

}  // namespace caduceus::roles
