// Keeps what a catalogue grant has beyond a list grant (docs/protocol.md §17), and says which records a grant of either form
// gives. The Grant itself is in doctor_grants.
#pragma once

#include "core/roles/doctor/records/record_catalogue.h"
#include "core/roles/grant_messages.h"

namespace caduceus::roles {

struct ReceivedTerms {
  ByteArray<16> consent{};
  List<Identity, 1024, 1> hospitals{};
  GrantTerms terms{};
  List<SecretKey, most_grant_records> keys{};

  static auto fields(auto& self, auto visit) { return visit(self.consent, self.hospitals, self.terms, self.keys); }
};
inline constexpr Table<GrantId, ReceivedTerms> catalogue_grants{doctor_table::catalogue_grants};
// The patients who have given the care team of the doctor's hospital a grant, with its end.
inline constexpr Table<Identity, Time> care_team_patients{doctor_table::care_team_patients};

// Lists a patient under this name, unless one is known.
void take_stated_name(WriteSet& step, const Identity& patient, const StatedName& stated);
// Keeps an opened grant, and adds its right. Errors: as keep_grant() of a list grant.
[[nodiscard]] Checked<Received> keep_grant(WriteSet& step, CatalogueGrantContent content, Time now);
// Returns nothing for a list grant.
[[nodiscard]] std::optional<CatalogueGrant> catalogue_grant_of(const WriteSet& view, const Grant& grant);
// Says whether a grant has neither records nor topics. It only brings stop tags, so the doctor's lists of grants leave it out.
[[nodiscard]] bool is_empty_grant(const WriteSet& view, const GrantId& id);

namespace agent {

// Says the same of a right, and seldom has to read its terms.
[[nodiscard]] bool is_empty_right(const WriteSet& view, const Right& right);

struct GrantedRecord {
  RecordPlace place{};
  std::string title{};
  Cover cover{};
  LoadOrder order{};
  std::vector<Copy> copies{};
};
// Returns the chosen records that were not taken back, and the current ones that the catalogue has added, by number.
[[nodiscard]] std::vector<GrantedRecord> granted_records(const WriteSet& view, const GrantId& id);
// Splits records, in their order, into requests. Those that spend no use, and those that have none left, get requests of their own.
[[nodiscard]] std::vector<RecordPlaces> requests_for(const WriteSet& view, const Policy& policy, std::span<const RecordPlace> places);

}  // namespace agent
}  // namespace caduceus::roles
