// Walks through the design of Peng, Zhang and Lin in one process, with the code that Caduceus ships. docs/paper/paper.md is its guide.
#include <charconv>
#include <cstdlib>
#include <iostream>
#include <optional>

#include "examples/paper/steps.h"

namespace caduceus::paper {
namespace {

void walk_through(Narrator& out, std::uint64_t seed) {
  World world(seed);
  overview(out);
  set_up(out, world);
  registration(out, world);
  first_visit(out, world);
  hash_chains(out, world);
  publish_records(out, world);
  encrypted_index(out, world);
  taka_for_one_record(out, world);
  taka_for_several_records(out, world);
  emergency(out, world);
  hotstuff(out, world);
  revocation(out, world);
  selfish_mining(out, world);
}

Words usage() {
  return {R"(Usage: ./dev paper [--lang en|zh] [--seed N]

Walks through the paper's design with real values, and tries a cheat after each mechanism.
The exit status is 1 if an honest step fails, or if Caduceus lets a cheat through.

  --lang en|zh  The language. By default it is that of LC_ALL, LC_MESSAGES or LANG.
  --seed N      The number from which all keys are drawn. By default it is 1.
  --help        Show this help.
)",
          R"(用法：./dev paper [--lang en|zh] [--seed N]

用真实的数值逐步演示论文的方案，并在每个机制之后尝试作弊。
如果正常步骤失败，或者 Caduceus 没能阻止作弊，退出状态为 1。

  --lang en|zh  语言。默认取自 LC_ALL、LC_MESSAGES 或 LANG。
  --seed N      生成全部密钥所用的随机种子。默认为 1。
  --help        显示本帮助。
)"};
}

Language language_of_locale() {
  for (const char* variable : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* const value = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe): the program has one thread
    if (value != nullptr && *value != '\0') return std::string_view(value).starts_with("zh") ? Language::chinese : Language::english;
  }
  return Language::english;
}

struct Options {
  Language language = language_of_locale();
  std::uint64_t seed = 1;
  bool wants_help = false;

  // Returns false if there is no such option, or if it does not take this value.
  bool set(std::string_view option, std::string_view value) {
    if (option == "--lang" && (value == "en" || value == "zh")) {
      language = value == "zh" ? Language::chinese : Language::english;
      return true;
    }
    if (option != "--seed") return false;
    const auto [end, error] = std::from_chars(value.begin(), value.end(), seed);
    return error == std::errc() && end == value.end();
  }

  // Returns the first option that is wrong, if there is one.
  std::optional<std::string_view> read(std::span<char* const> arguments) {
    for (std::size_t i = 1; i < arguments.size(); ++i) {
      const std::string_view option = arguments[i];
      if (option == "--help" || option == "-h") {
        wants_help = true;
      } else if (const std::size_t equals = option.find('='); equals != std::string_view::npos) {
        if (!set(option.substr(0, equals), option.substr(equals + 1))) return option;
      } else {
        ++i;
        if (i == arguments.size() || !set(option, arguments[i])) return option;
      }
    }
    return std::nullopt;
  }
};

int run(std::span<char* const> arguments) {
  Options options;
  const auto wrong = options.read(arguments);
  Narrator out(options.language);
  if (wrong) {
    const Words complaint("{0} is no option, or does not take that value.", "没有 {0} 这个选项，或者它不接受该值。");
    std::cerr << out.in_language(complaint.with(*wrong)) << "\n\n" << out.in_language(usage());
    return 2;
  }
  if (options.wants_help) {
    std::cout << out.in_language(usage());
    return 0;
  }
  walk_through(out, options.seed);
  return 0;
}

}  // namespace
}  // namespace caduceus::paper

int main(int argc, char** argv) {
  try {
    return caduceus::paper::run({argv, static_cast<std::size_t>(argc)});
  } catch (const std::exception& failure) {
    std::cerr << "paper: " << failure.what() << '\n';
    return 1;
  }
}
