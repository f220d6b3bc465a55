#include "client/hospital/session/order_client.h"

#include "client/hospital/session/patient_numbers.h"
#include "client/hospital/session/record_search.h"
#include "core/base/shown_text.h"
#include "core/base/wording.h"
#include "core/roles/hospital/lifecycle/order_texts.h"

namespace caduceus {
namespace {

std::string actor_in_words(const Desk& desk, const roles::StaffActor& actor) {
  return actor.account.value.empty() ? std::string(("the operator"_t).in(desk.language())) : actor.person();
}

// Returns "Ann Lee (d077e5ce11a4b0c95f3e)", or only the id if the node does not tell the name.
std::string registered_patient_in_words(Desk& desk, const Identity& patient) {
  const auto found = described_patients(desk, {patient});
  const auto name = found && !found->empty() ? found->front().name : std::nullopt;
  return name ? one_line(name->known_as.value) + " (" + plain_name(patient) + ")" : plain_name(patient);
}

}  // namespace

Result<roles::OrderId> order_id_in(const std::string& text) {
  const auto id = decode<roles::OrderId>(from_hex(trimmed_id(text)).value_or(Bytes()));
  if (!id) return tl::unexpected(Failure::of(Reject::order_unknown));
  return *id;
}

OrderRow order_row(Desk& desk, const roles::Order& order) {
  OrderRow row;
  row.order = to_hex(encode(order.id));
  row.kind = roles::order_kind(order.change);
  row.state = order.state;
  row.sentence = roles::describe_change(order.change, desk.language());
  if (order.namesake) {
    constexpr Wording warning = "Check first: the registered patient {0} may be the same person. {1}"_t;
    row.sentence = fill_places(warning.in(desk.language()), std::array{registered_patient_in_words(desk, *order.namesake), row.sentence});
  }
  (order.subject.role == Role::patient ? row.patient : row.doctor) = to_string(order.subject);
  if (const auto* const paper = std::get_if<roles::EnrolOnPaper>(&order.change); paper != nullptr && paper->name && !paper->keys)
    row.patient.clear();
  if (order.known_as) {
    row.known_as = order.known_as->known_as.value;
    row.born = order.known_as->born.value;
  }
  if (const auto* const erasure = std::get_if<roles::EraseRecord>(&order.change)) row.record = to_hex(erasure->htxm);
  row.by = actor_in_words(desk, order.by);
  row.account = order.by.account.value;
  row.made = order.made;
  row.expires = order.expires;
  if (order.is_open() && !row.record.empty()) row.due = order.due;
  row.objected = order.objected;
  if (order.decided_by) row.decided_by = actor_in_words(desk, *order.decided_by);
  row.may_approve = order.state == roles::OrderState::pending && order.may_be_approved_by(desk.actor());
  return row;
}

void say_order(const Desk& desk, const OrderRow& row, Report& report) {
  constexpr std::array states{"Waits for approval by a second account until {0}."_t,
                              "Approved by {1}."_t,
                              "Carried out."_t,
                              "This order was cancelled."_t,
                              "This order has expired."_t,
                              "This order has ended, because the person's entry or keys have changed."_t};
  const auto line = [&](const Wording& text, const std::vector<std::string>& values) {
    report.say("  " + one_line(fill_places(text.in(desk.language()), values)));
  };
  const auto& names = decltype(row.state)::choices;
  report.say(row.order + "  " + one_line(row.known_as + " " + row.born + " " + row.patient + row.doctor + " " + row.title));
  report.say("  " + row.sentence);
  line("Ordered by {0} on {1}."_t, {row.by, to_text(row.made)});
  line(states.at(static_cast<std::size_t>(std::ranges::find(names, row.state.text()) - names.begin())),
       {to_text(row.expires), row.decided_by});
  if (row.objected)
    line(*row.objected < row.made ? "The patient's app objected to an earlier order on {0}."_t : "The patient's app objected on {0}."_t,
         {to_text(*row.objected)});
  if (row.due) line("It can be undone until {0}."_t, {to_text(*row.due)});
}

Result<std::vector<std::pair<roles::Order, Text<0, 256>>>> all_orders(Desk& desk, roles::ListOrders question) {
  std::vector<std::pair<roles::Order, Text<0, 256>>> all;
  for (bool is_all = false; !is_all; is_all = question.first == 0) {
    TRY(roles::OrderPage page, ask_orders(desk, question));
    std::ranges::move(page.orders.items, std::back_inserter(all));
    question.first = page.next;
  }
  return all;
}

Result<Omittable<OrderRow>> place_order(Desk& desk, roles::OrderedChange change, Report& report, SecretKey code) {
  TRY(const roles::OrderOutcome outcome, ask_orders(desk, roles::PlaceOrder{desk.actor(), std::move(change), std::move(code)}));
  TRY_VOID(changed_patient(outcome.numbers));
  Omittable<OrderRow> row;
  if (outcome.order) say_order(desk, row.emplace(order_row(desk, *outcome.order)), report);
  return row;
}

}  // namespace caduceus
