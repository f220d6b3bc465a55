#include "core/roles/outbox.h"

#include "test/counting_tables.h"
#include "test/doctor_agent.h"

namespace caduceus::roles {
namespace {

struct OutboxTest : DoctorTest {
  using Numbers = std::vector<std::uint64_t>;
  static constexpr std::uint64_t hour = 3'600'000;
  static constexpr Outbox box = agent_outbox;

  static Identity member(const std::string& name) { return {Role::hospital, {name}, 1}; }
  static std::string fallbacks(const std::string& home, const std::string& members) {
    std::vector<Identity> all;
    for (const char name : members) all.push_back(member({name}));
    std::string names;
    for (const Identity& found : fallback_hosts(member(home), all)) names += found.name.value;
    return names;
  }
  std::uint64_t queue(const std::string& host, const std::string& to) {
    one.put(box.waiting, ++last, {member(host), {{Role::patient, {to}, 1}, sealed}});
    return last;
  }
  void deliver(const std::string& host, const std::string& to, Time when) { box.note_delivered(one, queue(host, to), when); }
  [[nodiscard]] Numbers waiting() const {
    Numbers all;
    for (const auto& [number, letter] : box.all_waiting(one)) all.push_back(number);
    return all;
  }

  SealedTo sealed = from_patient(GrantEnded{}).sealed;
  WriteSet one{tables};
  std::uint64_t last = 0;
};

TEST_F(OutboxTest, FallbacksFollowTheHostByName) {
  EXPECT_EQ(fallbacks("a", "dbac"), "bc");
  EXPECT_EQ(fallbacks("c", "dbac"), "da");
  EXPECT_EQ(fallbacks("d", "abcd"), "ab");
  EXPECT_EQ(fallbacks("b", "ab"), "a");
  EXPECT_EQ(fallbacks("a", "a"), "");
  EXPECT_EQ(fallbacks("e", "abcd"), "");
}

TEST_F(OutboxTest, AFallbackGetsEachMessageOfActiveRecipientsOnce) {
  const Time later = now + 48 * hour;
  deliver("a", "ann", now);
  deliver("a", "bob", now);
  deliver("b", "cy", later);
  EXPECT_EQ(box.to_copy(one, member("a"), later), Numbers{});
  deliver("a", "di", later);
  queue("a", "ann");
  EXPECT_EQ(box.to_copy(one, member("a"), later), (Numbers{1, 4, 5}));
  for (const std::uint64_t number : Numbers{1, 4, 5}) box.note_copied(one, number, later);
  EXPECT_EQ(box.to_copy(one, member("a"), later), Numbers{});
  box.expire(one, later + Outbox::kept_for);
  EXPECT_EQ(waiting(), Numbers{5}) << "only the recipient's own host ends the wait";
  EXPECT_FALSE(one.has_under(box.kept, {}));
}

TEST_F(OutboxTest, RepeatsOnceWhatAHostTookInALostPeriod) {
  for (const std::uint64_t hours : Numbers{0, 2, 4}) deliver("a", "ann", now + hours * hour);
  deliver("b", "bob", now + 2 * hour);
  LostPeriods periods;
  periods.items = {{now + hour, now + 3 * hour}, {now, now + 9 * hour, member("closed")}};
  EXPECT_TRUE(box.repeat_lost(one, member("a"), periods));
  EXPECT_EQ(waiting(), Numbers{2});
  box.note_delivered(one, 2, now + 3 * hour);
  EXPECT_FALSE(box.repeat_lost(one, member("a"), periods));
  EXPECT_EQ(waiting(), Numbers{});
  periods.items.front().until = now + 5 * hour;  // The same backup is restored again.
  EXPECT_TRUE(box.repeat_lost(one, member("a"), periods));
  EXPECT_EQ(waiting(), (Numbers{2, 3}));
}

TEST_F(OutboxTest, APollReadsNoMoreWithTenTimesTheMessages) {
  const auto rows_read = [&](std::uint64_t messages) {
    while (last < messages) deliver("a", "ann", now);
    tables.apply(one);
    const CountingTables counting(tables);
    WriteSet poll(counting);
    box.expire(poll, now + hour);
    EXPECT_EQ(box.used_hosts(poll, now + hour).size(), 1U);
    EXPECT_FALSE(box.repeat_lost(poll, member("a"), {}));
    EXPECT_TRUE(box.to_copy(poll, member("a"), now + hour).empty());
    EXPECT_TRUE(poll.writes().empty());
    return counting.reads();
  };
  const auto few = rows_read(10);
  EXPECT_EQ(rows_read(100), few);
}

}  // namespace
}  // namespace caduceus::roles
