// Keeps strangers from taking the processor that the hospital's own work needs.
#pragma once

#include <sys/resource.h>
#include <unistd.h>

namespace caduceus {

// Leaves the calling thread, and the threads that it starts, a tenth of the usual share of a busy processor.
inline void lower_priority() {
  constexpr int niceness = 10;
  (void)::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), niceness);  // fails where the priority is lower yet
}

}  // namespace caduceus
