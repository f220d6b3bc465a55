#include "client/hospital/intake_port.h"

#include "host/runtime/system.h"

namespace caduceus {

Result<Bytes> ask_intake(const OwnNode& node, const roles::IntakeRequest& request) {
  const Bytes message = encode(request);
  if (message.size() > roles::most_intake_message) return tl::unexpected(Failure::of(Reject::too_long));
  for (roles::IntakePart part{SystemRandom().bytes<16>()};; part.offset += static_cast<std::uint32_t>(roles::IntakePart::most_bytes)) {
    const ByteView piece = ByteView(message).subspan(part.offset, std::min(roles::IntakePart::most_bytes, message.size() - part.offset));
    part.bytes.value.assign(piece.begin(), piece.end());
    part.is_last = part.offset + piece.size() == message.size();
    TRY(roles::RecordResponse response, node.exchange(roles::AskIntake{{encode(part)}}));
    if (const auto* const refusal = std::get_if<Refusal>(&response)) return tl::unexpected(Failure::of(*refusal));
    auto* const answer = std::get_if<roles::ConsoleAnswer>(&response);
    if (answer == nullptr || !answer->message) return RecordsClient::unexpected(node.hospital, response);
    if (part.is_last) return std::move(answer->message->value);
  }
}

}  // namespace caduceus
