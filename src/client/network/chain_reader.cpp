#include "client/network/chain_reader.h"

#include "client/network/network_file.h"
#include "core/med/message.h"
#include "host/runtime/epoch_files.h"
#include "host/runtime/system.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

constexpr std::string_view network_file = "network.json";

Result<void> check_authority(const Member& known, const sup::Genesis& genesis) {
  if (known.authority == genesis.authority) return {};
  return failure("{0} was not enrolled by the authority named in the genesis", {to_string(known.identity)});
}

Result<void> put_network(const std::filesystem::path& folder, const Member& known, const sup::Genesis& genesis, const Network& network) {
  TRY_VOID(check_authority(known, genesis));
  TRY_VOID(NodeFolder(folder, "light").make(genesis, {"", network.med_nodes()}, IfExists::replace));
  return save_network(folder / network_file, network);
}

}  // namespace

Result<sup::Genesis> ChainReader::init(const std::filesystem::path& folder, const std::filesystem::path& genesis,
                                       const std::filesystem::path& network) {
  TRY(const Member known, load_member(MemberFolder(folder).known()));
  TRY(sup::Genesis of, load<sup::Genesis>(genesis, "a genesis"));
  TRY(const Network where, load_network(network, of));
  TRY_VOID(put_network(folder, known, of, where));
  return of;
}

Result<void> ChainReader::init(const std::filesystem::path& folder, const sup::Genesis& genesis, const Network& network) {
  TRY(const Member known, load_member(MemberFolder(folder).known()));
  return put_network(folder, known, genesis, network);
}

Result<ChainReader> ChainReader::open(const std::filesystem::path& folder, const SecretBytes& passphrase) {
  TRY(MemberSecrets member, MemberFolder(folder).open(passphrase));
  if (!std::filesystem::exists(folder / network_file)) {
    return failure("{0} has no network configured: run caduceus {1} init first",
                   {folder.string(), std::string(name(member.known.identity.role))});
  }
  TRY(sup::Genesis genesis, NodeFolder(folder, "light").genesis());
  TRY_VOID(check_authority(member.known, genesis));
  TRY(Network network, load_network(folder / network_file, genesis));
  TRY(const CommitteeChain committees, load_epochs(folder, genesis.committees()));
  std::vector<std::string> nodes = network.of(committees, member.known.identity).sup_nodes();
  TRY(SupClient sup, SupClient::make(genesis, member.credentials(), nodes.empty() ? network.sup_nodes() : nodes, folder));
  SupReader reader(std::move(sup));
  reader.refuse_old_state();
  return ChainReader(folder, std::move(genesis), std::move(network), std::move(member), std::move(reader));
}

void ChainReader::set_home(const Identity& hospital) {
  home_ = hospital;
  sup_.client().prefer(hospital);
}

CommitteeChain ChainReader::committees() const { return load_epochs(folder_, opened_).value_or(opened_); }

std::vector<Identity> ChainReader::hospitals() const {
  const CommitteeChain all = committees();
  std::vector<Identity> members;
  for (const Seat& seat : all.newest().seats) members.push_back(seat.hospital);
  return members;
}

std::optional<Identity> ChainReader::hospital_named(const std::string& name) const {
  const CommitteeChain all = committees();
  for (EpochNumber epoch = 0; epoch <= all.epoch(); ++epoch) {
    for (const Seat& seat : all.at(epoch).seats) {
      if (seat.hospital.name.value == name) return seat.hospital;
    }
  }
  return std::nullopt;
}

void ChainReader::look_for_epochs(const std::string& name) {
  constexpr std::uint64_t lately = 20'000;  // ms
  if (name.empty() ? distance(looked_, wall_clock()) < lately : hospital_named(name).has_value()) return;
  looked_ = wall_clock();
  static_cast<void>(sup_.client().catch_up());
}

Result<std::string> ChainReader::records_of(const Identity& hospital) {
  look_for_epochs(hospital.name.value);
  const CommitteeChain all = committees();
  if (all.departure_of(hospital) != nullptr) return refused(hospital.name.value, Reject::hospital_gone);
  return network().records_of(hospital);
}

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
    if (!is_new || ports == network.hospitals.end()) continue;
    nodes_.insert(seat.hospital == chains_.home() ? nodes_.begin() : nodes_.end(), Node{{seat.hospital, ports->second.med}, {}});
  }
}

Result<void> MedReader::keep_anchor(Height before) const {
  if (client_->known().height <= before) return {};
  return write_durably(folder_ / "anchor", encode(client_->known()), IfExists::replace);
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
    const auto goes_on = step(Asker{*this, node});
    TRY_VOID(keep_epochs(folder_, client_->committees()));
    if (goes_on && (!*goes_on || ++answers > faults())) return {};
    if (goes_on || node.is_silent) continue;
    node.has_lied = !goes_on.error().reason.empty();
    const std::vector<Failure::Value> what{node.where.identity.name.value, goes_on.error()};
    const Failure why(node.has_lied ? "{0} sent an invalid chain of records, and will not be asked again: {1}" : "{0}: {1}", what);
    if (node.has_lied) lies_.push_back(why);
    trouble = why;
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
      if (const auto advanced = client_->advance(node); !advanced) return tl::unexpected(advanced.error());
      return true;
    }));
  }
  const Height before = client_->known().height;
  std::optional<Bytes> value;
  TRY_VOID(ask_around([&](const AnchoredClient::Ask& node) -> Result<bool> {
    TRY(value, client_->state(node, key));
    return false;
  }));
  TRY_VOID(keep_anchor(before));
  return value;
}

Result<CommitProof> MedReader::certificate_above(Height height) {
  std::optional<CommitProof> proof;
  TRY_VOID(ask_around([&](const AnchoredClient::Ask& node) -> Result<bool> {
    TRY(proof, client_->certificate_above(node, height));
    if (!proof || proof->block.roots.anchor_height < height) return failure("it does not have that, or is withholding it");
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
