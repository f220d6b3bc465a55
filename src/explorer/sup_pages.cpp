#include "explorer/sup_pages.h"

#include <map>
#include <nlohmann/json.hpp>

#include "core/chain/sup_body.h"
#include "core/sup/commit_search.h"

namespace caduceus {

using nlohmann::json;

namespace {

sup::HeaderAt headers_of(const ChainView& view) {
  return [&view](Height height) { return view.sblock_header(height); };
}

// Returns the certificate over a committed block, which the next one has. Of the newest the next one may still be
// another. The last block of an epoch has that of the closing blocks above it.
Result<std::optional<QuorumCertificate>> certificate_over(const ChainView& view, Height height) {
  TRY(const auto next, view.sblock_header(height + 1));
  const EpochNumber epoch = next ? std::min(epoch_of(next->view), view.committees().epoch()) : 0;
  if (epoch > 0 && is_first_of_epoch(next->justify.view)) return view.committees().at(epoch).began->proof.qc;
  if (next) return next->justify;
  if (!view.newest() || view.newest()->block.height != height) return std::nullopt;
  return view.newest()->certificate();
}

// Counts transactions by the names of their kinds.
json count_kinds(const SupBody& body) {
  constexpr std::array<const char*, 8> kinds{"emergencies", "revocations",      "disputes", "answers",
                                             "accounts",    "patient_accounts", "members",  "custody"};
  static_assert(std::variant_size_v<SupTransaction> == kinds.size());
  std::array<std::size_t, kinds.size()> counts{};
  for (const SupTransaction& one : body.transactions.items) ++counts.at(one.index());
  json all = json::object();
  for (std::size_t i = 0; i < kinds.size(); ++i) all[kinds.at(i)] = counts.at(i);
  return all;
}

// Returns the lowest Sblock that is kept and not before this time, by steps that double from the newest one down.
Result<Height> first_since(const ChainView& view, Time since) {
  const auto is_before = [&](Height height) -> Result<bool> {
    TRY(const auto header, view.sblock_header(height));
    return !header || header->time < since;
  };
  Height from = view.newest()->block.height + 1, below(0);  // what is sought lies above `below`, and not above `from`
  for (std::uint64_t step = 1; from.value() > step; step *= 2) {
    const Height at(from.value() - step);
    TRY(const bool is_too_old, is_before(at));
    if (is_too_old) {
      below = at;
      break;
    }
    from = at;
  }
  while (from.value() - below.value() > 1) {
    const Height middle = below + (from.value() - below.value()) / 2;
    TRY(const bool is_too_old, is_before(middle));
    (is_too_old ? below : from) = middle;
  }
  return from;
}

}  // namespace

Result<PublicPage> confirmation_of(const ChainView& view, const MblockHeader& block) {
  TRY(const auto anchoring, sup::find_anchoring(block, headers_of(view)));
  if (!anchoring) return PublicPage{};
  TRY(const auto certificate, certificate_over(view, anchoring->height));
  if (!certificate) return PublicPage{};
  json content{{"height", anchoring->height.value()}, {"time", anchoring->time.value()}, {"signers", view.names_of(*certificate)}};
  return PublicPage{std::make_shared<const json>(std::move(content)), anchoring->height < view.newest()->block.height};
}

Result<PublicPage> sblock_page(const ChainView& view, Height height) {
  TRY(const auto block, view.sblock(height));
  if (!block) return PublicPage{};
  TRY(const auto certificate, certificate_over(view, height));
  TRY(const auto before, view.sblock_header(Height(height.value() - 1)));
  const auto body = decode_body(block->body.value);
  if (!body || !certificate) return failure("block {0} of SUP cannot be read", {std::to_string(height.value())});
  const SupHeader& header = block->header;
  const auto roster = view.committees().roster_of(header);
  if (!roster) return failure("block {0} of SUP cannot be read", {std::to_string(height.value())});
  json observed = json::array();
  for (const MblockHeader& one : body->observed.items) {
    observed.push_back({{"height", one.height.value()}, {"hash", to_hex(mblock_hash(one))}});
  }
  json confirms;  // the lowest and the highest block that are final from here on
  const Height above = (before ? before->roots.anchor_height : Height(0)) + 1;
  if ((before || height == Height(1)) && header.roots.anchor_height >= above) {
    confirms = {above.value(), header.roots.anchor_height.value()};
  }
  json content{{"chain", "sup"},
               {"height", height.value()},
               {"hash", to_hex(block_hash(header))},
               {"previous", to_hex(header.parent())},
               {"time", header.time.value()},
               {"view", header.view.value()},
               {"signers", view.names_of(*certificate)},
               {"epoch", (*roster)->epoch()},
               {"hospitals", (*roster)->seats.size()},
               {"enough", (*roster)->committee->quorum()},
               {"anchor", {{"height", header.roots.anchor_height.value()}, {"hash", to_hex(header.roots.anchor)}}},
               {"confirms", std::move(confirms)},
               {"observed", std::move(observed)},
               {"transactions", count_kinds(*body)},
               {"evidence", body->evidence.items.size()},
               {"header", to_hex(encode(header))}};
  return PublicPage{std::make_shared<const json>(std::move(content)), height < view.newest()->block.height};
}

Result<json> hospitals_now(const ChainView& view) {
  constexpr unsigned most_looked_at = 64;
  std::vector<json> all;
  for (const Seat& one : view.committees().newest().seats) {
    all.push_back({{"name", one.hospital.name.value}, {"height", nullptr}, {"time", nullptr}});
  }
  std::size_t missing = all.size();
  std::optional<SupHeader> block;
  std::vector<std::string> signers;
  if (view.newest()) {
    block = view.newest()->block;
    signers = view.names_of(view.newest()->certificate());
  }
  for (unsigned i = 0; block && i < most_looked_at && missing > 0; ++i) {
    for (std::size_t place = 0; place < all.size(); ++place) {
      if (std::ranges::count(signers, all[place]["name"].get<std::string>()) == 0 || !all[place]["height"].is_null()) continue;
      all[place]["height"] = block->height.value();
      all[place]["time"] = block->time.value();
      --missing;
    }
    signers = view.names_of(block->justify);
    TRY(block, view.sblock_header(Height(block->height.value() - 1)));
  }
  return json(std::move(all));
}

Result<json> emergencies_on(const ChainView& view, std::uint64_t day) {
  struct Counts {
    std::size_t opened = 0, read = 0;
  };
  std::map<std::string, Counts> counts;
  if (view.newest()) {
    TRY(const Height since, first_since(view, Time(day * day_length)));
    const auto state = view.state();
    state->for_each_emergency(since, [&](const TransactionHash& /*htxu*/, const sup::EmergencyRecord& one) {
      if (one.committed.time >= Time((day + 1) * day_length)) return false;
      Counts& of_hospital = counts[one.terms.hospital.name.value];
      ++(one.terms.kind == EmergencyKind::open ? of_hospital.opened : of_hospital.read);
      return true;
    });
  }
  json all = json::array();
  for (const auto& [hospital, count] : counts) all.push_back({{"hospital", hospital}, {"opened", count.opened}, {"read", count.read}});
  return all;
}

}  // namespace caduceus
