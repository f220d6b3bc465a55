// Puts an alert on each chart that lacks an update because of a damaged record, until that update has come again
// (docs/protocol.md §5, "Damaged records"). The alert is a record, so it reaches every reader that a record reaches.
#pragma once

#include "client/intake/sent_entries.h"

namespace caduceus::intake {

// Recognises an input when it comes again.
struct InputDigest {
  ByteArray<8> name{};  // is the same for all versions of a resource
  ByteArray<8> content{};

  [[nodiscard]] static InputDigest of(const SentEntry& entry);
  [[nodiscard]] static InputDigest of(const IntakeDocument& document, const Bytes32& digest);
  static auto fields(auto& self, auto visit) { return visit(self.name, self.content); }
  friend bool operator==(const InputDigest&, const InputDigest&) = default;
};

// Serves one transaction. Each outcome belongs to the input with its index.
class MissedUpdates {
 public:
  using Digests = std::function<InputDigest(std::size_t input)>;

  // Costs no round trip if it is made before the transaction reads its first row.
  MissedUpdates(NodeRows& rows, Digests digest_of);

  // Remembers the inputs that would have been taken, and gives each patient an alert unless they have one.
  void add(std::span<const IntakeOutcome> planned, const std::set<Identity>& patients);
  // Forgets the inputs that have come again or have a newer version, and withdraws the alerts that no other input needs.
  void settle(std::span<const IntakeOutcome> outcomes);

 private:
  NodeRows& rows_;
  Digests digest_of_;
  Bytes32 key_;
};

}  // namespace caduceus::intake
