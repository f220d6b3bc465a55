#include "client/patient/records/earlier_keys.h"

#include "client/patient/records/access_logs.h"
#include "core/crypto/vault.h"
#include "core/roles/patient/audit/earlier_accesses.h"
#include "core/roles/patient/audit/emergency_scan.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

pat::HeldEarlierLog earlier_log_at(const roles::WriteSet& step, const Identity& hospital) {
  return step.get(pat::earlier_logs, hospital).value_or(pat::HeldEarlierLog{});
}

// A write would make the next round read all records again.
void update_earlier_log(roles::WriteSet& step, const Identity& hospital, const pat::HeldEarlierLog& log) {
  if (encode(earlier_log_at(step, hospital)) != encode(log)) step.put(pat::earlier_logs, hospital, log);
}

Result<void> keep_earlier_page(Wallet& wallet, const Identity& hospital, const roles::EarlierLog& page) {
  roles::WriteSet step = wallet.step();
  std::map<Identity, std::optional<VerificationKey>> keys;
  for (const roles::EarlierLogEntry& one : page.entries.items) {
    const Licence* const licence = pat::licence_in(one.logged.entry);
    if (licence == nullptr) return failure("its audit log was rejected"_t, Reject::access_log);
    for (const Identity& signer : {hospital, licence->doctor}) {
      if (!keys.try_emplace(signer).second) continue;
      TRY(const auto party, wallet.find_party(signer));
      if (party) keys[signer] = party->key;
    }
    const auto taken =
        pat::take_earlier_entry(step, wallet.self().ppub, keys[hospital].value_or(VerificationKey{}), one, keys[licence->doctor]);
    if (!taken) return failure("its audit log was rejected"_t, taken.error());
  }
  update_earlier_log(step, hospital, {page.standing, earlier_log_at(step, hospital).readmitted, true, page.is_all});
  return step.writes().empty() ? Result<void>() : wallet.commit(step);
}

Result<void> take_earlier_log(Wallet& wallet, RecordsClient::Call& call) {
  constexpr int most_pages = 256;  // The rest follows the next time.
  for (int i = 0; i < most_pages; ++i) {
    TRY(const roles::EarlierLog page, call.result<roles::AskEarlierLog>());
    TRY_VOID(keep_earlier_page(wallet, call.hospital, page));
    if (page.is_all) break;
    call.response = wallet.hospitals().exchange(call.hospital, earlier_log_call(wallet.step(), call.hospital).request);
  }
  return {};
}

std::vector<RecordsClient::Call> ask_for_earlier_logs(Wallet& wallet, const std::vector<Identity>& hospitals) {
  std::vector<RecordsClient::Call> calls;
  calls.reserve(hospitals.size());
  for (const Identity& one : hospitals) calls.push_back(earlier_log_call(wallet.step(), one));
  wallet.hospitals().exchange_each(calls);
  return calls;
}

// Each account takes a tenth of a second to compute, so `accounts` is filled only when the first unknown dispute needs it.
Result<void> adopt_earlier_dispute(Wallet& wallet, const Identity& hospital, const roles::PatientDispute& listed,
                                   std::set<Identity>& accounts) {
  TRY(const auto record, wallet.chains().sup().dispute(listed.dispute));
  TRY(const auto emergency, wallet.chains().sup().emergency(listed.htxu));
  if (!record.value || !emergency.value) return failure(Message::of(Reject::dispute_unknown));
  if (accounts.empty()) {
    accounts.insert(med_account(wallet.net(), wallet.self().identity()));
    for (const Identity& name : pat::moved_names(wallet.step())) accounts.insert(med_account(wallet.net(), name));
  }
  roles::WriteSet step = wallet.step();
  const auto adopted = pat::adopt_dispute(step, hospital, listed, *record.value, *emergency.value, accounts);
  return adopted ? wallet.commit(step) : failure(Message::of(adopted.error()));
}

Result<void> take_earlier_disputes(Wallet& wallet, const RecordsClient::Call& call, std::set<Identity>& accounts) {
  TRY(const roles::PatientDisputes listed, call.result<roles::AskPatientDisputes>());
  for (const roles::PatientDispute& one : listed.items) {
    // A dispute is refused, too, while its name is only retired, and no member has moved it. It must not hold up the others.
    if (!wallet.step().get(pat::disputes, one.htxu) && !adopt_earlier_dispute(wallet, call.hospital, one, accounts)) continue;
    roles::WriteSet step = wallet.step();
    if (!one.answer || step.get(pat::disputes, one.htxu).value().reply) continue;
    if (pat::take_reply(step, call.hospital, {one.dispute, {one.answer->value}})) TRY_VOID(wallet.commit(step));
  }
  return {};
}

// The request also gives each hospital the address for later answers. Whatever fails is asked again with the next logs.
void read_earlier_disputes(Wallet& wallet, std::span<const RecordsClient::Call> logs) {
  const std::set<Identity> endorsers = pat::endorsing_hospitals(wallet.step());
  const auto card = wallet.card();
  if (!card) return;
  std::vector<RecordsClient::Call> calls;
  for (const RecordsClient::Call& log : logs) {
    if (log.response && endorsers.contains(log.hospital))
      calls.push_back({log.hospital, roles::AskPatientDisputes{wallet.self().identity(), card->party()}});
  }
  if (calls.empty()) return;
  wallet.hospitals().exchange_each(calls);
  std::set<Identity> accounts;
  for (const RecordsClient::Call& call : calls) static_cast<void>(take_earlier_disputes(wallet, call, accounts));
}

}  // namespace

RecordsClient::Call earlier_log_call(const roles::WriteSet& step, const Identity& hospital) {
  return {hospital, roles::AskEarlierLog{earlier_log_at(step, hospital).standing.names}};
}

Result<void> read_earlier_logs(Wallet& wallet, std::span<const RecordsClient::Call> asked) {
  bool has_earlier = wallet.step().has_under(pat::earlier_logs, {});
  Result<void> outcome;
  for (const RecordsClient::Call& call : asked) {
    if (!call.request.is<roles::AskEarlierLog>()) continue;
    const auto page = call.result<roles::AskEarlierLog>();
    if (!page) outcome = tl::unexpected(page.error());
    if (page && std::ranges::any_of(page->standing.names.items, &roles::EarlierName::is_moved)) has_earlier = true;
  }
  if (!has_earlier) return outcome;
  std::vector<RecordsClient::Call> calls = ask_for_earlier_logs(wallet, wallet.chains().hospitals());
  roles::WriteSet step = wallet.step();
  wallet.step().for_each_under(pat::earlier_logs, {}, [&](const Identity& hospital, pat::HeldEarlierLog log) {
    if (log.has_left || std::ranges::count(calls, hospital, &RecordsClient::Call::hospital) > 0) return;
    log.has_left = log.is_asked = true;
    step.put(pat::earlier_logs, hospital, log);
  });
  for (const RecordsClient::Call& call : calls) {
    const pat::HeldEarlierLog log = earlier_log_at(step, call.hospital);
    update_earlier_log(step, call.hospital, {log.standing, log.readmitted, true, log.is_read});
  }
  if (!step.writes().empty()) TRY_VOID(wallet.commit(step));
  wallet.last_round.earlier_logs_asked = wall_clock();
  for (RecordsClient::Call& call : calls) {
    if (auto taken = take_earlier_log(wallet, call); outcome) outcome = std::move(taken);
  }
  if (pat::seeks_requests(wallet.step())) TRY_VOID(scan_emergencies(wallet));
  read_earlier_disputes(wallet, calls);
  return outcome;
}

void look_for_earlier_keys(Wallet& wallet) {
  static_cast<void>(read_earlier_logs(wallet, ask_for_earlier_logs(wallet, pat::visited(wallet.step()))));
}

void refresh_earlier_logs(Wallet& wallet, bool is_forced) {
  const roles::WriteSet step = wallet.step();
  if (!step.has_under(pat::earlier_logs, {})) return;
  const Time asked = wallet.last_round.earlier_logs_asked;
  const std::uint64_t pause = pat::earlier_keys_of(step).are_settled() ? 600'000 : 60'000;  // ms
  step.for_each_under(pat::earlier_logs, {}, [&](const Identity& /*hospital*/, const pat::HeldEarlierLog& log) {
    // The other members may not have had the notice when they were first asked.
    const bool is_recent = distance(log.readmitted, asked) < 20'000;
    is_forced = is_forced || !log.is_asked || distance(asked, wall_clock()) >= (is_recent ? 2000 : pause);
  });
  if (is_forced) static_cast<void>(read_earlier_logs(wallet));
}

Omittable<EarlierKeysOutput> say_earlier_keys(const Wallet& wallet, Report& report) {
  const pat::EarlierKeys keys = pat::earlier_keys_of(wallet.step());
  Omittable<EarlierKeysOutput> output;
  if (!keys.exist) return output;
  output.emplace().retired = keys.are_retired;
  for (const Identity& one : keys.waiting)
    report.say(wallet.say(
        "Your records and history at {0} are still under your old keys, so allergies and medicines may be missing here. Ask its front desk for a code."_t,
        {output->waiting.emplace_back(short_name(one))}));
  for (const Identity& one : keys.unknown)
    report.say(wallet.say("{0} has not confirmed your new keys yet. If you were a patient there, records and history may be missing."_t,
                          {output->unknown.emplace_back(short_name(one))}));
  for (const Identity& hospital : keys.waiting) {
    const pat::HeldEarlierLog log = earlier_log_at(wallet.step(), hospital);
    for (const roles::EarlierName& one : log.standing.names.items) {
      if (std::ranges::count(output->identities, to_string(one.name)) == 0)
        report.say(wallet.say("your old id"_t), output->identities.emplace_back(to_string(one.name)));
    }
  }
  if (!keys.are_retired)
    report.say(wallet.say("Your old keys and card still work at other hospitals. Go to the hospital where you first signed up."_t));
  return output;
}

}  // namespace caduceus
