#include "servers/hospital_fhir/feed_server.h"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "client/consortium/member.h"
#include "client/hospital/people/hospital_invite.h"
#include "client/hospital/session/patient_numbers.h"
#include "core/base/version.h"
#include "host/fhir/json_text.h"
#include "host/fhir/validate.h"
#include "host/files/data_file_io.h"
#include "host/formats/common/text_decoding.h"
#include "host/runtime/system.h"
#include "servers/fhir_service/fhir_listener.h"
#include "servers/fhir_service/fhir_server.h"
#include "servers/hospital_fhir/feed_call.h"
#include "servers/hospital_fhir/system_tokens.h"
#include "servers/http/content_coding.h"
#include "servers/http/page_responses.h"

namespace caduceus {
namespace {

constexpr const char* feed_bodies = "fhir-bodies";  // in the hospital's directory

Failure how_to_get_token() { return Failure("send Authorization: Bearer TOKEN, with a valid token from caduceus hospital token make"_t); }
Failure only_writes() {
  return Failure("this address only takes POST, PUT and DELETE. Reading needs the patient's consent: use a doctor's FHIR API"_t);
}

FhirJson codes_of(std::initializer_list<const char*> codes) {
  FhirJson all = FhirJson::array();
  for (const char* code : codes) all.push_back({{"code", code}});
  return all;
}

FhirJson writable_resources() {
  std::set<std::string> types{"Binary",       "Bundle",  "Device",       "Location",         "Medication",
                              "Organization", "Patient", "Practitioner", "PractitionerRole", "Substance"};
  const nlohmann::json tables = fhir::definition_tables();
  for (const auto& one : tables.at("patients").items()) types.insert(one.key());
  FhirJson all = FhirJson::array();
  for (const std::string& type : types) {
    FhirJson one{
        {"type", type}, {"interaction", codes_of({"create", "update", "delete"})}, {"versioning", "no-version"}, {"updateCreate", true}};
    if (type != "Binary") one.update({{"conditionalCreate", true}, {"conditionalUpdate", true}, {"conditionalDelete", "single"}});
    for (const std::string name : {"joined", "invite"}) {
      if (type == "Patient") one["operation"].push_back({{"name", name}, {"definition", "caduceus:operation:" + name}});
    }
    all.push_back(std::move(one));
  }
  return all;
}

FhirJson feed_capabilities(const FhirRequest& request) {
  static const FhirJson resources = writable_resources();
  return {{"resourceType", "CapabilityStatement"},
          {"status", "active"},
          {"date", "2026-12-28"},
          {"kind", "instance"},
          {"software", {{"name", "Caduceus"}, {"version", release_version()}}},
          {"implementation", {{"description", in_words(request.language, only_writes())}, {"url", request.base}}},
          {"fhirVersion", "4.0.1"},
          {"format", FhirJson::array({"application/fhir+json", "json"})},
          {"rest", list_of({{"mode", "server"},
                            {"security", {{"description", in_words(request.language, how_to_get_token())}}},
                            {"resource", resources},
                            {"interaction", codes_of({"transaction", "batch"})}})}};
}

struct FeedRoute {
  SystemScope scope;
  FhirResult<HttpResponse> (*answer)(const FeedCall&) = nullptr;
};

std::optional<FeedRoute> route_of(const FhirRequest& request) {
  const std::vector<std::string>& path = request.path;
  const bool is_post = request.method == "POST";
  const std::string operation = path.size() == 2 && path.front() == "Patient" ? path.back() : "";
  if (operation == "$joined" && (is_post || request.method == "GET")) return FeedRoute{members_scope, answer_joined};
  if (operation == "$invite" && is_post) return FeedRoute{invite_scope, answer_invite};
  const bool changes = (request.method == "PUT" || request.method == "DELETE") && !path.empty() && path.size() <= 2;
  const bool creates = is_post && (path.empty() || (path.size() == 1 && path.front().find_first_of("$_") != 0));
  return changes || creates ? std::optional(FeedRoute{write_scope, answer_write}) : std::nullopt;
}

bool has_feed_body(const HttpRequest& http) { return http.method == "POST" || http.method == "PUT"; }
bool has_json_body(const HttpRequest& http) { return what_is_posted(http, "", Language::english) == Posted::json; }
std::uint64_t most_body(const FhirRequest& request) { return request.is_file ? FhirServer::most_file : fhir::most_bundle_size; }

tl::unexpected<FhirRefusal> feed_refusal(unsigned status, const char* code, std::string text) {
  return tl::unexpected(FhirRefusal{status, code, std::move(text), {}, {}});
}

// Inflates the body. Returns it as UTF-8 unless it is a file.
FhirResult<std::string> decoded_body(const HttpRequest& http, const FhirRequest& request) {
  if (request.body.empty()) return std::string();
  if (has_gzip_body(http).value_or(false)) {
    const auto inflated = inflate_body_file(request.body, most_body(request));
    if (!inflated) return feed_refusal(inflated.error().status, "structure", in_words(request.language, inflated.error().why));
  }
  if (request.is_file) return std::string();
  const auto bytes = read_data_file(request.body, fhir::most_bundle_size);
  if (!bytes) return feed_refusal(503, "transient", in_words(request.language, bytes.error()));
  auto text = formats::decoded_json(as_text(bytes->expose()));
  if (!text) return feed_refusal(400, "structure", in_words(request.language, text.error()));
  return *std::move(text);
}

}  // namespace

class FeedServer::Service final : public HttpService {
 public:
  Service(HospitalFolder folder, Network network, MemberSecrets hospital, Language language, std::string charset,
          const std::string& address)
      : folder_(std::move(folder)),
        network_(std::move(network)),
        hospital_(std::move(hospital)),
        language_(language),
        charset_(std::move(charset)),
        address_(address) {}

  // Removes the bodies that a crash has left.
  void start() {
    std::error_code ignored;
    std::filesystem::remove_all(folder_.path() / feed_bodies, ignored);
    workers_ = std::make_unique<boost::asio::thread_pool>(workers);
  }
  void stop() { workers_.reset(); }

  [[nodiscard]] tl::expected<std::uint64_t, HttpResponse> admit(HttpRequest& http) override {
    return admitted(http).map_error([&](const FhirRefusal& why) {
      count_later(http, why);
      HttpResponse response = fhir_response(why);
      if (why.status == 405) response.headers.emplace_back("Allow", "POST, PUT, DELETE");
      if (why.status == 415) response.headers.emplace_back("Accept-Encoding", "gzip");
      return response;
    });
  }

  void serve(HttpRequest http, std::function<void(HttpResponse)> answer) override {
    if (is_metadata(http))
      return answer(compress_response(fhir_response(200, feed_capabilities(read(http))), http.header("accept-encoding")));
    const auto place =
        http.file ? FhirResult<std::shared_ptr<void>>() : authorised(http).and_then([&](const FhirRequest& one) { return place_for(one); });
    if (!place) return answer(fhir_response(place.error()));
    boost::asio::post(*workers_, [this, http = std::move(http), answer = std::move(answer), held = *place]() mutable {
      auto done = work(http);
      if (const auto refused = done ? std::nullopt : refused_write(http, done.error()))
        count_refusal(workers_node(), *refused, done.error());
      http.file.reset();
      held.reset();
      HttpResponse response = done ? *std::move(done) : fhir_response(done.error());
      response.headers.emplace_back("Cache-Control", "no-store");
      answer(compress_response(std::move(response), http.header("accept-encoding")));
    });
  }

  [[nodiscard]] HttpResponse refuse(const HttpRequest& http, unsigned status) override {
    const FhirRefusal why = transport_refusal(status, asked_language(http, language_), feed_bodies);
    count_later(http, why);
    return fhir_response(why);
  }

 private:
  static constexpr std::size_t workers = 4;

  static bool is_metadata(const HttpRequest& http) { return http.only_looks() && fhir_path_of(http) == "metadata"; }

  [[nodiscard]] FhirRequest read(const HttpRequest& http) const {
    return read_request(http, fhir_path_of(http), fhir_base_of(http, address_, address_.starts_with("https")),
                        asked_language(http, language_));
  }

  [[nodiscard]] FhirResult<FhirRequest> authorised(const HttpRequest& http) const {
    FhirRequest request = read(http);
    const Language language = request.language;
    if (fhir_path_of(http) == "/")
      return feed_refusal(404, "not-found",
                          say(language, "there is nothing at this address: FHIR R4 is served at {0}"_t, {std::string(FhirServer::path)}));
    auto token = tokens_.find(bearer_of(http));
    if (!token) return feed_refusal(401, "login", in_words(language, how_to_get_token()));
    const auto route = route_of(request);
    if (!route) return feed_refusal(405, "not-supported", in_words(language, only_writes()));
    if (!token->terms.may(route->scope.right)) {
      const Failure why("this needs a token that was made with --may {0}"_t, {std::string(route->scope.name.text())});
      return feed_refusal(403, "forbidden", in_words(language, why));
    }
    request.token = *std::move(token);
    request.is_file = !request.path.empty() && what_is_posted(http, request.path.front(), language) == Posted::file;
    return request;
  }

  [[nodiscard]] FhirResult<std::shared_ptr<void>> place_for(const FhirRequest& request) {
    if (auto place = places_.take(request.token.id)) return place;
    return feed_refusal(429, "throttled", say(request.language, "the server is busy: try again in a moment"_t));
  }

  [[nodiscard]] FhirResult<std::uint64_t> admitted(HttpRequest& http) {
    if (is_metadata(http)) return 0;
    TRY(const FhirRequest request, authorised(http));
    const Language language = request.language;
    if (!takes_json(http))
      return feed_refusal(406, "not-supported", say(language, "this server supports only JSON: request application/fhir+json"_t));
    if (!has_feed_body(http)) return FhirServer::most_form;
    if (!request.is_file && !has_json_body(http))
      return feed_refusal(415, "not-supported", say(language, "the body has to be {0}"_t, {"application/fhir+json"}));
    if (const auto coding = has_gzip_body(http); !coding) return feed_refusal(415, "not-supported", in_words(language, coding.error().why));
    const auto body = begin_body(folder_.path() / feed_bodies, request.is_file ? sent_name(http) : "posted.json", random_);
    if (!body) return tl::unexpected(transport_refusal(507, language, feed_bodies));
    TRY(body->place, place_for(request));
    http.file = body;
    return most_body(request);
  }

  // The workers are this service's own, so each has one connection to the node, which ends with it.
  [[nodiscard]] OwnNode workers_node() const {
    thread_local RecordsClient client(network_, hospital_.credentials());
    return {client, hospital_.known.identity};
  }

  // Returns the request, if this is a final refusal of a known sender's write.
  [[nodiscard]] std::optional<FhirRequest> refused_write(const HttpRequest& http, const FhirRefusal& why) const {
    if (http.only_looks() || why.status >= 429) return std::nullopt;
    auto token = tokens_.find(bearer_of(http));
    FhirRequest request = read(http);
    if (!token || route_of(request).value_or(FeedRoute{write_scope, answer_write}).answer != answer_write) return std::nullopt;
    request.token = *std::move(token);
    return request;
  }

  // The server's thread must not wait for the node.
  void count_later(const HttpRequest& http, const FhirRefusal& why) {
    const auto request = refused_write(http, why);
    if (const auto place = request ? places_.take(request->token.id) : nullptr)
      boost::asio::post(*workers_, [this, request, why, place] { count_refusal(workers_node(), *request, why); });
  }

  [[nodiscard]] FhirResult<HttpResponse> work(const HttpRequest& http) const {
    TRY(FhirRequest request, authorised(http));  // The token may have been revoked while the body came.
    tokens_.mark_used(request.token.id);
    if (const auto body = std::static_pointer_cast<PostedBody>(http.file)) {
      if (!body->bytes.finish()) return tl::unexpected(transport_refusal(507, request.language, feed_bodies));
      request.body = body->file;
    }
    try {
      TRY(const std::string json, decoded_body(http, request));
      const auto invites = [this](const clinical::Person& person) { return invite_person(folder_, hospital_, person); };
      return route_of(request)->answer({http, request, json, workers_node(), invites, charset_});
    } catch (const std::exception& error) {  // of libraries
      return feed_refusal(500, "exception", error.what());
    }
  }

  const HospitalFolder folder_;
  const Network network_;
  const MemberSecrets hospital_;
  const Language language_;
  const std::string charset_;
  const std::string& address_;
  const AccessTokens tokens_{folder_.path(), hospital_.table_key()};
  TokenPlaces places_{FhirServer::most_at_once};
  SystemRandom random_;
  std::unique_ptr<boost::asio::thread_pool> workers_;
};

FeedServer::FeedServer() = default;

Result<std::unique_ptr<FeedServer>> FeedServer::open(const HttpPlace& place, const HospitalFolder& folder, const Network& network,
                                                     const SecretBytes& passphrase, Language language, const std::string& charset) {
  TRY(MemberSecrets hospital, MemberFolder(folder.path()).open(passphrase));
  hospital.consensus.reset();
  std::unique_ptr<FeedServer> made(new FeedServer());
  made->service_ = std::make_unique<Service>(folder, network, std::move(hospital), language, charset, made->address_);
  TRY(made->server_, listen_for_fhir(place, *made->service_));
  made->address_ = fhir_address(place, made->server_->port());
  return made;
}

void FeedServer::start() {
  service_->start();
  server_->start();
}

FeedServer::~FeedServer() {
  if (server_) server_->stop();
  if (service_) service_->stop();
}

}  // namespace caduceus
