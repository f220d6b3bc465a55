#include "fhir_service/fhir_server.h"

#include <array>
#include <atomic>

#include "client/doctor/employment.h"
#include "client/words/phrases.h"
#include "core/base/bounded_json.h"
#include "core/base/version.h"
#include "fhir_service/fhir_answer.h"
#include "fhir_service/fhir_request.h"
#include "fhir_service/fhir_search.h"
#include "fhir_service/fhir_writer.h"
#include "host/fhir/bundle.h"
#include "host/fhir/resource.h"
#include "http/page_responses.h"

namespace caduceus {
namespace {

constexpr std::string_view changed = "2026-12-21";  // when this statement was last another one

struct Supported {
  std::string_view type;
  std::string_view interactions;  // beside read and vread
  std::string_view parameters;
};
constexpr auto made_here = std::to_array<Supported>({
    {"AuditEvent", "search-type", "_id _lastUpdated patient date purpose entity"},
    {"Binary", "create", ""},
    {"Bundle", "create", ""},
    {"Consent", "create search-type", "_id _lastUpdated patient date status category data"},
    {"DocumentReference", "create search-type", "_id _lastUpdated patient date status identifier category type"},
    {"Patient", "search-type", "_id identifier name family given birthdate gender"},
    {"Provenance", "search-type", "_id _lastUpdated patient target"},
});
// Other types are served as well when a record has them.
constexpr std::string_view in_records =
    "AllergyIntolerance CarePlan CareTeam Claim Composition Condition Coverage Device DiagnosticReport Encounter "
    "ExplanationOfBenefit FamilyMemberHistory Goal ImagingStudy Immunization Location Media Medication MedicationAdministration "
    "MedicationDispense MedicationRequest MedicationStatement Observation Organization Practitioner PractitionerRole Procedure "
    "QuestionnaireResponse ServiceRequest Specimen";
constexpr std::string_view clinical_parameters =
    "_id _lastUpdated patient subject date code category status clinical-status type class identifier encounter";

template <class Take>
void for_each_word(std::string_view words, const Take& take) {
  while (!words.empty()) {
    const std::string_view one = words.substr(0, words.find(' '));
    words.remove_prefix(std::min(words.size(), one.size() + 1));
    take(one);
  }
}

std::string_view type_of(SearchKind kind) {
  switch (kind) {
    case SearchKind::token: return "token";
    case SearchKind::date: return "date";
    case SearchKind::reference: return "reference";
    case SearchKind::text: return "string";
  }
  return "";
}

FhirJson resource_of(const Supported& one) {
  FhirJson interactions = FhirJson::array(), parameters = FhirJson::array();
  for (const std::string_view words : {std::string_view("read vread"), one.interactions}) {
    for_each_word(words, [&](std::string_view code) { interactions.push_back({{"code", code}}); });
  }
  for_each_word(one.parameters,
                [&](std::string_view name) { parameters.push_back({{"name", name}, {"type", type_of(find_parameter(name)->kind)}}); });
  FhirJson resource{{"type", one.type}, {"interaction", std::move(interactions)}, {"versioning", "versioned"}};
  if (!parameters.empty()) resource["searchParam"] = std::move(parameters);
  if (one.type == "Patient") {
    resource["operation"] = list_of({{"name", "everything"}, {"definition", "http://hl7.org/fhir/OperationDefinition/Patient-everything"}});
    resource["operation"].push_back({{"name", "summary"}, {"definition", "http://hl7.org/fhir/uv/ips/OperationDefinition/summary"}});
  }
  return resource;
}

constexpr const char* sent_folder = "sent-files";  // in the doctor's; his pages' files go there, too
constexpr std::string_view smart_configuration = ".well-known/smart-configuration";

// Any page may read an answer, since none is given without a token, and no cookie counts here.
HttpResponse for_browsers(HttpResponse response, const HttpRequest& request) {
  response.headers.emplace_back("X-Content-Type-Options", "nosniff");
  response.headers.emplace_back("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox");
  response.headers.emplace_back("Cache-Control", "no-store");
  const std::string origin(request.header("origin"));
  if (origin.empty()) return response;
  response.headers.emplace_back("Access-Control-Allow-Origin", origin);
  response.headers.emplace_back("Access-Control-Allow-Credentials", "true");
  response.headers.emplace_back("Access-Control-Expose-Headers",
                                "Content-Location, Content-Range, ETag, Location, Retry-After, X-Progress");
  response.headers.emplace_back("Vary", "Origin");
  return response;
}

HttpResponse preflight_response(const HttpRequest& request) {
  HttpResponse response{
      200, {{"Allow", "GET, HEAD, POST, OPTIONS"}, {"Access-Control-Allow-Methods", "GET, HEAD, POST, OPTIONS"}}, {}, {}, false};
  const std::string headers(request.header("access-control-request-headers"));
  if (!headers.empty()) response.headers.emplace_back("Access-Control-Allow-Headers", headers);
  const bool is_private = request.header("access-control-request-private-network") == "true";
  if (is_private) response.headers.emplace_back("Access-Control-Allow-Private-Network", "true");
  return response;
}

// A client compares the address that it typed with that of links: it gets its own back.
std::string base_of(const HttpRequest& request, const std::string& own, bool is_tls) {
  const std::string host(request.header("host"));
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.:-[]";
  if (host.empty() || host.find_first_not_of(allowed) != std::string::npos) return own;
  const bool is_secure = is_tls || request.header("x-forwarded-proto") == "https";
  return (is_secure ? "https://" : "http://") + host + std::string(FhirServer::path);
}

// What the service can do, in FHIR's own words: the first thing that a client asks for. It names neither the doctor nor
// his hospital, since anybody may read it. `base`: the service's address.
FhirJson capability_statement(const std::string& base, Language language) {
  FhirJson resources = FhirJson::array();
  for (const Supported& one : made_here) resources.push_back(resource_of(one));
  for_each_word(in_records,
                [&](std::string_view type) { resources.push_back(resource_of({type, "create search-type", clinical_parameters})); });
  const std::string how = say(language, Phrase::fhir_how_to_get_token);
  FhirJson interactions = list_of({{"code", "transaction"}});
  interactions.push_back({{"code", "batch"}});
  FhirJson formats = list_of("application/fhir+json");
  formats.push_back("json");
  return {{"resourceType", "CapabilityStatement"},
          {"status", "active"},
          {"date", changed},
          {"kind", "instance"},
          {"software", {{"name", "Caduceus"}, {"version", release_version()}}},
          {"implementation", {{"description", say(language, Phrase::fhir_what_it_is)}, {"url", base}}},
          {"fhirVersion", "4.0.1"},
          {"format", std::move(formats)},
          {"rest", list_of({{"mode", "server"},
                            {"security", {{"cors", true}, {"service", list_of({{"text", "Bearer token"}})}, {"description", how}}},
                            {"resource", std::move(resources)},
                            {"interaction", std::move(interactions)}})}};
}

}  // namespace

class FhirServer::Service final : public HttpService, public std::enable_shared_from_this<Service> {
 public:
  Service(DoctorSession& session, FhirSettings settings)
      : session_(session),
        settings_(std::move(settings)),
        tokens_(session.folder(), session.chains().member().table_key()),
        places_(most_at_once) {}

  void be_at(std::string address) { address_ = std::move(address); }
  void hear_dismissal(bool is_dismissed) {
    is_dismissed_ = is_dismissed;
    // If the disk fails, the flag refuses the tokens, and the next answer of SUP tries again.
    if (is_dismissed) static_cast<void>(end_tokens(session_.folder(), TokenEnd::dismissal));
  }
  // From now on nobody is answered.
  void end() {
    const std::scoped_lock lock(answers_);
    is_over_ = true;
  }

  [[nodiscard]] tl::expected<std::uint64_t, HttpResponse> admit(HttpRequest& request) override {
    const auto most = admitted(request);
    if (most) return *most;
    return tl::unexpected(for_browsers(fhir_response(most.error()), request));
  }

  void serve(HttpRequest request, std::function<void(HttpResponse)> answer) override {
    const auto send = [answer = std::move(answer), origin = headers_of(request)](HttpResponse response) {
      answer(for_browsers(std::move(response), origin));
    };
    const Language language = asked_language(request, settings_.language);
    const std::string path(path_of(request));
    const std::string base = base_of(request, address_, settings_.place.certificate.has_value());
    if (request.method == "OPTIONS") return send(preflight_response(request));
    if (path == "metadata") return send(fhir_response(200, capability_statement(base, language)));
    if (path == smart_configuration)
      return send(fhir_response(FhirRefusal{404, "not-found", say(language, Phrase::fhir_no_login), {}, {}}));
    const auto token = authorise(bearer_of(request), language);
    if (!token) return send(fhir_response(token.error()));
    tokens_.mark_used(token->id);

    auto asked = std::make_shared<Asked>();
    const auto body = std::static_pointer_cast<PostedBody>(request.file);
    asked->place = body ? std::shared_ptr<void>(body) : places_.take(token->id);
    if (!asked->place) return send(fhir_response(too_much(language)));
    asked->request = read_request(request, path, base, language);
    asked->request.token = *token;
    if (body) {
      body->bytes.close();
      asked->request.body = body->path;
      asked->request.is_file = what_is_posted(request, path, language) == Posted::file;
    } else if (request.method == "POST") {
      read_form(request, asked->request);
    }
    asked->bearer = bearer_of(request);
    asked->answer = send;
    run(asked, body ? SessionWork::Needs::network : SessionWork::Needs::folder);
  }

  [[nodiscard]] HttpResponse refuse(const HttpRequest& request, unsigned status) override {
    const Language language = asked_language(request, settings_.language);
    const auto text = [&] {
      switch (status) {
        case 413:
          return say(language, Phrase::fhir_too_long, {std::to_string(fhir::most_bundle_size >> 20U), std::to_string(most_file >> 20U)});
        case 431: return say(language, Phrase::page_header_too_long);
        case 507: return say(language, Phrase::page_no_room, {sent_folder});
        default: return say(language, Phrase::page_malformed);
      }
    };
    return for_browsers(fhir_response(FhirRefusal{status, status == 413 ? "too-long" : "structure", text(), {}, {}}), request);
  }

 private:
  struct Asked {
    FhirRequest request;
    std::string bearer;
    std::shared_ptr<void> place;  // and the posted body
    std::function<void(HttpResponse)> answer;
  };

  // Returns what is below the service's address; "/" alone when it is another one.
  static std::string_view path_of(const HttpRequest& request) {
    std::string_view path = request.path;
    if (!path.starts_with(FhirServer::path)) return "/";
    path.remove_prefix(FhirServer::path.size());
    if (!path.empty() && path.front() != '/') return "/";
    return path.substr(std::min<std::size_t>(path.size(), 1));
  }
  static HttpRequest headers_of(const HttpRequest& request) {
    HttpRequest kept;
    kept.headers["origin"] = request.header("origin");
    return kept;
  }
  static FhirRefusal no_token(Language language) { return {401, "login", say(language, Phrase::fhir_no_token), {}, {}}; }
  static FhirRefusal too_much(Language language) { return {429, "throttled", say(language, Phrase::page_too_much), {}, {}}; }

  // Returns what a token allows now. Only the holder of a real token learns anything about the doctor.
  [[nodiscard]] FhirResult<AccessToken> authorise(std::string_view bearer, Language language) const {
    auto token = tokens_.find(bearer);
    const auto is_dismissed = [this](const Licence& /*licence*/) { return is_dismissed_.load(); };
    const auto lasts = token ? check_employment(session_.folder(), session_.now(), is_dismissed) : tokens_.check_not_ended(bearer);
    if (!lasts) return tl::unexpected(FhirRefusal{401, "expired", in_words(language, lasts.error()), {}, {}});
    if (!token) return tl::unexpected(no_token(language));
    return *std::move(token);
  }

  // Returns how many bytes the body may have.
  FhirResult<std::uint64_t> admitted(HttpRequest& request) {
    const Language language = asked_language(request, settings_.language);
    const std::string_view path = path_of(request);
    const auto refused = [&](unsigned status, std::string code, Phrase phrase, std::initializer_list<std::string> with = {}) {
      return tl::unexpected(FhirRefusal{status, std::move(code), say(language, phrase, with), {}, {}});
    };
    if (request.path.empty()) return refused(400, "structure", Phrase::page_malformed);
    if (path == "/") return refused(404, "not-found", Phrase::fhir_is_at, {std::string(FhirServer::path)});
    const bool is_open = path == "metadata" || path == smart_configuration;
    if (request.method == "OPTIONS" || (is_open && request.only_looks())) return 0;
    const auto token = authorise(bearer_of(request), language);
    if (!token) return tl::unexpected(token.error());
    if (!takes_json(request)) return refused(406, "not-supported", Phrase::fhir_only_json);
    if (!request.only_looks() && request.method != "POST")
      return refused(405, "not-supported", Phrase::fhir_never_changes, {request.method});
    const auto posted = request.method == "POST" ? what_is_posted(request, path, language) : FhirResult<Posted>(Posted::form);
    if (!posted) return tl::unexpected(posted.error());
    if (*posted == Posted::form) {
      if (!token->terms.may(TokenRight::read)) return refused(403, "forbidden", Phrase::fhir_may_not_read, {token->terms.name.value});
      return request.method == "POST" ? most_form : 0;
    }
    const auto body = begin_body(session_.folder() / sent_folder, *posted == Posted::json ? "posted.json" : sent_name(request), random_);
    if (!body) return refused(507, "no-store", Phrase::page_no_room, {sent_folder});
    body->place = places_.take(token->id);
    if (!body->place) return tl::unexpected(too_much(language));
    request.file = body;
    return *posted == Posted::json ? fhir::most_bundle_size : most_file;
  }

  // Takes what a search or an operation is asked with in a body: a form, or a resource of parameters.
  static void read_form(const HttpRequest& request, FhirRequest& into) {
    into.method = "GET";
    if (!into.path.empty() && into.path.back() == "_search") into.path.pop_back();
    if (request.header("content-type").find("json") == std::string_view::npos) {
      for (auto& one : parameters_in(request.body)) into.parameters.push_back(std::move(one));
      return;
    }
    const auto json = parse_json(request.body);
    fhir::for_each_at(json, "parameter", [&](const nlohmann::json& one) {
      for (const auto& [name, value] : one.items()) {
        if (name.starts_with("value"))
          into.parameters.emplace_back(fhir::text_at(one, "/name"), value.is_string() ? value.get<std::string>() : value.dump());
      }
    });
  }

  void run(const std::shared_ptr<Asked>& asked, SessionWork::Needs needs) {
    auto job = [self = shared_from_this(), asked, needs](const Result<void>& taken) {
      const FhirRequest& request = asked->request;
      const auto asks = needs == SessionWork::Needs::network ? FhirChart::Asks::hospitals : FhirChart::Asks::nobody;
      auto done = taken ? self->do_request(*asked, asks) : tl::unexpected(FhirRefusal{503, "transient", taken.error().message, {}, {}});
      if (!done && done.error().status == FhirChart::needs_hospitals) return self->run(asked, SessionWork::Needs::network);
      // Who was revoked meanwhile gets nothing.
      if (const auto token = self->authorise(asked->bearer, request.language); !token) done = tl::unexpected(token.error());
      self->send(*asked, done ? *std::move(done) : fhir_response(done.error()));
      if (needs == SessionWork::Needs::network) self->settings_.tell_news();
    };
    if (!settings_.add_job(needs, std::move(job))) send(*asked, fhir_response(too_much(asked->request.language)));
  }

  FhirResult<HttpResponse> do_request(const Asked& asked, FhirChart::Asks asks) {
    const FhirRequest& request = asked.request;
    TRY_VOID(authorise(asked.bearer, request.language));
    session_.speak(request.language);
    try {
      return request.body.empty() ? read_fhir(session_, request, asks) : write_fhir(session_, request);
    } catch (const std::exception& error) {  // of libraries
      return tl::unexpected(FhirRefusal{500, "exception", error.what(), {}, {}});
    }
  }

  void send(const Asked& asked, HttpResponse response) {
    const std::scoped_lock lock(answers_);
    if (!is_over_) asked.answer(std::move(response));
  }

  DoctorSession& session_;
  const FhirSettings settings_;
  const AccessTokens tokens_;
  std::atomic<bool> is_dismissed_ = false;
  TokenPlaces places_;
  SystemRandom random_;
  std::string address_;
  std::mutex answers_;  // guards whether there is a server to answer to
  bool is_over_ = false;
};

FhirServer::FhirServer() = default;

Result<std::unique_ptr<FhirServer>> FhirServer::open(DoctorSession& session, FhirSettings settings) {
  std::unique_ptr<FhirServer> made(new FhirServer());
  const HttpPlace place = settings.place;
  const Language language = settings.language;
  made->service_ = std::make_shared<Service>(session, std::move(settings));
  auto server = HttpServer::listen(place, *made->service_);
  if (!server)
    return failure(say(language, Phrase::fhir_cannot_listen, {place.address, std::to_string(place.port), server.error().message}));
  made->server_ = *std::move(server);
  const std::string host = place.address.find(':') == std::string::npos ? place.address : "[" + place.address + "]";
  made->address_ = (place.certificate ? "https://" : "http://") + host + ":" + std::to_string(made->server_->port()) + std::string(path);
  made->service_->be_at(made->address_);
  TRY(ChainReader chains, ChainReader::open(session.folder(), session.passphrase()));
  const auto hear = [service = made->service_](bool is_dismissed) { service->hear_dismissal(is_dismissed); };
  made->dismissal_ = std::make_unique<DismissalWatch>(std::move(chains), session.self().licence.licence, hear);
  return made;
}

FhirServer::~FhirServer() {
  if (server_) server_->stop();
  if (service_) service_->end();
}

}  // namespace caduceus
