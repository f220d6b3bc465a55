#include "host/runtime/runtime.h"

#include <sys/resource.h>
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>

#include "host/runtime/system.h"

namespace caduceus {

void lower_priority() {
  constexpr int niceness = 10;
  (void)::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), niceness);  // fails where the priority is lower yet
}

WorkerPool::WorkerPool(boost::asio::io_context& loop, std::size_t threads) : loop_(loop), lives_(std::make_shared<bool>(true)) {
  for (std::size_t i = 0; i < threads; ++i) threads_.emplace_back([this, i] { work(i); });
}

WorkerPool::~WorkerPool() {
  *lives_ = false;
  {
    const std::scoped_lock lock(mutex_);
    stops_ = true;
  }
  changed_.notify_all();
}

void WorkerPool::run(Job job) {
  {
    const std::scoped_lock lock(mutex_);
    jobs_.push_back(std::move(job));
  }
  changed_.notify_one();
}

void WorkerPool::run_first(Job job) {
  {
    const std::scoped_lock lock(mutex_);
    jobs_.push_front(std::move(job));
  }
  changed_.notify_one();
}

void WorkerPool::work(std::size_t thread) {
  for (;;) {
    Job job;
    {
      std::unique_lock lock(mutex_);
      changed_.wait(lock, [this] { return stops_ || !jobs_.empty(); });
      if (stops_) return;
      job = std::move(jobs_.front());
      jobs_.pop_front();
    }
    boost::asio::post(loop_, [then = job(thread), lives = lives_] {
      if (*lives) then();
    });
  }
}

struct DiskWriter::State {
  State(boost::asio::io_context& event_loop, store::Store& where) : loop(event_loop), store(where) {}

  void begin() {
    is_writing = true;
    auto done = [this, then = std::exchange(thens, {}), alive = lives] {
      if (*alive) finish(then);
    };
    if (waiting.empty() && jobs.empty()) return boost::asio::post(loop, std::move(done));
    // What is written belongs to this thread until the loop hears of it.
    boost::asio::post(thread, [this, first = std::exchange(jobs, {}),
                               batch = std::make_shared<const store::Batch>(std::exchange(waiting, {})), done = std::move(done)] {
      for (const auto& job : first) job();
      if (const auto written = batch->empty() ? Result<void>() : store.write(*batch); !written) halt(written.error().message);
      boost::asio::post(loop, done);
    });
  }

  void finish(const std::vector<Then>& then) {
    is_writing = false;
    if (!thens.empty()) begin();
    for (const Then& one : then) one();
  }

  boost::asio::io_context& loop;
  store::Store& store;
  store::Batch waiting;
  std::vector<Then> thens;
  std::vector<std::function<void()>> jobs;
  bool is_writing = false;
  std::shared_ptr<bool> lives = std::make_shared<bool>(true);  // read and written on the loop's thread
  boost::asio::thread_pool thread{1};
};

DiskWriter::DiskWriter(boost::asio::io_context& loop, store::Store& store) : state_(std::make_unique<State>(loop, store)) {}

DiskWriter::~DiskWriter() {
  *state_->lives = false;
  state_->thread.join();
}

void DiskWriter::write(const store::Batch& batch, Then then) {
  state_->waiting.append(batch);
  state_->thens.push_back(std::move(then));
  if (!state_->is_writing) state_->begin();
}

void DiskWriter::run_before_next(std::function<void()> job) {
  state_->jobs.push_back(std::move(job));
  write({}, [] {});
}

bool DiskWriter::is_idle() const { return !state_->is_writing && state_->thens.empty(); }

AsioRuntime::AsioRuntime(boost::asio::io_context& loop, store::Store& store, std::size_t threads) : loop_(loop), threads_(threads) {
  disk_.emplace(loop, store);
  pool_.emplace(loop, threads);
}

void AsioRuntime::work_slowly(SlowLane lane, Job job) {
  slow_lanes_.try_emplace(lane, loop_, std::size_t{1}).first->second.run([slow = std::move(job)](std::size_t worker) {
    lower_priority();
    return slow(worker);
  });
}

void AsioRuntime::after(std::chrono::milliseconds pause, Then then) {
  auto call = [then = std::move(then), lives = lives_] {
    if (*lives) then();
  };
  if (pause.count() == 0) return boost::asio::post(loop_, std::move(call));
  const auto timer = std::make_shared<boost::asio::steady_timer>(loop_, pause);
  timer->async_wait([timer, call = std::move(call)](const boost::system::error_code& error) {
    if (!error) call();
  });
}

void AsioRuntime::stop() {
  *lives_ = false;
  pool_.reset();
  slow_lanes_.clear();
  disk_.reset();
}

Time AsioRuntime::now() const { return wall_clock(); }

}  // namespace caduceus
