// Measures the error rates of the fingerprint code on a folder of pictures: docs/reference/fingerprints.md explains each figure.
#pragma once

#include <filesystem>
#include <nlohmann/json_fwd.hpp>

#include "core/base/result.h"

namespace caduceus::bench {

// Reads the files named FINGER_TOUCH.ext. Failure: the folder cannot be read, or no finger has six touches.
[[nodiscard]] Result<nlohmann::ordered_json> measure_fingerprints(const std::filesystem::path& folder);

}  // namespace caduceus::bench
