// Makes the chart that files would give if one hospital stored them in this order. Nothing is stored or sent.
#pragma once

#include <filesystem>

#include "client/operation/operation.h"

namespace caduceus {

// A file that cannot be imported is a gap of the chart, and sets Report::missing. Errors: a folder cannot be read.
[[nodiscard]] Result<Report> chart_of_files(const Session& session, const std::vector<std::filesystem::path>& paths, Time now);

}  // namespace caduceus
