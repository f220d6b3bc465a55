// Compares a hospital's tables with its statements on SUP, and keeps the periods that it may have lost (docs/protocol.md §16,
// "Progress"). A statement is in the tables before it is sent, so one that they lack shows that the hospital had got further.
#pragma once

#include "core/roles/hospital/state/lost_periods.h"
#include "core/sup/state/progress.h"

namespace caduceus::roles {

// Joins periods that overlap. If there are too many, the two oldest become one, so no lost moment is ever left out.
void add_lost_period(WriteSet& step, LostPeriod period);
// Adds a period for which senders repeat their messages although no record is lost: portal doctors are as old as the base backup.
void add_lost_mail(WriteSet& step, const LostPeriod& period);
// Returns the periods of both kinds.
[[nodiscard]] LostPeriods lost_mail_of(const WriteSet& step);

struct OwnProgress {
  std::uint64_t known = 0;  // so many of SUP's statements have been compared
  std::optional<sup::Progress> newest{};  // that these tables have made
  bool is_pending = false;  // SUP may still take `newest`
  // What a restore or an older disk may lack. It is kept until SUP has a statement of these tables.
  std::optional<LostPeriod> doubted{};

  static auto fields(auto& self, auto visit) { return visit(self.known, self.newest, self.is_pending, self.doubted); }
};
[[nodiscard]] OwnProgress own_progress(const WriteSet& step);

// Makes the statement the pending one. REQUIRES: SUP can no longer take the one before.
void begin_statement(WriteSet& step, const sup::Progress& statement);

// Notes that the tables were restored at `period.until` to their state at `period.from`. Returns that period if it is lost
// whatever SUP shows: no whole journal was replayed, or it ends in an outage, or SUP could not have recorded one.
std::optional<LostPeriod> note_restored_state(WriteSet& step, LostPeriod period, bool has_whole_journal);

struct ProgressVerdict {
  bool is_newest = false;  // SUP's newest statement is OwnProgress::newest
  std::optional<LostPeriod> lost{};  // has been added
  bool is_older_disk = false;  // no restore explains that
};
// `last_run` is when tables that have made no statement were last in use.
[[nodiscard]] ProgressVerdict compare_progress(WriteSet& step, const TrieDraft& sup, const Identity& self, Time last_run, Time now);

// Prepares a hospital that was put back from a backup: what it did since is unknown (docs/protocol.md R5). It signs for
// MED as another device, after a wait. Numbers of patients' batches that may have been given are passed over, because
// factors, and so grants, go by them (§4).
// Is on disk before the hospital serves again. Pending orders are cancelled, unless a journal shows that nothing is lost.
void after_restore(WriteSet& step, const SlotRules& rules, Time now, bool is_complete = false);

}  // namespace caduceus::roles
