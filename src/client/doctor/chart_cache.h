// Keeps the last few charts in memory, so that a page does not parse a patient's records again at every click. The key
// describes all that a chart was made of, and the caller works it out anew each time: a right that has ended changes it.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <string>

#include "core/base/number.h"

namespace caduceus {

struct DoctorChart;

// Several threads may use it.
class ChartCache {
 public:
  static constexpr std::size_t most_charts = 4;
  static constexpr std::uint64_t life = 600'000;  // ms; medicines also end by their dates

  // Returns the kept chart, or else makes it. One that is made from an earlier one of its scope expires when that would have.
  [[nodiscard]] std::shared_ptr<const DoctorChart> get(const std::string& scope, std::string key, Time now,
                                                       const std::function<DoctorChart(const DoctorChart* earlier)>& make);
  void expire(Time now);

 private:
  struct Kept {
    std::string scope, key;
    Time made;
    std::shared_ptr<const DoctorChart> chart;
  };
  std::mutex mutex_;
  std::list<Kept> kept_;  // the newest first
};

}  // namespace caduceus
