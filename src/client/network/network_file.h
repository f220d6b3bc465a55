// Reads and writes the files that say where nodes listen: the consortium's network file, and a node's own.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "client/consortium/member.h"
#include "core/sup/genesis.h"

namespace caduceus {

struct HospitalPorts {
  std::string sup;
  std::string med;
  std::string records;  // for patients, doctors and other hospitals: mailbox, requests
  friend bool operator==(const HospitalPorts&, const HospitalPorts&) = default;
};

struct HospitalPort {
  const char* suffix = "";  // after the hospital's name, where a wallet names the port to a gateway
  std::string HospitalPorts::* known = nullptr;
  decltype(&SeatAddresses::sup) stated = nullptr;
};
inline constexpr std::array hospital_ports{HospitalPort{"/sup", &HospitalPorts::sup, &SeatAddresses::sup},
                                           HospitalPort{"/med", &HospitalPorts::med, &SeatAddresses::med},
                                           HospitalPort{"/records", &HospitalPorts::records, &SeatAddresses::records}};

// The network file: where each hospital and miner of a consortium listens. Whoever runs the consortium makes it, and gives it to those who
// have no node: doctors, patients. It is not secret, and nobody trusts it: at the other end stands who is named, or nobody.
//
//   {"hospitals": {"h1": {"sup": "HOST:PORT", "med": "HOST:PORT", "records": "HOST:PORT"}, …},
//    "miners": {"m1": "HOST:PORT", …}, "pkg": "HOST:PORT"}
struct Network {
  std::map<std::string, HospitalPorts> hospitals;  // by name
  std::map<std::string, std::string> miners;
  std::string pkg;  // may be left out once the authority has handed over
  std::filesystem::path folder{};  // from which it was loaded, and where the signed addresses are (host/runtime/endpoints_file.h)

  // Returns the network as the committees have it: with the hospitals that have joined, where the file does not name them,
  // and without those that have gone, but for `self`. Every other hospital is followed from an address that it has left.
  [[nodiscard]] Network of(const CommitteeChain& committees, const Identity& self) const;
  // As commands take nodes: "h1=HOST:PORT", "miner:m1=HOST:PORT".
  [[nodiscard]] std::vector<std::string> sup_nodes() const;
  [[nodiscard]] std::vector<std::string> med_nodes() const;
  // Failure: the file does not name this hospital.
  [[nodiscard]] Result<std::string> records_of(const Identity& hospital) const;
  friend bool operator==(const Network& a, const Network& b) {
    return a.hospitals == b.hospitals && a.miners == b.miners && a.pkg == b.pkg;
  }
};

// Reads a network file's text. Failure: not of this form (which part), an address that is none, no hospital at
// all, or none of genesis.
[[nodiscard]] Result<Network> parse_network(ByteView text, const sup::Genesis& genesis);
// Failure: not there; as parse_network().
[[nodiscard]] Result<Network> load_network(const std::filesystem::path& path, const sup::Genesis& genesis);
// In place of what was there.
[[nodiscard]] Result<void> save_network(const std::filesystem::path& path, const Network& network);

struct NodeConfig {
  std::string listen;
  std::vector<std::string> nodes;
};

// A node in its member's folder: what `caduceus sup init` and `caduceus med init` write.
//
//   DIR/genesis     the consortium's, for both chains
//   DIR/CHAIN.json  {"listen": "HOST:PORT", "nodes": ["h1=HOST:PORT", …]}: where this node listens, and where all nodes are that it knows
//   DIR/CHAIN/      the node's store
class NodeFolder {
 public:
  // Of a chain: "sup", "med".
  NodeFolder(std::filesystem::path folder, std::string chain) : folder_(std::move(folder)), chain_(std::move(chain)) {}

  [[nodiscard]] std::filesystem::path store() const { return folder_ / chain_; }
  // Failure: they are there already, unless the configuration is to be replaced; or the genesis of another consortium.
  [[nodiscard]] Result<void> make(const sup::Genesis& genesis, const NodeConfig& config, IfExists if_exists = IfExists::fail) const;
  // Failure: not made yet, or not such files.
  [[nodiscard]] Result<sup::Genesis> genesis() const;
  [[nodiscard]] Result<NodeConfig> config() const;

 private:
  std::filesystem::path folder_;
  std::string chain_;
};

}  // namespace caduceus
