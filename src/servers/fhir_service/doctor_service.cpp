#include "servers/fhir_service/doctor_service.h"

#include "core/base/bounded_json.h"
#include "host/fhir/bundle.h"
#include "host/fhir/resource.h"
#include "servers/fhir_service/fhir_listener.h"
#include "servers/fhir_service/fhir_writer.h"
#include "servers/http/content_coding.h"
#include "servers/http/page_responses.h"

namespace caduceus {
namespace {

constexpr const char* sent_folder = "sent-files";  // in the doctor's; the web app's files go there, too

FhirRefusal too_many_requests(Language language) {
  return {429, "throttled", say(language, "the server is busy: try again in a moment"_t), {}, {}};
}

tl::unexpected<FhirRefusal> coding_refused(const CodingRefusal& refusal, Language language) {
  return tl::unexpected(
      FhirRefusal{refusal.status, refusal.status == 413 ? "too-long" : "structure", in_words(language, refusal.why), {}, {}});
}

std::uint64_t most_posted(bool is_file) { return is_file ? FhirServer::most_file : fhir::most_bundle_size; }

// Takes what a search or an operation is asked with in a body: a form, or a resource of parameters.
FhirResult<void> read_form(const HttpRequest& request, bool is_gzip, FhirRequest& into) {
  const auto body = is_gzip ? inflate_body(request.body, FhirServer::most_form) : request.body;
  if (!body) return coding_refused(body.error(), into.language);
  into.method = "GET";
  if (!into.path.empty() && into.path.back() == "_search") into.path.pop_back();
  if (body->empty() || request.header("content-type").find("json") == std::string_view::npos) {
    std::ranges::move(parameters_in(*body), std::back_inserter(into.parameters));
    return {};
  }
  const auto tree = parse_json(*body);
  if (tree != nlohmann::json::object() && fhir::text_at(tree, "/resourceType") != "Parameters" && !tree.contains("parameter")) {
    return tl::unexpected(FhirRefusal{400, "structure", say(into.language, "the body is not a FHIR resource in UTF-8 JSON"_t), {}, {}});
  }
  fhir::for_each_at(tree, "parameter", [&](const nlohmann::json& one) {
    for (const auto& [name, value] : one.items()) {
      if (name.starts_with("value"))
        into.parameters.emplace_back(fhir::text_at(one, "/name"), value.is_string() ? value.get<std::string>() : value.dump());
    }
  });
  return {};
}

}  // namespace

FhirRefusal signed_out_refusal(Language language) {
  const Failure why("the doctor is not signed in to the staff portal. This token works again after the next sign-in"_t);
  return {401, "login", in_words(language, why), "signed_out", {}};
}

struct DoctorFhirService::Asked {
  Asked() = default;
  Asked(const Asked&) = delete;
  Asked& operator=(const Asked&) = delete;
  // Signing out drops the jobs that wait.
  // NOLINTNEXTLINE(bugprone-exception-escape): only out of memory, which ends the program anyhow
  ~Asked() {
    if (answer) send(fhir_response(signed_out_refusal(request.language)));
  }

  void send(HttpResponse response) {
    response = compress_response(for_browsers(std::move(response), origin), codings);
    const std::scoped_lock lock(service->answers_);
    if (!service->is_over_) std::exchange(answer, {})(std::move(response));
  }

  std::shared_ptr<DoctorFhirService> service;
  FhirRequest request;
  std::string bearer, origin, codings;
  bool is_gzip = false;
  PendingBatch batch;
  std::shared_ptr<void> place;  // and the posted body
  std::function<void(HttpResponse)> answer;
};

DoctorFhirService::DoctorFhirService(DoctorSession& session, FhirSettings settings, IsDismissed is_dismissed, FhirUse use)
    : session_(session),
      settings_(std::move(settings)),
      is_dismissed_(std::move(is_dismissed)),
      use_(use),
      tokens_(session.folder(), session.chains().member().table_key()) {}

void DoctorFhirService::end() {
  const std::scoped_lock lock(answers_);
  is_over_ = true;
}

tl::expected<std::uint64_t, HttpResponse> DoctorFhirService::admit(HttpRequest& request) {
  const auto most = admitted(request);
  if (most) return *most;
  HttpResponse response = for_browsers(fhir_response(most.error()), request.header("origin"));
  if (!has_gzip_body(request)) response.headers.emplace_back("Accept-Encoding", "gzip");
  return tl::unexpected(std::move(response));
}

void DoctorFhirService::serve(HttpRequest request, std::function<void(HttpResponse)> answer) {
  const Language language = asked_language(request, settings_.language);
  const std::string base = fhir_base_of(request, address_, settings_.place.certificate.has_value());
  if (is_public_request(request)) return answer(public_response(request, base, language, use_));
  const auto asked = std::make_shared<Asked>();
  asked->service = shared_from_this();
  asked->request = read_request(request, fhir_path_of(request), base, language);
  asked->bearer = bearer_of(request);
  asked->origin = request.header("origin");
  asked->codings = request.header("accept-encoding");
  asked->is_gzip = has_gzip_body(request).value_or(false);
  asked->answer = std::move(answer);
  const auto token = authorise(asked->bearer, language);
  if (!token) return asked->send(fhir_response(token.error()));
  tokens_.mark_used(token->id);
  asked->request.token = *token;

  const auto body = std::static_pointer_cast<PostedBody>(request.file);
  asked->place = body ? std::shared_ptr<void>(body) : places_.take(token->id);
  if (!asked->place) return asked->send(fhir_response(too_many_requests(language)));
  if (body) {
    if (!body->bytes.finish()) return asked->send(fhir_response(transport_refusal(507, language, sent_folder)));
    asked->request.body = body->file;
    asked->request.is_file = what_is_posted(request, fhir_path_of(request), language) == Posted::file;
  } else if (request.method == "POST") {
    if (const auto form = read_form(request, asked->is_gzip, asked->request); !form) return asked->send(fhir_response(form.error()));
  }
  run(asked, body ? SessionWork::Needs::network : SessionWork::Needs::folder);
}

HttpResponse DoctorFhirService::refuse(const HttpRequest& request, unsigned status) {
  return for_browsers(fhir_response(transport_refusal(status, asked_language(request, settings_.language), sent_folder)),
                      request.header("origin"));
}

FhirResult<AccessToken> DoctorFhirService::authorise(std::string_view bearer, Language language) const {
  auto token = tokens_.find(bearer);
  const auto lasts = token ? check_employment(session_.folder(), session_.now(), is_dismissed_) : tokens_.check_not_ended(bearer);
  if (!lasts) return tl::unexpected(FhirRefusal{401, "expired", in_words(language, lasts.error()), {}, {}});
  if (!token)
    return tl::unexpected(FhirRefusal{
        401,
        "login",
        say(language, "this request has no token, or one that was revoked. The doctor makes one with: caduceus doctor token make"_t),
        {},
        {}});
  if (is_signed_out_) return tl::unexpected(signed_out_refusal(language));
  return *std::move(token);
}

FhirResult<std::uint64_t> DoctorFhirService::admitted(HttpRequest& request) {
  const Language language = asked_language(request, settings_.language);
  const std::string_view path = fhir_path_of(request);
  const auto refused = [&](unsigned status, std::string code, Wording phrase, std::initializer_list<std::string> with = {}) {
    return tl::unexpected(FhirRefusal{status, std::move(code), say(language, phrase, with), {}, {}});
  };
  if (request.path.empty()) return refused(400, "structure", "the HTTP request is malformed"_t);
  if (path == "/")
    return refused(404, "not-found", "there is nothing at this address: FHIR R4 is served at {0}"_t, {std::string(FhirServer::path)});
  if (is_public_request(request)) return 0;
  TRY(const AccessToken token, authorise(bearer_of(request), language));
  const bool wants_file = path.starts_with("Binary/") && request.header("accept").find("fhir+xml") == std::string_view::npos;
  if (!takes_json(request) && !wants_file)
    return refused(406, "not-supported", "this server supports only JSON: request application/fhir+json"_t);
  if (!request.only_looks() && request.method != "POST")
    return refused(405, "not-supported",
                   "{0} is not supported: a signed record cannot be changed. The doctor corrects or withdraws it in the web app"_t,
                   {request.method});
  if (const auto is_gzip = has_gzip_body(request); !is_gzip) return coding_refused(is_gzip.error(), language);
  if (request.method == "POST") {
    TRY(const Posted posted, what_is_posted(request, path, language));
    if (posted != Posted::form) return admit_body(request, posted, token, language);
  }
  if (!token.terms.may(TokenRight::read))
    return refused(403, "forbidden", "the token of {0} does not allow reading: the doctor can make another one"_t,
                   {token.terms.name.value});
  return request.method == "POST" ? FhirServer::most_form : 0;
}

FhirResult<std::uint64_t> DoctorFhirService::admit_body(HttpRequest& request, Posted posted, const AccessToken& token, Language language) {
  if (use_ == FhirUse::reading) {
    const Failure why("the staff portal only reads and searches: send records to the hospital's FHIR interface"_t);
    return tl::unexpected(FhirRefusal{403, "forbidden", in_words(language, why), {}, {}});
  }
  const auto body = begin_body(session_.folder() / sent_folder, posted == Posted::json ? "posted.json" : sent_name(request), random_);
  if (!body)
    return tl::unexpected(FhirRefusal{507, "no-store", say(language, "the file could not be saved: {0}"_t, {sent_folder}), {}, {}});
  body->place = places_.take(token.id);
  if (!body->place) return tl::unexpected(too_many_requests(language));
  request.file = body;
  return most_posted(posted == Posted::file);
}

void DoctorFhirService::run(const std::shared_ptr<Asked>& asked, SessionWork::Needs needs) {
  auto job = [this, asked, needs](const Result<void>& taken) {
    auto done = taken ? do_request(*asked, needs)
                      : tl::unexpected(FhirRefusal{503, "transient", in_words(asked->request.language, taken.error()), {}, {}});
    if (!done && done.error().status == FhirChart::needs_hospitals) return run(asked, SessionWork::Needs::network);
    // A token that was revoked meanwhile gets nothing.
    if (const auto token = authorise(asked->bearer, asked->request.language); !token) done = tl::unexpected(token.error());
    asked->send(done ? *std::move(done) : fhir_response(done.error()));
    // The next round announces what a read has brought, so that searches do not make the doctor's pages reload.
    if (!asked->request.body.empty()) settings_.tell_news();
  };
  if (!settings_.add_job(needs, std::move(job))) asked->send(fhir_response(too_many_requests(asked->request.language)));
}

FhirResult<HttpResponse> DoctorFhirService::do_request(Asked& asked, SessionWork::Needs needs) {
  const FhirRequest& request = asked.request;
  TRY_VOID(authorise(asked.bearer, request.language));
  session_.speak(request.language);
  try {
    const auto asks = needs == SessionWork::Needs::network ? FhirChart::Asks::by_pages : FhirChart::Asks::nobody;
    if (request.body.empty()) return read_fhir(session_, request, asks);
    if (std::exchange(asked.is_gzip, false)) {
      if (const auto done = inflate_body_file(request.body, most_posted(request.is_file)); !done)
        return coding_refused(done.error(), request.language);
    }
    return write_fhir(session_, request, asked.batch);
  } catch (const std::exception& error) {  // of libraries
    return tl::unexpected(FhirRefusal{500, "exception", error.what(), {}, {}});
  }
}

}  // namespace caduceus
