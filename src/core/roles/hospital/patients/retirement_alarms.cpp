#include "core/roles/hospital/patients/retirement_alarms.h"

#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr std::uint64_t averaged_days = 7;

struct RetirementCount {
  std::uint64_t day = 0;  // since 1970
  std::uint64_t today = 0;
  std::uint64_t week = 0;  // The earlier days' counts. It loses a seventh each day, and so is seven times their average.
  std::optional<RetirementAlarm> alarm{};

  static auto fields(auto& self, auto visit) { return visit(self.day, self.today, self.week, self.alarm); }
};
constexpr Table<Identity, RetirementCount> retirement_counts{hospital_table::retirement_counts};

}  // namespace

std::optional<RetirementAlarm> count_retirement(WriteSet& step, const Identity& hospital, Time now) {
  RetirementCount counted = step.get(retirement_counts, hospital).value_or(RetirementCount{});
  const std::uint64_t day = now.value() / day_length;
  for (; counted.day < day && counted.today + counted.week > 0; ++counted.day)
    counted.week = (counted.week * (averaged_days - 1) / averaged_days) + std::exchange(counted.today, 0);
  counted.day = day;
  const std::uint64_t limit = alarming_retirements + (3 * counted.week / averaged_days);
  if (++counted.today >= limit) counted.alarm = {hospital, now, counted.today};
  step.put(retirement_counts, hospital, counted);
  return counted.today == limit ? counted.alarm : std::nullopt;
}

RetirementAlarms retirement_alarms(const WriteSet& step, Time now) {
  RetirementAlarms all;
  step.for_each_under(retirement_counts, {}, [&](const Identity& /*hospital*/, const RetirementCount& one) {
    if (one.alarm && now < one.alarm->raised + (3 * day_length)) all.items.push_back(*one.alarm);
    return all.items.size() < most_retirement_alarms;
  });
  return all;
}

Checked<RetirementAlarms> handle(const RequestContext& context, const AskRetirementAlarms& /*request*/) {
  return retirement_alarms(context.step, context.now);
}

}  // namespace caduceus::roles
