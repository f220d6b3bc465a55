#include "client/hospital/hospital_audit.h"

#include <algorithm>
#include <map>

#include "client/hospital/desk.h"
#include "client/hospital/lost_periods.h"
#include "client/words/refusals.h"
#include "core/roles/lookup.h"

namespace caduceus {
namespace {

Result<void> of_entry(const roles::LogEntry& entry, Result<void> looked, Language language) {
  if (looked) return looked;
  return failure(say(language, Phrase::entry_does_not_hold, {std::to_string(entry.number), in_words(language, looked.error())}));
}

class Chains {
 public:
  explicit Chains(Language language) : language_(language) {}

  [[nodiscard]] Result<void> look(const roles::LogEntry& entry) {
    const auto asked = roles::request_of(entry.request);
    const bool follows = roles::follows(head_, entry) && (!asked || roles::follows_of_patient(patients_[entry.patient], entry));
    if (!follows) return failure(say(language_, Phrase::entry_is_missing));
    head_ = {entry.number, roles::entry_hash(entry)};
    if (!asked) return {};
    patients_[entry.patient] = {entry.of_patient, head_.hash};
    const Bytes32 request = std::visit([](const auto& one) { return request_hash(one); }, *asked);
    const auto [first, is_new] = requests_.emplace(request, entry.number);
    if (!is_new) return failure(say(language_, Phrase::entry_is_repeated, {std::to_string(first->second)}));
    return {};
  }

 private:
  Language language_;
  roles::LogHead head_;
  std::map<Identity, roles::LogHead> patients_;
  std::map<Bytes32, std::uint64_t> requests_;
};

class Audit {
 public:
  Audit(const sup::Genesis& genesis, const Identity& hospital, SupReader& sup, Language language)
      : genesis_(genesis), hospital_(hospital), sup_(sup), language_(language) {}

  // Failure without the entry's number.
  [[nodiscard]] Result<void> look(const roles::LogEntry& entry) {
    return std::visit([&](const auto& request) { return look(entry, request); }, entry.request);
  }
  [[nodiscard]] const Audited& audited() const { return audited_; }

 private:
  [[nodiscard]] tl::unexpected<Failure> fail(Phrase phrase, std::initializer_list<std::string> with = {}) const {
    return failure(say(language_, phrase, with));
  }
  [[nodiscard]] Result<void> said(const Checked<void>& checked) const {
    if (checked) return {};
    return failure(in_words(language_, checked.error()));
  }
  // Nobody is asked twice.
  [[nodiscard]] Result<const VerificationKey*> key_of(const Identity& identity) {
    if (const auto found = keys_.find(identity); found != keys_.end()) return &found->second;
    TRY(const auto account, sup_.account(identity));
    if (!account.value) return fail(Phrase::no_account_on_sup, {to_string(identity)});
    return &keys_.emplace(identity, account.value->key).first->second;
  }
  [[nodiscard]] Result<void> look_at_licence(const SignedLicence& licence, Time now) {
    TRY(const VerificationKey* issuer, key_of(licence.licence.hospital));
    return said(verify_licence(genesis_.authority.parameters.signing, *issuer, licence, now));
  }

  [[nodiscard]] Result<void> look(const roles::LogEntry& entry, const GrantRequest& request) {
    ++audited_.consented;
    const Policy& policy = request.policy;
    TRY_VOID(said(policy.check()));
    const bool is_in_force = policy.not_before <= entry.time && entry.time < policy.expires;
    const bool is_of_policy = std::ranges::includes(policy.records.items, request.records.items);
    if (policy.patient != entry.patient || policy.hospital != hospital_) return fail(Phrase::grant_of_others);
    if (!is_in_force || !is_of_policy) return fail(Phrase::grant_not_for_this);
    if (++uses_[policy_hash(policy)] > policy.uses) return fail(Phrase::right_overused);
    TRY(const VerificationKey* doctor, key_of(policy.doctor));
    TRY_VOID(said(verify(genesis_.authority.parameters.signing, *doctor, request)));
    return look_at_licence(request.licence, entry.time);
  }

  [[nodiscard]] Result<void> look(const roles::LogEntry& entry, const EmergencyRequest& request) {
    ++audited_.emergencies;
    const bool is_lookup = roles::is_lookup(request.scope);
    if ((request.scope.patient != entry.patient && !is_lookup) || request.scope.hospital != hospital_)
      return fail(Phrase::request_of_others);
    TRY(const auto record, sup_.emergency(request.htxu));
    if (!record.value) return fail(Phrase::request_not_on_sup, {to_hex(request.htxu)});
    const EmergencyTerms& terms = record.value->terms;
    const bool is_same = terms.kind == request.kind && terms.hur == emergency_hash(request.kind, request.scope) &&
                         terms.doctor == request.licence.licence.doctor && terms.hospital == request.licence.licence.hospital;
    if (!is_same) return fail(Phrase::request_differs, {to_hex(request.htxu)});
    const std::size_t most_openings = is_lookup ? roles::Candidates::most : EmergencyMemory::most_openings;
    if (++uses_[request.htxu] > (request.kind == EmergencyKind::open ? most_openings : 1)) {
      return fail(Phrase::right_overused);
    }
    TRY(const VerificationKey* doctor, key_of(terms.doctor));
    TRY_VOID(said(verify(genesis_.authority.parameters.signing, *doctor, request)));
    return look_at_licence(request.licence, entry.time);
  }

  [[nodiscard]] Result<void> look(const roles::LogEntry& /*entry*/, const roles::HandedOver& /*record*/) {
    ++audited_.handed_over;
    return {};
  }

  const sup::Genesis& genesis_;
  const Identity& hospital_;
  SupReader& sup_;
  Language language_;
  Audited audited_;
  std::map<Identity, VerificationKey> keys_;
  std::map<Bytes32, std::uint32_t> uses_;  // of a policy, of a tx_ur
};

struct LostPeriodRow {
  Time from, until;
  CADUCEUS_KEYS(LostPeriodRow, from, until);
};
struct LogCheck {
  bool ok = false;
  std::uint64_t entries = 0, consented = 0, emergencies = 0, handed_over = 0;
  std::vector<LostPeriodRow> lost;
  CADUCEUS_KEYS(LogCheck, ok, entries, consented, emergencies, handed_over, lost);
};

Result<Reported<LogCheck>> audit(Desk& desk, const NoInput& /*input*/) {
  TRY(const auto entries, whole_log(desk, 0));
  TRY(const Audited audited, audit_log(desk, entries));
  TRY(const std::vector<LostPeriod> periods, lost_periods(desk.folder().path()));
  Reported report(LogCheck{true, entries.size(), audited.consented, audited.emergencies, audited.handed_over, {}});
  std::string when;
  for (const LostPeriod& one : periods) {
    report.output.lost.push_back({one.from, one.until});
    when += (when.empty() ? "" : "; ") + to_text(one.from) + " – " + to_text(one.until);
  }
  report.say(periods.empty() ? desk.say(Phrase::log_is_well) : desk.say(Phrase::log_has_gaps, {when}));
  report.say(desk.say(Phrase::entries_of_log), entries.size());
  report.say(desk.say(Phrase::given_with_consent), audited.consented);
  report.say(desk.say(Phrase::given_in_emergency), audited.emergencies);
  if (audited.handed_over > 0) report.say(desk.say(Phrase::given_to_successor), audited.handed_over);
  return report;
}

}  // namespace

Result<void> check_chains(std::span<const roles::LogEntry> entries, Language language) {
  Chains chains(language);
  for (const roles::LogEntry& entry : entries) TRY_VOID(of_entry(entry, chains.look(entry), language));
  return {};
}

Result<Audited> audit_log(Desk& desk, const std::vector<roles::LogEntry>& entries) {
  constexpr std::size_t at_once = 500;  // between two words of how far it is
  TRY_VOID(check_chains(entries, desk.language()));
  Audit audit(desk.genesis(), desk.self(), desk.sup(), desk.language());
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (i > 0 && i % at_once == 0) desk.tell(desk.say(Phrase::audited_so_far, {std::to_string(i), std::to_string(entries.size())}));
    TRY_VOID(of_entry(entries[i], audit.look(entries[i]), desk.language()));
  }
  return audit.audited();
}

void add_access_log(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "audit", "Verify the audit log, and check it against SUP", "hospital audit --dir h1", audit));
}

}  // namespace caduceus
