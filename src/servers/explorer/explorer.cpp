#include "servers/explorer/explorer.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <cctype>
#include <iostream>
#include <nlohmann/json.hpp>

#include "client/operation/report.h"
#include "host/net/callers.h"
#include "host/runtime/runtime.h"
#include "host/runtime/system.h"
#include "servers/explorer/rate_limits.h"
#include "servers/http/page_responses.h"

namespace caduceus {
namespace {

using nlohmann::json;

constexpr std::string_view root = "/chain", json_ending = ".json";
constexpr std::size_t buckets = 16'384;
// What a request costs of its address's tokens. Files and the overview come from memory, and a whole waiting room asks for them.
constexpr double costs_page = 0.1, costs_reading = 2, costs_search = 5;

Language language_for(const HttpRequest& request) {
  const std::string_view asked = request.header("accept-language");
  return asked.find("zh") < asked.find("en") ? Language::chinese : Language::english;
}

bool is_below_root(std::string_view path) {
  return path == root || path.starts_with("/chain/") || path == std::string(root) + std::string(json_ending);
}

bool wants_json(const HttpRequest& request) {
  const std::string_view accepted = request.header("accept");
  const bool is_program =
      accepted.find("application/json") != std::string_view::npos && accepted.find("text/html") == std::string_view::npos;
  return is_below_root(request.path) && (is_program || request.path.ends_with(json_ending));
}

// Returns the parts of a path below /chain, without its ending: of "/chain/med/481.json" these are "med" and "481".
std::vector<std::string> parts_of(std::string_view path) {
  if (path.ends_with(json_ending)) path.remove_suffix(json_ending.size());
  path.remove_prefix(std::min(path.size(), root.size()));
  std::vector<std::string> parts;
  while (!path.empty()) {
    path.remove_prefix(1);
    const std::string_view part = path.substr(0, path.find('/'));
    if (!part.empty()) parts.emplace_back(part);
    path.remove_prefix(part.size());
  }
  return parts;
}

std::optional<Height> height_in(const std::string& text) {
  constexpr std::size_t most_digits = 15;  // JavaScript counts as far
  const bool is_number = !text.empty() && text.size() <= most_digits && text.find_first_not_of("0123456789") == std::string::npos;
  return is_number ? std::optional(Height(std::stoull(text))) : std::nullopt;
}

std::optional<Bytes32> hash_in(const std::string& text) {
  const auto bytes = from_hex(text);
  const auto hash = bytes ? decode<Bytes32>(*bytes) : reject(Reject::too_short);
  return hash ? std::optional(*hash) : std::nullopt;
}

// Answers with a body that a browser may keep: for ever, or until it asks whether there is another.
// Only an address that names the network lasts, since another network may later be served under the same host name.
HttpResponse cached(const HttpRequest& request, HttpResponse response, bool is_lasting) {
  const std::string tag = to_hex(ByteView(sha256(as_bytes(response.body))).first(8));
  response.headers.emplace_back("Cache-Control",
                                is_lasting && request.argument("network") ? "public, max-age=31536000, immutable" : "no-cache");
  response.headers.emplace_back("Vary", "Accept");
  return tagged(request, std::move(response), tag);
}

HttpResponse json_text(const std::shared_ptr<const std::string>& text) {
  return {200, {{"Content-Type", "application/json"}}, *text, text, false};
}

HttpResponse refused(const HttpRequest& request, unsigned status, Wording why, std::initializer_list<Message::Value> with = {}) {
  HttpResponse response = problem(status, language_for(request), Message(why, with));
  if (status == 429 || status == 503) response.headers.emplace_back("Retry-After", "5");
  return secured(std::move(response));
}

HttpResponse unreadable(const HttpRequest& request, const Failure& why) {
  std::clog << "chain: " << why.message << '\n';
  return refused(request, 503, "the chains cannot be read just now: try again in a moment"_t);
}

// Returns what stands at a path below /chain. Nothing: no such path, or nothing is there.
Result<PublicPage> page_at(const ChainView& view, const std::vector<std::string>& parts, const std::string& wanted) {
  const std::string& what = parts.front();
  if (what == "search") {
    TRY(nlohmann::json found, search_chains(view, wanted));
    if (found.is_null()) return PublicPage{};
    return PublicPage{std::make_shared<const nlohmann::json>(nlohmann::json{{"found", std::move(found)}}), false};
  }
  const auto height = parts.size() > 1 ? height_in(parts[1]) : std::nullopt;
  const auto hash = hash_in(parts.back());
  if (what == "record" && parts.size() == 2 && hash) return record_page(view, *hash);
  if (what == "sup" && parts.size() == 2 && height) return sblock_page(view, *height);
  if (what != "med" || !height) return PublicPage{};
  if (parts.size() == 2) return mblock_page(view, *height);
  if (parts.size() == 3 && hash) return mblock_page(view, *height, hash);
  return parts.size() == 3 && parts[2] == "receipt" ? receipt_parts(view, *height) : Result<PublicPage>(PublicPage{});
}

constexpr std::size_t longest_query = 100;         // no name and no hash is longer

std::string trimmed(std::string_view text) {
  std::string plain;
  for (const char one : text.substr(0, longest_query)) {
    if (std::isspace(static_cast<unsigned char>(one)) == 0) plain += static_cast<char>(std::tolower(static_cast<unsigned char>(one)));
  }
  return plain;
}

json found_block(const char* chain, Height height) { return {{"chain", chain}, {"height", height.value()}}; }

// `chain` is "med", "sup", or empty for both.
Result<json> find_number(const ChainView& view, Height height, std::string_view chain) {
  json found = json::array();
  const bool is_open = std::ranges::any_of(view.open(), [&](const ChainView::OpenBlock& one) { return one.header.height == height; });
  if (chain != "sup" && (is_open || height <= view.final_height())) found.push_back(found_block("med", height));
  TRY(const auto sblock, view.sblock_header(height));
  if (chain != "med" && sblock) found.push_back(found_block("sup", height));
  return found;
}

Result<json> find_hash(const ChainView& view, const Bytes32& hash) {
  json found = json::array();
  TRY(const auto block, view.mblock_header(hash));
  if (block) {
    found.push_back(found_block("med", block->height));
    found.back()["hash"] = to_hex(hash);
  }
  TRY(const auto with_record, view.blocks_with(hash));
  if (!with_record.empty()) found.push_back({{"record", to_hex(hash)}});
  const auto committed = view.newest() ? view.state()->committed(hash) : std::nullopt;
  if (committed) found.push_back(found_block("sup", committed->height));
  return found;
}

}  // namespace

Result<Overview::Kept> Overview::blocks_of(const ChainView& view, Height height) {
  if (const auto found = blocks_.find(height); found != blocks_.end()) return found->second;
  TRY(const PublicPage blocks, mblocks_at(view, height));
  if (blocks.is_lasting) blocks_.emplace(height, blocks.content);
  return blocks.content;
}

Result<Overview::Kept> Overview::emergencies_of(const ChainView& view, std::uint64_t day, Time now) {
  Day& kept = days_[day];
  if (kept.counts && (kept.is_over || distance(kept.counted, now) < recount)) return kept.counts;
  TRY(json counts, emergencies_on(view, day));
  for (json& one : counts) one["day"] = day * day_length;
  const bool is_over = view.newest() && view.newest()->block.time.value() / day_length > day;
  kept = {std::make_shared<const json>(std::move(counts)), now, is_over};
  return kept.counts;
}

Result<json> Overview::draw(const ChainView& view, Time now) {
  Height top = view.final_height();
  for (const ChainView::OpenBlock& one : view.open()) {
    if (one.is_best) top = std::max(top, one.header.height);
  }
  json blocks = json::array();
  for (std::uint64_t below = 0; below < heights && below <= top.value(); ++below) {
    TRY(const Kept some, blocks_of(view, Height(top.value() - below)));
    blocks.insert(blocks.end(), some->begin(), some->end());
  }
  while (blocks_.size() > heights) blocks_.erase(blocks_.begin());

  json emergencies = json::array();
  const std::uint64_t today = now.value() / day_length;
  for (std::uint64_t day = today - std::min(today, days - 1); day <= today; ++day) {
    TRY(const Kept some, emergencies_of(view, day, now));
    emergencies.insert(emergencies.end(), some->begin(), some->end());
  }
  while (days_.size() > days) days_.erase(days_.begin());

  TRY(json hospitals, hospitals_now(view));
  json sup;
  if (view.newest()) sup = {{"height", view.newest()->block.height.value()}, {"time", view.newest()->block.time.value()}};
  return json{{"consortium", genesis_.name.value},
              {"network", to_hex(genesis_.network())},
              {"hospital", hospital_},
              {"interval", genesis_.med.interval},
              {"sup", std::move(sup)},
              {"final", view.final_height().value()},
              {"blocks", std::move(blocks)},
              {"hospitals", std::move(hospitals)},
              {"emergencies", std::move(emergencies)}};
}

Result<json> search_chains(const ChainView& view, std::string_view text) {
  const std::string wanted = trimmed(text);
  if (const auto hash = hash_in(wanted)) return find_hash(view, *hash);
  for (const Seat& one : view.committees().newest().seats) {
    if (one.hospital.name.value == wanted) return json::array({json{{"hospital", wanted}}});
  }
  // The pages call a block "MED block 213" or "MED 区块 213".
  const std::string chain = wanted.starts_with("med") || wanted.starts_with("sup") ? wanted.substr(0, 3) : "";
  for (const std::string& name : {chain, chain + "block", chain + "区块"}) {
    const auto height = wanted.starts_with(name) ? height_in(wanted.substr(name.size())) : std::nullopt;
    if (height) return find_number(view, *height, chain);
  }
  return json();
}

Explorer::Explorer(const Source& source, Rng& rng)
    : source_(source),
      genesis_(encode(source.genesis)),
      network_(to_hex(source.genesis.network())),
      limits_(buckets, {}, rng),
      committees_(source.genesis.committees()),
      overview_(source_.genesis, source_.hospital) {
  boost::asio::post(reader_, lower_priority);
}

void Explorer::stop() {
  reader_.stop();
  reader_.join();
}

tl::expected<std::uint64_t, HttpResponse> Explorer::admit(HttpRequest& request) {
  const bool is_search = request.path.starts_with("/chain/search");
  const bool is_reading = wants_json(request) && !parts_of(request.path).empty();
  const double cost = is_search ? costs_search : is_reading ? costs_reading : costs_page;
  if (!limits_.take(request.from, cost, RateLimits::Moment::clock::now()))
    return tl::unexpected(refused(request, 429, "too many requests come from your address: wait a moment"_t));
  if (request.path.empty()) return tl::unexpected(refused(request, 400, "the HTTP request is malformed"_t));
  if (!request.only_looks()) return tl::unexpected(refused(request, 405, "{0} requires the method {1}"_t, {request.path, "GET"}));
  return 0;
}

HttpResponse Explorer::refuse(const HttpRequest& request, unsigned status) {
  if (status == 413) return refused(request, status, "the request is too large for this address"_t);
  return refused(request, status, status == 431 ? "the request's header is too long"_t : "the HTTP request is malformed"_t);
}

void Explorer::serve(HttpRequest request, std::function<void(HttpResponse)> answer) {
  if (request.path == "/") return answer(secured({303, {{"Location", std::string(root)}}, {}, {}, false}));
  if (request.argument("network").value_or(network_) != network_)
    return answer(refused(request, 404, "there is no such block here, or not any more"_t));
  if (request.path == "/chain/genesis") {
    return answer(secured(cached(request, HttpResponse::of(200, "application/octet-stream", genesis_), true)));
  }
  if (!wants_json(request)) {
    const Language language = language_for(request);
    if (is_below_root(request.path)) request.path = "/";  // one page draws all of them
    HttpResponse response = asset_response("chain", request, language);
    response.headers.emplace_back("Vary", "Accept");
    return answer(secured(std::move(response)));
  }
  if (const std::scoped_lock lock(mutex_); !waiting_.take(caller_network(request.from))) {
    return answer(refused(request, 429, "the server is busy: try again in a moment"_t));
  }
  boost::asio::post(reader_, [this, request = std::move(request), answer = std::move(answer)] {
    answer(secured(answer_to(request)));
    const std::scoped_lock lock(mutex_);
    waiting_.give_back(caller_network(request.from));
  });
}

HttpResponse Explorer::answer_to(const HttpRequest& request) {
  const std::vector<std::string> parts = parts_of(request.path);
  std::string path;
  for (const std::string& part : parts) path += "/" + part;
  if (const auto kept = kept_.find(path); kept != kept_.end()) return cached(request, json_text(kept->second), true);
  if (parts.empty()) {
    const auto text = first_page();
    return text ? cached(request, json_text(*text), false) : unreadable(request, text.error());
  }
  if (path == "/hospitals" && source_.profiles) {
    auto text = source_.profiles();
    if (!text) return unreadable(request, text.error());
    return cached(request, json_text(std::make_shared<const std::string>(*std::move(text))), false);
  }
  const auto view = look();
  if (!view) return unreadable(request, view.error());
  const auto found = page_at(*view, parts, request.argument("q").value_or(""));
  if (!found) return unreadable(request, found.error());
  if (!found->content)
    return refused(request, 404,
                   parts.front() == "search" ? "search for a block's number, a hash of 64 digits, or a hospital's name"_t
                                             : "there is no such block here, or not any more"_t);
  const auto text = std::make_shared<const std::string>(json_line(*found->content));
  if (found->is_lasting) keep(path, text);
  return cached(request, json_text(text), found->is_lasting);
}

Result<ChainView> Explorer::look() {
  auto view = ChainView::take(source_.sup, source_.med, committees_, source_.folder);
  if (view) committees_ = view->committees();
  return view;
}

Result<Explorer::Text> Explorer::first_page() {
  const Time now = wall_clock();
  if (drawn_ && distance(drawn_at_, now) < fresh) return drawn_;
  TRY(const ChainView view, look());
  TRY(nlohmann::json drawn, overview_.draw(view, now));
  TRY(drawn["recent"]["med"], recent_mblocks_.search(view));
  TRY(drawn["recent"]["sup"], recent_sblocks_.search(view));
  drawn_at_ = now;
  return drawn_ = std::make_shared<const std::string>(json_line(drawn));
}

void Explorer::keep(const std::string& path, const Text& text) {
  if (kept_bytes_ + text->size() > most_kept) {
    kept_.clear();
    kept_bytes_ = 0;
  }
  if (text->size() > most_kept) return;
  kept_bytes_ += text->size();
  kept_.emplace(path, text);
}

}  // namespace caduceus
