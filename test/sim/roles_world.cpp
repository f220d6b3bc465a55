#include "test/sim/roles_world.h"

#include <algorithm>
#include <memory>

#include "core/sup/transition.h"
#include "test/sim/roles_ledger.h"
#include "test/sim/roles_setup.h"

namespace caduceus::sim {
namespace {

constexpr std::uint64_t licence_life = 31'536'000'000;  // ms
constexpr std::size_t cached_identities = 64;
constexpr std::uint64_t dealing_phase = 20'000;  // ms

// Draws again what a SupWorld of this seed draws first.
MasterSecrets master_secrets_of(std::uint64_t seed) {
  SeededRng rng(seed);
  return MasterSecrets::random(rng);
}

// Makes a network of the world's hospitals, to which the world moves.
sup::Genesis make_genesis(SupWorld& world, std::size_t hospitals, bool is_for_custody) {
  sup::Genesis genesis;
  genesis.name = {"simulated"};
  genesis.time = RolesLedger::began;
  genesis.authority = {world.keys().parameters, world.pkg().public_key, prove_possession(world.pkg()), {{1}}};
  if (is_for_custody) genesis.med.epoch_length = dealing_phase;
  const std::size_t founders = is_for_custody && hospitals > CustodySetup::fewest_hospitals ? hospitals - 1 : hospitals;
  for (std::size_t i = 0; i < founders; ++i) {
    const BlsKey key = BlsKey::random(world.rng);
    genesis.hospitals.items.push_back({world.hospital(i).identity(), {key.public_key, prove_possession(key)}});
  }
  world.move_to(genesis.network());
  return genesis;
}

}  // namespace

RolesWorld& RolesWorld::of(std::size_t hospitals, bool is_for_custody) {
  static std::map<std::pair<std::size_t, bool>, std::unique_ptr<RolesWorld>> worlds;
  auto& world = worlds[{hospitals, is_for_custody}];
  if (!world) world.reset(new RolesWorld(hospitals, is_for_custody));
  return *world;
}

RolesWorld::RolesWorld(std::size_t hospitals, bool is_for_custody)
    : world_(hospitals, hospitals, (RolesSetup::most_doctors + hospitals - 1) / hospitals, 0),
      master_(master_secrets_of(hospitals)),
      genesis_(make_genesis(world_, hospitals, is_for_custody)),
      transactions_(world_.keys(), cached_identities) {
  CHECK(SystemParameters::of(master_) == world_.keys().parameters);
  for (std::size_t i = 0; i < hospitals; ++i) members_.emplace(hospital(i).identity(), &hospital(i));
  for (std::size_t i = 0; i < RolesSetup::most_doctors; ++i) {
    const SupWorld::Member& one = doctor(i);
    members_.emplace(one.identity(), &one);
    const Licence licence{one.hospital, one.identity(), static_cast<std::uint8_t>(i / hospitals), RolesLedger::began,
                          RolesLedger::began + licence_life};
    const auto issued = issue_licence(ppub(), hospital(i % hospitals).keys.signing, licence, world_.rng);
    CHECK(issued.has_value());
    licences_.push_back(*issued);
    const Time expires = RolesLedger::began + licence_life;
    revocations_.emplace(one.identity(), world_.revocation(one, RevocationAction::add, expires, RolesLedger::began));
  }
  for (std::size_t i = 0; i < RolesSetup::most_patients; ++i) {
    patients_.push_back(world_.enrol_patient());
    const SupWorld::Member& one = patients_.back().member;
    cards_.push_back(roles::make_card(ppub(), one.keys.signing, one.sealing, hospital(i % hospitals).identity(), world_.rng));
    Template& eye = eyes_.emplace_back();
    world_.rng.fill(eye.value.expose());
    eye.usable.fill(0xff);
  }
  const auto empty = sup::SupState::genesis(mblock_hash(genesis_.first_mblock()));
  sup::Transition first(*empty, {{}, Height(0), RolesLedger::began}, genesis_.anchoring);
  for (const SupTransaction& one : world_.registrations()) CHECK(first.apply(one).has_value());
  for (const SupWorld::Person& one : patients_) CHECK(first.apply(SupTransaction(world_.registration(one.known))).has_value());
  sup_ = first.state();
}

threshold::KeyShare RolesWorld::authoritys_secret(threshold::SecretName name) const {
  const std::array all{&master_.signing, &master_.agreement, &master_.aggregate, &world_.pkg().secret};
  return {1, all.at(static_cast<std::size_t>(name))->copy()};
}

Template RolesWorld::rescan(const Template& eye, SeededRng& rng) {
  Template made{eye.value.copy(), eye.usable};
  for (std::size_t bit = 0; bit < Template::bits; ++bit) {
    if (rng.below(10) == 0) made.value.expose()[bit / 8] ^= static_cast<Byte>(1U << (bit % 8));
  }
  return made;
}

const SupWorld::Member* RolesWorld::member(const Identity& identity) const {
  const auto found = members_.find(identity);
  return found == members_.end() ? nullptr : found->second;
}

VerificationKey RolesWorld::key_of(const Identity& identity) const {
  const SupWorld::Member* found = member(identity);
  CHECK(found != nullptr);
  return found->keys.signing.verification_key();
}

roles::Party RolesWorld::party_of(const Identity& identity) const {
  const SupWorld::Member* found = member(identity);
  CHECK(found != nullptr);
  return {found->keys.signing.verification_key(), found->sealing.public_key, found->hospital};
}

Identity RolesWorld::account_of(const Identity& patient) const {
  const auto found = std::ranges::find(patients_, patient, &SupWorld::Person::identity);
  if (found == patients_.end()) return {Role::patient_med, {to_hex(sha256(encode(patient)))}, patient.version};
  return found->known.account.identity;
}

}  // namespace caduceus::sim
