#include "http/page_assets.h"

#include <map>
#include <nlohmann/json.hpp>

extern "C" const char caduceus_pages[], caduceus_pages_end[];

namespace caduceus {
namespace {

struct Assets {
  nlohmann::json index;
  std::map<std::pair<std::string_view, std::string_view>, PageAsset> by_place;
  std::string_view module_hash;
};

// Reads what pack_pages.mjs wrote: a line of JSON, and the bytes that it points into.
Assets read_assets() {
  const std::string_view all(caduceus_pages, static_cast<std::size_t>(caduceus_pages_end - caduceus_pages));
  const std::size_t line = all.find('\n');
  Assets assets{nlohmann::json::parse(all.substr(0, line)), {}, {}};
  for (const nlohmann::json& one : assets.index) {
    const auto text = [&](const char* key) -> std::string_view { return one.at(key).get_ref<const std::string&>(); };
    const auto bytes = [&](const char* key) { return all.substr(line + 1 + one.at(key)[0].get<std::size_t>(), one.at(key)[1]); };
    if (text("type") == "application/wasm") assets.module_hash = text("tag");
    assets.by_place.emplace(std::pair(text("face"), text("path")), PageAsset{text("type"), text("tag"), bytes("gzip"), bytes("brotli")});
  }
  return assets;
}

const Assets& all_assets() {
  static const Assets assets = read_assets();
  return assets;
}

}  // namespace

std::string_view wallet_module_hash() { return all_assets().module_hash; }

const PageAsset* find_asset(std::string_view face, std::string_view path) {
  const Assets& assets = all_assets();
  const auto found = assets.by_place.find({face, path});
  return found == assets.by_place.end() ? nullptr : &found->second;
}

}  // namespace caduceus
