// Locates the checkout and the built programs, for tests and benchmarks. Only paths.cpp is compiled with these paths, so
// ccache can reuse every other object in another checkout.
#pragma once

#include <string>

namespace caduceus {

// Returns the absolute path of a file or directory that is named from the checkout's root.
[[nodiscard]] std::string checkout_path(const std::string& relative);
// Returns the absolute path of caduceus, caduceus-demo or caduceus-lab.
[[nodiscard]] std::string program_path(const std::string& name = "caduceus");
// Returns the directory of the synthetic FHIR patients that ./dev setup installs.
[[nodiscard]] std::string sample_patients();

}  // namespace caduceus
