#include "app/command_line.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <map>

#include "app/command_help.h"
#include "app/command_names.h"
#include "app/config_file.h"
#include "app/installed_hospital.h"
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

// A command that no word names is declared by its name alone: the options of all commands would take most of the program's start.
void add_commands(const CommandDescription& description, const std::string& path, const std::vector<std::string>& words, CLI::App& to,
                  Invocation& invocation) {
  if (const std::string alias = command_alias(path); !alias.empty()) to.alias(alias);
  if (!path.empty() && std::ranges::none_of(words, [&](const std::string& word) { return to.check_name(word); })) return;
  declare_options(description, to);
  // At this point the options still have their defaults, which the help shows.
  to.preparse_callback(
      [&invocation, &description, path](std::size_t /*words*/) { invocation.help = help_of(description, path, invocation.language); });
  if (!description.commands.empty()) to.require_subcommand(1);
  for (const Command& one : description.commands) {
    const std::string& name = one.description().name;
    add_commands(one.description(), command_path(path, name), words, *to.add_subcommand(name), invocation);
  }
  if (!description.work) return;
  to.callback([&invocation, command = &description] {
    const Result<void> done = read_typed_dates(*command).and_then([&] { return within_edge(command->work); });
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

bool asks_for_help(const CLI::App& app) {
  return app.count("--help") > 0 || (!app.get_subcommands().empty() && asks_for_help(*app.get_subcommands().front()));
}

// Rewords a message of CLI11, so that it can be translated and repeats no value.
Failure broken_rule(std::string message) {
  constexpr std::string_view conversion = "Could not convert: ";
  if (message.starts_with(conversion)) message.erase(0, conversion.size());
  const std::string option = message.substr(0, message.find_first_of(" :")), rule = message.substr(option.size());
  const std::string other = message.substr(message.rfind(' ') + 1);
  if (rule == " subcommand is required") return Failure("a command is required");
  if (rule == " is required") return Failure("{0} is required", {option});
  if (rule.starts_with(" requires ")) return Failure("{0} requires {1}", {option, other});
  if (rule.starts_with(" excludes ")) return Failure("{0} excludes {1}", {option, other});
  if (rule.ends_with(" missing") || rule.starts_with(": At least")) return Failure("{0} is missing a value", {option});
  if (rule.starts_with(": At Most")) return Failure("{0} has too many values", {option});
  if (other.starts_with('{') && other.ends_with('}'))
    return Failure("{0} must be one of: {1}", {option, other.substr(1, other.size() - 2)});
  return Failure("{0} has an invalid value", {option});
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
  std::vector<std::string> words(argv + 1, argv + argc);
  Invocation invocation{language_in(words), {}};
  if (!words.empty() && words.front() == "help") words.front() = "--help";
  auto configured = with_config_file(program, std::move(words));
  if (configured) configured = with_installed_hospital(program, *std::move(configured));
  if (!configured) {
    std::cerr << "caduceus: " << in_words(invocation.language, configured.error()) << '\n';
    return 2;
  }
  words = *std::move(configured);
  std::ranges::reverse(words);  // as CLI11 takes them
  add_commands(program.description(), "", words, app, invocation);
  try {
    app.parse(words);
  } catch (const CLI::ParseError& error) {
    if (asks_for_help(app)) {
      std::cout << invocation.help << std::flush;
      return 0;
    }
    if (error.get_exit_code() == 0) return app.exit(error);
    std::cerr << "caduceus: " << in_words(invocation.language, usage_error(app, error.what())) << '\n';
    return 2;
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

Failure usage_error(const CLI::App& app, const std::string& message) {
  const CLI::App* command = &app;
  std::string path = "caduceus";
  while (!command->get_subcommands().empty()) {
    command = command->get_subcommands().front();
    path += " " + command->get_name();
  }
  const auto with_help = [&](const Failure& what) { return Failure("{0}: see {1} --help", {what, path}); };
  const std::vector<std::string> unknown = app.remaining(true);
  if (unknown.empty()) return with_help(broken_rule(message));

  const std::string word = unknown.front().substr(0, unknown.front().find('='));  // a value may be a secret
  const auto commands = command->get_subcommands([](const CLI::App* /*any*/) { return true; });
  const bool is_option = word.starts_with("-");
  if (is_option && (!commands.empty() || command->remaining_size() < unknown.size()))
    return with_help(Failure("{0} comes after the command", {word}));
  if (!is_option && commands.empty()) return with_help(Failure("an argument has no option before it, such as --dir"));
  std::vector<std::string> known;
  for (const CLI::App* const one : commands) known.push_back(one->get_name());
  for (const CLI::Option* const one : command->get_options()) {
    for (const std::string& name : one->get_lnames()) known.push_back("--" + name);
  }
  const Failure what = is_option ? Failure("unknown option {0}", {word}) : Failure("unknown command {0}", {word});
  const auto meant = meant_word(word, known);
  return meant ? Failure("{0}: did you mean {1}?", {what, is_option ? *meant : path + " " + *meant}) : with_help(what);
}

}  // namespace caduceus
