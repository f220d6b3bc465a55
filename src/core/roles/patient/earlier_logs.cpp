#include "core/roles/patient/earlier_logs.h"

#include "core/crypto/catalogue_grant.h"
#include "core/roles/lookup.h"
#include "core/roles/patient/patient_history.h"

namespace caduceus::roles::patient {
namespace {

constexpr std::uint64_t readmission_window = 7 * std::uint64_t{86'400'000};  // ms from an order to its link, at most

// Only a move makes a name the patient's: any hospital's notice can name anybody as a successor.
std::set<Identity> moved_names(const WriteSet& step) {
  std::set<Identity> all;
  step.for_each_under(earlier_logs, {}, [&](const Identity& /*hospital*/, const HeldEarlierLog& log) {
    for (const EarlierName& one : log.standing.names.items) {
      if (one.is_moved) all.insert(one.name);
    }
    return true;
  });
  return all;
}

// Says whether each name has this flag at some member.
bool is_said_of_all(const WriteSet& step, std::set<Identity> names, bool EarlierName::* flag) {
  step.for_each_under(earlier_logs, {}, [&](const Identity& /*hospital*/, const HeldEarlierLog& log) {
    for (const EarlierName& one : log.standing.names.items) {
      if (one.*flag) names.erase(one.name);
    }
    return !names.empty();
  });
  return names.empty();
}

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

void note_readmission(WriteSet& step, const Identity& hospital, Time ordered) {
  const HeldEarlierLog log = step.get(earlier_logs, hospital).value_or(HeldEarlierLog{});
  step.put(earlier_logs, hospital, {log.standing, std::max(log.readmitted, ordered)});
}

bool predates_readmission(const WriteSet& step, const Policy& policy, Time read) {
  const auto log = step.get(earlier_logs, policy.hospital);
  if (!log || policy.not_before >= log->readmitted) return false;
  // A new name has no agreement that outlasts the order.
  return read < log->readmitted + (log->standing.names.items.empty() ? readmission_window : 0);
}

bool awaits_exclusions(const WriteSet& step, const HeldRecord& record) {
  const auto log = step.get(earlier_logs, record.name().hospital);
  if (!log || log->is_older) return false;
  const HospitalCursor cursor = cursor_at(step, record.name().hospital);
  return cursor.complete == Time(0) || (record.notice.terms.written < log->readmitted && cursor.complete < log->readmitted);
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

std::vector<Identity> hospitals_for_index(const WriteSet& step) {
  std::vector<Identity> all = visited(step);
  step.for_each_under(earlier_logs, {}, [&](const Identity& hospital, const HeldEarlierLog& /*log*/) {
    if (std::ranges::count(all, hospital) == 0) all.push_back(hospital);
    return true;
  });
  return all;
}

EarlierKeys earlier_keys_of(const WriteSet& step) {
  constexpr std::size_t most_gaps = 32;  // fit the index's reserve
  const std::set<Identity> names = moved_names(step);
  const bool are_own = is_said_of_all(step, names, &EarlierName::is_own);
  EarlierKeys keys;
  step.for_each_under(earlier_logs, {}, [&](const Identity& hospital, const HeldEarlierLog& log) {
    if (log.has_left) return true;
    const auto known = std::ranges::count_if(log.standing.names.items, [&](const EarlierName& one) { return names.contains(one.name); });
    // The wallet has taken its own order to each hospital of an earlier release.
    const bool has_confirmed = log.is_older ? are_own : names.empty() || (log.is_read && std::cmp_equal(known, names.size()));
    if (log.standing.has_waiting_file && known > 0) {
      keys.waiting.push_back(hospital);
      if (!log.standing.is_excluded) keys.gaps.insert(keys.gaps.begin(), hospital);
    } else if (!has_confirmed || (log.readmitted != Time(0) && !log.is_read)) {
      keys.unknown.push_back(hospital);
      if (log.readmitted == Time(0)) keys.gaps.push_back(hospital);
    }
    return true;
  });
  keys.gaps.resize(std::min(keys.gaps.size(), most_gaps));
  keys.exist = !names.empty() || !keys.are_settled();
  keys.are_retired = is_said_of_all(step, names, &EarlierName::is_retired) || keys.unknown.empty();
  return keys;
}

}  // namespace caduceus::roles::patient
