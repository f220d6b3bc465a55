// caduceus hospital take-over, close: a hospital leaves the consortium, and another one keeps its patients' records
// (docs/protocol.md §14, "A hospital closes").
#include <set>
#include <thread>

#include "client/hospital/members/seat_changes.h"
#include "client/hospital/session/desk.h"
#include "client/hospital/session/lost_periods.h"
#include "client/hospital/succession/excerpt_transfer.h"
#include "client/hospital/succession/record_transfer.h"
#include "client/network/successions.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/sup/state/seating.h"

namespace caduceus {
namespace {

struct TakeOverInput {
  std::string hospital;

  void declare(const Command& command) { command.add_option("--hospital", hospital, "The member that is closing"_t).required(); }
};
struct CloseInput {
  std::string successor;
  bool is_for_good = false;

  void declare(const Command& command) {
    command.add_option("--successor", successor, "The member that agreed to keep the records, with caduceus hospital take-over"_t)
        .required();
    command.add_flag("--for-good", is_for_good, "Confirm that the hospital is leaving; it cannot rejoin under this name"_t);
  }
};

// Handover brings records from the hospital's own node to its successor's.
class Handover {
 public:
  Handover(Desk& desk, Identity successor) : desk_(desk), successor_(std::move(successor)) {}

  // Errors: the successor has not agreed.
  Result<void> ask() { return transfer_.check_wanted(); }

  // Hands over the records that MED has a bundle of; with `is_last` all.
  Result<void> send_records(bool is_last) {
    patients_.clear();
    lost_.clear();
    records_ = 0;
    for (std::optional<TransactionHash> after;;) {
      TRY(const auto next, desk_.records().try_ask(desk_.self(), roles::AskToHandOver{after, {}}));
      if (const auto* const refusal = std::get_if<Refusal>(&next)) {
        if (refusal->reason.value == name(Reject::record_unknown)) return {};
        return RecordsClient::unexpected(desk_.self(), *refusal);
      }
      const roles::HandedRecord& record = std::get<roles::HandedPart>(next).record;
      after = hash_of(record.terms);
      if (record.proof.value.empty() && !is_last) continue;
      if (patients_.insert(record.patient).second) TRY_VOID(send_patient(record.patient));
      const auto sent = transfer_.send(record, [&](std::uint64_t offset) { return own_part(*after, offset); });
      if (!sent) return failure("record {0} could not be transferred: {1}"_t, {to_hex(*after), sent.error()});
      if (!*sent) {
        lost_.insert(*after);
        continue;
      }
      if (++records_ % 100 == 0) desk_.tell(Message("{0} records handed over…"_t, {std::to_string(records_)}));
    }
  }

  Result<void> tell_patients(Time closed) {
    TRY(const auto periods, lost_periods(desk_.folder().path()));
    for (const auto& one : periods) TRY_VOID(transfer_.tell(roles::LostPeriod{one.from, one.until}));
    const std::string& own = desk_.self().name.value;
    const RecordTransfer::Notice notice{own + " has closed / " + own + " 已停止运营", roles::closing_notice(desk_.self(), successor_),
                                        closed};
    for (const Identity& patient : patients_) TRY_VOID(transfer_.notify(patient, notice));
    return {};
  }

  [[nodiscard]] std::size_t records() const { return records_; }
  [[nodiscard]] std::size_t patients() const { return patients_.size(); }
  // Returns the records whose bodies the hospital has lost. They hold up no others.
  [[nodiscard]] const std::set<TransactionHash>& lost() const { return lost_; }

 private:
  Result<std::optional<roles::HandedPart>> own_part(const TransactionHash& htxm, std::uint64_t offset) {
    TRY(auto answer, desk_.records().try_ask(desk_.self(), roles::AskToHandOver{htxm, offset}));
    const auto* const refusal = std::get_if<Refusal>(&answer);
    if (refusal == nullptr) return std::get<roles::HandedPart>(std::move(answer));
    if (refusal->reason.value == name(Reject::record_erased) || refusal->reason.value == name(Reject::record_damaged)) return std::nullopt;
    return RecordsClient::unexpected(desk_.self(), *refusal);
  }

  Result<void> send_patient(const Identity& patient) {
    TRY(const auto found, desk_.ask(roles::AskPatientToHandOver{desk_.self(), patient}));
    TRY_VOID(transfer_.tell(found.first));
    for (const roles::HandedRecord& erased : found.second.items) TRY_VOID(transfer_.tell(roles::AbsentRecord{erased, true}));
    return {};
  }

  Desk& desk_;
  Identity successor_;
  RecordTransfer transfer_{desk_, desk_.self(), successor_};
  std::set<Identity> patients_;
  std::set<TransactionHash> lost_;
  std::size_t records_ = 0;
};

// Waits until MED has all that the hospital's doctors wrote: nobody else could put it there.
Result<void> wait_for_med(Desk& desk) {
  constexpr int looks = 3600;
  for (int i = 0; i < looks; ++i) {
    TRY(const auto status, desk.ask(roles::AskRecordStatus{}));
    if (status.unpublished == 0) return {};
    if (i % 10 == 0) desk.tell(Message("Waiting for MED to include the last {0} records…"_t, {std::to_string(status.unpublished)}));
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
  return failure("MED has not included the last records within an hour: check that a miner is running, and run this command again"_t);
}

// Hands most records over while the hospital is still a member, and then leaves. From then on its doctors write nothing.
Result<CommitteeChain> leave(Desk& desk, const CommitteeChain& committees, const Identity& successor, Handover& handover) {
  if (committees.newest().seats.size() <= sup::fewest_seats) return failure("the hospital cannot leave"_t, Reject::seat_too_few);
  // Those who are left have to be a quorum among themselves.
  TRY(const sup::Reply reply, desk.sup().client().ask(sup::AskStatus{}));
  const auto* const status = std::get_if<sup::Status>(&reply);
  const std::size_t needed = quorum_of(committees.newest().seats.size() - 1);
  if (status == nullptr || status->connected.items.size() < needed)
    return failure("fewer than {0} other members are connected: SUP would stop without this hospital. Wait until they are back"_t,
                   {std::to_string(needed)});
  TRY_VOID(handover.send_records(false));
  TRY_VOID(say_on_sup(desk, committees, {.action = SeatAction::leave, .hospital = desk.self(), .successor = successor}));
  TRY(auto after, wait_for_epoch(desk, [&](const CommitteeChain& all) { return all.departure_of(desk.self()) != nullptr; }));
  if (!after)
    return failure(
        "nothing has changed within a minute: is the hospital's node running and in sync? caduceus hospital members shows when it is done"_t);
  return *std::move(after);
}

// Medical record numbers mean nothing at the successor.
Result<void> forget_all_numbers(Desk& desk) {
  for (bool is_done = false; !is_done;) {
    TRY(is_done, desk.ask(roles::ForgetAllNumbers{}));
  }
  return {};
}

// Wherever it stops, the same call goes on.
struct HospitalClosure {
  std::string successor;
  std::uint64_t records = 0, patients = 0;
  CADUCEUS_KEYS(HospitalClosure, successor, records, patients);
};

Result<Reported<HospitalClosure>> close_hospital(Desk& desk, const CloseInput& input) {
  TRY(CommitteeChain committees, newest_committees(desk));
  TRY(const Identity successor, member_named(committees, input.successor));
  const SeatChange* const gone = committees.departure_of(desk.self());
  if (gone != nullptr && gone->successor != successor)
    return failure("this hospital has left the consortium, or was expelled: it can come back only under another name"_t);
  if (successor == desk.self()) return failure("name a member other than this hospital"_t);
  if (!input.is_for_good)
    return failure(
        "this hands all records over to {0}, ends all licences of the hospital's doctors, and cannot be undone: confirm with --for-good"_t,
        {successor.name.value});
  Handover handover(desk, successor);
  TRY_VOID(handover.ask());
  if (gone == nullptr) {
    TRY(committees, leave(desk, committees, successor, handover));
  }
  TRY_VOID(wait_for_med(desk));
  TRY_VOID(handover.send_records(true));
  TRY_VOID(handover.tell_patients(Successions(committees).find(desk.self())->time));
  TRY(std::vector<Message> warnings, transfer_excerpts(desk, successor));
  TRY_VOID(forget_all_numbers(desk));
  Reported report(HospitalClosure{successor.name.value, handover.records(), handover.patients()});
  report.troubles = std::move(warnings);
  report.say(desk.say(
      "The hospital has left. {0} keeps its {1} records, and tells its {2} patients. Make a last backup, for the audit log, and then stop the node."_t,
      {successor.name.value, std::to_string(handover.records()), std::to_string(handover.patients())}));
  std::string lost;
  for (const TransactionHash& htxm : handover.lost()) lost += "\n  " + to_hex(htxm);
  if (!lost.empty())
    report.missing = Failure(
        "the bodies of these records are lost, and were not transferred. Put their blobs back from a backup, and run this again:{0}"_t,
        {lost});
  return report;
}

struct AgreedTakeOver {
  std::string hospital;
  bool agreed = false;
  CADUCEUS_KEYS(AgreedTakeOver, hospital, agreed);
};

Result<Reported<AgreedTakeOver>> take_over(Desk& desk, const TakeOverInput& input) {
  TRY(const CommitteeChain committees, newest_committees(desk));
  TRY(const Identity hospital, member_named(committees, input.hospital));
  if (hospital == desk.self()) return failure("name a member other than this hospital"_t);
  TRY_VOID(desk.ask(roles::TakeOver{hospital}));
  Reported report(AgreedTakeOver{hospital.name.value, true});
  report.say(desk.say("This hospital will keep the records of {0}. Its operator can now run: caduceus hospital close --successor {1}"_t,
                      {hospital.name.value, desk.self().name.value}));
  report.say(desk.say(
      "Feeds cannot delete or replace the records that come from {0}. If its systems withdraw an entry, have a doctor end it here."_t,
      {hospital.name.value}));
  return report;
}

}  // namespace

void add_closing(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::writes, "take-over", "Agree to take over the records of a member that is closing"_t,
                            "hospital take-over --dir h1 --hospital h4", take_over));
  table.push_back(operation(Effect::writes, "close", "Transfer all records to a successor, notify the patients, and leave the consortium"_t,
                            "hospital close --dir h4 --successor h1 --permanently", close_hospital)
                      .open_to(LeastRole::command_line));
}

}  // namespace caduceus
