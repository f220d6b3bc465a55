// Finds the patient's emergency requests among everybody's, and decides which of SUP's blocks have to be read for that
// (docs/protocol.md §7, "The wallet's scan").
//
//   plan_scan(step);
//   do scan(step, the requests from scan_from(step) on, …); while (look_further_back(step));
#pragma once

#include "core/roles/patient/patient_accesses.h"
#include "core/roles/patient/patient_tables.h"

namespace caduceus::roles::patient {

struct ScanState {
  Height first;  // the block that opened the patient's account
  List<Bytes32, 1U << 16U> keyslots;  // whose tokens the scan has covered
  Bytes32 sought{};  // a digest of the requests that the wallet has heard of, and has not found
  Height sought_from;  // they are not between this block and the cursor

  static auto fields(auto& self, auto visit) { return visit(self.first, self.keyslots, self.sought, self.sought_from); }
};
// Each device has its own. No backup has these tables, so a restored wallet scans again.
inline constexpr Table<Byte, ScanState> scan_states{patient_table::scan_states};  // one, under 0
// No earlier block can mark a further record of this hospital.
inline constexpr Table<Identity, Height> records_known_below{patient_table::records_known_below};
// By htxM, until the record is final on MED.
inline constexpr Table<TransactionHash, Height> records_scanned_from{patient_table::records_scanned_from};

[[nodiscard]] bool has_begun_scan(const WriteSet& step);
void begin_scan(WriteSet& step, Height account_opened);
// Moves the cursor back if the wallet has learnt of another device's keyslot, and notes which requests are sought.
// REQUIRES: has_begun_scan().
void plan_scan(WriteSet& step);
// Returns the cursor: the block at which the scan goes on.
[[nodiscard]] Height scan_from(const WriteSet& step);

// Takes the next requests, with which all below block `next` have been seen. Keeps those that mark a record of the patient,
// and those that are what a hospital's log says. Returns how many it has kept.
using Emergency = std::pair<TransactionHash, sup::EmergencyRecord>;
std::size_t scan(WriteSet& step, std::span<const Emergency> emergencies, Height next);

// Returns whether the wallet has heard of a request for which it still has to look.
[[nodiscard]] bool seeks_requests(const WriteSet& step);
// Moves the cursor back, four times as far with each call, and returns true, while such a request may lie there. REQUIRES:
// the scan has reached SUP's newest block since plan_scan().
[[nodiscard]] bool look_further_back(WriteSet& step);

// Notes that the wallet has all records of this hospital. REQUIRES: that was shown after the last scan().
void note_all_records_known(WriteSet& step, const Identity& hospital);
// Moves the cursor back as far as a request could mark this record. `is_old`: the hospital did not just get it.
void scan_for_record(WriteSet& step, const Identity& hospital, const TransactionHash& htxm, bool is_old);
// Moves it further back if the record's final Mblock, which names this Sblock, shows that the hospital had concealed it.
void scan_for_final_record(WriteSet& step, const TransactionHash& htxm, Height sblock);
// Notes a keyslot that this device has just made, so that no committed request has its tokens.
void note_fresh_keyslot(WriteSet& step, const Bytes32& keyslot);

}  // namespace caduceus::roles::patient
