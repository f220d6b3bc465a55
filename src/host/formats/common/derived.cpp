#include "host/formats/common/derived.h"

#include <algorithm>
#include <array>

#include "core/base/json_limits.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/entry.h"
#include "core/clinical/read/original.h"
#include "core/clinical/text/base64.h"
#include "core/clinical/text/charset.h"
#include "core/crypto/primitives/hash.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/narrative.h"
#include "host/fhir/resource.h"
#include "host/formats/common/record_bundle.h"

namespace caduceus::formats {
namespace {

constexpr std::string_view placeholder_scheme = "derived:", decimal_digits = "0123456789", charset_tag = "caduceus:charset";

Json placeholder_reference(const std::string& name) { return {{"reference", std::string(placeholder_scheme) + name}}; }

// Writes a derived record. Its addresses depend on the original, so that no two records share one.
class DerivedBundle {
 public:
  explicit DerivedBundle(ByteView original) : seed_(to_hex(sha256(original))) {}

  void add(const std::string& name, Json resource) {
    resource["meta"]["tag"].push_back({{"system", clinical::derived_tag}, {"code", name == "original" ? "original" : "derived"}});
    text_.append(R"({"fullUrl":")").append(address_of(name)).append(R"(","resource":)");
    write(resource);
    text_ += "},";
  }
  [[nodiscard]] std::string text() const { return text_.substr(0, text_.size() - 1) + "]}"; }

 private:
  [[nodiscard]] std::string address_of(const std::string& name) const { return derived_address(seed_ + name); }

  // Returns false if the value is empty. The caller then takes back what was written.
  bool write(const Json& value, bool is_reference = false) {
    if (value.is_structured()) return write_members(value);
    const auto* const words = value.get_ptr<const std::string*>();
    if (value.is_binary()) {
      text_.append(value.get_binary().begin(), value.get_binary().end());
    } else if (is_reference && words != nullptr && words->starts_with(placeholder_scheme)) {
      text_ += Json(address_of(words->substr(placeholder_scheme.size()))).dump();
    } else {
      text_ += value.dump(-1, ' ', false, Json::error_handler_t::replace);
    }
    return !value.is_null() && (words == nullptr || !words->empty());
  }
  bool write_members(const Json& value) {
    text_ += value.is_object() ? '{' : '[';
    for (auto member = value.begin(); member != value.end(); ++member) {
      const std::size_t before = text_.size();
      if (value.is_object()) text_.append("\"").append(member.key()).append("\":");
      const bool is_written = write(*member, value.is_object() && member.key() == "reference");
      text_ += ',';
      if (!is_written) text_.resize(before);
    }
    if (text_.back() != ',') return false;
    text_.back() = value.is_object() ? '}' : ']';
    return true;
  }

  std::string seed_;
  std::string text_ = current_derived_beginning();
};

Json xhtml_narrative(std::string_view text) {
  if (text.empty()) return {};
  return {{"status", "additional"}, {"div", fhir::narrative_div(text)}};
}

Json derived_patient(const Heading& heading) {
  const clinical::Person& person = heading.patient;
  Json patient{{"resourceType", "Patient"}, {"birthDate", person.birth_date}, {"gender", person.sex}};
  for (const std::string& name : person.names) patient["name"].push_back(Json{{"text", name}});
  for (const clinical::Identifier& one : person.identifiers) patient["identifier"].push_back(derived_identifier(one));
  if (heading.is_alive) patient["deceasedBoolean"] = false;
  if (heading.death) patient.update(heading.death->empty() ? Json{{"deceasedBoolean", true}} : Json{{"deceasedDateTime", *heading.death}});
  return patient;
}

Json unread_section(const Unread& unread) {
  constexpr std::size_t longest_quote = 2000;
  constexpr std::array<std::string_view, 7> codes{"48765-2", "10160-0", "11450-4", "30954-2", "55752-0", "46264-8", "42348-3"};
  Json section{{"text", xhtml_narrative(unread.text.size() > longest_quote ? shown_text(unread.text, longest_quote) + "…" : unread.text)}};
  section["extension"].push_back(
      {{"url", clinical::unread_extension}, {"valueBoolean", !unread.is_remark || unread.text.size() > longest_quote}});
  section["code"]["coding"].push_back({{"system", "http://loinc.org"}, {"code", codes.at(static_cast<std::size_t>(unread.topic))}});
  return section;
}

Json derived_composition(const Derived& derived) {
  const Heading& heading = derived.heading;
  const std::string title = clinical::first_of({heading.title, "Document"});
  Json made{{"resourceType", "Composition"},
            {"identifier", derived_identifier(heading.identity)},
            {"status", "final"},
            {"type", {{"text", title}}},
            {"subject", placeholder_reference("patient")},
            {"encounter", derived.visit},
            {"date", heading.date},
            {"title", title}};
  Json author{{"display", heading.author}};
  if (heading.author.empty())
    author["extension"].push_back({{"url", "http://hl7.org/fhir/StructureDefinition/data-absent-reason"}, {"valueCode", "unknown"}});
  made["author"].push_back(std::move(author));
  if (!heading.set.value.empty() && !heading.version.empty()) {
    made["extension"].push_back({{"url", "caduceus:set-id"}, {"valueIdentifier", derived_identifier(heading.set)}});
    made["extension"].push_back(
        {{"url", "http://hl7.org/fhir/StructureDefinition/composition-clinicaldocument-versionNumber"}, {"valueString", heading.version}});
  }
  if (derived.is_restricted) made["confidentiality"] = "R";
  if (derived.awaits_release)
    made["meta"]["security"].push_back(Json{{"system", "http://terminology.hl7.org/CodeSystem/v3-ActCode"}, {"code", "NOPAT"}});
  if (!heading.replaces.value.empty())
    made["relatesTo"].push_back({{"code", "replaces"}, {"targetIdentifier", derived_identifier(heading.replaces)}});
  for (const Narrative& part : derived.narrative) {
    if (!part.text.empty()) made["section"].push_back({{"title", part.title}, {"text", xhtml_narrative(part.text)}});
  }
  for (const Unread& part : derived.unread) made["section"].push_back(unread_section(part));
  return made;
}

Json about_patient(Json resource) {
  for (const std::string& path : fhir::patient_paths(resource.value("resourceType", "")).about) {
    const bool is_anybodys =
        clinical::is_among(resource.value("resourceType", ""), {"Practitioner", "Organization", "Location", "Medication", "Binary"});
    if (is_anybodys || !clinical::is_among(path, {"subject", "patient"})) continue;
    resource[path] = placeholder_reference("patient");
    break;
  }
  return resource;
}

// Removes the digits with which a text begins, and returns them.
std::string take_leading_digits(std::string_view& text) {
  std::string digits(text.substr(0, text.find_first_not_of(decimal_digits)));
  text.remove_prefix(digits.size());
  return digits;
}

}  // namespace

Json Derived::add(Json resource, std::ptrdiff_t place) {
  const std::string name = resource.value("resourceType", "") + "@" + std::to_string(place);
  names.push_back(name + "/" + std::to_string(name_uses[name]++));
  resources.push_back(std::move(resource));
  return placeholder_reference(names.back());
}

Json derived_identifier(const clinical::Identifier& identifier) {
  if (identifier.value.empty()) return {};
  Json made{{"system", identifier.system}, {"value", identifier.value}};
  if (!identifier.type.empty())
    made["type"]["coding"].push_back({{"system", "http://terminology.hl7.org/CodeSystem/v2-0203"}, {"code", identifier.type}});
  return made;
}

// The UUID is of version 8 (RFC 9562).
std::string derived_address(const std::string& text) {
  const std::string hex = to_hex(sha256(as_bytes(text)));
  return "urn:uuid:" + hex.substr(0, 8) + "-" + hex.substr(8, 4) + "-8" + hex.substr(12, 3) + "-8" + hex.substr(15, 3) + "-" +
         hex.substr(18, 12);
}

Json decimal(std::string_view digits) {
  constexpr std::size_t longest = 64;
  if (digits.size() > longest) return {};
  const auto take = [&](std::string_view any) {
    const bool is_there = digits.find_first_of(any) == 0;
    std::string taken(digits.substr(0, is_there ? 1 : 0));
    digits.remove_prefix(taken.size());
    return taken;
  };
  std::string number = take("+-") == "-" ? "-" : "";
  const std::string whole = take_leading_digits(digits), fraction = take(".").empty() ? "" : take_leading_digits(digits);
  if (whole.empty() && fraction.empty()) return {};
  number += clinical::first_of({whole.substr(std::min(whole.size(), whole.find_first_not_of('0'))), "0"});
  if (!fraction.empty()) number += "." + fraction;
  if (!take("eE").empty()) {
    const std::string sign = take("+-"), exponent = take_leading_digits(digits);
    if (exponent.empty() || exponent.size() > 2) return {};
    number += "e" + sign + exponent;
  }
  return digits.empty() ? Json::binary(std::vector<std::uint8_t>(number.begin(), number.end())) : Json();
}

std::string fhir_time(std::string_view time) {
  std::string digits = take_leading_digits(time);
  if (digits.size() < 8 && digits.size() != 4 && digits.size() != 6) return {};
  std::string day = digits.substr(0, 4);
  for (std::size_t at = 4; at < 8 && at < digits.size(); at += 2) day.append("-").append(digits, at, 2);
  // Systems write the years 0 and 1 for "unknown".
  if (day.starts_with('0') || !clinical::seconds_of(day)) return {};
  const std::size_t sign = time.find_first_of("+-");
  std::string_view rest = sign == std::string_view::npos ? std::string_view() : time.substr(sign + 1);
  const std::string zone = take_leading_digits(rest);
  if (digits.size() < 10 || zone.size() != 4 || zone > "1400" || zone[2] > '5') return day;
  digits.resize(14, '0');
  if (digits.substr(8, 2) > "23" || digits[10] > '5' || digits[12] > '5') return day;
  return day + "T" + digits.substr(8, 2) + ":" + digits.substr(10, 2) + ":" + digits.substr(12, 2) + time[sign] + zone.substr(0, 2) + ":" +
         zone.substr(2);
}

std::string with_iso_date(const std::string& time) {
  constexpr std::size_t day_digits = 8;
  const bool is_hl7 = std::min(time.size(), time.find_first_not_of(decimal_digits)) >= std::min(time.size(), day_digits);
  return is_hl7 ? time : clinical::first_of({clinical::iso_date(time), time});
}

std::string full_name(const std::string& given, const std::string& family) {
  constexpr std::size_t longest_part = 120;
  const Json name{{"given", shown_text(given, longest_part)}, {"family", shown_text(family, longest_part)}};
  return clinical::human_name(clinical::Value::parse(name.dump()));
}

fhir::Emr headed_record(const Heading& heading) {
  fhir::Emr emr;
  emr.title = shown_text(heading.date.substr(0, 10) + " " + clinical::first_of({heading.title, "Document"}), fhir::most_title);
  emr.date = heading.date;
  emr.patient = shown_text(heading.patient.name(), fhir::most_title);
  return emr;
}

Result<fhir::Emr> derived_record(const Derived& derived, ByteView original, std::string_view media_type) {
  const auto too_large = [] { return failure("it has more entries or text than one record can hold: export it in several parts"_t); };
  if (derived.resources.size() + derived.unread.size() + derived.narrative.size() > fhir::most_entries) return too_large();
  DerivedBundle bundle(original);
  bundle.add("document", derived_composition(derived));
  bundle.add("patient", derived_patient(derived.heading));
  for (std::size_t i = 0; i < derived.resources.size(); ++i) bundle.add(derived.names.at(i), about_patient(derived.resources[i]));
  fhir::Emr emr = headed_record(derived.heading);
  // Keywords stay for good, so they are those of the document's own day.
  emr.keywords = clinical::keywords_of(entries_of(clinical::Resources(bundle.text()), clinical::Formatter(Language::english),
                                                  clinical::seconds_of(derived.heading.date).value_or(0)));
  Json binary{{"resourceType", "Binary"}, {"contentType", media_type}, {"data", to_base64(original)}};
  if (const std::string stated = clinical::standard_charset(derived.charset); !clinical::is_among(stated, {"", clinical::utf8_charset}))
    binary["meta"]["tag"].push_back({{"system", charset_tag}, {"code", stated}});
  bundle.add("original", std::move(binary));
  const std::string text = bundle.text();
  if (text.size() > fhir::most_records_size || !check_json_limits(text, most_record_values)) return too_large();
  emr.media_type = "application/fhir+json";
  emr.content = Bytes(text.begin(), text.end());
  return emr;
}

Decoding stored_decoding(std::string_view record) {
  const RecordEntry original{RecordBundle::of(record).original};
  const auto meta = clinical::Value::parse(fhir::member_json(original.resource(), "meta"));
  for (const clinical::Value& tag : meta["tag"].list()) {
    if (tag["system"].raw() == charset_tag) return {tag["code"].raw(), true};
  }
  return {{}, true};
}

}  // namespace caduceus::formats
