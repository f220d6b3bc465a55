// Keeps the accesses that were made under the patient's earlier keys, as an earlier wallet or a hospital's audit log has them
// (docs/protocol.md §4, "What carries over").
#pragma once

#include "core/roles/messages/audit.h"
#include "core/roles/patient/audit/patient_access_list.h"

namespace caduceus::roles::patient {

constexpr bool is_known(AccessConcern concern) { return concern <= AccessConcern::after_take_back; }

// An Access under an earlier identity, as that wallet had verified it, or as a hospital's log has it.
struct EarlierAccess {
  Access access{};  // its records and purpose are stored in the next two members
  List<std::pair<Identity, TransactionHash>, 4096> records{};  // with their hospitals
  Text<0, 64> purpose{};
  Identity employer{};
  bool is_signed = false;

  static auto fields(auto& self, auto visit) {
    auto& one = self.access;
    return visit(one.emergency, one.doctor, one.hospital, one.time, one.reason, one.grant, one.htxu, one.is_in_log, one.is_on_sup,
                 one.concern, one.lock, one.is_lookup, self.records, self.purpose, self.employer, self.is_signed);
  }
};
// By that identity and H(value).
inline constexpr Table<std::pair<Identity, Bytes32>, EarlierAccess> earlier_accesses{patient_table::earlier_accesses};

[[nodiscard]] EarlierAccess as_earlier(const WriteSet& old, const Access& access, const Identity& employer, bool is_signed);

// Lists the stored accesses, with the numbers that their records have now: 0.0 for one that the wallet does not have.
[[nodiscard]] std::vector<EarlierAccess> earlier_accesses_of(const WriteSet& step);

// By earlier name and H(entry).
inline constexpr Table<std::pair<Identity, Bytes32>, EarlierAccess> earlier_log_entries{patient_table::earlier_log_entries};

// Returns null if the entry is of no doctor's request.
[[nodiscard]] const Licence* licence_in(const LogEntry& entry);
// `doctor` is the key on SUP, if there is one. Errors: access_log, signature_….
[[nodiscard]] Checked<void> take_earlier_entry(WriteSet& step, const G1& ppub, const VerificationKey& hospital, const EarlierLogEntry& one,
                                               const std::optional<VerificationKey>& doctor);
// Completes what an earlier wallet has passed on with the entries that were taken.
void add_earlier_entries(const WriteSet& step, std::vector<EarlierAccess>& all);

// Lists the hospitals that have endorsed an emergency request about the patient, and so may hold a dispute.
[[nodiscard]] std::set<Identity> endorsing_hospitals(const WriteSet& step);
// Keeps a dispute that a lost wallet raised, without its answer, which take_reply() takes. `record` and `emergency` are as SUP has them,
// and `accounts` are the patient's accounts on MED under all names. A dispute of the same request that the wallet has already stays.
// Errors: dispute_unknown, if SUP has other words, another request or somebody else's account; dispute_hospital.
[[nodiscard]] Checked<void> adopt_dispute(WriteSet& step, const Identity& hospital, const PatientDispute& listed,
                                          const sup::DisputeRecord& record, const sup::EmergencyRecord& emergency,
                                          const std::set<Identity>& accounts);

}  // namespace caduceus::roles::patient
