#include "test/clinical/charts.h"

#include "test/paths.h"

namespace caduceus::clinical {

std::string input(std::string_view name) {
  for (const auto& file : std::filesystem::directory_iterator(checkout_path("test/clinical"))) {
    if (file.path().filename().string().starts_with(name)) return file_text(file.path());
  }
  ADD_FAILURE() << "no input is named " << name;
  return {};
}

}  // namespace caduceus::clinical
