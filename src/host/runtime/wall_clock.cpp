#include <chrono>

#include "host/runtime/system.h"

namespace caduceus {

Time wall_clock() {
  using namespace std::chrono;
  return Time(static_cast<std::uint64_t>(duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count()));
}

}  // namespace caduceus
