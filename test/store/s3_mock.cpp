#include "test/store/s3_mock.h"

#include <arpa/inet.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <fstream>

#include "core/base/check.h"

namespace caduceus::store {
namespace {

constexpr const char* bucket = "h1-records";

template <class T, void (*release)(T*)>
struct Releases {
  void operator()(T* one) const { release(one); }
};
template <class T, void (*release)(T*)>
using Owned = std::unique_ptr<T, Releases<T, release>>;

std::uint64_t number(std::string_view text) {
  std::uint64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

// The value of NAME=VALUE in a query, or nothing.
std::optional<std::string> of_query(const std::string& query, const std::string& name) {
  const std::string all = "&" + query + "&";
  const auto at = all.find("&" + name + "=");
  if (at == std::string::npos) return std::nullopt;
  const auto begin = at + name.size() + 2;
  return all.substr(begin, all.find('&', begin) - begin);
}

std::string etag_of(const std::string& bytes) { return "\"a&b<" + std::to_string(std::hash<std::string>()(bytes)) + ">\""; }

}  // namespace

struct S3Mock::Tls {
  Owned<SSL_CTX, SSL_CTX_free> context{SSL_CTX_new(TLS_server_method())};

  // With a certificate of its own, which it writes to a file as the CA's.
  explicit Tls(const std::filesystem::path& ca) {
    const Owned<EVP_PKEY, EVP_PKEY_free> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
    const Owned<X509, X509_free> certificate(X509_new());
    X509_set_version(certificate.get(), X509_VERSION_3);
    ASN1_INTEGER_set(X509_get_serialNumber(certificate.get()), 1);
    X509_gmtime_adj(X509_getm_notBefore(certificate.get()), -3600);
    X509_gmtime_adj(X509_getm_notAfter(certificate.get()), 3600);
    X509_set_pubkey(certificate.get(), key.get());
    X509_NAME* const name = X509_get_subject_name(certificate.get());
    X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, reinterpret_cast<const Byte*>("mock"), -1, -1, 0);
    X509_set_issuer_name(certificate.get(), name);
    const std::string names = "IP:127.0.0.1,DNS:localhost,DNS:" + std::string(bucket) + ".localhost";
    const Owned<X509_EXTENSION, X509_EXTENSION_free> extension(X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, names.c_str()));
    X509_add_ext(certificate.get(), extension.get(), -1);
    CHECK(X509_sign(certificate.get(), key.get(), EVP_sha256()) > 0);
    CHECK(SSL_CTX_use_certificate(context.get(), certificate.get()) == 1 && SSL_CTX_use_PrivateKey(context.get(), key.get()) == 1);
    FILE* const file = std::fopen(ca.c_str(), "w");
    CHECK(file != nullptr && PEM_write_X509(file, certificate.get()) == 1);
    std::fclose(file);
  }
};

S3Mock::S3Mock() : tls_(std::make_unique<Tls>(folder_.path() / "ca.pem")), listener_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
  write_credentials("aws_access_key_id = known\naws_secret_access_key = secret\n");
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  CHECK(::bind(listener_, any, size) == 0 && ::listen(listener_, 16) == 0 && ::getsockname(listener_, any, &size) == 0);
  port_ = ntohs(address.sin_port);
  accepting_ = std::thread([this] {
    for (;;) {
      const int socket = ::accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC);
      if (socket < 0) return;  // it is shut down
      const std::lock_guard lock(mutex_);
      open_.push_back(socket);
      serving_.emplace_back([this, socket] { serve(socket); });
    }
  });
}

S3Mock::~S3Mock() {
  ::shutdown(listener_, SHUT_RDWR);
  accepting_.join();
  ::close(listener_);
  for (const int socket : open_) ::shutdown(socket, SHUT_RDWR);
  for (std::thread& thread : serving_) thread.join();
  for (const int socket : open_) ::close(socket);
}

S3Service S3Mock::service() const {
  return {.endpoint = "https://localhost:" + std::to_string(port_),
          .bucket = bucket,
          .credentials = credentials(),
          .ca = folder_.path() / "ca.pem",
          .patience = std::chrono::milliseconds(5'000)};
}

void S3Mock::write_credentials(const std::string& text) const {
  std::ofstream(credentials()) << text;
  std::filesystem::permissions(credentials(), std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
}

void S3Mock::answer_by(Answer answer) {
  const std::lock_guard lock(mutex_);
  answer_ = std::move(answer);
}

std::vector<S3Mock::Request> S3Mock::requests() {
  const std::lock_guard lock(mutex_);
  return std::exchange(requests_, {});
}

S3Mock::Reply S3Mock::refusal(int status, const std::string& code, const std::string& more) {
  return {.status = status, .body = "<Error><Code>" + code + "</Code><Message>so it is</Message>" + more + "</Error>"};
}

void S3Mock::serve(int socket) {
  const Owned<SSL, SSL_free> ssl(SSL_new(tls_->context.get()));
  SSL_set_fd(ssl.get(), socket);
  if (SSL_accept(ssl.get()) != 1) return;
  const auto write = [&](const std::string& text) { return SSL_write(ssl.get(), text.data(), static_cast<int>(text.size())) > 0; };
  std::string came;
  const auto read_more = [&] {
    std::array<char, 16'384> piece;
    const int size = SSL_read(ssl.get(), piece.data(), piece.size());
    if (size > 0) came.append(piece.data(), static_cast<std::size_t>(size));
    return size > 0;
  };
  for (;;) {
    while (came.find("\r\n\r\n") == std::string::npos) {
      if (!read_more()) return;
    }
    Request request;
    std::size_t at = came.find("\r\n");
    const std::string first = came.substr(0, at);
    request.method = first.substr(0, first.find(' '));
    request.target = first.substr(request.method.size() + 1, first.rfind(' ') - request.method.size() - 1);
    for (at += 2; came.compare(at, 2, "\r\n") != 0; at = came.find("\r\n", at) + 2) {
      const std::string line = came.substr(at, came.find("\r\n", at) - at);
      std::string name = line.substr(0, line.find(':'));
      std::ranges::transform(name, name.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
      request.headers[name] = line.substr(std::min(line.size(), name.size() + 2));
    }
    came.erase(0, at + 2);
    if (request.headers.contains("expect") && !write("HTTP/1.1 100 Continue\r\n\r\n")) return;
    const std::size_t size = number(request.headers["content-length"]);
    while (came.size() < size) {
      if (!read_more()) return;
    }
    request.body = came.substr(0, size);
    came.erase(0, size);

    const Reply answer = reply(request);
    std::string head = "HTTP/1.1 " + std::to_string(answer.status) + " Said\r\n";
    for (const auto& [name, value] : answer.headers) head += name + ": " + value + "\r\n";
    if (answer.work.count() > 0) {  // in chunks, since nobody knows how much white space it will be
      if (!write(head + "Transfer-Encoding: chunked\r\n\r\n")) return;
      for (auto left = answer.work; left.count() > 0; left -= std::chrono::milliseconds(100)) {
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        if (!write("1\r\n \r\n")) return;
      }
      std::array<char, 16> length{};
      const auto end = std::to_chars(length.data(), length.data() + length.size(), answer.body.size(), 16).ptr;
      if (!write(std::string(length.data(), end) + "\r\n" + answer.body + "\r\n0\r\n\r\n")) return;
      continue;
    }
    const bool has_length = answer.headers.contains("Content-Length");  // a HEAD's
    if (!write(head + (has_length ? "" : "Content-Length: " + std::to_string(answer.body.size()) + "\r\n") + "\r\n" + answer.body)) return;
  }
}

S3Mock::Reply S3Mock::reply(Request& request) {
  const std::string path = request.target.substr(0, request.target.find('?'));
  if (path.size() < request.target.size()) request.query = request.target.substr(path.size() + 1);
  const bool is_in_host = request.headers["host"].starts_with(std::string(bucket) + ".");
  const std::string before = is_in_host ? "/" : "/" + std::string(bucket);
  request.key = path.substr(std::min(path.size(), before.size()));
  if (request.key.starts_with('/')) request.key.erase(0, 1);
  std::unique_lock lock(mutex_);
  requests_.push_back(request);
  if (answer_) {
    const Answer answer = answer_;
    lock.unlock();
    if (auto said = answer(request)) return *std::move(said);
    lock.lock();
  }
  if (request.key.empty()) return about_bucket(request);
  const bool is_about_upload = of_query(request.query, "uploads") || of_query(request.query, "uploadId");
  return is_about_upload ? about_upload(request) : about_object(request);
}

S3Mock::Reply S3Mock::about_bucket(const Request& request) {
  std::string list;
  if (of_query(request.query, "uploads")) {
    for (const auto& [id, upload] : uploads_) list += "<Upload><Key>" + upload.key + "</Key><UploadId>" + id + "</UploadId></Upload>";
    return {.body = "<ListMultipartUploadsResult>" + list + "</ListMultipartUploadsResult>"};
  }
  for (const auto& [key, bytes] : objects_) list += "<Contents><Key>" + key + "</Key></Contents>";
  return {.body = "<ListBucketResult>" + list + "</ListBucketResult>"};
}

S3Mock::Reply S3Mock::about_upload(const Request& request) {
  if (of_query(request.query, "uploads")) {
    const std::string id = "upload" + std::to_string(++begun_);
    uploads_[id].key = request.key;
    return {.body = "<InitiateMultipartUploadResult><UploadId>" + id + "</UploadId></InitiateMultipartUploadResult>"};
  }
  const auto found = uploads_.find(*of_query(request.query, "uploadId"));
  if (found == uploads_.end()) return refusal(404, "NoSuchUpload");
  auto& parts = found->second.parts;
  if (request.method == "PUT") {
    parts[static_cast<int>(number(*of_query(request.query, "partNumber")))] = request.body;
    return {.headers = {{"ETag", etag_of(request.body)}}};
  }
  if (request.method == "POST") {
    std::string whole;
    for (const auto& [place, bytes] : parts) {
      std::string etag = etag_of(bytes);
      for (const auto& [from, to] : {std::pair("&", "&amp;"), std::pair("<", "&lt;"), std::pair(">", "&gt;")}) {
        etag.replace(etag.find(from), 1, to);
      }
      if (request.body.find("<ETag>" + etag + "</ETag>") == std::string::npos) return refusal(400, "InvalidPart");
      whole += bytes;
    }
    objects_[request.key] = whole;
  }
  uploads_.erase(found);
  return request.method == "POST" ? Reply{.body = "<CompleteMultipartUploadResult/>"} : Reply{.status = 204};
}

S3Mock::Reply S3Mock::about_object(const Request& request) {
  if (request.method == "PUT") {
    if (request.headers.contains("if-none-match") && objects_.contains(request.key)) return refusal(412, "PreconditionFailed");
    objects_[request.key] = request.body;
    return {.headers = {{"ETag", etag_of(request.body)}}};
  }
  if (request.method == "DELETE") return objects_.erase(request.key), Reply{.status = 204};
  const auto found = objects_.find(request.key);
  if (found == objects_.end()) return request.method == "HEAD" ? Reply{.status = 404} : refusal(404, "NoSuchKey");
  const std::string& bytes = found->second;
  Reply reply{.headers = {{"ETag", etag_of(bytes)}}};
  if (request.method == "HEAD") {
    reply.headers["Content-Length"] = std::to_string(bytes.size());
    return reply;
  }
  if (const auto match = request.headers.find("if-match"); match != request.headers.end() && match->second != etag_of(bytes)) {
    return refusal(412, "PreconditionFailed");
  }
  const std::string range = request.headers.at("range").substr(std::string("bytes=").size());
  const std::size_t begin = number(range), end = number(range.substr(range.find('-') + 1)) + 1;
  if (begin >= bytes.size()) return refusal(416, "InvalidRange");
  reply.status = 206;
  reply.body = bytes.substr(begin, end - begin);
  reply.headers["Content-Range"] = "bytes " + range + "/" + std::to_string(bytes.size());
  return reply;
}

}  // namespace caduceus::store
