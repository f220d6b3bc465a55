// The requests of record_request.h by which wallets and doctors learn all that a hospital has of a patient, without
// relying on mail (docs/protocol.md §5 and §7). Hospitals know them from protocol 3 on.
#pragma once

#include "core/base/version.h"
#include "core/crypto/emergency.h"
#include "core/crypto/grant.h"
#include "core/crypto/sealing_key.h"
#include "core/crypto/vault.h"
#include "core/roles/newcomer_request.h"
#include "core/roles/record_status.h"

namespace caduceus::roles {

constexpr std::uint32_t records_protocol = newest_protocol;
// Answers protocol_probe() of record_request.h.
struct ProtocolNumber {
  std::uint32_t number = records_protocol;
  Height sup{};  // of the newest committed Sblock that the hospital has
  Time sup_time{};
  static auto fields(auto& self, auto visit) { return visit(self.number, self.sup, self.sup_time); }
};

// A doctor's of any hospital. Answered by SignedStatuses, of those among the records that the hospital has given to this doctor.
struct AskStatuses {
  Identity patient;
  List<TransactionHash, most_records_at_once, 1> records;
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.records); }
};

// A doctor's who has opened the patient's index. Answered by an Answer that opens as a keyslot does, and holds an EmergencyList.
struct AskEmergencyList {
  SealedTo request;  // an AccessRequest: the EmergencyRequest of the opening, addressed to this hospital
  Bytes32 proof{};   // list_proof()
  static auto fields(auto& self, auto visit) { return visit(self.request, self.proof); }
};
struct ListedRecord {
  IndexEntry entry;
  bool is_fhir = false;
  static auto fields(auto& self, auto visit) { return visit(self.entry, self.is_fhir); }
};
struct EmergencyList {
  static constexpr std::size_t most = 4096;

  List<ListedRecord, most> current;  // the best first
  List<StatedStatus, most> ended;    // corrected or withdrawn
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.current, self.ended, self.is_all); }
};

// No record has this place, since batches count from 1. Its factor gives the token of a hospital's list.
constexpr RecordPlace list_place = catalogue_place;
// A hospital's index entry has this number instead if records there may be under the patient's earlier keys.
constexpr RecordPlace unmoved_place{0, 2};
// Returns τ_A, which is bound to the keyslot as any τ_j is (R20).
[[nodiscard]] SecretKey list_token(const InitialFactors& visit, const Bytes32& slot);
[[nodiscard]] Bytes32 list_proof(const SecretKey& token, const EmergencyRequest& request);
// Returns the id of a hospital's entry in the index. It is not among the numbered ids, so earlier releases never see it.
[[nodiscard]] ByteArray<16> hospital_entry_id(const VaultKey& vault, const Identity& hospital);

// Returns what an entry of the index says of a record: date and title, then these words, in at most `room` bytes. A
// keyword is cut at 64 bytes, though never within a character, and stands once.
[[nodiscard]] std::vector<Text<1, 64>> index_keywords(const std::string& title, Time written, const std::vector<std::string>& words,
                                                      std::size_t room);

// A patient's choice that emergencies leave something out, or no longer do. Of two with one subject the later counts.
struct Exclusion {
  static constexpr std::size_t most = 4096;  // of one patient at a hospital

  Bytes32 subject{};  // the htxM of a record's first version, or subject_of() a hospital
  bool is_excluded = true;
  Time time;

  // A choice that is dated further ahead is refused, so that a later one can always be made.
  [[nodiscard]] bool is_in_reach(Time now) const { return time <= now + 366ULL * 86'400'000; }

  static auto fields(auto& self, auto visit) { return visit(self.subject, self.is_excluded, self.time); }
  friend bool operator==(const Exclusion&, const Exclusion&) = default;
};
[[nodiscard]] Bytes32 subject_of(const Identity& hospital);
// Returns all subjects by which a record is excluded: itself with all its versions, its keeper, and the hospital where it was written.
[[nodiscard]] std::array<Bytes32, 3> subjects_of(const RecordTerms& record, const Identity& keeper, const Revisions& revisions);

// A patient's. On disk before it is answered by Done.
struct SetExclusion {
  Identity patient;
  Identity hospital;
  Exclusion exclusion;
  Signature signature;  // the patient's, "exclusion", over what stands before it
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.exclusion, self.signature); }
};
[[nodiscard]] SetExclusion sign_exclusion(const G1& ppub, const SigningKey& patient, const Identity& hospital, const Exclusion& exclusion,
                                          Rng& rng);
// Errors: Reject::letter_parties, signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& patient, const SetExclusion& request);

// A patient's: the records after this place. Answered by History.
struct AskHistory {
  std::optional<RecordPlace> after;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};
struct History {
  static constexpr std::size_t most = 1024, most_erased = 65'536;

  struct Record {
    RecordPlace place;
    TransactionHash htxm{};
    bool has_note = false;
    bool is_erased = false;
    static auto fields(auto& self, auto visit) { return visit(self.place, self.htxm, self.has_note, self.is_erased); }
  };
  List<Record, most> records;  // ascending
  bool is_all = true;
  // The last page has what can change before the cursor, too.
  List<TransactionHash, most_erased> erased;
  List<Exclusion, Exclusion::most> exclusions;
  std::uint64_t accesses = 0;  // the patient's entries in the access log

  static auto fields(auto& self, auto visit) { return visit(self.records, self.is_all, self.erased, self.exclusions, self.accesses); }
};
// A patient's: the letters about these records, or the replies to these disputes. Answered by a MailList of as many as fit.
struct AskLetters {
  static constexpr std::size_t most = 32;

  List<TransactionHash, most, 1> subjects;
  static auto fields(auto& self, auto visit) { return visit(self.subjects); }
};

struct MedicalRecordNumber {
  Text<0, 512> system;
  Text<1, 256> value;

  [[nodiscard]] std::string text() const { return system.value + "|" + value.value; }
  static auto fields(auto& self, auto visit) { return visit(self.system, self.value); }
  friend bool operator==(const MedicalRecordNumber&, const MedicalRecordNumber&) = default;
};
constexpr std::size_t most_record_numbers = 64;  // of one person
using MedicalRecordNumbers = List<MedicalRecordNumber, most_record_numbers>;

// The identifier systems by which a hospital tells its patients apart, each as clinical::spellings_of() reads it.
using IdentifierSystems = List<Text<1, 512>, 16>;
// The hospital's own. On disk before it is answered by Done.
struct NameSystems {
  IdentifierSystems systems;
  static auto fields(auto& self, auto visit) { return visit(self.systems); }
};
// The hospital's own, or one of its doctors'. Answered by Register.
struct AskRegister {
  std::optional<Identity> patient;
  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};
struct Register {
  IdentifierSystems systems;
  Text<0, 10> born;  // of the patient, if the admin console knows it
  Text<0, 256> name{};
  MedicalRecordNumbers numbers{};  // former ones too
  static auto fields(auto& self, auto visit) { return visit(self.systems, self.born, self.name, self.numbers); }
};

}  // namespace caduceus::roles
