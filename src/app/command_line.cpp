#include "app/command_line.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <map>

#include "app/command_help.h"
#include "app/command_names.h"
#include "client/words/refusals.h"

namespace caduceus {
namespace {

// What libraries throw ends here: the standard one, of paths that no file system takes; JSON's, of text not in UTF-8.
Result<void> within_edge(const std::function<Result<void>()>& work) {
  try {
    return work();
  } catch (const std::exception& error) {
    return failure(error.what());
  }
}

// Returns the language that a command was told to speak by --lang, else the environment's.
Language language_spoken_by(const CommandDescription& command) {
  const auto chosen = std::ranges::find(command.options, "lang", &OptionDescription::key);
  const auto* const given = chosen == command.options.end() ? nullptr : std::get_if<std::string*>(&chosen->value);
  return language_of(given == nullptr ? std::string() : **given);
}

CLI::Option& add(const OptionDescription& option, CLI::App& to) {
  std::string names = positional_name(option);
  for (const std::string& name : option_names(option)) names += (names.empty() ? "" : ",") + name;
  return *std::visit(
      [&]<class Value>(Value* value) {
        if constexpr (std::is_same_v<Value, bool>) {
          return to.add_flag(names, *value, option.description);
        } else {
          return to.add_option(names, *value, option.description);
        }
      },
      option.value);
}

void add_rules(const OptionDescription& option, CLI::Option& to) {
  if (option.is_required) to.required();
  if (option.numbers == OptionDescription::Numbers::positive) to.check(CLI::PositiveNumber);
  if (option.numbers == OptionDescription::Numbers::not_negative) to.check(CLI::NonNegativeNumber);
  if (option.range) to.check(CLI::Range(option.range->first, option.range->second));
  if (!option.choices.empty()) to.check(CLI::IsMember(option.choices));
  if (option.expected) to.expected(option.expected->first, option.expected->second);
  if (option.delimiter) to.delimiter(*option.delimiter);
  if (option.is_one_each_time) to.allow_extra_args(false);
  if (option.shows_default) to.capture_default_str();
}

// What parsing one command line leaves behind.
struct Invocation {
  Language language;
  std::string help;  // of the last command that was named
  int status = 0;
};

void add_commands(const CommandDescription& description, const std::string& path, CLI::App& to, Invocation& invocation) {
  declare_options(description, to);
  // At this point the options still have their defaults, which the help shows.
  to.preparse_callback(
      [&invocation, &description, path](std::size_t /*words*/) { invocation.help = help_of(description, path, invocation.language); });
  if (const std::string alias = command_alias(path); !alias.empty()) to.alias(alias);
  if (!description.commands.empty()) to.require_subcommand(1);
  for (const Command& one : description.commands) {
    const std::string& name = one.description().name;
    add_commands(one.description(), command_path(path, name), *to.add_subcommand(name), invocation);
  }
  if (!description.work) return;
  to.callback([&invocation, command = &description] {
    const Result<void> done = within_edge(command->work);
    if (done) return;
    std::cerr << "caduceus: " << in_words(language_spoken_by(*command), done.error()) << '\n';
    invocation.status = 1;
  });
}

// Returns the language that a command line asks for. Help is printed before any option has its value.
Language language_in(const std::vector<std::string>& words) {
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == "--lang" && i + 1 < words.size()) return language_of(words[i + 1]);
    if (words[i].starts_with("--lang=")) return language_of(words[i].substr(words[i].find('=') + 1));
  }
  return language_of("");
}

// Counts the letters that were changed, added, left out or swapped with the next one.
std::size_t letters_apart(std::string_view a, std::string_view b) {
  std::vector<std::vector<std::size_t>> steps(a.size() + 1, std::vector<std::size_t>(b.size() + 1));
  for (std::size_t i = 0; i <= a.size(); ++i) {
    for (std::size_t j = 0; j <= b.size(); ++j) {
      if (i == 0 || j == 0) {
        steps[i][j] = i + j;
        continue;
      }
      steps[i][j] = std::min({steps[i - 1][j] + 1, steps[i][j - 1] + 1, steps[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0U : 1U)});
      const bool is_swapped = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
      if (is_swapped) steps[i][j] = std::min(steps[i][j], steps[i - 2][j - 2] + 1);
    }
  }
  return steps[a.size()][b.size()];
}

}  // namespace

void declare_options(const CommandDescription& from, CLI::App& to) {
  std::map<const OptionDescription*, CLI::Option*> added;
  for (const OptionDescription& option : from.options) {
    CLI::Option& made = add(option, to);
    added.emplace(&option, &made);
    add_rules(option, made);
  }
  // One may name another that is declared after it.
  for (const auto& [option, made] : added) {
    for (const OptionDescription* const other : option->needs) made->needs(added.at(other));
    for (const OptionDescription* const other : option->excludes) made->excludes(added.at(other));
  }
}

int run_command_line(const Command& program, const std::string& version, int argc, char** argv) {
  CLI::App app(program.description().description);
  app.set_version_flag("--version", version);
  Invocation invocation{language_in(std::vector<std::string>(argv, argv + argc)), {}};
  add_commands(program.description(), "", app, invocation);
  try {
    app.parse(argc, argv);
  } catch (const CLI::CallForHelp&) {
    std::cout << invocation.help << std::flush;
    return 0;
  } catch (const CLI::RequiredError& error) {
    // CLI11 says that a command is missing; more of use is which word is none.
    if (const auto unknown = app.remaining(true); !unknown.empty()) {
      std::cerr << "caduceus: " << on_unknown_word(app, unknown) << '\n';
      return 2;
    }
    return app.exit(error) == 0 ? 0 : 2;
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }
  return invocation.status;
}

std::optional<std::string> meant_word(std::string_view typed, std::span<const std::string> known) {
  constexpr std::size_t most = 2, longest = 64;
  if (typed.size() < 2 || typed.size() > longest) return std::nullopt;
  std::optional<std::string> nearest;
  std::size_t least = most + 1;
  for (const std::string& word : known) {
    const std::size_t away = word.starts_with(typed) ? 1 : letters_apart(typed, word);
    if (away >= least || away >= word.size()) continue;
    least = away;
    nearest = word;
  }
  return nearest;
}

std::string on_unknown_word(const CLI::App& app, const std::vector<std::string>& unknown) {
  const CLI::App* group = &app;
  std::string path = "caduceus";
  while (!group->get_subcommands().empty()) {
    group = group->get_subcommands().front();
    path += " " + group->get_name();
  }
  const std::string& word = unknown.front();
  if (word.starts_with("-")) return word + " comes after the command: " + path + " COMMAND " + word + " …";
  std::vector<std::string> known;
  for (const CLI::App* const one : group->get_subcommands([](const CLI::App* /*any*/) { return true; })) known.push_back(one->get_name());
  const auto meant = meant_word(word, known);
  const std::string none = "there is no command " + path + " " + word + ": ";
  return none + (meant ? "did you mean " + path + " " + *meant + "?" : path + " --help lists the commands");
}

}  // namespace caduceus
