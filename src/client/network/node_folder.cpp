#include "client/network/node_folder.h"

#include <nlohmann/json.hpp>

#include "host/store/public_file.h"

namespace caduceus {

Result<void> NodeFolder::make(const sup::Genesis& genesis, const NodeConfig& config, IfExists if_exists) const {
  const nlohmann::json json{{"listen", config.listen}, {"nodes", config.nodes}};
  const auto path = folder_ / "genesis";
  if (std::filesystem::exists(path)) {
    TRY(const sup::Genesis there, this->genesis());
    if (there != genesis) return failure("{0} is the genesis of another network: {1}", {path.string(), to_hex(there.network())});
  } else {
    TRY_VOID(write_durably(path, encode(genesis), IfExists::fail));
  }
  return write_durably(folder_ / (chain_ + ".json"), as_bytes(json.dump(2) + "\n"), if_exists);
}

Result<sup::Genesis> NodeFolder::genesis() const {
  const auto path = folder_ / "genesis";
  if (!std::filesystem::exists(path)) return failure("{0} has no genesis: run caduceus {1} init first", {folder_.string(), chain_});
  return load<sup::Genesis>(path, "a genesis");
}

Result<NodeConfig> NodeFolder::config() const {
  const auto path = folder_ / (chain_ + ".json");
  TRY(const SecretBytes bytes, read_whole(path, 1U << 20));
  const auto json = nlohmann::json::parse(as_text(bytes.expose()), nullptr, false);
  const auto wrong = failure(R"({0} is not of the form {"listen": "HOST:PORT", "nodes": ["h1=HOST:PORT", …]})", {path.string()});
  if (!json.is_object() || !json.contains("listen") || !json.contains("nodes") || !json["listen"].is_string()) return wrong;
  if (!json["nodes"].is_array() || !std::ranges::all_of(json["nodes"], [](const auto& node) { return node.is_string(); })) return wrong;
  return NodeConfig{json["listen"].get<std::string>(), json["nodes"].get<std::vector<std::string>>()};
}

}  // namespace caduceus
