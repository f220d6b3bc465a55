// Lies for one holder of the master secrets. Its service is the product's, and what leaves it is changed or dropped:
// bad shares, false complaints, wrong nonces, key parts, slots, blindings and opening parts, or silence.
#pragma once

#include "core/roles/comparison_request.h"
#include "core/roles/hospital/hospital_shares.h"
#include "core/roles/issuing_request.h"
#include "test/sim/roles_hospital.h"

namespace caduceus::sim {

class LyingHolder {
 public:
  // REQUIRES: both outlive the liar.
  LyingHolder(RolesCluster& cluster, const HospitalNode& hospital) : cluster_(cluster), hospital_(hospital) {}

  [[nodiscard]] const Identity& identity() const { return hospital_.identity(); }
  // Changes a word, until all is healed: a member that never confirms has rounds follow each other for ever. Returns
  // false if the word is not said.
  [[nodiscard]] bool say(sup::CustodyWord& word);
  // Changes an answer, also after all is healed. Returns false if the answer is not sent.
  [[nodiscard]] bool answer(const roles::RecordRequest& request, roles::RecordResponse& response);

 private:
  void deal_badly(sup::Deals& word, const roles::CustodyView& view);
  void complain_falsely(sup::Verdict& word, const roles::CustodyView& view);
  // Returns the liar's key of this round, if the disk has it.
  [[nodiscard]] std::optional<threshold::RoundKey> round_key(const sup::CustodyRound& round) const;
  void falsify(const roles::IssuerRequest& request, Bytes& message);
  void falsify(const roles::VaultRequest& request, Bytes& message);

  RolesCluster& cluster_;
  const HospitalNode& hospital_;
};

}  // namespace caduceus::sim
