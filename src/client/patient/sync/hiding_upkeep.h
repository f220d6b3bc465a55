// Keeps the choices that the wallet makes by itself in step with the patient's records: which repeats are hidden from emergencies, and
// which entries are marked as outdated (docs/protocol.md §7, §17). Without a new record or choice it reads a few rows for each hospital.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "client/patient/session/incoming_mail.h"

namespace caduceus {

// Says which of a hospital's records this device has judged, and under which choices.
struct JudgedCursor {
  Bytes32 choices{};
  std::optional<RecordPlace> after{};  // all up to this number
  List<Bytes32, UINT32_MAX> beyond{};  // the later ones, which have come by mail in any order
  bool is_unfinished = false;  // A record or a hospital was unavailable, or a hospital had no room for a choice.

  static auto fields(auto& self, auto visit) { return visit(self.choices, self.after, self.beyond, self.is_unfinished); }
};

struct UnjudgedRecords {
  std::vector<roles::patient::HeldRecord> records{};  // all of them after any choice
  std::map<Identity, JudgedCursor> cursors{};  // as they are once these are judged
};
[[nodiscard]] UnjudgedRecords unjudged_records(const roles::WriteSet& step, bool takes_all = false);
// Stores the cursors under the choices that the step has by now.
void note_judged(roles::WriteSet& step, UnjudgedRecords judged, bool is_unfinished);

// Makes the choices that new records and the patient's own choices call for. Returns whether there is any, which the caller has to send.
[[nodiscard]] Result<bool> update_hiding(Wallet& wallet, bool takes_all = false);
// Does that for a round of sync, after it has sent the stop key, and sends the choices.
void look_after_hiding(Wallet& wallet, Synced& synced);

}  // namespace caduceus
