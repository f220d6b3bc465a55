#include "core/roles/hospital/state/name_changes.h"

#include "core/roles/hospital/state/endings.h"
#include "core/roles/messages/lifecycle.h"

namespace caduceus::roles {
namespace {

// Lists every order under the new name and the old one. An earlier release's orders are added with the next order.
constexpr Table<std::pair<Identity, Identity>, Byte> readmissions_by_patient{hospital_table::readmissions_by_patient};

std::vector<std::pair<Identity, Identity>> unindexed_readmissions(const WriteSet& step) {
  std::vector<std::pair<Identity, Identity>> keys;
  if (step.has_under(readmissions_by_patient, {})) return keys;
  step.for_each_under(readmissions, {},
                      [&](const Identity& before, const Readmission& order) { keys.emplace_back(order.patient, before); });
  return keys;
}

// An order that a representative's keys gave ends with the representation. One that the journal repeats was carried out before.
bool has_lapsed(const WriteSet& step, const Identity& before, const Readmission& order, Time now) {
  return order.reason.value == own_order && has_representation_ended(step, before, now) && !step.get(ended_agreements, before);
}

}  // namespace

void put_readmission(WriteSet& step, const Identity& before, const Readmission& order) {
  erase_readmission(step, before);
  for (const auto& key : unindexed_readmissions(step)) step.put(readmissions_by_patient, key, Byte{0});
  step.put(readmissions, before, order);
  step.put(readmissions_by_patient, {order.patient, before}, Byte{0});
}

void erase_readmission(WriteSet& step, const Identity& before) {
  const auto order = step.get(readmissions, before);
  if (!order) return;
  step.erase(readmissions, before);
  step.erase(readmissions_by_patient, {order->patient, before});
}

std::vector<Identity> others_before(const WriteSet& step, const Identity& patient, Time now) {
  auto keys = unindexed_readmissions(step);
  step.for_each_under(readmissions_by_patient, encode(patient), [&](const auto& key, Byte /*unused*/) { keys.push_back(key); });
  std::vector<Identity> found;
  for (const auto& [successor, before] : keys) {
    if (successor != patient || before == patient) continue;
    const auto order = step.get(readmissions, before);
    if (order && order->patient == patient && order->until > now && !has_lapsed(step, before, *order, now)) found.push_back(before);
  }
  return found;
}

// A name that takes another one's place is taken out of the table, so this comes to an end.
Identity present_name(const WriteSet& step, Identity patient) {
  while (auto next = step.get(replaced_patients, patient)) patient = *std::move(next);
  return patient;
}

std::vector<Identity> names_in_file(const WriteSet& step, const Identity& patient) {
  std::vector<Identity> names{present_name(step, patient)};
  for (std::size_t i = 0; i < names.size(); ++i) {  // NOLINT(modernize-loop-convert): it grows
    std::vector<Identity> earlier;
    step.for_each_under(predecessors, encode(names[i]), [&](const auto& key, Byte /*unused*/) { earlier.push_back(key.second); });
    std::erase_if(earlier, [&](const Identity& one) { return step.get(replaced_patients, one) != names[i]; });
    std::ranges::move(earlier, std::back_inserter(names));
  }
  return names;
}

Identity file_name_of(const WriteSet& step, Identity patient) {
  while (auto next = step.get(replaced_patients, patient)) {
    if (const auto order = step.get(readmissions, patient); order && order->patient != patient) break;
    patient = *std::move(next);
  }
  return patient;
}

}  // namespace caduceus::roles
