// Damages one block of a table under a running RocksDB. A scan gives the right rows, or an error.
#include "host/store/rocks_scan.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "test/temporary_folder.h"

namespace caduceus::store {
namespace {

class RocksScanTest : public testing::Test {
 protected:
  static constexpr int rows = 10'000;
  static std::string key_at(int row) { return std::to_string(100'000 + row); }

  void SetUp() override {
    rocksdb::Options options;
    options.create_if_missing = true;
    options.compression = rocksdb::kNoCompression;
    options.target_file_size_base = 256U << 10U;
    rocksdb::DB* opened = nullptr;
    ASSERT_TRUE(rocksdb::DB::Open(options, folder_.path() / "db", &opened).ok());
    database_.reset(opened);
    put_every(1);
    put_every(rows - 1);
    ASSERT_TRUE(database_->CompactRange({}, nullptr, nullptr).ok());
    database_->GetLiveFilesMetaData(&tables_);
    std::ranges::sort(tables_, {}, &rocksdb::LiveFileMetaData::smallestkey);
    put_every(rows - 1);
  }
  void put_every(int step) {
    for (int i = 0; i < rows; i += step) ASSERT_TRUE(database_->Put({}, key_at(i), std::string(100, 'x')).ok());
    ASSERT_TRUE(database_->Flush({}).ok());
  }
  void damage(bool is_last_block) {
    std::fstream file(tables_.at(1).db_path + tables_.at(1).name);
    const std::string bytes(std::istreambuf_iterator<char>(file), {}), value(100, 'x');
    file.seekp(static_cast<std::streamoff>(is_last_block ? bytes.rfind(value) : bytes.find(value))).put('y');
  }
  // Returns -1 for an error.
  int count(bool is_backward, const std::optional<rocksdb::Slice>& start, int most = rows + 1) {
    RocksScan scan{*database_, database_->DefaultColumnFamily(), {}, is_backward};
    scan.how.fill_cache = false;
    int seen = 0;
    return scan_rocks(scan, start, [&](const rocksdb::Iterator& /*entry*/) { return ++seen < most; }).ok() ? seen : -1;
  }

  TemporaryFolder folder_;
  std::unique_ptr<rocksdb::DB> database_;
  std::vector<rocksdb::LiveFileMetaData> tables_;
};

TEST_F(RocksScanTest, AHealthyColumnGivesEachRowOnceAndNoDeletedOne) {
  EXPECT_EQ(count(false, ""), rows);
  ASSERT_TRUE(database_->DeleteRange({}, database_->DefaultColumnFamily(), key_at(2000), key_at(5000)).ok());
  EXPECT_EQ(count(false, ""), rows - 3000);
  EXPECT_EQ(count(true, std::nullopt), rows - 3000);
}

TEST_F(RocksScanTest, ADamagedFirstBlockIsAnError) {
  damage(false);
  EXPECT_EQ(count(false, ""), -1);
  EXPECT_EQ(count(false, "", 10), 10);
  const std::string& before = tables_.at(0).largestkey;
  EXPECT_EQ(count(false, before, 2), -1) << "a row of another level must not pass for the next one";
  ASSERT_TRUE(database_->Delete({}, before).ok());
  EXPECT_EQ(count(false, before, 1), -1) << "nor for the first one";
}

// A compaction that ended early would drop the rest of the level for good, and leave no damaged block to tell of it.
TEST_F(RocksScanTest, ACompactionThatMeetsADamagedFirstBlockDropsNoRow) {
  ASSERT_TRUE(database_->DeleteRange({}, database_->DefaultColumnFamily(), key_at(10), key_at(20)).ok());
  const std::filesystem::path table = tables_.at(1).db_path + tables_.at(1).name, sound = folder_.path() / "sound";
  std::filesystem::copy_file(table, sound);
  damage(false);
  EXPECT_TRUE(database_->CompactRange({}, nullptr, nullptr).IsCorruption());
  std::string value;
  EXPECT_TRUE(database_->Get({}, tables_.at(1).smallestkey, &value).IsCorruption());
  std::fstream(table) << std::ifstream(sound).rdbuf();
  EXPECT_EQ(count(false, ""), rows - 10);
}

TEST_F(RocksScanTest, ADamagedLastBlockIsAnErrorBackwards) {
  damage(true);
  EXPECT_EQ(count(true, std::nullopt), -1);
}

}  // namespace
}  // namespace caduceus::store
