#include "core/sup/message.h"

namespace caduceus::sup {

std::optional<Message> for_protocol_1(Message message) {
  if (message.index() >= Message(QuorumCertificate()).index()) return std::nullopt;
  if (auto* response = std::get_if<FetchResponse>(&message)) response->last.value.reset();
  if (auto* part = std::get_if<SnapshotPart>(&message)) part->proof.value.reset();
  return message;
}

}  // namespace caduceus::sup

template struct caduceus::Codec<caduceus::sup::Message>;
