// caduceus patient grant, grants, revoke: consent, record by record (docs/protocol.md §6). She gives it as an answer to
// a doctor's request or unasked, sees what each grant is worth now, and takes it back.
#include "client/patient/patient_grants.h"

#include "client/operation/operation.h"
#include "client/operation/report.h"
#include "client/patient/devices.h"
#include "client/patient/own_entry.h"
#include "client/patient/patient_operations.h"
#include "client/patient/patient_proposal.h"
#include "client/patient/patient_sync.h"
#include "client/patient/wallet.h"
#include "core/base/shown_text.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

constexpr std::uint64_t ms_a_second = 1000;
constexpr std::uint64_t ms_an_hour = 3600 * ms_a_second;

struct GivenGrant {
  std::size_t number = 0;
  std::string grant;
  std::optional<std::string> question;  // that it answers
  std::string doctor;
  std::string hospital;
  std::vector<std::string> records;
  std::string purpose;
  Time expires;
  std::uint32_t uses = 0;
  std::string sentence;
  std::optional<RepresentativeName> given_by{};  // null: the patient
  CADUCEUS_KEYS(GivenGrant, number, grant, question, doctor, hospital, records, purpose, expires, uses, sentence, given_by);
};
struct GivenConsent {
  Flattened<GivenGrant> first;
  std::string policy;  // of the first grant
  std::vector<GivenGrant> grants;
  bool sent = false;
  CADUCEUS_KEYS(GivenConsent, first, policy, grants, sent);
};
struct PatientGrantRow {
  Flattened<GivenGrant> given;
  std::size_t used = 0;
  OneOf<"in_force", "used_up", "ended", "being_revoked", "revoked"> state;
  bool revoked = false;
  std::optional<bool> dismissed;  // null: not checked
  CADUCEUS_KEYS(PatientGrantRow, given, used, state, revoked, dismissed);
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

struct GrantInput {
  std::string question;
  std::string doctor;
  std::filesystem::path card;
  std::string hospital;
  std::string purpose;
  RecordChoice choice;
  std::optional<std::uint64_t> hours;
  std::optional<std::uint64_t> seconds;
  std::optional<std::uint32_t> uses;
  bool is_sure = false;

  void declare(const Command& command) {
    const auto asked = command.add_option("--question,question", question, "The request's id, or its number in caduceus patient requests");
    const auto by_name =
        command.add_option("--doctor", doctor, "Without a request: the doctor's account name or public file").excludes(asked);
    command.add_option("--card", card, "Without a request: the public file or licence that the doctor gave you")
        .excludes(asked)
        .excludes(by_name);
    command.add_option("--hospital", hospital, "Without a request: the hospital that stores the records").excludes(asked);
    command.add_option("--purpose", purpose, "Without a request: the purpose of the access").excludes(asked);
    command.add_option("--records", choice.records,
                       "The records to share, such as h1:1.1,h2:1.2; by default those from caduceus patient proposal");
    command.add_option("--add", choice.add, "Share these records as well").needs(asked);
    command.add_option("--without", choice.without, "Do not share these records").needs(asked);
    command.add_flag("--without-updates", choice.may_lack_updates, "Share records even without the later ones that stop or correct them")
        .needs(asked);
    const auto in_hours =
        command.add_option("--hours", hours, "How many hours the access lasts; by default as long as the doctor requested")
            .range(1, std::uint64_t{24} * 366);
    command.add_option("--seconds", seconds, "How many seconds the access lasts").excludes(in_hours).positive();
    command.add_option("--uses", uses, "How many times the records may be fetched; by default as requested, or once")
        .range(1, Policy::most_uses);
    command.add_flag("--yes", is_sure, "Share even if the doctor's hospital has dismissed them");
  }
  [[nodiscard]] std::optional<Time> until(Time now) const {
    if (hours) return now + *hours * ms_an_hour;
    if (seconds) return now + *seconds * ms_a_second;
    return std::nullopt;
  }
};

// Reads whose file it is: a doctor's public file, or a licence.
Result<Identity> doctor_in(const std::filesystem::path& file) {
  const auto licence = load<SignedLicence>(file, "a licence");
  if (licence) return licence->licence.doctor;
  TRY(const Member member, load_member(file));
  return member.identity;
}

// Finds a doctor with whom she has agreed on keys, by his name or his file.
Result<Identity> find_doctor(const Wallet& wallet, const GrantInput& input) {
  std::string wanted = trimmed_id(input.doctor);
  std::filesystem::path file = input.card;
  if (file.empty() && std::filesystem::is_regular_file(input.doctor)) file = input.doctor;
  if (!file.empty()) {
    TRY(const Identity doctor, doctor_in(file));
    wanted = to_string(doctor);
  }
  std::vector<std::string> names;
  Identity found;
  wallet.step().for_each_under(pat::doctors, {}, [&](const Identity& doctor, const Responder& agreement) {
    const std::string name = short_name(doctor);
    const bool is_whole = wanted == name || wanted == to_string(doctor);
    if (!agreement.is_active() || !(is_whole || name.starts_with(wanted + "."))) return true;
    if (is_whole) names.clear();
    names.push_back(name);
    found = doctor;
    return !is_whole;
  });
  if (names.empty()) return wallet.fail(Phrase::no_keys_with_doctor, {wanted});
  if (names.size() > 1) return wallet.fail(Phrase::several_doctors, {wanted, ShownValue(names).text()});
  return found;
}

struct Decision {
  pat::Consent terms;
  std::vector<pat::RecordName> everywhere{};  // the records, if the request is for all hospitals
};

Result<Decision> answer(Wallet& wallet, const GrantInput& input, Time now, std::vector<std::string>& troubles) {
  TRY(const pat::HeldQuestion held, find_open_question(wallet, input.question, Phrase::not_granted));
  const roles::GrantQuestion& question = held.question;
  TRY(auto records, chosen_records(wallet, held, input.choice, troubles));
  const Time expires = input.until(now).value_or(question.until);
  if (expires <= now) return wallet.fail(Phrase::asked_time_is_over);
  pat::Consent terms{held.doctor, question.hospital, {}, question.purpose.value, expires, input.uses.value_or(question.uses), question.id};
  if (held.scoped.value) return Decision{std::move(terms), std::move(records)};
  for (const pat::RecordName& record : records) terms.records.push_back(record.place);
  return Decision{std::move(terms)};
}

Result<Decision> unasked(const Wallet& wallet, const GrantInput& input, Time now) {
  const auto expires = input.until(now);
  if (input.hospital.empty() || input.purpose.empty() || !expires) return wallet.fail(Phrase::unasked_needs);
  if (input.choice.records.empty()) return wallet.fail(Phrase::nothing_chosen);
  TRY(const Identity doctor, find_doctor(wallet, input));
  TRY(const Identity hospital, wallet.hospital(input.hospital));
  TRY(auto places, parse_places(wallet, hospital, input.choice.records));
  return Decision{{doctor, hospital, std::move(places), input.purpose, *expires, input.uses.value_or(1)}};
}

Checked<std::vector<pat::HeldGrant>> make_grants(Wallet& wallet, roles::WriteSet& step, const Decision& decision, Time now) {
  if (!decision.everywhere.empty()) return pat::consent_to_all(step, wallet.self(), decision.terms, decision.everywhere, now, wallet.rng());
  TRY(pat::HeldGrant held, pat::consent(step, wallet.self(), decision.terms, now, wallet.rng()));
  return std::vector{std::move(held)};
}

std::vector<pat::PolicyId> ids_of_grants(const std::vector<pat::HeldGrant>& all) {
  std::vector<pat::PolicyId> ids;
  ids.reserve(all.size());
  for (const pat::HeldGrant& one : all) ids.push_back(one.policy.id);
  return ids;
}

GivenGrant given_grant(const Wallet& wallet, const pat::HeldGrant& held, std::size_t number) {
  const Policy& policy = held.policy;
  GivenGrant row{number,         to_hex(policy.id), {}, short_name(policy.doctor), short_name(policy.hospital), {}, policy.purpose.value,
                 policy.expires, policy.uses,       {}};
  row.given_by = representative_name(own_representation(wallet.step()).giver_of(policy));
  if (held.question != pat::QuestionId{}) row.question = to_hex(held.question);
  for (const RecordPlace& place : policy.records.items) row.records.push_back(to_string(place));
  // An answer for all hospitals may have hundreds of titles.
  const auto request = wallet.step().get(pat::questions, held.question);
  row.sentence = request && request->scoped.value
                     ? wallet.say(Phrase::grant_sentence,
                                  {doctor_in_words(wallet, policy.doctor), wallet.display_name(policy.hospital), to_text(policy.expires),
                                   times_in_words(wallet.language(), policy.uses), one_line(row.purpose),
                                   wallet.say(Phrase::grant_record_count, {std::to_string(row.records.size())})})
                     : grant_in_words(wallet.language(), wallet.step(), policy);
  return row;
}

Result<Reported<GivenConsent>> grant(Wallet& wallet, const GrantInput& input) {
  if (input.question.empty() && input.doctor.empty() && input.card.empty()) return wallet.fail(Phrase::grant_to_whom);
  const Time now = wall_clock();
  if (own_representation(wallet.step()).has_ended(now)) return wallet.refused(Phrase::not_granted, Reject::representation_ended);
  Reported<GivenConsent> report;
  TRY(const Decision decision, input.question.empty() ? unasked(wallet, input, now) : answer(wallet, input, now, report.troubles));
  const Identity& doctor = decision.terms.doctor;
  if (!input.is_sure && is_dismissed(wallet, doctor, report.troubles).value_or(false)) {
    return wallet.fail(Phrase::doctor_is_dismissed, {short_name(doctor), employer_of(wallet.step(), doctor)});
  }

  roles::WriteSet step = wallet.step();
  const auto made = make_grants(wallet, step, decision, now);
  if (!made) return wallet.refused(Phrase::not_granted, made.error());
  const auto ids = ids_of_grants(pat::grants_of(step));
  const auto numbers = pat::give_numbers(step, pat::NumberedList::given, ids);
  TRY_VOID(wallet.commit(step));
  const std::size_t earlier_troubles = report.troubles.size();
  send_letters(wallet, report.troubles);

  GivenConsent& output = report.output;
  for (const pat::HeldGrant& held : *made) {
    const std::size_t number = numbers.at(static_cast<std::size_t>(std::ranges::find(ids, held.policy.id) - ids.begin()));
    report.say(output.grants.emplace_back(given_grant(wallet, held, number)).sentence);
  }
  output.first = output.grants.front();
  output.policy = to_hex(policy_hash(made->front().policy));
  output.sent = report.troubles.size() == earlier_troubles;
  report.say(wallet.say(Phrase::how_to_revoke, {std::to_string(output.first.number)}));
  if (!output.sent) report.say(wallet.say(Phrase::grant_unsent));
  return report;
}

struct RevokeInput {
  std::string grant;

  void declare(const Command& command) {
    command.add_option("--grant,grant", grant, "The grant's id, or its number in caduceus patient grants");
  }
};

Result<Reported<PatientGrants>> grants(Wallet& wallet, const ListInput& input) {
  Freshness freshness = look_first(wallet, input.is_offline);
  roles::WriteSet step = wallet.step();
  const std::vector<pat::HeldGrant> held = pat::grants_of(step);
  const auto numbers = pat::give_numbers(step, pat::NumberedList::given, ids_of_grants(held));
  TRY_VOID(wallet.commit(step));

  auto uses = uses_of_grants(step);
  // Every grant ends with the representation.
  const Time now = own_representation(step).has_ended(wall_clock()) ? Time(UINT64_MAX) : wall_clock();
  std::map<Identity, std::optional<bool>> dismissals;
  Reported<PatientGrants> report;
  std::vector<std::vector<std::string>> rows;
  for (std::size_t i = 0; i < held.size(); ++i) {
    const Policy& policy = held[i].policy;
    const std::size_t used = uses[policy.id];
    const pat::GrantStanding standing = pat::standing_of(held[i], used, now);
    PatientGrantRow row{given_grant(wallet, held[i], numbers[i]), used, standing, held[i].revoked.has_value(), {}};
    if (!input.is_offline && standing <= pat::GrantStanding::used_up) {
      if (!dismissals.contains(policy.doctor)) dismissals[policy.doctor] = is_dismissed(wallet, policy.doctor, freshness.troubles);
      row.dismissed = dismissals[policy.doctor];
    }
    if (row.dismissed == true)
      row.given.sentence =
          wallet.say(Phrase::grant_to_dismissed, {doctor_in_words(wallet, policy.doctor), wallet.display_name(policy.hospital)});
    rows.push_back({std::to_string(numbers[i]), standing_in_words(wallet.language(), held[i], used, now), row.given.sentence});
    if (row.given.given_by)
      rows.push_back({"", "", wallet.say(Phrase::grant_given_by, {in_words(wallet.language(), *row.given.given_by)})});
    report.output.grants.push_back(std::move(row));
  }
  report.say_in_columns(rows);
  if (rows.empty()) report.say(wallet.say(Phrase::no_grants));
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

// Revokes a grant, and all others of the same answer. A hospital that does not answer is told later, and does not keep
// the others from being told now.
Result<Reported<RevokedConsent>> revoke(Wallet& wallet, const RevokeInput& input) {
  if (input.grant.empty()) return wallet.fail(Phrase::which_grant);
  roles::WriteSet step = wallet.step();
  std::vector<pat::HeldGrant> all = pat::grants_of(step);
  const auto id = choose_numbered(step, pat::NumberedList::given, input.grant, ids_of_grants(all));
  const auto named = id ? step.get(pat::grants, *id) : std::nullopt;
  if (!named) return wallet.refused(Phrase::not_revoked, Reject::grant_unknown);
  std::erase_if(all, [&](const pat::HeldGrant& one) {
    return named->question == pat::QuestionId{} ? one.policy.id != *id : one.question != named->question;
  });
  for (pat::HeldGrant& one : all) one.revocation = *pat::begin_revocation(step, wallet.self(), one.policy.id, wall_clock(), wallet.rng());
  TRY_VOID(wallet.commit(step));

  Reported<RevokedConsent> report(RevokedConsent{true, to_hex(*id), {}});
  std::set<Identity> silent;
  std::set<std::string> hospitals;
  for (const pat::HeldGrant& one : all) {
    report.output.grants.push_back(to_hex(one.policy.id));
    hospitals.insert(wallet.display_name(one.policy.hospital));
    if (silent.contains(one.policy.hospital)) continue;
    if (const auto sent = send_revocation(wallet, one.policy.id, *one.revocation); !sent) {
      silent.insert(one.policy.hospital);
      report.troubles.push_back(wallet.say(sent.error()));
    }
  }
  share_changes(wallet);
  if (!silent.empty()) return failure(wallet.say(Phrase::revocation_waits) + ": " + clinical::joined(report.troubles, "; "));
  report.say(wallet.say(Phrase::you_revoked,
                        {doctor_in_words(wallet, named->policy.doctor), clinical::joined({hospitals.begin(), hospitals.end()}, ", ")}));
  report.say(wallet.say(Phrase::seen_stays));
  return report;
}

}  // namespace

std::map<pat::PolicyId, std::size_t> uses_of_grants(const roles::WriteSet& step) {
  std::map<pat::PolicyId, std::size_t> uses;
  for (const pat::Access& access : pat::accesses_of(step)) {
    if (access.grant) ++uses[*access.grant];
  }
  return uses;
}

std::string doctor_in_words(Language language, const roles::WriteSet& step, const Identity& doctor) {
  const auto party = step.get(pat::correspondents, doctor);
  if (!party) return short_name(doctor);
  return say(language, Phrase::doctor_of, {short_name(doctor), short_name(party->relay)});
}

std::string doctor_in_words(const Wallet& wallet, const Identity& doctor) {
  const auto party = wallet.step().get(pat::correspondents, doctor);
  return party ? wallet.say(Phrase::doctor_of, {wallet.display_name(doctor), wallet.display_name(party->relay)})
               : wallet.display_name(doctor);
}

std::string times_in_words(Language language, std::size_t times) {
  return times == 1 ? say(language, Phrase::once) : say(language, Phrase::so_many_times, {std::to_string(times)});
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
  return say(language, Phrase::grant_sentence,
             {doctor_in_words(language, step, policy.doctor), short_name(policy.hospital), to_text(policy.expires),
              times_in_words(language, policy.uses), one_line(policy.purpose.value),
              records_in_words(step, policy.hospital, policy.records.items)});
}

std::string standing_in_words(Language language, const pat::HeldGrant& grant, std::size_t used, Time now) {
  switch (pat::standing_of(grant, used, now)) {
    case pat::GrantStanding::in_force:
      return say(language, Phrase::given_in_force, {std::to_string(used), std::to_string(grant.policy.uses)});
    case pat::GrantStanding::used_up: return say(language, Phrase::given_used_up);
    case pat::GrantStanding::ended: return say(language, Phrase::grant_ended);
    case pat::GrantStanding::being_revoked: return say(language, Phrase::grant_being_revoked, {short_name(grant.policy.hospital)});
    case pat::GrantStanding::revoked: return say(language, Phrase::grant_is_revoked);
  }
  return "";
}

void add_granting(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "grant", "Let a doctor read selected records for a limited time",
                            "patient grant 1 --dir pat-a --records 1.1,1.2 --hours 24 --uses 3", grant));
}

void add_grants(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "grants", "List the access that you have granted, with its use and status",
                            "patient grants --dir pat-a", grants));
  table.push_back(operation(Effect::writes, "revoke", "Revoke a grant, and wait for the hospital to confirm it",
                            "patient revoke 1 --dir pat-a", revoke));
}

}  // namespace caduceus
