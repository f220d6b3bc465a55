#include "client/network/chain_reader.h"

#include "client/network/node_folder.h"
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
  TRY(SupClient sup, SupClient::make(genesis, member.credentials(), network.sup_nodes()));
  return ChainReader(folder, std::move(genesis), std::move(network), std::move(member), SupReader(std::move(sup)));
}

}  // namespace caduceus
