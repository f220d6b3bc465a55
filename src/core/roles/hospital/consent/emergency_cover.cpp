#include "core/roles/hospital/consent/emergency_cover.h"

#include <algorithm>
#include <map>

#include "core/clinical/select/disclosure.h"
#include "core/roles/emergency/exclusion.h"
#include "core/roles/hospital/consent/erased_stops.h"
#include "core/roles/hospital/consent/stop_keys.h"
#include "core/roles/hospital/records/hidden_names.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles {
namespace {

bool is_hidden_by_choice(const FileRecord& record) { return record.excluded_since || record.is_hidden_as_repeat; }

bool is_out_by_itself(const FileRecord& record) { return record.is_notice || is_hidden_by_choice(record); }

bool is_hidden_hospital(const PatientFile& file) { return file.is_set(subject_of(file.hospital())); }

// The wallet has found a repeat, and does not exclude it until the patient agrees.
bool awaits_answer(const PatientFile& file, const FileRecord& record) {
  return record.is_hidden_as_repeat && !record.excluded_since && !record.is_erased && record.state == RecordState::current &&
         !file.is_set(file.revisions().first_version(record.htxm));
}

bool may_have_repeats(const WriteSet& step, const PatientFile& file) {
  if (is_hidden_hospital(file)) return false;
  return std::ranges::any_of(file.records(), is_hidden_by_choice) || has_name_tags(step, file.patient(), std::nullopt);
}

clinical::Standing emergency_standing(const FileRecord& record) {
  using enum clinical::Standing;
  if (record.is_notice || record.hold.mark.is_confidential) return absent;
  if (record.excluded_since) return withheld;
  if (record.is_hidden_as_repeat) return repeat;
  return record.is_shown_in_emergencies ? ticked : ordinary;
}

// Returns a number for each record that says which came earlier. A move puts a whole history into one batch, so there the time counts.
std::vector<std::uint64_t> order_of_arrival(const PatientFile& file) {
  const auto arrival = [](const FileRecord& record) {
    return std::pair(record.place.batch, record.is_moved ? record.terms.written : Time(0));
  };
  std::map<std::pair<std::uint32_t, Time>, std::uint64_t> numbers;
  for (const FileRecord& record : file.records()) numbers.emplace(arrival(record), 0);
  std::uint64_t next = 0;
  for (auto& one : numbers) one.second = next++;
  std::vector<std::uint64_t> order;
  order.reserve(file.records().size());
  for (const FileRecord& record : file.records()) order.push_back(numbers.at(arrival(record)));
  return order;
}

// Takes the repeats out of a cover that has all other records, and says which records are a gap.
class EmergencyRepeats {
 public:
  EmergencyRepeats(const WriteSet& step, const PatientFile& file, FileCover& cover)
      : step_(step), file_(file), cover_(cover), order_(order_of_arrival(file)), tagged_(tagged_names(step, file, std::nullopt)) {}

  void leave_out() {
    leave_out_unjudged();
    const clinical::DisclosureJudge judge(
        judged_records(), {.purpose = clinical::JudgedFor::emergency, .holds_stops = is_stop_key_everywhere(step_, file_.patient())});
    const auto mixed = judge.mixed_repeats();
    for (std::size_t i = 0; i < order_.size(); ++i) {
      RecordCover& one = cover_.records[i];
      if (!one.is_in || judge.verdict(i).passes()) continue;
      one.is_in = false;
      if (mixed.contains(i)) one.held_back = HeldBackReason::unreadable;
    }
  }

 private:
  // The facts of a record that was damaged before its analysis say nothing, and no analysis helps until it is repaired.
  [[nodiscard]] bool is_unread(std::size_t i) const {
    return file_.facts(i) == nullptr || (file_.records()[i].damage && file_.facts(i)->is_unreadable);
  }

  // No record can repeat a later one, so the records before the first hidden one never wait.
  void leave_out_unjudged() {
    std::uint64_t hidden_from = has_name_tags(step_, file_.patient(), std::nullopt) ? 0 : UINT64_MAX;
    std::uint64_t blind_from = UINT64_MAX;
    for (std::size_t i = 0; i < order_.size(); ++i) {
      if (!is_hidden_by_choice(file_.records()[i])) continue;
      hidden_from = std::min(hidden_from, order_[i]);
      if (is_unread(i)) blind_from = std::min(blind_from, order_[i]);
      if (file_.facts(i) == nullptr) cover_.awaits_analysis = true;
    }
    for (std::size_t i = 0; i < order_.size(); ++i) {
      RecordCover& one = cover_.records[i];
      const FileRecord& record = file_.records()[i];
      if (!one.is_in || one.may_be_guess || record.is_erased || emergency_standing(record) != clinical::Standing::ordinary) continue;
      const bool is_analysed = file_.facts(i) != nullptr && tagged_[i].has_value();
      if (order_[i] < (is_analysed && !is_unread(i) ? blind_from : hidden_from)) continue;
      one = {.held_back = HeldBackReason::unreadable};
      if (!is_analysed) cover_.awaits_analysis = true;
    }
  }

  [[nodiscard]] std::vector<clinical::JudgedRecord> judged_records() const {
    std::vector<clinical::JudgedRecord> all;
    all.reserve(order_.size());
    for (std::size_t i = 0; i < order_.size(); ++i) {
      const FileRecord& record = file_.records()[i];
      all.push_back({.facts = file_.facts(i) != nullptr ? file_.facts(i) : &no_facts_,
                     .number = fact_number(record.place),
                     .batch = order_[i],
                     .standing = emergency_standing(record),
                     .replaces = file_.replaced_by(record),
                     .is_by_reader = cover_.records[i].may_be_guess,
                     .is_delayed = record.hold.mark.is_held(),
                     .is_upload = origin_of(record.terms.doctor) == RecordOrigin::patient,
                     .hidden_elsewhere = tagged_[i].value_or(clinical::RecordFacts::Names{})});
    }
    return all;
  }

  const WriteSet& step_;
  const PatientFile& file_;
  FileCover& cover_;
  std::vector<std::uint64_t> order_;
  std::vector<std::optional<clinical::RecordFacts::Names>> tagged_;
  clinical::RecordFacts no_facts_;
};

// Marks the entries that a record outside the cover updates, and lets that record's stops mark entries elsewhere.
void mark_hidden_updates(const PatientFile& file, FileCover& cover) {
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    const FileRecord& record = file.records()[i];
    cover.records[i].may_tag_stops = !cover.records[i].is_in && !record.is_erased && record.state == RecordState::current;
  }
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    if (file.facts(i) == nullptr) continue;
    for (const clinical::RecordUpdate& update : file.facts(i)->updates.items) {
      const auto record = file.index_of(update.record), by = file.index_of(update.by);
      if (!record || !by || update.position == clinical::RecordUpdate::no_position) continue;
      if (cover.records[*record].is_in && cover.records[*by].may_tag_stops) cover.records[*record].outdated.insert(update.position);
    }
  }
}

}  // namespace

FileCover emergency_cover(const WriteSet& step, const PatientFile& file, const std::optional<Identity>& reader) {
  FileCover cover{.has_marks = !is_hidden_hospital(file)};
  cover.records.reserve(file.records().size());
  for (const FileRecord& record : file.records()) {
    const Identity& author = record.terms.doctor;
    cover.records.push_back({.is_in = !is_out_by_itself(record),
                             .held_back = awaits_answer(file, record) ? std::optional(HeldBackReason::unreadable) : std::nullopt,
                             .outdated = file.outdated_entries(record),
                             .may_be_guess = reader && author.role == reader->role && author.name == reader->name});
  }
  if (may_have_repeats(step, file)) {
    EmergencyRepeats(step, file, cover).leave_out();
    mark_hidden_updates(file, cover);
  }
  if (cover.has_marks) mark_erased_stops(file, {}, cover);
  return cover;
}

std::set<RecordPlace> left_out_of_emergency(const WriteSet& step, const PatientFile& file, const std::optional<Identity>& reader) {
  std::optional<FileCover> cover;
  if (may_have_repeats(step, file)) cover = emergency_cover(step, PatientFile(step, file.hospital(), file.patient()), reader);
  std::set<RecordPlace> left_out;
  for (std::size_t i = 0; i < file.records().size(); ++i) {
    if (cover ? !cover->records[i].is_in : is_out_by_itself(file.records()[i])) left_out.insert(file.records()[i].place);
  }
  return left_out;
}

}  // namespace caduceus::roles
