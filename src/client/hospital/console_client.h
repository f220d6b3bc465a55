// Asks the hospital's own node the questions of core/roles/hospital/console_service.h.
#pragma once

#include "client/hospital/desk.h"
#include "core/roles/hospital/console_service.h"

namespace caduceus {

class ConsoleClient {
 public:
  using Exchange = std::function<Result<roles::ConsoleAnswer>(const roles::ConsoleQuestion&)>;

  explicit ConsoleClient(Exchange exchange) : exchange_(std::move(exchange)) {}
  // REQUIRES: the client or the desk outlives this.
  ConsoleClient(RecordsClient& node, const Identity& hospital);
  explicit ConsoleClient(Desk& desk) : ConsoleClient(desk.records(), desk.self()) {}

  // Waits until the node's indexes are up to date. Failure: the node does not answer, or runs an earlier release.
  template <class Answer>
  [[nodiscard]] Result<Answer> ask(const roles::ConsoleQuestion& question) const {
    TRY(const Bytes message, answer_to(question));
    auto answer = decode<Answer>(message);
    if (!answer) return tl::unexpected(Failure::of(answer.error()));
    return *std::move(answer);
  }

  // Returns the first `most` rows of a list, from as many pages as that takes.
  template <class Question, class Row = typename Question::Row>
  [[nodiscard]] Result<std::vector<Row>> list(Question question, std::uint64_t most = UINT64_MAX) const {
    std::vector<Row> rows;
    for (bool is_all = false; !is_all && rows.size() < most;) {
      TRY(auto page, ask<roles::ConsolePage<Row>>(question));
      std::ranges::move(page.rows.items, std::back_inserter(rows));
      question.cursor = page.next;
      is_all = page.next.value.empty();
    }
    if (rows.size() > most) rows.resize(most);
    return rows;
  }

 private:
  [[nodiscard]] Result<Bytes> answer_to(const roles::ConsoleQuestion& question) const;

  Exchange exchange_;
};

}  // namespace caduceus
