#include "client/patient/audit/continuing_access.h"

#include "core/roles/patient/emergency/patient_matching.h"
#include "host/runtime/system.h"

namespace caduceus {

std::optional<ContinuingAccess> continuing_access(Wallet& wallet, const roles::patient::EmergencyGroup& group,
                                                  std::span<const roles::patient::EmergencyGroup> all) {
  const roles::WriteSet step = wallet.step();
  const Time now = wall_clock();
  const auto continuing = roles::patient::continuing_emergency(step, group, now);
  if (!continuing || roles::patient::is_ended_by_bar(step, group, wallet.chains().hospitals())) return std::nullopt;
  return ContinuingAccess{continuing->until, continuing->is_ending, lock_keys(roles::patient::exposed_locks(step, all, now))};
}

void say_continuing_access(const Session& session, const roles::WriteSet& step, const ContinuingAccess& access, Report& report) {
  report.say(session.say(
      "Not every hospital has ended this access yet. Until {0} at the latest, the doctor and any colleague to whom it is handed over may still read your records there, including new ones."_t,
      {to_text(access.until)}));
  if (access.is_ending) {
    report.say(session.say("The access ends as soon as your last change of card or fingerprints is active."_t));
    return;
  }
  const auto offer = [&](const std::string& command) { report.say(session.say("To end it within minutes, run: {0}"_t, {command})); };
  // A network has no cards before the hand-over, and an older keyslot cannot be carried into one with a card.
  if (roles::patient::should_enrol_again(step)) return offer("caduceus patient emergency card --renew --replace");
  if (!roles::patient::has_matching_slot(step)) return offer("caduceus patient biometrics enrol --scan NEW_SCAN");
  std::string command = "caduceus patient emergency card --renew";
  for (const PatientLock& lock : access.remove) command.append(" --remove ").append(lock.text());
  offer(command);
  if (access.remove.empty()) return;
  report.say(session.say(
      "The doctor could have kept a copy of the fingerprint or scan, so this command removes it. Your new card then opens your records in an emergency."_t));
}

}  // namespace caduceus
