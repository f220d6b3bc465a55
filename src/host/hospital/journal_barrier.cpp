#include "host/hospital/journal_barrier.h"

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <future>

namespace caduceus {

std::function<void()> journal_barrier(boost::asio::io_context& loop, Journal& journal) {
  // In an outage the journal itself waits for a statement on SUP, which a waiting writer would hold up.
  const auto waits = std::make_shared<std::atomic<bool>>(false);
  const auto look = [waits, &journal] { *waits = journal.status() != Journal::Status::off && journal.status() != Journal::Status::down; };
  journal.watch(look);
  boost::asio::post(loop, look);
  return [waits, &loop, &journal, own = std::this_thread::get_id()] {
    if (!*waits || std::this_thread::get_id() == own) return;
    const auto done = std::make_shared<std::promise<void>>();
    const std::future<void> durable = done->get_future();
    boost::asio::post(loop, [done, &journal] { journal.when_durable([done](Durability /*how*/) { done->set_value(); }); });
    while (*waits && !loop.stopped() && durable.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready) {
    }
  };
}

}  // namespace caduceus
