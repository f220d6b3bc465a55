// Defines the ConsentQuestions about held records and their reads (docs/protocol.md §5, "Held records").
#pragma once

#include "core/roles/new_keys_request.h"
#include "core/roles/record_hold.h"

namespace caduceus::roles {

struct ListedHold {
  Identity patient{};
  RecordPlace place{};
  TransactionHash htxm{};
  Time written{};
  Text<0, 256> title{};  // only for its author
  HoldMark mark{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.place, self.htxm, self.written, self.title, self.mark); }
};
// From a doctor of the hospital: one patient's held records, or else the caller's own that have a deadline. The nearest comes first.
struct AskHolds {
  static constexpr std::size_t most = 4096;
  using Answer = List<ListedHold, most>;
  std::optional<Identity> patient{};

  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};
// From a doctor of the hospital. The answer says what still holds the record.
struct ReleaseHold {
  using Answer = HoldMark;
  TransactionHash htxm{};
  bool is_for_representative = false;  // Its author lifts the confidentiality, too.

  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.is_for_representative); }
};

// Commits a hospital to a log entry. The reader's signature in that entry makes its hash unguessable.
struct OpaqueEntry {
  Identity patient{};
  LogHead previous{};
  Bytes32 entry{};  // H(LogEntry)
  Signature signature{};

  [[nodiscard]] LogHead head() const { return {previous.number + 1, entry}; }
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.previous, self.entry, self.signature); }
};
struct OpaqueLog {
  static constexpr std::size_t most = 64;  // A shorter page is the last.

  List<std::pair<OpaqueEntry, std::optional<EarlierLogEntry>>, most> entries{};  // each with its disclosure

  static auto fields(auto& self, auto visit) { return visit(self.entries); }
};
// A patient's. If the log has no such head, the answer starts at its beginning.
struct AskOpaqueLog {
  using Answer = OpaqueLog;
  LogHead after{};

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

[[nodiscard]] OpaqueLog sign_opaque_log(const G1& ppub, const SigningKey& hospital, OpaqueLog page, Rng& rng);
// Verifies that the entries follow `asked` or the beginning, and that each disclosure has its hash. Errors: access_log, signature_….
[[nodiscard]] Checked<void> verify_opaque_log(const G1& ppub, const VerificationKey& hospital, const Identity& patient,
                                              const LogHead& asked, const OpaqueLog& page);

}  // namespace caduceus::roles
