// caduceus patient dispute, lift-bar: reporting an emergency access, which bars its doctor, and lifting that bar (docs/protocol.md §7).
#include "client/operation/operation.h"
#include "client/patient/audit/continuing_access.h"
#include "client/patient/emergency/doctor_bars.h"
#include "client/patient/session/devices.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/audit/patient_bars.h"
#include "core/roles/patient/audit/patient_news.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct DisputeInput {
  std::string htxu;
  std::string words;

  void declare(const Command& command) {
    command.add_option("--htxu,htxu", htxu, "The id of the emergency access, from caduceus patient accesses"_t);
    command.add_option("--words", words, "Your objection, which is sent to the hospital that endorsed the access"_t).required();
  }
};

struct PatientDisputeOutput {
  std::string dispute;
  std::uint64_t height = 0;
  bool told = false;
  PatientBarRow bar{};
  Omittable<ContinuingAccess> continues{};
  CADUCEUS_KEYS(PatientDisputeOutput, dispute, height, told, bar, continues);
};

// Finds a request that she knows of by its hash, or the beginning of that.
Result<TransactionHash> find_request(const Wallet& wallet, const std::string& text) {
  std::vector<TransactionHash> known;
  wallet.step().for_each_under(pat::found_emergencies, {},
                               [&](const TransactionHash& htxu, const pat::FoundEmergency& /*found*/) { known.push_back(htxu); });
  const auto chosen = choose_id(text, known);
  if (!chosen) return failure("the dispute was not made"_t, Reject::dispute_request);
  return *chosen;
}

std::optional<ContinuingAccess> continuing_access_of(Wallet& wallet, const TransactionHash& htxu) {
  const roles::WriteSet step = wallet.step();
  const std::vector<pat::EmergencyGroup> all = pat::emergency_groups(step, pat::accesses_of(step));
  const auto group = std::ranges::find_if(all, [&](const pat::EmergencyGroup& one) {
    return std::ranges::any_of(one.accesses, [&](const pat::Access& access) { return access.htxu == htxu; });
  });
  return group == all.end() ? std::nullopt : continuing_access(wallet, *group, all);
}

Result<Reported<PatientDisputeOutput>> dispute(Wallet& wallet, const DisputeInput& input) {
  TRY(const TransactionHash htxu, find_request(wallet, input.htxu));
  TRY(const PatientAccount* const account, wallet.account());
  roles::WriteSet begun = wallet.step();
  const auto held = pat::begin_dispute(begun, wallet.net(), account->key, htxu, input.words, wall_clock(), wallet.rng());
  if (!held) return failure("the dispute was not made"_t, held.error());
  TRY_VOID(wallet.commit(begun));

  TRY(const sup::Committed committed, commit_dispute(wallet, *held));
  TRY_VOID(tell_bars(wallet, true));
  share_changes(wallet);
  const auto told = send_dispute_words(wallet, htxu, *held);
  Reported<PatientDisputeOutput> report({to_hex(held->hash()), committed.height.value(), told.has_value()});
  report.say(wallet.say("dispute"_t), report.output.dispute)
      .say(wallet.say("in block of the hospitals' chain"_t), report.output.height)
      .say(wallet.say("the hospital has your note"_t), wallet.say(told ? "yes"_t : "no"_t));
  const Identity doctor = wallet.step().get(pat::found_emergencies, htxu).value().record.terms.doctor;
  report.output.bar = bar_row(wallet, wallet.step().get(pat::doctor_bars, doctor.name).value());
  say_bar(wallet, report.output.bar, report);
  if (const auto continuing = continuing_access_of(wallet, htxu)) {
    report.output.continues = *continuing;
    say_continuing_access(wallet, wallet.step(), *continuing, report);
  }
  if (!told) report.troubles.push_back(told.error());
  return report;
}

struct LiftBarInput {
  std::string doctor;

  void declare(const Command& command) {
    command.add_option("--doctor,doctor", doctor, "The barred doctor, as caduceus patient accesses names them"_t).required();
  }
};

Result<Reported<PatientBarRow>> lift_doctors_bar(Wallet& wallet, const LiftBarInput& input) {
  // Another device may have set the bar. Without the mailbox host, this device's own bars can still be lifted.
  std::vector<Message> ignored;
  static_cast<void>(replicate(wallet, ignored));
  const Text<1, 64> doctor{input.doctor.substr(0, input.doctor.find('#'))};  // A bar is for all versions of the doctor's keys.
  const roles::Bars bars = pat::bars_to_tell(wallet.step(), wall_clock());
  const auto bar = std::ranges::find(bars.items, doctor, &roles::Bar::doctor);
  if (bar == bars.items.end())
    return failure("{0} is not barred: caduceus patient accesses lists the doctors who are"_t, {shown_text(input.doctor, 64)});
  if (!bar->is_lifted) {
    // Any proof shows the time of SUP's newest block.
    TRY(const auto account, wallet.chains().sup().account(Identity{Role::doctor, doctor}));
    roles::WriteSet step = wallet.step();
    pat::lift_bar(step, doctor, account.time);
    TRY_VOID(wallet.commit(step));
  }
  TRY_VOID(tell_bars(wallet, true));
  share_changes(wallet);
  Reported report(bar_row(wallet, wallet.step().get(pat::doctor_bars, doctor).value()));
  say_bar(wallet, report.output, report);
  return report;
}

}  // namespace

void add_disputes(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "dispute", "Dispute an emergency access, which ends it and bars its doctor for 30 days"_t,
                            "patient dispute 5d12ab34 --dir pat-a --message 'I was awake.'", dispute));
  table.push_back(operation(Effect::writes, "lift-bar", "Let a doctor whom you reported open your records in emergencies again"_t,
                            "patient lift-bar dr-lee.h1 --dir pat-a", lift_doctors_bar));
}

}  // namespace caduceus
