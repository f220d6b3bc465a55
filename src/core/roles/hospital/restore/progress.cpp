#include "core/roles/hospital/restore/progress.h"

#include <algorithm>

#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/records/hospital_publishing.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr Table<Byte, OwnProgress> progress_row{hospital_table::own_progress};  // one, under 0

LostPeriod spanning_period(const LostPeriod& one, const LostPeriod& other) {
  return {std::min(one.from, other.from), std::max(one.until, other.until), one.of == other.of ? one.of : std::nullopt};
}

void add_period_under(WriteSet& step, Byte key, LostPeriod period) {
  const LostPeriods before = step.get(lost_periods_row, key).value_or(LostPeriods{});
  std::vector<LostPeriod> all;
  for (const LostPeriod& one : before.items) {
    if (one.of == period.of && one.from <= period.until && period.from <= one.until) {
      period = spanning_period(one, period);
    } else {
      all.push_back(one);
    }
  }
  all.push_back(std::move(period));
  std::ranges::stable_sort(all, {}, &LostPeriod::from);
  if (all.size() > most_lost_periods) {
    all[1] = spanning_period(all[0], all[1]);
    all.erase(all.begin());
  }
  if (all != before.items) step.put(lost_periods_row, key, LostPeriods{std::move(all)});
}

}  // namespace

LostPeriods lost_mail_of(const WriteSet& step) { return step.get(lost_periods_row, lost_mail_key).value_or(LostPeriods{}); }

void add_lost_mail(WriteSet& step, const LostPeriod& period) { add_period_under(step, lost_mail_key, period); }

void add_lost_period(WriteSet& step, LostPeriod period) {
  add_lost_mail(step, period);
  add_period_under(step, lost_records_key, std::move(period));
}

OwnProgress own_progress(const WriteSet& step) { return step.get(progress_row, Byte{0}).value_or(OwnProgress{}); }

void begin_statement(WriteSet& step, const sup::Progress& statement) {
  step.put(progress_row, Byte{0}, OwnProgress{statement.number, statement, true, own_progress(step).doubted});
}

std::optional<LostPeriod> note_restored_state(WriteSet& step, LostPeriod period, bool has_whole_journal) {
  OwnProgress own = own_progress(step);
  const bool is_in_outage = own.newest && own.newest->is_behind;
  if (is_in_outage) period.from = std::min(period.from, own.newest->time);  // An entry is dated when it is sent.
  own.doubted = spanning_period(period, own.doubted.value_or(period));
  step.put(progress_row, Byte{0}, own);
  add_lost_mail(step, period);  // An outage that SUP never heard of leaves no trace.
  if (has_whole_journal && own.newest && !is_in_outage) return std::nullopt;
  add_lost_period(step, period);
  return period;
}

ProgressVerdict compare_progress(WriteSet& step, const TrieDraft& sup, const Identity& self, Time last_run, Time now) {
  OwnProgress own = own_progress(step);
  const std::uint64_t count = sup::progress_count(sup, self);
  const bool is_stated =
      own.newest && own.newest->number < count && sup::progress_at(sup, self, own.newest->number)->progress == own.newest;
  ProgressVerdict verdict{.is_newest = is_stated && own.newest->number + 1 == count};
  if (count <= own.known) return verdict;
  if (std::exchange(own.is_pending, false) && is_stated) {
    ++own.known;
    // A statement that came with the backup says nothing about those that the lost node made after it.
    if (own.doubted && own.doubted->until <= own.newest->time) own.doubted.reset();
  }
  if (count > own.known) {
    verdict.is_older_disk = !own.doubted;
    const Time foreign = sup::progress_at(sup, self, own.known)->committed;
    if (!own.doubted) own.doubted = LostPeriod{own.newest ? own.newest->time : last_run, now};
    own.doubted->from = std::min({own.doubted->from, foreign, now});
    verdict.lost = own.doubted;
    add_lost_period(step, *own.doubted);
    own.known = count;
  }
  step.put(progress_row, Byte{0}, own);
  return verdict;
}

Checked<LostPeriods> handle(const RequestContext& context, const AskLostPeriods& /*request*/) { return lost_mail_of(context.step); }

void after_restore(WriteSet& step, const SlotRules& rules, Time now, bool is_complete) {
  // The wait counts for the new device, too: another machine may have been restored from the same backup, and have
  // signed as this device.
  step.put(hospital_restores, Byte{1}, step.get(hospital_restores, Byte{1}).value_or(0) + 1);
  SlotLedger ledger(rules, hospital_device(step), step.get(hospital_slots, Byte{0}).value_or(SlotMark{}));
  ledger.restored(now);
  step.put(hospital_slots, Byte{0}, *ledger.to_persist());

  std::uint32_t newest = step.get(batches_before_restore, Byte{0}).value_or(0);
  step.for_each_under(batches_of_patients, {}, [&](const Identity&, std::uint32_t batch) { newest = std::max(newest, batch); });
  const auto by_time = static_cast<std::uint32_t>(now.value() / batch_pace);
  // The numbers of a hospital that was restored before can be ahead of the clock. Two restores of its backup must still differ.
  const std::uint32_t since_restore = by_time - std::min(by_time, step.get(batches_before_restore, Byte{2}).value_or(by_time));
  step.put(batches_before_restore, Byte{0}, std::max(newest + batches_passed_over + since_restore, by_time));
  step.put(batches_before_restore, Byte{2}, by_time);
  if (!is_complete) cancel_restored_orders(step, now);
  set_restored(step, true);
}

}  // namespace caduceus::roles
