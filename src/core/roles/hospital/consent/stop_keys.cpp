#include "core/roles/hospital/consent/stop_keys.h"

#include <algorithm>
#include <map>

#include "core/clinical/select/ingredients.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr Table<Identity, SetStopKey> stop_keys{hospital_table::stop_keys};

// Takes a patient's records in the order of their numbers.
class StopTagger {
 public:
  explicit StopTagger(SecretKey key) : key_(std::move(key)) {}

  void add_stops(const clinical::RecordFacts& facts) {
    for (const auto& name : clinical::ended_by(facts).items) {
      if (clinical::is_ingredient_key(name.value)) stopped_.insert(tag_of(name));
    }
  }

  // Only a medicine that is current, paused or planned needs a mark. One that is ordered again is no longer stopped.
  void add_medicines(const RecordPlace& place, const clinical::RecordFacts& facts) {
    if (facts.ingredients.items.empty()) return;
    std::set<std::uint32_t> in_force;
    for (const clinical::RankedEntry& entry : facts.ranked.items) {
      if (entry.rank == clinical::Rank::current) in_force.insert(entry.position);
    }
    for (std::size_t i = 0; i < facts.ingredients.items.size(); ++i) {
      const std::uint32_t position = facts.ingredient_positions.items.at(i);
      if (!in_force.contains(position)) continue;
      const auto& ingredient = facts.ingredients.items[i];
      for (const auto& name : ingredient.keys.items) {
        const StopTag tag = tag_of(name);
        medicines_.insert({place, position, tag});
        if (ingredient.is_given) stopped_.erase(tag);
      }
    }
  }

  // Keeps the newest medicines if there are too many.
  StopTags finish(const Identity& hospital) {
    while (medicines_.size() > StopTags::most_medicines) medicines_.erase(medicines_.begin());
    while (stopped_.size() > StopTags::most_stopped) stopped_.erase(stopped_.begin());
    StopTags tags;
    tags.medicines.items.assign(medicines_.begin(), medicines_.end());
    tags.stopped.items = with_fillers(std::move(stopped_), key_, hospital);
    return tags;
  }

 private:
  StopTag tag_of(const clinical::RecordFacts::Name& name) {
    const auto [known, is_new] = tags_.try_emplace(name.value);
    if (is_new) known->second = stop_tag(key_, name.value);
    return known->second;
  }

  SecretKey key_;
  std::map<std::string, StopTag> tags_;
  std::set<TaggedMedicine> medicines_;
  std::set<StopTag> stopped_;
};

bool gives_stop_tags(const FileRecord& record, const RecordCover& cover) {
  return (cover.may_tag_stops || (cover.is_in && !cover.may_be_guess && !record.is_erased)) && record.state == RecordState::current;
}

}  // namespace

bool is_stop_key_everywhere(const WriteSet& step, const Identity& patient) {
  const auto kept = step.get(stop_keys, patient);
  return kept && kept->is_everywhere;
}

void drop_stop_key(WriteSet& step, const Identity& patient) { step.erase(stop_keys, patient); }

bool stop_tags_await_analysis(const WriteSet& step, const PatientFile& file, const FileCover& cover) {
  for (std::size_t i = 0; cover.has_marks && i < cover.records.size(); ++i) {
    if (file.facts(i) == nullptr && gives_stop_tags(file.records()[i], cover.records[i]))
      return step.get(stop_keys, file.patient()).has_value();
  }
  return false;
}

std::optional<StopTags> stop_tags_of(const WriteSet& step, const PatientFile& file, const FileCover& cover) {
  const auto kept = cover.has_marks ? step.get(stop_keys, file.patient()) : std::nullopt;
  if (!kept) return std::nullopt;
  StopTagger tagger{SecretKey(kept->key)};
  for (std::size_t i = 0; i < cover.records.size(); ++i) {
    const clinical::RecordFacts* const facts = file.facts(i);
    if (facts == nullptr || !gives_stop_tags(file.records()[i], cover.records[i])) continue;
    cover.records[i].may_tag_stops ? tagger.add_stops(*facts) : tagger.add_medicines(file.records()[i].place, *facts);
  }
  return tagger.finish(file.hospital());
}

Checked<Done> handle(const RequestContext& context, const SetStopKey& request) {
  const auto kept = context.step.get(stop_keys, context.caller);
  const bool is_known_key = kept && equal_in_constant_time(kept->key, request.key);
  if (is_known_key && (kept->is_everywhere || !request.is_everywhere)) return Done{};
  context.step.put(stop_keys, context.caller, request);
  note_file_change(context.step, context.caller);
  return Done{};
}

}  // namespace caduceus::roles
