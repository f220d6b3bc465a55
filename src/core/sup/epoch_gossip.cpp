#include "core/sup/epoch_gossip.h"

namespace caduceus::sup {
namespace {

std::optional<View> view_in(const Message& message) {
  if (const auto* proposal = std::get_if<Proposal>(&message)) return proposal->block.header.view;
  if (const auto* vote = std::get_if<Vote>(&message)) return vote->view;
  if (const auto* order = std::get_if<Order>(&message)) return order->said.view;
  if (const auto* timeout = std::get_if<Timeout>(&message)) return timeout->view;
  if (const auto* qc = std::get_if<QuorumCertificate>(&message)) return qc->view;
  return std::nullopt;
}

}  // namespace

std::optional<EpochNumber> epoch_shown(const Message& message) {
  if (const auto view = view_in(message)) return epoch_of(*view);
  if (const auto* offer = std::get_if<SnapshotOffer>(&message)) return epoch_of(offer->proof.block.view);
  if (const auto* response = std::get_if<FetchResponse>(&message)) {
    return epoch_of(response->last.value ? response->last.value->view : response->blocks.items.back().header.view);
  }
  return std::nullopt;
}

bool is_of_one_epoch(const Message& message) { return view_in(message).has_value(); }

std::optional<Message> EpochGossip::heard(const CommitteeChain& chain, std::uint64_t peer, EpochNumber theirs, Tick now) {
  if (theirs == chain.epoch() || now < next_[peer]) return std::nullopt;
  next_[peer] = now + pause_;
  return theirs < chain.epoch() ? Message(chain.answer({theirs})) : Message(AskEpochs{chain.epoch()});
}

}  // namespace caduceus::sup
