// caduceus patient visit: the patient and a hospital agree on keys (docs/protocol.md §4).
#include "client/patient/patient_operations.h"
#include "client/patient/patient_sync.h"
#include "client/patient/recovery.h"
#include "client/patient/wallet_backup.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

struct VisitInput {
  std::string hospital;

  void declare(const Command& command) { command.add_option("--hospital", hospital, "its name").required(); }
};

// Forgets the agreement with a hospital that was restored from a backup of before her first visit, and does not know
// her: they agree anew. A hospital that knows her refuses another Hello.
Result<void> forget_lost_visit(Wallet& wallet, const Identity& hospital) {
  WriteSet step = wallet.step();
  const auto visit = step.get(pat::visits, hospital);
  if (!visit || visit->state() != AgreementState::active) return {};
  TRY(const auto answer, wallet.hospitals().try_ask<Accesses>(hospital, AskAccesses{pat::log_head_of(step, hospital).number}));
  const auto* const refusal = std::get_if<Refusal>(&answer);
  if (refusal == nullptr) return {};
  if (refusal->reason.value != name(Reject::visit_unknown)) return RecordsClient::unexpected(hospital, *refusal);
  step.erase(pat::visits, hospital);
  return wallet.commit(step);
}

// Sends a message of the key agreement. A hospital that knows other keys of hers refuses it, and the failure says how
// she gets in again.
template <class T>
Result<T> agree(Wallet& wallet, const Identity& hospital, RecordRequest request) {
  TRY(const RecordResponse response, wallet.hospitals().exchange(hospital, std::move(request)));
  if (const auto* const wanted = std::get_if<T>(&response)) return *wanted;
  const auto* const refusal = std::get_if<Refusal>(&response);
  if (refusal != nullptr && refusal->reason.value == name(Reject::agreement_pinned)) {
    return wallet.fail(Phrase::other_keys_there, {short_name(hospital)});
  }
  return RecordsClient::unexpected(hospital, response);
}

}  // namespace

Result<Visited> visit_hospital(Wallet& wallet, const Identity& hospital) {
  TRY(const Card card, wallet.card());
  TRY(const Party party, wallet.party(hospital));
  TRY_VOID(forget_lost_visit(wallet, hospital));
  WriteSet begun = wallet.step();
  const auto meet = pat::begin_visit(begun, wallet.self(), party.key, card, wallet.rng());
  if (!meet) return wallet.refused(Phrase::visit_refused, meet.error());
  TRY_VOID(wallet.commit(begun));
  TRY(const Reply reply, agree<Reply>(wallet, hospital, *meet));
  if (begun.get(pat::visits, hospital)->state() == AgreementState::active) {
    return Visited{false, keep_backup_current(wallet)};  // the hospital has her newest card
  }

  WriteSet pending = wallet.step();
  const auto confirm = pat::visit_replied(pending, wallet.self(), hospital, reply, wallet.rng());
  if (!confirm) return wallet.refused(Phrase::visit_refused, confirm.error());
  TRY_VOID(wallet.commit(pending));

  TRY(const Ack ack, agree<Ack>(wallet, hospital, *confirm));
  WriteSet active = wallet.step();
  const auto done = pat::visit_acknowledged(active, hospital, ack);
  if (!done) return wallet.refused(Phrase::visit_refused, done.error());
  TRY_VOID(wallet.commit(active));
  return Visited{true, keep_backup_current(wallet)};
}

namespace {

Result<Report> visit(Wallet& wallet, const VisitInput& input) {
  wallet.chains().look_for_epochs(input.hospital);
  TRY(const Identity hospital, wallet.hospital(input.hospital));
  const bool was_there = pat::visit_at(wallet.step(), hospital).has_value();
  TRY(const Visited visited, visit_hospital(wallet, hospital));
  if (was_there) TRY_VOID(wallet.hospitals().ask<Done>(hospital, TellAgain{}));
  const std::string news = in_words(wallet, visited.backup);
  using State = BackupNews::State;
  const State backup = visited.backup.state;
  std::vector<std::string> troubles;
  keep_recoverable(wallet, troubles);
  const bool is_recoverable = recovery_standing(wallet).has_all;
  Report report{{"hospital", "", short_name(hospital)},
                {"state", "", "active"},
                {"first", "", visited.is_first},
                {"backed_up", "", is_recoverable || backup == State::has_all || backup == State::written}};
  report.say(wallet.say(visited.is_first ? Phrase::first_visit_done : Phrase::visited_again, {short_name(hospital)}));
  report.troubles = std::move(troubles);
  if (backup == State::failed) {
    report.troubles.push_back(news);
  } else if (!news.empty() && !is_recoverable) {
    report.say(news);
  }
  return report;
}

}  // namespace

void add_visits(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(
      "visit", "you and the hospital agree on keys; later: it learns where your mail is kept, and writes to you of your records again",
      "patient visit --dir pat-a --hospital h2", visit));
}

}  // namespace caduceus
