#include <CLI/CLI.hpp>
#include <memory>
#include <nlohmann/json.hpp>

#include "app/lab/lab_commands.h"
#include "app/lab/report_seeds.h"
#include "test/sim/consent_story.h"

namespace {

struct ConsentOptions {
  caduceus::lab::Seeds seeds;
  std::string bug;
};

int run_consent(const ConsentOptions& options) {
  const auto work = [&](std::uint64_t seed) {
    const auto report = caduceus::sim::consent::play_story(seed, options.bug);
    const bool is_ok = report.why.empty();
    nlohmann::ordered_json all = {{"seed", seed}, {"end", is_ok ? "ok" : "broken"}, {"why", report.why}, {"checked", report.checked}};
    if (options.seeds.count == 1) all["events"] = report.events;
    return caduceus::lab::SeedResult{seed, is_ok ? 0 : 3, all.dump()};
  };
  return caduceus::lab::report_seeds(options.seeds, work, [&](std::uint64_t seed) {
    return "caduceus-lab sim consent --seed " + std::to_string(seed) + (options.bug.empty() ? "" : " --plant " + options.bug);
  });
}

}  // namespace

void add_sim_consent(CLI::App& sim, int& status) {
  const auto& bugs = caduceus::sim::consent::injected_bugs;
  CLI::App& command = *sim.add_subcommand("consent", "a patient's records and grants: each reader has what a model allows, or a named gap");
  command.footer(
      "A single seed also prints its events. Exit code: 0 ok, 3 a promise is broken, 4 a crash; the worst of all seeds.\n" "Example: caduceus-lab sim consent --seeds 2000");
  auto options = std::make_shared<ConsentOptions>();
  caduceus::lab::add_seeds(command, options->seeds);
  command.add_option("--plant", options->bug, "inject a bug")
      ->type_name("BUG")
      ->check(CLI::IsMember(std::vector<std::string>(bugs.begin(), bugs.end())));
  command.callback([options, &status] { status = run_consent(*options); });
}
