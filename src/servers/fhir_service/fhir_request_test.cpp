#include "servers/fhir_service/fhir_request.h"

#include <gtest/gtest.h>

#include "test/temporary_folder.h"

namespace caduceus {
namespace {

HttpRequest with(const std::string& header, const std::string& value, const std::string& query = "") {
  HttpRequest request;
  request.method = "POST";
  request.query = query;
  request.headers[header] = value;
  return request;
}

TEST(fhir_admission, a_token_has_so_many_places) {
  TokenPlaces places(2);
  const Bytes32 one{1}, other{2};
  auto first = places.take(one);
  const auto second = places.take(one);
  EXPECT_TRUE(first && second);
  EXPECT_FALSE(places.take(one));
  EXPECT_TRUE(places.take(other));
  first.reset();
  EXPECT_TRUE(places.take(one));
}

TEST(fhir_admission, a_body_is_never_plain_and_goes_with_its_request) {
  const TemporaryFolder folder;
  SeededRng rng(7);
  auto body = begin_body(folder.path() / "sent", "../..//letter \u202Efdp.exe", rng);
  ASSERT_TRUE(body);
  ASSERT_TRUE(body->bytes.add(as_bytes("fever")) && body->bytes.finish());
  const std::filesystem::path path = body->file.location();
  EXPECT_EQ(path, folder.path() / "sent" / body->id);
  EXPECT_EQ(body->file.path(), "_..__letter fdp.exe") << "a name leads nowhere";
  EXPECT_EQ(as_text(read_data_file(body->file, 5).value().expose()), "fever");
  EXPECT_EQ(as_text(read_data_file(path, 100).value().expose()).find("fever"), std::string_view::npos);
  std::shared_ptr<SentFile> as_the_server_has_it = std::exchange(body, nullptr);
  EXPECT_TRUE(std::filesystem::exists(path));
  as_the_server_has_it.reset();
  EXPECT_FALSE(std::filesystem::exists(path));
}

TEST(fhir_admission, reads_tokens_and_names) {
  EXPECT_EQ(bearer_of(with("authorization", "bearer abc")), "abc");
  for (const char* other : {"", "Basic abc", "Bearer", "abc"}) EXPECT_EQ(bearer_of(with("authorization", other)), "") << other;
  EXPECT_EQ(sent_name(with("content-disposition", "attachment; filename=\"a b.pdf\"; size=3")), "a b.pdf");
  EXPECT_EQ(sent_name(with("content-disposition", "attachment; filename=a.pdf;x=1")), "a.pdf");
  EXPECT_EQ(sent_name(with("content-disposition", "attachment; filename*=UTF-8''%E4%BC%A4.png")), "伤.png");
  EXPECT_EQ(sent_name(with("content-disposition", "attachment; filename=a.pdf", "_filename=b.pdf")), "b.pdf");
  EXPECT_EQ(sent_name(with("accept", "*/*")), "document");
}

TEST(fhir_admission, takes_json_forms_and_files) {
  const auto posted = [](const std::string& type, const std::string& path) {
    const auto what = what_is_posted(with("content-type", type), path, Language::english);
    return what ? static_cast<int>(*what) : -static_cast<int>(what.error().status);
  };
  EXPECT_EQ(posted("application/fhir+json; charset=UTF-8", ""), static_cast<int>(Posted::json));
  EXPECT_EQ(posted("application/json", "Binary"), static_cast<int>(Posted::json));
  EXPECT_EQ(posted("application/pdf", "Binary"), static_cast<int>(Posted::file));
  EXPECT_EQ(posted("application/x-www-form-urlencoded", "Observation/_search"), static_cast<int>(Posted::form));
  EXPECT_EQ(posted("application/fhir+json", "Patient/4f/$everything"), static_cast<int>(Posted::form));
  for (const char* type : {"application/fhir+xml", "multipart/form-data; boundary=x", ""})
    EXPECT_EQ(posted(type, "Observation"), -415) << type;
  EXPECT_EQ(posted("application/pdf", "Observation"), -415);
}

// HAPI's client takes XML and JSON alike.
TEST(fhir_admission, answers_json_to_who_takes_it) {
  EXPECT_TRUE(takes_json(with("accept", "application/fhir+xml;q=1.0, application/fhir+json;q=1.0")));
  EXPECT_TRUE(takes_json(with("accept", "*/*")) && takes_json(with("host", "a")) && takes_json(with("accept", "application/pdf")));
  EXPECT_TRUE(takes_json(with("accept", "application/fhir+xml", "_format=json")));
  EXPECT_FALSE(takes_json(with("accept", "application/fhir+xml")));
  EXPECT_FALSE(takes_json(with("accept", "*/*", "_format=xml")));
}

}  // namespace
}  // namespace caduceus
