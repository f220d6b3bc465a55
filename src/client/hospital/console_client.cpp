#include "client/hospital/console_client.h"

namespace caduceus {

ConsoleClient::ConsoleClient(RecordsClient& node, const Identity& hospital)
    : exchange_([&node, hospital](const roles::ConsoleQuestion& question) -> Result<roles::ConsoleAnswer> {
        TRY(roles::RecordResponse response, node.exchange(hospital, roles::AskConsole{{encode(question)}}));
        if (auto* const answer = std::get_if<roles::ConsoleAnswer>(&response)) return std::move(*answer);
        return RecordsClient::unexpected(hospital, response);
      }) {}

Result<Bytes> ConsoleClient::answer_to(const roles::ConsoleQuestion& question) const {
  for (;;) {
    TRY(roles::ConsoleAnswer answer, exchange_(question));
    if (answer.message) return std::move(answer.message->value);
  }
}

}  // namespace caduceus
