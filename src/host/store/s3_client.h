// Sends requests to one bucket of an S3 service: signed (SigV4), over TLS, and tried again, for a bounded time, where
// that may help.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>

#include "core/base/bytes.h"
#include "host/store/s3_blob_store.h"

namespace caduceus::store {

enum class S3Method : std::uint8_t { get, head, put, post, remove };

// S3Range is `size` bytes from `begin`, or fewer if the object ends.
struct S3Range {
  std::uint64_t begin;
  std::uint64_t size;
};

struct S3Request {
  S3Method method = S3Method::get;
  std::string key{};    // the object's, which needs no encoding; empty: the bucket itself
  std::string query{};  // "a=b&c=d", sorted by name, each percent-encoded (s3_encoded)
  ByteView body{};
  std::optional<S3Range> range{};
  std::string if_match{};  // the object's etag
  std::size_t most = 4U << 20U;  // limits the answer, in bytes
  // Says that the service may work on the request for minutes, with nothing but white space to be heard. It has ten
  // minutes, whatever its patience is.
  bool is_long = false;
  bool may_be_unknown = false;  // 501, from a service without such a request, is an answer
  bool if_absent = false;       // 412 if the object exists
};

// Encodes text as it stands in a query.
[[nodiscard]] std::string s3_encoded(std::string_view text);

// S3Answer is what the service answered: well (200, 204, 206); or the object is not there (404), has changed (412), or
// ends before the range begins (416).
struct S3Answer {
  long status = 0;
  Bytes body;
  std::string etag;        // with its quotes, of digits and letters; or empty
  std::uint64_t size = 0;  // size of the whole object, for get and head

  [[nodiscard]] bool is_well() const { return status >= 200 && status < 300; }
};

// S3Client may be called by any thread. Each call waits for the answer, at most as long as the service's patience. When
// that has run out once, calls are tried only once each, until one of them is answered. So who waits for a service that
// is down waits for it in one place. The bucket is named in the path, or, from the first time that the service demands
// it, in the host's name.
class S3Client {
 public:
  // Makes a client, and asks nothing yet. Failure: the service is of no such form, or there are no credentials.
  [[nodiscard]] static Result<std::unique_ptr<S3Client>> make(S3Service service);
  S3Client(const S3Client&) = delete;
  S3Client& operator=(const S3Client&) = delete;
  ~S3Client();

  [[nodiscard]] const S3Service& service() const { return service_; }

  // Asks the service. Failure: the service could not be reached or did not do it within its patience, or refused it.
  // The message says what to do where that is known.
  [[nodiscard]] Result<S3Answer> ask(const S3Request& request) const;
  // Asks the service, and tries only once.
  [[nodiscard]] Result<S3Answer> ask_once(const S3Request& request) const;

 private:
  class Connections;
  struct Tried;
  S3Client(S3Service service, std::shared_ptr<const S3Credentials> credentials);
  // Returns the credentials as the file has them now, because whoever renews temporary ones writes them there. While
  // the file cannot be read, returns the last ones.
  [[nodiscard]] std::shared_ptr<const S3Credentials> credentials() const;
  [[nodiscard]] Tried try_it(const S3Request& request, std::chrono::milliseconds left) const;

  S3Service service_;
  mutable std::mutex mutex_;
  mutable std::shared_ptr<const S3Credentials> credentials_;  // guarded by mutex_
  std::unique_ptr<Connections> connections_;
  mutable std::atomic<bool> is_down_ = false, is_bucket_in_host_ = false;
};

}  // namespace caduceus::store
