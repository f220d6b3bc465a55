#include "host/hospital/restore/journal_upkeep.h"

#include <gtest/gtest.h>

#include "test/node/journal_world.h"

namespace caduceus::journal_test {
namespace {

// A hospital of one, its main backup and the journal, with the steps of `hospital backup` and `hospital restore`.
struct Pilot {
  Pilot() {
    start();
    back_up();
  }

  // NOLINTNEXTLINE(readability-make-member-function-const): it changes the node
  Status start() {
    node->start(destination);
    return node->run(8000);
  }
  // Returns whether the record was acknowledged.
  // NOLINTNEXTLINE(readability-make-member-function-const): it changes the node
  bool add(Byte n) {
    node->add(n);
    node->run(6000);
    return node->acknowledged.contains(n) && node->acknowledged.at(n) == Durability::journalled;
  }
  // The head on disk lags until the next write or checkpoint.
  void save_head() const {
    const JournalState state = node->records->state();
    CHECK(node->records->bind(state.destination, state.since));
  }
  [[nodiscard]] std::unique_ptr<Machine> checkpoint() const {
    save_head();
    return std::make_unique<Machine>(node.get());
  }
  // Returns whether the journal was renewed. The backup's reserve gives the stand-in its room.
  bool back_up() {
    base = checkpoint();
    const bool is_renewed = renew_journal(destination->entries, base->disk, node->rng).value();
    CHECK(prune_journal(destination->entries, base->disk));
    CHECK(drop_copied_blobs(destination->entries, base->disk,
                            [&](const store::BlobId& id) { return base->blobs->open(id).value() != nullptr; }));
    return is_renewed;
  }
  // Loses the newest entries, or leaves them as empty files.
  void set_back(std::size_t entries, bool leaves_empty_files = false) const {
    auto numbers = destination->entries.numbers().value();
    for (; entries > 0 && !numbers.empty(); --entries, numbers.pop_back()) {
      const store::BlobId id = destination->entries.id_of(numbers.back());
      CHECK(destination->files->erase(id));
      if (leaves_empty_files) CHECK(destination->files->create_if_absent(id, {}));
    }
  }
  // Returns the start of the period that the restore names as lost.
  std::optional<Time> restore(const Machine& from, std::uint64_t ms_later, const ReplayOptions& options = {}) {
    const Time now = node->time + ms_later;
    node = std::make_unique<Machine>(&from);
    node->time = now;
    const JournalReplay replay = node->replay(*destination, options);
    node->copy_blobs(*base->blobs);
    if (!replay.is_whole) CHECK(abandon_journal(destination->entries, *node->records, now, node->rng));
    const Time reached = std::max(replay.time, from.time);
    return replay.is_whole && !may_be_old(reached, now) ? std::nullopt : std::optional(reached);
  }

  std::shared_ptr<Destination> destination = std::make_shared<Destination>();
  std::unique_ptr<Machine> node = std::make_unique<Machine>();
  std::unique_ptr<Machine> base;
};

struct JournalUpkeepTest : testing::Test, Pilot {
  JournalUpkeepTest() {
    for (Byte n = 1; n <= 5; ++n) CHECK(add(n));
  }
};

TEST_F(JournalUpkeepTest, ABackupBeginsANewJournalWhereTheEndWasLost) {
  Byte next = 10;
  for (const bool leaves_empty_files : {false, true}) {
    for (const std::size_t entries : {1U, 2U, 99U}) {
      ASSERT_TRUE(add(++next));
      ASSERT_TRUE(add(++next));
      save_head();
      set_back(entries, leaves_empty_files);
      start();
      EXPECT_FALSE(add(++next));
      EXPECT_TRUE(back_up());
      EXPECT_LE(destination->entries.numbers()->size(), 2U) << "the old journal is deleted";
      ASSERT_EQ(node->run(4000), Status::up);
      EXPECT_TRUE(add(++next));
      EXPECT_FALSE(restore(*base, 0));
      for (Byte n = 11; n <= next; ++n) EXPECT_TRUE(node->has(n));
      ASSERT_EQ(start(), Status::up);
    }
  }
}

TEST_F(JournalUpkeepTest, ASoundJournalIsNotRenewedAndHoldsNoRecordTwice) {
  EXPECT_FALSE(back_up());
  ASSERT_TRUE(add(6));
  for (Byte n = 1; n <= 6; ++n) EXPECT_EQ(destination->open({n}).value() != nullptr, n == 6);
  ASSERT_TRUE(drop_copied_blobs(destination->entries, node->disk, [](const store::BlobId& /*id*/) { return false; }));
  EXPECT_TRUE(destination->open({6}).value()) << "the backup has no sound copy";
  EXPECT_FALSE(restore(*base, 0));
  EXPECT_TRUE(node->has(1) && node->has(6));
}

TEST_F(JournalUpkeepTest, ARestoreNamesALossThatTheNodeHasNoticed) {
  set_back(2);
  ASSERT_EQ(start(), Status::down);
  EXPECT_TRUE(restore(*base, 0));
  EXPECT_FALSE(node->has(5));
}

TEST_F(JournalUpkeepTest, AnOldNodeNeverTakesItsSuccessorsJournalForOneThatWentBack) {
  const std::unique_ptr<Machine> old = std::move(node);
  const JournalHead old_head = old->journal->head();
  node = std::make_unique<Machine>(old.get());
  set_back(4);
  restore(*base, 1000);
  ASSERT_EQ(start(), Status::up);
  ASSERT_TRUE(add(9));
  ASSERT_LT(node->journal->head().number, old_head.number);
  const auto numbers = destination->entries.numbers().value();

  EXPECT_FALSE(renew_journal(destination->entries, old->disk, old->rng).value());
  old->time = node->time;
  old->add(10);
  EXPECT_EQ(old->run(8000), Status::fenced);
  old->start(destination);
  EXPECT_EQ(old->run(8000), Status::fenced);
  EXPECT_EQ(destination->entries.numbers().value(), numbers);
  EXPECT_EQ(start(), Status::up);
}

TEST_F(JournalUpkeepTest, ARenewedJournalStillFencesSnapshots) {
  Machine earlier(node.get());
  ASSERT_TRUE(add(6) && add(7));
  set_back(2);
  ASSERT_EQ(start(), Status::down);
  ASSERT_TRUE(back_up());
  Machine twin(node.get());
  ASSERT_EQ(node->run(4000), Status::up);
  for (Machine* const other : {&earlier, &twin}) {
    other->start(destination);
    EXPECT_EQ(other->run(8000), Status::fenced);
  }
}

TEST_F(JournalUpkeepTest, ARestoreThatStopsEarlyGoesOnInTheSamePlaceUnlessTheOldNodeRuns) {
  const Time until = base->time;
  const std::unique_ptr<Machine> old = std::move(node);
  node = std::make_unique<Machine>(old.get());
  ASSERT_TRUE(restore(*base, 0, {.until_time = until}));
  node->start(destination);
  for (int i = 0; i < 32; ++i) {
    node->run(250);
    ASSERT_EQ(old->run(250), Status::up);
  }
  EXPECT_EQ(node->run(), Status::fenced);

  ASSERT_TRUE(restore(*base, 0, {.until_time = until}));
  ASSERT_EQ(start(), Status::up);
  ASSERT_TRUE(add(9));
  EXPECT_EQ(old->run(8000), Status::fenced);
  const Machine mixed(base.get());
  EXPECT_TRUE(!mixed.replay(*destination).is_whole && mixed.has(5) && !mixed.has(9)) << "two histories must not be joined";
  back_up();
  EXPECT_FALSE(restore(*base, 0));
  EXPECT_TRUE(node->has(9) && !node->has(5));
}

// Plays mishaps in any order. The model knows only when each record was acknowledged.
class Mishaps : Pilot {
 public:
  explicit Mishaps(std::uint64_t seed) : rng_(seed) {}

  void play() {
    switch (rng_.below(10)) {
      case 0: destination->capacity = destination->objects() + rng_.below(3); break;
      case 1: lose_end(); break;
      case 2: copy_ = checkpoint(); break;
      case 3: lose_disk(); break;
      case 4: EXPECT_NE(start(), Status::fenced); break;
      case 5: back_up_and_resume(); break;
      default: send();
    }
  }

  // Pruning frees what the journal has taken. If that is next to nothing, the operator has to heed the warning.
  void back_up_and_resume() {
    const std::size_t before = destination->objects();
    back_up();
    is_base_current_ = true;
    if (destination->objects() + 6 > before || node->records->state().written > node->records->state().shipped + 2)
      destination->capacity = SIZE_MAX;
    EXPECT_EQ(node->run(8000), Status::up);
    EXPECT_TRUE(send());
  }

  std::size_t named_losses = 0, whole_restores = 0;

 private:
  bool send() {
    const Time sent = node->time;
    if (!add(++next_)) return false;
    acknowledged_[next_] = sent;
    return true;
  }

  // A node that runs on notices at its next entry. If it is lost before, only the journal's age tells: see docs/protocol.md.
  void lose_end() {
    set_back(1 + rng_.below(6), rng_.below(3) == 0);
    is_base_current_ = false;
    if (rng_.below(4) == 0) return lose_disk(true);
    if (rng_.below(2) == 0) start();
    is_unnoticed_ = destination->capacity != SIZE_MAX;
    send();
  }

  void lose_disk(bool is_late = false) {
    const bool is_from_copy = copy_ && rng_.below(3) == 0;
    is_late = is_late || std::exchange(is_unnoticed_, false) || rng_.below(4) == 0;
    const std::optional<Time> lost = restore(is_from_copy ? *copy_ : *base, is_late ? 86'400'000 : 1000);
    ++(lost ? named_losses : whole_restores);
    std::erase_if(acknowledged_, [&](const auto& one) {
      if (node->has(one.first)) return false;
      EXPECT_TRUE(lost && *lost <= one.second) << "record " << int{one.first} << " is lost in silence";
      EXPECT_TRUE(is_from_copy || !is_base_current_) << "the main backup and a sound journal must have record " << int{one.first};
      return true;
    });
    is_base_current_ = is_base_current_ && !is_from_copy;
    EXPECT_NE(start(), Status::fenced);
  }

  SeededRng rng_;
  std::unique_ptr<Machine> copy_;
  std::map<Byte, Time> acknowledged_;
  Byte next_ = 0;
  bool is_base_current_ = true;  // the journal continues the main backup
  bool is_unnoticed_ = false;    // a full destination has no room for the mark of a lost entry
};

TEST(journal_mishaps, lose_no_acknowledged_record_in_silence_and_end_with_the_next_backup) {
  std::size_t named_losses = 0, whole_restores = 0;
  for (std::uint64_t seed = 1; seed <= 40 && !testing::Test::HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Mishaps mishaps(seed);
    for (int step = 0; step < 30; ++step) mishaps.play();
    mishaps.back_up_and_resume();
    named_losses += mishaps.named_losses;
    whole_restores += mishaps.whole_restores;
  }
  EXPECT_GT(named_losses, 10U);
  EXPECT_GT(whole_restores, 10U);
}

}  // namespace
}  // namespace caduceus::journal_test
