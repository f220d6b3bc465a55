#include "client/doctor/departed_records.h"

#include <algorithm>
#include <set>

#include "client/operation/report.h"
#include "client/words/refusals.h"
#include "core/roles/doctor/patient_index.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

constexpr std::string_view restore_time_file = "restored";

Failure restore_warning(Time restored) {
  return Failure("Your data was restored on {0}. Records that you wrote between the backup and then may be missing.", {to_text(restored)});
}

bool lacks_records_of_ended_grant(const roles::WriteSet& view, const Identity& patient, std::span<const ReadableRecord> held, Time now) {
  std::set<std::pair<Identity, RecordPlace>> places;
  for (const ReadableRecord& one : held) {
    if (one.place) places.emplace(one.hospital, *one.place);
  }
  return std::ranges::any_of(roles::grants_from(view, {&patient, 1}), [&](const roles::ReceivedGrant& one) {
    const Policy& policy = one.content.grant.policy;
    const auto is_held = [&](const RecordPlace& place) { return places.contains({policy.hospital, place}); };
    if (std::ranges::all_of(policy.records.items, is_held)) return false;
    return policy.expires <= now || roles::standing_of(view, policy, now).state == roles::GrantState::revoked;
  });
}

}  // namespace

Result<std::string> mark_as_restored(const std::filesystem::path& folder, Time now, Language language) {
  TRY_VOID(write_durably(folder / restore_time_file, encode(now), IfExists::replace));
  return in_words(language, restore_warning(now));
}

void warn_of_departed_records(std::vector<clinical::Coverage>& coverage, const std::filesystem::path& folder, const roles::WriteSet& view,
                              const Identity& patient, std::span<const ReadableRecord> held, Time now, Language language) {
  const auto warn = [&](const Failure& text) { coverage.push_back({in_words(language, text), true}); };
  if (lacks_records_of_ended_grant(view, patient, held, now)) {
    warn(Failure("Records of an ended consent are not included: an allergy can be missing, or a stopped medicine look current."));
  }
  if (std::error_code ignored; std::filesystem::exists(folder / restore_time_file, ignored)) {
    const Result<Time> restored = load<Time>(folder / restore_time_file, "a time");
    warn(restored ? restore_warning(*restored) : restored.error());
  }
}

}  // namespace caduceus
