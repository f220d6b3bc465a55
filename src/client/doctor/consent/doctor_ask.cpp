// caduceus doctor ask: asks a patient to let a doctor read her records (docs/protocol.md §6).
#include <thread>

#include "client/doctor/consent/doctor_grants.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/patients/card_input.h"
#include "client/doctor/patients/renamed_patients.h"
#include "client/doctor/records/doctor_reading.h"
#include "client/doctor/session/referrals.h"
#include "client/operation/operation.h"
#include "core/base/shown_text.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/consent_request.h"
#include "core/roles/doctor/records/doctor_referrals.h"
#include "core/roles/doctor/records/patient_index.h"

namespace caduceus {
namespace {

struct AwaitedAnswer {
  AnswerStateName state;
  std::string words;
  std::optional<std::string> grant;  // the first of them
  std::vector<std::string> grants;
  Flattened<ReceivedRows> received;
  CADUCEUS_KEYS(AwaitedAnswer, state, words, grant, grants, received);
};
struct SentRequest {
  std::string question;
  std::string patient;
  Omittable<Flattened<AwaitedAnswer>> answer;
  CADUCEUS_KEYS(SentRequest, question, patient, answer);
};

PatientsAnswer answer_to(const DoctorSession& session, const roles::QuestionId& id, const roles::AskedQuestion& asked) {
  PatientsAnswer answer{asked.state, asked.words.value, {}, {}};
  if (asked.state != roles::AnswerState::granted) return answer;
  for (const roles::GrantOutline& grant : roles::grants_from(session.step(), {&asked.patient, 1})) {
    if (grant.question == id) answer.grants.push_back(grant.policy.id);
  }
  answer.gap = gap_in_answer(session, asked, answer.grants.size());
  return answer;
}

constexpr std::uint64_t hour_ms = 3'600'000, minute_ms = 60'000;

struct AskInput {
  CardInput patient;
  std::string hospital;
  std::vector<std::string> topics;
  std::string from, to;
  std::string colleague;
  std::string purpose;
  std::string words;
  std::uint64_t hours = 24;
  std::uint32_t uses = 1;
  std::string key;
  bool wait = false;
  std::filesystem::path out;
  std::uint64_t minutes = 0;

  void declare(const Command& command) {
    patient.declare(command);
    const Option one_hospital = command.add_option(
        "--hospital", hospital, "Request only this hospital's records, such as h2; by default those of all the patient's hospitals"_t);
    Option by_topic =
        command.add_option("--topics", topics, "The topics that you need; by default the summary, or all records if you give a period"_t)
            .delimiter(',')
            .excludes(one_hospital);
    std::apply([&](auto... keys) { by_topic.one_of({"summary", "all", std::string(keys)...}); }, clinical::topic_keys);
    command.add_option("--from", from, "The period's first year, month or day: 2020-03"_t).may_be_date().excludes(one_hospital);
    command.add_option("--to", to, "The period's last year, month or day"_t).may_be_date().excludes(one_hospital);
    const Option passed_on =
        command.add_option("--colleague", colleague, "Pass the request on to this doctor, who gets the answer: dr-chen.h2"_t)
            .excludes(one_hospital);
    command.add_option("--purpose", purpose, "The purpose, in a word or two"_t).required();
    command.add_option("--words", words, "A message for the patient: what you would like to read, and why"_t);
    command.add_option("--hours", hours, "How many hours of access to request"_t).range(std::uint64_t{1}, std::uint64_t{87'600});
    command.add_option("--uses", uses, "How many times you need to fetch the records"_t).range(1U, Policy::most_uses);
    command.add_option("--key", key, "Any text; a request with the same key is sent to this patient only once"_t);
    const Option folder = command.add_option("--out", out, "The directory in which to save the records"_t).makes_file();
    const Option waits = command.add_flag("--wait", wait, "Wait for the answer, and fetch the records if the patient consents"_t)
                             .needs(folder)
                             .excludes(passed_on);
    command.add_option("--minutes", minutes, "Stop waiting after this many minutes; by default when the request expires"_t)
        .range(std::uint64_t{1}, std::uint64_t{100'000})
        .needs(waits);
  }

  [[nodiscard]] roles::RequestScope scope() const {
    const clinical::Topics usual = (from + to).empty() ? clinical::summary_topics : clinical::all_topics;
    return {topics.empty() ? usual : clinical::topics_named(topics), {from}, {to}};
  }
};

Result<void> check_question(const AskInput& input) {
  if (input.purpose.empty()) return failure("{0} must not be empty"_t, {"--purpose"});
  if (input.purpose.size() > 64) return failure("{0} can have at most {1} bytes"_t, {"--purpose", "64"});
  if (input.words.size() > 1024) return failure("{0} can have at most {1} bytes"_t, {"--words", "1024"});
  if (!clinical_scope(input.scope()).is_valid())
    return failure("give --from and --to as 2020, 2020-03 or 2020-03-15, with --from not after --to"_t);
  return {};
}

// Waits for the patient's answer, and fetches all that it grants.
Result<AwaitedAnswer> receive_answer(DoctorSession& session, const AskInput& input, const roles::QuestionId& question, Time until,
                                     Report& report) {
  session.tell("Waiting for the answer. Ctrl-C stops waiting but keeps the request: doctor grants shows the answer later."_t);
  TRY(const PatientsAnswer answer, wait_for_answer(session, question, until));
  AwaitedAnswer output{name_of(answer.state), answer.words, {}, {}, {}};
  if (!answer.grants.empty()) {
    session.tell("The patient said yes. Fetching the records."_t);
    output.grant = to_hex(answer.grants.front());
  }
  Reading reading;
  for (const roles::GrantId& grant : answer.grants) {
    TRY(Reading part, fetch_granted(session, grant, {}, input.out));
    std::ranges::move(part.records, std::back_inserter(reading.records));
    std::ranges::move(part.missing, std::back_inserter(reading.missing));
    output.grants.push_back(to_hex(grant));
  }
  output.received = received_rows(session, reading.records, reading.missing);
  add_records(session, reading.records, report);
  const bool is_denied = answer.state == roles::AnswerState::denied;
  report.missing = is_denied       ? Message("the patient denied it: {0}"_t, {one_line(answer.words)})
                   : !output.grant ? Message("no answer yet: the request stays open, and doctor grants shows the answer when it comes"_t)
                                   : what_is_missing(reading.missing);
  if (!answer.gap.empty()) report.missing += (report.missing.empty() ? "" : "\n") + answer.gap;
  return output;
}

// Puts the request into the outbox: to the colleague if there is one, or else to the patient.
Checked<roles::QuestionId> write_request(DoctorSession& session, roles::WriteSet& change, const AskInput& input, const roles::Card& card,
                                         const Identity& hospital, const std::optional<roles::Party>& colleague) {
  const Time now = session.now();
  Rng& rng = session.random();
  roles::QuestionId id = rng.bytes<16>();
  if (!input.key.empty()) {
    const SecretKey ids = derive_key(KeyHash::hsk, "request ids", {session.chains().member().table_key().expose()});
    std::copy_n(mac(ids, {encode(card.patient.identity), as_bytes(input.key)}).begin(), id.size(), id.begin());
    if (change.get(roles::doctor_questions, id) || change.get(roles::sent_referrals, id)) return id;
  }
  const roles::GrantQuestion question{id, hospital, {input.purpose}, {input.words}, input.uses, now + input.hours * hour_ms};
  if (!input.hospital.empty()) return roles::ask_patient(change, session.self(), card, question, now, rng);
  const roles::ScopedQuestion request{question, input.scope(), {}};
  TRY_VOID(colleague ? roles::pass_on(change, session.self(), card, *colleague, request, now, rng)
                     : roles::ask_for_all(change, session.self(), card, request, now, rng));
  return question.id;
}

// The patient is asked once: a message that the mailbox host does not take now goes with the next sync.
Result<void> post_request(DoctorSession& session, const Identity& patient, const roles::QuestionId& id, Report& report) {
  DoctorSession::Posted posted;
  if (const auto sent = session.post(&posted); !sent) report.troubles.push_back(sent.error());
  std::ranges::move(posted.troubles, std::back_inserter(report.troubles));
  if (!posted.unreachable.contains(patient)) return {};
  roles::WriteSet change = session.step();
  change.erase(roles::doctor_questions, id);
  TRY_VOID(session.write(change));
  return failure("the request"_t, posted.unreachable.at(patient));
}

Result<Reported<SentRequest>> ask_by_card(DoctorSession& session, const AskInput& input, const roles::Card& card) {
  const Identity& patient = card.patient.identity;
  const bool is_new = !session.step().has_under(roles::doctor_patients, encode(patient));
  TRY(const Identity hospital, input.hospital.empty() ? Result<Identity>(card.relay) : session.hospital_named(trimmed_id(input.hospital)));
  std::optional<roles::Party> colleague;
  if (!input.colleague.empty()) {
    TRY(colleague, colleague_named(session, input.colleague));
  }
  Reported<SentRequest> report;
  deliver_first(session, report);
  TRY(const auto account, check_patient_account(session, card));
  if (!account) {
    const Wording what = account.error() == Reject::patient_unknown ? "the patient {0}"_t : "the card"_t;
    return failure(Message(what, {to_string(patient)}), account.error());
  }
  roles::WriteSet change = session.step();
  const auto id = write_request(session, change, input, card, hospital, colleague);
  if (!id) return failure("the card"_t, id.error());
  TRY_VOID(session.write(change));
  const Result<void> posted = post_request(session, patient, *id, report);
  if (!posted || is_new) follow_new_keys(session, {&patient, 1});
  TRY_VOID(posted);
  report.output = {to_hex(*id), to_string(patient), {}};
  report.say(session.say("asked"_t), report.output.question).say(session.say("patient"_t), report.output.patient);
  if (colleague) {
    report.say(session.say("{0} has not received the request yet. Their program has to be running and up to date."_t,
                           {session.display_name(colleague->key.identity)}));
  } else if (!input.wait) {
    report.say(session.say(
        has_agreed(session, patient)
            ? "The patient sees it when their wallet syncs next. The answer will appear in your list of grants."_t
            : "Your first request to a patient takes two rounds of messages: they see it once their wallet has synced, then you, then the wallet again."_t));
  } else {
    const std::uint64_t patience = std::min(input.hours * hour_ms, input.minutes > 0 ? input.minutes * minute_ms : UINT64_MAX);
    TRY(AwaitedAnswer answer, receive_answer(session, input, *id, session.now() + patience, report));
    report.output.answer.emplace(std::move(answer));
  }
  return report;
}

Result<Reported<SentRequest>> ask(DoctorSession& session, const AskInput& input) {
  const RecordsClient::Sparing sparing(session.hospitals());
  TRY_VOID(check_question(input));
  TRY(const roles::Card card, input.patient.read(session));
  auto sent = ask_by_card(session, input, card);
  const roles::Card present = present_card(session.step(), card);
  if (sent || present.patient.identity == card.patient.identity) return sent;
  return ask_by_card(session, input, present);
}

}  // namespace

Result<std::vector<Message>> exchange_mail(DoctorSession& session) {
  auto mail = session.collect();
  static_cast<void>(session.post());  // what was not sent goes with the next exchange
  if (!mail) return tl::unexpected(mail.error());
  return std::move(mail->troubles);
}

bool has_agreed(const DoctorSession& session, const Identity& patient) {
  const auto agreed = session.step().get(roles::doctor_agreements, patient);
  return agreed && agreed->state() != AgreementState::waiting;
}

Result<PatientsAnswer> wait_for_answer(DoctorSession& session, const roles::QuestionId& question, Time until) {
  constexpr std::chrono::seconds pause{3};
  Message told;
  while (true) {
    TRY_VOID(session.enter());
    const auto mail = exchange_mail(session);
    const auto asked = session.step().get(roles::doctor_questions, question);
    if (!asked) return failure("the request"_t, Reject::request_unknown);
    PatientsAnswer answer = answer_to(session, question, *asked);
    const bool has_all = !asked->scoped.value || answer.grants.size() >= asked->scoped.value->grants;
    if ((asked->state != roles::AnswerState::waits && has_all) || session.now() >= until) return answer;
    const Message state = !mail ? mail.error()
                          : has_agreed(session, asked->patient)
                              ? "the patient's wallet has exchanged keys with you: it shows the request when it syncs"_t
                              : "the patient's wallet has not synced yet"_t;
    if (state != told) session.tell(state);
    told = state;
    session.leave();
    std::this_thread::sleep_for(pause);
  }
}

void add_asking(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "ask", "Request a patient's consent to read records"_t,
                            "doctor ask --dir dr-lee --patient card --purpose treatment --topics medicines,results --from 2020", ask));
}

}  // namespace caduceus
