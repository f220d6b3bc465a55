// Keeps which patients have got new keys, and with them a new identity, which the code calls a name. A re-admission is the order that
// gives the records of an old name to a new one (docs/protocol.md §4, "Re-admission"). lifecycle/hospital_readmission.h carries it out.
// A patient's file is their present name with all names that this hospital has moved to it. Only this module resolves a name to its file.
#pragma once

#include "core/roles/hospital/state/patient_rows.h"
#include "core/roles/hospital/state/tables.h"

namespace caduceus::roles {

constexpr std::uint64_t readmission_life = 7 * std::uint64_t{86'400'000};  // ms, in which she has to visit

// The clerk's order.
struct Readmission {
  Identity patient;       // Who she is from now on.
  Text<1, 256> reason;
  Time until;             // Her visit comes before that, or not at all.
  std::optional<Visit> visit;  // The one that she has begun and not confirmed. Only of a patient who keeps her name.

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.reason, self.until, self.visit); }
};
// Table 37: by who she was.
inline constexpr Table<Identity, Readmission> readmissions{hospital_table::readmissions};
// Only these two change that table, since they keep its index.
void put_readmission(WriteSet& step, const Identity& before, const Readmission& order);
void erase_readmission(WriteSet& step, const Identity& before);
// Table 96 has the patients whose records went to another name, with that name. No record is written for them any more:
// whoever has their keys would read it.
inline constexpr Table<Identity, Identity> replaced_patients{hospital_table::replaced_patients};

// By successor and earlier name. A row counts only while that name still leads there.
inline constexpr Table<std::pair<Identity, Identity>, Byte> predecessors{hospital_table::predecessors};
// Has the numbers that records had before they were moved. A name never gets the same number twice.
inline constexpr Table<std::pair<Identity, RecordPlace>, TransactionHash> former_places{hospital_table::former_places};

// Returns the name by which a patient goes here now.
[[nodiscard]] Identity present_name(const WriteSet& step, Identity patient);
// Takes any name of a file, and returns all of them, the present one first. Another hospital's notice of a retirement joins no files.
[[nodiscard]] std::vector<Identity> names_in_file(const WriteSet& step, const Identity& patient);
// Lists the other names whose records the orders in force give to this patient.
[[nodiscard]] std::vector<Identity> others_before(const WriteSet& step, const Identity& patient, Time now);

// Returns the name under which a patient's records are now. They stay under a replaced name until its successor links.
[[nodiscard]] Identity file_name_of(const WriteSet& step, Identity patient);

}  // namespace caduceus::roles
