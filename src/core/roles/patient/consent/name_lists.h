// Keeps the names that each hospital has to look for because a sensitive record at another hospital hides them (docs/protocol.md §17,
// "Telling other hospitals what to look for"). A hospital gets them only if the patient agrees. Otherwise it is paused: it holds back new
// records from that reader.
#pragma once

#include <functional>

#include "core/roles/name_tags.h"
#include "core/roles/patient/consent/consents.h"

namespace caduceus::roles::patient {

struct NameListKey {
  std::optional<Identity> reader{};  // none: emergencies
  Identity hospital{};

  static auto fields(auto& self, auto visit) { return visit(self.reader, self.hospital); }
  friend auto operator<=>(const NameListKey&, const NameListKey&) = default;
};

struct ListedName {
  TaggedName name{};
  TransactionHash source{};  // the sensitive record that hides it

  static auto fields(auto& self, auto visit) { return visit(self.name, self.source); }
  friend bool operator==(const ListedName&, const ListedName&) = default;
};

struct NameList {
  std::uint32_t number = 0;  // 0: there has never been a list or a pause
  bool is_paused = false;  // The number is due, and the hospital gets no list.
  List<ListedName, most_name_tags> names{};  // ascending by tag
  Bytes32 padding{};  // the seed of the tags that pad each list; changing ones would show which tags are real

  static auto fields(auto& self, auto visit) { return visit(self.number, self.is_paused, self.names, self.padding); }
  friend bool operator==(const NameList&, const NameList&) = default;
};
inline constexpr Table<NameListKey, NameList> name_lists{patient_table::name_lists};
[[nodiscard]] bool is_paused(const WriteSet& step, const Identity& reader, const Identity& hospital);

// Says, for a grant that follows, whether the patient lets its hospital be told.
inline constexpr Table<PolicyId, bool> hospital_answers{patient_table::hospital_answers};
// Gives that answer for emergencies, at all hospitals that are linked now. It is a choice at each of them, so it outlasts new keys.
void tell_for_emergencies(WriteSet& step, bool is_wanted, Time now);
[[nodiscard]] bool tells_for_emergencies(const WriteSet& step, const Identity& hospital);
// Returns the patient's answer for one reader's grants at a hospital, or nothing if none of those that follow has an answer.
[[nodiscard]] std::optional<bool> answer_at(const WriteSet& step, std::span<const GrantView> given, const Identity& hospital);
// Stores the answer for those of the grants that follow at the hospital.
void note_answer(WriteSet& step, std::span<const GrantView> given, const Identity& hospital, bool tells);

struct SensitiveName {
  NameTagKind kind = NameTagKind::words;
  std::string name{};
  TransactionHash source{};
};
struct NameListUpdate {
  std::vector<SensitiveName> names{};
  bool may_tell = false;
  // The reader may have later records of this hospital already. None of them may disappear, since that would show which is secret.
  bool is_followed = false;
  // Says whether this device has judged the record. A name that any other record hides stays listed while `is_followed` holds.
  std::function<bool(const TransactionHash&)> is_judged{};
  bool lacks_records = false;  // This device has yet to load some hospital's records.
};
// Makes the next list or pause if anything has changed, and sets the choice by which a reader's hospital waits for it. A reader's list
// that is too long is a pause. Errors: visit_unknown.
[[nodiscard]] Checked<void> update_name_list(WriteSet& step, const NameListKey& key, const NameListUpdate& update, Time now, Rng& rng);

// Returns the request that brings a list to its hospital, or nothing if there is no list or it is paused.
[[nodiscard]] std::optional<SetHiddenNames> name_list_request(const WriteSet& step, const NameListKey& key);

}  // namespace caduceus::roles::patient
