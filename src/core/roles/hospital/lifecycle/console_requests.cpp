// Handles the admin console's requests that need several topics: reviews, invitations, and the revision by which it notices changes.
#include "core/roles/hospital/audit/emergency_review.h"
#include "core/roles/hospital/lifecycle/console_indexes.h"
#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/members/directories.h"
#include "core/roles/hospital/patients/invitations.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/error_reports.h"
#include "core/roles/hospital/state/console_page.h"

namespace caduceus::roles {

Checked<std::uint64_t> handle(const RequestContext& context, const AskRevision& /*request*/) {
  const Time staff_changed = context.step.get(directory_versions, context.self).value_or(Time());
  return staff_changed.value() + console_revision(context.step) + error_report_revision(context.step) + number_revision(context.step) +
         order_revision(context.step);
}

Checked<ReviewOutcome> handle(const RequestContext& context, const ReviewEmergency& request) {
  return review_emergency(context.step, request, raise_console_revision(context.step), context.now);
}

Checked<ConsolePage<Identity>> handle(const RequestContext& context, const AskWhose& request) {
  ConsolePage<Identity> page;
  if (const auto episode = find_episode(context.step, request.id.value)) page.rows.items = episode->patients();
  if (const auto patient = reporter_of(context.step, decode<Bytes32>(request.id.value).value_or(Bytes32{})))
    page.rows.items.push_back(*patient);
  return page;
}

Checked<Done> handle(const RequestContext& context, const PendingInvitation& request) {
  context.step.put(pending_invitations, request.newcomer, request.expires);
  note_invited_again(context.step, request.newcomer);
  raise_console_revision(context.step);
  return Done{};
}

Checked<ConsolePage<PendingInvitation>> handle(const RequestContext& context, const ListInvitations& request) {
  WriteSet& step = context.step;
  ConsolePage<PendingInvitation> page;
  for (const auto& [newcomer, expires] : read_page(step, pending_invitations, {}, request.cursor, page.next)) {
    const bool is_used = newcomer.role == Role::patient ? step.has_under(visits, encode(newcomer)) : context.sup.has_account(newcomer);
    const auto code = desk_code_of_newcomer(step, newcomer);
    if (is_used || (code && (code->used_by || code->is_cancelled)) || context.now > expires + expired_invitation_stay) {
      step.erase(pending_invitations, newcomer);
    } else {
      page.rows.items.push_back({newcomer, expires, step.get(names_of_patients, code ? code->patient : newcomer)});
    }
  }
  return page;
}

Checked<ConsolePage<CancelledErasure>> handle(const RequestContext& context, const ListCancelledErasures& request) {
  // The rest of the journal may show that an erasure was undone. The node's status must not wait for that.
  if (position_in_journal(context.step).is_restored) return ConsolePage<CancelledErasure>();
  return list_cancelled_erasures(context.step, request, context.now);
}

}  // namespace caduceus::roles
