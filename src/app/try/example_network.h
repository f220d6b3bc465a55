// A whole consortium on this computer, for trying things: the authority, four hospitals of which one mines MED, and the
// people who were invited.
//
//   DIR/NAME             the folder of a member; DIR/authority the authority's
//   DIR/NAME.{log,err}   what its process says
//   DIR/genesis, DIR/network.json, DIR/passphrase
//   DIR/done/STEP        what is done once: an interrupted beginning goes on, and a kept folder starts quickly
#pragma once

#include <array>
#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <span>

#include "app/try/child_process.h"

namespace caduceus {

class ExampleNetwork {
 public:
  static constexpr std::array<std::string_view, 4> hospitals{"h1", "h2", "h3", "h4"};

  // Everybody listens on loopback, from `port` on. Errors: the folder cannot be made.
  [[nodiscard]] static Result<ExampleNetwork> make(const std::filesystem::path& folder, std::uint16_t port);

  [[nodiscard]] std::filesystem::path path(const std::string& name) const { return folder_ / name; }

  // Makes the consortium, if it is not made yet, and starts its servers. The desk of h1 gets a page.
  [[nodiscard]] Result<void> start();
  // Enrols somebody by an invitation of this hospital. `who`: the options of `hospital invite` that say who it is.
  // After an interruption the same call goes on.
  [[nodiscard]] Result<void> invite(const std::string& name, const std::string& role, const std::string& hospital,
                                    const std::vector<std::string>& who);
  // Opens the pages of a member who was invited, or of a hospital's desk, and returns the link.
  [[nodiscard]] Result<std::string> open_pages(const std::string& name, const std::string& party);
  // Returns where everybody may look at both chains: the door of h1.
  [[nodiscard]] std::string chains() const;
  // Ends all servers, in order.
  void stop();

  // Runs a command in a member's folder, and returns its JSON. Errors: the command failed.
  [[nodiscard]] Result<nlohmann::json> run(const std::string& name, std::vector<std::string> command);
  // Does a step unless it was done, by this or an earlier run.
  [[nodiscard]] Result<void> once(const std::string& step, const std::function<Result<void>()>& work);

  // Does work for several at a time. Errors: the first one.
  [[nodiscard]] static Result<void> for_each(std::span<const std::string_view> names,
                                             const std::function<Result<void>(const std::string&)>& work);

 private:
  ExampleNetwork(std::filesystem::path folder, std::uint16_t port) : folder_(std::move(folder)), port_(port) {}
  [[nodiscard]] Result<nlohmann::json> call(std::vector<std::string> command);
  [[nodiscard]] Result<std::string> serve(const std::string& name, std::vector<std::string> command);
  [[nodiscard]] Result<void> write_network() const;
  [[nodiscard]] Result<void> make_authority();
  [[nodiscard]] Result<void> make_genesis();
  [[nodiscard]] Result<void> enrol(const std::string& hospital);
  [[nodiscard]] Result<void> init(const std::string& hospital);
  [[nodiscard]] Result<void> open_account(const std::string& hospital);
  // Ends the authority, which deals its secrets to the hospitals.
  [[nodiscard]] Result<void> hand_over();
  [[nodiscard]] std::vector<std::string> with_nodes(std::vector<std::string> command) const;
  [[nodiscard]] std::string genesis() const { return path("genesis").string(); }
  [[nodiscard]] std::vector<std::string> words() const { return {"--passphrase-file", path("passphrase").string()}; }
  [[nodiscard]] std::string address(std::size_t offset) const { return "127.0.0.1:" + std::to_string(port_ + offset); }

  std::filesystem::path folder_;
  std::uint16_t port_;
  std::vector<std::pair<std::string, ChildProcess>> servers_;  // in the order of their start
};

}  // namespace caduceus
