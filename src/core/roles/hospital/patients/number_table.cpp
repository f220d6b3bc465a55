#include "core/roles/hospital/patients/number_table.h"

#include <algorithm>

#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/records/history.h"

namespace caduceus::roles {
namespace {

struct NumberTableState {
  Bytes32 secret{};
  std::uint64_t revision = 0;
  static auto fields(auto& self, auto visit) { return visit(self.secret, self.revision); }
};

constexpr Table<Identity, HeldNumbers> numbers_by_holder{hospital_table::numbers_by_holder};
// The digest is of the value alone, so that declaring the systems anew moves no row.
constexpr Table<std::pair<Bytes32, Identity>, Byte> holders_by_number{hospital_table::holders_by_number};
constexpr Table<std::uint64_t, Identity> holders_by_cursor{hospital_table::holders_by_cursor};
constexpr Table<std::pair<Time, Identity>, Byte> holders_by_expiry{hospital_table::holders_by_expiry};
constexpr Table<Byte, NumberTableState> number_table_state{hospital_table::number_table_state};

NumberTableState state_of_numbers(const WriteSet& step) { return step.get(number_table_state, Byte{0}).value_or(NumberTableState{}); }

std::vector<Identity> holders_of_value(const WriteSet& step, const Bytes32& digest) {
  std::vector<Identity> all;
  step.for_each_under(holders_by_number, digest, [&](const auto& key, Byte /*unused*/) { all.push_back(key.second); });
  return all;
}

}  // namespace

MedicalRecordNumbers HeldNumbers::all() const {
  MedicalRecordNumbers both = numbers;
  both.items.insert(both.items.end(), former.items.begin(), former.items.end());
  return both;
}

bool HeldNumbers::has(const MedicalRecordNumber& number) const {
  return std::ranges::count(numbers.items, number) + std::ranges::count(former.items, number) > 0;
}

bool HeldNumbers::fits() const {
  constexpr std::size_t most_bytes = 16'000;
  return numbers.items.size() + former.items.size() <= most_record_numbers && encode(*this).size() <= most_bytes;
}

NumberTable::NumberTable(const WriteSet& step)
    : step_(step), systems_(system_declarations(step.get(identifier_systems, Byte{0}).value_or(IdentifierSystems{}))) {}

MedicalRecordNumber NumberTable::respelt(MedicalRecordNumber number) const {
  if (auto system = clinical::declared_system(number.system.value, systems_)) number.system.value = *std::move(system);
  return number;
}

HeldNumbers NumberTable::held_by(const Identity& holder) const {
  HeldNumbers held = step_.get(numbers_by_holder, holder).value_or(HeldNumbers{});
  for (MedicalRecordNumber& one : held.numbers.items) one = respelt(one);
  for (MedicalRecordNumber& one : held.former.items) one = respelt(one);
  return held;
}

std::set<Identity> NumberTable::holders_of(const MedicalRecordNumbers& numbers) const {
  std::set<Identity> holders;
  const MedicalRecordNumbers declared = declared_numbers(numbers, systems_);
  for (const MedicalRecordNumber& number : declared.items) {
    for (const Identity& one : holders_of_value(step_, number_digest(step_, encode(number.value)))) {
      if (held_by(one).has(number)) holders.insert(one);
    }
  }
  return holders;
}

std::set<Identity> NumberTable::holders_in_any_system(const std::string& value) const {
  MedicalRecordNumbers all;
  for (const std::string& system : systems_) all.items.push_back({{clinical::spellings_of(system).front()}, {value}});
  return decode<MedicalRecordNumbers>(encode(all)) ? holders_of(all) : std::set<Identity>();
}

std::vector<Bytes32> NumberTable::digests_of(const MedicalRecordNumbers& numbers) const {
  std::vector<Bytes32> all;
  std::ranges::transform(declared_numbers(numbers, systems_).items, std::back_inserter(all),
                         [&](const MedicalRecordNumber& one) { return number_digest(step_, encode(one.value)); });
  return all;
}

std::optional<Identity> NumberTable::member_by_digest(std::span<const Bytes32> digests) const {
  for (const Bytes32& digest : digests) {
    for (const Identity& one : holders_of_value(step_, digest)) {
      if (held_by(one).has_joined()) return one;
    }
  }
  return std::nullopt;
}

std::vector<Identity> NumberTable::joined_after(std::uint64_t cursor, std::size_t most) const {
  std::vector<Identity> holders;
  step_.for_each_from(holders_by_cursor, {}, encode(cursor), [&](std::uint64_t at, const Identity& holder) {
    if (at > cursor) holders.push_back(holder);
    return holders.size() < most;
  });
  return holders;
}

std::vector<Identity> NumberTable::expired_at(Time now, std::size_t most) const {
  std::vector<Identity> holders;
  step_.for_each_under(holders_by_expiry, {}, [&](const auto& key, Byte /*unused*/) {
    if (key.first > now) return false;
    holders.push_back(key.second);
    return holders.size() < most;
  });
  return holders;
}

void prepare_number_table(WriteSet& step, Rng& rng) {
  if (step.get(number_table_state, Byte{0}) || step.has_under(numbers_by_holder, {})) return;
  step.put(number_table_state, Byte{0}, NumberTableState{rng.bytes<32>(), 0});
}

Bytes32 number_digest(const WriteSet& step, ByteView number) { return mac(SecretKey(state_of_numbers(step).secret), {number}); }

std::uint64_t number_revision(const WriteSet& step) { return state_of_numbers(step).revision; }

std::uint64_t next_number_revision(WriteSet& step, Time now) {
  NumberTableState state = state_of_numbers(step);
  state.revision = std::max(state.revision + 1, now.value());
  step.put(number_table_state, Byte{0}, state);
  return state.revision;
}

void store_numbers(WriteSet& step, const Identity& holder, const HeldNumbers& held) {
  const auto key_for = [&](const MedicalRecordNumber& one) { return std::pair(number_digest(step, encode(one.value)), holder); };
  if (const auto before = step.get(numbers_by_holder, holder)) {
    for (const MedicalRecordNumber& one : before->all().items) step.erase(holders_by_number, key_for(one));
    step.erase(holders_by_cursor, before->cursor);
    step.erase(holders_by_expiry, {before->time, holder});
    step.erase(numbers_by_holder, holder);
  }
  const MedicalRecordNumbers all = held.all();
  CHECK(all.items.size() <= most_record_numbers);
  if (all.items.empty()) return;
  step.put(numbers_by_holder, holder, held);
  for (const MedicalRecordNumber& one : all.items) step.put(holders_by_number, key_for(one), Byte{0});
  if (held.has_joined()) {
    step.put(holders_by_cursor, held.cursor, holder);
  } else {
    step.put(holders_by_expiry, {held.time, holder}, Byte{0});
  }
}

}  // namespace caduceus::roles
