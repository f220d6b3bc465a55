#include "servers/http/session_work.h"

namespace caduceus {
namespace {

constexpr std::chrono::milliseconds a_moment{500};

}  // namespace

SessionWork::SessionWork(Session& session, std::chrono::milliseconds every, Job round)
    : session_(session), every_(every), round_(std::move(round)), leave_at_(Clock::now()) {
  if (round_) network_.next_round = Clock::now();
}

void SessionWork::start() {
  network_thread_ = std::thread([this] { work(network_); });
  folder_thread_ = std::thread([this] { work(folder_); });
}

bool SessionWork::add(Needs needs, Job job) {
  const std::scoped_lock lock(queues_);
  Queue& queue = needs == Needs::folder ? folder_ : network_;
  const std::size_t ahead = needs == Needs::emergency ? queue.emergencies : queue.jobs.size();
  if (is_stopped_ || ahead >= most_waiting) return false;
  queue.jobs.insert(queue.jobs.begin() + static_cast<std::ptrdiff_t>(ahead), std::move(job));
  if (needs == Needs::emergency) ++queue.emergencies;
  wake_.notify_all();
  return true;
}

void SessionWork::drop_waiting() {
  std::deque<Job> of_network, of_folder;  // end without the lock
  const std::scoped_lock lock(queues_);
  of_network.swap(network_.jobs);
  network_.emergencies = 0;
  of_folder.swap(folder_.jobs);
}

void SessionWork::stop() {
  {
    const std::scoped_lock lock(queues_);
    is_stopped_ = true;
    wake_.notify_all();
  }
  for (std::thread* const one : {&network_thread_, &folder_thread_}) {
    if (one->joinable()) one->join();
  }
}

void SessionWork::work(Queue& queue) {
  std::unique_lock lock(queues_);
  while (!is_stopped_) {
    // A round lets jobs go first, but a steady stream of searches must not keep the mail from being read.
    const auto delay = queue.jobs.empty() ? std::chrono::milliseconds(0) : 2 * every_;
    const bool is_round = queue.emergencies == 0 && Clock::now() - delay >= queue.next_round;
    if (!queue.jobs.empty() || is_round) {
      const Job job = is_round ? round_ : std::move(queue.jobs.front());
      if (!is_round) queue.jobs.pop_front();
      if (queue.emergencies > 0) --queue.emergencies;
      lock.unlock();
      do_one(job);
      lock.lock();
      if (is_round) queue.next_round = Clock::now() + every_;
      continue;
    }
    lock.unlock();
    const Clock::time_point leave = leave_folder();
    lock.lock();
    if (is_stopped_ || !queue.jobs.empty()) continue;
    wake_.wait_until(lock, std::min({leave, queue.next_round, Clock::now() + std::chrono::hours(1)}));
  }
}

void SessionWork::do_one(const Job& job) {
  Result<void> taken;
  {
    const std::scoped_lock lock(folder_use_);
    ++users_;
    leave_at_.reset();
    taken = session_.enter();
  }
  job(taken);
  const std::scoped_lock lock(folder_use_);
  if (--users_ == 0) leave_at_ = Clock::now() + a_moment;
}

SessionWork::Clock::time_point SessionWork::leave_folder() {
  const std::scoped_lock lock(folder_use_);
  if (!leave_at_) return Clock::time_point::max();
  if (Clock::now() < *leave_at_) return *leave_at_;
  session_.leave();
  leave_at_.reset();
  return Clock::time_point::max();
}

}  // namespace caduceus
