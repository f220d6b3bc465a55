// caduceus patient visit: the patient and a hospital agree on keys (docs/protocol.md §4). She also visits the hospital
// that invites her.
#include "client/patient/account/patient_visit.h"

#include "client/consortium/enrolling.h"
#include "client/network/joining.h"
#include "client/patient/account/desk_code.h"
#include "client/patient/emergency/emergency_index.h"
#include "client/patient/records/hospital_linking.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/restore/recovery.h"
#include "client/patient/session/devices.h"
#include "client/patient/session/leaving.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/wallet_backup.h"
#include "client/patient/session/wallet_names.h"
#include "core/roles/patient/session/patient.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

struct VisitInput {
  std::string hospital;

  void declare(const Command& command) {
    command.add_option("--hospital", hospital, "The hospital's account name, such as h2"_t).required();
  }
};

}  // namespace

namespace {

struct PatientVisitOutput {
  std::string hospital;
  OneOf<"active"> state;
  bool first = false, backed_up = false;
  CADUCEUS_KEYS(PatientVisitOutput, hospital, state, first, backed_up);
};

Result<Reported<PatientVisitOutput>> visit(Wallet& wallet, const VisitInput& input) {
  if (own_representation(wallet.step()).has_ended(wall_clock())) return failure("nothing was changed"_t, Reject::representation_ended);
  wallet.chains().look_for_epochs(input.hospital);
  TRY(const Identity hospital, wallet.hospital(input.hospital));
  // Another device may have linked already, and the hospital agrees on keys only once.
  std::vector<Message> troubles;
  static_cast<void>(replicate(wallet, troubles));
  const bool was_there = pat::visit_at(wallet.step(), hospital).has_value();
  TRY(const Visited visited, visit_hospital(wallet, hospital));
  if (was_there) TRY_VOID(ask_for_records_again(wallet, hospital));
  const Message news = backup_message(wallet, visited.backup);
  using State = BackupNews::State;
  const State backup = visited.backup.state;
  if (const auto indexed = bring_index_up_to_date(wallet, std::chrono::seconds(0)); !indexed) {
    troubles.push_back(Message("your emergency index is not up to date yet: {0}"_t, {indexed.error()}));
  }
  keep_recoverable(wallet, troubles);
  const bool is_recoverable = recovery_standing(wallet).has_all;
  Reported<PatientVisitOutput> report(
      {short_name(hospital), {}, visited.is_first, is_recoverable || backup == State::has_all || backup == State::written});
  report.say(wallet.say(visited.is_first ? "{0} is now linked, and can send you your records"_t
                                         : "{0} has your newest card, and sends you your records again"_t,
                        {short_name(hospital)}));
  say_missing_numbers(wallet, report);
  static_cast<void>(say_standings(wallet, report));  // Linking again undoes no leave.
  report.troubles = std::move(troubles);
  if (backup == State::failed) {
    report.troubles.push_back(news);
  } else if (!news.empty() && !is_recoverable) {
    report.say(wallet.say(news));
  }
  return report;
}

}  // namespace

void add_visits(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "visit",
                            "Link to a hospital; if already linked, update your mailbox address there and have your records resent"_t,
                            "patient visit --dir pat-a --hospital h2", visit));
  add_desk_codes(table);
}

Result<Reported<StartOutput>> start_patient(const StartInvitation& invitation, const std::filesystem::path& folder, SecretBytes passphrase,
                                            const Speaker& speaker) {
  const Identity& hospital = invitation.hospital;
  if (enrolment_in(MemberFolder(folder)) == Enrolment::none) TRY_VOID(check_unspent(invitation));
  const auto owner = load_member(MemberFolder(folder).known());
  const bool has_other_keys = owner && std::filesystem::exists(folder / "card") && owner->identity != invitation.newcomer;
  if (!has_other_keys) TRY_VOID(join(invitation, folder, passphrase, speaker));
  TRY(const auto wallet, Wallet::open(folder, std::move(passphrase), speaker.language()));
  if (!std::filesystem::exists(folder / "card")) TRY_VOID(wallet->make_card(hospital));
  if (has_other_keys) TRY_VOID(present_desk_code(*wallet, invitation, pat::visited(wallet->step()).empty()));
  speaker.tell(Message("linking to {0} …"_t, {short_name(hospital)}));
  TRY(const Visited visited, visit_hospital(*wallet, hospital));
  refresh_names(*wallet, true);

  Reported<StartOutput> report({to_string(wallet->self().identity()), short_name(hospital), folder.string(), (folder / "card").string()});
  report.say(speaker.say("Setup is complete: {0} is linked, and will send you your records. They are kept in {1}."_t,
                         {short_name(hospital), folder.string()}));
  if (const Message news = backup_message(*wallet, visited.backup); !news.empty()) report.say(wallet->say(news));
  report.say(speaker.say("Next, run: caduceus {0} serve --dir {1}"_t, {"patient", folder.string()}));
  return report;
}

}  // namespace caduceus
