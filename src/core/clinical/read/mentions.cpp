#include "core/clinical/read/mentions.h"

#include <algorithm>

#include "core/clinical/text/base64.h"
#include "core/clinical/text/rtf.h"

namespace caduceus::clinical {
namespace {

// Returns a sentence in lower case, without the spaces and marks around it.
std::string bare_words(const std::string& sentence) {
  constexpr std::string_view marks = " \t#*-:";
  const std::size_t first = sentence.find_first_not_of(marks);
  return first == std::string::npos ? "" : lower_case(sentence.substr(first, sentence.find_last_not_of(marks) + 1 - first));
}

// Recognises "Allergies: none" and "She has no known allergies", but not "Allergic to latex, and no known drug allergies".
bool only_denies(const std::string& sentence) {
  if (is_denial_phrase(bare_words(sentence.substr(sentence.find(':') + 1)))) return true;
  const std::size_t denial = std::min({sentence.find("no known"), sentence.find("no allerg"), sentence.find("否认")});
  return denial != std::string::npos && is_denial_phrase(sentence.substr(denial)) && !mentions_allergy(sentence.substr(0, denial));
}

constexpr std::size_t most_run_words = 6;

// Removes the first word from a text in UTF-8, and returns it. Empty at the end of the text.
std::string_view take_word(std::string_view& text) {
  const auto is_digit = [](unsigned char c) { return c >= '0' && c <= '9'; };
  // The letters of other alphabets have two bytes, and the two-byte signs begin with 0xc2.
  const auto is_letter = [](unsigned char c) { return (c >= 'a' && c <= 'z') || (c >= 0x80 && c < 0xe0 && c != 0xc2); };
  while (!text.empty()) {
    const auto first = static_cast<unsigned char>(text.front());
    std::size_t size = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first == 0xc2 ? 2 : 1;
    if (is_digit(first)) size = static_cast<std::size_t>(std::ranges::find_if_not(text, is_digit) - text.begin());
    if (is_letter(first)) size = static_cast<std::size_t>(std::ranges::find_if_not(text, is_letter) - text.begin());
    const std::string_view word = text.substr(0, size);
    text.remove_prefix(word.size());
    // These are the blocks of general, Chinese and full-width punctuation.
    const bool is_mark = first == 0xe2 || first == 0xef || word.starts_with("\xe3\x80");
    if (is_digit(first) || is_letter(first) || (first >= 0xe0 && !is_mark)) return word;
  }
  return {};
}

}  // namespace

std::string shorter_form(std::string_view name) {
  constexpr std::size_t shortest = 7;  // bytes, so three Chinese characters
  std::string rest(name.substr(0, name.find(", ")));
  for (const std::string_view qualifier :
       {"recurrent ", "severe ", "moderate ", "mild ", "acute ", "chronic ", "major ", "active ", "latent ", "primary ", "secondary ",
        "sodium ", "复发性", "重度", "中度", "轻度", "急性", "慢性"}) {
    if (rest.starts_with(qualifier)) rest.erase(0, qualifier.size());
  }
  // A parenthesis ends the name, unless it follows a single word, as in "systolic (congestive) heart failure".
  if (const std::size_t open = rest.find(" ("); open != std::string::npos) {
    const std::size_t close = rest.find(' ') == open ? rest.find(')', open) : std::string::npos;
    rest.erase(open, close == std::string::npos ? close : close + 1 - open);
  }
  if (rest.starts_with("hiv-1") || rest.starts_with("hiv-2")) rest.erase(3, 2);
  // The word before "infection" names a germ, unless it is a short one or an adjective.
  const std::string first = rest.substr(0, rest.find(' '));
  const bool is_adjective = first.ends_with("al") || first.ends_with("ry") || first.ends_with("ive") || first.ends_with("ic");
  if (rest == first + " infection" && first.size() >= shortest && !is_adjective) rest = first;
  return rest == name || rest.size() < shortest || is_among(rest, {"infection", "disease", "disorder", "citrate"}) ? "" : rest;
}

std::string name_in_words(std::string_view name) {
  std::string words;
  for (std::size_t count = 0; count < most_run_words; ++count) {
    if (const std::string_view word = take_word(name); !word.empty()) words.append(count == 0 ? "" : " ").append(word);
  }
  return words;
}

void for_each_word_run(std::string_view text, const std::function<void(std::string_view run)>& visit) {
  std::string window;  // the last words
  std::vector<std::size_t> sizes;
  for (std::string_view word = take_word(text); !word.empty(); word = take_word(text)) {
    if (sizes.size() == most_run_words) {
      window.erase(0, sizes.front() + 1);
      sizes.erase(sizes.begin());
    }
    window.append(sizes.empty() ? "" : " ").append(word);
    sizes.push_back(word.size());
    std::string_view run = window;
    for (const std::size_t size : sizes) {
      visit(run);
      if (word.size() > 1 && word.ends_with('s')) visit(run.substr(0, run.size() - 1));
      run.remove_prefix(std::min(size + 1, run.size()));
    }
  }
}

bool has_whole_words(std::string_view text, std::string_view name) {
  if (name.empty()) return false;
  const auto is_letter = [&](std::size_t i) { return i < text.size() && text[i] >= 'a' && text[i] <= 'z'; };
  const auto is_boundary = [&](std::size_t i) { return i == 0 || !is_letter(i - 1) || !is_letter(i); };
  for (std::size_t at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
    const std::size_t end = at + name.size();
    if (is_boundary(at) && (is_boundary(end) || (text[end] == 's' && is_boundary(end + 1)))) return true;
  }
  return false;
}

std::string attached_text(const Entry& entry) {
  std::string text;
  for (const Attachment& file : entry.attachments) {
    const auto bytes = file.data != nullptr && has_readable_text(file.media_type) ? from_base64(file.data->raw()) : std::nullopt;
    if (bytes) text.append(readable_text(as_text(*bytes))).append(" ");
  }
  for (const Entry& part : entry.parts) text += attached_text(part);
  return text;
}

std::string letter_text(const Entry& entry) {
  Entry files;
  for (const Attachment& file : entry.attachments) {
    if (!entry.is_derived || !file.title.starts_with("original.")) files.attachments.push_back(file);
  }
  std::string text = attached_text(files);
  for (const Entry& part : entry.parts) {
    if (part.has_unread_text) text += "\n" + joined(part.notes, "\n") + "\n" + letter_text(part);
  }
  return text;
}

bool letter_mentions_allergy(std::string_view text) {
  std::string rest = readable_text(text);
  for (const std::string_view stop : {"。", "；", "，", "："}) {
    for (std::size_t at = rest.find(stop); at != std::string::npos; at = rest.find(stop, at + 1))
      rest.replace(at, stop.size(), stop == "：" ? ":  " : ".  ");
  }
  bool is_under_heading = false;
  for (std::size_t at = 0; at < rest.size();) {
    const std::size_t end = std::min(rest.size(), rest.find_first_of(".;\r\n", at));
    const std::string sentence = bare_words(rest.substr(at, end - at));
    at = end + 1;
    if (sentence.empty()) continue;
    const bool is_heading = is_among(sentence, {"allergies", "allergy", "drug allergies", "过敏史", "药物过敏史"});
    if (!is_heading && (is_under_heading || mentions_allergy(sentence)) && !only_denies(sentence)) return true;
    is_under_heading = is_heading;
  }
  return false;
}

}  // namespace caduceus::clinical
