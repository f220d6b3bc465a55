#include "client/hospital/session/staff_logging.h"

#include "client/hospital/session/desk.h"
#include "client/hospital/session/own_node.h"
#include "client/hospital/session/record_search.h"
#include "core/base/shown_text.h"

namespace caduceus {
namespace {

// These say nothing about what was done, or differ between the pages of one view.
constexpr std::string_view unlogged_options =
    " dir json lang passphrase-file passphrase-fd offline known cursor quick newest most id unconfirmed ";
// The texts and paths whose values are logged. Numbers and choices always are.
constexpr std::string_view logged_values =
    " account action after born date dispute doctor emergency from full-name hospital identity known-as merge name number of order out patient" " reason record report representative reviewer since source successor survivor system to until ";

bool is_listed_option(std::string_view list, const std::string& key) { return list.find(" " + key + " ") != std::string_view::npos; }

template <class T>
void add_option_values(const T& value, std::vector<std::string>& texts) {
  if constexpr (std::is_arithmetic_v<T>) {
    texts.push_back(std::to_string(value));
  } else if constexpr (std::is_convertible_v<T, std::string>) {
    texts.push_back(value);
  } else if constexpr (requires { value.has_value(); }) {
    if (value) add_option_values(*value, texts);
  } else {
    for (const auto& one : value) add_option_values(one, texts);
  }
}

std::vector<std::string> option_values(const OptionDescription& option) {
  std::vector<std::string> texts;
  std::visit([&](const auto* value) { add_option_values(*value, texts); }, option.value);
  return texts;
}

bool has_logged_value(const OptionDescription& option) {
  if (option.is_secret || std::holds_alternative<bool*>(option.value)) return false;
  const bool is_number =
      std::visit([]<class T>(const T* /*value*/) { return std::is_convertible_v<T, std::optional<std::uint64_t>>; }, option.value);
  return is_number || !option.choices.empty() || is_listed_option(logged_values, option.key());
}

// The value is quoted, so that it cannot pose as another option, and cut, so that it cannot push one out.
std::string logged_detail(const std::string& key, const std::string& value) {
  constexpr std::size_t longest_value = 128;
  return key + "=" + json_line(shown_text(value, longest_value));
}

void add_named_patient(std::string_view text, std::set<Identity>& patients) {
  if (const auto patient = text.starts_with("patient:") ? patient_in(text) : std::nullopt) patients.insert(*patient);
}

std::set<Identity> patients_shown_in(const Report& report, std::string_view skipped_keys = {}) {
  std::set<Identity> patients;
  std::vector<const nlohmann::json*> left;
  for (const Shown& one : report.shown) {
    if (!one.key.empty() && !is_listed_option(skipped_keys, one.key)) left.push_back(&one.value.json());
    if (one.key != "csv" || !one.value.json().is_string()) continue;
    for (const auto cell : std::views::split(one.value.json().get_ref<const std::string&>(), '"'))
      add_named_patient({cell.begin(), cell.end()}, patients);
  }
  while (!left.empty()) {
    const nlohmann::json& value = *left.back();
    left.pop_back();
    if (value.is_string()) add_named_patient(value.get_ref<const std::string&>(), patients);
    if (!value.is_structured()) continue;
    for (const nlohmann::json& part : value) left.push_back(&part);
  }
  return patients;
}

Result<Report> run_logged_view(Desk& desk, const std::string& action, const LoggedOptions& options, const Operation<Desk>::Run& run) {
  Result<Report> report = run(desk);
  std::set<Identity> patients = report ? patients_shown_in(*report) : std::set<Identity>();
  const std::string details = options.details();
  if (patients.empty() && details.empty()) return report;
  // An error, too, can tell who is registered, but not if the node is down.
  if (!report && (options.is_offline() || !desk.records().is_reached(desk.self()))) return report;
  if (action == "staff-log") patients.clear();  // or each look at the log would copy the log
  patients.merge(options.patients());
  const auto outcome = report ? roles::StaffOutcome::done : roles::StaffOutcome::failed;
  TRY_VOID(
      write_staff_event(desk, staff_event(desk.actor(), roles::StaffKind::view, action, outcome, details), patients, options.is_offline()));
  return report;
}

void note_staff_outcome(const Report& report, const LoggedOptions& options, roles::StaffEvent& event) {
  if (report.missing.empty()) event.outcome = roles::StaffOutcome::done;
  const auto order = std::ranges::find(report.shown, "order", &Shown::key);
  if (order == report.shown.end() || order->value.json().is_null()) return;
  const nlohmann::json& made = order->value.json();
  if (!options.value_of("order").empty()) {
    if (made.contains("kind")) event.details.value += " kind=" + ShownValue(made.at("kind")).text();
    return;
  }
  event.outcome = roles::StaffOutcome::ordered;
  const std::string id = logged_detail("order", ShownValue(made.is_object() ? made.value("order", nlohmann::json()) : made).text());
  event.details.value = shown_text(id + " " + event.details.value, roles::StaffEvent::longest_details);
}

// Runs a change. If that fails, the second value says whether the change was made all the same, and is `started` if nobody knows yet.
std::pair<Result<Report>, roles::StaffOutcome> run_watched_change(Desk& desk, const Operation<Desk>::Run& run,
                                                                  const roles::StaffEvent& event) {
  using enum roles::StaffOutcome;
  const bool had_node = desk.records().is_reached(desk.self());
  desk.running_change = Desk::RunningChange{event};
  Result<Report> report = run(desk);
  const roles::StaffOutcome outcome = std::exchange(desk.running_change, std::nullopt).value().outcome;
  if (report) return {std::move(report), failed};
  if (report.error().has_cause(Reject::not_confirmed)) return {failure(Message::of(Reject::not_confirmed)), done};
  // A request that the node has not answered may have been carried out.
  const bool has_lost_node = had_node && !desk.records().is_reached(desk.self());
  if (outcome == done || (outcome == failed && !has_lost_node)) return {std::move(report), outcome};
  return {failure("this was sent but not confirmed, so it may still take effect. Check the result before you repeat it: {0}"_t,
                  {report.error()}),
          started};
}

Result<Report> run_logged_change(Desk& desk, const std::string& action, const LoggedOptions& options, const Operation<Desk>::Run& run) {
  roles::StaffEvent event = staff_event(desk.actor(), roles::StaffKind::change, action, roles::StaffOutcome::started, options.details());
  if (action == "invite" && !options.value_of("patient").empty()) event.action.value = "invite-again";
  std::set<Identity> patients = options.patients();
  TRY_VOID(write_staff_event(desk, event, patients, options.is_offline()));
  auto [report, outcome] = options.is_offline() ? std::pair(run(desk), roles::StaffOutcome::failed) : run_watched_change(desk, run, event);
  if (outcome == roles::StaffOutcome::started) return std::move(report);
  event.outcome = outcome;
  if (report) {
    note_staff_outcome(*report, options, event);
    // An invitation is not about the namesakes that it lists, and its `identity` is no second person if it is for a registered patient.
    patients.merge(patients_shown_in(*report, " namesakes identity "));
    if (patients.empty()) patients = patients_shown_in(*report, " namesakes ");
  }
  if (const auto logged = write_staff_event(desk, event, patients, options.is_offline()); !logged && report)
    report->troubles.push_back(logged.error());
  return std::move(report);
}

// Tells the node which transaction decides the running change. The change does not depend on that, so that a doctor can be dismissed
// while the node is down.
void await_transaction(Desk& desk, const TransactionHash& htx) {
  if (!desk.running_change) return;
  desk.running_change->outcome = roles::StaffOutcome::started;
  const roles::StaffEvent& event = desk.running_change->started;
  if (desk.records().is_reached(desk.self()) && desk.records().exchange(desk.self(), roles::AwaitOutcome{event, htx})) return;
  std::ignore = queue_staff_event(desk.folder().path(), event, htx);
}

void note_reply_of_sup(Desk& desk, bool is_refused) {
  if (desk.running_change) desk.running_change->outcome = is_refused ? roles::StaffOutcome::failed : roles::StaffOutcome::done;
}

}  // namespace

LoggedOptions::LoggedOptions(const Command& command) {
  for (const OptionDescription& option : command.description().options) options_.push_back({option, option_values(option)});
}

std::vector<std::string> LoggedOptions::Known::given() const {
  std::vector<std::string> values = option_values(option);
  if (values == defaults) values.clear();
  return values;
}

std::string LoggedOptions::details() const {
  std::string all;
  for (const Known& one : options_) {
    const std::string key = one.option.key();
    std::vector<std::string> values = one.given();
    if (!values.empty() && !is_listed_option(unlogged_options, key))
      all.append(all.empty() ? "" : " ").append(has_logged_value(one.option) ? logged_detail(key, ShownValue(values).text()) : key);
    for (std::string& value : values) wipe(value.data(), value.size());
  }
  return all;
}

std::set<Identity> LoggedOptions::patients() const {
  constexpr std::size_t whole_name = 20;
  std::set<Identity> found;
  const auto patient = patient_in(value_of("patient"));
  if (patient && patient->name.value.size() == whole_name) found.insert(*patient);
  return found;
}

std::string LoggedOptions::value_of(std::string_view key) const {
  const auto found = std::ranges::find(options_, key, [](const Known& one) { return one.option.key(); });
  const std::vector<std::string> values = found == options_.end() ? std::vector<std::string>() : found->given();
  return values.empty() ? "" : values.front();
}

Result<void> write_staff_event(Desk& desk, roles::StaffEvent event, const std::set<Identity>& patients, bool is_offline) {
  bool has_node = !is_offline && desk.check_node().has_value();
  for (auto next = patients.begin();; ++event.id) {
    event.patients.items.clear();
    while (next != patients.end() && event.patients.items.size() < roles::StaffEvent::most_patients)
      event.patients.items.push_back(*next++);
    has_node = has_node && send_staff_event(desk.records(), desk.self(), event).has_value();
    const Result<void> kept = has_node ? Result<void>() : queue_staff_event(desk.folder().path(), event);
    if (!kept)
      return failure("the staff log cannot be written: {0}. Ask the operator to check the data directory and its disk"_t, {kept.error()});
    if (next == patients.end()) return {};
  }
}

Result<Report> LoggedCall::run(Desk& desk, const Operation<Desk>::Run& work) const {
  return (kind == roles::StaffKind::change ? run_logged_change : run_logged_view)(desk, action, options, work);
}

void LoggedCall::refuse(Desk& desk) const {
  const roles::StaffEvent event = staff_event(desk.actor(), kind, action, roles::StaffOutcome::refused, options.details());
  std::ignore = write_staff_event(desk, event, options.patients(), options.is_offline());  // it is refused either way
}

Result<std::variant<sup::Committed, Refusal>> submit_change(Desk& desk, SupClient& sup, const SupTransaction& transaction) {
  TRY_VOID(sup.ask(sup::AskStatus{}));  // If no node can be reached, nothing is sent, and the change has certainly failed.
  await_transaction(desk, hash_of(transaction));
  TRY(auto reply, sup.submit(transaction));
  note_reply_of_sup(desk, std::holds_alternative<Refusal>(reply));
  return reply;
}

Result<roles::RecordResponse> submit_change(Desk& desk, const roles::RecordRequest& request, const TransactionHash& htx) {
  TRY_VOID(desk.records().reach(desk.self()));
  await_transaction(desk, htx);
  TRY(roles::RecordResponse response, desk.records().exchange(desk.self(), request));
  note_reply_of_sup(desk, std::holds_alternative<Refusal>(response));
  return response;
}

Result<std::vector<std::string>> patients_concerned(Desk& desk, const Bytes& id) {
  std::vector<std::string> patients;
  TRY(const auto page, desk.ask(roles::AskWhose{{id}}));
  std::ranges::transform(page.rows.items, std::back_inserter(patients), [](const Identity& one) { return to_string(one); });
  return patients;
}

Result<std::vector<Message>> catch_up_staff_log(Desk& desk) {
  TRY_VOID(desk.records().reach(desk.self()));
  const auto forwarded = forward_staff_events(desk.folder().path(), desk.member().sealing.value(), desk.records());
  return forwarded ? std::vector<Message>() : std::vector{forwarded.error()};
}

}  // namespace caduceus
