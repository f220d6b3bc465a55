#include "host/med/med_server.h"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <chrono>
#include <ctime>
#include <iostream>

#include "core/base/check.h"
#include "core/med/pow.h"
#include "host/med/med_pruning.h"

namespace caduceus {
namespace {

using Clock = std::chrono::steady_clock;

// After this time a thread looks whether there is a newer candidate, and rests if it has to.
constexpr std::chrono::milliseconds stretch{20};

constexpr std::chrono::seconds renewal{1};

std::chrono::nanoseconds thread_processor_time() {
  timespec used{};
  CHECK(::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used) == 0);
  return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

}  // namespace

Miner::Miner(boost::asio::io_context& loop, std::size_t threads, unsigned share, Found found)
    : loop_(loop), share_(share), thread_count_(threads), found_(std::move(found)) {
  CHECK(threads > 0 && share > 0 && share <= 100);
  for (std::size_t i = 0; i < threads; ++i) threads_.emplace_back([this, i] { search(i); });
}

Miner::~Miner() {
  *lives_ = false;
  {
    const std::lock_guard lock(mutex_);
    stops_ = true;
  }
  changed_.notify_all();
}

void Miner::work_on(med::Candidate candidate) {
  {
    const std::lock_guard lock(mutex_);
    candidate_ = std::make_shared<const med::Candidate>(std::move(candidate));
  }
  changed_.notify_all();
}

std::chrono::nanoseconds Miner::rest(unsigned share, std::chrono::nanoseconds worked, std::chrono::nanoseconds elapsed) {
  return std::max<std::chrono::nanoseconds>(worked * 100 / share - elapsed, {});
}

void Miner::search(std::size_t thread) {
  std::uint64_t count = 1U << 14U;
  std::uint64_t next = 0;
  std::shared_ptr<const med::Candidate> searched;
  std::unique_lock lock(mutex_);
  while (true) {
    changed_.wait(lock, [&] { return stops_ || candidate_ != nullptr; });
    if (stops_) return;
    if (searched != candidate_) {
      searched = candidate_;
      next = searched->header.nonce + med::signal_nonces / thread_count_ * thread;  // each thread has a part of its own
    }
    lock.unlock();
    const auto began = Clock::now();
    const auto used = thread_processor_time();
    const auto nonce = med::search(searched->header, next, count);
    const auto worked = thread_processor_time() - used;
    lock.lock();
    next += count;
    count = std::clamp<std::uint64_t>(worked < stretch / 2 ? count * 2 : worked > stretch * 2 ? count / 2 : count, 1U << 8U, 1U << 24U);
    // A newer candidate on the same block takes nothing away from what was found.
    if (nonce && candidate_ && candidate_->header.previous == searched->header.previous) {
      candidate_.reset();
      med::Candidate found = *searched;
      found.header.nonce = *nonce;
      boost::asio::post(loop_, [this, found = std::move(found), lives = lives_] {
        if (*lives) found_(found);
      });
    }
    if (share_ < 100) changed_.wait_for(lock, rest(share_, worked, Clock::now() - began), [&] { return stops_; });
  }
}

Result<std::unique_ptr<MedServer>> MedServer::open(boost::asio::io_context& loop, const MedTerms& terms, std::vector<Identity> peers,
                                                   store::Store& store, const Options& options) {
  TRY(auto med_store, MedStore::open(store, terms.net, terms.genesis));
  if (options.kept_bodies) {
    TRY_VOID(pack_med_state(store));
    TRY_VOID(med_store->reload(terms.net, terms.genesis));
  }
  return std::unique_ptr<MedServer>(new MedServer(loop, terms, std::move(peers), std::move(med_store), store, options));
}

MedServer::MedServer(boost::asio::io_context& loop, const MedTerms& terms, std::vector<Identity> peers, std::unique_ptr<MedStore> med_store,
                     store::Store& store, const Options& options)
    : terms_(terms), store_(std::move(med_store)), tree_(loop, *store_), mining_(options.mining), renewal_(loop) {
  pool_.emplace(loop, options.threads);
  MedNode::Events events{[this](PeerId from, Bytes content) { service_->on_request(from, std::move(content)); }, [this] { mine(); },
                         options.on_executed};
  node_ = std::make_unique<MedNode>(loop, terms_, std::move(peers), store, *store_, *pool_, options.threads, std::move(events),
                                    options.kept_bodies);
  service_.emplace(terms_, *node_, tree_);
  if (!mining_) return;
  miner_.emplace(loop, mining_->threads, mining_->share, [this](med::Candidate found) {
    const auto taken = node_->mined(std::move(found));
    if (taken) return;
    std::clog << "a block of ours is refused: " << explain(taken.error()) << '\n';
    mine();
  });
}

TransportLimits MedServer::limits() {
  TransportLimits limits;
  limits.peer_frame = most_med_frame;
  limits.client_frame = most_med_request;
  limits.client_queue = 2 * most_med_frame;
  limits.clients = 64;
  return limits;
}

void MedServer::start(Transport& transport) {
  node_->start(transport);
  mine();
  if (miner_) renew();
}

void MedServer::mine() {
  if (!miner_ || node_->is_joining()) return;
  med::Candidate candidate = node_->candidate(mining_->miner);
  candidate.header.nonce = med::first_signal_nonce;
  miner_->work_on(std::move(candidate));
}

void MedServer::renew() {
  renewal_.after(renewal, [this] {
    mine();
    renew();
  });
}

}  // namespace caduceus
