// The layout is that of PKWARE's APPNOTE.TXT, section 4.3.
#include "core/base/zip_writer.h"

#include <algorithm>

#include "core/base/check.h"

namespace caduceus {
namespace {

constexpr std::uint64_t zip_version = 20, zip64_version = 45, zip_made_on_unix = 3U << 8U;

// A number that is too large for its field is written as the largest one, which refers the reader to the ZIP64 field.
struct ZipField {
  unsigned bytes = 0;
  std::uint64_t value = 0;
};

void put_zip_fields(Bytes& out, std::initializer_list<ZipField> fields) {
  for (const ZipField& field : fields) {
    const std::uint64_t value = std::min<std::uint64_t>(field.value, UINT64_MAX >> (64 - 8 * field.bytes));
    for (unsigned i = 0; i < field.bytes; ++i) out.push_back(static_cast<Byte>(value >> (8 * i)));
  }
}

void put_zip_description(Bytes& out, std::string_view name, const ZipChecksum& file) {
  constexpr std::uint64_t utf8_names = 1U << 11U, first_day = 0x21;  // 1980-01-01
  put_zip_fields(out, {{2, utf8_names}, {2, 0}, {2, 0}, {2, first_day}, {4, file.crc}, {4, file.size}, {4, file.size}, {2, name.size()}});
}

constexpr auto crc_of_nibbles = [] {
  std::array<std::uint32_t, 16> table{};
  for (std::uint32_t i = 0; i < table.size(); ++i) {
    table[i] = i;
    for (int bit = 0; bit < 4; ++bit) table[i] = (table[i] >> 1U) ^ ((table[i] & 1U) * 0xedb88320U);
  }
  return table;
}();

}  // namespace

void ZipChecksum::add(ByteView piece) {
  std::uint32_t state = ~crc;
  for (const Byte one : piece) {
    state ^= one;
    state = (state >> 4U) ^ crc_of_nibbles[state & 15U];
    state = (state >> 4U) ^ crc_of_nibbles[state & 15U];
  }
  crc = ~state;
  size += piece.size();
}

Result<void> ZipWriter::add(std::string_view name, ByteView bytes) {
  ZipChecksum file;
  file.add(bytes);
  TRY_VOID(begin(name, file));
  return sink_(bytes);
}

Result<void> ZipWriter::begin(std::string_view name, const ZipChecksum& file) {
  constexpr std::uint64_t private_file = 0100600ULL << 16U;
  CHECK(name.size() <= UINT16_MAX && file.size <= longest_file);
  const bool is_far = offset_ >= UINT32_MAX;
  const std::uint64_t version = is_far ? zip64_version : zip_version;
  put_zip_fields(directory_, {{4, 0x02014b50}, {2, zip_made_on_unix | version}, {2, version}});
  put_zip_description(directory_, name, file);
  put_zip_fields(directory_, {{2, is_far ? 12U : 0U}, {2, 0}, {2, 0}, {2, 0}, {4, private_file}, {4, offset_}});
  directory_.insert(directory_.end(), name.begin(), name.end());
  if (is_far) put_zip_fields(directory_, {{2, 1}, {2, 8}, {8, offset_}});

  Bytes header;
  put_zip_fields(header, {{4, 0x04034b50}, {2, version}});
  put_zip_description(header, name, file);
  put_zip_fields(header, {{2, 0}});
  header.insert(header.end(), name.begin(), name.end());
  offset_ += header.size() + file.size;
  ++files_;
  return sink_(header);
}

Result<void> ZipWriter::finish() {
  const std::uint64_t size = directory_.size();
  if (files_ >= UINT16_MAX || offset_ + size >= UINT32_MAX) {
    put_zip_fields(directory_, {{4, 0x06064b50}, {8, 44}, {2, zip64_version}, {2, zip64_version}, {4, 0}, {4, 0}});
    put_zip_fields(directory_, {{8, files_}, {8, files_}, {8, size}, {8, offset_}});
    put_zip_fields(directory_, {{4, 0x07064b50}, {4, 0}, {8, offset_ + size}, {4, 1}});
  }
  put_zip_fields(directory_, {{4, 0x06054b50}, {2, 0}, {2, 0}, {2, files_}, {2, files_}, {4, size}, {4, offset_}, {2, 0}});
  return sink_(directory_);
}

}  // namespace caduceus
