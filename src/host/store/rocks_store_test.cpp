#include "host/store/rocks_store.h"

#include <gtest/gtest.h>
#include <rocksdb/iostats_context.h>
#include <rocksdb/perf_level.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <fstream>
#include <future>
#include <map>
#include <thread>

#include "core/base/rng.h"
#include "host/store/durable_file.h"
#include "test/bytes_moved.h"
#include "test/temporary_folder.h"

namespace caduceus::store {
namespace {

constexpr std::array<std::string_view, 2> rocks_columns{"safety", "blocks"};
constexpr Column safety_column{0}, blocks_column{1};

// These are all files of a store, and all its entries, column after column.
using Files = std::map<std::string, std::string>;
using Entries = std::vector<std::pair<std::string, std::string>>;

Files read_files(const std::filesystem::path& folder) {
  Files files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    if (!entry.is_regular_file()) continue;
    std::ifstream file(entry.path(), std::ios::binary);
    files[entry.path().lexically_relative(folder)] = std::string(std::istreambuf_iterator(file), {});
  }
  return files;
}

void write_files(const std::filesystem::path& folder, const Files& files) {
  std::filesystem::remove_all(folder);
  std::filesystem::create_directories(folder / "rocksdb");
  for (const auto& [name, bytes] : files) std::ofstream(folder / name, std::ios::binary) << bytes;
}

Result<Entries> read_entries(const Store& store) {
  Entries entries;
  for (const Column column : {safety_column, blocks_column}) {
    TRY_VOID(store.for_each_from(column, {}, [&](ByteView key, ByteView value) {
      entries.emplace_back(as_text(key), as_text(value));
      return true;
    }));
  }
  return entries;
}

// Returns what somebody finds who opens a store with these files.
Result<Entries> entries_of(const std::filesystem::path& folder, const Files& files) {
  write_files(folder, files);
  TRY(const auto store, open_rocks_store(folder, rocks_columns, {.checked_on_opening = 0}));
  return read_entries(*store);
}

// Returns the name of the log that batches are written to, which is the newest.
std::string log_of(const Files& files) {
  std::string newest;
  for (const auto& [name, bytes] : files) {
    if (name.ends_with(".log")) newest = std::max(newest, name);
  }
  return newest;
}

// Batch n sets the only entry of one column to n, and adds the n-th entry of the other one. Half a batch would show.
Batch batch_number(int n, SeededRng& rng) {
  Batch batch;
  batch.put(safety_column, as_bytes("newest"), as_bytes(std::to_string(n)));
  std::string value(n % 5 == 3 ? 20'000 : rng.below(200), '\0');
  for (auto& c : value) c = static_cast<char>(rng.next());
  batch.put(blocks_column, big_endian(n), as_bytes(value));
  return batch;
}

class rocks_store : public testing::Test {
 protected:
  std::unique_ptr<Store> open() {
    auto store = open_rocks_store(folder, rocks_columns);
    if (!store) ADD_FAILURE() << store.error().message;
    return store ? *std::move(store) : nullptr;
  }
  std::string refusal(std::span<const std::string_view> columns = rocks_columns) {
    const auto store = open_rocks_store(folder, columns);
    return store ? "none" : store.error().message;
  }

  TemporaryFolder temporary;
  std::filesystem::path folder = temporary.path() / "store";
  SeededRng rng{11};
};

// Moment has files as a power cut left them: n batches are whole, and of the next one this many bytes are in the log.
struct Moment {
  Files files;
  Entries entries;
  std::size_t log_size;
};

std::vector<Moment> write_batches(const std::filesystem::path& folder, Store& store, int count, SeededRng& rng) {
  std::vector<Moment> moments;
  for (int n = 0;; ++n) {
    const auto files = read_files(folder);
    moments.push_back({files, read_entries(store).value(), files.at(log_of(files)).size()});
    if (n == count) return moments;
    EXPECT_TRUE(store.write(batch_number(n + 1, rng)));
  }
}

TEST_F(rocks_store, a_power_cut_leaves_every_batch_before_it_and_nothing_of_the_one_it_hit) {
  const auto moments = write_batches(folder, *open(), 10, rng);
  const auto& whole = moments.back().files;
  const std::string log = log_of(whole);
  for (std::size_t n = 0; n + 1 < moments.size(); ++n) {
    const auto begin = moments[n].log_size, end = moments[n + 1].log_size;
    for (const std::size_t cut : {begin, begin + 1, begin + 7, begin + rng.below(end - begin), end - 1, end}) {
      Files files = moments[n].files;
      files[log] = whole.at(log).substr(0, cut);
      if (rng.below(4) == 0 && cut < end) files[log].resize(end, '\0');  // sectors that never came
      const auto entries = entries_of(temporary.path() / "cut", files);
      ASSERT_TRUE(entries) << entries.error().message;
      ASSERT_EQ(*entries, moments[cut == end ? n + 1 : n].entries)
          << "batch " << n + 1 << " cut at " << cut - begin << " of " << end - begin;
    }
  }
}

TEST_F(rocks_store, a_log_that_lost_a_batch_is_refused) {
  const auto moments = write_batches(folder, *open(), 10, rng);
  const std::string log = log_of(moments.back().files);
  for (const std::size_t kept : {0U, 5U, 9U}) {
    Files files = moments.back().files;
    files[log].resize(moments[kept].log_size);
    write_files(folder, files);
    EXPECT_EQ(refusal(),
              "store " + folder.string() + ": is damaged: batches after number " + std::to_string(kept) + " are missing, up to number 10");
    EXPECT_EQ(read_files(folder), files) << "nothing is touched";
    EXPECT_NE(refusal(), "none") << "when it is tried again";
  }
}

// Changes one byte in any file. The store refuses it, on opening or on reading, or it does not matter.
void expect_nothing_else(const std::filesystem::path& folder, const Files& files, const Entries& entries, const std::string& name,
                         std::size_t place, char changed, std::size_t& refused) {
  Files damaged = files;
  damaged[name][place] ^= changed;
  const auto found = entries_of(folder, damaged);
  if (found) {
    EXPECT_TRUE(*found == entries) << name << " changed at " << place << " by " << int{changed};
  } else {
    ++refused;
  }
}

TEST_F(rocks_store, a_changed_byte_in_the_log_is_refused) {
  const auto moments = write_batches(folder, *open(), 10, rng);
  const auto& [files, entries, size] = moments.back();
  std::vector<std::size_t> places;
  // A record begins with checksum, length and type: 7 bytes.
  for (std::size_t n = 0; n + 1 < moments.size(); ++n) {
    for (std::size_t i = 0; i < 7; ++i) places.push_back(moments[n].log_size + i);
  }
  for (int i = 0; i < 20; ++i) places.push_back(moments[0].log_size + rng.below(size - moments[0].log_size));
  std::size_t refused = 0;
  for (const auto place : places) {
    expect_nothing_else(temporary.path() / "changed", files, entries, log_of(files), place, static_cast<char>(1U << rng.below(8)), refused);
  }
  EXPECT_EQ(refused, places.size());
}

// Makes a store whose batches are in tables, and not only in the log: opening again moves them there.
Files in_tables(const std::filesystem::path& folder, SeededRng& rng) {
  for (int n = 1; n <= 12; ++n) {
    const auto store = open_rocks_store(folder, rocks_columns).value();
    EXPECT_TRUE(store->write(batch_number(n, rng)));
  }
  return read_files(folder);
}

// On some changes of the number at the end of a table's properties, RocksDB, with the assertions that Debian leaves in,
// aborts while it opens the table. That is a halt, too, but no test survives it.
bool aborts_when_changed(const std::string& name, const std::string& bytes, std::size_t place) {
  const std::size_t end = bytes.find("partitionedfilter.rocksdb.") - 3;
  return name.ends_with(".sst") && place >= end - 9 && place < end - 5;
}

TEST_F(rocks_store, a_changed_byte_in_any_file_is_refused_or_does_not_matter) {
  const auto files = in_tables(folder, rng);
  const Entries entries = read_entries(*open()).value();
  std::map<std::string, std::size_t> refused;
  for (const auto& [name, bytes] : files) {
    for (int i = 0; i < 8 && !bytes.empty(); ++i) {
      const auto place = rng.below(bytes.size());
      if (aborts_when_changed(name, bytes, place)) continue;
      expect_nothing_else(temporary.path() / "changed", files, entries, name, place, static_cast<char>(1U << rng.below(8)),
                          refused[std::filesystem::path(name).extension()]);
    }
  }
  EXPECT_GT(refused[".sst"], 0U);
}

TEST_F(rocks_store, a_longer_length_of_any_record_of_the_manifest_is_refused) {
  const auto files = in_tables(folder, rng);
  const auto& [name, bytes] = *std::ranges::find_if(files, [](const auto& one) { return one.first.starts_with("rocksdb/MANIFEST-"); });
  std::size_t records = 0;
  for (std::size_t at = 0; at < bytes.size(); ++records) {
    Files damaged = files;
    damaged[name][at + 5] ^= 32;
    write_files(folder, damaged);
    EXPECT_TRUE(refusal().ends_with("has a wrong length")) << "at " << at << ": " << refusal();
    at += 7U + static_cast<unsigned char>(bytes[at + 4]) + 256U * static_cast<unsigned char>(bytes[at + 5]);
  }
  EXPECT_GT(records, 3U);
}

TEST_F(rocks_store, a_damaged_table_is_refused_on_opening) {
  const auto files = in_tables(folder, rng);
  for (const auto& [name, bytes] : files) {
    if (!name.ends_with(".sst")) continue;
    // Damages the table in its data, and in its properties, without which RocksDB may find less in it.
    for (const std::size_t place : {std::size_t{10}, bytes.find("is.delta.encoded")}) {
      Files damaged = files;
      damaged[name][place] ^= 1;
      write_files(temporary.path() / "damaged", damaged);
      const auto store = open_rocks_store(temporary.path() / "damaged", rocks_columns);
      ASSERT_FALSE(store) << name << " changed at " << place;
      EXPECT_NE(store.error().message.find(": cannot open: Corruption: "), std::string::npos) << store.error().message;
    }
  }
}

TEST_F(rocks_store, damage_in_a_large_store_is_found_in_the_background_and_named) {
  Files files = in_tables(folder, rng);
  auto& [name, bytes] =
      *std::ranges::max_element(files, {}, [](const auto& one) { return one.first.ends_with(".sst") ? one.second.size() : 0; });
  EXPECT_TRUE(verify_rocks_table(folder / name));
  const RocksOptions large{.checked_on_opening = 0, .scrub_after = {}, .compacts = false};
  const std::size_t properties = bytes.find("is.delta.encoded");
  bytes[properties] ^= 1;
  write_files(folder, files);
  EXPECT_FALSE(open_rocks_store(folder, rocks_columns, large)) << "this table would be misread";
  EXPECT_TRUE(read_files(folder) == files) << "a refusal changes no file";
  bytes[properties] ^= 1;
  bytes[10] ^= 1;
  write_files(folder, files);
  EXPECT_FALSE(verify_rocks_table(folder / name));
  const auto store = open_rocks_store(folder, rocks_columns, large).value();
  for (int i = 0; i < 6000 && store->write({}); ++i) std::this_thread::sleep_for(std::chrono::milliseconds(10));
  const auto written = store->write({});
  ASSERT_FALSE(written);
  EXPECT_NE(written.error().message.find(name + ": cannot read: Corruption"), std::string::npos) << written.error().message;
}

TEST_F(rocks_store, checkpoints_and_their_small_column_cost_the_same_at_ten_times_the_size) {
  auto without_blocks = rocks_columns;
  without_blocks.at(static_cast<std::size_t>(blocks_column)) = {};
  const auto cost_of = [&](std::uint32_t rows) {
    folder = temporary.path() / std::to_string(rows);
    Batch batch;
    for (std::uint32_t n = 0; n < rows; ++n) batch.put(blocks_column, big_endian(n), Bytes(1000));
    EXPECT_TRUE(open()->write(batch));
    const auto store = open();
    const std::uint64_t before = test::bytes_moved();
    for (Byte n = 0; n < 8; ++n) {
      batch.clear();
      batch.put(blocks_column, big_endian(7U), Bytes{n});
      batch.put(safety_column, as_bytes("newest"), Bytes{n});
      EXPECT_TRUE(store->write(batch));
      const auto copy = folder / std::to_string(n);
      EXPECT_TRUE(store->checkpoint(copy));
      EXPECT_EQ(read_rocks_store(copy, without_blocks).value()->get(safety_column, as_bytes("newest")).value(), Bytes{n});
    }
    return test::bytes_moved() - before;
  };
  const std::uint64_t small = cost_of(1000), large = cost_of(10'000);
  EXPECT_LT(2 * large, 3 * small);
  RecordProperty("bytes", std::to_string(small) + " " + std::to_string(large));
}

TEST_F(rocks_store, opening_and_a_read_cost_the_same_at_ten_times_the_size) {
  const auto cost_of = [&](std::uint32_t rows) {
    folder = temporary.path() / std::to_string(rows);
    Batch batch;
    for (std::uint32_t n = 0; n < rows; ++n) batch.put(blocks_column, big_endian(n), Bytes(1000));
    EXPECT_TRUE(open()->write(batch));
    EXPECT_TRUE(open()->destroy(blocks_column, big_endian(7U)));  // compacts
    const std::uint64_t before = test::bytes_moved();
    EXPECT_TRUE(open()->get(blocks_column, big_endian(rows / 2)).value());
    return test::bytes_moved() - before;
  };
  const std::uint64_t small = cost_of(5000), large = cost_of(50'000);
  EXPECT_LT(2 * large, 3 * small);
  RecordProperty("bytes", std::to_string(small) + " " + std::to_string(large));
}

TEST_F(rocks_store, a_table_of_a_later_rocksdb_is_called_so) {
  Files files = in_tables(folder, rng);
  for (auto& [name, bytes] : files) {
    constexpr std::size_t footer_end = 12;  // the format's version, and a magic number of 8 bytes
    if (name.ends_with(".sst")) bytes[bytes.size() - footer_end] = 99;
  }
  write_files(temporary.path() / "later", files);
  const auto store = open_rocks_store(temporary.path() / "later", rocks_columns);
  ASSERT_FALSE(store);
  EXPECT_NE(store.error().message.find("written by a program with a newer RocksDB"), std::string::npos) << store.error().message;
}

TEST_F(rocks_store, a_file_that_is_gone_is_refused_or_does_not_matter) {
  const auto files = in_tables(folder, rng);
  const Entries entries = read_entries(*open()).value();
  std::size_t refused = 0;
  for (const auto& [name, bytes] : files) {
    Files fewer = files;
    fewer.erase(name);
    const auto found = entries_of(temporary.path() / "fewer", fewer);
    if (!found) ++refused;
    EXPECT_TRUE(!found || *found == entries) << name;
    const bool holds_data = name.ends_with(".sst") || name.ends_with("CURRENT") || name.find("MANIFEST") != std::string::npos;
    EXPECT_FALSE(found && (holds_data || name == "newest_batch" || name == log_of(files))) << name;
  }
  EXPECT_LT(refused, files.size()) << "such as RocksDB's notes on its options";
}

TEST_F(rocks_store, the_first_failure_is_final) {
  auto store = open();
  ASSERT_TRUE(store->write(batch_number(1, rng)));
  const auto before = read_entries(*store).value();
  // A limit on file sizes fails a write as a full disk does.
  rlimit unlimited{};
  ASSERT_EQ(getrlimit(RLIMIT_FSIZE, &unlimited), 0);
  const auto old_handler = std::signal(SIGXFSZ, SIG_IGN);
  const rlimit small{1000, unlimited.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &small), 0);
  const auto failed = store->write(batch_number(3, rng));
  ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &unlimited), 0);
  std::signal(SIGXFSZ, old_handler);

  ASSERT_FALSE(failed);
  const auto& reason = failed.error().message;
  EXPECT_TRUE(reason.starts_with("store " + folder.string() + ": cannot write: IO error: While appending to file: ")) << reason;
  EXPECT_TRUE(reason.ends_with(": File too large")) << reason;
  const auto later = store->write(batch_number(4, rng));
  ASSERT_FALSE(later) << "there would be room";
  EXPECT_EQ(later.error().message, "writing has stopped: " + reason);
  EXPECT_EQ(read_entries(*store).value(), before);
  store.reset();
  store = open();
  EXPECT_EQ(read_entries(*store).value(), before);
  EXPECT_TRUE(store->write(batch_number(2, rng)));
}

TEST_F(rocks_store, a_read_that_fails_ends_writing_too) {
  const auto files = in_tables(folder, rng);
  const auto store = open();
  for (const auto& [name, bytes] : files) {
    if (!name.ends_with(".sst")) continue;
    std::fstream file(folder / name, std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(10);  // data comes first
    file.put(static_cast<char>(bytes[10] ^ 1));
  }
  const auto entries = read_entries(*store);
  ASSERT_FALSE(entries);
  EXPECT_TRUE(entries.error().message.starts_with("store " + folder.string() + ": cannot read: Corruption: ")) << entries.error().message;
  EXPECT_EQ(store->write({}).error().message, "writing has stopped: " + entries.error().message);
}

TEST_F(rocks_store, syncs_every_write) {
  const auto store = open();
  rocksdb::SetPerfLevel(rocksdb::PerfLevel::kEnableTime);
  for (int n = 1; n <= 3; ++n) {
    rocksdb::get_iostats_context()->Reset();
    ASSERT_TRUE(store->write(batch_number(n, rng)));
    EXPECT_GT(rocksdb::get_iostats_context()->fsync_nanos, 0U);
  }
}

TEST_F(rocks_store, no_file_holds_what_was_destroyed) {
  // These values are found in whatever file they are, because nothing is compressed.
  const auto value_of = [](int n) { return "the value of number " + std::to_string(n) + std::string(100, static_cast<char>('a' + n)); };
  const auto is_in_a_file = [&](int n) {
    return std::ranges::any_of(read_files(folder), [&](const auto& file) { return file.second.find(value_of(n)) != std::string::npos; });
  };
  auto store = open();
  const auto write = [&](int n) {
    Batch batch;
    batch.put(blocks_column, big_endian(n), as_bytes(value_of(n)));
    ASSERT_TRUE(store->write(batch));
  };
  // The values are in the log and, after opening again, in tables of several levels.
  for (int round = 0; round < 3; ++round) {
    for (int n = 0; n < 10; ++n) write(n);
    ASSERT_TRUE(is_in_a_file(5));
    if (round > 0) {
      store.reset();
      store = open();
    }
    for (int n = 0; n < 10; n += 2) write(n);
    ASSERT_TRUE(is_in_a_file(5));
    ASSERT_TRUE(store->destroy(blocks_column, big_endian(5)));
    EXPECT_FALSE(is_in_a_file(5)) << "round " << round;
    EXPECT_TRUE(is_in_a_file(4) && is_in_a_file(7));
  }
  store.reset();
  EXPECT_EQ(read_entries(*open())->size(), 9U);
}

TEST_F(rocks_store, a_snapshot_keeps_no_destroyed_value_in_a_file) {
  const std::string value = "the key of an erased record";
  const auto store = open();
  Batch batch;
  batch.put(blocks_column, big_endian(1), as_bytes(value));
  ASSERT_TRUE(store->write(batch));
  auto snapshot = store->snapshot().value();
  auto destroyed = std::async(std::launch::async, [&] { return store->destroy(blocks_column, big_endian(1)).has_value(); });
  destroyed.wait_for(std::chrono::milliseconds(200));  // A store that did not wait for the snapshot would be done.
  EXPECT_TRUE(snapshot->get(blocks_column, big_endian(1)).value());
  snapshot.reset();
  ASSERT_TRUE(destroyed.get());
  for (const auto& [name, bytes] : read_files(folder)) EXPECT_EQ(bytes.find(value), std::string::npos) << name;
}

TEST_F(rocks_store, is_open_once) {
  auto store = open();
  EXPECT_EQ(refusal(), folder.string() + " is in use, by another process or by this one");
  store.reset();
  EXPECT_TRUE(open());
}

TEST_F(rocks_store, a_column_may_come_but_not_go) {
  constexpr std::array<std::string_view, 3> more{"safety", "anchors", "blocks"};
  ASSERT_TRUE(open()->write(batch_number(1, rng)));
  {
    const auto store = open_rocks_store(folder, more).value();
    EXPECT_TRUE(store->get(Column{2}, big_endian(1)).value().has_value()) << "found by its name";
  }
  EXPECT_EQ(refusal(), "store " + folder.string() + ": has a column anchors that this program does not know: a newer one wrote it");
  EXPECT_EQ(refusal(more), "none");
}

TEST_F(rocks_store, says_what_is_wrong_with_a_place) {
  ASSERT_TRUE(write_durably(temporary.path() / "file", as_bytes("x"), IfExists::fail));
  folder = temporary.path() / "file";
  EXPECT_EQ(refusal(), folder.string() + " is not a folder");
  folder /= "store";
  EXPECT_EQ(refusal(), "cannot make the folder " + folder.string() + ": Not a directory");
  folder = temporary.path() / "a" / "b" / "store";
  EXPECT_EQ(refusal(), "none") << "folders above it are made";
}

// A process is killed while it writes as fast as it can. What it said is there, and at most one batch more.
TEST_F(rocks_store, what_a_killed_process_said_is_there) {
#ifdef __has_feature
#if __has_feature(thread_sanitizer)
  GTEST_SKIP() << "ThreadSanitizer lets a forked process start no threads";
#endif
#endif
  std::array<int, 2> said{};
  ASSERT_EQ(::pipe(said.data()), 0);
  const pid_t child = ::fork();
  ASSERT_GE(child, 0);
  if (child == 0) {
    const auto store = open_rocks_store(folder, rocks_columns);
    for (int n = 1; store && store.value()->write(batch_number(n, rng)); ++n) {
      if (::write(said[1], &n, sizeof n) != sizeof n) break;
    }
    ::_exit(1);
  }
  ::close(said[1]);
  int newest = 0;
  for (int n = 0; newest < 100 && ::read(said[0], &n, sizeof n) == sizeof n;) newest = n;
  EXPECT_EQ(refusal(), folder.string() + " is in use, by another process or by this one");
  ::kill(child, SIGKILL);
  for (int n = 0; ::read(said[0], &n, sizeof n) == sizeof n;) newest = n;
  ::close(said[0]);
  int status = 0;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  ASSERT_TRUE(WIFSIGNALED(status));
  ASSERT_GE(newest, 100);

  const auto store = open();
  const int found = std::stoi(std::string(as_text(*store->get(safety_column, as_bytes("newest")).value())));
  EXPECT_TRUE(found == newest || found == newest + 1) << found << " after " << newest;
  EXPECT_EQ(read_entries(*store)->size(), static_cast<std::size_t>(found) + 1);
}

}  // namespace
}  // namespace caduceus::store
