#include "host/store/s3_client.h"

#include <curl/curl.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <thread>
#include <vector>

#include "core/base/check.h"
#include "host/store/s3_answer.h"

namespace caduceus::store {
namespace {

using Clock = std::chrono::steady_clock;
using Milliseconds = std::chrono::milliseconds;

constexpr Milliseconds first_wait{100}, longest_wait{5'000};  // pauses before the next try
constexpr long connect_ms = 5'000, stalled_s = 30;
constexpr Milliseconds longest_work{600'000};  // S3Request::is_long

struct EndConnection {
  void operator()(CURL* connection) const { curl_easy_cleanup(connection); }
};
using Connection = std::unique_ptr<CURL, EndConnection>;

// The headers may have a session token.
struct FreeHeaders {
  void operator()(curl_slist* headers) const {
    for (const curl_slist* one = headers; one != nullptr; one = one->next) wipe(one->data, std::strlen(one->data));
    curl_slist_free_all(headers);
  }
};

class Headers {
 public:
  void add(std::string_view name, std::string_view value) {
    std::string line = std::string(name) + ": ";
    line.reserve(line.size() + value.size());  // so that growing leaves no copy behind
    line += value;
    curl_slist* const more = curl_slist_append(list_.get(), line.c_str());
    wipe(line.data(), line.size());
    CHECK(more != nullptr);  // no memory
    if (!list_) list_.reset(more);  // a list that is there keeps its head
  }
  [[nodiscard]] curl_slist* get() const { return list_.get(); }

 private:
  std::unique_ptr<curl_slist, FreeHeaders> list_;
};

std::string sha256_hex(ByteView bytes) {
  Bytes32 hash;
  CHECK(EVP_Digest(bytes.data(), bytes.size(), hash.data(), nullptr, EVP_sha256(), nullptr) == 1);
  return to_hex(hash);
}

// A bucket with Object Lock refuses uploads without Content-MD5. Returns nothing where OpenSSL forbids MD5 (FIPS).
std::optional<std::string> md5_base64(ByteView bytes) {
  ByteArray<16> hash{};
  if (EVP_Digest(bytes.data(), bytes.size(), hash.data(), nullptr, EVP_md5(), nullptr) != 1) return std::nullopt;
  ByteArray<25> text{};
  const int size = EVP_EncodeBlock(text.data(), hash.data(), static_cast<int>(hash.size()));
  return std::string(text.begin(), text.begin() + size);
}

void add_checks(Headers& headers, const S3Request& request) {
  headers.add("x-amz-content-sha256", sha256_hex(request.body));
  if (!request.if_match.empty()) headers.add("If-Match", request.if_match);
  if (request.if_absent) headers.add("If-None-Match", "*");
  if (request.method != S3Method::put) return;
  if (const auto md5 = md5_base64(request.body)) headers.add("Content-MD5", *md5);
}

const char* verb(S3Method method) {
  switch (method) {
    case S3Method::get: return "GET";
    case S3Method::head: return "HEAD";
    case S3Method::put: return "PUT";
    case S3Method::post: return "POST";
    case S3Method::remove: return "DELETE";
  }
  CHECK(false);
}

template <class T>
void set(CURL* connection, CURLoption option, T value) {
  CHECK(curl_easy_setopt(connection, option, value) == CURLE_OK);
}

struct Incoming {
  Bytes bytes;
  std::size_t most;
};

std::size_t take(char* bytes, std::size_t /*one*/, std::size_t count, void* to) {
  auto& incoming = *static_cast<Incoming*>(to);
  if (count > incoming.most - incoming.bytes.size()) return 0;  // libcurl takes it for CURLE_WRITE_ERROR
  incoming.bytes.insert(incoming.bytes.end(), bytes, bytes + count);
  return count;
}

std::string header(CURL* connection, const char* name) {
  curl_header* found = nullptr;
  return curl_easy_header(connection, name, 0, CURLH_HEADER, -1, &found) == CURLHE_OK ? found->value : "";
}

// Returns true if the same request may work later. What a certificate is missing does not come with time.
bool may_pass(CURLcode code) {
  switch (code) {
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CACERT_BADFILE:
    case CURLE_SSL_ISSUER_ERROR:
    case CURLE_URL_MALFORMAT:
    case CURLE_UNSUPPORTED_PROTOCOL:
    case CURLE_WRITE_ERROR: return false;
    default: return true;
  }
}

// Returns https://HOST/BUCKET/KEY?QUERY, or https://BUCKET.HOST/KEY?QUERY.
std::string address(const S3Service& service, bool is_bucket_in_host, const S3Request& request) {
  constexpr std::string_view scheme = "https://";
  std::string url = is_bucket_in_host ? std::string(scheme) + service.bucket + "." + service.endpoint.substr(scheme.size()) + "/"
                                      : service.endpoint + "/" + service.bucket + (request.key.empty() ? "" : "/");
  url += request.key;
  return request.query.empty() ? url : url + "?" + request.query;
}

std::string explain_failed(const S3Service& service, CURLcode code, const char* details) {
  const std::string why = *details != '\0' ? details : curl_easy_strerror(code);
  switch (code) {
    case CURLE_PEER_FAILED_VERIFICATION:
      return "the certificate of " + service.endpoint + " was not issued by an authority that " +
             (service.ca.empty() ? "this system trusts" : service.ca.string() + " vouches for") + ": " + why;
    case CURLE_SSL_CACERT_BADFILE: return service.ca.string() + " is not a file of CA certificates (PEM): " + why;
    case CURLE_WRITE_ERROR: return service.endpoint + " answers with more than was asked for: is it an S3 service?";
    default: return "cannot reach " + service.endpoint + ": " + why;
  }
}

// Sets a request's method, body and range, and how long it may take.
void set_request(CURL* curl, const S3Request& request, Milliseconds left) {
  // A byte now and then is all that comes. TCP sees whether the other side is there.
  if (request.is_long) {
    set(curl, CURLOPT_TCP_KEEPALIVE, 1L);
    set(curl, CURLOPT_TCP_KEEPIDLE, stalled_s);
    set(curl, CURLOPT_TCP_KEEPINTVL, stalled_s / 3);
  } else {
    set(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
    set(curl, CURLOPT_LOW_SPEED_TIME, stalled_s);
  }
  set(curl, CURLOPT_TIMEOUT_MS, static_cast<long>(std::max(left, Milliseconds(1)).count()));
  if (request.method == S3Method::head) {
    set(curl, CURLOPT_NOBODY, 1L);
  } else if (request.method == S3Method::put || request.method == S3Method::post) {
    set(curl, CURLOPT_POSTFIELDS, request.body.empty() ? "" : as_text(request.body).data());  // not copied
    set(curl, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
  }
  if (request.method != S3Method::head) set(curl, CURLOPT_CUSTOMREQUEST, verb(request.method));
  if (request.range) {
    const auto [begin, size] = *request.range;
    set(curl, CURLOPT_RANGE, (std::to_string(begin) + "-" + std::to_string(begin + size - 1)).c_str());
  }
}

}  // namespace

std::string s3_encoded(std::string_view text) {
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<Byte>(c);
    if (std::isalnum(byte) != 0 || c == '-' || c == '_' || c == '.' || c == '~') {
      encoded += c;
    } else {
      constexpr std::string_view digits = "0123456789ABCDEF";
      encoded += {'%', digits[byte / 16U], digits[byte % 16U]};
    }
  }
  return encoded;
}

// Connections are open ones that nobody uses just now.
class S3Client::Connections {
 public:
  Connection take() {
    const std::lock_guard lock(mutex_);
    if (idle_.empty()) return Connection(curl_easy_init());
    Connection last = std::move(idle_.back());
    idle_.pop_back();
    return last;
  }
  void give_back(Connection connection) {
    curl_easy_reset(connection.get());  // this forgets the credentials, too, and stays connected
    const std::lock_guard lock(mutex_);
    idle_.push_back(std::move(connection));
  }

 private:
  std::mutex mutex_;
  std::vector<Connection> idle_;
};

struct S3Client::Tried {
  Result<S3Answer> answer;
  bool may_pass = false;
  bool was_at_work = false;  // the service had begun to answer, and failed then
};

Result<std::unique_ptr<S3Client>> S3Client::make(S3Service service) {
  static const CURLcode ready = curl_global_init(CURL_GLOBAL_DEFAULT);
  CHECK(ready == CURLE_OK);
  TRY_VOID(service.check());
  TRY(S3Credentials credentials, load_s3_credentials(service.credentials));
  return std::unique_ptr<S3Client>(new S3Client(std::move(service), std::make_shared<const S3Credentials>(std::move(credentials))));
}

S3Client::S3Client(S3Service service, std::shared_ptr<const S3Credentials> credentials)
    : service_(std::move(service)), credentials_(std::move(credentials)), connections_(std::make_unique<Connections>()) {}

S3Client::~S3Client() = default;

std::shared_ptr<const S3Credentials> S3Client::credentials() const {
  auto now = load_s3_credentials(service_.credentials);
  const std::lock_guard lock(mutex_);
  if (now) credentials_ = std::make_shared<const S3Credentials>(*std::move(now));
  return credentials_;
}

Result<S3Answer> S3Client::ask(const S3Request& request) const {
  auto end = Clock::now() + service_.patience;
  const auto latest = request.is_long ? std::max(end, Clock::now() + longest_work) : end;
  for (Milliseconds wait = first_wait;; wait = std::min(2 * wait, longest_wait)) {
    const auto begun = Clock::now();
    Tried tried = try_it(request, std::chrono::duration_cast<Milliseconds>(latest - begun));
    // Patience is for what the service does not do.
    if (tried.was_at_work) end = std::min(latest, end + (Clock::now() - begun));
    const bool is_over = !tried.may_pass || is_down_ || Clock::now() + wait >= end;
    if (is_over) {
      is_down_ = tried.may_pass;
      return std::move(tried.answer);
    }
    std::this_thread::sleep_for(wait);
  }
}

Result<S3Answer> S3Client::ask_once(const S3Request& request) const { return try_it(request, service_.patience).answer; }

S3Client::Tried S3Client::try_it(const S3Request& request, Milliseconds left) const {
  Connection connection = connections_->take();
  CURL* const curl = connection.get();
  CHECK(curl != nullptr);  // no memory
  const bool is_in_host = is_bucket_in_host_;
  const std::string url = address(service_, is_in_host, request);
  const auto credentials = this->credentials();
  const std::string signing = "aws:amz:" + service_.region + ":s3";
  // All headers that stand here are signed. libcurl 7.88 signs an empty one, "Expect:", wrongly.
  Headers headers;
  add_checks(headers, request);
  headers.add("Content-Type", "application/octet-stream");
  if (credentials->session_token.size() > 0) headers.add("x-amz-security-token", as_text(credentials->session_token.expose()));
  Incoming incoming{{}, request.most};
  if (request.range) incoming.bytes.reserve(request.range->size);
  std::array<char, CURL_ERROR_SIZE> details{};

  set(curl, CURLOPT_URL, url.c_str());
  set(curl, CURLOPT_PROTOCOLS_STR, "https");
  set(curl, CURLOPT_SSLVERSION, CURL_SSLVERSION_TLSv1_2);
  if (!service_.ca.empty()) set(curl, CURLOPT_CAINFO, service_.ca.c_str());
  set(curl, CURLOPT_AWS_SIGV4, signing.c_str());
  // NOLINTBEGIN(bugprone-suspicious-stringview-data-usage): both end with a zero
  set(curl, CURLOPT_USERNAME, as_text(credentials->access_key.expose()).data());
  set(curl, CURLOPT_PASSWORD, as_text(credentials->secret_key.expose()).data());
  // NOLINTEND(bugprone-suspicious-stringview-data-usage)
  set(curl, CURLOPT_HTTPHEADER, headers.get());
  set(curl, CURLOPT_NOSIGNAL, 1L);
  set(curl, CURLOPT_ERRORBUFFER, details.data());
  set(curl, CURLOPT_WRITEFUNCTION, &take);
  set(curl, CURLOPT_WRITEDATA, &incoming);
  set(curl, CURLOPT_CONNECTTIMEOUT_MS, connect_ms);
  set_request(curl, request, left);

  const CURLcode code = curl_easy_perform(curl);
  S3Answer answer;
  CHECK(curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &answer.status) == CURLE_OK);
  const bool was_at_work = request.is_long && answer.is_well();
  if (code != CURLE_OK) {
    connection.reset();  // this connection is not used again
    return {failure("blobs: " + explain_failed(service_, code, details.data())), may_pass(code), was_at_work};
  }
  answer.etag = s3_etag(header(curl, "ETag"));
  answer.size = s3_object_size(header(curl, "Content-Range"), header(curl, "Content-Length"));
  answer.body = std::move(incoming.bytes);
  connections_->give_back(std::move(connection));

  // A service that has said 200 before it knew how its work ends says in the text that it failed. Objects' bytes are
  // not looked into.
  const bool may_have_failed = !answer.is_well() || request.method == S3Method::post;
  const S3Error error = may_have_failed ? parse_s3_error(answer.body) : S3Error();
  if (answer.is_well() && !error.code.empty()) answer.status = 500;
  const bool is_about_object = !request.key.empty() && error.code != "NoSuchBucket";
  const bool is_answer = answer.is_well() || (is_about_object && (answer.status == 404 || answer.status == 412 || answer.status == 416)) ||
                         (request.may_be_unknown && (answer.status == 501 || error.code == "NotImplemented"));
  if (is_answer) return {std::move(answer)};
  if (!is_in_host && wants_bucket_in_host(error)) {
    is_bucket_in_host_ = true;
    return try_it(request, left);
  }
  return {failure("blobs: " + explain_refused(service_, answer.status, error)), may_pass(answer.status, error), was_at_work};
}

}  // namespace caduceus::store
