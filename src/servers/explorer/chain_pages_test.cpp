// Reads chains that LongChains grew, in stores on which no node runs.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "host/med/med_pruning.h"
#include "host/store/rocks_store.h"
#include "servers/explorer/explorer.h"
#include "test/long_chains.h"
#include "test/node/consortium.h"
#include "test/store/memory_store.h"
#include "test/sup_steps.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

using nlohmann::json;

const sup::Genesis& four_hospitals() {
  static const Consortium consortium(5, LongChains::hospitals);
  return consortium.genesis;
}

class chain_pages : public testing::Test {
 protected:
  [[nodiscard]] ChainView view() const {
    auto taken = ChainView::take(sup_, med_, four_hospitals().committees());
    CHECK(taken.has_value());
    return *std::move(taken);
  }
  [[nodiscard]] json mblock(std::uint64_t height, const std::optional<MblockHash>& which = {}) const {
    const auto page = mblock_page(view(), Height(height), which);
    EXPECT_TRUE(page) << page.error().message;
    return page && page->content ? *page->content : json();
  }
  [[nodiscard]] json found(const std::string& text) const { return *search_chains(view(), text); }
  static Bundle bundle(const std::string& hospital, std::size_t records) {
    RecordGroup group{{Role::doctor, {"dr-lee"}, 1}, {Epoch(1), 0}, {}};
    for (std::size_t i = 0; i < records; ++i) group.records.items.push_back({{static_cast<Byte>(i)}, Time(1000)});
    return {{Role::hospital, {hospital}, 1}, Time(2000), {Epoch(1), 0}, {{group}}};
  }

  store::MemoryStore sup_{SupStore::columns.size()}, med_{MedStore::columns.size()};
  LongChains chains_{sup_, med_};
};

TEST_F(chain_pages, a_confirmed_block_says_by_whom) {
  chains_.grow(5);
  const json block = mblock(3);
  EXPECT_EQ(block["state"], "final");
  EXPECT_EQ(block["confirmed_by"]["height"], 4);
  EXPECT_EQ(block["confirmed_by"]["signers"].size(), 3U);
  EXPECT_EQ(mblock(5)["state"], "best");
  EXPECT_TRUE(mblock(5)["confirmed_by"].is_null());
  EXPECT_TRUE(mblock(6).is_null());
  // Nothing of a confirmed block changes any more, once the block that confirmed it has one above it.
  EXPECT_TRUE(mblock_page(view(), Height(3))->is_lasting);
  EXPECT_FALSE(mblock_page(view(), Height(4))->is_lasting);
  EXPECT_FALSE(mblock_page(view(), Height(5))->is_lasting);
  EXPECT_EQ(mblock(0)["state"], "final");
}

TEST_F(chain_pages, a_lost_block_keeps_its_page) {
  chains_.grow(3);
  const MblockHeader rival = chains_.grow_with_rival({bundle("h1", 2), bundle("h2", 3), bundle("h1", 1)});
  const MblockHash lost = mblock_hash(rival);
  EXPECT_EQ(mblock(4, lost)["state"], "open");
  chains_.grow(40);
  const json page = mblock(4, lost);
  EXPECT_EQ(page["state"], "lost");
  EXPECT_EQ(page["hash"], to_hex(lost));
  EXPECT_TRUE(page["contents"].is_null());
  EXPECT_EQ(page["others"][0]["state"], "final");
  const json winner = mblock(4);
  EXPECT_EQ(winner["others"][0]["hash"], to_hex(lost));
  EXPECT_EQ(winner["contents"]["records"], 6);
  EXPECT_EQ(winner["contents"]["by_hospital"], json::parse(R"([{"hospital": "h1", "records": 3}, {"hospital": "h2", "records": 3}])"));
  EXPECT_TRUE(mblock(5)["others"].empty());
  EXPECT_TRUE(mblock(4, MblockHash{1}).is_null());
}

TEST_F(chain_pages, a_block_of_sup_shows_what_it_saw_and_confirmed) {
  chains_.grow(5);
  const json block = *sblock_page(view(), Height(4))->content;
  EXPECT_EQ(block["observed"][0]["height"], 4);
  EXPECT_EQ(block["confirms"], json::parse("[3, 3]"));
  EXPECT_EQ(block["transactions"]["emergencies"], 0);
  EXPECT_EQ(block["enough"], 3);
  EXPECT_FALSE(sblock_page(view(), Height(6))->content);
  EXPECT_FALSE(sblock_page(view(), Height(0))->content);
  EXPECT_TRUE((*sblock_page(view(), Height(1))->content)["confirms"].is_null());
}

TEST_F(chain_pages, blocks_show_their_transactions_roots_and_certificate) {
  chains_.grow_with_rival({bundle("h1", 2)});
  const MblockHeader header = chains_.newest();
  chains_.grow(3);
  const json med = mblock(1);
  EXPECT_EQ(med["merkle_root"], to_hex(header.transactions));
  EXPECT_EQ(med["listed"]["bundles"][0]["records"][1]["hash"], to_hex(record_hashes(bundle("h1", 2))[1]));
  EXPECT_EQ(med["aggregate"]["signatures"], 2);
  for (const Height height : {Height(2), Height(4)}) {  // the certificate of the newest block is not in a committed one
    const json sup = *sblock_page(view(), height)->content;
    EXPECT_EQ(sup["certificate"]["block"], sup["hash"]);
    EXPECT_EQ(sup["certificate"]["view"], sup["view"]);
    EXPECT_EQ(sup["revocation_root"], to_hex(empty_trie_root));
    EXPECT_EQ(sup["body_hash"], to_hex(body_hash(view().sblock(height).value()->body.value)));
  }
}

TEST_F(chain_pages, whatever_one_has_is_found) {
  chains_.grow(3);
  const Bundle some = bundle("h1", 2);
  chains_.grow_with_rival({some});
  chains_.grow(2);
  const std::string record = to_hex(record_hashes(some)[1]);
  EXPECT_EQ(found(" 4 "), json::parse(R"([{"chain": "med", "height": 4}, {"chain": "sup", "height": 4}])"));
  for (const char* const name : {"MED block 4", "MED 区块 4", "med 4"})
    EXPECT_EQ(found(name), json::parse(R"([{"chain": "med", "height": 4}])")) << name;
  EXPECT_EQ(found("SUP block 4"), json::parse(R"([{"chain": "sup", "height": 4}])"));
  EXPECT_EQ(found("Block 4"), found("4"));
  EXPECT_EQ(found(record), json::parse(R"([{"record": ")" + record + R"("}])"));
  EXPECT_EQ(found(mblock(2)["hash"].get<std::string>())[0]["height"], 2);
  EXPECT_EQ(found("H1"), json::parse(R"([{"hospital": "h1"}])"));
  for (const std::string& nothing : {std::string("7"), std::string(30, '9'), std::string(64, 'a')}) EXPECT_TRUE(found(nothing).empty());
  for (const char* const nonsense : {"", "h9", "-1", "<script>", "\xff"}) EXPECT_TRUE(found(nonsense).is_null());
  EXPECT_EQ((*record_page(view(), record_hashes(some)[0])->content)["blocks"][0]["height"], 4);
}

TEST_F(chain_pages, pruned_stores_still_show_blocks_records_and_the_parts_of_a_receipt) {
  const Bundle some = bundle("h1", 2);
  chains_.grow_with_rival({some});
  chains_.grow(9);
  const Bytes certificate = encode(*view().newest());
  chains_.grow(5);
  store::Batch old_med = prune_med(med_, Height(12)).value(), old_sup;
  old_med.put(MedStore::Columns::anchors, MedStore::anchor_key(Height(9)), certificate);
  old_sup.erase_range(SupStore::Columns::blocks, {}, encode(Height(14)));
  ASSERT_TRUE(med_.write(old_med) && sup_.write(old_sup));

  EXPECT_EQ(mblock(1)["state"], "final");
  EXPECT_TRUE(mblock(1)["contents"].is_null() && mblock(1)["confirmed_by"].is_null());
  EXPECT_TRUE(mblock(1)["listed"].is_null() && mblock(1)["aggregate"].is_null());
  const json recent_med = RecentBlocks(RecentBlocks::Chain::med).search(view()).value();
  ASSERT_EQ(recent_med["blocks"].size(), 1U) << "the header shows that the block was not empty";
  EXPECT_TRUE(recent_med["blocks"][0]["contents"].is_null());
  EXPECT_EQ(RecentBlocks(RecentBlocks::Chain::sup).search(view()).value(),
            json::parse(R"({"from": 14, "to": 15, "blocks": [], "searching": false})"));
  EXPECT_EQ(found("1"), json::parse(R"([{"chain": "med", "height": 1}])"));
  EXPECT_EQ((*record_page(view(), record_hashes(some)[1])->content)["blocks"][0]["height"], 1);
  EXPECT_FALSE(sblock_page(view(), Height(13))->content);
  EXPECT_TRUE(sblock_page(view(), Height(14))->content);
  const json parts = *receipt_parts(view(), Height(1))->content;
  EXPECT_EQ(parts["anchor"], to_hex(certificate));
  EXPECT_EQ(parts["above"].size(), 8U);
  EXPECT_TRUE(Overview(four_hospitals(), "h1").draw(view(), chains_.newest().time));
}

TEST_F(chain_pages, a_new_network_has_a_first_page) {
  Overview overview(four_hospitals(), "h1");
  const auto page = overview.draw(view(), Time(1'600'000'000'000));
  ASSERT_TRUE(page) << page.error().message;
  EXPECT_TRUE((*page)["sup"].is_null());
  EXPECT_EQ((*page)["blocks"].size(), 1U);
  EXPECT_TRUE((*page)["hospitals"][0]["height"].is_null());
}

TEST_F(chain_pages, emergencies_are_counted_by_day_and_hospital) {
  SupWorld world(1);
  sup::Steps steps;
  const Time noon(1'600'000'000'000);
  steps.time = noon;
  ASSERT_TRUE(steps.block(world.registrations()));
  const auto request = [&](EmergencyKind kind, std::size_t doctor) {
    return sup::unsigned_of(world.emergency_terms(world.doctor(doctor), steps.time, kind));
  };
  ASSERT_TRUE(steps.block(request(EmergencyKind::open, 0)));
  steps.time = noon + 86'400'000;
  ASSERT_TRUE(steps.block(request(EmergencyKind::open, 0)));
  ASSERT_TRUE(steps.block(request(EmergencyKind::read, 0)));
  ASSERT_TRUE(steps.block(request(EmergencyKind::open, 1)));

  store::MemoryStore disk(SupStore::columns.size());
  const auto kept = *SupStore::open(disk, {7}, ~std::uint64_t{0});
  sup::Output output;
  for (std::uint64_t height = 1; height <= steps.height.value(); ++height) {
    SupHeader header;
    header.height = Height(height);
    header.time = height <= 2 ? noon : steps.time;
    header.justify.signers = SignerSet(LongChains::hospitals);
    header.roots = steps.state->roots;
    output.committed.push_back({header, {}});
  }
  const SupHeader newest = output.committed.back().header;
  kept->keep(newest, steps.state);
  output.proof = CommitProof{newest, {{newest, newest}}, newest.justify};
  ASSERT_TRUE(disk.write(kept->batch_of(output)));

  const auto seen = ChainView::take(disk, med_, four_hospitals().committees());
  ASSERT_TRUE(seen) << seen.error().message;
  const std::uint64_t day = noon.value() / 86'400'000;
  const auto counts = [](const SupWorld::Member& doctor, int opened, int read) {
    return json{{"hospital", doctor.hospital.name.value}, {"opened", opened}, {"read", read}};
  };
  EXPECT_EQ(*emergencies_on(*seen, day), json::array({counts(world.doctor(0), 1, 0)}));
  EXPECT_EQ(*emergencies_on(*seen, day + 1), json::array({counts(world.doctor(0), 1, 1), counts(world.doctor(1), 1, 0)}));
  EXPECT_TRUE(emergencies_on(*seen, day + 2)->empty());
  EXPECT_TRUE(emergencies_on(*seen, day - 1)->empty());

  for (Height first(2); first <= newest.height; ++first) {
    store::Batch batch;
    batch.erase_range(SupStore::Columns::blocks, {}, encode(first));
    ASSERT_TRUE(disk.write(batch));
    const ChainView rest = ChainView::take(disk, med_, four_hospitals().committees()).value();
    for (std::uint64_t one = day - 1; one <= day + 2; ++one) EXPECT_EQ(*emergencies_on(rest, one), *emergencies_on(*seen, one));
  }
}

// Counts what is read of a store, whatever snapshot of it is read.
class CountedStore final : public store::Store {
 public:
  CountedStore(std::shared_ptr<const Store> inner, std::size_t& reads) : inner_(std::move(inner)), reads_(reads) {}

  [[nodiscard]] Result<std::optional<Bytes>> get(store::Column column, ByteView key) const override {
    ++reads_;
    return inner_->get(column, key);
  }
  [[nodiscard]] Result<void> for_each_from(store::Column column, ByteView first, const store::Visit& visit) const override {
    return inner_->for_each_from(column, first, counted(visit));
  }
  [[nodiscard]] Result<void> for_each_back_from(store::Column column, std::optional<ByteView> last,
                                                const store::Visit& visit) const override {
    return inner_->for_each_back_from(column, last, counted(visit));
  }
  [[nodiscard]] Result<std::unique_ptr<const Store>> snapshot() const override {
    TRY(std::shared_ptr<const Store> now, inner_->snapshot());
    return std::make_unique<CountedStore>(std::move(now), reads_);
  }

 private:
  [[nodiscard]] store::Visit counted(const store::Visit& visit) const {
    return [this, &visit](ByteView key, ByteView value) {
      ++reads_;
      return visit(key, value);
    };
  }
  static tl::unexpected<Failure> only_read() { return failure("it is only read"); }
  [[nodiscard]] Result<void> write_batch(const store::Batch& /*batch*/) override { return only_read(); }
  [[nodiscard]] Result<void> copy_to(const std::filesystem::path& /*folder*/) override { return only_read(); }
  [[nodiscard]] Result<void> rewrite_without(store::Column /*column*/, ByteView /*key*/) override { return only_read(); }

  std::shared_ptr<const Store> inner_;
  std::size_t& reads_;
};

class recent_blocks : public chain_pages {
 protected:
  // Searches once, and counts what that reads.
  json search(RecentBlocks& recent) {
    const auto counted = [&](const store::Store& store) { return CountedStore(store.snapshot().value(), reads_); };
    const ChainView seen = ChainView::take(counted(sup_), counted(med_), four_hospitals().committees()).value();
    reads_ = 0;
    return recent.search(seen).value();
  }
  static std::vector<std::uint64_t> heights_in(const json& recent) {
    std::vector<std::uint64_t> heights;
    for (const json& one : recent["blocks"]) heights.push_back(one["height"]);
    return heights;
  }
  // Adds a block to each chain, with a transaction in both. Returns their height.
  std::uint64_t grow_with_transactions() {
    chains_.grow_with_rival({bundle("h1", 2)});
    const Height height = chains_.newest().height;
    SupBlock block = view().sblock(height).value().value();
    const Bytes key = encode(SupStore::BlockName{height, block_hash(block.header)});
    SupBody body = decode_body(block.body.value).value();
    body.transactions.items.push_back(sup::unsigned_of(world_.emergency_terms(world_.doctor(0), block.header.time)));
    block.body.value = encode_body(body);
    block.header.body = body_hash(block.body.value);
    store::Batch batch;
    batch.put(SupStore::Columns::blocks, key, encode(block));
    CHECK(sup_.write(batch).has_value());
    return height.value();
  }

  SupWorld world_{1};
  RecentBlocks of_med_{RecentBlocks::Chain::med}, of_sup_{RecentBlocks::Chain::sup};
  std::size_t reads_ = 0;
};

TEST_F(recent_blocks, are_the_newest_that_have_transactions_whenever_one_looks) {
  EXPECT_EQ(search(of_sup_), json::parse(R"({"from": 1, "to": 0, "blocks": [], "searching": false})"));
  std::vector<std::uint64_t> expected;
  for (std::size_t round = 0; round < 3 * RecentBlocks::most_shown; ++round) {
    expected.insert(expected.begin(), grow_with_transactions());
    expected.resize(std::min(expected.size(), RecentBlocks::most_shown));
    chains_.grow(1 + round % 3);
    if (round % 5 > 1) continue;
    RecentBlocks restarted(RecentBlocks::Chain::sup);
    for (RecentBlocks* const recent : {&of_med_, &of_sup_, &restarted}) {
      const json found = search(*recent);
      EXPECT_EQ(heights_in(found), expected);
      EXPECT_EQ(found["from"], expected.size() < RecentBlocks::most_shown ? 1 : expected.back());
      EXPECT_EQ(found["searching"], false);
    }
  }
  const json med = search(of_med_)["blocks"][0];
  EXPECT_EQ(med["contents"]["records"], 2);
  EXPECT_EQ(med["anchored_by"], expected.front() + 1);
  EXPECT_EQ(search(of_sup_)["blocks"][0]["transactions"]["emergencies"], 1);
}

TEST_F(recent_blocks, cost_the_same_reads_a_call_after_ten_times_as_many_empty_blocks) {
  std::vector<std::uint64_t> expected;
  std::vector<std::size_t> first_reads;
  for (const std::size_t calls : {1U, 10U}) {
    expected.insert(expected.begin(), grow_with_transactions());
    chains_.grow(calls * RecentBlocks::most_read + 10);
    for (RecentBlocks* const recent : {&of_med_, &of_sup_}) {
      for (std::size_t call = 1; call <= calls; ++call) {
        const json part = search(*recent);
        if (call == 1) first_reads.push_back(reads_);
        EXPECT_LE(reads_, 2 * RecentBlocks::most_read);
        EXPECT_EQ(part["searching"], true);
        EXPECT_EQ(part["from"], part["to"].get<std::uint64_t>() + 1 - call * RecentBlocks::most_read);
        EXPECT_TRUE(part["blocks"].empty()) << "what was found before lies below blocks that are still unread";
      }
      const json whole = search(*recent);
      EXPECT_EQ(heights_in(whole), expected);
      EXPECT_EQ(whole["searching"], false);
      EXPECT_EQ(search(*recent), whole);
      EXPECT_EQ(reads_, 0U) << "no block is read twice";
    }
  }
  EXPECT_EQ(first_reads[0], first_reads[2]);
  EXPECT_EQ(first_reads[1], first_reads[3]);
}

// What pages read of chains with so many blocks, and the time that it took.
class Costs {
 public:
  explicit Costs(std::size_t blocks) : half_(blocks / 2) {
    std::shared_ptr<store::Store> sup = *store::open_rocks_store(folder_.path() / "sup", SupStore::columns);
    std::shared_ptr<store::Store> med = *store::open_rocks_store(folder_.path() / "med", MedStore::columns);
    LongChains chains(*sup, *med);
    chains.grow(half_ - 1);
    chains.grow_with_rival({});
    chains.grow(blocks - half_);
    now_ = chains.newest().time;
    sup_ = std::make_unique<CountedStore>(std::move(sup), reads_);
    med_ = std::make_unique<CountedStore>(std::move(med), reads_);
  }

  // Returns how much is read for a page.
  std::size_t of(const std::string& name, const std::function<bool(const ChainView&)>& page) {
    const std::size_t before = reads_;
    const auto began = std::chrono::steady_clock::now();
    const auto view = ChainView::take(*sup_, *med_, four_hospitals().committees());
    EXPECT_TRUE(view && page(*view)) << name;
    const auto took = std::chrono::steady_clock::now() - began;
    testing::Test::RecordProperty(name + "_of_" + std::to_string(2 * half_) + "_us",
                                  std::to_string(std::chrono::duration_cast<std::chrono::microseconds>(took).count()));
    return reads_ - before;
  }
  std::vector<std::size_t> of_all() {
    const auto& genesis = four_hospitals();
    const Height middle(half_);
    Overview overview(genesis, "h1");
    const auto draw = [&](const ChainView& view) { return overview.draw(view, now_).has_value(); };
    const std::size_t first = of("first_page", draw);
    EXPECT_LT(first, 1500U);  // it looks where seven days began
    return {of("first_page_again", draw),
            of("mblock", [&](const ChainView& view) { return (*mblock_page(view, middle)->content)["others"].size() == 1; }),
            of("sblock", [&](const ChainView& view) { return sblock_page(view, middle)->content != nullptr; }),
            of("receipt", [&](const ChainView& view) { return receipt_parts(view, middle)->content != nullptr; }),
            of("search", [&](const ChainView& view) { return search_chains(view, std::to_string(middle.value()))->size() == 2; })};
  }

 private:
  TemporaryFolder folder_;
  std::size_t half_;
  std::size_t reads_ = 0;
  Time now_;
  std::unique_ptr<store::Store> sup_, med_;
};

TEST(chain_pages_of_a_long_chain, cost_what_those_of_a_short_one_cost) {
  const std::vector<std::size_t> of_100 = Costs(100).of_all(), of_100000 = Costs(100'000).of_all();
  EXPECT_EQ(of_100, of_100000);
  for (const std::size_t reads : of_100000) EXPECT_LT(reads, 500U);
}

}  // namespace
}  // namespace caduceus
