// Decides when what a node is sent has its turn on the loop, so that no sender holds up the others.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>

#include "core/base/bytes.h"
#include "core/base/identity.h"
#include "host/net/transport.h"
#include "host/runtime/runtime.h"

namespace boost::asio {
class io_context;
}

namespace caduceus {

// Pauses a sender whose unprocessed bytes exceed a limit.
// Sender is who is charged: a connection's PeerId, or an Identity, whichever of its connections it uses. Bytes that are
// not processed stay charged when the connection has ended, so who comes back begins where it was.
template <class Sender>
class FlowControl {
 public:
  // `most` is how many bytes one sender may have unprocessed; from there on it is paused.
  explicit FlowControl(std::size_t most) : most_(most) {}

  void connected(const Sender& sender, PeerId peer, Transport& transport);
  void disconnected(const Sender& sender, PeerId peer);
  void add(const Sender& from, std::size_t size, Transport& transport);
  void done(const Sender& from, std::size_t size, Transport& transport);

 private:
  struct Charge {
    std::size_t bytes = 0;
    std::set<PeerId> connections;
  };
  using Charges = std::map<Sender, Charge>;

  void forget_if_empty(typename Charges::iterator charge);

  std::size_t most_;
  Charges charges_;
};

extern template class FlowControl<PeerId>;
extern template class FlowControl<Identity>;

// Answers questions on a node's loop, one in each turn of the loop, and each asker in turn. Whoever asks a lot waits
// for himself, and the node's own work goes on between. The caller limits how much one may ask at a time
// (FlowControl).
class FairQueue {
 public:
  // Is called exactly once. `is_there` is false if the asker has disconnected; the function must then only release what
  // the question held.
  using Answer = std::function<void(bool is_there)>;

  // Calls a function in a later turn of the loop.
  using Post = std::function<void(std::function<void()>)>;

  explicit FairQueue(Post post) : post_(std::move(post)) {}
  explicit FairQueue(boost::asio::io_context& loop);
  FairQueue(const FairQueue&) = delete;
  FairQueue& operator=(const FairQueue&) = delete;
  ~FairQueue() { *lives_ = false; }

  void connected(PeerId peer) { waiting_.try_emplace(peer); }
  void disconnected(PeerId peer);
  // Answers the question in a later turn of the loop, after all that this peer asked before.
  void add(PeerId from, Answer answer);

 private:
  void answer_soon();
  void answer_next();

  Post post_;
  std::map<PeerId, std::deque<Answer>> waiting_;  // for every connected peer
  std::size_t count_ = 0;  // questions of all peers
  PeerId last_;  // the peer that was answered last
  bool will_answer_ = false;
  std::shared_ptr<bool> lives_ = std::make_shared<bool>(true);
};

// Runs tasks with the same key one at a time, on the loop. Tasks with different keys are independent.
class KeyedQueue {
 public:
  using Task = std::function<void()>;

  // REQUIRES: the runtime stops before the queue goes.
  explicit KeyedQueue(Runtime& runtime) : runtime_(runtime) {}
  KeyedQueue(const KeyedQueue&) = delete;
  KeyedQueue& operator=(const KeyedQueue&) = delete;
  ~KeyedQueue() = default;

  // Runs the task at once, or in a later turn of the loop after the tasks that came before with this key. The task's
  // turn lasts until end().
  void begin(const Bytes& about, Task task);
  void end(const Bytes& about);

 private:
  Runtime& runtime_;
  std::map<Bytes, std::deque<Task>> waiting_;  // tasks behind the one whose turn it is
};

}  // namespace caduceus
