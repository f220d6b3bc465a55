#include "core/med/anchored_client.h"

#include <gtest/gtest.h>

#include "test/med_light.h"
#include "test/sup_world.h"

namespace caduceus::med {
namespace {

// A chain of 6,003 blocks has a record in block 5, and a certificate for every stretch up to block 6,000.
class anchored_client : public testing::Test {
 protected:
  anchored_client() {
    const RecordGroup group{{Role::doctor, {"dr-lee"}, 1}, {Epoch(1), 0}, {{{Bytes32{1}, Time(1000)}}}};
    body.bundles.items = {{{Role::hospital, {"h1"}, 1}, Time(2000), {Epoch(1), 0}, {{group}}}};
    miner.state = node.state.root();
    node.chain = {miner.genesis};
    while (node.chain.size() <= 6003) node.chain.push_back(node.chain.size() == 5 ? with_record(4) : miner.mine(node.chain.back()));
    for (std::size_t at = 1000; at <= 6000; at += 1000) node.anchors.push_back(hospitals.anchor(net, node.chain[at], Height(at)));
    place = {node.chain[5], 0, true, prove_record(body, 0, 0)};
    htxm = hash_of(place.proof.terms);
  }
  MblockHeader with_record(std::size_t parent, std::uint64_t later = 1000) {
    MblockHeader draft = miner.draft(node.chain[parent], later);
    draft.transactions = transaction_tree(body).root();
    return MedMiner::work_on(draft);
  }
  // Returns an answer of level 4.
  [[nodiscard]] Places with_path() const {
    std::vector<MblockHash> hashes(6001);
    for (std::size_t at = 0; at < hashes.size(); ++at) hashes[at] = mblock_hash(node.chain[at]);
    const MerkleTree tree(hashes);
    return {{{place}}, hospitals.anchor(net, node.chain[6000], Height(6000), tree.root()), {{tree.prove(5)}}};
  }
  std::string found() { return found({{{place}}, node.anchors.back()}); }
  std::string found(const Places& answer) {
    const auto shown = client.places(ask, std::vector(AskPlaces::most, htxm), answer);
    if (!shown) return shown.error().reason.empty() ? "not shown" : shown.error().reason;
    return shown->front()->is_final ? "final" : "in a block";
  }

  static constexpr NetworkId net{7};
  MedMiner miner = MedMiner::easy();
  TestCommittee hospitals;
  const LightClient::Trust trust{hospitals.chain(net), miner.parameters, miner.genesis};
  AnchoredClient client{trust, miner.genesis};
  TestNode node;
  MedBody body;
  Place place;
  TransactionHash htxm{};
  std::size_t loaded = 0;  // headers
  std::size_t questions = 0;
  const AnchoredClient::Ask ask = [this](const Request& request) -> Result<Response> {
    ++questions;
    const Reply reply = node.reply(std::get<Question>(request));
    if (const auto* const list = std::get_if<HeaderList>(&reply)) loaded += list->headers.items.size();
    return reply;
  };
};

TEST_F(anchored_client, an_old_record_and_the_newest_state_take_one_list_of_headers_each) {
  EXPECT_EQ(found(), "final");
  EXPECT_EQ(found(), "final");
  EXPECT_EQ(loaded, HeaderList::most);
  EXPECT_EQ(client.state(ask, {1}).value(), std::nullopt);
  EXPECT_EQ(client.known(), node.chain[6000]);
  EXPECT_EQ(loaded, HeaderList::most + 1003);
}

TEST_F(anchored_client, a_path_proves_an_old_record_in_4_kb_and_a_page_without_a_question) {
  Places answer = with_path();
  const std::size_t for_a_century = (26 - answer.paths.items[0].path.items.size()) * sizeof(Bytes32);
  EXPECT_LE(encode(answer).size() + for_a_century, 4000U);
  answer.places.items.resize(AskPlaces::most, place);
  EXPECT_EQ(found(answer), "final");
  EXPECT_EQ(questions, 0U);
}

TEST_F(anchored_client, a_path_proves_only_its_own_block_under_a_valid_certificate) {
  const Places good = with_path();
  const Place orphan{with_record(4, 2000), 0, true, place.proof};
  EXPECT_EQ(found({good.places, std::nullopt, good.paths}), "in a block");
  EXPECT_EQ(found({{{orphan}}, good.certificate, good.paths}), "merkle_root");
  EXPECT_EQ(found({{{place, orphan}}, good.certificate, good.paths}), "mblock_below_root");
  EXPECT_EQ(found({good.places, node.anchors.back(), good.paths}), "merkle_root");
  const CommitProof foreign = TestCommittee(2).anchor(net, node.chain[6000], Height(6000), good.certificate->block.roots.anchored_branch);
  EXPECT_EQ(found({good.places, foreign, good.paths}), "multi_signature_invalid");
  EXPECT_EQ(found(Places()), "reply_kind");
  EXPECT_EQ(client.places(ask, {&htxm, 1}, {{{place, place}}}).error().reason, "reply_kind");
  htxm[0] ^= 1U;
  EXPECT_EQ(found(good), "record_proof_other");
}

TEST_F(anchored_client, a_path_under_an_ended_committee_proves_nothing) {
  EpochEnd end{{{}, Height(7000), {}, {SeatAction::leave, TestEpochs::hospital(1)}}, {}};
  end.proof.block.roots = closing_roots();
  end.proof.block.body = body_hash(encode(end.closing));
  CommitteeChain committees({net, TestEpochs(net).genesis.newest().seats, trust.committees.newest().committee}, 3);
  ASSERT_TRUE(committees.add_verified(end));
  client = AnchoredClient({committees, miner.parameters, miner.genesis}, node.chain[6000]);
  EXPECT_EQ(found(with_path()), "final");
  EXPECT_EQ(loaded, HeaderList::most) << "headers have proved it";

  place.header = node.chain[5] = with_record(4, 2000);
  EXPECT_EQ(found(with_path()), "mblock_below_root") << "its stolen keys certify another tree";
  EXPECT_EQ(found({{{place}}, hospitals.anchor(net, node.chain[6003], Height(6003))}), "not shown");
}

TEST_F(anchored_client, a_gap_in_a_nodes_certificates_costs_only_the_headers_across_it) {
  node.anchors[0] = hospitals.anchor(net, node.chain[2], Height(2));
  node.anchors.erase(node.anchors.begin() + 1);
  EXPECT_EQ(found(), "final");
  EXPECT_EQ(loaded, 2 * HeaderList::most);
  EXPECT_EQ(client.certificate_above(ask, Height(5)).value(), node.anchors[1]);
}

TEST_F(anchored_client, a_nodes_word_makes_nothing_final) {
  place.header = with_record(6001);
  EXPECT_EQ(found(), "in a block");
  place.header = with_record(5999);
  EXPECT_EQ(found(), "mblock_below_root");
  place.header = node.chain[5] = with_record(4, 2000);
  EXPECT_EQ(found(), "mblock_parent");
  for (std::size_t at = 6; at <= 1000; ++at) node.chain[at] = miner.mine(node.chain[at - 1]);
  EXPECT_EQ(found(), "not shown") << "a branch of its own does not lead to the anchor";
}

TEST_F(anchored_client, false_certificates_proofs_and_work_are_named) {
  node.anchors.back() = TestCommittee(2).anchor(net, node.chain[6000], Height(6000));
  EXPECT_EQ(found(), "multi_signature_invalid");
  node.anchors.pop_back();
  place.header = node.chain[6];
  EXPECT_EQ(found(), "merkle_root");
  place.header.target = {};
  EXPECT_EQ(found(), "mblock_work");
}

TEST_F(anchored_client, no_node_takes_it_back_to_an_older_state) {
  AnchoredClient returned(trust, node.chain[6000]);
  node.anchors.pop_back();
  node.chain.resize(5500);
  ASSERT_TRUE(returned.advance(ask));
  EXPECT_FALSE(returned.state(ask, {1}));
  EXPECT_EQ(returned.known().height, Height(6000));
}

TEST_F(anchored_client, states_that_come_with_their_anchor_load_no_headers_and_are_checked_in_full) {
  const AskAnchoredStates asked{{{Blob<1, most_trie_key>{{1}}}}};
  const AnchoredStates good{node.anchors.back(), node.chain[6000], {{node.state.prove(Bytes{1})}}};
  const auto refusal = [&](const AnchoredStates& shown) {
    const auto values = client.states(ask, asked, shown);
    return values ? "" : values.error().reason;
  };
  EXPECT_EQ(refusal({TestCommittee(2).anchor(net, good.anchor, Height(6000)), good.anchor, good.proofs}), "multi_signature_invalid");
  EXPECT_EQ(refusal({good.certificate, node.chain[6001], good.proofs}), "mblock_below_root");
  EXPECT_EQ(refusal({good.certificate, good.anchor, {}}), "reply_kind");
  MblockHeader other = good.anchor;
  other.state = {1};
  EXPECT_NE(refusal({hospitals.anchor(net, other, Height(6000)), other, good.proofs}), "");
  EXPECT_EQ(client.known(), miner.genesis);

  EXPECT_EQ(client.states(ask, asked, good).value(), std::vector<std::optional<Bytes>>(1));
  EXPECT_EQ(loaded, 0U);
  EXPECT_TRUE(client.states(ask, asked, AnchoredStates{node.anchors.front(), node.chain[1000], good.proofs}).value().empty());
  EXPECT_EQ(client.known(), node.chain[6000]);
}

}  // namespace
}  // namespace caduceus::med
