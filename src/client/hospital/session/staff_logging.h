// Puts what staff do into the staff log. It works from an operation's options and output, so no operation has to remember it.
#pragma once

#include <set>

#include "client/hospital/session/desk.h"
#include "client/hospital/session/staff_log_queue.h"

namespace caduceus {

// Describes the options of one call. Only values that are known to be neither secret nor clinical are written out.
class LoggedOptions {
 public:
  // REQUIRES: the options' variables still have their defaults, and outlive this.
  explicit LoggedOptions(const Command& command);

  // Returns the options that were given: `role="doctor" days="30" invitation`.
  [[nodiscard]] std::string details() const;
  // Returns the patients whose whole ids were given.
  [[nodiscard]] std::set<Identity> patients() const;
  // Returns an option's first value, or an empty text if it was not given.
  [[nodiscard]] std::string value_of(std::string_view key) const;
  // A web app's offline call runs beside the thread that owns the desk's connection, and must not touch that.
  [[nodiscard]] bool is_offline() const { return !value_of("offline").empty(); }

 private:
  struct Known {
    OptionDescription option;
    std::vector<std::string> defaults;

    [[nodiscard]] std::vector<std::string> given() const;
  };
  std::vector<Known> options_;
};

// One call of an operation.
struct LoggedCall {
  std::string action;
  roles::StaffKind kind = roles::StaffKind::change;
  LoggedOptions options;

  // Logs a change before it is made and a view before it is returned, and fails if it cannot. A view without patients or
  // options is not logged. A change that may still take effect fails with a message that says so, and stays `started` in the log.
  [[nodiscard]] Result<Report> run(Desk& desk, const Operation<Desk>::Run& work) const;
  void refuse(Desk& desk) const;
};

// Gives the event to the node, or else to the queue. More patients than an event holds get further events.
[[nodiscard]] Result<void> write_staff_event(Desk& desk, roles::StaffEvent event, const std::set<Identity>& patients,
                                             bool is_offline = false);

// Submits the transaction by which an operation makes its change. If SUP gives no answer, the node logs the outcome later.
// Failure: no node of SUP answers, before or after the transaction was sent.
[[nodiscard]] Result<std::variant<sup::Committed, Refusal>> submit_change(Desk& desk, SupClient& sup, const SupTransaction& transaction);
// Does the same with a request that makes the hospital's node submit the transaction of this hash. Failure: as RecordsClient::exchange().
[[nodiscard]] Result<roles::RecordResponse> submit_change(Desk& desk, const roles::RecordRequest& request, const TransactionHash& htx);

// Returns the patients of an error report or an emergency, for an operation's output. A node without a staff log names none.
[[nodiscard]] Result<std::vector<std::string>> patients_concerned(Desk& desk, const Bytes& id);

// Brings the node's staff log up to date for a reader, and returns what could not be forwarded.
// Failure: the node is down.
[[nodiscard]] Result<std::vector<Message>> catch_up_staff_log(Desk& desk);

}  // namespace caduceus
