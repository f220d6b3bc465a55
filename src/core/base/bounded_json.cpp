#include "core/base/bounded_json.h"

template nlohmann::json caduceus::parse_json(std::string_view, std::size_t);
