// Decides which patients a typed text finds (docs/reference/apps.md, "Searching for patients and records"). A doctor's agent applies the
// rule to its list, and a hospital to the candidates from its indexes.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/base/identity.h"
#include "core/clinical/text/folding.h"
#include "core/roles/people/patient_name.h"

namespace caduceus::roles {

using TextFolding = std::u32string (*)(std::string_view);
// Returns the words by whose beginnings a patient is found. In an East Asian name, one starts at every character.
[[nodiscard]] std::vector<std::u32string> indexed_words(const PatientName& name, TextFolding fold = clinical::folded_text);

class PatientSearch {
 public:
  explicit PatientSearch(std::string_view text);

  // A patient is found by a whole record number, by a whole id, or if each typed word begins a word of the name or the birth date.
  // `has_number` says whether the patient has number().
  [[nodiscard]] bool finds(const Identity& patient, const PatientName& name, bool has_number) const;

  // The text as a medical record number.
  [[nodiscard]] const std::string& number() const { return number_; }
  // Says whether the text has a digit, and no date that is written out.
  [[nodiscard]] bool may_be_number() const { return may_be_number_; }
  // The text as an id, such as "patient:NAME#", which all key versions of one patient begin with.
  [[nodiscard]] const std::string& id() const { return id_; }
  // Everybody who is found by name or birth date has indexed_words() that begin with all of these.
  [[nodiscard]] const std::vector<std::u32string>& beginnings() const { return beginnings_; }

 private:
  // Takes a word off the front, or the words of one date. Returns the date if it was one.
  std::string take_term(std::span<const std::u32string>& words);

  std::string number_, id_;
  bool may_be_number_ = false;
  std::vector<std::u32string> beginnings_;
  // "May 1961" is a month, or a name and a year. So either "may" or "1961-05" has to begin a word.
  std::vector<std::pair<std::u32string, std::u32string>> names_or_months_;
};

}  // namespace caduceus::roles
