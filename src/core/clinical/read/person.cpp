#include "core/clinical/read/person.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <set>

#include "core/base/shown_text.h"
#include "core/clinical/text/frozen_folding.h"
#include "core/clinical/text/terminology.h"

namespace caduceus::clinical {
namespace {

bool is_letter(char32_t c) { return (c >= 'a' && c <= 'z') || (c >= 0x180 && (c < 0x2000 || c >= 0x2070) && c != 0x3000 && c != 0x30fb); }
// Names in these characters are written without a space between their parts.
bool is_east_asian(char32_t c) { return c >= 0x2e80; }

// Returns the words of a folded name, without digits and apostrophes. A run of East Asian characters is one word.
// name_key() depends on every detail.
std::vector<std::u32string> words_of(std::u32string_view name) {
  std::vector<std::u32string> words(1);
  for (const char32_t c : name) {
    if ((c >= '0' && c <= '9') || c == '\'' || c == 0x2019) continue;
    const bool is_letter_here = is_letter(c) && c != 0xff0c;
    if (!is_letter_here || (!words.back().empty() && is_east_asian(words.back().back()) != is_east_asian(c))) words.emplace_back();
    if (is_letter_here) words.back() += c;
  }
  std::erase(words, std::u32string());
  return words;
}
std::vector<std::u32string> words_of(std::string_view name) { return words_of(folded_text(name)); }

// Returns the ways to write an East Asian name without spaces: as it stands, and with the last word first.
std::array<std::u32string, 2> unspaced(const std::vector<std::u32string>& words) {
  std::u32string all;
  for (const std::u32string& word : words) all += word;
  return {all, words.back() + all.substr(0, all.size() - words.back().size())};
}

bool is_east_asian_name(const std::vector<std::u32string>& words) {
  return !words.empty() && std::ranges::all_of(words, [](const std::u32string& word) { return is_east_asian(word.front()); });
}

std::u32string words_as_key(std::vector<std::u32string> words) {
  if (!is_east_asian_name(words)) std::ranges::sort(words);
  std::u32string key;
  for (const std::u32string& word : words) key += word;
  return key;
}

Identifier identifier_from(const std::string& token) {
  const std::size_t bar = token.find('|');
  return bar == std::string::npos ? Identifier{{}, token, {}} : Identifier{token.substr(0, bar), token.substr(bar + 1), {}};
}

std::string without_percent(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string digits(text.substr(i + 1, 2));
    const bool is_escape = text[i] == '%' && digits.size() == 2 && digits.find_first_not_of("0123456789abcdefABCDEF") == std::string::npos;
    plain += is_escape ? static_cast<char>(std::strtol(digits.c_str(), nullptr, 16)) : text[i];
    i += is_escape ? 2 : 0;
  }
  return plain;
}

// Says whether one of two dates contradicts the other: 1950 agrees with 1950-02-02.
bool is_other_date(const std::string& one, const std::string& other) { return !one.starts_with(other) && !other.starts_with(one); }

struct Numbers {
  bool agree = false;
  bool differ = false;  // in a system of which no number agrees
};
Numbers compare_numbers(const Person& known, const Person& seen, std::span<const std::string> named_systems) {
  std::set<std::string> agreeing, differing;
  const auto system_of = [&](const Identifier& one) { return declared_system(one.system, named_systems).value_or(one.system); };
  for (const Identifier& one : seen.identifiers) {
    if (!identifies(one, named_systems)) continue;
    // A number of an unknown kind may be that of a visit, and change with each.
    const bool is_record_number = declared_system(one.system, named_systems) || one.type == "MR" || one.value.starts_with("caduceus:") ||
                                  lower_case(one.system).find("mrn") != std::string::npos;
    const std::string system = system_of(one);
    for (const Identifier& other : known.identifiers) {
      if (system_of(other) != system || !identifies(other, named_systems)) continue;
      if (other.value == one.value) agreeing.insert(system);
      if (other.value != one.value && is_record_number) differing.insert(system);
    }
  }
  return {!agreeing.empty() || (!known.id.empty() && known.id == seen.id), !std::ranges::includes(agreeing, differing)};
}

// A date that cannot be read stays as it was written.
std::string date_of_death(const Value& patient) {
  const std::string written = patient["deceasedDateTime"].text();
  return first_of({iso_date(written), written});
}

std::string name_from_parts(const Value& name) {
  const std::string family = name["family"].text();
  std::string given, unspaced_given;
  for (const Value& one : name["given"].list()) {
    given += one.text() + " ";
    unspaced_given += one.text();
  }
  return is_east_asian_name(words_of(family + unspaced_given)) ? family + unspaced_given : one_line(given + family);
}

}  // namespace

std::string human_name(const Value& name) { return first_of({name.text(), name["text"].text(), name_from_parts(name)}); }

Person person_of(const Value& patient) {
  constexpr std::size_t most_names = 16, most_identifiers = 64, longest_name = 256, longest_date = 10;
  Person person{
      {}, iso_date(patient["birthDate"].text()).substr(0, longest_date), lower_case(patient["gender"].text()), {}, patient["id"].text()};
  person.sex = person.sex == "f" ? "female" : person.sex == "m" ? "male" : person.sex;
  if (!is_among(person.sex, {"female", "male", "other"})) person.sex.clear();
  for (const std::string_view use : {"official", "usual", "", "nickname", "temp", "anonymous", "maiden", "old"}) {
    for (const Value& one : patient["name"].list()) {
      if (one["use"].raw() != use || person.names.size() + 2 > most_names) continue;
      person.names.push_back(shown_text(human_name(one), longest_name));
      // The text may have a title, which other records leave out. A family name alone would match every relative.
      const std::string parts = one["given"].is_null() || one["family"].is_null() ? "" : shown_text(name_from_parts(one), longest_name);
      if (!parts.empty() && parts != person.names.back()) person.names.push_back(parts);
    }
  }
  if (person.names.empty()) person.names.push_back(shown_text(human_name(patient["name"]), longest_name));
  std::erase(person.names, "");
  for (const Value& one : patient["identifier"].list()) {
    if (one["value"].raw().empty() || one["use"].raw() == "old" || person.identifiers.size() == most_identifiers) continue;
    person.identifiers.push_back({one["system"].text(), one["value"].text(), one["type"]["coding"]["code"].text()});
  }
  return person;
}

Texts warnings_about(const Formatter& format, const Value& patient) {
  Texts all;
  constexpr std::size_t longest_date = 40;
  if (const std::string born = patient["birthDate"].text(); is_unclear_date(born))
    all.push_back(format.say("A record has an unclear birth date: {0}. Ask the patient."_t, {shown_text(born, longest_date)}));
  const std::string died = date_of_death(patient);
  if (!died.empty()) all.push_back(format.say("A record says that the patient died on {0}."_t, {shown_time(died)}));
  if (patient["deceasedBoolean"].is_true()) all.push_back(format.say("A record says that the patient has died."_t));
  const bool is_replaced =
      std::ranges::any_of(patient["link"].list(), [](const Value& link) { return link["type"].raw() == "replaced-by"; });
  if (is_replaced || patient["active"].raw() == "false") {
    all.push_back(format.say("A hospital has closed or merged its file of this patient, so records may be filed elsewhere."_t));
  }
  return all;
}

std::string death_of(const Value& patient) { return first_of({date_of_death(patient), patient["deceasedBoolean"].is_true() ? "?" : ""}); }

std::string age_until(const Formatter& format, const std::string& birth_date, const std::string& death, Seconds now) {
  if (death.empty()) return age_of(format, birth_date, now);
  const auto day = seconds_of(death.substr(0, 10));
  const std::string age = day ? age_of(format, birth_date, *day) : "";
  return age.empty() ? format.say("deceased"_t) : format.say("died aged {0}"_t, {age});
}

Person person_behind(const std::string& reference, const std::string& identifier) {
  constexpr std::string_view by_id = "Patient/", by_search = "Patient?", by_identifier = "&identifier=";
  Person person;
  if (!identifier.empty()) person.identifiers.push_back(identifier_from(identifier));
  if (const std::size_t search = reference.find(by_search); search != std::string::npos) {
    const std::string query = "&" + reference.substr(search + by_search.size());
    const std::size_t at = query.find(by_identifier);
    const std::string token = at == std::string::npos ? "" : query.substr(at + by_identifier.size());
    if (!token.empty()) person.identifiers.push_back(identifier_from(without_percent(token.substr(0, token.find('&')))));
  } else if (const std::size_t start = reference.find(by_id); start != std::string::npos) {
    const std::string id = reference.substr(start + by_id.size());
    person.id = id.substr(0, id.find('/'));
  }
  return person;
}

std::vector<Person> subjects_of(const Resources& record) {
  std::vector<Person> all;
  std::set<std::string> seen;
  std::set<const Value*> contained;
  for (const Resource& one : record.all()) {
    const Value& resource = *one.value;
    const Value& subject = resource["subject"].is_null() ? resource["patient"] : resource["subject"];
    const std::string identifier =
        subject["identifier"].is_null() ? "" : subject["identifier"]["system"].text() + "|" + subject["identifier"]["value"].text();
    if (resource["resourceType"].raw() == "Patient") {
      if (one.value == one.container) all.push_back(person_of(resource));
    } else if (const Value& found = record.find(subject, one); found["resourceType"].raw() == "Patient") {
      if (subject["reference"].raw().starts_with('#') && contained.insert(&found).second) all.push_back(person_of(found));
    } else if (found.is_null() && seen.insert(subject["reference"].text() + " " + identifier).second) {
      if (Person person = person_behind(subject["reference"].text(), identifier); person != Person{}) all.push_back(std::move(person));
    }
  }
  return all;
}

bool is_same_name(std::string_view one, std::string_view other) {
  if (one == other) return true;
  const std::vector<std::u32string> ours = words_of(one), theirs = words_of(other);
  if (!is_east_asian_name(ours) || !is_east_asian_name(theirs)) return std::ranges::is_permutation(ours, theirs);
  const auto a = unspaced(ours), b = unspaced(theirs);
  return a[0] == b[0] || a[1] == b[0] || a[0] == b[1];
}

bool is_similar_name(std::string_view one, std::string_view other) {
  std::vector<std::u32string> fewer = words_of(one), more = words_of(other);
  if (fewer.size() > more.size()) fewer.swap(more);
  const bool is_part = !fewer.empty() && std::ranges::all_of(fewer, [&](const auto& word) { return std::ranges::count(more, word) > 0; });
  return is_part || is_same_name(one, other) || words_as_key(fewer) == words_as_key(more);
}

std::u32string name_key(std::string_view name) { return words_as_key(words_of(frozen_letters(name))); }

Texts spellings_of(std::string_view named_system) {
  Texts all(1);
  for (const char c : named_system) {
    if (c == '|') all.emplace_back();
    if (c != '|') all.back() += c;
  }
  return all;
}

std::optional<std::string> declared_system(std::string_view spelling, std::span<const std::string> named_systems) {
  const auto bare = [](std::string_view text) { return text.substr(text.starts_with("urn:oid:") ? 8 : 0); };
  const std::string_view wanted = spelling.empty() ? "(none)" : bare(spelling);
  for (const std::string& named : named_systems) {
    const Texts spellings = spellings_of(named);
    if (std::ranges::find(spellings, wanted, bare) != spellings.end()) return spellings.front();
  }
  return std::nullopt;
}

bool identifies(const Identifier& identifier, std::span<const std::string> named_systems) {
  if (identifier.value.empty()) return false;
  if (identifier.system == "urn:ietf:rfc:3986") return identifier.value.starts_with("caduceus:");
  if (declared_system(identifier.system, named_systems)) return true;
  const bool may_be_undeclared = named_systems.empty() || declared_system("(others)", named_systems);
  if (!may_be_undeclared || identifier.system.empty()) return false;
  std::string digits = lower_case(identifier.value);
  std::erase_if(digits, [](char c) { return c == '-' || c == ' ' || c == '.'; });
  const bool is_placeholder = digits.find_first_not_of('0') == std::string::npos || is_among(digits, {"unknown", "none", "n/a"}) ||
                              (digits.size() > 5 && digits.find_first_not_of(digits.front()) == std::string::npos);
  const std::string system = lower_case(identifier.system);
  const auto is_named = [&](std::string_view part) { return system.find(part) != std::string::npos; };
  const bool is_shared = system == "urn:oid:2.16.840.1.113883.4.1" || is_named("ssn") || is_named("insur") || is_named("member");
  return !is_placeholder && (identifier.type == "MR" || (!is_shared && is_among(identifier.type, {"", "PI", "PT"})));
}

Match compare(const Person& known, const Person& seen, std::span<const std::string> named_systems) {
  if (is_other_date(known.birth_date, seen.birth_date)) return Match::other_birth_date;
  const Numbers numbers = compare_numbers(known, seen, named_systems);
  if (numbers.differ) return Match::other_number;
  const bool has_same_name = std::ranges::any_of(known.names, [&](const std::string& name) {
    return std::ranges::any_of(seen.names, [&](const std::string& other) { return is_same_name(name, other); });
  });
  const bool has_other_name = !has_same_name && !known.names.empty() && !seen.names.empty();
  const bool has_other_sex = !known.sex.empty() && !seen.sex.empty() && known.sex != seen.sex;
  if (!has_other_name && !has_other_sex) return numbers.agree ? Match::same_number : has_same_name ? Match::same_name : Match::unknown;
  if (numbers.agree && known.birth_date.size() == 10 && known.birth_date == seen.birth_date) return Match::other_spelling;
  return has_other_name ? Match::other_name : Match::other_sex;
}

std::string age_of(const Formatter& format, const std::string& birth_date, Seconds now) {
  const auto born = seconds_of(birth_date);
  if (!born || *born > now + one_day) return {};
  const std::string today = day_at(now), birthday = day_at(*born);
  const auto months_in = [](const std::string& day) {
    return 12 * std::strtol(day.c_str(), nullptr, 10) + std::strtol(day.c_str() + 5, nullptr, 10);
  };
  const long months = months_in(today) - months_in(birthday) - (today.substr(8) < birthday.substr(8) ? 1 : 0);
  const Seconds days = std::max<Seconds>(0, (now - *born) / one_day);
  const std::string age = months >= 24  ? format.say("{0} years"_t, {std::to_string(months / 12)})
                          : months >= 2 ? format.say("{0} months"_t, {std::to_string(months)})
                                        : format.say(days == 1 ? "{0} day"_t : "{0} days"_t, {std::to_string(days)});
  return birth_date.size() == 10 ? age : format.say("about {0}"_t, {age});
}

std::string described(const Formatter& format, const Person& person) {
  const std::string born = person.birth_date.empty() ? "" : format.say("born {0}"_t, {person.birth_date});
  const std::string details = format.list({born, format.code(person.sex)});
  return format.list({first_of({person.name(), details.empty() ? "" : format.say("an unnamed person"_t)}), details});
}

}  // namespace caduceus::clinical
