#include "core/roles/hospital/emergency/emergency_writes.h"

#include <algorithm>

#include "core/roles/emergency/exclusion.h"
#include "core/roles/hospital/members/directories.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/messages/records.h"
#include "core/roles/people/profession.h"

namespace caduceus::roles {
namespace {

// Has the number of records that were stored under each emergency.
constexpr Table<RightId, std::uint32_t> emergency_write_counts{hospital_table::emergency_writes};

// Returns the emergencies that the reader has shown here, the newest first. No patient means all.
std::vector<KnownRight> emergencies_shown_by(const WriteSet& step, const Identity& reader, const std::optional<Identity>& patient) {
  std::vector<KnownRight> all;
  const Bytes prefix = patient ? encode(std::pair(reader, *patient)) : encode(reader);
  step.for_each_under(rights_by_reader, prefix, [&](const std::pair<Identity, PatientRight>& key, Byte /*value*/) {
    auto right = step.get(known_rights, key.second);
    if (right && std::holds_alternative<KnownEmergency>(right->basis)) all.push_back(*std::move(right));
  });
  std::ranges::stable_sort(all, std::ranges::greater(), &KnownRight::until);
  return all;
}

}  // namespace

bool has_emergency_in_force(const WriteSet& step, const ReaderView& view) {
  return std::ranges::any_of(emergencies_shown_by(step, view.licence.doctor, std::nullopt),
                             [&](const KnownRight& one) { return right_in_force(step, one.id, view).has_value(); });
}

Checked<void> count_emergency_writes(WriteSet& step, const Identity& patient, const ReaderView& view, std::size_t records) {
  std::optional<Reject> newest_refusal;
  for (const KnownRight& one : emergencies_shown_by(step, view.licence.doctor, patient)) {
    const auto in_force = right_in_force(step, one.id, view);
    const std::size_t total = step.get(emergency_write_counts, one.id).value_or(0) + records;
    if (!in_force || total > most_outside_records) {
      newest_refusal = newest_refusal.value_or(in_force ? Reject::emergency_limit : in_force.error());
      continue;
    }
    const auto choice = step.get(excluded_subjects, {patient, subject_of(view.hospital)});
    if (choice && choice->is_excluded) return reject(Reject::visit_unknown);
    step.put(emergency_write_counts, one.id, static_cast<std::uint32_t>(total));
    return {};
  }
  return reject(newest_refusal.value_or(Reject::right_unknown));
}

bool is_listed_as_prescriber(const WriteSet& step, const Identity& employer, const Identity& member) {
  const auto held = step.get(directories, employer);
  if (!held) return false;
  const std::vector<ListedDoctor>& staff = held->directory.doctors.items;
  const auto found = std::ranges::find(staff, member, &ListedDoctor::doctor);
  return found != staff.end() && profession_in(found->profile) == Profession::doctor;
}

}  // namespace caduceus::roles
