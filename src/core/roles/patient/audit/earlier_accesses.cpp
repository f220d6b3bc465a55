#include "core/roles/patient/audit/earlier_accesses.h"

#include <algorithm>

#include "core/roles/patient/records/earlier_logs.h"

namespace caduceus::roles::patient {
namespace {

bool is_same_access(const Access& passed_on, const Access& logged) {
  if (passed_on.doctor != logged.doctor || passed_on.htxu != logged.htxu || passed_on.grant != logged.grant) return false;
  if (passed_on.is_in_log) return passed_on.htxu || (passed_on.time == logged.time && passed_on.hospital == logged.hospital);
  return passed_on.htxu || (passed_on.concern == AccessConcern::none && distance(passed_on.time, logged.time) <= request_window);
}

// The hospital may name what the earlier wallet lacked, but cannot take away what it knew.
void name_unknown_records(EarlierAccess& known, const EarlierAccess& logged) {
  auto& records = known.records.items;
  const auto is_unknown = [](const auto& one) { return one.second == TransactionHash{}; };
  if (std::ranges::none_of(records, is_unknown)) return;
  const std::set named(records.begin(), records.end());
  auto next = records.begin();
  for (const auto& one : logged.records.items) {
    next = std::find_if(next, records.end(), is_unknown);
    if (next != records.end() && !named.contains(one)) *next = one;
  }
}

}  // namespace

EarlierAccess as_earlier(const WriteSet& old, const Access& access, const Identity& employer, bool is_signed) {
  EarlierAccess earlier{access, {}, {access.purpose}, employer, is_signed};
  for (std::size_t i = 0; i < access.records.size(); ++i)
    earlier.records.items.emplace_back(access.records[i].hospital, htxm_of_read(old, access, i));
  return earlier;
}

std::vector<EarlierAccess> earlier_accesses_of(const WriteSet& step) {
  std::vector<EarlierAccess> all;
  step.for_each_under(earlier_accesses, {}, [&](const auto& /*key*/, EarlierAccess one) { all.push_back(std::move(one)); });
  add_earlier_entries(step, all);
  for (EarlierAccess& one : all) {
    const auto found = one.access.htxu ? step.get(found_emergencies, *one.access.htxu) : std::nullopt;
    if (found && found->record.terms.doctor == one.access.doctor) {
      one.access.is_on_sup = true;
      one.access.reason = found->record.terms.reason;
    }
    one.access.purpose = one.purpose.value;
    one.access.is_disputed = one.access.htxu && step.get(disputes, *one.access.htxu);
    for (const auto& [hospital, htxm] : one.records.items) {
      one.access.records.push_back(step.get(records_by_hash, htxm).value_or(RecordName{hospital, {0, 0}}));
      one.access.earlier_records.push_back(htxm);
    }
  }
  return all;
}

const Licence* licence_in(const LogEntry& entry) {
  if (const auto* const consented = std::get_if<GrantRequest>(&entry.request)) return &consented->licence.licence;
  if (const auto* const emergency = std::get_if<EmergencyRequest>(&entry.request)) return &emergency->licence.licence;
  const auto* const author = std::get_if<AuthorRequest>(&entry.request);
  return author != nullptr ? &author->licence.licence : nullptr;
}

Checked<void> take_earlier_entry(WriteSet& step, const G1& ppub, const VerificationKey& hospital, const EarlierLogEntry& one,
                                 const std::optional<VerificationKey>& doctor) {
  const LogEntry& entry = one.logged.entry;
  const Licence* const licence = licence_in(entry);
  if (licence == nullptr) return reject(Reject::access_log);
  TRY_VOID(verify(ppub, hospital, one.logged));
  EarlierAccess earlier{.employer = licence->hospital};
  Access& access = earlier.access;
  access.doctor = licence->doctor;
  access.hospital = hospital.identity;
  access.time = entry.time;
  access.is_in_log = true;
  if (const auto* const consented = std::get_if<GrantRequest>(&entry.request)) {
    access.grant = consented->policy.id;
    earlier.purpose.value = consented->policy.purpose.value;
    earlier.is_signed = doctor && consented->patient == entry.patient && verify(ppub, *doctor, *consented);
  } else if (const auto* const emergency = std::get_if<EmergencyRequest>(&entry.request)) {
    access.emergency = emergency->kind;
    access.htxu = emergency->htxu;
    access.lock = threshold::lock_in(emergency->scope.nonce);
    access.is_lookup = is_lookup(emergency->scope);
    earlier.is_signed = doctor && (access.is_lookup || emergency->scope.patient == entry.patient) && verify(ppub, *doctor, *emergency);
  } else {
    earlier.is_signed = doctor && verify(ppub, *doctor, std::get<AuthorRequest>(entry.request));
  }
  if (!earlier.is_signed) access.concern = AccessConcern::not_signed;
  for (const TransactionHash& htxm : one.records.items) earlier.records.items.emplace_back(hospital.identity, htxm);
  step.put(earlier_log_entries, {entry.patient, roles::entry_hash(entry)}, earlier);
  return {};
}

void add_earlier_entries(const WriteSet& step, std::vector<EarlierAccess>& all) {
  // An emergency's entry is at most this far from its time on SUP.
  std::multimap<Time, std::size_t> by_time;
  for (std::size_t i = 0; i < all.size(); ++i) by_time.emplace(all[i].access.time + emergency_life, i);
  const auto add = [&](const auto& /*key*/, EarlierAccess logged) {
    const Time time = logged.access.time;
    const auto end = by_time.upper_bound(time + 2 * emergency_life);
    const auto same = std::find_if(by_time.lower_bound(time), end,
                                   [&](const auto& one) { return is_same_access(all[one.second].access, logged.access); });
    if (same == end) {
      all.push_back(std::move(logged));
    } else if (EarlierAccess& known = all[same->second]; !known.access.is_in_log) {
      known = std::move(logged);
    } else {
      name_unknown_records(known, logged);
    }
    return true;
  };
  for (const Identity& earlier : moved_names(step)) step.for_each_under(earlier_log_entries, encode(earlier), add);
}

std::set<Identity> endorsing_hospitals(const WriteSet& step) {
  std::set<Identity> all;
  step.for_each_under(found_emergencies, {},
                      [&](const TransactionHash& /*htxu*/, const FoundEmergency& found) { all.insert(found.record.terms.hospital); });
  return all;
}

Checked<void> adopt_dispute(WriteSet& step, const Identity& hospital, const PatientDispute& listed, const sup::DisputeRecord& record,
                            const sup::EmergencyRecord& emergency, const std::set<Identity>& accounts) {
  const DisputeTerms& terms = record.terms;
  // Any account can dispute any request, so a hospital could otherwise put words into the patient's mouth.
  if (terms.htxu != listed.htxu || terms.text != dispute_text_hash(listed.words.value) || !accounts.contains(terms.account))
    return reject(Reject::dispute_unknown);
  if (emergency.terms.hospital != hospital) return reject(Reject::dispute_hospital);
  if (step.get(disputes, terms.htxu)) return {};
  // The transaction needs no signature, because it is committed.
  const HeldDispute dispute{{terms, {}, {}}, listed.words, hospital, record.committed, true, {}, false};
  step.put(disputes, terms.htxu, dispute);
  step.put(disputes_by_hash, dispute.hash(), terms.htxu);
  return {};
}

}  // namespace caduceus::roles::patient
