// Defines how a patient adds a photo or PDF to their records (docs/protocol.md §5, "Documents from the patient").
#pragma once

#include <algorithm>

#include "core/chain/med_transaction.h"

namespace caduceus::roles {

constexpr std::size_t largest_document = 25U << 20U;  // bytes

// Returns the media type of a JPEG, PNG or PDF file by its first bytes. None of these is ever read into a chart.
// Errors: Reject::document_type.
[[nodiscard]] inline Checked<std::string_view> document_type_of(ByteView beginning) {
  const std::string_view text = as_text(beginning);
  if (text.starts_with("\xff\xd8\xff")) return "image/jpeg";
  if (text.starts_with("\x89PNG\r\n\x1a\n")) return "image/png";
  if (text.starts_with("%PDF-")) return "application/pdf";
  return reject(Reject::document_type);
}

// A patient's request, sent before and after the Uploads of the file. Answered by DocumentProgress.
struct AddDocument {
  Bytes32 hash{};  // hEMR
  std::uint64_t size = 0;
  Text<1, 256> title;

  static auto fields(auto& self, auto visit) { return visit(self.hash, self.size, self.title); }
  // Returns the id of its Uploads.
  [[nodiscard]] ByteArray<16> upload() const {
    ByteArray<16> id{};
    std::copy_n(hash.begin(), id.size(), id.begin());
    return id;
  }
};

struct DocumentProgress {
  std::uint64_t bytes = 0;                  // that the hospital has
  std::optional<TransactionHash> record{};  // once it is on disk

  static auto fields(auto& self, auto visit) { return visit(self.bytes, self.record); }
};

// A patient's order to erase a document that they added. Answered by ErasureReceipt.
struct WithdrawDocument {
  TransactionHash htxm{};
  static auto fields(auto& self, auto visit) { return visit(self.htxm); }
};

}  // namespace caduceus::roles
