// caduceus patient grants, revoke: what each grant is worth now, and taking it back (docs/protocol.md §6).
#include "client/patient/sharing/patient_grants.h"

#include "client/operation/operation.h"
#include "client/operation/report.h"
#include "client/patient/consent/consent_upkeep.h"
#include "client/patient/session/leaving.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/unwitnessed_choices.h"
#include "client/patient/session/wallet.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/audit/grant_audit.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct PatientGrantRow {
  Flattened<GivenGrant> given;
  std::size_t used = 0;
  OneOf<"in_force", "used_up", "ended", "being_revoked", "revoked"> state;
  bool revoked = false;
  std::optional<bool> dismissed;  // null: not checked
  bool undelivered = false;  // the care team does not have it yet
  bool lapsed = false;  // its hospital has closed, or the link was replaced; the reader may still have copies
  CADUCEUS_KEYS(PatientGrantRow, given, used, state, revoked, dismissed, undelivered, lapsed);
};
struct PatientGrants {
  std::vector<PatientGrantRow> grants;
  std::optional<Time> as_of;
  CADUCEUS_KEYS(PatientGrants, grants, as_of);
};
struct RevokedConsent {
  bool revoked = true;
  std::string grant;
  std::vector<std::string> grants;  // all of its answer
  CADUCEUS_KEYS(RevokedConsent, revoked, grant, grants);
};

std::vector<pat::PolicyId> ids_of_grants(const std::vector<pat::HeldGrant>& all) {
  std::vector<pat::PolicyId> ids;
  ids.reserve(all.size());
  for (const pat::HeldGrant& one : all) ids.push_back(one.policy.id);
  return ids;
}

std::string grant_sentence(const Wallet& wallet, const pat::GrantView& grant) {
  const Policy& policy = grant.held.policy;
  const std::string reader = doctor_in_words(wallet, grant.reader()), hospital = wallet.display_name(policy.hospital);
  const std::string until = to_text(policy.expires), purpose = one_line(policy.purpose.value);
  const bool has_ended = grant.held.revoked || policy.expires <= wall_clock();
  if (grant.is_without_records() && !has_ended)
    return wallet.say("Nothing of {1} is shared with {0}. A stop there only marks a shared entry as possibly outdated."_t,
                      {reader, hospital});
  std::string what = wallet.say("{0} in all"_t, {std::to_string(grant.chosen().size())});
  if (grant.lacks_terms()) what = wallet.say("This device does not know yet what the grant covers; it may include later records."_t);
  if (grant.topics() != 0) {
    what = wallet.say("{0} chosen, and later ones ({1})"_t,
                      {std::to_string(grant.chosen().size()), scope_in_words(clinical::Formatter(wallet.language()), {grant.topics()})});
  }
  // An answer for all hospitals may have hundreds of titles.
  const auto request = wallet.step().get(pat::questions, grant.held.question);
  const bool has_titles = grant.spends_uses() && !(request && request->scoped.value) && grant.chosen().size() <= most_records_at_once;
  if (has_ended) {
    if (has_titles && !grant.is_without_records()) what = records_in_words(wallet.step(), policy.hospital, grant.chosen());
    return wallet.say("{0} could read records of {1}, for {2}: {3}"_t, {reader, hospital, purpose, what});
  }
  if (!grant.spends_uses())
    return wallet.say("{0} may read records of {1} until {2}, for {3}: {4}"_t, {reader, hospital, until, purpose, what});
  if (has_titles) return grant_in_words(wallet.language(), wallet.step(), policy);
  return wallet.say("{0} may read records of {1} until {2}, {3}, for {4}: {5}"_t,
                    {reader, hospital, until, times_in_words(wallet.language(), policy.uses), purpose, what});
}

std::string grant_state_in_words(const Wallet& wallet, const pat::GrantView& grant, const PatientGrantRow& row, Time now) {
  if (row.lapsed) return wallet.say("ended"_t);
  if (!grant.is_open(now) || (grant.spends_uses() && !grant.is_without_records()))
    return standing_in_words(wallet.language(), grant.held, row.used, now);
  return wallet.say(row.undelivered ? "not delivered yet"_t : "in force"_t);
}

Result<Reported<PatientGrants>> grants(Wallet& wallet, const ListInput& input) {
  Freshness freshness = look_first(wallet, input.is_offline);
  roles::WriteSet step = wallet.step();
  const std::vector<pat::HeldGrant> held = pat::grants_of(step);
  const auto numbers = pat::give_numbers(step, pat::NumberedList::given, ids_of_grants(held));
  TRY_VOID(wallet.commit(step));

  auto uses = pat::uses_of_grants(step);
  std::map<Identity, std::optional<bool>> dismissals;
  Reported<PatientGrants> report;
  std::vector<std::vector<std::string>> rows;
  for (std::size_t i = 0; i < held.size(); ++i) {
    const Policy& policy = held[i].policy;
    const std::size_t used = uses[policy.id];
    // Every grant ends with the representation.
    const Time now = representation_at(step, policy.hospital).has_ended(wall_clock()) ? Time(UINT64_MAX) : wall_clock();
    const pat::GrantStanding standing = pat::standing_of(held[i], used, now);
    const pat::GrantView view = pat::view_of(step, held[i]);
    PatientGrantRow row{given_grant(wallet, view, numbers[i]), used, standing, held[i].revoked.has_value(), {}};
    row.lapsed = view.is_open(now) && pat::has_lapsed(step, view);
    row.undelivered = view.is_open(now) && !row.lapsed && awaits_delivery(step, view);
    if (!input.is_offline && standing <= pat::GrantStanding::used_up) {
      if (!dismissals.contains(policy.doctor)) dismissals[policy.doctor] = is_dismissed(wallet, policy.doctor, freshness.troubles);
      row.dismissed = dismissals[policy.doctor];
    }
    if (row.lapsed)
      row.given.sentence =
          wallet.say("{0} gets nothing more from {1} under this grant, because that hospital has closed or you were linked to it again."_t,
                     {doctor_in_words(wallet, view.reader()), wallet.display_name(policy.hospital)});
    if (row.dismissed == true)
      row.given.sentence = wallet.say("{0} has left that hospital, and cannot read your records of {1} by this grant"_t,
                                      {doctor_in_words(wallet, policy.doctor), wallet.display_name(policy.hospital)});
    rows.push_back({std::to_string(numbers[i]), grant_state_in_words(wallet, view, row, now), row.given.sentence});
    if (row.given.given_by) rows.push_back({"", "", wallet.say("Given by {0}"_t, {in_words(wallet.language(), *row.given.given_by)})});
    report.output.grants.push_back(std::move(row));
  }
  report.say_in_columns(rows);
  if (rows.empty()) report.say(wallet.say("no doctor may read your records, except in an emergency"_t));
  static_cast<void>(say_standings(wallet, report));  // which pause grants
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

// Revokes a grant, and all others of the same answer. A hospital that does not answer is told later, and does not keep
// the others from being told now.
Result<Reported<RevokedConsent>> revoke(Wallet& wallet, const GrantNumber& input) {
  TRY(const pat::HeldGrant named, input.find(wallet, "the grant was not revoked"_t));
  roles::WriteSet step = wallet.step();
  std::vector<pat::HeldGrant> all = pat::grants_of(step);
  std::erase_if(all, [&](const pat::HeldGrant& one) { return pat::consent_id(one) != pat::consent_id(named); });
  for (pat::HeldGrant& one : all) one.revocation = *pat::begin_revocation(step, wallet.self(), one.policy.id, wall_clock(), wallet.rng());
  TRY_VOID(wallet.commit(step));

  Reported<RevokedConsent> report(RevokedConsent{true, to_hex(named.policy.id), {}});
  const RecordsClient::Sparing sparing(wallet.hospitals());
  std::set<Identity> silent;
  std::set<std::string> hospitals;
  for (const pat::HeldGrant& one : all) {
    report.output.grants.push_back(to_hex(one.policy.id));
    // The patient need not wait for a hospital that shares nothing. The next sync tells it.
    if (pat::view_of(wallet.step(), one).is_without_records()) {
      std::ignore = send_revocation(wallet, one.policy.id, *one.revocation);
      continue;
    }
    hospitals.insert(wallet.display_name(one.policy.hospital));
    if (silent.contains(one.policy.hospital)) continue;
    wallet.hospitals().silent().forget(one.policy.hospital);
    if (const auto sent = send_revocation(wallet, one.policy.id, *one.revocation); !sent) {
      silent.insert(one.policy.hospital);
      report.troubles.push_back(sent.error());
    }
  }
  if (named.policy.doctor == care_team()) deliver_team_grants(wallet, report.troubles);
  std::vector<Message> unsent;  // The hospitals decide, and the next sync reports these.
  send_letters(wallet, unsent);
  if (!silent.empty())
    return failure(Message("the revocation is not confirmed yet: the next sync asks the hospital to confirm it"_t) + ": " +
                   joined_messages(report.troubles, "; "));
  report.say(wallet.say("{0} can no longer read your records of {1} by this grant. Other grants and emergency access are not affected."_t,
                        {doctor_in_words(wallet, pat::view_of(wallet.step(), named).reader()),
                         clinical::joined({hospitals.begin(), hospitals.end()}, ", ")}));
  report.say(wallet.say("The doctor's app deletes its copies. What the doctor has already seen, printed or saved cannot be taken back."_t));
  look_for_witnesses(wallet);
  if (!has_witnesses(wallet).value_or(true)) {
    report.troubles.push_back(Failure(
        "No other hospital keeps a copy of this decision. If your hospital loses data, the sharing can resume until you next open this app."_t));
  }
  const auto doctor = wallet.step().get(pat::correspondents, named.policy.doctor);
  if (doctor && pat::open_grants_by_reader(wallet.step(), wall_clock()).contains(doctor->relay))
    report.troubles.push_back(Message("{0} can still read what you share with the care team of {1}."_t,
                                      {wallet.display_name(named.policy.doctor), wallet.display_name(doctor->relay)}));
  return report;
}

}  // namespace

void GrantNumber::declare(const Command& command) {
  command.add_option("--grant,grant", text, "The grant's id, or its number in caduceus patient grants"_t);
}

Result<pat::HeldGrant> GrantNumber::find(const Wallet& wallet, Wording what) const {
  if (text.empty()) return failure("which grant? Give its number: caduceus patient grants shows them"_t);
  const roles::WriteSet step = wallet.step();
  const auto id = choose_numbered(step, pat::NumberedList::given, text, ids_of_grants(pat::grants_of(step)));
  auto named = id ? step.get(pat::grants, *id) : std::nullopt;
  if (!named) return failure(what, Reject::grant_unknown);
  return *std::move(named);
}

Result<std::vector<pat::GrantView>> GrantNumber::consent(const Wallet& wallet, Wording what) const {
  TRY(const pat::HeldGrant named, find(wallet, what));
  return pat::grants_in(wallet.step(), pat::consent_id(named));
}

std::map<pat::PolicyId, std::size_t> number_grants(roles::WriteSet& step) {
  const auto ids = ids_of_grants(pat::grants_of(step));
  const auto numbers = pat::give_numbers(step, pat::NumberedList::given, ids);
  std::map<pat::PolicyId, std::size_t> all;
  for (std::size_t i = 0; i < ids.size(); ++i) all[ids[i]] = numbers[i];
  return all;
}

GrantReader grant_reader(const Identity& reader) {
  if (reader.role == Role::hospital) return {short_name(care_team()), short_name(reader)};
  return {short_name(reader), {}};
}

GivenGrant given_grant(const Wallet& wallet, const pat::GrantView& grant, std::size_t number) {
  const Policy& policy = grant.held.policy;
  GivenGrant row{number,
                 to_hex(policy.id),
                 {},
                 grant_reader(grant.reader()),
                 short_name(policy.hospital),
                 {},
                 policy.purpose.value,
                 policy.expires,
                 policy.uses,
                 grant_sentence(wallet, grant)};
  row.given_by = representative_name(representation_at(wallet.step(), policy.hospital).giver_of(policy));
  if (grant.held.question != pat::QuestionId{}) row.question = to_hex(grant.held.question);
  for (const RecordPlace& place : grant.chosen()) row.records.push_back(to_string(place));
  row.consent = to_hex(pat::consent_id(grant.held));
  row.follows = clinical::topic_keys_of(grant.topics());
  row.spends_uses = grant.spends_uses();
  row.terms_known = !grant.lacks_terms();
  return row;
}

std::string doctor_in_words(Language language, const roles::WriteSet& step, const Identity& doctor) {
  const auto party = step.get(pat::correspondents, doctor);
  if (!party) return short_name(doctor);
  return say(language, "{0} of {1}"_t, {short_name(doctor), short_name(party->relay)});
}

std::string doctor_in_words(const Wallet& wallet, const Identity& doctor) {
  if (doctor.role == Role::hospital) return wallet.say("the care team of {0}"_t, {wallet.display_name(doctor)});
  const auto party = wallet.step().get(pat::correspondents, doctor);
  return party ? wallet.say("{0} of {1}"_t, {wallet.display_name(doctor), wallet.display_name(party->relay)}) : wallet.display_name(doctor);
}

std::string hospitals_in_words(const Wallet& wallet, const std::set<Identity>& hospitals) {
  clinical::Texts names;
  for (const Identity& one : hospitals) names.push_back(wallet.display_name(one));
  return clinical::Formatter(wallet.language()).list(names);
}

std::string times_in_words(Language language, std::size_t times) {
  return times == 1 ? say(language, "once"_t) : say(language, "{0} times"_t, {std::to_string(times)});
}

std::string records_in_words(const roles::WriteSet& step, const Identity& hospital, std::span<const RecordPlace> places) {
  std::string all;
  for (const RecordPlace& place : places) {
    const auto record = pat::record_at(step, {hospital, place});
    all += (all.empty() ? "" : "; ") + to_string(place);
    if (record) all += " " + one_line(record->notice.title.value);
  }
  return all;
}

std::string grant_in_words(Language language, const roles::WriteSet& step, const Policy& policy) {
  return say(language, "{0} may read records of {1} until {2}, {3}, for {4}: {5}"_t,
             {doctor_in_words(language, step, policy.doctor), short_name(policy.hospital), to_text(policy.expires),
              times_in_words(language, policy.uses), one_line(policy.purpose.value),
              records_in_words(step, policy.hospital, pat::view_of(step, {policy, {}, {}, {}, {}}).chosen())});
}

std::string standing_in_words(Language language, const pat::HeldGrant& grant, std::size_t used, Time now) {
  switch (pat::standing_of(grant, used, now)) {
    case pat::GrantStanding::in_force:
      return say(language, "in force, used {0} of {1}"_t, {std::to_string(used), std::to_string(grant.policy.uses)});
    case pat::GrantStanding::used_up: return say(language, "given grant\4used up"_t);
    case pat::GrantStanding::ended: return say(language, "ended"_t);
    case pat::GrantStanding::being_revoked:
      return say(language, "taken back, {0} does not know yet"_t, {short_name(grant.policy.hospital)});
    case pat::GrantStanding::revoked: return say(language, "revoked"_t);
  }
  return "";
}

void add_grants(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "grants", "List the access that you have granted, with its use and status"_t,
                            "patient grants --dir pat-a", grants));
  table.push_back(operation(Effect::writes, "revoke", "Revoke a grant, and wait for the hospital to confirm it"_t,
                            "patient revoke 1 --dir pat-a", revoke));
}

}  // namespace caduceus
