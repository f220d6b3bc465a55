// caduceus doctor ask: asks a patient to let a doctor read her records (docs/protocol.md §6).
#include <nlohmann/json.hpp>
#include <thread>

#include "client/doctor/card_input.h"
#include "client/doctor/doctor_delivery.h"
#include "client/doctor/doctor_grants.h"
#include "client/doctor/doctor_operations.h"
#include "client/doctor/doctor_reading.h"
#include "client/operation/operation.h"
#include "core/base/shown_text.h"
#include "core/crypto/vault.h"

namespace caduceus {
namespace {

PatientsAnswer answer_to(const roles::WriteSet& view, const roles::QuestionId& id, const roles::AskedQuestion& asked) {
  PatientsAnswer answer{asked.state, asked.words.value, {}};
  if (asked.state != roles::AnswerState::granted) return answer;
  for (const roles::ReceivedGrant& grant : roles::received_grants(view)) {
    if (grant.content.question == id) answer.grant = grant.content.grant.policy.id;
  }
  return answer;
}

constexpr std::uint64_t hour = 3'600'000, minute = 60'000;

struct AskInput {
  CardInput patient;
  std::string hospital;
  std::string purpose;
  std::string words;
  std::uint64_t hours = 24;
  std::uint32_t uses = 1;
  bool wait = false;
  std::filesystem::path out;
  std::uint64_t minutes = 0;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_option("--hospital", hospital, "where the records lie: h2").required();
    command.add_option("--purpose", purpose, "what for, in a word or two").required();
    command.add_option("--words", words, "what you would like to read, and why: for the patient");
    command.add_option("--hours", hours, "for how long").range(std::uint64_t{1}, std::uint64_t{87'600});
    command.add_option("--uses", uses, "how often").range(1U, Policy::most_uses);
    const Option folder = command.add_option("--out", out, "with --wait: the folder that the records go to").makes_file();
    const Option waits = command.add_flag("--wait", wait, "wait for her answer, and fetch the records when she says yes").needs(folder);
    command.add_option("--minutes", minutes, "with --wait: give up after so many; without it when the request ends")
        .range(std::uint64_t{1}, std::uint64_t{100'000})
        .needs(waits);
  }
};

Result<void> check_question(const DoctorSession& session, const AskInput& input) {
  if (input.purpose.empty()) return session.fail(Phrase::text_empty, {"--purpose"});
  if (input.purpose.size() > 64) return session.fail(Phrase::text_too_long, {"--purpose", "64"});
  if (input.words.size() > 1024) return session.fail(Phrase::text_too_long, {"--words", "1024"});
  return {};
}

// Checks that the card is of whom SUP has under her account (§2 R3). That takes a while, and is for ever: who was asked
// before is known by the key that was checked then.
Result<void> check_account(DoctorSession& session, const roles::Card& card) {
  const Identity& patient = card.patient.identity;
  if (const auto good = verify(session.self().ppub, card); !good) return session.refused(Phrase::the_card, good.error());
  if (session.step().get(roles::doctor_agreements, patient)) return {};
  TRY(const auto known, session.chains().sup().patient_account(med_account(session.self().net, patient)));
  const bool is_hers = known.value && known.value->key_hash == patient_key_hash(patient, card.patient.public_point);
  if (!is_hers) return session.refused(session.say(Phrase::the_patient, {to_string(patient)}), Reject::patient_unknown);
  return {};
}

// Waits for her answer, and fetches what she grants.
Result<void> receive_answer(DoctorSession& session, const AskInput& input, const roles::QuestionId& question, Time until, Report& report) {
  session.tell(session.say(Phrase::may_stop_waiting));
  TRY(const PatientsAnswer answer, wait_for_answer(session, question, until));
  Reading reading;
  if (answer.grant) {
    session.tell(session.say(Phrase::she_granted));
    TRY(reading, fetch_granted(session, *answer.grant, {}, input.out));
  }
  report.add({"state", "", name_of(answer.state)})
      .add({"words", "", answer.words})
      .add({"grant", "", answer.grant ? nlohmann::json(to_hex(*answer.grant)) : nlohmann::json()})
      .add({"records", "", output_json(received_rows(session, reading.records, {}).records)})
      .add({"missing", "", output_json(received_rows(session, {}, reading.missing).missing)});
  add_records(session, reading.records, report);
  const bool is_denied = answer.state == roles::AnswerState::denied;
  report.missing = is_denied       ? session.say(Phrase::she_denied, {one_line(answer.words)})
                   : !answer.grant ? session.say(Phrase::no_answer_yet)
                                   : what_is_missing(session, reading.missing);
  return {};
}

Result<Report> ask(DoctorSession& session, const AskInput& input) {
  TRY_VOID(check_question(session, input));
  TRY(const roles::Card card, input.patient.read(session));
  TRY(const Identity hospital, session.hospital_named(trimmed_id(input.hospital)));
  Report report;
  deliver_first(session, report);
  TRY_VOID(check_account(session, card));
  const Time now = session.now(), end = now + input.hours * hour;
  const Identity& patient = card.patient.identity;
  roles::WriteSet change = session.step();
  const roles::GrantQuestion question{{}, hospital, {input.purpose}, {input.words}, input.uses, end};
  const auto id = roles::ask_patient(change, session.self(), card, question, now, session.random());
  if (!id) return session.refused(Phrase::the_card, id.error());
  TRY_VOID(session.write(change));
  // She is asked once: a letter that her relay does not take now goes with the next sync.
  if (const auto sent = session.post(); !sent) report.troubles.push_back(session.say(sent.error()));
  report.add({"question", session.say(Phrase::asked), to_hex(*id)}).add({"patient", session.say(Phrase::patient), to_string(patient)});
  if (!input.wait) {
    report.say(session.say(has_agreed(session, patient) ? Phrase::seen_at_next_sync : Phrase::seen_after_keys));
    return report;
  }
  TRY_VOID(receive_answer(session, input, *id, input.minutes > 0 ? std::min(end, now + input.minutes * minute) : end, report));
  return report;
}

}  // namespace

Result<void> exchange_mail(DoctorSession& session) {
  TRY_VOID(session.collect());
  static_cast<void>(session.post());  // what was not sent goes with the next exchange
  return {};
}

bool has_agreed(const DoctorSession& session, const Identity& patient) {
  const auto agreed = session.step().get(roles::doctor_agreements, patient);
  return agreed && agreed->state() != AgreementState::waiting;
}

Result<PatientsAnswer> wait_for_answer(DoctorSession& session, const roles::QuestionId& question, Time until) {
  constexpr std::chrono::seconds pause{3};
  std::string told;
  while (true) {
    TRY_VOID(session.enter());
    const auto mail = exchange_mail(session);
    const auto asked = session.step().get(roles::doctor_questions, question);
    if (!asked) return session.refused(Phrase::the_request, Reject::request_unknown);
    if (asked->state != roles::AnswerState::waits || session.now() >= until) return answer_to(session.step(), question, *asked);
    const std::string state = !mail                                 ? session.say(mail.error())
                              : has_agreed(session, asked->patient) ? session.say(Phrase::waits_for_answer)
                                                                    : session.say(Phrase::waits_for_wallet);
    if (state != told) session.tell(state);
    told = state;
    session.leave();
    std::this_thread::sleep_for(pause);
  }
}

void add_asking(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation("ask", "ask a patient to let you read records",
                            "doctor ask --dir dr-lee --patient card --hospital h2 --purpose treatment --words \"the last MRI\"", ask));
}

}  // namespace caduceus
