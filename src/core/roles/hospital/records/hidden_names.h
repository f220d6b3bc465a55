// Keeps the patients' lists of name tags, and finds the records that have a tagged name (docs/protocol.md §17). A patient has at most one
// list for each reader, and one for emergencies. A file's analysis searches each record once for each list.
#pragma once

#include <map>
#include <set>

#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/name_match_rows.h"
#include "core/roles/messages/consent.h"

namespace caduceus::roles {

// Names the doctor or the care team's hospital of a list. None stands for emergencies.
using NameListReader = std::optional<Identity>;

struct HiddenNames {
  std::uint32_t number = 0;
  TaggedNames names{};
  SecretKey key{};  // K_N
  Time received{};

  static auto fields(auto& self, auto visit) { return visit(self.number, self.names, self.key, self.received); }
};
inline constexpr Table<std::pair<Identity, NameListReader>, HiddenNames> hidden_names{hospital_table::hidden_names};

// Keeps a list unless the stored one has a higher number. Errors: too_long.
[[nodiscard]] Checked<void> keep_hidden_names(WriteSet& step, const Identity& patient, const SetHiddenNames& list, SecretKey key, Time now);
void drop_hidden_names(WriteSet& step, const Identity& patient, const NameListReader& reader);
void drop_all_hidden_names(WriteSet& step, const Identity& patient);
[[nodiscard]] bool has_name_tags(const WriteSet& step, const Identity& patient, const NameListReader& reader);

// Returns when the patient announced a list for this reader that the hospital does not have.
[[nodiscard]] std::optional<Time> names_due_since(const WriteSet& step, const PatientFile& file, const Identity& reader);

// Returns, for each record of the file, its names to which a tag of this reader's list applies. A name is spelled as in the record's facts
// if the record states it, and is otherwise a run of its words. A record that still awaits its search has no value.
// REQUIRES: the file's facts were read.
[[nodiscard]] std::vector<std::optional<clinical::RecordFacts::Names>> tagged_names(const WriteSet& step, const PatientFile& file,
                                                                                    const NameListReader& reader);

// Searches the records of one file for the names of all its lists. Only making it and keep() need the tables.
class NameSearch {
 public:
  NameSearch(const WriteSet& step, const PatientFile& file);

  // Returns the indexes of the records that are still to be searched. The next one is last.
  [[nodiscard]] const std::vector<std::size_t>& pending() const { return pending_; }
  // Takes the facts and the words_of_record() of the next record.
  void search_next(const clinical::RecordFacts& facts, std::string_view words);
  // Stores the matches, except of records that were erased or moved meanwhile.
  void keep(WriteSet& step, const PatientFile& file) const;

 private:
  SecretKey key_;
  std::set<NameTag> tags_;
  std::vector<Bytes32> lists_;
  std::vector<std::size_t> pending_;
  std::map<std::size_t, std::set<MatchedName>> found_;
};

}  // namespace caduceus::roles
