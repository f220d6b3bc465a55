#include "core/clinical/proposal.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/clinical/mentions.h"
#include "core/clinical/presentation.h"

namespace caduceus::clinical {
namespace {

// Says whether an entry describes a state that lasts, and not an event.
bool is_lasting(const Entry& entry) { return entry.kind <= Kind::problem; }

// Says whether an entry misleads without another one of its line.
bool is_changed_by(const Entry& entry, const Entry& other) {
  if (entry.status > Status::planned && other.status > Status::planned)
    return other.status == Status::refuted && entry.status != other.status;
  return entry.status != other.status || entry.doses != other.doses || entry.value != other.value || entry.certainty != other.certainty ||
         entry.criticality != other.criticality;
}

class Proposer {
 public:
  Proposer(const Chart& chart, const Scope& scope) : chart_(chart), scope_(scope), all_(chart.sources.size()) {}

  std::vector<SourceProposal> propose(const std::set<std::size_t>& sensitive) {
    std::vector<std::vector<std::size_t>> entries(all_.size());
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      if (at(i).kind <= Kind::other) entries[at(i).source].push_back(i);
    }
    for (std::size_t source = 0; source < all_.size(); ++source) describe(source, entries[source]);
    name_disclosures();
    mark_sensitive(sensitive);
    link_versions();
    link_endings();
    link_documents();
    link_denials();
    for (const std::vector<Line>& section : chart_.sections) {
      for (const Line& line : section) is_lasting(at(line.entry)) ? link_states(line) : link_events(line);
    }
    choose();
    return std::move(all_);
  }

 private:
  [[nodiscard]] const Entry& at(std::size_t i) const { return chart_.entries[i]; }
  [[nodiscard]] bool wants(Topic topic) const { return (scope_.topics & bit_of(topic)) != 0; }
  [[nodiscard]] bool overlaps(const std::string& first, const std::string& last) const {
    return first.substr(0, scope_.to.size()) <= scope_.to && last >= scope_.from.substr(0, last.size());
  }

  [[nodiscard]] bool fits(const Entry& entry) const {
    const auto is_alarming = [](const Entry& one) { return is_critical(one.flag); };
    const bool is_wanted = wants(topic_of(entry)) || (wants(Topic::alerts) && entry.status == Status::forbidden) ||
                           (wants(Topic::results) && (is_alarming(entry) || std::ranges::any_of(entry.parts, is_alarming)));
    if (!is_wanted) return false;
    const std::string first = seconds_of(entry.time) ? entry.time : day_at(chart_.time_of(entry));
    const bool goes_on = entry.status == Status::forbidden || (is_lasting(entry) && entry.status <= Status::planned);
    return overlaps(first, goes_on ? "9999" : entry.end ? day_at(*entry.end) : first);
  }

  void describe(std::size_t index, const std::vector<std::size_t>& entries) {
    const Source& source = chart_.sources[index];
    const bool is_file = source.content == Content::document;
    if (!source.feeds_chart() || (!is_file && source.content != Content::fhir)) return;
    const std::string day = source.date.empty() ? day_at(source.written) : source.date;
    all_[index].fits = entries.empty() ? wants(is_file ? Topic::documents : Topic::other) && overlaps(day, day)
                                       : std::ranges::any_of(entries, [&](std::size_t i) { return fits(at(i)); });
    all_[index].contents = contents_of(entries);
    if (entries.empty()) all_[index].topics = bit_of(is_file ? Topic::documents : Topic::other);
    for (const std::size_t i : entries) all_[index].topics |= bit_of(topic_of(at(i)));
  }

  // A correction of an HL7 v2 result has the revision after the old value.
  [[nodiscard]] const Entry& last_version(std::size_t entry, const std::vector<std::size_t>& of_record) const {
    if (at(entry).kind != Kind::result || chart_.fates[entry] != Fate::superseded) return at(entry);
    const auto is_version = [&](std::size_t i) { return chart_.newest[i] == chart_.newest[entry]; };
    return at(*std::find_if(of_record.rbegin(), of_record.rend(), is_version));
  }

  // Names every diagnosis and medicine, since the patient may not want to share one, and the first few of the rest.
  [[nodiscard]] std::string contents_of(const std::vector<std::size_t>& entries) const {
    constexpr std::size_t few = 3;
    const Formatter format(chart_.language);
    Texts clauses;
    for (const Topic topic : topics_in(all_topics)) {
      std::set<std::string> seen;
      Texts names;
      for (const std::size_t i : entries) {
        if (topic_of(at(i)) != topic || !seen.insert(at(i).name).second || (!is_lasting(at(i)) && names.size() >= few)) continue;
        const std::string name = without_tag(at(i).name);
        const Texts& labels = last_version(i, entries).labels;
        names.push_back(labels.empty() ? name : name + " (" + format.list(labels) + ")");
      }
      if (seen.size() > names.size())
        names.push_back(format.say("and "_t) + std::to_string(seen.size() - names.size()) + format.say(" more"_t));
      if (!names.empty()) clauses.push_back(topic_name(format, topic) + format.say(": "_t) + format.list(names));
    }
    return format.clauses(clauses);
  }

  void name_disclosures() {
    std::map<std::string, std::string> problems;  // their names, by the same in lower case
    const Texts words = words_by_source(chart_);
    for (const Entry& entry : chart_.entries) {
      if (entry.kind == Kind::problem && !entry.is_denial && !entry.is_nameless)
        problems.emplace(lower_case(without_tag(entry.name)), without_tag(entry.name));
      all_[entry.source].has_text = all_[entry.source].has_text || entry.has_unread_text || !entry.notes.empty();
    }
    for (std::size_t source = 0; source < all_.size(); ++source) {
      for (const auto& [key, name] : problems) {
        if (has_whole_words(words[source], key)) all_[source].problems.push_back(name);
      }
    }
    for (const Section section : {Section::alerts, Section::implants, Section::allergies, Section::medicines}) {
      for (const Line& line : chart_.lines(section)) {
        if (at(line.entry).is_denial) continue;
        all_[at(line.entry).source].dangers.push_back(at(line.entry).name);
        for (const std::size_t i : line.merged) {
          if (at(i).status == at(line.entry).status) all_[at(i).source].dangers.push_back(at(line.entry).name);
        }
      }
    }
  }

  // Returns, in lower case, the problems that only sensitive records diagnose.
  [[nodiscard]] std::set<std::string> hidden_problems() const {
    std::set<std::string> hidden, open;
    for (const Entry& entry : chart_.entries) {
      if (entry.kind == Kind::problem) (all_[entry.source].is_sensitive ? hidden : open).insert(lower_case(without_tag(entry.name)));
    }
    std::erase_if(hidden, [&](const std::string& name) { return open.contains(name); });
    return hidden;
  }

  // The record that stops a medicine names it, too.
  void mark_sensitive(const std::set<std::size_t>& sensitive) {
    std::set<std::string> ids;
    const auto mark = [&](std::size_t source) {
      all_[source].is_sensitive = true;
      ids.insert(chart_.sources[source].id);
    };
    for (const std::size_t source : sensitive) mark(source);
    const std::set<std::string> hidden = hidden_problems();
    for (std::size_t source = 0; source < all_.size(); ++source) {
      SourceProposal& one = all_[source];
      if (one.is_sensitive) continue;
      one.hidden_problems = one.problems;
      std::erase_if(one.hidden_problems, [&](const std::string& name) { return !hidden.contains(lower_case(name)); });
      if (!one.hidden_problems.empty()) mark(source);
    }
    for (const Entry& entry : chart_.entries) {
      const auto is_marked = [&](const std::string& handle) { return !handle.empty() && ids.contains(handle.substr(0, handle.find('/'))); };
      if (is_marked(entry.lineage.updates) || std::ranges::any_of(entry.lineage.ends, is_marked)) mark(entry.source);
    }
  }

  void link(std::size_t entry, std::size_t update) {
    if (at(entry).source != at(update).source) all_[at(entry).source].updated_by.insert(at(update).source);
  }

  // A version may name only the one before it, so those in between are needed as well.
  void link_versions() {
    std::vector<std::size_t> next = chart_.newest;
    for (std::size_t i = next.size(); i-- > 0;) {
      if (at(i).kind <= Kind::panel && chart_.newest[i] != i) link(i, std::exchange(next[chart_.newest[i]], i));
    }
  }

  void link_endings() {
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      if (at(i).changed_by) link(i, *at(i).changed_by);
    }
  }

  void link_documents() {
    const auto key = [&](std::size_t i, const std::string& name) { return chart_.sources[at(i).source].hospital + "\n" + name; };
    std::map<std::string, std::size_t> replacing;
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      for (const std::string& name : at(i).lineage.replaces) replacing[key(i, name)] = i;
    }
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      if (at(i).type != "DocumentReference" || chart_.fates[i] != Fate::superseded) continue;
      Texts names = at(i).lineage.identifiers;
      names.insert(names.end(), {at(i).lineage.id, at(i).lineage.address});
      for (const std::string& name : names) {
        if (const auto found = replacing.find(key(i, name)); found != replacing.end()) link(i, found->second);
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
    deciding.push_back(line.entry);
    std::set<std::string> endings;
    for (const std::size_t i : line.merged) {
      if (at(line.entry).status == Status::current || at(i).status == Status::current) continue;
      if (endings.insert(chart_.sources[at(i).source].hospital + at(i).type + std::to_string(static_cast<int>(at(i).status))).second)
        deciding.push_back(i);
    }
    for (const std::size_t other : line.conflicts) link(line.entry, other);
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

  void choose() {
    std::vector<std::size_t> waiting;
    for (std::size_t source = 0; source < all_.size(); ++source) {
      if (all_[source].fits) waiting.push_back(source);
    }
    while (!waiting.empty()) {
      SourceProposal& one = all_[waiting.back()];
      waiting.pop_back();
      if (one.is_sensitive || std::exchange(one.is_proposed, true)) continue;
      for (const std::size_t update : one.updated_by) waiting.push_back(update);
    }
  }

  const Chart& chart_;
  const Scope& scope_;
  std::vector<SourceProposal> all_;
};

// Takes a code, a Coding or a CodeableConcept.
bool is_restricting(const Value& label) {
  if (!label["coding"].list().empty()) return std::ranges::any_of(label["coding"].list(), is_restricting);
  return !is_among((label.is_object() ? label["code"] : label).raw(), {"U", "L", "M", "N", "HTEST", "TREAT"}) &&
         !label["system"].raw().ends_with("/v3-ObservationValue");
}

bool is_labelled(const Value& value) {
  if (is_among(value.key(), {"security", "securityLabel", "confidentiality"})) return std::ranges::any_of(value.list(), is_restricting);
  return std::ranges::any_of(value.is_array() ? value.list() : value.members(), is_labelled);
}

}  // namespace

std::vector<SourceProposal> propose(const Chart& chart, const Scope& scope, const std::set<std::size_t>& sensitive) {
  return Proposer(chart, scope).propose(sensitive);
}

bool has_security_label(std::string_view json) {
  // Most records need no parsing. A key may be written with escapes.
  const auto has = [&](std::string_view text) { return json.find(text) != std::string_view::npos; };
  return (has("security") || has("confidentiality") || has("\\u00")) && is_labelled(Value::parse(json));
}

}  // namespace caduceus::clinical
