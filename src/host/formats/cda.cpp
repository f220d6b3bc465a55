#include "host/formats/cda.h"

#include <algorithm>

#include "core/base/shown_text.h"
#include "core/clinical/base64.h"
#include "host/fhir/resource.h"
#include "host/formats/text_decoding.h"
#include "host/formats/wst500.h"

namespace caduceus::formats {
namespace cda {
namespace {

// Returns a name, and the same without middle names, which other systems leave out.
Texts spellings_of(Node name) {
  Texts given, family;
  for (const Node part : name.children("given")) {
    if (attribute_of(part, "qualifier") != "CL") given.push_back(flat_text(part));
  }
  for (const Node part : name.children("family")) family.push_back(flat_text(part));
  if (given.empty() && family.empty()) return {shown_text(flat_text(name), 256)};
  return {full_name(joined(given, " "), joined(family, " ")), full_name(given.empty() ? "" : given.front(), joined(family, " "))};
}

// WS/T 500 also lists the numbers of visits, orders and specimens, which differ between one patient's documents.
bool is_visit_number(const std::string& root) {
  return root.starts_with(wst500_root) && !is_among(root.substr(wst500_root.size()), {"1.2", "1.3", "1.13", "1.19"});
}

clinical::Person patient_of(Node role) {
  constexpr std::size_t most_names = 14, most_numbers = 32;
  const Node patient = role.child("patient");
  clinical::Person person;
  for (const Node name : patient.children("name")) {
    for (std::string& one : spellings_of(name)) {
      if (!one.empty() && person.names.size() < most_names && std::ranges::count(person.names, one) == 0)
        person.names.push_back(std::move(one));
    }
  }
  person.birth_date = time_of(patient.child("birthTime")).substr(0, 10);
  const std::string sex = lower_case(code_in(patient, "administrativeGenderCode"));
  if (is_among(sex, {"m", "male", "1"})) person.sex = "male";
  if (is_among(sex, {"f", "female", "2"})) person.sex = "female";
  for (const Node holder : {role, patient}) {
    for (const Node id : holder.children("id")) {
      clinical::Identifier number = identifier_of(id);
      if (is_visit_number(attribute_of(id, "root"))) number.type = "VN";
      if (!number.value.empty() && !attribute_of(id, "extension").empty() && person.identifiers.size() < most_numbers)
        person.identifiers.push_back(std::move(number));
    }
  }
  return person;
}

Result<Heading> header_of(const Document& document) {
  const Node root = document.root();
  Heading heading{shown_text(first_of({flat_text(root.child("title")), attribute_of(root.child("code"), "displayName")}), fhir::most_title),
                  document.date(), patient_of(root.child("recordTarget").child("patientRole"))};
  for (const Node target : root.children("recordTarget")) {
    const clinical::Person person = patient_of(target.child("patientRole"));
    if (person != heading.patient && compare(heading.patient, person, {}) >= clinical::Match::unknown)
      return failure("it is about several patients: export one document for each");
  }
  for (const Node author : root.children("author")) {
    if (heading.author.empty()) heading.author = spellings_of(author.child("assignedAuthor").child("assignedPerson").child("name")).front();
  }
  if (heading.author.empty())
    heading.author = shown_text(flat_text(root.first_element_by_path("author/assignedAuthor/representedOrganization/name")), 256);
  heading.identity = identifier_of(root.child("id"));
  heading.replaces = identifier_of(root.find_child_by_attribute("relatedDocument", "typeCode", "RPLC").child("parentDocument").child("id"));
  return heading;
}

// Says whether a section is about implants or advance directives. Any other has the topic `other`.
Unread::Topic urgent_topic(Node section) {
  const std::string code = code_in(section), title = lower_case(flat_text(section.child("title")));
  if (code == "46264-8" || has_template(section, {"2.23"}) || is_among(title, {"implants", "medical equipment"}))
    return Unread::Topic::implants;
  const bool is_directive = code == "42348-3" || has_template(section, {"2.21", "2.21.1"}) || title == "advance directives";
  return is_directive ? Unread::Topic::directives : Unread::Topic::other;
}

// Says whether a text only fills an empty section, as "No data available" does. "No CPR" says more.
bool is_filler_text(const std::string& text) {
  const auto is_filler = [](const std::string& word) {
    return is_among(word,
                    {"none", "not", "information", "data",    "available", "recorded", "documented", "provided", "found",   "file",
                     "for",  "thi", "section",     "advance", "directive", "medical",  "equipment",  "device",   "implant", "implantable"});
  };
  return text.empty() || (lower_case(text).starts_with("no") && std::ranges::all_of(telling_words(text), is_filler));
}

class BodyReader {
 public:
  BodyReader(Document& document, Derived& derived) : document_(document), derived_(derived) {}

  // Looks at any depth, since systems leave out or misplace the elements around a section.
  void read_sections(Node parent, Listing outer, bool is_of_another) {
    for (const Node node : parent.children()) {
      if (is_named(node, "nonXMLBody")) read_attachment(node.child("text"));
      if (!is_named(node, "section")) {
        read_sections(node, outer, is_of_another);
        continue;
      }
      // These two are the family history, and the newborn in a record of delivery.
      const bool is_foreign = is_of_another || !node.child("subject").empty() || is_among(code_in(node), {"10157-6", "57075-4"});
      const Listing listing = listing_of(node, outer);
      read_section(node, listing, is_foreign);
      read_sections(node, listing, is_foreign);
    }
  }

 private:
  // A document may wrap a text, a PDF or a scan.
  void read_attachment(Node text) {
    std::string content;
    for (const Node part : text.children()) content += part.value();
    const auto bytes = attribute_of(text, "representation") == "B64" ? from_base64(content) : Bytes(content.begin(), content.end());
    if (!bytes || flat_text(text).empty() || !text.attribute("compression").empty()) return derived_.unread.push_back({});
    const std::string type = first_of({attribute_of(text, "mediaType"), "text/plain"});
    Json file{{"resourceType", "DocumentReference"}, {"status", "current"}, {"description", derived_.heading.title}};
    file["content"][0]["attachment"] = {
        {"contentType", type}, {"title", type == "application/pdf" ? "document.pdf" : ""}, {"data", to_base64(*bytes)}};
    derived_.add(std::move(file));
  }

  // Collects the names of the devices that entries state. Returns whether they state any device, value or document.
  bool find_statements(Node node, Texts& devices) {
    if (is_negated(node) || code_in(node, "statusCode") == "nullified" || is_named(node, "section")) return false;
    bool is_found = is_named(node, "externalDocument") || (is_among(node.name(), {"value", "code", "playingDevice"}) &&
                                                           node.attribute("nullFlavor").empty() && node.child("code").empty());
    if (is_named(node, "playingDevice")) devices.push_back(document_.concept_of(node.child("code")).name());
    for (const Node child : node.children()) is_found = find_statements(child, devices) || is_found;
    return is_found;
  }

  // Codes do not tell reliably whether a device was removed, or a treatment is wanted or refused, so these sections are quoted.
  void quote_section(Node section, Unread::Topic topic, const std::string& words) {
    Texts parts;
    bool has_entries = false;
    for (const Node entry : section.children("entry")) has_entries = find_statements(entry, parts) || has_entries;
    if (!has_entries && is_filler_text(words)) return;
    constexpr std::size_t most_compared = 2000;
    const std::string said = lower_case(words.substr(0, most_compared));
    std::erase_if(parts, [&](const std::string& name) { return said.find(lower_case(name)) != std::string::npos; });
    parts.push_back(words);
    derived_.unread.push_back({topic, joined(parts, "\n")});
  }

  void read_section(Node section, Listing listing, bool is_foreign) {
    SectionText text(section.child("text"));
    const std::string words = text.text();
    derived_.narrative.push_back({first_of({flat_text(section.child("title")), attribute_of(section.child("code"), "displayName")}),
                                  is_wst500_ ? joined({words, data_elements_text(section)}, "\n") : words});
    if (is_foreign) {
      if (listing == Listing::allergies) derived_.unread.push_back({Unread::Topic::allergies, {}});
    } else if (!is_wst500_ && urgent_topic(section) != Unread::Topic::other) {
      quote_section(section, urgent_topic(section), words);
    } else if (is_wst500_ && type_ == "C0022" && topic_of(listing) == Unread::Topic::medicines) {
      derived_.unread.push_back({Unread::Topic::other, derived_.narrative.back().text});  // consumables, such as a stent
    } else if (is_wst500_) {
      read_data_elements(document_, section, listing == Listing::medicines && !is_prescription_ ? Listing::given_medicines : listing,
                         derived_);
      const bool is_in_force = listing == Listing::allergies || listing == Listing::medicines || listing == Listing::problems;
      if (is_in_force && !words.empty()) derived_.unread.push_back({topic_of(listing), words});
    } else if (listing != Listing::none) {
      SectionReader(document_, text, listing, derived_).read(section);
    }
  }

  Document& document_;
  Derived& derived_;
  bool is_wst500_ = is_wst500(document_.root());
  std::string type_ = code_in(document_.root());
  // The records of an operation and of its anaesthesia list what was given during it.
  bool is_prescription_ = !is_among(type_, {"C0009", "C0011"});
};

bool is_restricting_label(Node node) {
  return is_named(node, "confidentialityCode") && !is_among(attribute_of(node, "code"), {"", "U", "L", "M", "N"});
}

}  // namespace
}  // namespace cda

bool is_cda(std::string_view beginning) {
  // Without its zeros and marks, markup is ASCII in every encoding.
  std::string ascii(beginning);
  std::erase_if(ascii, [](unsigned char c) { return c == 0 || c >= 0x80; });
  std::size_t at = ascii.find_first_not_of(" \t\r\n");
  while (at != std::string::npos && (ascii.compare(at, 2, "<?") == 0 || ascii.compare(at, 2, "<!") == 0))
    at = ascii.find('<', ascii.compare(at, 4, "<!--") == 0 ? ascii.find("-->", at) : at + 1);
  if (at == std::string::npos || ascii[at] != '<') return false;
  const std::string name = ascii.substr(at, ascii.find_first_of(" \t\r\n/>", at) - at);
  return name == "<ClinicalDocument" || name.ends_with(":ClinicalDocument");
}

Result<Derived> read_cda(std::string_view bytes) {
  cda::Document document;
  TRY_VOID(document.parse(bytes));
  Derived derived;
  TRY(derived.heading, cda::header_of(document));
  derived.is_restricted = !document.root().find_node(cda::is_restricting_label).empty();
  cda::BodyReader(document, derived).read_sections(document.root(), cda::Listing::none, false);
  if (document.quotes_too_much() || derived.resources.size() + derived.unread.size() > fhir::most_entries)
    return failure("it has more entries or text than one record can hold: export it in several parts");
  const bool has_text = std::ranges::any_of(derived.narrative, [](const Narrative& one) { return !one.text.empty(); });
  if (!has_text && derived.resources.empty() && derived.unread.empty()) derived.unread.emplace_back();
  return derived;
}

}  // namespace caduceus::formats
