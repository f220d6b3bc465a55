#include "client/doctor/holder_talks.h"

#include <thread>

namespace caduceus {

void side_by_side(std::size_t parts, const std::function<void(std::size_t)>& work) {
  std::vector<std::jthread> threads;
  for (std::size_t part = 1; part < parts; ++part) threads.emplace_back(work, part);
  if (parts > 0) work(0);
}

Result<NodeClient*> HolderTalks::client_of(const Identity& holder) {
  if (const auto found = clients_.find(holder); found != clients_.end()) return &found->second;
  TRY(const std::string address, session_.chains().records_of(holder));
  NodeClient client(session_.chains().member().credentials(), {{holder, address}}, roles::most_record_response);
  return &clients_.emplace(holder, std::move(client)).first->second;
}

Result<roles::RecordResponse> HolderTalks::exchange(NodeClient& client, const roles::AskVaultHolder& request,
                                                    std::chrono::steady_clock::time_point until) {
  constexpr std::chrono::milliseconds soon{10}, longest{1280};
  for (auto wait = soon;; wait *= 2) {
    const auto patience = std::max(soon, std::chrono::ceil<std::chrono::milliseconds>(until - std::chrono::steady_clock::now()));
    TRY(roles::NumberedResponse answer, client.ask<roles::NumberedResponse>(roles::NumberedRequest{0, request}, patience));
    sent_ += request.message.value.size();
    if (const auto* const given = std::get_if<roles::HolderAnswer>(&answer.response)) received_ += given->message.value.size();
    const auto* const refusal = std::get_if<Refusal>(&answer.response);
    if (refusal == nullptr || refusal->reason.value != name(Reject::emergency_not_committed) || wait > longest)
      return std::move(answer.response);
    std::this_thread::sleep_for(wait);
  }
}

std::vector<HolderTalks::Heard> HolderTalks::ask(std::span<const Question> questions) {
  std::vector<Result<NodeClient*>> clients;
  for (const Question& question : questions) clients.push_back(client_of(question.holder));
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(15);
  const auto talk = [&](std::size_t i) -> Result<roles::RecordResponse> {
    TRY(NodeClient* const client, clients[i]);
    for (const roles::AskVaultHolder& request : questions[i].requests) {
      TRY(roles::RecordResponse response, exchange(*client, request, until));
      if (!std::holds_alternative<roles::Done>(response)) return response;
    }
    return roles::Done{};
  };
  std::vector<Result<roles::RecordResponse>> answers(questions.size());
  side_by_side(questions.size(), [&](std::size_t i) { answers[i] = talk(i); });
  std::vector<Heard> heard(questions.size());
  for (std::size_t i = 0; i < heard.size(); ++i) {
    if (answers[i]) heard[i] = *std::move(answers[i]);
    if (!answers[i]) silences_.insert_or_assign(questions[i].holder, answers[i].error());
  }
  return heard;
}

std::string HolderTalks::in_words(const roles::HolderTrouble& trouble) const {
  using Kind = roles::HolderTrouble::Kind;
  const std::string& holder = trouble.holder.name.value;
  if (trouble.kind == Kind::silent) return holder + ": " + session_.say(silences_.at(trouble.holder));
  if (trouble.kind == Kind::lied) return session_.say(Phrase::holder_lied, {holder, session_.say(Failure::of(trouble.refusal))});
  return session_.say(RecordsClient::unexpected(trouble.holder, trouble.refusal).value());
}

}  // namespace caduceus
