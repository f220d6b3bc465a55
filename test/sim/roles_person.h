// Does what a simulated doctor and a simulated patient have in common. Like their commands, they do one thing at a
// time, each step of it on disk before the next. Whoever is stopped goes on later, or begins again, from what his disk
// had synced.
#pragma once

#include "core/roles/doctor/doctor_cases.h"
#include "test/sim/roles_disk.h"
#include "test/sim/roles_node.h"

namespace caduceus::sim {

class PersonNode : public RolesNode {
 public:
  using RolesNode::RolesNode;

  [[nodiscard]] virtual const Identity& identity() const = 0;
  [[nodiscard]] const RolesDisk& disk() const { return disk_; }
  // Begins something, unless something is under way: anything that one may wish, or what was begun before.
  void act();
  void tend();
  // Returns what was begun and has not come to its end, or "" if nothing has.
  [[nodiscard]] std::string unfinished() const { return !is_running() || is_busy_ ? "busy" : what_waits(); }

 protected:
  using Next = std::function<void()>;
  using Backed = std::function<void(bool)>;

  virtual void wish() = 0;  // ends with end()
  virtual void sync() = 0;
  [[nodiscard]] virtual std::string what_waits() const = 0;
  virtual void read(const roles::Envelope& envelope) = 0;

  // Begins something if it may begin. Returns false if it may not.
  [[nodiscard]] bool begin() { return is_running() && !std::exchange(is_busy_, true); }
  void end() { is_busy_ = false; }
  void started() override;
  void stopped() override;

  [[nodiscard]] roles::WriteSet step() const { return disk_.step(); }
  // Writes a step. `then` is called when the step is on disk, unless the person's machine crashes before.
  void write(const roles::WriteSet& step, std::function<void()> then = [] {});

  void ask(const Identity& hospital, roles::RecordRequest request, Then then);
  // Has a doctor's request signed by him and his hospital, and committed on SUP. REQUIRES: `self` lives on.
  void back(const roles::DoctorSelf& self, const EmergencyTerms& terms, Backed backed);
  // Reads the mail that waits at the relay.
  void collect(const Identity& relay, Next next);
  // Outgoing is a letter on its way to its relay. `sent` is called when the relay has it.
  struct Outgoing {
    std::uint64_t number = 0;
    Identity relay;
    roles::Envelope envelope;
  };
  void post(std::vector<Outgoing> letters, std::function<void(std::uint64_t number)> sent, Next next);

 private:
  RolesDisk disk_;
  bool will_sync_ = false;
  bool is_busy_ = false;
};

}  // namespace caduceus::sim
