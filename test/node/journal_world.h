// Gives tests a continuous backup whose destination can fail, and a hospital that depends on one.
#pragma once

#include <map>

#include "core/roles/hospital/records/history.h"
#include "host/hospital/restore/journal_replay.h"
#include "host/hospital/restore/journal_upkeep.h"
#include "test/node/access_world.h"
#include "test/temporary_folder.h"

namespace caduceus::journal_test {

using Columns = RecordStore::Columns;
using Status = Journal::Status;
using Rows = std::map<Bytes, Bytes>;
constexpr store::Column tables{2};

inline Rows rows_of(const store::Store& store, store::Column column) {
  Rows rows;
  CHECK(store.for_each_from(column, {}, [&](ByteView key, ByteView value) {
    return rows.emplace(Bytes(key.begin(), key.end()), Bytes(value.begin(), value.end())).second;
  }));
  return rows;
}

// A directory that counts its calls, and fails from a given one on. A reply is a call of its own, so it can be lost.
struct Destination final : store::BlobStore {
  [[nodiscard]] Result<void> call() const { return ++calls > last_call ? failure("down") : Result<void>(); }
  Result<std::unique_ptr<store::BlobWriter>> create(const store::BlobId& id) override {
    TRY_VOID(call());
    if (capacity != SIZE_MAX && objects() >= capacity) return failure("full");
    return files->create(id);
  }
  [[nodiscard]] Result<std::unique_ptr<store::BlobReader>> open(const store::BlobId& id) const override {
    TRY_VOID(call());
    return files->open(id);
  }
  Result<void> erase(const store::BlobId& id) override { return files->erase(id); }
  [[nodiscard]] Result<void> for_each(const std::function<bool(const store::BlobId&)>& visit) const override {
    return files->for_each([&](const store::BlobId& id) { return ++calls > 0 && visit(id); });
  }
  Result<bool> create_if_absent(const store::BlobId& id, ByteView bytes) override {
    TRY(const bool is_created, BlobStore::create_if_absent(id, bytes));
    if (before_reply) before_reply();
    TRY_VOID(call());
    return is_created;
  }
  Result<bool> creates_atomically() override { return is_atomic; }
  [[nodiscard]] std::size_t objects() const {
    std::size_t count = 0;
    CHECK(files->for_each([&](const store::BlobId& /*id*/) { return ++count > 0; }));
    return count;
  }

  TemporaryFolder folder;
  std::unique_ptr<BlobStore> files = store::open_file_blob_store(folder.path()).value();
  JournalEntries entries{*files, SecretKey(Bytes32{1})};
  mutable std::uint64_t calls = 0;
  std::uint64_t last_call = UINT64_MAX;
  std::size_t capacity = SIZE_MAX;  // in objects
  bool is_atomic = true;
  std::function<void()> before_reply;
};

// A disk and a process, whose time passes only in run().
struct Machine final : Runtime {
  explicit Machine(const Machine* original = nullptr) {
    if (original != nullptr) copy(*original);
    records = JournalledStore::open(disk, rng).value();
  }

  void copy_blobs(const store::BlobStore& from) const {
    for (const auto& row : rows_of(disk, Columns::records)) CHECK(copy_blob(from, *blobs, decode<Bytes32>(row.first).value()));
  }
  void copy(const Machine& original) {
    store::Batch all;
    for (const store::Column column : {Columns::meta, Columns::records, tables}) {
      for (const auto& [key, value] : rows_of(original.disk, column)) all.put(column, key, value);
    }
    CHECK(disk.write(all));
    copy_blobs(*original.blobs);
    time = original.time;
  }
  // Forgets what is not on the disk.
  void start(const std::shared_ptr<Destination>& destination, const std::string& name = "first") {
    stop();
    records = JournalledStore::open(disk, rng).value();
    CHECK(records->turn(true, time));
    const JournalTarget target{name, [destination] { return std::shared_ptr<store::BlobStore>(destination); }};
    journal.emplace(*this, *records, shipper.emplace(*records, *blobs, target, SecretKey(Bytes32{1}), rng));
  }
  Status run(std::uint64_t ms = 0) {
    const Time end = time + ms;
    for (;;) {
      while (!hangs && !jobs.empty()) {
        for (const Job& job : std::exchange(jobs, {})) job(0)();
      }
      if (timers.empty() || timers.begin()->first > end) break;
      const auto timer = timers.extract(timers.begin());
      time = std::max(time, timer.key());
      timer.mapped()();
    }
    time = std::max(time, end);
    return journal->status();
  }
  // Stores record n, and acknowledges it when the journal allows.
  void add(Byte n) {
    CHECK(blobs->create_if_absent({n}, Bytes{n}));
    store::Batch batch;
    batch.put(Columns::records, Bytes32{n}, as_bytes("record key " + std::to_string(n)));
    batch.put(tables, Bytes{n}, Bytes{n});
    CHECK(records->write(batch));
    journal->when_durable([this, n](Durability reached) { acknowledged[n] = reached; });
  }
  [[nodiscard]] JournalReplay replay(const Destination& from, const ReplayOptions& options = {}) const {
    const JournalReplay replayed = replay_journal(from.entries, *records, options).value();
    copy_blobs(*from.files);
    return replayed;
  }
  [[nodiscard]] bool has(Byte n) const {
    return disk.get(tables, Bytes{n}).value() && disk.get(Columns::records, Bytes32{n}).value() &&
           blob_equals(*blobs, {n}, Bytes{n}).value();
  }

  [[nodiscard]] std::size_t workers() const override { return 1; }
  void work(Job job) override { jobs.push_back(std::move(job)); }
  void write(const store::Batch& /*batch*/, Then /*then*/) override { CHECK(false); }
  void after(std::chrono::milliseconds pause, Then then) override {
    timers.emplace(time + static_cast<std::uint64_t>(pause.count()), std::move(then));
  }
  void stop() override {
    jobs.clear();
    timers.clear();
  }
  [[nodiscard]] Time now() const override { return time; }
  [[nodiscard]] Rng& random() override { return rng; }

  SystemRandom rng;
  TemporaryFolder folder;
  store::MemoryStore disk{RecordStore::columns.size()};
  std::unique_ptr<store::BlobStore> blobs = store::open_file_blob_store(folder.path()).value();
  std::unique_ptr<JournalledStore> records;
  std::optional<JournalShipper> shipper;
  std::optional<Journal> journal;
  std::map<Byte, Durability> acknowledged;
  Time time{1'800'000'000'000};
  std::multimap<Time, Then> timers;
  std::vector<Job> jobs;
  bool hangs = false;
};

class JournalledWorld : public AccessWorld {
 protected:
  void SetUp() override {
    stop();
    change_tables(
        [](roles::WriteSet& step) { step.put(roles::identifier_systems, Byte{0}, roles::IdentifierSystems{{{"urn:example:mrn"}}}); });
    machine_.start(destination_);
    ASSERT_EQ(machine_.run(), Status::up);
    journal_ = &machine_.journal.value();
    start();
  }
  void TearDown() override { stop(); }

  void lose_both() {
    sup_is_late_ = hour;
    EXPECT_EQ(run_journal(0), Status::down);
  }
  void regain_journal() { EXPECT_EQ(run_journal(UINT64_MAX), Status::up); }
  void regain_sup() {
    sup_is_late_ = 0;
    const auto is_declared = [this](ChainAccess& /*chains*/) { return journal_->attainable() == Durability::declared; };
    EXPECT_TRUE(until([&] { return ask_chains(is_declared); }));
  }

 private:
  Status run_journal(std::uint64_t last_call) {
    return ask_chains([this, last_call](ChainAccess& /*chains*/) {
      destination_->last_call = last_call;
      return machine_.run(10'000);
    });
  }

  std::shared_ptr<Destination> destination_ = std::make_shared<Destination>();
  Machine machine_;
};

}  // namespace caduceus::journal_test
