// Keeps blobs as objects of an S3 service (docs/reference/formats.md, "Blobs"), each named by its id in hexadecimal. Long ones go
// up in parts and come down in pieces, so that a writer or reader takes a few MiB, however long the blob is. A blob is
// on disk when the service says so.
//
// Every call waits for the service, so none is for an event loop. What the service cannot do just now is tried again
// for as long as its patience lasts, and fails then. Nothing of that sort is lost by a later try.
#pragma once

#include <chrono>
#include <filesystem>
#include <string>

#include "core/base/result.h"
#include "core/base/secret.h"
#include "host/store/blob_store.h"

namespace caduceus::store {

// Says where an S3 service keeps a hospital's blobs. AWS, Ceph's object gateway, MinIO and many more speak S3.
struct S3Service {
  std::string endpoint;  // "https://HOST", "https://HOST:PORT", without the bucket
  std::string bucket;
  std::string region = "us-east-1";   // signatures name it; Ceph takes any
  std::filesystem::path credentials{};  // the file that load_s3_credentials() reads
  // PEM certificate of who signed the endpoint's. If it is empty, those that this system trusts.
  std::filesystem::path ca{};
  // What the service could not do is tried again for this long. A call takes no longer, except for what the service
  // says that it works on.
  std::chrono::milliseconds patience{60'000};
  std::string prefix{};  // of every object's name, such as "h1/journal/", so that stores can share a bucket
  std::string options = "--s3";  // how the options that set this service begin, for advice

  // Checks that a service can have this form. Failure: which field cannot be so, and what it should be.
  [[nodiscard]] Result<void> check() const;
};

// S3Credentials sign requests. They never leave this machine.
struct S3Credentials {
  SecretBytes access_key, secret_key;  // each ends with a zero, as libcurl takes it
  SecretBytes session_token;           // of temporary credentials, without a zero; others have none
};

// Reads a file as other programs for S3 have it: lines "aws_access_key_id = …" and "aws_secret_access_key = …", and for
// temporary credentials "aws_session_token = …". Of several profiles the first that has credentials counts. Failure:
// others than its owner can read the file, or it has no credentials.
[[nodiscard]] Result<S3Credentials> load_s3_credentials(const std::filesystem::path& path);

// Opens the blobs in this bucket. Leaves objects of other names alone. Exclusive access removes uploads that a crash left
// unfinished; those of writers that were given up go with the next create().
// Failure: the service, the bucket or the credentials are not as they should be; the message says what to do.
[[nodiscard]] Result<std::unique_ptr<BlobStore>> open_s3_blob_store(const S3Service& service, BlobAccess access = BlobAccess::exclusive);

}  // namespace caduceus::store
