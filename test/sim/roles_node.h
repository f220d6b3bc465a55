// Simulates one of the parties: its clock, and how it asks others. It crashes at any moment. What it was about to do is
// lost then.
#pragma once

#include <map>

#include "core/chain/sup_transaction.h"
#include "core/roles/record_request.h"
#include "test/sim/roles_setup.h"

namespace caduceus::sim {

class RolesCluster;

// Returns the response if there is one of this kind, and else nullptr.
template <class Kind>
const Kind* answer_in(const roles::RecordResponse* response) {
  return response == nullptr ? nullptr : std::get_if<Kind>(response);
}
inline bool is_refused(const roles::RecordResponse* response, Reject reason) {
  const auto* const refusal = answer_in<Refusal>(response);
  return refusal != nullptr && refusal->reason.value == name(reason);
}

class RolesNode {
 public:
  // Sends a response back to the asker.
  using Respond = std::function<void(roles::RecordResponse)>;
  // Serves what is asked, where it arrives.
  using Serve = std::function<void(const Respond& respond)>;
  // Takes the response, or nullptr if no answer came in time, or none of the expected kind.
  using Then = std::function<void(const roles::RecordResponse* response)>;

  RolesNode(RolesCluster& cluster, std::size_t number);
  RolesNode(const RolesNode&) = delete;
  RolesNode& operator=(const RolesNode&) = delete;
  virtual ~RolesNode() = default;

  [[nodiscard]] std::size_t number() const { return number_; }
  [[nodiscard]] bool is_running() const { return is_running_; }
  [[nodiscard]] Time now() const;  // by the node's own clock
  void start();
  void crash();

 protected:
  // Is called when the node goes on from what its disk has.
  virtual void started() = 0;
  // Is called after a crash, to take from the disk what it had not synced.
  virtual void stopped() = 0;

  // Crashes the node now, and starts it again some seconds later.
  void crash_for_a_while();
  // Crashes the node, and starts it again so soon that those who talk to it may not notice.
  void restart();
  // Is called when a write is under way, and crashes the node now and then, at most so many ms later.
  void risk_a_crash(std::uint64_t within);
  // Draws how many of the steps that waited for their sync survive a crash: the first ones, or none.
  [[nodiscard]] std::size_t survivors_of(std::size_t waiting);
  // Does `what` later, unless the node crashes before.
  void after(std::uint64_t milliseconds, std::function<void()> what);
  void every(std::uint64_t milliseconds, const std::function<void()>& what);
  // Waits for the response for at most `patience` ms.
  void exchange(std::size_t to, Serve serve, Then then, std::uint64_t patience = 8'000);
  void ask(std::size_t hospital, const Identity& caller, roles::RecordRequest request, Then then);
  // Reads both chains, or hands something to them, through a node that follows them. `serve` is called there.
  // `then(false)` says that nobody heard the question.
  void consult(std::function<void()> serve, std::function<void(bool)> then);
  // Hands a tx_custody in, once. The response is sup::Committed, or SUP's refusal.
  void say(const CustodyTerms& terms, Then then);
  [[nodiscard]] bool has(RolesPlant plant) const;

  RolesCluster& cluster_;

 private:
  void hear(std::uint64_t number, const roles::RecordResponse* response);

  std::size_t number_;
  std::uint64_t skew_;  // how many ms the node's clock is ahead
  bool is_running_ = false;
  std::uint64_t life_ = 0;
  std::uint64_t last_ = 0;
  std::map<std::uint64_t, Then> waiting_;  // calls that wait for responses
};

}  // namespace caduceus::sim
