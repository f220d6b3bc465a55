// Writes a region's history into the stores of stopped hospitals. docs/reference/measurements.md lists what is left out.
// A failure ends the process.
#pragma once

#include <filesystem>
#include <span>

#include "bench/region/history.h"

namespace caduceus::bench {

// Counts live keys and values.
struct ChainBytes {
  std::uint64_t med = 0, sup = 0, pruned_med = 0, pruned_sup = 0;
  std::uint64_t slots = 0;  // the part of pruned_med that expires after a week

  static auto fields(auto& self, auto visit) { return visit(self.med, self.sup, self.pruned_med, self.pruned_sup, self.slots); }
};

// Gives both chains, unpruned, to all hospitals. REQUIRES: the folders are in the order of genesis, and no node has run yet.
[[nodiscard]] ChainBytes fill_chains(const RegionHistory& history, std::span<const std::filesystem::path> hospitals,
                                     const SecretBytes& passphrase);

// REQUIRES: a real patient of this hospital has a keyslot, and a doctor has fetched a record. Their rows are the models.
void fill_records(const RegionHistory& history, const std::filesystem::path& hospital, const SecretBytes& passphrase);

// Divides the invented doctors among the hospitals' directories, and gives each hospital all of these.
void fill_directories(const RegionHistory& history, std::span<const std::filesystem::path> hospitals, const SecretBytes& passphrase);

}  // namespace caduceus::bench
