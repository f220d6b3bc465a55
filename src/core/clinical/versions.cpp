#include "core/clinical/versions.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <unordered_map>

namespace caduceus::clinical {
namespace {

// Many events share an order number or a local id, and differ in their times.
bool is_event(const Entry& entry) {
  return is_among(entry.type, {"Observation", "DiagnosticReport", "MedicationAdministration", "MedicationDispense", "Immunization",
                               "Procedure", "Encounter", "DocumentReference", "Composition"}) ||
         entry.kind == Kind::other || entry.kind == Kind::billing;
}
bool is_revision(const Entry& entry) {
  return entry.certainty == Certainty::corrected || entry.status >= Status::cancelled || entry.lineage.version.value_or(1) > 1;
}
bool is_stub(const Entry& entry) { return !entry.is_named && entry.codes.empty(); }

// Returns an entry's codes and its wording: two versions share at least one, unless the resource's address says that they are one.
Texts things_of(const Chart& chart, const Entry& entry) {
  Texts things = merge_keys(chart, entry);
  if (std::string name = "name|" + lower_case(entry.name); std::ranges::find(things, name) == things.end())
    things.push_back(std::move(name));
  return things;
}

// Returns the names under which senders know a resource. They are reused too often to be trusted alone.
Texts labels_of(const Chart& chart, const Entry& entry) {
  const Lineage& lineage = entry.lineage;
  const std::string& hospital = chart.sources[entry.source].hospital;
  Texts labels;
  if (!lineage.address.empty()) labels.push_back(entry.type + "\n" + lineage.address);
  if (!lineage.id.empty()) labels.push_back(entry.type + "\n" + hospital + "\n" + lineage.id);
  for (const std::string& one : lineage.identifiers)
    labels.push_back(entry.type + "\n" + (one.starts_with('|') ? hospital + "\n" : "") + one);
  return labels;
}

class Versions {
 public:
  explicit Versions(Chart& chart) : chart_(chart), parents_(chart.entries.size()) { std::iota(parents_.begin(), parents_.end(), 0); }

  std::vector<std::size_t> reconcile() {
    link_by_keys();
    link_revisions();
    std::map<std::size_t, std::vector<std::size_t>> groups;
    for (std::size_t i = 0; i < parents_.size(); ++i) groups[root_of(i)].push_back(i);
    std::vector<std::size_t> newest(parents_.size());
    for (auto& [root, group] : groups) {
      put_newest_first(group);
      decide(group);
      for (const std::size_t i : group) newest[i] = group.front();
    }
    void_members(newest);
    supersede_documents();
    return newest;
  }

 private:
  using Holders = std::unordered_map<std::string, std::vector<std::size_t>>;

  [[nodiscard]] const Entry& at(std::size_t i) const { return chart_.entries[i]; }
  [[nodiscard]] const std::string& hospital_of(std::size_t i) const { return chart_.sources[at(i).source].hospital; }
  std::size_t root_of(std::size_t i) {
    while (parents_[i] != i) i = parents_[i] = parents_[parents_[i]];
    return i;
  }
  void link(std::size_t a, std::size_t b) {
    const std::size_t one = root_of(a), other = root_of(b);
    parents_[std::max(one, other)] = std::min(one, other);
  }

  [[nodiscard]] Texts keys_of(const Entry& entry) const {
    Texts keys;
    const std::string& address = entry.lineage.address;
    constexpr std::size_t uuid_url = 45;
    const bool is_absolute = address.find("://") != std::string::npos || address.size() >= uuid_url;
    if (is_absolute) keys.push_back(chart_.sources[entry.source].hospital + "\n" + entry.type + "\n" + address);
    const std::string time = is_event(entry) ? std::to_string(seconds_of(entry.time).value_or(0)) : "";
    const Texts things = things_of(chart_, entry);
    for (const std::string& label : labels_of(chart_, entry)) {
      for (const std::string& thing : things) keys.push_back(std::string(label).append("\n").append(thing).append("\n").append(time));
    }
    return keys;
  }

  // A key that two resources of one record share identifies neither, as the order number of a taper's steps.
  void link_by_keys() {
    Holders holders;
    for (std::size_t i = 0; i < parents_.size(); ++i) {
      for (std::string& key : at(i).kind == Kind::context ? Texts() : keys_of(at(i))) {
        std::vector<std::size_t>& all = holders[std::move(key)];
        if (all.empty() || all.back() != i) all.push_back(i);
      }
    }
    for (const auto& [key, all] : holders) {
      const auto are_siblings = [&](std::size_t a, std::size_t b) {
        return at(a).source == at(b).source && !is_revision(at(a)) && !is_revision(at(b));
      };
      if (std::ranges::adjacent_find(all, are_siblings) != all.end()) continue;
      for (const std::size_t i : all) link(all.front(), i);
    }
  }

  // A correction may change the time of an event, and a retraction may say nothing but its id. Such an entry belongs
  // to the resource with its label, if there is only one.
  void link_revisions() {
    const auto is_loose = [&](const Entry& entry) { return is_stub(entry) || is_revision(entry); };
    std::unordered_map<std::string, std::set<std::size_t>> roots;
    std::set<std::size_t> anchored;
    for (std::size_t i = 0; i < parents_.size(); ++i) {
      if (is_loose(at(i)) || at(i).kind == Kind::context) continue;
      anchored.insert(root_of(i));
      for (const std::string& key : loose_keys(at(i), true)) roots[key].insert(root_of(i));
    }
    std::vector<std::pair<std::size_t, std::size_t>> links;
    for (std::size_t i = 0; i < parents_.size(); ++i) {
      const bool may_link = is_revision(at(i)) || (is_stub(at(i)) && at(i).status != Status::current);
      for (const std::string& key : may_link && !anchored.contains(root_of(i)) ? loose_keys(at(i), false) : Texts()) {
        const auto found = roots.find(key);
        if (found == roots.end() || found->second.size() != 1) continue;
        links.emplace_back(i, *found->second.begin());
        break;
      }
    }
    for (const auto& [one, other] : links) link(one, other);
  }
  [[nodiscard]] Texts loose_keys(const Entry& entry, bool is_target) const {
    Texts keys;
    for (const std::string& label : labels_of(chart_, entry)) {
      if (is_target || is_stub(entry)) keys.push_back(label);
      for (const std::string& thing : things_of(chart_, entry)) keys.push_back(std::string(label).append("\n").append(thing));
    }
    return keys;
  }

  // A result only moves on, from preliminary to withdrawn. An order that its server has ended does not come back in a copy without a version.
  static int stage_of(const Entry& entry) {
    if (is_among(entry.type, {"Observation", "DiagnosticReport"})) {
      if (entry.status >= Status::cancelled) return 3;
      return entry.certainty == Certainty::corrected ? 2 : static_cast<int>(entry.certainty != Certainty::preliminary);
    }
    const bool has_meta = entry.lineage.version || entry.lineage.updated;
    return static_cast<int>(entry.kind != Kind::allergy && has_meta && entry.status >= Status::stopped);
  }

  // What only some versions state cannot order them, so each measure counts only if all have it.
  void put_newest_first(std::vector<std::size_t>& group) const {
    if (group.size() == 1) return;
    const auto all_have = [&](const auto& has) { return std::ranges::all_of(group, [&](std::size_t i) { return has(at(i).lineage); }); };
    const bool by_version = all_have([&](const Lineage& one) { return one.version && one.id == at(group.front()).lineage.id; });
    const bool by_update = all_have([](const Lineage& one) { return one.updated.has_value(); });
    const bool by_assertion = all_have([](const Lineage& one) { return one.asserted.has_value(); });
    std::ranges::sort(group, std::greater(), [&](std::size_t i) {
      const Lineage& one = at(i).lineage;
      return std::tuple(by_version ? *one.version : 0, by_update ? *one.updated : 0, by_assertion ? *one.asserted : 0, stage_of(at(i)), i);
    });
  }

  void decide(const std::vector<std::size_t>& group) {
    if (group.size() == 1) return;
    const Entry& newest = at(group.front());
    std::set<std::string> hospitals{hospital_of(group.front())}, substances;
    for (const std::size_t i : group) {
      const bool is_in_force = at(i).status == Status::current;
      const bool contradicts = hospitals.insert(hospital_of(i)).second && is_in_force != (newest.status == Status::current);
      // An edit that names another substance has not ended the allergy to the first.
      bool is_other_allergy = false;
      if (newest.kind == Kind::allergy && newest.status == Status::current) {
        const Texts things = things_of(chart_, at(i));
        is_other_allergy =
            std::ranges::none_of(things, [&](const std::string& thing) { return substances.contains(thing); }) && is_in_force;
        substances.insert(things.begin(), things.end());
      }
      if (i != group.front() && !contradicts && !is_other_allergy) chart_.fates[i] = Fate::superseded;
      if (is_stub(newest) && !is_stub(at(i))) take_name(group.front(), at(i));
    }
    if (newest.kind == Kind::medicine && at(group[1]).status <= Status::paused) chart_.entries[group.front()].ends_earlier_version = true;
  }
  void take_name(std::size_t stub, const Entry& from) {
    Entry& entry = chart_.entries[stub];
    std::tie(entry.name, entry.is_named, entry.codes, entry.kind) = std::tie(from.name, from.is_named, from.codes, from.kind);
    entry.is_nameless = false;
  }

  // A report that is withdrawn in a later record takes with it the results that came with its earlier versions.
  void void_members(const std::vector<std::size_t>& newest) {
    for (std::size_t i = 0; i < newest.size(); ++i) {
      if (chart_.fates[i] != Fate::superseded || at(newest[i]).status != Status::in_error) continue;
      for (const std::size_t member : at(i).members) chart_.entries[member].status = Status::in_error;
    }
  }

  void supersede_documents() {
    std::map<std::string, std::size_t> replacing;
    for (std::size_t i = 0; i < parents_.size(); ++i) {
      for (const std::string& name : at(i).status == Status::current ? at(i).lineage.replaces : Texts())
        replacing[hospital_of(i) + "\n" + name] = i;
    }
    for (std::size_t i = 0; i < parents_.size() && !replacing.empty(); ++i) {
      if (at(i).type != "DocumentReference") continue;
      Texts names = at(i).lineage.identifiers;
      names.insert(names.end(), {at(i).lineage.id, at(i).lineage.address});
      for (const std::string& name : names) {
        const auto by = replacing.find(hospital_of(i) + "\n" + name);
        if (by != replacing.end() && root_of(by->second) != root_of(i)) chart_.fates[i] = Fate::superseded;
      }
    }
  }

  Chart& chart_;
  std::vector<std::size_t> parents_;  // a forest whose trees are the resources
};

}  // namespace

std::vector<std::size_t> reconcile_versions(Chart& chart) { return Versions(chart).reconcile(); }

Texts merge_keys(const Chart& chart, const Entry& entry) {
  Texts keys;
  for (const Code& code : entry.codes) {
    if (is_specific(code)) keys.push_back((code.system.empty() ? chart.sources[entry.source].hospital : code.system) + "|" + code.code);
  }
  if (keys.empty()) keys.push_back("name|" + lower_case(entry.name));
  return keys;
}

}  // namespace caduceus::clinical
