// Reaches the Ceph cluster that tools/ceph/cluster.sh started for these tests.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

#include "host/store/s3_blob_store.h"
#include "test/paths.h"
#include "test/process.h"
#include "test/store/blob_store_world.h"

namespace caduceus::ceph {

inline std::filesystem::path folder() {
  const char* const set = std::getenv("CADUCEUS_CEPH");
  if (set == nullptr) {
    std::cerr << "these tests take a cluster: tools/ceph/cluster.sh run -- ceph_test\n";
    std::exit(2);
  }
  return set;
}

// What cluster.sh COMMAND prints; fails the test when it fails.
inline void cluster(const std::string& command) {
  const auto space = command.find(' ');
  const std::string rest = space == std::string::npos ? "" : command.substr(space);
  const Outcome outcome = run(checkout_path("tools/ceph/cluster.sh") + " " + command.substr(0, space) + " " + folder().string() + rest);
  ASSERT_EQ(outcome.status, 0) << command << ": " << outcome.output;
}

// A bucket of its own.
[[nodiscard]] inline store::S3Service new_bucket() {
  static int number = 0;
  store::S3Service service;
  std::getline(std::ifstream(folder() / "endpoint"), service.endpoint);
  service.bucket = "test-" + std::to_string(::getpid()) + "-" + std::to_string(++number);
  service.credentials = folder() / "credentials";
  service.ca = folder() / "ca.pem";
  cluster("bucket " + service.bucket);
  return service;
}

class BucketOfBlobs final : public store::BlobPlace {
 public:
  static std::unique_ptr<store::BlobPlace> make() { return std::make_unique<BucketOfBlobs>(); }
  [[nodiscard]] Result<std::unique_ptr<store::BlobStore>> open() const override { return store::open_s3_blob_store(service); }
  // Parts of 5 MiB out, reads of 4 MiB in, each with what libcurl and TLS hold of it.
  [[nodiscard]] std::size_t stream_memory() const override { return 24U << 20; }

  store::S3Service service = new_bucket();
};

}  // namespace caduceus::ceph
