#include "core/roles/hospital/hospital_documents.h"

#include "core/base/shown_text.h"

namespace caduceus::roles {

Checked<std::optional<TransactionHash>> check_document(const WriteSet& step, const Identity& patient, const AddDocument& document) {
  if (document.size > largest_document) return reject(Reject::document_size);
  std::vector<TransactionHash> all;
  step.for_each_under(records_by_place, encode(patient), [&](const auto& /*place*/, const TransactionHash& htxm) {
    all.push_back(htxm);
    return true;
  });
  std::uint64_t bytes = document.size;
  std::size_t documents = 1;
  for (const TransactionHash& htxm : all) {
    const HeldRecord record = step.get(held_records, htxm).value();
    if (origin_of(record.terms.doctor) != RecordOrigin::patient) continue;
    ++documents;
    if (record.is_erased) continue;
    if (record.terms.record == document.hash) return htxm;
    bytes += record.size;
  }
  if (bytes > most_document_bytes || documents > most_documents) return reject(Reject::document_quota);
  return std::nullopt;
}

Checked<IncomingRecord> document_record(const AddDocument& document, const UploadedRecord& upload, std::string_view media_type, Time now) {
  if (upload.hash != document.hash || upload.size != document.size) return reject(Reject::record_hash);
  IncomingRecord record{upload, now, {shown_text(document.title.value, 256)}, {std::string(media_type)}};
  // An emergency list shows keywords before the record and its signer are fetched.
  record.note.keywords.items.push_back({"Provided by the patient / 患者提供"});
  return record;
}

Checked<EraseRecord> document_erasure(const WriteSet& step, const Identity& patient, const WithdrawDocument& order) {
  const auto record = step.get(held_records, order.htxm);
  const bool is_own = record && record->patient == patient && origin_of(record->terms.doctor) == RecordOrigin::patient;
  if (!is_own) return reject(Reject::document_other);
  return EraseRecord{order.htxm, {"Withdrawn by the patient. / 患者已撤回。"}};
}

}  // namespace caduceus::roles
