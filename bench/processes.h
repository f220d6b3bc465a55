// Tells benchmarks of several processes on this machine what they need to know of them.
#pragma once

#include <sys/types.h>
#include <unistd.h>

#include <cstdint>
#include <iostream>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace caduceus::bench {

// Ends this process at once, with the error's words and status 1, if the environment failed.
template <class T>
T or_exit(Result<T> result) {
  if (!result) {
    std::cerr << "caduceus-lab: " << result.error().message << '\n';
    ::_exit(1);
  }
  return *std::move(result);
}

// Returns loopback addresses whose ports nobody has, below those that the system gives to outgoing connections: a
// process that is killed finds its own port again. Somebody could take one before we do, and then the run fails and
// says so.
std::vector<std::string> free_addresses(std::size_t count);

// Return the user and system time so far, of all threads: of a process, and of this one. REQUIRES: the process is there
// (CHECK).
double cpu_seconds_of(pid_t process);
double own_cpu_seconds();

// Footprint is what a process holds. REQUIRES: the process is there.
struct Footprint {
  double mib = 0;  // memory that is no file's
  std::size_t descriptors = 0;  // without tables
  // RocksDB's tables, which come with what is stored, and go when they are merged.
  std::size_t tables = 0;
};
Footprint footprint_of(pid_t process);

// Returns the most memory, files' included, that a process had at one time since it began or forget_most_mib().
// REQUIRES: the process is there.
double most_mib_of(pid_t process);
void forget_most_mib(pid_t process);

// Returns how many bytes went over the loopback interface, whoever sent them.
std::uint64_t loopback_bytes();

}  // namespace caduceus::bench
