// Makes the patient's list of every access out of both sides (patient_accesses.h), with what is wrong with it.
#pragma once

#include "core/roles/logged_entry.h"
#include "core/roles/messages/records.h"
#include "core/roles/patient/audit/patient_accesses.h"
#include "core/roles/patient/consent/patient_grants.h"
#include "core/threshold/scan_kind.h"

namespace caduceus::roles::patient {

struct LoggedAccess {  // SignedLogEntry
  Identity hospital;
  LoggedEntry entry;
  UnreadSignature signature{};
  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.entry, self.signature); }

  [[nodiscard]] const LoggedGrantRequest* consented() const { return std::get_if<LoggedGrantRequest>(&entry.request); }
  [[nodiscard]] const LoggedEmergencyRequest& emergency() const { return std::get<LoggedEmergencyRequest>(entry.request); }
  [[nodiscard]] const Licence& licence() const;
};

// Return what they do of the whole values.
[[nodiscard]] Bytes32 entry_hash(const LoggedEntry& entry);
[[nodiscard]] Bytes32 request_hash(const LoggedGrantRequest& request);

// Lists the entries of every log.
[[nodiscard]] std::vector<LoggedAccess> logged_accesses(const WriteSet& step);
// Lists what doctors have reported, and no hospital's log has.
[[nodiscard]] std::vector<ReportedAccess> unlogged_reports(const WriteSet& step);

enum class AccessConcern : std::uint8_t {
  none,
  not_answered,      // SUP has the request; no hospital says that it answered it (yet)
  not_on_sup,        // a hospital answered an emergency request that SUP does not have
  not_granted,       // a hospital answered by a grant that is not hers
  after_revocation,  // a hospital answered by a grant after it had acknowledged that this is revoked
  not_signed,        // the doctor did not sign what the hospital shows as his request
  other_log,         // the entry is not of the log that the hospital showed before
  other_records,     // a hospital gave out records that her grant does not name (R25)
  not_in_force,      // a hospital answered before her grant began, or after it had ended (R25)
  too_many_uses,     // a hospital answered by a grant whose uses were all used before (R25)
  not_logged,        // the doctor has reported it, and the hospital's log lacks it
  after_take_back,  // a hospital gave out a record after it had acknowledged that this is taken back (R25)
};

struct Access {
  std::optional<EmergencyKind> emergency;  // or with consent, or by the author
  Identity doctor;
  Identity hospital;  // whose log has it; where none has it, that backed the doctor
  Time time;
  std::vector<RecordName> records;
  std::string purpose;                 // of a grant
  std::uint16_t reason = 0;            // of an emergency, as far as SUP has it
  std::optional<PolicyId> grant;
  std::optional<TransactionHash> htxu;  // of an emergency
  bool is_in_log = false;
  bool is_on_sup = false;
  bool is_disputed = false;
  AccessConcern concern = AccessConcern::none;
  threshold::LockName lock{};  // that an opening tried
  bool is_lookup = false;  // an opening that only asked who the patient is
  std::optional<Identity> excerpt_of{};  // the hospital whose urgent records were read, at the holder `hospital`
  std::vector<TransactionHash> earlier_records{};  // under earlier keys, the htxM of each of `records`; zeros if unknown

  // Says whether the reader saw only a grant's catalogue.
  [[nodiscard]] bool is_listing() const { return grant && records.empty(); }
  [[nodiscard]] bool is_by_author() const { return !grant && !emergency; }
};

// Returns the title of one of an access's records, if the wallet has that record or knows it as a withdrawn document.
[[nodiscard]] std::optional<std::string> title_of_read(const WriteSet& step, const Access& access, std::size_t index);
// Returns what its hospital says of it, if it is erased or hidden for erasure.
[[nodiscard]] std::optional<ErasedRecord> erasure_of_read(const WriteSet& step, const Access& access, std::size_t index);
// Returns its htxM, or zeros if the wallet does not know that.
[[nodiscard]] TransactionHash htxm_of_read(const WriteSet& step, const Access& access, std::size_t index);

// Lists them from the oldest on.
[[nodiscard]] std::vector<Access> accesses_of(const WriteSet& step);

}  // namespace caduceus::roles::patient
