#include "servers/http/content_coding.h"

#define ZLIB_CONST
#include <zlib.h>

#include <algorithm>
#include <functional>

#include "core/base/check.h"
#include "host/files/data_file_io.h"

namespace caduceus {
namespace {

constexpr std::size_t zlib_piece = 64U << 10U, worth_compressing = 1024;
constexpr int gzip_window = MAX_WBITS + 16;
using ZlibEnd = std::unique_ptr<z_stream, int (*)(z_stream*)>;

tl::unexpected<CodingRefusal> coding_refusal(unsigned status, tl::unexpected<Failure> why) {
  return tl::unexpected(CodingRefusal{status, std::move(why).value()});
}

tl::unexpected<CodingRefusal> inflated_not_stored() { return coding_refusal(507, failure("the decompressed body could not be stored"_t)); }

// Takes the next element off a header's list, in lower case and without blanks.
std::string take_coding(std::string_view& list) {
  const std::string_view element = list.substr(0, list.find(','));
  list.remove_prefix(std::min(list.size(), element.size() + 1));
  std::string coding;
  for (const char one : element) {
    if (one != ' ' && one != '\t') coding += one >= 'A' && one <= 'Z' ? static_cast<char>(one + 32) : one;
  }
  return coding;
}

std::string_view take_zlib_piece(std::string_view& rest) {
  const std::string_view piece = rest.substr(0, zlib_piece);
  rest.remove_prefix(piece.size());
  return piece;
}

void read_from(z_stream& stream, std::string_view piece) {
  stream.next_in = reinterpret_cast<const Bytef*>(piece.data());
  stream.avail_in = static_cast<uInt>(piece.size());
}

void write_into(z_stream& stream, std::string& buffer) {
  stream.next_out = reinterpret_cast<Bytef*>(buffer.data());
  stream.avail_out = static_cast<uInt>(buffer.size());
}

// `read` returns an empty piece at the end. `write` returns false if it fails.
tl::expected<void, CodingRefusal> inflate_pieces(const std::function<std::string_view()>& read,
                                                 const std::function<bool(std::string_view)>& write, std::uint64_t most) {
  z_stream stream{};
  CHECK(inflateInit2(&stream, gzip_window) == Z_OK);
  const ZlibEnd end(&stream, inflateEnd);
  std::string buffer(zlib_piece, '\0');
  std::uint64_t total = 0;
  int state = Z_STREAM_END;  // some clients declare the coding of an empty body, too
  while (state == Z_OK || state == Z_STREAM_END) {
    if (stream.avail_in == 0) read_from(stream, read());
    if (state == Z_STREAM_END && stream.avail_in == 0) return {};
    if (state == Z_STREAM_END) inflateReset(&stream);
    write_into(stream, buffer);
    state = inflate(&stream, Z_NO_FLUSH);
    const std::string_view made(buffer.data(), buffer.size() - stream.avail_out);
    total += made.size();
    if (total > most) return coding_refusal(413, failure("the body is larger than {0} bytes when decompressed"_t, {std::to_string(most)}));
    if (!write(made)) return inflated_not_stored();
  }
  if (state == Z_BUF_ERROR) return coding_refusal(400, failure("the gzip body is cut short"_t));
  return coding_refusal(400, failure("Content-Encoding says gzip, but the body is damaged or is not gzip"_t));
}

tl::expected<void, CodingRefusal> inflate_by_way_of(const DataFile& file, const DataFile& partial, std::uint64_t most) {
  auto in = DataFileReader::open(file);
  if (!in) return inflated_not_stored();
  DataFileWriter out(partial);
  Result<SecretBytes> piece;
  std::uint64_t offset = 0;
  const auto read = [&] {
    piece = in->read(offset, zlib_piece);
    if (!piece) return std::string_view();
    offset += piece->size();
    return as_text(piece->expose());
  };
  auto inflated = inflate_pieces(read, [&](std::string_view made) { return out.add(as_bytes(made)).has_value(); }, most);
  if (!piece) return inflated_not_stored();
  if (!inflated) return inflated;
  if (!out.finish()) return inflated_not_stored();
  std::error_code error;
  std::filesystem::rename(partial.location(), file.location(), error);
  if (error) return inflated_not_stored();
  return {};
}

std::string gzip_of(std::string_view body) {
  constexpr int usual_memory = 8;
  z_stream stream{};
  CHECK(deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, gzip_window, usual_memory, Z_DEFAULT_STRATEGY) == Z_OK);
  const ZlibEnd end(&stream, deflateEnd);
  std::string gzip, buffer(zlib_piece, '\0');
  int state = Z_OK;
  while (state == Z_OK) {
    if (stream.avail_in == 0) read_from(stream, take_zlib_piece(body));
    write_into(stream, buffer);
    state = deflate(&stream, body.empty() ? Z_FINISH : Z_NO_FLUSH);
    gzip.append(buffer, 0, buffer.size() - stream.avail_out);
  }
  CHECK(state == Z_STREAM_END);
  return gzip;
}

bool is_compressible(const HttpResponse& response) {
  bool is_text = false;
  for (const auto& [name, value] : response.headers) {
    if (name == "Content-Encoding" || name == "Accept-Ranges") return false;
    const std::string_view type = std::string_view(value).substr(0, value.find_first_of("; "));
    if (name == "Content-Type") is_text = type.starts_with("text/") || type.ends_with("json") || type.ends_with("xml");
  }
  return is_text && !response.is_event_stream && response.body.size() >= worth_compressing;
}

}  // namespace

tl::expected<bool, CodingRefusal> has_gzip_body(const HttpRequest& request) {
  constexpr std::size_t most_quoted = 40;
  const std::string_view header = request.header("content-encoding");
  bool is_gzip = false;
  for (std::string_view rest = header; !rest.empty();) {
    const std::string coding = take_coding(rest);
    if (coding.empty() || coding == "identity") continue;
    if (is_gzip || (coding != "gzip" && coding != "x-gzip")) {
      std::string named(header.substr(0, most_quoted));
      std::ranges::replace_if(named, [](char one) { return one < ' ' || one > '~'; }, '?');
      return coding_refusal(415, failure("the Content-Encoding {0} is not supported: send gzip, or an uncompressed body"_t, {named}));
    }
    is_gzip = true;
  }
  return is_gzip;
}

tl::expected<std::string, CodingRefusal> inflate_body(std::string_view gzip, std::uint64_t most) {
  std::string body;
  const auto write = [&](std::string_view made) {
    body += made;
    return true;
  };
  TRY_VOID(inflate_pieces([&] { return take_zlib_piece(gzip); }, write, most));
  return body;
}

tl::expected<void, CodingRefusal> inflate_body_file(const DataFile& file, std::uint64_t most) {
  const DataFile partial = file.at(file.location().string() + ".inflating");
  auto done = inflate_by_way_of(file, partial, most);
  std::error_code ignored;
  if (!done) std::filesystem::remove(partial.location(), ignored);
  return done;
}

std::optional<bool> accepts_coding(std::string_view accept_encoding, std::string_view coding) {
  while (!accept_encoding.empty()) {
    const std::string one = take_coding(accept_encoding);
    if (one.substr(0, one.find(';')) != coding) continue;
    const std::size_t weight = one.find('=');
    return weight == std::string::npos || one.find_first_of("123456789", weight) != std::string::npos;
  }
  return std::nullopt;
}

HttpResponse compress_response(HttpResponse response, std::string_view accept_encoding) {
  if (!is_compressible(response)) return response;
  response.headers.emplace_back("Vary", "Accept-Encoding");
  if (!accepts_coding(accept_encoding, "gzip").value_or(accepts_coding(accept_encoding, "*").value_or(false))) return response;
  const auto gzip = std::make_shared<const std::string>(gzip_of(response.body));
  response.body = *gzip;
  response.holder = gzip;
  for (auto& [name, value] : response.headers) {
    if (name == "ETag" && !value.starts_with("W/")) value.insert(0, "W/");
  }
  response.headers.emplace_back("Content-Encoding", "gzip");
  return response;
}

}  // namespace caduceus
