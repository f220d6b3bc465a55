// Finds patients and records as people at the desk name them: by the beginning of a name, a place, a day, a word of the
// title.
#pragma once

#include <map>
#include <span>

#include "core/roles/record_request.h"

namespace caduceus {

using ListedRecord = roles::RecordList::Record;

// Returns a name as people read it, without its role: "dr-lee.h1"; "dr-lee.h1#2", if he was enrolled more than once.
[[nodiscard]] std::string plain_name(const Identity& identity);
// Says whether the text names the identity: "dr-lee", "doctor:dr-lee.h1#1", or the beginning of either.
[[nodiscard]] bool is_named(const Identity& identity, std::string_view text);
// Reads a patient's whole name, with or without role and version, as cards and programs show it. Nothing: it is none.
[[nodiscard]] std::optional<Identity> patient_in(std::string_view text);
// Reads "2026-12-01": the beginning of that day, in UTC. Nothing: it is no day.
[[nodiscard]] std::optional<Time> day_in(std::string_view text);
// Returns "1.24".
[[nodiscard]] std::string place_name(const RecordPlace& place);
// Reads "1.24", or "h1:1.24" at the hospital h1. Nothing: it is no place there.
[[nodiscard]] std::optional<RecordPlace> place_in(std::string_view text, const Identity& hospital);

// What is left empty leaves nothing out.
struct RecordFilter {
  std::string patient;
  std::string doctor;
  std::string title;  // A part of it, in either case.
  Time since;

  [[nodiscard]] bool finds(const ListedRecord& record) const;
};

// Keeps the records that were written last, the newest first, and at most so many.
void keep_newest(std::vector<ListedRecord>& records, std::uint64_t most);

// As whom the desk knows patients. A patient need not have a name here.
using NamesOfPatients = std::map<Identity, roles::PatientName>;

// What the hospital has of a patient.
struct KnownPatient {
  Identity patient;
  std::uint64_t records = 0;  // that are not erased
  std::optional<Time> last;   // when the newest of all was written
  friend bool operator==(const KnownPatient&, const KnownPatient&) = default;
};
// Returns all patients who have records or a name here, those with the newest record first.
[[nodiscard]] std::vector<KnownPatient> patients_in(std::span<const ListedRecord> records, const NamesOfPatients& names);

}  // namespace caduceus
