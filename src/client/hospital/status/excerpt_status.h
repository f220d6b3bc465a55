// Reports how far a hospital's excerpts have reached their holders, and what it holds for other members.
#pragma once

#include "client/operation/output.h"
#include "core/base/message.h"
#include "core/roles/messages/emergency.h"

namespace caduceus {

struct ExcerptHolderRow {
  std::string hospital;
  bool has_newest = false;
  CADUCEUS_KEYS(ExcerptHolderRow, hospital, has_newest);
};
struct ExcerptFigures {
  std::uint64_t own = 0, due = 0, held = 0, held_bytes = 0;
  std::vector<ExcerptHolderRow> holders;
  CADUCEUS_KEYS(ExcerptFigures, own, due, held, held_bytes, holders);
};

[[nodiscard]] ExcerptFigures excerpt_figures(const roles::ExcerptStatus& status);
// Returns a sentence for each holder that has been behind for five minutes.
[[nodiscard]] std::vector<Message> excerpt_warnings(const roles::ExcerptStatus& status, Time now);

}  // namespace caduceus
