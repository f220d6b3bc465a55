#include "client/intake/node_rows.h"

#include "client/hospital/session/own_node.h"
#include "core/base/shown_text.h"
#include "core/crypto/primitives/hash.h"
#include "host/files/data_file_io.h"
#include "host/runtime/system.h"

namespace caduceus::intake {
namespace {

// Passes a record's content in pieces that fit an Upload, with the size of the whole.
Result<void> for_each_piece(const fhir::Emr& record, const std::function<Result<void>(ByteView piece, std::uint64_t size)>& take) {
  constexpr std::size_t most = roles::Upload::most_bytes;
  if (const auto* const bytes = std::get_if<Bytes>(&record.content)) {
    for (std::size_t at = 0; at < bytes->size(); at += most) {
      TRY_VOID(take(ByteView(*bytes).subspan(at, std::min(most, bytes->size() - at)), bytes->size()));
    }
    return {};
  }
  const auto& file = std::get<DataFile>(record.content);
  TRY(DataFileReader reader, DataFileReader::open(file));
  if (reader.size() > UINT32_MAX)
    return failure("cannot read {0}: {1}"_t, {file.path().string(), Failure(std::make_error_code(std::errc::file_too_large).message())});
  return reader.for_each_piece([&](ByteView piece) { return take(piece, reader.size()); }, most);
}

std::uint64_t content_size(const fhir::Emr& record) {
  if (const auto* const bytes = std::get_if<Bytes>(&record.content)) return bytes->size();
  const auto reader = DataFileReader::open(std::get<DataFile>(record.content));
  return reader ? reader->size() : UINT64_MAX;  // Reading reports the failure.
}

}  // namespace

Result<Bytes32> content_digest(const fhir::Emr& record) {
  Bytes32 digest{};
  TRY_VOID(for_each_piece(record, [&](ByteView piece, std::uint64_t /*size*/) {
    digest = hash({digest, sha256(piece)});
    return Result<void>();
  }));
  return digest;
}

Bytes32 NodeRows::key_of(std::string_view name) const { return hash({encode(node_.hospital), as_bytes(source_), as_bytes(name)}); }

void NodeRows::fail(const Failure& why) {
  if (!failure_) failure_ = why;
}

Result<void> NodeRows::fetch(std::span<const Bytes32> keys) {
  while (!keys.empty() && !failure_) {
    const auto some = keys.first(std::min(keys.size(), roles::FindIntakeRows::most));
    TRY(auto found, node_.ask_for_sender(roles::FindIntakeRows{{{some.begin(), some.end()}}}));
    if (found.items.size() > some.size()) return tl::unexpected(Failure::of(Reject::reply_kind));
    for (std::size_t i = 0; i < found.items.size(); ++i) rows_.emplace(some[i], std::move(found.items[i]));
    keys = keys.subspan(found.items.size());
  }
  return {};
}

void NodeRows::prefetch(std::vector<Bytes32> keys) {
  if (keys.empty()) return;
  std::ranges::move(std::exchange(later_, {}), std::back_inserter(keys));
  std::erase_if(keys, [&](const Bytes32& key) { return rows_.contains(key); });
  std::ranges::sort(keys);
  keys.erase(std::ranges::unique(keys).begin(), keys.end());
  if (const auto fetched = fetch(keys); !fetched) fail(fetched.error());
}

roles::FoundIntakeRow& NodeRows::row(const Bytes32& key) {
  if (!rows_.contains(key)) prefetch({key});
  return rows_[key];
}

void NodeRows::put_bytes(const Bytes32& key, Bytes note) {
  roles::IntakeNote& there = row(key).note;
  if (there.value == note) return;
  there.value = std::move(note);
  notes_[key] = there;
}

Bytes32 NodeRows::new_key() { return rows_.try_emplace(SystemRandom().bytes<32>()).first->first; }

std::string NodeRows::read_record(const Bytes32& key) {
  std::string text;
  while (!failure_ && text.size() < record_at(key)->size) {
    const auto part = node_.ask_for_sender(roles::ReadIntakeRecord{key, row(key).revision, text.size()});
    if (part && !part->value.empty()) {
      text += as_text(part->value);
    } else if (!part && part.error().reason == name(Reject::record_damaged)) {
      damaged_.insert(record_at(key)->patient);
      return {};
    } else {
      fail(part ? Failure::of(Reject::truncated) : part.error());
    }
  }
  return text;
}

Result<void> NodeRows::upload(const ByteArray<16>& id, const fhir::Emr& record) {
  roles::Upload part{id, SystemRandom().bytes<32>(), 0, 0, {}};
  return for_each_piece(record, [&](ByteView piece, std::uint64_t size) -> Result<void> {
    part.size = size;
    part.bytes.value.assign(piece.begin(), piece.end());
    TRY_VOID(node_.ask(part));
    part.offset += piece.size();
    return {};
  });
}

void NodeRows::put_record(const Bytes32& key, const Identity& patient, const fhir::Emr& record, bool withdraws) {
  constexpr std::size_t most_inline = 16U << 20U;  // bytes
  recipients_.insert(patient);
  if (failure_ || !damaged_.empty()) return;
  const std::string type = record.media_type.empty() ? "application/octet-stream" : shown_text(record.media_type, 128);
  roles::NewIntakeRecord made{patient, {shown_text(record.title, 256)}, {type}, {}, withdraws};
  made.keywords.items.reserve(record.keywords.size());
  for (const std::string& keyword : record.keywords) made.keywords.items.push_back({keyword});
  const auto append = [&](ByteView piece, std::uint64_t /*size*/) {
    made.bytes.value.insert(made.bytes.value.end(), piece.begin(), piece.end());
    return Result<void>();
  };
  const std::uint64_t size = content_size(record);
  if (size > roles::NewIntakeRecord::most_bytes || inline_bytes_ + size > most_inline) made.upload = SystemRandom().bytes<16>();
  if (const auto sent = made.upload ? upload(*made.upload, record) : for_each_piece(record, append); !sent) fail(sent.error());
  inline_bytes_ += made.bytes.value.size();
  notes_.erase(key);
  records_.push_back({key, row(key).revision, withdraws ? roles::IntakeNote{} : row(key).note, std::move(made)});
}

void NodeRows::roll_back() {
  rows_.clear();
  notes_.clear();
  records_.clear();
  recipients_.clear();
}

Result<std::size_t> NodeRows::commit(roles::WriteFeed news) && {
  if (failure_) return tl::unexpected(*failure_);
  if (!damaged_.empty()) return tl::unexpected(Failure::of(Reject::record_damaged));
  const std::size_t records = records_.size();
  roles::WriteIntake& order = news.write;
  order.changes.items = std::move(records_);
  order.changes.items.reserve(records + notes_.size());
  for (auto& [key, note] : notes_) order.changes.items.push_back({key, row(key).revision, std::move(note)});
  if (order.changes.items.size() > roles::WriteIntake::most) return tl::unexpected(Failure::of(Reject::too_long));
  // The plain request also reaches a node that has not been restarted since an upgrade.
  const bool is_plain = news.is_import && news.unresolved == 0;
  TRY_VOID(is_plain ? node_.ask_for_sender(order) : node_.ask_for_sender(news));
  return records;
}

}  // namespace caduceus::intake
