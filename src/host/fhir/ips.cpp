#include "host/fhir/ips.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/base64.h"
#include "host/fhir/bundle.h"
#include "host/fhir/ips_documents.h"
#include "host/fhir/ips_profiles.h"
#include "host/fhir/json_text.h"
#include "host/fhir/validate.h"

namespace caduceus::fhir {
namespace {

using nlohmann::json;

constexpr std::string_view uuid_scheme = "urn:uuid:";

// The values of an object's members of these names, in the order of the names; empty for one that is not there.
template <std::size_t N>
std::array<std::string_view, N> values_of(std::string_view object, const std::array<std::string_view, N>& names) {
  std::array<std::string_view, N> values{};
  const auto members = members_named(object, names);
  for (const Member& one : members ? *members : std::vector<Member>()) {
    const auto place = std::ranges::find(names, one.name);
    if (place != names.end()) values[static_cast<std::size_t>(place - names.begin())] = one.value;
  }
  return values;
}

std::string as_string(std::string_view value) {
  const json parsed = parse_json(value);
  return parsed.is_string() ? parsed.get<std::string>() : std::string();
}

bool is_exportable(const Resource& resource) {
  return parse_resource(ips_resource(resource.text, "1", "Patient/1", [](const std::string& to, bool /*is_url*/) { return to; }))
      .has_value();
}

bool means_a_patient(const std::string& reference) {
  return reference.starts_with("urn:") || reference.find("Patient/") != std::string::npos ||
         reference.find("Patient?") != std::string::npos;
}

// Returns a Patient of these alone. What has to be there and is not known says so, as R4 wants it.
std::string plain_patient(std::string_view id, const std::string& name, const std::string& birth) {
  const json unknown{
      {"extension", json::array({{{"url", "http://hl7.org/fhir/StructureDefinition/data-absent-reason"}, {"valueCode", "unknown"}}})}};
  json patient{{"resourceType", "Patient"}, {"id", id}, {"name", json::array({name.empty() ? unknown : json{{"text", name}}})}};
  const bool is_day = birth.size() == 10 && seconds_of(birth);
  patient[is_day ? "birthDate" : "_birthDate"] = is_day ? json(birth) : unknown;
  return patient.dump();
}

using Json = nlohmann::ordered_json;  // people read a document, too: what it is comes first

Json coded(const std::string& system, const std::string& code, const std::string& display, const std::string& text = "") {
  Json coding{{"coding", Json::array({{{"system", system}, {"code", code}, {"display", display}}})}};
  if (!text.empty()) coding["text"] = text;
  return coding;
}

Json narrative_of(const std::vector<std::string>& lines, const std::string& none) {
  std::string inside;
  for (const std::string& line : lines) inside += "<li>" + in_xhtml(line) + "</li>";
  inside = lines.empty() ? "<p>" + in_xhtml(none) + "</p>" : "<ul>" + inside + "</ul>";
  return {{"status", "generated"}, {"div", "<div xmlns=\"http://www.w3.org/1999/xhtml\">" + inside + "</div>"}};
}

Json entry_of(const std::string& full_url, Json resource) {
  resource["id"] = full_url.substr(full_url.rfind(':') + 1);
  return {{"fullUrl", full_url}, {"resource", std::move(resource)}};
}

using clinical::Section;

struct IpsSection {
  Section of;
  std::string_view code, display;  // LOINC's; empty where the IPS has no such section, which then has text alone
};
// A program that reads the medication section takes it for what the patient takes, so the other medicines are apart, and in words.
constexpr auto ips_sections = std::to_array<IpsSection>({
    {Section::alerts, "104605-1", "Alert"},
    {Section::directives, "42348-3", "Advance healthcare directives"},
    {Section::implants, "46264-8", "History of medical device use"},
    {Section::pregnancy, "10162-6", "History of pregnancies Narrative"},
    {Section::allergies, "48765-2", "Allergies and adverse reactions Document"},
    {Section::medicines, "10160-0", "History of Medication use Narrative"},
    {Section::paused_medicines, {}, {}},
    {Section::stopped_medicines, {}, {}},
    {Section::problems, "11450-4", "Problem list - Reported"},
    {Section::immunizations, "11369-6", "History of Immunization note"},
    {Section::results, "30954-2", "Relevant diagnostic tests/laboratory data note"},
    {Section::procedures, "47519-4", "History of Procedures Document"},
    {Section::vital_signs, {}, {}},
    {Section::planned_medicines, {}, {}},
    {Section::past_medicines, {}, {}},
    {Section::past_allergies, {}, {}},
    {Section::past_problems, {}, {}},
    {Section::not_understood, {}, {}},
    {Section::documents, {}, {}},
    {Section::other, {}, {}},
});
static_assert(ips_sections.size() == clinical::section_count);

// The chart may have a name or birth date from the register, which its Patient resource lacks.
const clinical::Entry* subject_entry(const clinical::Chart& chart) {
  if (const clinical::Entry* const same = patient_entry(chart)) return same;
  const auto found = std::find_if(chart.entries.rbegin(), chart.entries.rend(), [&](const clinical::Entry& one) {
    return one.person && !refuses(compare(chart.patient, *one.person, {}));
  });
  return found == chart.entries.rend() ? nullptr : &*found;
}

class Document {
 public:
  Document(const IpsInput& input, const clinical::ChartPresenter& presenter, Rng& rng)
      : input_(input), presenter_(presenter), rng_(rng), copies_(input.bundle, rng) {
    copies_.name_patient(input.chart.patient);
    const clinical::Entry* const patient = subject_entry(input.chart);
    // The front desk may have withdrawn the death that the resource states.
    if (patient != nullptr && (!input.chart.died.empty() || clinical::is_among(patient->until, {"", "-"})))
      copies_.take_patient(patient->source, patient->position);
  }

  Ips finish(const std::vector<IpsDocument>& documents) && {
    for (const IpsSection& section : ips_sections) add_section(section);
    clinical::Texts lacking, carried;
    Json references = Json::array();
    for (const IpsDocument& one : documents) {
      (one.is_carried ? carried : lacking).push_back(one.description);
      if (one.is_carried) references.push_back({{"reference", carried_.emplace_back(new_uuid(rng_), &one).first}});
    }
    add_document_section("Not in this summary, and to be read by themselves"_t, lacking);
    add_document_section("Attached documents"_t, carried);
    if (!carried.empty()) sections_.back()["entry"] = std::move(references);
    return {text(), std::move(in_words_), std::move(lacking)};
  }

 private:
  void add_document_section(Wording title, const clinical::Texts& lines) {
    if (lines.empty()) return;
    sections_.push_back({{"title", presenter_.format().say(title)},
                         {"code", coded("http://loinc.org", "77599-9", "Additional documentation")},
                         {"text", narrative_of(lines, "")}});
  }

  [[nodiscard]] Json document_reference(const IpsDocument& one, const std::string& patient_url) const {
    const Json patient{{"reference", patient_url}};
    const Json attachment{{"contentType", one.media_type}, {"data", to_base64(as_bytes(one.bytes))}, {"title", one.title}};
    Json made{{"resourceType", "DocumentReference"},
              {"status", one.is_current ? "current" : "superseded"},
              {"subject", patient},
              {"description", one_line(one.description)},
              {"content", Json::array({{{"attachment", attachment}}})}};
    if (input_.chart.sources[one.source].origin == clinical::RecordOrigin::patient) made["author"] = Json::array({patient});
    return made;
  }

  [[nodiscard]] IpsRecord record_behind(std::size_t source) const {
    IpsRecord from = input_.record(source);
    if (input_.chart.sources[source].origin == clinical::RecordOrigin::patient) from.doctor = presenter_.format().say("Patient"_t);
    return from;
  }

  // A program that finds "No known allergy" as a resource, or a medicine that must not be given, does not read the words beside it.
  [[nodiscard]] bool is_safe_as_resource(const clinical::Entry& entry) const {
    const bool is_certain = entry.kind == clinical::Kind::allergy ? presenter_.is_denial_safe() : presenter_.is_complete();
    // These sections take no diagnosis or operation that stands for an allergy or a device.
    const bool is_foreign = (entry.kind == clinical::Kind::allergy || entry.kind == clinical::Kind::implant) &&
                            (entry.type == "Condition" || entry.type == "Procedure");
    return entry.is_whole_resource && !is_foreign && entry.status != clinical::Status::forbidden &&
           entry.status != clinical::Status::in_error && (!entry.is_denial || (is_certain && !entry.is_from_patient && !stands_out(entry)));
  }

  // Adds an entry's resource to a section, once. Returns whether it could be copied.
  bool refer_to(const clinical::Entry& entry, Json& references) {
    const auto url = copies_.take(entry.source, entry.position);
    if (!url) return false;
    const Json reference{{"reference", *url}};
    if (std::find(references.begin(), references.end(), reference) == references.end()) references.push_back(reference);
    return true;
  }

  // The IPS has the reports of radiology and pathology among its results, and the chart has them with the letters.
  [[nodiscard]] std::vector<clinical::Line> lines_in(Section section) const {
    const auto is_report = [&](const clinical::Line& line) { return input_.chart.entries[line.entry].is_narrative; };
    std::vector<clinical::Line> lines = input_.chart.lines(section);
    if (section == Section::documents) std::erase_if(lines, is_report);
    if (section == Section::results) std::ranges::copy_if(input_.chart.lines(Section::documents), std::back_inserter(lines), is_report);
    return lines;
  }

  // A list that has to be there says why it is empty. That nothing was found is not that there is nothing.
  void add_section(const IpsSection& kind) {
    const std::vector<clinical::Line> lines = lines_in(kind.of);
    const std::string none = presenter_.empty_text(kind.of), title = presenter_.format().say(heading_of(kind.of).title);
    if (lines.empty() && none.empty()) return;
    std::vector<std::string> said;
    Json references = Json::array();
    for (const clinical::Line& line : lines) {
      const clinical::Entry& entry = input_.chart.entries[line.entry];
      const IpsRecord from = record_behind(entry.source);
      const std::string when = presenter_.when_of(entry);
      const std::string where = clinical::first_of({input_.chart.sources[entry.source].hospital_name, from.name});
      const std::string range = entry.range.empty() ? "" : presenter_.format().labelled(presenter_.format().say("Range"_t), entry.range);
      const std::string about = clinical::joined({range, when, clinical::joined({from.doctor, where}, ", ")}, "; ");
      said.push_back(presenter_.shown(line).text + " (" + about + ")");
      if (kind.code.empty() || !is_safe_as_resource(entry)) continue;
      if (!refer_to(entry, references)) in_words_.push_back(&entry);
      // A second dose, a stop or another blood group is a resource of its own.
      for (const std::size_t other : line.conflicts) {
        if (input_.chart.entries[other].is_from_patient && !entry.is_from_patient) continue;
        if (is_safe_as_resource(input_.chart.entries[other])) refer_to(input_.chart.entries[other], references);
      }
    }
    Json code = kind.code.empty() ? Json{{"text", title}} : coded("http://loinc.org", std::string(kind.code), std::string(kind.display));
    // Many viewers show only the sections.
    for (const std::string& gap : none.empty() ? clinical::Texts() : presenter_.gaps()) {
      if (said.empty()) said.push_back(none);
      said.push_back(gap);
    }
    Json section{{"title", title}, {"code", std::move(code)}, {"text", narrative_of(said, none)}};
    if (!references.empty()) {
      section["entry"] = std::move(references);
    } else if (!none.empty()) {
      section["emptyReason"] =
          coded("http://terminology.hl7.org/CodeSystem/list-empty-reason", "unavailable", "Unavailable", lines.empty() ? none : "");
    }
    sections_.push_back(std::move(section));
  }

  // Says who the patient is, and what the document covers.
  [[nodiscard]] Json heading() const {
    std::vector<std::string> lines{presenter_.patient_line()};
    for (const auto& more : {presenter_.patient_warnings(), presenter_.source_sentences()})
      lines.insert(lines.end(), more.begin(), more.end());
    return narrative_of(lines, "");
  }

  // Says of what came out of a record who wrote it, when and where.
  [[nodiscard]] Json provenance_of(std::size_t source, const std::vector<std::string>& copies) const {
    const IpsRecord from = record_behind(source);
    Json targets = Json::array();
    for (const std::string& url : copies) targets.push_back({{"reference", url}});
    return {{"resourceType", "Provenance"},
            {"target", std::move(targets)},
            {"recorded", from.written},
            {"agent", Json::array({{{"who", {{"display", from.doctor.empty() ? from.hospital : from.doctor}}},
                                    {"onBehalfOf", {{"display", from.hospital}}}}})},
            {"entity", Json::array({{{"role", "source"}, {"what", {{"display", from.name}}}}})}};
  }

  std::string text() {
    const std::string composition = new_uuid(rng_), device = new_uuid(rng_);
    const std::vector<ResourceCopies::Copy> copies = std::move(copies_).finish();
    std::string entries = entry_of(composition, {{"resourceType", "Composition"},
                                                 {"language", input_.chart.language == Language::chinese ? "zh" : "en"},
                                                 {"text", heading()},
                                                 {"status", "final"},
                                                 {"type", coded("http://loinc.org", "60591-5", "Patient summary Document")},
                                                 {"subject", {{"reference", copies.front().full_url}}},
                                                 {"date", input_.made},
                                                 {"author", Json::array({{{"reference", device}, {"display", "Caduceus"}}})},
                                                 {"title", presenter_.format().say("Patient summary"_t)},
                                                 {"section", std::move(sections_)}})
                              .dump();
    std::map<std::size_t, std::vector<std::string>> by_source;
    for (const ResourceCopies::Copy& one : copies) {
      // A file that is carried as a document is not there a second time, and one that is not carried is not there at all.
      const std::string resource = input_.most_bytes > 0 ? without_attached_data(one.text) : one.text;
      entries += R"(,{"fullUrl":")" + one.full_url + R"(","resource":)" + resource + "}";
      if (one.source) by_source[*one.source].push_back(one.full_url);
    }
    for (const auto& [url, one] : carried_) {
      entries += "," + entry_of(url, document_reference(*one, copies.front().full_url)).dump();
      by_source[one->source].push_back(url);
    }
    const Json name{{"name", "Caduceus"}, {"type", "user-friendly-name"}};
    entries += "," + entry_of(device, {{"resourceType", "Device"}, {"deviceName", Json::array({name})}}).dump();
    for (const auto& [source, of_record] : by_source) entries += "," + entry_of(new_uuid(rng_), provenance_of(source, of_record)).dump();
    const Json identifier{{"system", "urn:ietf:rfc:3986"}, {"value", new_uuid(rng_)}};
    return R"({"resourceType":"Bundle","identifier":)" + identifier.dump() + R"(,"type":"document","timestamp":")" + input_.made +
           R"(","entry":[)" + entries + "]}";
  }

  const IpsInput& input_;
  const clinical::ChartPresenter& presenter_;
  Rng& rng_;
  ResourceCopies copies_;
  Json sections_ = Json::array();
  std::vector<const clinical::Entry*> in_words_;
  std::vector<std::pair<std::string, const IpsDocument*>> carried_;  // with their fullUrls
};

}  // namespace

std::string in_xhtml(const std::string& text) {
  std::string escaped;
  for (const char one : one_line(text)) {
    switch (one) {
      case '&': escaped += "&amp;"; break;
      case '<': escaped += "&lt;"; break;
      case '>': escaped += "&gt;"; break;
      case '"': escaped += "&quot;"; break;
      default: escaped += one;
    }
  }
  return escaped;
}

std::string new_uuid(Rng& rng) {
  ByteArray<16> bytes = rng.bytes<16>();
  bytes[6] = static_cast<Byte>((bytes[6] & 0x0fU) | 0x40U);  // RFC 9562, version 4
  bytes[8] = static_cast<Byte>((bytes[8] & 0x3fU) | 0x80U);
  std::string text = to_hex(bytes);
  for (const std::size_t dash : {8U, 13U, 18U, 23U}) text.insert(dash, "-");
  return std::string(uuid_scheme) + text;
}

ResourceCopies::ResourceCopies(std::function<std::string(std::size_t source)> bundle, Rng& rng)
    : bundle_(std::move(bundle)), rng_(rng), patient_url_(new_uuid(rng)) {}

ResourceCopies::Record ResourceCopies::read(std::string_view bundle) {
  constexpr std::array<std::string_view, 2> wanted{"fullUrl", "resource"};
  Record record;
  const auto entries = elements_of(values_of<1>(bundle, {"entry"}).front(), most_entries);
  for (const std::string_view entry : entries ? *entries : std::vector<std::string_view>()) {
    const auto [full_url, resource] = values_of(entry, wanted);
    const json parsed = parse_json(resource);
    Accepted one{parsed.is_object() ? read_resource(parsed, resource) : Resource(), as_string(full_url), record.resources.size(), false};
    static_cast<void>(record.references.add(one, one.entry));
    record.resources.push_back(std::move(one));
  }
  for (const Accepted& one : record.resources) {
    for (const PatientLink& link : one.resource.patients) {
      const bool is_here = record.references.find(link.reference, one.full_url).has_value();
      if (link.is_about && !is_here && means_a_patient(link.reference)) record.hers.insert(link.reference);
    }
  }
  return record;
}

ResourceCopies::Record& ResourceCopies::record(std::size_t source) {
  const auto known = records_.find(source);
  return known != records_.end() ? known->second : records_.emplace(source, read(bundle_(source))).first->second;
}

void ResourceCopies::take_patient(std::size_t source, std::size_t entry) { patient_ = Taken{source, entry, patient_url_}; }

// Her Patient has to have the identifier by which a resource names her, if it does not refer to one.
bool ResourceCopies::names_her(const Resource& resource) {
  const Resource none;
  const Resource& her = patient_ ? record(patient_->source).resources.at(patient_->entry).resource : none;
  return std::ranges::all_of(resource.patients, [&](const PatientLink& link) {
    return !link.is_about || !link.reference.empty() || std::ranges::find(her.identifiers, link.identifier) != her.identifiers.end();
  });
}

std::optional<std::string> ResourceCopies::take(std::size_t source, std::size_t entry) {
  const Record& from = record(source);
  if (entry >= from.resources.size()) return std::nullopt;
  const Accepted& one = from.resources[entry];
  if (one.resource.type == "Patient") return patient_url_;
  const auto [place, is_new] = urls_.try_emplace(one.full_url + " " + one.resource.text);
  if (is_new && names_her(one.resource) && is_exportable(one.resource)) {
    place->second = new_uuid(rng_);
    taken_.push_back({source, entry, *place->second});
  }
  return place->second;
}

std::optional<std::string> ResourceCopies::renamed(std::size_t source, const Accepted& from, const std::string& reference) {
  const Record& of = record(source);
  if (const auto found = of.references.find(reference, from.full_url)) return take(source, *found);
  return of.hers.contains(reference) ? std::optional(patient_url_) : std::nullopt;
}

ResourceCopies::Copy ResourceCopies::copy(const Taken& taken) {
  const Accepted& one = record(taken.source).resources[taken.entry];
  const auto rename = [&](const std::string& reference, bool /*is_url*/) { return renamed(taken.source, one, reference); };
  return {taken.full_url, ips_resource(one.resource.text, taken.full_url.substr(uuid_scheme.size()), patient_url_, rename), taken.source};
}

ResourceCopies::Copy ResourceCopies::copy_of_patient() {
  const std::string_view id = std::string_view(patient_url_).substr(uuid_scheme.size());
  if (!patient_) return {patient_url_, plain_patient(id, person_.name(), person_.birth_date), {}};
  const Resource& her = record(patient_->source).resources.at(patient_->entry).resource;
  if (is_exportable(her)) return copy(*patient_);
  const clinical::Person person = clinical::person_of(clinical::Value::parse(her.text));
  return {patient_url_, plain_patient(id, person.name(), person.birth_date), patient_->source};
}

std::vector<ResourceCopies::Copy> ResourceCopies::finish() && {
  std::vector<Copy> copies{copy_of_patient()};
  // NOLINTNEXTLINE(modernize-loop-convert): it grows, since what a copy refers to is taken, too
  for (std::size_t i = 0; i < taken_.size(); ++i) {
    const Taken next = taken_[i];
    copies.push_back(copy(next));
  }
  return copies;
}

Ips ips_of(const IpsInput& input, Rng& rng) {
  const clinical::ChartPresenter presenter(input.chart);
  std::vector<IpsDocument> documents = ips_documents(input, presenter);
  Ips without_documents = Document(input, presenter, rng).finish(documents);
  if (documents.empty() || without_documents.text.size() >= input.most_bytes) return without_documents;
  load_ips_documents(input, input.most_bytes - without_documents.text.size(), documents);
  return Document(input, presenter, rng).finish(documents);
}

}  // namespace caduceus::fhir
