// Turns any file or bytes into records: FHIR JSON, CDA, HL7 v2 and DICOM are read, also inside attachments and ZIP archives,
// and the rest is kept as it is.
#pragma once

#include <set>
#include <span>
#include <variant>
#include <vector>

#include "host/files/data_file.h"
#include "host/formats/common/derived.h"

namespace caduceus::formats {

// One file, or the DICOM files of one study.
using FileGroup = std::vector<DataFile>;

// Groups the DICOM files of each study and patient, and leaves every other file alone. Groups are in the order of their
// first files. Only headers are read.
[[nodiscard]] std::vector<FileGroup> group_studies(std::span<const DataFile> files);

struct NamedBytes {
  ByteView bytes;
  std::string name{};  // the title, if the bytes have none; its ending helps to tell the media type
};

struct ReadOptions {
  // A study of several files becomes a tar archive in this file, which the caller removes. Without it, the study's content is empty.
  DataFile archive{};
  fhir::Progress progress{};
  fhir::Recognise recognise{};
  std::string charset{};  // of text that is not UTF-8 and declares none
};

enum class Format : std::uint8_t { other, fhir, cda, hl7v2, dicom, zip };

struct Reading {
  Format format = Format::other;
  // Has at least one record. CDA and each HL7 v2 message give a derived_record(). The content of a DICOM or other record
  // is the input itself: the file for files, and bytes for bytes.
  fhir::ImportedBundle imported{};
  // One for each record of CDA, HL7 v2, DICOM and ZIP, and else empty. Messages of one file may be about different patients.
  std::vector<Heading> headings{};
  std::size_t unread = 0;  // counts Derived::unread
  std::size_t links = 0;  // counts attachments of which only an address came
  std::set<std::string> samples{};  // see Decoding::samples
};

// Failure: the input is empty, unreadable, text that does not decode, or a broken file of a format that is read. The message
// gives the cause, with the line where there is one, and follows "cannot import FILE: ".
[[nodiscard]] Result<Reading> read_any(const std::variant<FileGroup, NamedBytes>& input, const ReadOptions& options = {});

// Returns what read_any() gives for a message that the caller has translated already.
[[nodiscard]] Result<Reading> derived_reading(const Derived& derived, ByteView original, std::string_view media_type);

// Applies unwrap() of unwrapping.h to each record.
[[nodiscard]] Result<Reading> unwrapped(Reading reading, const std::string& charset);

// Reads the header of a record that is not FHIR: a DICOM file or study, or a CDA document that was imported as it was.
[[nodiscard]] std::optional<Heading> heading_of_record(const DataFile& file, std::string_view media_type, const Decoding& decoding);

// Returns at most so many bytes of a regular file.
[[nodiscard]] Result<std::string> file_part(const DataFile& file, std::size_t offset, std::size_t most);

}  // namespace caduceus::formats
