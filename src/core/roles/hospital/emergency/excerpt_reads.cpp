#include "core/roles/hospital/emergency/excerpt_reads.h"

#include <algorithm>

#include "core/roles/hospital/emergency/ended_access.h"
#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/emergency/lookup.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "core/threshold/scan_kind.h"

namespace caduceus::roles {
namespace {

// A patient's reads have rising times, by which a wallet pages through them.
constexpr Table<std::pair<Identity, Time>, ExcerptRead> reads_of_excerpts{hospital_table::excerpt_reads};
constexpr Table<Identity, Time> last_excerpt_reads{hospital_table::last_excerpt_reads};
// By htxU and the hospital whose excerpt was read.
constexpr Table<std::pair<TransactionHash, Identity>, Byte> read_excerpts{hospital_table::read_excerpts};

Checked<void> check_patient_allows(const WriteSet& step, const EmergencyRight& right, const ExcerptView& view) {
  const Identity& patient = right.request.scope.patient;
  TRY_VOID(check_bars(step, patient, view.unlock.doctor, view.unlock.committed, right.handover));
  if (patient_standing(step, patient).is_closed()) return reject(Reject::patient_left);
  if (const auto retired = retirement_of(step, patient); retired && retired->is_own) return reject(Reject::patient_moved);
  const threshold::LockName lock = threshold::lock_in(right.handover ? right.handover->nonce : right.request.scope.nonce);
  if (lock.kind != threshold::ScanKind::card) return {};
  if (lock.number < choices_of(step, patient).least_card || ended_access_of(step, patient, view.has_keyslot).card)
    return reject(Reject::card_cancelled);
  return {};
}

}  // namespace

Checked<ExcerptEntry> find_excerpt(const WriteSet& step, const AskExcerpt& ask, const ExcerptView& view) {
  TRY_VOID(check_patient_allows(step, ask.right, view));
  if (view.copy != CopyState::checked) return reject(view.copy == CopyState::unchecked ? Reject::hospital_busy : Reject::excerpt_unknown);
  for (const Bytes32& slot : view.keyslots) {
    const Bytes32 address = excerpt_address(ask.right.request.scope.patient, ask.hospital, slot, ask.locator);
    const auto entry = step.get(excerpt_entries, {ask.hospital, address});
    if (entry && (entry->is_withdrawal() || is_proved_by(ask.right, SecretKey(entry->token)))) return *entry;
  }
  return reject(Reject::excerpt_unknown);
}

Checked<void> record_excerpt_read(WriteSet& step, const AskExcerpt& ask, const ExcerptEntry& entry, Time now) {
  if (entry.is_withdrawal()) return {};
  const EmergencyRequest& request = ask.right.request;
  const Identity &patient = request.scope.patient, &doctor = request.licence.licence.doctor;
  if (entry.number > ask.known) TRY_VOID(count_read(step, doctor, patient, now));
  if (step.get(read_excerpts, {request.htxu, ask.hospital})) return {};
  step.put(read_excerpts, {request.htxu, ask.hospital}, Byte{1});
  const Time time = std::max(now, step.get(last_excerpt_reads, patient).value_or(Time{}) + 1);
  step.put(last_excerpt_reads, patient, time);
  step.put(reads_of_excerpts, {patient, time}, {request.htxu, doctor, ask.hospital, time});
  log_unlock(step, request, now);
  return {};
}

Checked<ExcerptReads> handle(const RequestContext& context, const AskExcerptReads& request) {
  std::vector<Identity> names{context.caller};
  // A holder may have no records to move. It names the reads under a retired name, as it names the unlocks that they belong to.
  for (const EarlierName& one : earlier_names_of(context.step, context.caller)) names.push_back(one.name);
  ExcerptReads reads;
  for (const Identity& patient : names) {
    std::size_t count = 0;
    context.step.for_each_from(reads_of_excerpts, encode(patient), encode(std::pair(patient, request.after)),
                               [&](const auto& /*key*/, ExcerptRead read) {
                                 if (read.time <= request.after) return true;
                                 reads.items.push_back(std::move(read));
                                 return ++count < most_excerpt_reads;
                               });
  }
  std::ranges::stable_sort(reads.items, {}, &ExcerptRead::time);
  reads.items.resize(std::min(reads.items.size(), most_excerpt_reads));
  return reads;
}

}  // namespace caduceus::roles
