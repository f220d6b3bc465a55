#include "client/doctor/session/record_copies.h"

namespace caduceus {

CopyWriter::CopyWriter(std::filesystem::path place, const SecretKey* key) : file_(std::move(place)), sealer_(key) {}

Result<void> CopyWriter::add(ByteView bytes) {
  return sealer_.add(bytes, [this](ByteView piece) { return file_.add(piece); });
}

Result<PartFile> CopyWriter::finish() && {
  TRY_VOID(sealer_.finish([this](ByteView piece) { return file_.add(piece); }));
  TRY_VOID(file_.close());
  return std::move(file_);
}

CopyReader::CopyReader(const std::filesystem::path& file, const SecretKey* key) {
  if (auto opened = DataFileReader::open({file, key})) reader_.emplace(*std::move(opened));
}

Checked<SecretBytes> CopyReader::take(std::size_t most) {
  if (!reader_) return reject(Reject::record_hash);
  auto piece = reader_->read(read_, most);
  if (!piece) return reject(Reject::record_hash);
  read_ += piece->size();
  return *std::move(piece);
}

Checked<SecretBytes> CopyReader::next() { return take(stream_chunk_size); }

Checked<SecretBytes> CopyReader::whole(std::uint64_t most) {
  if (size() > most) return reject(Reject::too_long);
  return take(size());
}

Result<void> encrypt_copy(const DataFile& from, const std::filesystem::path& to, const SecretKey& key) {
  TRY(DataFileReader reader, DataFileReader::open(from));
  CopyWriter writer(to, &key);
  TRY_VOID(reader.for_each_piece([&](ByteView piece) { return writer.add(piece); }));
  TRY(PartFile file, std::move(writer).finish());
  TRY_VOID(file.become(""));
  return {};
}

}  // namespace caduceus
