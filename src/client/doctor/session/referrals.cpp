#include "client/doctor/session/referrals.h"

#include <charconv>

#include "core/base/shown_text.h"
#include "core/crypto/vault.h"
#include "core/roles/consent_request.h"
#include "core/roles/doctor/records/case_handover.h"
#include "core/roles/doctor/records/doctor_referrals.h"

namespace caduceus {
namespace {

Result<Checked<roles::Party>> practising_doctor(DoctorSession& session, const Identity& doctor) {
  SupReader& reader = session.chains().sup();
  TRY(const auto account, reader.account(doctor));
  if (!account.value) return Checked<roles::Party>(reject(Reject::account_unknown));
  const Identity& hospital = account.value->hospital;
  TRY(const auto revocation, reader.revocation(hospital, doctor));
  if (revocation.value || reader.client().committees().departure_of(hospital) != nullptr)
    return Checked<roles::Party>(reject(Reject::doctor_revoked));
  return Checked<roles::Party>({account.value->key, account.value->sealing_key, hospital});
}

Result<Checked<void>> check_and_take(DoctorSession& session, const roles::Letter& letter, roles::WriteSet& change) {
  TRY(const auto from, practising_doctor(session, letter.from));
  if (!from) return Checked<void>(reject(from.error()));
  if (std::holds_alternative<roles::SealedHandover>(letter.content))
    return roles::take_handover(change, session.self(), *from, letter, session.now());
  if (std::holds_alternative<roles::SealedExcerptKeys>(letter.content))
    return roles::take_handed_keys(change, session.self(), *from, letter, session.now());
  const auto& referral = std::get<roles::Referral>(letter.content);
  TRY(const auto card, check_patient_account(session, referral.card));
  if (!card) return card;
  return roles::take_referral(change, session.self(), *from, letter, session.now(), session.random());
}

// The doctor's hospital may lack the block with a new account. The patient's mailbox host has it.
Result<std::optional<sup::PatientAccount>> account_on_card(DoctorSession& session, const roles::Card& card) {
  SupReader& reader = session.chains().sup();
  const Identity account = med_account(session.self().net, card.patient.identity);
  TRY(const auto at_home, reader.patient_account(account));
  if (at_home.value) return at_home.value;
  reader.client().prefer(card.relay);
  const auto at_host = reader.patient_account(account);
  reader.client().prefer(session.self().hospital());
  if (!at_host) return tl::unexpected(at_host.error());
  return at_host->value;
}

}  // namespace

Result<Checked<void>> check_patient_account(DoctorSession& session, const roles::Card& card) {
  const Identity& patient = card.patient.identity;
  const Checked<void> good = verify(session.self().ppub, card);
  if (!good || session.step().get(roles::doctor_agreements, patient)) return good;
  TRY(const auto known, account_on_card(session, card));
  const bool is_registered = known && known->key_hash == patient_key_hash(patient, card.patient.public_point);
  return is_registered ? good : Checked<void>(reject(Reject::patient_unknown));
}

Result<roles::Party> colleague_named(DoctorSession& session, const std::string& text) {
  constexpr std::size_t longest_name = 64;
  std::string whole = trimmed_id(text);
  if (!whole.starts_with("doctor:")) whole.insert(0, "doctor:");
  if (whole.find('#') == std::string::npos) whole += "#1";
  const std::size_t begin = whole.find(':') + 1, end = whole.find('#');
  Identity doctor{Role::doctor, {whole.substr(begin, std::min(end - begin, longest_name))}, 0};
  std::from_chars(whole.data() + end + 1, whole.data() + whole.size(), doctor.version);
  if (end > begin && doctor.check() && to_string(doctor) == whole && doctor != session.self().identity()) {
    TRY(auto found, practising_doctor(session, doctor));
    if (found) return *std::move(found);
  }
  return failure("no other doctor \"{0}\" works at a member hospital: give the whole name, such as dr-lee.h1"_t, {one_line(text)});
}

Result<void> take_referrals(DoctorSession& session) {
  constexpr std::size_t most_a_round = 64;
  std::vector<std::pair<Bytes32, roles::Letter>> waiting;
  session.step().for_each_under(roles::unchecked_referrals, {}, [&](const Bytes32& key, roles::Letter letter) {
    waiting.emplace_back(key, std::move(letter));
    return waiting.size() < most_a_round;
  });
  for (const auto& [key, letter] : waiting) {
    roles::WriteSet taking = session.step(), dropping = session.step();
    const auto taken = check_and_take(session, letter, taking);
    if (!taken) {
      session.tell(Message("a colleague's request could not be checked, and will be tried again: {0}"_t, {taken.error()}));
      break;
    }
    if (!*taken) session.tell(Message("a message was rejected: {0}"_t, {Message::of(taken->error())}));
    roles::WriteSet& change = *taken ? taking : dropping;
    change.erase(roles::unchecked_referrals, key);
    TRY_VOID(session.write(change));
  }
  return {};
}

}  // namespace caduceus
