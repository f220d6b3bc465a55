// Gives a web app the codes of the errors and warnings in an answer (client/words/message_trace.h).
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace caduceus {

// Returns an answer or an error with the key "messages", if this thread's trace knows any of its errors or warnings.
[[nodiscard]] nlohmann::json with_message_codes(nlohmann::json answer);
// Returns the event that says how far long work is, likewise.
[[nodiscard]] nlohmann::json progress_event(const std::string& text);

}  // namespace caduceus
