// Makes what has ended at a hospital outlast a restore (docs/protocol.md §16). The step that ends a right also queues an
// Ending. The queue goes into the hospital's journal on SUP, and tables that lack an entry of the journal repeat its step.
#pragma once

#include "core/roles/hospital/hospital_patients.h"
#include "core/roles/hospital/hospital_professions.h"
#include "core/roles/hospital/hospital_tables.h"
#include "core/roles/hospital/invitations.h"
#include "core/roles/patient_standing.h"
#include "core/sup/endings.h"

namespace caduceus::roles {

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
using Ending =
    std::variant<GrantRevoked, RecordErased, NameReplaced, AgreementReplaced, CodeCancelled, RepresentationEnded, ProfessionSet, ChoiceMade,
                 ErasuresRejected, InvitationCancelled, NameRetired, CredentialEnded, StandingChanged, LinkEnded, PaperEnrolled>;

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

// A hospital's journal. REQUIRES: `ppub` and `hospital` outlive it.
class EndingsJournal {
 public:
  // `tables` is the key of the hospital's tables, which every backup has.
  EndingsJournal(const G1& ppub, const SigningKey& hospital, const SecretKey& tables);

  // Encrypts the oldest queued endings. Returns nothing if none is queued.
  [[nodiscard]] std::optional<sup::AppendEndings> next_entries(const WriteSet& step, Rng& rng) const;

  struct Replayed {
    bool is_all = false;
    std::vector<Bytes32> bodies;  // of erased records: they are in bodies_in_doubt until the caller has destroyed them
  };
  // Returns nothing if the entry does not decrypt.
  [[nodiscard]] std::optional<Ending> read(const sup::EncryptedEnding& entry) const;
  // Takes the next entry. One that does not decrypt was made by somebody with a stolen consensus key, and is passed over.
  void take(WriteSet& step, const sup::EncryptedEnding& entry, Time now) const;
  // Takes up to `most` entries that the tables have not read. A later entry may reject an erasure, so up to `most` of these are
  // repeated only at the journal's end, and only if `is_current` says that SUP has no more.
  [[nodiscard]] Replayed replay(WriteSet& step, const TrieDraft& sup, std::size_t most, Time now, Rng& rng, bool is_current = true) const;

 private:
  const G1& ppub_;
  const SigningKey& hospital_;
  SecretKey key_;
};

}  // namespace caduceus::roles
