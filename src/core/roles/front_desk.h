// Defines the messages inside an AskFrontDesk (docs/protocol.md §4, "One code at the front desk" and "Representatives").
// A desk code is a patient's invitation; the hospital's node remembers what the front desk made it for.
#pragma once

#include "core/roles/directory_excerpt.h"
#include "core/roles/newcomer_request.h"
#include "core/roles/patient_standing.h"
#include "core/roles/privacy_notice.h"
#include "core/roles/representation.h"

namespace caduceus::roles {

// The key spends a code and decrypts its preview. It does not reveal the enrolment token.
[[nodiscard]] SecretKey desk_code_key(const SecretKey& token);
// The locator finds a code, and may be sent to a server that is not authenticated.
[[nodiscard]] Bytes32 desk_code_locator(const SecretKey& key);
// Lets a wallet recognise that it has used the code itself, without telling others who has.
[[nodiscard]] Bytes32 desk_code_user(const SecretKey& key, const Identity& patient);

enum class CodeState : std::uint8_t { unused, used, expired };
constexpr bool is_known(CodeState state) { return state <= CodeState::expired; }

// What the holder of a code may learn. Only an unused code says anything about a person.
struct CodePreview {
  CodeState state = CodeState::unused;
  HospitalProfile hospital{};
  Bytes32 user{};  // desk_code_user() of the patient who has used it, or else for whom it is
  std::optional<PatientName> name{};
  bool is_returning = false;  // made for a registered patient
  std::optional<Appointment> appointment{};

  static auto fields(auto& self, auto visit) {
    return visit(self.state, self.hospital, self.user, self.name, self.is_returning, self.appointment);
  }
  // A code whose order is pending names no user. Released wallets would refuse a further member.
  [[nodiscard]] bool waits() const { return user == Bytes32{}; }
};

// Says whether two register entries agree, in the name and in the birth date if both have one.
[[nodiscard]] bool is_same_person(const PatientName& one, const PatientName& other);

// The hospital's own. Answered by Done.
struct KeepDeskCode {
  SecretKey key;
  Identity newcomer;  // as whom an empty app enrols
  Identity patient;   // for whom the code is: a registered patient, or the newcomer
  Text<0, 256> reason;  // how a registered patient was identified
  Time expires;
  std::optional<Appointment> appointment{};

  static auto fields(auto& self, auto visit) {
    return visit(self.key, self.newcomer, self.patient, self.reason, self.expires, self.appointment);
  }
};

// A patient's, before linking. Answered by Done.
struct UseDeskCode {
  SecretKey key;
  std::optional<Hello> hello;  // of the wallet's key agreement with this hospital, if it has one

  static auto fields(auto& self, auto visit) { return visit(self.key, self.hello); }
};

// The hospital's own. Answered by the Representation.
struct SetRepresentative {
  Identity patient;
  std::optional<Appointment> appointment{};  // none ends the representation
  bool is_mistake = false;  // without an appointment: the keys are the patient's own, and go on working

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.appointment, self.is_mistake); }
};

// A patient's, with the newest statement that the wallet holds. Answered by OwnEntry.
struct AskOwnEntry {
  std::optional<SignedRepresentation> held;

  static auto fields(auto& self, auto visit) { return visit(self.held); }
};
struct OwnEntry {
  std::optional<PatientName> name;
  std::optional<SignedRepresentation> statement;

  static auto fields(auto& self, auto visit) { return visit(self.name, self.statement); }
};

// A doctor's, who proves a grant without using it. Answered by an optional Representative.
struct AskGiver {
  Policy policy;
  G2 alpha;

  static auto fields(auto& self, auto visit) { return visit(self.policy, self.alpha); }
};

using FrontDeskRequest = std::variant<KeepDeskCode, UseDeskCode, SetRepresentative, AskOwnEntry, AskGiver, AskNames, SetPrivacyNotice,
                                      AskPrivacyNotice, Leave, AskStandings>;

}  // namespace caduceus::roles
