// Hands fetched records to the programs that show them. A file gets an ending by which a double click opens it; a
// doctor's pages get the records that they fetched, and nothing else of his computer.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "client/doctor/session/doctor_session.h"
#include "client/operation/report.h"
#include "core/base/bytes.h"

namespace caduceus {

// Returns harmless_ending() for the media type that the record's first bytes show.
[[nodiscard]] std::string ending_of(ByteView beginning, std::string_view title);

// The folder in a doctor's folder that his pages' records go to.
constexpr const char* received_folder = "received";

// Says whether what goes to this folder is a copy of the agent's own, which is encrypted and ends with its right.
[[nodiscard]] bool is_for_copies(const DoctorSession& session, const std::filesystem::path& out);

// Renames a file in the doctor's own directory unless it has this record hash, and says so. Every patient has a record "h2-1.1".
[[nodiscard]] Result<void> set_aside_other(const DoctorSession& session, const std::filesystem::path& file, const Bytes32& salt,
                                           const Bytes32& record);

// Returns the file that a doctor is given of a fetched record. If a plain file outside the agent's copies holds a CDA
// document or an HL7 v2 message, that original is written beside it, and is the one. The caller flushes it.
[[nodiscard]] Result<std::filesystem::path> unpack_original(const DoctorSession& session, const std::filesystem::path& record);

// Finds a file below FOLDER/received by the path that a report named, or by its path from there on. Returns the path
// without links in it. Nothing: no such file lies there, whatever `..` and symbolic links lead to.
[[nodiscard]] std::optional<std::filesystem::path> find_received(const std::filesystem::path& folder, const std::string& path);

// Returns the bytes of such a file, and what they are.
// Failure: there is none, it may not be shown now, it cannot be read, or it is too long for a page.
// With `may_read`, it gives only readable records, and only of the patients whom that accepts.
[[nodiscard]] Result<RecordContent> received_content(DoctorSession& session, const std::string& path,
                                                     const std::function<bool(const Identity&)>& may_read = {});

}  // namespace caduceus
