// Reads much of MED in few round trips (MedReader of chain_reader.h).
#include <numeric>

#include "client/network/chain_reader.h"
#include "core/med/message.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

// Wave answers requests that were answered before, and gathers the others.
class Wave {
 public:
  Result<med::Response> operator()(const med::Request& request) {
    const Bytes key = encode(request);
    if (const auto found = answers_.find(key); found != answers_.end()) return found->second;
    const auto* const question = std::get_if<med::Question>(&request);
    const bool is_large = question != nullptr && std::holds_alternative<med::AskHeaders>(*question);
    if (!gathered_.contains(key) && (!is_large || large_++ < most_large)) gathered_.emplace(key, request);
    ++misses_;
    return tl::unexpected(Failure(std::string()));
  }
  [[nodiscard]] std::size_t misses() const { return misses_; }

  // A node drops a state when its anchor moves, so the newest anchor is asked for each time, after all else.
  [[nodiscard]] std::vector<med::ClientRequest> take_requests() {
    const med::Request newest_anchor = med::Question(med::AskAnchor{Height(UINT64_MAX)});
    gathered_.erase(encode(newest_anchor));
    std::vector<med::ClientRequest> all;
    for (auto& [key, request] : std::exchange(gathered_, {})) all.push_back({0, std::move(request)});
    all.push_back({0, newest_anchor});
    large_ = 0;
    return all;
  }
  void add(const med::Request& request, med::Response response) { answers_.insert_or_assign(encode(request), std::move(response)); }

 private:
  static constexpr std::size_t most_large = 12;  // lists of headers, which have to fit a node's queue for one client

  std::map<Bytes, med::Response> answers_;
  std::map<Bytes, med::Request> gathered_;
  std::size_t large_ = 0;
  std::size_t misses_ = 0;
};

// Asks for the headers above a record's block in the same wave as for the certificate that they lead to.
void ask_headers_early(const med::AnchoredClient::Ask& ask, const TransactionHash& htxm) {
  const auto response = ask(med::AskPlace{htxm});
  const auto* const place = response ? std::get_if<med::Place>(&*response) : nullptr;
  if (place != nullptr && place->is_final) static_cast<void>(ask(med::Question(med::AskHeaders{{{mblock_hash(place->header)}}})));
}

}  // namespace

NodeClient& MedReader::client_of(Node& node) const {
  if (!node.client) node.client.emplace(chains_.member().credentials(), std::vector{node.where}, med::most_message_bytes);
  return *node.client;
}

Result<unsigned> MedReader::connect(Node& node) {
  const auto connected = client_of(node).protocol();
  if (connected) return *connected;
  node.client.reset();
  node.is_silent = true;
  return tl::unexpected(connected.error());
}

void MedReader::connect_ahead(const Identity& hospital) {
  if (!client_) begin();
  for (Node& node : nodes_) {
    if (node.where.identity == hospital && !node.is_silent && !node.has_lied) client_of(node).connect_ahead();
  }
}

Result<std::vector<med::ClientResponse>> MedReader::ask_all(Node& node, const std::vector<med::ClientRequest>& requests) {
  // A node that does not answer costs one attempt to connect.
  TRY_VOID(connect(node));
  if (requests.size() == 1) {
    TRY(med::Response response, ask(node, requests.front().request));
    return std::vector{med::ClientResponse{0, std::move(response)}};
  }
  auto answers = node.client.value().ask_all<med::ClientResponse>(requests, std::chrono::seconds(10));
  if (!answers) node.client.reset();
  node.is_silent = !answers;
  return answers;
}

// A task that lacks an answer fails, and is run again from its beginning once the answer is there.
Result<void> MedReader::run_together(Node& node, std::size_t count, const Task& task) {
  constexpr std::size_t at_once = 128, most_waves = 64;
  for (std::size_t first = 0; first < count; first += at_once) {
    std::vector<std::size_t> open(std::min(at_once, count - first));
    std::iota(open.begin(), open.end(), first);
    Wave wave;
    for (std::size_t waves = 0;; ++waves) {
      for (const std::size_t one : std::exchange(open, {})) {
        const std::size_t before = wave.misses();
        const Result<void> done = task(one, std::ref(wave));
        if (wave.misses() == before) TRY_VOID(done);
        if (wave.misses() > before) open.push_back(one);
      }
      if (open.empty()) break;
      if (waves == most_waves) return failure("it does not have that, or is withholding it");
      const std::vector<med::ClientRequest> requests = wave.take_requests();
      TRY(std::vector<med::ClientResponse> answers, ask_all(node, requests));
      for (std::size_t i = 0; i < requests.size(); ++i) wave.add(requests[i].request, std::move(answers[i].response));
    }
  }
  return {};
}

void MedReader::prefer(const std::optional<Identity>& hospital) {
  const auto found = std::ranges::find_if(nodes_, [&](const Node& node) { return node.where.identity == hospital; });
  if (found != nodes_.end()) std::rotate(nodes_.begin(), found, found + 1);
}

bool MedReader::is_anchor_fresh() const { return client_.value().as_of() + request_window >= wall_clock(); }

Result<std::vector<std::optional<Bytes>>> MedReader::states(std::span<const Bytes> keys) {
  if (!client_) begin();
  prefer(chains_.home());
  const Height before = client_.value().known().height;
  std::vector<std::optional<Bytes>> values;
  const Step at_once = [&](const Asker& node) -> Result<bool> {
    TRY(values, states_at_once(node, keys));
    return false;
  };
  TRY_VOID(ask_around(at_once));
  if (values.size() != keys.size() || (!has_advanced_ && !is_anchor_fresh())) {
    TRY(values, states_in_steps(keys));
  }
  TRY_VOID(keep_anchor(before));
  return values;
}

Result<std::vector<std::optional<Bytes>>> MedReader::states_at_once(const Asker& node, std::span<const Bytes> keys) {
  std::vector<std::optional<Bytes>> values;
  TRY(const unsigned protocol, connect(node.node));
  if (protocol < 3) return values;
  std::vector<med::ClientRequest> requests;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (i % med::AskAnchoredStates::most == 0) requests.push_back({0, med::AskAnchoredStates{}});
    std::get<med::AskAnchoredStates>(requests.back().request).keys.items.push_back({keys[i]});
  }
  TRY(const auto answers, ask_all(node.node, requests));
  for (std::size_t i = 0; i < requests.size(); ++i) {
    TRY(auto some, client_.value().states(node, std::get<med::AskAnchoredStates>(requests[i].request), answers[i].response));
    std::ranges::move(some, std::back_inserter(values));
  }
  return values;
}

Result<std::vector<std::optional<Bytes>>> MedReader::states_in_steps(std::span<const Bytes> keys) {
  if (!std::exchange(has_advanced_, true)) {
    const Step advance = [&](const Asker& node) -> Result<bool> {
      TRY_VOID(client_.value().advance(node));
      return !is_anchor_fresh();
    };
    TRY_VOID(ask_around(advance));
  }
  std::vector<std::optional<Bytes>> values(keys.size());
  const Task read = [&](std::size_t i, const med::AnchoredClient::Ask& ask) -> Result<void> {
    auto value = client_.value().state(ask, keys[i]);
    if (!value) static_cast<void>(client_.value().fetch_anchor(ask));  // in the same wave; state() reports what fails
    TRY(values[i], std::move(value));
    return {};
  };
  const Step step = [&](const Asker& node) -> Result<bool> {
    TRY_VOID(run_together(node.node, keys.size(), read));
    return false;
  };
  TRY_VOID(ask_around(step));
  return values;
}

Result<std::vector<std::optional<med::Place>>> MedReader::find(std::span<const TransactionHash> records, const Identity& keeper) {
  if (!client_) begin();
  prefer(chains_.home());
  prefer(keeper);
  std::vector<std::optional<med::Place>> places(records.size());
  const auto is_final = [](const std::optional<med::Place>& place) { return place && place->is_final; };
  const Task look = [&](std::size_t i, const med::AnchoredClient::Ask& ask) -> Result<void> {
    if (is_final(places[i])) return {};
    auto found = client_.value().find(ask, records[i]);
    if (!found && found.error().reason.empty()) ask_headers_early(ask, records[i]);
    TRY(auto shown, std::move(found));
    if (shown) places[i] = std::move(shown);
    return {};
  };
  const Step step = [&](const Asker& node) -> Result<bool> {
    TRY_VOID(run_together(node.node, records.size(), look));
    return !std::ranges::all_of(places, is_final) && node.node.where.identity != chains_.home();
  };
  TRY_VOID(ask_around(step));
  return places;
}

}  // namespace caduceus
