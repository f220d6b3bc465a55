#include "bench/region/history.h"

#include <iostream>

#include "core/crypto/answer.h"

namespace caduceus::bench {

Identity RegionHistory::patient(std::size_t n) const { return {Role::patient, {to_hex(SeededRng(n % size.patients).bytes<10>())}, 1}; }

Identity RegionHistory::account(std::size_t n) const {
  return {Role::patient_med, {to_hex(SeededRng(~(n % size.patients)).bytes<32>())}, 1};
}

Identity RegionHistory::doctor(std::size_t n) const {
  const std::size_t doctors = size.doctors();
  CHECK(doctors > 0);
  return {Role::doctor, {"dr-past-" + std::to_string(100'000 + (n % doctors))}, 1};
}

roles::PatientName RegionHistory::name(std::size_t patient) {
  constexpr std::array given{common_name, "Wei", "Omar", "Anna", "Jun", "Priya", "Tomas", "Lena"};
  constexpr std::array syllables{"ba", "del", "fo", "gan", "hi", "ko", "lin", "mo", "ner", "pa", "ri", "son", "ta", "vu", "wen", "zo"};
  SeededRng rng(patient);
  std::string whole = std::string(given.at(patient % given.size())) + " ";
  for (int i = 0; i < 3; ++i) whole += syllables.at(rng.below(syllables.size()));
  std::string born = std::to_string(1930 + rng.below(90));
  for (const unsigned most : {12U, 28U}) born.append("-").append(std::to_string(101 + rng.below(most)), 1);
  return {{whole}, {born}};
}

PastContent RegionHistory::content(std::size_t n) {
  SeededRng rng(n);
  PastContent made{rng.bytes<32>(), Bytes(1000)};
  rng.fill(made.bytes);
  return made;
}

PastBlock RegionHistory::block(std::size_t height) const {
  constexpr std::size_t each = RegionSize::records_a_block, bundles = 30;
  PastBlock made{time_of(height), (height - 1) * each, std::min(height * each, size.records)};
  for (std::size_t n = made.first; n < made.end; ++n) {
    // The last device's slots are not those that the running hospital will use.
    const Slot slot{Epoch(made.time.value() / genesis.med.epoch_length), static_cast<std::uint16_t>((n % Slot::per_epoch * 16) + 15)};
    if ((n - made.first) * bundles / each == made.bundles.size()) made.bundles.push_back({hospital(), made.time, slot, {}});
    const PastContent record = content(n);
    RecordGroup group{doctor(n), slot, {}};
    group.records.items.push_back({record_hash(record.salt, record.bytes), Time(made.time.value() - (made.end - n))});
    made.bundles.back().groups.items.push_back(std::move(group));
  }
  return made;
}

void RegionHistory::show_progress(std::string_view what, std::size_t height) const {
  if (height % 2000 == 0) std::cerr << "  " << what << ": block " << height << " of " << size.blocks() << '\n';
}

}  // namespace caduceus::bench
