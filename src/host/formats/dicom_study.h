// Makes one record of the DICOM files of a study, without ever having an image in memory. group_studies() of any_file.h
// finds the files.
#pragma once

#include <optional>

#include "host/formats/any_file.h"

namespace caduceus::formats {

inline constexpr std::string_view dicom_media_type = "application/dicom", study_media_type = "application/x-tar";
inline constexpr std::size_t tar_block = 512;

// Reads the header of the DICOM file that begins at this offset.
[[nodiscard]] std::optional<Heading> dicom_heading(const DataFile& file, const Decoding& decoding, std::size_t offset = 0);

// Writes the files, unchanged and in order, to a tar archive of mode 0600, and removes that after a failure. The archive does not
// depend on their times, their owner or the directory that holds them all.
[[nodiscard]] Result<void> pack_study(const FileGroup& files, const DataFile& archive);

}  // namespace caduceus::formats
