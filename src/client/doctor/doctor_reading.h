// How a doctor reads records, with consent (docs/protocol.md §6) and without (§7): what the commands do, and whoever
// keeps a session open. Each function returns all that could be had, and what could not.
#pragma once

#include <chrono>

#include "client/doctor/doctor_backing.h"
#include "client/doctor/fetched_records.h"
#include "client/doctor/page_input.h"
#include "core/roles/doctor/doctor_cases.h"
#include "core/roles/doctor/doctor_grants.h"
#include "core/roles/doctor/vault_opening.h"
#include "core/threshold/scan_kind.h"

namespace caduceus {

struct Reading {
  std::vector<FetchedRecord> records;
  std::vector<MissingRecord> missing;
  std::vector<TransactionHash> htxus;  // an emergency's requests on SUP
  std::vector<RecordPlace> absent{};  // that fetched_before() did not find

  void add(ReceivedRecords received);
};

// Says whether the grant's catalogue has just been read.
enum class GrantListing : std::uint8_t { stale, fresh };

// Fetches a grant's records at these places, or else all of them, into files as ask_hospitals() says. A hospital that
// refuses all because one of them was erased is asked for the others; a use is counted only when it answers.
// Failure: no such grant, the places are not the grant's, SUP does not say the hospital's key.
[[nodiscard]] Result<Reading> fetch_granted(DoctorSession& session, const roles::GrantId& id, const std::vector<RecordPlace>& places,
                                            const std::filesystem::path& out, GrantListing listing = GrantListing::stale);
// Returns what an earlier fetch_granted() put into this folder, if any wanted record lies there unchanged. No hospital
// is asked, and no use is counted; MED is asked about records that were not anchored then.
// Failure: the disk fails.
[[nodiscard]] Result<std::optional<Reading>> fetched_before(DoctorSession& session, const roles::GrantId& id,
                                                            const std::vector<RecordPlace>& places, const std::filesystem::path& out);
// Sends the newest request by a grant once more, byte for byte. Nothing: its answer was opened before, and is the same.
// Failure: nothing was asked by this grant, the hospital gives another answer than before, or refuses.
[[nodiscard]] Result<std::optional<Reading>> fetch_again(DoctorSession& session, const roles::GrantId& id,
                                                         const std::filesystem::path& out);

// MatchingReport says how a keyslot of version 3 was opened (§13).
struct MatchingReport {
  std::vector<Identity> quorum;   // empty for an older slot
  std::vector<std::string> lies;  // for people: who answered wrongly
  std::size_t sent = 0;           // bytes of the messages to holders
  std::size_t received = 0;
  std::chrono::milliseconds took{};  // from the first question about the custody to VK
  std::vector<std::string> unlisted;  // for people: why a hospital has not listed its records
};

// WantedVault is whose index a doctor wants to open, by what, and why.
struct WantedVault {
  const Identity& patient;
  const threshold::Scan& scan;
  std::uint16_t reason = 0;
  const PinOptions& pin;
  HospitalWatch& watch;
  roles::agent::Extent extent = roles::agent::Extent::everything;  // of the hospitals' lists
  roles::VaultOpening::CommittedGuess* guess = nullptr;  // made from the scan ahead of time; an unlock of its keyslot uses it up
};

// Opens a patient's index: the hospital's backing, SUP, the keyslot, the entries, the lists. The case is kept for a day.
// Failure: nobody has this identity, the patient has no lock for the scan, the hospital or SUP refuses, no holder gives the
// keyslot, the scan does not fit.
[[nodiscard]] Result<roles::EmergencyCase> open_case(DoctorSession& session, const WantedVault& wanted, MatchingReport& report);

// Finds an open case by the beginning of its id. Errors: there is none, or there are several.
[[nodiscard]] Result<roles::EmergencyCase> case_named(const DoctorSession& session, const std::string& text);

using PlacesByHospital = std::map<Identity, std::vector<RecordPlace>>;
// Reads records of a case, in their order. A page's requests are backed first; then all hospitals are asked at once.
// Failure: the folder cannot be made, the disk fails.
[[nodiscard]] Result<Reading> read_case(DoctorSession& session, const roles::EmergencyCase& opened, const PlacesByHospital& wanted,
                                        const std::filesystem::path& out, const PinOptions& pin = {});
// Does that for the best of the summary's records that the case has not read.
[[nodiscard]] Result<Reading> read_case_page(DoctorSession& session, const roles::EmergencyCase& opened, const std::filesystem::path& out,
                                             const PinOptions& pin, PageProgress& progress);

}  // namespace caduceus
