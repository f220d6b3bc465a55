// Runs four hospitals and their members' commands as `caduceus` processes, and measures what a command costs.
#pragma once

#include <map>
#include <nlohmann/json.hpp>

#include "bench/region/relay.h"
#include "client/network/network_file.h"
#include "test/process.h"

namespace caduceus::bench {

using RegionFigures = std::map<std::string, double>;  // docs/reference/measurements.md explains the names

struct MeasuredCommand {
  nlohmann::json output;
  RegionFigures figures;
};

// Every process runs in the network's folder, where each member has a folder of their name.
class RegionNetwork {
 public:
  static constexpr std::array hospitals{"h1", "h2", "h3", "h4"};
  static constexpr std::string_view passphrase = "everybody here is invented";

  explicit RegionNetwork(std::filesystem::path folder) : folder_(std::move(folder)) {}
  [[nodiscard]] std::filesystem::path path(const std::string& name) const { return folder_ / name; }

  // Enrols the hospitals under a genesis that is so many blocks of MED old, and starts none of them.
  [[nodiscard]] Result<sup::Genesis> found(std::size_t blocks);
  // Starts the hospitals, of which the last one mines, and hands the master secrets over to them.
  [[nodiscard]] Result<void> launch();
  // Starts or restarts a hospital.
  [[nodiscard]] Result<void> start(const std::string& hospital, const std::string& options = {});
  void stop(const std::string& server);
  // Sends a member's commands through the relay.
  [[nodiscard]] Result<void> watch(const std::string& member) const { return save_network(path(member) / "network.json", relayed_); }

  // Runs a member's command, and returns its JSON.
  [[nodiscard]] Result<nlohmann::json> run(const std::string& member, const std::string& words);
  // Does the same, from when the hospitals are idle until they are idle again. If h1 is stopped, its start counts too.
  // Counting round trips delays the command, so it gives no other figure.
  [[nodiscard]] Result<MeasuredCommand> measure(const std::string& member, const std::string& words, bool counts_trips);

 private:
  [[nodiscard]] std::unique_ptr<Process> spawn(const std::string& words) const;
  [[nodiscard]] Result<void> serve(const std::string& name, const std::string& words);
  [[nodiscard]] Result<MeasuredCommand> execute(const std::string& words, bool counts_trips = false);
  [[nodiscard]] bool is_idle() const;
  [[nodiscard]] Result<void> wait_until_idle() const;
  [[nodiscard]] RegionFigures spent_by_hospitals() const;
  [[nodiscard]] std::string text_of(const std::string& file) const;

  std::filesystem::path folder_;
  Network direct_, relayed_;
  CountingRelay relay_;
  std::map<std::string, std::unique_ptr<Process>> servers_;
};

}  // namespace caduceus::bench
