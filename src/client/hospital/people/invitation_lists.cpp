#include "client/hospital/people/invitation_lists.h"

#include "client/hospital/session/order_client.h"
#include "client/hospital/session/record_search.h"
#include "core/base/shown_text.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

struct NamesakesInput {
  roles::PatientName name;

  void declare(const Command& command) {
    command.add_option("--known-as", name.known_as.value, "The name to look for; case, accents and word order are ignored"_t).required();
    command.add_option("--born", name.born.value, "The birth date to look for: 1950-03-02"_t).is_date();
  }
};

struct HospitalNamesakes {
  std::vector<NamesakeRow> namesakes;
  CADUCEUS_KEYS(HospitalNamesakes, namesakes);
};
struct UnusedInvitationRow {
  std::string identity;
  std::string known_as;  // a patient's, if the invitation gave one
  Time expires;
  bool expired = false;
  std::string by{};  // the account that made it, while it is valid
  bool waits = false;  // for approval
  CADUCEUS_KEYS(UnusedInvitationRow, identity, known_as, expires, expired, by, waits);
};
struct UnusedInvitations {
  std::vector<UnusedInvitationRow> invitations;  // the newest first
  CADUCEUS_KEYS(UnusedInvitations, invitations);
};

Result<Reported<HospitalNamesakes>> show_namesakes(Desk& desk, const NamesakesInput& input) {
  TRY_VOID(check_for_register(input.name, wall_clock()));
  Reported<HospitalNamesakes> report;
  TRY(report.output.namesakes, find_namesakes({desk.records(), desk.self()}, input.name));
  for (const NamesakeRow& one : report.output.namesakes) report.say("! " + desk.say(namesake_warning(one)));
  if (report.output.namesakes.empty()) report.say(desk.say("no patient has this name and birth date"_t));
  return report;
}

// Listing the orders also ends the invitations of removed accounts.
Result<std::map<Identity, roles::Order>> orders_by_newcomer(Desk& desk) {
  std::map<Identity, roles::Order> found;
  for (const roles::OrderList list : {roles::OrderList::pending, roles::OrderList::codes}) {
    TRY(const auto orders, all_orders(desk, {list}));
    for (const auto& [order, title] : orders) {
      if (const auto* const invitation = std::get_if<roles::InvitePatient>(&order.change)) {
        found.insert_or_assign(invitation->newcomer, order);
      } else if (list == roles::OrderList::codes && order.subject.role == Role::doctor) {
        found.insert_or_assign(order.subject, order);
      }
    }
  }
  return found;
}

Result<Reported<UnusedInvitations>> show_invitations(Desk& desk, const NoInput& /*input*/) {
  TRY(const auto orders, orders_by_newcomer(desk));
  TRY(auto pending, list_rows(desk, roles::ListInvitations()));
  std::ranges::sort(pending, std::greater(), &roles::PendingInvitation::expires);
  Reported<UnusedInvitations> report;
  std::vector<std::vector<std::string>> lines;
  for (const roles::PendingInvitation& one : pending) {
    UnusedInvitationRow row{to_string(one.newcomer), one.name ? one.name->known_as.value : "", one.expires, one.expires <= wall_clock()};
    if (const auto order = orders.find(one.newcomer); order != orders.end()) {
      row.by = order->second.by.person();
      row.waits = order->second.state == roles::OrderState::pending;
    }
    report.output.invitations.push_back(row);
    lines.push_back(
        {row.identity, one_line(row.known_as), desk.say(row.expired ? "expired on {0}"_t : "valid until {0}"_t, {to_text(row.expires)})});
    if (!row.by.empty()) lines.back().back() += "  " + one_line(row.by);
  }
  report.say_in_columns(lines);
  if (lines.empty()) report.say(desk.say("no unused invitations"_t));
  return report;
}

}  // namespace

Result<std::vector<NamesakeRow>> find_namesakes(const OwnNode& node, const roles::PatientName& person) {
  TRY(const auto found, list_rows(node, roles::ListNamesakes{person}));
  std::vector<NamesakeRow> rows;
  rows.reserve(found.size());
  for (const roles::NamePatient& one : found) rows.push_back({to_string(one.patient), one.name.known_as.value, one.name.born.value});
  return rows;
}

Message namesake_warning(const NamesakeRow& namesake) {
  const std::string id = plain_name(patient_in(namesake.patient).value());
  return Message(namesake.born.empty()
                     ? "{0} is already registered as {2}, without a birth date. A second invitation starts a separate chart."_t
                     : "{0}, born {1}, is already registered as {2}. A second invitation starts a separate chart."_t,
                 {one_line(namesake.known_as), namesake.born, id});
}

void add_invitation_lists(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "invitations", "List unused invitations for patients and doctors"_t,
                            "hospital invitations --dir h1", show_invitations)
                      .open_to(LeastRole::any_staff));
  table.push_back(operation(Effect::reads, "namesakes", "Find registered patients who may be the same person"_t,
                            "hospital namesakes --dir h1 --known-as \"Ann Lee\" --born 1950-03-02", show_namesakes)
                      .open_to(LeastRole::any_staff));
}

}  // namespace caduceus
