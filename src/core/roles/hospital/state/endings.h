// Queues the end of a right, such as a revoked grant or an erased record, so that no restore of a backup brings it back (docs/protocol.md
// §16). The step that ends the right queues the Ending, and restore/endings_journal.h takes the queue to SUP.
#pragma once

#include "core/roles/emergency/bar.h"
#include "core/roles/hospital/state/patient_rows.h"
#include "core/roles/hospital/state/tables.h"

namespace caduceus::roles {

// An entry of the journal of endings.
struct InvitationCancelled {
  Identity newcomer;
  Time time;
  bool is_invited_again = false;

  static auto fields(auto& self, auto visit) { return visit(self.newcomer, self.time, self.is_invited_again); }
};

struct ProfessionSet {
  Text<1, 64> name{};  // of the account, whatever its key version
  Profession profession = Profession::doctor;
  Time time{};

  static auto fields(auto& self, auto visit) { return visit(self.name, self.profession, self.time); }
};

struct GrantRevoked {
  Identity patient;
  Bytes32 policy{};  // H(policy)

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.policy); }
};
struct RecordErased {
  TransactionHash htxm{};
  Time time;

  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.time); }
};
struct NameReplaced {
  Identity before;
  Identity successor;

  static auto fields(auto& self, auto visit) { return visit(self.before, self.successor); }
};
// Another hospital has retired a name whose records are still here.
struct NameRetired : NameReplaced {};
// The patient was re-admitted under the same name.
struct AgreementReplaced {
  Identity patient;
  Bytes32 agreement{};  // agreement_hash() of the old one

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.agreement); }
};
struct CodeCancelled {
  Bytes32 locator{};
  std::uint64_t number = 0;  // of the empty backup

  static auto fields(auto& self, auto visit) { return visit(self.locator, self.number); }
};
struct RepresentationEnded {
  Identity patient;
  Time decided;

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.decided); }
};
struct ChoiceMade {
  Identity patient;
  Exclusion choice;

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.choice); }
};
// The operator has rejected the erasures at these positions of the journal. Their times would not do, since a thief chooses them.
struct ErasuresRejected {
  std::uint64_t first = 0;
  std::uint64_t end = 0;

  static auto fields(auto& self, auto visit) { return visit(self.first, self.end); }
};
struct StandingChanged {
  Identity patient;
  PatientStanding standing;

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.standing); }
};
// A staff account, its passphrase or an access token was removed.
struct CredentialEnded {
  Bytes32 file{};  // the hash of its file's name and content

  static auto fields(auto& self, auto visit) { return visit(self.file); }
};
// A SMART Health Link was revoked, or locked by wrong passcodes.
struct LinkEnded {
  Bytes32 handle{};
  bool is_locked = false;

  static auto fields(auto& self, auto visit) { return visit(self.handle, self.is_locked); }
};
// No app would link these keys again. The front desk can find the person by birth date and time, so SUP gets no name.
struct PaperEnrolled {
  Identity patient;
  Time time;
  Text<0, 10> born;

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.time, self.born); }
};
// A patient has barred a doctor, or has lifted that bar.
struct BarSet {
  Identity patient;
  Bar bar;

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.bar); }
};
// An order to erase a record was placed, or has ended without effect. A restore only lists such an erasure, so nobody waits for this entry.
struct ErasureOrdered {
  std::uint64_t order = 0;
  TransactionHash htxm{};
  Time time;  // when the order was placed
  bool is_cancelled = false;

  static auto fields(auto& self, auto visit) { return visit(self.order, self.htxm, self.time, self.is_cancelled); }
};
using Ending = std::variant<GrantRevoked, RecordErased, NameReplaced, AgreementReplaced, CodeCancelled, RepresentationEnded, ProfessionSet,
                            ChoiceMade, ErasuresRejected, InvitationCancelled, NameRetired, CredentialEnded, StandingChanged, LinkEnded,
                            PaperEnrolled, BarSet, ErasureOrdered>;

struct JournalPosition {
  std::uint64_t queued = 0;  // the number of the newest ending, from 1
  std::uint64_t read = 0;  // so many entries of the journal are in the tables
  bool is_restored = false;  // the tables are a backup's, and have not been brought up to date yet

  static auto fields(auto& self, auto visit) { return visit(self.queued, self.read, self.is_restored); }
};

inline constexpr Table<Byte, JournalPosition> journal_position{hospital_table::journal_position};  // one, under 0
inline constexpr Table<std::uint64_t, Ending> queued_endings{hospital_table::queued_endings};  // until the journal has them
// Has the patients whose agreement in the tables is one that was replaced after the backup. It gives no right.
inline constexpr Table<Identity, Byte> ended_agreements{hospital_table::ended_agreements};
// Has the credentials that ended after the backup, until their files are deleted.
inline constexpr Table<Bytes32, Byte> ended_credentials{hospital_table::ended_credentials};

[[nodiscard]] JournalPosition position_in_journal(const WriteSet& step);
void set_restored(WriteSet& step, bool is_restored);
[[nodiscard]] Bytes32 agreement_hash(const Visit& visit);

void queue_ending(WriteSet& step, const Ending& ending);

inline constexpr Table<Byte, Time> erasure_cutoff{hospital_table::erasure_cutoff};  // the operator's choice, under 0

}  // namespace caduceus::roles
