#include "host/store/s3_blob_store.h"

#include <algorithm>
#include <mutex>
#include <string_view>
#include <vector>

#include "core/base/check.h"
#include "host/store/durable_file.h"
#include "host/store/s3_answer.h"
#include "host/store/s3_client.h"

namespace caduceus::store {
namespace {

bool is_one_of(char c, std::string_view more) {
  return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || more.find(c) != std::string_view::npos;
}

bool consists_of(std::string_view text, std::string_view more) {
  return std::ranges::all_of(text, [&](char c) { return is_one_of(c, more); });
}

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view blanks = " \t\r";
  const auto first = text.find_first_not_of(blanks);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

// Returns the text with a zero at its end.
SecretBytes zero_ended(std::string_view text) {
  SecretBytes bytes(as_bytes(text));
  bytes.resize(text.size() + 1);
  return bytes;
}

constexpr std::size_t part_size = 5U << 20U;  // the least that S3 takes, except for an upload's last part
constexpr std::uint64_t first_piece = 256U << 10U, longest_piece = 4U << 20U;  // of what is read

// Returns the id of the blob that this object is, or nothing if it is none.
std::optional<BlobId> id_of_key(const S3Service& service, std::string key) {
  // Some services encode the slashes in a list, and others do not.
  const std::string prefix = key.starts_with(service.prefix) ? service.prefix : s3_encoded(service.prefix);
  if (!key.starts_with(prefix)) return std::nullopt;
  key.erase(0, prefix.size());
  const auto bytes = from_hex(key);
  if (!bytes || bytes->size() != sizeof(BlobId) || to_hex(*bytes) != key) return std::nullopt;
  BlobId id{};
  std::ranges::copy(*bytes, id.begin());
  return id;
}

std::string object_key(const S3Client& client, const BlobId& id) { return client.service().prefix + to_hex(id); }

tl::unexpected<Failure> bad_blob(const S3Client& client, const std::string& key, const std::string& why) {
  return failure("blobs: s3://" + client.service().bucket + "/" + key + " " + why);
}

// Returns the answer if it is well. Failure: it is not.
Result<S3Answer> must_be_well(const S3Client& client, const std::string& key, Result<S3Answer> answer) {
  if (answer && !answer->is_well()) return bad_blob(client, key, "failed with HTTP status " + std::to_string(answer->status));
  return answer;
}

// Escapes text as it stands between two tags.
std::string in_xml(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (c == '&')
      escaped += "&amp;";
    else if (c == '<')
      escaped += "&lt;";
    else if (c == '>')
      escaped += "&gt;";
    else
      escaped += c;
  }
  return escaped;
}

// GivenUp has the uploads whose writers were given up. An event loop may give a writer up, so others remove the
// uploads.
class GivenUp {
 public:
  void add(S3Upload upload) {
    const std::lock_guard lock(mutex_);
    uploads_.push_back(std::move(upload));
  }
  [[nodiscard]] std::vector<S3Upload> take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(uploads_, {});
  }

 private:
  std::mutex mutex_;
  std::vector<S3Upload> uploads_;
};

S3Request removal(const S3Upload& upload) {
  return {.method = S3Method::remove, .key = upload.key, .query = "uploadId=" + s3_encoded(upload.id)};
}

class S3BlobWriter final : public BlobWriter {
 public:
  S3BlobWriter(const S3Client& client, GivenUp& given_up, const BlobId& id)
      : client_(client), given_up_(given_up), upload_{object_key(client, id), {}} {}
  S3BlobWriter(const S3BlobWriter&) = delete;
  S3BlobWriter& operator=(const S3BlobWriter&) = delete;
  ~S3BlobWriter() override {
    if (!upload_.id.empty()) given_up_.add(std::move(upload_));
  }

  [[nodiscard]] Result<void> append(ByteView piece) override {
    while (!piece.empty()) {
      if (part_.size() == part_size) TRY_VOID(send_part());
      if (part_.size() + piece.size() > part_size / 8) part_.reserve(part_size);  // for a long blob
      const ByteView fits = piece.first(std::min(piece.size(), part_size - part_.size()));
      part_.insert(part_.end(), fits.begin(), fits.end());
      piece = piece.subspan(fits.size());
    }
    return {};
  }

  [[nodiscard]] Result<void> commit() override {
    TRY(const S3Answer there, client_.ask({.method = S3Method::head, .key = upload_.key}));
    if (there.is_well()) return taken_failure("s3://" + client_.service().bucket + "/" + upload_.key);
    if (!etags_.empty()) return complete();
    return without_value(client_.ask({.method = S3Method::put, .key = upload_.key, .body = part_}));
  }

 private:
  [[nodiscard]] Result<void> without_value(Result<S3Answer> answer) const {
    TRY(const S3Answer well, must_be_well(client_, upload_.key, std::move(answer)));
    return {};
  }

  [[nodiscard]] Result<void> send_part() {
    if (upload_.id.empty()) {
      TRY(const S3Answer begun,
          must_be_well(client_, upload_.key, client_.ask({.method = S3Method::post, .key = upload_.key, .query = "uploads="})));
      auto id = parse_s3_upload_id(begun.body);
      if (!id) return bad_blob(client_, upload_.key, "cannot be uploaded: the service gives no upload id");
      upload_.id = *std::move(id);
    }
    const std::string query = "partNumber=" + std::to_string(etags_.size() + 1) + "&uploadId=" + s3_encoded(upload_.id);
    TRY(S3Answer sent,
        must_be_well(client_, upload_.key, client_.ask({.method = S3Method::put, .key = upload_.key, .query = query, .body = part_})));
    if (sent.etag.empty()) return bad_blob(client_, upload_.key, "cannot be uploaded: the service gives no etag");
    etags_.push_back(std::move(sent.etag));
    size_ += part_.size();
    part_.clear();
    return {};
  }

  [[nodiscard]] Result<void> complete() {
    if (!part_.empty()) TRY_VOID(send_part());
    std::string parts = "<CompleteMultipartUpload>";
    for (std::size_t i = 0; i < etags_.size(); ++i) {
      parts += "<Part><PartNumber>" + std::to_string(i + 1) + "</PartNumber><ETag>" + in_xml(etags_[i]) + "</ETag></Part>";
    }
    parts += "</CompleteMultipartUpload>";
    const std::string query = "uploadId=" + s3_encoded(upload_.id);
    TRY(const S3Answer done,
        client_.ask({.method = S3Method::post, .key = upload_.key, .query = query, .body = as_bytes(parts), .is_long = true}));
    // The upload may have been completed before, and the answer did not arrive. Nobody else has such a blob.
    if (done.status == 404) {
      TRY(const S3Answer there, client_.ask({.method = S3Method::head, .key = upload_.key}));
      if (!there.is_well() || there.size != size_) return bad_blob(client_, upload_.key, "cannot be completed: its upload is gone");
    } else if (!done.is_well() || !is_s3_upload_complete(done.body)) {
      const S3Error error = parse_s3_error(done.body);
      return bad_blob(client_, upload_.key, "cannot be completed: " + error.code + " " + error.message);
    }
    upload_.id.clear();
    return {};
  }

  const S3Client& client_;
  GivenUp& given_up_;
  S3Upload upload_;  // its id is empty while there is no upload, and once it is complete
  Bytes part_;
  std::vector<std::string> etags_;  // of the parts before this one
  std::uint64_t size_ = 0;          // of all parts
};

class S3BlobReader final : public BlobReader {
 public:
  // Begins with the blob's first piece.
  S3BlobReader(const S3Client& client, std::string key, S3Answer first)
      : client_(client), key_(std::move(key)), etag_(std::move(first.etag)), size_(first.size), piece_(std::move(first.body)) {
    received_ = piece_.size();
  }

  [[nodiscard]] std::uint64_t size() const override { return size_; }

  [[nodiscard]] Result<void> read(ByteSpan out) override {
    while (!out.empty()) {
      if (used_ == piece_.size()) TRY_VOID(get_piece());
      const std::size_t count = std::min(out.size(), piece_.size() - used_);
      std::ranges::copy(ByteView(piece_).subspan(used_, count), out.begin());
      used_ += count;
      out = out.subspan(count);
    }
    return {};
  }

 private:
  [[nodiscard]] Result<void> get_piece() {
    if (received_ == size_) return bad_blob(client_, key_, "ends too early");
    next_size_ = std::min(4 * next_size_, longest_piece);
    const std::uint64_t size = std::min(next_size_, size_ - received_);
    TRY(S3Answer answer, client_.ask({.key = key_, .range = S3Range{received_, size}, .if_match = etag_}));
    if (answer.status == 404) return bad_blob(client_, key_, "was erased while it was read");
    if (answer.status == 412) return bad_blob(client_, key_, "was changed while it was read");
    if (!answer.is_well() || answer.body.size() != size) return bad_blob(client_, key_, "ends too early");
    piece_ = std::move(answer.body);
    received_ += size;
    used_ = 0;
    return {};
  }

  const S3Client& client_;
  std::string key_, etag_;
  std::uint64_t size_;
  std::uint64_t received_ = 0;  // position after piece_
  std::uint64_t next_size_ = first_piece;
  Bytes piece_;
  std::size_t used_ = 0;  // bytes of piece_ that were read
};

class S3BlobStore final : public BlobStore {
 public:
  explicit S3BlobStore(std::unique_ptr<S3Client> client) : client_(std::move(client)) {}

  [[nodiscard]] Result<void> remove_unfinished() {
    std::optional<S3Upload> from;
    do {
      std::string where = from ? "key-marker=" + s3_encoded(from->key) + "&" : "";
      if (from && !from->id.empty()) where += "upload-id-marker=" + s3_encoded(from->id) + "&";
      TRY(const S3Answer answer, client_->ask({.query = where + "uploads=", .may_be_unknown = true}));
      if (!answer.is_well()) return check_bucket();  // the service's own rules end unfinished uploads
      auto found = parse_s3_uploads(answer.body);
      if (!found) return failure("blobs: " + client_->service().endpoint + " answers with no list of uploads: is it an S3 service?");
      for (const S3Upload& upload : found->uploads) {
        if (id_of_key(client_->service(), upload.key)) TRY_VOID(client_->ask(removal(upload)));
      }
      from = std::move(found->next);
    } while (from);
    return {};
  }

  // Failure: the bucket or the credentials are not as they should be, as with any request.
  [[nodiscard]] Result<void> check_bucket() const {
    TRY(const S3Answer answer, client_->ask({.query = "list-type=2&max-keys=1"}));
    return {};
  }

  [[nodiscard]] Result<std::unique_ptr<BlobWriter>> create(const BlobId& id) override {
    for (S3Upload& upload : given_up_.take()) {
      if (!client_->ask_once(removal(upload))) given_up_.add(std::move(upload));
    }
    return std::make_unique<S3BlobWriter>(*client_, given_up_, id);
  }

  [[nodiscard]] Result<std::unique_ptr<BlobReader>> open(const BlobId& id) const override {
    std::string key = object_key(*client_, id);
    TRY(S3Answer first, client_->ask({.key = key, .range = S3Range{0, first_piece}}));
    if (first.status == 404) return nullptr;
    if (first.status == 416) {  // the blob is empty
      first = {};
    } else if (!first.is_well() || first.body.size() != std::min(first.size, first_piece)) {
      return bad_blob(*client_, key, "ends too early");
    }
    return std::make_unique<S3BlobReader>(*client_, std::move(key), std::move(first));
  }

  [[nodiscard]] Result<void> erase(const BlobId& id) override {
    const std::string key = object_key(*client_, id);
    TRY(const S3Answer answer, client_->ask({.method = S3Method::remove, .key = key}));
    if (answer.is_well() || answer.status == 404) return {};
    return bad_blob(*client_, key, "cannot be erased: HTTP status " + std::to_string(answer.status));
  }

  [[nodiscard]] Result<void> for_each(const std::function<bool(const BlobId&)>& visit) const override {
    const std::string& prefix = client_->service().prefix;
    const std::string list = "encoding-type=url&list-type=2" + (prefix.empty() ? "" : "&prefix=" + s3_encoded(prefix));
    std::string from;
    do {
      const std::string where = from.empty() ? "" : "continuation-token=" + s3_encoded(from) + "&";
      TRY(const S3Answer answer, client_->ask({.query = where + list}));
      auto objects = parse_s3_objects(answer.body);
      if (!objects) return failure("blobs: " + client_->service().endpoint + " answers with no list of objects");
      for (const std::string& key : objects->keys) {
        const auto id = id_of_key(client_->service(), key);  // other objects are no blobs
        if (id && !visit(*id)) return {};
      }
      from = std::move(objects->next);
    } while (!from.empty());
    return {};
  }

  // Uses one PUT whatever the size, since fewer services honour the condition in a multipart upload.
  [[nodiscard]] Result<bool> create_if_absent(const BlobId& id, ByteView bytes) override {
    TRY(const bool is_atomic, creates_atomically());
    if (!is_atomic) return BlobStore::create_if_absent(id, bytes);
    const std::string key = object_key(*client_, id);
    TRY(const S3Answer answer, client_->ask({.method = S3Method::put, .key = key, .body = bytes, .if_absent = true}));
    if (answer.status == 412) return blob_equals(*this, id, bytes);
    TRY_VOID(must_be_well(*client_, key, answer));
    return true;
  }

  // The probe's object stays, because a node may lack the permission to delete.
  [[nodiscard]] Result<bool> creates_atomically() override {
    const std::lock_guard lock(probing_);
    if (is_atomic_) return *is_atomic_;
    const S3Request probe{.method = S3Method::put,
                          .key = client_->service().prefix + "conditional-write-probe",
                          .body = as_bytes("probe"),
                          .may_be_unknown = true,
                          .if_absent = true};
    TRY_VOID(client_->ask(probe));
    TRY(const S3Answer second, client_->ask(probe));
    is_atomic_ = second.status == 412;
    return *is_atomic_;
  }

 private:
  std::unique_ptr<S3Client> client_;
  std::mutex probing_;
  std::optional<bool> is_atomic_;  // guarded by probing_
  GivenUp given_up_;
};

}  // namespace

Result<void> S3Service::check() const {
  constexpr std::string_view scheme = "https://";
  const std::string_view host = std::string_view(endpoint).substr(std::min(scheme.size(), endpoint.size()));
  if (!endpoint.starts_with(scheme) || host.empty() || !consists_of(host, "ABCDEFGHIJKLMNOPQRSTUVWXYZ.-:[]")) {
    return failure("an S3 endpoint is \"https://HOST\" or \"https://HOST:PORT\", not \"" + endpoint + "\"");
  }
  if (bucket.size() < 3 || bucket.size() > 63 || !consists_of(bucket, ".-")) {
    return failure("a bucket's name has 3 to 63 lower-case letters, digits, dots and hyphens; \"" + bucket + "\" is not valid");
  }
  if (prefix.size() > 255 || prefix.starts_with('/') || !consists_of(prefix, "ABCDEFGHIJKLMNOPQRSTUVWXYZ-_/")) {
    return failure("a path in a bucket has letters, digits, hyphens, underscores and slashes; \"" + prefix + "\" is not valid");
  }
  if (region.empty() || region.size() > 63 || !consists_of(region, "-")) {
    return failure("a region's name has lower-case letters, digits and hyphens; \"" + region + "\" is not valid");
  }
  return {};
}

Result<S3Credentials> load_s3_credentials(const std::filesystem::path& path) {
  TRY(const SecretBytes bytes, read_private_file(path, 1U << 16U));
  S3Credentials found;
  std::string_view rest = as_text(bytes.expose());
  while (!rest.empty()) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    if (trimmed(line).starts_with('[')) {  // a profile begins here
      if (found.access_key.size() > 0 && found.secret_key.size() > 0) break;
      found = {};
    }
    const auto equals = line.find('=');
    if (equals == std::string_view::npos) continue;
    const std::string_view name = trimmed(line.substr(0, equals)), value = trimmed(line.substr(equals + 1));
    if (value.empty()) continue;
    if (name == "aws_access_key_id" && found.access_key.size() == 0) found.access_key = zero_ended(value);
    if (name == "aws_secret_access_key" && found.secret_key.size() == 0) found.secret_key = zero_ended(value);
    if (name == "aws_session_token" && found.session_token.size() == 0) found.session_token = SecretBytes(as_bytes(value));
  }
  if (found.access_key.size() == 0 || found.secret_key.size() == 0) {
    return failure(path.string() + " has no credentials for S3: write two lines, aws_access_key_id = … and aws_secret_access_key = …");
  }
  return found;
}

Result<std::unique_ptr<BlobStore>> open_s3_blob_store(const S3Service& service, BlobAccess access) {
  TRY(auto client, S3Client::make(service));
  auto opened = std::make_unique<S3BlobStore>(std::move(client));
  TRY_VOID(access == BlobAccess::exclusive ? opened->remove_unfinished() : opened->check_bucket());
  return opened;
}

}  // namespace caduceus::store
