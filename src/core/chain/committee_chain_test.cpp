#include "core/chain/committee_chain.h"

#include "test/attacks/refusal.h"
#include "test/sup_world.h"

namespace caduceus {
namespace {

// Three epochs have ended, of which `chain` knows nothing at first.
struct committee_chain : testing::Test {
  TestEpochs epochs{{7}};
  const std::vector<EpochEnd> ends = epochs.end_three();
  CommitteeChain chain = epochs.genesis;

  [[nodiscard]] std::string members() const {
    std::string names;
    for (const Seat& seat : chain.newest().seats) names += seat.hospital.name.value;
    return names;
  }
};

TEST_F(committee_chain, each_committee_names_the_next) {
  ASSERT_THAT(chain.add(ends[0]), accepted());
  EXPECT_EQ(members(), "h1h2h3h4h5");
  EXPECT_EQ(chain.newest().committee->quorum(), 4U);
  EXPECT_EQ(chain.newest().name, ends[0].closing.last);
  ASSERT_THAT(chain.add(ends[1]), accepted());
  EXPECT_EQ(members(), "h1h2h3h4h5");
  EXPECT_EQ(chain.newest().seats[0].key, ends[1].closing.change.key->key);
  EXPECT_EQ(chain.newest().seats[0].since, ends[1].closing.time);
  EXPECT_EQ(chain.departure_of(TestEpochs::hospital(2)), nullptr);
  ASSERT_THAT(chain.add(ends[2]), accepted());
  EXPECT_EQ(members(), "h1h3h4h5");
  EXPECT_EQ(chain.epoch(), 3U);
  EXPECT_THAT(chain.departure_of(TestEpochs::hospital(2)), testing::Pointee(TestEpochs::leave(2)));
  EXPECT_THAT(chain.addresses_of(TestEpochs::hospital(5)), testing::Pointee(*ends[0].closing.change.addresses));
  EXPECT_EQ(chain.addresses_of(TestEpochs::hospital(1)), nullptr);
  EXPECT_EQ(epochs.genesis.epoch(), 0U) << "a copy does not change with the original";
}

TEST_F(committee_chain, an_end_that_is_skipped_or_repeated_is_refused) {
  EXPECT_THAT(chain.add(ends[1]), refused_as(Reject::epoch_other));
  EXPECT_THAT(chain.add_verified(ends[1]), refused_as(Reject::epoch_end));
  ASSERT_THAT(chain.add(ends[0]), accepted());
  EXPECT_THAT(chain.add(ends[0]), refused_as(Reject::epoch_other));
  EXPECT_THAT(chain.add_verified(ends[0]), refused_as(Reject::epoch_end));
  EXPECT_EQ(chain.epoch(), 1U);
}

TEST_F(committee_chain, a_false_end_is_refused) {
  EpochEnd changed = ends[0];
  changed.closing.change = epochs.join(5);
  EXPECT_THAT(chain.add(changed), refused_as(Reject::epoch_end));
  changed = ends[0];
  ++changed.closing.height;
  EXPECT_THAT(chain.add(changed), refused_as(Reject::epoch_end));
  SupHeader ordinary = ends[0].proof.block;
  ordinary.roots = {};
  EXPECT_THAT(chain.add(EpochEnd{ends[0].closing, epochs.commit(chain.newest(), ordinary)}), refused_as(Reject::epoch_end));
  TestEpochs strangers({7}, 2);
  EXPECT_THAT(chain.add(strangers.end(strangers.join(5), Height(10))), refused_as(Reject::multi_signature_invalid));
  EXPECT_EQ(chain.epoch(), 0U);
}

TEST_F(committee_chain, of_a_list_of_ends_those_count_that_follow) {
  EXPECT_THAT(chain.add(epochs.chain.answer({1})), accepted());
  EXPECT_EQ(chain.epoch(), 0U) << "the first one is missing";
  EpochEnds all = epochs.chain.answer({0});
  EXPECT_EQ(all, (EpochEnds{3, {ends}}));
  ++all.ends.items[2].closing.height;
  EXPECT_THAT(chain.add(all), refused_as(Reject::epoch_end));
  EXPECT_EQ(chain.epoch(), 2U);
  EXPECT_THAT(chain.add(decode<EpochEnds>(encode(epochs.chain.answer({0}))).value()), accepted());
  EXPECT_EQ(chain.epoch(), 3U);
  EXPECT_EQ(chain.answer({3}), (EpochEnds{3, {}}));
  EXPECT_EQ(chain.answer({~EpochNumber{0}}), (EpochEnds{3, {}}));
}

TEST_F(committee_chain, a_committee_certifies_the_blocks_up_to_its_last_one) {
  const CommitProof newest = epochs.proof(3, Height(99));
  EXPECT_TRUE(chain.lacks(newest));
  EXPECT_THAT(chain.verify(newest), refused_as(Reject::epoch_unknown));
  chain = epochs.chain;
  EXPECT_FALSE(chain.lacks(newest));
  EXPECT_THAT(chain.verify(newest), accepted());
  for (EpochNumber epoch = 0; epoch < 3; ++epoch) {
    const Height last = ends[epoch].closing.height;
    EXPECT_THAT(chain.verify(epochs.proof(epoch, last)), accepted());
    EXPECT_THAT(chain.verify(epochs.proof(epoch, last + 1)), refused_as(Reject::epoch_ended));
    EXPECT_THAT(chain.verify(ends[epoch].proof), refused_as(Reject::block_closing));
  }
  EXPECT_THAT(epochs.genesis.verify(ends[0].proof), refused_as(Reject::block_closing));
}

TEST_F(committee_chain, neither_an_old_key_nor_an_old_name_certifies_a_later_block) {
  const SupHeader block = epochs.block(2, Height(25));
  Roster signers = epochs.chain.at(2);
  ASSERT_THAT(epochs.chain.verify(epochs.commit(signers, block)), accepted());
  signers.seats = epochs.chain.at(1).seats;
  EXPECT_THAT(epochs.chain.verify(epochs.commit(signers, block)), refused_as(Reject::multi_signature_invalid));
  signers = epochs.chain.at(2);
  signers.name = epochs.chain.at(1).name;
  EXPECT_THAT(epochs.chain.verify(epochs.commit(signers, block)), refused_as(Reject::multi_signature_invalid));
}

}  // namespace
}  // namespace caduceus
