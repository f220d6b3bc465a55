#include "app/hospital/loss_notes.h"

#include <iostream>

#include "client/hospital/lost_periods.h"
#include "client/operation/report.h"
#include "host/runtime/system.h"

namespace caduceus {

Result<void> import_lost_periods(const std::filesystem::path& hospital, store::Store& records, const MemberSecrets& member) {
  SystemRandom random;
  SealedTables tables(records, RecordContext::tables_column, member.table_key(), random);
  roles::WriteSet step(tables);
  // A damaged note must not keep the node down. `hospital audit` names it.
  for (const LostPeriod& one : lost_periods(hospital).value_or(std::vector<LostPeriod>()))
    roles::add_lost_period(step, {one.from, one.until});
  return step.writes().empty() ? Result<void>() : tables.write(step);
}

ProgressReporter::OnLoss note_losses_in(const std::filesystem::path& hospital, bool has_journal) {
  return [hospital, has_journal](const roles::LostPeriod& lost, bool is_older_disk) {
    if (is_older_disk && has_journal) {
      halt(
          "SUP shows that this hospital had got further than this data directory: it is an older copy, or another node has taken over. Use caduceus hospital restore. If nothing newer is left, start once with --journal none");
    }
    std::clog << (is_older_disk ? "ALARM: this data directory is an older copy: " : "restored: ")
              << "SUP shows a later state, so changes from " + to_text(lost.from) + " to " + to_text(lost.until) + " may be lost\n";
    const LostPeriod period{lost.from, lost.until};
    Result<void> noted = keep_lost_period(hospital, period);
    if (noted && is_older_disk) noted = write_durably(hospital / older_disk_note, encode(period), IfExists::replace);
    if (!noted) std::clog << "ALARM: " + noted.error().message + "\n";
  };
}

}  // namespace caduceus
