// Runs MED's processes as a user has them, and sees that all end on one chain.
#include "test/e2e/med_devnet.h"

namespace caduceus {
namespace {

// Two hospitals, two miners and three light clients, of which one of each is killed. All end on one chain, with what
// was mined.
class Med : public MedDevnet {
 protected:
  void SetUp() override {
    MedDevnet::SetUp();
    start_all();
  }
};

TEST_F(Med, processes_agree_on_one_chain_whoever_is_killed) {
  const med::SignedBundle bundle = make_bundle("h1", "dr-lee", "bundle");
  ASSERT_TRUE(ask(0, "tx --item " + path("bundle")));
  expect_failure(caduceus("med tx --json --dir " + path("h1") + sesame() + " --item " + path("bundle")), "(pool_known)");

  const std::string question = "proof --record " + last_record(bundle);
  std::optional<nlohmann::json> proof;
  ASSERT_TRUE(soon([&] { return (proof = ask(1, question)).has_value(); }));
  EXPECT_EQ(proof->at("hospital"), "hospital:h1#1");
  const auto mined = proof->at("height").get<std::uint64_t>();
  const auto block = ask(1, "block --height " + std::to_string(mined));
  ASSERT_TRUE(block);
  EXPECT_EQ(block->at("block"), proof->at("block"));
  EXPECT_EQ(block->at("records"), 2);
  for (std::size_t i = 0; i < lights.size(); ++i) ASSERT_TRUE(soon([&] { return height_seen(i) >= mined; })) << lights[i];
  expect_failure(caduceus("light status --dir " + path("l1") + sesame()), "is in use");

  for (const std::size_t killed : {1U, 2U}) nodes_[killed]->stop(SIGKILL);
  followers_[0]->stop(SIGKILL);
  const std::uint64_t before = height(0);
  ASSERT_TRUE(soon([&] { return height(0) >= before + 3; }));
  EXPECT_GE(start(1), mined);
  start(2);
  follow(0);
  ASSERT_TRUE(soon([&] { return agree(); }));
  EXPECT_GE(height(1), before + 3);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const auto now = ask(i, question);
    ASSERT_TRUE(now) << names[i];
    EXPECT_EQ(now->at("block"), ask(0, question)->at("block"));
  }

  const std::string tip = end_of_chain();
  ASSERT_NE(tip, "");
  proof = ask(0, question);
  ASSERT_TRUE(proof);
  for (std::size_t i = 0; i < lights.size(); ++i) {
    ASSERT_TRUE(soon([&] { return seen(i).value("block", "") == tip; })) << lights[i];
    EXPECT_EQ(followers_[i]->stop(), 0);
    const auto now = ask_light(i, question);
    ASSERT_TRUE(now) << lights[i];
    EXPECT_EQ(now->at("block"), proof->at("block"));
    EXPECT_EQ(now->at("final"), false);
  }
  const auto status = ask_light(2, "status");
  ASSERT_TRUE(status);
  EXPECT_EQ(status->at("block"), tip);
  EXPECT_EQ(status->at("final_height"), 0);
  EXPECT_EQ(status->at("certified"), nullptr);
  EXPECT_EQ(status->at("nodes").at(0).at("work"), status->at("work"));
  EXPECT_EQ(status->at("nodes").at(2).at("connected"), false) << "the miners are gone";
  const auto index = ask_light(2, "index --account nobody");
  ASSERT_TRUE(index);
  EXPECT_EQ(index->at("found"), false);

  for (const std::size_t hospital : {0U, 1U}) EXPECT_EQ(nodes_[hospital]->stop(), 0);
  for (const char* name : names) {
    const Outcome checked = caduceus("chain verify --json --dir " + path(name));
    ASSERT_EQ(checked.status, 0) << checked.output;
    // Below its progress.
    EXPECT_GE(nlohmann::json::parse(checked.output.substr(checked.output.find('{'))).at("blocks").get<std::uint64_t>(), before + 3);
  }
}

TEST_F(Med, who_is_no_node_or_is_asked_for_nothing_says_so) {
  expect_failure(caduceus("med init --dir " + path("dr-lee") + " --genesis " + path("genesis") +
                          " --listen 127.0.0.1:1 --node h1=" + address_of(0) + sesame()),
                 "hospitals and miners have");
  expect_failure(caduceus("med proof --dir " + path("h1") + sesame() + " --record 12"), "is not an htxM");
  expect_failure(caduceus("med proof --dir " + path("h1") + sesame() + " --record " + std::string(64, '0')), "(record-not-here)");
  expect_failure(caduceus("med block --dir " + path("h1") + sesame() + " --height 1000000"), "(block-not-here)");
  EXPECT_EQ(caduceus("med mine --dir " + path("m1") + sesame() + " --cpu-share 101").status, 2);

  ASSERT_TRUE(soon([&] { return !seen(0).empty(); })) << "until its first line, a signal ends it as it ends any program";
  EXPECT_EQ(followers_[0]->stop(), 0);
  const std::string light = " --dir " + path("l1") + sesame();
  expect_failure(caduceus("light proof --record 12" + light), "is not an htxM");
  expect_failure(caduceus("light proof --record " + std::string(64, '0') + light), "none of its nodes has that");
  expect_failure(caduceus("light index --account nobody --entry 12" + light), "is not an entry's id");
  expect_failure(caduceus("light init --dir " + path("l1") + " --genesis " + path("genesis") + " --node H_3=127.0.0.1:1"),
                 "(identity_name)");
  expect_failure(caduceus("light status --dir " + path("dr-lee") + sesame()), "run caduceus light init first");
}

// The same, each process on a host of its own of a network that delays and loses, is cut in two, and heals.
class MedOnBadNetwork : public MedDevnet {
 protected:
  static constexpr std::chrono::milliseconds delay{20};
  static constexpr std::uint64_t lost_in_100 = 2;
  static constexpr std::size_t h1 = 0, h2 = 1, m1 = 2, l1 = first_light;

  void SetUp() override {
    MedDevnet::SetUp();
    auto made = e2e::BadNetwork::make(names.size() + lights.size(), 1);
    if (!made) GTEST_SKIP() << made.error().message;
    network_ = *std::move(made);
    network_->run();
    cut({});
    start_all();
  }
  // These and the others do not hear each other; we hear all.
  void cut(std::set<std::size_t> hosts) { network_->set({delay, lost_in_100, std::move(hosts)}); }
  // A bundle is in a block of this node's chain.
  [[nodiscard]] std::optional<std::uint64_t> place_of(const med::SignedBundle& bundle, std::size_t node) const {
    const auto proof = ask(node, "proof --record " + last_record(bundle));
    return proof ? std::optional(proof->at("height").get<std::uint64_t>()) : std::nullopt;
  }
};

TEST_F(MedOnBadNetwork, both_sides_of_a_partition_mine_and_are_one_chain_when_it_heals) {
  ASSERT_TRUE(soon([&] { return agree(); }));
  const std::uint64_t before = height(h1);
  cut({h1, m1, l1});
  const med::SignedBundle lees = make_bundle("h1", "dr-lee", "lees"), kims = make_bundle("h2", "dr-kim", "kims");
  ASSERT_TRUE(soon([&] { return ask(h1, "tx --item " + path("lees")).has_value(); }));
  ASSERT_TRUE(soon([&] { return ask(h2, "tx --item " + path("kims")).has_value(); }));
  for (const std::size_t side : {h1, h2}) {
    ASSERT_TRUE(soon([&] { return place_of(side == h1 ? lees : kims, side) && height(side) >= before + 4; })) << names[side];
  }
  EXPECT_FALSE(place_of(lees, h2));
  EXPECT_FALSE(place_of(kims, h1));
  const auto one = ask(h1, "block --height " + std::to_string(before + 4)), other = ask(h2, "block --height " + std::to_string(before + 4));
  ASSERT_TRUE(one && other);
  EXPECT_NE(one->at("block"), other->at("block")) << "two chains";

  // The last light client's nodes are these two and h2: it is left with that.
  const std::uint64_t cut_off_at = height(h2);
  ASSERT_TRUE(soon([&] { return height_seen(2) > cut_off_at && seen(2).at("connected") == 1; }));
  const auto eclipsed = seen(2);
  const auto same = ask(h2, "block --height " + std::to_string(eclipsed.at("height").get<std::uint64_t>()));
  ASSERT_TRUE(same);
  EXPECT_EQ(same->at("block"), eclipsed.at("block"));

  cut({});
  ASSERT_TRUE(soon([&] { return agree(); }));
  const auto healed = ask(h1, "block --height " + std::to_string(before + 4)),
             same_block = ask(h2, "block --height " + std::to_string(before + 4));
  ASSERT_TRUE(healed && same_block);
  EXPECT_EQ(healed->at("block"), same_block->at("block")) << "one chain";
  // What only one side had: from the pools of those who left their branch.
  for (std::size_t node = 0; node < names.size(); ++node) {
    ASSERT_TRUE(soon([&] { return place_of(lees, node) && place_of(kims, node); })) << names[node];
  }
  const std::string tip = end_of_chain();
  ASSERT_NE(tip, "");
  for (std::size_t i = 0; i < lights.size(); ++i) {
    ASSERT_TRUE(soon([&] { return seen(i).value("block", "") == tip; }))
        << lights[i] << " is at " << seen(i) << ", the hospitals at " << tip;
    EXPECT_EQ(followers_[i]->stop(), 0);
    EXPECT_TRUE(ask_light(i, "proof --record " + last_record(lees))) << lights[i];
    EXPECT_TRUE(ask_light(i, "proof --record " + last_record(kims))) << lights[i];
  }
  EXPECT_GT(network_->counts().cut, 0U);
  EXPECT_GT(network_->counts().lost, 0U);
  for (const std::size_t hospital : {h1, h2}) EXPECT_EQ(nodes_[hospital]->stop(), 0);
}

}  // namespace

}  // namespace caduceus
