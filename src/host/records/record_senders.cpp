#include "host/records/record_senders.h"

namespace caduceus {
namespace {

template <class T, class... Types>
constexpr bool is_among = (std::is_same_v<T, Types> || ...);

// A request type that is not named here does not compile.
template <class T>
constexpr bool is_sent_by(Sender sender) {
  using enum Sender;
  using namespace roles;
  if constexpr (is_among<T, AskRecordStatus, EraseRecord, AskLog, AskDisputes, AnswerDispute, MakeCheckpoint, StateBackup, ResetPinKey,
                         AskRecordList, NamePatient, AskPatientNames, TakeOver, AskToHandOver, NameSystems, AskNumbers, AskConsole,
                         OfferLicence, UpdateDirectory, AskIntake, AskOrders>) {
    return sender == administrator;
  } else if constexpr (is_among<T, Meet, ConfirmMeeting, AskOwn, RevokeGrant, StoreKeyslot, AskAccesses, DisputeWords, DisputedRecords,
                                TellAgain, ManageChannels, RetireTokens, SetExclusion, AskHistory, AskLetters, ReserveBackup, CancelCode,
                                ExchangeRows, AskSuccessor, ReportError, AskErrorReports, AddDocument, WithdrawDocument>) {
    return sender == patient;
  } else if constexpr (is_among<T, Deliver, AskRecords, BeginBacking, CompleteBacking, SetPinKey, AskStatuses, AskEmergencyList, AskEnded,
                                AskRenewals, AskNotified, SignAgain, AskCatalogue, AskAuthored>) {
    return sender == doctor;
  } else if constexpr (is_among<T, Collect, Discard, AskPart, AskVaultHolder, BindKey, AskConsent, AskLostPeriods>) {
    return sender == patient || sender == doctor;
  } else if constexpr (is_among<T, Upload, AskDirectories, AskEndpoints, AskNewKeys>) {
    return sender != other;
  } else if constexpr (is_among<T, HandOver, AskTransfer, AskIssuer>) {
    return sender == administrator || sender == hospital;
  } else if constexpr (is_among<T, AskRegister>) {
    return sender == administrator || sender == doctor;
  } else if constexpr (is_among<T, AskFrontDesk>) {
    return sender != hospital && sender != other;
  } else if constexpr (is_among<T, Readmit, AskLinks>) {
    return sender == administrator || sender == patient;
  } else {
    static_assert(is_among<T, Deposit, AskNetwork>);
    return true;
  }
}

}  // namespace

Sender sender_of(const Identity& caller, const Identity& self) {
  if (caller.role == Role::hospital) return caller == self ? Sender::administrator : Sender::hospital;
  if (caller.role == Role::doctor) return Sender::doctor;
  return caller.role == Role::patient ? Sender::patient : Sender::other;
}

bool may_send(Sender sender, const roles::RecordRequest& request) {
  return roles::is_protocol_probe(request) || std::visit([&]<class T>(const T& /*request*/) { return is_sent_by<T>(sender); }, request);
}

}  // namespace caduceus
