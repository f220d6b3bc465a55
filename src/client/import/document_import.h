// Sorts CDA documents, HL7 v2 messages and DICOM files by patient, and sends each member's from the oldest on, so that
// a correction follows what it corrects. Only the files' names wait in between.
#pragma once

#include "client/import/import_run.h"
#include "host/formats/any_file.h"

namespace caduceus::importing {

class DocumentImport {
 public:
  explicit DocumentImport(Run& run) : run_(run), batch_(run) {}

  // Returns false if the file turns out to be FHIR, which is left to the caller.
  [[nodiscard]] Result<bool> add(const std::string& name);
  [[nodiscard]] Result<void> send();

 private:
  Result<void> send_member(const std::string& member);
  Result<void> send_files(const std::string& member, const formats::FileGroup& files);

  Run& run_;
  Batch<IntakeDocument> batch_;
};

}  // namespace caduceus::importing
