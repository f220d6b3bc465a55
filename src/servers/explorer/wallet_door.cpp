#include "servers/explorer/wallet_door.h"

#include <iostream>
#include <nlohmann/json.hpp>
#include <set>

#include "core/crypto/primitives/hash.h"
#include "host/net/callers.h"
#include "servers/http/page_responses.h"

namespace caduceus {
namespace {

using namespace std::chrono_literals;

constexpr auto to_connect = 3s, to_send = 5s, to_answer = 65s;  // a transaction may wait a minute for its block
constexpr auto before_probe = 1s, to_answer_probe = 5s;
constexpr auto one_look = 5ms;  // for which a new frame waits at most, while answers to others are awaited

constexpr std::string_view wallet_root = "/wallet", relay_path = "/wallet/relay", enrolling_at = "pkg@";
// A waiting room of 200 phones may be behind one address, and a wallet that is recovered asks for all its records.
constexpr RateLimits::Rate wallets_rate{80'000, 1000};
constexpr double costs_request = 1, costs_hello = 5;
constexpr double frame_bytes_a_token = 4096, file_bytes_a_token = 32'768;
constexpr std::string_view wallets_policy =
    "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' blob:; frame-src blob:; object-src 'none'; " "base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

// Only the worker may post to other gateways, and it has no page into which anything could be injected.
std::string policy_of_wallet_file(std::string_view path, bool is_local) {
  std::string policy(wallets_policy);
  if (!path.starts_with("/worker-")) return policy;
  policy += "; connect-src 'self' https://*:*/wallet/relay";
  return is_local ? policy + " http://127.0.0.1:*/wallet/relay http://localhost:*/wallet/relay" : policy;
}

// The relay takes no cookie or other credential, so it gives another origin nothing that a program could not get.
HttpResponse for_any_origin(HttpResponse response) {
  response.headers.emplace_back("Access-Control-Allow-Origin", "*");
  return response;
}

bool is_wallets(const HttpRequest& request) { return request.path == wallet_root || request.path.starts_with("/wallet/"); }

double cost_of_request(const HttpRequest& request) {
  const PageAsset* const file = find_asset("wallet", std::string_view(request.path).substr(wallet_root.size()));
  return costs_request + (file == nullptr ? 0 : static_cast<double>(file->plain.size()) / file_bytes_a_token);
}

HttpResponse turned_away(const HttpRequest& request, unsigned status, Wording why, std::initializer_list<Message::Value> with = {}) {
  return secured(problem(status, asked_language(request, Language::english), Message(why, with)));
}

// GatheredFrames answers a batch once each of its frames has been added, from any thread. It holds no more bytes than one
// answer may have.
class GatheredFrames {
 public:
  GatheredFrames(std::size_t count, std::function<void(HttpResponse)> answer) : answer_(std::move(answer)), missing_(count) {
    frames_.items.resize(count);
  }

  void add(std::size_t index, Bytes frame) {
    const std::scoped_lock lock(mutex_);
    if (frame.size() <= room_) {
      room_ -= frame.size();
      frames_.items[index].value = std::move(frame);
    }
    if (--missing_ == 0) answer_(secured(HttpResponse::of(200, "application/octet-stream", encode(frames_))));
  }

 private:
  std::mutex mutex_;
  std::function<void(HttpResponse)> answer_;
  door::BatchAnswers frames_;
  std::size_t missing_;
  std::size_t room_ = door::most_answer;
};

}  // namespace

DoorRelay::DoorRelay(ClientOptions server) : server_(std::move(server)), thread_([this](const std::stop_token& stop) { run(stop); }) {}

bool DoorRelay::pass(const ByteArray<8>& network, Bytes frame, Then then) {
  const std::scoped_lock lock(mutex_);
  const std::size_t weight = 1 + frame.size() / (128U << 10U);
  if (!shares_.take(to_hex(network), weight)) return false;
  open_.emplace(++last_, Open{std::move(then), Clock::now() + to_answer, to_hex(network), weight});
  unsent_.push_back(encode(door::Relayed{last_, network, {std::move(frame)}}));
  wake_.notify_one();
  return true;
}

bool DoorRelay::is_idle() {
  const std::scoped_lock lock(mutex_);
  return open_.empty();
}

void DoorRelay::run(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    std::unique_lock lock(mutex_);
    const bool was_idle = open_.empty();
    if (!wake_.wait(lock, stop, [this] { return !open_.empty(); })) return;
    const std::vector<Bytes> frames = std::exchange(unsent_, {});
    lock.unlock();
    if (was_idle && client_ && !client_->receive(0ms)) client_.reset();  // the server has closed it meanwhile
    if (was_idle || !client_) received_ = 0;  // the wait begins now
    const auto done = exchange(frames);
    if (!done) client_.reset();
    if (std::exchange(was_reached_, done.has_value()) && !done) std::clog << "door: " << done.error().message << '\n';
    give_up(done ? Clock::now() : Clock::time_point::max());
  }
}

Result<void> DoorRelay::exchange(const std::vector<Bytes>& frames) {
  if (!client_) {
    const auto began = Clock::now();
    if (began < next_attempt_) return failure("no answer in time"_t);
    auto connected = Client::connect(server_, to_connect);
    // Few wallets wait for a server that is away: after a vain attempt they are told so at once, for ten times as long.
    if (!connected) next_attempt_ = Clock::now() + 10 * (Clock::now() - began);
    TRY(client_, std::move(connected));
  }
  for (const Bytes& frame : frames) TRY_VOID(client_->send(frame, to_send));
  TRY(const auto came, client_->receive(one_look));
  if (!came) return check_alive();
  auto answer = decode<door::Relayed>(*came);
  if (!answer) return failure("{0}: {1}"_t, {server_.address, Failure::of(answer.error())});
  const std::scoped_lock lock(mutex_);
  finish(answer->number, std::move(answer->frame.value));
  return {};
}

Result<void> DoorRelay::check_alive() {
  const auto now = Clock::now();
  if (const std::uint64_t received = client_->traffic().received; std::exchange(received_, received) != received) {
    quiet_since_ = now;
    is_probed_ = false;
  }
  if (now < quiet_since_ + (is_probed_ ? to_answer_probe : before_probe)) return {};
  if (std::exchange(is_probed_, true)) return failure("{0}: {1}"_t, {server_.address, Failure("no answer in time"_t)});
  quiet_since_ = now;
  const door::Sealed of_no_session{{}, false, 0, {Bytes(1)}};
  return client_->send(encode(door::Relayed{0, {}, {encode(door::Request(of_no_session))}}), to_send);
}

void DoorRelay::finish(std::uint64_t number, std::optional<Bytes> answer) {
  const auto asked = open_.extract(number);
  if (!asked) return;
  shares_.give_back(asked.mapped().network, asked.mapped().weight);
  asked.mapped().then(std::move(answer));
}

void DoorRelay::give_up(Clock::time_point moment) {
  const std::scoped_lock lock(mutex_);
  while (!open_.empty() && open_.begin()->second.until <= moment) {
    finish(open_.begin()->first, std::nullopt);
    client_.reset();  // a server that has lost its power closes nothing
    moment = Clock::time_point::max();
  }
  if (open_.empty()) unsent_.clear();
}

WalletDoor::WalletDoor(Setting setting, HttpService& others, Rng& rng)
    : setting_(std::move(setting)), others_(others), limits_(16'384, wallets_rate, rng), salt_(rng.bytes<32>()) {}

tl::expected<std::uint64_t, HttpResponse> WalletDoor::admit(HttpRequest& request) {
  if (!is_wallets(request)) return others_.admit(request);
  const bool is_frame = request.path == relay_path;
  if (!limits_.take(request.from, cost_of_request(request), RateLimits::Moment::clock::now())) {
    return tl::unexpected(for_any_origin(turned_away(request, 429, "too many requests come from your address: wait a moment"_t)));
  }
  if (is_frame ? request.method != "POST" : !request.only_looks()) {
    return tl::unexpected(turned_away(request, 405, "{0} requires the method {1}"_t, {request.path, is_frame ? "POST" : "GET"}));
  }
  return is_frame ? door::most_request : 0;
}

void WalletDoor::serve(HttpRequest request, std::function<void(HttpResponse)> answer) {
  if (!is_wallets(request)) return others_.serve(std::move(request), std::move(answer));
  if (request.path == relay_path) return pass_on(request, [answer](HttpResponse response) { answer(for_any_origin(std::move(response))); });
  if (request.path == wallet_root) return answer(secured({303, {{"Location", "/wallet/"}}, {}, {}, false}));
  if (request.path == "/wallet/hospital.json") return answer(secured(json_response({{"records", setting_.records}})));
  request.path.erase(0, wallet_root.size());
  HttpResponse response = asset_response("wallet", request, asked_language(request, Language::english));
  response.headers.emplace_back("Content-Security-Policy", policy_of_wallet_file(request.path, setting_.is_local));
  answer(secured(std::move(response)));
}

void WalletDoor::update_servers() {
  const auto now = std::chrono::steady_clock::now();
  if (now < servers_due_) return;
  servers_due_ = now + 1s;
  servers_ = setting_.servers();
  std::set<std::pair<Subject, std::string>> used;
  for (const auto& [name, server] : servers_) used.emplace(server.subject, server.address);
  for (auto relay = relays_.begin(); relay != relays_.end();) {
    relay = !used.contains(relay->first) && relay->second.is_idle() ? relays_.erase(relay) : std::next(relay);
  }
}

void WalletDoor::pass_on(const HttpRequest& request, const std::function<void(HttpResponse)>& answer) {
  if (!limits_.take(request.from, static_cast<double>(request.body.size()) / frame_bytes_a_token, RateLimits::Moment::clock::now())) {
    return answer(turned_away(request, 429, "too many requests come from your address: wait a moment"_t));
  }
  std::string to = request.argument("to").value_or("");
  if (to == "ping") return answer(secured({204, {}, {}, {}, false}));
  update_servers();
  if (to == door::batch_name) return pass_batch(request, answer);
  const auto then = [answer](std::optional<Bytes> came) {
    const unsigned status = came ? 200 : 503;
    answer(secured(HttpResponse::of(status, "application/octet-stream", std::move(came).value_or(Bytes()))));
  };
  if (auto refusal = pass_frame(request, std::move(to), as_bytes(request.body), then)) answer(*std::move(refusal));
}

void WalletDoor::pass_batch(const HttpRequest& request, const std::function<void(HttpResponse)>& answer) {
  const auto batch = decode<door::Batch>(as_bytes(request.body));
  if (!batch) return answer(turned_away(request, 400, "the HTTP request is malformed"_t));
  if (!limits_.take(request.from, costs_request * static_cast<double>(batch->items.size()), RateLimits::Moment::clock::now())) {
    return answer(turned_away(request, 429, "too many requests come from your address: wait a moment"_t));
  }
  const auto gathered = std::make_shared<GatheredFrames>(batch->items.size(), answer);
  for (std::size_t i = 0; i < batch->items.size(); ++i) {
    const auto then = [gathered, i](std::optional<Bytes> came) { gathered->add(i, std::move(came).value_or(Bytes())); };
    if (pass_frame(request, batch->items[i].first.value, batch->items[i].second.value, then)) gathered->add(i, {});
  }
}

std::optional<HttpResponse> WalletDoor::pass_frame(const HttpRequest& request, std::string to, ByteView bytes, DoorRelay::Then then) {
  // A wallet does not know who enrols at its invitation's address: the hospital of that port, or else the authority.
  const bool enrols = to.starts_with(enrolling_at);
  if (enrols) to.erase(0, enrolling_at.size());
  if (enrols && !servers_.contains(to)) to = "pkg";
  const auto server = servers_.find(to);
  if (server == servers_.end()) return turned_away(request, 404, "there is nothing at {0}"_t, {request.path});
  const auto frame = decode<door::Request>(bytes);
  if (!frame) return turned_away(request, 400, "the HTTP request is malformed"_t);
  if (std::holds_alternative<door::Hello>(*frame) && !limits_.take(request.from, costs_hello, RateLimits::Moment::clock::now())) {
    return turned_away(request, 429, "too many requests come from your address: wait a moment"_t);
  }

  const Server& where = server->second;
  const std::pair name(where.subject, where.address);
  if (!relays_.contains(name)) {
    relays_.emplace(name, ClientOptions{where.address, setting_.hospital.copy(), where.subject, door::most_answer, {}, true});
  }
  ByteArray<8> network;
  std::copy_n(hash({salt_, as_bytes(caller_network(request.from))}).begin(), network.size(), network.begin());
  if (!relays_.at(name).pass(network, encode(*frame), std::move(then)))
    return turned_away(request, 429, "the server is busy: try again in a moment"_t);
  return std::nullopt;
}

}  // namespace caduceus
