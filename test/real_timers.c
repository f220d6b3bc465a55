// Keeps libfaketime away from monotonic timers, by coming before it in LD_PRELOAD (test/at_date.sh). It is never installed.
//
// libfaketime 0.9.10 moves absolute deadlines even with FAKETIME_DONT_FAKE_MONOTONIC. Asio sets one whenever a timer is already due.
// That deadline then does not fire, and all later timers of its event loop wait behind it. Python's sleep() fails for the same reason.
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <errno.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

// REQUIRES, for both functions: no absolute deadline is on the wall clock.
int timerfd_settime(int fd, int flags, const struct itimerspec* value, struct itimerspec* old_value) {
  return (int)syscall(SYS_timerfd_settime, fd, flags, value, old_value);
}

int clock_nanosleep(clockid_t clock_id, int flags, const struct timespec* request, struct timespec* remaining) {
  return syscall(SYS_clock_nanosleep, clock_id, flags, request, remaining) == 0 ? 0 : errno;
}
