#include "app/command_reference.h"

#include <algorithm>
#include <iostream>
#include <map>

#include "app/command_help.h"
#include "app/paper_enrolment.h"
#include "app/serve_pages.h"
#include "app/start_page.h"
#include "client/doctor/doctor_operations.h"
#include "client/hospital/session/desk.h"
#include "client/patient/patient_operations.h"
#include "servers/http/api_description.h"
#include "servers/http/output_description.h"

namespace caduceus {
namespace {

// Writes a text so that roff takes nothing in it for a request.
std::string roff(std::string_view text) {
  std::string out = text.starts_with('.') || text.starts_with('\'') ? "\\&" : "";
  for (const char one : text) {
    if (one == '\\') {
      out += "\\e";
    } else if (one == '-') {
      out += "\\-";
    } else {
      out += one;
    }
  }
  return out;
}

std::string paragraph_of(const OptionDescription& option) {
  return ".TP\n\\fB" + roff(option_syntax(option, Language::english)) + "\\fR\n" + roff(option_help(option, Language::english)) + "\n";
}

using Leaf = std::pair<std::string, const CommandDescription*>;

// Returns the commands that run, at this path or under it, in the order of the help.
std::vector<Leaf> leaves_of(const CommandDescription& command, const std::string& path) {
  std::vector<Leaf> leaves;
  if (command.work) leaves.emplace_back(path, &command);
  for (const TaskGroup& group : task_groups(command, path)) {
    for (const Command& one : group.commands) {
      std::ranges::move(leaves_of(one.description(), command_path(path, one.description().name)), std::back_inserter(leaves));
    }
  }
  return leaves;
}

// Returns the options that all these commands have alike.
std::vector<const OptionDescription*> common_options(const std::vector<Leaf>& leaves) {
  std::vector<const OptionDescription*> common;
  if (leaves.size() < 2) return common;
  for (const OptionDescription& one : leaves.front().second->options) {
    const auto is_same = [&](const OptionDescription& other) { return paragraph_of(other) == paragraph_of(one); };
    const bool has_all = std::ranges::all_of(leaves, [&](const Leaf& leaf) { return std::ranges::any_of(leaf.second->options, is_same); });
    if (has_all) common.push_back(&one);
  }
  return common;
}

std::string sections_of(const std::vector<Leaf>& leaves) {
  const std::vector<const OptionDescription*> common = common_options(leaves);
  const auto is_common = [&](const OptionDescription& option) {
    return std::ranges::any_of(common, [&](const OptionDescription* one) { return one->names == option.names; });
  };
  std::string text = ".SH COMMANDS\n";
  for (const auto& [path, command] : leaves) {
    text += ".SS \"caduceus " + roff(path) + "\"\n" + roff(command->description.english()) + "\n";
    text += ".PP\nUsage: " + roff(usage_of(*command, path, Language::english)) + "\n";
    if (const std::string alias = command_alias(path); !alias.empty()) text += ".br\nAlias: " + roff(alias) + "\n";
    for (const OptionDescription& option : command->options) {
      if (!is_common(option)) text += paragraph_of(option);
    }
    if (!command->example.empty()) text += ".PP\nExample:\n.PP\n.nf\n    caduceus " + roff(command->example) + "\n.fi\n";
  }
  if (!common.empty()) text += ".SH COMMON OPTIONS\n";
  for (const OptionDescription* const option : common) text += paragraph_of(*option);
  return text;
}

constexpr std::string_view option_table = "\n| Option | Description |\n|---|---|\n";

std::string markdown_row(const OptionDescription& option) {
  std::string row = "| `";
  for (const char one : option_syntax(option, Language::english)) row += one == '|' ? "\\|" : std::string(1, one);
  return row + "` | " + option_help(option, Language::english) + " |\n";
}

// Returns the table rows of the options that most commands have alike.
std::string common_rows(const std::vector<Leaf>& leaves) {
  std::map<std::string, std::size_t> counts;
  std::string rows;
  for (const Leaf& leaf : leaves) {
    for (const OptionDescription& option : leaf.second->options) {
      if (const std::string row = markdown_row(option); ++counts[row] == leaves.size() / 2 + 1) rows += row;
    }
  }
  return rows;
}

std::string markdown_options(const CommandDescription& command, const std::string& common) {
  std::string rows, names;
  for (const OptionDescription& option : command.options) {
    if (const std::string row = markdown_row(option); common.find(row) == std::string::npos) {
      rows += row;
    } else {
      names += (names.empty() ? "`--" : ", `--") + option.key() + "`";
    }
  }
  if (!names.empty()) rows += "| [Common options](#common-options) | " + names + " |\n";
  return rows.empty() ? "" : std::string(option_table) + rows;
}

// Returns the section of a command, followed by those of the commands under it.
std::string markdown_section(const CommandDescription& command, const std::string& path, const std::string& common) {
  std::string text = path.find(' ') == std::string::npos ? "\n## " : "\n### ";
  text += (path.empty() ? "caduceus" : path) + "\n\n" + say(Language::english, command.description) + ".";
  if (const std::string alias = command_alias(path); !alias.empty()) text += " Alias: `" + alias + "`.";
  text += "\n\n    " + usage_of(command, path, Language::english) + "\n    caduceus " + example_of(command, path) + "\n";
  std::string below;
  for (const TaskGroup& group : task_groups(command, path)) {
    text += "\n| " + say(Language::english, group.heading) + " | |\n|---|---|\n";
    for (const Command& one : group.commands) {
      std::string anchor = command_path(path, one.description().name);
      below += markdown_section(one.description(), anchor, common);
      std::ranges::replace(anchor, ' ', '-');
      text += "| [`" + one.description().name + "`](#" + anchor + ") | " + say(Language::english, one.description().description) + " |\n";
    }
  }
  text += markdown_options(command, common);
  if (command.output != nullptr) text += "\nJSON: " + markdown_keys(*command.output) + ".\n";
  return text + below;
}

struct ManualOptions {
  std::string party;
  bool markdown = false;

  void declare(const Command& command) {
    const Option chosen =
        command.add_option("--party,party", party, "A top-level command, such as patient, doctor or hospital; by default all"_t);
    command.add_flag("--markdown", markdown, "Print the command reference as Markdown instead"_t).excludes(chosen);
  }
};

// Writes a text as one word that no shell looks into.
std::string one_word(std::string_view text) {
  std::string out = "'";
  for (const char one : text) out += one == '\'' ? std::string("'\\''") : std::string(1, one);
  return out + "'";
}

// Joins the patterns of a `case` of bash and zsh, and says what to do there. Returns nothing without a pattern.
std::string branch(const std::vector<std::string>& patterns, const std::string& then) {
  std::string text;
  for (const std::string& one : patterns) text += (text.empty() ? "    " : " | \\\n    ") + one_word(one);
  return text.empty() ? "" : text + ") " + then + " ;;\n";
}

// The tables of bash and zsh. "$at" is the command so far, "patient grant".
struct Tables {
  std::vector<std::string> commands;  // all paths
  std::string aliases;  // branches: the path that an alias means
  std::string words;   // branches: what may follow a command
  std::string values;  // branches: what may follow an option, if it takes a value
};

std::string choices_of(const OptionDescription& option) {
  std::string choices;
  for (const std::string& one : option.choices) choices += (choices.empty() ? "" : " ") + one;
  return choices;
}

Tables tables_of(const Command& program) {
  Tables tables;
  std::vector<std::string> any;  // options whose value a shell cannot know: it offers files
  for_each_command(program, "", [&](const std::string& path, const CommandDescription& command) {
    if (!path.empty()) tables.commands.push_back(path);
    std::string words;
    for (const Command& one : command.commands) {
      words += one.description().name + " ";
      const std::string below = command_path(path, one.description().name), alias = command_alias(below);
      if (alias.empty()) continue;
      words += alias + " ";
      tables.aliases += branch({command_path(path, alias)}, "at=" + one_word(below));
    }
    for (const OptionDescription& option : command.options) {
      std::vector<std::string> places;
      for (const std::string& name : option_names(option)) {
        words += name + " ";
        places.push_back(command_path(path, name));
      }
      if (is_flag(option)) continue;
      if (option.choices.empty()) {
        any.insert(any.end(), places.begin(), places.end());
      } else {
        tables.values += branch(places, "known=" + one_word(choices_of(option)));
      }
    }
    tables.words += branch({path}, "known=" + one_word(words + "--help"));
  });
  tables.values += branch(any, "known=");
  return tables;
}

std::string for_bash(const Tables& tables) {
  return "# Made by `caduceus completion bash`. Without a known word, bash offers files.\n_caduceus() {\n"
         "  local word at='' known='' previous=${COMP_WORDS[COMP_CWORD - 1]}\n"
         "  for word in \"${COMP_WORDS[@]:1:COMP_CWORD-1}\"; do\n    case \"${at:+$at }$word\" in\n" +
         tables.aliases + branch(tables.commands, "at=${at:+$at }$word") + "    esac\n  done\n  case \"$at $previous\" in\n" + tables.values +
         "    *)\n      case \"$at\" in\n" + tables.words +
         "      esac ;;\n  esac\n  mapfile -t COMPREPLY < <(compgen -W \"$known\" -- \"${COMP_WORDS[COMP_CWORD]}\")\n}\n"
         "complete -o default -F _caduceus caduceus\n";
}

std::string for_zsh(const Tables& tables) {
  return "#compdef caduceus\n# Made by `caduceus completion zsh`. Without a known word, zsh offers files.\n_caduceus() {\n"
         "  local word at='' known='' previous=${words[CURRENT-1]}\n"
         "  for word in \"${(@)words[2,CURRENT-1]}\"; do\n    case \"${at:+$at }$word\" in\n" +
         tables.aliases + branch(tables.commands, "at=\"${at:+$at }$word\"") + "    esac\n  done\n  case \"$at $previous\" in\n" + tables.values +
         "    *)\n      case \"$at\" in\n" + tables.words +
         "      esac ;;\n  esac\n  if [[ -n $known ]]; then compadd -- ${=known}; else _files; fi\n}\n"
         "if [[ ${funcstack[1]} == _caduceus ]]; then _caduceus \"$@\"; else compdef _caduceus caduceus; fi\n";
}

std::string fish_option(const std::string& here, const OptionDescription& option) {
  const std::string value = option.choices.empty() ? " -r -F" : " -x -a " + one_word(choices_of(option));
  std::string text;
  for (const std::string& name : option_names(option)) {
    text +=
        here + " -l " + one_word(name.substr(2)) + " -d " + one_word(option.description.english()) + (is_flag(option) ? "" : value) + "\n";
  }
  return text;
}

std::string for_fish(const Command& program) {
  std::string text =
      "# Made by `caduceus completion fish`.\nfunction __caduceus_at\n  set -l at ''\n  for word in (commandline -opc)[2..]\n" "    switch (string trim -- \"$at $word\")\n      case";
  std::string offers, aliases;
  for_each_command(program, "", [&](const std::string& path, const CommandDescription& command) {
    if (!path.empty()) text += " " + one_word(path);
    const std::string here = "complete -c caduceus -n " + one_word("__caduceus_at " + one_word(path));
    for (const Command& one : command.commands) {
      std::string names = one.description().name;
      const std::string below = command_path(path, names), alias = command_alias(below);
      if (!alias.empty()) {
        names += " " + alias;
        aliases += "      case " + one_word(command_path(path, alias)) + "\n        set at " + one_word(below) + "\n";
      }
      offers += here + " -a " + one_word(names) + " -d " + one_word(one.description().description.english()) + "\n";
    }
    for (const OptionDescription& option : command.options) offers += fish_option(here, option);
  });
  return text + "\n        set at (string trim -- \"$at $word\")\n" + aliases +
         "    end\n  end\n  test \"$at\" = \"$argv[1]\"\nend\n" "complete -c caduceus -f\n" + offers;
}

struct CompletionOptions {
  std::string shell;

  void declare(const Command& command) {
    command.add_option("--shell,shell", shell, "The shell to print the script for"_t).required().one_of({"bash", "zsh", "fish"});
  }
};

Result<void> print_types(const NoInput& /*input*/) {
  std::cout << typescript({described("patient", patient_operations()), described("doctor", doctor_operations()),
                           described("hospital", desk_and_paper_operations()), described("demo", start_page_operations()),
                           described("welcome", welcome_operations({Role::patient, {}, {}}, {}, {}))})
            << std::flush;
  return {};
}

}  // namespace

Result<std::string> manual_of(const Command& program, const std::string& party) {
  std::vector<Leaf> leaves;
  Wording what = program.description().description;
  for_each_command(program, "", [&](const std::string& path, const CommandDescription& command) {
    if (path != party && (party.empty() || command_alias(path) != party)) return;
    what = command.description;
    leaves = leaves_of(command, path);
  });
  if (leaves.empty()) return failure("{0}: see {1} --help"_t, {Failure("unknown command {0}"_t, {party}), "caduceus"});
  const std::string name = party.empty() ? "caduceus" : "caduceus-" + party;
  std::string title = name;
  std::ranges::transform(title, title.begin(), [](char one) { return one >= 'a' && one <= 'z' ? static_cast<char>(one - 32) : one; });
  return ".TH " + roff(title) + " 1 \"\" \"caduceus\" \"User Commands\"\n.SH NAME\n" + roff(name) + " \\- " + roff(what.english()) +
         "\n.SH SYNOPSIS\n.B caduceus" + (party.empty() ? "" : " " + roff(party)) + "\n.I COMMAND\n.RI [ OPTIONS ]\n" +
         sections_of(leaves) + ".SH SEE ALSO\n.BR caduceus (1)\n";
}

std::string reference_of(const Command& program) {
  const std::vector<Leaf> leaves = leaves_of(program.description(), "");
  const std::string common = common_rows(leaves);
  NamedOutputs outputs;
  for (const Leaf& leaf : leaves) {
    if (leaf.second->output != nullptr) outputs.add(*leaf.second->output);
  }
  return "# Command reference\n\n"
         "This page lists every command with its usage, an example and its options, as `--help` does. An option marked `...`\n"
         "takes several values. [commands.md](commands.md) explains how the commands work together.\n\n"
"\"JSON\" lists the keys that `--json` and the [API](api.md) return. A key marked ? may be null or absent, and a time is in\n"
"milliseconds since 1970.\n" +
         markdown_section(program.description(), "", common) + "\n## Common options\n" + std::string(option_table) + common + "\n## JSON objects\n" + outputs.markdown();
}

void add_manual(const Command& program, Command (*all)()) {
  const Command command =
      program.add_command("manual", "Print a manual page with commands, options and examples"_t, "manual patient | man -l -");
  auto options = std::make_shared<ManualOptions>();
  options->declare(command);
  command.runs([options, all]() -> Result<void> {
    TRY(const std::string page, options->markdown ? reference_of(all()) : manual_of(all(), options->party));
    std::cout << page << std::flush;
    return {};
  });
}

std::string completion_of(const Command& program, const std::string& shell) {
  if (shell == "fish") return for_fish(program);
  return shell == "zsh" ? for_zsh(tables_of(program)) : for_bash(tables_of(program));
}

void add_completion(const Command& program, Command (*all)()) {
  const Command command = program.add_command("completion", "Print a shell completion script"_t, "completion bash");
  auto options = std::make_shared<CompletionOptions>();
  options->declare(command);
  command.runs([options, all]() -> Result<void> {
    std::cout << completion_of(all(), options->shell) << std::flush;
    return {};
  });
}

void add_api(const Command& program) {
  const Command api = program.add_group("api", "Describe the HTTP API, for web app developers"_t);
  add_command<NoInput>(api, "types", "Print TypeScript types for the inputs and outputs of all operations"_t, "api types >types.ts",
                       print_types);
}

}  // namespace caduceus
