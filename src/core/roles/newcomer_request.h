// What a hospital's node does for newcomers, and for the desk that invites them: requests of record_request.h, and their
// answers.
#pragma once

#include "core/base/identity.h"

namespace caduceus::roles {

// Says as whom a hospital's desk knows a patient. It stays at this hospital: no chain has it, and no other hospital.
struct PatientName {
  Text<1, 256> known_as;
  Text<0, 10> born;  // "1950-03-02"; empty where the desk does not know it

  static auto fields(auto& self, auto visit) { return visit(self.known_as, self.born); }
  friend bool operator==(const PatientName&, const PatientName&) = default;
};

// The hospital's own: the patient has this name here from now on. On disk before it is answered by Done.
struct NamePatient {
  Identity patient;
  PatientName name;
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.name); }
};

// The hospital's own: the names of all patients after this one. Answered by PatientNames.
struct AskPatientNames {
  std::optional<Identity> after;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};
struct PatientNames {
  static constexpr std::size_t most = 1024;

  List<NamePatient, most> patients;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.patients, self.is_all); }
};

// Anybody's who is enrolled, also before he has an account: which network the hospital belongs to. Answered by
// NetworkFiles.
struct AskNetwork {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
struct NetworkFiles {
  static constexpr std::size_t most_bytes = 1U << 20U;  // of each

  Blob<1, most_bytes> genesis;  // who asks knows its hash already
  Blob<1, most_bytes> network;  // docs/formats.md, "Files of the command line"; nobody trusts it
  static auto fields(auto& self, auto visit) { return visit(self.genesis, self.network); }
};

}  // namespace caduceus::roles
