#include "core/roles/hospital/emergency/ended_access.h"

#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/emergency/lookup.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {

PersonNames names_of_person(const WriteSet& step, const Identity& patient) {
  const Identity present = present_name(step, patient);
  PersonNames names{{}, {earlier_names_of(step, present)}};
  // A name whose records wait here is listed as its own earlier name.
  if (retirement_of(step, present) && names.earlier.items.size() < most_earlier_names)
    names.earlier.items.push_back({present, false, true});
  if (names.earlier.items.empty()) return names;
  const auto link = active_visit_of(step, present);
  names.present = link ? std::optional(link->card) : step.get(slot_cards, present);
  return names;
}

EndedAccess ended_access_of(const WriteSet& step, const Identity& patient, const HasKeyslot& has_keyslot) {
  EndedAccess ended;
  Identity earlier = patient;
  if (const auto first = retirement_of(step, patient); first && first->by != patient) ended.hospital = first->by;
  for (const Identity& successor : successors_of(step, patient)) {
    const Retirement retired = retirement_of(step, std::exchange(earlier, successor)).value();
    if (retired.is_own) return {true, true, ended.hospital};
    if (!retired.account || !has_keyslot(*retired.account)) continue;
    ended.card = true;
    if (choices_of(step, successor).chosen != Time(0)) ended.lookup = true;
  }
  return ended;
}

Checked<PersonNames> handle(const RequestContext& context, const AskPersonNames& request) {
  return names_of_person(context.step, request.patient);
}

}  // namespace caduceus::roles
