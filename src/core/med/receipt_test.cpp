#include "core/med/receipt.h"

#include <gtest/gtest.h>

#include "core/crypto/answer.h"
#include "test/med_light.h"

namespace caduceus::med {

inline void PrintTo(const ReceiptFault& fault, std::ostream* out) { *out << name(fault.part) << ": " << caduceus::name(fault.reason); }

namespace {

constexpr NetworkId receipts_net{7};

// A block has nine records of two hospitals, two blocks stand above it, and SUP has confirmed the upper one.
class receipts : public testing::Test {
 protected:
  receipts() {
    // A changed header meets such a target once in 2^17 times.
    miner.parameters.easiest_target = {0, 0, 0x80};
    miner.genesis = med_genesis(receipts_net, miner.parameters, miner.genesis.time);
    MedBody body;
    body.bundles.items = {bundle("h1", 4), bundle("h2", 5)};
    MblockHeader draft = miner.draft(miner.genesis);
    draft.transactions = transaction_tree(body).root();
    const MblockHeader block = MedMiner::work_on(draft);
    receipt = make_receipt(emr, salt, prove_record(body, 1, 4), block);
    receipt.above = miner.chain(block, 2);
    receipt.anchor = hospitals().anchor(receipts_net, receipt.above.back(), Height(9));
  }

  static const TestCommittee& hospitals() {
    static const TestCommittee instance;
    return instance;
  }
  [[nodiscard]] auto checked() const { return check({hospitals().chain(receipts_net), miner.parameters, miner.genesis}, receipt); }
  // The last record is the one that the receipt is of.
  Bundle bundle(const std::string& hospital, std::size_t records) {
    RecordGroup group{{Role::doctor, {"dr-lee"}, 1}, {Epoch(1), 0}, {}};
    while (group.records.items.size() < records) {
      group.records.items.push_back({record_hash(salt, emr), Time(1000 + group.records.items.size())});
    }
    return {{Role::hospital, {hospital}, 1}, Time(2000), {Epoch(1), 0}, {{group}}};
  }

  // Changes each `stride`-th byte of a part in turn. What still is such a value is refused at this part.
  template <class T>
  void expect_that_bytes_count(T& part, ReceiptPart named, std::size_t stride = 1) {
    const T right = part;
    const Bytes bytes = encode(right);
    std::size_t refused = 0;
    for (std::size_t i = 0; i < bytes.size(); i += stride) {
      Bytes changed = bytes;
      changed[i] ^= 1U;
      const auto decoded = decode<T>(changed);
      if (!decoded) continue;
      part = *decoded;
      const auto found = checked();
      ASSERT_FALSE(found) << name(named) << ", byte " << i;
      EXPECT_EQ(found.error().part, named) << "byte " << i << ": " << caduceus::name(found.error().reason);
      ++refused;
    }
    EXPECT_GT(refused, bytes.size() / stride / 2);
    part = right;
  }

  const Bytes emr{'b', 'l', 'o', 'o', 'd', ' ', 'g', 'r', 'o', 'u', 'p', ' ', 'A'};
  const Bytes32 salt{5};
  MedMiner miner;
  Receipt receipt;
};

TEST_F(receipts, a_path_stands_in_for_the_headers) {
  const MerkleTree tree(std::vector{mblock_hash(miner.genesis), mblock_hash(receipt.block), mblock_hash(receipt.above[0])});
  receipt.anchor = hospitals().anchor(receipts_net, receipt.above[0], Height(9), tree.root());
  receipt.above.clear();
  receipt.in_chain = way_up(tree.prove(1));
  EXPECT_EQ(checked(), ReceiptStanding::confirmed);
  expect_that_bytes_count(receipt.in_chain.back().hash, ReceiptPart::above, 8);
  receipt.anchor.reset();
  EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::above, Reject::merkle_root}));
}

TEST_F(receipts, a_confirmed_record_is_unchanged) { EXPECT_EQ(checked(), ReceiptStanding::confirmed); }

TEST_F(receipts, the_way_up_is_right_from_every_leaf) {
  for (std::uint32_t size = 1; size <= 17; ++size) {
    MedBody body;
    body.bundles.items = {bundle("h1", size)};
    receipt.block.transactions = transaction_tree(body).root();
    receipt.block = MedMiner::work_on(receipt.block);
    receipt.above.clear();
    receipt.anchor.reset();
    for (std::uint32_t record = 0; record < size; ++record) {
      const RecordProof proof = prove_record(body, 0, record);
      receipt.terms = proof.terms;
      receipt.in_bundle = way_up(proof.in_bundle);
      receipt.bundle = proof.bundle;
      receipt.in_block = way_up(proof.in_block);
      ASSERT_EQ(checked(), ReceiptStanding::open) << record << " of " << size;
    }
  }
}

TEST_F(receipts, every_byte_counts_and_is_blamed_where_it_stands) {
  expect_that_bytes_count(*receipt.anchor, ReceiptPart::anchor, 7);
  expect_that_bytes_count(receipt.block, ReceiptPart::block);
  for (MblockHeader& header : receipt.above) expect_that_bytes_count(header, ReceiptPart::above);
  expect_that_bytes_count(receipt.terms, ReceiptPart::proof);
  expect_that_bytes_count(receipt.bundle, ReceiptPart::proof);
  for (WayUp* const way : {&receipt.in_bundle, &receipt.in_block}) {
    ASSERT_FALSE(way->empty());
    for (Sibling& sibling : *way) {
      expect_that_bytes_count(sibling.hash, ReceiptPart::proof);
      sibling.is_left = !sibling.is_left;
      EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::proof, Reject::merkle_root}));
      sibling.is_left = !sibling.is_left;
    }
  }
  receipt.record.back() = 'B';
  EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::record, Reject::record_hash}));
  receipt.record = emr;
  receipt.salt[31] = 1;
  EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::record, Reject::record_hash}));
}

TEST_F(receipts, without_an_anchor_the_block_may_still_lose) {
  receipt.anchor.reset();
  EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::above, Reject::mblock_parent}));
  receipt.above.clear();
  EXPECT_EQ(checked(), ReceiptStanding::open);
}

TEST_F(receipts, of_a_lost_branch_say_so) {
  // Another block of the same height was confirmed, with what stands on it or alone.
  const MblockHeader winner = miner.mine(miner.genesis, 1001);
  receipt.above = miner.chain(winner, 1);
  receipt.anchor = hospitals().anchor(receipts_net, receipt.above.back(), Height(9));
  EXPECT_EQ(checked(), ReceiptStanding::lost);
  receipt.above.clear();
  receipt.anchor = hospitals().anchor(receipts_net, winner, Height(9));
  EXPECT_EQ(checked(), ReceiptStanding::lost);
}

TEST_F(receipts, with_a_gap_below_the_anchor_are_refused) {
  const std::vector<MblockHeader> whole = receipt.above;
  receipt.above = {whole.front()};
  EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::above, Reject::mblock_height}));
  receipt.above = {whole.back()};
  EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::above, Reject::mblock_height}));
  receipt.above = {whole.front(), miner.mine(whole.front(), 1001)};
  EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::above, Reject::mblock_parent}));
}

// A record may not be shown as another hospital's.
TEST_F(receipts, of_another_hospitals_bundle_are_refused) {
  receipt.terms.hospital.name.value = "h1";
  EXPECT_EQ(checked().error(), (ReceiptFault{ReceiptPart::proof, Reject::record_proof_other}));
}

}  // namespace
}  // namespace caduceus::med
