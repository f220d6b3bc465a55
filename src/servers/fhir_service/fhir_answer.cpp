#include "servers/fhir_service/fhir_answer.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "client/words/messages.h"
#include "core/base/shown_text.h"
#include "host/net/certificate.h"

namespace caduceus {
namespace {

struct Meaning {
  std::string_view reason;
  unsigned status;
  std::string_view code;
};
// What reasons mean in HTTP and FHIR. Any other is a request that was understood and cannot be done.
constexpr auto meanings = std::to_array<Meaning>({
    {"grant_revoked", 403, "suppressed"},
    {"grant_expired", 403, "expired"},
    {"grant_used_up", 403, "throttled"},
    {"grant_unknown", 403, "forbidden"},
    {"grant_not_yet_in_force", 403, "forbidden"},
    {"doctor_revoked", 403, "forbidden"},
    {"licence_expired", 403, "expired"},
    {"record_erased", 410, "deleted"},
    {"record_unknown", 404, "not-found"},
    {"request_unknown", 404, "not-found"},
    {"hospital_busy", 503, "transient"},
    {"disk_full", 503, "no-store"},
    {"sup_behind", 503, "transient"},
    {"no_answer", 503, "transient"},
    {"not_written", 507, "no-store"},
});

std::string padded(std::int64_t number, std::size_t digits) {
  const std::string text = std::to_string(number);
  return std::string(digits - std::min(digits, text.size()), '0') + text;
}

}  // namespace

FhirJson list_of(FhirJson one) {
  FhirJson list = FhirJson::array();
  list.push_back(std::move(one));
  return list;
}

FhirJson coding_of(std::string_view system, std::string_view code, std::string_view display) {
  FhirJson coding{{"system", system}, {"code", code}};
  if (!display.empty()) coding["display"] = display;
  return coding;
}

FhirJson concept_of(FhirJson coding) { return {{"coding", list_of(std::move(coding))}}; }

FhirJson reference_to(std::string_view type, const std::string& id, const std::string& display) {
  FhirJson reference{{"reference", std::string(type) + "/" + id}};
  if (!display.empty()) reference["display"] = display;
  return reference;
}

FhirJson identifier_of(const Identity& who) { return {{"system", uri_system}, {"value", certificate_name(who)}}; }

FhirJson party_reference(const Identity& who) {
  return {{"type", who.role == Role::hospital ? "Organization" : "Practitioner"},
          {"identifier", identifier_of(who)},
          {"display", who.name.value}};
}

FhirRefusal refusal_of(std::string_view text, std::string_view reason) {
  const auto known = std::ranges::find(meanings, reason, &Meaning::reason);
  const Meaning meaning = known == meanings.end() ? Meaning{reason, 422, "processing"} : *known;
  return {meaning.status, std::string(meaning.code), one_line(text), std::string(reason), {}};
}

FhirRefusal refusal_of(Language language, const Failure& failure) { return refusal_of(in_words(language, failure), failure.cause()); }

FhirJson issue_of(Severity severity, const FhirRefusal& refusal) {
  constexpr std::array names{"error", "warning", "information"};
  // Some clients show the one text to their users, and some the other.
  FhirJson details{{"text", refusal.text}};
  if (!refusal.reason.empty()) details["coding"] = list_of(coding_of("caduceus:reason", refusal.reason));
  FhirJson issue{{"severity", names.at(static_cast<std::size_t>(severity))},
                 {"code", refusal.code},
                 {"details", std::move(details)},
                 {"diagnostics", refusal.text}};
  if (!refusal.expression.empty()) issue["expression"] = list_of(refusal.expression);
  return issue;
}

FhirJson outcome_of(FhirJson issues) { return {{"resourceType", "OperationOutcome"}, {"issue", std::move(issues)}}; }

HttpResponse fhir_response(unsigned status, std::string resource) {
  return HttpResponse::of(status, "application/fhir+json; charset=utf-8", std::move(resource));
}
HttpResponse fhir_response(unsigned status, const FhirJson& resource) { return fhir_response(status, text_of(resource)); }

HttpResponse fhir_response(const FhirRefusal& refusal) {
  HttpResponse response = fhir_response(refusal.status, outcome_of(list_of(issue_of(Severity::error, refusal))));
  if (refusal.status == 401) response.headers.emplace_back("WWW-Authenticate", "Bearer realm=\"caduceus\"");
  if (refusal.status == 429 || refusal.status == 503) response.headers.emplace_back("Retry-After", "5");
  return response;
}

std::string text_of(const FhirJson& json) { return json.dump(-1, ' ', false, FhirJson::error_handler_t::replace); }

std::string instant_of(Time time) {
  using namespace std::chrono;
  const sys_time<milliseconds> at{milliseconds(static_cast<std::int64_t>(time.value()))};
  const auto midnight = floor<days>(at);
  const year_month_day day(midnight);
  const hh_mm_ss clock(at - midnight);
  return padded(static_cast<int>(day.year()), 4) + "-" + padded(static_cast<unsigned>(day.month()), 2) + "-" +
         padded(static_cast<unsigned>(day.day()), 2) + "T" + padded(clock.hours().count(), 2) + ":" + padded(clock.minutes().count(), 2) +
         ":" + padded(clock.seconds().count(), 2) + "." + padded(clock.subseconds().count(), 3) + "Z";
}

}  // namespace caduceus
