#include "host/formats/common/zip_archive.h"

#include <zip.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "core/base/shown_text.h"
#include "host/files/data_file_io.h"

namespace caduceus::formats {

// Gives libzip the content of a file that may be encrypted.
class ZipArchive::FileSource {
 public:
  explicit FileSource(DataFileReader reader) : reader_(std::move(reader)) {}

  // Is libzip's zip_source_callback.
  static zip_int64_t call(void* self, void* data, zip_uint64_t length, zip_source_cmd_t command) {
    return static_cast<FileSource*>(self)->answer(data, length, command);
  }

 private:
  zip_int64_t answer(void* data, zip_uint64_t length, zip_source_cmd_t command) {
    switch (command) {
      case ZIP_SOURCE_SUPPORTS: return ZIP_SOURCE_SUPPORTS_SEEKABLE;
      case ZIP_SOURCE_OPEN: return move_to(0);
      case ZIP_SOURCE_CLOSE:
      case ZIP_SOURCE_FREE: return 0;
      case ZIP_SOURCE_READ: return read_next({static_cast<Byte*>(data), std::min(length, reader_.size() - offset_)});
      case ZIP_SOURCE_SEEK: return move_to(zip_source_seek_compute_offset(offset_, reader_.size(), data, length, &error_));
      case ZIP_SOURCE_TELL: return static_cast<zip_int64_t>(offset_);
      case ZIP_SOURCE_STAT: return describe(*static_cast<zip_stat_t*>(data));
      case ZIP_SOURCE_ERROR: return zip_error_to_data(&error_, data, length);
      default: return fail(ZIP_ER_OPNOTSUPP);
    }
  }

  zip_int64_t read_next(ByteSpan out) {
    if (!reader_.read_into(offset_, out)) return fail(ZIP_ER_READ);
    offset_ += out.size();
    return std::ssize(out);
  }

  zip_int64_t move_to(zip_int64_t offset) {
    if (offset < 0) return -1;
    offset_ = static_cast<std::uint64_t>(offset);
    return 0;
  }

  zip_int64_t describe(zip_stat_t& facts) const {
    facts.size = reader_.size();
    facts.valid |= ZIP_STAT_SIZE;
    return sizeof facts;
  }

  zip_int64_t fail(int code) {
    zip_error_set(&error_, code, EIO);
    return -1;
  }

  DataFileReader reader_;
  std::uint64_t offset_ = 0;
  zip_error_t error_{};
};

ZipArchive::~ZipArchive() = default;

ZipArchive::ZipArchive(const std::variant<Bytes, DataFile>& content) : archive_(nullptr, zip_discard) {
  zip_error_t error{};
  zip_error_init(&error);
  zip_source_t* source = nullptr;
  if (const auto* const bytes = std::get_if<Bytes>(&content)) {
    source = zip_source_buffer_create(bytes->data(), bytes->size(), 0, &error);
  } else if (auto reader = DataFileReader::open(std::get<DataFile>(content))) {
    file_ = std::make_unique<FileSource>(*std::move(reader));
    source = zip_source_function_create(FileSource::call, file_.get(), &error);
  }
  if (source != nullptr) archive_.reset(zip_open_from_source(source, ZIP_RDONLY, &error));
  if (!archive_) zip_source_free(source);
  zip_error_fini(&error);
}

std::vector<ZipArchive::Member> ZipArchive::members() const {
  constexpr std::size_t longest_name = 255;
  std::vector<Member> all;
  for (std::uint64_t i = 0; archive_ && std::cmp_less(i, zip_get_num_entries(archive_.get(), 0)); ++i) {
    zip_stat_t facts{};
    if (zip_stat_index(archive_.get(), i, 0, &facts) != 0) return {};
    const std::string_view path = facts.name, name = path.substr(path.find_last_of("/\\") + 1);
    const bool is_desktops = name.starts_with("._") || name == ".DS_Store" || name == "Thumbs.db" || name == "desktop.ini";
    if (facts.size > 0 && !is_desktops) all.push_back({i, facts.size, facts.comp_size, shown_text(name, longest_name), std::string(path)});
  }
  return all;
}

std::optional<std::string> ZipArchive::read(const Member& member, std::uint64_t most) {
  const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> file(zip_fopen_index(archive_.get(), member.index, 0), zip_fclose);
  if (!file) return std::nullopt;
  std::string bytes(std::min(member.size, most), '\0');
  if (std::cmp_not_equal(zip_fread(file.get(), bytes.data(), bytes.size()), bytes.size())) return std::nullopt;
  // Reading past the end verifies the checksum and the declared size.
  if (char more = 0; bytes.size() == member.size && zip_fread(file.get(), &more, 1) != 0) return std::nullopt;
  return bytes;
}

}  // namespace caduceus::formats
