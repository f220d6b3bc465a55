// Steps the cores of three hospitals and of their doctors' agents for staff_rights_story.h, each over tables in memory. The operators
// give the orders. SUP is a list of admissions and revocations, and an app only carries statements, whose signatures are taken as verified.
#pragma once

#include "core/roles/doctor/records/record_catalogue.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/members/directories.h"
#include "test/sim/staff_rights_model.h"

namespace caduceus::sim::staff::rights {

// What a hospital answers a doctor.
struct Service {
  bool works = false;  // by a request that shows no licence
  bool is_called_dismissed = false;
  bool reads = false;
  bool may_renew = false;
};

class Network {
 public:
  // The model gives the time, the child's birthday, and who has admitted each wallet. REQUIRES: it outlives the network.
  Network(const Model& model, std::uint64_t seed, std::string_view bug) : model_(model), rng_(seed), bug_(bug) {}

  // These two send a request that is drawn from those of everyday use.
  [[nodiscard]] Entry entry(Id h, Id wallet);
  [[nodiscard]] Service service(Id h, Id doctor);
  [[nodiscard]] bool agent_shows(Id consent) const;

  // Each of these says whether the request was accepted.
  // Makes a code for `before`, which is the wallet itself for a new patient, and has the wallet use it and link.
  bool admit(Id h, Id before, Id wallet, std::optional<Hour> represented_until);
  bool replace_keys(Id h, Id before, Id wallet);
  bool link(Id h, Id wallet);
  bool represent(Id h, Id wallet, std::optional<Hour> until, bool is_mistake);
  // Shows the hospital the app's statements, and keeps its answer.
  bool visit(Id h, Id wallet);
  bool dismiss(Id doctor);
  bool reinstate(Id doctor);
  bool renew(Id doctor, Hour until);

  // Lets every node update its own directory.
  void publish();
  // Has a hospital read another's directories and notices.
  void exchange(Id h, Id sender);
  void give_newest_consent();
  void sync_agent(Id doctor, std::optional<Id> silent_hospital);

 private:
  struct Node {
    roles::MemoryTables disk;
    roles::DirectoryIndex directories;
    ByHospital<std::uint64_t> heard{};
    // These are of the hospital's doctor.
    Time licensed_until;
    Time revoked_until;
    roles::MemoryTables agent;
  };

  [[nodiscard]] Time now() const;
  [[nodiscard]] bool is_revoked(Id doctor) const { return now() < nodes_.at(doctor).revoked_until; }
  [[nodiscard]] Licence licence_of(Id doctor) const;
  [[nodiscard]] roles::PatientName name_of(Id wallet) const;
  [[nodiscard]] std::optional<roles::Appointment> appointment(Id wallet, std::optional<Hour> until) const;
  [[nodiscard]] roles::AdmitterOf admitters() const;
  [[nodiscard]] Checked<void> ask_as_doctor(Id h, Id doctor, const roles::RequestRow* request);
  [[nodiscard]] Checked<void> show_licence(Id h, Id doctor);
  [[nodiscard]] Checked<roles::CataloguePage> list(Id consent, bool is_shown, const roles::CatalogueQuery& query);
  // Writes a step in which a wallet has linked.
  bool write_link(Id h, Id wallet, roles::WriteSet& step);
  void read_notices(Id h, Id sender, roles::WriteSet& step);

  const Model& model_;
  SeededRng rng_;
  std::string_view bug_;
  ByHospital<Node> nodes_{};
  std::map<Id, std::map<Id, roles::Representation>> apps_;  // the statements of each wallet that has linked, by signer
  std::vector<Policy> policies_;
};

}  // namespace caduceus::sim::staff::rights
