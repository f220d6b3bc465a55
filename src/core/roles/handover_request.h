// What a hospital that closes and its successor say to each other about records (docs/protocol.md §14, "A hospital
// closes"): requests of record_request.h, and their answers.
#pragma once

#include "core/base/codec.h"
#include "core/roles/letter.h"

namespace caduceus::roles {

// The successor's own: it agrees to keep the records of this hospital. Answered by Done.
struct TakeOver {
  Identity hospital;
  static auto fields(auto& self, auto visit) { return visit(self.hospital); }
};

// HandedRecord is all that a hospital knows of a record, but its bytes and its place.
struct HandedRecord {
  Identity patient;
  RecordTerms terms;  // as its doctor signed them, so that MED still proves the record
  Text<0, 256> title;
  Text<1, 128> media_type;
  Blob<0, 65'536> proof;
  std::optional<RecordNote> note;
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.terms, self.title, self.media_type, self.proof, self.note); }
};

// The closing hospital's own. Without an offset it asks for the first record after this htxM, or the first of all, and for
// none of its bytes; record_unknown says that there is no more. With an offset it asks for this very record from that byte
// on, in the order of parts. Answered by HandedPart.
struct AskToHandOver {
  std::optional<TransactionHash> htxm;
  std::optional<std::uint64_t> offset;
  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.offset); }
};
struct HandedPart {
  static constexpr std::size_t most_bytes = 768U << 10U;

  HandedRecord record;
  Bytes32 salt{};
  std::uint64_t size = 0;  // of the EMR
  Blob<0, most_bytes> bytes;
  static auto fields(auto& self, auto visit) { return visit(self.record, self.salt, self.size, self.bytes); }
};

// The closing hospital's, to its successor: what was uploaded is this record. Answered by Done once the record is on disk
// there, also if it was before; upload_unknown says that its bytes are still to come.
struct HandOver {
  ByteArray<16> upload{};
  HandedRecord record;
  static auto fields(auto& self, auto visit) { return visit(self.upload, self.record); }
};

// A TransferQuestion (hospital/handed_patients.h) about the records of this hospital. Answered by EncodedAnswer.
struct AskTransfer {
  Identity from;
  Blob<1, 512U << 10U> question;
  static auto fields(auto& self, auto visit) { return visit(self.from, self.question); }
};

}  // namespace caduceus::roles
