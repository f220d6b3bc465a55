// Lets the successor of a hospital that was broken into find and withdraw the retirements that the thief has announced
// (docs/protocol.md §14, "After a break-in").
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

// A notice's word that the patient gave the order does not count, since the thief can claim that.
bool is_retired_by_own_keys(const WriteSet& step, const Identity& patient) {
  const auto retired = retirement_of(step, patient);
  return retired && retired->by == patient;
}

}  // namespace

Checked<ConsolePage<NoticedRetirement>> handle(const RequestContext& context, const ListRetirements& request) {
  if (!context.sup.may_recover(context.caller, request.hospital)) return reject(Reject::caller_other);
  constexpr std::size_t at_once = 256;
  ConsolePage<NoticedRetirement> page;
  for (const auto& [patient, retired] : read_page(context.step, retirements, {}, request.cursor, page.next, at_once)) {
    if (retired.by != request.hospital || retired.is_overruled) continue;
    NoticedRetirement found{patient, retired.successor};
    for (const EarlierName& one : earlier_names_of(context.step, patient)) {
      if (is_retired_by_own_keys(context.step, one.name) && found.earlier.items.size() < NoticedRetirement::most_earlier)
        found.earlier.items.push_back(one.name);
    }
    page.rows.items.push_back(std::move(found));
  }
  return page;
}

Checked<WithdrawRetirements::Names> handle(const RequestContext& context, const WithdrawRetirements& request) {
  if (!context.sup.may_recover(context.self, request.hospital)) return reject(Reject::caller_other);
  WithdrawRetirements::Names staying_out;
  for (const Identity& patient : request.names.items) {
    const auto retired = retirement_of(context.step, patient);
    if (context.step.get(replaced_patients, patient) || (retired && retired->by != request.hospital)) {
      staying_out.items.push_back(patient);
    } else {
      append_move(context.step, {patient, patient, false, true}, context.now);
    }
  }
  return staying_out;
}

}  // namespace caduceus::roles
