// Says what is simulated of SUP. The setup is read from words, or drawn from the seed.
#pragma once

#include <optional>
#include <string>

#include "test/sim/sup_plants.h"

namespace caduceus::sim {

struct SupFaults {
  bool loss = false;
  bool delay = false;
  bool partition = false;
  bool crash = false;
  bool torn = false;   // crashes between persisting and sending, and before it
  // Everybody keeps only a few committed blocks: who lags joins by a snapshot.
  bool prune = false;
  bool twins = false;  // f places are held by two replicas each, under one key
  bool down = false;   // f replicas never run
  bool lying = false;  // f replicas say what they like
  // After some crashes a replica comes back without its disk, as from a backup; never more than f of these at a time.
  bool restored = false;
  bool leaving = false;  // f replicas take part for a while, and are silent for ever after
  bool large = false;  // some blocks have megabytes: no answer has room for two
  // Disks take a while, and now and then all hospitals lose power at once, and what was not synced.
  bool power = false;
  // Hospitals join, rotate their keys, leave and are expelled. This needs the counting ledger.
  bool members = false;
};
// If several of twins, down, lying and leaving are set, they share the f places.

// Reads "loss,delay", or "none". Returns nothing if a word is unknown.
std::optional<SupFaults> faults_named(std::string_view words);
std::string to_string(const SupFaults& faults);

struct SupSetup {
  std::uint64_t seed = 1;
  std::uint16_t replicas = 4;
  std::uint64_t steps = 4000;  // events, before all is healed
  unsigned depth = 3;
  unsigned format = 3;  // of genesis; says how leaders are chosen, and whether blocks are ordered
  SupFaults faults;
  std::optional<Plant> plant;
  std::uint64_t sync_time = 0;  // ms, of a write; drawn with the fault `power`
  bool real_signatures = false;  // and every message goes through its encoding
  bool lists = false;  // real signatures are lists, not BLS
  bool real_ledger = false;  // signed transactions, and the product's ledger
};

// Draws all of it from the seed: 4 or 7 replicas, either depth and format, any faults. Large blocks and real
// signatures come once in 64 seeds each, a real ledger once in 16, and changes of the committee in every third of the rest.
SupSetup draw_setup(std::uint64_t seed);

}  // namespace caduceus::sim
