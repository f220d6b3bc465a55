#include "client/doctor/session/received_content.h"

#include <algorithm>

#include "client/doctor/session/readable_records.h"
#include "client/operation/file_names.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/original.h"
#include "host/fhir/file.h"
#include "host/formats/any_file.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

constexpr std::size_t telling_bytes = 4096;  // bytes that tell the media type

// Both are without links.
bool is_below(const std::filesystem::path& folder, const std::filesystem::path& file) {
  return std::mismatch(folder.begin(), folder.end(), file.begin(), file.end()).first == folder.end();
}

}  // namespace

std::string ending_of(ByteView beginning, std::string_view title) {
  return std::string(harmless_ending(title, fhir::media_type_of(beginning, one_line(title))));
}

bool is_for_copies(const DoctorSession& session, const std::filesystem::path& out) {
  std::error_code error;
  const std::filesystem::path received = std::filesystem::canonical(session.folder() / received_folder, error);
  return !error && std::filesystem::canonical(out, error).parent_path() == received;
}

Result<void> set_aside_other(const DoctorSession& session, const std::filesystem::path& file, const Bytes32& salt, const Bytes32& record) {
  constexpr std::size_t part_size = 64U << 10U;
  std::error_code error;
  const std::uint64_t size = std::min<std::uint64_t>(std::filesystem::file_size(file, error), UINT32_MAX);
  if (error || is_for_copies(session, file.parent_path())) return {};
  RecordHasher hasher(salt, static_cast<std::uint32_t>(size));
  for (std::uint64_t at = 0; at < size; at += part_size) {
    TRY(std::string part, formats::file_part(file, at, part_size));
    part.resize(std::min<std::uint64_t>(part_size, size - at));  // another program may be changing the file
    hasher.add(as_bytes(part));
  }
  const Bytes32 found = hasher.finish();
  if (found == record) return {};
  std::filesystem::path aside = file;
  aside.replace_extension("earlier-" + to_hex(found).substr(0, 8) + file.extension().string());
  std::filesystem::rename(file, aside, error);
  if (error) return failure("cannot write {0}: {1}"_t, {aside.string(), Failure(error.message())});
  session.tell(
      Failure("{0} had other content, which is now in {1}: use one directory for each patient"_t, {file.string(), aside.string()}));
  return {};
}

Result<std::filesystem::path> unpack_original(const DoctorSession& session, const std::filesystem::path& record) {
  const bool is_derived = formats::file_part(record, 0, clinical::derived_beginning.size()).value_or("") == clinical::derived_beginning;
  if (!is_derived || is_for_copies(session, record.parent_path())) return record;
  TRY(const std::string text, formats::file_part(record, 0, fhir::most_records_size));
  const auto original = clinical::original_in(text);
  if (!original) return record;
  std::filesystem::path file = record;
  file.replace_extension(clinical::original_ending(original->media_type));
  TRY_VOID(set_aside_other(session, file, {}, record_hash({}, original->bytes)));
  if (std::error_code error; std::filesystem::exists(file, error)) return file;
  PartFile part(file);
  TRY_VOID(part.add(original->bytes));
  return part.become_unsynced("");
}

std::optional<std::filesystem::path> find_received(const std::filesystem::path& folder, const std::string& path) {
  std::error_code error;
  const std::filesystem::path received = std::filesystem::canonical(folder / received_folder, error);
  if (error) return std::nullopt;
  // A URL has lost the first slash of an absolute path.
  for (const std::filesystem::path& meant : {received / path, std::filesystem::path(path), std::filesystem::path("/") / path}) {
    std::filesystem::path file = std::filesystem::canonical(meant, error);
    if (!error && is_below(received, file) && std::filesystem::is_regular_file(file, error)) return file;
  }
  return std::nullopt;
}

Result<RecordContent> received_content(DoctorSession& session, const std::string& path,
                                       const std::function<bool(const Identity&)>& may_read) {
  const auto file = find_received(session.folder(), path);
  if (!file) return failure("there is no such file among the records that you fetched: {0}"_t, {one_line(path)});
  const std::string name = file->filename().string();
  const bool is_copy = is_for_copies(session, file->parent_path());
  if (may_read || is_copy) {
    TRY_VOID(check_may_read(session));
    const TokenTerms everybody;
    std::vector<ReadableRecord> readable = readable_records(session.step(), ReaderTerms::of(session, everybody));
    std::erase_if(readable, [&](const ReadableRecord& one) {
      return one.is_hidden || std::ranges::none_of(one.files, [&](const std::string& other) { return other.ends_with(name); });
    });
    if (may_read) std::erase_if(readable, [&](const ReadableRecord& one) { return !may_read(one.patient); });
    if (!files_of(readable).contains(*file))
      return failure("{0} can no longer be shown: the consent or emergency access has ended, or the record was erased"_t, {name});
  }
  const auto bytes = CopyReader(*file, &session.copies_key()).whole(longest_copy_shown);
  if (!bytes && bytes.error() == Reject::too_long)
    return failure("{0} is too long to be shown on a page: open it in the folder {1}"_t, {name, file->parent_path().string()});
  if (!bytes) return failure("cannot read {0}, or it changed meanwhile"_t, {name});
  RecordContent content{{}, name, Bytes(bytes->expose().begin(), bytes->expose().end())};
  content.media_type = fhir::media_type_of(ByteView(content.bytes).first(std::min(telling_bytes, content.bytes.size())), *file);
  // A copy of the doctor's own record, or one that an earlier release fetched, may have any ending.
  if (is_copy) content.file_name = harmless_file_name(name, content.media_type);
  return content;
}

}  // namespace caduceus
