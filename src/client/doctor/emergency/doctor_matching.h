// Opens a keyslot of version 3 by having k hospitals compare a scan with it (docs/protocol.md §13).
#pragma once

#include "client/doctor/emergency/emergency_case.h"
#include "client/doctor/records/hospital_watch.h"
#include "client/doctor/session/doctor_session.h"
#include "core/med/emr_index.h"
#include "core/roles/doctor/emergency/vault_opening.h"

namespace caduceus {

// Runs the parts of a threshold::Spread on a thread each.
void side_by_side(std::size_t parts, const std::function<void(std::size_t)>& work);

// Asks several holders side by side, over the connections of a watch.
class HolderTalks {
 public:
  using Question = roles::VaultOpening::Question;
  using Heard = roles::VaultOpening::Heard;

  HolderTalks(DoctorSession& session, HospitalWatch& watch) : session_(session), watch_(watch) {}

  // Returns an answer for each question. Nothing is sent twice, but for a request whose tx_ur a holder does not have yet.
  // A holder has 15 s for its whole question, so a slow one cannot make the sessions of the others end.
  // REQUIRES: no holder is asked two of them.
  [[nodiscard]] std::vector<Heard> ask(std::span<const Question> questions);
  // Says for people why a holder was left out.
  [[nodiscard]] Message in_words(const roles::HolderTrouble& trouble) const;

  // These count the bytes of all messages so far.
  [[nodiscard]] std::size_t sent() const { return sent_; }
  [[nodiscard]] std::size_t received() const { return received_; }

 private:
  [[nodiscard]] Result<roles::RecordResponse> exchange(NodeClient& client, const roles::RecordRequest& request,
                                                       std::chrono::steady_clock::time_point until);

  DoctorSession& session_;
  HospitalWatch& watch_;
  std::map<Identity, Failure> silences_;  // why each holder did not answer, when it last did not
  std::atomic<std::size_t> sent_ = 0;
  std::atomic<std::size_t> received_ = 0;
};

// KnownVault is what both chains say of a patient's index.
struct KnownVault {
  Identity patient;
  Identity account;  // on MED
  Bytes32 key_hash{};  // of the patient's key
  med::SetSlot slot;
  std::uint32_t entries = 0;
  std::optional<sup::Custody> custody;

  struct Fetched {
    roles::EncodedSlot slot;
    std::vector<roles::HolderTrouble> unhelpful;  // these did not give it
  };
  std::optional<Fetched> fetched{};  // see locks_of()
};
// Reads both chains side by side. What is known of the same patient from `before` is not computed or fetched again: the account, which takes
// an Argon2id, and the keyslot if MED still names it.
// Failure: nobody has this identity; the patient has set up no emergency access.
[[nodiscard]] Result<KnownVault> find_vault(DoctorSession& session, const Identity& patient, const KnownVault* before = nullptr);
// Says what opens a vault, and keeps a keyslot of version 3 or 4 in it. Nothing is committed. Failure: no hospital gives the slot, as after the patient has reported this doctor.
[[nodiscard]] Result<std::vector<threshold::LockName>> locks_of(DoctorSession& session, HospitalWatch& watch, KnownVault& vault);
// Makes a guess with its proof, and asks nobody. REQUIRES: the vault has its keyslot. Failure: it has no lock that the scan fits.
[[nodiscard]] Result<roles::VaultOpening::CommittedGuess> proven_guess(DoctorSession& session, const KnownVault& vault,
                                                                       const threshold::Scan& scan);

struct OpenedVault {
  roles::EmergencyCase opened;  // committed, and without entries
  VaultKey key;
};

// Fetches the slot, has one guess committed, and has it compared. Returns nothing, and asks nothing of SUP, if the slot is
// of an older version. Failure: no hospital gives the slot, the scans are too few or do not fit, the hospital or SUP
// refuses, too few holders take part.
[[nodiscard]] Result<std::optional<OpenedVault>> open_by_matching(DoctorSession& session, const WantedVault& wanted,
                                                                  const KnownVault& vault, MatchingReport& report);

// Does back() for a lookup, or for an unlock by anything but a card, and counts it. Failure: also, the day's attempts are used up.
[[nodiscard]] Result<sup::Committed> back_finger_attempt(DoctorSession& session, HospitalWatch& watch, const EmergencyTerms& terms,
                                                         const PinOptions& pin);

// Has a case that was begun backed and committed. It is on disk before.
[[nodiscard]] Result<roles::EmergencyCase> commit_opening(DoctorSession& session, const WantedVault& wanted, const KnownVault& vault,
                                                          const Bytes32& nonce);

}  // namespace caduceus
