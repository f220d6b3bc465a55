#include "client/patient/records/hospital_linking.h"

#include "client/network/successions.h"
#include "client/patient/records/access_logs.h"
#include "client/patient/records/kept_card_details.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/session/devices.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/wallet_backup.h"
#include "core/roles/patient/emergency/patient_index.h"
#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/scan_cursor.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

// Forgets the agreement with a hospital that was restored from a backup of before the link, and does not know
// the patient: they agree anew. A hospital that knows the patient refuses another Hello.
Result<void> forget_lost_visit(Wallet& wallet, const Identity& hospital) {
  const auto visit = wallet.step().get(pat::visits, hospital);
  if (!visit || visit->state() != AgreementState::active) return {};
  TRY(const auto answer, wallet.hospitals().try_ask(hospital, AskAccesses{pat::log_head_of(wallet.step(), hospital).number}));
  const auto* const refusal = std::get_if<Refusal>(&answer);
  if (refusal == nullptr) return {};
  if (refusal->reason.value != name(Reject::visit_unknown)) return RecordsClient::unexpected(hospital, *refusal);
  TRY_VOID(scan_emergencies(wallet));  // the records' tokens end with the agreement
  WriteSet step = wallet.step();
  step.erase(pat::visits, hospital);
  step.erase(pat::hospital_cursors, hospital);
  step.erase(pat::record_queues, hospital);
  return wallet.commit(step);
}

// Sends a message of the key agreement. A hospital that knows other keys of the patient refuses it, and the failure says
// how to be re-admitted.
template <class Request>
Result<AnswerTo<Request>> agree(Wallet& wallet, const Identity& hospital, const Request& request) {
  TRY(const RecordResponse response, wallet.hospitals().exchange(hospital, request));
  const auto* const refusal = std::get_if<Refusal>(&response);
  if (refusal != nullptr && refusal->reason.value == name(Reject::agreement_pinned)) {
    return failure(
        "{0} knows you by keys that this wallet has lost: restore a newer backup, or go to its front desk with your identity card"_t,
        {short_name(hospital)});
  }
  return RecordsClient::answer_to<Request>(hospital, response);
}

// Returns the member that has what this hospital had. For one that went without a successor, any member does.
Identity heir_of(const WriteSet& step, const CommitteeChain& committees, Identity hospital) {
  while (const auto gone = step.get(pat::departures, hospital))
    hospital = gone->successor.value_or(committees.newest().seats.front().hospital);
  return hospital;
}

// The quorum may name a successor long after the departure, which is then followed again.
Result<void> note_departure(Wallet& wallet, const DepartedHospital& gone, std::vector<Message>& troubles) {
  const auto known = wallet.step().get(pat::departures, gone.hospital);
  if (known && (!gone.decision || known->successor == gone.successor)) return {};
  // The successor gives the records other tokens. They follow even if SUP cannot be read: care comes first.
  const auto scanned = pat::visit_at(wallet.step(), gone.hospital) ? scan_emergencies(wallet) : Result<void>();
  if (!scanned) troubles.push_back(scanned.error());
  TRY(const Card card, wallet.card());
  WriteSet step = wallet.step();
  const bool had_mail = card.relay == gone.hospital || (known && known->had_mail && !known->is_followed);
  step.put(pat::departures, gone.hospital, pat::Departure{gone.successor, had_mail, false});
  if (gone.decision) pat::note_all_lost(step, gone.hospital);
  return wallet.commit(step);
}

Result<void> follow(Wallet& wallet, const Identity& gone, pat::Departure departure, const Identity& heir) {
  const auto vault = pat::vault_of(wallet.step());
  const bool had_slot = vault && vault->slot.keyslot && std::ranges::count(vault->holders.items, gone) > 0;
  if (departure.had_mail) {
    TRY_VOID(wallet.make_card(heir));
    // The hospitals write again what was lost with the mailbox.
    for (const Identity& hospital : pat::visited(wallet.step())) {
      TRY_VOID(visit_hospital(wallet, hospital));
      static_cast<void>(ask_for_records_again(wallet, hospital));
    }
  }
  if (had_slot || (departure.successor && pat::visit_at(wallet.step(), gone))) {
    TRY_VOID(visit_hospital(wallet, heir));
    // What the heir wrote about the other's records before the wallet knew of the departure was refused.
    TRY_VOID(ask_for_records_again(wallet, heir));
  }
  roles::WriteSet step = wallet.step();
  pat::replace_holder(step, gone, heir);
  departure.is_followed = true;
  step.put(pat::departures, gone, departure);
  return wallet.commit(step);
}

}  // namespace

Result<Visited> visit_hospital(Wallet& wallet, const Identity& hospital) {
  TRY(const Card card, wallet.card());
  TRY(const Party party, wallet.party(hospital));
  TRY_VOID(forget_lost_visit(wallet, hospital));
  WriteSet begun = wallet.step();
  const auto meet = pat::begin_visit(begun, wallet.self(), party.key, card, wallet.rng());
  if (!meet) return failure("the hospital could not be linked"_t, meet.error());
  TRY_VOID(wallet.commit(begun));
  TRY(const Reply reply, agree(wallet, hospital, *meet));
  if (begun.get(pat::visits, hospital)->state() == AgreementState::active) {
    static_cast<void>(fetch_own_entry(wallet, hospital));  // sync() tries again
    exchange_card_details(wallet, {hospital});
    return Visited{false, keep_backup_current(wallet)};  // the hospital has the newest card
  }

  WriteSet pending = wallet.step();
  const bool is_unanswered = !pat::visit_at(pending, hospital);
  const auto confirm = pat::visit_replied(pending, wallet.self(), hospital, reply, wallet.rng());
  if (!confirm) return failure("the hospital could not be linked"_t, confirm.error());
  if (is_unanswered) pat::note_all_records_known(pending, hospital);  // no token of this agreement exists yet
  TRY_VOID(wallet.commit(pending));

  // The confirmation moves the records of earlier keys, so the hospital has to know by then whether a representative still acts.
  if (has_statements(wallet.step())) static_cast<void>(fetch_own_entry(wallet, hospital));
  TRY(const Ack ack, agree(wallet, hospital, *confirm));
  WriteSet active = wallet.step();
  const auto done = pat::visit_acknowledged(active, hospital, ack);
  if (!done) return failure("the hospital could not be linked"_t, done.error());
  pat::note_catalogue_support(active, hospital);
  TRY_VOID(wallet.commit(active));
  announce_paging(wallet, hospital);  // sync() tries again
  exchange_card_details(wallet, {hospital});
  share_changes(wallet);
  static_cast<void>(fetch_own_entry(wallet, hospital));
  return Visited{true, keep_backup_current(wallet)};
}

Result<void> follow_departures(Wallet& wallet, std::vector<Message>& troubles) {
  wallet.chains().look_for_epochs();
  const CommitteeChain committees = wallet.chains().committees();
  Successions successions(committees);
  if (const auto read = successions.read_decisions(wallet.chains().sup()); !read) troubles.push_back(read.error());
  for (const DepartedHospital& gone : successions.all()) TRY_VOID(note_departure(wallet, gone, troubles));
  for (const DepartedHospital& gone : successions.all()) {
    const pat::Departure departure = *wallet.step().get(pat::departures, gone.hospital);
    if (departure.is_followed) continue;
    const auto done = follow(wallet, gone.hospital, departure, heir_of(wallet.step(), committees, gone.hospital));
    if (!done) troubles.push_back(done.error());
  }
  return {};
}

}  // namespace caduceus
