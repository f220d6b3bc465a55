// Keeps which of a patient's identities are retired, and which belong to one person. The code calls an identity a name, and a change of
// keys a move (docs/protocol.md §4, "New keys"). A retired name's keys get nothing. Its records stay under it until
// lifecycle/hospital_readmission.h moves them.
#pragma once

#include "core/roles/hospital/state/tables.h"
#include "core/roles/messages/patients.h"

namespace caduceus::roles {

struct Retirement {
  Identity successor{};
  Identity by{};  // a hospital, or the name itself if its keys gave the order here
  bool is_own = false;
  std::optional<Identity> account{};  // the successor's on MED
  bool is_overruled = false;  // by this hospital's front desk

  static auto fields(auto& self, auto visit) { return visit(self.successor, self.by, self.is_own, self.account, self.is_overruled); }
};
inline constexpr Table<Identity, Retirement> retirements{hospital_table::retirements};
// Numbers rise, and are at least the time, so a restored hospital gives none out again.
inline constexpr Table<std::uint64_t, NameMove> name_moves{hospital_table::name_moves};

// Returns nothing unless it is in force.
[[nodiscard]] std::optional<Retirement> retirement_of(const WriteSet& step, const Identity& patient);
// Lists the names that have followed this one, by retirements.
[[nodiscard]] std::vector<Identity> successors_of(const WriteSet& step, const Identity& patient);

// Adds the moves of releases that kept no list of them. It is a migration, which takes and returns a cursor.
[[nodiscard]] Bytes list_older_moves(WriteSet& step, const Bytes& from, Time now);
[[nodiscard]] std::uint64_t newest_move(const WriteSet& step);

// Lists the patient's earlier names, the moved ones first.
[[nodiscard]] std::vector<EarlierName> earlier_names_of(const WriteSet& step, const Identity& patient);

// Says whether a final block of MED names a keyslot under this account.
using HasKeyslot = std::function<bool(const Identity& account)>;

void append_move(WriteSet& step, const NameMove& move, Time now);

// The hospital counts people, so a linked name counts only until it is moved.
void count_as_patient(WriteSet& step, const Identity& patient, bool is_counted);

}  // namespace caduceus::roles
