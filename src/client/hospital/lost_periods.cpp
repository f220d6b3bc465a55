#include "client/hospital/lost_periods.h"

#include <algorithm>

#include "core/base/codec.h"
#include "host/store/public_file.h"

namespace caduceus {

Result<void> keep_lost_period(const std::filesystem::path& hospital, const LostPeriod& period) {
  TRY_VOID(make_folder(hospital / lost_periods_folder));
  return write_durably(hospital / lost_periods_folder / std::to_string(period.until.value()), encode(period), IfExists::replace);
}

Result<std::vector<LostPeriod>> lost_periods(const std::filesystem::path& hospital) {
  std::vector<LostPeriod> all;
  std::error_code never_restored;
  for (const auto& file : std::filesystem::directory_iterator(hospital / lost_periods_folder, never_restored)) {
    TRY(const LostPeriod period, load<LostPeriod>(file.path(), "the note of a restore"));
    all.push_back(period);
  }
  std::ranges::sort(all, {}, &LostPeriod::until);
  return all;
}

}  // namespace caduceus
