// Tests what somebody who is enrolled can cost a hospital's node of SUP.
#include <mutex>

#include "test/net_world.h"
#include "test/node/sup_hospitals.h"

namespace caduceus {
namespace {

// SlowDisk is a disk that can be made to take its time.
class SlowDisk final : public store::Store {
 public:
  explicit SlowDisk(store::Store& disk) : disk_(disk) {}

  [[nodiscard]] Result<std::optional<Bytes>> get(store::Column column, ByteView key) const override { return disk_.get(column, key); }
  [[nodiscard]] Result<void> for_each_from(store::Column column, ByteView first, const store::Visit& visit) const override {
    return disk_.for_each_from(column, first, visit);
  }
  [[nodiscard]] Result<void> for_each_back_from(store::Column column, std::optional<ByteView> last,
                                                const store::Visit& visit) const override {
    return disk_.for_each_back_from(column, last, visit);
  }

  std::mutex stops;  // while somebody has it
  std::atomic<bool> waits{false};

 private:
  [[nodiscard]] Result<void> write_batch(const store::Batch& batch) override {
    waits = true;
    const std::scoped_lock goes_on(stops);
    waits = false;
    return disk_.write(batch);
  }
  [[nodiscard]] Result<void> copy_to(const std::filesystem::path& folder) override { return disk_.checkpoint(folder); }
  [[nodiscard]] Result<void> rewrite_without(store::Column column, ByteView key) override { return disk_.destroy(column, key); }

  store::Store& disk_;
};

class sup_abuse : public SupHospitals {
 protected:
  [[nodiscard]] Registration forged() {
    Registration account = consortium_.world.registration(consortium_.world.hospital(1));
    account.signature = consortium_.world.registration(consortium_.world.hospital(2)).signature;
    return account;
  }

  // Gives hospital 3's keys to a liar, who is connected to hospital 0 alone.
  void turn_liar() {
    stop(3);
    liar_ = network_.join(identity(3), {identity(0)}, {}, {}, heard_);
  }
  void say(const sup::Message& message) { liar_->send(PeerId(1), frame_of(Channel::consensus, message)); }
  [[nodiscard]] sup::Timeout time_out(View view) const {
    const QuorumCertificate high_qc = genesis_certificate(net_, n);
    return {view, 3, high_qc.view, key_->sign(timeout_statement(net_, view, high_qc.view)), high_qc, {}, {}};
  }
  // Expects hospital 0 to have all that was said, and to commit a client's transaction after it verified few messages.
  void expect_commit_soon() {
    while (network_.step()) {
    }
    const std::uint64_t before = verifications();
    const sup::Reply reply = ask(0, sup::Submit{consortium_.world.registration(consortium_.world.hospital(1))});
    EXPECT_TRUE(std::holds_alternative<sup::Committed>(reply)) << reason(reply);
    EXPECT_LT(verifications() - before, 100);
    EXPECT_TRUE(heard_.downs.empty()) << "it said nothing false";
  }
  [[nodiscard]] std::uint64_t verifications() const { return hospitals_[0]->server->node().verifications(); }

  const NetworkId net_ = consortium_.genesis.network();
  std::unique_ptr<const CommitteeKey> key_ =
      consortium_.genesis.committee_key(consortium_.genesis.committees().newest(), consortium_.key(3));
  test::Recorder heard_;
  std::unique_ptr<Transport> liar_;
};

TEST_F(sup_abuse, one_timeout_a_thousand_times_keeps_sup_from_nothing) {
  turn_liar();
  for (int i = 0; i < 1000; ++i) say(time_out(View(1'000'000)));
  expect_commit_soon();
}

TEST_F(sup_abuse, a_thousand_timeouts_of_rising_views_keep_sup_from_nothing) {
  turn_liar();
  for (std::uint64_t i = 0; i < 1000; ++i) say(time_out(View(1'000'000 + i)));
  expect_commit_soon();
}

TEST_F(sup_abuse, a_thousand_old_proposals_keep_sup_from_nothing) {
  std::vector<sup::Proposal> old;
  for (std::uint64_t next = 1; old.size() < 2; ++next) {
    ASSERT_TRUE(run_until([&] { return height(0) >= next; }));
    const sup::Reply reply = ask(0, sup::AskBlock{Height(next)});
    const auto* const block = std::get_if<SupBlock>(&reply);
    ASSERT_TRUE(block);
    const View view = block->header.view;
    if (view.value() % n == 3) old.push_back({*block, key_->sign(proposal_statement(net_, view, block_hash(block->header)))});
  }
  turn_liar();
  for (int i = 0; i < 1000; ++i) say(old[static_cast<std::size_t>(i) % 2]);
  expect_commit_soon();
}

TEST_F(sup_abuse, after_a_false_message_nothing_of_its_sender_is_verified) {
  for (sup::Place place = 0; place < n; ++place) stop(place);
  start(0);  // alone: nobody else says anything
  turn_liar();
  sup::Timeout forged = time_out(View(7));
  forged.view = View(8);
  say(forged);
  say(sup::FetchRequest{{1}, {}});
  say(sup::SnapshotRequest{{1}, {}});
  say(sup::Vote{View(9), {1}, 1, {}});
  ASSERT_TRUE(run_until([&] { return !heard_.downs.empty(); }));
  ASSERT_TRUE(std::holds_alternative<sup::Status>(ask(0, sup::AskStatus{})));
  EXPECT_EQ(verifications(), 1);
}

// An answer has five megabytes, and a request 45 bytes.
TEST_F(sup_abuse, a_replica_that_asks_a_thousand_times_is_given_blocks_once) {
  const Registration account = consortium_.world.registration(consortium_.world.hospital(1));
  ASSERT_TRUE(std::holds_alternative<sup::Committed>(ask(0, sup::Submit{account})));
  stop(0);
  SlowDisk disk(*stores_[0]);
  start(0, 1000, disk);
  const std::uint64_t before = height(0);
  ASSERT_TRUE(run_until([&] { return height(0) > before; }));
  stop(3);
  test::Recorder heard;
  const auto liar = network_.join(identity(3), {identity(0)}, {}, {}, heard);
  const auto given = [&] {
    return std::ranges::count_if(heard.frames,
                                 [](const auto& frame) { return frame.second.at(1) == sup::Message(sup::FetchResponse()).index(); });
  };
  const auto ask_for_all = [&] { liar->send(PeerId(1), frame_of(Channel::consensus, sup::Message(sup::FetchRequest{{1}, {}}))); };

  std::unique_lock stopped(disk.stops);
  ASSERT_TRUE(run_until([&] { return disk.waits.load(); }));
  for (int i = 0; i < 1000; ++i) ask_for_all();
  // The question is verified after these messages, by the one thread that there is, and answered without the disk.
  ASSERT_TRUE(std::holds_alternative<sup::Committed>(ask(0, sup::Submit{account})));
  stopped.unlock();
  ASSERT_TRUE(run_until([&] { return given() > 0; }));
  ASSERT_TRUE(std::holds_alternative<sup::Status>(ask(0, sup::AskStatus{})));
  EXPECT_EQ(given(), 1);
  ask_for_all();
  EXPECT_TRUE(run_until([&] { return given() == 2; }));
  hospitals_[0].reset();
}

TEST_F(sup_abuse, forged_transactions_keep_no_hospital_from_its_own) {
  const Subject forger(consortium_.world.doctor(0).identity());
  const std::array clients{network_.connect(identity(0), forger), network_.connect(identity(0), forger)};
  const Bytes forgery = *frame_of(Channel::request, sup::ClientRequest{1, sup::Submit{forged()}});
  for (int i = 0; i < 10'000; ++i) {
    for (const auto& client : clients) client->send(forgery);
  }
  while (network_.step()) {
  }
  std::optional<sup::Reply> reply;
  hospitals_[0]->server->submit(consortium_.world.registration(consortium_.world.hospital(0)), [&](const sup::Reply& one) { reply = one; });
  ASSERT_TRUE(run_until([&] { return reply.has_value(); }));
  EXPECT_TRUE(std::holds_alternative<sup::Committed>(*reply)) << reason(*reply);
  for (const auto& client : clients) EXPECT_FALSE(client->is_connected()) << "who forges is banned";
}

// A client's forgery is relayed, so that happens before it is verified.
TEST_F(sup_abuse, a_hospital_relays_early_until_that_was_false) {
  for (sup::Place place = 0; place < n; ++place) stop(place);
  start(0);
  turn_liar();
  ASSERT_TRUE(std::holds_alternative<sup::Status>(ask(0, sup::AskStatus{})));
  const Relay first{{forged()}};
  EXPECT_TRUE(std::holds_alternative<Refusal>(ask(0, sup::Submit{first.items[0]})));
  const Relay second{{consortium_.world.registration(consortium_.world.hospital(1))}};
  hospitals_[0]->server->submit(second.items[0], [](const sup::Reply& /*reply*/) {});
  const auto heard = [&](Channel channel, const Relay& relay) {
    return std::ranges::count(heard_.frames, *frame_of(channel, relay), [](const auto& frame) { return frame.second; });
  };
  ASSERT_TRUE(run_until([&] { return heard(Channel::relay, second) + heard(Channel::early_relay, second) > 0; }));
  EXPECT_EQ(heard(Channel::early_relay, first), 1);
  EXPECT_EQ(heard(Channel::relay, first), 0);
  EXPECT_EQ(heard(Channel::early_relay, second), 0);
}

TEST_F(sup_abuse, one_false_early_relay_is_forgiven) {
  turn_liar();
  liar_->send(PeerId(1), frame_of(Channel::early_relay, Relay{{forged()}}));
  expect_commit_soon();
}

TEST_F(sup_abuse, two_false_early_relays_are_a_lie) {
  turn_liar();
  for (int i = 0; i < 2; ++i) liar_->send(PeerId(1), frame_of(Channel::early_relay, Relay{{forged()}}));
  EXPECT_TRUE(run_until([&] { return !heard_.downs.empty(); }));
}

TEST_F(sup_abuse, one_false_relay_that_is_not_early_is_a_lie) {
  turn_liar();
  liar_->send(PeerId(1), frame_of(Channel::relay, Relay{{forged()}}));
  EXPECT_TRUE(run_until([&] { return !heard_.downs.empty(); }));
}

// Whoever has to wait loses nothing by it.
TEST_F(sup_abuse, a_thousand_questions_at_once_are_all_answered) {
  client_ = network_.connect(identity(0), Subject(consortium_.world.doctor(0).identity()));
  for (std::uint64_t i = 0; i < 1000; ++i) client_->send(Bytes(*frame_of(Channel::request, sup::ClientRequest{i, sup::AskStatus{}})));
  std::uint64_t answers = 0;
  ASSERT_TRUE(run_until([&] {
    while (const auto frame = client_->receive()) {
      EXPECT_EQ(decode<sup::ClientAnswer>(ByteView(*frame).subspan(1))->number, answers++);
    }
    return answers == 1000;
  }));
}

}  // namespace
}  // namespace caduceus
