// Translates FHIR's writes for Intake, and its outcomes into FHIR's responses.
#include "client/hospital/session/patient_numbers.h"
#include "client/intake/sent_documents.h"
#include "client/intake/sent_entries.h"
#include "client/words/messages.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/text/charset.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/narrative.h"
#include "host/fhir/preconditions.h"
#include "host/formats/any_file.h"
#include "host/formats/common/json_syntax.h"
#include "host/formats/common/labelled_file.h"
#include "host/formats/common/strict_reading.h"
#include "host/formats/common/text_decoding.h"
#include "host/formats/payloads.h"
#include "servers/hospital_fhir/feed_call.h"

namespace caduceus {
namespace {

using intake::Status;

std::string outcome_name(Status status) {
  constexpr std::array names{"written", "repeat", "outdated", "not_member", "unresolved", "refused", "try_again"};
  return names.at(static_cast<std::size_t>(status));
}

bool retries_unresolved(const FeedCall& call) { return call.http.header("prefer").find("unresolved=retry") != std::string_view::npos; }

// Most of a hospital's patients have not joined. That is no error, which would stop the sender's queue.
FhirRefusal in_fhir_terms(const FeedCall& call, const IntakeOutcome& one) {
  const std::string name = outcome_name(one.status);
  const auto as = [&](unsigned status, const char* issue_type) {
    return FhirRefusal{status, issue_type, clinical::first_of({one.why, name}), clinical::first_of({one.code, name}), {}};
  };
  if (one.status == Status::try_again) return as(503, "transient");
  if (one.status == Status::not_member) return as(202, "suppressed");
  if (one.status == Status::unresolved) return retries_unresolved(call) ? as(503, "transient") : as(202, "not-found");
  if (one.status != Status::refused) return as(one.status == Status::written && !one.is_update ? 201 : 200, "informational");
  if (one.code == "invalid" || one.code == "charset") return as(400, "invalid");
  if (one.code == fhir::precondition_reason) return as(412, "not-supported");
  if (one.code == "write_only") return as(405, "not-supported");
  return one.code == "multiple_matches" ? as(412, "multiple-matches") : as(422, "business-rule");
}

FhirJson operation_outcome(const FeedCall& call, const IntakeOutcome& one) {
  const Severity mild = one.why.empty() ? Severity::information : Severity::warning;
  return outcome_of(list_of(issue_of(one.status >= Status::refused ? Severity::error : mild, in_fhir_terms(call, one))));
}

// The answer has only what the sender sent, under its id here.
HttpResponse single_response(const FeedCall& call, const IntakeOutcome& one, std::string_view sent) {
  const FhirRefusal terms = in_fhir_terms(call, one);
  const bool wants_outcome = call.http.header("prefer").find("return=OperationOutcome") != std::string_view::npos;
  std::string body;
  if (one.location.empty() || one.status > Status::repeat || wants_outcome) {
    body = text_of(operation_outcome(call, one));
  } else if (!call.request.wants_no_body) {
    const std::size_t slash = one.location.find('/');
    body = R"({"resourceType":")" + one.location.substr(0, slash) + R"(","id":")" + one.location.substr(slash + 1) + "\"" +
           fhir::with_plain_narratives(fhir::members_without(sent, {"resourceType", "id"})) + "}";
  }
  HttpResponse response = terms.status >= 400 ? fhir_response(terms) : fhir_response(terms.status, std::move(body));
  if (!one.location.empty()) response.headers.emplace_back("Location", call.request.base + "/" + one.location);
  response.headers.emplace_back("X-Outcome", outcome_name(one.status));
  if (one.status < Status::refused && !one.code.empty() && one.code != outcome_name(one.status))
    response.headers.emplace_back("X-Warning", one.code);
  return response;
}

IntakeSource source_of(const FeedCall& call) {
  return {call.request.token.terms.name.value, false, call.request.language, call.request.base, {}, retries_unresolved(call), call.charset};
}

FhirResult<HttpResponse> write_bundle(const FeedCall& call) {
  const auto entries = intake_entries(call.json);
  if (!entries) return call.refuse(400, "structure", entries.error());
  const bool is_transaction = fhir::text_member(call.json, "type") == "transaction";
  const auto outcomes =
      Intake(call.node).take(source_of(call), *entries, is_transaction ? Intake::Atomicity::all : Intake::Atomicity::each);
  const auto is_later = [&](const IntakeOutcome& one) {
    return in_fhir_terms(call, one).status == 503 && one.code != "transaction_failed";
  };
  const auto later = std::ranges::find_if(outcomes, is_later);
  if (later != outcomes.end() && (is_transaction || std::ranges::all_of(outcomes, is_later))) return single_response(call, *later, {});
  FhirJson bundle{{"resourceType", "Bundle"}, {"type", is_transaction ? "transaction-response" : "batch-response"}}, causes;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const IntakeOutcome& one = outcomes[i];
    FhirRefusal terms = in_fhir_terms(call, one);
    FhirJson response{{"status", std::to_string(terms.status).append(" ").append(reason_of(terms.status))}};
    if (!one.location.empty()) response["location"] = one.location;
    if (terms.status != 201 || !one.why.empty()) response["outcome"] = operation_outcome(call, one);
    bundle["entry"].push_back({{"response", std::move(response)}});
    if (!is_transaction || one.status != Status::refused || one.code == "transaction_failed") continue;
    terms.expression.append("Bundle.entry[").append(std::to_string(i)).append("]");
    causes.push_back(issue_of(Severity::error, terms));
  }
  const bool has_precondition = std::ranges::count(outcomes, fhir::precondition_reason, &IntakeOutcome::code) > 0;
  return causes.empty() ? fhir_response(200, bundle) : fhir_response(has_precondition ? 412 : 422, outcome_of(std::move(causes)));
}

// Returns a query without the parameters that only shape the response.
std::string conditions_in(std::string_view query) {
  std::string kept;
  for (const auto& [name, value] : parameters_in(query)) {
    if (name == "_format" || name == "_pretty") continue;
    // A comma means "or", and stays one so that it is refused.
    kept.append(kept.empty() ? "?" : "&")
        .append(name)
        .append("=")
        .append(value.find(',') == std::string::npos ? percent_encoded(value) : ",");
  }
  return kept;
}

FhirResult<HttpResponse> write_resource(const FeedCall& call) {
  using enum IntakeEntry::Action;
  const FhirRequest& request = call.request;
  IntakeEntry entry{std::string(call.json), {}, create, request.path.empty() ? "Bundle" : request.path.front()};
  if (request.method != "POST") {
    entry.action = request.method == "PUT" ? write : remove;
    entry.target += request.path.size() == 2 ? "/" + request.path.back() : clinical::first_of({conditions_in(call.http.query), "?"});
  } else if (const std::string_view unless = call.http.header("if-none-exist"); !unless.empty()) {
    entry.action = create_if_absent;
    entry.target += conditions_in(unless.substr(unless.find('?') + 1));
  }
  return single_response(call, Intake(call.node).take(source_of(call), {&entry, 1}).front(), call.json);
}

// A document's own number decides. The sender's word counts where it has none of this hospital's, and must not contradict it.
FhirResult<void> name_patient(const FeedCall& call, const std::string& whose, clinical::Person& patient) {
  const std::string reference = intake::relative(whose, {}, call.request.base);
  const clinical::Person named = reference.starts_with("Patient") ? clinical::person_behind(reference, {}) : clinical::Person{};
  if (named == clinical::Person{}) {
    if (whose.empty() && !patient.identifiers.empty()) return {};
    return call.refuse(
        422, "required",
        Failure("name the file's patient in the header X-Security-Context: Patient/ID or Patient?identifier=SYSTEM|VALUE"_t));
  }
  const auto own = NumbersClient(call.node).match({&patient, 1});
  if (!own) return call.refuse(503, "transient", own.error());
  if (own->front().verdict == roles::NumberVerdict::not_member && !patient.identifiers.empty()) return {};
  patient.id = named.id;
  patient.identifiers.insert(patient.identifiers.begin(), named.identifiers.begin(), named.identifiers.end());
  return {};
}

std::string charset_of_file(const FeedCall& call) {
  const std::string own =
      call.request.is_file ? call.request.charset : clinical::charset_parameter(fhir::text_member(call.json, "contentType"));
  return clinical::first_of({clinical::standard_charset(own), call.charset});
}

// An archive that is sent as one patient's file stays one record, so that PUT and DELETE reach all of it.
Result<formats::Reading> as_one_record(const FeedCall& call, formats::Reading members) {
  fhir::Emr record;
  if (call.request.is_file) {
    TRY(const std::string text, formats::file_part(call.request.body, 0, fhir::most_bundle_size + 1));
    if (text.size() > fhir::most_bundle_size) return members;
    record.content = Bytes(text.begin(), text.end());
  } else {
    record.content = from_base64(fhir::text_member(call.json, "data")).value_or(Bytes());
  }
  record.title = sent_name(call.http);
  record.media_type = "application/zip";
  formats::label_record("{}", record);
  formats::Expansion expansion({charset_of_file(call)});
  TRY(formats::Enclosed found, formats::unwrap(record, expansion));
  formats::Reading whole{formats::Format::zip};
  whole.imported.records.push_back(std::move(record));
  formats::Heading& heading = whole.headings.emplace_back();
  if (!found.people.empty()) heading.patient = found.people.front();
  heading.enclosed = std::move(found.people);
  heading.threads = std::move(found.threads);
  whole.unread = found.unread;
  return whole;
}

FhirResult<HttpResponse> write_documents(const FeedCall& call, Result<formats::Reading> reading, const std::string& whose,
                                         std::string_view declared_type) {
  const bool has_members = reading && reading->format == formats::Format::zip && reading->imported.records.size() > 1;
  if (has_members && (!whose.empty() || call.request.method == "PUT")) reading = as_one_record(call, *std::move(reading));
  if (!reading && formats::is_about_another(reading.error()))
    return tl::unexpected(in_fhir_terms(call, intake::enclosing_another(call.request.language).verdict));
  if (!reading) {
    auto refusal = call.refuse(422, "invalid", reading.error());
    if (formats::is_undecodable(reading.error())) refusal.value().reason = "charset";
    return refusal;
  }
  if (reading->format == formats::Format::fhir)
    return call.refuse(400, "invalid", Failure("this file is FHIR: send it to the base URL as application/fhir+json"_t));
  std::vector<IntakeDocument> documents = documents_of(*std::move(reading));
  for (IntakeDocument& one : documents) TRY_VOID(name_patient(call, whose, one.patient));
  IntakeDocument& first = documents.front();
  // The first bytes of a Word file may say only which container it is.
  const bool is_word =
      clinical::is_among(declared_type, {"application/msword", "application/vnd.openxmlformats-officedocument.wordprocessingml.document"});
  if (is_word && clinical::is_among(first.record.media_type, {"application/zip", "application/octet-stream"}))
    first.record.media_type = declared_type;
  if (const std::string labels = fhir::wrapper_labels(call.json); clinical::has_security_label(labels)) {
    for (IntakeDocument& one : documents) formats::label_record(labels, one.record);
  }
  if (call.request.method == "PUT") {
    if (documents.size() != 1 || call.request.path.size() != 2 || !intake::is_resource_id(call.request.path.back()))
      return call.refuse(400, "invalid", Failure("PUT takes one document, at Binary/ID"_t));
    first.key = "Binary/" + call.request.path.back();
    first.action = IntakeAction::write;
  }
  const auto outcomes = Intake(call.node).take(source_of(call), documents);
  const FhirJson echo{{"contentType", declared_type.empty() ? first.record.media_type : std::string(declared_type)}};
  // Of a file with several messages, a failure is reported first, and else the most that was done.
  const auto [best, worst] = std::ranges::minmax_element(outcomes, {}, &IntakeOutcome::status);
  return single_response(call, worst->status >= Status::unresolved ? *worst : *best, text_of(echo));
}

FhirResult<HttpResponse> write_binary_resource(const FeedCall& call) {
  if (const auto whole = formats::check_binary(call.json); !whole) return call.refuse(400, "structure", whole.error());
  const auto bytes = from_base64(fhir::text_member(call.json, "data"));
  if (!bytes) return call.refuse(400, "value", Failure("Binary.data is not base64"_t));
  const std::string whose = fhir::text_member(fhir::member_json(call.json, "securityContext"), "reference");
  return write_documents(call, formats::read_any(formats::NamedBytes{*bytes, sent_name(call.http)}, {.charset = charset_of_file(call)}),
                         clinical::first_of({whose, call.request.security_context}), fhir::text_member(call.json, "contentType"));
}

}  // namespace

void count_refusal(const OwnNode& node, const FhirRequest& request, const FhirRefusal& why) {
  const std::string code = clinical::first_of({why.reason, "http_" + std::to_string(why.status)});
  Intake(node).count({request.token.terms.name.value}, IntakeOutcome{Status::refused, code},
                     request.method + " /" + clinical::joined(request.path, "/"));
}

FhirResult<HttpResponse> answer_write(const FeedCall& call) {
  const FhirRequest& request = call.request;
  const std::string type = fhir::text_member(call.json, "resourceType");
  const bool is_list = type == "Bundle" && fhir::text_member(call.json, "type") != "document";
  TRY_VOID(check_preconditions(request, request.method == "POST" && !request.is_file && type != "Binary" && !is_list));
  if (request.method == "DELETE") return write_resource(call);
  if (request.is_file) {
    const std::string_view declared = call.http.header("content-type");
    return write_documents(call, formats::read_any(formats::FileGroup{request.body}, {.charset = charset_of_file(call)}),
                           request.security_context, declared.substr(0, declared.find(';')));
  }
  if (type.empty()) {
    std::string why = say(request.language, "the body is not a FHIR resource in UTF-8 JSON"_t);
    if (const auto syntax = formats::check_fhir_syntax(call.json); !syntax) why += " (" + in_words(request.language, syntax.error()) + ")";
    return tl::unexpected(FhirRefusal{400, "structure", std::move(why), {}, {}});
  }
  const bool is_at_its_type = type == (request.path.empty() ? "Bundle" : request.path.front());
  if (is_at_its_type && type == "Binary") return write_binary_resource(call);
  return is_at_its_type && is_list && request.method == "POST" ? write_bundle(call) : write_resource(call);
}

}  // namespace caduceus
