#include "client/doctor/grant_givers.h"

#include "core/roles/doctor/doctor_grants.h"
#include "core/roles/doctor/doctor_tables.h"

namespace caduceus {
namespace {

struct KnownGiver {
  Time due;  // when to ask again
  std::optional<roles::Representative> who;

  static auto fields(auto& self, auto visit) { return visit(self.due, self.who); }
};

constexpr roles::Table<roles::GrantId, KnownGiver> known_givers{roles::doctor_table::known_givers};

}  // namespace

Result<void> ask_grant_givers(DoctorSession& session) {
  constexpr std::uint64_t after_answer = 3'600'000, after_refusal = 300'000;  // ms
  constexpr std::size_t most_asked = 32;
  std::vector<std::pair<KnownGiver, Grant>> due;
  for (roles::ReceivedGrant& one : roles::received_grants(session.step())) {
    const Policy& policy = one.content.grant.policy;
    if (policy.expires <= session.now()) continue;
    const KnownGiver known = session.step().get(known_givers, policy.id).value_or(KnownGiver{});
    if (known.due <= session.now()) due.emplace(known.due == Time(0) ? due.begin() : due.end(), known, std::move(one.content.grant));
  }
  roles::WriteSet step = session.step();
  for (const auto& [known, grant] : due) {
    const Policy& policy = grant.policy;
    if (step.writes().size() == most_asked || !session.hospitals().is_reached(policy.hospital)) continue;
    const auto who =
        ask_front_desk<std::optional<roles::Representative>>(session.hospitals(), policy.hospital, roles::AskGiver{policy, grant.alpha});
    step.put(known_givers, policy.id, KnownGiver{session.now() + (who ? after_answer : after_refusal), who.value_or(known.who)});
  }
  return step.writes().empty() ? Result<void>() : session.write(step);
}

std::optional<RepresentativeName> known_giver(const roles::WriteSet& view, const Policy& policy) {
  return representative_name(view.get(known_givers, policy.id).value_or(KnownGiver{}).who);
}

}  // namespace caduceus
