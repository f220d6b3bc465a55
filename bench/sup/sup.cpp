#include "bench/sup/sup.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmath>
#include <iostream>
#include <nlohmann/json.hpp>
#include <ostream>
#include <thread>

#include "bench/floor.h"
#include "bench/sup/abuse.h"
#include "host/store/durable_file.h"
#include "test/temporary_folder.h"

namespace caduceus::bench {
namespace {

// Returns the microseconds of one call, in the fastest of some rounds.
template <class Call>
double microseconds_of(Call call) {
  double best = 1e9;
  for (int round = 0; round < 5; ++round) {
    const auto began = std::chrono::steady_clock::now();
    for (int i = 0; i < 20; ++i) call();
    best = std::min(best, std::chrono::duration<double, std::micro>(std::chrono::steady_clock::now() - began).count() / 20);
  }
  return best;
}

// Returns what the counted calls take when nothing else runs. The first claim of a product counts as a certificate's,
// each further one as a part of one signer.
double crypto_seconds(const Consortium& consortium, const CryptoCounts& counts) {
  const auto committee = consortium.genesis.committee();
  const Bytes statement(100, 7);
  std::vector<SignaturePart> parts;
  SignerSet signers(committee->size());
  for (std::size_t place = 0; place < committee->quorum(); ++place) {
    parts.push_back(consortium.genesis.committee_key(consortium.genesis.committees().newest(), consortium.key(place))->sign(statement));
    signers.insert(place);
  }
  const auto sum = committee->sum(parts);
  CHECK(sum);
  const auto key = consortium.genesis.committee_key(consortium.genesis.committees().newest(), consortium.key(0));
  const std::vector<Claim> claims{{{{statement, signers}}, *sum}, committee->part_of(0, statement, parts[0])};
  const double one = microseconds_of([&] { CHECK(committee->verify(std::span(claims).first(1))); });
  const double both = microseconds_of([&] { CHECK(committee->verify(claims)); });
  const auto times = [](const std::atomic<std::uint64_t>& count, double each) { return static_cast<double>(count) * each / 1e6; };
  return times(counts.signs, microseconds_of([&] { static_cast<void>(key->sign(statement)); })) + times(counts.products, one) +
         times(counts.claims, both - one) - times(counts.products, both - one) +
         times(counts.additions, microseconds_of([&] { CHECK(committee->sum(parts)); }));
}

void print(const nlohmann::ordered_json& figures, bool json, std::ostream& out) {
  if (json) {
    out << figures.dump() << '\n' << std::flush;
    return;
  }
  for (const auto& [name, value] : figures.items())
    out << name << std::string(name.size() < 28 ? 28 - name.size() : 1, ' ') << value << '\n';
  out << std::flush;
}

sup::VoteRouting routing_of(const SupBenchOptions& options) {
  return sup::routing_for(options.replicas, sup::routing_named(options.votes));
}

nlohmann::ordered_json heading(const SupBenchOptions& options, std::string_view mode) {
  const bool is_bls = options.bls || options.replicas > SignaturePart::most_listed;
  return {{"mode", mode},
          {"replicas", options.replicas},
          {"depth", options.depth},
          {"signatures", is_bls ? "bls" : "list"},
          {"votes", name(routing_of(options))}};
}

void add_load(nlohmann::ordered_json& figures, LoadFigures& load) {
  const auto commands = static_cast<double>(load.commands);
  figures["commands"] = load.commands;
  figures["cmd_per_s"] = std::round(commands / load.seconds);
  figures["cpu_us_per_cmd"] = in_hundredths(load.cpu_all * 1e6 / commands);
  figures["cpu_us_per_cmd.replicas"] = in_hundredths(load.cpu_replicas * 1e6 / commands);
  figures["p50_ms"] = in_hundredths(load.latencies.quantile(0.5));
  figures["p99_ms"] = in_hundredths(load.latencies.quantile(0.99));
  figures["bytes_per_cmd"] = std::round(static_cast<double>(load.bytes) / commands);
}

void measure_order(const SupBenchOptions& options, const Consortium& consortium, std::ostream& out) {
  Cluster cluster(consortium, {});
  cluster.start_all();
  nlohmann::ordered_json figures = heading(options, "order");
  figures["outstanding"] = options.outstanding;
  LoadFigures load = order_load(consortium, cluster, options.outstanding, options.seconds);
  add_load(figures, load);
  const double crypto = crypto_seconds(consortium, cluster.counts());
  figures["crypto_us_per_cmd"] = in_hundredths(crypto * 1e6 / static_cast<double>(load.commands));
  figures["ratio"] = in_hundredths(load.cpu_replicas / crypto);
  print(figures, options.json, out);
}

Cluster::Options real_ones(const TemporaryFolder& folder) {
  Cluster::Options options;
  options.mode = Cluster::Mode::real;
  options.folder = folder.path();
  return options;
}

void measure_abuse(const SupBenchOptions& options, Consortium& consortium, std::ostream& out) {
  const TemporaryFolder folder;
  Cluster::Options where = real_ones(folder);
  where.kept_blocks = kept_blocks;
  // Hospitals log each client that they refuse.
  where.before_it_runs = [](std::size_t /*place*/) { std::clog.setstate(std::ios::failbit); };
  Cluster cluster(consortium, where);
  std::optional<double> without;
  run_abuse(consortium, cluster, [&](AbuseRow row) {
    const double median = row.latencies.quantile(0.5);
    if (!without) without = median;
    nlohmann::ordered_json figures = heading(options, "abuse." + std::string(row.mode));
    figures["p50_ms"] = in_hundredths(median);
    figures["p99_ms"] = in_hundredths(row.latencies.quantile(0.99));
    figures["ratio"] = in_hundredths(median / *without);
    figures["first_ms"] = in_hundredths(row.first_ms);
    figures["most_rss_mib"] = in_hundredths(row.most_mib);
    print(figures, options.json, out);
  });
}

Result<void> measure_door(const SupBenchOptions& options, Consortium& consortium, std::ostream& out) {
  const TemporaryFolder folder;
  return run_door(consortium, real_ones(folder), options.seconds, [&](const std::string& row, const nlohmann::ordered_json& measured) {
    nlohmann::ordered_json figures = heading(options, "door." + row);
    figures.update(measured);
    print(figures, options.json, out);
  });
}

// Returns the median of what the disk itself takes to sync a write of a few kilobytes.
double disk_sync_ms(const std::filesystem::path& folder) {
  const FileDescriptor file(::open((folder / "sync").c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR));
  CHECK(file.get() >= 0);
  const Bytes piece(4096, 7);
  Latencies each;
  for (int i = 0; i < 200; ++i) {
    const auto began = std::chrono::steady_clock::now();
    CHECK(write_all(file.get(), piece) && ::fdatasync(file.get()) == 0);
    each.add(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - began).count());
  }
  return each.quantile(0.5);
}

// Returns the least that a hospital spends on a signed request, when it verifies 32 of them together. Each has its own w, so each
// takes a hash to the curve, two decoded points, a multiplication by its weight and a Miller loop.
double request_floor_ms() {
  constexpr std::size_t batch = 32;
  const Case verifying{
      recipe_floor(
          {.g1_multiplications = batch, .pairings = {batch + 2}, .g1_hashes = batch, .g1_decodings = batch, .g2_decodings = batch}),
      {}};
  return measure({&verifying, 1}, 0.3).front().operation / 1000 / batch;
}

void measure_real(const SupBenchOptions& options, const TemporaryFolder& folder, Cluster& cluster, RealClient& client, std::ostream& out) {
  constexpr std::size_t requests = 200;
  const Meter meter(cluster);
  Latencies alone = client.one_by_one(requests);
  nlohmann::ordered_json figures = heading(options, "real.one");
  figures["p50_ms"] = in_hundredths(alone.quantile(0.5));
  figures["p99_ms"] = in_hundredths(alone.quantile(0.99));
  figures["cpu_ms.replicas"] = in_hundredths(1000 * meter.finish().cpu_replicas / requests);
  const double sync = disk_sync_ms(folder.path());
  figures["disk_sync_ms"] = in_hundredths(sync);
  figures["wanted_ms"] = in_hundredths(2 * sync + 8);  // two writes in a row, and what messages and signatures take
  print(figures, options.json, out);

  figures = heading(options, "real.load");
  figures["outstanding"] = options.outstanding;
  LoadFigures load = client.load(options.outstanding, options.seconds);
  add_load(figures, load);
  const double each_hospital = 1000 * load.cpu_replicas / static_cast<double>(load.commands * cluster.size());
  const double floor = request_floor_ms();
  figures["cpu_ms.each_hospital"] = in_hundredths(each_hospital);
  figures["floor_ms"] = in_hundredths(floor);
  figures["ratio"] = in_hundredths(each_hospital / floor);
  print(figures, options.json, out);

  figures = heading(options, "real.leader_killed");
  figures["pause_ms"] = in_hundredths(client.pause_after_the_leader_is_killed(cluster));
  print(figures, options.json, out);

  Latencies with_one_off = client.one_by_one(200);
  figures = heading(options, "real.one_off");
  figures["p50_ms"] = in_hundredths(with_one_off.quantile(0.5));
  figures["p99_ms"] = in_hundredths(with_one_off.quantile(0.99));
  figures["ratio"] = in_hundredths(with_one_off.quantile(0.5) / alone.quantile(0.5));
  print(figures, options.json, out);
}

// Measures the CPU time of all hospitals for an empty block, and for a request that comes alone.
void measure_votes(const SupBenchOptions& options, const Consortium& consortium, const Cluster& cluster, RealClient& client,
                   std::ostream& out) {
  client.one_by_one(consortium.world.doctors());  // fills the caches of identities
  const auto height = [&] { return client.newest(0).block.height.value(); };
  const auto wait_for_blocks = [&](std::uint64_t blocks) {
    for (const std::uint64_t end = height() + blocks; height() < end;) std::this_thread::sleep_for(std::chrono::milliseconds(250));
  };
  constexpr std::size_t count = 40;
  nlohmann::ordered_json figures = heading(options, "votes");
  std::uint64_t first = height();
  const Meter requests(cluster);
  figures["request.p50_ms"] = in_hundredths(client.one_by_one(count).quantile(0.5));
  figures["request.cpu_ms"] = in_hundredths(1000 * requests.finish().cpu_replicas / count);
  figures["request.blocks"] = in_hundredths(static_cast<double>(height() - first) / count);
  wait_for_blocks(2);
  first = height();
  const Meter idle(cluster);
  wait_for_blocks(count);
  const auto blocks = static_cast<double>(height() - first);
  const LoadFigures spent = idle.finish();
  figures["block.cpu_ms"] = in_hundredths(1000 * spent.cpu_replicas / blocks);
  figures["block.bytes"] = std::round(static_cast<double>(spent.bytes) / blocks);
  print(figures, options.json, out);
}

void measure_with_client(const SupBenchOptions& options, Consortium& consortium, std::ostream& out) {
  const TemporaryFolder folder;
  Cluster cluster(consortium, real_ones(folder));
  cluster.start_all();
  RealClient client(consortium, cluster);
  client.wait_until_all_are_connected();
  if (options.mode == "votes") {
    measure_votes(options, consortium, cluster, client, out);
  } else {
    measure_real(options, folder, cluster, client, out);
  }
}

}  // namespace

Result<void> run_sup_bench(const SupBenchOptions& options, std::ostream& out) {
  Consortium consortium(2026, options.replicas, 4);
  consortium.genesis.commit_depth = static_cast<Byte>(options.depth);
  if (options.bls) consortium.genesis.format = {sup::Genesis::with_orders};
  consortium.genesis.votes = {routing_of(options)};
  // No view may time out, although all hospitals share one machine.
  if (options.mode == "votes") consortium.genesis.timing = {.base = 10'000, .idle = 250};
  consortium.world.move_to(consortium.genesis.network());
  if (options.mode == "door") return measure_door(options, consortium, out);
  if (options.mode == "order") {
    measure_order(options, consortium, out);
  } else if (options.mode == "abuse") {
    measure_abuse(options, consortium, out);
  } else {
    measure_with_client(options, consortium, out);
  }
  return {};
}

}  // namespace caduceus::bench
