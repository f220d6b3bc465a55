#include "servers/fhir_service/fhir_writer.h"

#include <map>

#include "client/doctor/doctor_operations.h"
#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/text/charset.h"
#include "core/roles/doctor/records/patient_index.h"
#include "host/fhir/bundle.h"
#include "host/fhir/json_text.h"
#include "host/fhir/resource.h"
#include "host/fhir/validate.h"
#include "host/files/data_file_io.h"
#include "host/formats/common/json_syntax.h"
#include "host/formats/common/labelled_file.h"
#include "host/formats/common/strict_reading.h"
#include "host/formats/common/text_decoding.h"
#include "host/net/certificate.h"
#include "servers/fhir_service/fhir_answer.h"
#include "servers/fhir_service/fhir_search.h"
#include "servers/fhir_service/record_resources.h"

namespace caduceus {
namespace {

std::string status_line(unsigned status) { return std::to_string(status) + " " + std::string(reason_of(status)); }

std::string address_of(const ServedResource& one) { return one.type + "/" + one.id + "/_history/" + one.version(); }

FhirJson issues_of(const PostedResource& one) {
  FhirJson issues = FhirJson::array();
  for (const FhirRefusal& issue : one.issues)
    issues.push_back(issue_of(one.status >= 400 ? Severity::error : Severity::information, issue));
  for (const FhirRefusal& warning : one.warnings) issues.push_back(issue_of(Severity::warning, warning));
  return issues;
}

class FhirWriter {
 public:
  FhirWriter(DoctorSession& session, const FhirRequest& request, PendingBatch& batch)
      : session_(session), request_(request), batch_(batch) {}

  FhirResult<HttpResponse> answer() {
    if (!batch_.reads.empty()) return continue_batch();
    TRY_VOID(check_preconditions(request_, !request_.path.empty() && !clinical::is_among(request_.path.front(), {"Binary", "Bundle"})));
    if (request_.is_file) return post_file(request_.body, request_.security_context, request_.charset);
    const auto body = read_data_file(request_.body, fhir::most_bundle_size);
    if (!body) return tl::unexpected(refusal_of(request_.language, body.error()));
    const auto text = formats::decoded_json(as_text(body->expose()));
    if (!text) return unreadable(text.error());
    auto answered = post_json(*text);
    const bool is_unread = !answered && (answered.error().status == 400 || answered.error().reason == "patient_unclear");
    if (!is_unread) return answered;
    const Result<void> readable = formats::check_fhir_syntax(*text);
    if (!readable) return unreadable(readable.error());
    return answered;
  }

 private:
  [[nodiscard]] tl::unexpected<FhirRefusal> unreadable(const Failure& why) const {
    auto broken = refuse(400, "structure", "the body is not a FHIR resource in UTF-8 JSON"_t, {});
    broken.value().text += " (" + in_words(request_.language, why) + ")";
    return broken;
  }

  [[nodiscard]] tl::unexpected<FhirRefusal> malformed(const Failure& why) const {
    return tl::unexpected(FhirRefusal{400, "structure", in_words(request_.language, why), why.reason, {}});
  }

  FhirResult<HttpResponse> post_json(std::string_view text) {
    const std::string type = request_.path.empty() ? "Bundle" : request_.path.front();
    const std::string posted = text_member(text, "resourceType");
    if (posted.empty()) return refuse(400, "structure", "the body is not a FHIR resource in UTF-8 JSON"_t, {});
    if (posted != type)
      return refuse(400, "invalid",
                    "the resourceType is \"{0}\", but this address takes only \"{1}\": correct the resourceType or the address"_t,
                    {shown_text(posted, 64), type});
    if (posted == "Bundle") return post_bundle(text);
    if (fhir::count_values(text) > fhir::most_resource_values)
      return refuse(422, "too-costly", "nothing was written: one resource may have {0} values at most"_t,
                    {std::to_string(fhir::most_resource_values)});
    if (posted == "Consent" && text_member(text, "status") == "proposed") {
      TRY_VOID(may(TokenRight::ask));
      if (const auto examined = fhir::examine_resource(text); !examined.is_readable())
        return malformed(examined.issues.front().diagnostics);
      return ask_by_fhir(session_, request_, text);
    }
    return posted == "Binary" ? post_binary(text) : post_resource(text);
  }

  [[nodiscard]] tl::unexpected<FhirRefusal> refuse(unsigned status, std::string code, Wording phrase,
                                                   std::initializer_list<std::string> with) const {
    return tl::unexpected(FhirRefusal{status, std::move(code), say(request_.language, phrase, with), {}, {}});
  }
  [[nodiscard]] FhirResult<void> may(TokenRight right) const {
    if (request_.token.terms.may(right)) return {};
    constexpr std::array<Wording, 5> said{"the token of {0} does not allow reading: the doctor can make another one"_t,
                                          "the token of {0} does not allow reading: the doctor can make another one"_t,
                                          "the token of {0} does not allow writing records: the doctor can make another one"_t,
                                          "the token of {0} does not allow writing records: the doctor can make another one"_t,
                                          "the token of {0} does not allow consent requests: the doctor can make another one"_t};
    return refuse(403, "forbidden", said.at(static_cast<std::size_t>(right)), {request_.token.terms.name.value});
  }

  FhirResult<HttpResponse> post_resource(std::string_view text) {
    TRY_VOID(may(TokenRight::write));
    const std::vector<BundleEntry> entries{
        BundleEntry{{}, text, text_member(text, "resourceType"), text_member(text, "id"), {}, {}, 0, request_.if_none_exist}};
    TRY(const std::vector<PostedResource> all, write_entries(session_, request_, {}, entries, true));
    const PostedResource& one = all.front();
    if (one.status >= 400) return tl::unexpected(one.issues.front());
    FhirJson issues = issues_of(one);
    if (issues.empty()) issues.push_back(issue_of(Severity::information, done()));
    HttpResponse response = !one.made || request_.wants_outcome
                                ? fhir_response(one.status, outcome_of(std::move(issues)))
                                : fhir_response(one.status, request_.wants_no_body || !one.may_be_shown ? std::string() : one.made->text());
    if (one.made) {
      response.headers.emplace_back("Location", request_.base + "/" + address_of(*one.made));
      response.headers.emplace_back("ETag", "W/\"" + one.made->version() + "\"");
    }
    const auto coded = std::ranges::find_if(one.warnings, [](const FhirRefusal& warning) { return !warning.reason.empty(); });
    if (coded != one.warnings.end()) response.headers.emplace_back("X-Warning", coded->reason);
    return response;
  }

  // Takes a file that came as base64 in a resource.
  FhirResult<HttpResponse> post_binary(std::string_view text) {
    if (const auto whole = formats::check_binary(text); !whole) return malformed(whole.error());
    const auto tree = parse_json(text);
    const auto bytes = from_base64(fhir::text_at(tree, "/data"));
    if (!bytes) return refuse(400, "value", "{0} cannot be \"{1}\""_t, {"data", ""});
    const DataFile file = request_.body.named(default_file_name(fhir::text_at(tree, "/contentType")));
    if (const auto written = write_data_file(file, *bytes); !written) return tl::unexpected(refusal_of(request_.language, written.error()));
    const std::string whose = clinical::first_of({fhir::text_at(tree, "/securityContext/reference"), request_.security_context});
    const std::string charset = clinical::charset_parameter(fhir::text_at(tree, "/contentType"));
    if (!clinical::has_security_label(fhir::wrapper_labels(text))) return post_file(file, whose, charset);
    const std::string document =
        formats::labelled_file(text, file.path().string(), media_type_of_record(file), *bytes, "Patient/" + id_in_reference(whose));
    if (const auto written = write_data_file(request_.body, as_bytes(document)); !written)
      return tl::unexpected(refusal_of(request_.language, written.error()));
    return post_file(request_.body, whose, charset);
  }

  FhirResult<HttpResponse> post_file(const DataFile& file, const std::string& whose, const std::string& charset) {
    TRY_VOID(may(TokenRight::write));
    const std::string media_type = media_type_of_record(file);
    TRY(const PostedFile done, write_file(session_, request_, file, whose, charset));
    const FhirJson made{{"resourceType", "Binary"},
                        {"id", done.id},
                        {"contentType", media_type},
                        {"securityContext", reference_to("DocumentReference", done.id)}};
    HttpResponse response = fhir_response(done.status, made);
    response.headers.emplace_back("Location", request_.base + "/Binary/" + done.id);
    return response;
  }

  FhirResult<HttpResponse> post_bundle(std::string_view text) {
    const auto read = formats::read_strictly(text);
    if (!read) return malformed(read.error());
    const std::vector<BundleEntry> entries = bundle_entries(read->front().entries);
    const bool is_transaction = text_member(text, "type") == "transaction";
    bool writes = false;
    for (const BundleEntry& one : entries) {
      if (is_transaction && !one.reads() && !one.writes())
        return refuse(405, "not-supported",
                      "{0} is not supported: a signed record cannot be changed. The doctor corrects or withdraws it in the web app"_t,
                      {one.method});
      if (is_transaction && one.writes() && one.resource.empty())
        return refuse(400, "required", "{0}: '{1}' is missing"_t, {"Bundle.entry[" + std::to_string(one.position) + "]", "resource"});
      writes = writes || (one.writes() && !one.resource.empty());
    }
    std::vector<PostedResource> written(entries.size());
    if (writes) {
      TRY_VOID(may(TokenRight::write));
      TRY(written, write_entries(session_, request_, text, entries, is_transaction));
    }
    FhirJson refused = FhirJson::array();
    for (const PostedResource& one : written) {
      for (const FhirRefusal& issue : one.issues) {
        if (one.status >= 400) refused.push_back(issue_of(Severity::error, issue));
      }
    }
    const unsigned status = std::ranges::count(written, 412U, &PostedResource::status) > 0 ? 412 : 422;
    if (is_transaction && !refused.empty()) return fhir_response(status, outcome_of(std::move(refused)));
    batch_.is_transaction = is_transaction;
    for (std::size_t i = 0; i < entries.size(); ++i) {
      if (entries[i].reads()) batch_.reads.emplace_back(i, entries[i].url);
      batch_.answers.push_back(entries[i].reads() ? "" : answer_of_entry(entries[i], written[i]));
    }
    return continue_batch();
  }

  FhirResult<HttpResponse> continue_batch() {
    if (!batch_.reads.empty()) {
      TRY(batch_.answers.at(batch_.reads.front().first), answer_of_read(batch_.reads.front().second));
      batch_.reads.pop_front();
    }
    if (!batch_.reads.empty()) return tl::unexpected(FhirRefusal{FhirChart::needs_hospitals, {}, {}, {}, {}});
    const std::string answers = clinical::joined(std::exchange(batch_.answers, {}), ",");
    return fhir_response(200, std::string(R"({"resourceType":"Bundle","type":")") + (batch_.is_transaction ? "transaction" : "batch") +
                                  "-response\"" + (answers.empty() ? "" : ",\"entry\":[" + answers + "]") + "}");
  }

  [[nodiscard]] FhirRefusal done() const { return {200, "informational", say(request_.language, "written"_t), {}, {}}; }

  [[nodiscard]] std::string answer_of_entry(const BundleEntry& entry, const PostedResource& written) const {
    if (!entry.writes())
      return answer_of(
          {405,
           {},
           {refuse(405, "not-supported",
                   "{0} is not supported: a signed record cannot be changed. The doctor corrects or withdraws it in the web app"_t,
                   {entry.method})
                .value()}});
    if (entry.resource.empty() && written.status < 400)
      return answer_of({400, {}, {refuse(400, "required", "the body is not a FHIR resource in UTF-8 JSON"_t, {}).value()}});
    return answer_of(written);
  }

  [[nodiscard]] std::string answer_of(const PostedResource& one) const {
    FhirJson response{{"status", status_line(one.status)}};
    if (one.made) {
      response["location"] = address_of(*one.made);
      response["etag"] = "W/\"" + one.made->version() + "\"";
    }
    if (FhirJson issues = issues_of(one); !issues.empty()) response["outcome"] = outcome_of(std::move(issues));
    const std::string resource = one.made && one.may_be_shown && !request_.wants_no_body ? "\"resource\":" + one.made->text() + "," : "";
    return "{" + resource + "\"response\":" + text_of(response) + "}";
  }

  // Answers what a batch asks for beside what it writes.
  [[nodiscard]] FhirResult<std::string> answer_of_read(const std::string& url) const {
    const std::size_t question = std::min(url.size(), url.find('?'));
    HttpRequest asked;
    asked.method = "GET";
    asked.query = url.substr(std::min(url.size(), question + 1));
    asked.headers["accept"] = "application/fhir+json";
    FhirRequest request = read_request(asked, percent_decoded(url.substr(0, question)).value_or(""), request_.base, request_.language);
    request.token = request_.token;
    const auto allowed = may(TokenRight::read);
    const auto answered =
        allowed ? read_fhir(session_, request, FhirChart::Asks::by_pages) : FhirResult<HttpResponse>(tl::unexpected(allowed.error()));
    if (!answered && answered.error().status == FhirChart::needs_hospitals) return tl::unexpected(answered.error());
    const HttpResponse response = answered ? *answered : fhir_response(answered.error());
    const std::string_view member = response.status < 400 ? "\"resource\":" : "";
    const std::string status = text_of(status_line(response.status));
    if (member.empty()) return R"({"response":{"status":)" + status + R"(,"outcome":)" + std::string(response.body) + "}}";
    return "{" + std::string(member) + std::string(response.body) + R"(,"response":{"status":)" + status + "}}";
  }

  DoctorSession& session_;
  const FhirRequest& request_;
  PendingBatch& batch_;
};

using nlohmann::json;

constexpr std::uint64_t an_hour = 3'600'000;  // ms

struct Proposal {
  Identity patient;
  std::string hospital, purpose = "treatment", words;
  std::uint64_t hours = 24;
  std::uint32_t uses = 1;
};

// Returns what people read of a narrative.
std::string text_in_narrative(const std::string& div) {
  std::string text;
  bool is_tag = false;
  for (const char one : div) {
    if (one == '<') is_tag = true;
    if (!is_tag) text += one;
    if (one == '>') is_tag = false;
  }
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> written{
      {{"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&#39;", "'"}, {"&amp;", "&"}}};
  for (const auto& [name, sign] : written) {
    for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + 1)) text.replace(at, name.size(), sign);
  }
  return one_line(text);
}

// Returns "h2", however the organization says it: by its identifier in this network, its id or its name.
std::string hospital_in(const json& consent) {
  std::string name;
  fhir::for_each_at(consent, "organization", [&](const json& one) {
    const std::string identifier = fhir::text_at(one, "/identifier/value"), reference = fhir::text_at(one, "/reference");
    const auto named = parse_certificate_name(identifier);
    const auto* const who = named ? std::get_if<Identity>(&*named) : nullptr;
    if (!name.empty()) return;
    name = who != nullptr        ? who->name.value
           : !identifier.empty() ? identifier
           : !reference.empty()  ? id_in_reference(reference)
                                 : fhir::text_at(one, "/display");
  });
  return name;
}

FhirResult<Proposal> read_proposal(const DoctorSession& session, const FhirChart& chart, const json& consent) {
  const Language language = chart.view().language;
  const auto patient = chart.patient(id_in_reference(fhir::text_at(consent, "/patient/reference")));
  if (!patient)
    return tl::unexpected(
        FhirRefusal{422, "required", say(language, "Consent.patient must refer to a Patient on this server"_t), {}, "Consent.patient"});
  Proposal read;
  read.patient = *patient;
  read.hospital = hospital_in(consent);
  if (read.hospital.empty()) {
    return tl::unexpected(
        FhirRefusal{422,
                    "required",
                    say(language, "which hospital's records? Name it in Consent.organization, by its identifier or display: h2"_t),
                    {},
                    "Consent.organization"});
  }
  fhir::for_each_at(consent, "provision.purpose", [&](const json& one) {
    const std::string display = fhir::text_at(one, "/display"), code = fhir::text_at(one, "/code");
    read.purpose = code == "TREAT" ? "treatment" : !display.empty() ? one_line(display) : one_line(code);
  });
  read.words = text_in_narrative(fhir::text_at(consent, "/text/div"));
  const std::string stated_end = fhir::text_at(consent, "/provision/period/end");
  const auto until = fhir::seconds_of(stated_end);
  const std::uint64_t now = session.now().value(), end = until && *until > 0 ? static_cast<std::uint64_t>(*until) * 1000 : 0;
  // A day without a time lasts until it is over.
  if (!stated_end.empty() && end + (24 * an_hour) <= now)
    return tl::unexpected(
        FhirRefusal{422, "value", say(language, "{0} cannot be \"{1}\""_t, {"provision.period.end", shown_text(stated_end, 40)}), {}, {}});
  if (end > now) read.hours = std::min<std::uint64_t>((end - now + an_hour - 1) / an_hour, 87'600);
  fhir::for_each_at(consent, "extension", [&](const json& one) {
    const auto uses = one.is_object() ? one.value("valuePositiveInt", json()) : json();
    const bool is_number = fhir::text_at(one, "/url") == "caduceus:uses" && uses.is_number_unsigned();
    if (is_number) read.uses = std::clamp(uses.get<std::uint32_t>(), 1U, Policy::most_uses);
  });
  return read;
}

// Finds a question of the same words that waits for her.
std::optional<std::string> asked_before(const DoctorSession& session, const Proposal& proposal) {
  for (const auto& [id, asked] : roles::requests_to(session.step(), {&proposal.patient, 1})) {
    const bool waits = asked.state == roles::AnswerState::waits && session.now() < asked.question.until;
    const bool is_same = asked.patient == proposal.patient && asked.question.hospital.name.value == proposal.hospital &&
                         asked.question.purpose.value == proposal.purpose && asked.question.words.value == proposal.words;
    if (waits && is_same && !asked.scoped.value) return to_hex(id);
  }
  return std::nullopt;
}

Result<std::string> ask(DoctorSession& session, const Proposal& proposal) {
  const std::map<std::string, std::string> texts{
      {"known", to_string(proposal.patient)}, {"hospital", proposal.hospital}, {"purpose", proposal.purpose}, {"words", proposal.words}};
  const std::vector<Operation<DoctorSession>> table = doctor_operations();
  const Command command;
  const auto run = std::ranges::find(table, "ask", &Operation<DoctorSession>::name)->begin(command);
  for (const OptionDescription& option : command.description().options) {
    const std::string key = option.key();
    if (texts.contains(key)) *std::get<std::string*>(option.value) = texts.at(key);
    if (key == "hours") *std::get<std::uint64_t*>(option.value) = proposal.hours;
    if (key == "uses") *std::get<std::uint32_t*>(option.value) = proposal.uses;
  }
  TRY(const Report report, run(session));
  return to_json(report.shown).at("question").get<std::string>();
}

}  // namespace

FhirResult<HttpResponse> write_fhir(DoctorSession& session, const FhirRequest& request, PendingBatch& batch) {
  return FhirWriter(session, request, batch).answer();
}

// A Consent that is proposed becomes a question to the patient, by the same operation as `caduceus doctor ask`.
FhirResult<HttpResponse> ask_by_fhir(DoctorSession& session, const FhirRequest& request, std::string_view consent) {
  FhirChart chart(session, request, FhirChart::Asks::nobody);
  const json posted = parse_json(consent);
  TRY(const Proposal proposal, read_proposal(session, chart, posted));
  std::string id = asked_before(session, proposal).value_or("");
  if (id.empty()) {
    auto asked = ask(session, proposal);
    if (!asked) return tl::unexpected(refusal_of(request.language, asked.error()));
    id = *std::move(asked);
  }
  chart.look_at(std::set{proposal.patient});
  for (const ServedResource& one : consents(chart.view())) {
    if (one.id != id) continue;
    HttpResponse response = resource_response(request, 202, one);
    response.headers.emplace_back("Content-Location", request.base + "/Consent/" + id);
    response.headers.emplace_back("Retry-After", "5");
    return response;
  }
  return tl::unexpected(
      refusal_of(say(request.language, "there is no {0} here, or you may not read it"_t, {"Consent/" + id}), "request_unknown"));
}

}  // namespace caduceus
