#include "host/runtime/timed_blobs.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <future>
#include <mutex>
#include <utility>

namespace caduceus {
namespace {

constexpr std::size_t most_overdue = 3;
constexpr std::uint64_t timed_piece = 256U << 10U;  // Most blobs therefore change threads only once.

class TimedReader final : public store::BlobReader {
 public:
  struct Progress {
    std::unique_ptr<store::BlobReader> blob;
    std::uint64_t size = 0, position = 0;
    Bytes piece;

    Result<void> read_piece() {
      piece.resize(std::min(size - position, timed_piece));
      position += piece.size();
      return blob->read(piece);
    }
  };

  TimedReader(TimedCalls& calls, std::shared_ptr<Progress> progress)
      : calls_(calls), progress_(std::move(progress)), rest_(progress_->piece) {}

  [[nodiscard]] std::uint64_t size() const override { return progress_->size; }

  [[nodiscard]] Result<void> read(ByteSpan out) override {
    while (state_ && !out.empty()) {
      if (rest_.empty()) state_ = refill();
      const std::size_t count = std::min(out.size(), rest_.size());
      std::ranges::copy(rest_.first(count), out.begin());
      rest_ = rest_.subspan(count);
      out = out.subspan(count);
    }
    return state_;
  }

 private:
  Result<void> refill() {
    if (progress_->position == size()) return failure("blobs: a blob ends too early");
    TRY_VOID(calls_.run([progress = progress_] { return progress->read_piece(); }));
    rest_ = progress_->piece;
    return {};
  }

  TimedCalls& calls_;
  std::shared_ptr<Progress> progress_;
  ByteView rest_;
  Result<void> state_;
};

class TimedWriter final : public store::BlobWriter {
 public:
  TimedWriter(TimedCalls& calls, store::BlobStore& blobs, const store::BlobId& id) : calls_(calls), blobs_(blobs), id_(id) {}

  [[nodiscard]] Result<void> append(ByteView piece) override {
    waiting_.insert(waiting_.end(), piece.begin(), piece.end());
    size_ += piece.size();
    return waiting_.size() < timed_piece / 4 ? Result<void>() : flush(false);
  }
  [[nodiscard]] Result<void> commit() override { return flush(true); }

 private:
  using Inner = std::unique_ptr<store::BlobWriter>;

  Result<void> flush(bool is_last) {
    auto job = [&blobs = blobs_, id = id_, inner = inner_, bytes = std::exchange(waiting_, {}), is_last]() -> Result<void> {
      if (!*inner) {
        TRY(*inner, blobs.create(id));
      }
      TRY_VOID((*inner)->append(bytes));
      return is_last ? (*inner)->commit() : Result<void>();
    };
    return calls_.run(std::move(job), is_last ? size_ : 0);
  }

  TimedCalls& calls_;
  store::BlobStore& blobs_;
  store::BlobId id_;
  std::shared_ptr<Inner> inner_ = std::make_shared<Inner>();
  Bytes waiting_;
  std::uint64_t size_ = 0;
};

class TimedStore final : public store::BlobStore {
 public:
  TimedStore(std::unique_ptr<store::BlobStore> blobs, std::size_t callers, std::chrono::milliseconds patience)
      : blobs_(std::move(blobs)),
        open_(with_deadline([this](const store::BlobId& id) { return blobs_->open(id); }, callers, patience)),
        writes_(callers, patience) {}

  [[nodiscard]] Result<std::unique_ptr<store::BlobWriter>> create(const store::BlobId& id) override {
    return std::make_unique<TimedWriter>(writes_, *blobs_, id);
  }
  [[nodiscard]] Result<std::unique_ptr<store::BlobReader>> open(const store::BlobId& id) const override { return open_(id); }
  [[nodiscard]] Result<void> erase(const store::BlobId& id) override {
    return writes_.run([this, id] { return blobs_->erase(id); });
  }
  [[nodiscard]] Result<void> for_each(const std::function<bool(const store::BlobId&)>& visit) const override {
    return blobs_->for_each(visit);
  }
  [[nodiscard]] Result<bool> creates_atomically() override { return false; }

 private:
  std::unique_ptr<store::BlobStore> blobs_;
  store::OpenBlob open_;
  TimedCalls writes_;
};

}  // namespace

struct TimedCalls::State {
  State(std::size_t callers, std::chrono::milliseconds longest) : patience(longest), threads(callers + most_overdue - 1) {}

  std::chrono::milliseconds patience;
  std::mutex mutex;
  std::vector<std::future<Result<void>>> overdue;  // guarded by the mutex
  boost::asio::thread_pool threads;
};

TimedCalls::TimedCalls(std::size_t callers, std::chrono::milliseconds patience) : state_(std::make_unique<State>(callers, patience)) {}

TimedCalls::~TimedCalls() = default;

Result<void> TimedCalls::run(std::function<Result<void>()> job, std::uint64_t bytes) {
  constexpr std::string_view hangs = "blobs: the storage does not answer";
  std::unique_lock lock(state_->mutex);
  std::erase_if(state_->overdue, [](const auto& one) { return one.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
  if (state_->overdue.size() >= most_overdue) return failure(hangs);
  const auto patience = state_->overdue.empty() ? state_->patience + std::chrono::seconds(bytes >> 20U) : state_->patience / 8;
  lock.unlock();
  std::promise<Result<void>> promise;
  auto outcome = promise.get_future();
  boost::asio::post(state_->threads, [work = std::move(job), done = std::move(promise)]() mutable {
    Result<void> result = std::exchange(work, nullptr)();
    done.set_value(std::move(result));
  });
  if (outcome.wait_for(patience) == std::future_status::ready) return outcome.get();
  lock.lock();
  state_->overdue.push_back(std::move(outcome));
  return failure(hangs);
}

std::unique_ptr<store::BlobStore> with_deadline(std::unique_ptr<store::BlobStore> blobs, std::size_t callers,
                                                std::chrono::milliseconds patience) {
  return std::make_unique<TimedStore>(std::move(blobs), callers, patience);
}

store::OpenBlob with_deadline(store::OpenBlob open_blob, std::size_t callers, std::chrono::milliseconds patience) {
  return [inner = std::move(open_blob),
          calls = std::make_shared<TimedCalls>(callers, patience)](const store::BlobId& id) -> Result<std::unique_ptr<store::BlobReader>> {
    auto progress = std::make_shared<TimedReader::Progress>();
    const auto begin = [inner, id, progress]() -> Result<void> {
      TRY(progress->blob, inner(id));
      if (!progress->blob) return {};
      progress->size = progress->blob->size();
      return progress->read_piece();
    };
    TRY_VOID(calls->run(begin));
    if (!progress->blob) return nullptr;
    return std::make_unique<TimedReader>(*calls, std::move(progress));
  };
}

}  // namespace caduceus
