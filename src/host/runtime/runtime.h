// Gives a service on an event loop what it needs beside a network: workers, durable writes, time and randomness. A
// service that has all of these from here runs on Asio (AsioRuntime), and in the simulator (test/sim), where time
// and crashes are simulated.
#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "core/base/number.h"
#include "core/base/rng.h"
#include "host/runtime/system.h"
#include "host/store/store.h"

namespace boost::asio {
class io_context;
}

namespace caduceus {

// Leaves the calling thread, and the threads that it starts, a tenth of the usual share of a busy processor.
void lower_priority();

// Names a worker of low priority for jobs that take seconds. Each kind of job has its own, so that none waits for another kind.
enum class SlowLane : std::uint8_t { uploads, readings, analyses, excerpts };

// REQUIRES: all but now() and random() is called on the loop.
class Runtime {
 public:
  // Is called on the loop.
  using Then = std::function<void()>;
  // Runs on a worker, and returns what is called then. `worker` is the worker's number, from 0, for what each worker
  // has of its own.
  using Job = std::function<Then(std::size_t worker)>;

  Runtime() = default;
  Runtime(const Runtime&) = delete;
  Runtime& operator=(const Runtime&) = delete;
  virtual ~Runtime() = default;

  [[nodiscard]] virtual std::size_t workers() const = 0;
  // Runs a job. Jobs begin in the order of these calls.
  virtual void work(Job job) = 0;
  // Runs a job without holding up those of work(). The job must not use its `worker`.
  virtual void work_slowly(SlowLane /*lane*/, Job job) { work(std::move(job)); }
  // Writes a batch to the service's store. Calls `then` when the batch is on disk, and all before it.
  virtual void write(const store::Batch& batch, Then then) = 0;
  // Calls `then` once, after the pause; without a pause, in a later turn of the loop.
  virtual void after(std::chrono::milliseconds pause, Then then) = 0;
  // Waits for the jobs and the write that are under way. Begins no other, and calls nothing any more.
  virtual void stop() = 0;

  // Returns the time since 1970. Any thread may call it.
  [[nodiscard]] virtual Time now() const = 0;
  // Returns a source for keys and nonces, which any thread may use.
  [[nodiscard]] virtual Rng& random() = 0;
};

// Runs on threads what takes long: verification. Nothing that takes a millisecond runs on the event loop.
class WorkerPool {
 public:
  // Is called on the loop, with what the job found.
  using Then = std::function<void()>;
  // Runs on a thread of the pool. `thread` is the thread's number, from 0, for what each thread has of its own.
  using Job = std::function<Then(std::size_t thread)>;

  // REQUIRES: at least one thread, and the loop outlives the pool.
  WorkerPool(boost::asio::io_context& loop, std::size_t threads);
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;
  // Waits for the jobs that run. The others do not begin, and no more Then is called.
  ~WorkerPool();

  // Runs a job. Jobs begin in the order of these calls.
  void run(Job job);
  // Runs a job before all that wait.
  void run_first(Job job);

 private:
  void work(std::size_t thread);

  boost::asio::io_context& loop_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Job> jobs_;
  bool stops_ = false;
  std::shared_ptr<bool> lives_;  // read and written on the loop's thread
  std::vector<std::jthread> threads_;
};

// Groups commits: while one write is under way, all that comes goes into the next one.
class DiskWriter {
 public:
  // Is called on the loop, after everything up to its batch is on disk.
  using Then = std::function<void()>;

  // REQUIRES: the store and the loop outlive the writer, and all writes to the store are made here.
  DiskWriter(boost::asio::io_context& loop, store::Store& store);
  DiskWriter(const DiskWriter&) = delete;
  DiskWriter& operator=(const DiskWriter&) = delete;
  // Waits for the write that is under way. Calls no more Thens.
  ~DiskWriter();

  // Writes batches and calls their Thens in the order of these calls. A write that fails halts the node (system.h).
  void write(const store::Batch& batch, Then then);
  // Runs a job on the writer's thread. It ends before any later batch is written, and before that batch's Then.
  void run_before_next(std::function<void()> job);
  // Returns true if nothing waits and no write is under way.
  [[nodiscard]] bool is_idle() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

// Runs a service on an Asio loop, with threads that compute and one that writes.
class AsioRuntime final : public Runtime {
 public:
  // REQUIRES: at least one thread; the loop and the store outlive the runtime, and all batches are written here.
  AsioRuntime(boost::asio::io_context& loop, store::Store& store, std::size_t threads);
  AsioRuntime(const AsioRuntime&) = delete;
  AsioRuntime& operator=(const AsioRuntime&) = delete;
  ~AsioRuntime() override { AsioRuntime::stop(); }

  [[nodiscard]] std::size_t workers() const override { return threads_; }
  void work(Job job) override { pool_->run(std::move(job)); }
  void work_slowly(SlowLane lane, Job job) override;
  // A write that fails halts the process (system.h).
  void write(const store::Batch& batch, Then then) override { disk_->write(batch, std::move(then)); }
  void after(std::chrono::milliseconds pause, Then then) override;
  void stop() override;
  [[nodiscard]] Time now() const override;
  [[nodiscard]] Rng& random() override { return random_; }

 private:
  boost::asio::io_context& loop_;
  std::size_t threads_;
  SystemRandom random_;
  std::optional<DiskWriter> disk_;
  std::optional<WorkerPool> pool_;
  std::map<SlowLane, WorkerPool> slow_lanes_;  // each starts with its first job
  std::shared_ptr<bool> lives_ = std::make_shared<bool>(true);
};

}  // namespace caduceus
