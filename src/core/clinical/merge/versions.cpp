#include "core/clinical/merge/versions.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "core/clinical/merge/stops.h"
#include "core/clinical/text/names.h"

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

// Returns the beginning of the first word in a name that says what it is about.
std::string stem_of(const std::string& name) {
  constexpr std::size_t stem_size = 6;  // bytes, which are two Chinese characters
  std::string words = lower_case(name);
  for (std::size_t at = 0; at < words.size();) {
    const std::string word = words.substr(at, words.find_first_of(" ,:;(/", at) - at);
    at += word.size() + 1;
    const bool is_filler =
        is_among(word, {"allergy", "allergic", "intolerance", "drug", "food", "acute", "chronic", "product", "containing"});
    if (word.size() > 3 && !is_filler) return word.substr(0, stem_size);
  }
  return words;
}

// Says whether two entries have different codes of one system, and share none.
bool is_coded_apart(const Entry& one, const Entry& other) {
  bool differs = false;
  for (const Code& a : one.codes) {
    for (const Code& b : other.codes) {
      if (a.system != b.system || !is_specific(a) || !is_specific(b)) continue;
      if (a.code == b.code) return false;
      differs = true;
    }
  }
  return differs;
}

// Says whether two entries with one id are different resources, as on two servers of a hospital.
bool is_filed_apart(const Entry& one, const Entry& other) {
  const Texts &ours = one.lineage.identifiers, &theirs = other.lineage.identifiers;
  if (!ours.empty() && !theirs.empty()) {
    const auto shared = std::ranges::find_first_of(ours, theirs);
    if (shared == ours.end() || !shared->starts_with('|')) return shared == ours.end();
  }
  const std::string a = server_of(one), b = server_of(other);
  return !a.empty() && !b.empty() && a != b;
}

// Many files count their ids from 1, and all items of a prescription may have its number. Either label alone makes no
// version of what has another wording, and another date or route. A message's order number stays when the order changes.
bool reuses_label(const Entry& one, const Entry& other) {
  const auto has_one_label = [](const Entry& entry) {
    const bool is_listed = entry.kind == Kind::medicine || entry.kind == Kind::problem;
    const bool lacks_one = entry.lineage.identifiers.empty() || (entry.lineage.id.empty() && !entry.is_derived);
    return is_listed && entry.is_named && lacks_one && entry.lineage.version.value_or(1) <= 1;
  };
  const auto differ = [](const std::string& a, const std::string& b) { return !a.empty() && !b.empty() && a != b; };
  if (!has_one_label(one) || !has_one_label(other) || (!one.lineage.address.empty() && one.lineage.address == other.lineage.address))
    return false;
  return wording_key(one.name) != wording_key(other.name) && (differ(one.time, other.time) || differ(one.route, other.route));
}

// Says whether two entries with one identifier and code are different items, as a prescription's cream and tablets are,
// or the final results of two cultures under one order.
bool is_other_item(const Entry& one, const Entry& other) {
  if (one.lineage.id.empty() || other.lineage.id.empty() || one.lineage.id == other.lineage.id) return reuses_label(one, other);
  const auto is_final = [](const Entry& result) { return result.certainty == Certainty::confirmed && !is_revision(result); };
  if (is_result(one) && !one.is_derived && is_final(one) && is_final(other) && one.value != other.value) return true;
  if (one.kind != Kind::medicine && one.kind != Kind::problem) return false;
  return one.is_named && other.is_named && wording_key(one.name) != wording_key(other.name);
}

// Says whether a revision that shares only a label with an entry is a version of it. A label alone is not enough: all
// items of a prescription may have its number.
bool is_reworded(const Entry& revision, const Entry& earlier) {
  const Lineage &ours = revision.lineage, &theirs = earlier.lineage;
  if (is_filed_apart(revision, earlier) || (!ours.id.empty() && !theirs.id.empty() && ours.id != theirs.id)) return false;
  if (revision.kind == Kind::allergy && revision.status != Status::in_error && !is_stub(revision) && !is_worded_alike(revision, earlier))
    return false;
  const bool has_both_labels = !ours.id.empty() && ours.id == theirs.id && !ours.identifiers.empty() && !theirs.identifiers.empty();
  if (is_stub(revision) || has_both_labels || ours.version.value_or(1) > theirs.version.value_or(1)) return true;
  return !is_event(revision) && !is_coded_apart(revision, earlier) && !is_other_item(revision, earlier) &&
         is_worded_alike(revision, earlier);
}

// Returns the names under which senders know a resource. They are reused too often to be trusted alone.
// A name that begins with # has no issuer but its server.
Texts labels_of(const Chart& chart, const Entry& entry) {
  const Lineage& lineage = entry.lineage;
  const std::string& hospital = chart.sources[entry.source].scope();
  Texts labels;
  if (!lineage.address.empty()) labels.push_back(entry.type + "\n" + lineage.address);
  if (!lineage.id.empty()) labels.push_back("#" + entry.type + "\n" + hospital + "\n" + lineage.id);
  for (const std::string& one : lineage.identifiers)
    labels.push_back((one.starts_with('|') ? "#" + entry.type + "\n" + hospital + "\n" : entry.type + "\n").append(one));
  if (entry.is_from_patient) {
    for (std::string& label : labels) label += "\n" + hospital;
  }
  return labels;
}

// Returns each entry that names an earlier version, with that version.
Successions updates_in(const Chart& chart) {
  std::multimap<std::string, std::size_t> naming;
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    if (!chart.entries[i].lineage.updates.empty()) naming.emplace(chart.entries[i].lineage.updates, i);
  }
  Successions all;
  for (std::size_t i = 0; i < chart.entries.size() && !naming.empty(); ++i) {
    const Entry& earlier = chart.entries[i];
    if (!earlier.is_whole_resource || earlier.is_from_patient || earlier.kind == Kind::context) continue;
    const auto [first, last] = naming.equal_range(handle_of(chart, earlier));
    for (auto one = first; one != last; ++one) {
      if (chart.entries[one->second].type == earlier.type) all.emplace_back(one->second, i);
    }
  }
  return all;
}

// Returns the entries that are among the updates or have a label in common with another, in order. Most have none, and
// tables of all labels would outgrow the processor's cache. A collision of hashes only adds an entry.
std::vector<std::size_t> entries_with_shared_labels(const Chart& chart, const Successions& updates) {
  std::vector<std::pair<std::size_t, std::size_t>> hashes;
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    if (chart.entries[i].kind == Kind::context) continue;
    for (const std::string& label : labels_of(chart, chart.entries[i])) hashes.emplace_back(std::hash<std::string>()(label), i);
  }
  std::ranges::sort(hashes);
  std::vector<bool> is_shared(chart.entries.size());
  for (const auto& [update, earlier] : updates) is_shared[update] = is_shared[earlier] = true;
  for (std::size_t i = 1; i < hashes.size(); ++i) {
    if (hashes[i].first == hashes[i - 1].first) is_shared[hashes[i].second] = is_shared[hashes[i - 1].second] = true;
  }
  std::vector<std::size_t> all;
  for (std::size_t i = 0; i < is_shared.size(); ++i) {
    if (is_shared[i]) all.push_back(i);
  }
  return all;
}

// An order to stop or pause a medicine seldom repeats all of its dose.
void keep_dose(Entry& ending, const Entry& earlier) {
  if (ending.kind != Kind::medicine || ending.status == Status::current || ending.status == Status::planned) return;
  if (ending.status == Status::forbidden || earlier.status == Status::in_error) return;
  // Another name may be another strength.
  if (!is_stub(ending) && !is_stub(earlier) && lower_case(ending.name) != lower_case(earlier.name)) return;
  if (ending.doses.empty()) ending.doses = earlier.doses;
  if (!ending.is_derived || ending.doses.size() != 1 || earlier.doses.size() != 1) return;
  Facts dose = earlier.doses.front();
  for (const Fact& part : ending.doses.front()) {
    const auto known = std::ranges::find(dose, part.label, &Fact::label);
    if (known != dose.end() && *known != part) return;
    if (known == dose.end()) dose.push_back(part);
  }
  ending.doses.front() = std::move(dose);
}

// HL7 v2 senders may give all specimens of a standing order one number. A report without a time has that of its message.
bool is_of_other_specimen(const Entry& withdrawal, const Entry& report) {
  const auto is_timed = [](const Entry& one) { return !one.time.empty() && seconds_of(one.time) != one.lineage.asserted; };
  return withdrawal.is_derived && is_timed(withdrawal) && is_timed(report) && seconds_of(withdrawal.time) != seconds_of(report.time);
}

// A message or a document may repeat an allergy without its reactions, and does not take them back by that.
bool is_thinner_repeat(const Entry& newest, const Entry& earlier) {
  const bool omits_risk = newest.criticality == Criticality::not_stated && earlier.criticality == Criticality::high;
  return newest.is_derived && newest.status == Status::current && (omits_risk || newest.reactions.size() < earlier.reactions.size());
}

class Versions {
 public:
  explicit Versions(Chart& chart) : chart_(chart), parents_(chart.entries.size()) { std::iota(parents_.begin(), parents_.end(), 0); }

  Reconciled reconcile() {
    for (const auto& [update, earlier] : updates_) link(update, earlier);
    link_by_keys();
    link_revisions();
    link_rewordings();
    std::map<std::size_t, std::vector<std::size_t>> groups;
    for (const std::size_t i : candidates_) groups[root_of(i)].push_back(i);
    std::vector<std::size_t> newest = parents_;
    for (auto& [root, group] : groups) {
      put_newest_first(group);
      decide(group);
      warn_of_revival(group);
      for (const std::size_t i : group) newest[i] = group.front();
    }
    end_results(newest);
    void_members(newest);
    supersede_documents();
    return {std::move(newest), std::move(successions_)};
  }

 private:
  using Holders = std::unordered_map<std::string, std::vector<std::size_t>>;
  struct LaterVersions {
    const Entry* last = nullptr;
    std::set<std::string> things;
    std::size_t oldest = 0;
  };

  [[nodiscard]] const Entry& at(std::size_t i) const { return chart_.entries[i]; }
  [[nodiscard]] const std::string& hospital_of(std::size_t i) const { return chart_.sources[at(i).source].scope(); }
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
    if (is_absolute) keys.push_back(chart_.sources[entry.source].scope() + "\n" + entry.type + "\n" + address);
    const std::string time = is_event(entry) ? std::to_string(seconds_of(first_of({entry.time, entry.lineage.occasion})).value_or(0)) : "";
    const Texts things = things_of(chart_, entry);
    for (const std::string& label : labels_of(chart_, entry)) {
      // A visit keeps its number when its class or its time changes.
      if (entry.kind == Kind::encounter && entry.lineage.id.empty()) keys.push_back(label);
      for (const std::string& thing : things) keys.push_back(std::string(label).append("\n").append(thing).append("\n").append(time));
    }
    return keys;
  }

  // A key that two resources of one record share identifies neither, as the order number of a taper's steps.
  void link_by_keys() {
    Holders holders;
    for (const std::size_t i : candidates_) {
      for (std::string& key : keys_of(at(i))) {
        std::vector<std::size_t>& all = holders[std::move(key)];
        if (all.empty() || all.back() != i) all.push_back(i);
      }
    }
    for (const auto& [key, all] : holders) {
      const auto are_siblings = [&](std::size_t a, std::size_t b) {
        const bool is_copy = !at(a).lineage.id.empty() && std::tie(at(a).lineage.id, at(a).name, at(a).value, at(a).doses) ==
                                                              std::tie(at(b).lineage.id, at(b).name, at(b).value, at(b).doses);
        return at(a).source == at(b).source && !is_revision(at(a)) && !is_revision(at(b)) && !is_copy;
      };
      if (std::ranges::adjacent_find(all, are_siblings) == all.end()) link_holders(all, key.starts_with('#'));
    }
  }
  // Several servers or items may share a key. An entry joins the one resource that it fits, if there is only one.
  void link_holders(const std::vector<std::size_t>& holders, bool is_local) {
    constexpr std::size_t most_resources = 64;
    std::vector<std::size_t> resources;  // of each, the last entry with an id
    for (const std::size_t i : holders) {
      const auto fits = [&](std::size_t one) { return !is_other_item(at(one), at(i)) && !(is_local && is_filed_apart(at(one), at(i))); };
      const auto count = std::ranges::count_if(resources, fits);
      if (count == 0 && resources.size() < most_resources) resources.push_back(i);
      if (count != 1) continue;
      std::size_t& last = *std::ranges::find_if(resources, fits);
      link(last, i);
      if (!at(i).lineage.id.empty() || at(last).lineage.id.empty()) last = i;
    }
  }

  // A correction may change the time of an event, and a retraction may say nothing but its id. Such an entry belongs
  // to the resource with its label, if there is only one.
  void link_revisions() {
    const auto is_loose = [&](const Entry& entry) { return is_stub(entry) || is_revision(entry); };
    std::unordered_map<std::string, std::set<std::size_t>> roots;
    std::set<std::size_t> anchored;
    for (const std::size_t i : candidates_) {
      if (is_loose(at(i))) continue;
      anchored.insert(root_of(i));
      for (const std::string& key : loose_keys(at(i), true)) roots[key].insert(root_of(i));
    }
    std::vector<std::pair<std::size_t, std::size_t>> links;
    for (const std::size_t i : candidates_) {
      const bool may_link = is_revision(at(i)) || (is_stub(at(i)) && at(i).status != Status::current);
      for (const std::string& key : may_link && !anchored.contains(root_of(i)) ? loose_keys(at(i), false) : Texts()) {
        const auto found = roots.find(key);
        if (found == roots.end() || found->second.size() != 1) continue;
        const std::size_t only = *found->second.begin();
        if ((key.starts_with('#') && is_filed_apart(at(i), at(only))) || is_other_item(at(i), at(only))) continue;
        links.emplace_back(i, only);
        break;
      }
    }
    for (const auto& [one, other] : links) link(one, other);
  }
  // An update may change the wording, the code or the strength. It belongs to the one resource that had its label before.
  void link_rewordings() {
    constexpr std::size_t several = SIZE_MAX;
    std::unordered_map<std::string, std::size_t> holders;
    for (const std::size_t i : candidates_) {
      const bool is_update = is_revision(at(i)) || at(i).status != Status::current;
      for (std::string& label : labels_of(chart_, at(i))) {
        std::size_t& holder = holders.emplace(std::move(label), i).first->second;
        if (holder == several) continue;
        if (is_update && at(holder).source != at(i).source && is_reworded(at(i), at(holder))) link(holder, i);
        holder = root_of(holder) == root_of(i) ? i : several;
      }
    }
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
    if (entry.kind == Kind::encounter) return 0;
    const bool has_meta = entry.lineage.version || entry.lineage.updated;
    return static_cast<int>(entry.kind != Kind::allergy && has_meta && entry.status >= Status::stopped);
  }

  // What only some versions state cannot order them, so each measure counts only if all have it.
  void put_newest_first(std::vector<std::size_t>& group) const {
    if (group.size() == 1) return;
    const auto all_have = [&](const auto& has) { return std::ranges::all_of(group, [&](std::size_t i) { return has(at(i).lineage); }); };
    // Each server counts versions by itself.
    const bool by_version = std::ranges::all_of(group, [&](std::size_t i) {
      const Lineage &one = at(i).lineage, &first = at(group.front()).lineage;
      const bool has_one_server = one.address == first.address || hospital_of(i) == hospital_of(group.front());
      return one.version && one.id == first.id && has_one_server;
    });
    const bool by_update = all_have([](const Lineage& one) { return one.updated.has_value(); });
    const bool by_assertion = all_have([](const Lineage& one) { return one.asserted.has_value(); });
    std::ranges::sort(group, std::greater(), [&](std::size_t i) {
      const Lineage& one = at(i).lineage;
      // A message that only mentions a visit does not reopen it.
      const bool is_mention = at(i).kind == Kind::encounter && at(i).certainty == Certainty::not_stated;
      return std::tuple(!is_mention, by_version ? *one.version : 0, by_update ? *one.updated : 0, by_assertion ? *one.asserted : 0,
                        stage_of(at(i)), i);
    });
  }

  void decide(const std::vector<std::size_t>& group) {
    if (group.size() == 1) return;
    const Entry& newest = at(group.front());
    std::map<std::string, LaterVersions> by_hospital;
    for (const std::size_t i : group) {
      const bool is_in_force = at(i).status == Status::current;
      const auto [place, is_last] = by_hospital.try_emplace(hospital_of(i), LaterVersions{&at(i), {}, i});
      if (!is_last) successions_.emplace_back(std::exchange(place->second.oldest, i), i);
      const bool contradicts = is_last && is_in_force != (newest.status == Status::current);
      const bool is_open_allergy =
          newest.kind == Kind::allergy && (!is_covered(at(i), place->second) || is_thinner_repeat(newest, at(i))) && is_in_force;
      if (i != group.front() && !contradicts && !is_open_allergy) chart_.fates[i] = Fate::superseded;
      if (is_stub(newest) && !is_stub(at(i))) take_name(group.front(), at(i));
    }
    const auto is_deleted = [&](std::size_t i) { return chart_.fates[i] == Fate::superseded && !at(i).is_deletion; };
    if (newest.is_deletion && std::ranges::any_of(group, is_deleted)) chart_.entries[group.front()].status = Status::in_error;
    for (std::size_t k = group.size() - 1; k > 0; --k) keep_dose(chart_.entries[group[k - 1]], at(group[k]));
    if (newest.kind == Kind::medicine && at(group[1]).status <= Status::paused) chart_.entries[group.front()].ends_earlier_version = true;
  }
  // An old copy of an order may arrive after its stop.
  void warn_of_revival(const std::vector<std::size_t>& group) {
    Entry& newest = chart_.entries[group.front()];
    const auto age = [](const Lineage& one) { return std::tie(one.version, one.updated, one.asserted, one.updates); };
    const auto may_be_later = [&](std::size_t i) {
      return chart_.fates[i] == Fate::superseded && at(i).status == Status::stopped && age(at(i).lineage) == age(newest.lineage);
    };
    if (newest.status == Status::current && std::ranges::any_of(group, may_be_later))
      newest.cautions.push_back(Formatter(chart_.language).say("It was also sent as stopped, and nothing says which is newer."_t));
  }
  // Says whether a hospital's later versions restate or end an allergy, and adds it to them. An edit that names another
  // substance, or that is not understood, does neither.
  bool is_covered(const Entry& version, LaterVersions& later) const {
    const Entry& last = *later.last;
    const Texts things = things_of(chart_, version);
    const bool is_named_later = std::ranges::any_of(things, [&](const std::string& thing) { return later.things.contains(thing); });
    if (version.status == Status::current || version.not_understood.empty()) later.things.insert(things.begin(), things.end());
    if (is_named_later) return true;
    if (last.status == Status::current || !last.not_understood.empty() || is_coded_apart(last, version)) return false;
    return last.status == Status::in_error || is_stub(last) || is_stub(version) || is_worded_alike(last, version);
  }
  void take_name(std::size_t stub, const Entry& from) {
    Entry& entry = chart_.entries[stub];
    std::tie(entry.name, entry.is_named, entry.codes, entry.kind) = std::tie(from.name, from.is_named, from.codes, from.kind);
    entry.is_nameless = false;
  }

  // In HL7 v2, the key of a result or a file begins with that of its report, which does not list files and later corrections.
  [[nodiscard]] std::string order_key(std::size_t i) const {
    if (!at(i).is_derived || at(i).lineage.identifiers.empty()) return {};
    return hospital_of(i) + "\n" + at(i).time + "\n" + at(i).lineage.identifiers.front() + "/";
  }

  // Returns each report that is cancelled or in error, with each result of any of its versions.
  [[nodiscard]] Successions withdrawn_results(const std::vector<std::size_t>& newest) const {
    Successions all;
    std::map<std::string, std::size_t> orders;
    for (std::size_t i = 0; i < newest.size(); ++i) {
      const Entry& last = at(newest[i]);
      if (last.status < Status::cancelled || !is_among(last.type, {"DiagnosticReport", "Observation"})) continue;
      if (hospital_of(i) != hospital_of(newest[i]) || is_of_other_specimen(last, at(i))) continue;
      for (const std::size_t member : at(i).members) all.emplace_back(newest[i], member);
      if (last.type == "DiagnosticReport" && !order_key(i).empty()) orders[order_key(i)] = newest[i];
    }
    for (std::size_t i = 0; i < newest.size() && !orders.empty(); ++i) {
      const std::string key = order_key(i);
      auto order = orders.upper_bound(key);
      if (order == orders.begin()) continue;
      --order;
      if (key.starts_with(order->first)) all.emplace_back(order->second, i);
    }
    return all;
  }

  // A withdrawn report ends the newest version of each of its results, unless that came with the withdrawal or after it.
  void end_results(std::vector<std::size_t>& newest) {
    const Formatter format(chart_.language);
    Successions waiting = withdrawn_results(newest);
    // NOLINTNEXTLINE(modernize-loop-convert): panels add to the list
    for (std::size_t next = 0; next < waiting.size(); ++next) {
      const std::size_t by = waiting[next].first, i = newest[waiting[next].second];
      Entry &report = chart_.entries[by], &result = chart_.entries[i];
      if (result.status >= Status::cancelled || !is_among(result.type, {"Observation", "DocumentReference"})) continue;
      const auto withdrawn = report.lineage.asserted, stated = result.lineage.asserted;
      const bool is_earlier = report.is_derived && withdrawn && stated && withdrawn != stated ? stated < withdrawn : i < by;
      if (!is_earlier || result.source == report.source || hospital_of(i) != hospital_of(by)) continue;
      for (const std::size_t member : result.members) waiting.emplace_back(by, member);
      result.status = report.status;
      result.labels.push_back(format.code(report.status == Status::cancelled ? "cancelled" : "entered-in-error"));
      if (report.status == Status::in_error) continue;
      chart_.fates[i] = Fate::superseded;
      newest[i] = by;
      report.kind = Kind::result;
      report.notes.push_back(format.say("{0} ({1})"_t, {format.labelled(result.name, result.value), result.labels.back()}));
    }
  }

  // What a later record declares an error takes with it the entries that came with its earlier versions.
  void void_members(const std::vector<std::size_t>& newest) {
    std::set<std::size_t> quoted;
    for (std::size_t i = 0; i < newest.size(); ++i) {
      if (chart_.fates[i] != Fate::superseded || at(newest[i]).status != Status::in_error) continue;
      for (const std::size_t member : at(i).members) {
        if (std::exchange(chart_.entries[member].status, Status::in_error) == Status::in_error) continue;
        chart_.entries[member].labels.push_back(Formatter(chart_.language).code("entered-in-error"));
        if (at(member).kind < Kind::result && newest[member] == member) quoted.insert(member);
      }
    }
    // A document only quotes an allergy or a medicine, so the last version from elsewhere holds again.
    for (std::size_t i = newest.size(); i-- > 0;) {
      if (at(i).status != Status::in_error && quoted.erase(newest[i]) != 0) chart_.fates[i] = Fate::shown;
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
        if (by == replacing.end() || root_of(by->second) == root_of(i)) continue;
        chart_.fates[i] = Fate::superseded;
        successions_.emplace_back(by->second, i);
      }
    }
  }

  Chart& chart_;
  Successions successions_;
  Successions updates_ = updates_in(chart_);
  std::vector<std::size_t> candidates_ = entries_with_shared_labels(chart_, updates_);
  std::vector<std::size_t> parents_;  // a forest whose trees are the resources
};

}  // namespace

Reconciled reconcile_versions(Chart& chart) { return Versions(chart).reconcile(); }

std::string server_of(const Entry& entry) {
  const std::string& address = entry.lineage.address;
  const std::size_t end = address.rfind("/" + entry.type + "/");
  return end == std::string::npos ? std::string() : address.substr(0, end);
}

bool is_worded_alike(const Entry& one, const Entry& other) {
  return lower_case(one.name).find(stem_of(other.name)) != std::string::npos ||
         lower_case(other.name).find(stem_of(one.name)) != std::string::npos;
}

Texts dropped_entries(std::span<const Entry> record, std::span<const Entry> correction) {
  Texts names;
  for (const Entry& one : record) {
    const bool is_vital = one.kind == Kind::allergy || one.kind == Kind::medicine || !one.lineage.ends.empty();
    const auto restates = [&](const Entry& later) {
      const auto is_shared = [&](const Code& code) { return is_specific(code) && std::ranges::count(later.codes, code) > 0; };
      return later.kind == one.kind && !later.is_denial && later.lineage.ends == one.lineage.ends &&
             (std::ranges::any_of(one.codes, is_shared) || is_worded_alike(one, later));
    };
    if (is_vital && !one.is_denial && one.status != Status::in_error && std::ranges::none_of(correction, restates))
      names.push_back(one.name);
  }
  return names;
}

Texts merge_keys(const Chart& chart, const Entry& entry) {
  Texts keys;
  for (const Code& code : entry.codes) {
    if (is_specific(code)) keys.push_back((code.system.empty() ? chart.sources[entry.source].scope() : code.system) + "|" + code.code);
  }
  if (keys.empty()) keys.push_back("name|" + lower_case(entry.name));
  return keys;
}

}  // namespace caduceus::clinical
