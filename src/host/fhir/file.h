// Any file as a medical record: a document, an image, what another system wrote.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "core/base/bytes.h"
#include "core/base/result.h"
#include "host/fhir/bundle.h"

namespace caduceus::fhir {

// Says what kind of file it is.
// By the first few KiB, else by its name's ending: documents, images, sound and video of phones and hospitals,
// archives, DICOM, C-CDA, FHIR as XML, JSON, text; else application/octet-stream.
[[nodiscard]] std::string media_type_of(ByteView beginning, const std::filesystem::path& path);

// Whether files are packed in it.
[[nodiscard]] bool is_archive(std::string_view media_type);

// Its content is the file, of which a few KiB are read; its title the file's name. Failure: it cannot be opened, is no
// file, or empty, or is FHIR in a form that is not read: as XML, or as JSON above most_bundle_size. The message follows
// "cannot import FILE: ".
[[nodiscard]] Result<Emr> import_file(const DataFile& file);

}  // namespace caduceus::fhir
