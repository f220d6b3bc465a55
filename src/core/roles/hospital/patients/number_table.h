// Stores who holds which medical record numbers, and keeps the indexes by number, by joining and by expiry in step.
// patients/numbers.h has the rules.
#pragma once

#include <set>

#include "core/base/rng.h"
#include "core/roles/people/record_numbers.h"
#include "core/roles/storage/tables.h"
#include "core/threshold/shared_secret.h"

namespace caduceus::roles {

// The numbers of a member, or those that are reserved for an invitation.
struct HeldNumbers {
  MedicalRecordNumbers numbers{};
  MedicalRecordNumbers former{};
  std::uint64_t cursor = 0;  // in the list of joins; 0 until the holder has linked
  Time time{};               // of that entry, or else when the reservation expires

  [[nodiscard]] bool has_joined() const { return cursor != 0; }
  [[nodiscard]] MedicalRecordNumbers all() const;
  [[nodiscard]] bool has(const MedicalRecordNumber& number) const;
  // Says whether it is small enough for a page of these to fit into one answer.
  [[nodiscard]] bool fits() const;
  static auto fields(auto& self, auto visit) { return visit(self.numbers, self.former, self.cursor, self.time); }
};

// Reads the table. Numbers come out under the first spelling of their system, as the hospital declares it now.
class NumberTable {
 public:
  // REQUIRES: the step outlives this.
  explicit NumberTable(const WriteSet& step);

  [[nodiscard]] const std::vector<std::string>& systems() const { return systems_; }
  [[nodiscard]] MedicalRecordNumber respelt(MedicalRecordNumber number) const;
  // The result is empty for somebody who holds none.
  [[nodiscard]] HeldNumbers held_by(const Identity& holder) const;
  // Numbers of systems that are not declared have no holders.
  [[nodiscard]] std::set<Identity> holders_of(const MedicalRecordNumbers& numbers) const;
  [[nodiscard]] std::set<Identity> holders_in_any_system(const std::string& value) const;
  // Returns keyed hashes of the values of those numbers whose systems are declared.
  [[nodiscard]] std::vector<Bytes32> digests_of(const MedicalRecordNumbers& numbers) const;
  // Returns a member who has such a value, in whichever system.
  [[nodiscard]] std::optional<Identity> member_by_digest(std::span<const Bytes32> digests) const;
  [[nodiscard]] std::vector<Identity> joined_after(std::uint64_t cursor, std::size_t most) const;
  [[nodiscard]] std::vector<Identity> expired_at(Time now, std::size_t most) const;

 private:
  const WriteSet& step_;
  std::vector<std::string> systems_;
};

// Draws the secret of number_digest(), unless the table is in use already.
void prepare_number_table(WriteSet& step, Rng& rng);
// Stands for a number in a key, since the keys of tables are not encrypted.
[[nodiscard]] Bytes32 number_digest(const WriteSet& step, ByteView number);
// Rises with each join and each change to the list of refused merges.
[[nodiscard]] std::uint64_t number_revision(const WriteSet& step);
// The result is at least the time, so that a cursor from before a restore misses no later join.
std::uint64_t next_number_revision(WriteSet& step, Time now);

// Replaces what somebody holds. No row is left of a holder without numbers. REQUIRES: at most most_record_numbers.
void store_numbers(WriteSet& step, const Identity& holder, const HeldNumbers& held);

}  // namespace caduceus::roles
