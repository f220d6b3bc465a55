#include "host/runtime/flow_control.h"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

namespace caduceus {

template <class Sender>
void FlowControl<Sender>::connected(const Sender& sender, PeerId peer, Transport& transport) {
  Charge& charge = charges_[sender];
  charge.connections.insert(peer);
  if (charge.bytes >= most_) transport.pause(peer);
}

template <class Sender>
void FlowControl<Sender>::disconnected(const Sender& sender, PeerId peer) {
  const auto found = charges_.find(sender);
  if (found == charges_.end()) return;
  found->second.connections.erase(peer);
  forget_if_empty(found);
}

template <class Sender>
void FlowControl<Sender>::add(const Sender& from, std::size_t size, Transport& transport) {
  Charge& charge = charges_[from];
  const bool is_over = charge.bytes < most_ && charge.bytes + size >= most_;
  charge.bytes += size;
  if (!is_over) return;
  for (const PeerId peer : charge.connections) transport.pause(peer);
}

template <class Sender>
void FlowControl<Sender>::done(const Sender& from, std::size_t size, Transport& transport) {
  const auto found = charges_.find(from);
  if (found == charges_.end()) return;
  Charge& charge = found->second;
  const bool was_over = charge.bytes >= most_;
  charge.bytes -= std::min(size, charge.bytes);
  if (was_over && charge.bytes < most_) {
    for (const PeerId peer : charge.connections) transport.resume(peer);
  }
  forget_if_empty(found);
}

template <class Sender>
void FlowControl<Sender>::forget_if_empty(typename Charges::iterator charge) {
  if (charge->second.bytes == 0 && charge->second.connections.empty()) charges_.erase(charge);
}

template class FlowControl<PeerId>;
template class FlowControl<Identity>;

FairQueue::FairQueue(boost::asio::io_context& loop)
    : post_([&loop](std::function<void()> what) { boost::asio::post(loop, std::move(what)); }) {}

void FairQueue::disconnected(PeerId peer) {
  const auto gone = waiting_.extract(peer);
  if (gone.empty()) return;
  count_ -= gone.mapped().size();
  for (const Answer& answer : gone.mapped()) answer(false);
}

void FairQueue::add(PeerId from, Answer answer) {
  const auto asker = waiting_.find(from);
  if (asker == waiting_.end()) return answer(false);
  asker->second.push_back(std::move(answer));
  ++count_;
  answer_soon();
}

void FairQueue::answer_soon() {
  if (std::exchange(will_answer_, true)) return;
  post_([this, lives = lives_] {
    if (!*lives) return;
    will_answer_ = false;
    if (count_ > 0) answer_next();
  });
}

void FairQueue::answer_next() {
  auto next = waiting_.upper_bound(last_);
  while (next == waiting_.end() || next->second.empty()) next = next == waiting_.end() ? waiting_.begin() : std::next(next);
  last_ = next->first;
  const Answer answer = std::move(next->second.front());
  next->second.pop_front();
  if (--count_ > 0) answer_soon();
  answer(true);
}

void KeyedQueue::begin(const Bytes& about, Task task) {
  const auto [place, is_free] = waiting_.try_emplace(about);
  if (is_free) {
    task();
  } else {
    place->second.push_back(std::move(task));
  }
}

void KeyedQueue::end(const Bytes& about) {
  const auto place = waiting_.find(about);
  if (place->second.empty()) {
    waiting_.erase(place);
    return;
  }
  runtime_.after({}, std::move(place->second.front()));
  place->second.pop_front();
}

}  // namespace caduceus
