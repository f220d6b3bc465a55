// Reads what an S3 service answers in XML, and says what a refusal means: whether it passes, and what a person can do
// about it. It reads with limits, whoever wrote the answer.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.h"
#include "host/store/s3_blob_store.h"

namespace caduceus::store {

// S3Error is a refused request: "NoSuchBucket", words for people, and where the service says so, the host and the
// region that the request should have had. Each is at most 200 visible characters. All are empty if the answer is no
// such refusal.
struct S3Error {
  std::string code, message, endpoint, region;
};
[[nodiscard]] S3Error parse_s3_error(ByteView xml);

// S3Objects is a part of a list (ListObjectsV2).
struct S3Objects {
  std::vector<std::string> keys;
  std::string next;  // where to go on; empty at the end
};
[[nodiscard]] std::optional<S3Objects> parse_s3_objects(ByteView xml);

// S3Uploads has uploads that were begun, and neither completed nor given up (ListMultipartUploads).
struct S3Upload {
  std::string key, id;
};
struct S3Uploads {
  std::vector<S3Upload> uploads;
  std::optional<S3Upload> next;  // where to go on; without an id, behind all uploads of this key
};
[[nodiscard]] std::optional<S3Uploads> parse_s3_uploads(ByteView xml);

// Returns the id, 1 to 1024 bytes, of an upload that begins (CreateMultipartUpload).
[[nodiscard]] std::optional<std::string> parse_s3_upload_id(ByteView xml);

// Returns true if an upload is complete (CompleteMultipartUpload). A service that answers 200 may say in the text that
// it is not.
[[nodiscard]] bool is_s3_upload_complete(ByteView xml);

// Returns an object's ETag from an answer's header, as it may stand in a request: at most 1024 visible characters with
// its quotes, or empty.
[[nodiscard]] std::string s3_etag(std::string_view etag);
// Returns the whole object's size, from Content-Range ("bytes 0-9/1234", "bytes */0") or else from Content-Length.
// Returns 0 if neither says it.
[[nodiscard]] std::uint64_t s3_object_size(std::string_view content_range, std::string_view content_length);

// Returns true if the same request may be answered well a little later. The status alone does not say it: a stalled
// upload is a 400 RequestTimeout.
[[nodiscard]] bool may_pass(long status, const S3Error& error);

// Returns true if the service takes requests only at https://BUCKET.HOST, and not at https://HOST/BUCKET.
[[nodiscard]] bool wants_bucket_in_host(const S3Error& error);

// Returns what to do, where that is known, or else the service's own words.
[[nodiscard]] std::string explain_refused(const S3Service& service, long status, const S3Error& error);

}  // namespace caduceus::store
