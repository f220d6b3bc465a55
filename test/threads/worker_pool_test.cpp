#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <set>

#include "host/runtime/runtime.h"

namespace caduceus {
namespace {

using Loop = boost::asio::io_context;

TEST(worker_pool, every_job_runs_and_its_result_comes_to_the_loop) {
  constexpr std::size_t threads = 3, jobs = 2000;
  Loop loop;
  const auto work = boost::asio::make_work_guard(loop);
  WorkerPool pool(loop, threads);
  std::vector<std::size_t> of_thread(threads);  // each element is written by its own thread only
  std::set<std::size_t> results;                // without a lock: only the loop's thread writes it
  for (std::size_t i = 0; i < jobs; ++i) {
    pool.run([&, i](std::size_t thread) -> WorkerPool::Then {
      ++of_thread.at(thread);
      return [&, result = i * i] {
        results.insert(result);
        if (results.size() == jobs) loop.stop();
      };
    });
  }
  loop.run();
  EXPECT_EQ(results.size(), jobs);
  EXPECT_EQ(*results.rbegin(), (jobs - 1) * (jobs - 1));
  std::size_t run = 0;
  for (const std::size_t count : of_thread) run += count;
  EXPECT_EQ(run, jobs);
}

TEST(worker_pool, one_thread_begins_jobs_in_their_order) {
  Loop loop;
  const auto work = boost::asio::make_work_guard(loop);
  WorkerPool pool(loop, 1);
  std::vector<int> order;
  for (int i = 0; i < 100; ++i) {
    pool.run([&, i](std::size_t) -> WorkerPool::Then {
      order.push_back(i);
      return [&, i] {
        if (i == 99) loop.stop();
      };
    });
  }
  loop.run();
  ASSERT_EQ(order.size(), 100U);
  EXPECT_TRUE(std::is_sorted(order.begin(), order.end()));
}

TEST(worker_pool, nothing_comes_to_the_loop_once_the_pool_is_gone) {
  Loop loop;
  bool came = false;
  {
    WorkerPool pool(loop, 2);
    for (int i = 0; i < 100; ++i) {
      pool.run([&](std::size_t) -> WorkerPool::Then { return [&] { came = true; }; });
    }
  }
  loop.run();
  EXPECT_FALSE(came);
}

}  // namespace
}  // namespace caduceus
