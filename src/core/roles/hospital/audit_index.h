// Indexes a hospital's access log by time, doctor and patient, and searches it (docs/protocol.md §7, "Review").
// The log itself is never changed.
#pragma once

#include "core/roles/access_log.h"
#include "core/roles/hospital/console_page.h"

namespace caduceus::roles {

enum class AuditKind : Byte { consented, looked_up, opened, read, handed_over, sent_to_patient, listed, authored };
constexpr bool is_known(AuditKind kind) { return kind <= AuditKind::authored; }
constexpr bool is_emergency(AuditKind kind) { return kind >= AuditKind::looked_up && kind <= AuditKind::read; }

// Only the place is stored. describe_records() adds the rest, so that no title outlives its record's erasure.
struct AuditedRecord {
  RecordPlace place;
  Text<0, 256> title{};
  bool is_erased = false;

  static auto fields(auto& self, auto visit) { return visit(self.place, self.title, self.is_erased); }
};
using AuditedRecords = List<AuditedRecord, most_records_at_once>;
void describe_records(const WriteSet& step, const Identity& patient, AuditedRecords& records);

// An entry of the log without its proofs.
struct AuditEntry {
  std::uint64_t number = 0;
  Time time;
  AuditKind kind = AuditKind::consented;
  Identity patient;  // is no patient's if a lookup found nobody
  std::optional<Licence> licence{};  // of the doctor, if one asked
  AuditedRecords records{};
  Blob<0, 32> right{};  // the grant's id, htxU or htxM
  Text<0, 64> purpose{};
  Bytes32 nonce{};  // of an emergency request; an opening's names the lock
  std::optional<std::uint16_t> reason{};  // of an emergency; read from SUP for each answer

  static auto fields(auto& self, auto visit) {
    return visit(self.number, self.time, self.kind, self.patient, self.licence, self.records, self.right, self.purpose, self.nonce,
                 self.reason);
  }
  // REQUIRES: is_emergency(kind).
  [[nodiscard]] Bytes32 htxu() const;
};
[[nodiscard]] AuditEntry audit_entry(const LogEntry& entry);

// Adds an entry to the index, and returns it, unless it is missing from the log.
std::optional<AuditEntry> index_log_entry(WriteSet& step, LogChain chain, std::uint64_t number);

// A name selects all key versions of who has it. A text that is nobody's whole name selects the names that begin with it.
struct AuditFilter {
  Time from{};
  Time to{UINT64_MAX};  // inclusive
  Text<0, 64> doctor{};
  Text<0, 64> patient{};

  static auto fields(auto& self, auto visit) { return visit(self.from, self.to, self.doctor, self.patient); }
};

// Applies one of a filter's names.
class NameMatch {
 public:
  NameMatch(const WriteSet& step, Role role, const Text<0, 64>& text);

  [[nodiscard]] bool matches(const Identity& who) const;
  // Returns whose whole name the text is, if the index knows them.
  [[nodiscard]] const std::optional<Identity>& whole() const { return whole_; }

 private:
  Identity wanted_;
  std::optional<Identity> whole_;
};
// Makes a name known to NameMatch and audited_doctors().
void note_audited(WriteSet& step, const Identity& who);

struct SearchLog {
  using Row = AuditEntry;

  AuditFilter filter{};
  LogChain chain = LogChain::accesses;
  List<AuditKind, 8> kinds{};  // none: all
  std::uint64_t most = UINT64_MAX;  // entries of a page
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.filter, self.chain, self.kinds, self.most, self.cursor); }
};
// Returns the newest first. Reads only the period, and of a whole name only that person's entries.
[[nodiscard]] ConsolePage<AuditEntry> search_log(const WriteSet& step, const SearchLog& search);

struct ListAuditedDoctors {
  using Row = Identity;

  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.cursor); }
};
[[nodiscard]] ConsolePage<Identity> audited_doctors(const WriteSet& step, const ListAuditedDoctors& list);

}  // namespace caduceus::roles
