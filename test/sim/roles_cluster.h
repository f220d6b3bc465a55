// Simulates patients, doctors and hospitals in one process: the product's roles, with real cryptography, on simulated
// time, network and disks, over a ledger in place of both chains (roles_world.h). They do what people do at random,
// until all is healed. Then what was begun has to come to its end.
#pragma once

#include <memory>

#include "test/sim/kernel.h"
#include "test/sim/roles_checker.h"
#include "test/sim/roles_doctor.h"
#include "test/sim/roles_hospital.h"
#include "test/sim/roles_patient.h"

namespace caduceus::sim {

class CustodyRun;

enum class RolesEnd : std::uint8_t { ok = 0, no_progress = 2, broken = 3 };

struct RolesReport {
  RolesEnd end = RolesEnd::ok;
  std::string why;
  std::uint64_t records = 0;  // records that hospitals keep
  std::uint64_t grants = 0;
  std::uint64_t accesses = 0;  // answered accesses, without repeats
  std::uint64_t opened = 0;  // records that doctors opened
  std::uint64_t emergencies = 0;  // emergency requests on SUP
  std::uint64_t cheats = 0;
  std::uint64_t crashes = 0;
  std::uint64_t letters = 0;  // letters that were read
  std::map<std::string, std::uint64_t> refused_letters;  // by reason
  std::map<std::string, std::uint64_t> custody;  // what has happened about the master secrets, by name
  std::map<std::string, std::uint64_t> disks;  // their faults, by name
  std::uint64_t messages = 0;
  std::uint64_t events = 0;
  std::uint64_t milliseconds = 0;
  std::uint64_t trace = 0;  // a checksum of who was sent something when, in order
};

RolesReport simulate(const RolesSetup& setup);

class RolesCluster {
 public:
  explicit RolesCluster(const RolesSetup& setup);
  ~RolesCluster();
  RolesReport run();

  [[nodiscard]] const RolesSetup& setup() const { return setup_; }
  [[nodiscard]] Kernel& kernel() { return kernel_; }
  [[nodiscard]] RolesWorld& world() { return world_; }
  [[nodiscard]] RolesLedger& ledger() { return ledger_; }
  [[nodiscard]] const RolesLedger& ledger() const { return ledger_; }
  [[nodiscard]] RolesChecker& checker() { return checker_; }
  // REQUIRES: the setup has a custody.
  [[nodiscard]] CustodyRun& custody() { return *custody_; }
  [[nodiscard]] bool is_healed() const { return is_healed_; }
  [[nodiscard]] const HospitalNode& hospital(std::size_t i) const { return *hospitals_.at(i); }
  [[nodiscard]] const HospitalNode& hospital_of(const Identity& identity) const { return hospital(number_of(identity)); }
  [[nodiscard]] HospitalNode& hospital(std::size_t i) { return *hospitals_.at(i); }
  [[nodiscard]] HospitalNode& hospital_of(const Identity& identity) { return hospital(number_of(identity)); }
  [[nodiscard]] const DoctorNode& doctor(std::size_t i) const { return *doctors_.at(i); }
  [[nodiscard]] const DoctorNode& doctor_of(const Identity& identity) const;
  [[nodiscard]] std::size_t number_of(const Identity& hospital) const;
  [[nodiscard]] std::size_t ledger_node() const {
    return setup_.hospitals + setup_.doctors + setup_.patients + (setup_.custody ? setup_.custody->people() : 0);
  }
  // Returns a patient who was at this hospital, if anybody was.
  [[nodiscard]] std::size_t some_patient_of(const Identity& hospital);
  // Returns true if the person's relay drops letters, or he writes through one that does.
  [[nodiscard]] bool loses_mail_of(const Identity& person) const;
  // Hospitals serve a dismissed doctor nothing but a renewal, so all mail from and to that doctor waits.
  [[nodiscard]] bool is_dismissed(const Identity& person) const;

  void send(std::size_t from, std::size_t to, const std::function<void()>& deliver);
  void serve(std::size_t hospital, const Identity& caller, const roles::RecordRequest& request, const RolesNode::Respond& respond);

  // Counts records for the report.
  void opened(std::size_t records) { report_.opened += records; }
  void count_fault(const std::string& name) { ++report_.disks[name]; }
  void cheated() { ++report_.cheats; }
  void read_a_letter(const std::optional<Reject>& refused);

 private:
  void every(std::uint64_t about, const std::function<void()>& what);
  [[nodiscard]] RolesNode& any_node();
  [[nodiscard]] std::vector<PersonNode*> people() const;
  void something_happens();
  void disturb();
  void spread_sblocks();
  void heal();
  [[nodiscard]] std::string unfinished() const;
  // Steps until `is_over` returns true. Returns false if it took too long, or a rule was broken.
  bool run_until(const std::function<bool()>& is_over);
  void look_at_everything();
  // Loses a disk whose journal is behind, if there is one. Nobody is served afterwards, since the checker's other rules allow no loss.
  [[nodiscard]] bool end_in_outage();

  RolesSetup setup_;
  Kernel kernel_;
  Network network_;
  RolesWorld& world_;
  RolesLedger ledger_;
  RolesChecker checker_;
  std::vector<std::unique_ptr<HospitalNode>> hospitals_;
  std::vector<std::unique_ptr<DoctorNode>> doctors_;
  std::vector<std::unique_ptr<PatientNode>> patients_;
  std::unique_ptr<CustodyRun> custody_;
  bool is_healed_ = false, has_ended_ = false;
  std::optional<std::size_t> behind_;  // the hospital that hears nothing of SUP
  std::uint64_t steps_ = 0;
  RolesReport report_;
};

}  // namespace caduceus::sim
