#include "client/doctor/records/case_upkeep.h"

#include "core/med/emr_index.h"
#include "core/med/state.h"
#include "core/roles/doctor/records/case_records.h"

namespace caduceus {

namespace {

// Asks MED once, however many cases there are, because a new emergency may have to wait for this.
Result<void> find_awaited_entries(DoctorSession& session, std::span<const roles::EmergencyCase> cases) {
  roles::WriteSet step = session.step();
  std::vector<std::pair<TransactionHash, Identity>> awaited;
  std::vector<Bytes> keys;
  for (const roles::EmergencyCase& opened : cases) {
    const auto known = step.get(roles::agent::case_keys, roles::agent::right_id_of(opened));
    const std::vector<roles::agent::Right> rights = roles::agent::rights_of_case(step, opened);
    if (!known || (!rights.empty() && std::ranges::all_of(rights, &roles::agent::Right::has_ended))) continue;
    for (const roles::agent::AwaitedEntry& one : known->awaited.items) {
      awaited.emplace_back(opened.htxu(), one.hospital);
      keys.push_back(med::StateKey::storage(med::emr_index_name, med::index_entry_key(opened.account.name.value, one.id)));
    }
  }
  if (keys.empty()) return {};
  const auto values = session.med().states(keys);
  for (std::size_t i = 0; values && i < awaited.size(); ++i) {
    if (const auto sealed = decode<SealedEntry>(values->at(i).value_or(Bytes())))
      roles::agent::add_awaited(step, awaited[i].first, awaited[i].second, *sealed);
  }
  return step.writes().empty() ? Result<void>() : session.write(step);
}

}  // namespace

Result<void> find_added_hospitals(DoctorSession& session, const roles::EmergencyCase& opened) {
  return find_awaited_entries(session, {&opened, 1});
}

HomeNotice::HomeNotice(roles::CatalogueRequester requester, const Identity& home)
    : requester_(std::move(requester)), call_{home, roles::AskCatalogue{requester_.sealed()}} {}

std::optional<HomeNotice> HomeNotice::of(DoctorSession& session, const roles::EmergencyCase& opened) {
  const roles::DoctorSelf& self = session.self();
  const Identity& home = opened.terms.hospital;
  const roles::RightId right = roles::agent::right_id_of(opened);
  const auto known = session.step().get(roles::agent::case_keys, right);
  const roles::CaseHospital* const linked = opened.find(home);
  if (!known || known->is_shown_at_home || (linked != nullptr && linked->has_token())) return std::nullopt;
  const auto account = session.account_of(home);
  // Without a token the proof is wrong. The hospital refuses the list, and logs the unlock all the same.
  auto shown = roles::show_emergency(self, opened, home, SecretKey(), session.now(), session.random());
  if (!account || !shown) return std::nullopt;
  roles::CatalogueQuery query{right};
  query.shown = *std::move(shown);
  auto requester = roles::CatalogueRequester::begin(self.ppub, self.keys.signing, self.licence, {account->key, account->sealing_key, home},
                                                    {std::move(query)}, session.now(), session.random());
  if (!requester) return std::nullopt;
  return HomeNotice(*std::move(requester), home);
}

Result<void> HomeNotice::finish(DoctorSession& session) const {
  const auto* const reply = call_.answer<roles::CatalogueReply>();
  const auto answer = reply != nullptr ? requester_.open(session.self().ppub, reply->answer) : reject(Reject::reply_kind);
  if (!answer) return {};
  const auto* const refusal = std::get_if<Refusal>(&answer->results.items.front());
  if (refusal != nullptr && (roles::is_passing(*refusal) || refusal->reason.value == name(Reject::emergency_not_committed))) return {};
  roles::WriteSet step = session.step();
  const roles::RightId& right = requester_.request().queries.items.front().right;
  auto known = step.get(roles::agent::case_keys, right);
  if (!known) return {};
  known->is_shown_at_home = true;
  step.put(roles::agent::case_keys, right, *known);
  return session.write(step);
}

Result<void> tend_cases(DoctorSession& session, const std::optional<Identity>& patient) {
  std::vector<roles::EmergencyCase> cases = roles::open_cases(session.step());
  std::erase_if(cases,
                [&](const roles::EmergencyCase& one) { return (patient && one.patient != *patient) || one.until() <= session.now(); });
  for (const roles::EmergencyCase& opened : cases) {
    const bool is_home_silent = session.hospitals().silent().at(session.now()).contains(opened.terms.hospital);
    if (auto notice = is_home_silent ? std::nullopt : HomeNotice::of(session, opened)) {
      notice->send(session.hospitals());
      TRY_VOID(notice->finish(session));
    }
  }
  return find_awaited_entries(session, cases);
}

}  // namespace caduceus
