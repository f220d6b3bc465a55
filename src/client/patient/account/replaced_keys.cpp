#include "client/patient/account/replaced_keys.h"

#include "client/patient/account/patient_visit.h"
#include "client/patient/audit/access_report.h"
#include "client/patient/consent/sharing_offers.h"
#include "client/patient/records/access_logs.h"
#include "client/patient/records/earlier_keys.h"
#include "client/patient/records/hospital_linking.h"
#include "client/patient/records/record_history.h"
#include "client/patient/restore/recovery.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/wallet_names.h"
#include "client/patient/sharing/patient_grants.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/base/sort_by.h"
#include "core/clinical/text/format.h"
#include "core/roles/patient/account/patient_recovery.h"
#include "core/roles/patient/account/patient_succession.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

// It is in the new wallet's directory until the enrolment is complete.
constexpr std::string_view successor_invitation = "successor-invitation";

Result<StartInvitation> ask_for_successor(Wallet& old, const Identity& hospital) {
  TRY(const std::string records, old.chains().records_of(hospital));
  TRY(const roles::RecordResponse response, old.hospitals().exchange(hospital, roles::AskSuccessor{}));
  const auto* const token = std::get_if<roles::SuccessorToken>(&response);
  if (token == nullptr || token->successor.role != Role::patient) return RecordsClient::unexpected(hospital, response);
  const std::string& issuer = token->authority.value.empty() ? records : token->authority.value;
  return StartInvitation{token->successor, hospital, {issuer}, token->server, SecretKey(Bytes32(token->secret)), {records}, old.net(), {}};
}

// The hospital that gives the token becomes the mailbox host, so the present one is asked first.
Result<StartInvitation> ask_any_for_successor(Wallet& old) {
  TRY(const roles::Card card, old.card());
  auto first = ask_for_successor(old, card.relay);
  if (first || first.error().has_cause(Reject::name_replaced)) return first;
  for (const Identity& hospital : pat::visited(old.step())) {
    if (hospital == card.relay) continue;
    if (auto other = ask_for_successor(old, hospital)) return other;
  }
  return first;
}

// Both names give the order, the new one first. Returns false if the old one has nothing at this hospital.
Result<bool> give_order(Wallet& old, Wallet& wallet, const Identity& hospital) {
  roles::Readmit order{wallet.self().identity(), old.self().identity(), {std::string(roles::own_order)}};
  TRY_VOID(wallet.hospitals().ask(hospital, order));
  order.signature = {roles::sign_replacement(old.self().ppub, old.self().keys.signing, hospital, order.patient, old.rng())};
  TRY(const auto answer, old.hospitals().try_ask(hospital, order));
  const auto* const refusal = std::get_if<Refusal>(&answer);
  if (refusal == nullptr) return true;
  if (refusal->reason.value == name(Reject::visit_unknown)) return false;
  return RecordsClient::unexpected(hospital, *refusal);
}

// Empties the backup that the old code opens. A refusal does not hold up the replacement, which makes those keys useless.
Result<void> end_recovery_code(Wallet& old, const Identity& hospital) {
  constexpr std::uint64_t final_number = std::uint64_t{1} << 62U;  // above whatever another device stores
  const auto recovery = pat::recovery_of(old.step());
  if (!recovery) return {};
  const roles::BackupKeys keys = roles::BackupKeys::of(recovery->code);
  TRY(const std::string address, old.chains().records_of(hospital));
  const Trust trust = trust_in(old.genesis().authority);
  TRY(const roles::BackupAnswer answer, ask_about_backup(address, Subject(hospital), trust, roles::AskBackup{keys.locator()}));
  if (const auto* const found = std::get_if<roles::FoundBackup>(&answer); found != nullptr && !found->backup) return {};
  const auto empty = roles::seal_backup(keys, final_number, {}, old.rng());
  if (!empty) return failure("your wallet has no recovery backup: make one in a file (caduceus patient backup)"_t, empty.error());
  TRY_VOID(ask_about_backup(address, Subject(hospital), trust, roles::KeepBackup{*empty}));
  static_cast<void>(old.hospitals().exchange(hospital, roles::CancelCode{keys.locator()}));
  return {};
}

std::vector<std::string> short_names_of(const std::vector<Identity>& all) {
  std::vector<std::string> names;
  names.reserve(all.size());
  for (const Identity& one : all) names.push_back(short_name(one));
  return names;
}

// The switch has no default, so an ending without a sentence does not compile.
Message sentence_of_ending(roles::AfterNewKeys ending, const std::string& readers, const std::string& links) {
  using enum roles::AfterNewKeys;
  switch (ending) {
    case by_scope:
    case copied:
    case copied_once:
    case converted:
    case remade: break;
    case consents_end:
      return Message("Sharing with {0} ends. They get no new records, not even an allergy, until you share again."_t, {readers});
    case links_end: return Message("Your links to a health summary stop working: {0}."_t, {links});
    case devices_end:
      return Message(
          "Your recovery code and backup files stop working. You need a new code, also for any other device that you still use."_t);
    case card_ends: return Message("Your emergency card stops working. You can make a new one straight away."_t);
    case fingers_end: return Message("Your fingerprints have to be set up again for emergencies."_t);
    case lookup_ends: return Message("In an emergency, doctors cannot find you by name or identity number until you allow that again."_t);
    case emergencies_end: return Message("Any emergency access that is open now ends."_t);
    case leaving_ends: return Message("Your choice to remove a hospital or close your account is cancelled. You can make it again."_t);
    case requests_end: return Message("Your doctors have to scan your code again, and repeat any open request."_t);
    case notifications_end: return Message("Notifications have to be turned on again."_t);
    case numbers_end:
      return Message("Your records get new numbers. You lose your copy of any record that a hospital has erased, or is about to erase."_t);
  }
  return {};
}

// One attempt at the hospitals that have not confirmed.
class KeyReplacer {
 public:
  KeyReplacer(Wallet& old, Wallet& wallet)
      : old_(old), wallet_(wallet), state_(wallet.step().get(pat::key_replacements, before()).value_or(pat::KeyReplacement{})) {}

  Result<pat::KeyReplacement> run(std::vector<Message>& troubles) {
    // The thief may have linked to hospitals of which this copy of the wallet knows nothing.
    if (state_.waiting.items.empty()) state_.waiting.items = old_.chains().hospitals();
    TRY_VOID(save());
    std::vector<Identity> hospitals = state_.waiting.items;
    sort_by(hospitals, [&](const Identity& one) { return !is_linked(one); });
    for (const Identity& hospital : hospitals) {
      const auto gone = old_.step().get(pat::departures, hospital);
      if (const auto done = gone ? follow_records(hospital, *gone) : replace_at(hospital); !done) {
        troubles.push_back(done.error());
        continue;
      }
      std::erase(state_.waiting.items, hospital);
      TRY_VOID(save());
    }
    return state_;
  }

 private:
  [[nodiscard]] const Identity& before() const { return old_.self().identity(); }
  [[nodiscard]] bool is_linked(const Identity& hospital) const { return old_.step().has_under(pat::visits, encode(hospital)); }
  static void add_once(std::vector<Identity>& all, const Identity& one) {
    if (std::ranges::count(all, one) == 0) all.push_back(one);
  }

  Result<void> save() {
    const roles::WriteSet old = old_.step();
    const Askers askers(old);
    std::vector<pat::EarlierAccess> accesses;
    for (const pat::Access& one : pat::accesses_of(old)) {
      if (one.excerpt_of) continue;  // carry_over() copies these as they are.
      const Asker asker = askers.of(one);
      accesses.push_back(pat::as_earlier(old, one, asker.employer, asker.is_signed));
    }
    const auto endings = pat::what_ends(old, wall_clock()).endings;
    state_.had_card = state_.had_card || endings.contains(roles::AfterNewKeys::card_ends);
    state_.had_fingers = state_.had_fingers || endings.contains(roles::AfterNewKeys::fingers_end);
    if (endings.contains(roles::AfterNewKeys::links_end)) state_.had_links = {true};
    roles::WriteSet step = wallet_.step();
    pat::carry_over(step, old, before(), accesses);
    carry_over_consents(step, old, wall_clock());
    carry_over_names(step, old, wallet_.rng());
    step.put(pat::key_replacements, before(), state_);
    return wallet_.commit(step);
  }

  // Only the old wallet can check the audit log against its grants. A failure is reported, but must not leave a thief in.
  void read_history(const Identity& hospital) {
    if (Synced ignored; is_linked(hospital) && !std::exchange(has_compared_, true))
      compare_with_hospitals(old_, {.asks_all = true}, ignored);
    const auto entries = read_access_log(old_, hospital);
    if (entries) {
      std::erase(state_.unread.items, hospital);
    } else if (is_linked(hospital) && !entries.error().has_cause(Reject::name_replaced)) {
      add_once(state_.unread.items, hospital);
    }
  }

  Result<void> replace_at(const Identity& hospital) {
    TRY_VOID(old_.hospitals().reach(hospital));
    wallet_.tell(Message("Signing out the other devices at {0}…"_t, {wallet_.display_name(hospital)}));
    read_history(hospital);
    TRY_VOID(end_recovery_code(old_, hospital));
    TRY(const bool has_records, give_order(old_, wallet_, hospital));
    // Only the old keys find the requests that were made up to the order.
    if (has_records && !scan_emergencies(old_)) add_once(state_.unread.items, hospital);
    static_cast<void>(verify_logged_requests(old_));
    return has_records ? link_to(hospital) : Result<void>();
  }

  // A hospital closed before it confirmed. Its successor keeps the records for the new name.
  Result<void> follow_records(const Identity& hospital, const pat::Departure& gone) {
    return gone.successor && is_linked(hospital) ? link_to(*gone.successor) : Result<void>();
  }

  Result<void> link_to(const Identity& hospital) {
    TRY_VOID(visit_hospital(wallet_, hospital));
    add_once(state_.moved.items, hospital);
    return {};
  }

  Wallet& old_;
  Wallet& wallet_;
  pat::KeyReplacement state_;
  bool has_compared_ = false;
};

}  // namespace

bool needs_enrolment(const std::filesystem::path& folder) {
  return !std::filesystem::exists(MemberFolder(folder).keystore()) || std::filesystem::exists(folder / successor_invitation);
}

Result<void> enrol_successor(Wallet& old, const std::filesystem::path& folder) {
  if (!needs_enrolment(folder)) return {};
  const std::filesystem::path file = folder / successor_invitation;
  if (!std::filesystem::exists(file)) {
    static_cast<void>(sync(old));  // a wallet that was just recovered lacks what other devices did
    TRY(const StartInvitation given, ask_any_for_successor(old));
    TRY_VOID(make_folder(folder));
    TRY_VOID(write_durably(file, as_bytes(invitation_text(given)), IfExists::replace));
  }
  TRY(const SecretBytes text, read_whole(file, 4096));
  const auto invitation = read_invitation(as_text(text.expose()));
  if (!invitation) return failure("the invitation"_t, invitation.error());
  old.tell("Creating new keys…"_t);
  TRY_VOID(start_patient(*invitation, folder, SecretBytes(old.passphrase().text().expose()), Speaker(old.language())));
  std::error_code ignored;  // if the file stays, the next call repeats steps that are idempotent
  std::filesystem::remove(file, ignored);
  return {};
}

std::vector<std::string> endings_in_words(const Wallet& old) {
  const pat::WhatEnds found = pat::what_ends(old.step(), wall_clock());
  clinical::Texts readers, links, sentences;
  for (const Identity& one : found.readers) readers.push_back(doctor_in_words(old, one));
  for (const pat::OwnLink& one : found.links)
    links.push_back(one.label.value.empty() ? old.say("the link made on {0}"_t, {to_text(one.made)}) : one_line(one.label.value));
  const clinical::Formatter format(old.language());
  for (const roles::AfterNewKeys ending : found.endings)
    sentences.push_back(old.say(sentence_of_ending(ending, format.list(readers), format.list(links))));
  return sentences;
}

Result<Report> replace_keys(Wallet& old, Wallet& wallet) {
  const Identity &before = old.self().identity(), &patient = wallet.self().identity();
  if (before == patient || old.net() != wallet.net())
    return failure(
        "the old and new wallets have the same identity, or belong to different networks: first create a new wallet with an invitation from any hospital"_t);
  // Members that know of no representative would follow the order, and end the patient's card.
  if (own_representation(old.step()).has_ended(wall_clock())) return tl::unexpected(Failure::of(Reject::representation_ended));
  Report report{{"identity", "", to_string(patient)}, {"before", "", to_string(before)}};
  TRY_VOID(follow_departures(old, report.troubles));
  TRY_VOID(follow_departures(wallet, report.troubles));
  const std::vector<std::string> endings = endings_in_words(old);
  TRY(const pat::KeyReplacement state, KeyReplacer(old, wallet).run(report.troubles));
  look_for_earlier_keys(wallet);
  if (const auto synced = sync(wallet); !synced) report.troubles.push_back(synced.error());
  const std::vector<std::string> moved = short_names_of(state.moved.items), waiting = short_names_of(state.waiting.items);
  report.add({"hospitals", "", moved}).add({"waiting", "", waiting}).add({"endings", "", endings});
  if (!moved.empty()) {
    report.say(wallet.say("Your records at {0} belong to your new keys now. This changes:"_t, {ShownValue(moved).text()}));
    for (const std::string& sentence : endings) report.say(sentence);
  }
  for (const Identity& hospital : state.unread.items)
    report.say(
        wallet.say("The last entries of your earlier access history at {0} could not be read. Its front desk can show them to you."_t,
                   {short_name(hospital)}));
  if (moved.empty() && waiting.empty())
    report.say(wallet.say("No hospital knows the old keys, so there is nothing to move. Continue with this new wallet."_t));
  if (!waiting.empty())
    report.missing = Message("the old keys are still valid at {0}: run this command again, or go to the front desk there"_t,
                             {ShownValue(waiting).text()});
  return report;
}

}  // namespace caduceus
