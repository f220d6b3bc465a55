#include "core/clinical/merge/updates.h"

#include <map>
#include <set>
#include <utility>

#include "core/clinical/merge/reports.h"
#include "core/clinical/merge/stops.h"
#include "core/clinical/merge/versions.h"
#include "core/clinical/text/names.h"

namespace caduceus::clinical {
namespace {

// Says whether an entry misleads without another one of its line.
bool is_changed_by(const Entry& entry, const Entry& other) {
  if (entry.status > Status::planned && other.status > Status::planned)
    return other.status == Status::refuted && entry.status != other.status;
  return entry.status != other.status || entry.doses != other.doses || entry.value != other.value || entry.certainty != other.certainty ||
         entry.criticality != other.criticality;
}

class UpdateFinder {
 public:
  explicit UpdateFinder(const Chart& chart) : chart_(chart) {}

  std::vector<EntryUpdate> find() {
    link_versions();
    link_endings();
    link_documents();
    link_denials();
    for (const std::vector<Line>& section : chart_.sections) {
      for (const Line& line : section) is_lasting(at(line.entry)) ? link_states(line) : link_events(line);
    }
    return std::move(all_);
  }

 private:
  [[nodiscard]] const Entry& at(std::size_t i) const { return chart_.entries[i]; }

  void link(std::size_t entry, std::size_t update, UpdateKind kind = UpdateKind::content) {
    if (at(update).is_from_patient && !at(entry).is_from_patient && !at(entry).is_denial) return;
    if (at(entry).source != at(update).source) all_.push_back({entry, update, kind});
  }

  // A version may name only the one before it, so those in between are needed as well.
  void link_versions() {
    std::vector<std::size_t> next = chart_.newest;
    for (std::size_t i = next.size(); i-- > 0;) {
      if (at(i).kind <= Kind::panel && chart_.newest[i] != i) link(i, std::exchange(next[chart_.newest[i]], i), UpdateKind::version);
    }
  }

  void link_endings() {
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      if (at(i).changed_by) link(i, *at(i).changed_by, at(i).is_ended_by_tag ? UpdateKind::tag : UpdateKind::content);
    }
  }

  void link_documents() {
    const auto key = [&](std::size_t i, const std::string& name) { return chart_.sources[at(i).source].scope() + "\n" + name; };
    std::map<std::string, std::size_t> replacing;
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      for (const std::string& name : at(i).lineage.replaces) replacing[key(i, name)] = i;
    }
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      if (at(i).type != "DocumentReference" || chart_.fates[i] != Fate::superseded) continue;
      Texts names = at(i).lineage.identifiers;
      names.insert(names.end(), {at(i).lineage.id, at(i).lineage.address});
      for (const std::string& name : names) {
        if (const auto found = replacing.find(key(i, name)); found != replacing.end()) link(i, found->second, UpdateKind::version);
      }
    }
  }

  // "No known allergy" is false beside an allergy, and the most urgent one is enough to outweigh it.
  void link_denials() {
    for (const Section section : {Section::allergies, Section::medicines, Section::problems, Section::implants}) {
      const std::vector<Line>& lines = chart_.lines(section);
      if (lines.empty() || at(lines.front().entry).is_denial) continue;
      for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
        if (at(i).is_denial && at(i).kind == at(lines.front().entry).kind) link(i, lines.front().entry);
      }
    }
  }

  // What heads a line and what contradicts it decide its state. Where it is over, each hospital's last ending does, too.
  void link_states(const Line& line) {
    std::vector<std::size_t> deciding = line.conflicts;
    std::erase_if(deciding, [&](std::size_t i) { return at(i).changed_by.has_value(); });
    for (const std::size_t other : deciding) link(line.entry, other);
    deciding.push_back(line.entry);
    std::set<std::string> endings;
    for (const std::size_t i : line.merged) {
      if (at(line.entry).status == Status::current || at(i).status == Status::current) continue;
      if (endings.insert(chart_.sources[at(i).source].scope() + at(i).type + std::to_string(static_cast<int>(at(i).status))).second)
        deciding.push_back(i);
    }
    for (const std::size_t i : line.merged) {
      for (const std::size_t other : deciding) {
        if (is_changed_by(at(i), at(other))) link(i, other);
      }
    }
  }

  // A later result does not make an earlier one false. A correction of the same moment does.
  void link_events(const Line& line) {
    for (const std::size_t other : line.conflicts) {
      link(line.entry, other);
      link(other, line.entry);
    }
    std::size_t best = line.entry;
    for (const std::size_t i : line.merged) {
      if (chart_.time_of(at(i)) != chart_.time_of(at(best))) best = i;
      if (is_changed_by(at(i), at(best))) link(i, best);
    }
  }

  const Chart& chart_;
  std::vector<EntryUpdate> all_;
};

// Returns what a reference or another version may call a resource.
Texts resource_names(const Entry& entry) {
  const Lineage& lineage = entry.lineage;
  Texts names = lineage.identifiers;
  names.insert(names.end(), {lineage.address, lineage.document_set});
  if (!lineage.id.empty()) names.push_back(entry.type + "/" + lineage.id);
  std::erase(names, "");
  return names;
}

// Returns the keys that an entry has in common with its other versions, and with what may contradict it.
Texts mutual_keys(const Chart& record, const Entry& entry) {
  Texts keys = resource_names(entry);
  if (!is_lasting(entry) && !is_blood_group(entry)) {
    if (const auto time = seconds_of(entry.time)) keys.push_back("time|" + std::to_string(*time));
    return keys;
  }
  for (std::string& key : merge_keys(record, entry)) keys.push_back(std::move(key));
  keys.push_back("name|" + wording_key(entry.name));
  if (entry.kind == Kind::medicine) keys.push_back("drug|" + drug_word(entry.name));
  return keys;
}

// All results of a stay name it, so only what can end with the stay seeks it.
void seek_linked(const Chart& record, const Entry& entry, Texts& seeks) {
  for (const Link& link : entry.links) {
    if (link.role == Link::Role::specimen || (link.role == Link::Role::stay && !is_lasting(entry))) continue;
    for (std::string& name : link.entry ? resource_names(record.entries[*link.entry]) : Texts{link.name}) seeks.push_back(std::move(name));
  }
  for (const std::string& name : entry.lineage.replaces) seeks.insert(seeks.end(), {name, entry.type + "/" + name});
}

std::string key_of_kind(Kind kind) { return "kind|" + std::to_string(static_cast<int>(kind)); }

}  // namespace

std::vector<EntryUpdate> entry_updates(const Chart& chart) { return UpdateFinder(chart).find(); }

bool is_ending_update(const Chart& chart, const EntryUpdate& update) {
  const Entry &entry = chart.entries[update.entry], &by = chart.entries[update.by];
  return update.kind == UpdateKind::tag || (is_lasting(by) && is_ending(by) && !entry.is_denial && !is_ending(entry));
}

UpdateKeys update_keys(const Chart& record) {
  UpdateKeys keys;
  const auto add = [](Texts& to, const Texts& more) { to.insert(to.end(), more.begin(), more.end()); };
  for (const Entry& entry : record.entries) {
    seek_linked(record, entry, keys.seeks);
    if (entry.kind == Kind::encounter && (entry.status >= Status::past || !entry.parts.empty())) add(keys.offers, resource_names(entry));
    if (entry.issuer) {
      keys.offers.push_back(key_of_kind(Kind::medicine));
      keys.seeks.push_back(key_of_kind(Kind::medicine));
    }
    if (entry.kind > Kind::panel && entry.type != "Composition") continue;
    const Texts mutual = mutual_keys(record, entry);
    add(keys.offers, mutual);
    add(keys.seeks, mutual);
    if (is_lasting(entry)) (entry.is_denial ? keys.seeks : keys.offers).push_back(key_of_kind(entry.kind));
  }
  return keys;
}

}  // namespace caduceus::clinical
