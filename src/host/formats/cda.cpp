#include "host/formats/cda.h"

#include <algorithm>

#include "core/base/shown_text.h"
#include "core/clinical/text/base64.h"
#include "core/clinical/text/terminology.h"
#include "host/fhir/resource.h"
#include "host/formats/cda/wst500.h"
#include "host/formats/common/text_decoding.h"
#include "host/formats/payloads.h"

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
      return tl::unexpected(several_patients());
  }
  for (const Node author : root.children("author")) {
    if (heading.author.empty()) heading.author = spellings_of(author.child("assignedAuthor").child("assignedPerson").child("name")).front();
  }
  if (heading.author.empty())
    heading.author = shown_text(flat_text(root.first_element_by_path("author/assignedAuthor/representedOrganization/name")), 256);
  heading.identity = identifier_of(root.child("id"));
  heading.replaces = identifier_of(root.find_child_by_attribute("relatedDocument", "typeCode", "RPLC").child("parentDocument").child("id"));
  if (root.find_child_by_attribute("relatedDocument", "typeCode", "APND").empty()) {
    heading.set = identifier_of(root.child("setId"));
    heading.version = attribute_of(root.child("versionNumber"), "value");
  }
  const auto add_threads = [&](Node one) {
    for (const char* const name : {"id", "setId"}) {
      if (const auto id = identifier_of(one.child(name)); !id.value.empty())
        heading.threads.push_back("document " + id.system + "|" + id.value);
    }
  };
  add_threads(root);
  for (const Node related : root.children("relatedDocument")) add_threads(related.child("parentDocument"));
  const Node patient = root.first_element_by_path("recordTarget/patientRole/patient");
  const std::string died = time_of(patient.child("deceasedTime")), is_dead = attribute_of(patient.child("deceasedInd"), "value");
  if (is_dead == "true" || (is_dead.empty() && !died.empty())) heading.death = died;
  return heading;
}

bool is_about_directives(Node section) {
  return code_in(section) == "42348-3" || has_template(section, {"2.21", "2.21.1"}) ||
         lower_case(flat_text(section.child("title"))) == "advance directives";
}

// Returns a Reference to whoever keeps the document's lists.
Json list_keeper(Node root) {
  for (const char* const path :
       {"custodian/assignedCustodian/representedCustodianOrganization", "author/assignedAuthor/representedOrganization"}) {
    const Node keeper = root.first_element_by_path(path);
    const std::string name = flat_text(keeper.child("name"));
    // A root alone may be that of a whole register.
    const bool is_numbered = name.empty() || !keeper.child("id").attribute("extension").empty();
    const Json id = is_numbered ? derived_identifier(identifier_of(keeper.child("id"))) : Json();
    if (!id.is_null() || !name.empty()) return {{"identifier", id}, {"display", name}};
  }
  return {{"display", attribute_of(root.child("id"), "root")}};
}

class BodyReader {
 public:
  BodyReader(Document& document, Derived& derived) : document_(document), derived_(derived) {}

  // Looks at any depth, since systems leave out or misplace the elements around a section.
  void read_sections(Node parent, Listing outer, bool is_of_another, bool is_in_list = false) {
    for (const Node node : parent.children()) {
      if (is_named(node, "nonXMLBody")) read_attachment(node.child("text"));
      if (!is_named(node, "section")) {
        read_sections(node, outer, is_of_another, is_in_list);
        continue;
      }
      const bool is_foreign = is_of_another || !node.child("subject").empty() || is_about_relatives(node);
      const Listing listing = listing_of(node, outer);
      const bool is_at_discharge = is_among(code_in(node), {"10183-2", "75311-1"});
      const bool is_list = is_in_list || is_at_discharge || code_in(node) == "10160-0";
      has_discharge_list_ = has_discharge_list_ || is_at_discharge;
      read_section(node, listing, is_foreign, is_list);
      read_sections(node, listing, is_foreign, is_list);
    }
  }

  // No reader finds what stands below a misspelt element.
  void quote_misplaced_acts(Node parent) {
    for (const Node node : parent.children()) {
      if (!is_misplaced_act(node)) {
        quote_misplaced_acts(node);
        continue;
      }
      Texts names;
      node.find_node([&](Node one) {
        names.push_back(attribute_of(one, "displayName"));
        return false;
      });
      derived_.unread.push_back({Unread::Topic::other, joined(names, "; ")});
    }
  }

  // A list that was not read whole cannot say that a medicine is missing from it.
  void add_list() {
    const bool is_whole = std::ranges::count(derived_.unread, Unread::Topic::medicines, &Unread::topic) == 0;
    const bool is_at_discharge = has_discharge_list_ || clinical::is_about_discharge(type_);
    if (listed_.empty() || !(is_whole || is_at_discharge)) return;
    const Concept kind{
        {{"http://loinc.org", is_at_discharge ? "10183-2" : "10160-0", is_at_discharge ? "Discharge medications" : "Medication list"}}};
    Json list{{"resourceType", "List"}, {"status", "current"},      {"mode", is_whole ? "snapshot" : "changes"},
              {"code", kind.json()},    {"date", document_.date()}, {"source", list_keeper(document_.root())}};
    for (const Json& one : listed_) list["entry"].push_back(Json{{"item", one}});
    derived_.add(std::move(list), 0);
  }

 private:
  // These two are the family history, and the newborn in a record of delivery. A child's record has its own birth there.
  [[nodiscard]] bool is_about_relatives(Node section) const {
    constexpr clinical::Seconds eight_years = 2922 * clinical::one_day;
    const auto born = clinical::seconds_of(derived_.heading.patient.birth_date), written = clinical::seconds_of(document_.date());
    const bool is_child = born && written && *written - *born < eight_years;
    return code_in(section) == "10157-6" || (code_in(section) == "57075-4" && (!is_child || is_wst500_));
  }

  // A document may wrap a text, a PDF or a scan.
  void read_attachment(Node text) {
    std::string content;
    for (const Node part : text.children()) content += part.value();
    const auto bytes = attribute_of(text, "representation") == "B64" ? from_base64(content) : Bytes(content.begin(), content.end());
    if (!bytes || flat_text(text).empty() || !text.attribute("compression").empty()) return derived_.unread.push_back({});
    const std::string type = first_of({attribute_of(text, "mediaType"), "text/plain"});
    Json file{{"resourceType", "DocumentReference"}, {"status", "current"}, {"description", derived_.heading.title}};
    if (document_.date().size() > 10) file["date"] = document_.date();  // FHIR takes no day without a time here
    file["content"][0]["attachment"] = {
        {"contentType", type}, {"title", type == "application/pdf" ? "document.pdf" : ""}, {"data", to_base64(*bytes)}};
    derived_.add(std::move(file), place_of(text));
  }

  // Codes do not tell reliably whether a treatment is wanted or refused, so directives are quoted.
  void quote_directives(Node section, const SectionText& text) {
    const auto is_statement = [](Node node) {
      return is_named(node, "externalDocument") ||
             (is_among(node.name(), {"value", "code"}) && node.attribute("nullFlavor").empty() && !is_negated(node.parent()));
    };
    const auto is_stated = [&](Node act) {
      return !is_negated(act) && code_in(act, "statusCode") != "nullified" && !act.find_node(is_statement).empty();
    };
    // The headings of a table's columns say nothing above one row without content.
    const std::string words = text.text();
    const std::vector<const Row*> rows = text.uncovered();
    const bool has_one_row = rows.size() == 1 && std::ranges::count(words, '\n') == 1 && words.find(" | ") < words.find('\n') &&
                             words.ends_with(rows.front()->text);
    const std::string said = has_one_row ? rows.front()->text : words;
    if ((!is_filler_text(said) && !is_unknown_text(said)) || std::ranges::any_of(acts_below(section), is_stated))
      derived_.unread.push_back({Unread::Topic::directives, words});
  }

  void read_entries(Node section, SectionText& text, Listing listing, bool is_list) {
    const bool is_history = is_among(code_in(section), {"", "11450-4", "11348-0", "75310-3"}) || has_template(section, {"2.5", "2.5.1"});
    const bool is_of_stay = !is_history && topic_of(listing) == Unread::Topic::problems;
    SectionReader reader(document_, text, listing, derived_);
    reader.read(section, {is_of_stay || listing == Listing::earlier_medicines ? stay_ : Json(),
                          shown_text(derived_.narrative.back().title, fhir::most_title)});
    if (is_list) listed_.insert(listed_.end(), reader.medicines().begin(), reader.medicines().end());
  }

  void read_section(Node section, Listing listing, bool is_foreign, bool is_list) {
    SectionText text(section.child("text"));
    const std::string words = text.text();
    derived_.narrative.push_back({first_of({flat_text(section.child("title")), attribute_of(section.child("code"), "displayName")}),
                                  is_wst500_ ? joined({words, data_elements_text(section)}, "\n") : words});
    if (is_foreign) {
      if (listing == Listing::allergies) derived_.unread.push_back({Unread::Topic::allergies, {}});
      if (code_in(section) == "57075-4" && !is_wst500_ && section.child("subject").empty())
        derived_.unread.push_back({Unread::Topic::other, derived_.narrative.back().title});
    } else if (!is_wst500_ && is_about_directives(section)) {
      quote_directives(section, text);
    } else if (is_wst500_ && type_ == "C0022" && topic_of(listing) == Unread::Topic::medicines) {
      derived_.unread.push_back({Unread::Topic::other, derived_.narrative.back().text});  // consumables, such as a stent
    } else if (is_wst500_) {
      read_data_elements(document_, section, listing == Listing::medicines && !is_prescription_ ? Listing::given_medicines : listing,
                         derived_);
      const bool is_in_force = listing == Listing::allergies || listing == Listing::medicines || listing == Listing::problems;
      if (is_in_force && !words.empty()) derived_.unread.push_back({topic_of(listing), words});
    } else {
      read_entries(section, text, listing, is_list);
    }
  }

  Document& document_;
  Derived& derived_;
  bool is_wst500_ = is_wst500(document_.root());
  Json stay_ = derived_.visit =
      is_wst500_ ? Json() : add_encounter(document_, document_.root().child("componentOf").child("encompassingEncounter"), derived_);
  std::vector<Json> listed_;
  bool has_discharge_list_ = false;
  std::string type_ = code_in(document_.root());
  // The records of an operation and of its anaesthesia list what was given during it.
  bool is_prescription_ = !is_among(type_, {"C0009", "C0011"});
};

bool is_restricting_label(Node node) {
  return is_named(node, "confidentialityCode") && !is_among(attribute_of(node, "code"), {"", "U", "L", "M", "N", "NOPAT"});
}

bool is_body_text(Node node) {
  return node.type() == pugi::node_pcdata && !is_named(node.parent(), "title") && !telling_words(node.value()).empty();
}

bool is_hold_label(Node node) { return is_named(node, "confidentialityCode") && attribute_of(node, "code") == "NOPAT"; }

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

Result<Derived> read_cda(std::string_view bytes, const Decoding& decoding) {
  cda::Document document;
  TRY_VOID(document.parse(bytes, decoding));
  Derived derived{.charset = decoding.charset};
  TRY(derived.heading, cda::header_of(document));
  derived.is_restricted = !document.root().find_node(cda::is_restricting_label).empty();
  derived.awaits_release = !document.root().find_node(cda::is_hold_label).empty();
  cda::BodyReader body(document, derived);
  const std::size_t of_header = derived.resources.size();
  body.read_sections(document.root(), cda::Listing::none, false);
  if (!cda::is_wst500(document.root())) body.quote_misplaced_acts(document.root().child("component"));
  body.add_list();
  if (document.quotes_too_much() || derived.resources.size() + derived.unread.size() > fhir::most_entries)
    return failure("it has more entries or text than one record can hold: export it in several parts"_t);
  const bool has_text = std::ranges::any_of(derived.narrative, [](const Narrative& one) { return !one.text.empty(); });
  // A body may be empty. With words outside any narrative, or entries outside any section, it has a form that no rule knows.
  const auto is_stray = [&](cda::Node node) {
    return cda::is_body_text(node) || (derived.narrative.empty() && !cda::act_in(node).empty());
  };
  const bool is_unknown_form = !document.root().child("component").find_node(is_stray).empty();
  if (!has_text && is_unknown_form && derived.resources.size() == of_header && derived.unread.empty()) derived.unread.emplace_back();
  return derived;
}

}  // namespace caduceus::formats
