#include "core/roles/hospital/lifecycle/staff_activity.h"

#include "core/base/shown_text.h"
#include "core/roles/hospital/audit/staff_log.h"
#include "core/roles/hospital/lifecycle/order_texts.h"
#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

StaffActivity activity_row(Time time, const StaffActor& actor, std::string_view kind, std::string_view action, std::string_view outcome) {
  StaffActivity row{time, {actor.full_name.value.empty() ? actor.account.value : actor.full_name.value}};
  row.role.value = actor.channel == StaffChannel::node ? channel_name(actor.channel) : role_name(actor.role);
  row.kind.value = kind;
  row.action.value = action;
  row.outcome.value = outcome;
  return row;
}

std::vector<StaffActivity> open_order_rows(const WriteSet& step, const Identity& patient, Language language) {
  constexpr std::size_t most_rows = 512;
  std::vector<StaffActivity> rows;
  for (const Order& order : open_orders_of(step, patient)) {
    if (rows.size() == most_rows) break;
    const auto* const erasure = std::get_if<EraseRecord>(&order.change);
    if (erasure != nullptr && is_held(step, erasure->htxm)) continue;
    const std::string_view waiting = order.objected >= order.made ? "objected" : "pending";
    StaffActivity& row = rows.emplace_back(activity_row(order.made, order.by, "order", order_kind_name(order_kind(order.change)),
                                                        order.state == OrderState::approved ? "approved" : waiting));
    row.order.value = to_hex(encode(order.id));
    if (erasure != nullptr) row.due = order.due.value_or(Time());
    const auto record = erasure == nullptr ? std::nullopt : step.get(held_records, erasure->htxm);
    if (record && record->patient == patient) row.record = record->place;
    const std::string title = record && !record->title.value.empty() ? record->title.value + ": " : "";
    row.sentence.value = shown_text(title + describe_to_patient(order, language), StaffActivity::longest_text);
  }
  return rows;
}

}  // namespace

StaffActivities staff_activity_of(const WriteSet& step, const Identity& patient, const AskStaffActivity& ask) {
  SearchStaffLog search{.cursor = {from_hex(ask.cursor.value).value_or(Bytes())}};
  search.patient = patient;
  if (ask.only_changes) search.kind = StaffKind::change;
  const ConsolePage<StaffEntry> page = search_staff_log(step, search);
  StaffActivities found{.next = {to_hex(page.next.value)}};
  if (ask.cursor.value.empty()) found.rows.items = open_order_rows(step, patient, ask.in_chinese ? Language::chinese : Language::english);
  for (const StaffEntry& entry : page.rows.items) {
    const StaffEvent& event = entry.event;
    found.rows.items.push_back(
        activity_row(event.time, event.actor, staff_kind_name(event.kind), event.action.value, staff_outcome_name(event.outcome)));
    // The node's entries about an order end in its kind, which is the one detail that the patient gets.
    const std::string& details = event.details.value;
    if (event.action.value.starts_with("order-")) found.rows.items.back().sentence.value = details.substr(details.rfind('=') + 1);
  }
  return found;
}

Checked<StaffActivities> handle(const RequestContext& context, const AskStaffActivity& request) {
  if (!request.object_to.value.empty()) {
    const OrderId order = decode<OrderId>(from_hex(request.object_to.value).value_or(Bytes())).value_or(0);
    TRY_VOID(object_to_order(context.step, context.caller, order, context.now));
  }
  return staff_activity_of(context.step, context.caller, request);
}

}  // namespace caduceus::roles
