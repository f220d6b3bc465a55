// Content codings (RFC 9110): gzip for the bodies of requests and responses. Inflating and compressing take time in
// proportion to the body, so they belong on a worker, not on the thread of the sockets.
#pragma once

#include "core/base/result.h"
#include "host/files/data_file.h"
#include "servers/http/http_message.h"

namespace caduceus {

// Why a body was not decoded.
struct CodingRefusal {
  unsigned status = 400;  // 400: damaged or cut short; 413: too large; 415: another coding; 507: the disk failed
  Failure why;
};

// Returns whether Content-Encoding says that the body is gzip. The body need not have come yet. Errors: 415 for any
// other coding but "identity"; that response should have the header "Accept-Encoding: gzip".
[[nodiscard]] tl::expected<bool, CodingRefusal> has_gzip_body(const HttpRequest& request);

// Inflates one gzip member, or several in a row. Stops as soon as the result exceeds `most` bytes.
[[nodiscard]] tl::expected<std::string, CodingRefusal> inflate_body(std::string_view gzip, std::uint64_t most);
// Does the same in constant memory, and puts the result in the file's place, under the same key. The result is not
// synced. After an error the file is unchanged, and nothing else is left. REQUIRES: the file's writer has finished it.
[[nodiscard]] tl::expected<void, CodingRefusal> inflate_body_file(const DataFile& file, std::uint64_t most);

// Says whether Accept-Encoding allows a coding or forbids it ("gzip;q=0"). Nothing: the header does not name it.
[[nodiscard]] std::optional<bool> accepts_coding(std::string_view accept_encoding, std::string_view coding);

// Compresses text, JSON or XML of 1 KiB or more if Accept-Encoding allows gzip, and weakens its ETag. Leaves alone event
// streams, bodies that are coded already, and responses that offer ranges.
// REQUIRES: no other site can make a browser ask for this response with its cookies, since sizes reveal content (BREACH).
[[nodiscard]] HttpResponse compress_response(HttpResponse response, std::string_view accept_encoding);

}  // namespace caduceus
