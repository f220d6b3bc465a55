// Writes and reads receipts as files (docs/reference/formats.md, "Receipts"). They are JSON with hexadecimal digits, so that a
// program that shares nothing with this one can check them, too.
#pragma once

#include <string>
#include <string_view>

#include "core/med/receipt.h"
#include "core/sup/genesis.h"

namespace caduceus {

// A longer record has no receipt: its file would have twice as many bytes.
inline constexpr std::size_t longest_in_receipt = std::size_t{16} << 20U;

// Returns the file's text, one member a line.
[[nodiscard]] std::string receipt_text(const NetworkId& net, const med::Receipt& receipt);

using CheckedReceipt = tl::expected<med::Receipt, med::ReceiptFault>;
// Reads a receipt of this network. Errors: which part is missing or no such value (Reject::json_structure,
// not_canonical, and as decode()), or is of another format, committee or network (Reject::unknown_value).
[[nodiscard]] CheckedReceipt parse_receipt(std::string_view text, const NetworkId& net);

// Checks a receipt as med::check() does.
[[nodiscard]] tl::expected<med::ReceiptStanding, med::ReceiptFault> check_receipt(const sup::Genesis& genesis, const med::Receipt& receipt);

}  // namespace caduceus
