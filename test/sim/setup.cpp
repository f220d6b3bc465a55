#include "test/sim/setup.h"

#include <array>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/rng.h"

namespace caduceus::sim {
namespace {

// FaultName is the word by which a user lists a fault, with commas, and a report shows it. A simulator's faults are a
// structure of flags.
template <class Faults>
using FaultName = std::pair<std::string_view, bool Faults::*>;

// Reads "none", or some of the names. Returns nothing if a word is no name.
template <class Faults>
std::optional<Faults> faults_listed(std::span<const FaultName<Faults>> names, std::string_view list) {
  Faults faults;
  if (list == "none") return faults;
  while (true) {
    const std::size_t comma = list.find(',');
    bool is_known = false;
    for (const auto& [name, fault] : names) {
      if (name == list.substr(0, comma)) is_known = faults.*fault = true;
    }
    if (!is_known) return std::nullopt;
    if (comma == std::string_view::npos) return faults;
    list.remove_prefix(comma + 1);
  }
}

template <class Faults>
std::string list_of(std::span<const FaultName<Faults>> names, const Faults& faults) {
  std::string list;
  for (const auto& [name, fault] : names) {
    if (faults.*fault) list.append(list.empty() ? "" : ",").append(name);
  }
  return list.empty() ? "none" : list;
}

using Field = FaultName<SupFaults>;
constexpr std::array<Field, 17> sup_words{
    Field{"loss", &SupFaults::loss},         Field{"delay", &SupFaults::delay},      Field{"partition", &SupFaults::partition},
    Field{"crash", &SupFaults::crash},       Field{"torn", &SupFaults::torn},        Field{"prune", &SupFaults::prune},
    Field{"twins", &SupFaults::twins},       Field{"down", &SupFaults::down},        Field{"lying", &SupFaults::lying},
    Field{"restored", &SupFaults::restored}, Field{"leaving", &SupFaults::leaving},  Field{"large", &SupFaults::large},
    Field{"power", &SupFaults::power},       Field{"members", &SupFaults::members},  Field{"disaster", &SupFaults::disaster},
    Field{"clocks", &SupFaults::clocks},     Field{"believed", &SupFaults::believed}};

constexpr std::array<FaultName<MedFaults>, 6> med_words{{{"loss", &MedFaults::loss},
                                                         {"delay", &MedFaults::delay},
                                                         {"partition", &MedFaults::partition},
                                                         {"crash", &MedFaults::crash},
                                                         {"torn", &MedFaults::torn},
                                                         {"lying", &MedFaults::lying}}};

constexpr std::array<FaultName<BothFaults>, 9> both_words{{{"loss", &BothFaults::loss},
                                                           {"delay", &BothFaults::delay},
                                                           {"partition", &BothFaults::partition},
                                                           {"outage", &BothFaults::outage},
                                                           {"eclipse", &BothFaults::eclipse},
                                                           {"selfish", &BothFaults::selfish},
                                                           {"lying", &BothFaults::lying},
                                                           {"flood", &BothFaults::flood},
                                                           {"crash", &BothFaults::crash}}};

constexpr std::array<FaultName<RolesFaults>, 10> roles_words{{{"loss", &RolesFaults::loss},
                                                              {"delay", &RolesFaults::delay},
                                                              {"partition", &RolesFaults::partition},
                                                              {"crash", &RolesFaults::crash},
                                                              {"torn", &RolesFaults::torn},
                                                              {"reorder", &RolesFaults::reorder},
                                                              {"cheats", &RolesFaults::cheats},
                                                              {"behind", &RolesFaults::behind},
                                                              {"disks", &RolesFaults::disks},
                                                              {"outage", &RolesFaults::outage}}};
constexpr auto drawn_roles_words = std::span(roles_words).first<8>();

}  // namespace

std::optional<SupFaults> faults_named(std::string_view list) { return faults_listed<SupFaults>(sup_words, list); }

std::string to_string(const SupFaults& faults) { return list_of<SupFaults>(sup_words, faults); }

SupSetup draw_setup(std::uint64_t seed) {
  SeededRng rng(~seed);  // not the run's own sequence
  SupSetup setup;
  setup.seed = seed;
  setup.replicas = rng.below(3) == 0 ? 7 : 4;
  setup.depth = rng.below(2) == 0 ? 2 : 3;
  for (const auto& [name, field] : sup_words) {
    if (field == &SupFaults::large) break;  // the faults from here on are rarer
    setup.faults.*field = rng.below(3) != 0;
  }
  setup.faults.large = rng.below(64) == 0;
  setup.format = rng.below(3) == 0 ? 1 : 2;
  setup.real_signatures = rng.below(64) == 0;
  if (setup.real_signatures) setup.steps = 400;
  setup.real_ledger = rng.below(16) == 0;
  if (setup.format == 2 && rng.below(3) != 0) setup.format = 3;
  setup.faults.power = rng.below(3) == 0;
  setup.lists = setup.format == 3 && rng.below(3) != 0;
  setup.faults.members = rng.below(3) == 0 && !setup.real_ledger;
  setup.faults.disaster = rng.below(2) == 0 && !setup.faults.prune;
  setup.faults.clocks = rng.below(4) == 0;
  setup.faults.believed = setup.faults.clocks && rng.below(2) == 0;
  return setup;
}

std::optional<MedFaults> med_faults_named(std::string_view list) { return faults_listed<MedFaults>(med_words, list); }

std::string to_string(const MedFaults& faults) { return list_of<MedFaults>(med_words, faults); }

std::optional<MedPlant> med_plant_named(std::string_view name) {
  if (name == "keep-losing-branch") return MedPlant::keep_losing_branch;
  if (name == "forget-block-on-crash") return MedPlant::forget_block_on_crash;
  if (name == "forget-bundles") return MedPlant::forget_bundles;
  if (name == "believe-any-record") return MedPlant::believe_any_record;
  return std::nullopt;
}

MedSetup draw_med_setup(std::uint64_t seed) {
  SeededRng rng(seed ^ 0x6d6564);
  MedSetup setup;
  setup.seed = seed;
  setup.nodes = 3 + rng.below(4);
  setup.hospitals = 1 + rng.below(3);
  for (const auto& [name, fault] : med_words) setup.faults.*fault = rng.below(2) == 0;
  if (setup.nodes < 4) setup.faults.lying = false;  // two honest ones have to hear each other
  setup.clients = 1 + rng.below(3);
  if (rng.below(4) == 0) setup.rules = MedRules::absolute_asert;
  return setup;
}

std::optional<BothFaults> both_faults_named(std::string_view list) { return faults_listed<BothFaults>(both_words, list); }

std::string to_string(const BothFaults& faults) { return list_of<BothFaults>(both_words, faults); }

std::optional<BothPlant> both_plant_named(std::string_view name) {
  if (name == "vote-blindly") return BothPlant::vote_blindly;
  if (name == "greedy-pool") return BothPlant::greedy_pool;
  if (name == "deaf") return BothPlant::deaf;
  if (name == "forgetful") return BothPlant::forgetful;
  if (name == "nameless") return BothPlant::nameless;
  return std::nullopt;
}

BothSetup draw_both_setup(std::uint64_t seed) {
  SeededRng rng(seed ^ 0x626f7468);
  BothSetup setup;
  setup.seed = seed;
  setup.hospitals = rng.below(4) == 0 ? 7 : 4;
  setup.miners = 2 + rng.below(2);
  for (const auto& [name, fault] : both_words) setup.faults.*fault = rng.below(2) == 0;
  setup.faults.flood = setup.faults.flood && rng.below(3) == 0;  // signing takes long
  return setup;
}

std::optional<RolesFaults> roles_faults_named(std::string_view list) { return faults_listed<RolesFaults>(roles_words, list); }

std::string to_string(const RolesFaults& faults) { return list_of<RolesFaults>(roles_words, faults); }

std::optional<RolesPlant> roles_plant_named(std::string_view name) {
  for (std::size_t i = 0; i < roles_plant_names.size(); ++i) {
    if (roles_plant_names.at(i) == name) return static_cast<RolesPlant>(i);
  }
  return std::nullopt;
}

RolesSetup draw_roles_setup(std::uint64_t seed) {
  SeededRng rng(seed ^ 0x726f6c6573);
  RolesSetup setup;
  setup.seed = seed;
  setup.hospitals = 2 + rng.below(2);
  setup.doctors = 2 + rng.below(2);
  setup.patients = 2 + rng.below(2);
  for (const auto& [name, fault] : drawn_roles_words) setup.faults.*fault = rng.below(2) == 0;
  if (setup.faults.cheats) setup.hospitals = setup.doctors = 3;
  return setup;
}

RolesSetup draw_custody_setup(std::uint64_t seed) {
  SeededRng rng(seed ^ 0x637573746f6479);
  RolesSetup setup;
  setup.seed = seed;
  setup.hospitals = CustodySetup::fewest_hospitals + rng.below(2);
  setup.doctors = setup.patients = 0;
  setup.steps = 150;
  setup.custody.emplace().openers = 1 + rng.below(2);
  for (const auto& [name, fault] : drawn_roles_words) setup.faults.*fault = rng.below(3) != 0;
  return setup;
}

}  // namespace caduceus::sim
