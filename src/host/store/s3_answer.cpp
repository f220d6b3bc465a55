#include "host/store/s3_answer.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <pugixml.hpp>
#include <string_view>

namespace caduceus::store {
namespace {

constexpr std::size_t most_words = 200, most_name = 1024;

// Answer is the root element of this name. It has no children if the root has another name, or this is no XML. pugixml
// knows no entities but XML's own five, so that nothing grows, and does not recurse.
class Answer {
 public:
  Answer(ByteView xml, const char* root) {
    if (document_.load_buffer(xml.data(), xml.size())) root_ = document_.child(root);
  }
  [[nodiscard]] const pugi::xml_node& root() const { return root_; }
  [[nodiscard]] bool is_there() const { return !root_.empty(); }

 private:
  pugi::xml_document document_;
  pugi::xml_node root_;
};

std::string visible(const char* text) {
  std::string shown(text, ::strnlen(text, most_words));
  for (char& c : shown) {
    if (c < ' ' || c > '~') c = '?';
  }
  return shown;
}

// Returns true if the text is a name of 1 to 1024 bytes.
bool is_name(const std::string& text) { return !text.empty() && text.size() <= most_name; }

bool is_true(const pugi::xml_node& node) { return std::strcmp(node.child_value(), "true") == 0; }

template <std::size_t count>
bool is_among(const std::string& code, const std::array<std::string_view, count>& codes) {
  return std::ranges::find(codes, code) != codes.end();
}

// Returns the address without its bucket, as --s3-endpoint takes it.
std::string address_of(const S3Service& service, std::string_view host) {
  const std::string bucket = service.bucket + ".";
  if (host.starts_with(bucket)) host.remove_prefix(bucket.size());
  return "https://" + std::string(host);
}

}  // namespace

S3Error parse_s3_error(ByteView xml) {
  const Answer answer(xml, "Error");
  const auto said = [&](const char* name) { return visible(answer.root().child_value(name)); };
  return {said("Code"), said("Message"), said("Endpoint"), said("Region")};
}

std::optional<S3Objects> parse_s3_objects(ByteView xml) {
  const Answer answer(xml, "ListBucketResult");
  if (!answer.is_there()) return std::nullopt;
  S3Objects objects;
  for (const pugi::xml_node& one : answer.root().children("Contents")) {
    objects.keys.emplace_back(one.child_value("Key"));
    if (!is_name(objects.keys.back())) return std::nullopt;
  }
  if (is_true(answer.root().child("IsTruncated"))) {
    objects.next = answer.root().child_value("NextContinuationToken");
    if (!is_name(objects.next)) return std::nullopt;
  }
  return objects;
}

std::optional<S3Uploads> parse_s3_uploads(ByteView xml) {
  const Answer answer(xml, "ListMultipartUploadsResult");
  if (!answer.is_there()) return std::nullopt;
  S3Uploads found;
  for (const pugi::xml_node& one : answer.root().children("Upload")) {
    found.uploads.push_back({one.child_value("Key"), one.child_value("UploadId")});
    if (!is_name(found.uploads.back().key) || !is_name(found.uploads.back().id)) return std::nullopt;
  }
  if (is_true(answer.root().child("IsTruncated"))) {
    found.next = {answer.root().child_value("NextKeyMarker"), answer.root().child_value("NextUploadIdMarker")};
    if (!is_name(found.next->key) || found.next->id.size() > most_name) return std::nullopt;
  }
  return found;
}

std::optional<std::string> parse_s3_upload_id(ByteView xml) {
  std::string id = Answer(xml, "InitiateMultipartUploadResult").root().child_value("UploadId");
  return is_name(id) ? std::optional(std::move(id)) : std::nullopt;
}

bool is_s3_upload_complete(ByteView xml) { return Answer(xml, "CompleteMultipartUploadResult").is_there(); }

std::string s3_etag(std::string_view etag) {
  const auto is_visible = [](char c) { return c > ' ' && c <= '~'; };
  return etag.size() <= most_name && std::ranges::all_of(etag, is_visible) ? std::string(etag) : "";
}

std::uint64_t s3_object_size(std::string_view content_range, std::string_view content_length) {
  const auto slash = content_range.find('/');
  const std::string_view text = slash == std::string_view::npos ? content_length : content_range.substr(slash + 1);
  std::uint64_t size = 0;
  std::from_chars(text.data(), text.data() + text.size(), size);
  return size;
}

bool may_pass(long status, const S3Error& error) {
  constexpr long not_implemented = 501;
  constexpr std::array<std::string_view, 7> passing{
      "RequestTimeout", "OperationAborted", "InternalError", "ServiceUnavailable", "SlowDown", "Throttling", "ConditionalRequestConflict"};
  if (status == not_implemented || error.code == "NotImplemented") return false;
  return status == 408 || status == 429 || status >= 500 || is_among(error.code, passing);
}

bool wants_bucket_in_host(const S3Error& error) {
  // These are the words of Alibaba's OSS, Huawei's OBS, Tencent's COS and Volcano's TOS.
  constexpr std::array<std::string_view, 4> codes{"SecondLevelDomainForbidden", "VirtualHostDomainRequired", "PathStyleDomainForbidden",
                                                  "InvalidPathAccess"};
  return is_among(error.code, codes);
}

std::string explain_refused(const S3Service& service, long status, const S3Error& error) {
  const std::string& code = error.code;
  const std::string place = "s3://" + service.bucket + " at " + service.endpoint, credentials = service.credentials.string();
  if (code == "NoSuchBucket") {
    return "the bucket " + service.bucket + " does not exist at " + service.endpoint + ": create it, for example with: aws s3 mb s3://" +
           service.bucket + " --endpoint-url " + service.endpoint;
  }
  if (code == "InvalidAccessKeyId" || code == "SignatureDoesNotMatch") {
    return service.endpoint + " does not know the credentials of " + credentials + " (" + code + ")";
  }
  if (code == "ExpiredToken" || code == "InvalidToken") {
    return "the temporary credentials of " + credentials + " are over (" + code + "): write new ones there, aws_session_token with them";
  }
  if (code == "AccessDenied") {
    return "the user of " + credentials + " may not use " + place +
           ": allow it s3:GetObject, s3:PutObject, s3:DeleteObject, s3:AbortMultipartUpload, s3:ListBucket and s3:ListBucketMultipartUploads " "there";
  }
  if (code == "RequestTimeTooSkewed") return "the clock of " + service.endpoint + " and this machine's differ too much: set them";
  if (code == "AuthorizationHeaderMalformed" && !error.region.empty() && error.region != service.region) {
    return "the region of " + place + " is " + error.region + ", not " + service.region + ": give it with " + service.options + "-region";
  }
  if (!error.endpoint.empty()) {
    return place + " is elsewhere: give " + service.options + "-endpoint " + address_of(service, error.endpoint) +
           ", and its region with " + service.options + "-region (" + code + ")";
  }
  if (code.empty()) return service.endpoint + " answered with HTTP status " + std::to_string(status);
  return place + " refused: " + code + (error.message.empty() ? "" : ": " + error.message);
}

}  // namespace caduceus::store
