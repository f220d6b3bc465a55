#include "bench/feed/feed.h"

#include <sstream>

#include "bench/benchmarks.h"
#include "bench/feed/exports.h"
#include "bench/feed/site.h"

namespace caduceus::bench {
namespace {

using nlohmann::ordered_json;

void print_feed_row(std::ostream& out, const std::string& name, const ordered_json& fields) {
  ordered_json row{{"name", name}};
  row.update(fields);
  out << row << '\n' << std::flush;
}

double store_import_rate() {
  std::stringstream row;
  run_store({.json = true, .filter = "store.import", .seconds = 3}, {}, 0, row);
  return ordered_json::parse(row)["emr_per_s"];
}

// Takes turns between the sites, so that a change in the machine's load affects both. The first round only warms up.
ordered_json compare_sites(std::array<Site, 2>& sites, std::size_t rounds, void (Site::*request)(), double (Site::*cpu_seconds)() const) {
  constexpr int requests_a_round = 10;
  std::array<std::vector<double>, 2> wall;
  std::array<double, 2> cpu{};
  for (std::size_t round = 0; round <= rounds; ++round) {
    for (std::size_t i = 0; i < sites.size(); ++i) {
      if (round == 1) std::tie(wall[i], cpu[i]) = std::pair(std::vector<double>(), 0.0);
      const double before = (sites[i].*cpu_seconds)();
      for (int n = 0; n < requests_a_round; ++n) wall[i].push_back(us_of([&] { (sites[i].*request)(); }) / 1e3);
      cpu[i] += 1e3 * ((sites[i].*cpu_seconds)() - before) / requests_a_round / static_cast<double>(rounds);
    }
  }
  return {{"small_cpu_ms", rounded(cpu[0])},          {"large_cpu_ms", rounded(cpu[1])},
          {"cpu_ratio", rounded(cpu[1] / cpu[0])},    {"small_p50_ms", rounded(median(wall[0]))},
          {"large_p50_ms", rounded(median(wall[1]))}, {"wall_ratio", rounded(median(wall[1]) / median(wall[0]))}};
}

void fill_site(Site& site, std::size_t patients, std::ostream& out) {
  constexpr std::size_t people_a_member = 4;
  export_invented(site.export_folder(), people_a_member * patients);
  const ordered_json row = site.import();
  CHECK(row["patients"] == patients && row["records"] >= patients * visits_each);
  print_feed_row(out, "feed.fill", row);
  std::cerr << "Mining the records, and filling the agent\n";
  site.settle();
}

// Takes turns between a site without a journal and one with it, and compares the medians.
ordered_json compare_journal(std::array<Site, 2>& sites, std::size_t times, const std::string& unit,
                             const std::function<double(Site&)>& measure) {
  std::array<std::vector<double>, 2> seen;
  for (std::size_t turn = 0; turn < times; ++turn) {
    for (const std::size_t i : {turn % 2, 1 - (turn % 2)}) seen.at(i).push_back(measure(sites.at(i)));
  }
  const double without = median(seen[0]);
  const double with = median(seen[1]);
  return {{"without_" + unit, rounded(without)}, {"with_" + unit, rounded(with)}, {"ratio", rounded(with / without)}};
}

}  // namespace

void run_journal(const FeedOptions& options, std::ostream& out) {
  std::array<Site, 2> sites{Site(options.copies, {.can_fetch = true}), Site(options.copies, {.can_fetch = true, .has_journal = true})};
  const auto post = [](Site& site) { return us_of([&] { site.post(); }) / 1e3; };
  const auto compare_imports = [&](void (*export_to)(const std::filesystem::path&, std::size_t)) {
    return compare_journal(sites, 1, "records_per_s", [&](Site& site) {
      std::filesystem::remove_all(site.export_folder());
      export_to(site.export_folder(), options.copies);
      return site.import()["records_per_s"].get<double>();
    });
  };
  print_feed_row(out, "journal.fetch", compare_journal(sites, 10 * options.rounds, "p50_ms", &Site::fetch));
  print_feed_row(out, "journal.import_small", compare_imports(export_invented));  // This brings the Patients that the writes name.
  print_feed_row(out, "journal.write", compare_journal(sites, 10 * options.rounds, "p50_ms", post));
  print_feed_row(out, "journal.import", compare_imports(export_copies));
}

void run_feed(const FeedOptions& options, std::ostream& out) {
  std::cerr << "Enrolling the patients\n";
  std::array<Site, 2> sites{Site(options.few_patients, {}), Site(options.patients, {})};
  fill_site(sites[0], options.few_patients, out);
  fill_site(sites[1], options.patients, out);
  print_feed_row(out, "feed.search", compare_sites(sites, options.rounds, &Site::search, &Site::agent_seconds));
  print_feed_row(out, "feed.post", compare_sites(sites, options.rounds, &Site::post, &Site::hospital_seconds));

  export_copies(sites[1].export_folder(), std::min(options.copies, options.patients));
  const double before = store_import_rate();
  ordered_json row = sites[1].import();
  const double store_rate = (before + store_import_rate()) / 2;
  row["store_records_per_s"] = rounded(store_rate);
  row["ratio"] = rounded(row["records_per_s"].get<double>() / store_rate);
  print_feed_row(out, "feed.import", row);
}

}  // namespace caduceus::bench
