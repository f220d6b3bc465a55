#include "client/network/chain_reader.h"

#include "client/network/node_folder.h"
#include "host/runtime/epoch_files.h"
#include "host/runtime/wall_clock.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

constexpr std::string_view network_file = "network.json";

Result<void> check_authority(const Member& known, const sup::Genesis& genesis) {
  if (known.authority == genesis.authority) return {};
  return failure("another authority enrolled {0} than the one in genesis", {to_string(known.identity)});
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
    return failure("{0} knows no network: run caduceus {1} init first", {folder.string(), std::string(name(member.known.identity.role))});
  }
  TRY(sup::Genesis genesis, NodeFolder(folder, "light").genesis());
  TRY_VOID(check_authority(member.known, genesis));
  TRY(Network network, load_network(folder / network_file, genesis));
  TRY(const CommitteeChain committees, load_epochs(folder, genesis.committees()));
  std::vector<std::string> nodes = network.of(committees, member.known.identity).sup_nodes();
  TRY(SupClient sup, SupClient::make(genesis, member.credentials(), nodes.empty() ? network.sup_nodes() : nodes, folder));
  return ChainReader(folder, std::move(genesis), std::move(network), std::move(member), SupReader(std::move(sup)));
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

}  // namespace caduceus
