// Keeps what a patient prints on the emergency card, for new keys that have no old wallet (docs/protocol.md, "Details on the card").
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

// By the name that stored the row. It is read through the patient's file, so a move leaves it where it is.
constexpr Table<Identity, CardChoices> kept_card_choices{hospital_table::kept_card_choices};

}  // namespace

Checked<CardChoices> handle(const RequestContext& context, const KeepCardDetails& request) {
  const std::vector<Identity> names = names_in_file(context.step, context.caller);
  std::optional<CardChoices> kept;
  for (const Identity& one : names) {
    if (!kept) kept = context.step.get(kept_card_choices, one);
  }
  CardChoices before = kept.value_or(CardChoices{});
  if (!request.choices || *request.choices == before) return before;
  for (const Identity& one : names) context.step.erase(kept_card_choices, one);
  if (!request.choices->prints_nothing()) context.step.put(kept_card_choices, names.front(), *request.choices);
  return *request.choices;
}

}  // namespace caduceus::roles
