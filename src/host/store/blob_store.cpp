#include "host/store/blob_store.h"

#include <algorithm>
#include <cerrno>
#include <system_error>

namespace caduceus::store {
namespace {

constexpr std::string_view taken_pattern = "blobs: cannot create {0}: File exists";
constexpr std::uint64_t copied_at_once = 256U << 10U;

}  // namespace

tl::unexpected<Failure> taken_failure(const std::string& name) { return failure(taken_pattern, {name}); }

bool is_taken(const Failure& why) { return why.pattern == taken_pattern; }

tl::unexpected<Failure> as_damage(tl::unexpected<Failure> failed) {
  failed.value().reason = name(Reject::record_damaged);
  return failed;
}

bool is_damage(const Failure& why) { return why.reason == name(Reject::record_damaged); }

bool is_disk_full(std::string_view error) {
  const auto names = [&](int code) { return error.find(std::generic_category().message(code)) != std::string_view::npos; };
  return names(ENOSPC) || names(EDQUOT) || error.ends_with("is the disk full?");
}

Result<bool> BlobStore::create_if_absent(const BlobId& id, ByteView bytes) {
  TRY(const auto writer, create(id));
  TRY_VOID(writer->append(bytes));
  const auto committed = writer->commit();
  if (!committed && is_taken(committed.error())) return blob_equals(*this, id, bytes);
  TRY_VOID(committed);
  return true;
}

Result<std::optional<Bytes>> read_blob(const BlobStore& blobs, const BlobId& id, std::size_t limit) {
  TRY(const auto reader, blobs.open(id));
  if (!reader) return std::nullopt;
  if (reader->size() > limit) return failure("blobs: " + to_hex(id) + " has more than " + std::to_string(limit) + " bytes");
  Bytes bytes(reader->size());
  TRY_VOID(reader->read(bytes));
  return bytes;
}

Result<bool> blob_equals(const BlobStore& blobs, const BlobId& id, ByteView bytes) {
  TRY(const auto reader, blobs.open(id));
  if (!reader || reader->size() != bytes.size()) return false;
  Bytes stored(bytes.size());
  TRY_VOID(reader->read(stored));
  return std::ranges::equal(stored, bytes);
}

Result<bool> copy_blob(const BlobStore& from, BlobStore& to, const BlobId& id) {
  TRY(const auto reader, from.open(id));
  if (!reader) return false;
  TRY(const auto writer, to.create(id));
  Bytes piece;
  for (std::uint64_t left = reader->size(); left > 0; left -= piece.size()) {
    piece.resize(std::min(left, copied_at_once));
    TRY_VOID(reader->read(piece));
    TRY_VOID(writer->append(piece));
  }
  if (const auto committed = writer->commit(); !committed && !is_taken(committed.error())) return tl::unexpected(committed.error());
  return true;
}

}  // namespace caduceus::store
