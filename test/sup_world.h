// Signs, for tests, what is said on SUP: by a consortium's members, and by its committee.
#pragma once

#include <algorithm>

#include "core/base/rng.h"
#include "core/chain/committee.h"
#include "core/chain/committee_chain.h"
#include "core/chain/sup_signing.h"
#include "core/crypto/multi_signature.h"

namespace caduceus {

// SupWorld draws a consortium on SUP from one seed: a PKG, hospitals and their doctors, patients. It signs whatever
// they say there.
class SupWorld {
 public:
  struct Member {
    IdentityKeys keys;
    SealingKey sealing;   // set for a hospital or doctor
    Identity hospital;    // the hospital that the member belongs to
    [[nodiscard]] const Identity& identity() const { return keys.signing.identity; }
  };
  struct Patient {
    VerificationKey hidden;  // ID_C, L_C
    AggregateKey account;    // on MED
  };

  // Person is a patient with all her keys.
  struct Person {
    Member member;  // its `hospital` says nothing
    Patient known;
    [[nodiscard]] const Identity& identity() const { return member.identity(); }
  };

  explicit SupWorld(std::uint64_t seed, std::size_t hospitals = 2, std::size_t doctors_each = 2, std::size_t patients = 1);

  [[nodiscard]] const TransactionKeys& keys() const { return keys_; }
  [[nodiscard]] const BlsKey& pkg() const { return pkg_; }
  // Moves to a network: what is signed from now on is for it.
  void move_to(const NetworkId& net) { keys_.net = net; }
  [[nodiscard]] const Member& hospital(std::size_t i) const { return hospitals_.at(i); }
  // Returns doctor i, who belongs to hospital i mod their number.
  [[nodiscard]] const Member& doctor(std::size_t i) const { return doctors_.at(i); }
  [[nodiscard]] const Patient& patient(std::size_t i) const { return patients_.at(i); }
  [[nodiscard]] std::size_t doctors() const { return doctors_.size(); }

  [[nodiscard]] RegistrationTerms registration_terms(const Member& member);
  [[nodiscard]] Registration registration(const Member& member);
  [[nodiscard]] PatientRegistration registration(const Patient& patient);
  // Returns everybody's registration.
  [[nodiscard]] std::vector<SupTransaction> registrations();

  // Enrols a patient in the network that was moved to.
  [[nodiscard]] Person enrol_patient();

  // Makes an emergency request, backed by the doctor's own hospital, with a fresh hUR.
  [[nodiscard]] EmergencyTerms emergency_terms(const Member& doctor, Time ts3, EmergencyKind kind = EmergencyKind::open);
  [[nodiscard]] EmergencyTransaction emergency(const Member& doctor, Time ts3, EmergencyKind kind = EmergencyKind::open);
  [[nodiscard]] EmergencyTransaction sign(const EmergencyTerms& terms, const Member& doctor, const Member& hospital);
  // Makes a revocation by the doctor's own hospital. The licence expires when the revocation does.
  [[nodiscard]] RevocationTerms revocation_terms(const Member& doctor, RevocationAction action, Time expires, Time ts4);
  [[nodiscard]] RevocationTransaction revocation(const Member& doctor, RevocationAction action, Time expires, Time ts4);
  [[nodiscard]] Dispute dispute(const Patient& patient, const TransactionHash& htxu, Time ts);
  [[nodiscard]] DisputeAnswer answer(const Member& hospital, const TransactionHash& dispute, Time ts);

  // Issues keys, also for an identity that has some: whoever holds the master secrets can.
  Member enrol(const Identity& identity, const Identity& hospital);

  SeededRng rng;

 private:
  [[nodiscard]] const Member& hospital_of(const Member& doctor) const;

  MasterSecrets secrets_;
  BlsKey pkg_;
  TransactionKeys keys_;
  std::vector<Member> hospitals_;
  std::vector<Member> doctors_;
  std::vector<Patient> patients_;
};

// TestEpochs makes a committee that goes through epochs, and signs whatever it is told in any of them.
// It begins with the hospitals h1 to h4. They sign by lists, and commit at depth 3.
class TestEpochs {
 public:
  explicit TestEpochs(const NetworkId& net, std::uint64_t seed = 1) : rng_(seed) {
    std::vector<Seat> seats;
    for (int i = 1; i <= 4; ++i) change_seats(seats, join(i), Time());
    genesis = chain = CommitteeChain({net, seats, committee_of(seats, 0).value()}, 3);
  }

  [[nodiscard]] static Identity hospital(int i) { return {Role::hospital, {std::string("h").append(std::to_string(i))}, 1}; }
  // These two draw a new key each time.
  [[nodiscard]] SeatChange join(int i) { return {SeatAction::join, hospital(i), new_key(), SeatAddresses{{"a:1"}, {"a:2"}, {"a:3"}}}; }
  [[nodiscard]] SeatChange rotate(int i) { return {SeatAction::rotate, hospital(i), new_key()}; }
  [[nodiscard]] static SeatChange leave(int i) { return {SeatAction::leave, hospital(i)}; }
  [[nodiscard]] static SeatChange expel(int i) { return {SeatAction::expel, hospital(i)}; }
  // REQUIRES: the key was drawn here (CHECK).
  [[nodiscard]] const BlsKey& secret_of(const EncodedG2& key) const {
    const auto found = std::ranges::find(public_keys_, key);
    CHECK(found != public_keys_.end());
    return keys_[static_cast<std::size_t>(found - public_keys_.begin())];
  }

  // Returns a block of this epoch and height, which names no anchor.
  [[nodiscard]] SupHeader block(EpochNumber epoch, Height height) const {
    SupHeader header;
    header.height = height;
    header.view = first_view_of(epoch) + height.value();
    header.justify = genesis_certificate(chain.at(epoch).name, chain.at(epoch).committee->size(), epoch);
    return header;
  }
  // Has the first quorum of this roster commit a block.
  [[nodiscard]] CommitProof commit(const Roster& by, const SupHeader& header) const {
    const SupHeader second = above(by, header), third = above(by, second);
    return {header, {{second, third}}, certificate(by, third)};
  }
  // Proves that the Sblock of this epoch and height is committed, and that it has this anchor.
  [[nodiscard]] CommitProof proof(EpochNumber epoch, Height height, const Bytes32& anchor = {}, Height anchor_height = {}) const {
    SupHeader header = block(epoch, height);
    header.roots.anchor = anchor;
    header.roots.anchor_height = anchor_height;
    return commit(chain.at(epoch), header);
  }
  // Ends the newest epoch, whose last block has the height `last`.
  EpochEnd end(const SeatChange& change, Height last) {
    const Closing closing{rng_.bytes<32>(), last, Time(1000 * last.value()), change};
    SupHeader header = block(chain.epoch(), last + 1);
    header.roots = closing_roots();
    header.body = body_hash(encode(closing));
    const EpochEnd made{closing, commit(chain.newest(), header)};
    CHECK(chain.add(made).has_value());
    return made;
  }
  // Ends three epochs, at the heights 10, 20 and 30: h5 joins, h1 rotates, and h2 leaves.
  std::vector<EpochEnd> end_three() { return {end(join(5), Height(10)), end(rotate(1), Height(20)), end(leave(2), Height(30))}; }

  CommitteeChain genesis;
  CommitteeChain chain;  // with all epochs so far

 private:
  SeatKey new_key() {
    const SeatKey key = SeatKey::of(ConsensusKey::of(keys_.emplace_back(BlsKey::random(rng_))));
    public_keys_.push_back(key.key);
    return key;
  }
  [[nodiscard]] SupHeader above(const Roster& by, const SupHeader& below) const {
    SupHeader header = below;
    header.height = below.height + 1;
    header.view = below.view + 1;
    header.justify = certificate(by, below);
    return header;
  }
  [[nodiscard]] QuorumCertificate certificate(const Roster& by, const SupHeader& header) const {
    QuorumCertificate qc{header.view, block_hash(header), SignerSet(by.committee->size()), {}};
    std::vector<SignaturePart> parts;
    for (std::size_t place = 0; place < by.committee->quorum(); ++place) {
      qc.signers.insert(place);
      parts.push_back(ListCommitteeKey(secret_of(by.seats[place].key)).sign(vote_statement(by.name, header.view, qc.block)));
    }
    qc.sum = by.committee->sum(parts).value();
    return qc;
  }

  SeededRng rng_;
  std::vector<BlsKey> keys_;
  std::vector<EncodedG2> public_keys_;  // of these
};

}  // namespace caduceus
