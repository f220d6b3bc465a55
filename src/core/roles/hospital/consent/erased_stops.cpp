#include "core/roles/hospital/consent/erased_stops.h"

#include <algorithm>

#include "core/clinical/select/ingredients.h"
#include "core/roles/catalogue_request.h"
#include "core/roles/hospital/records/hospital_records.h"

namespace caduceus::roles {
namespace {

struct ErasedUpdate {
  std::size_t record = 0;
  std::uint32_t position = 0;
  std::size_t by = 0;
};

// An update is among the facts of whichever record came later, so this looks through the whole file.
std::vector<ErasedUpdate> updates_by_erased_stops(const PatientFile& file) {
  std::vector<ErasedUpdate> all;
  if (std::ranges::none_of(file.records(), &FileRecord::may_be_erased_stop)) return all;
  for (std::size_t i = 0; i < file.records().size(); ++i) {
    if (file.facts(i) == nullptr) continue;
    for (const clinical::RecordUpdate& update : file.facts(i)->updates.items) {
      const auto record = file.index_of(update.record), by = file.index_of(update.by);
      if (record && by && update.position != clinical::RecordUpdate::no_position && file.records()[*by].may_be_erased_stop())
        all.push_back({*record, update.position, *by});
    }
  }
  return all;
}

// Returns, for each record, the codes of ErasedRecord::ends.
std::map<std::size_t, std::set<std::string>> codes_of_erased_stops(const PatientFile& file) {
  std::map<std::size_t, std::set<std::string>> all;
  for (const ErasedUpdate& update : updates_by_erased_stops(file)) {
    const FileRecord& updated = file.records()[update.record];
    if (!updated.hold.mark.is_held()) all[update.by].insert(to_hex(updated.htxm) + "/" + std::to_string(update.position));
  }
  for (std::size_t i = 0; i < file.records().size(); ++i) {
    const FileRecord& record = file.records()[i];
    // A wallet gets no note of a hidden record, so it cannot know what that record replaces.
    if (record.is_hidden && record.replaces) all[i].insert(to_hex(*record.replaces));
    if (!record.may_be_erased_stop() || file.facts(i) == nullptr) continue;
    for (const auto& code : clinical::ended_by(*file.facts(i)).items) all[i].insert(code.value);
  }
  return all;
}

}  // namespace

void mark_erased_stops(const PatientFile& file, const Bytes32& salt, FileCover& cover) {
  for (const ErasedUpdate& update : updates_by_erased_stops(file)) {
    if (cover.records[update.record].is_in) cover.records[update.record].outdated.insert(update.position);
  }
  if (erased_stops_await_analysis(file)) cover.awaits_analysis = true;
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    const FileRecord& record = file.records()[i];
    RecordCover& one = cover.records[i];
    if (!record.may_be_erased_stop() || file.facts(i) == nullptr || !(one.is_in || cover.has_marks)) continue;
    if (!one.may_be_guess) one.may_tag_stops = true;
    // Stop tags always have fillers, whereas one of these tags can show that a confidential record existed.
    if (!one.is_in && record.hold.mark.is_confidential) continue;
    // A reader could try every medicine against a tag without a key.
    for (const auto& code : file.facts(i)->ends.items) {
      if (!clinical::is_ingredient_key(code.value)) cover.outdated_tags.insert(outdated_tag(salt, code.value));
    }
  }
}

ErasedRecords list_erased_records(const PatientFile& file) {
  auto codes = codes_of_erased_stops(file);
  ErasedRecords all;
  std::size_t room = AskErased::most_code_bytes;
  for (std::size_t i = file.records().size(); i-- > 0 && all.items.size() < AskErased::most;) {
    const FileRecord& record = file.records()[i];
    if (!(record.is_erased || record.is_hidden) || record.hold.mark.is_held()) continue;
    const bool is_upload = origin_of(record.terms.doctor) == RecordOrigin::patient;
    ErasedRecord listed{record.place, record.htxm, record.terms.written, record.is_hidden, is_upload};
    for (const std::string& code : codes[i]) {
      const std::size_t size = code.size() + sizeof(std::uint32_t);
      if (code.size() > ErasedRecord::longest_code || size > room) continue;
      room -= size;
      listed.ends.items.push_back({code});
    }
    all.items.push_back(std::move(listed));
  }
  return all;
}

bool erased_stops_await_analysis(const PatientFile& file) {
  for (std::size_t i = 0; i < file.records().size(); ++i) {
    if (file.records()[i].may_be_erased_stop() && file.facts(i) == nullptr) return true;
  }
  return false;
}

ErasedFacts::ErasedFacts(const WriteSet& step, std::span<const TransactionHash> records) {
  for (const TransactionHash& htxm : records) {
    const auto held = step.get(held_records, htxm);
    if (!held) continue;  // It is inherited, and has had no number here.
    FormerFile& file = files_[held->patient];
    file.records.emplace(fact_number(held->place), htxm);
    if (held->is_erased)
      file.erased.emplace(fact_number(held->place), step.get(record_facts, {held->patient, held->place}).value_or(clinical::RecordFacts{}));
  }
  for (auto& one : files_) {
    if (one.second.erased.empty()) continue;
    step.for_each_under(record_facts, encode(one.first), [&](const auto& key, const clinical::RecordFacts& facts) {
      one.second.gather_updates(fact_number(key.second), facts);
    });
  }
}

void ErasedFacts::keep(WriteSet& step) const {
  for (const auto& [patient, file] : files_) {
    for (const auto& [number, before] : file.erased) {
      clinical::RecordFacts facts = before;
      file.renumber(step, facts.updates.items);
      file.renumber(step, facts.endings.items);
      const HeldRecord moved = step.get(held_records, file.records.at(number)).value();
      step.put(record_facts, {moved.patient, moved.place}, facts);
    }
  }
}

// Gives an erased record those of its updates that a later record's facts have.
void ErasedFacts::FormerFile::gather_updates(std::uint64_t holder, const clinical::RecordFacts& facts) {
  if (erased.contains(holder)) return;
  for (const clinical::RecordUpdate& update : facts.updates.items) {
    const auto found = erased.find(update.by == holder ? update.record : update.by);
    if (found != erased.end()) found->second.updates.items.push_back(update);
  }
}

void ErasedFacts::FormerFile::renumber(const WriteSet& step, std::vector<clinical::RecordUpdate>& updates) const {
  const auto number_now = [&](std::uint64_t number) { return fact_number(step.get(held_records, records.at(number)).value().place); };
  std::erase_if(updates, [&](const clinical::RecordUpdate& one) { return !records.contains(one.record) || !records.contains(one.by); });
  for (clinical::RecordUpdate& one : updates) {
    one.record = number_now(one.record);
    one.by = number_now(one.by);
  }
}

}  // namespace caduceus::roles
