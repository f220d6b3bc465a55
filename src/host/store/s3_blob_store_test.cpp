// Tests how an S3 service is named, and what is made of its answers.
#include "host/store/s3_blob_store.h"

#include <gtest/gtest.h>

#include <fstream>

#include "host/store/s3_answer.h"
#include "host/store/s3_client.h"
#include "test/store/blob_store_world.h"
#include "test/store/s3_mock.h"
#include "test/temporary_folder.h"

namespace caduceus::store {
namespace {

using std::filesystem::perms;

TEST(s3_service, has_tls_a_bucket_and_a_region) {
  const S3Service good{.endpoint = "https://s3.example.org:9000", .bucket = "h1-records"};
  EXPECT_TRUE(good.check());
  const auto why_not = [&](auto change) {
    S3Service service = good;
    change(service);
    const auto checked = service.check();
    return checked ? "" : checked.error().message;
  };
  for (const char* const bad :
       {"http://s3.example.org", "s3.example.org", "https://", "https://a/b", "https://user@a", "https://a?b", ""}) {
    EXPECT_EQ(why_not([&](S3Service& one) { one.endpoint = bad; }),
              "an S3 endpoint is \"https://HOST\" or \"https://HOST:PORT\", not \"" + std::string(bad) + "\"");
  }
  for (const std::string& bad : {std::string("ab"), std::string("a/b"), std::string("A-bucket"), std::string(64, 'a')}) {
    EXPECT_EQ(why_not([&](S3Service& one) { one.bucket = bad; }),
              "a bucket's name has 3 to 63 lower-case letters, digits, dots and hyphens; \"" + bad + "\" is not valid");
  }
  EXPECT_NE(why_not([](S3Service& one) { one.region = "eu:west"; }), "");
}

class s3_credentials : public testing::Test {
 protected:
  std::filesystem::path write(const std::string& text, perms mode = perms::owner_read | perms::owner_write) const {
    std::ofstream(path) << text;
    std::filesystem::permissions(path, mode);
    return path;
  }
  static std::string text(const SecretBytes& zero_ended) { return reinterpret_cast<const char*>(zero_ended.expose().data()); }
  TemporaryFolder folder;
  std::filesystem::path path = folder.path() / "keys";
};

TEST_F(s3_credentials, are_read_as_other_programs_write_them) {
  const auto found = load_s3_credentials(write(
      "# mine\n[default]\naws_access_key_id = AKIA1\r\nregion=x\naws_secret_access_key=a/b+c==\n[other]\naws_access_key_id = AKIA2\n"));
  ASSERT_TRUE(found) << found.error().message;
  EXPECT_EQ(text(found->access_key), "AKIA1");
  EXPECT_EQ(text(found->secret_key), "a/b+c==");
  EXPECT_EQ(found->session_token.size(), 0U);
}

TEST_F(s3_credentials, are_those_of_one_profile_with_its_token) {
  const std::string first = "[default]\nregion = x\n[h1]\naws_access_key_id = A1\naws_secret_access_key = b1\n";
  const std::string second = "[h2]\naws_access_key_id = A2\naws_secret_access_key = b2\naws_session_token = t2\n";
  const auto without = load_s3_credentials(write(first + second));
  ASSERT_TRUE(without) << without.error().message;
  EXPECT_EQ(text(without->access_key), "A1");
  EXPECT_EQ(without->session_token.size(), 0U) << "it is of other credentials";
  const auto with = load_s3_credentials(write(second + first));
  ASSERT_TRUE(with) << with.error().message;
  EXPECT_EQ(as_text(with->session_token.expose()), "t2");
}

TEST_F(s3_credentials, say_what_is_missing) {
  const std::string none =
      path.string() + " has no credentials for S3: write two lines, aws_access_key_id = … and aws_secret_access_key = …";
  for (const char* const bad :
       {"", "AKIA1\nabc\n", "aws_access_key_id = AKIA1\n", "aws_access_key_id = AKIA1\naws_secret_access_key =\n"}) {
    EXPECT_EQ(load_s3_credentials(write(bad)).error().message, none);
  }
}

TEST_F(s3_credentials, are_their_owners_alone) {
  write("aws_access_key_id = a\naws_secret_access_key = b\n", perms::owner_read | perms::group_read);
  const S3Service service{.endpoint = "https://127.0.0.1:1", .bucket = "bucket", .credentials = path};
  EXPECT_EQ(open_s3_blob_store(service).error().message,
            path.string() + " can be read by other users; if it is yours, run: chmod 600 " + path.string() +
                ". If that has no effect, the disk does not support permissions (SMB, FAT, NTFS): keep the file on another disk");
}

TEST(s3_answer, is_of_its_kind_or_none) {
  const auto error = parse_s3_error(as_bytes("<Error><Code>NoSuchKey</Code><Message>a\x01" + std::string(300, 'b') + "</Message></Error>"));
  EXPECT_EQ(error.code, "NoSuchKey");
  EXPECT_EQ(error.message, "a?" + std::string(198, 'b'));
  EXPECT_EQ(parse_s3_error(as_bytes("<html>no</html>")).code, "");
  const auto objects = parse_s3_objects(as_bytes(
      "<ListBucketResult><IsTruncated>true</IsTruncated><Contents><Key>a</Key></Contents>" "<NextContinuationToken>t</NextContinuationToken></ListBucketResult>"));
  ASSERT_TRUE(objects);
  EXPECT_EQ(objects->keys, std::vector<std::string>{"a"});
  EXPECT_EQ(objects->next, "t");
  EXPECT_FALSE(parse_s3_objects(as_bytes("<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"))) << "without an end";
  EXPECT_FALSE(parse_s3_uploads(as_bytes("<ListBucketResult></ListBucketResult>")));
  EXPECT_FALSE(is_s3_upload_complete(as_bytes("<Error><Code>InternalError</Code></Error>"))) << "with the status 200, too";
  EXPECT_TRUE(is_s3_upload_complete(as_bytes("<CompleteMultipartUploadResult/>")));
}

TEST(s3_answer, has_an_etag_of_any_visible_characters) {
  for (const char* const etag : {"\"0cc175b9-2\"", "\"a/b+c==\"", "W/\"x:y_z\""}) EXPECT_EQ(s3_etag(etag), etag);
  for (const char* const bad : {"\"a b\"", "\"a\r\nHost: b\"", "\"\xc3\xa9\""}) EXPECT_EQ(s3_etag(bad), "");
}

using Reply = S3Mock::Reply;
using Request = S3Mock::Request;

class MockOfBlobs final : public BlobPlace {
 public:
  static std::unique_ptr<BlobPlace> make() { return std::make_unique<MockOfBlobs>(); }
  [[nodiscard]] Result<std::unique_ptr<BlobStore>> open() const override { return open_s3_blob_store(mock_.service()); }
  [[nodiscard]] std::size_t stream_memory() const override { return 16U << 20U; }

 private:
  S3Mock mock_;
};
INSTANTIATE_TEST_SUITE_P(s3_mock, blob_store, testing::Values(&MockOfBlobs::make));

constexpr BlobId one_object{0x3f, 1};
constexpr std::size_t long_size = (5U << 20U) + 1;  // of a blob that goes up in parts

// Tests what S3 services answer beside what is asked of them. test/store/s3_mock.h answers as their documentation says.
class s3_client : public testing::Test {
 protected:
  // Answers once, to the first request of which this is true.
  template <class IsAbout>
  void answer_once(IsAbout is_about, Reply reply) {
    mock.answer_by([=, is_due = std::make_shared<std::atomic<bool>>(true)](const Request& request) -> std::optional<Reply> {
      return is_about(request) && is_due->exchange(false) ? std::optional(reply) : std::nullopt;
    });
  }
  void answer_always(Reply reply) {
    mock.answer_by([=](const Request& /*any*/) { return std::optional(reply); });
  }
  std::unique_ptr<BlobStore> open() const {
    auto opened = open_s3_blob_store(mock.service());
    EXPECT_TRUE(opened) << opened.error().message;
    return opened ? *std::move(opened) : nullptr;
  }
  std::string why_not() const {
    const auto opened = open_s3_blob_store(mock.service());
    return opened ? "" : opened.error().message;
  }
  std::string endpoint() const { return mock.service().endpoint; }
  std::string place() const { return "s3://h1-records at " + endpoint(); }

  S3Mock mock;
};

bool is_put(const Request& request) { return request.method == "PUT"; }
bool is_completion(const Request& request) { return request.method == "POST" && request.query.starts_with("uploadId="); }

TEST_F(s3_client, tries_again_what_passes_whatever_its_status) {
  const auto blobs = open();
  const std::vector<Reply> passing{S3Mock::refusal(400, "RequestTimeout"), S3Mock::refusal(409, "OperationAborted"),
                                   S3Mock::refusal(503, "SlowDown"), Reply{.status = 502}};
  for (std::size_t i = 0; i < passing.size(); ++i) {
    answer_once(is_put, passing[i]);
    const auto done = put(*blobs, {static_cast<Byte>(i)}, content(10));
    EXPECT_TRUE(done) << done.error().message;
  }
}

TEST_F(s3_client, looks_before_it_writes_where_a_service_ignores_or_refuses_conditions) {
  Byte n = 0;
  for (const Reply& reply : {Reply{}, S3Mock::refusal(501, "NotImplemented"), S3Mock::refusal(400, "NotImplemented")}) {
    mock.answer_by([=](const Request& request) { return request.headers.contains("if-none-match") ? std::optional(reply) : std::nullopt; });
    const auto blobs = open();
    EXPECT_FALSE(blobs->creates_atomically().value());
    EXPECT_TRUE(blobs->create_if_absent({++n}, as_bytes("first")).value());
    EXPECT_FALSE(blobs->create_if_absent({n}, as_bytes("other")).value());
  }
}

TEST_F(s3_client, sends_a_checksum_and_keeps_to_its_prefix) {
  S3Service service = mock.service();
  service.prefix = "h1/journal/";
  const auto blobs = open_s3_blob_store(service, BlobAccess::shared).value();
  ASSERT_TRUE(put(*open(), {7}, content(1)) && put(*blobs, one_object, as_bytes("abc")));
  EXPECT_EQ(mock.requests().back().headers.at("content-md5"), "kAFQmDzST7DWlj99KOF/cg==");
  EXPECT_EQ(ids_of(*blobs), BlobIds{one_object});
  EXPECT_EQ(ids_of(*open()).size(), 1U);
}

TEST_F(s3_client, tries_once_what_does_not_pass) {
  for (const Reply& reply : {S3Mock::refusal(501, "NotImplemented"), S3Mock::refusal(400, "InvalidRequest")}) {
    answer_always(reply);
    EXPECT_FALSE(S3Client::make(mock.service()).value()->ask({.key = "a"}));
    EXPECT_EQ(mock.requests().size(), 1U) << reply.body;
  }
}

TEST_F(s3_client, completes_again_what_failed_after_its_status_was_200) {
  const auto blobs = open();
  answer_once(is_completion, S3Mock::refusal(200, "InternalError"));
  const auto done = put(*blobs, one_object, content(long_size));
  EXPECT_TRUE(done) << done.error().message;
  EXPECT_EQ(get(*blobs, one_object), content(long_size));
}

TEST_F(s3_client, waits_longer_than_its_patience_for_a_completion_that_the_service_works_on) {
  const auto blobs = open();
  Reply slow = S3Mock::refusal(200, "InternalError");
  slow.work = mock.service().patience + std::chrono::milliseconds(500);
  answer_once(is_completion, slow);
  const auto done = put(*blobs, one_object, content(long_size));
  EXPECT_TRUE(done) << done.error().message;
  EXPECT_EQ(get(*blobs, one_object), content(long_size));
}

TEST_F(s3_client, names_the_bucket_in_the_host_where_a_service_demands_it) {
  for (const char* const code :
       {"SecondLevelDomainForbidden", "VirtualHostDomainRequired", "PathStyleDomainForbidden", "InvalidPathAccess"}) {
    mock.answer_by([=](const Request& request) -> std::optional<Reply> {
      if (request.headers.at("host").starts_with("h1-records.localhost:")) return std::nullopt;
      return S3Mock::refusal(403, code);
    });
    const auto blobs = open();
    ASSERT_TRUE(blobs);
    EXPECT_TRUE(put(*blobs, one_object, content(long_size)));
    EXPECT_EQ(get(*blobs, one_object), content(long_size));
    EXPECT_TRUE(blobs->erase(one_object));
    const auto requests = mock.requests();
    EXPECT_EQ(requests.at(1).target, "/?uploads=");
    EXPECT_EQ(std::ranges::count_if(requests, [](const Request& each) { return each.target.starts_with("/h1-records"); }), 1) << code;
  }
}

TEST_F(s3_client, opens_a_bucket_of_a_service_that_lists_no_uploads) {
  mock.answer_by([](const Request& request) -> std::optional<Reply> {
    if (request.query != "uploads=" || !request.key.empty()) return std::nullopt;
    return S3Mock::refusal(501, "NotImplemented");
  });
  const auto blobs = open();
  ASSERT_TRUE(blobs);
  EXPECT_TRUE(put(*blobs, one_object, content(10)));
}

TEST_F(s3_client, goes_on_in_a_list_of_uploads_by_the_key_alone) {
  const std::string key(64, 'a');
  mock.answer_by([=](const Request& request) -> std::optional<Reply> {
    if (request.query != "uploads=") return std::nullopt;
    return Reply{.body = "<ListMultipartUploadsResult><IsTruncated>true</IsTruncated><NextKeyMarker>" + key +
                         "</NextKeyMarker></ListMultipartUploadsResult>"};
  });
  ASSERT_TRUE(open());
  EXPECT_EQ(mock.requests().at(1).query, "key-marker=" + key + "&uploads=");
}

TEST_F(s3_client, signs_with_the_token_of_temporary_credentials_and_with_new_ones_once_they_are_written) {
  const auto client = S3Client::make(mock.service()).value();
  ASSERT_TRUE(client->ask({.key = "a"}));
  const Request without = mock.requests().at(0);
  EXPECT_FALSE(without.headers.contains("x-amz-security-token"));
  mock.write_credentials("aws_access_key_id = new\naws_secret_access_key = b\naws_session_token = IQoJ/b3+c==\n");
  ASSERT_TRUE(client->ask({.key = "a"}));
  const Request with = mock.requests().at(0);
  EXPECT_EQ(with.headers.at("x-amz-security-token"), "IQoJ/b3+c==");
  const std::string& signature = with.headers.at("authorization");
  EXPECT_NE(signature.find("Credential=new/"), std::string::npos) << signature;
  EXPECT_NE(signature.find(";x-amz-security-token"), std::string::npos) << signature;

  std::filesystem::remove(mock.credentials());
  EXPECT_TRUE(client->ask({.key = "a"})) << "with the last ones";
}

TEST_F(s3_client, says_what_to_do_about_a_refusal) {
  answer_always(S3Mock::refusal(403, "AccessDenied"));
  EXPECT_EQ(
      why_not(),
      "blobs: the user of " + mock.credentials().string() + " may not use " + place() +
          ": allow it s3:GetObject, s3:PutObject, s3:DeleteObject, s3:AbortMultipartUpload, s3:ListBucket and " "s3:ListBucketMultipartUploads there");
  answer_always(S3Mock::refusal(301, "PermanentRedirect", "<Endpoint>h1-records.s3.eu-west-1.amazonaws.com</Endpoint>"));
  EXPECT_EQ(
      why_not(),
      "blobs: " + place() +
          " is elsewhere: give --s3-endpoint https://s3.eu-west-1.amazonaws.com, and its region with --s3-region " "(PermanentRedirect)");
  answer_always(S3Mock::refusal(400, "AuthorizationHeaderMalformed", "<Region>garage</Region>"));
  EXPECT_EQ(why_not(), "blobs: the region of " + place() + " is garage, not us-east-1: give it with --s3-region");
  answer_always(S3Mock::refusal(400, "ExpiredToken"));
  EXPECT_EQ(why_not(), "blobs: the temporary credentials of " + mock.credentials().string() +
                           " are over (ExpiredToken): write new ones there, aws_session_token with them");
}

}  // namespace

}  // namespace caduceus::store
