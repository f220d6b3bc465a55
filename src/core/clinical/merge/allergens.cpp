#include "core/clinical/merge/allergens.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/clinical/merge/stops.h"
#include "core/clinical/merge/versions.h"
#include "core/clinical/text/names.h"

namespace caduceus::clinical {
namespace {

// Returns "penicillin" for "Allergy to penicillin".
std::string substance_in(const std::string& allergy) {
  std::string name = lower_case(without_tag(allergy));
  for (const std::string_view before : {"allergy to ", "allergic to "}) {
    if (name.starts_with(before)) name.erase(0, before.size());
  }
  for (const std::string_view after : {" allergy", "过敏"}) {
    if (name.ends_with(after)) name.resize(name.size() - after.size());
  }
  return name;
}

class Allergens {
 public:
  explicit Allergens(const Chart& chart) : chart_(chart) {
    for (const Line& line : chart.lines(Section::allergies)) {
      add(line.entry);
      for (const std::size_t i : line.merged) add(i);
    }
    for (const Line& line : chart.lines(Section::past_allergies)) {
      if (is_ended_danger(chart, line)) add_names(line.entry);
    }
  }

  // Returns the names of the allergies that a medicine matches.
  [[nodiscard]] Texts of(const Entry& medicine) const {
    std::set<std::size_t> found;
    for (const std::string& key : merge_keys(chart_, medicine)) {
      if (const auto one = by_code_.find(key); one != by_code_.end()) found.insert(one->second);
    }
    const std::u32string text = folded_text(medicine.name + "\n" + joined(medicine.synonyms, "\n") + "\n" + medicine.ingredients);
    // Alphabets end before Thai, from which on scripts have no spaces.
    const auto is_letter = [&](std::size_t i) {
      return i < text.size() && ((text[i] >= U'a' && text[i] <= U'z') || (text[i] >= 0xdf && text[i] < 0xe00));
    };
    const auto is_boundary = [&](std::size_t i) { return i == 0 || !is_letter(i - 1) || !is_letter(i); };
    for (std::size_t at = 0; at < text.size(); ++at) {
      for (const std::size_t size : sizes_) {
        // A long name is in another word for a reason, as in "benzylpenicillin". "Iron" is in "spironolactone" by chance.
        constexpr std::size_t long_name = 8;
        if (at + size > text.size() || (size < long_name && !(is_boundary(at) && is_boundary(at + size)))) continue;
        const auto one = by_name_.find(std::u32string_view(text).substr(at, size));
        if (one != by_name_.end()) found.insert(one->second);
      }
    }
    Texts names;
    names.reserve(found.size());
    for (const std::size_t i : found) {
      const Entry& allergy = chart_.entries[i];
      const Formatter format(chart_.language);
      const std::string name = without_tag(excerpt(allergy.name));
      names.push_back(allergy.status == Status::current ? name : format.say("{0} ({1})"_t, {name, format.list(allergy.labels)}));
    }
    return names;
  }

 private:
  void add(std::size_t i) {
    const Entry& allergy = chart_.entries[i];
    if (!allergy.is_denial && allergy.status == Status::current && !allergy.is_ended_by_tag) add_names(i);
  }

  void add_names(std::size_t i) {
    constexpr std::size_t shortest = 3, longest = 100;
    const Entry& allergy = chart_.entries[i];
    if (allergy.type == "Composition" && allergy.is_derived) return;  // Quoted narrative may deny what it names.
    for (std::string& key : merge_keys(chart_, allergy)) by_code_.emplace(std::move(key), i);
    Texts names = allergy.synonyms;
    names.push_back(allergy.name.substr(0, allergy.name.find(" / ")));
    for (const std::string& name : names) {
      const std::u32string substance = folded_text(substance_in(name));
      if (substance_in(name).size() < shortest || substance.empty() || substance.size() > longest) continue;
      // "Penicillins" names penicillin.
      for (const std::size_t size : {substance.size(), substance.size() - (substance.ends_with(U's') ? 1U : 0U)}) {
        by_name_.emplace(substance.substr(0, size), i);
        sizes_.insert(size);
      }
    }
  }

  const Chart& chart_;
  std::map<std::string, std::size_t> by_code_;
  std::map<std::u32string, std::size_t, std::less<>> by_name_;
  std::set<std::size_t> sizes_;  // of the names
};

}  // namespace

bool is_ended_danger(const Chart& chart, const Line& line) {
  const Entry& entry = chart.entries[line.entry];
  return is_ended_by_sender(entry) && criticality_of(chart, line) == Criticality::high;
}

void mark_allergens(Chart& chart) {
  const Formatter format(chart.language);
  const Allergens allergens(chart);
  for (const Section section : {Section::medicines, Section::paused_medicines, Section::planned_medicines}) {
    for (const Line& line : chart.lines(section)) {
      Entry& medicine = chart.entries[line.entry];
      Texts names = allergens.of(medicine);
      for (const std::size_t i : line.merged) {
        const Entry& other = chart.entries[i];
        if (names.empty() && (other.codes != medicine.codes || other.name != medicine.name)) names = allergens.of(other);
      }
      if (names.empty() || medicine.is_denial) continue;
      medicine.is_allergen = true;
      medicine.cautions.push_back(format.say("The chart has an allergy with its name or code: {0}."_t, {format.list(names)}));
    }
  }
}

Texts allergen_keys(const Entry& entry) {
  // A document's narrative may deny what it names.
  if (entry.kind != Kind::allergy || entry.status != Status::current || entry.is_denial || entry.is_nameless || entry.type == "Composition")
    return {};
  Texts keys{substance_in(entry.name.substr(0, entry.name.find(" / ")))};
  if (keys.front().ends_with('s')) keys.front().pop_back();
  for (const Code& code : entry.codes) {
    if (is_specific(code)) keys.push_back(code.system + "|" + code.code);
  }
  return keys;
}

std::string denied_allergens(const Entry& entry) {
  if (entry.kind != Kind::allergy || !entry.is_denial || entry.is_unassessed || !entry.notes.empty() || is_rejection(entry)) return {};
  if (!is_denial_phrase(entry.name)) return {};
  const std::string name = lower_case(entry.name);
  std::string key = "denies";
  for (const Texts& words : {Texts{"drug", "medic", "nkda", "药"}, Texts{"food", "nkfa", "食物"}, Texts{"environmental", "环境"},
                             Texts{"latex", "乳胶"}, Texts{"insect", "虫"}, Texts{"information", "信息"}}) {
    if (std::ranges::any_of(words, [&](const std::string& word) { return name.find(word) != std::string::npos; }))
      key += " " + words.front();
  }
  return key;
}

}  // namespace caduceus::clinical
