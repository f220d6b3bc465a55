// caduceus hospital disputes, answer: what patients say against emergency requests that the hospital backed, and its
// answers (docs/protocol.md §7).
#include <algorithm>
#include <set>

#include "client/hospital/session/desk.h"
#include "client/hospital/session/record_search.h"
#include "client/operation/operation.h"
#include "core/base/shown_text.h"

namespace caduceus {
namespace {

using Context = roles::DisputeList::Context;

struct AnswerInput {
  std::string dispute;
  std::string words;

  void declare(const Command& command) {
    command.add_option("--dispute", dispute, "The dispute's id or its prefix"_t).required();
    command.add_option("--words", words, "The answer; the patient receives the text, and SUP records its hash"_t).required();
  }
};

std::string disputed_name(const roles::DisputedRecords::Record& record) {
  return record.hospital.name.value + ":" + place_name(record.place);
}

// Says what was done to whom. A hospital of release 0.1.0 kept no more of it than the request's hash.
std::string sentence_of(const Desk& desk, const roles::OpenDispute& dispute, const Context* context) {
  if (context == nullptr) return desk.say("emergency request {0}"_t, {to_hex(dispute.htxu)});
  return desk.say(context->is_opening ? "{0} asked to open the emergency index of {1}"_t : "{0} read records of {1} in an emergency"_t,
                  {plain_name(context->doctor), plain_name(context->patient)});
}

struct DisputedRecordRow {
  std::string record, title;
  CADUCEUS_KEYS(DisputedRecordRow, record, title);
};
struct DisputedAccess {
  std::string patient, doctor;
  Time time;
  OneOf<"read", "opened"> kind;
  std::vector<DisputedRecordRow> records;
  CADUCEUS_KEYS(DisputedAccess, patient, doctor, time, kind, records);
};
struct HospitalDisputeRow {
  std::string dispute, htxu, words;
  bool answered = false;
  std::string sentence;
  std::optional<Time> raised;
  Omittable<Flattened<DisputedAccess>> access;
  Omittable<std::string> answer{};
  CADUCEUS_KEYS(HospitalDisputeRow, dispute, htxu, words, answered, sentence, raised, access, answer);
};
struct HospitalDisputes {
  std::vector<HospitalDisputeRow> disputes;
  CADUCEUS_KEYS(HospitalDisputes, disputes);
};

HospitalDisputeRow dispute_row(const Desk& desk, const roles::OpenDispute& dispute, const Context* context) {
  HospitalDisputeRow row{
      to_hex(dispute.dispute), to_hex(dispute.htxu), dispute.words.value, dispute.is_answered, sentence_of(desk, dispute, context), {}, {}};
  if (context == nullptr) return row;
  DisputedAccess access{to_string(context->patient), to_string(context->doctor), context->time, {}, {}};
  if (context->is_opening) access.kind = "opened";
  for (const auto& one : context->records.items) access.records.push_back({disputed_name(one), one.title.value});
  row.access.emplace(std::move(access));
  return row;
}

// Reads from SUP when each unanswered dispute was raised.
Result<std::map<TransactionHash, Time>> times_raised(Desk& desk, const roles::DisputeList& list) {
  std::vector<sup::AskProof> questions;
  for (const roles::OpenDispute& one : list.disputes.items) {
    if (!one.is_answered) questions.push_back({sup::SnapshotTrie::state, {sup::StateKey::dispute(one.dispute)}});
  }
  std::map<TransactionHash, Time> times;
  if (questions.empty()) return times;
  TRY(const std::vector<Proven> answers, desk.sup().client().prove(questions, Height(0)));
  for (const Proven& one : answers) {
    if (const auto record = decode<sup::DisputeRecord>(one.value.value_or(Bytes()))) times[hash_of(record->terms)] = record->committed.time;
  }
  return times;
}

// Reads the answers' words, which the list lacks, by one request for each patient who has got an answer.
Result<std::map<TransactionHash, std::string>> answers_given(Desk& desk, const roles::DisputeList& list,
                                                             std::span<const Context> contexts) {
  std::set<Identity> patients;
  for (std::size_t i = 0; i < contexts.size(); ++i) {
    if (list.disputes.items[i].is_answered) patients.insert(contexts[i].patient);
  }
  std::map<TransactionHash, std::string> answers;
  for (const Identity& patient : patients) {
    TRY(const roles::PatientDisputes own, desk.ask(roles::AskPatientDisputes{patient}));
    for (const roles::PatientDispute& one : own.items) {
      if (one.answer) answers[one.dispute] = one.answer->value;
    }
  }
  return answers;
}

void say_dispute(const Desk& desk, const roles::OpenDispute& dispute, const Context* context, const HospitalDisputeRow& row,
                 Report& report) {
  const std::string id = to_hex(dispute.dispute).substr(0, 8);
  report.say(desk.say("dispute {0}"_t, {id}));
  const auto say = [&](const std::string& line) { report.say("  " + line); };
  say((context == nullptr ? "" : to_text(context->time) + ": ") + sentence_of(desk, dispute, context));
  std::string records;
  if (context != nullptr) {
    for (const auto& one : context->records.items) {
      records += (records.empty() ? "" : "; ") + disputed_name(one) + " " + one_line(one.title.value);
    }
  }
  if (!records.empty()) say(desk.say("records: {0}"_t, {records}));
  say(desk.say("the patient says: {0}"_t, {one_line(dispute.words.value)}));
  if (row.raised) say(desk.say("raised on {0}"_t, {to_text(*row.raised)}));
  if (row.answer) say(desk.say("the hospital answered: {0}"_t, {one_line(*row.answer)}));
  say(desk.say(dispute.is_answered ? "answered"_t : "not answered yet: caduceus hospital answer --dispute {0} --words \"…\""_t, {id}));
  report.say("");
}

Result<Reported<HospitalDisputes>> disputes(Desk& desk, const NoInput& /*input*/) {
  TRY(const auto list, desk.ask(roles::AskDisputes{}));
  const auto& contexts = list.contexts.value;
  const bool has_contexts = contexts && contexts->items.size() == list.disputes.items.size();
  Reported<HospitalDisputes> report;
  const auto raised = times_raised(desk, list);
  if (!raised) report.troubles.push_back(raised.error());
  const auto answers = answers_given(desk, list, has_contexts ? std::span(contexts->items) : std::span<const Context>());
  if (!answers) report.troubles.push_back(answers.error());
  for (std::size_t i = 0; i < list.disputes.items.size(); ++i) {
    const Context* const context = has_contexts ? &contexts->items[i] : nullptr;
    const roles::OpenDispute& dispute = list.disputes.items[i];
    HospitalDisputeRow& row = report.output.disputes.emplace_back(dispute_row(desk, dispute, context));
    if (raised && raised->contains(dispute.dispute)) row.raised = raised->at(dispute.dispute);
    if (answers && answers->contains(dispute.dispute)) row.answer = answers->at(dispute.dispute);
    say_dispute(desk, dispute, context, row, report);
  }
  if (list.disputes.items.empty()) report.say(desk.say("there are no disputes"_t));
  return report;
}

struct AnsweredDispute {
  std::string dispute;
  bool answered = false, first_answer_stands = false;
  std::string patient{};
  CADUCEUS_KEYS(AnsweredDispute, dispute, answered, first_answer_stands, patient);
};

Result<Reported<AnsweredDispute>> answer(Desk& desk, const AnswerInput& input) {
  using Words = Text<1, 4096>;
  TRY(Words words, (words_in<1, 4096>("--words", input.words)));
  TRY(const auto list, desk.ask(roles::AskDisputes{}));
  std::vector<TransactionHash> known;
  known.reserve(list.disputes.items.size());
  for (const roles::OpenDispute& one : list.disputes.items) known.push_back(one.dispute);
  const auto dispute = choose_id(input.dispute, known);
  if (!dispute)
    return failure("\"{0}\" does not match exactly one dispute: caduceus hospital disputes lists them"_t, {trimmed_id(input.dispute)});
  const bool was_answered = std::ranges::find(list.disputes.items, *dispute, &roles::OpenDispute::dispute)->is_answered;
  const auto sent = desk.ask(roles::AnswerDispute{*dispute, std::move(words)});
  if (!sent && sent.error().has_cause(Reject::dispute_answered)) return failure("your answer was not sent"_t, Reject::dispute_answered);
  if (!sent && !sent.error().has_cause(Reject::not_confirmed)) return tl::unexpected(sent.error());
  Reported report(AnsweredDispute{to_hex(*dispute), sent.has_value(), was_answered});
  const auto index = static_cast<std::size_t>(std::ranges::find(known, *dispute) - known.begin());
  if (const auto& contexts = list.contexts.value; contexts && contexts->items.size() == known.size())
    report.output.patient = to_string(contexts->items[index].patient);
  if (!sent) {
    report.say(desk.say("Your answer is saved. The patient gets it once the other hospitals can be reached."_t));
    return report;
  }
  report.say(desk.say(was_answered ? "This dispute has already been answered, and the patient has that answer. Nothing was changed."_t
                                   : "The patient gets your answer, and SUP has its hash."_t));
  return report;
}

}  // namespace

void add_disputes(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "disputes", "List patients' disputes of emergency accesses that this hospital endorsed"_t,
                            "hospital disputes --dir h1", disputes)
                      .open_to(LeastRole::any_staff));
  table.push_back(operation(Effect::writes, "answer", "Answer a patient's dispute"_t,
                            "hospital answer --dir h1 --dispute 5f3a91c2 --message \"The patient was unconscious.\"", answer)
                      .open_to(LeastRole::clerk));
}

}  // namespace caduceus
