#include "host/runtime/flow_control.h"

#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

namespace caduceus {
namespace {

// Knows who is paused.
class Pauses final : public Transport {
 public:
  void send(PeerId /*peer*/, Frame /*frame*/) override {}
  void pause(PeerId peer) override { paused.insert(peer); }
  void resume(PeerId peer) override { paused.erase(peer); }
  [[nodiscard]] bool is_connected(PeerId /*peer*/) override { return true; }
  void disconnect(PeerId /*peer*/) override {}
  void ban(PeerId /*peer*/, std::chrono::milliseconds /*duration*/) override {}
  void stop() override {}

  std::set<PeerId> paused;
};

struct unverified : testing::Test {
  Pauses transport;
  const Identity lee{Role::doctor, {"dr-lee.h1"}, 1}, kim{Role::doctor, {"dr-kim.h1"}, 1};
  const PeerId first{4}, second{5}, third{6};
};

TEST_F(unverified, who_sends_too_much_is_paused_on_all_connections_until_enough_is_done) {
  FlowControl<Identity> charges(100);
  charges.connected(lee, first, transport);
  charges.connected(lee, second, transport);
  charges.connected(kim, third, transport);
  charges.add(lee, 60, transport);
  EXPECT_TRUE(transport.paused.empty());
  charges.add(lee, 40, transport);
  EXPECT_EQ(transport.paused, (std::set<PeerId>{first, second}));
  charges.done(lee, 40, transport);
  EXPECT_TRUE(transport.paused.empty());
}

TEST_F(unverified, who_comes_back_has_no_more_than_before) {
  FlowControl<Identity> charges(100);
  charges.connected(lee, first, transport);
  charges.add(lee, 100, transport);
  charges.disconnected(lee, first);
  transport.paused.clear();  // a pause lasts as long as the connection
  charges.connected(lee, second, transport);
  EXPECT_EQ(transport.paused, (std::set<PeerId>{second}));
  charges.done(lee, 100, transport);
  EXPECT_TRUE(transport.paused.empty());
  // All of it was from before. From now on the whole limit is free again.
  charges.add(lee, 99, transport);
  EXPECT_TRUE(transport.paused.empty());
}

TEST_F(unverified, what_is_done_of_a_client_that_is_gone_resumes_nobody) {
  FlowControl<PeerId> charges(100);
  charges.connected(first, first, transport);
  charges.add(first, 50, transport);
  charges.disconnected(first, first);
  charges.done(first, 50, transport);
  charges.done(first, 50, transport);  // of nobody any more
  EXPECT_TRUE(transport.paused.empty());
}

struct questions : testing::Test {
  void ask(PeerId from, int times) {
    for (int i = 0; i < times; ++i) {
      asked.add(from, [this, from](bool is_there) { (is_there ? answered : dropped).push_back(from); });
    }
  }

  boost::asio::io_context loop;
  FairQueue asked{loop};
  std::vector<PeerId> answered, dropped;
  const PeerId lee{4}, kim{5};
};

TEST_F(questions, leave_room_for_what_else_the_loop_has_to_do) {
  asked.connected(lee);
  ask(lee, 1000);
  EXPECT_TRUE(answered.empty());
  std::size_t before = 0;
  while (answered.empty()) loop.run_one();
  boost::asio::post(loop, [&] { before = answered.size(); });
  loop.run();
  EXPECT_GT(before, 0);
  EXPECT_LT(before, 10);
  EXPECT_EQ(answered.size(), 1000);
}

TEST_F(questions, of_who_asks_a_lot_wait_for_themselves_alone) {
  asked.connected(lee);
  asked.connected(kim);
  ask(lee, 1000);
  ask(kim, 2);
  for (int i = 0; i < 4; ++i) loop.run_one();
  EXPECT_EQ(answered, (std::vector<PeerId>{lee, kim, lee, kim}));
}

TEST_F(questions, of_who_is_gone_are_let_go) {
  asked.connected(lee);
  ask(lee, 10);
  loop.run_one();
  asked.disconnected(lee);
  EXPECT_EQ(dropped.size(), 9);
  ask(lee, 1);
  EXPECT_EQ(dropped.size(), 10);
  loop.run();
  EXPECT_EQ(answered.size(), 1);
}

}  // namespace

}  // namespace caduceus
