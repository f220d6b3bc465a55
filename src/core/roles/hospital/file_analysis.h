// Keeps the facts of each record by which grants cover it (core/clinical/record_facts.h). Finding them is the only part of
// a catalogue that reads records, and it needs no tables, so a worker can do it.
#pragma once

#include "core/clinical/record_facts.h"
#include "core/roles/hospital/hospital_history.h"

namespace caduceus::roles {

// A row goes when its record gets another number.
inline constexpr Table<std::pair<Identity, RecordPlace>, clinical::RecordFacts> record_facts{hospital_table::record_facts};

// Returns nothing for a record that awaits its analysis.
[[nodiscard]] std::optional<clinical::RecordFacts> facts_of(const WriteSet& step, const HeldRecord& record);
// Cuts the facts of the patient's erased records down to clinical::after_erasure().
void reduce_erased_facts(WriteSet& step, const Identity& patient);
// Returns the number by which facts name a record.
[[nodiscard]] constexpr std::uint64_t fact_number(const RecordPlace& place) { return std::uint64_t{place.batch} << 32U | place.index; }

// Returns a record's bytes. Errors: record_erased; hospital_busy.
using ReadRecord = std::function<Checked<SecretBytes>(const HeldRecord&)>;
// Returns the FHIR that a chart would read of a stored record (host/formats/current_reading.h).
using CurrentReading = std::function<std::string(std::string)>;

class FileAnalysis {
 public:
  FileAnalysis(const WriteSet& step, const Identity& hospital, const Identity& patient, Time now);

  [[nodiscard]] bool is_done() const { return finder_.is_done(); }
  // Does a short piece of the work, on any thread. REQUIRES: !is_done(), and no earlier error. Errors: hospital_busy.
  [[nodiscard]] Checked<void> advance(const ReadRecord& read, const CurrentReading& reading);
  // Stores the new facts, except of records that were erased or moved meanwhile. REQUIRES: is_done().
  void keep(WriteSet& step) const;

 private:
  PatientFile file_;
  clinical::FactFinder finder_;
  std::set<std::size_t> described_;  // the records that had no facts
};

// Does a whole analysis at once, of the records as they are stored. Errors: hospital_busy.
[[nodiscard]] Checked<void> analyse_file(WriteSet& step, const Identity& hospital, const Identity& patient, const ReadRecord& read,
                                         Time now);

}  // namespace caduceus::roles
