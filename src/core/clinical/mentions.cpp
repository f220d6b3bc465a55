#include "core/clinical/mentions.h"

#include "core/clinical/base64.h"
#include "core/clinical/presentation.h"

namespace caduceus::clinical {
namespace {

std::string words_with_parts(const Entry& entry) {
  std::string words = words_in(entry);
  for (const std::string& one : entry.indications) words.append(" ").append(one);
  for (const Entry& part : entry.parts) words.append(" ").append(words_with_parts(part));
  return words;
}

}  // namespace

Texts words_by_source(const Chart& chart) {
  Texts all;
  for (const Source& source : chart.sources) all.push_back(source.feeds_chart() ? lower_case(source.title + " " + source.letters) : "");
  for (const Entry& entry : chart.entries) all[entry.source].append(" ").append(lower_case(words_with_parts(entry)));
  return all;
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
    const auto bytes = file.data != nullptr && file.media_type.starts_with("text/") ? from_base64(file.data->raw()) : std::nullopt;
    if (bytes) text.append(as_text(*bytes)).append(" ");
  }
  for (const Entry& part : entry.parts) text += attached_text(part);
  return text;
}

}  // namespace caduceus::clinical
