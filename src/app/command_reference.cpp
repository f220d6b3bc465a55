#include "app/command_reference.h"

#include <algorithm>
#include <iostream>

#include "app/serve_pages.h"
#include "client/doctor/doctor_operations.h"
#include "client/hospital/desk.h"
#include "client/patient/patient_operations.h"
#include "http/api_description.h"

namespace caduceus {
namespace {

// Writes a text so that roff takes nothing in it for a request.
std::string roff(const std::string& text) {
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
  std::string text = ".TP\n\\fB" + roff(long_name(option)) + "\\fR";
  if (!is_flag(option)) text += " \\fI" + roff(value_word(option)) + "\\fR";
  text += "\n" + roff(option.description);
  if (option.is_required) text += " (required)";
  return text + "\n";
}

using Leaf = std::pair<std::string, const CommandDescription*>;

// Returns the options that all these commands have alike.
std::vector<const OptionDescription*> common_options(const std::vector<Leaf>& leaves) {
  std::vector<const OptionDescription*> common;
  if (leaves.size() < 2) return common;
  for (const OptionDescription& one : leaves.front().second->options) {
    const auto is_same = [&](const OptionDescription& other) { return other.names == one.names && other.description == one.description; };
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
    text += ".SS \"caduceus " + roff(path) + "\"\n" + roff(command->description) + "\n";
    for (const OptionDescription& option : command->options) {
      if (!is_common(option)) text += paragraph_of(option);
    }
    if (!command->example.empty()) text += ".PP\nExample:\n.PP\n.nf\n    caduceus " + roff(command->example) + "\n.fi\n";
  }
  if (!common.empty()) text += ".SH OPTIONS OF ALL COMMANDS\n";
  for (const OptionDescription* const option : common) text += paragraph_of(*option);
  return text;
}

struct ManualOptions {
  std::string party;

  void declare(const Command& command) {
    command.add_option("--party,party", party, "A top-level command, such as patient, doctor or hospital; by default all");
  }
};

// Writes a text as one word that no shell looks into.
std::string one_word(const std::string& text) {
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
  std::string words;   // branches: what may follow a command
  std::string values;  // branches: what may follow an option, if it takes a value
};

Tables tables_of(const Command& program) {
  Tables tables;
  std::vector<std::string> any;  // options whose value a shell cannot know: it offers files
  for_each_command(program, "", [&](const std::string& path, const CommandDescription& command) {
    if (!path.empty()) tables.commands.push_back(path);
    std::string words;
    for (const Command& one : command.commands) words += one.description().name + " ";
    for (const OptionDescription& option : command.options) {
      const std::string name = long_name(option);
      if (!name.starts_with("-")) continue;
      words += name + " ";
      if (is_flag(option)) continue;
      std::string choices;
      for (const std::string& one : option.choices) choices += one + " ";
      const std::string place = (path + " ").append(name);
      if (choices.empty()) any.push_back(place);
      if (!choices.empty()) tables.values += branch({place}, "known=" + one_word(choices));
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
         branch(tables.commands, "at=${at:+$at }$word") + "    esac\n  done\n  case \"$at $previous\" in\n" + tables.values +
         "    *)\n      case \"$at\" in\n" + tables.words +
         "      esac ;;\n  esac\n  mapfile -t COMPREPLY < <(compgen -W \"$known\" -- \"${COMP_WORDS[COMP_CWORD]}\")\n}\n"
         "complete -o default -F _caduceus caduceus\n";
}

std::string for_zsh(const Tables& tables) {
  return "#compdef caduceus\n# Made by `caduceus completion zsh`. Without a known word, zsh offers files.\n_caduceus() {\n"
         "  local word at='' known='' previous=${words[CURRENT-1]}\n"
         "  for word in \"${(@)words[2,CURRENT-1]}\"; do\n    case \"${at:+$at }$word\" in\n" +
         branch(tables.commands, "at=\"${at:+$at }$word\"") + "    esac\n  done\n  case \"$at $previous\" in\n" + tables.values +
         "    *)\n      case \"$at\" in\n" + tables.words +
         "      esac ;;\n  esac\n  if [[ -n $known ]]; then compadd -- ${=known}; else _files; fi\n}\n"
         "if [[ ${funcstack[1]} == _caduceus ]]; then _caduceus \"$@\"; else compdef _caduceus caduceus; fi\n";
}

std::string for_fish(const Command& program) {
  std::string text =
      "# Made by `caduceus completion fish`.\nfunction __caduceus_at\n  set -l at ''\n  for word in (commandline -opc)[2..]\n" "    switch (string trim -- \"$at $word\")\n      case";
  std::string offers;
  for_each_command(program, "", [&](const std::string& path, const CommandDescription& command) {
    if (!path.empty()) text += " " + one_word(path);
    const std::string here = "complete -c caduceus -n " + one_word("__caduceus_at " + one_word(path));
    for (const Command& one : command.commands) {
      offers += here + " -a " + one_word(one.description().name) + " -d " + one_word(one.description().description) + "\n";
    }
    for (const OptionDescription& option : command.options) {
      if (!long_name(option).starts_with("--")) continue;
      offers += here + " -l " + one_word(option.key()) + " -d " + one_word(option.description);
      std::string choices;
      for (const std::string& one : option.choices) choices += (choices.empty() ? "" : " ") + one;
      offers += is_flag(option) ? "\n" : choices.empty() ? " -r -F\n" : " -x -a " + one_word(choices) + "\n";
    }
  });
  return text +
         "\n        set at (string trim -- \"$at $word\")\n    end\n  end\n  test \"$at\" = \"$argv[1]\"\nend\n" "complete -c caduceus -f\n" +
         offers;
}

struct CompletionOptions {
  std::string shell;

  void declare(const Command& command) {
    command.add_option("--shell,shell", shell, "The shell to print the script for").required().one_of({"bash", "zsh", "fish"});
  }
};

Result<void> print_types(const NoInput& /*input*/) {
  std::cout << typescript({described("patient", patient_operations()), described("doctor", doctor_operations()),
                           described("hospital", desk_operations()),
                           described("welcome", welcome_operations({Role::patient, {}, {}}, {}, {}))})
            << std::flush;
  return {};
}

}  // namespace

Result<std::string> manual_of(const Command& program, const std::string& party) {
  std::vector<Leaf> leaves;
  std::string what = program.description().description;
  for_each_command(program, "", [&](const std::string& path, const CommandDescription& command) {
    if (path == party && !party.empty()) what = command.description;
    if (command.work && (party.empty() || path == party || path.starts_with(party + " "))) leaves.emplace_back(path, &command);
  });
  if (leaves.empty()) return failure("there are no commands of " + party + ": caduceus --help lists the parties");
  const std::string name = party.empty() ? "caduceus" : "caduceus-" + party;
  std::string title = name;
  std::ranges::transform(title, title.begin(), [](char one) { return one >= 'a' && one <= 'z' ? static_cast<char>(one - 32) : one; });
  return ".TH " + roff(title) + " 1 \"\" \"caduceus\" \"User Commands\"\n.SH NAME\n" + roff(name) + " \\- " + roff(what) +
         "\n.SH SYNOPSIS\n.B caduceus" + (party.empty() ? "" : " " + roff(party)) + "\n.I COMMAND\n.RI [ OPTIONS ]\n" +
         sections_of(leaves) + ".SH SEE ALSO\n.BR caduceus (1)\n";
}

void add_manual(const Command& program, Command (*all)()) {
  const Command command =
      program.add_command("manual", "Print a manual page with commands, options and examples", "manual patient | man -l -");
  auto options = std::make_shared<ManualOptions>();
  options->declare(command);
  command.runs([options, all]() -> Result<void> {
    TRY(const std::string page, manual_of(all(), options->party));
    std::cout << page << std::flush;
    return {};
  });
}

std::string completion_of(const Command& program, const std::string& shell) {
  if (shell == "fish") return for_fish(program);
  return shell == "zsh" ? for_zsh(tables_of(program)) : for_bash(tables_of(program));
}

void add_completion(const Command& program, Command (*all)()) {
  const Command command = program.add_command("completion", "Print a shell completion script", "completion bash");
  auto options = std::make_shared<CompletionOptions>();
  options->declare(command);
  command.runs([options, all]() -> Result<void> {
    std::cout << completion_of(all(), options->shell) << std::flush;
    return {};
  });
}

void add_api(const Command& program) {
  const Command api = program.add_group("api", "Describe the HTTP API, for web app developers");
  add_command<NoInput>(api, "types", "Print TypeScript types for the inputs and outputs of all operations", "api types >types.ts",
                       print_types);
}

}  // namespace caduceus
