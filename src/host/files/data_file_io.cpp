#include "host/files/data_file_io.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string>
#include <system_error>

#include "core/base/check.h"
#include "core/crypto/primitives/hash.h"

namespace caduceus {
namespace {

constexpr std::size_t sealed_head_size = 64;                   // a salt and its MAC
constexpr ByteArray<stream_header_size> zero_stream_header{};  // Each file has a key of its own.

SecretKey key_of_salt(const SecretKey& key, ByteView salt) { return derive_key(KeyHash::hsk, "copy", {key.expose(), salt}); }

Failure words_of_errno() { return Failure(std::generic_category().message(errno)); }

}  // namespace

FileSealer::FileSealer(const SecretKey* key) {
  if (key == nullptr) return;
  Bytes32 salt{};
  CHECK(::getentropy(salt.data(), salt.size()) == 0);
  head_ = encode(std::pair(salt, mac(*key, {salt})));
  sealer_.emplace(key_of_salt(*key, salt), ByteView(), zero_stream_header);
}

Result<void> FileSealer::add(ByteView bytes, const TakePiece& write) {
  if (!sealer_) return write(bytes);
  while (!bytes.empty()) {
    // A full chunk is known not to be the last one only when more bytes come.
    if (chunk_.size() == stream_chunk_size) TRY_VOID(write_chunk(false, write));
    const std::size_t taken = std::min(bytes.size(), stream_chunk_size - chunk_.size());
    chunk_.append(bytes.first(taken));
    bytes = bytes.subspan(taken);
  }
  return {};
}

Result<void> FileSealer::finish(const TakePiece& write) { return sealer_ ? write_chunk(true, write) : Result<void>(); }

Result<void> FileSealer::write_chunk(bool is_last, const TakePiece& write) {
  Bytes sealed = std::exchange(head_, {});
  const std::size_t begin = sealed.size();
  sealed.resize(begin + chunk_.size() + aead_tag_size);
  sealer_->seal_chunk(chunk_.expose(), is_last, ByteSpan(sealed).subspan(begin));
  chunk_ = SecretBytes();
  return write(sealed);
}

DataFileWriter::DataFileWriter(const DataFile& file) : path_(file.path()), sealer_(file.key()), out_(file.location(), std::ios::binary) {
  using std::filesystem::perms;
  std::error_code ignored;  // Some disks have no modes.
  if (out_.is_open()) std::filesystem::permissions(file.location(), perms::owner_read | perms::owner_write, ignored);
}

Result<void> DataFileWriter::add(ByteView bytes) {
  TRY_VOID(check_written());
  return sealer_.add(bytes, [this](ByteView piece) { return write_through(piece); });
}

Result<void> DataFileWriter::finish() {
  TRY_VOID(check_written());
  TRY_VOID(sealer_.finish([this](ByteView piece) { return write_through(piece); }));
  out_.close();
  return check_written();
}

Result<void> DataFileWriter::write_through(ByteView bytes) {
  out_ << as_text(bytes);
  return check_written();
}

Result<void> DataFileWriter::check_written() const {
  if (!out_) return failure("cannot write {0}: {1}"_t, {path_.string(), words_of_errno()});
  return {};
}

DataFileReader::DataFileReader(const DataFile& file, std::uint64_t stored)
    : path_(file.path()), in_(file.location(), std::ios::binary), size_(stored) {}

Result<DataFileReader> DataFileReader::open(const DataFile& file) {
  std::error_code error;
  const std::uint64_t stored = std::filesystem::file_size(file.location(), error);
  if (error) return failure("cannot read {0}: {1}"_t, {file.path().string(), Failure(error.message())});
  DataFileReader reader(file, stored);
  if (!reader.in_.is_open()) return failure("cannot read {0}: {1}"_t, {file.path().string(), words_of_errno()});
  const SecretKey* const key = file.key();
  if (key != nullptr && stored >= sealed_head_size + aead_tag_size) {
    ByteArray<sealed_head_size> head{};
    TRY_VOID(reader.read_into(0, head));
    const ByteView salt = ByteView(head).first(sealed_head_size / 2);
    if (equal_in_constant_time(ByteView(head).subspan(salt.size()), mac(*key, {salt}))) {
      reader.opener_.emplace(key_of_salt(*key, salt), ByteView(), zero_stream_header);
      reader.size_ = plain_stream_size(stored - sealed_head_size + stream_header_size);
    }
  }
  if (file.is_temporary() && !reader.is_encrypted()) return failure("cannot read {0}, or it changed meanwhile"_t, {file.path().string()});
  return reader;
}

Result<SecretBytes> DataFileReader::read(std::uint64_t offset, std::size_t most) {
  offset = std::min(offset, size_);
  SecretBytes bytes(static_cast<std::size_t>(std::min<std::uint64_t>(most, size_ - offset)));
  TRY_VOID(read_into(offset, bytes.expose()));
  return bytes;
}

Result<void> DataFileReader::read_into(std::uint64_t offset, ByteSpan out) {
  const bool is_within = offset <= size_ && out.size() <= size_ - offset;
  if (is_within && (opener_ ? decrypt_range(offset, out) : read_stored(offset, out))) return {};
  return failure("cannot read {0}, or it changed meanwhile"_t, {path_.string()});
}

Result<void> DataFileReader::for_each_piece(const TakePiece& take, std::size_t piece_size) {
  std::uint64_t offset = 0;
  do {
    TRY(const SecretBytes piece, read(offset, piece_size));
    if (piece.size() > 0) TRY_VOID(take(piece.expose()));
    offset += piece.size();
  } while (offset < size_);
  return {};
}

bool DataFileReader::read_stored(std::uint64_t offset, ByteSpan out) {
  in_.clear();
  in_.seekg(static_cast<std::streamoff>(offset));
  return in_.read(reinterpret_cast<char*>(out.data()), static_cast<std::streamsize>(out.size())).good();
}

bool DataFileReader::decrypt_range(std::uint64_t offset, ByteSpan out) {
  // Only its chunk's tag tells empty content from a file that was cut.
  if (size_ == 0) return load_chunk(0);
  while (!out.empty()) {
    if (!load_chunk(offset / stream_chunk_size)) return false;
    const ByteView rest = chunk_.expose().subspan(static_cast<std::size_t>(offset % stream_chunk_size));
    const std::size_t taken = std::min(rest.size(), out.size());
    std::ranges::copy(rest.first(taken), out.begin());
    out = out.subspan(taken);
    offset += taken;
  }
  return true;
}

bool DataFileReader::load_chunk(std::uint64_t index) {
  if (loaded_ == index) return true;
  loaded_.reset();
  const std::uint64_t left = size_ - (index * stream_chunk_size);
  chunk_.resize(static_cast<std::size_t>(std::min<std::uint64_t>(left, stream_chunk_size)));
  Bytes sealed(chunk_.size() + aead_tag_size);
  if (!std::in_range<std::uint32_t>(index) || !read_stored(sealed_head_size + (index * stream_sealed_chunk_size), sealed)) return false;
  opener_->seek(static_cast<std::uint32_t>(index));
  if (!opener_->open_chunk(sealed, left <= stream_chunk_size, chunk_.expose())) return false;
  loaded_ = index;
  return true;
}

Result<SecretBytes> read_data_file(const DataFile& file, std::size_t limit) {
  TRY(DataFileReader reader, DataFileReader::open(file));
  if (reader.size() > limit)
    return failure("{0} is larger than the {1} bytes that such a file can have"_t, {file.path().string(), std::to_string(limit)});
  return reader.read(0, limit);
}

Result<void> write_data_file(const DataFile& file, ByteView bytes) {
  DataFileWriter writer(file);
  TRY_VOID(writer.add(bytes));
  return writer.finish();
}

}  // namespace caduceus
