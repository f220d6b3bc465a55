#include "core/med/pow.h"

#include <gtest/gtest.h>

#include <cmath>
#include <utility>

#include "core/base/rng.h"
#include "test/vectors.h"

namespace caduceus::med {
namespace {

MblockHeader drawn_header(SeededRng& rng) {
  MblockHeader header;
  header.height = Height(rng.next());
  header.previous = rng.bytes<32>();
  header.transactions = rng.bytes<32>();
  header.state = rng.bytes<32>();
  header.time = Time(rng.next());
  header.nonce = rng.next();
  header.miner = {Role::miner, {std::string(1 + rng.below(64), 'm')}, 1};  // up to three blocks of SHA-256 from the nonce on
  header.sblock = rng.bytes<32>();
  header.sblock_height = Height(rng.next());
  return header;
}

TEST(pow, a_hash_meets_a_target_that_is_not_below_it) {
  const MblockHash hash{0, 0, 7};
  EXPECT_TRUE(meets_target(hash, hash));
  EXPECT_TRUE(meets_target(hash, {0, 0, 7, 1}));
  EXPECT_FALSE(meets_target({0, 0, 7, 1}, hash));
  EXPECT_FALSE(meets_target(hash, {0, 0, 6, 0xff, 0xff}));
}

// The hash is compared with the one that everybody else takes, of the whole header.
TEST(pow, finds_the_first_nonce_whose_hash_meets_the_target) {
  SeededRng rng(1);
  for (int round = 0; round < 200; ++round) {
    MblockHeader header = drawn_header(rng);
    header.target = {static_cast<Byte>(rng.below(16)), 0x80};
    const std::uint64_t first = round % 4 == 0 ? ~std::uint64_t{0} - rng.below(20) : rng.next();  // some go past 2^64
    constexpr std::uint64_t count = 60;
    std::optional<std::uint64_t> expected;
    for (std::uint64_t i = 0; i < count && !expected; ++i) {
      MblockHeader tried = header;
      tried.nonce = first + i;
      if (meets_target(mblock_hash(tried), header.target)) expected = tried.nonce;
    }
    EXPECT_EQ(search(header, first, count), expected);
    // The search goes to the end of the range, and not beyond.
    if (!expected) continue;
    EXPECT_EQ(search(header, first, *expected - first), std::nullopt);
    EXPECT_EQ(search(header, first, *expected - first + 1), expected);
  }
}

TEST(pow, finds_nothing_in_no_nonces) {
  MblockHeader header;
  header.target.fill(0xff);
  EXPECT_EQ(search(header, 5, 0), std::nullopt);
  EXPECT_EQ(search(header, 5, 1), 5U);
}

struct TargetQuestion {
  MedParameters parameters;
  MblockHeader genesis;
  MblockHeader parent;
  Time before;
  [[nodiscard]] Bytes32 target() const { return next_target(parameters, genesis, parent, before); }
};

TargetQuestion question(const Json& vector) {
  TargetQuestion out;
  out.parameters.interval = value_at<std::uint64_t>(vector, "interval");
  out.parameters.half_life = value_at<std::uint64_t>(vector, "half_life");
  out.parameters.easiest_target = value_at<Bytes32>(vector, "easiest_target");
  out.genesis.time = value_at<Time>(vector, "genesis_time");
  out.genesis.target = value_at<Bytes32>(vector, "genesis_target");
  out.parent.height = value_at<Height>(vector, "height");
  out.parent.time = value_at<Time>(vector, "time");
  return out;
}

TEST(asert, gives_the_targets_that_bitcoin_cash_published) {
  for (const Json& vector : load_vectors("asert").at("published"))
    EXPECT_EQ(question(vector).target(), value_at<Bytes32>(vector, "target")) << vector.at("what");
}

// One step of the relative rule goes the absolute rule's whole way, with the parent's target in place of the genesis
// block's.
TEST(asert, gives_the_same_targets_by_the_last_interval) {
  for (const char* const set : {"published", "drawn"}) {
    for (const Json& vector : load_vectors("asert").at(set)) {
      TargetQuestion at = question(vector);
      at.before = Time(at.genesis.time.value() + at.parameters.interval * at.parent.height.value() - at.parameters.interval);
      at.parent.target = std::exchange(at.genesis.target, {});
      at.parent.height = Height(7);
      at.genesis.version = static_cast<std::uint32_t>(MedRules::relative_asert);
      EXPECT_EQ(at.target(), value_at<Bytes32>(vector, "target")) << vector;
    }
  }
}

TEST(asert, gives_the_targets_of_whole_numbers_without_a_limit) {
  for (const char* const set : {"drawn", "ends"}) {
    for (const Json& vector : load_vectors("asert").at(set))
      EXPECT_EQ(question(vector).target(), value_at<Bytes32>(vector, "target")) << vector;
  }
}

// This goes by a consortium's own parameters. On schedule the target stays, a half-life late it doubles, and it never
// is easier than the easiest.
TEST(asert, follows_the_schedule_from_the_genesis_block_on) {
  TargetQuestion at;
  at.parameters.easiest_target = {0x40};
  at.genesis = med_genesis({1}, at.parameters, Time(1'700'000'000'000));
  at.genesis.target = {0x10};
  at.parent.height = Height(1000);
  const Time planned = at.genesis.time + 1000 * at.parameters.interval;
  at.parent.time = planned;
  EXPECT_EQ(at.target(), at.genesis.target);
  at.parent.time = planned + at.parameters.half_life;
  EXPECT_EQ(at.target(), Bytes32{0x20});
  at.parent.time = planned + 2 * at.parameters.half_life;
  EXPECT_EQ(at.target(), Bytes32{0x40});
  at.parent.time = planned + 3 * at.parameters.half_life;
  EXPECT_EQ(at.target(), at.parameters.easiest_target);
  at.parent.time = Time(planned.value() - at.parameters.half_life);
  EXPECT_EQ(at.target(), Bytes32{0x08});
  at.parent.height = Height(~std::uint64_t{0});
  EXPECT_EQ(Work::of_target(at.target()),
            Work::of_target({0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}));
}

// Mining makes a chain of production's intervals. A block takes the time that its work takes at this many hashes a
// second.
class Mining {
 public:
  explicit Mining(MedRules rules) : genesis_(med_genesis({1}, parameters_, Time(1'700'000'000'000), rules)), parent_(genesis_) {}

  // Returns how many seconds the next block takes on average, with miners of `rate` hashes a second.
  [[nodiscard]] double next(double rate) const { return hashes(target()) / rate; }
  // Finds the next block after this many seconds. It says to be `ahead` ms ahead of that.
  void find(double seconds, std::uint64_t ahead = 0) {
    MblockHeader header = parent_;
    header.height = parent_.height + 1;
    header.target = target();
    now_ += 1000 * seconds;
    header.time = genesis_.time + static_cast<std::uint64_t>(now_) + ahead;
    before_ = parent_.time;
    parent_ = header;
  }
  void mine(std::size_t blocks, double rate) {
    for (std::size_t i = 0; i < blocks; ++i) find(next(rate));
  }
  [[nodiscard]] bool is_easiest() const { return target() == parameters_.easiest_target; }

  static constexpr double easiest_hashes = 1 << 22;

 private:
  [[nodiscard]] Bytes32 target() const { return next_target(parameters_, genesis_, parent_, before_); }
  static double hashes(const Bytes32& target) {
    double number = 0;
    for (const Byte byte : target) number = number * 256 + byte;
    return std::ldexp(1.0, 256) / number;
  }

  MedParameters parameters_{.easiest_target = {0, 0, 0x04}};
  MblockHeader genesis_;
  MblockHeader parent_;
  Time before_;
  double now_ = 0;  // ms since genesis
};

// For a month there are miners who need four intervals for a block of the easiest target. Then one of a thousand times
// their work comes, and goes.
TEST(asert, follows_a_strong_miner_at_once_also_where_the_chain_was_slow_for_long) {
  const double slow = Mining::easiest_hashes / 240, strong = 1000 * slow;
  Mining relative(MedRules::relative_asert), absolute(MedRules::absolute_asert);
  for (Mining* const chain : {&relative, &absolute}) {
    chain->mine(10'800, slow);
    EXPECT_TRUE(chain->is_easiest());
    chain->mine(2500, strong);
  }
  EXPECT_GT(relative.next(strong), 30);
  EXPECT_TRUE(absolute.is_easiest()) << "it makes up for three weeks first";
  relative.mine(2500, strong);
  EXPECT_NEAR(relative.next(strong), 60, 1);
  relative.mine(200, slow);
  EXPECT_TRUE(relative.is_easiest());
}

// Intervals are drawn. Neither rounding nor times that go ahead as far as they may, and back, move the average by a
// hundredth.
TEST(asert, keeps_its_interval_whatever_times_its_miners_say) {
  const double rate = 1000 * Mining::easiest_hashes;
  for (const std::uint64_t ahead : {0U, 120'000U}) {
    Mining chain(MedRules::relative_asert);
    chain.mine(10'000, rate);
    SeededRng rng(1);
    constexpr std::size_t blocks = 200'000;
    double seconds = 0;
    for (std::size_t i = 0; i < blocks; ++i) {
      const double drawn = -std::log((static_cast<double>(rng.below(1U << 30U)) + 0.5) / (1U << 30U));
      const double took = drawn * chain.next(rate);
      chain.find(took, i % 2 * ahead);
      seconds += took;
    }
    EXPECT_NEAR(seconds / blocks, 60, 0.6) << ahead;
  }
}

}  // namespace

}  // namespace caduceus::med
