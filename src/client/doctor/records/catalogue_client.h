// Reads the catalogues of a doctor's rights from all their hospitals at once (docs/protocol.md §17). It fetches no record.
#pragma once

#include "client/doctor/records/hospital_watch.h"
#include "client/doctor/session/doctor_session.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus {

struct ListingOptions {
  bool is_background = false;  // an "as of" without news is stored only once a minute
  std::set<Identity> unreachable{};  // these count as silent without being asked
  HospitalWatch* watch = nullptr;  // has the connections of an emergency that the doctor opens or refreshes
  std::span<RecordsClient::Call> beside{};  // are made in the first round trip; REQUIRES: no watch
  roles::agent::Extent extent = roles::agent::Extent::everything;
  std::set<Identity> stamps_from{};
};

struct ListingOutcome {
  std::set<Identity> answered{};  // with a catalogue, so they have accepted the doctor's licence
  std::map<Identity, Failure> failures{};
  std::map<Identity, std::vector<roles::CatalogueStamp>> stamps{};

  void add_troubles(std::vector<Message>& troubles) const;
};

// Returns the hospitals that a first page leaves for later, so that one that hangs does not hold up the others. It probes them all at once
// if a grant among these rights has not been read. A hospital is left out only for a few seconds, since it may just be slow.
[[nodiscard]] std::set<Identity> late_hospitals(DoctorSession& session, std::span<const roles::agent::Right> rights);

// Lists those of the rights that are in force. For an emergency, an excerpt stands in for a hospital that does not answer.
// Errors: the disk fails.
[[nodiscard]] Result<ListingOutcome> list_rights(DoctorSession& session, std::vector<roles::agent::Right> rights,
                                                 const ListingOptions& options = {});

}  // namespace caduceus
