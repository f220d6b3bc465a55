// Defines the replica: encrypted rows at a patient's mailbox host, through which the patient's devices share their state
// (docs/protocol.md, "Several devices"). The host orders the rows, and can neither read nor forge them.
#pragma once

#include "core/base/identity.h"
#include "core/roles/tables.h"

namespace caduceus::roles {

struct ReplicaRow {
  static constexpr std::size_t most_bytes = 512U << 10U;

  Bytes32 name{};  // a row replaces the one of the same name
  Blob<1, most_bytes> encrypted;

  static auto fields(auto& self, auto visit) { return visit(self.name, self.encrypted); }
  [[nodiscard]] Bytes32 hash() const;
};

// A page ends with the row that takes it over ReplicaRow::most_bytes.
constexpr std::size_t most_replica_rows = 1024;
using ReplicaRows = List<ReplicaRow, most_replica_rows>;

struct ReplicaCursor {
  std::uint64_t number = 0;  // of the last row written
  Bytes32 digest{};          // XOR of the hashes of all current rows

  static auto fields(auto& self, auto visit) { return visit(self.number, self.digest); }
  friend bool operator==(const ReplicaCursor&, const ReplicaCursor&) = default;
  // Adds a row's hash to the digest, or takes it out again.
  void toggle(const Bytes32& row_hash);
};

// A patient's request. The changes are stored only if the cursor is the host's. Answered by ReplicaPage.
struct ExchangeRows {
  ReplicaCursor cursor;
  ReplicaRows changes;

  static auto fields(auto& self, auto visit) { return visit(self.cursor, self.changes); }
};

struct ReplicaPage {
  ReplicaRows rows;               // after the request's cursor, the changes included if they were stored
  std::uint64_t number = 0;       // from which to go on
  std::optional<Bytes32> digest;  // the host's, on the last page

  static auto fields(auto& self, auto visit) { return visit(self.rows, self.number, self.digest); }
};

constexpr std::uint64_t most_replica_bytes = 32U << 20U;  // of one patient

// The host's side. Errors: Reject::replica_full.
[[nodiscard]] Checked<ReplicaPage> exchange_rows(WriteSet& step, const Identity& patient, const ExchangeRows& request);

}  // namespace caduceus::roles
