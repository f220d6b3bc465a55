// Defines the header of MED's blocks, and the work and the parameters that it is measured by (docs/protocol.md §9). SUP
// registers and anchors these headers; what makes one valid is MED's matter.
#pragma once

#include <array>
#include <compare>

#include "core/base/bytes.h"
#include "core/base/identity.h"
#include "core/base/number.h"
#include "core/chain/quorum_certificate.h"

namespace caduceus {

// Work counts proof of work: a target costs 2^256 / (target + 1) hashes on average, and such numbers are added.
// It has 256 bits. A sum that does not fit is the largest number: no honest chain comes near it, and more than that
// outweighs nothing.
class Work {
 public:
  Work() = default;
  // Returns the work of a big-endian target, rounded down.
  static Work of_target(const Bytes32& target);

  Work& operator+=(const Work& other);
  friend Work operator+(Work a, const Work& b) { return a += b; }
  friend auto operator<=>(const Work&, const Work&) = default;

  [[nodiscard]] Bytes32 big_endian() const;

 private:
  std::array<std::uint64_t, 4> limbs_{};  // the highest first, so that they compare as the number does
};

using MblockHash = Bytes32;

struct MblockHeader {
  std::uint32_t version = 1;  // as in the genesis block (MedRules)
  Height height;           // on MED
  MblockHash previous{};
  Bytes32 transactions{};  // root of the body
  Bytes32 state{};         // root of the state after this block
  Time time;
  Bytes32 target{};        // big-endian; the hash, as a number, is not above it
  std::uint64_t nonce = 0;
  Identity miner;
  BlockHash sblock{};      // the newest committed Sblock that the miner knew
  Height sblock_height;

  static auto fields(auto& self, auto visit) {
    return visit(self.version, self.height, self.previous, self.transactions, self.state, self.time, self.target, self.nonce, self.miner,
                 self.sblock, self.sblock_height);
  }
  [[nodiscard]] Work work() const { return Work::of_target(target); }
  friend bool operator==(const MblockHeader&, const MblockHeader&) = default;
};

// Returns SHA-256d: SHA-256 of SHA-256 of the encoded header.
[[nodiscard]] MblockHash mblock_hash(const MblockHeader& header);

// MedRules says how a network's difficulty follows its miners. A network never changes its rules, and they are the
// version of all its headers.
// NOLINTNEXTLINE(performance-enum-size): four bytes of the header
enum class MedRules : std::uint32_t {
  // Goes by the schedule since genesis, and makes up for blocks that were missed while the easiest target was too hard.
  absolute_asert = 1,
  // Goes by the last interval alone.
  relative_asert = 2,
};

// MedParameters stand in the consortium's genesis (docs/protocol.md §9, §10).
struct MedParameters {
  std::uint64_t interval = 60'000;        // ms between blocks, on average
  std::uint64_t half_life = 17'280'000;   // ms: a block that is so much late doubles the target (aserti3-2d)
  std::uint64_t epoch_length = 600'000;   // ms, of signature slots (R5)
  Bytes32 easiest_target{};               // big-endian; the first block's target, and no target is above it

  static auto fields(auto& self, auto visit) { return visit(self.interval, self.half_life, self.epoch_length, self.easiest_target); }
  // Errors: Reject::genesis_parameters for an interval, half-life or epoch length of 0 or above a year, and for a
  // target of 0 or of 2^255 and above.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const MedParameters&, const MedParameters&) = default;
};

// Makes block 0 of MED, which leaves nothing open: its hash is the first anchor. Its previous hash is the network's, so
// two networks share no block. It has the easiest target, the consortium's time, and roots of nothing.
[[nodiscard]] MblockHeader med_genesis(const NetworkId& net, const MedParameters& parameters, Time time,
                                       MedRules rules = MedRules::absolute_asert);

}  // namespace caduceus
