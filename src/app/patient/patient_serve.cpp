// caduceus patient serve: her pages, and a sync every few seconds.
#include <nlohmann/json.hpp>

#include "app/patient/patient_commands.h"
#include "app/serve_pages.h"
#include "client/patient/patient_operations.h"
#include "client/patient/patient_start.h"
#include "client/patient/patient_sync.h"
#include "client/patient/record_content.h"
#include "client/patient/recovered_wallet.h"

namespace caduceus {
namespace {

// Says what came, and what went wrong. Another command may have the folder for long: then a round fails, and the next
// one comes.
void show_round(bool json, const Result<Report>& done) {
  if (!done) {
    std::cerr << "caduceus: " << done.error().message << '\n';
    return;
  }
  const bool has_letters = to_json(done->shown).value("letters", 0) > 0;
  if (!has_letters && done->troubles.empty()) return;
  if (const auto shown = show_report(json, *done); !shown) std::cerr << "caduceus: " << shown.error().message << '\n';
}

Result<Report> recover_on_page(Newcomer& newcomer, const WelcomeInput& input) {
  return newcomer.begin(input.passphrase, [&](SecretBytes words) {
    const Recoverer who{newcomer.language(), [&](const std::string& how_far) { newcomer.tell(how_far); },
                        [&]() -> Result<SecretBytes> { return std::move(words); }};
    return recover_wallet(roles::read_recovery_text(as_bytes(input.text)), newcomer.folder(), who);
  });
}

Result<void> serve(const ServeOptions<Wallet>& options) {
  const Welcome welcome{Role::patient, "card", start_patient, {operation("recover", "a lost wallet, by its code", "", recover_on_page)}};
  Pages<Wallet> pages;
  pages.operations = patient_operations();
  pages.changes = {"visit", "sync", "grant", "deny", "revoke", "dispute", "biometrics enrol", "publish", "backup"};
  pages.content = [](Wallet& wallet, const std::string& what) { return wallet.said(content_of(wallet, what)); };
  pages.round = [](Wallet& wallet) { return wallet.said(sync_round(wallet)); };
  return serve_pages<Wallet>(options, welcome, pages, [json = options.json](const Result<Report>& done) { show_round(json, done); });
}

}  // namespace

void add_patient_serve(const Command& patient) {
  add_command<ServeOptions<Wallet>>(patient, "serve",
                                    "show your pages, and sync every few seconds, until SIGTERM; a line when something came",
                                    "patient serve --dir pat-a --every 5", serve);
}

}  // namespace caduceus
