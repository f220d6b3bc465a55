
#include "core/roles/patient/audit/patient_accesses.h"

#include "core/base/shown_text.h"
#include "core/roles/emergency/lookup.h"
#include "core/roles/patient/audit/author_reads.h"
#include "core/roles/patient/audit/earlier_accesses.h"
#include "core/roles/patient/audit/patient_access_list.h"
#include "core/roles/patient/consent/consents.h"
#include "core/roles/patient/records/late_records.h"

namespace caduceus::roles::patient {
namespace {

bool may_be_about(const Identity& patient, const AccessRequest& request) {
  if (const auto* const consented = std::get_if<GrantRequest>(&request)) return consented->patient == patient;
  const EmergencyScope& scope = std::get<EmergencyRequest>(request).scope;
  return scope.patient == patient || is_lookup(scope);
}

Checked<void> verify_own_entry(const PatientSelf& self, const VerificationKey& hospital, const SignedLogEntry& entry) {
  TRY_VOID(verify(self.ppub, hospital, entry));
  const auto asked = request_of(entry.entry.request);
  if (!asked || entry.entry.patient != self.identity() || !may_be_about(self.identity(), *asked)) return reject(Reject::access_log);
  return {};
}

void keep_beside(WriteSet& step, const SignedLogEntry& entry) { step.put(other_entries, {entry.hospital, entry_hash(entry.entry)}, entry); }

// Moves the head of her chain on, as far as entries follow each other.
void advance(WriteSet& step, const Identity& hospital) {
  LogHead head = log_head_of(step, hospital);
  while (const auto next = step.get(log_letters, {hospital, head.number + 1})) {
    if (!follows_of_patient(head, next->entry)) {
      step.erase(log_letters, {hospital, head.number + 1});
      keep_beside(step, *next);
      break;
    }
    head = {next->entry.of_patient, entry_hash(next->entry)};
  }
  step.put(log_heads, hospital, head);
}

// Whether the doctor signed the request in it, and to this hospital.
bool is_signed(const G1& ppub, const VerificationKey& doctor, const SignedLogEntry& entry) {
  if (const auto* const consented = std::get_if<GrantRequest>(&entry.entry.request)) {
    const Policy& policy = consented->policy;
    return (policy.doctor == doctor.identity || policy.doctor == care_team()) && policy.hospital == entry.hospital &&
           verify(ppub, doctor, *consented).has_value();
  }
  const auto& request = std::get<EmergencyRequest>(entry.entry.request);
  return request.scope.hospital == entry.hospital && verify(ppub, doctor, request).has_value();
}

void change_dispute(WriteSet& step, const TransactionHash& htxu, const auto& how) {
  auto dispute = step.get(disputes, htxu);
  CHECK(dispute.has_value());
  how(*dispute);
  step.put(disputes, htxu, *dispute);
}

Checked<void> take_disclosure(WriteSet& step, const PatientSelf& self, const VerificationKey& hospital, const EarlierLogEntry& one,
                              const std::optional<VerificationKey>& doctor) {
  if (one.logged.entry.of_patient != 0) return reject(Reject::access_log);
  if (one.logged.entry.patient != self.identity()) return take_earlier_entry(step, self.ppub, hospital, one, doctor);
  if (!std::holds_alternative<AuthorRequest>(one.logged.entry.request)) return take_disclosed_entry(step, self, hospital, one.logged);
  // The list of authors' reads lacks this one, so its cursor stays.
  auto cursor = step.get_bytes(last_author_reads.id, encode(hospital.identity));
  TRY_VOID(take_author_read(step, self, hospital, one.logged, doctor));
  step.put_bytes(last_author_reads.id, encode(hospital.identity), std::move(cursor));
  return {};
}

}  // namespace

Checked<bool> take_entry(WriteSet& step, const PatientSelf& self, const VerificationKey& hospital, const SignedLogEntry& entry) {
  TRY_VOID(verify_own_entry(self, hospital, entry));
  const Bytes32 hash = entry_hash(entry.entry);
  const std::pair place{entry.hospital, entry.entry.of_patient};
  const auto there = step.get(log_letters, place);
  if ((there && entry_hash(there->entry) == hash) || step.get(other_entries, {entry.hospital, hash})) return false;
  if (there) {
    keep_beside(step, entry);
  } else {
    step.put(log_letters, place, entry);
    advance(step, entry.hospital);
  }
  return true;
}

Checked<void> take_disclosed_entry(WriteSet& step, const PatientSelf& self, const VerificationKey& hospital, const SignedLogEntry& entry) {
  TRY_VOID(verify_own_entry(self, hospital, entry));
  step.put(disclosed_entries, {entry.hospital, entry_hash(entry.entry)}, entry);
  return {};
}

Checked<void> take_report(WriteSet& step, const Identity& doctor, const AccessReport& report) {
  const auto grant = step.get(grants, report.grant);
  if (!grant || step.get(reported_accesses, {report.grant, report.request})) return {};
  if (grant->policy.doctor != doctor) {
    const GrantView view = view_of(step, *grant);
    const auto party = step.get(correspondents, doctor);
    if (view.lacks_terms()) return {};
    if (!party || party->relay != view.reader()) return reject(Reject::letter_parties);
  }
  // A restored hospital counts uses anew. Reads under a catalogue grant may spend none.
  constexpr std::uint32_t most_reports = 16'384;
  std::uint32_t room = is_catalogue_grant(grant->policy) ? most_reports : 2 * grant->policy.uses;
  step.for_each_under(reported_accesses, report.grant, [&](const auto& /*key*/, const ReportedAccess& /*one*/) { return --room > 0; });
  if (room == 0) return reject(Reject::grant_used_up);
  step.put(reported_accesses, {report.grant, report.request}, ReportedAccess{doctor, grant->policy.hospital, report, false});
  return {};
}

void compare_reports(WriteSet& step, const Identity& hospital) {
  for (ReportedAccess& one : unlogged_reports(step)) {
    if (one.hospital != hospital || std::exchange(one.is_compared, true)) continue;
    step.put(reported_accesses, {one.report.grant, one.report.request}, one);
  }
}

LogHead log_head_of(const WriteSet& step, const Identity& hospital) { return step.get(log_heads, hospital).value_or(LogHead{}); }

std::uint64_t ask_log_after(const WriteSet& step, const Identity& hospital) {
  std::uint64_t after = log_head_of(step, hospital).number;
  step.for_each_under(other_entries, encode(hospital), [&](const auto& /*place*/, const SignedLogEntry& /*entry*/) {
    after = 0;
    return false;
  });
  return after;
}

std::set<Identity> doctors_to_verify(const WriteSet& step) {
  std::set<Identity> all;
  for (const LoggedAccess& entry : logged_accesses(step)) {
    if (step.get(verified_requests, entry_hash(entry.entry)) != true) all.insert(entry.licence().doctor);
  }
  return all;
}

void verify_requests(WriteSet& step, const G1& ppub, const Identity& doctor, const std::optional<VerificationKey>& key) {
  for (const LoggedAccess& one : logged_accesses(step)) {
    const Bytes32 hash = entry_hash(one.entry);
    if (one.licence().doctor != doctor || (key && step.get(verified_requests, hash) == true)) continue;
    auto beside = step.get(other_entries, {one.hospital, hash});
    if (!beside) beside = step.get(disclosed_entries, {one.hospital, hash});
    const auto entry = beside ? beside : step.get(log_letters, {one.hospital, one.entry.of_patient});
    step.put(verified_requests, hash, key && is_signed(ppub, *key, *entry));
  }
}

void adopt_logged_grants(WriteSet& step, Rng& rng) {
  for (const LoggedAccess& one : logged_accesses(step)) {
    const auto* const logged = one.consented();
    if (logged == nullptr || step.get(grants, logged->policy.id) || step.get(verified_requests, entry_hash(one.entry)) != true) continue;
    const auto link = visit_at(step, one.hospital);
    const auto request = decode<GrantRequest>(encode(*logged));
    if (!link || !request || !are_consented(std::array{ConsentClaim::of(link->hello().t1, *request)}, rng)) continue;
    step.put(grants, logged->policy.id, HeldGrant{logged->policy, {}, logged->policy.not_before + request_window, {}, {}});
  }
}

void take_excerpt_read(WriteSet& step, const Identity& holder, const ExcerptRead& read) {
  const auto unlock = step.get(found_emergencies, read.htxu);
  if (!unlock || unlock->record.terms.kind != EmergencyKind::open || unlock->record.terms.doctor != read.doctor) return;
  const std::pair key(read.htxu, read.hospital);
  const auto known = step.get(held_excerpt_reads, key);
  if (!known || read.time < known->read.time) step.put(held_excerpt_reads, key, HeldExcerptRead{holder, read});
}

std::vector<HeldExcerptRead> excerpt_reads_of(const WriteSet& step) {
  std::vector<HeldExcerptRead> all;
  step.for_each_under(held_excerpt_reads, {}, [&](const auto& /*key*/, HeldExcerptRead one) { all.push_back(std::move(one)); });
  return all;
}

bool has_unlock_request(const WriteSet& step) {
  bool is_found = false;
  step.for_each_under(found_emergencies, {}, [&](const TransactionHash& /*htxu*/, const FoundEmergency& found) {
    is_found = found.record.terms.kind == EmergencyKind::open;
    return !is_found;
  });
  return is_found;
}

Checked<HeldDispute> begin_dispute(WriteSet& step, const NetworkId& net, const AggregateKey& account, const TransactionHash& htxu,
                                   const std::string& words, Time now, Rng& rng) {
  if (one_line(words).empty()) return reject(Reject::too_short);
  if (auto begun = step.get(disputes, htxu)) return *std::move(begun);
  const auto found = step.get(found_emergencies, htxu);
  if (!found) return reject(Reject::dispute_request);
  if (words.size() > 4096) return reject(Reject::too_long);
  const DisputeTerms terms{account.identity, htxu, dispute_text_hash(words), now};
  HeldDispute dispute{sign_terms(net, terms, account, rng), {words}, found->record.terms.hospital, {}, false, {}, false};
  step.put(disputes, htxu, dispute);
  step.put(disputes_by_hash, dispute.hash(), htxu);
  return dispute;
}

void dispute_committed(WriteSet& step, const TransactionHash& htxu, const sup::Committed& committed) {
  change_dispute(step, htxu, [&](HeldDispute& dispute) { dispute.committed = committed; });
}
void dispute_told(WriteSet& step, const TransactionHash& htxu) {
  change_dispute(step, htxu, [](HeldDispute& dispute) { dispute.is_told = true; });
}

Checked<void> take_reply(WriteSet& step, const Identity& from, const DisputeReply& reply) {
  const auto htxu = step.get(disputes_by_hash, reply.dispute);
  if (!htxu) return reject(Reject::dispute_unknown);
  const auto dispute = step.get(disputes, *htxu);
  if (!dispute) return reject(Reject::dispute_unknown);
  if (dispute->hospital != from) return reject(Reject::dispute_hospital);
  if (!dispute->is_answered) change_dispute(step, *htxu, [&](HeldDispute& one) { one.reply = reply.words; });
  return {};
}

bool dispute_answered(WriteSet& step, const TransactionHash& htxu, const DisputeAnswerTerms& answer) {
  const auto dispute = step.get(disputes, htxu);
  CHECK(dispute.has_value());
  if (!dispute->reply || answer.dispute != dispute->hash() || answer.text != dispute_text_hash(dispute->reply->value)) return false;
  change_dispute(step, htxu, [](HeldDispute& one) { one.is_answered = true; });
  return true;
}

std::optional<DisputeAnswerTerms> reconstruct_answer(const HeldDispute& dispute, const TransactionHash& answer, Time committed) {
  constexpr std::uint64_t furthest = 60'000;  // ms
  if (!dispute.reply) return std::nullopt;
  DisputeAnswerTerms terms{dispute.hospital, dispute.hash(), dispute_text_hash(dispute.reply->value), {}};
  for (std::uint64_t i = 1; i <= 2 * furthest; ++i) {
    terms.ts = Time(i % 2 == 0 ? committed.value() - i / 2 : committed.value() + i / 2);
    if (hash_of(terms) == answer) return terms;
  }
  return std::nullopt;
}

std::vector<HeldDispute> disputes_of(const WriteSet& step) {
  std::vector<HeldDispute> all;
  step.for_each_under(disputes, {}, [&](const TransactionHash& /*htxu*/, HeldDispute dispute) { all.push_back(std::move(dispute)); });
  return all;
}

Checked<void> take_opaque_entry(WriteSet& step, const PatientSelf& self, const VerificationKey& hospital, const OpaqueEntry& opaque,
                                const std::optional<EarlierLogEntry>& disclosed, const std::optional<VerificationKey>& doctor) {
  OpaqueCursor cursor = opaque_cursor_at(step, hospital.identity);
  if (opaque.previous == LogHead{}) cursor.disclosed = {};
  if (disclosed) {
    TRY_VOID(take_disclosure(step, self, hospital, *disclosed, doctor));
    step.erase(opaque_entries, {hospital.identity, opaque.entry});
    if (cursor.disclosed == opaque.previous) cursor.disclosed = opaque.head();
  } else {
    step.put(opaque_entries, {hospital.identity, opaque.entry}, opaque);
  }
  step.put(opaque_cursors, hospital.identity, cursor);
  return {};
}

}  // namespace caduceus::roles::patient
