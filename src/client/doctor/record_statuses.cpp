#include "client/doctor/record_statuses.h"

#include <set>

#include "core/roles/doctor/doctor_statuses.h"

namespace caduceus {

Result<std::vector<roles::SignedStatuses>> fetch_statuses(RecordsClient& client, const Identity& hospital, const Identity& patient,
                                                          std::span<const TransactionHash> records) {
  std::vector<roles::SignedStatuses> all;
  if (records.empty()) return all;
  TRY(const bool is_known, client.has_protocol_3(hospital));
  for (; is_known && !records.empty(); records = records.subspan(std::min(records.size(), most_records_at_once))) {
    const auto some = records.first(std::min(records.size(), most_records_at_once));
    TRY(all.emplace_back(), client.ask<roles::SignedStatuses>(hospital, roles::AskStatuses{patient, {{some.begin(), some.end()}}}));
  }
  return all;
}

Result<void> ask_statuses(DoctorSession& session, const Identity& hospital, const Identity& patient,
                          std::span<const TransactionHash> records) {
  TRY(const auto fetched, fetch_statuses(session.hospitals(), hospital, patient, records));
  return take_statuses(session, hospital, patient, records, fetched);
}

Result<void> take_statuses(DoctorSession& session, const Identity& hospital, const Identity& patient,
                           std::span<const TransactionHash> asked, std::span<const roles::SignedStatuses> fetched) {
  if (fetched.empty()) return {};
  TRY(const MemberAccount account, session.account_of(hospital));
  roles::WriteSet step = session.step();
  for (const roles::SignedStatuses& said : fetched) {
    const auto is_good = said.patient == patient ? verify(session.self().ppub, account.key, said) : reject(Reject::letter_parties);
    if (!is_good) return session.refused(session.say(Phrase::answer_of, {hospital.name.value}), is_good.error());
    roles::note_statuses(step, hospital, said.records.items, said.time);
  }
  roles::note_unconfirmed(step, hospital, asked, fetched);
  return session.write(step);
}

std::vector<std::string> refresh_statuses(DoctorSession& session, const std::vector<ReadableRecord>& records, Time since) {
  std::map<std::pair<Identity, Identity>, std::vector<TransactionHash>> due;  // by hospital and patient
  std::set<std::optional<TransactionHash>> held;
  for (const ReadableRecord& one : records) held.insert(one.htxm);
  for (const ReadableRecord& one : records) {
    const bool may_change = one.status == clinical::RecordStatus::current || one.status == clinical::RecordStatus::unknown;
    // The doctor may have skipped that correction, and hold a later one.
    const bool lacks_correction = one.corrected_by && !held.contains(one.corrected_by);
    if (one.htxm && one.place && (may_change || lacks_correction) && one.status_as_of < since)
      due[{one.hospital, one.patient}].push_back(*one.htxm);
  }
  std::set<Identity> silent;
  std::vector<std::string> troubles;
  for (const auto& [whose, hashes] : due) {
    const auto asked = silent.contains(whose.first) ? Result<void>() : ask_statuses(session, whose.first, whose.second, hashes);
    if (asked) continue;
    silent.insert(whose.first);
    session.silent_since[whose.first] = session.now();
    troubles.push_back(session.say(Phrase::statuses_not_asked, {whose.first.name.value, session.say(asked.error())}));
  }
  return troubles;
}

}  // namespace caduceus
