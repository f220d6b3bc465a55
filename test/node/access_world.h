// Adds keyslots and emergency requests to the hospital of records_world.h.
#pragma once

#include "test/node/records_world.h"

namespace caduceus {

class AccessWorld : public RecordsWorld {
 protected:
  Keyslot enrol(Byte n) {
    Template scan;
    world().rng.fill(scan.value.expose());
    scan.usable.fill(0xff);
    const auto extracted = generate(scan, world().rng);
    const Keyslot slot = make_keyslot(ppub(), patient_->member.keys.signing, VaultKey(Bytes32{n}), {n}, {&*extracted, 1}, world().rng);
    get<roles::Done>(patient(), roles::StoreKeyslot{slot});
    return slot;
  }
  // Delivers records, and returns their htxM.
  std::vector<TransactionHash> keep(const std::vector<std::string>& texts) {
    const roles::Deliver delivery = write(doctor(), texts);
    get<roles::Delivered>(doctor().identity(), delivery);
    return record_hashes(hospital().identity(), delivery.group.group);
  }
  void erase(const TransactionHash& htxm) {
    get<roles::ErasureReceipt>(hospital().identity(), roles::EraseRecord{htxm, {"order of a court"}});
  }

  [[nodiscard]] EmergencyScope scope(std::vector<RecordPlace> places) {
    return {patient(), hospital().identity(), {std::move(places)}, world().rng.bytes<32>()};
  }
  [[nodiscard]] EmergencyRequester requester(const SupWorld::Member& who, const EmergencyScope& scope, const TransactionHash& htxu,
                                             std::span<const SecretKey* const> tokens = {}) {
    const EmergencyKind kind = scope.records.items.empty() ? EmergencyKind::open : EmergencyKind::read;
    return *EmergencyRequester::begin(ppub(), who.keys, licence(who), kind, scope, htxu, tokens, NodeClock::wall(), world().rng);
  }
  // Has SUP commit an opening by this doctor, backed by his hospital, and returns how often the hospital gave the keyslot for it.
  int open_index(const SupWorld::Member& who, const SupWorld::Member& employer) {
    const EmergencyScope opening = scope({});
    const EmergencyTerms terms{
        EmergencyKind::open, who.identity(), employer.identity(), emergency_hash(EmergencyKind::open, opening), {}, 3, NodeClock::wall()};
    commit(world().sign(terms, who, employer));
    int opened = 0;
    for (int i = 0; i < 3; ++i) {
      const std::string refused = refusal(who.identity(), sealed(requester(who, opening, hash_of(terms)).request()));
      EXPECT_TRUE(refused.empty() || refused == name_of(Reject::emergency_limit)) << refused;
      if (refused.empty()) ++opened;
    }
    return opened;
  }
  // Has SUP commit an opening by the other hospital's doctor.
  EmergencyRequester guest_opening() {
    const EmergencyScope opened = scope({});
    const EmergencyTerms terms{
        EmergencyKind::open, guest().identity(), guest().hospital, emergency_hash(EmergencyKind::open, opened), {}, 3, NodeClock::wall()};
    commit(world().sign(terms, guest(), world().hospital(1)));
    return requester(guest(), opened, hash_of(terms));
  }
  // Reads by these tokens as the other hospital's doctor, with a request that SUP has committed.
  roles::RecordResponse read_by(const std::vector<RecordPlace>& places, const std::vector<const SecretKey*>& tokens) {
    const EmergencyScope reading = scope(places);
    EmergencyTerms terms{EmergencyKind::read, guest().identity(), guest().hospital, emergency_hash(EmergencyKind::read, reading), {}, 3,
                         NodeClock::wall()};
    for (const SecretKey* token : tokens) terms.marks.items.push_back(emergency_mark(*token, guest().identity(), terms.ts3));
    commit(world().sign(terms, guest(), world().hospital(1)));
    return ask(guest().identity(), sealed(requester(guest(), reading, hash_of(terms), tokens).request()));
  }
  [[nodiscard]] std::vector<Secret<Scalar>> factors(std::uint32_t n) { return *encryption_factors(agreement_->factors(), 1, n); }
};

}  // namespace caduceus
