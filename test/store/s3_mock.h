// An S3 service in this process: one bucket in memory, over TLS on 127.0.0.1. A test may answer in its place.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "host/store/s3_blob_store.h"
#include "test/temporary_folder.h"

namespace caduceus::store {

class S3Mock {
 public:
  struct Request {
    std::string method, target;                  // "/bucket/key?query", as it came
    std::map<std::string, std::string> headers;  // their names in small letters
    std::string body;
    std::string key, query;  // of the bucket
  };
  struct Reply {
    int status = 200;
    std::string body{};
    std::map<std::string, std::string> headers{};
    std::chrono::milliseconds work{0};  // white space now and then for so long, before the body
  };
  // Nothing: the service answers as usual.
  using Answer = std::function<std::optional<Reply>(const Request&)>;

  S3Mock();
  S3Mock(const S3Mock&) = delete;
  S3Mock& operator=(const S3Mock&) = delete;
  ~S3Mock();

  // How it is reached, with credentials that have no token.
  [[nodiscard]] S3Service service() const;
  [[nodiscard]] std::filesystem::path credentials() const { return folder_.path() / "credentials"; }
  void write_credentials(const std::string& text) const;

  void answer_by(Answer answer);
  // What has come since it was asked last.
  [[nodiscard]] std::vector<Request> requests();

  static Reply refusal(int status, const std::string& code, const std::string& more = "");

 private:
  struct Tls;
  struct Upload {
    std::string key;
    std::map<int, std::string> parts;
  };

  void serve(int socket);
  Reply reply(Request& request);
  Reply about_bucket(const Request& request);
  Reply about_upload(const Request& request);
  Reply about_object(const Request& request);

  TemporaryFolder folder_;
  std::unique_ptr<Tls> tls_;
  int listener_ = -1;
  std::uint16_t port_ = 0;
  std::thread accepting_;

  std::mutex mutex_;  // of all that follows
  std::vector<int> open_;
  std::vector<std::thread> serving_;
  Answer answer_;
  std::vector<Request> requests_;
  std::map<std::string, std::string> objects_;
  std::map<std::string, Upload> uploads_;
  std::size_t begun_ = 0;
};

}  // namespace caduceus::store
