// Defines how a patient adds a photo, PDF or export to their records (docs/protocol.md §5, "Documents from the patient").
#pragma once

#include <algorithm>

#include "core/chain/med_transaction.h"
#include "core/roles/newcomer_request.h"
#include "core/roles/record_origin.h"

namespace caduceus::roles {

constexpr std::size_t largest_document = 25U << 20U;  // bytes
inline constexpr std::string_view export_media_type = "application/zip";

// Says whether a record holds FHIR or CDA files that the patient has brought in. Charts read it.
[[nodiscard]] inline bool is_export(const RecordTerms& terms, std::string_view media_type) {
  return media_type == export_media_type && origin_of(terms.doctor) == RecordOrigin::patient;
}

// Returns the media type of a JPEG, a PNG, a PDF or a part of an export by its first bytes.
// Errors: Reject::document_type.
[[nodiscard]] inline Checked<std::string_view> document_type_of(ByteView beginning) {
  const std::string_view text = as_text(beginning);
  if (text.starts_with("\xff\xd8\xff")) return "image/jpeg";
  if (text.starts_with("\x89PNG\r\n\x1a\n")) return "image/png";
  if (text.starts_with("%PDF-")) return "application/pdf";
  if (clinical::is_patient_export(text)) return export_media_type;
  return reject(Reject::document_type);
}

struct DocumentChoices {
  bool is_name_confirmed = false;  // the export is the patient's, whatever name it has
  bool is_excluded = false;  // from emergencies
  std::optional<PatientName> registered{};  // elsewhere, for a hospital whose own register has no name

  static auto fields(auto& self, auto visit) { return visit(self.is_name_confirmed, self.is_excluded, self.registered); }
};

// A patient's request, sent before and after the Uploads of the file. Answered by DocumentProgress.
struct AddDocument {
  Bytes32 hash{};  // hEMR
  std::uint64_t size = 0;
  Text<1, 256> title;
  Tail<DocumentChoices> choices{};  // from level 4 on

  static auto fields(auto& self, auto visit) { return visit(self.hash, self.size, self.title, self.choices); }
  // Returns the id of its Uploads.
  [[nodiscard]] ByteArray<16> upload() const {
    ByteArray<16> id{};
    std::copy_n(hash.begin(), id.size(), id.begin());
    return id;
  }
};

struct ExportFindings {
  bool has_unread = false;  // some of it gives no entries
  bool names_person = false;  // by name or birth date

  static auto fields(auto& self, auto visit) { return visit(self.has_unread, self.names_person); }
};

struct DocumentProgress {
  std::uint64_t bytes = 0;                  // that the hospital has
  std::optional<TransactionHash> record{};  // once it is on disk
  Tail<ExportFindings> findings{};  // of an export that was just stored

  static auto fields(auto& self, auto visit) { return visit(self.bytes, self.record, self.findings); }
};

// A patient's order to erase a document that they added. Answered by ErasureReceipt.
struct WithdrawDocument {
  TransactionHash htxm{};
  static auto fields(auto& self, auto visit) { return visit(self.htxm); }
};

}  // namespace caduceus::roles
