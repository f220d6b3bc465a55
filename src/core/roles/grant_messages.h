// Defines how a catalogue grant reaches its readers, and the subjects of the choices that its patient makes later (docs/protocol.md §17).
#pragma once

#include "core/crypto/catalogue_grant.h"
#include "core/roles/letter.h"

namespace caduceus::roles {

// Lets readers tell patients apart whose records have no name. Only the wallet vouches for it.
struct StatedName {
  Text<0, 256> name{};
  Text<0, 10> born{};

  static auto fields(auto& self, auto visit) { return visit(self.name, self.born); }
};

struct CatalogueGrantContent {
  ByteArray<16> question{};  // that it answers; zeros: none
  ByteArray<16> consent{};  // the same in all grants that the patient gave in one step
  List<Identity, 1024, 1> hospitals{};  // of each of those grants, and the unserved_hospitals of a team
  CatalogueGrant grant{};
  StatedName patient{};

  static auto fields(auto& self, auto visit) { return visit(self.question, self.consent, self.hospitals, self.grant, self.patient); }
};
// `keys` are those that patient and doctor agreed on.
[[nodiscard]] SealedCatalogueGrant seal_grant(const Identity& patient, const Identity& doctor, const AgreedKeys& keys,
                                              const CatalogueGrantContent& content, Rng& rng);
// Errors: sealed_invalid, grant_not_for_us, grant_forged, and those of decode().
[[nodiscard]] Checked<CatalogueGrantContent> open_grant(const Identity& patient, const Identity& doctor, const AgreedKeys& keys,
                                                        const SealedCatalogueGrant& sealed);

// Seals a care team's grant to the team's hospital, or from there to a member of its staff.
[[nodiscard]] SealedTo seal_team_grant(const Party& recipient, const CatalogueGrantContent& content, Rng& rng);
// Errors: sealed_invalid, grant_not_for_us (another patient's), team_other, grant_forged, and those of decode().
[[nodiscard]] Checked<CatalogueGrantContent> open_team_grant(const SealingKey& self, const Identity& patient, const Identity& team,
                                                             const SealedTo& sealed);

// These return the subjects of the Exclusions that are choices. `reader` is the doctor, or the care team's hospital.
[[nodiscard]] Bytes32 taken_back_subject(const Identity& reader, const TransactionHash& first_version);
[[nodiscard]] Bytes32 taken_back_subject(const Identity& reader, const RecordDigest& digest);
[[nodiscard]] Bytes32 released_subject(const Bytes32& policy, const TransactionHash& htxm);
[[nodiscard]] Bytes32 history_answered_subject(const Identity& reader, const TransactionHash& last);
[[nodiscard]] Bytes32 excluded_content_subject(const RecordDigest& digest);
// While this is set, the hospital holds back new records from the reader unless it has the list of name tags with this number, or a later
// one. The numbers begin at 1.
[[nodiscard]] Bytes32 names_due_subject(const Identity& hospital, const Identity& reader, std::uint32_t number);
// Says that the wallet, and not the patient, has hidden a record from emergencies.
[[nodiscard]] Bytes32 hidden_as_repeat_subject(const TransactionHash& first_version);
// Says that the patient has ticked a record for emergencies.
[[nodiscard]] Bytes32 shown_in_emergencies_subject(const TransactionHash& first_version);
// Both together mark an entry as possibly outdated for all readers. A hospital tries only the positions below most_outdated_positions.
[[nodiscard]] Bytes32 outdated_subject(const TransactionHash& htxm);
[[nodiscard]] Bytes32 outdated_subject(const TransactionHash& htxm, std::uint32_t position);
constexpr std::uint32_t most_outdated_positions = 4096;

}  // namespace caduceus::roles
