// Indexes a hospital's access log by time, doctor and patient, and searches it (docs/protocol.md §7, "Review").
// The log itself is never changed.
#pragma once

#include "core/roles/access_log.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/messages/audit.h"

namespace caduceus::roles {

// Adds the present titles of the records that the log names by these numbers, also if they have moved since. A record that cannot be
// identified counts as confidential if the patient has any such record, so that an export for a parent leaves it out.
void describe_records(const WriteSet& step, const Identity& patient, AuditedRecords& records);

[[nodiscard]] AuditEntry audit_entry(const LogEntry& entry);

// Adds an entry to the index, and returns it, unless it is missing from the log.
std::optional<AuditEntry> index_log_entry(WriteSet& step, LogChain chain, std::uint64_t number);

// Fills former_places from the log of records that were sent to their patients, for the moves that earlier releases did not note. It is a
// migration, which takes and returns a cursor.
[[nodiscard]] Bytes recover_former_places(WriteSet& step, const Bytes& from);

// Returns the name of the file to which the log's entries about this patient belong. A name that never had a link here has no file that
// could be moved, so its entries follow its retirement.
[[nodiscard]] Identity logged_file_of(const WriteSet& step, Identity patient);

// Applies one of a filter's names. Any name of a patient's file, or its beginning, stands for all names of that file.
class NameMatch {
 public:
  NameMatch(const WriteSet& step, Role role, const Text<0, 64>& text);

  [[nodiscard]] bool matches(const WriteSet& step, const Identity& who) const;
  // Returns the names under which the index lists the person whose whole name the text is. Otherwise it returns none.
  [[nodiscard]] const std::vector<Identity>& whole() const { return whole_; }

 private:
  Identity wanted_;
  std::vector<Identity> whole_;
};
// Makes a name known to NameMatch and audited_doctors().
void note_audited(WriteSet& step, const Identity& who);

// Returns the newest first. Reads only the period, and of a whole name only that person's entries.
[[nodiscard]] ConsolePage<AuditEntry> search_log(const WriteSet& step, const SearchLog& search);

[[nodiscard]] ConsolePage<Identity> audited_doctors(const WriteSet& step, const ListAuditedDoctors& list);

// By patient and LogEntry::number.
inline constexpr Table<std::pair<Identity, std::uint64_t>, Byte> author_reads{hospital_table::author_reads};

// Returns the patient's next entries: one more than an answer holds, if there are so many.
[[nodiscard]] std::vector<LogEntry> author_reads_of(const WriteSet& step, const Identity& patient, const AskAuthorReads& ask);

}  // namespace caduceus::roles
