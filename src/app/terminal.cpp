#include "app/terminal.h"

#include <iostream>
#include <nlohmann/json.hpp>

namespace caduceus {

void LanguageOption::declare_language(const Command& command) {
  command.add_option("--lang", language, "The language of messages and help; by default taken from LANG").one_of({"en", "zh"});
}

std::string LanguageOption::say(Phrase phrase, std::initializer_list<std::string> with) const {
  return caduceus::say(language_of(language), phrase, with);
}

std::string LanguageOption::say(const Failure& why) const { return in_words(language_of(language), why); }

tl::unexpected<Failure> LanguageOption::fail(Phrase phrase, std::initializer_list<std::string> with) const {
  return failure(say(phrase, with));
}

tl::unexpected<Failure> LanguageOption::refuse(const std::string& what, Reject reason) const {
  return fail(Phrase::refused_in_words, {what, in_words(language_of(language), reason)});
}

void PassphraseOptions::declare(const Command& command) {
  const auto from_file = command.add_option("--passphrase-file", file, "Read the passphrase from the first line of this file");
  command.add_option("--passphrase-fd", descriptor, "Read the passphrase from this file descriptor, instead of prompting")
      .not_negative()
      .excludes(from_file);
}

void PassphraseOptions::declare_new(const Command& command) {
  file_option = "--new-passphrase-file";
  const auto from_file = command.add_option("--new-passphrase-file", file, "Read the new passphrase from the first line of this file");
  command.add_option("--new-passphrase-fd", descriptor, "Read the new passphrase from this file descriptor, instead of prompting twice")
      .not_negative()
      .excludes(from_file);
}

Result<SecretBytes> PassphraseOptions::read(std::string_view prompt, const std::string& again) const {
  if (!file.empty()) return read_passphrase(ReadFromFile{file}, prompt);
  if (descriptor >= 0) return read_passphrase(ReadFromDescriptor{descriptor}, prompt);
  constexpr std::size_t least = 8;  // of what a person chooses; a program's file is taken as it is
  return read_passphrase(AskOnTerminal{again, again.empty() ? 0 : least, file_option}, prompt);
}

void show(bool json, const std::vector<Shown>& all) {
  if (json) {
    std::cout << json_line(to_json(all)) << '\n';
  } else {
    for (const std::string& line : to_lines(all)) std::cout << line << '\n';
  }
  std::cout << std::flush;
}

Result<void> show_report(bool json, const Report& report) {
  for (const std::string& trouble : report.troubles) std::cerr << "caduceus: " << trouble << '\n';
  show(json, report.shown);
  if (!report.missing.empty()) return failure(report.missing);
  return {};
}

}  // namespace caduceus
