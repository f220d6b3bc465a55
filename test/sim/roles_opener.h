// Simulates a doctor who opens a keyslot of version 3 by the product's VaultOpening, as
// client/doctor/doctor_matching.cpp does it. The first doctor has the patient before him, the second a stranger. Until
// all is healed he may ask before SUP has his request, and take long between the rounds.
#pragma once

#include "core/roles/doctor/vault_opening.h"
#include "test/sim/roles_errand.h"

namespace caduceus::sim {

class OpenerNode final : public ErrandNode {
 public:
  OpenerNode(RolesCluster& cluster, std::size_t number, std::size_t place);

  [[nodiscard]] const Identity& identity() const override { return self_.identity(); }

 private:
  using Question = roles::VaultOpening::Question;
  using Answers = std::vector<roles::VaultOpening::Heard>;

  [[nodiscard]] bool may_begin() const override;
  void go_on() override;
  [[nodiscard]] std::string what_waits() const override { return is_done_ ? "" : "an opening" + troubles_; }

  void fetch_slot();
  void guess();
  void commit();
  // Asks the holders by a tx_ur that SUP does not have.
  void ask_too_early(Next next);
  void compare(int pass);
  void end_pass(int pass);
  [[nodiscard]] std::vector<Identity> order(const sup::Custody& custody) const;
  // Asks side by side. `then` gets an answer for each question.
  void ask_all(const std::vector<Question>& questions, const std::function<void(const Answers&)>& then);
  void talk(const Question& question, std::size_t request, const Then& then);

  roles::DoctorSelf self_;
  bool is_her_scan_;
  roles::VaultOpening::CommittedGuess guess_;
  bool has_guess_ = false;  // that no committed tx_ur is known for
  std::optional<roles::VaultOpening> opening_;
  std::size_t backings_ = 0;  // that he has begun
  std::size_t compared_ = 0;  // tx_ur by which he has asked
  bool is_last_ = false;      // the opening was begun when all was at rest, and has to succeed
  bool is_done_ = false;
  std::string troubles_;
};

}  // namespace caduceus::sim
