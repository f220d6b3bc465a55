#include "core/roles/hospital/emergency/handed_reads.h"

#include "core/crypto/primitives/hash.h"
#include "core/roles/emergency/index_entries.h"
#include "core/roles/hospital/consent/emergency_cover.h"
#include "core/roles/hospital/records/patient_file.h"

namespace caduceus::roles {

Checked<ReadMarks> marks_for(const WriteSet& step, const AskMarks& ask, const ReaderView& view, const InitialFactors& link) {
  TRY(const KnownRight right, right_in_force(step, emergency_right_id(ask.patient, ask.htxu), view));
  const auto& emergency = std::get<KnownEmergency>(right.basis);
  if (!emergency.handover) return reject(Reject::handover_other);
  if (distance(view.now, ask.ts3) > request_window) return reject(Reject::request_time);
  const Bytes32& slot = emergency.slot.value();
  const PatientFile file(step, view.hospital, ask.patient, PatientFile::Facts::skipped);
  const std::set<RecordPlace> left_out = left_out_of_emergency(step, file, emergency.reader);
  ReadMarks marks;
  for (const RecordPlace& place : ask.records.items) {
    const auto found = record_at(step, ask.patient, place);
    const bool is_covered = found && !left_out.contains(place);
    const SecretKey token = is_covered ? emergency_token(found->second.factor, slot)
                                       : derive_key(KeyHash::hsk, "void-mark", {encode_secret(link).expose(), slot, encode(place)});
    marks.items.push_back(emergency_mark(token, emergency.reader, ask.ts3));
  }
  add_list_mark(marks.items, list_token(link, slot));
  return marks;
}

std::optional<HandedToken> handed_token(const WriteSet& step, const EmergencyRequest& request, const ReaderView& view,
                                        const InitialFactors& link) {
  if (request.proofs.items.empty()) return std::nullopt;
  for (const KnownRight& right : rights_to(step, request.scope.patient)) {
    const auto* const emergency = std::get_if<KnownEmergency>(&right.basis);
    if (emergency == nullptr || !emergency->handover || !right_in_force(step, right.id, view)) continue;
    SecretKey token = handover_token(list_token(link, emergency->slot.value()), *emergency->handover);
    if (declassify(equal_in_constant_time(request.proofs.items.front(), reading_proof(token, request))) != 0) {
      return HandedToken{std::move(token), right.id};
    }
  }
  return std::nullopt;
}

}  // namespace caduceus::roles
