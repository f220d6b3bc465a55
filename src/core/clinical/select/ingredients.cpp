#include "core/clinical/select/ingredients.h"

#include <algorithm>

#include "core/clinical/read/medicine_words.h"
#include "core/clinical/text/names.h"

namespace caduceus::clinical {
namespace {

constexpr std::string_view local_key = "local|", systemic_key = "systemic|";

// Splits "abacavir / lamivudine", and not "5 mg/ml" or "powder and solvent".
Texts substances_in(std::string_view name) {
  constexpr std::size_t most = 8;
  const std::size_t strength = name.find_first_of("0123456789");
  Texts all{first_substance(name)};
  for (std::size_t at = 0; at < name.size() && all.size() < most; ++at) {
    for (const std::string_view joint : {" / ", " + ", "/", "+", " and "}) {
      if (!name.substr(at).starts_with(joint) || (at > strength && !is_among(joint, {" / ", " + "}))) continue;
      at += joint.size();
      const std::string word = drug_word(std::string(name.substr(at)));
      all.push_back(is_among(word, {"dose", "hour", "solvent"}) ? "" : word);
      break;
    }
  }
  std::erase(all, "");
  return all;
}

}  // namespace

std::vector<Texts> ingredient_keys(const Entry& entry) {
  constexpr std::string_view uncoded = "196421000000109";  // the NHS gives it to every medicine that has no code
  if (entry.kind != Kind::medicine || entry.is_denial || entry.is_nameless) return {};
  const std::string name = lower_case(entry.name), use(names_local_use(name + " " + entry.route) ? local_key : systemic_key);
  Texts substances = entry.is_named ? substances_in(name) : Texts();
  if (substances.empty()) substances.push_back(wording_key(entry.name));
  std::vector<Texts> all;
  for (const std::string& substance : substances) {
    Texts& keys = all.emplace_back(1, use + substance);
    for (const Code& code : entry.codes) {
      if (is_specific(code) && code.code != uncoded) keys.push_back(joined({use, code.system, code.code}, "|"));
    }
  }
  return all;
}

bool is_ingredient_key(std::string_view name) { return name.starts_with(local_key) || name.starts_with(systemic_key); }

std::string_view mentionable_substance(std::string_view key) {
  constexpr std::size_t shortest = 4;
  // These are in laboratory results, diets and drips, or begin a product's name without naming its substance.
  constexpr std::string_view everyday =
      "|potassium|sodium|calcium|magnesium|potassium chloride|sodium chloride|sodium bicarbonate|glucose|dextrose|iron|zinc|phosphate|"
      "albumin|urea|folate|vitamin|vitamin b|vitamin d|oxygen|water|saline|alcohol|caffeine|blood|plasma|platelet|platelets|normal|"
      "sterile|human|fresh|packed|compound|extended|daily|nasal|cough|cold|pain|sleep|fish|medication|medicine|tablet|patient|other|unknown|"
      "葡萄糖|氯化钠|氯化钾|维生素|生理盐|白蛋白|血小板|红细胞|氧气|";
  if (!is_ingredient_key(key)) return {};
  const std::string_view substance = key.substr(key.find('|') + 1);
  if (substance.size() < shortest || substance.find('|') != std::string_view::npos) return {};
  return everyday.find("|" + std::string(substance) + "|") == std::string_view::npos ? substance : std::string_view();
}

}  // namespace caduceus::clinical
