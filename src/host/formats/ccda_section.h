// Translates one section of a C-CDA document (docs/documents.md, "C-CDA"). Every entry of a section that is read becomes a
// resource or is reported as unread. Nothing ends unless the document says so.
#pragma once

#include "host/formats/cda_narrative.h"

namespace caduceus::formats::cda {

enum class Listing : std::uint8_t {
  none,
  allergies,
  medicines,
  earlier_medicines,
  given_medicines,
  problems,
  earlier_problems,
  results,
  vital_signs
};

// Says what a section lists. A subsection without a code lists what its parent does.
[[nodiscard]] Listing listing_of(Node section, Listing parent);
[[nodiscard]] Unread::Topic topic_of(Listing listing);

class SectionReader {
 public:
  // REQUIRES: the arguments outlive the reader, and the listing is not `none`.
  SectionReader(Document& document, SectionText& text, Listing listing, Derived& derived)
      : document_(document), text_(text), listing_(listing), derived_(derived) {}

  void read(Node section);

 private:
  enum class Stated : std::uint8_t { nothing, active, paused, ended, unclear };

  // ccda_section.cpp
  void read_act(Node act, const std::string& concern, const std::string& time);
  void leave_unread(Node act);
  void report_uncovered();
  [[nodiscard]] const Row* row_of(Node act, Node code, const Concept& what) const;
  // Returns what an entry's status observation and its row say.
  [[nodiscard]] Stated stated_status(Node act, const Row* row);
  [[nodiscard]] bool is_over(const std::string& end) const;
  void add_comments(Node act, Json& resource);
  // Adds a resource. Its row becomes a note if `quotes_row`, or if the row names more than the resource does.
  void add(Json resource, Node act, const Row* row, const Concept& what, bool quotes_row);

  // ccda_findings.cpp
  void read_allergy(Node observation, const std::string& concern);
  void read_allergen(Node observation, Node entity, const std::string& concern);
  void add_reactions(Node observation, Json& allergy);
  void read_problem(Node observation, const std::string& concern);
  [[nodiscard]] std::string finding_status(Node observation, const std::string& concern, const Row* row);

  // ccda_medicines.cpp
  void read_medicine(Node activity, const std::string& concern);
  [[nodiscard]] std::string medicine_status(Node activity, Stated stated, const std::string& end) const;
  [[nodiscard]] Json dosage_of(Node activity);

  // ccda_results.cpp
  void read_result(Node observation, const std::string& concern, const std::string& time);
  void add_value(Node value, Json& result);

  Document& document_;
  SectionText& text_;
  Listing listing_;
  Derived& derived_;
};

}  // namespace caduceus::formats::cda
