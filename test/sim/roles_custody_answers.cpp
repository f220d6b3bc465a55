// Checks what holders answer by their shares, and what newcomers and doctors make of that (roles_custody_checker.h).
#include "core/roles/hospital/hospital_comparisons.h"
#include "core/roles/hospital/hospital_enrolment.h"
#include "core/roles/hospital/hospital_slots.h"
#include "test/sim/roles_cluster.h"
#include "test/sim/roles_custody_checker.h"

namespace caduceus::sim {

void CustodyChecker::answers(const HospitalNode& hospital, const Identity& caller, const roles::RecordRequest& request,
                             const roles::RecordResponse& response) {
  if (std::holds_alternative<Refusal>(response)) return;
  const auto* const said = std::get_if<roles::HolderAnswer>(&response);
  const Bytes answer = said == nullptr ? Bytes() : said->message.value;
  if (const auto* const asked = std::get_if<roles::AskIssuer>(&request)) {
    judge(hospital, decode<roles::IssuerRequest>(asked->message.value).value(), answer);
  }
  if (const auto* const asked = std::get_if<roles::AskVaultHolder>(&request)) {
    judge(hospital, caller, decode<roles::VaultRequest>(asked->message.value).value(), answer);
  }
}

std::optional<sup::AdmissionRecord> CustodyChecker::admission_of(const Identity& subject) const {
  return TrieDraft(cluster_.ledger().sup().state()).record<sup::AdmissionRecord>(sup::StateKey::admission(subject));
}

bool CustodyChecker::is_taken(const threshold::Admission& admission) const {
  const auto record = admission_of(admission.subject());
  return record && record->seal != admission.seal();
}

void CustodyChecker::check_admitted(const threshold::Admission& admission) {
  const auto record = admission_of(admission.subject());
  if (!record || !record->is_made || record->seal != admission.seal()) fail("holders answer for somebody whom SUP has not admitted");
}

void CustodyChecker::note_use(const threshold::NonceCommitment& nonce, const threshold::NonceCommitments& quorum) {
  const Bytes encoded = encode(quorum);
  if (quorums_.try_emplace(encode(nonce), encoded).first->second != encoded) fail("a nonce signs for two quorums");
}

void CustodyChecker::judge(const HospitalNode& hospital, const roles::IssuerRequest& request, const Bytes& answer) {
  if (const auto* const token = std::get_if<roles::KeepToken>(&request)) {
    if (!hospital.tables().get(roles::kept_tokens, token->name)) fail("a token is given out that is not on disk");
  } else if (const auto* const first = std::get_if<roles::AskNonces>(&request)) {
    check_admitted(first->admission);
    if (!given_.insert(hash({answer})).second) fail("a holder gives the same nonces twice");
  } else {
    const threshold::NonceCommitments& quorum = std::get<roles::AskKeyPart>(request).quorum;
    const auto own =
        std::ranges::find(quorum.items, decode<threshold::KeyPart>(answer).value().holder, &threshold::NonceCommitment::holder);
    if (own == quorum.items.end() || !given_.contains(hash({encode(*own)}))) return fail("a holder signs by nonces that it never gave");
    if (!answered_.insert(hash({encode(*own)})).second) fail("a nonce answers twice");
    note_use(*own, quorum);
  }
}

// The front's own part passes no network, and shows only here.
void CustodyChecker::issued(const threshold::Admission& admission, const roles::IssuedParts& parts) {
  check_admitted(admission);
  for (const threshold::NonceCommitment& nonce : parts.quorum.items) note_use(nonce, parts.quorum);
}

void CustodyChecker::leaves_out(const roles::AskKeys& request) {
  for (const threshold::HolderNumber liar : request.liars.items) named_as_liar(sharings_.at(request.round).holders.items.at(liar - 1U));
}

// The newcomer's own code has run accept_keys(). The keys are compared here with what the whole secrets give.
void CustodyChecker::enrolled(const threshold::Admission& admission, const threshold::MemberKeys& keys) {
  const auto secret = [this](threshold::SecretName name) { return cluster_.world().authoritys_secret(name).value; };
  const auto is_same = [](const auto& one, const auto& other) {
    return std::ranges::equal(encode_secret(one).expose(), encode_secret(other).expose());
  };
  const Secret<Scalar> aggregate = secret(threshold::SecretName::aggregate);
  const bool is_patient = admission.identity.role == Role::patient;
  if (!is_same(keys.keys.agreement, extract_agreement_key(secret(threshold::SecretName::agreement), admission.identity)) ||
      !is_same(keys.keys.aggregate, extract_aggregate_key(aggregate, admission.identity)) ||
      (is_patient && !is_same(keys.account_key.value(), extract_aggregate_key(aggregate, admission.account)))) {
    fail("a newcomer takes other keys than the authority would have issued");
  }
}

void CustodyChecker::judge(const HospitalNode& hospital, const Identity& caller, const roles::VaultRequest& request, const Bytes& answer) {
  if (const auto* const keep = std::get_if<roles::KeepSlot>(&request)) {
    if (!hospital.tables().get(roles::matching_slots, {caller, keep->hash})) fail("a slot is acknowledged that is not on disk");
  } else if (const auto* const begin = std::get_if<roles::BeginComparison>(&request)) {
    judge_blinding(hospital, caller, *begin);
    if (!given_.insert(hash({encode(decode<threshold::Blinding>(answer).value().points)})).second) fail("a holder blinds twice alike");
  } else if (const auto* const finish = std::get_if<roles::FinishComparison>(&request)) {
    const auto& quorum = finish->blindings.items;
    const auto own = std::ranges::find(quorum, decode<threshold::OpeningPart>(answer).value().holder, &threshold::Blinding::holder);
    if (own == quorum.end() || !given_.contains(hash({encode(own->points)}))) return fail("a holder answers a blinding that it never gave");
    if (!answered_.insert(hash({encode(own->points)})).second) fail("a blinding answers twice");
  }
}

void CustodyChecker::judge_blinding(const HospitalNode& hospital, const Identity& caller, const roles::BeginComparison& begin) {
  const TransactionHash& htxu = begin.request.htxu;
  const auto there = cluster_.ledger().sup().emergency(htxu);
  if (!there) return fail("a holder blinds by a tx_ur that SUP does not have");
  if (there->terms.doctor != caller || there->terms.hur != threshold::opening_hash(begin.request.scope.patient, begin.opening.guess))
    fail("a holder blinds another guess than the committed one");
  const roles::WriteSet tables = hospital.tables();
  bool is_logged = false;
  tables.for_each_under(roles::log_entries, {}, [&](std::uint64_t /*number*/, const roles::LogEntry& entry) {
    is_logged = std::get<EmergencyRequest>(entry.request).htxu == htxu;
    return !is_logged;
  });
  if (!is_logged) fail("a holder blinds before the entry of its log is on disk");
  if (++blindings_[{hospital.identity(), htxu}] > tables.get(roles::comparison_attempts, htxu).value_or(0))
    fail("a holder blinds more often than its disk has counted");
}

void CustodyChecker::compared(bool is_her_scan, const Checked<VaultKey>& outcome, const VaultKey& hers) {
  if (!is_her_scan) {
    if (outcome || outcome.error() != Reject::biometrics_differ) fail("a stranger's scan is not refused as one");
  } else if (!outcome) {
    fail("her own scan does not open: " + std::string(name(outcome.error())));
  } else if (outcome->expose() != hers.expose()) {
    fail("her own scan opens another key than hers");
  }
}

}  // namespace caduceus::sim
