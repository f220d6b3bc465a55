#include "servers/http/content_coding.h"

#include <gtest/gtest.h>

#include "core/base/rng.h"
#include "host/files/data_file_io.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

std::string gzipped(const std::string& text) {
  return std::string(compress_response(HttpResponse::of(200, "application/fhir+json; charset=utf-8", text), "gzip").body);
}

// Returns the output of `printf 'hello\n' | gzip -n`.
std::string gzipped_hello() { return std::string(as_text(*from_hex("1f8b0800000000000003cb48cdc9c9e7020020303a3606000000"))); }

TEST(content_coding, inflates_each_member_that_gzip_wrote) {
  EXPECT_EQ(inflate_body(gzipped_hello() + gzipped_hello(), 12).value(), "hello\nhello\n");
  EXPECT_EQ(inflate_body(gzipped_hello() + gzipped_hello(), 11).error().status, 413U);
  EXPECT_EQ(inflate_body("", 0).value(), "");
}

TEST(content_coding, refuses_what_is_cut_short_or_damaged) {
  std::string gzip = gzipped_hello();
  for (std::size_t size = 1; size < gzip.size(); ++size) {
    EXPECT_EQ(inflate_body(gzip.substr(0, size), 100).error().why.message, "the gzip body is cut short");
  }
  EXPECT_EQ(inflate_body(gzip + "more", 100).error().status, 400U);
  EXPECT_EQ(inflate_body("{}", 100).error().status, 400U);
  gzip[19] = 'x';  // in the checksum
  EXPECT_EQ(inflate_body(gzip, 100).error().status, 400U);
}

TEST(content_coding, gives_back_bodies_of_any_size_up_to_the_limit) {
  SeededRng rng(1);
  for (const std::size_t size : {1024U, 65'535U, 65'536U, 65'537U, 1U << 20U}) {
    Bytes noise(size);
    rng.fill(noise);
    for (const std::string& text : {std::string(size, 'a'), std::string(as_text(noise))}) {
      EXPECT_EQ(inflate_body(gzipped(text), size).value(), text);
      EXPECT_EQ(inflate_body(gzipped(text), size - 1).error().status, 413U);
    }
  }
}

TEST(content_coding, replaces_a_file_only_by_the_whole_body) {
  namespace fs = std::filesystem;
  const TemporaryFolder folder;
  const DataFile file = DataFile::temporary(folder.path() / "body");
  const std::string text(300'000, 'a');
  ASSERT_TRUE(write_data_file(file, as_bytes(gzipped(text))));
  EXPECT_EQ(inflate_body_file(file, text.size() - 1).error().status, 413U);
  EXPECT_EQ(inflate_body_file(folder.path() / "missing", 1).error().status, 507U);
  EXPECT_EQ(std::distance(fs::directory_iterator(folder.path()), {}), 1);
  EXPECT_TRUE(inflate_body_file(file, text.size()).has_value());
  EXPECT_EQ(as_text(read_data_file(file, SIZE_MAX).value().expose()), text);
  EXPECT_EQ(as_text(read_data_file(file.location(), SIZE_MAX).value().expose()).find("aaaaaaaa"), std::string_view::npos);
}

TEST(content_coding, names_a_coding_that_it_does_not_read) {
  const auto is_gzip = [](const std::string& coding) {
    HttpRequest request;
    request.headers["content-encoding"] = coding;
    return has_gzip_body(request);
  };
  for (const char* const coding : {"", "identity"}) EXPECT_FALSE(is_gzip(coding).value());
  for (const char* const coding : {"GZip", "x-gzip", "identity, gzip"}) EXPECT_TRUE(is_gzip(coding).value());
  for (const char* const coding : {"br", "deflate", "gzip, gzip"}) {
    EXPECT_EQ(is_gzip(coding).error().status, 415U);
    EXPECT_NE(is_gzip(coding).error().why.message.find(coding), std::string::npos);
  }
}

TEST(content_coding, compresses_only_whole_texts_for_a_client_that_accepts_it) {
  const std::string text(2000, 'a');
  HttpResponse plain = HttpResponse::of(200, "text/plain", text);
  for (const char* const accepted : {"br, GZIP ; q=0.5", "*"}) EXPECT_LT(compress_response(plain, accepted).body.size(), 100U);
  for (const char* const accepted : {"", "identity", "*, gzip;q=0.0"}) EXPECT_EQ(compress_response(plain, accepted).body, text);
  EXPECT_EQ(compress_response(HttpResponse::of(200, "image/png", text), "gzip").body, text);
  plain.headers.emplace_back("Accept-Ranges", "bytes");
  EXPECT_EQ(compress_response(plain, "gzip").body, text);
}

}  // namespace
}  // namespace caduceus
