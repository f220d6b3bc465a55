// caduceus patient grant, grants, revoke: consent, record by record (docs/protocol.md §6). She gives it as an answer to
// a doctor's request or unasked, sees what each grant is worth now, and takes it back.
#include "client/patient/patient_grants.h"

#include <nlohmann/json.hpp>

#include "client/operation/operation.h"
#include "client/operation/report.h"
#include "client/patient/patient_operations.h"
#include "client/patient/patient_sync.h"
#include "client/patient/wallet.h"
#include "core/base/shown_text.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

constexpr std::uint64_t ms_a_second = 1000;
constexpr std::uint64_t ms_an_hour = 3600 * ms_a_second;

struct GrantInput {
  std::string question;
  std::string doctor;
  std::filesystem::path card;
  std::string hospital;
  std::string purpose;
  std::string records;
  std::optional<std::uint64_t> hours;
  std::optional<std::uint64_t> seconds;
  std::optional<std::uint32_t> uses;
  bool is_sure = false;

  void declare(const Command& command) {
    const auto asked = command.add_option("--question,question", question,
                                          "the request that you answer: its number in caduceus patient requests, or its id");
    const auto by_name = command.add_option("--doctor", doctor, "without a request: the doctor's name, or his public file").excludes(asked);
    command.add_option("--card", card, "the same: what the doctor gave you, his public file or his licence")
        .excludes(asked)
        .excludes(by_name);
    command.add_option("--hospital", hospital, "without a request: where the records lie").excludes(asked);
    command.add_option("--purpose", purpose, "without a request: what for").excludes(asked);
    command.add_option("--records", records, "which of your records, 1.1,1.2").required();
    const auto in_hours =
        command.add_option("--hours", hours, "for how long; without it, as long as the doctor asked for").range(1, std::uint64_t{24} * 366);
    command.add_option("--seconds", seconds, "the same").excludes(in_hours).positive();
    command.add_option("--uses", uses, "how often; without it, as often as the doctor asked for, or once").range(1, Policy::most_uses);
    command.add_flag("--yes", is_sure, "also to a doctor whose hospital has dismissed him");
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

Result<pat::Consent> answer(const Wallet& wallet, const GrantInput& input, Time now) {
  TRY(const pat::HeldQuestion held, find_open_question(wallet, input.question, Phrase::not_granted));
  const roles::GrantQuestion& question = held.question;
  TRY(auto places, parse_places(wallet, question.hospital, input.records));
  const Time expires = input.until(now).value_or(question.until);
  if (expires <= now) return wallet.fail(Phrase::asked_time_is_over);
  return pat::Consent{.doctor = held.doctor,
                      .hospital = question.hospital,
                      .records = std::move(places),
                      .purpose = question.purpose.value,
                      .expires = expires,
                      .uses = input.uses.value_or(question.uses),
                      .question = question.id};
}

Result<pat::Consent> unasked(const Wallet& wallet, const GrantInput& input, Time now) {
  const auto expires = input.until(now);
  if (input.hospital.empty() || input.purpose.empty() || !expires) return wallet.fail(Phrase::unasked_needs);
  TRY(const Identity doctor, find_doctor(wallet, input));
  TRY(const Identity hospital, wallet.hospital(input.hospital));
  TRY(auto places, parse_places(wallet, hospital, input.records));
  return pat::Consent{.doctor = doctor,
                      .hospital = hospital,
                      .records = std::move(places),
                      .purpose = input.purpose,
                      .expires = *expires,
                      .uses = input.uses.value_or(1)};
}

// Returns the number that the grant has in the list of grants.
std::size_t number_of(roles::WriteSet& step, const pat::PolicyId& id) {
  std::vector<pat::PolicyId> ids;
  for (const pat::HeldGrant& one : pat::grants_of(step)) ids.push_back(one.policy.id);
  const auto numbers = pat::give_numbers(step, pat::NumberedList::given, ids);
  return numbers.at(static_cast<std::size_t>(std::ranges::find(ids, id) - ids.begin()));
}

Result<Report> grant(Wallet& wallet, const GrantInput& input) {
  if (input.question.empty() && input.doctor.empty() && input.card.empty()) return wallet.fail(Phrase::grant_to_whom);
  const Time now = wall_clock();
  TRY(const pat::Consent given, input.question.empty() ? unasked(wallet, input, now) : answer(wallet, input, now));
  std::vector<std::string> troubles;
  if (!input.is_sure && is_dismissed(wallet, given.doctor, troubles).value_or(false)) {
    return wallet.fail(Phrase::doctor_is_dismissed, {short_name(given.doctor), employer_of(wallet.step(), given.doctor)});
  }

  roles::WriteSet step = wallet.step();
  const auto held = pat::consent(step, wallet.self(), given, now, wallet.rng());
  if (!held) return wallet.refused(Phrase::not_granted, held.error());
  const std::size_t number = number_of(step, held->policy.id);
  TRY_VOID(wallet.commit(step));
  std::vector<std::string> unsent;
  send_letters(wallet, unsent);

  const Policy& policy = held->policy;
  std::vector<std::string> places;
  places.reserve(policy.records.items.size());
  for (const RecordPlace& place : policy.records.items) places.push_back(to_string(place));
  const std::string sentence = grant_in_words(wallet.language(), wallet.step(), policy);
  Report report{{"grant", "", to_hex(policy.id)},
                {"number", "", number},
                {"policy", "", to_hex(policy_hash(policy))},
                {"doctor", "", short_name(policy.doctor)},
                {"hospital", "", short_name(policy.hospital)},
                {"records", "", places},
                {"uses", "", policy.uses},
                {"expires", "", policy.expires},
                {"sent", "", unsent.empty()},
                {"sentence", "", sentence}};
  report.say(sentence).say(wallet.say(Phrase::how_to_revoke, {std::to_string(number)}));
  if (!unsent.empty()) report.say(wallet.say(Phrase::grant_unsent));
  report.troubles = std::move(troubles);
  report.troubles.insert(report.troubles.end(), unsent.begin(), unsent.end());
  return report;
}

using nlohmann::json;

struct RevokeInput {
  std::string grant;

  void declare(const Command& command) {
    command.add_option("--grant,grant", grant, "which one: its number in caduceus patient grants, or its id");
  }
};

json to_json(const pat::HeldGrant& held, std::size_t number, std::size_t used, Time now, const std::string& sentence) {
  const Policy& policy = held.policy;
  std::vector<std::string> places;
  places.reserve(policy.records.items.size());
  for (const RecordPlace& place : policy.records.items) places.push_back(to_string(place));
  return {{"number", number},
          {"grant", to_hex(policy.id)},
          {"doctor", short_name(policy.doctor)},
          {"hospital", short_name(policy.hospital)},
          {"records", places},
          {"purpose", policy.purpose.value},
          {"expires", policy.expires.value()},
          {"uses", policy.uses},
          {"used", used},
          {"state", name_of(pat::standing_of(held, used, now))},
          {"revoked", held.revoked.has_value()},
          {"sentence", sentence}};
}

Result<Report> grants(Wallet& wallet, const ListInput& input) {
  const Freshness freshness = look_first(wallet, input.is_offline);
  roles::WriteSet step = wallet.step();
  const std::vector<pat::HeldGrant> held = pat::grants_of(step);
  std::vector<pat::PolicyId> ids;
  ids.reserve(held.size());
  for (const pat::HeldGrant& one : held) ids.push_back(one.policy.id);
  const auto numbers = pat::give_numbers(step, pat::NumberedList::given, ids);
  TRY_VOID(wallet.commit(step));

  auto uses = uses_of_grants(step);
  const Time now = wall_clock();
  json all = json::array();
  std::vector<std::vector<std::string>> rows;
  for (std::size_t i = 0; i < held.size(); ++i) {
    const std::size_t used = uses[held[i].policy.id];
    std::string sentence = grant_in_words(wallet.language(), step, held[i].policy);
    all.push_back(to_json(held[i], numbers[i], used, now, sentence));
    rows.push_back({std::to_string(numbers[i]), standing_in_words(wallet.language(), held[i], used, now), std::move(sentence)});
  }
  Report report{{"grants", "", std::move(all)}};
  report.say_in_columns(rows);
  if (rows.empty()) report.say(wallet.say(Phrase::no_grants));
  add_freshness(wallet, freshness, report);
  return report;
}

Result<Report> revoke(Wallet& wallet, const RevokeInput& input) {
  if (input.grant.empty()) return wallet.fail(Phrase::which_grant);
  roles::WriteSet step = wallet.step();
  std::vector<pat::PolicyId> ids;
  for (const pat::HeldGrant& one : pat::grants_of(step)) ids.push_back(one.policy.id);
  const auto id = choose_numbered(step, pat::NumberedList::given, input.grant, ids);
  if (!id) return wallet.refused(Phrase::not_revoked, Reject::grant_unknown);
  const auto revocation = pat::begin_revocation(step, wallet.self(), *id, wall_clock(), wallet.rng());
  if (!revocation) return wallet.refused(Phrase::not_revoked, revocation.error());
  TRY_VOID(wallet.commit(step));
  if (const auto sent = send_revocation(wallet, *id, *revocation); !sent) {
    return failure(wallet.say(Phrase::revocation_waits) + ": " + wallet.say(sent.error()));
  }
  const Policy policy = wallet.step().get(pat::grants, *id)->policy;
  const std::string doctor = doctor_in_words(wallet.language(), wallet.step(), policy.doctor);
  return Report{{"revoked", "", true},
                {"grant", "", to_hex(*id)},
                {"", "", wallet.say(Phrase::you_revoked, {doctor, short_name(policy.hospital)})},
                {"", "", wallet.say(Phrase::seen_stays)}};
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

std::string name_of(pat::GrantStanding standing) {
  switch (standing) {
    case pat::GrantStanding::in_force: return "in_force";
    case pat::GrantStanding::used_up: return "used_up";
    case pat::GrantStanding::ended: return "ended";
    case pat::GrantStanding::being_revoked: return "being_revoked";
    case pat::GrantStanding::revoked: return "revoked";
  }
  return "";
}

void add_granting(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation("grant", "let a doctor read some records, for a while",
                            "patient grant 1 --dir pat-a --records 1.1,1.2 --hours 24 --uses 3", grant));
}

void add_grants(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation("grants", "what you granted, how often it was used, and what has ended", "patient grants --dir pat-a", grants));
  table.push_back(
      operation("revoke", "take a grant back; the hospital has it on disk when this ends", "patient revoke 1 --dir pat-a", revoke));
}

}  // namespace caduceus
