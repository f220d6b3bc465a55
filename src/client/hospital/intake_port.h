// Sends the hospital's own node the requests of core/roles/intake_request.h, in as many parts as they need.
#pragma once

#include "client/hospital/own_node.h"
#include "core/roles/intake_request.h"

namespace caduceus {

// Returns the node's encoded answer. A refusal is a failure with its `reason`.
[[nodiscard]] Result<Bytes> ask_intake(const OwnNode& node, const roles::IntakeRequest& request);

template <class Question>
[[nodiscard]] Result<typename Question::Answer> ask_feeds(const OwnNode& node, const Question& question) {
  return decoded_answer<typename Question::Answer>(ask_intake(node, roles::FeedQuestion(question)));
}

}  // namespace caduceus
