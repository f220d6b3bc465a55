// Two threads on one session, and other programs that want its folder.
#include "servers/http/session_work.h"

#include <gtest/gtest.h>

#include <future>

namespace caduceus {
namespace {

using std::chrono::milliseconds;
using Needs = SessionWork::Needs;

class Counted final : public Session {
 public:
  Counted() : Session(Language::english) {}
  Result<void> enter() override {
    if (is_blocked) return failure("another program has the folder");
    if (!is_taken.exchange(true)) ++entered;
    return {};
  }
  void leave() override { is_taken = false; }

  std::atomic<bool> is_taken = true, is_blocked = false;  // open() takes the folder
  std::atomic<int> entered = 0;
};

TEST(session_work, leaves_the_folder_after_a_moment_and_takes_it_again) {
  Counted session;
  SessionWork work(session, milliseconds(10), {});
  work.start();
  const auto ask = [&](Needs needs) {
    std::promise<bool> done;
    EXPECT_TRUE(work.add(needs, [&](const Result<void>& taken) { done.set_value(taken && session.is_taken); }));
    return done.get_future().get();
  };
  const auto wait_until_left = [&] {
    for (int i = 0; i < 500 && session.is_taken; ++i) std::this_thread::sleep_for(milliseconds(10));
    return !session.is_taken;
  };
  EXPECT_TRUE(wait_until_left());
  for (int i = 0; i < 20; ++i) EXPECT_TRUE(ask(i % 2 == 0 ? Needs::network : Needs::folder));
  EXPECT_EQ(session.entered, 1);
  EXPECT_TRUE(wait_until_left());
  EXPECT_TRUE(ask(Needs::folder));
  EXPECT_EQ(session.entered, 2);
  EXPECT_TRUE(wait_until_left());
  session.is_blocked = true;
  EXPECT_FALSE(ask(Needs::network));
}

TEST(session_work, answers_from_the_folder_while_the_network_is_slow) {
  Counted session;
  SessionWork work(session, milliseconds(10), {});
  work.start();
  std::promise<void> network, folder;
  std::string order;
  EXPECT_TRUE(work.add(Needs::network, [&, answer = network.get_future().share()](const Result<void>&) { answer.wait(), order += "1"; }));
  EXPECT_TRUE(work.add(Needs::network, [&](const Result<void>&) { order += "2"; }));
  EXPECT_TRUE(work.add(Needs::folder, [&](const Result<void>&) { folder.set_value(); }));
  EXPECT_EQ(folder.get_future().wait_for(std::chrono::seconds(10)), std::future_status::ready);
  EXPECT_EQ(order, "");
  network.set_value();
  std::promise<void> last;
  EXPECT_TRUE(work.add(Needs::network, [&](const Result<void>&) { last.set_value(); }));
  last.get_future().wait();
  EXPECT_EQ(order, "12");
}

TEST(session_work, emergencies_pass_a_full_queue_in_their_own_order) {
  Counted session;
  std::string order;
  std::promise<std::string> before_others;
  SessionWork work(session, milliseconds(10), {});
  EXPECT_TRUE(work.add(Needs::network, [&](const Result<void>&) { before_others.set_value(order); }));
  for (std::size_t i = 1; i < SessionWork::most_waiting; ++i) EXPECT_TRUE(work.add(Needs::network, [](const Result<void>&) {}));
  for (const char one : {'1', '2'}) EXPECT_TRUE(work.add(Needs::emergency, [&, one](const Result<void>&) { order += one; }));
  work.start();
  EXPECT_EQ(before_others.get_future().get(), "12");
}

TEST(session_work, does_rounds_although_the_queue_is_never_empty) {
  Counted session;
  std::atomic<int> rounds = 0;
  SessionWork work(session, milliseconds(5), [&](const Result<void>&) { ++rounds; });
  SessionWork::Job again = [&](const Result<void>&) { static_cast<void>(work.add(Needs::network, again)); };
  EXPECT_TRUE(work.add(Needs::network, again));
  work.start();
  for (int i = 0; i < 1'000 && rounds < 3; ++i) std::this_thread::sleep_for(milliseconds(5));
  work.stop();
  EXPECT_GE(rounds, 3);
}

TEST(session_work, does_rounds_and_refuses_too_much) {
  Counted session;
  std::atomic<int> rounds = 0;
  SessionWork work(session, milliseconds(5), [&](const Result<void>&) { ++rounds; });
  std::size_t taken = 0;
  while (taken < 1'000 && work.add(Needs::network, [](const Result<void>&) {})) ++taken;
  EXPECT_EQ(taken, SessionWork::most_waiting);
  work.start();
  for (int i = 0; i < 1'000 && rounds < 3; ++i) std::this_thread::sleep_for(milliseconds(5));
  EXPECT_GE(rounds, 3);
  work.stop();
  EXPECT_FALSE(work.add(Needs::folder, [](const Result<void>&) {}));
}

}  // namespace
}  // namespace caduceus
