#include "host/sup/verification_queue.h"

#include <algorithm>

namespace caduceus {

Glimpse glimpse(ByteView frame) {
  Glimpse seen;
  if (frame.size() < 2) return seen;
  seen.kind = frame[1];
  const ByteView content = frame.subspan(2);
  if (seen.kind == kind_of<sup::Vote>) {
    if (const auto vote = decode<sup::Vote>(content)) seen.vote = *vote;
  } else if (seen.kind == kind_of<sup::Order>) {
    if (const auto order = decode<sup::Order>(content)) seen.order = order->said;
  } else if (seen.kind == kind_of<sup::Timeout>) {
    if (const auto timeout = decode<sup::Timeout>(content)) {
      seen.view = timeout->view;
      seen.vote = timeout->vote;
    }
  } else if (seen.kind == kind_of<QuorumCertificate>) {
    if (const auto qc = decode<QuorumCertificate>(content)) seen.view = qc->view + 1;
  } else if (seen.kind == kind_of<sup::Proposal>) {
    Reader reader(content);
    SupHeader header;
    if (read(reader, header)) seen.view = header.view;
  }
  return seen;
}

std::size_t VerificationQueue::add(PeerId from, Message message) {
  auto& waiting = peers_[from].waiting;
  const auto older = std::ranges::find(waiting, message.kind, &Message::kind);
  if (older == waiting.end()) {
    waiting.push_back(std::move(message));
    return 0;
  }
  return std::exchange(*older, std::move(message)).frame.size();
}

std::optional<VerificationQueue::Next> VerificationQueue::take() {
  auto peer = peers_.upper_bound(last_);
  for (std::size_t i = 0; i < peers_.size(); ++i, ++peer) {
    if (peer == peers_.end()) peer = peers_.begin();
    auto& [id, of_peer] = *peer;
    if (of_peer.is_served || of_peer.waiting.empty()) continue;
    last_ = id;
    of_peer.is_served = true;
    Next next{id, std::move(of_peer.waiting.front())};
    of_peer.waiting.pop_front();
    return next;
  }
  return std::nullopt;
}

std::size_t VerificationQueue::drop(PeerId peer) {
  std::size_t bytes = 0;
  for (const Message& message : std::exchange(peers_[peer].waiting, {})) bytes += message.frame.size();
  return bytes;
}

}  // namespace caduceus
