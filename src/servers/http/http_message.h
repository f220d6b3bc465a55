// What a browser asks, and what it is answered (http_server.h).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/bytes.h"
#include "host/files/data_file_io.h"

namespace caduceus {

// A file that somebody sends here (page_service.h).
struct SentFile {
  SentFile(std::string its_id, const DataFile& its_file) : id(std::move(its_id)), file(its_file), bytes(its_file) {}

  std::string id;  // by which an operation's input names it
  DataFile file;
  DataFileWriter bytes;
};

struct HttpRequest {
  std::string method;  // "GET"
  std::string path;    // decoded, without the query: "/content/h2:1.2"; empty: it could not be decoded
  std::string query;   // as it came
  std::string from;    // the client's IP address: who connected, or whom a trusted proxy names
  std::map<std::string, std::string, std::less<>> headers;  // by their names in small letters
  std::string body;
  std::shared_ptr<SentFile> file;  // gets the body in place of `body`
  bool only_reads = false;  // The staff portal sets it for a browser that has not given the passphrase, or is in a frame.

  // Returns nothing for a header that was not sent.
  [[nodiscard]] std::string_view header(std::string_view name) const;
  // Returns a value of the query, decoded: of "name" in "?name=a%20b" this is "a b". Nothing: there is none.
  [[nodiscard]] std::optional<std::string> argument(std::string_view name) const;
  // Changes nothing: GET or HEAD.
  [[nodiscard]] bool only_looks() const { return method == "GET" || method == "HEAD"; }
};

struct HttpResponse {
  unsigned status = 200;
  std::vector<std::pair<std::string, std::string>> headers;
  std::string_view body;
  std::shared_ptr<const void> holder;  // of the body, unless that lies in the program
  bool is_event_stream = false;  // after the body comes what HttpServer::tell() says, until the reader leaves
  std::uint64_t channel = 0;     // of an event stream: it hears what is said on this channel

  [[nodiscard]] static HttpResponse of(unsigned status, std::string type, std::string body);
  [[nodiscard]] static HttpResponse of(unsigned status, std::string type, Bytes body);
};

// Returns the values that cookies of one name have in a header "Cookie".
[[nodiscard]] std::vector<std::string_view> cookies_named(std::string_view name, std::string_view header);

// Returns what a status means: "Not Found".
[[nodiscard]] std::string_view reason_of(unsigned status);

// Returns the text that "a%20b" stands for. Nothing: it is none, or has a zero byte.
[[nodiscard]] std::optional<std::string> percent_decoded(std::string_view text);
// Writes all but letters, digits and "-._~" as "%20".
[[nodiscard]] std::string percent_encoded(std::string_view text);

}  // namespace caduceus
