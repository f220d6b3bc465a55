// Has the people of both stories of staff, and the steps that their wallets take at a hospital. Callers are taken as authenticated.
#pragma once

#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/state/endings.h"
#include "test/sim/staff_model.h"
#include "test/sim/story_steps.h"

namespace caduceus::sim::staff {

constexpr Time start{1'799'971'200'000};  // 15 January 2027, at 00:00 UTC
constexpr std::uint64_t hour = 3'600'000;  // ms
inline Time time_at(std::uint64_t hours) { return start + (hours * hour); }

inline Identity identity_of(Id wallet) { return {Role::patient, {std::string(1, static_cast<char>('a' + wallet))}, 1}; }
inline Id wallet_of(const Identity& patient) { return static_cast<Id>(patient.name.value.front() - 'a'); }

// Has the keys and key agreements, which all seeds of a process share. Each hospital has one doctor.
struct People {
  SupWorld world{1, hospital_count, 1, 0};
  const G1& ppub = world.keys().parameters.signing;
  std::array<std::vector<roles::Meet>, hospital_count> meetings;
  std::array<std::vector<Responder>, hospital_count> links;

  People() {
    for (Id wallet = 0; wallet < wallet_count; ++wallet) {
      const SupWorld::Member one = world.enrol(identity_of(wallet), hospital(0));
      const roles::Card card = roles::make_card(ppub, one.keys.signing, one.sealing, one.hospital, world.rng);
      for (Id h = 0; h < hospital_count; ++h) {
        auto [initiator, responder] = agree(world, one, world.hospital(h));
        meetings.at(h).push_back({card, initiator.hello()});
        links.at(h).push_back(std::move(responder));
      }
    }
  }

  [[nodiscard]] const SigningKey& signing(Id h) const { return world.hospital(h).keys.signing; }
  [[nodiscard]] const Identity& hospital(Id h) const { return signing(h).identity; }
  [[nodiscard]] const Identity& doctor(Id h) const { return world.doctor(h).identity(); }
};

inline const People& people() {
  static const People all;
  return all;
}

inline roles::UploadedRecord new_body(Rng& rng) { return {rng.bytes<32>(), rng.bytes<32>(), 1}; }

// Asks the function that decides for RequestGate, at a node that has nothing to wait for.
inline Checked<void> pass_gate(const roles::WriteSet& step, Id h, const roles::RequestRow* request, const Identity& caller, Time now,
                               const roles::Employment& employment = {}) {
  const auto check_link = [&]() -> Checked<void> {
    if (!step.has_under(roles::visits, encode(caller)) || step.get(roles::ended_agreements, caller)) return reject(Reject::visit_unknown);
    return {};
  };
  return roles::check_sender(step, *request, caller, people().hospital(h), now,
                             {[] { return Checked<void>(); }, [&] { return employment; }, [] { return true; }, check_link});
}

// Each of these says whether the hospital has accepted the request. If not, the caller drops the step.
inline bool use_desk_code(roles::WriteSet& step, Id h, const SecretKey& key, Id wallet, Time now, Rng& rng) {
  const Identity user = identity_of(wallet);
  auto code = step.get(roles::desk_codes, roles::desk_code_locator(key));
  if (!pass_gate(step, h, roles::row_of<roles::UseDeskCode>, user, now) || !code || code->used_by == user) return false;
  const auto readmission = roles::check_desk_code(step, *code, user, people().meetings.at(h)[wallet].hello, now);
  if (!readmission) return false;
  if (*readmission) roles::order_readmission(step, people().hospital(h), **readmission, new_body(rng), now);
  roles::spend_desk_code(step, people().hospital(h), *std::move(code), user, now);
  return true;
}

inline bool order_new_keys(roles::WriteSet& step, Id h, Id before, Id wallet, Time now, Rng& rng) {
  const roles::Readmit order{identity_of(wallet), identity_of(before), {std::string(roles::own_order)}};
  if (!pass_gate(step, h, roles::row_of<roles::Readmit>, order.before, now)) return false;
  if (!roles::check_readmission(step, order) || !roles::check_own_order(step, order, now)) return false;
  roles::order_readmission(step, people().hospital(h), order, new_body(rng), now);
  return true;
}

// A wallet's name stands for its account on MED, too.
inline bool link_wallet(roles::WriteSet& step, Id h, Id wallet, Time now) {
  const Identity patient = identity_of(wallet);
  const roles::Meet& meet = people().meetings.at(h)[wallet];
  const auto is_new = roles::is_next_meeting(step, meet, now);
  if (!pass_gate(step, h, roles::row_of<roles::Meet>, patient, now) || !is_new) return false;
  std::optional<Responder> fresh;
  if (*is_new) fresh = decode<Responder>(encode_secret(people().links.at(h)[wallet]).expose()).value();
  step.put(roles::med_accounts, patient, patient);
  if (!roles::take_meeting(step, meet, std::move(fresh))) return false;
  roles::bring_waiting_records(step, people().hospital(h), patient, now);
  return true;
}

}  // namespace caduceus::sim::staff
