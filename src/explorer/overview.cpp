#include "explorer/overview.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <nlohmann/json.hpp>

namespace caduceus {

using nlohmann::json;

namespace {

constexpr std::size_t longest_text = 100;         // no name and no hash is longer

std::string trimmed(std::string_view text) {
  std::string plain;
  for (const char one : text.substr(0, longest_text)) {
    if (std::isspace(static_cast<unsigned char>(one)) == 0) plain += static_cast<char>(std::tolower(static_cast<unsigned char>(one)));
  }
  return plain;
}

json found_block(const char* chain, Height height) { return {{"chain", chain}, {"height", height.value()}}; }

Result<json> find_number(const ChainView& view, Height height) {
  json found = json::array();
  const bool is_open = std::ranges::any_of(view.open(), [&](const ChainView::OpenBlock& one) { return one.header.height == height; });
  if (is_open || height <= view.final_height()) found.push_back(found_block("med", height));
  TRY(const auto sblock, view.sblock_header(height));
  if (sblock) found.push_back(found_block("sup", height));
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
  std::uint64_t number = 0;
  const char* const end = wanted.data() + wanted.size();
  const auto [stopped, error] = std::from_chars(wanted.data(), end, number);
  if (!wanted.empty() && stopped == end && error == std::errc()) return find_number(view, Height(number));
  const auto bytes = from_hex(wanted);
  const auto hash = bytes ? decode<Bytes32>(*bytes) : reject(Reject::too_short);
  if (hash) return find_hash(view, *hash);
  for (const Seat& one : view.committees().newest().seats) {
    if (one.hospital.name.value == wanted) return json::array({json{{"hospital", wanted}}});
  }
  return json();
}

}  // namespace caduceus
