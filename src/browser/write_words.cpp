// write_words en|zh OUT MODULE SOURCE…: writes the words of the wallet in a browser (words.h), when it is built. A phrase
// that the sources name has its number as its key, a refusal "r" and its reason, a failure that the module has "f" and its
// pattern. A phrase's text begins with its name and a space.
#include <fstream>
#include <map>

#include "client/words/refusals.h"

namespace caduceus {
namespace {

std::string text_of(const char* file) {
  std::ifstream in(file, std::ios::binary);
  in.exceptions(std::ios::failbit);
  return {std::istreambuf_iterator<char>(in), {}};
}

// Returns the file: first the refusals in the order of Reject, which gives the module their names.
std::string words_of(Language language, const std::string& module, std::span<char*> sources) {
#define X(phrase, english) {#phrase, Phrase::phrase},
  const std::map<std::string_view, Phrase> phrases{CADUCEUS_PHRASES(X)};
#undef X
#define X(entry, meaning) Reject::entry,
  const std::vector<Reject> rejects{CADUCEUS_REJECTS(X)};
#undef X
  constexpr std::string_view before = "Phrase::";
  const bool is_chinese = language == Language::chinese;
  std::map<std::string, std::string> words;
  for (const char* const source : sources) {
    const std::string code = text_of(source);
    for (std::size_t at = code.find(before); at != std::string::npos; at = code.find(before, at)) {
      at += before.size();
      const std::string phrase_name = code.substr(at, code.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_", at) - at);
      const Phrase named = phrases.at(phrase_name);
      words[std::to_string(static_cast<int>(named))] = phrase_name + " " + say(language, named);
    }
  }
  for (const RefusalWords& one : all_refusal_words()) words["r" + std::string(one.reason)] = is_chinese ? one.chinese : one.english;
  for (const FailureWords& one : all_failure_words()) {
    if (is_chinese && module.find(one.english) != std::string::npos) words["f" + std::string(one.english)] = one.chinese;
  }
  std::string file;
  for (const Reject one : rejects) {
    const std::string key = "r" + std::string(name(one));
    words.emplace(key, "");  // what only programs meet is told by its name
    file += key + '\0' + words.extract(key).mapped() + '\0';
  }
  for (const auto& [key, text] : words) file.append(key + '\0').append(text + '\0');
  return file;
}

}  // namespace
}  // namespace caduceus

int main(int argc, char** argv) {
  using namespace caduceus;
  if (argc < 4) return 2;
  std::ofstream out(argv[2], std::ios::binary);
  out << words_of(language_of(argv[1]), text_of(argv[3]), {argv + 4, argv + argc});
  return out.flush() ? 0 : 1;
}
