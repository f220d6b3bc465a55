// Tests blobs on a real Ceph cluster, also while it loses OSDs.
#include "host/store/s3_blob_store.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <fstream>
#include <map>
#include <mutex>
#include <thread>

#include "host/store/s3_answer.h"
#include "host/store/s3_client.h"
#include "test/ceph/cluster.h"
#include "test/store/blob_store_world.h"

namespace caduceus::store {
namespace {

// ---- Ceph keeps three copies and works with two: an OSD that is killed under load costs nothing. With one copy it
// waits, and so do we, for as long as we said.

// Threads that put blobs of 1 KB to 6 MB, and read some of what was acknowledged.
class Load {
 public:
  explicit Load(BlobStore& blobs) : blobs_(blobs) {
    for (Byte thread = 0; thread < 4; ++thread) threads_.emplace_back([this, thread] { work(thread); });
  }
  ~Load() { stop(); }
  void stop() {
    stops_ = true;
    threads_.clear();
  }

  [[nodiscard]] std::size_t acknowledged() const {
    const std::lock_guard lock(mutex_);
    return sizes_.size();
  }
  // While it fails nothing.
  void wait_for(std::size_t count) const {
    while (acknowledged() < count && failures_ == 0) std::this_thread::yield();
  }
  [[nodiscard]] std::size_t failures() const { return failures_; }
  // Of what was acknowledged.
  [[nodiscard]] std::map<BlobId, std::size_t> sizes() const {
    const std::lock_guard lock(mutex_);
    return sizes_;
  }

 private:
  void work(Byte thread) {
    SeededRng rng(thread);
    while (!stops_) {
      const auto id = rng.bytes<sizeof(BlobId)>();
      const std::size_t size = id[0] < 16 ? 6'000'000 : std::size_t{1'000} * (1 + id[1]);
      if (const auto done = put(blobs_, id, content(size)); !done) {
        ADD_FAILURE() << done.error().message;
        ++failures_;
        return;
      }
      EXPECT_EQ(get(blobs_, id), content(size));
      const std::lock_guard lock(mutex_);
      sizes_.emplace(id, size);
    }
  }

  BlobStore& blobs_;
  std::atomic<bool> stops_ = false;
  std::atomic<std::size_t> failures_ = 0;
  mutable std::mutex mutex_;
  std::map<BlobId, std::size_t> sizes_;
  std::vector<std::jthread> threads_;
};

void expect_all(const BlobStore& blobs, const std::map<BlobId, std::size_t>& sizes) {
  const BlobIds found = ids_of(blobs);
  for (const auto& [id, size] : sizes) {
    EXPECT_TRUE(found.contains(id));
    EXPECT_EQ(get(blobs, id), content(size));
  }
}

TEST(lost_osd, under_load_costs_nothing) {
  const S3Service service = ceph::new_bucket();
  const auto blobs = open_s3_blob_store(service).value();
  Load load(*blobs);
  load.wait_for(50);
  ceph::cluster("kill osd.1");
  const std::size_t before = load.acknowledged();
  load.wait_for(before + 100);
  EXPECT_GE(load.acknowledged(), before + 100) << "it goes on with two copies";
  expect_all(*blobs, load.sizes());
  ceph::cluster("start");
  load.wait_for(load.acknowledged() + 50);
  load.stop();
  EXPECT_EQ(load.failures(), 0U);
  ceph::cluster("healthy");
  // What has its third copy again does not need the first.
  ceph::cluster("kill osd.0");
  expect_all(*open_s3_blob_store(service).value(), load.sizes());
  ceph::cluster("start");
  ceph::cluster("healthy");
  std::cout << load.sizes().size() << " blobs acknowledged\n";
}

TEST(lost_osd, and_another_is_waited_for_as_long_as_we_said) {
  S3Service service = ceph::new_bucket();
  const auto patient = open_s3_blob_store(service).value();
  service.patience = std::chrono::milliseconds(3'000);
  const auto blobs = open_s3_blob_store(service).value();
  constexpr BlobId one{1}, other{2};
  ASSERT_TRUE(put(*blobs, one, content(10'000)));
  ceph::cluster("kill osd.1");
  ceph::cluster("kill osd.2");
  const auto failed = put(*blobs, other, content(10'000));
  ASSERT_FALSE(failed);
  EXPECT_TRUE(failed.error().message.starts_with("blobs: cannot reach " + service.endpoint)) << failed.error().message;
  std::jthread waits([&] { EXPECT_TRUE(put(*patient, {3}, content(20'000))); });
  ceph::cluster("start");
  waits.join();
  ceph::cluster("healthy");
  EXPECT_EQ(get(*patient, one), content(10'000));
  EXPECT_EQ(get(*patient, {3}), content(20'000));
  // Whether what failed is there is known by looking; and then it is whole.
  const auto found = get(*patient, other);
  EXPECT_TRUE(!found || *found == content(10'000));
}

TEST(lost_gateway, is_waited_for) {
  const auto blobs = open_s3_blob_store(ceph::new_bucket()).value();
  ASSERT_TRUE(put(*blobs, {1}, content(8'000'000)));
  Load load(*blobs);
  load.wait_for(10);
  ceph::cluster("kill rgw");
  ceph::cluster("start");
  load.wait_for(load.acknowledged() + 20);
  load.stop();
  EXPECT_EQ(load.failures(), 0U);
  expect_all(*blobs, load.sizes());
}

}  // namespace

// ---- What an S3 service can do to blobs, and what a crash leaves

INSTANTIATE_TEST_SUITE_P(ceph, blob_store, testing::Values(&ceph::BucketOfBlobs::make));

namespace {

constexpr BlobId this_blob{0x3f, 1}, that_blob{0x3f, 2};

class s3_blob_store : public testing::Test {
 protected:
  void open() {
    blobs.reset();
    auto opened = open_s3_blob_store(service);
    ASSERT_TRUE(opened) << opened.error().message;
    blobs = *std::move(opened);
  }
  void SetUp() override { open(); }
  // Why it cannot be opened as it is described now.
  std::string why_not() const {
    const auto opened = open_s3_blob_store(service);
    return opened ? "" : opened.error().message;
  }
  std::filesystem::path write_credentials(const std::string& text) const {
    const auto path = folder.path() / "credentials";
    std::ofstream(path) << text;
    std::filesystem::permissions(path, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
    return path;
  }
  S3Answer ask(const S3Request& request) const {
    auto answer = S3Client::make(service).value()->ask(request);
    EXPECT_TRUE(answer) << answer.error().message;
    return *std::move(answer);
  }
  std::size_t unfinished() const { return parse_s3_uploads(ask({.query = "uploads="}).body)->uploads.size(); }

  TemporaryFolder folder;
  S3Service service = ceph::new_bucket();
  std::unique_ptr<BlobStore> blobs;
};

TEST_F(s3_blob_store, says_what_to_do_when_the_bucket_is_missing) {
  service.bucket = "no-such-bucket";
  EXPECT_EQ(why_not(), "blobs: the bucket no-such-bucket does not exist at " + service.endpoint +
                           ": create it, for example with: aws s3 mb s3://no-such-bucket --endpoint-url " + service.endpoint);
}

TEST_F(s3_blob_store, says_whose_credentials_are_wrong) {
  std::string known;
  std::ifstream file(service.credentials);
  std::getline(file, known);
  std::getline(file, known);  // the key's id
  service.credentials = write_credentials(known + "\naws_secret_access_key = wrong\n");
  const std::string unknown = "blobs: " + service.endpoint + " does not know the credentials of " + service.credentials.string();
  EXPECT_EQ(why_not(), unknown + " (SignatureDoesNotMatch)");
  write_credentials("aws_access_key_id = nobody\naws_secret_access_key = wrong\n");
  EXPECT_EQ(why_not(), unknown + " (InvalidAccessKeyId)");
}

TEST_F(s3_blob_store, trusts_no_certificate_of_another_ca) {
  service.ca = "/etc/ssl/certs/ca-certificates.crt";
  EXPECT_TRUE(why_not().starts_with("blobs: the certificate of " + service.endpoint + " was not issued by an authority that " +
                                    service.ca.string() + " vouches for: "))
      << why_not();
  service.ca.clear();
  EXPECT_TRUE(
      why_not().starts_with("blobs: the certificate of " + service.endpoint + " was not issued by an authority that this system trusts: "))
      << why_not();
}

TEST_F(s3_blob_store, gives_up_on_a_service_that_is_not_there_when_its_patience_ends) {
  service.endpoint = "https://127.0.0.1:1";
  service.patience = std::chrono::milliseconds(700);
  EXPECT_TRUE(why_not().starts_with("blobs: cannot reach https://127.0.0.1:1: ")) << why_not();
}

TEST_F(s3_blob_store, leaves_other_objects_alone) {
  ASSERT_TRUE(ask({.method = S3Method::put, .key = "note", .body = as_bytes("by hand")}).is_well());
  ASSERT_TRUE(ask({.method = S3Method::post, .key = "long", .query = "uploads="}).is_well());
  ASSERT_TRUE(put(*blobs, this_blob, content(10)));
  EXPECT_EQ(ids_of(*blobs), BlobIds{this_blob});
  open();
  EXPECT_EQ(as_text(ask({.key = "note"}).body), "by hand");
  EXPECT_EQ(unfinished(), 1U);
}

TEST_F(s3_blob_store, lists_more_than_one_page) {
  constexpr std::size_t count = 1'050;
  for (std::size_t i = 0; i < count; ++i) ASSERT_TRUE(put(*blobs, {static_cast<Byte>(i), static_cast<Byte>(i / 256), 1}, {}));
  EXPECT_EQ(ids_of(*blobs).size(), count);
}

TEST_F(s3_blob_store, an_upload_that_was_given_up_goes_with_the_next) {
  auto writer = blobs->create(this_blob).value();
  ASSERT_TRUE(writer->append(content(6 << 20)));
  EXPECT_EQ(unfinished(), 1U);
  writer.reset();
  ASSERT_TRUE(put(*blobs, that_blob, content(1)));
  EXPECT_EQ(unfinished(), 0U);
}

TEST_F(s3_blob_store, who_reads_is_told_that_it_was_erased_or_changed) {
  const std::string place = "blobs: s3://" + service.bucket + "/" + to_hex(this_blob);
  Bytes bytes(1 << 20);
  ASSERT_TRUE(put(*blobs, this_blob, content(1 << 20)));
  const auto reader = blobs->open(this_blob).value(), later = blobs->open(this_blob).value();
  ASSERT_TRUE(ask({.method = S3Method::put, .key = to_hex(this_blob), .body = content((1 << 20) + 1)}).is_well());
  EXPECT_EQ(reader->read(bytes).error().message, place + " was changed while it was read");
  ASSERT_TRUE(blobs->erase(this_blob));
  EXPECT_EQ(later->read(bytes).error().message, place + " was erased while it was read");
}

TEST_F(s3_blob_store, a_process_killed_in_mid_upload_leaves_what_it_said_and_nothing_else) {
  blobs.reset();
  constexpr std::size_t size = 12U << 20U;
  std::array<int, 2> said{};
  ASSERT_EQ(::pipe(said.data()), 0);
  const pid_t child = ::fork();
  ASSERT_GE(child, 0);
  if (child == 0) {
    blobs = open_s3_blob_store(service).value();
    for (Byte n = 1; put(*blobs, {n}, content(size)) && ::write(said[1], &n, 1) == 1;) ++n;
    ::_exit(1);
  }
  ::close(said[1]);
  Byte newest = 0;
  while (newest < 3 && ::read(said[0], &newest, 1) == 1) {
  }
  while (unfinished() == 0) {
  }
  ::kill(child, SIGKILL);
  while (::read(said[0], &newest, 1) == 1) {
  }
  ::close(said[0]);
  int status = 0;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  ASSERT_TRUE(WIFSIGNALED(status));
  open();
  EXPECT_EQ(unfinished(), 0U);
  const BlobIds found = ids_of(*blobs);
  for (Byte n = 1; n <= newest; ++n) EXPECT_TRUE(found.contains({n})) << int{n};
  for (const BlobId& id : found) EXPECT_EQ(get(*blobs, id), content(size));
  EXPECT_LE(found.size(), newest + 1U);
}

}  // namespace

}  // namespace caduceus::store
