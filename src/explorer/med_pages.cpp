#include "explorer/med_pages.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "core/chain/sup_body.h"
#include "core/sup/commit_search.h"

namespace caduceus {

using nlohmann::json;

namespace {

struct ShownBlock {
  MblockHash hash{};
  MblockHeader header;
  const char* state = "";  // "final", "best", "open", "lost"
};

PublicPage page_of(json content, bool is_lasting = false) { return {std::make_shared<const json>(std::move(content)), is_lasting}; }

// Adds the blocks of this height that SUP observed shortly before it confirmed another branch.
Result<void> add_lost(const ChainView& view, Height height, const MblockHash& winner, const SupHeader& anchoring,
                      std::vector<ShownBlock>& found) {
  constexpr std::uint64_t shortly = 16;  // Sblocks; the next one after the first that observes a block confirms a branch
  const std::uint64_t end = anchoring.height.value();
  for (std::uint64_t at = end > shortly ? end - shortly : 1; at < end; ++at) {
    TRY(const auto block, view.sblock(Height(at)));
    if (!block || block->body.value.empty()) continue;
    const auto body = decode_body(block->body.value);
    if (!body) return failure("block {0} of SUP cannot be read", {std::to_string(at)});
    for (const MblockHeader& header : body->observed.items) {
      const MblockHash hash = mblock_hash(header);
      if (header.height != height || hash == winner || std::ranges::find(found, hash, &ShownBlock::hash) != found.end()) continue;
      found.push_back({hash, header, "lost"});
    }
  }
  return {};
}

// Returns the blocks of a height, the one that counts first. A lost branch may have been longer than one block: then it
// lost when its lowest block did.
Result<std::vector<ShownBlock>> blocks_at(const ChainView& view, Height height) {
  constexpr std::uint64_t longest_lost = 4;
  std::vector<ShownBlock> found;
  if (height > view.final_height()) {
    for (const ChainView::OpenBlock& one : view.open()) {
      if (one.header.height == height) found.push_back({one.hash, one.header, one.is_best ? "best" : "open"});
    }
    std::ranges::stable_partition(found, [](const ShownBlock& one) { return std::string_view(one.state) == "best"; });
    return found;
  }
  for (std::uint64_t below = 0; below < longest_lost && below < std::max<std::uint64_t>(height.value(), 1); ++below) {
    TRY(const auto hash, view.final_at(Height(height.value() - below)));
    if (!hash) return failure("the store has lost the final block of height {0}", {std::to_string(height.value() - below)});
    TRY(const auto header, view.mblock_header(*hash));
    if (!header) return failure("the store lacks the header of block {0}", {to_hex(*hash)});
    if (below == 0) found.push_back({*hash, *header, "final"});
    if (header->height == Height(0)) break;
    TRY(const auto anchoring, sup::find_anchoring(*header, [&](Height at) { return view.sblock_header(at); }));
    if (anchoring) TRY_VOID(add_lost(view, height, found.front().hash, *anchoring, found));
  }
  return found;
}

// Counts the records of each hospital, and all else. Null: the block's body is gone, or it never had one.
Result<json> contents_of(const ChainView& view, const ShownBlock& block) {
  TRY(const auto body, view.mblock_body(block.hash));
  if (!body) return json();
  std::map<std::string, std::size_t> by_hospital;
  std::size_t records = 0;
  for (const Bundle& bundle : body->bundles.items) {
    by_hospital[bundle.hospital.name.value] += bundle.records();
    records += bundle.records();
  }
  json hospitals = json::array();
  for (const auto& [hospital, count] : by_hospital) hospitals.push_back({{"hospital", hospital}, {"records", count}});
  return json{{"records", records},
              {"by_hospital", std::move(hospitals)},
              {"calls", body->calls.items.size()},
              {"evidence", body->evidence.items.size()}};
}

json line_of(const ShownBlock& block) {
  const MblockHeader& header = block.header;
  return {{"height", header.height.value()}, {"hash", to_hex(block.hash)},       {"previous", to_hex(header.previous)},
          {"time", header.time.value()},     {"miner", header.miner.name.value}, {"state", block.state}};
}

struct Confirmed {
  json by;  // null unless the block is final
  bool is_lasting = false;
};
Result<Confirmed> confirmed(const ChainView& view, const ShownBlock& block) {
  if (std::string_view(block.state) != "final") return Confirmed{};
  if (block.header.height == Height(0)) return Confirmed{{}, true};
  TRY(const PublicPage by, confirmation_of(view, block.header));
  return by.content ? Confirmed{*by.content, by.is_lasting} : Confirmed{};
}

}  // namespace

Result<PublicPage> mblock_page(const ChainView& view, Height height, const std::optional<MblockHash>& which) {
  TRY(const auto blocks, blocks_at(view, height));
  const auto shown = which ? std::ranges::find(blocks, *which, &ShownBlock::hash) : blocks.begin();
  if (shown == blocks.end()) return PublicPage{};
  TRY(const json contents, contents_of(view, *shown));
  // What became of a lost block follows from the one that took its place.
  TRY(Confirmed confirmation, confirmed(view, blocks.front()));
  json others = json::array();
  for (const ShownBlock& one : blocks) {
    if (one.hash != shown->hash) others.push_back(line_of(one));
  }
  json content = line_of(*shown);
  content["chain"] = "med";
  content["contents"] = contents;
  content["confirmed_by"] = std::move(confirmation.by);
  content["others"] = std::move(others);
  content["sblock"] = shown->header.sblock_height.value();
  content["target"] = to_hex(shown->header.target);
  content["header"] = to_hex(encode(shown->header));
  return page_of(std::move(content), confirmation.is_lasting);
}

Result<PublicPage> mblocks_at(const ChainView& view, Height height) {
  TRY(const auto blocks, blocks_at(view, height));
  bool is_lasting = false;
  json lines = json::array();
  for (const ShownBlock& one : blocks) {
    TRY(const json contents, contents_of(view, one));
    TRY(Confirmed confirmation, confirmed(view, one));
    is_lasting = is_lasting || confirmation.is_lasting;
    json line = line_of(one);
    line["records"] = contents.is_null() ? json() : contents["records"];
    line["confirmed_by"] = std::move(confirmation.by);
    lines.push_back(std::move(line));
  }
  return page_of(std::move(lines), is_lasting);
}

Result<PublicPage> record_page(const ChainView& view, const TransactionHash& htxm) {
  TRY(const auto hashes, view.blocks_with(htxm));
  json blocks = json::array();
  bool is_lasting = false;
  for (const MblockHash& hash : hashes) {
    TRY(const auto header, view.mblock_header(hash));
    if (!header) continue;
    const bool is_final = header->height <= view.final_height();  // what lost is not kept
    is_lasting = is_lasting || is_final;
    blocks.push_back({{"height", header->height.value()}, {"hash", to_hex(hash)}, {"time", header->time.value()}, {"final", is_final}});
  }
  if (blocks.empty()) return PublicPage{};
  return page_of({{"record", to_hex(htxm)}, {"blocks", std::move(blocks)}}, is_lasting);
}

Result<PublicPage> receipt_parts(const ChainView& view, Height height) {
  constexpr std::uint64_t most_above = 2000;
  if (height > view.final_height() || height == Height(0)) return PublicPage{};
  const auto final_header = [&](Height at) -> Result<MblockHeader> {
    TRY(const auto hash, view.final_at(at));
    TRY(const auto header, hash ? view.mblock_header(*hash) : Result<std::optional<MblockHeader>>(std::nullopt));
    if (!header) return failure("the store has lost the final block of height {0}", {std::to_string(at.value())});
    return *header;
  };
  const sup::HeaderAt sblock_at = [&](Height at) { return view.sblock_header(at); };
  TRY(const MblockHeader block, final_header(height));
  TRY(const auto anchoring, sup::find_anchoring(block, sblock_at));
  std::optional<CommitProof> proof;
  if (anchoring) {
    TRY(proof, sup::prove_commit(anchoring->height, view.committees().commit_depth(), sblock_at));
  }
  const bool is_lasting = proof.has_value();
  if (!proof) proof = view.newest();
  const std::uint64_t anchored = proof ? proof->block.roots.anchor_height.value() : 0;
  // MED's moment may be a little older than SUP's.
  const bool is_near = anchored >= height.value() && anchored - height.value() <= most_above && anchored <= view.final_height().value();
  if (!is_near) return PublicPage{};
  json above = json::array();
  for (Height at = height + 1; at.value() <= anchored; ++at) {
    TRY(const MblockHeader header, final_header(at));
    above.push_back(to_hex(encode(header)));
  }
  json epochs = json::array();
  for (EpochNumber epoch = 1; epoch <= std::min(epoch_of(proof->block.view), view.committees().epoch()); ++epoch) {
    epochs.push_back(to_hex(encode(*view.committees().at(epoch).began)));
  }
  return page_of({{"above", std::move(above)}, {"anchor", to_hex(encode(*proof))}, {"epochs", std::move(epochs)}}, is_lasting);
}

}  // namespace caduceus
