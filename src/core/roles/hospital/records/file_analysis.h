// Keeps the facts of each record, such as its topics and labels, by which grants cover it (core/clinical/select/record_facts.h). A patient's
// file is all of their records at this hospital. Finding these facts is the only part of a catalogue that reads records, and it needs no
// tables, so a worker can do it. It also searches the records for the patient's name tags.
#pragma once

#include "core/roles/hospital/records/hidden_names.h"
#include "core/roles/hospital/records/patient_file.h"

namespace caduceus::roles {

// Migrates some of the facts from before derivation 5, which lack the last four lists. They are kept, because those of erased records
// cannot be found again. Returns the cursor of the next part, which is empty at the end.
[[nodiscard]] Bytes extend_older_facts(WriteSet& step, const Bytes& from);

// Returns a record's bytes. Errors: record_erased; record_damaged; hospital_busy.
using ReadRecord = std::function<Checked<SecretBytes>(const FileRecord&)>;
// Returns the FHIR that a chart would read of a stored record (host/formats/current_reading.h).
using CurrentReading = std::function<std::string(std::string)>;

class FileAnalysis {
 public:
  FileAnalysis(const WriteSet& step, const Identity& hospital, const Identity& patient, Time now);

  [[nodiscard]] bool is_done() const { return finder_ && finder_->is_done() && search_.pending().empty(); }
  // Does a short piece of the work, on any thread. REQUIRES: !is_done(), and no earlier error. Errors: hospital_busy.
  [[nodiscard]] Checked<void> advance(const ReadRecord& read, const CurrentReading& reading);
  // Says whether the next piece may read a patient's export, and so take seconds.
  [[nodiscard]] bool reads_export_next() const { return reads_export_next_; }
  // Stores the new facts and matches, except of records that were erased or moved meanwhile. REQUIRES: is_done().
  void keep(WriteSet& step) const;

 private:
  void look_ahead();
  [[nodiscard]] std::span<const std::size_t> next_searched() const;

  Identity patient_;
  Time now_;
  PatientFile file_;
  NameSearch search_;  // It runs when the facts are found.
  std::optional<clinical::FactFinder> finder_;  // made by the first piece
  std::set<std::size_t> described_;  // the records that had no facts
  std::set<std::size_t> damaged_;
  bool reads_export_next_ = false;
};

// Does a whole analysis at once, of the records as they are stored, and completes the outline. Errors: hospital_busy.
[[nodiscard]] Checked<void> analyse_file(WriteSet& step, const Identity& hospital, const Identity& patient, const ReadRecord& read,
                                         Time now);

}  // namespace caduceus::roles
