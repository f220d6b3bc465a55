// Plays the grid of games, and prints it for `caduceus-lab bench selfish`.
#include "bench/selfish/grid.h"

#include <array>
#include <cmath>
#include <condition_variable>
#include <iomanip>
#include <iostream>
#include <map>
#include <mutex>
#include <nlohmann/json.hpp>

#include "bench/selfish/selfish.h"

namespace caduceus::bench::selfish {
namespace {

constexpr std::size_t batches = 20;

constexpr std::array all_attacks{
    Attack{"honest", Means::none, {}},
    Attack{"eyal-sirer", Means::none, {.withholds = true}},
    Attack{"lead-stubborn", Means::none, {.withholds = true, .leads_stubbornly = true}},
    Attack{"fork-stubborn", Means::none, {.withholds = true, .forks_stubbornly = true}},
    Attack{"trail-stubborn", Means::none, {.withholds = true, .trails = 1}},
    Attack{"race", Means::none, {.withholds = true, .knows_sup = true}},
    Attack{"race-stubborn", Means::none, {.withholds = true, .forks_stubbornly = true, .knows_sup = true}},
    Attack{"pick", Means::none, {.withholds = true, .knows_sup = true, .picks = true}},
    Attack{"wait", Means::none, {.withholds = true, .knows_sup = true, .waits = true}},
    Attack{"wait-fresh", Means::none, {.withholds = true, .knows_sup = true, .waits = true, .keeps_fresh = true}},
    Attack{"race-fresh", Means::none, {.withholds = true, .knows_sup = true, .keeps_fresh = true}},
    Attack{"lure", Means::none, {.withholds = true, .knows_sup = true, .waits = true, .lures = true}},
    Attack{"honest", Means::lying_leader, {}},
    Attack{"race", Means::lying_leader, {.withholds = true, .knows_sup = true}},
    Attack{"race-fresh", Means::lying_leader, {.withholds = true, .knows_sup = true, .keeps_fresh = true}},
    Attack{"wait", Means::lying_leader, {.withholds = true, .knows_sup = true, .waits = true}},
    Attack{"honest", Means::eclipse, {}},
    Attack{"race", Means::eclipse, {.withholds = true, .knows_sup = true}},
    Attack{"race-fresh", Means::eclipse, {.withholds = true, .knows_sup = true, .keeps_fresh = true}},
    Attack{"wait", Means::eclipse, {.withholds = true, .knows_sup = true, .waits = true}},
    Attack{"honest", Means::outage, {}},
    Attack{"race", Means::outage, {.withholds = true, .knows_sup = true}},
    Attack{"race-fresh", Means::outage, {.withholds = true, .knows_sup = true, .keeps_fresh = true}},
    Attack{"eyal-sirer", Means::outage, {.withholds = true}},
};

bool is_unsupervised(const sup::AnchorRules& rules) { return rules.branch == sup::BranchRule::none; }

// Returns true for an attack that differs in nothing from another one under these rules. Against SUP, stubborn
// attackers that do not know SUP are pointless, too: they never earned most.
bool is_pointless(const sup::AnchorRules& rules, const Strategy& strategy) {
  if (is_unsupervised(rules)) return strategy.knows_sup;
  if (strategy.keeps_fresh) return rules.fresh_step == 0;
  return !strategy.knows_sup && (strategy.leads_stubbornly || strategy.forks_stubbornly || strategy.trails > 0);
}

// Adds a cell for each share of the hash power. γ varies only for an attacker without other means.
void add_attackers(std::vector<Cell>& cells, const sup::AnchorRules& rules, unsigned ratio, Means means) {
  for (const double gamma : {0.0, 0.5, 1.0}) {
    if (means != Means::none && gamma != 0.5) continue;
    for (const double alpha : {0.10, 0.15, 0.20, 0.25, 0.30, 0.35, 0.40, 0.45, 0.47}) cells.push_back({rules, ratio, gamma, alpha, means});
  }
}

}  // namespace

std::string_view word(Means means) {
  constexpr std::array<std::string_view, 4> words{"work", "lying leader", "eclipse", "outage"};
  return words.at(static_cast<std::size_t>(means));
}

std::span<const Attack> attacks() { return all_attacks; }

std::string rules_named(const sup::AnchorRules& rules) {
  if (rules.branch == sup::BranchRule::none) return "none";
  if (rules.branch == sup::BranchRule::longest) return "published";
  return std::string(rules.fresh_step != 0 ? "fresh" : "raw") + " k=" + std::to_string(rules.depth);
}

std::vector<sup::AnchorRules> all_rules() {
  std::vector<sup::AnchorRules> rules{{.branch = sup::BranchRule::none}, {.branch = sup::BranchRule::longest}};
  for (const std::uint64_t step : std::array<std::uint64_t, 2>{0, mblock_interval / 4}) {
    for (const Byte depth : std::array<Byte, 4>{0, 1, 2, 6}) rules.push_back({.depth = depth, .fresh_step = step});
  }
  return rules;
}

double closed_form(double alpha, double gamma) {
  const double a = alpha, b = 1 - alpha;
  return (a * b * b * (4 * a + gamma * (1 - 2 * a)) - a * a * a) / (1 - a * (1 + (2 - a) * a));
}

double anchored_form(double alpha, double wins_race) {
  const double a = alpha, b = 1 - alpha;
  const double r = (std::sqrt(b * b + 4 * a * b) - b) / (2 * b);  // solves b r² + b r = a: from n to n + 1 blocks ahead
  const double lost = b * r * (1 - r) * (1 - wins_race);
  return (a - lost) / (a + b * (1 - r));
}

GameSetup setup_of(const Cell& cell, const Attack& attack) {
  GameSetup setup{.alpha = cell.alpha, .gamma = cell.gamma, .interval = mblock_interval, .sup = {}, .attacker = attack.strategy};
  setup.sup.rules = cell.rules;
  setup.sup.interval = mblock_interval / cell.ratio;
  if (cell.means == Means::lying_leader) setup.sup.fourth = FourthLeader::lying;
  if (cell.means == Means::eclipse) setup.sup.fourth = FourthLeader::eclipsed;
  if (cell.means == Means::outage) {
    setup.sup.cycle = 100 * mblock_interval;
    setup.sup.silent = 20 * mblock_interval;
  }
  return setup;
}

Revenue measure_revenue(const GameSetup& setup, std::uint64_t blocks, std::uint64_t seed) {
  Revenue revenue;
  double sum = 0, squares = 0, mined = 0, settled = 0;
  for (std::size_t batch = 0; batch < batches; ++batch) {
    const Outcome outcome = Game(setup, seed * batches + batch).play(blocks / batches);
    const auto on_chain = static_cast<double>(outcome.attackers + outcome.honest);
    const double share = static_cast<double>(outcome.attackers) / on_chain;
    sum += share;
    squares += share * share;
    mined += static_cast<double>(outcome.mined);
    settled += on_chain;
    revenue.deepest = std::max(revenue.deepest, outcome.deepest);
  }
  constexpr auto n = static_cast<double>(batches);
  revenue.share = sum / n;
  revenue.error = std::sqrt(std::max(0.0, squares / n - revenue.share * revenue.share) / (n - 1));
  revenue.lost = 1 - settled / mined;
  return revenue;
}

Row best_attack(const Cell& cell, std::uint64_t trial, std::uint64_t blocks, std::uint64_t seed) {
  const Attack* best = nullptr;
  double most = -1;
  for (const Attack& attack : all_attacks) {
    if (attack.means != cell.means || is_pointless(cell.rules, attack.strategy)) continue;
    const double share = measure_revenue(setup_of(cell, attack), trial, seed).share;
    if (share <= most) continue;
    most = share;
    best = &attack;
  }
  return {cell, best->name, measure_revenue(setup_of(cell, *best), blocks, seed + 1'000'003)};
}

std::vector<Cell> whole_grid() {
  std::vector<Cell> cells;
  for (const sup::AnchorRules& rules : all_rules()) {
    for (const unsigned ratio : {1U, 5U, 30U}) {
      for (const Means means : {Means::none, Means::lying_leader, Means::eclipse, Means::outage}) {
        if (!is_unsupervised(rules) || (ratio == 1 && means == Means::none)) add_attackers(cells, rules, ratio, means);
      }
    }
  }
  return cells;
}

std::vector<Cell> quick_grid() {
  std::vector<Cell> cells = whole_grid();
  std::erase_if(cells, [](const Cell& cell) {
    return cell.gamma != 0.5 || cell.alpha != 0.40 || cell.ratio == 5 || cell.means == Means::eclipse ||
           cell.rules.depth > 1;  // 19 attacks are left
  });
  return cells;
}

}  // namespace caduceus::bench::selfish

namespace caduceus::bench {
namespace {

using namespace selfish;
using Fields = nlohmann::ordered_json;

double rounded(double value) { return std::round(value * 1e5) / 1e5; }

Fields fields_of(const Row& row) {
  const auto& [cell, attack, revenue] = row;
  return {{"rules", rules_named(cell.rules)},
          {"sblocks_an_mblock", cell.rules.branch == sup::BranchRule::none ? 0 : cell.ratio},
          {"means", word(cell.means)},
          {"gamma", cell.gamma},
          {"alpha", cell.alpha},
          {"attack", attack},
          {"share", rounded(revenue.share)},
          {"error", rounded(revenue.error)},
          {"excess_points", rounded(100 * (revenue.share - cell.alpha))},
          {"excess_relative", rounded(revenue.share / cell.alpha - 1)},
          {"eyal_sirer", rounded(closed_form(cell.alpha, cell.gamma))},
          {"lost", rounded(revenue.lost)},
          {"deepest", revenue.deepest}};
}

void print(std::ostream& out, SelfishOptions::Form form, const Fields& fields, bool is_first) {
  if (form == SelfishOptions::Form::json) {
    out << fields.dump() << '\n' << std::flush;
    return;
  }
  const bool is_csv = form == SelfishOptions::Form::csv;
  const auto line = [&](const auto& text_of) {
    bool is_begun = false;
    for (const auto& [name, value] : fields.items()) {
      const std::string text = text_of(name, value);
      if (is_csv) {
        out << (is_begun ? "," : "") << text;
      } else {
        out << std::setw(static_cast<int>(std::max<std::size_t>(name.size(), 13)) + 1) << text;
      }
      is_begun = true;
    }
    out << '\n' << std::flush;
  };
  if (is_first) line([](const std::string& name, const Fields& /*value*/) { return name; });
  line([](const std::string& /*name*/, const Fields& value) { return value.is_string() ? value.get<std::string>() : value.dump(); });
}

}  // namespace

void run_selfish(const SelfishOptions& options, std::ostream& out) {
  const std::vector<Cell> cells = options.quick ? quick_grid() : whole_grid();
  std::vector<std::size_t> chosen;
  for (std::size_t place = 0; place < cells.size(); ++place) {
    if (rules_named(cells[place].rules).find(options.filter) != std::string::npos) chosen.push_back(place);
  }
  std::mutex mutex;
  std::condition_variable is_more;
  std::map<std::size_t, Row> rows;  // done, and not printed yet
  std::size_t next = 0;
  const auto work = [&] {
    for (;;) {
      std::unique_lock lock(mutex);
      const std::size_t mine = next++;
      lock.unlock();
      if (mine >= chosen.size()) return;
      const std::size_t place = chosen[mine];
      const Row row = best_attack(cells[place], options.trial, options.blocks, options.seed + place * 2'000'029);
      lock.lock();
      rows.emplace(mine, row);
      is_more.notify_one();
    }
  };
  std::vector<std::jthread> workers;
  workers.reserve(options.jobs);
  for (unsigned i = 0; i < options.jobs; ++i) workers.emplace_back(work);
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    std::unique_lock lock(mutex);
    is_more.wait(lock, [&] { return rows.contains(i); });
    const Row row = rows.extract(i).mapped();
    lock.unlock();
    print(out, options.form, fields_of(row), i == 0);
    if (options.progress) std::cerr << i + 1 << " of " << chosen.size() << " cells\r" << std::flush;
  }
  if (options.progress) std::cerr << '\n';
}

}  // namespace caduceus::bench
