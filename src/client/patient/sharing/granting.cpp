// caduceus patient grant, extend: consent for a doctor or a care team, record by record (docs/protocol.md §6, §17).
#include "client/patient/consent/consent_upkeep.h"
#include "client/patient/consent/following.h"
#include "client/patient/consent/name_upkeep.h"
#include "client/patient/consent/pending_erasures.h"
#include "client/patient/consent/sharing_offers.h"
#include "client/patient/consent/stop_upkeep.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/session/devices.h"
#include "client/patient/sharing/patient_grants.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/session/own_standings.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct GivenConsent {
  Flattened<GivenGrant> first;
  std::string policy;  // of the first grant
  std::vector<GivenGrant> grants;
  bool sent = false;
  std::vector<Message> shortfalls;  // in what the grants are less than was chosen
  std::vector<std::string> told{};  // the hospitals that now know what to look for
  std::vector<std::string> not_followed{};  // those that would have had to be told
  CADUCEUS_KEYS(GivenConsent, first, policy, grants, sent, shortfalls, told, not_followed);
};
struct ExtendedConsent {
  std::vector<GivenGrant> grants;  // further ones, if any were needed
  bool sent = false;
  std::vector<Message> shortfalls;
  std::vector<std::string> told{}, not_followed{};  // as in GivenConsent
  CADUCEUS_KEYS(ExtendedConsent, grants, sent, shortfalls, told, not_followed);
};

Option declare_telling(const Command& command, bool& tells) {
  return command.add_flag("--tell-hospitals", tells,
                          "Tell other hospitals what a sensitive record hides, by codes with which their staff could confirm a guess"_t);
}

struct GrantInput {
  std::string question, doctor, team, hospital, purpose;
  std::filesystem::path card;
  RecordChoice choice;
  bool follows = false, tells_hospitals = false;
  std::vector<std::string> topics, hospitals;
  std::optional<std::uint64_t> days, hours, seconds;
  std::optional<std::uint32_t> uses;
  bool is_sure = false;

  void declare(const Command& command) {
    const auto asked =
        command.add_option("--question,question", question, "The request's id, or its number in caduceus patient requests"_t);
    const auto by_name =
        command.add_option("--doctor", doctor, "Without a request: the doctor's account name or public file"_t).excludes(asked);
    const auto by_file = command.add_option("--card", card, "Without a request: the public file or licence that the doctor gave you"_t)
                             .excludes(asked)
                             .excludes(by_name);
    const auto to_team = command.add_option("--team", team, "Share with the clinical staff of this hospital, for up to 90 days"_t)
                             .excludes(asked)
                             .excludes(by_name)
                             .excludes(by_file);
    command.add_option("--hospital", hospital, "Without a request: the hospital that stores the records"_t).excludes(asked);
    command.add_option("--purpose", purpose, "Without a request: the purpose of the access"_t).excludes(asked);
    choice.declare(command);
    const auto follow =
        command.add_flag("--follow", follows, "Also share later records of the topics, which can then be read before you have seen them"_t);
    declare_topics(command, topics);
    command
        .add_option(
            "--hospitals", hospitals,
            "Where to follow, or else to look for stops, or 'none'; by default all your hospitals that you have not excluded or left out"_t)
        .delimiter(',');
    declare_telling(command, tells_hospitals).needs(follow);
    const auto in_hours =
        command.add_option("--hours", hours, "How many hours the access lasts; by default as long as the doctor requested"_t)
            .range(1, std::uint64_t{24} * 366);
    const auto in_days = command.add_option("--days", days, "How many days the access lasts"_t).excludes(in_hours).range(1, 366);
    command.add_option("--seconds", seconds, "How many seconds the access lasts"_t).excludes(in_hours).excludes(in_days).positive();
    command.add_option("--uses", uses, "How many times the records may be fetched; by default as requested, or once"_t)
        .range(1, Policy::most_uses)
        .excludes(follow)
        .excludes(to_team);
    command.add_flag("--yes", is_sure, "Share even if the doctor's hospital has dismissed them"_t);
  }
  [[nodiscard]] std::optional<Time> until(Time now) const {
    if (days) return now + *days * 86'400'000;
    if (hours) return now + *hours * 3'600'000;
    if (seconds) return now + *seconds * 1000;
    return std::nullopt;
  }
};

struct ConsentPlan {
  ProposalScope scope{};
  pat::ConsentChoice choice{};
  std::optional<JudgedRecords> judged{};  // none if the consent does not depend on what any record says
  bool lacks_updates = false;  // of a chosen record
};

// A doctor's file is a public file or a licence.
Result<Identity> unasked_reader(const Wallet& wallet, const GrantInput& input) {
  if (!input.team.empty()) {
    TRY(const std::set<Identity> team, linked_hospitals(wallet, {input.team}));
    return *team.begin();
  }
  if (input.card.empty() && !std::filesystem::is_regular_file(input.doctor)) return find_doctor(wallet, input.doctor);
  const std::filesystem::path file = input.card.empty() ? std::filesystem::path(input.doctor) : input.card;
  if (const auto licence = load<SignedLicence>(file, "a licence"_t)) return find_doctor(wallet, to_string(licence->licence.doctor));
  TRY(const Member member, load_member(file));
  return find_doctor(wallet, to_string(member.identity));
}

Result<ConsentPlan> plan_answer(const Wallet& wallet, const GrantInput& input, Time now) {
  TRY(const pat::HeldQuestion held, find_open_question(wallet, input.question, "the grant was not made"_t));
  const roles::GrantQuestion& asked = held.question;
  const Time expires = input.until(now).value_or(asked.until);
  if (expires <= now) return failure("the time that the doctor asked for is over: set a duration with --hours"_t);
  return ConsentPlan{proposal_scope(held), {held.doctor, asked.purpose.value, expires, input.uses.value_or(asked.uses), asked.id}};
}

Result<ConsentPlan> plan_unasked(const Wallet& wallet, const GrantInput& input, Time now) {
  const auto expires = input.until(now);
  if (input.purpose.empty() || !expires) return failure("without a request, give --purpose, and --hours or --days"_t);
  if (!input.team.empty() && distance(now, *expires) > longest_team_grant)
    return failure("a care team can be given access for at most 90 days"_t);
  TRY(const Identity reader, unasked_reader(wallet, input));
  ConsentPlan plan{{reader}, {reader, input.purpose, *expires, input.uses.value_or(1)}};
  if (!input.team.empty()) plan.scope.wanted.topics = clinical::topics_to_follow(0);
  if (!input.hospital.empty()) {
    TRY(plan.scope.hospital, wallet.hospital(input.hospital));
  }
  return plan;
}

void judge_all_records(Wallet& wallet, ConsentPlan& plan, std::vector<Message>& troubles) {
  LongRecords long_records = fetch_long_records(wallet, troubles);
  plan.judged.emplace(wallet.step(), std::move(long_records), wallet.language(), wall_clock());
}

// Says what following will not bring, because of what the patient left out.
void warn_of_limits(const Wallet& wallet, const ConsentPlan& plan, std::vector<Message>& troubles) {
  const clinical::Texts hidden = plan.judged->hidden_conditions(plan.choice);
  if (!hidden.empty())
    troubles.push_back(Failure(
        "You left out these conditions, so a new record that names one may wait for your decision, unless it has a new allergy: {0}."_t,
        {one_line(clinical::Formatter(wallet.language()).list(hidden))}));
  for (const Identity& hospital : pat::visited(wallet.step())) {
    if (!plan.choice.followed.contains(hospital))
      troubles.push_back(
          Message("New records at {1} do not reach {0}."_t, {doctor_in_words(wallet, plan.choice.reader), wallet.display_name(hospital)}));
  }
}

void warn_of_pending_erasures(Wallet& wallet, const pat::RecordNames& chosen, std::vector<Message>& troubles) {
  const std::set<std::string> hidden = pending_erasures(wallet);
  for (const pat::RecordName& one : chosen) {
    if (!hidden.contains(to_string(one))) continue;
    troubles.push_back(
        Failure("The hospital plans to erase record {0}. Doctors cannot read it unless that is cancelled."_t, {to_string(one)}));
  }
}

Result<ConsentPlan> decide_grant(Wallet& wallet, const GrantInput& input, std::vector<Message>& troubles) {
  // Nobody has seen a proposal yet, so this one may have the newest records.
  const bool is_unseen = input.question.empty() && input.choice.records.empty() && input.choice.seen.empty();
  const bool has_topics = input.follows || !input.team.empty() || !input.topics.empty();
  if (is_unseen && has_topics) troubles = look_first(wallet, false).troubles;
  if (pat::is_loading(wallet.step())) finish_loading(wallet, troubles);
  TRY(ConsentPlan plan, input.question.empty() ? plan_unasked(wallet, input, wall_clock()) : plan_answer(wallet, input, wall_clock()));
  clinical::Topics& topics = plan.scope.wanted.topics;
  const clinical::Topics followed = input.topics.empty() ? usual_topics(plan.scope) : clinical::topics_named(input.topics);
  // Whoever names records chose from the proposal for the request or team, so an old record of a further topic was not withheld.
  const bool keeps_proposal = topics != 0 && (input.topics.empty() || !input.choice.records.empty());
  const bool proposes_named_topics = !input.topics.empty() && input.choice.records.empty();
  if (has_topics && !keeps_proposal) topics = proposes_named_topics ? followed : clinical::topics_to_propose(followed);
  const bool has_proposal = !plan.scope.hospital || topics != 0;
  if (has_proposal || pat::visited(wallet.step()).size() > 1) judge_all_records(wallet, plan, troubles);
  const auto offered = has_proposal ? proposal_for(wallet.step(), *plan.judged, plan.scope) : std::vector<ProposedRecord>();
  TRY_VOID(choose_records(wallet, plan.scope, offered, input.choice, {}, plan.choice, troubles));
  if (plan.judged) plan.choice.withheld.merge(sensitive_elsewhere(wallet.step(), *plan.judged, plan.scope));
  plan.lacks_updates = plan.judged && (input.choice.may_lack_updates || !has_proposal);
  TRY_VOID(include_hospitals(wallet, input.hospitals, plan.choice));
  if (input.follows) {
    plan.choice.topics = followed;
    TRY_VOID(follow_in_scope(plan.scope, !input.hospitals.empty(), plan.choice));
    warn_of_limits(wallet, plan, troubles);
  } else if (plan.choice.chosen.empty()) {
    return failure("no record is chosen: name some with --records"_t);
  }
  warn_of_pending_erasures(wallet, plan.choice.chosen, troubles);
  plan.choice.patient = stated_name(wallet.step());
  return plan;
}

// Makes the grants of a new consent, or adds to an `earlier` one. A hospital that did not confirm its list is offered again later.
Checked<std::vector<pat::GrantView>> make_consent(Wallet& wallet, roles::WriteSet& step, const pat::ConsentChoice& choice,
                                                  const ConcernedHospitals& concerned, std::span<const pat::GrantView> earlier) {
  TRY(auto made, earlier.empty() ? pat::give_consent(step, wallet.self(), choice, wall_clock(), wallet.rng())
                                 : pat::extend_consent(step, wallet.self(), earlier, choice, wall_clock(), wallet.rng()));
  const std::vector<pat::GrantView> given = concerned.told.empty() ? made : pat::open_grants_by_reader(step, wall_clock())[choice.reader];
  for (const Identity& hospital : concerned.told) pat::note_answer(step, given, hospital, true);
  const pat::HeldGrant& first = earlier.empty() ? made.front().held : earlier.front().held;
  for (const Identity& hospital : pat::visited(step)) {
    const bool is_wanted = choice.followed.contains(hospital) || concerned.unconfirmed.contains(hospital);
    if (is_wanted || concerned.untold.contains(hospital) || (earlier.empty() && !choice.followed.empty()))
      note_following_wish(step, first, hospital, is_wanted);
  }
  return made;
}

void report_concerned(const Wallet& wallet, const ConcernedHospitals& concerned, ExtendedConsent& output) {
  for (const Identity& one : concerned.told) output.told.push_back(short_name(one));
  for (const Identity& one : concerned.untold) output.not_followed.push_back(short_name(one));
  for (const Identity& one : concerned.unconfirmed) output.not_followed.push_back(short_name(one));
  if (!concerned.untold.empty())
    output.shortfalls.push_back(Message(
        "New records at {0} are not shared, not even allergies, because they could name something that you keep private. To share them, use --tell-hospitals."_t,
        {hospitals_in_words(wallet, concerned.untold)}));
  if (!concerned.unconfirmed.empty())
    output.shortfalls.push_back(
        Message("{0} could not be told what to look for, so new records from there are not shared. Try again later."_t,
                {hospitals_in_words(wallet, concerned.unconfirmed)}));
}

void say_told(const Wallet& wallet, const std::set<Identity>& told, Report& report) {
  if (!told.empty())
    report.say(wallet.say("{0} will hold back new records that name what you keep private."_t, {hospitals_in_words(wallet, told)}));
}

// Says what the reader learns beyond the chosen records.
void say_consequences(const Wallet& wallet, std::span<const pat::GrantView> made, Report& report) {
  clinical::Topics followed = 0;
  bool marks_changes = false;
  for (const pat::GrantView& one : made) {
    followed |= one.topics();
    marks_changes = marks_changes || (one.topics() == 0 && one.is_version_2());
  }
  if (followed != 0)
    report.say(wallet.say(
        "A new record that is not labelled sensitive can be read before you have seen it, and may name something that you left out in other words or at another hospital."_t));
  if ((followed & bit_of(clinical::Topic::documents)) != 0)
    report.say(wallet.say("New letters and reports are shared, too. A PDF or picture cannot be checked for what you left out."_t));
  if (marks_changes)
    report.say(wallet.say("If a shared entry changes later, the reader can be told that it may be outdated, but not how it changed."_t));
}

Result<ExtendedConsent> make_and_send(Wallet& wallet, ConsentPlan& plan, bool tells_hospitals, std::span<const pat::GrantView> earlier,
                                      Report& report) {
  pat::ConsentChoice& choice = plan.choice;
  const ConcernedHospitals concerned =
      choice.followed.empty() ? ConcernedHospitals{} : prepare_hospitals(wallet, *plan.judged, tells_hospitals, choice);
  ExtendedConsent output;
  report_concerned(wallet, concerned, output);
  if (earlier.empty() && choice.chosen.empty() && choice.followed.empty()) return failure(joined_messages(output.shortfalls, " "));
  std::ranges::move(shortfalls_of(wallet, choice), std::back_inserter(output.shortfalls));
  roles::WriteSet step = wallet.step();
  const auto made = make_consent(wallet, step, choice, concerned, earlier);
  if (!made) return failure("the grant was not made"_t, made.error());
  if (const auto until = own_representation(step).until; until && *until < choice.expires)
    output.shortfalls.push_back(Message("Sharing will end earlier, on {0}, when you stop acting for this patient."_t, {to_text(*until)}));
  for (const pat::GrantView& one : *made) {
    if (one.is_without_records() || !pat::standing_at(step, one.hospital()).standing.suspends_grants()) continue;
    output.shortfalls.push_back(
        Failure("Sharing is paused at {0}, so the doctor cannot read your records there."_t, {wallet.display_name(one.hospital())}));
  }
  const auto numbers = number_grants(step);
  TRY_VOID(wallet.commit(step));

  if (plan.lacks_updates) mark_outdated_entries(wallet, report.troubles);
  const std::size_t earlier_troubles = report.troubles.size();
  std::set<Identity> hospitals;
  for (const pat::RecordName& one : choice.chosen) hospitals.insert(one.hospital);
  // Other devices learn of a release before any read under it is logged.
  if (!earlier.empty()) share_changes(wallet);
  tell_sharing_choices(wallet, hospitals, report.troubles);
  if (choice.reader.role == Role::hospital) deliver_team_grants(wallet, report.troubles);
  send_letters(wallet, report.troubles);
  output.sent = report.troubles.size() == earlier_troubles;
  report.troubles.insert(report.troubles.end(), output.shortfalls.begin(), output.shortfalls.end());
  for (const pat::GrantView& one : *made)
    report.say(output.grants.emplace_back(given_grant(wallet, one, numbers.at(one.held.policy.id))).sentence);
  say_told(wallet, concerned.told, report);
  say_consequences(wallet, *made, report);
  if (!output.sent) report.say(wallet.say("the doctor gets it with the next sync"_t));
  return output;
}

Result<void> check_may_grant(const Wallet& wallet) {
  if (own_representation(wallet.step()).has_ended(wall_clock())) return failure("the grant was not made"_t, Reject::representation_ended);
  return {};
}

Result<Reported<GivenConsent>> run_grant(Wallet& wallet, const GrantInput& input) {
  if ((input.question + input.doctor + input.team).empty() && input.card.empty())
    return failure("which request are you answering? See caduceus patient requests. Without a request, give --doctor"_t);
  TRY_VOID(check_may_grant(wallet));
  const RecordsClient::Sparing sparing(wallet.hospitals());
  Reported<GivenConsent> report;
  TRY(ConsentPlan plan, decide_grant(wallet, input, report.troubles));
  const pat::ConsentChoice& choice = plan.choice;
  if (!input.is_sure && input.team.empty() && is_dismissed(wallet, choice.reader, report.troubles).value_or(false))
    return failure("{0} no longer works at {1}. If you still want to grant this, add --yes"_t,
                   {short_name(choice.reader), employer_of(wallet.step(), choice.reader)});
  TRY(const ExtendedConsent made, make_and_send(wallet, plan, input.tells_hospitals, {}, report));
  TRY(const pat::HeldGrant first, GrantNumber{made.grants.front().grant}.find(wallet, "the grant was not made"_t));
  report.output = {made.grants.front(), to_hex(policy_hash(first.policy)), made.grants, made.sent, made.shortfalls, made.told,
                   made.not_followed};
  report.say(wallet.say("to revoke it: caduceus patient revoke {0}"_t, {std::to_string(report.output.first.number)}));
  return report;
}

struct ExtendInput {
  GrantNumber grant;
  RecordChoice choice;
  std::vector<std::string> hospitals;
  bool tells_hospitals = false;

  void declare(const Command& command) {
    grant.declare(command);
    choice.declare(command);
    command.add_option("--hospitals", hospitals, "Follow at these hospitals, too"_t).delimiter(',');
    declare_telling(command, tells_hospitals);
  }
};

// Only the records of the hospitals that are added are proposed. Those that the consent has there are chosen again.
Result<void> decide_extension(Wallet& wallet, const ExtendInput& input, std::span<const pat::GrantView> consent, ConsentPlan& plan,
                              std::vector<Message>& troubles) {
  pat::ConsentChoice& choice = plan.choice;
  if (!input.hospitals.empty() && choice.topics == 0) return failure("this grant does not follow: give a new one with --follow"_t);
  TRY(choice.followed, linked_hospitals(wallet, input.hospitals));
  const ProposalScope scope{choice.reader, {}, {clinical::topics_to_propose(choice.topics)}};
  judge_all_records(wallet, plan, troubles);
  plan.lacks_updates = input.choice.may_lack_updates;
  std::vector<ProposedRecord> offered = proposal_for(wallet.step(), *plan.judged, scope);
  const std::set<std::string> shared = covered_names(pat::shared_records(wallet.step(), consent));
  RecordChoice records = input.choice;
  for (ProposedRecord& row : offered) {
    if (std::ranges::none_of(choice.followed, [&](const Identity& one) { return short_name(one) == row.hospital; })) {
      row.proposed = row.fits = row.unread = false;
    } else if (shared.contains(row.record)) {
      records.add += (records.add.empty() ? "" : ",") + row.record;
      row.updated_by.clear();
    }
  }
  TRY_VOID(choose_records(wallet, scope, offered, records, shared, choice, troubles));
  if (choice.chosen.empty() && choice.followed.empty()) return failure("no record is chosen: name some with --records"_t);
  return {};
}

// Ends the pause at each hospital where the reader's grants follow.
Result<void> tell_paused_hospitals(Wallet& wallet, const Identity& reader, Reported<ExtendedConsent>& report) {
  roles::WriteSet step = wallet.step();
  const std::vector<pat::GrantView> given = pat::open_grants_by_reader(step, wall_clock())[reader];
  std::set<Identity> hospitals;
  for (const pat::GrantView& one : given) {
    if (one.topics() != 0 && pat::is_paused(step, reader, one.hospital())) hospitals.insert(one.hospital());
  }
  if (hospitals.empty()) return failure("No hospital of this consent waits to be told what to look for."_t);
  for (const Identity& hospital : hospitals) pat::note_answer(step, given, hospital, true);
  TRY_VOID(wallet.commit(step));
  look_after_name_lists(wallet, report.troubles);
  share_changes(wallet);
  report.output.sent = std::erase_if(hospitals, [&](const Identity& one) { return !has_name_list(wallet.step(), {reader, one}); }) == 0;
  for (const Identity& one : hospitals) report.output.told.push_back(short_name(one));
  say_told(wallet, hospitals, report);
  check_coverage(wallet, report.troubles);
  return {};
}

Result<Reported<ExtendedConsent>> run_extend(Wallet& wallet, const ExtendInput& input) {
  TRY_VOID(check_may_grant(wallet));
  const RecordsClient::Sparing sparing(wallet.hospitals());
  Reported<ExtendedConsent> report;
  // Another device may have revoked the consent.
  if (const auto current = replicate(wallet, report.troubles); !current) report.troubles.push_back(current.error());
  TRY(const std::vector<pat::GrantView> consent, input.grant.consent(wallet, "the grant was not made"_t));
  auto choice = pat::extension_of(wallet.step(), consent, wall_clock());
  if (!choice)
    return choice.error() == Reject::right_unknown
               ? failure("This device does not know yet what the grant covers; it may include later records."_t)
               : failure("the grant was not made"_t, choice.error());
  if (input.tells_hospitals && input.hospitals.empty()) {
    TRY_VOID(tell_paused_hospitals(wallet, choice->reader, report));
    if ((input.choice.records + input.choice.add).empty()) return report;
  }
  ConsentPlan plan{{}, *choice};
  TRY_VOID(decide_extension(wallet, input, consent, plan, report.troubles));
  TRY(report.output, make_and_send(wallet, plan, input.tells_hospitals, consent, report));
  look_after_name_lists(wallet, report.troubles);
  if (!report.output.sent || (plan.choice.chosen.empty() && plan.choice.followed.empty())) return report;
  check_coverage(wallet, report.troubles);
  if (report.output.grants.empty()) report.say(wallet.say("This is now shared with {0}."_t, {doctor_in_words(wallet, choice->reader)}));
  return report;
}

}  // namespace

Result<Identity> find_doctor(const Wallet& wallet, const std::string& text) {
  const std::string wanted = trimmed_id(text);
  std::vector<std::string> names;
  Identity found;
  wallet.step().for_each_under(pat::doctors, {}, [&](const Identity& doctor, const Responder& agreement) {
    const std::string name = short_name(doctor);
    const bool is_whole = wanted == name || wanted == to_string(doctor);
    if (!agreement.is_active() || (!is_whole && !name.starts_with(wanted + "."))) return true;
    if (is_whole) names.clear();
    names.push_back(name);
    found = doctor;
    return !is_whole;
  });
  if (names.empty())
    return failure(
        "{0} has to ask you once (caduceus doctor ask), and you both sync: from then on you can share records without a request"_t,
        {wanted});
  if (names.size() > 1) return failure("several doctors are called {0}: write one of {1}"_t, {wanted, ShownValue(names).text()});
  return found;
}

void add_granting(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "grant", "Let a doctor read selected records for a limited time"_t,
                            "patient grant 1 --dir pat-a --records 1.1,1.2 --hours 24 --uses 3", run_grant));
  table.push_back(operation(Effect::writes, "extend", "Add records or hospitals to a grant, until it ends"_t,
                            "patient extend 1 --dir pat-a --records h1:1.2", run_extend));
}

}  // namespace caduceus
