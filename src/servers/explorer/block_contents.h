// Describes the body of a block of either chain for the explorer, as JSON (docs/reference/api.md, "The explorer").
//
// Strangers read this, so it names no doctor and no patient's account, although the chains have them. Of SUP's
// transactions it names the hospital only where the transaction is about the hospital itself.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "core/chain/med_body.h"
#include "core/chain/sup_transaction.h"

namespace caduceus {

// No list on a block's page is longer than this, however large the block is.
inline constexpr std::size_t most_listed_entries = 100;

// Says whether a block of MED has transactions or evidence. The header tells, so this also works for a pruned block.
[[nodiscard]] bool has_contents(const MblockHeader& header);

// Counts the records of each hospital, the calls and the evidence.
[[nodiscard]] nlohmann::json count_contents(const MedBody& body);
// Counts the transactions of each kind.
[[nodiscard]] nlohmann::json count_transactions(const SupBody& body);

// Lists the first records (tx_mr) in their bundles (TX_mr), and the first calls.
[[nodiscard]] nlohmann::json list_transactions(const MedBody& body);
// Lists the first transactions. `roster` is the committee of the block's epoch.
[[nodiscard]] nlohmann::json list_transactions(const SupBody& body, const Roster& roster);

// Says how many signatures the block's aggregate signature stands for, and lists its first sums.
// Failure: the aggregate cannot be decoded.
[[nodiscard]] Result<nlohmann::json> describe_aggregate(const MedBody& body);
// Describes a certificate: its signatures are one for each signer (Ed25519), or one for all of them (BLS).
[[nodiscard]] nlohmann::json describe_certificate(const QuorumCertificate& certificate);

}  // namespace caduceus
