// What a hospital's operator orders, also while not everything works; and what a newcomer learns.
#include "host/hospital/audit/record_admin.h"

#include "host/store/durable_file.h"
#include "test/node/records_world.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

// Blobs of which none can be erased while the service is down.
class Service final : public store::BlobPlace {
 public:
  explicit Service(const std::atomic<bool>& is_down) : is_down_(is_down) {}
  [[nodiscard]] Result<std::unique_ptr<store::BlobStore>> open() const override {
    TRY(auto blobs, files_.open());
    return std::make_unique<Blobs>(std::move(blobs), is_down_);
  }
  [[nodiscard]] std::size_t stream_memory() const override { return files_.stream_memory(); }

 private:
  class Blobs final : public store::BlobStore {
   public:
    Blobs(std::unique_ptr<store::BlobStore> blobs, const std::atomic<bool>& is_down) : blobs_(std::move(blobs)), is_down_(is_down) {}
    [[nodiscard]] Result<std::unique_ptr<store::BlobWriter>> create(const store::BlobId& id) override { return blobs_->create(id); }
    [[nodiscard]] Result<std::unique_ptr<store::BlobReader>> open(const store::BlobId& id) const override { return blobs_->open(id); }
    [[nodiscard]] Result<void> erase(const store::BlobId& id) override { return is_down_ ? failure("no answer") : blobs_->erase(id); }
    [[nodiscard]] Result<void> for_each(const std::function<bool(const store::BlobId&)>& visit) const override {
      return blobs_->for_each(visit);
    }

   private:
    std::unique_ptr<store::BlobStore> blobs_;
    const std::atomic<bool>& is_down_;
  };

  store::FolderOfBlobs files_;
  const std::atomic<bool>& is_down_;
};

std::atomic<bool> is_down = false;

class record_desk : public RecordsWorld {
 protected:
  record_desk() : RecordsWorld(std::make_unique<Service>(is_down)) {}
};

TEST_F(record_desk, an_erasure_counts_although_the_blobs_service_deletes_only_at_a_later_start) {
  constexpr std::uint32_t many = 3;
  visit();
  std::vector<std::string> texts;
  for (std::uint32_t i = 0; i < many; ++i) texts.push_back(text(i));
  const roles::Deliver made = write(doctor(), texts);
  get<roles::Delivered>(doctor().identity(), made);
  const auto hashes = record_hashes(hospital().identity(), made.group.group);
  is_down = true;
  for (std::uint32_t i = 1; i < many; ++i) get<roles::ErasureReceipt>(hospital().identity(), roles::EraseRecord{hashes[i], {"order"}});
  ASSERT_TRUE(until([&] { return letters_of<roles::ErasureReceipt>().size() == many - 1; }));
  stop();
  start();
  stop();
  const std::size_t before = blob_count();
  is_down = false;
  start();
  stop();
  EXPECT_EQ(blob_count(), before - (many - 1));
}

class record_newcomers : public RecordsWorld {
 protected:
  [[nodiscard]] std::vector<roles::NamePatient> names() {
    stop();
    auto all = tables_of([](const roles::WriteSet& step) { return roles::list_patient_names(step, {}).patients.items; });
    start();
    return all;
  }
};

TEST_F(record_newcomers, have_names_that_the_desk_alone_knows) {
  const roles::NamePatient order{patient(), {{"王小明"}, {"1950-03-02"}}};
  for (const Identity& other : {patient(), doctor().identity(), world().hospital(1).identity()}) {
    EXPECT_EQ(refusal(other, order), name_of(Reject::caller_other));
    EXPECT_EQ(refusal(other, roles::SearchPatients{}), name_of(Reject::caller_other));
  }
  EXPECT_EQ(refusal(hospital().identity(), roles::NamePatient{patient(), {{"王小明"}, {"1950-02-30"}}}), name_of(Reject::patient_name));
  EXPECT_TRUE(names().empty());
  get<roles::Done>(hospital().identity(), order);
  get<roles::Done>(hospital().identity(), order);  // The clerk's program may ask twice.
  ASSERT_EQ(names().size(), 1U);
  EXPECT_EQ(names().front().patient, patient());
  EXPECT_EQ(names().front().name, order.name);
}

TEST_F(record_newcomers, have_names_that_are_on_disk_before_the_desk_hears_so) {
  EXPECT_TRUE(names().empty());
  store_.hold();
  auto answer = std::async(std::launch::async, [&] { return ask(hospital().identity(), roles::NamePatient{patient(), {{"Ann"}, {}}}); });
  EXPECT_EQ(answer.wait_for(std::chrono::milliseconds(500)), std::future_status::timeout);
  store_.release();
  EXPECT_TRUE(std::holds_alternative<roles::Done>(answer.get()));
  restart();
  ASSERT_EQ(names().size(), 1U);
  EXPECT_EQ(names().front().name.known_as.value, "Ann");
}

TEST_F(record_newcomers, learn_the_network_before_they_have_an_account) {
  const TemporaryFolder folder;
  checkpoint_ = folder.path() / "checkpoint";
  restart();
  const SupWorld::Person newcomer = world().enrol_patient();
  EXPECT_EQ(refusal(newcomer.identity(), roles::AskNetwork{}), "no-network-file");
  ASSERT_TRUE(write_durably(folder.path() / "network.json", as_bytes("{}\n"), IfExists::fail));
  const auto files = get<roles::NetworkFiles>(newcomer.identity(), roles::AskNetwork{});
  EXPECT_EQ(files.genesis.value, encode(genesis()));
  EXPECT_EQ(as_text(files.network.value), "{}\n");
}

}  // namespace
}  // namespace caduceus
