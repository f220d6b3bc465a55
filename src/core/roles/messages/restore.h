// Defines the requests for backups, and those by which a hospital that closes hands its records to a successor (docs/protocol.md §14 and
// §16).
#pragma once

#include "core/roles/excerpt.h"
#include "core/roles/messages/patients.h"

namespace caduceus::roles {

// Copies the node's tables and keys as they are now, for a backup.
struct MakeCheckpoint {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// Has the node state a finished backup on SUP (core/sup/state/progress.h), and answers once that is committed.
struct StateBackup {
  Bytes32 manifest{};  // its SHA-256
  static auto fields(auto& self, auto visit) { return visit(self.manifest); }
};

struct Checkpoint {
  Text<0, 1024> problem;  // none: it is where the node was told to put it
  static auto fields(auto& self, auto visit) { return visit(self.problem); }
};

// Agrees that this hospital will keep the records of one that closes.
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

// Reads this hospital's records for its successor. Without an offset it returns the first record after this htxM, and none of its bytes;
// record_unknown says that there is no more. With an offset it returns this very record from that byte on.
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

// Makes an upload a record that the successor keeps for a hospital that has gone, if a TakeOver has named the caller. The refusal upload_unknown says that its bytes are
// still to come.
struct HandOver {
  ByteArray<16> upload{};
  HandedRecord record;
  static auto fields(auto& self, auto visit) { return visit(self.upload, self.record); }
};

// Has what a hospital knows of a patient beside the records.
struct HandedPatient {
  Identity patient{};
  std::optional<PatientName> name{};
  std::optional<Representation> representation{};
  List<Exclusion, Exclusion::most> exclusions{};
  MedicalRecordNumbers numbers{};
  MedicalRecordNumbers former_numbers{};
  bool is_on_paper = false;
  PatientStanding standing{};
  List<std::pair<TransactionHash, RecordHold>, 1U << 20U> holds{};
  KeyHolder key_holder = KeyHolder::unknown;
  std::optional<Time> birth_date_awaited{};

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.name, self.representation, self.exclusions, self.numbers, self.former_numbers, self.is_on_paper,
                 self.standing, self.holds, self.key_holder, self.birth_date_awaited);
  }
};

// What it corrects stays corrected. Unless it is erased, charts name it as missing until a HandOver brings its body.
struct AbsentRecord {
  HandedRecord record{};
  bool is_erased = false;

  static auto fields(auto& self, auto visit) { return visit(self.record, self.is_erased); }
};

// Says something about the records that were kept at the hospital `from`.
template <class What>
struct FromHospital {
  Identity from;
  What what;

  static auto fields(auto& self, auto visit) { return visit(self.from, self.what); }
};
// Returns what this hospital has to hand over about a patient, with the patient's erased corrections.
using AskPatientToHandOver = FromHospital<Identity>;
constexpr std::size_t most_handed_erasures = 8192;
using PatientToHandOver = std::pair<HandedPatient, List<HandedRecord, most_handed_erasures>>;
// Gives the successor a patient's register entry and choices before the records, if a TakeOver has named the caller. The answer says whether the patient's record numbers
// were taken over.
using HandOverPatient = FromHospital<HandedPatient>;
// Tells the successor of a record whose bytes cannot come, if a TakeOver has named the caller.
using HandOverAbsentRecord = FromHospital<AbsentRecord>;
// Tells the successor of a period in which records were lost, if a TakeOver has named the caller.
using HandOverLostPeriod = FromHospital<LostPeriod>;

// Gives the successor the keys of an excerpt, so that it can keep that excerpt current, if a TakeOver has named the caller.
struct HandOverExcerpt {
  ExcerptName name{};
  ExcerptKeys keys{};

  static auto fields(auto& self, auto visit) { return visit(self.name, self.keys); }
};

// Returns a page of the keys that a hospital which has left gives to its successor.
struct AskExcerptsToHandOver {
  bool are_inherited = false;  // those that it has taken over itself
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.are_inherited, self.cursor); }
};

// Has the fields of a HandOverExcerpt, since an answer cannot carry a Secret.
struct ExcerptToHandOver {
  ExcerptName name{};
  Wiped<Bytes32> key{}, token{};

  static auto fields(auto& self, auto visit) { return visit(self.name, self.key, self.token); }
  [[nodiscard]] HandOverExcerpt request() const { return {name, {SecretKey(key), SecretKey(token)}}; }
};

// A name that a member has retired on another hospital's word alone.
struct NoticedRetirement {
  static constexpr std::size_t most_earlier = 64;

  Identity name{};
  Identity successor{};
  List<Identity, most_earlier> earlier{};  // The names that passed to this one by the patient's own orders.

  static auto fields(auto& self, auto visit) { return visit(self.name, self.successor, self.earlier); }
};
// Returns the names that an expelled hospital's notices have retired here, if SUP names the caller as its successor.
struct ListRetirements {
  Identity hospital{};
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.cursor); }
};
// Tells all members to let these patients' keys and cards in again, if SUP names this hospital as the expelled one's successor. The answer has
// the names that stay out, because the patient's own keys or another hospital have replaced them.
struct WithdrawRetirements {
  static constexpr std::size_t most = 256;
  using Names = List<Identity, most>;

  Identity hospital{};
  Names names{};

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.names); }
};

}  // namespace caduceus::roles
