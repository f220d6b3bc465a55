// Declares the steps of history.mjs that need the product's libraries. `network` is the folder of old_network.mjs, with its
// plan. A failure ends the process.
#pragma once

#include <filesystem>

namespace caduceus::bench {

// Makes the genesis as old as the plan's chain, with a least work that is cheap to do for many blocks.
void backdate_genesis(const std::filesystem::path& network);
// Writes both chains as a network before level 4 leaves them. REQUIRES: no node has run.
void write_old_chains(const std::filesystem::path& network);
// Stores the records at h1, one batch each, and gives the old doctor's grants. REQUIRES: h1 is stopped.
void write_old_people(const std::filesystem::path& network);

// Prints the processor time, in ms, of reading, hashing and charting a folder's records.
void print_floor(const std::filesystem::path& records);
// Prints the processor time of a pairing ten times a second, for as long as somebody reads it.
void print_pairings();
// Prints the bytes and the requests with which a new client verifies that the oldest record is final.
void print_oldest_proof(const std::filesystem::path& network);

}  // namespace caduceus::bench
