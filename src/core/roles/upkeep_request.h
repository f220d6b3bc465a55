// The requests of record_request.h about rights that end or are renewed, and about recovery backups (docs/protocol.md §16
// and "Recovery"). Hospitals know them from protocol 3 on.
#pragma once

#include "core/crypto/registration.h"
#include "core/med/signing.h"

namespace caduceus::roles {

// A doctor's of any hospital. It uses no grant, and is not logged. Answered by EndedRights.
struct AskEnded {
  static constexpr std::size_t most = 256;

  // Each is a patient with H(policy), or with zeros to ask about erased records alone.
  List<std::pair<Identity, Bytes32>, most, 1> rights;

  static auto fields(auto& self, auto visit) { return visit(self.rights); }
};
struct EndedRights {
  static constexpr std::size_t most_erased = 65'536;

  List<Bytes32, AskEnded::most> revoked;  // H(policy)
  List<Bytes32, most_erased> erased;  // htxM's of those patients' records that the doctor has read or written

  static auto fields(auto& self, auto visit) { return visit(self.revoked, self.erased); }
};

// The hospital's own: a licence that waits for the doctor's agent. On disk before it is answered by Done.
struct OfferLicence {
  SignedLicence licence;

  static auto fields(auto& self, auto visit) { return visit(self.licence); }
};

// Records that MED did not get in time.
struct LateGroup {
  std::uint64_t number = 0;  // by which the hospital knows them
  med::SignedGroup group;

  static auto fields(auto& self, auto visit) { return visit(self.number, self.group); }
};

// A doctor's of this hospital. Answered by Renewals.
struct AskRenewals {
  std::uint8_t device = 0;

  static auto fields(auto& self, auto visit) { return visit(self.device); }
};
struct Renewals {
  static constexpr std::size_t most_late = 16;

  std::optional<SignedLicence> licence;
  List<LateGroup, most_late> late;

  static auto fields(auto& self, auto visit) { return visit(self.licence, self.late); }
};

// A doctor's of this hospital: the same records under a new slot. On disk before it is answered by Done.
struct SignAgain {
  LateGroup late;

  static auto fields(auto& self, auto visit) { return visit(self.late); }
};

// A patient's: the backup under this locator is to have room, however much callers without a name have stored.
struct ReserveBackup {
  Bytes32 locator{};

  static auto fields(auto& self, auto visit) { return visit(self.locator); }
};

// A patient's, after emptying the backup under this locator: no restore is to bring an earlier one back.
struct CancelCode {
  Bytes32 locator{};

  static auto fields(auto& self, auto visit) { return visit(self.locator); }
};

}  // namespace caduceus::roles
