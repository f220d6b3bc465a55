// Makes one record of the DICOM files of a study, without ever having an image in memory. group_studies() of any_file.h
// finds the files.
#pragma once

#include <optional>

#include "host/formats/any_file.h"

namespace caduceus::formats {

inline constexpr std::string_view dicom_media_type = "application/dicom", study_media_type = "application/x-tar";
inline constexpr std::size_t tar_block = 512;

// Reads the header of the DICOM file that begins at this offset.
[[nodiscard]] std::optional<Heading> dicom_heading(const std::filesystem::path& file, const Decoding& decoding, std::size_t offset = 0);

// Writes the files, unchanged and in order, to a new tar archive of mode 0600 in this directory. The archive does not
// depend on their times, their owner or the directory that holds them all. If `directory` is a file, it becomes the archive.
[[nodiscard]] Result<std::filesystem::path> pack_study(const FileGroup& files, const std::filesystem::path& directory);

}  // namespace caduceus::formats
