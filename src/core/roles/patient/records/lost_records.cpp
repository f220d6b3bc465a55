#include "core/roles/patient/records/lost_records.h"

#include "core/roles/patient/records/patient_history.h"
#include "core/roles/records/desk_notice.h"

namespace caduceus::roles::patient {
namespace {

// Returns those after one record number and up to another, in ascending order.
std::vector<HeldRecord> records_kept_at(const WriteSet& step, const Identity& hospital, const std::optional<RecordPlace>& after = {},
                                        const std::optional<RecordPlace>& last = {}) {
  std::vector<HeldRecord> all;
  const Bytes first = after ? encode(RecordName{hospital, *after}) : encode(hospital);
  step.for_each_from(held_records, encode(hospital), first, [&](const RecordName& name, HeldRecord record) {
    if (last && *last < name.place) return false;
    if (after != name.place) all.push_back(std::move(record));
    return true;
  });
  return all;
}

// The wallet has no bytes of a long record, so replacing a lost one by its title and size takes nothing out of a chart.
bool has_same_content(const WriteSet& step, const HeldRecord& lost, const HeldRecord& later) {
  if (lost.notice.size != later.notice.size || lost.notice.media_type.value != later.notice.media_type.value) return false;
  const auto bytes = step.get(record_bytes, lost.htxm()), others = step.get(record_bytes, later.htxm());
  return bytes ? others && bytes->value == others->value : lost.notice.title.value == later.notice.title.value;
}

}  // namespace

AskHistory overlapping_ask(const WriteSet& step, const Identity& hospital) {
  const std::optional<RecordPlace> cursor = cursor_at(step, hospital).after;
  if (!cursor) return {};
  // Tables are read forwards, so this starts ever further back.
  for (std::uint64_t batches = 2;; batches *= 16) {
    const RecordPlace from{static_cast<std::uint32_t>(cursor->batch - std::min<std::uint64_t>(cursor->batch, batches)), 1};
    std::optional<RecordPlace> last, before;
    for (const HeldRecord& record : records_kept_at(step, hospital, from, cursor)) {
      if (!step.get(record_losses, record.name())) before = std::exchange(last, record.notice.place);
    }
    if (before || from.batch == 0) return {before};
  }
}

bool note_losses(WriteSet& step, const Identity& hospital, const AskHistory& asked, const History& page) {
  std::set<TransactionHash> listed, intact;
  for (const History::Record& one : page.records.items) {
    listed.insert(one.htxm);
    if (!one.is_erased) intact.insert(one.htxm);
  }
  HospitalCursor cursor = cursor_at(step, hospital);
  bool starts_over = false;
  if (!page.is_all && listed.empty()) return false;
  const auto last = page.is_all ? std::nullopt : std::optional(page.records.items.back().place);
  for (HeldRecord& record : records_kept_at(step, hospital, asked.after, last)) {
    if (record.erased && intact.contains(record.htxm())) {
      record.erased.reset();
      step.put(held_records, record.name(), record);
    }
    const RecordPlace& place = record.notice.place;
    const bool was_lost = step.get(record_losses, record.name()).has_value();
    if (listed.contains(record.htxm())) {
      if (was_lost) step.erase(record_losses, record.name());
    } else if (!was_lost) {
      step.put(record_losses, record.name(), RecordLoss{});
      starts_over = starts_over || (asked.after && cursor.after >= place);
    }
  }
  if (!starts_over) return false;
  cursor.after.reset();
  step.put(hospital_cursors, hospital, cursor);
  return true;
}

void note_all_lost(WriteSet& step, const Identity& hospital) {
  for (const HeldRecord& record : records_kept_at(step, hospital)) {
    if (!is_desk_notice(record.notice.terms.doctor) && !step.get(record_losses, record.name()))
      step.put(record_losses, record.name(), RecordLoss{});
  }
}

void match_resent(WriteSet& step, const Identity& hospital, Time now) {
  if (!step.has_under(record_losses, encode(hospital))) return;
  const std::vector<HeldRecord> all = records_kept_at(step, hospital);
  std::optional<Revisions> revisions;
  std::set<RecordPlace> taken;  // The images of one study can all have the same title and size.
  for (auto lost = all.begin(); lost != all.end(); ++lost) {
    const auto loss = step.get(record_losses, lost->name());
    if (loss && loss->resent_as) taken.insert(*loss->resent_as);
    if (!loss || loss->resent_as) continue;
    const bool has_bytes = step.get(record_bytes, lost->htxm()).has_value();
    const auto copy = std::find_if(lost + 1, all.end(), [&](const HeldRecord& later) {
      return (has_bytes || !taken.contains(later.notice.place)) && has_same_content(step, *lost, later) &&
             !step.get(record_losses, later.name());
    });
    if (copy == all.end()) continue;
    step.put(record_losses, lost->name(), RecordLoss{copy->notice.place});
    taken.insert(copy->notice.place);
    if (!revisions) revisions = revisions_of(step);
    const TransactionHash subject = revisions->first_version(copy->htxm());
    const TransactionHash first = revisions->first_version(lost->htxm());
    if (is_excluded(step, hospital, first) && !is_hidden_as_repeat(step, first) && !step.get(held_exclusions, subject))
      choose_exclusion(step, hospital, subject, true, now);
  }
}

bool is_resent(const WriteSet& step, const HeldRecord& record) {
  return step.get(record_losses, record.name()).value_or(RecordLoss{}).resent_as.has_value();
}

RecordState state_of(const WriteSet& step, const Revisions& revisions, const HeldRecord& record) {
  const RecordState state = revisions.status_of(record.notice.terms).state;
  return !has_ended(state) && is_resent(step, record) ? RecordState::corrected : state;
}

clinical::RecordStatus status_in_wallet(const WriteSet& step, const HeldRecord& record, RecordState state) {
  return state == RecordState::current && step.get(record_losses, record.name()) ? clinical::RecordStatus::unknown : chart_status(state);
}

}  // namespace caduceus::roles::patient
