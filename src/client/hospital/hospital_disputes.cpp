// caduceus hospital disputes, answer: what patients say against emergency requests that the hospital backed, and its
// answers (docs/protocol.md §7).
#include <algorithm>
#include <nlohmann/json.hpp>

#include "client/hospital/desk.h"
#include "client/hospital/record_search.h"
#include "client/operation/operation.h"
#include "core/base/shown_text.h"

namespace caduceus {
namespace {

using Context = roles::DisputeList::Context;

struct AnswerInput {
  std::string dispute;
  std::string words;

  void declare(const Command& command) {
    command.add_option("--dispute", dispute, "which, in hexadecimal: the beginning is enough").required();
    command.add_option("--words", words, "the answer: the patient gets it, and SUP its hash").required();
  }
};

std::string name_of(const roles::DisputedRecords::Record& record) { return record.hospital.name.value + ":" + place_name(record.place); }

// Says what was done to whom. A hospital of release 0.1.0 kept no more of it than the request's hash.
std::string sentence_of(const Desk& desk, const roles::OpenDispute& dispute, const Context* context) {
  if (context == nullptr) return desk.say(Phrase::desk_dispute_unknown, {to_hex(dispute.htxu)});
  return desk.say(context->is_opening ? Phrase::desk_opened : Phrase::desk_read_some,
                  {plain_name(context->doctor), plain_name(context->patient)});
}

nlohmann::json to_json(const Desk& desk, const roles::OpenDispute& dispute, const Context* context) {
  nlohmann::json json{{"dispute", to_hex(dispute.dispute)},
                      {"htxu", to_hex(dispute.htxu)},
                      {"words", dispute.words.value},
                      {"answered", dispute.is_answered},
                      {"sentence", sentence_of(desk, dispute, context)}};
  if (context == nullptr) return json;
  nlohmann::json records = nlohmann::json::array();
  for (const auto& one : context->records.items) records.push_back({{"record", name_of(one)}, {"title", one.title.value}});
  json["patient"] = to_string(context->patient);
  json["doctor"] = to_string(context->doctor);
  json["time"] = context->time.value();
  json["kind"] = context->is_opening ? "opened" : "read";
  json["records"] = std::move(records);
  return json;
}

void say_dispute(const Desk& desk, const roles::OpenDispute& dispute, const Context* context, Report& report) {
  const std::string id = to_hex(dispute.dispute).substr(0, 8);
  report.say(desk.say(Phrase::desk_dispute, {id}));
  const auto say = [&](const std::string& line) { report.say("  " + line); };
  say((context == nullptr ? "" : to_text(context->time) + ": ") + sentence_of(desk, dispute, context));
  std::string records;
  if (context != nullptr) {
    for (const auto& one : context->records.items) {
      records += (records.empty() ? "" : "; ") + name_of(one) + " " + one_line(one.title.value);
    }
  }
  if (!records.empty()) say(desk.say(Phrase::desk_dispute_records, {records}));
  say(desk.say(Phrase::desk_dispute_words, {one_line(dispute.words.value)}));
  say(desk.say(dispute.is_answered ? Phrase::desk_dispute_answered : Phrase::desk_dispute_open, {id}));
  report.say("");
}

Result<Report> disputes(Desk& desk, const NoInput& /*input*/) {
  TRY(const auto list, desk.ask<roles::DisputeList>(roles::AskDisputes{}));
  const auto& contexts = list.contexts.value;
  const bool has_contexts = contexts && contexts->items.size() == list.disputes.items.size();
  nlohmann::json all = nlohmann::json::array();
  Report report;
  for (std::size_t i = 0; i < list.disputes.items.size(); ++i) {
    const Context* const context = has_contexts ? &contexts->items[i] : nullptr;
    all.push_back(to_json(desk, list.disputes.items[i], context));
    say_dispute(desk, list.disputes.items[i], context, report);
  }
  if (all.empty()) report.say(desk.say(Phrase::desk_no_disputes));
  return report.add({"disputes", "", std::move(all)});
}

Result<Report> answer(Desk& desk, const AnswerInput& input) {
  using Words = Text<1, 4096>;
  TRY(Words words, (words_in<1, 4096>(desk, "--words", input.words)));
  TRY(const auto list, desk.ask<roles::DisputeList>(roles::AskDisputes{}));
  std::vector<TransactionHash> known;
  known.reserve(list.disputes.items.size());
  for (const roles::OpenDispute& one : list.disputes.items) known.push_back(one.dispute);
  const auto dispute = choose_id(input.dispute, known);
  if (!dispute) return desk.fail(Phrase::desk_no_dispute, {trimmed_id(input.dispute)});
  const bool was_answered = std::ranges::find(list.disputes.items, *dispute, &roles::OpenDispute::dispute)->is_answered;
  if (!was_answered) TRY_VOID(desk.ask<roles::Done>(roles::AnswerDispute{*dispute, std::move(words)}));
  return Report{{"dispute", "", to_hex(*dispute)},
                {"answered", "", true},
                {"first_answer_stands", "", was_answered},
                {"", "", desk.say(was_answered ? Phrase::desk_answer_stands : Phrase::desk_answer_taken)}};
}

}  // namespace

void add_disputes(std::vector<Operation<Desk>>& table) {
  table.push_back(
      operation("disputes", "what patients dispute of emergency requests that it backed", "hospital disputes --dir h1", disputes));
  table.push_back(operation("answer", "answer a dispute, on SUP",
                            "hospital answer --dir h1 --dispute 5f3a91c2 --words \"she was unconscious\"", answer));
}

}  // namespace caduceus
