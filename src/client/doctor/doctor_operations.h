// What a doctor can do with his agent, in one table (client/operation/operation.h). Each topic has a file of its own,
// which adds its operations.
#pragma once

#include "client/doctor/doctor_session.h"
#include "client/operation/command.h"
#include "client/operation/operation.h"
#include "core/roles/letter.h"

namespace caduceus {

// Which patient an operation is about: by her card, or as one whose card the agent was shown before.
struct CardInput {
  std::filesystem::path card;
  std::string known;

  void declare(const Command& command);

  // Returns her card. Errors: there is no card there; nobody known is called so, or several are.
  [[nodiscard]] Result<roles::Card> read(const DoctorSession& session) const;
  // Returns who she is. In an emergency what is printed on the card will do, "patient:4f…#1", or the name in it.
  [[nodiscard]] Result<Identity> read_identity(const DoctorSession& session) const;
};

[[nodiscard]] std::vector<Operation<DoctorSession>> doctor_operations();

void add_doctor_status(std::vector<Operation<DoctorSession>>& table);  // status, sync
void add_asking(std::vector<Operation<DoctorSession>>& table);
void add_doctor_grants(std::vector<Operation<DoctorSession>>& table);
void add_fetching(std::vector<Operation<DoctorSession>>& table);
void add_writing(std::vector<Operation<DoctorSession>>& table);
void add_corrections(std::vector<Operation<DoctorSession>>& table);
void add_emergencies(std::vector<Operation<DoctorSession>>& table);
void add_pin(std::vector<Operation<DoctorSession>>& table);
void add_tokens(std::vector<Operation<DoctorSession>>& table);
void add_doctor_backup(std::vector<Operation<DoctorSession>>& table);

}  // namespace caduceus
