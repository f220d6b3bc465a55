// Passes browsers' frames on to one port of one server, over one connection (docs/protocol.md §11). It cannot read them.
#pragma once

#include <condition_variable>
#include <functional>
#include <map>
#include <thread>

#include "core/door/session.h"
#include "host/net/client.h"

namespace caduceus {

class DoorRelay {
 public:
  static constexpr std::size_t most_open = 128;  // requests without an answer
  // Then gets the server's frame, or nothing if the server does not answer. It is called once, on any thread.
  using Then = std::function<void(std::optional<Bytes>)>;

  // Connects with the first frame, and again after a failure.
  explicit DoorRelay(ClientOptions server);

  // Returns false, and does not call `then`, if too many requests are open.
  [[nodiscard]] bool pass(const ByteArray<8>& network, Bytes frame, Then then);

 private:
  using Clock = std::chrono::steady_clock;
  struct Open {
    Then then;
    Clock::time_point until;
  };

  void run(const std::stop_token& stop);
  // Sends what waits, and takes one answer if it comes soon.
  [[nodiscard]] Result<void> exchange(const std::vector<Bytes>& frames);
  // Ends the requests whose time is up at this moment.
  void give_up(Clock::time_point moment);

  const ClientOptions server_;
  std::optional<Client> client_;
  Clock::time_point next_attempt_;
  bool was_reached_ = true;

  std::mutex mutex_;  // guards what follows
  std::condition_variable_any wake_;
  std::vector<Bytes> unsent_;
  std::map<std::uint64_t, Open> open_;
  std::uint64_t last_ = 0;
  std::jthread thread_;  // ends first
};

}  // namespace caduceus
