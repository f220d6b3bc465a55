// Finds the patient of each FHIR entry of one call (docs/connect/hospital-fhir.md, "Patients").
#pragma once

#include <set>

#include "client/intake/sent_entries.h"

namespace caduceus::intake {

class EntrySubjects {
 public:
  // Collects the people whom the entries name, each once. REQUIRES: the arguments outlive this.
  EntrySubjects(const SentEntries& entries, Filing& filing);

  // Failure: the node does not answer.
  [[nodiscard]] Result<void> match(NodeRows& rows);

  // Returns null for a shared resource, and for an entry that is not written. REQUIRES: match() has succeeded.
  [[nodiscard]] const Subject* of(std::size_t entry) const { return chosen_[entry]; }
  // Says whether a reference in an entry means the entry's patient.
  [[nodiscard]] bool is_subject(std::size_t entry, const std::string& reference) const { return references_[entry].contains(reference); }

 private:
  void add_link(std::size_t entry, const fhir::PatientLink& link);
  [[nodiscard]] std::optional<StatedSubject> stated_by(std::string reference, const std::string& identifier);
  [[nodiscard]] const Subject* either(const Subject* one, const Subject* other) const;
  void inherit();

  const SentEntries& entries_;
  Filing& filing_;
  Subject unclear_, several_, wrong_document_;
  std::vector<StatedSubject> stated_{1};  // the first stands for a Patient that cannot be read
  std::map<std::pair<std::string, std::string>, std::optional<std::size_t>> by_link_;
  std::vector<std::set<std::size_t>> named_;  // by each entry, among stated_
  std::vector<std::set<std::string>> references_;
  std::vector<Subject> matched_;
  std::vector<const Subject*> chosen_;
};

}  // namespace caduceus::intake
