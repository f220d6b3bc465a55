#include "core/roles/people/patient_search.h"

#include <algorithm>

#include "core/base/half_width.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/format.h"
#include "core/clinical/text/typed_date.h"

namespace caduceus::roles {
namespace {

constexpr std::size_t whole_date_size = 10;

bool is_unspaced(char32_t c) { return c >= 0x2e80 || (c >= 0xe00 && c < 0xf00); }
bool is_decimal(char32_t c) { return c >= U'0' && c <= U'9'; }
bool is_of_word(char32_t c) {
  const bool is_punctuation = (c >= 0x2000 && c < 0x2070) || (c >= 0x3000 && c < 0x3005) || c == 0x30fb;
  return is_decimal(c) || (c >= U'a' && c <= U'z') || (c >= 0xc0 && !is_punctuation);
}

std::string respelled(std::string text, std::initializer_list<std::pair<std::string_view, std::string_view>> changes) {
  for (const auto& [from, to] : changes) {
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) text.replace(at, from.size(), to);
  }
  return text;
}

// 02/03/1952 can mean two days. Both are found as 02-03-1952, with the smaller number first.
std::string in_either_order(std::string one, std::string other, const std::string& year) {
  for (std::string* part : {&one, &other}) part->insert(0, part->size() == 1 ? "0" : "");
  return std::min(one, other) + "-" + std::max(one, other) + "-" + year;
}

// Returns a name and a birth date in all the ways that a clerk may type them.
std::string typed_spellings(const PatientName& name) {
  const std::string &plain = name.known_as.value, &born = name.born.value;
  std::string all = plain + " " + born;
  all += " " + respelled(plain, {{"'", " "}, {"’", " "}, {"ʼ", " "}});
  all += " " + respelled(plain, {{"-", ""}});
  all += " " + respelled(plain, {{"ä", "ae"},
                                 {"Ä", "ae"},
                                 {"ö", "oe"},
                                 {"Ö", "oe"},
                                 {"ü", "ue"},
                                 {"Ü", "ue"},
                                 {"\u0308", "e"},
                                 {"æ", "ae"},
                                 {"Æ", "ae"},
                                 {"ø", "oe"},
                                 {"Ø", "oe"},
                                 {"œ", "oe"},
                                 {"å", "aa"},
                                 {"Å", "aa"}});
  all += " " + respelled(clinical::lower_case(plain), {{"ae", "a"}, {"oe", "o"}, {"ue", "u"}, {"aa", "a"}});
  return born.size() == whole_date_size ? all + " " + in_either_order(born.substr(5, 2), born.substr(8), born.substr(0, 4)) : all;
}

// Splits a text into words without case and accents. A date such as 1950-03-02 is one word.
std::vector<std::u32string> search_words(std::string_view text, TextFolding fold) {
  std::vector<std::u32string> words(1);
  char32_t before = U' ';
  const std::string plain = respelled(std::string(text), {{"ß", "ss"}, {"ẞ", "ss"}, {"'", ""}, {"’", ""}, {"ʼ", ""}});
  for (const char32_t c : fold(plain)) {
    const bool belongs = is_of_word(c) || (c == U'-' && is_decimal(before));
    if (!belongs || is_unspaced(c) != is_unspaced(before)) words.emplace_back();
    if (belongs) words.back() += c;
    before = c;
  }
  std::erase(words, std::u32string());
  return words;
}

// Also joins the parts of 1950/3/2 and 1950年3月2日 by hyphens, so that they are one word.
std::u32string folded_with_dates(std::string_view text) {
  std::u32string all = clinical::folded_text(text) + U' ';
  for (std::size_t i = 1; i + 1 < all.size(); ++i) {
    if (is_decimal(all[i - 1]) && std::u32string_view(U"/.年月日号").find(all[i]) != std::u32string_view::npos)
      all[i] = is_decimal(all[i + 1]) ? U'-' : U' ';
  }
  return all;
}

// Returns the day or month that the words are, as indexed_words() has it, or an empty text.
std::string indexed_date(std::span<const std::u32string> words) {
  std::string text;
  for (const std::u32string& word : words) {
    if (words.size() > 1 && word.find(U'-') != std::u32string::npos && is_decimal(word.back())) return {};  // a date by itself
    if (!text.empty()) text += ' ';
    for (const char32_t c : word) text += c < 0x80 ? static_cast<char>(c) : '?';
  }
  const std::size_t first = text.find('-'), last = text.rfind('-');
  if (first <= 2 && last > first && text.size() == last + 5)
    return in_either_order(text.substr(0, first), text.substr(first + 1, last - first - 1), text.substr(last + 1));
  return clinical::typed_date(text).value_or("");
}

}  // namespace

std::vector<std::u32string> indexed_words(const PatientName& name, TextFolding fold) {
  std::vector<std::u32string> words;
  for (const std::u32string& word : search_words(typed_spellings(name), fold)) {
    if (std::ranges::find(words, word) != words.end()) continue;
    words.push_back(word);
    for (std::size_t i = 1; i < word.size() && is_unspaced(word[i]); ++i) words.push_back(word.substr(i));
  }
  return words;
}

PatientSearch::PatientSearch(std::string_view text) : number_(one_line(half_width_text(text))), id_(clinical::lower_case(number_)) {
  if (!id_.starts_with("patient:")) id_.insert(0, "patient:");
  if (id_.find('#') == std::string::npos) id_ += '#';
  const std::vector<std::u32string> words = search_words(text, folded_with_dates);
  bool has_day = false;
  for (std::span<const std::u32string> rest = words; !rest.empty();) has_day = take_term(rest).size() == whole_date_size || has_day;
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  may_be_number_ = has_day ? std::ranges::all_of(number_, is_digit) : std::ranges::any_of(number_, is_digit);
}

std::string PatientSearch::take_term(std::span<const std::u32string>& words) {
  std::size_t count = std::min<std::size_t>(words.size(), 3);
  while (count > 1 && indexed_date(words.first(count)).empty()) --count;
  std::string date = indexed_date(words.first(count));
  const std::u32string indexed(date.begin(), date.end());
  for (const std::u32string& word : words.first(count)) {
    if (date.size() < whole_date_size && !date.empty() && !is_decimal(word.front())) {
      names_or_months_.emplace_back(word, indexed);
    } else {
      const bool is_year_of_month = count == 2 && word.size() == 4;
      beginnings_.push_back(date.empty() || is_year_of_month ? word : indexed);
    }
  }
  words = words.subspan(count);
  return date;
}

bool PatientSearch::finds(const Identity& patient, const PatientName& name, bool has_number) const {
  if (has_number || to_string(patient).starts_with(id_)) return true;
  const std::vector<std::u32string> words = indexed_words(name);
  const auto begins_word = [&](const std::u32string& typed) {
    return std::ranges::any_of(words, [&](const std::u32string& word) { return word.starts_with(typed); });
  };
  return !beginnings_.empty() && std::ranges::all_of(beginnings_, begins_word) &&
         std::ranges::all_of(names_or_months_, [&](const auto& one) { return begins_word(one.first) || begins_word(one.second); });
}

}  // namespace caduceus::roles
