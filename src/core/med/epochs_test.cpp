// Tests how those who read SUP's certificates on MED follow its committee from genesis: clients, nodes and receipts.
#include "test/epochs.h"

#include "core/crypto/answer.h"
#include "core/med/anchored_client.h"
#include "core/med/receipt.h"
#include "test/attacks/refusal.h"
#include "test/med_nodes.h"

namespace caduceus::med {
namespace {

// Three epochs have ended. The node has four blocks, of which the fourth committee has anchored the third.
struct med_epochs : testing::Test {
  med_epochs() {
    miner.state = node.state.root();
    node.state_from = 3;
    node.chain = {miner.genesis};
    for (const MblockHeader& header : miner.chain(miner.genesis, 4)) node.chain.push_back(header);
    node.anchors = {anchor(3, 35, node.chain[3])};
    node.committees = epochs.chain;
  }
  [[nodiscard]] CommitProof anchor(EpochNumber epoch, std::uint64_t height, const MblockHeader& block) const {
    return epochs.proof(epoch, Height(height), mblock_hash(block), block.height);
  }
  // Returns a node like the honest one, whose committees are those of other keys.
  [[nodiscard]] TestNode stranger() const {
    TestEpochs strangers(world.keys().net, 2);
    strangers.end_three();
    TestNode liar = node;
    liar.committees = strangers.chain;
    liar.anchors = {strangers.proof(3, Height(36), mblock_hash(node.chain[4]), Height(4))};
    return liar;
  }

  MedWorld world{6, 2, 2, 2};
  MedMiner miner = MedMiner::easy();
  TestEpochs epochs{world.keys().net};
  const std::vector<EpochEnd> ends = epochs.end_three();
  const LightClient::Trust trust{epochs.genesis, miner.parameters, miner.genesis};
  TestNode node;
};

TEST_F(med_epochs, a_light_client_catches_up_though_it_is_told_one_end_at_a_time) {
  LightNet net(trust, {&miner.genesis, 1});
  net.connect([&](const Question& question) {
    Reply reply = node.reply(question);
    if (auto* const told = std::get_if<EpochEnds>(&reply)) told->ends.items.resize(1);
    return reply;
  });
  net.run();
  EXPECT_EQ(net.client.committees().epoch(), 3U);
  EXPECT_EQ(net.client.headers().root().header, node.chain[3]);
  EXPECT_EQ(net.anchor, node.anchors[0]);
  EXPECT_TRUE(net.banned.empty());
}

TEST_F(med_epochs, a_light_client_bans_who_shows_false_ends_or_none_or_an_ended_committee) {
  const TestNode liar = stranger();
  TestNode mute = node, late = node;
  mute.committees.reset();
  late.anchors = {anchor(0, 40, node.chain[4])};
  LightNet net(trust, {&miner.genesis, 1});
  const Peer first = net.connect(liar), second = net.connect(mute);
  net.run();
  EXPECT_EQ(net.client.committees().epoch(), 0U);
  net.connect(node);
  net.run();
  const Peer third = net.connect(late);
  net.run();
  const std::map<Peer, Reject> banned{
      {first, Reject::multi_signature_invalid}, {second, Reject::epoch_unknown}, {third, Reject::epoch_ended}};
  EXPECT_EQ(net.banned, banned);
  EXPECT_EQ(net.client.headers().root().header, node.chain[3]);
}

TEST_F(med_epochs, an_anchored_client_catches_up_and_names_false_ends) {
  AnchoredClient client(trust, miner.genesis);
  const auto read_at = [&](const TestNode& one) {
    const auto state =
        client.state([&](const Request& request) -> Result<Response> { return one.reply(std::get<Question>(request)); }, {1});
    return state ? "read" : state.error().reason;
  };
  EXPECT_EQ(read_at(stranger()), "multi_signature_invalid");
  TestNode mute = node;
  mute.committees.reset();
  EXPECT_EQ(read_at(mute), "epoch_unknown");
  EXPECT_EQ(read_at(node), "read");
  EXPECT_EQ(client.committees().epoch(), 3U);
  EXPECT_EQ(client.known(), node.chain[3]);
}

TEST_F(med_epochs, a_node_asks_for_the_ends_below_a_certificate_and_tells_them_on) {
  DrivenNode driven(world, miner);
  // The node was made with another genesis committee, so it is given the first epoch as its hospital would give it.
  CommitteeChain first = epochs.genesis;
  ASSERT_THAT(first.add(ends[0]), accepted());
  driven.node.follow(first);
  const MblockHeader mined = driven.mine();
  const CommitProof proof = anchor(3, 35, mined);
  const Peer liar = driven.connect(), honest = driven.connect();
  driven.hear(honest, epochs.chain.answer({1}));
  EXPECT_EQ(driven.node.committees().epoch(), 1U) << "nobody has asked";
  driven.hear(liar, proof);
  driven.hear(liar, stranger().committees->answer({1}));
  driven.hear(honest, proof);
  EXPECT_THAT(driven.take<AskEpochs>(honest), testing::ElementsAre(AskEpochs{1}));
  driven.hear(honest, epochs.chain.answer({1}));
  EXPECT_EQ(driven.node.sup(), proof);
  EXPECT_EQ(driven.node.chain().anchor().header, mined);
  EXPECT_EQ(driven.banned, (std::map<Peer, Reject>{{liar, Reject::multi_signature_invalid}}));
  driven.hear(honest, AskEpochs{0});
  EXPECT_THAT(driven.take<EpochEnds>(honest), testing::ElementsAre(EpochEnds{3, {ends}}));
}

TEST_F(med_epochs, a_receipt_leads_from_genesis_to_the_committee_of_its_anchor) {
  const Bytes emr{'A'};
  const RecordGroup group{{Role::doctor, {"dr-lee"}, 1}, {Epoch(1), 0}, {{{record_hash({5}, emr), Time(1000)}}}};
  MedBody body;
  body.bundles.items = {{TestEpochs::hospital(2), Time(2000), {Epoch(1), 0}, {{group}}}};
  MblockHeader draft = miner.draft(miner.genesis);
  draft.transactions = transaction_tree(body).root();
  Receipt receipt = make_receipt(emr, {5}, prove_record(body, 0, 0), MedMiner::work_on(draft));
  const auto with = [&](EpochNumber epoch, std::vector<EpochEnd> led_by) {
    receipt.anchor = anchor(epoch, 10 * epoch + 5, receipt.block);
    receipt.epochs = std::move(led_by);
    const auto found = check(trust, receipt);
    return found ? std::string(name(*found))
                 : std::string(name(found.error().part)).append(" ").append(caduceus::name(found.error().reason));
  };
  const std::string confirmed(name(ReceiptStanding::confirmed));
  EXPECT_EQ(with(0, {}), confirmed);
  EXPECT_EQ(with(1, {ends[0]}), confirmed);
  EXPECT_EQ(with(3, ends), confirmed) << "though the record's hospital has left";
  EXPECT_EQ(with(3, {}), "anchor epoch_unknown");
  EXPECT_EQ(with(3, {ends[0], ends[1]}), "epoch epoch_other");
  EXPECT_EQ(with(3, {ends[0], ends[2]}), "epoch epoch_other");
  EXPECT_EQ(with(1, ends), "epoch epoch_other");
  EXPECT_EQ(with(3, stranger().committees->answer({0}).ends.items), "epoch multi_signature_invalid");
}

}  // namespace
}  // namespace caduceus::med
