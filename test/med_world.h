// Makes what stands on MED, for tests: what members sign, and the headers that are mined.
#pragma once

#include <map>

#include "core/base/check.h"
#include "core/med/emr_index.h"
#include "core/med/pow.h"
#include "core/med/signing.h"
#include "test/sup_world.h"

namespace caduceus {

// MedWorld signs what doctors, hospitals and patients put on MED, all drawn from one seed.
class MedWorld : public SupWorld {
 public:
  using SupWorld::SupWorld;

  static constexpr std::uint64_t epoch_length = 600'000;

  // Reserves a slot. The caller answers for its not being used twice.
  [[nodiscard]] ReservedSlot slot(Epoch epoch, std::uint16_t number) const {
    return {{epoch, number}, UnusedString::assume_unused(slot_string(keys().net, {epoch, number}))};
  }
  [[nodiscard]] RecordLine line(Time written) { return {rng.bytes<32>(), written}; }
  [[nodiscard]] std::vector<RecordLine> lines(std::size_t count, Time written) {
    std::vector<RecordLine> all;
    all.reserve(count);
    for (std::size_t i = 0; i < count; ++i) all.push_back(line(written));
    return all;
  }

  [[nodiscard]] med::SignedGroup group(const Member& doctor, std::size_t records, Time written, std::uint16_t number) {
    return med::sign_group(doctor.hospital, doctor.identity(), lines(records, written), slot(epoch_of(written), number),
                           doctor.keys.aggregate, rng);
  }
  // Makes a bundle of groups. REQUIRES: the groups are for this hospital.
  [[nodiscard]] med::SignedBundle bundle(const Member& hospital, std::vector<med::SignedGroup> groups, Time closed, std::uint16_t number) {
    auto made = med::make_bundle(keys().net, hospital.identity(), std::move(groups), closed, slot(epoch_of(closed), number),
                                 hospital.keys.aggregate, rng);
    CHECK(made.has_value());
    return *std::move(made);
  }
  // Makes a bundle in which each of the hospital's doctors has written one record.
  [[nodiscard]] med::SignedBundle round(std::size_t hospital_place, Time at, std::uint16_t number) {
    const Member& of = hospital(hospital_place);
    std::vector<med::SignedGroup> groups;
    for (std::size_t i = 0; i < doctors(); ++i) {
      if (doctor(i).hospital == of.identity()) groups.push_back(group(doctor(i), 1, at, number));
    }
    return bundle(of, std::move(groups), at, number);
  }

  [[nodiscard]] med::SignedCall call(const Patient& patient, std::uint64_t number, const med::IndexOperation& operation) {
    return med::sign_call(keys().net, {patient.account.identity, number, {std::string(med::emr_index_name)}, {encode(operation)}, {}},
                          patient.account, rng);
  }
  [[nodiscard]] med::PutEntry put(std::uint32_t version, const med::EntryId& id) {
    const auto filling = rng.bytes<540>();
    return {{id, version, {Bytes(filling.begin(), filling.end())}}};
  }

  [[nodiscard]] MedBody body(const std::vector<med::SignedBundle>& bundles, const std::vector<med::SignedCall>& calls = {}) const {
    std::vector<const med::SignedBundle*> all_bundles;
    all_bundles.reserve(bundles.size());
    std::vector<const med::SignedCall*> all_calls;
    all_calls.reserve(calls.size());
    for (const auto& one : bundles) all_bundles.push_back(&one);
    for (const auto& one : calls) all_calls.push_back(&one);
    auto made = med::make_body(keys().net, all_bundles, all_calls, {});
    CHECK(made.has_value());
    return *std::move(made);
  }

  [[nodiscard]] static Epoch epoch_of(Time time) { return Epoch(time.value() / epoch_length); }
};

}  // namespace caduceus

namespace caduceus::med {

// MedMiner makes a chain on MED for tests, under parameters with which a header costs a few hashes.
struct MedMiner {
  // Makes a chain whose headers cost two hashes each, however many there are.
  static MedMiner easy() {
    MedMiner miner;
    miner.parameters.easiest_target = {0x7f, 0xff};
    miner.parameters.half_life = 86'400'000;
    miner.genesis = med_genesis({7}, miner.parameters, Time(1'600'000'000'000));
    return miner;
  }

  MedParameters parameters{1000, 20'000, 600'000, {0x10}};  // a block a second; 20 s too early: twice as hard
  MblockHeader genesis = med_genesis({7}, parameters, Time(1'700'000'000'000));

  Bytes32 state{};  // the root after every block

  // Makes a block above this one whose nonce is still to be found. It says to be `later` ms later. REQUIRES: the
  // parent's own parent was given to draft() before, unless the parent is the genesis block.
  [[nodiscard]] MblockHeader draft(const MblockHeader& parent, std::uint64_t later = 1000) {
    MblockHeader header;
    header.version = genesis.version;
    header.height = parent.height + 1;
    header.previous = mblock_hash(parent);
    times_[header.previous] = parent.time;
    header.transactions[0] = static_cast<Byte>(drafts_ >> 8U);  // makes every block another one
    header.transactions[1] = static_cast<Byte>(drafts_++);
    header.state = state;
    header.time = parent.time + later;
    header.target = next_target(parameters, genesis, parent, times_[parent.previous]);
    header.miner = {Role::miner, {"m"}, 1};
    header.sblock = parent.sblock;
    header.sblock_height = parent.sblock_height;
    return header;
  }
  [[nodiscard]] static MblockHeader work_on(MblockHeader header) {
    const auto nonce = search(header, 0, 1U << 30U);
    CHECK(nonce.has_value());
    header.nonce = *nonce;
    return header;
  }
  [[nodiscard]] MblockHeader mine(const MblockHeader& parent, std::uint64_t later = 1000) { return work_on(draft(parent, later)); }
  // Mines `count` blocks one on the other, the first on `parent`.
  [[nodiscard]] std::vector<MblockHeader> chain(const MblockHeader& parent, std::size_t count, std::uint64_t later = 1000) {
    std::vector<MblockHeader> out;
    while (out.size() < count) out.push_back(mine(out.empty() ? parent : out.back(), later));
    return out;
  }

 private:
  unsigned drafts_ = 0;
  std::map<MblockHash, Time> times_;  // times of parents
};

}  // namespace caduceus::med
