#include "servers/fhir_service/fhir_request.h"

#include <algorithm>

#include "client/words/messages.h"
#include "core/clinical/text/charset.h"
#include "host/fhir/preconditions.h"
#include "host/store/durable_file.h"
#include "servers/http/page_service.h"

namespace caduceus {
namespace {

std::string in_lower_case(std::string_view text) {
  std::string lower(text);
  for (char& one : lower) one = one >= 'A' && one <= 'Z' ? static_cast<char>(one + 32) : one;
  return lower;
}

bool is_json_type(std::string_view type) {
  return type.find("json") != std::string_view::npos || type.find("*/*") != std::string_view::npos ||
         type.find("application/*") != std::string_view::npos;
}

// A form writes spaces as "+".
std::string decoded_value(std::string_view text) {
  std::string with_spaces(text);
  std::ranges::replace(with_spaces, '+', ' ');
  return percent_decoded(with_spaces).value_or("");
}

}  // namespace

std::shared_ptr<void> TokenPlaces::take(const Bytes32& token) {
  const std::scoped_lock lock(mutex_);
  if (taken_[token] >= most_) return nullptr;
  ++taken_[token];
  return {&taken_, [this, token](const void* /*taken*/) {
            const std::scoped_lock again(mutex_);
            if (--taken_[token] == 0) taken_.erase(token);
          }};
}

PostedBody::~PostedBody() {
  std::error_code ignored;
  std::filesystem::remove(file.location(), ignored);
}

std::shared_ptr<PostedBody> begin_body(const std::filesystem::path& folder, std::string_view name, Rng& rng) {
  if (!make_folder(folder)) return nullptr;
  const std::string id = to_hex(rng.bytes<16>());
  auto body = std::make_shared<PostedBody>(id, DataFile::temporary(folder / id).named(plain_name(name)));
  return body->bytes.is_open() ? body : nullptr;
}

std::string_view bearer_of(const HttpRequest& request) {
  const std::string_view header = request.header("authorization");
  constexpr std::size_t scheme = 7;  // "Bearer "
  return in_lower_case(header.substr(0, scheme)) == "bearer " ? header.substr(scheme) : std::string_view();
}

FhirResult<Posted> what_is_posted(const HttpRequest& request, std::string_view path, Language language) {
  const std::string type = in_lower_case(request.header("content-type"));
  const bool asks = path.ends_with("/_search") || path.find('$') != std::string_view::npos;
  if (asks) return Posted::form;
  if (type.starts_with("application/fhir+json") || type.starts_with("application/json") || type.starts_with("text/json")) {
    return Posted::json;
  }
  const bool is_form = type.starts_with("multipart/") || type.starts_with("application/x-www-form-urlencoded");
  if (path == "Binary" && !is_form && !type.starts_with("application/fhir+xml")) return Posted::file;
  return tl::unexpected(FhirRefusal{415, "not-supported", say(language, "the body has to be {0}"_t, {"application/fhir+json"}), {}, {}});
}

std::string default_file_name(std::string_view media_type) {
  constexpr auto endings = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"msword", ".doc"}, {"wordprocessingml", ".docx"}, {"ms-excel", ".xls"}, {"spreadsheetml", ".xlsx"}, {"presentationml", ".pptx"}});
  for (const auto& [part, ending] : endings) {
    if (media_type.find(part) != std::string_view::npos) return "document" + std::string(ending);
  }
  return "document";
}

std::string sent_name(const HttpRequest& request) {
  for (const char* parameter : {"_filename", "name"}) {
    if (const auto name = request.argument(parameter); name && !name->empty()) return *name;
  }
  const std::string_view header = request.header("content-disposition");
  constexpr std::string_view utf8 = "filename*=UTF-8''", plain = "filename=";
  if (const std::size_t at = header.find(utf8); at != std::string_view::npos) {
    const std::string_view rest = header.substr(at + utf8.size());
    return percent_decoded(rest.substr(0, rest.find(';'))).value_or("document");
  }
  const std::size_t at = header.find(plain);
  if (at == std::string_view::npos) return default_file_name(request.header("content-type"));
  std::string_view rest = header.substr(at + plain.size());
  if (!rest.starts_with('"')) return std::string(rest.substr(0, rest.find(';')));
  rest.remove_prefix(1);
  return std::string(rest.substr(0, rest.find('"')));
}

std::string FhirRequest::parameter(std::string_view name) const {
  const auto found = std::ranges::find(parameters, name, &std::pair<std::string, std::string>::first);
  return found == parameters.end() ? std::string() : found->second;
}

FhirParameters parameters_in(std::string_view query) {
  FhirParameters all;
  while (!query.empty()) {
    const std::string_view one = query.substr(0, query.find('&'));
    query.remove_prefix(std::min(query.size(), one.size() + 1));
    const std::size_t equals = std::min(one.size(), one.find('='));
    if (!one.empty()) all.emplace_back(decoded_value(one.substr(0, equals)), decoded_value(one.substr(std::min(one.size(), equals + 1))));
  }
  return all;
}

FhirRequest read_request(const HttpRequest& request, std::string_view path, std::string base, Language language) {
  FhirRequest read;
  read.method = request.method == "HEAD" ? "GET" : request.method;
  while (!path.empty()) {
    const std::string_view one = path.substr(0, path.find('/'));
    path.remove_prefix(std::min(path.size(), one.size() + 1));
    if (!one.empty()) read.path.emplace_back(one);
  }
  read.parameters = parameters_in(request.query);
  read.base = std::move(base);
  read.language = language;
  const std::string_view prefers = request.header("prefer"), accepts = request.header("accept");
  read.is_strict = prefers.find("handling=strict") != std::string_view::npos;
  read.wants_no_body = prefers.find("return=minimal") != std::string_view::npos;
  read.wants_outcome = prefers.find("return=OperationOutcome") != std::string_view::npos;
  read.wants_bytes = accepts.find("json") == std::string_view::npos && read.parameter("_format").find("json") == std::string::npos;
  read.known_versions = request.header("if-none-match");
  read.if_none_exist = request.header("if-none-exist");
  read.has_version_precondition =
      !read.known_versions.empty() || !request.header("if-match").empty() || !request.header("if-unmodified-since").empty();
  read.security_context = request.header("x-security-context");
  read.charset = clinical::charset_parameter(request.header("content-type"));
  return read;
}

FhirRefusal precondition_refusal(Language language) {
  return {412, "not-supported", in_words(language, fhir::unsupported_precondition()), fhir::precondition_reason, {}};
}

FhirResult<void> check_preconditions(const FhirRequest& request, bool creates_one) {
  if (!request.has_version_precondition && (creates_one || request.if_none_exist.empty())) return {};
  return tl::unexpected(precondition_refusal(request.language));
}

bool takes_json(const HttpRequest& request) {
  const std::string format = request.argument("_format").value_or("");
  if (!format.empty()) return is_json_type(format);
  const std::string_view accepts = request.header("accept");
  return accepts.empty() || is_json_type(accepts) || accepts.find("xml") == std::string_view::npos;
}

}  // namespace caduceus
