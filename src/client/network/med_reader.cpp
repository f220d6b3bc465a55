#include "client/network/med_reader.h"

#include "core/med/message.h"
#include "host/runtime/epoch_files.h"

namespace caduceus {

using med::AnchoredClient;

void MedReader::begin() {
  const sup::Genesis& genesis = chains_.genesis();
  const med::LightClient::Trust trust{chains_.committees(), genesis.med, genesis.first_mblock()};
  client_.emplace(trust, load<MblockHeader>(folder_ / "anchor", "a header").value_or(trust.genesis));
  std::erase_if(nodes_, [&](const Node& node) { return !trust.committees.newest().place_of(node.where.identity); });
  const Network network = chains_.network();
  for (const Seat& seat : trust.committees.newest().seats) {
    const auto ports = network.hospitals.find(seat.hospital.name.value);
    const bool is_new = std::ranges::none_of(nodes_, [&](const Node& node) { return node.where.identity == seat.hospital; });
    if (is_new && ports != network.hospitals.end()) nodes_.push_back({{seat.hospital, ports->second.med}, {}});
  }
}

void MedReader::leave() {
  std::partition(nodes_.begin(), nodes_.end(), [](const Node& node) { return !node.is_silent; });
  for (Node& node : nodes_) {
    node.client.reset();
    node.is_silent = false;
  }
  client_.reset();  // another program of this folder may see a newer anchor meanwhile
  has_advanced_ = false;
}

Result<med::Response> MedReader::ask(Node& node, const med::Request& request) {
  const bool was_connected = node.client.has_value();
  if (!was_connected) node.client.emplace(chains_.member().credentials(), std::vector{node.where}, med::most_message_bytes);
  auto answer = node.client->ask<med::ClientResponse>(med::ClientRequest{0, request}, std::chrono::seconds(10));
  if (answer) return std::move(answer->response);
  node.client.reset();
  if (was_connected) return ask(node, request);  // a node ends connections that are idle
  node.is_silent = true;
  return tl::unexpected(answer.error());
}

Result<void> MedReader::ask_around(const Step& step) {
  if (!client_) begin();
  std::size_t answers = 0;
  Failure trouble("none of its nodes answers");
  for (Node& node : nodes_) {
    if (node.is_silent || node.has_lied) continue;
    const auto goes_on = step([&](const med::Request& request) { return ask(node, request); });
    TRY_VOID(keep_epochs(folder_, client_->committees()));
    if (goes_on && (!*goes_on || ++answers > faults())) return {};
    if (goes_on || node.is_silent) continue;
    node.has_lied = !goes_on.error().reason.empty();
    const std::vector<Failure::Value> what{node.where.identity.name.value, goes_on.error()};
    trouble = node.has_lied
                  ? lies_.emplace_back(Failure("{0} showed a false chain of records, and is not asked about it any more: {1}", what))
                  : Failure("{0}: {1}", what);
  }
  if (answers > 0) return {};
  leave();
  return tl::unexpected(trouble);
}

Result<std::optional<med::Place>> MedReader::find(const TransactionHash& htxm) {
  std::optional<med::Place> found;
  std::size_t witnesses = 0;
  TRY_VOID(ask_around([&](const AnchoredClient::Ask& node) -> Result<bool> {
    TRY(auto shown, client_->find(node, htxm));
    if (!shown) return true;
    witnesses = found && found->header == shown->header ? witnesses + 1 : 1;
    found = std::move(shown);
    return !found->is_final;
  }));
  if (found && !found->is_final && witnesses <= faults()) found.reset();
  return found;
}

Result<std::optional<Bytes>> MedReader::state(const Bytes& key) {
  if (!std::exchange(has_advanced_, true)) {
    TRY_VOID(ask_around([&](const AnchoredClient::Ask& node) -> Result<bool> {
      TRY_VOID(client_->advance(node));
      return true;
    }));
  }
  const Height before = client_->known().height;
  std::optional<Bytes> value;
  TRY_VOID(ask_around([&](const AnchoredClient::Ask& node) -> Result<bool> {
    TRY(value, client_->state(node, key));
    return false;
  }));
  if (client_->known().height > before) TRY_VOID(write_durably(folder_ / "anchor", encode(client_->known()), IfExists::replace));
  return value;
}

Result<CommitProof> MedReader::certificate_above(Height height) {
  std::optional<CommitProof> proof;
  TRY_VOID(ask_around([&](const AnchoredClient::Ask& node) -> Result<bool> {
    TRY(proof, client_->certificate_above(node, height));
    if (!proof || proof->block.roots.anchor_height < height) return failure("it does not have that, or keeps it back");
    return false;
  }));
  return *std::move(proof);
}

Result<std::vector<MblockHeader>> MedReader::headers(const MblockHeader& from, const CommitProof& to) {
  std::vector<MblockHeader> all;
  TRY_VOID(ask_around([&](const AnchoredClient::Ask& node) -> Result<bool> {
    TRY(all, AnchoredClient::headers(node, {mblock_hash(from), from.height}, AnchoredClient::Block::anchored_by(to)));
    return false;
  }));
  return all;
}

Result<std::optional<Refusal>> MedReader::submit(const med::Item& item) {
  std::optional<Refusal> refused;
  TRY_VOID(ask_around([&](const AnchoredClient::Ask& node) -> Result<bool> {
    TRY(const med::Response response, node(med::Submit{item}));
    if (const auto* const refusal = std::get_if<Refusal>(&response)) refused = *refusal;
    return false;
  }));
  return refused;
}

}  // namespace caduceus
