#include "core/clinical/select/proposal.h"

#include <algorithm>
#include <utility>

#include "core/clinical/merge/updates.h"
#include "core/clinical/select/ingredients.h"
#include "core/clinical/show/presentation.h"

namespace caduceus::clinical {
namespace {

class Proposer {
 public:
  Proposer(const Chart& chart, const ChartFacts& facts, const Scope& scope)
      : chart_(chart), facts_(facts), scope_(scope), all_(chart.sources.size()) {}

  std::vector<SourceProposal> propose(const Standings& standings) {
    std::vector<std::vector<std::size_t>> entries(all_.size());
    for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
      if (at(i).kind <= Kind::other) entries[at(i).source].push_back(i);
    }
    for (std::size_t source = 0; source < all_.size(); ++source) describe(source, entries[source]);
    name_disclosures();
    judge(standings);
    for (const EntryUpdate& update : entry_updates(chart_)) all_[at(update.entry).source].updated_by.insert(at(update.by).source);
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
    if ((scope_.topics & topics_answered_by(entry)) == 0) return false;
    const std::string first = seconds_of(entry.time) ? entry.time : day_at(chart_.time_of(entry));
    const bool goes_on =
        entry.status == Status::forbidden || is_active_order(entry) || (is_lasting(entry) && entry.status <= Status::planned);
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

  // Bills contain orders that do not say what was ordered.
  [[nodiscard]] static bool is_blank_order(const Entry& entry) {
    return entry.kind == Kind::other && entry.type == "ServiceRequest" && entry.type_name.empty() && entry.notes.empty();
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
        if (entries.size() > 1 && is_blank_order(at(i))) continue;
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
    for (const Entry& entry : chart_.entries)
      all_[entry.source].has_text = all_[entry.source].has_text || entry.has_unread_text || !entry.notes.empty();
    for (std::size_t source = 0; source < all_.size(); ++source) {
      for (const RecordFacts::Name& name : facts_.of(source).mentions.items) {
        if (!is_ingredient_key(name.value)) all_[source].problems.push_back(facts_.shown(name));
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

  void judge(const Standings& standings) {
    const DisclosureJudge judged(facts_.judged(standings), {.looks_back = true});
    for (std::size_t source = 0; source < all_.size(); ++source) {
      SourceProposal& one = all_[source];
      one.disclosure = judged.verdict(source);
      one.is_sensitive = !one.disclosure.passes();
      if (!one.disclosure.is_withheld) one.hidden_names = facts_.shown(one.disclosure.names);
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
  const ChartFacts& facts_;
  const Scope& scope_;
  std::vector<SourceProposal> all_;
};

}  // namespace

std::vector<SourceProposal> propose(const Chart& chart, const ChartFacts& facts, const Scope& scope, const Standings& standings) {
  return Proposer(chart, facts, scope).propose(standings);
}

std::vector<SourceProposal> propose(const Chart& chart, const Scope& scope, const Standings& standings) {
  return propose(chart, ChartFacts(chart), scope, standings);
}

}  // namespace caduceus::clinical
