#include "client/doctor/grant_givers.h"

#include "core/roles/doctor/doctor_grants.h"
#include "core/roles/doctor/doctor_tables.h"
#include "core/roles/doctor/record_catalogue.h"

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
  roles::WriteSet step = session.step();
  std::vector<std::pair<KnownGiver, roles::GrantId>> due;
  for (const roles::agent::Right& right : roles::agent::rights_of(step, std::nullopt)) {
    if (right.kind != roles::agent::RightKind::grant || right.until <= session.now() || !session.hospitals().is_reached(right.key.hospital))
      continue;
    const KnownGiver known = step.get(known_givers, right.grant.id).value_or(KnownGiver{});
    if (known.due <= session.now()) due.emplace(known.due == Time(0) ? due.begin() : due.end(), known, right.grant.id);
  }
  due.resize(std::min(due.size(), most_asked));
  for (const auto& [known, id] : due) {
    const Grant grant = step.get(roles::doctor_grants, id).value().content.grant;
    const Policy& policy = grant.policy;
    if (!session.hospitals().is_reached(policy.hospital)) continue;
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
