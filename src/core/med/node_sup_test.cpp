// Tests how MED follows SUP (R17.1): certificates bind, are passed on, and say which Sblocks a header may name. Those
// who read them follow SUP's committee from genesis: clients, nodes and receipts.

#include "core/crypto/answer.h"
#include "core/med/anchored_client.h"
#include "core/med/node.h"
#include "core/med/receipt.h"
#include "test/attacks/refusal.h"
#include "test/med_nodes.h"
#include "test/sup_world.h"

namespace caduceus::med {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

struct med_node_sup : testing::Test {
  MedWorld world{6, 2, 2, 2};
  MedMiner miner = MedMiner::easy();
  DrivenNode a{world, miner}, b{world, miner};
  MedWire wire;

  [[nodiscard]] CommitProof sblock(const MblockHeader& anchor, std::uint64_t height) const {
    return DrivenNode::hospitals().anchor(world.keys().net, anchor, Height(height));
  }
  void follow(DrivenNode& node, const CommitProof& newest) {
    node.node.follow(newest);
    node.settle();
  }
  static HeaderList list(std::vector<MblockHeader> headers) {
    const MblockHash tip = mblock_hash(headers.back());
    return {tip, {std::move(headers)}};
  }
};

TEST_F(med_node_sup, follows_sup_by_its_certificates) {
  wire.connect(a, b);
  const MblockHeader first = a.mine(), second = a.mine();
  wire.run();
  const CommitProof proof = sblock(first, 5);
  follow(a, proof);
  wire.run();
  for (DrivenNode* one : {&a, &b}) {
    EXPECT_EQ(one->node.chain().anchor().header, first);
    EXPECT_THAT(one->final, ElementsAre(miner.genesis, first));
    EXPECT_THAT(one->anchors, ElementsAre(proof));
    EXPECT_EQ(std::get<CommitProof>(one->node.answer(AskAnchor{Height(9)})), proof);
  }
  // Light clients are shown a newer certificate of the same anchor. On disk the first will do.
  const CommitProof newer = sblock(first, 6);
  follow(b, newer);
  follow(b, proof);
  wire.run();
  EXPECT_EQ(a.node.sup(), newer);
  EXPECT_THAT(a.anchors, SizeIs(1));
  EXPECT_EQ(std::get<CommitProof>(a.node.answer(AskAnchor{Height(9)})), newer);
  // A mined block names the Sblock.
  const MblockHeader third = a.mine();
  EXPECT_EQ(third.sblock, block_hash(newer.block));
  EXPECT_EQ(third.sblock_height, Height(6));
  wire.run();
  EXPECT_EQ(b.best().hash, mblock_hash(third));
  EXPECT_THAT(a.banned, IsEmpty());
  EXPECT_THAT(b.banned, IsEmpty());
}

TEST_F(med_node_sup, who_connects_later_is_told_at_once) {
  const MblockHeader first = a.mine();
  follow(a, sblock(first, 5));
  wire.connect(a, b);
  wire.run();
  EXPECT_EQ(b.node.chain().anchor().header, first) << "fetched, and bound";
}

TEST_F(med_node_sup, a_peer_that_lacked_the_anchored_block_is_asked_again) {
  const MblockHeader ours = a.mine(), rival = b.mine();
  const MblockHash block = mblock_hash(rival);
  const Peer hospital = a.connect(), other_miner = a.connect();
  // The hospital has our block, and is asked for its rival of the same height before it has that one, too.
  a.hear(hospital, list({ours}));
  a.hear(other_miner, list({rival}));
  ASSERT_THAT(a.take<GetBody>(hospital), SizeIs(1));
  a.hear(hospital, NotHere{block});
  ASSERT_THAT(a.take<GetBody>(other_miner), SizeIs(1));
  follow(a, sblock(rival, 5));
  a.hear(other_miner, NotHere{block});
  EXPECT_THAT(a.take<GetBody>(hospital), IsEmpty()) << "a certificate starts no new round while a request is under way";
  // The hospital's chain does not grow, since we mine on the branch that has lost.
  follow(a, sblock(rival, 6));
  ASSERT_THAT(a.take<GetBody>(hospital), SizeIs(1));
  a.hear(hospital, Body{block, *b.body(block)});
  EXPECT_EQ(a.node.chain().anchor().header, rival);
}

TEST_F(med_node_sup, a_certificate_that_nobody_signed_is_refused) {
  const MblockHeader first = a.mine();
  CommitProof forged = sblock(first, 5);
  forged.block.roots.anchor_height = Height(2);
  const Peer p = a.connect();
  a.hear(p, forged);
  EXPECT_THAT(a.banned, SizeIs(1));
  EXPECT_FALSE(a.node.sup());
  EXPECT_EQ(a.node.chain().anchor().header, miner.genesis);
}

TEST_F(med_node_sup, two_anchors_of_one_height_are_an_alarm) {
  const MblockHeader ours = a.mine();
  const MblockHeader other = b.mine();
  follow(a, sblock(ours, 5));
  EXPECT_FALSE(a.is_diverged);
  follow(a, sblock(other, 6));
  EXPECT_TRUE(a.is_diverged);
}

TEST_F(med_node_sup, a_header_that_names_an_unknown_sblock_is_held_back) {
  const CommitProof named = sblock(miner.genesis, 7);
  follow(b, named);
  const MblockHeader header = b.mine();
  ASSERT_EQ(header.sblock_height, Height(7));
  const Peer p = a.connect();
  (void)a.take<AskHeaders>(p);
  a.hear(p, list({header}));
  EXPECT_EQ(a.node.chain().headers().find(mblock_hash(header)), nullptr);
  ASSERT_THAT(a.take<GetSblock>(p), SizeIs(1));
  EXPECT_THAT(a.banned, IsEmpty());
  a.hear(p, named);
  EXPECT_THAT(a.take<AskHeaders>(p), SizeIs(1));
  a.hear(p, list({header}));
  EXPECT_NE(a.node.chain().headers().find(mblock_hash(header)), nullptr);
  // Whoever is told of the block is shown the Sblock that it names, also if there is a newer one.
  follow(a, sblock(miner.genesis, 8));
  const Peer q = a.connect();
  (void)a.take<CommitProof>(q);
  a.hear(q, GetSblock{Height(7)});
  EXPECT_THAT(a.take<CommitProof>(q), ElementsAre(named));
}

TEST_F(med_node_sup, a_header_that_names_another_sblock_than_the_committed_one_is_refused) {
  follow(a, sblock(miner.genesis, 7));
  MblockHeader header = miner.draft(miner.genesis);
  header.sblock_height = Height(7);
  header.sblock = {1};
  const Peer p = a.connect();
  a.hear(p, list({MedMiner::work_on(header)}));
  EXPECT_EQ(a.banned, (std::map<Peer, Reject>{{p, Reject::observed_sblock}}));
}

// R17.6: SUP would observe nothing that grows on such a header.
TEST_F(med_node_sup, a_header_that_is_older_than_the_sblock_it_names_is_refused_also_where_its_parent_named_that) {
  const MblockHeader first = a.mine();
  CommitProof named = sblock(miner.genesis, 7);
  const Time late = a.wall + 1000;
  named.block.time = late;
  a.node.follow(named);  // as verified
  a.settle();
  MblockHeader parent = miner.draft(first);
  parent.state = first.state;
  parent.sblock = block_hash(named.block);
  parent.sblock_height = Height(7);
  parent.time = late;
  parent = MedMiner::work_on(parent);
  MblockHeader older = miner.draft(parent);
  older.time = Time(late.value() - 1);
  ASSERT_GT(older.time, first.time) << "which is the median";
  older = MedMiner::work_on(older);
  const Peer p = a.connect(), q = a.connect();
  a.hear(p, list({parent}));
  ASSERT_THAT(a.banned, IsEmpty());
  a.hear(p, list({older}));
  EXPECT_EQ(a.banned, (std::map<Peer, Reject>{{p, Reject::mblock_time}}));
  a.hear(q, list({parent, miner.mine(parent, 0)}));
  EXPECT_THAT(a.banned, SizeIs(1)) << "as old as its parent it may be";
}

TEST_F(med_node_sup, an_unknown_sblock_is_sought_once_a_second) {
  const Peer p = a.connect();
  MblockHeader header = miner.draft(miner.genesis);
  const auto seek = [&](std::uint64_t height) {
    header.sblock_height = Height(height);
    header.sblock = {1};
    EXPECT_THAT(a.node.seek(header, a.wall), accepted());
    a.settle();
    return a.take<GetSblock>(p).size();
  };
  EXPECT_EQ(seek(7), 1U);
  for (std::uint64_t height = 7; height < 20; ++height) EXPECT_EQ(seek(height), 0U);
  a.wait(Node::seek_period);
  EXPECT_EQ(seek(7), 1U);
}

TEST_F(med_node_sup, what_hospitals_would_observe_is_fetched_also_from_a_lighter_branch) {
  const std::vector heavy{a.mine(), a.mine()};
  const MblockHeader light = b.mine();
  const Peer p = a.connect();
  a.hear(p, list(heavy));  // it has blocks of this height
  ASSERT_THAT(a.node.seek(light, a.wall), accepted());
  a.settle();
  EXPECT_THAT(a.take<GetBody>(p), SizeIs(1));
  a.hear(p, Body{mblock_hash(light), b.body(mblock_hash(light)).value()});
  EXPECT_EQ(a.node.chain().headers().find(mblock_hash(light))->body, BodyState::valid);
}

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

TEST_F(med_epochs, an_ended_committee_does_not_move_an_anchored_client) {
  AnchoredClient client(trust, miner.genesis);
  const AnchoredClient::Ask ask = [&](const Request& request) -> Result<Response> { return node.reply(std::get<Question>(request)); };
  ASSERT_TRUE(client.advance(ask));
  node.anchors = {anchor(0, ends[0].closing.height.value(), node.chain[4])};
  ASSERT_THAT(epochs.chain.verify(node.anchors[0]), accepted());
  const auto advanced = client.advance(ask);
  ASSERT_FALSE(advanced);
  EXPECT_EQ(advanced.error().reason, "") << "a node that lags is no liar";
  const AskAnchoredStates asked{{{Blob<1, most_trie_key>{{1}}}}};
  const AnchoredStates shown{node.anchors[0], node.chain[4], {{node.state.prove(Bytes{1})}}};
  EXPECT_TRUE(client.states(ask, asked, shown).value().empty());
  EXPECT_TRUE(client.state(ask, {1}));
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
