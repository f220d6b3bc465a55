#include "client/doctor/delivery/hospital_renewals.h"

#include <map>

#include "client/doctor/delivery/doctor_delivery.h"
#include "core/roles/doctor/records/doctor_rights.h"

namespace caduceus {
namespace {

Result<void> take_renewed_licence(DoctorSession& session, const SignedLicence& offered) {
  const Licence& held = session.self().licence.licence;
  const Licence& next = offered.licence;
  if (next.doctor != held.doctor || next.device != held.device || next.expires <= std::max(held.expires, session.now())) return {};
  TRY(const MemberAccount hospital, session.account_of(held.hospital));
  const auto is_good = verify_licence(session.self().ppub, hospital.key, offered, session.now());
  if (!is_good) return failure("the licence"_t, is_good.error());
  TRY_VOID(write_durably(session.folder() / "licence", encode(offered), IfExists::replace));
  session.use_licence(offered);
  session.tell(Message("your licence was renewed until {0}"_t, {to_text(next.expires)}));
  return {};
}

// Signs only what has the doctor's own signature already, so the hospital gets none for anything else.
Result<void> sign_late_group(DoctorSession& session, const Identity& hospital, roles::LateGroup late) {
  const roles::DoctorSelf& self = session.self();
  med::SignatureVerifier verifier(self.net, session.chains().genesis().authority.parameters, 2);
  if (late.group.group.doctor != self.identity() || !verifier.invalid_groups(hospital, {&late.group, 1}, session.random()).empty()) {
    return failure(Message("the answer of {0}"_t, {hospital.name.value}), Reject::aggregate_invalid);
  }
  TRY(ReservedSlot slot, take_slot(session));
  late.group =
      med::sign_group(hospital, self.identity(), late.group.group.records.items, std::move(slot), self.keys.aggregate, session.random());
  TRY_VOID(session.hospitals().ask(hospital, roles::SignAgain{late}));
  session.tell(Message("records that had missed the deadline of MED were signed again: {0}"_t,
                       {std::to_string(late.group.group.records.items.size())}));
  return {};
}

Result<void> take_renewals_at(DoctorSession& session, const Identity& hospital) {
  constexpr int most_pages = 16;  // the next round goes on
  for (int page = 0; page < most_pages; ++page) {
    TRY(const auto renewals, session.hospitals().ask(hospital, roles::AskRenewals{session.self().licence.licence.device}));
    if (const auto& offered = renewals.licence) TRY_VOID(take_renewed_licence(session, *offered));
    for (const roles::LateGroup& late : renewals.late.items) TRY_VOID(sign_late_group(session, hospital, late));
    if (renewals.late.items.size() < roles::Renewals::most_late) break;
  }
  return {};
}

// Asks a hospital that stores records from the doctor's emergencies, until MED has them. One that was lost or erased never gets there.
Result<void> follow_outside_records(DoctorSession& session, const Identity& hospital, const std::vector<TransactionHash>& records) {
  constexpr std::uint64_t followed_for = 90ULL * 86'400'000;  // ms
  const auto places = take_renewals_at(session, hospital).and_then([&] { return session.med().find(records, hospital); });
  roles::WriteSet step = session.step();
  for (std::size_t i = 0; i < records.size(); ++i) {
    const std::pair key{hospital, records[i]};
    const bool is_final = places && (*places)[i] && (*places)[i]->is_final;
    if (is_final || step.get(roles::unpublished_outside, key).value_or(Time(0)) + followed_for < session.now())
      step.erase(roles::unpublished_outside, key);
  }
  return step.writes().empty() ? Result<void>() : session.write(step);
}

}  // namespace

Result<void> take_renewals(DoctorSession& session) {
  const Identity& home = session.self().hospital();
  TRY_VOID(session.hospitals().reach(home));
  if (session.step().get(roles::known_dismissal, Byte{0})) return {};
  TRY_VOID(take_renewals_at(session, home));
  std::map<Identity, std::vector<TransactionHash>> outside;
  session.step().for_each_under(roles::unpublished_outside, {}, [&](const std::pair<Identity, TransactionHash>& key, Time /*written*/) {
    outside[key.first].push_back(key.second);
  });
  const RecordsClient::Sparing sparing(session.hospitals());
  for (const auto& [hospital, records] : outside) TRY_VOID(follow_outside_records(session, hospital, records));
  return {};
}

}  // namespace caduceus
