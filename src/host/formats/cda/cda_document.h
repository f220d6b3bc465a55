// Parses a CDA document within limits, and translates its data types to FHIR's. Any node may be empty.
#pragma once

#include <map>
#include <pugixml.hpp>
#include <string>
#include <vector>

#include "host/formats/common/derived.h"

namespace caduceus::formats::cda {

using Node = pugi::xml_node;
using clinical::first_of;
using clinical::is_among;
using clinical::joined;
using clinical::lower_case;
using clinical::Texts;

// A code with its translations and its words.
struct Concept {
  struct Coding {
    std::string system, code, display;
  };
  std::vector<Coding> codings{};
  std::string text{};

  [[nodiscard]] Texts names() const;
  [[nodiscard]] std::string name() const;
  [[nodiscard]] bool empty() const { return codings.empty() && text.empty(); }
  [[nodiscard]] bool has_specific_code() const;
  // Says whether it has words, or a code that can be looked up. A code of the sender's own means nothing to a reader.
  [[nodiscard]] bool is_legible() const;
  // Says whether it is empty, or only fills a required entry, as "No data" does.
  [[nodiscard]] bool is_placeholder() const;
  [[nodiscard]] bool is_denial() const;
  [[nodiscard]] Json json() const;
};

// Returns a code of the International Patient Summary such as "no-allergy-info".
[[nodiscard]] inline Concept absence(const char* code) {
  return {{{"http://hl7.org/fhir/uv/ips/CodeSystem/absent-unknown-uv-ips", code, {}}}};
}

class Document {
 public:
  // Removes namespace prefixes from the names of elements. Failure: as read_cda().
  [[nodiscard]] Result<void> parse(std::string_view bytes, const Decoding& decoding);

  [[nodiscard]] Node root() const { return xml_.document_element(); }
  [[nodiscard]] const std::string& date() const { return date_; }
  // Returns the part of the narrative that an element's reference names.
  [[nodiscard]] Node target_of(Node element) const;
  // Returns an element's own words, or else those that it refers to, on one line.
  [[nodiscard]] std::string words_of(Node element);
  [[nodiscard]] Concept concept_of(Node code);
  // Returns an observation as "name: value". Empty if it has no value.
  [[nodiscard]] std::string statement_of(Node observation);
  // Counts text that is copied, and returns none of it above a limit: a small file could quote one passage without end.
  [[nodiscard]] std::string quote(const std::string& text);
  [[nodiscard]] bool quotes_too_much() const { return quoted_ > most_quoted_; }

 private:
  [[nodiscard]] bool index(Node node, std::size_t depth);

  std::string text_;
  pugi::xml_document xml_;  // points into text_
  std::string date_;
  std::map<std::string, Node> by_id_;
  std::map<Node, std::string> words_;
  std::size_t quoted_ = 0, most_quoted_ = 0;
};

[[nodiscard]] inline bool is_named(Node node, std::string_view name) { return node.name() == name; }
[[nodiscard]] std::string attribute_of(Node node, const char* name);
[[nodiscard]] inline std::string code_in(Node node, const char* child = "code") { return attribute_of(node.child(child), "code"); }
[[nodiscard]] bool is_negated(Node act);
// Returns where an element is in the document.
[[nodiscard]] inline std::ptrdiff_t place_of(Node node) { return node.offset_debug(); }
// Says whether an act has happened, and is not only planned or asked for.
[[nodiscard]] inline bool has_happened(Node act) { return is_among(attribute_of(act, "moodCode"), {"", "EVN"}); }
// Says whether a node has a template, given by the end of its OID: "4.7" of C-CDA, "CCD 18" or "IHE 3.1.6".
[[nodiscard]] bool has_template(Node node, std::initializer_list<std::string_view> endings);
// Returns the act in an entry, a component or an entryRelationship.
[[nodiscard]] Node act_in(Node link);
// Says whether a node is an act that acts_below() does not reach from its section, or stands in an act's place under an unknown name.
[[nodiscard]] bool is_misplaced_act(Node node);
// Returns the acts directly below an act.
[[nodiscard]] std::vector<Node> acts_below(Node act);

// Returns a point in time, or the start of an interval. `zone` stands in for a missing one.
[[nodiscard]] std::string time_of(Node time, std::string_view zone = {});
[[nodiscard]] clinical::Identifier identifier_of(Node id);
// Returns an act's ids as FHIR's, without those that name no issuer.
[[nodiscard]] Json identifiers_of(Node act);
[[nodiscard]] Json quantity_of(Node quantity);
[[nodiscard]] Json coded(std::string_view system, std::string_view code);
void add_note(Json& resource, const std::string& text);

}  // namespace caduceus::formats::cda
