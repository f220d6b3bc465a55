#include "core/roles/patient/audit/patient_access_list.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/crypto/primitives/hash.h"
#include "core/roles/emergency/lookup.h"
#include "core/roles/patient/audit/author_reads.h"
#include "core/roles/patient/audit/earlier_accesses.h"
#include "core/roles/patient/audit/grant_audit.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus::roles::patient {
namespace {

// The same tables, read in another way.
constexpr Table<std::pair<Identity, std::uint64_t>, LoggedAccess> shown_letters{patient_table::log_letters};
constexpr Table<std::pair<Identity, Bytes32>, LoggedAccess> shown_others{patient_table::other_entries};
constexpr Table<std::pair<Identity, Bytes32>, LoggedAccess> shown_disclosed{patient_table::disclosed_entries};

std::vector<RecordName> names(const Identity& hospital, std::span<const RecordPlace> places) {
  std::vector<RecordName> all;
  for (const RecordPlace& place : places) all.push_back({hospital, place});
  return all;
}

Access claimed_access(const WriteSet& step, const GrantAudit& audit, const LoggedAccess& signed_entry) {
  const LoggedEntry& entry = signed_entry.entry;
  Access access;
  access.doctor = signed_entry.licence().doctor;
  access.hospital = signed_entry.hospital;
  access.time = entry.time;
  access.is_in_log = true;
  if (const auto* const request = signed_entry.consented()) {
    if (!is_listing(request->records)) access.records = names(signed_entry.hospital, request->records.items);
    access.purpose = request->policy.purpose.value;
    access.grant = request->policy.id;
    // A grant that is unknown here may be another device's, until the request has been verified.
    if (step.get(grants, request->policy.id) || step.get(verified_requests, entry_hash(entry)).has_value())
      access.concern = audit.concern_of(*request, entry.time);
    if (!step.get(grants, request->policy.id) && predates_readmission(step, request->policy, entry.time))
      access.concern = AccessConcern::none;
    return access;
  }
  const LoggedEmergencyRequest& request = signed_entry.emergency();
  access.emergency = request.kind;
  access.lock = threshold::lock_in(request.scope.nonce);
  access.is_lookup = is_lookup(request.scope);
  access.records = names(signed_entry.hospital, request.scope.records.items);
  access.htxu = request.htxu;
  access.is_disputed = step.get(disputes, request.htxu).has_value();
  const auto found = step.get(found_emergencies, request.htxu);
  access.is_on_sup = found && found->record.terms.doctor == access.doctor && found->record.terms.kind == request.kind;
  if (access.is_on_sup) access.reason = found->record.terms.reason;
  // A hospital's letter may overtake her look at SUP: then nothing is wrong yet.
  const bool was_held_against_sup = step.get(verified_requests, entry_hash(entry)).has_value();
  if (!access.is_on_sup && was_held_against_sup) access.concern = AccessConcern::not_on_sup;
  return access;
}

// A request that nobody signed proves nothing of what it says.
Access access_of(const WriteSet& step, const GrantAudit& audit, const LoggedAccess& entry) {
  Access access = claimed_access(step, audit, entry);
  const Bytes32 hash = entry_hash(entry.entry);
  if (step.get(verified_requests, hash) == false) {
    access.concern = AccessConcern::not_signed;
  } else if (access.concern == AccessConcern::none && step.get(other_entries, {entry.hospital, hash})) {
    access.concern = AccessConcern::other_log;
  }
  return access;
}

Access access_of(const WriteSet& step, const TransactionHash& htxu, const FoundEmergency& found) {
  const EmergencyTerms& terms = found.record.terms;
  Access access;
  access.emergency = terms.kind;
  access.doctor = terms.doctor;
  access.hospital = terms.hospital;
  access.time = found.record.committed.time;
  access.records = found.records.items;
  access.reason = terms.reason;
  access.htxu = htxu;
  access.is_on_sup = true;
  access.is_disputed = step.get(disputes, htxu).has_value();
  access.concern = AccessConcern::not_answered;
  return access;
}

Access access_of(const WriteSet& step, const HeldExcerptRead& held, const FoundEmergency& unlock) {
  Access access = access_of(step, held.read.htxu, unlock);
  access.emergency = EmergencyKind::read;
  access.hospital = held.holder;
  access.time = held.read.time;
  access.is_in_log = true;
  access.concern = AccessConcern::none;
  access.excerpt_of = held.read.hospital;
  return access;
}

Access access_of(const WriteSet& step, const ReportedAccess& reported) {
  Access access;
  access.doctor = reported.doctor;
  access.hospital = reported.hospital;
  access.time = reported.report.time;
  if (!is_listing(reported.report.records)) access.records = names(reported.hospital, reported.report.records.items);
  access.grant = reported.report.grant;
  if (const auto grant = step.get(grants, reported.report.grant)) access.purpose = grant->policy.purpose.value;
  if (reported.is_compared) access.concern = AccessConcern::not_logged;
  return access;
}

Access access_of(const WriteSet& step, const AuthorRead& read) {
  Access access;
  access.doctor = read.doctor;
  access.hospital = read.hospital;
  access.time = read.time;
  access.records = names(read.hospital, read.records.items);
  access.is_in_log = true;
  if (has_other_author(step, read)) access.concern = AccessConcern::other_records;
  if (!read.is_signed) access.concern = AccessConcern::not_signed;
  return access;
}

// A hospital that was down logs an opening only when it lists its records, up to a day later. Clocks differ a little, too.
bool has_truer_time(const WriteSet& step, const Access& opening, Time other) {
  constexpr std::uint64_t minute = 60'000;
  const auto found = step.get(found_emergencies, opening.htxu.value());
  return found && distance(opening.time, found->record.committed.time) + minute < distance(other, found->record.committed.time);
}

}  // namespace

const Licence& LoggedAccess::licence() const {
  return std::visit([](const auto& request) -> const Licence& { return request.licence.licence; }, entry.request);
}

Bytes32 entry_hash(const LoggedEntry& entry) { return hash({as_bytes("log entry"), encode(entry)}); }
Bytes32 request_hash(const LoggedGrantRequest& request) { return hash({encode(request)}); }

std::vector<LoggedAccess> logged_accesses(const WriteSet& step) {
  std::vector<LoggedAccess> all;
  const auto add = [&](const auto& /*place*/, LoggedAccess access) {
    all.push_back(std::move(access));
    return true;
  };
  step.for_each_under(shown_letters, {}, add);
  step.for_each_under(shown_others, {}, add);
  step.for_each_under(shown_disclosed, {}, add);
  return all;
}

std::vector<ReportedAccess> unlogged_reports(const WriteSet& step) {
  std::set<Bytes32> logged;
  for (const LoggedAccess& entry : logged_accesses(step)) {
    if (const auto* const request = entry.consented()) logged.insert(request_hash(*request));
  }
  std::vector<ReportedAccess> all;
  step.for_each_under(reported_accesses, {}, [&](const auto& /*key*/, ReportedAccess one) {
    if (!logged.contains(one.report.request)) all.push_back(std::move(one));
  });
  return all;
}

std::optional<std::string> title_of_read(const WriteSet& step, const Access& access, std::size_t index) {
  if (const auto record = record_at(step, access.records.at(index))) return record->notice.title.value;
  const auto document = step.get(withdrawn_documents, htxm_of_read(step, access, index));
  return document ? std::optional(document->title.value) : std::nullopt;
}

std::optional<ErasedRecord> erasure_of_read(const WriteSet& step, const Access& access, std::size_t index) {
  return step.get(listed_erasures, {access.records.at(index).hospital, htxm_of_read(step, access, index)});
}

TransactionHash htxm_of_read(const WriteSet& step, const Access& access, std::size_t index) {
  const RecordName& name = access.records.at(index);
  if (const auto record = record_at(step, name)) return record->htxm();
  if (!access.earlier_records.empty()) return access.earlier_records.at(index);
  TransactionHash found{};
  step.for_each_under(withdrawn_documents, {}, [&](const TransactionHash& htxm, const WithdrawnDocument& document) {
    if (document.name == name) found = htxm;
  });
  step.for_each_under(listed_erasures, encode(name.hospital), [&](const auto& /*key*/, const ErasedRecord& erased) {
    if (erased.place == name.place) found = erased.htxm;
  });
  return found;
}

std::vector<Access> accesses_of(const WriteSet& step) {
  std::multimap<Time, Access> by_time;
  const auto add = [&](Access one) { return by_time.emplace(one.time, std::move(one)); };
  std::set<TransactionHash> in_log;
  const std::vector<LoggedAccess> entries = logged_accesses(step);
  const GrantAudit audit(step, entries);
  // Each holder of a quorum (§13), and each hospital that lists its records, logs the one opening. An entry with a concern always stands alone.
  std::map<std::pair<TransactionHash, Identity>, decltype(by_time)::iterator> openings;
  const auto add_logged = [&](Access one) {
    if (one.htxu) in_log.insert(*one.htxu);
    const bool is_plain_opening = one.emergency == EmergencyKind::open && one.concern == AccessConcern::none;
    if (!is_plain_opening) {
      add(std::move(one));
      return;
    }
    const auto [known, is_first] = openings.try_emplace({*one.htxu, one.doctor});
    if (!is_first && !has_truer_time(step, one, known->second->first)) return;
    if (!is_first) by_time.erase(known->second);
    known->second = add(std::move(one));
  };
  for (const LoggedAccess& entry : entries) add_logged(access_of(step, audit, entry));
  for (EarlierAccess& one : earlier_accesses_of(step)) add_logged(std::move(one.access));
  for (const ReportedAccess& one : unlogged_reports(step)) add(access_of(step, one));
  for (const AuthorRead& one : author_reads_of(step)) add(access_of(step, one));
  step.for_each_under(found_emergencies, {}, [&](const TransactionHash& htxu, const FoundEmergency& found) {
    if (!in_log.contains(htxu)) add(access_of(step, htxu, found));
  });
  for (const HeldExcerptRead& one : excerpt_reads_of(step)) {
    if (const auto unlock = step.get(found_emergencies, one.read.htxu)) add(access_of(step, one, *unlock));
  }
  std::vector<Access> all;
  for (auto& [time, one] : by_time) all.push_back(std::move(one));
  return all;
}

}  // namespace caduceus::roles::patient
