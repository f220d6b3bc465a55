#include "core/clinical/select/search.h"

#include <algorithm>

#include "core/base/shown_text.h"
#include "core/clinical/read/topics.h"
#include "core/clinical/show/plain_names.h"
#include "core/clinical/show/presentation.h"
#include "core/clinical/text/base64.h"
#include "core/clinical/text/rtf.h"

namespace caduceus::clinical {
namespace {

bool is_utf8_text(std::string_view bytes) {
  while (!bytes.empty() && bytes.front() != '\0' && character_size(bytes) > 0) bytes.remove_prefix(character_size(bytes));
  return bytes.empty();
}

// Returns what people call an entry in either language, though its record may not: "Weight", "vaccinations".
std::string everyday_words(const Entry& entry) {
  std::string words = entry.kind == Kind::immunization ? " vaccines" : "";
  for (const Language language : {Language::english, Language::chinese}) {
    words.append(" ").append(plain_name(entry).in(language));
    if (entry.kind < Kind::other) words.append(" ").append(topic_name(Formatter(language), topic_of(entry)));
  }
  return words;
}

// Returns what an entry states, without the headings with which it is shown, such as "Directions".
std::string stated_words(const Entry& entry) {
  return words_in(entry).substr(entry.type.size()) + " " +
         joined({entry.type_name, entry.specimen, joined(entry.reactions, " "), joined(entry.labels, " "), joined(entry.cautions, " ")},
                " ");
}

}  // namespace

RecordSearch::RecordSearch(std::string_view query, int utc_offset) : utc_offset_(utc_offset) {
  if (query.empty()) return;  // The browser loads search_terms() only when it is called.
  for (SearchTerm& term : search_terms(query)) words_.emplace_back(std::move(term), false);
}

void RecordSearch::add_time(std::string_view time) {
  const auto moment = is_instant(time) ? seconds_of(time) : std::nullopt;
  if (moment) add_heading(day_at(*moment + Seconds{60} * utc_offset_));
}

bool RecordSearch::is_match() const {
  return std::ranges::all_of(words_, [](const auto& word) { return word.second; });
}

bool RecordSearch::take(std::string_view text) {
  const std::u32string folded = folded_text(text);
  bool has_any = false;
  for (auto& [word, is_found] : words_) {
    if (word.is_in(folded) || (is_forgiving_ && word.is_close_to_word_in(folded))) has_any = is_found = true;
  }
  return has_any;
}

void RecordSearch::add_excerpt(std::string_view text) {
  constexpr std::size_t most = 3, longest = 400;
  std::string excerpt = shown_text(text, longest) + (text.size() > longest ? "…" : "");
  if (excerpts_.size() < most && std::ranges::find(excerpts_, excerpt) == excerpts_.end()) excerpts_.push_back(std::move(excerpt));
}

// An excerpt is a whole sentence, so that it keeps its "no".
void RecordSearch::add_sentences(std::string_view text) {
  for (std::size_t begin = 0, end = 1; end <= text.size(); ++end) {
    const std::string_view sentence = text.substr(begin, end - begin);
    if (end < text.size() && !sentence.ends_with('\n') && !sentence.ends_with(". ") && !sentence.ends_with("。")) continue;
    if (take(sentence)) add_excerpt(sentence);
    begin = end;
  }
}

void RecordSearch::add_file(std::string_view media_type, std::string_view bytes) {
  const std::string text = has_readable_text(media_type) ? readable_text(bytes) : "";
  has_readable_text(media_type) && is_utf8_text(text) ? add_sentences(media_type.starts_with("text/html") ? markup_text(text) : text)
                                                      : skip();
}

void RecordSearch::add_entry(const Formatter& format, const Entry& entry) {
  if (entry.kind >= Kind::billing) return;
  if (entry.value.find('\n') != std::string::npos) add_sentences(entry.value);
  if (take(stated_words(entry) + everyday_words(entry))) add_excerpt(shown_entry(format, entry).text);
  for (const std::string& note : entry.notes) add_sentences(note);
  for (const Entry& part : entry.parts) add_entry(format, part);
  // The entries of an HL7 v2 message stand for its original, except for the parts that are marked as unread.
  const bool is_translation = entry.is_derived && entry.type == "Composition";
  if (is_translation && !entry.not_understood.empty()) skip();
  for (const Attachment& file : entry.attachments) {
    if (entry.is_derived && is_among(file.title, {"original.hl7", "original.txt"})) continue;
    const auto bytes = file.data != nullptr && has_readable_text(file.media_type) ? from_base64(file.data->raw()) : std::nullopt;
    bytes ? add_file(file.media_type, as_text(*bytes)) : skip();
  }
}

}  // namespace caduceus::clinical
