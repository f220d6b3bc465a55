// Measures what no command of the product shows: the floor, a pairing, and the size of a proof.
#include <ctime>
#include <thread>

#include "bench/history/plan.h"
#include "bench/history/steps.h"
#include "client/network/chain_reader.h"
#include "client/network/node_peers.h"
#include "client/operation/chart_report.h"
#include "host/med/med_service.h"
#include "host/runtime/system.h"

namespace caduceus::bench {
namespace {

double cpu_ms_since(std::clock_t begin) { return 1e3 * static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC; }

// Returns the mean over a quarter of a second. The commands that it is compared with cannot pick their best round either.
double mean_cpu_ms(const std::function<void()>& work) {
  const std::clock_t begin = std::clock();
  std::size_t calls = 0;
  for (; cpu_ms_since(begin) < 250; ++calls) work();
  return cpu_ms_since(begin) / static_cast<double>(calls);
}

void chart_local_files(const std::vector<std::filesystem::path>& files) {
  clinical::ChartInput input;
  input.now = seconds_at(wall_clock());
  input.sources.reserve(files.size());
  for (std::size_t i = 0; i < files.size(); ++i) input.sources.push_back({"h1:" + std::to_string(i), "h1", {}, {}, input.now, i});
  input.json_of = [&](std::size_t i) {
    const SecretBytes bytes = must(read_whole(files[i], 1U << 20U));
    CHECK(record_hash({}, bytes.expose()) != Bytes32{});
    return std::string(as_text(bytes.expose()));
  };
  const clinical::Chart chart = clinical::chart_of(std::move(input));
  const clinical::ChartPresenter presenter(chart);
  CHECK(presenter.is_complete() && !output_json(chart_summary(presenter)).dump().empty());
}

}  // namespace

void print_floor(const std::filesystem::path& records) {
  std::vector<std::filesystem::path> files(std::filesystem::directory_iterator(records), std::filesystem::directory_iterator{});
  std::ranges::sort(files);
  std::cout << mean_cpu_ms([&] { chart_local_files(files); }) << '\n';
}

void print_pairings() {
  SeededRng rng(1);
  const G1 p = Scalar::random(rng) * G1::generator();
  const G2 q = Scalar::random(rng) * G2::generator();
  while (std::cout) {
    CHECK(!pairing(p, q).is_one());  // warms the caches
    const std::clock_t begin = std::clock();
    CHECK(!pairing(p, q).is_one());
    std::cout << cpu_ms_since(begin) << '\n' << std::flush;
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
}

void print_oldest_proof(const std::filesystem::path& network) {
  const HistoryPlan plan(network);
  const sup::Genesis& genesis = plan.genesis();
  const ChainReader chains = must(ChainReader::open(plan.path(plan.at("doctor")), plan.passphrase()));
  NodeClient node(chains.member().credentials(), must(med_addresses(genesis, chains.network().med_nodes())), most_med_frame);
  std::size_t bytes = 0, requests = 0;
  const med::AnchoredClient::Ask ask = [&](const med::Request& request) -> Result<med::Response> {
    TRY(auto answer, node.ask<med::ClientResponse>(med::ClientRequest{0, request}, std::chrono::seconds(30)));
    bytes += encode(answer).size();
    ++requests;
    return std::move(answer.response);
  };
  med::AnchoredClient client({chains.committees(), genesis.med, genesis.first_mblock()}, genesis.first_mblock());
  const std::vector<TransactionHash> records = record_hashes(plan.record(plan.at("records").front()).bundle);
  const auto found = must(client.places(ask, records, std::get<med::Places>(must(ask(med::AskPlaces{{records}})))));
  CHECK(found.at(0).value().is_final);
  std::cout << nlohmann::json{{"bytes", bytes}, {"requests", requests}} << '\n';
}

}  // namespace caduceus::bench
