#include "core/roles/hospital/hospital_emergency.h"

#include "core/roles/hospital/hospital_notices.h"
#include "core/roles/hospital/hospital_slots.h"

namespace caduceus::roles {
namespace {

struct OpeningsLimit {
  OpeningsKey key;
  std::uint32_t most = 0;
};

std::array<OpeningsLimit, 2> limits_of(const EmergencyRequest& request, Time now) {
  const Licence& licence = request.licence.licence;
  const std::uint64_t day = now.value() / day_length;
  return {{{{day, licence.hospital, request.scope.patient}, most_openings_of_backer},
           {{day, licence.doctor, std::nullopt}, most_openings_of_doctor}}};
}

bool was_answered(const EmergencyMemory& memory, const EmergencyRequest& request) {
  const auto& answered = memory.answered.items;
  return std::ranges::find(answered, request_hash(request), &EmergencyMemory::Answered::request) != answered.end();
}

}  // namespace

Checked<void> check_openings_left(const WriteSet& step, const EmergencyRequest& request, Time now) {
  for (const OpeningsLimit& limit : limits_of(request, now)) {
    if (step.get(openings, limit.key).value_or(0) >= limit.most) return reject(Reject::emergency_limit);
  }
  return {};
}

Checked<void> count_opening(WriteSet& step, const EmergencyRequest& request, Time now) {
  TRY_VOID(check_openings_left(step, request, now));
  for (const OpeningsLimit& limit : limits_of(request, now)) step.put(openings, limit.key, step.get(openings, limit.key).value_or(0) + 1);
  return {};
}

Checked<EmergencyRead> prepare_emergency(const WriteSet& step, const Identity& self, const EmergencyRequest& request,
                                         const EmergencyView& view) {
  TRY_VOID(check_committed(self, request, view));
  const Identity& patient = request.scope.patient;
  EmergencyRead read;
  if (auto memory = step.get(emergency_memories, request.htxu)) read.memory = *std::move(memory);
  if (request.kind == EmergencyKind::open) {
    read.keyslot = step.get(keyslots, patient);
    if (!read.keyslot) return reject(matching_slots_of(step, patient).empty() ? Reject::keyslot_unknown : Reject::keyslot_version);
    // AcceptedEmergency::check() refuses a tx_ur that is used up, whatever is left today.
    const bool is_used_up = read.memory.answered.items.size() >= EmergencyMemory::most_openings;
    if (!is_used_up && !was_answered(read.memory, request)) TRY_VOID(check_openings_left(step, request, view.now));
    return read;
  }
  read.records = records_at(step, patient, request.scope.records.items, request.time);
  TRY_VOID(check_any_is_here(read.records));
  read.forms.takes_unbound = !step.get(retired_tokens, patient);
  return read;
}

Checked<std::vector<std::optional<SecretKey>>> find_tokens(const EmergencyRead& read, const CommittedEmergency& committed) {
  if (committed.marks.size() != read.records.size()) return reject(Reject::emergency_marks);
  std::vector<std::optional<SecretKey>> tokens(read.records.size());
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const HeldRecord& record = read.records[i].second;
    if (record.is_erased) continue;
    TRY(tokens[i], find_token(record.factor, read.forms, committed, committed.marks[i]));
  }
  return tokens;
}

Checked<std::optional<LogEntry>> record_emergency(WriteSet& step, const EmergencyRequest& request, const EmergencyMemory& before,
                                                  const EmergencyMemory& to_persist, Time now) {
  if (to_persist.answered.items.size() == before.answered.items.size()) return std::nullopt;
  const Identity& patient = request.scope.patient;
  if (request.kind == EmergencyKind::open) TRY_VOID(count_opening(step, request, now));
  step.put(emergency_memories, request.htxu, to_persist);
  LogEntry entry = AccessLog(step).add(patient, request, now);
  notify(step, {patient, NewAccess{entry.number}});
  return entry;
}

void retire_tokens(WriteSet& step, const RetireTokens& retirement) { step.put(retired_tokens, retirement.patient, retirement); }

}  // namespace caduceus::roles
