// caduceus patient: a patient's wallet. Each command opens it, does one thing, and ends; serve keeps it open.
#include "app/patient/patient_commands.h"

#include "app/commands.h"
#include "app/session_options.h"
#include "app/start.h"
#include "client/patient/patient_operations.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

struct InitOptions : SessionOptions<Wallet> {
  std::filesystem::path genesis;
  std::filesystem::path network;
  std::string relay;

  void declare(const Command& command) {
    SessionOptions::declare(command);
    command.add_option("--genesis", genesis, "the consortium's genesis").required();
    command.add_option("--network", network, "its network file: where hospitals and miners listen").required();
    command.add_option("--relay", relay, "the hospital that is to keep your mail").required();
  }
};

Result<void> init(const InitOptions& options) {
  TRY_VOID(ChainReader::init(options.directory, options.genesis, options.network));
  TRY(const auto wallet, options.open());
  TRY(const PatientAccount* const account, wallet->account());
  wallet->chains().look_for_epochs(options.relay);
  TRY(const Identity relay, wallet->hospital(options.relay));
  TRY_VOID(wallet->make_card(relay));
  show(options.json, {{"identity", wallet->say(Phrase::identity), to_string(wallet->self().identity())},
                      {"account", wallet->say(Phrase::account), to_string(account->terms.account)},
                      {"relay", wallet->say(Phrase::relay), short_name(relay)},
                      {"card", wallet->say(Phrase::card), (wallet->folder() / "card").string()}});
  return {};
}

}  // namespace

void add_patient(const Command& app) {
  const Command patient = app.add_group("patient", "a patient's wallet: records, consent, and who read what");
  add_patient_start(patient);
  add_command<InitOptions>(patient, "init", "make the wallet, and the card that hospitals and doctors get",
                           "patient init --dir pat-a --genesis genesis --network network.json --relay h1", init);
  static_cast<void>(patient.add_group("biometrics", "what opens your index when you cannot"));
  add_operations(patient, patient_operations());
  add_patient_serve(patient);
  add_patient_restore(patient);
  add_patient_recover(patient);
}

}  // namespace caduceus
