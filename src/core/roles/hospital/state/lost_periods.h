// Declares the periods of which this hospital may have lost records or mail. restore/progress.h adds to them.
#pragma once

#include "core/roles/hospital/state/tables.h"
#include "core/roles/records/lost_period.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

inline constexpr Table<Byte, LostPeriods> lost_periods_row{hospital_table::lost_periods};
constexpr Byte lost_records_key = 0, lost_mail_key = 1;

[[nodiscard]] inline LostPeriods lost_periods_of(const WriteSet& step) {
  return step.get(lost_periods_row, lost_records_key).value_or(LostPeriods{});
}

}  // namespace caduceus::roles
