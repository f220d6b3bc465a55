// Runs the binary as a user does: to its end, or until it is told to stop.
#pragma once

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <functional>
#include <string>

namespace caduceus {

struct Outcome {
  int status;
  std::string output;  // what it wrote to both streams
};

inline Outcome run(const std::string& command_line) {
  FILE* const pipe = ::popen((command_line + " 2>&1").c_str(), "r");
  Outcome outcome{-1, {}};
  if (pipe == nullptr) return outcome;
  std::array<char, 4096> buffer{};
  while (const std::size_t n = std::fread(buffer.data(), 1, buffer.size(), pipe)) outcome.output.append(buffer.data(), n);
  outcome.status = WEXITSTATUS(::pclose(pipe));
  return outcome;
}

// Process runs a command whose standard output the test reads line by line. Its standard error is the test's.
class Process {
 public:
  // Starts the command. `before` runs in the new process first.
  explicit Process(const std::string& command_line, const std::function<void()>& before = {}) {
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0) return;
    id_ = ::fork();
    if (id_ == 0) {
      if (before) before();
      ::dup2(ends[1], STDOUT_FILENO);
      ::close(ends[0]);
      ::close(ends[1]);
      ::execl("/bin/sh", "sh", "-c", ("exec " + command_line).c_str(), nullptr);
      ::_exit(127);
    }
    ::close(ends[1]);
    output_ = ::fdopen(ends[0], "r");
  }
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  ~Process() {
    stop(SIGKILL);
    std::fclose(output_);  // NOLINT(cppcoreguidelines-owning-memory): this is its owner
  }

  // Returns the process's id, or 0 once it was stopped.
  [[nodiscard]] pid_t id() const { return id_; }
  // Returns the next line, or an empty one if the process has ended.
  std::string line() {
    std::string line;
    for (int c = std::fgetc(output_); c != EOF && c != '\n'; c = std::fgetc(output_)) line.push_back(static_cast<char>(c));
    return line;
  }
  // Stops the process and returns its exit status. Returns −1 if the signal ended the process, or it was stopped
  // before. Signal 0 only waits.
  int stop(int signal = SIGTERM, rusage* usage = nullptr) {
    if (id_ <= 0) return -1;
    ::kill(id_, signal);
    int status = 0;
    ::wait4(id_, &status, 0, usage);
    id_ = 0;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }

 private:
  pid_t id_ = 0;
  FILE* output_ = nullptr;
};

}  // namespace caduceus
