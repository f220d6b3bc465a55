#include "core/sup/admission.h"

namespace caduceus::sup {
namespace {

struct AdmittedToday {
  std::uint64_t day = 0;
  std::uint32_t count = 0;

  static auto fields(auto& self) { return std::tie(self.day, self.count); }
};

// A doctor's name stays with his hospital, and his versions follow each other.
Checked<void> check_next_keys(const TrieDraft& state, const Identity& member, Identity doctor) {
  if (--doctor.version == 0) return {};
  if (const auto account = state.record<Account>(StateKey::account(doctor)))
    return account->hospital == member ? Checked<void>() : reject(Reject::account_hospital);
  const auto before = state.record<AdmissionRecord>(StateKey::admission(doctor));
  if (!before) return reject(Reject::account_issued);
  const auto& admitters = before->admitters.items;
  return admitters.empty() || admitters.front() == member ? Checked<void>() : reject(Reject::account_hospital);
}

}  // namespace

Checked<void> admit(TrieDraft& state, const Seated& seated, const Identity& member, const Admit& word, Time now) {
  const Identity& subject = word.subject;
  if (!state.contains(StateKey::custody())) return reject(Reject::custody_none);
  if (subject.role == Role::patient) return reject(Reject::transaction_parties);
  if (state.contains(StateKey::account(subject)) || state.contains(StateKey::patient_account(subject)))
    return reject(Reject::admission_taken);
  AdmissionRecord record = state.record<AdmissionRecord>(StateKey::admission(subject)).value_or(AdmissionRecord{word.seal, {}, false});
  auto& admitters = record.admitters.items;
  // The word of a hospital that has gone neither counts, nor keeps a name from anybody.
  if (!record.is_made) std::erase_if(admitters, [&](const Identity& one) { return seated.seat_of(one) == nullptr; });
  if (!record.is_made && admitters.empty()) record.seal = word.seal;
  if (record.is_made || record.seal != word.seal || std::ranges::count(admitters, member) != 0) return reject(Reject::admission_taken);
  if (subject.role == Role::doctor) TRY_VOID(check_next_keys(state, member, subject));

  const std::uint64_t day = now.value() / 86'400'000;
  AdmittedToday today = state.record<AdmittedToday>(StateKey::admitted_today(member)).value_or(AdmittedToday());
  if (today.day != day) today = {day, 0};
  if (++today.count > most_admissions) return reject(Reject::admission_limit);

  // A hospital licenses doctors and backs emergencies, so one member alone must not make up another.
  admitters.push_back(member);
  record.is_made = subject.role != Role::hospital || admitters.size() >= quorum_of(seated.seats.size());
  state.put(StateKey::admission(subject), encode(record));
  state.put(StateKey::admitted_today(member), encode(today));
  return {};
}

}  // namespace caduceus::sup
