#include "test/vectors.h"

#include <cstdio>
#include <map>

namespace caduceus {

const Json& load_vectors(const std::string& name) {
  static std::map<std::string, Json> files;
  auto found = files.find(name);
  if (found == files.end()) {
    std::FILE* const file = std::fopen((CADUCEUS_VECTORS "/" + name + ".json").c_str(), "r");  // WebAssembly has no ifstream
    if (file == nullptr) throw std::runtime_error("no vectors of " + name);
    found = files.emplace(name, Json::parse(file)).first;
    std::fclose(file);
  }
  return found->second;
}

}  // namespace caduceus
