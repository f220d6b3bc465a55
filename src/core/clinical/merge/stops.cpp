#include "core/clinical/merge/stops.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/clinical/merge/allergens.h"
#include "core/clinical/merge/versions.h"
#include "core/clinical/read/form_record.h"
#include "core/clinical/text/names.h"

namespace caduceus::clinical {
namespace {

bool can_be_rejected(const Entry& entry) {
  return entry.kind <= Kind::other && entry.status != Status::in_error && entry.is_whole_resource && entry.lineage.ends.empty();
}

bool can_be_ended(const Entry& entry) {
  const bool is_in_force = entry.status <= Status::planned || entry.status == Status::forbidden;
  return entry.kind <= Kind::problem && (is_in_force || is_ended_by_sender(entry)) && entry.is_whole_resource && !entry.is_denial &&
         !entry.is_nameless;
}

// Returns the codes of identity_tag for an entry that was in one of these records (docs/reference/formats.md, "Stops").
Texts identities_of(const Chart& chart, const Entry& entry, const Texts& records) {
  const std::string& holder = chart.sources[entry.source].scope();
  const std::string hospital = holder.substr(0, holder.find('#'));  // A wallet adds the version of the hospital's keys.
  const std::string what = "\n" + wording_key(entry.name) + "\n" + entry.route;
  const Lineage& lineage = entry.lineage;
  const std::string local = "\n" + first_of({lineage.id, what + "\n" + entry.time});
  Texts all;
  all.reserve(records.size() + 1 + lineage.identifiers.size());
  for (const std::string& record : records) all.push_back(record + local);
  if (!server_of(entry).empty()) all.push_back(hospital + "\n" + lineage.address);
  for (const std::string& one : lineage.identifiers) all.push_back((hospital + "\n").append(one).append(what));
  // A relapse, or a further reaction, is news to whoever ended the entry.
  const std::string state = entry.type + (entry.has_recurred ? " recurred " : " ") + std::to_string(entry.reactions.size()) +
                            (entry.criticality == Criticality::high ? " high\n" : "\n");
  for (std::string& name : all) {
    std::uint64_t hash = 0xcbf29ce484222325;  // FNV-1a. It only shortens: whoever could forge it can also write a stop.
    for (const char c : state + name) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
    name = std::to_string(hash);
  }
  return all;
}

bool shares_code(const Entry& one, const Entry& other) {
  return std::ranges::any_of(one.codes, [&](const Code& code) { return is_specific(code) && std::ranges::count(other.codes, code) > 0; });
}

class Stops {
 public:
  explicit Stops(Chart& chart) : chart_(chart), format_(chart.language) {
    for (std::size_t i = 0; i < chart.entries.size(); ++i) {
      if (chart.fates[i] != Fate::shown || at(i).lineage.ends.empty()) continue;
      if (is_rejection(at(i))) {
        last_kind_ = Kind::other;
        chart.entries[i].labels = {format_.say("not this patient's"_t)};
      } else if (!is_ending(at(i)) || at(i).status == Status::paused) {
        continue;
      }
      if (at(i).kind == Kind::allergy && at(i).lineage.ends_identities.empty()) continue;
      for (const std::string& identity : at(i).lineage.ends_identities) by_name_[identity] = i;
      const std::string wording = wording_key(excerpt(at(i).name));
      for (const std::string& handle : at(i).lineage.ends) {
        Named& named = by_record_[handle.substr(0, handle.find('/'))][wording];
        named = {i, named.stop == i ? named.count + 1 : 1};
        by_name_[handle] = i;
      }
    }
  }

  void apply() {
    if (by_name_.empty()) return;
    std::map<std::size_t, std::vector<std::size_t>> by_source;
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      if (at(i).kind > last_kind_) continue;
      by_source[at(i).source].push_back(i);
      if (const auto stop = stop_named(handle_of(chart_, at(i)))) end(i, *stop);
    }
    for (const auto& [source, entries] : by_source) {
      Texts earlier = chart_.sources[source].earlier_ids;
      std::erase_if(earlier, [&](const std::string& id) { return !by_record_.contains(id); });
      for (const std::size_t i : entries) follow_identity(i, earlier);
      for (const std::string& record : earlier) follow_wording(entries, record);
    }
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      if (at(i).is_ended_by_tag && !may_be_news(chart_.newest[i])) follow(chart_.newest[i], *at(i).changed_by);
    }
  }

 private:
  struct Named {
    std::size_t stop = 0;
    std::size_t count = 0;  // of the record's entries that it names
  };

  [[nodiscard]] const Entry& at(std::size_t i) const { return chart_.entries[i]; }
  [[nodiscard]] bool may_be_news(std::size_t i) const { return at(i).kind == Kind::allergy || at(i).has_recurred; }
  // Correcting a stop does not make it later.
  [[nodiscard]] Seconds time_of_stop(std::size_t i) const {
    const Source& source = chart_.sources[at(i).source];
    return std::max(chart_.time_of(at(i)), source.earlier_ids.empty() ? source.written : 0);
  }
  [[nodiscard]] std::optional<std::size_t> stop_named(const std::string& name) const {
    const auto found = name.empty() ? by_name_.end() : by_name_.find(name);
    return found == by_name_.end() ? std::nullopt : std::optional(found->second);
  }

  bool end(std::size_t i, std::size_t stop) {
    Entry& entry = chart_.entries[i];
    const bool fits = is_rejection(at(stop)) ? can_be_rejected(entry) : can_be_ended(entry) && ended_kind(entry) == ended_kind(at(stop));
    if (entry.is_ended_by_tag || !fits) return false;
    entry.is_ended_by_tag = true;
    entry.changed_by = stop;
    entry.labels.push_back(format_.say(is_rejection(at(stop)) ? "not this patient's"_t : "since ended"_t));
    return true;
  }

  // Ends a version that the doctor did not see, unless it is dated after the stop or has become something else.
  void follow(std::size_t i, std::size_t stop) {
    const Entry& entry = at(i);
    const std::string drug = entry.kind == Kind::medicine ? drug_word(entry.name) : "";
    const bool is_same = wording_key(entry.name) == wording_key(at(stop).name) || shares_code(entry, at(stop)) ||
                         (!drug.empty() && drug == drug_word(at(stop).name));
    if (!is_same || seconds_of(entry.time) > time_of_stop(stop) || !end(i, stop)) return;
    if (chart_.fates[i] == Fate::shown && std::max(entry.lineage.updated, entry.lineage.asserted) > time_of_stop(stop))
      chart_.entries[stop].cautions = {format_.say("Its hospital has updated the entry since, and has not ended it."_t)};
  }

  void follow_identity(std::size_t i, const Texts& earlier) {
    for (const std::string& identity : identities_of(chart_, at(i), earlier)) {
      if (const auto stop = stop_named(identity)) follow(i, *stop);
    }
    // A stop without identities names every wording of a code, and is itself worded like only one of them.
    for (const std::string& record : may_be_news(i) ? Texts() : earlier) {
      const auto stop = stop_named(record + "/" + std::to_string(at(i).position));
      // A form has one entry, so its correction is the same entry even in other words, as when 25 mg becomes 2.5 mg.
      if (stop && !at(i).is_derived && is_form_address(at(i).lineage.address)) follow(i, *stop);
      if (!stop || !at(*stop).lineage.ends_identities.empty()) continue;
      if (at(i).name == at(*stop).name || (shares_code(at(i), at(*stop)) && is_worded_alike(at(i), at(*stop)))) follow(i, *stop);
    }
  }

  // Ends a correction's entries with a stop's wording, unless there are more of them than the stop named in the earlier record.
  void follow_wording(const std::vector<std::size_t>& entries, const std::string& record) {
    const std::map<std::string, Named>& stops = by_record_.at(record);
    std::map<std::string, std::vector<std::size_t>> alike;
    for (const std::size_t i : entries) {
      const auto named = stops.find(wording_key(at(i).name));
      if (named == stops.end() || may_be_news(i) || seconds_of(at(i).time) > time_of_stop(named->second.stop)) continue;
      const Entry& stop = at(named->second.stop);
      // A server keeps its addresses, so this is another resource if its identity is not named.
      if (!stop.lineage.ends_identities.empty() && !server_of(at(i)).empty()) continue;
      if (is_among(stop.route, {"", at(i).route}) && stop.specimen == at(i).specimen) alike[named->first].push_back(i);
    }
    for (const auto& [wording, all] : alike) {
      if (all.size() > stops.at(wording).count) continue;
      for (const std::size_t i : all) follow(i, stops.at(wording).stop);
    }
  }

  Chart& chart_;
  Formatter format_;
  Kind last_kind_ = Kind::problem;  // that a stop can name
  std::map<std::string, std::size_t> by_name_;  // by handle or identity
  std::map<std::string, std::map<std::string, Named>> by_record_;  // and by the stop's wording
};

}  // namespace

std::string handle_of(const Chart& chart, const Entry& entry) {
  const std::string& id = chart.sources[entry.source].id;
  return id.empty() || !entry.is_whole_resource ? std::string() : id + "/" + first_of({entry.locator, std::to_string(entry.position)});
}

Kind ended_kind(const Entry& entry) {
  if (entry.kind <= Kind::implant || entry.status == Status::forbidden) return Kind::alert;
  // A Condition ends a pregnancy, whatever stated it.
  return entry.kind == Kind::pregnancy ? Kind::problem : entry.kind;
}

bool is_rejection(const Entry& entry) { return std::ranges::count(entry.lineage.ends, wrong_patient_code) > 0; }

bool is_of_wrong_patient(const Chart& chart, const Entry& entry) {
  return is_rejection(entry.is_ended_by_tag ? chart.entries[*entry.changed_by] : entry);
}

bool is_endable(const Chart& chart, const Line& line) {
  const Entry& entry = chart.entries[line.entry];
  return can_be_ended(entry) && (!is_ended_by_sender(entry) || is_ended_danger(chart, line));
}

bool is_rejectable(const Chart& chart, const Line& line) { return can_be_rejected(chart.entries[line.entry]); }

std::vector<Code> tags_to_end(const Chart& chart, const Line& line, Ending ending) {
  std::set<std::size_t> resources{chart.newest[line.entry]}, own{line.entry};
  for (const std::size_t i : line.merged) {
    // The earlier values of a series may well be this patient's.
    if (chart.entries[line.entry].kind > Kind::problem && !chart.entries[i].is_quoted) continue;
    own.insert(i);
    resources.insert(chart.newest[i]);
  }
  const auto can_be_named = ending == Ending::wrong_patient ? can_be_rejected : can_be_ended;
  std::vector<Code> all;
  std::set<std::string> identities;
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    const Entry& entry = chart.entries[i];
    const bool is_its = own.contains(i) || (chart.fates[i] == Fate::superseded && resources.contains(chart.newest[i]));
    if (!is_its || !can_be_named(entry) || chart.sources[entry.source].id.empty()) continue;
    all.push_back({std::string(ending_tag), handle_of(chart, entry)});
    for (std::string& one : identities_of(chart, entry, {chart.sources[entry.source].id})) identities.insert(std::move(one));
  }
  for (const std::string& one : identities) all.push_back({std::string(identity_tag), one});
  if (ending == Ending::wrong_patient) all.push_back({std::string(ending_tag), std::string(wrong_patient_code)});
  return all;
}

Texts ending_codes(const Chart& chart, const Entry& entry) {
  if (!can_be_ended(entry)) return {};
  Texts records = chart.sources[entry.source].earlier_ids;
  records.push_back(chart.sources[entry.source].id);
  Texts all = identities_of(chart, entry, records);
  for (const std::string& record : records) all.push_back(record + "/" + std::to_string(entry.position));
  return all;
}

bool is_ending(const Entry& entry) {
  if (!entry.not_understood.empty() || is_supply(entry) || is_rejection(entry)) return false;
  if (entry.kind != Kind::medicine) return (entry.status == Status::past && !entry.changed_by) || entry.status == Status::refuted;
  return entry.status == Status::paused || entry.status == Status::stopped || entry.status == Status::not_done;
}

bool is_ended_by_sender(const Entry& entry) {
  const bool has_ended = entry.status == Status::past || (entry.status == Status::refuted && !entry.is_deletion);
  return entry.kind == Kind::allergy && has_ended && entry.lineage.ends.empty();
}

void apply_stops(Chart& chart) { Stops(chart).apply(); }

}  // namespace caduceus::clinical
