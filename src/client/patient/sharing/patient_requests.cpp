// caduceus patient requests, proposal, deny: what doctors ask for, and the records that fit (docs/protocol.md §6).
#include "client/patient/consent/following.h"
#include "client/patient/consent/patient_proposal.h"
#include "client/patient/consent/pending_erasures.h"
#include "client/patient/records/own_records.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/session/wallet_names.h"
#include "client/patient/sharing/patient_grants.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/base/sort_by.h"
#include "core/roles/consent_request.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

constexpr std::uint64_t hour = 3'600'000;  // ms

struct OfferedRecord {
  std::string place;
  std::string title;
  std::string date;
  CADUCEUS_KEYS(OfferedRecord, place, title, date);
};
struct PatientRequestRow {
  std::size_t number = 0;
  std::string question;
  std::string sentence;
  std::string doctor;
  std::string works_at;
  std::optional<bool> dismissed;  // null: not known
  std::string hospital;  // empty: all
  std::optional<std::string> scope;  // topics and period, in words
  std::optional<std::string> passed_by;
  std::optional<std::string> passed_by_works_at;
  std::string purpose;
  std::string words;
  std::uint64_t hours = 0;
  std::uint32_t uses = 0;
  std::vector<OfferedRecord> records_there;
  CADUCEUS_KEYS(PatientRequestRow, number, question, sentence, doctor, works_at, dismissed, hospital, scope, passed_by, passed_by_works_at,
                purpose, words, hours, uses, records_there);
};
struct PatientRequests {
  std::vector<PatientRequestRow> requests;
  std::vector<std::string> agreeing;
  std::optional<Time> as_of;
  CADUCEUS_KEYS(PatientRequests, requests, agreeing, as_of);
};
struct DeniedRequest {
  std::string denied;
  bool sent = false;
  CADUCEUS_KEYS(DeniedRequest, denied, sent);
};

struct DenyInput {
  std::string question;
  std::string words;

  void declare(const Command& command) {
    command.add_option("--question,question", question, "The request's id, or its number in caduceus patient requests"_t);
    command.add_option("--words", words, "A message for the doctor"_t);
  }
};

std::uint64_t hours_of(const pat::HeldQuestion& held) {
  const std::uint64_t until = held.question.until.value();
  return (until - std::min(until, held.sent.value()) + hour - 1) / hour;
}

PatientRequestRow request_row(const Wallet& wallet, const pat::HeldQuestion& held, std::size_t number, std::optional<bool> dismissed) {
  const roles::GrantQuestion& question = held.question;
  const auto& scoped = held.scoped.value;
  PatientRequestRow row{number,
                        to_hex(question.id),
                        {},
                        short_name(held.doctor),
                        employer_of(wallet.step(), held.doctor),
                        dismissed,
                        scoped ? "" : short_name(question.hospital),
                        {},
                        {},
                        {},
                        question.purpose.value,
                        question.words.value,
                        hours_of(held),
                        question.uses,
                        {}};
  if (scoped) row.scope = scope_in_words(clinical::Formatter(wallet.language()), clinical_scope(scoped->scope));
  if (scoped && scoped->passed_by) {
    row.passed_by = short_name(*scoped->passed_by);
    row.passed_by_works_at = employer_of(wallet.step(), *scoped->passed_by);
    row.sentence = wallet.say("Passed on by {0}."_t, {doctor_in_words(wallet, *scoped->passed_by)}) + " ";
  }
  std::string who = doctor_in_words(wallet, held.doctor);
  if (dismissed == true) who += wallet.say(", who no longer works at {0},"_t, {row.works_at});
  const std::string where = scoped ? wallet.say("all hospitals ({0})"_t, {*row.scope}) : wallet.display_name(question.hospital);
  // The doctor's words come last: nothing in them passes for what they stand before.
  row.sentence += wallet.say(
      "{0} asks for records of {1}, for {2} h, {3}: {4} (\"{5}\")"_t,
      {who, where, std::to_string(row.hours), times_in_words(wallet.language(), row.uses), one_line(row.purpose), one_line(row.words)});
  return row;
}

// What she can give out at the hospitals that were asked about, the newest first. What was corrected or withdrawn is
// not offered.
class Offer {
 public:
  Offer(const roles::WriteSet& step, const std::vector<pat::HeldQuestion>& open) : step_(step) {
    for (const pat::HeldQuestion& held : open) {
      if (!held.scoped.value) at_[held.question.hospital];
    }
    if (at_.empty()) return;
    const Corrections corrections = corrections_of(step);
    std::vector<pat::HeldRecord> records = pat::records_of(step);
    put_newest_first(records);
    for (pat::HeldRecord& record : records) {
      const auto hospital = at_.find(record.name().hospital);
      if (hospital == at_.end() || record.erased || corrections.contains(record.htxm())) continue;
      hospital->second.push_back(std::move(record.notice));
    }
  }

  [[nodiscard]] std::vector<OfferedRecord> at(const Identity& hospital) const {
    std::vector<OfferedRecord> all;
    for (const roles::RecordNotice& one : at_.at(hospital)) {
      all.push_back({to_string(one.place), one.title.value, day_of(one)});
    }
    return all;
  }
  void say_all(const Wallet& wallet, Report& report) const {
    constexpr std::size_t most = 12;
    for (const auto& [hospital, notices] : at_) {
      if (notices.empty()) continue;
      std::vector<RecordPlace> places;
      for (const roles::RecordNotice& one : notices) {
        if (places.size() < most) places.push_back(one.place);
      }
      report.say(wallet.say(notices.size() > most ? "your newest records of {0}: {1}"_t : "your records of {0}: {1}"_t,
                            {short_name(hospital), records_in_words(step_, hospital, places)}));
    }
  }

 private:
  const roles::WriteSet& step_;
  std::map<Identity, std::vector<roles::RecordNotice>> at_;
};

Result<Reported<PatientRequests>> requests(Wallet& wallet, const ListInput& input) {
  Freshness freshness = look_first(wallet, input.is_offline);
  roles::WriteSet step = wallet.step();
  const std::vector<pat::HeldQuestion> open = questions_in_order(step);
  std::vector<pat::QuestionId> ids;
  ids.reserve(open.size());
  for (const pat::HeldQuestion& held : open) ids.push_back(held.question.id);
  const auto numbers = pat::give_numbers(step, pat::NumberedList::asked, ids);
  TRY_VOID(wallet.commit(step));

  const Offer offer(step, open);
  Reported<PatientRequests> report;
  std::vector<std::vector<std::string>> rows;
  for (std::size_t i = 0; i < open.size(); ++i) {
    const pat::HeldQuestion& held = open[i];
    PatientRequestRow row =
        request_row(wallet, held, numbers[i], input.is_offline ? std::nullopt : is_dismissed(wallet, held.doctor, freshness.troubles));
    if (!held.scoped.value) row.records_there = offer.at(held.question.hospital);
    rows.push_back({std::to_string(row.number), row.sentence});
    report.output.requests.push_back(std::move(row));
  }
  report.say_in_columns(rows);
  offer.say_all(wallet, report);
  for (const Identity& doctor : doctors_agreeing(step)) {
    report.say(wallet.say("{0} has sent you a request: you will see it once the doctor has synced again"_t,
                          {report.output.agreeing.emplace_back(doctor_in_words(wallet, doctor))}));
  }
  report.say(open.empty() ? wallet.say("no requests are waiting for your answer"_t)
                          : wallet.say(open.front().scoped.value
                                           ? "see what would be shared: caduceus patient proposal {0}"_t
                                           : "to answer: caduceus patient grant {0} --records 1.1,1.2, or caduceus patient deny {0}"_t,
                                       {std::to_string(numbers.front())}));
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

Result<Reported<DeniedRequest>> deny(Wallet& wallet, const DenyInput& input) {
  if (input.question.empty()) return failure("which request? Give its number: caduceus patient requests shows them"_t);
  if (input.words.size() > 1024) return failure("the request was not denied"_t, Reject::too_long);
  TRY(const pat::HeldQuestion held, find_open_question(wallet, input.question, "the request was not denied"_t));
  roles::WriteSet step = wallet.step();
  const auto denied = pat::deny(step, wallet.self(), held.question.id, input.words, wall_clock(), wallet.rng());
  if (!denied) return failure("the request was not denied"_t, denied.error());
  TRY_VOID(wallet.commit(step));

  std::vector<Message> troubles;
  send_letters(wallet, troubles);
  const bool is_sent = troubles.empty();
  const std::string doctor = doctor_in_words(wallet, held.doctor);
  Reported<DeniedRequest> report(DeniedRequest{to_hex(held.question.id), is_sent});
  report.say(wallet.say(is_sent ? "you said no to {0}"_t : "you said no to {0}, who will be told with the next sync"_t, {doctor}));
  report.troubles = std::move(troubles);
  return report;
}

struct ProposalInput : ListInput {
  std::string question;
  bool is_all = false;
  std::string reader, records;
  std::vector<std::string> topics;

  void declare(const Command& command) {
    ListInput::declare(command);
    const Option asked =
        command.add_option("--question,question", question, "The request's id, or its number in caduceus patient requests"_t);
    const Option all = command.add_flag("--all", is_all, "Without a request: show what each of your records contains"_t).excludes(asked);
    command.add_option("--reader", reader, "Leave out what you have kept from this doctor, or this hospital's care team"_t).needs(all);
    declare_topics(command, topics);
    command.add_option("--records", records, "Name the hospitals that could repeat a secret if you share these records instead"_t);
  }
};
struct RecordProposal {
  std::vector<ProposedRecord> records;
  std::string seen;  // the newest record of each hospital, for `grant --seen`
  FollowingOptions following;
  bool may_be_hidden = false;  // it was made offline, and a hospital may have an order to erase a record
  CADUCEUS_KEYS(RecordProposal, records, seen, following, may_be_hidden);
};

Result<ProposalScope> scope_asked_for(const Wallet& wallet, const ProposalInput& input) {
  ProposalScope scope;
  if (!input.is_all) {
    TRY(const pat::HeldQuestion request, find_open_question(wallet, input.question, "request"_t));
    scope = proposal_scope(request);
  } else if (!input.reader.empty()) {
    const auto team = wallet.hospital(input.reader);
    TRY(scope.reader, team ? team : find_doctor(wallet, input.reader));
    if (team) scope.wanted.topics = clinical::topics_to_follow(0);
  }
  if (!input.topics.empty()) scope.wanted.topics = clinical::topics_named(input.topics);
  return scope;
}

// A hidden record stays proposed, so that the reader gets it if the order is cancelled.
void mark_pending_erasures(Wallet& wallet, std::vector<ProposedRecord>& records) {
  constexpr Wording note = "The hospital plans to erase this record. Doctors cannot read it unless that is cancelled."_t;
  const std::set<std::string> names = pending_erasures(wallet);
  for (ProposedRecord& one : records) {
    one.hidden = names.contains(one.record);
    if (one.hidden) one.note = clinical::joined({std::string(note.in(wallet.language())), one.note}, " ");
  }
}

// Returns the choice of the named records, or else of the proposed ones.
Result<pat::ConsentChoice> supposed_choice(const Wallet& wallet, const ProposalScope& scope, const std::vector<ProposedRecord>& offered,
                                           const std::string& records) {
  pat::ConsentChoice choice{scope.reader.value_or(wallet.self().identity())};
  std::vector<std::string> proposed;
  for (const ProposedRecord& one : offered) {
    if (one.proposed) proposed.push_back(one.record);
  }
  TRY(choice.chosen, records_named(wallet, scope.hospital, records.empty() ? clinical::joined(proposed, ",") : records));
  note_verdicts(offered, choice);
  return choice;
}

Result<Reported<RecordProposal>> proposal(Wallet& wallet, const ProposalInput& input) {
  if (input.question.empty() && !input.is_all) return failure("which request? Give its number: caduceus patient requests shows them"_t);
  Reported<RecordProposal> report;
  report.troubles = look_first(wallet, input.is_offline).troubles;
  if (pat::is_loading(wallet.step())) return failure(loading_notice(wallet.step()));
  TRY(const ProposalScope scope, scope_asked_for(wallet, input));
  LongRecords long_records = input.is_offline ? LongRecords() : fetch_long_records(wallet, report.troubles);
  report.output.seen = seen_text(wallet.step());
  const JudgedRecords judged(wallet.step(), std::move(long_records), wallet.language(), wall_clock());
  report.output.records = proposal_for(wallet.step(), judged, scope);
  report.output.may_be_hidden = input.is_offline && !hospitals_with_orders(wallet.step(), wall_clock()).empty();
  if (!input.is_offline) mark_pending_erasures(wallet, report.output.records);
  pat::ConsentChoice choice;
  if (!judged.sensitive().empty()) {
    TRY(choice, supposed_choice(wallet, scope, report.output.records, input.records));
  }
  report.output.following = following_options(wallet.step(), judged, scope, report.output.records, choice);
  for (const ProposedRecord& one : report.output.records) {
    report.say((one.proposed ? "[x] " : "[ ] ") + one.record + "  " + one.date + "  " + one.title);
    for (const std::string& line : {one.contents, one.note}) {
      if (!line.empty()) report.say("    " + one_line(line));
    }
  }
  for (const std::string& warning : report.output.following.warnings) report.say(warning);
  if (const auto& concerned = report.output.following.concerned; scope.reader && !concerned.empty())
    report.say(wallet.say(
        "New records at {0} could name something that you keep private. With --follow, they are shared only if you also add --tell-hospitals."_t,
        {clinical::joined(concerned, ", ")}));
  if (const std::string caution = unloaded_warning(wallet.step(), wallet.language()); !caution.empty()) report.say(caution);
  if (!input.is_all)
    report.say(wallet.say("share the records marked [x]: caduceus patient grant {0}; change the choice with --add or --without"_t,
                          {trimmed_id(input.question)}));
  return report;
}

}  // namespace

std::vector<pat::HeldQuestion> questions_in_order(const roles::WriteSet& step) {
  auto open = pat::open_questions(step);
  sort_by(open, &pat::HeldQuestion::sent);
  return open;
}

std::set<Identity> doctors_agreeing(const roles::WriteSet& step) {
  std::set<Identity> all;
  step.for_each_under(pat::questions, {}, [&](const pat::QuestionId& /*id*/, const pat::HeldQuestion& held) {
    const auto agreement = step.get(pat::doctors, held.doctor);
    if (held.state == pat::QuestionState::open && !(agreement && agreement->is_active())) all.insert(held.doctor);
  });
  return all;
}

Result<pat::HeldQuestion> find_open_question(const Wallet& wallet, const std::string& text, Wording what) {
  const roles::WriteSet step = wallet.step();
  std::vector<pat::QuestionId> ids;
  step.for_each_under(pat::questions, {}, [&](const pat::QuestionId& id, const pat::HeldQuestion& /*held*/) { ids.push_back(id); });
  const auto id = choose_numbered(step, pat::NumberedList::asked, text, ids);
  auto held = id ? step.get(pat::questions, *id) : std::nullopt;
  if (!held) return failure(what, Reject::request_unknown);
  switch (held->state) {
    case pat::QuestionState::open: return *std::move(held);
    case pat::QuestionState::denied:
      return failure("you have answered this request: you said no to {0}"_t, {doctor_in_words(wallet.language(), step, held->doctor)});
    case pat::QuestionState::granted: break;
  }
  const auto grant = pat::grant_for(step, *id);
  if (held->scoped.value || (grant && !pat::view_of(step, *grant).spends_uses()))
    return failure("you have answered this request. {0}"_t, {""});
  return failure("you have answered this request. {0}"_t, {grant ? grant_in_words(wallet.language(), step, grant->policy) : text});
}

std::string employer_of(const roles::WriteSet& step, const Identity& doctor) {
  const auto party = step.get(pat::correspondents, doctor);
  return party ? short_name(party->relay) : "";
}

std::optional<bool> is_dismissed(Wallet& wallet, const Identity& doctor, std::vector<Message>& troubles) {
  const auto party = wallet.step().get(pat::correspondents, doctor);
  if (!party) return std::nullopt;
  const auto revocation = wallet.chains().sup().revocation(party->relay, doctor);
  if (revocation && (revocation->value || wallet.chains().sup().client().committees().departure_of(party->relay))) return true;
  // SUP drops a revocation when the doctor's last licence expires.
  if (revocation) return is_listed_as_dismissed(wallet, party->relay, doctor);
  troubles.push_back(Message("whether {0} still works there could not be checked: {1}"_t, {short_name(doctor), revocation.error()}));
  return std::nullopt;
}

void add_requests(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "requests", "List the consent requests that are waiting for your answer"_t,
                            "patient requests --dir pat-a", requests));
  table.push_back(operation(Effect::reads, "proposal", "Show which records match a consent request, and what each contains"_t,
                            "patient proposal 1 --dir pat-a", proposal));
  table.push_back(operation(Effect::writes, "deny", "Decline a consent request"_t,
                            "patient deny 1 --dir pat-a --message 'please call me first'", deny));
}

}  // namespace caduceus
