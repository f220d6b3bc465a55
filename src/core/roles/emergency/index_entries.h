// Makes the parts of a patient's emergency index that wallets and hospitals both have to know: the token and the entry that lead to a
// hospital's list, and the keywords of a record (docs/protocol.md §5 and §7).
#pragma once

#include "core/base/version.h"
#include "core/crypto/emergency.h"
#include "core/crypto/grant.h"
#include "core/crypto/primitives/sealing_key.h"
#include "core/crypto/vault.h"
#include "core/roles/records/record_status.h"

namespace caduceus::roles {

// No record has this place, since batches count from 1. Its factor gives the token of a hospital's list.
constexpr RecordPlace list_place = catalogue_place;
// A hospital's index entry has this number instead if records there may be under the patient's earlier keys.
constexpr RecordPlace unmoved_place{0, 2};
// Returns τ_A, which is bound to the keyslot as any τ_j is (R20).
[[nodiscard]] SecretKey list_token(const InitialFactors& visit, const Bytes32& slot);
[[nodiscard]] Bytes32 list_proof(const SecretKey& token, const EmergencyRequest& request);
// Returns the id of a hospital's entry in the index. It is not among the numbered ids, so earlier releases never see it.
[[nodiscard]] ByteArray<16> hospital_entry_id(const VaultKey& vault, const Identity& hospital);

// Returns the title after the record's day, which is the first day in the title, or else the day on which it was written.
[[nodiscard]] std::string date_and_title(const std::string& title, Time written);
// Returns what an emergency's catalogue says of a record: date and title, then these words, in at most `room` bytes. A
// keyword is cut at 64 bytes, though never within a character, and stands once.
[[nodiscard]] std::vector<Text<1, 64>> index_keywords(const std::string& title, Time written, const std::vector<std::string>& words,
                                                      std::size_t room);

}  // namespace caduceus::roles
