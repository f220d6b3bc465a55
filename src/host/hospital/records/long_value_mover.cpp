#include "host/hospital/records/long_value_mover.h"

#include <algorithm>
#include <array>

#include "core/crypto/primitives/aead.h"
#include "core/roles/hospital/consent/health_links.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/patients/hospital_sealed_backups.h"
#include "core/roles/hospital/state/excerpt_list.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/mailbox.h"
#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

// Sizes, by the time of release.
constexpr roles::Table<std::pair<Time, Bytes32>, std::uint32_t> retired_blobs{roles::hospital_table::retired_blobs};
constexpr roles::Table<Byte, std::uint64_t> retired_bytes{roles::hospital_table::retired_bytes};  // their sum, under 0

struct LongTable {
  roles::TableId id = 0;
  bool (*should_move)(ByteView row) = nullptr;
  SecretBytes (*moved)(ByteView row, const roles::BlobReference& blob) = nullptr;
  std::optional<roles::BlobReference> (*blob_of)(ByteView row) = nullptr;
};

template <class K, class Value, class Summary>
constexpr LongTable long_table(roles::Table<K, roles::LongValue<Value, Summary>> table) {
  using Row = roles::LongValue<Value, Summary>;
  return {table.id,
          [](ByteView row) {
            const Row one = decode<Row>(row).value();
            return one.value && Summary::should_move(*one.value);
          },
          [](ByteView row, const roles::BlobReference& blob) {
            return encode_secret(Row{std::nullopt, decode<Row>(row).value().summary, blob});
          },
          [](ByteView row) {
            const Row one = decode<Row>(row).value();
            return one.value ? std::nullopt : std::optional(one.blob);
          }};
}

constexpr std::array long_tables{long_table(roles::mail), long_table(roles::sealed_backups), long_table(roles::matching_slots),
                                 long_table(roles::health_link_files), long_table(roles::excerpt_changes)};

const LongTable& long_table_of(const roles::LongRow& row) {
  const auto* const found = std::ranges::find(long_tables, row.first, &LongTable::id);
  CHECK(found != long_tables.end());
  return *found;
}

template <class K, class V>
std::vector<std::pair<K, V>> next_rows(const roles::WriteSet& step, const roles::Table<K, V>& table, ByteView from, std::size_t most) {
  std::vector<std::pair<K, V>> rows;
  step.for_each_from(table, {}, from, [&](const K& key, const V& value) {
    rows.emplace_back(key, value);
    return rows.size() < most;
  });
  return rows;
}

}  // namespace

std::vector<roles::TableId> long_value_tables() {
  std::vector<roles::TableId> ids(long_tables.size());
  std::ranges::transform(long_tables, ids.begin(), &LongTable::id);
  return ids;
}

std::optional<roles::BlobReference> blob_of_long_value(roles::TableId table, ByteView row) {
  return long_table_of({table, {}}).blob_of(row);
}

// The cursor is the id of a table, followed by a key.
Bytes queue_long_values(roles::WriteSet& step, const Bytes& from) {
  constexpr std::size_t most_read = 16U << 20U;  // bytes
  const auto* table = from.empty() ? long_tables.begin() : &long_table_of({from.front(), {}});
  std::vector<roles::LongRow> rows;
  Bytes next;
  std::size_t bytes = 0;
  for (ByteView first = from.empty() ? ByteView() : ByteView(from).subspan(1); table != long_tables.end() && next.empty(); ++table) {
    step.for_each_bytes(table->id, {}, std::exchange(first, {}), [&](ByteView key, ByteView row) {
      if (bytes >= most_read) {
        next = {table->id};
        next.insert(next.end(), key.begin(), key.end());
        return false;
      }
      if (table->should_move(row)) rows.emplace_back(table->id, Blob<0, 1024>{{key.begin(), key.end()}});
      bytes += row.size();
      return true;
    });
  }
  for (const roles::LongRow& row : rows) step.put(roles::rows_to_move, row, Byte{1});
  return next;
}

void LongValueMover::rest() {
  context_.after(pause, [this] { retire_released(); });
}

void LongValueMover::retire_released() {
  constexpr std::size_t at_once = 1024;
  roles::WriteSet step = context_.step();
  const auto released = next_rows(step, roles::released_blobs, {}, at_once);
  for (const auto& [id, size] : released) {
    step.erase(roles::released_blobs, id);
    step.put(retired_blobs, {context_.now(), id}, size);
    step.put(retired_bytes, Byte{0}, step.get(retired_bytes, Byte{0}).value_or(0) + size);
  }
  if (released.empty()) return delete_retired({});
  context_.write(step, [this, is_all = released.size() < at_once] { is_all ? delete_retired({}) : retire_released(); });
}

void LongValueMover::delete_retired(const Bytes& from) {
  const auto oldest = next_rows(context_.step(), retired_blobs, from, 1);
  if (oldest.empty()) return move_queued({});
  const std::pair<Time, Bytes32> key = oldest.front().first;
  const std::uint64_t all = context_.step().get(retired_bytes, Byte{0}).value_or(0);
  const bool is_due = key.first + grace <= std::min(context_.now(), context_.chains().heights().sup_time);
  if (!is_due && all <= most_retired_) return move_queued({});
  context_.work([this, key](RecordContext::Worker& /*own*/) { return or_busy(context_.records().erase_opaque(key.second)); },
                [this, key, left = all - oldest.front().second](const Checked<void>& erased) {
                  if (!erased) return move_queued({});
                  roles::WriteSet step = context_.step();
                  step.erase(retired_blobs, key);
                  step.put(retired_bytes, Byte{0}, left);
                  context_.write(step, [this, key] { delete_retired(encode(key)); });
                });
}

void LongValueMover::move_queued(const Bytes& from) {
  constexpr std::size_t at_once = 64;
  roles::WriteSet step = context_.step();
  const auto queued = next_rows(step, roles::rows_to_move, from, at_once);
  if (queued.empty()) return rest();
  for (const auto& entry : queued) {
    const roles::LongRow& row = entry.first;
    auto value = step.get_bytes(row.first, row.second.value);
    if (!value || !long_table_of(row).should_move(value->expose())) {
      step.erase(roles::rows_to_move, row);
      continue;
    }
    const roles::BlobReference blob{context_.random().bytes<32>(), context_.random().bytes<32>(),
                                    static_cast<std::uint32_t>(value->size())};
    // The blob counts as released until its row refers to it. It has no size yet, or an outage would push out real ones.
    step.put(roles::released_blobs, blob.id, 0U);
    return context_.write(step,
                          [this, row, blob, whole = std::make_shared<const SecretBytes>(*std::move(value))] { upload(row, blob, whole); });
  }
  context_.write(step, [this, last = encode(queued.back().first)] { move_queued(last); });
}

void LongValueMover::upload(const roles::LongRow& row, const roles::BlobReference& blob, const std::shared_ptr<const SecretBytes>& value) {
  context_.work(
      [this, blob, value](RecordContext::Worker& own) {
        return or_busy(context_.records().put_opaque(blob.id, seal(SecretKey(blob.key), blob.id, value->expose(), own.random)));
      },
      [this, row, blob, value](const Checked<void>& stored) {
        if (!stored) return rest();
        roles::WriteSet step = context_.step();
        const auto present = step.get_bytes(row.first, row.second.value);
        if (present && std::ranges::equal(present->expose(), value->expose())) {
          step.put_bytes(row.first, row.second.value, long_table_of(row).moved(value->expose(), blob));
          step.erase(roles::rows_to_move, row);
          step.erase(roles::released_blobs, blob.id);
        } else {
          step.put(roles::released_blobs, blob.id, blob.size);
        }
        // A row that has changed meanwhile waits for the next round.
        context_.write(step, [this, after = encode(std::pair(row, Byte{0}))] { move_queued(after); });
      });
}

}  // namespace caduceus
