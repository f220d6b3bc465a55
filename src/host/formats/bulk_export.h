// Makes each patient's records of a FHIR Bulk Data export that fits into memory. Such an export is a directory of NDJSON
// files, each with the resources of one type, about any number of patients.
#pragma once

#include "host/formats/any_file.h"

namespace caduceus::formats {

// Takes the files of each export out of the list, and returns them. An export has Patients and at least one more file.
[[nodiscard]] std::vector<FileGroup> take_exports(std::vector<DataFile>& files);

// A resource that no patient's records hold is refused, with its line, from 0, as its entry.
// Failure: a file is broken, two patients have one id, or the export is larger than fhir::most_records_size.
[[nodiscard]] Result<Reading> read_export(const FileGroup& files, const std::string& charset = {});

}  // namespace caduceus::formats
