#include "client/patient/patient_start.h"

#include "client/patient/patient_sync.h"
#include "client/patient/wallet_backup.h"

namespace caduceus {

Result<Report> start_patient(const StartInvitation& invitation, const std::filesystem::path& folder, SecretBytes passphrase,
                             const Speaker& speaker) {
  const Identity& hospital = invitation.hospital;
  TRY_VOID(join(invitation, folder, passphrase, speaker));
  TRY(const auto wallet, Wallet::open(folder, std::move(passphrase), speaker.language()));
  if (!std::filesystem::exists(folder / "card")) TRY_VOID(wallet->make_card(hospital));
  speaker.tell(Phrase::start_visits, {short_name(hospital)});
  TRY(const Visited visited, visit_hospital(*wallet, hospital));

  Report report{{"identity", "", to_string(invitation.newcomer)},
                {"hospital", "", short_name(hospital)},
                {"folder", "", folder.string()},
                {"card", "", (folder / "card").string()}};
  report.say(speaker.say(Phrase::start_done_patient, {short_name(hospital), folder.string()}));
  if (const std::string news = in_words(*wallet, visited.backup); !news.empty()) report.say(news);
  return report.say(speaker.say(Phrase::start_next, {"patient", folder.string()}));
}

}  // namespace caduceus
