// Has the people of a simulation of roles, with their keys, licences, cards and eyes. Enrolment takes longer than a
// run, so all runs of a process share them.
#pragma once

#include <map>

#include "core/crypto/fuzzy_extractor.h"
#include "core/crypto/licence.h"
#include "core/med/signing.h"
#include "core/roles/doctor/doctor.h"
#include "core/roles/patient/patient.h"
#include "core/sup/genesis.h"
#include "core/sup/state.h"
#include "core/threshold/shared_secret.h"
#include "test/sup_world.h"

namespace caduceus::sim {

class RolesWorld {
 public:
  // Returns the world with this many hospitals, and as many doctors and patients as a setup may want. In a world for
  // custody a phase of dealing is short, and of more than four hospitals the last one is no founder.
  static RolesWorld& of(std::size_t hospitals, bool is_for_custody);

  [[nodiscard]] const sup::Genesis& genesis() const { return genesis_; }
  // Returns SUP's state after everybody was registered.
  [[nodiscard]] const std::shared_ptr<const sup::SupState>& sup() const { return sup_; }
  [[nodiscard]] const NetworkId& net() const { return world_.keys().net; }
  [[nodiscard]] const G1& ppub() const { return world_.keys().parameters.signing; }
  [[nodiscard]] const SupWorld::Member& hospital(std::size_t i) const { return world_.hospital(i); }
  [[nodiscard]] const SupWorld::Member& doctor(std::size_t i) const { return world_.doctor(i); }
  [[nodiscard]] const SupWorld::Person& patient(std::size_t i) const { return patients_.at(i); }
  [[nodiscard]] const SignedLicence& licence(std::size_t doctor) const { return licences_.at(doctor); }
  [[nodiscard]] const roles::Card& card(std::size_t patient) const { return cards_.at(patient); }
  // Scans her eye anew: one bit in ten is another.
  [[nodiscard]] Template scan(std::size_t patient, SeededRng& rng) const { return rescan(eyes_.at(patient), rng); }
  [[nodiscard]] static Template rescan(const Template& eye, SeededRng& rng);
  // Returns one of the authority's four secrets, as the share of its only holder.
  [[nodiscard]] threshold::KeyShare authoritys_secret(threshold::SecretName name) const;

  // Returns what SUP says of an account, or nullptr if it is neither a hospital's nor a doctor's.
  [[nodiscard]] const SupWorld::Member* member(const Identity& identity) const;
  [[nodiscard]] VerificationKey key_of(const Identity& member) const;
  [[nodiscard]] roles::Party party_of(const Identity& member) const;
  // Returns the transaction by which a doctor's hospital revokes him.
  [[nodiscard]] const RevocationTransaction& revocation(const Identity& doctor) const { return revocations_.at(doctor); }
  // Returns a patient's account on MED. A newcomer's is a stand-in, since the derivation takes a tenth of a second.
  [[nodiscard]] Identity account_of(const Identity& patient) const;

  [[nodiscard]] TransactionVerifier& transactions() { return transactions_; }

 private:
  RolesWorld(std::size_t hospitals, bool is_for_custody);

  SupWorld world_;
  MasterSecrets master_;
  sup::Genesis genesis_;
  std::shared_ptr<const sup::SupState> sup_;
  std::vector<SupWorld::Person> patients_;
  std::vector<SignedLicence> licences_;
  std::vector<roles::Card> cards_;
  std::vector<Template> eyes_;
  std::map<Identity, const SupWorld::Member*> members_;
  std::map<Identity, RevocationTransaction> revocations_;  // by doctor
  TransactionVerifier transactions_;
};

}  // namespace caduceus::sim
