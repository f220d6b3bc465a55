// Simulates a doctor or a patient who enrols by k hospitals, as client/consortium/front_client.cpp does it: she gets a
// token at her front's desk, asks until she has keys, and opens her account on SUP by them.
#pragma once

#include "core/roles/newcomer.h"
#include "test/sim/roles_errand.h"

namespace caduceus::sim {

class NewcomerNode final : public ErrandNode {
 public:
  NewcomerNode(RolesCluster& cluster, std::size_t number, const Identity& who, std::size_t front);

  [[nodiscard]] const Identity& identity() const override { return pending_.request.identity; }

 private:
  [[nodiscard]] bool may_begin() const override;
  void go_on() override;
  [[nodiscard]] std::string what_waits() const override;
  void stopped() override;

  void get_token();
  void ask_for_keys();
  void hear(const roles::NewcomerAnswer& answer);
  void make_registration(const threshold::MemberKeys& keys);
  [[nodiscard]] bool has_account() const;

  // These are on her disk, or on paper.
  std::size_t front_;
  PendingRegistration pending_;
  threshold::Admission admission_;
  SecretKey token_;
  bool has_token_ = false;
  std::optional<SupTransaction> registration_;  // once she has keys
  // A crash makes her forget who has lied.
  std::optional<roles::Newcomer> asking_;
  std::string refused_;  // why she was last refused
};

}  // namespace caduceus::sim
