#include "core/roles/hospital/records/history.h"

#include <algorithm>

#include "core/roles/emergency/index_entries.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/mail_limit.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/due_excerpts.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/hospital/state/known_rights.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {

void note_file_change(WriteSet& step, const Identity& patient, const std::optional<RecordPlace>& from) {
  queue_excerpt(step, patient, from ? ExcerptQueue::gathered : ExcerptQueue::urgent, from);
  const std::uint64_t version = step.get(file_versions, patient).value_or(0) + 1;
  step.put(file_versions, patient, version);
  if (version >= outline_row_records || has_outline(step, patient) || step.has_under(known_rights, encode(patient)))
    step.put(changed_files, patient, Byte{1});
}

std::vector<Text<1, 64>> emergency_keywords(const HeldRecord& record) {
  constexpr std::size_t keyword_room = 512;  // bytes: the longest list fits into one answer
  std::vector<std::string> words;
  if (record.note.value) {
    for (const auto& word : record.note.value->keywords.items) words.push_back(word.value);
  }
  return index_keywords(record.title.value, record.terms.written, words, keyword_room);
}

void record_listing(WriteSet& step, const EmergencyRequest& request, Time now) {
  const TransactionHash& htxu = request.htxu;
  if (step.get(listed_emergencies, htxu) || step.get(comparison_attempts, htxu) || step.get(emergency_memories, htxu)) return;
  step.put(listed_emergencies, htxu, Byte{1});
  const LogEntry entry = AccessLog(step).add(request.scope.patient, request, now);
  announce(step, {request.scope.patient, NewAccess{entry.number}}, NotificationKind::emergency);
}

Checked<void> keep_exclusion(WriteSet& step, const Identity& patient, const Exclusion& exclusion) {
  const auto before = step.get(excluded_subjects, {patient, exclusion.subject});
  if (!before && exclusions_of(step, patient).size() >= Exclusion::most) return reject(Reject::too_long);
  if (before && (before->time > exclusion.time || *before == exclusion)) return {};
  step.put(excluded_subjects, {patient, exclusion.subject}, exclusion);
  note_file_change(step, patient);
  return {};
}

Checked<void> set_exclusion(WriteSet& step, const Identity& patient, const Exclusion& exclusion) {
  const bool was_set = has_choice(step, patient, exclusion.subject);
  TRY_VOID(keep_exclusion(step, patient, exclusion));
  if (has_choice(step, patient, exclusion.subject) != was_set) queue_ending(step, ChoiceMade{patient, exclusion});
  return {};
}

bool has_choice(const WriteSet& step, const Identity& patient, const Bytes32& subject) {
  const auto choice = step.get(excluded_subjects, {patient, subject});
  return choice && choice->is_excluded;
}

std::vector<Exclusion> exclusions_of(const WriteSet& step, const Identity& patient) {
  std::vector<Exclusion> all;
  step.for_each_under(excluded_subjects, encode(patient), [&](const auto& /*key*/, const Exclusion& one) { all.push_back(one); });
  return all;
}

History history_of(const WriteSet& step, const Identity& patient, const AskHistory& ask) {
  History history;
  auto held = holds_of(step, patient);
  std::erase_if(held, [](const auto& one) { return !one.second.mark.is_held(); });
  const Bytes first = ask.after ? encode(std::pair(patient, *ask.after)) : encode(patient);
  step.for_each_from(records_by_place, encode(patient), first, [&](const auto& key, const TransactionHash& htxm) {
    if (ask.after == key.second || held.contains(htxm)) return true;
    history.is_all = history.records.items.size() < History::most;
    if (history.is_all) history.records.items.push_back({key.second, htxm, false, false});
    return history.is_all;
  });
  for (History::Record& one : history.records.items) {
    const auto record = step.get(held_records, one.htxm);
    CHECK(record.has_value());
    one.has_note = record->note.value.has_value();
    one.is_erased = record->is_erased;
  }
  if (!history.is_all) return history;
  step.for_each_under(erased_records, encode(patient), [&](const auto& key, Byte /*value*/) {
    if (!held.contains(key.second)) history.erased.items.push_back(key.second);
    return history.erased.items.size() < History::most_erased;
  });
  history.exclusions.items = exclusions_of(step, patient);
  history.accesses = step.get(log_heads_of_patients, patient).value_or(LogHead{}).number;
  return history;
}

std::vector<Notice> notices_about(const WriteSet& step, const Identity& patient, const TransactionHash& subject) {
  if (const auto dispute = step.get(held_disputes, subject);
      dispute && dispute->said.reply_to.key.identity == patient && dispute->is_answered) {
    return {{patient, DisputeReply{subject, {dispute->answer->value}}}};
  }
  const auto record = step.get(held_records, subject);
  if (!record || record->patient != patient || is_held(step, subject)) return {};
  std::vector<Notice> all{{patient, NewRecord{subject}}};
  if (auto receipt = step.get(erasure_receipts, subject)) all.front().what = *std::move(receipt);
  if (record->note.value) all.push_back({patient, NewNote{subject}});
  return all;
}

Checked<History> handle(const RequestContext& context, const AskHistory& request) {
  if (loads_pages(context.step, context.caller)) set_loads_pages(context.step, context.caller);
  return history_of(context.step, context.caller, request);
}

}  // namespace caduceus::roles
