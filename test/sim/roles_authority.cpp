#include "test/sim/roles_authority.h"

#include "test/sim/roles_cluster.h"
#include "test/sim/roles_custody.h"

namespace caduceus::sim {

std::string AuthorityNode::what_waits() const { return cluster_.custody().checker().in_force() == nullptr ? "the hand-over" : ""; }

std::optional<sup::CustodyWord> AuthorityNode::word() {
  const RolesWorld& world = cluster_.world();
  const auto view = cluster_.ledger().custody_view();
  if (view && view->custody) return std::nullopt;
  if (!view || view->round.phase == sup::RoundPhase::over) {
    const G1 accounts = world.authoritys_secret(threshold::SecretName::accounts).value.expose() * G1::generator();
    return sup::BeginHandOver{view ? view->round.number + 1 : 1, accounts};
  }
  const sup::CustodyRound& round = view->round;
  if (round.phase != sup::RoundPhase::deals || round.stands(sup::from_authority)) return std::nullopt;
  sup::Deals word{round.number, {}};
  for (const threshold::SecretName secret : round.dealt_by(sup::from_authority))
    word.deals.items.push_back(
        threshold::make_deal(round.terms(world.net(), secret), world.authoritys_secret(secret), cluster_.kernel().rng()));
  return word;
}

void AuthorityNode::go_on() {
  consult([] {},
          [this](bool is_heard) {
            const auto said = is_heard ? word() : std::nullopt;
            if (!said) return end();
            const RolesWorld& world = cluster_.world();
            say({world.hospital(0).identity(), EncodedG2::of(world.genesis().authority.accounts), {encode(*said)}},
                [this](const roles::RecordResponse* /*reply*/) { end(); });
          });
}

}  // namespace caduceus::sim
