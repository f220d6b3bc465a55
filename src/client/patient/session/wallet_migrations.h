// Lists the migrations of a wallet's tables, on a computer and in a browser (host/runtime/migrations.h).
#pragma once

#include "core/base/number.h"
#include "core/roles/patient/session/patient_tables.h"
#include "host/runtime/migrations.h"

namespace caduceus {

// Erases the names of medicines that earlier releases kept for the emergency index.
[[nodiscard]] inline Result<Bytes> erase_index_medicines(roles::WriteSet& step, const Bytes& from, Time /*now*/) {
  constexpr std::size_t page = 4096;
  std::vector<Bytes> keys;
  step.for_each_bytes(roles::patient_table::medicine_records.id, {}, from, [&](ByteView key, ByteView /*value*/) {
    keys.emplace_back(key.begin(), key.end());
    return keys.size() < page;
  });
  for (const Bytes& key : keys) step.put_bytes(roles::patient_table::medicine_records.id, key, std::nullopt);
  if (keys.size() == page) return keys.back();
  step.put_bytes(roles::patient_table::indexed_medicines.id, encode(Byte{0}), std::nullopt);
  return Bytes();
}

// Only append to this list: a position in it is a format number on disk.
// Each device migrates its own store. The patient's other devices may go on sending rows of an earlier format, by the replica and in
// recovery backups, so a migration must leave the encoding and the meaning of those tables as they are.
inline constexpr TableMigrations<Time> wallet_migrations{erase_index_medicines};

}  // namespace caduceus
