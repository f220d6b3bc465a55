// The file that says where everybody listens: whoever runs a consortium hands it to doctors and patients.
#include "client/network/network_file.h"

#include <fstream>

#include "core/base/check.h"
#include "host/net/address.h"
#include "test/fuzz/target.h"
#include "test/temporary_folder.h"

namespace caduceus::fuzz {
namespace {

sup::Genesis genesis_of_two() {
  sup::Genesis genesis;
  for (const char* name : {"h1", "h2"}) genesis.hospitals.items.push_back({{Role::hospital, {name}, 1}, {}});
  return genesis;
}

}  // namespace

// What is accepted names a hospital of genesis, has an address for each hospital, and is the same when it was saved.
FUZZ_TARGET(network_file) {
  static const TemporaryFolder folder;
  static const sup::Genesis genesis = genesis_of_two();
  const auto path = folder.path() / "network.json";
  std::ofstream(path, std::ios::binary) << as_text(input);
  const auto network = load_network(path, genesis);
  accepted = network.has_value();
  if (!accepted) return;
  CHECK(network->hospitals.contains("h1") || network->hospitals.contains("h2"));
  CHECK(network->pkg.empty() || parse_address(network->pkg));
  for (const auto& [name, ports] : network->hospitals) {
    for (const std::string& address : {ports.sup, ports.med, ports.records}) CHECK(parse_address(address));
  }
  CHECK(save_network(path, *network));
  CHECK(load_network(path, genesis) == *network);
}

}  // namespace caduceus::fuzz
