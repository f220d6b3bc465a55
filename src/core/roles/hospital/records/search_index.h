// Indexes a hospital's records by time, author and patient, and its patients by name (docs/reference/formats.md, "Search
// indexes"). Every change is indexed in its own step. build_search_index() adds what was there before.
#pragma once

#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles {

// Names a list. It is a keyed hash, since the tables' keys are not encrypted.
using ListTag = ByteArray<12>;

// Sorts the newest first.
struct RecordPosition {
  std::uint64_t inverted_time = 0;
  Identity patient;
  RecordPlace place;

  static auto fields(auto& self, auto visit) { return visit(self.inverted_time, self.patient, self.place); }
};

// A patient or an author.
struct IndexedPerson {
  Identity who;
  std::uint64_t records = 0;  // of a patient, without the erased ones and the front desk's notices
  Time newest{};  // of all records that the patient has ever had

  static auto fields(auto& self, auto visit) { return visit(self.who, self.records, self.newest); }
};

inline constexpr Table<std::pair<ListTag, RecordPosition>, TransactionHash> record_lists{hospital_table::record_lists};
// The key is the bare text of to_string(), so that a prefix is a range.
inline constexpr TableId indexed_people = hospital_table::indexed_people.id;
inline constexpr Table<std::pair<std::uint64_t, Identity>, Identity> patients_by_newest{hospital_table::patients_by_newest};
[[nodiscard]] inline Bytes bare_key(std::string_view text) { return {text.begin(), text.end()}; }
// The second tag differs for each list and patient, so the keys do not show which words make up one name.
inline constexpr Table<std::pair<ListTag, ListTag>, Identity> patient_lists{hospital_table::patient_lists};
inline constexpr Table<ListTag, std::uint64_t> patient_list_sizes{hospital_table::patient_list_sizes};

class ListTags {
 public:
  // Returns nothing before the first build_search_index().
  [[nodiscard]] static std::optional<ListTags> of(const WriteSet& step);

  [[nodiscard]] static ListTag all_records() { return {}; }
  [[nodiscard]] ListTag records_of(const Identity& who) const { return tag("records", encode(who)); }
  [[nodiscard]] ListTag replaced_by(const Identity& successor) const { return tag("replaced", encode(successor)); }
  // The list has at least the patients who have a word that begins so.
  [[nodiscard]] ListTag named(std::u32string_view beginning) const;
  [[nodiscard]] ListTag member(const ListTag& list, const Identity& who) const { return tag("member", encode(std::pair(list, who))); }

 private:
  explicit ListTags(SecretKey key) : key_(std::move(key)) {}
  [[nodiscard]] ListTag tag(std::string_view use, ByteView what) const;

  SecretKey key_;
};

[[nodiscard]] std::optional<IndexedPerson> indexed_person(const WriteSet& step, const Identity& who);

// Stores a record under its patient and number. REQUIRES: it is new, or was released.
void hold_record(WriteSet& step, const TransactionHash& htxm, const HeldRecord& record);
// Takes a record, as it is stored, from its patient and number.
void release_record(WriteSet& step, const HeldRecord& record);
// Sets or removes a patient's name in the register.
void set_registered_name(WriteSet& step, const Identity& patient, const std::optional<PatientName>& name);
void set_successor(WriteSet& step, const Identity& before, const Identity& successor);

// Takes the notices that earlier releases counted out of IndexedPerson::records. It is a migration, which takes and returns a cursor.
[[nodiscard]] Bytes uncount_notices(WriteSet& step, const Bytes& from);

// Indexes a bounded number of older rows, and says whether the index is complete.
bool build_search_index(WriteSet& step, Rng& rng);
[[nodiscard]] bool has_search_index(const WriteSet& step);

}  // namespace caduceus::roles
