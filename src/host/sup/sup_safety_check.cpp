#include "host/sup/sup_safety_check.h"

#include <array>

#include "core/sup/verifier.h"

namespace caduceus {
namespace {

tl::unexpected<Failure> wrong(const std::string& what) { return failure("meta: safety: " + what); }
tl::unexpected<Failure> wrong(const std::string& what, Reject reason) {
  return wrong(what + ": " + std::string(explain(reason)) + " (" + std::string(name(reason)) + ")");
}

// Checks what this hospital said last.
Result<void> check_said(const sup::Genesis& genesis, const Roster& roster, const Identity& hospital, const sup::SafetyState& safety) {
  const NetworkId& net = roster.name;
  const auto& committee = roster.committee;
  const auto place = roster.place_of(hospital);
  if (!place)
    return safety.last_vote || safety.last_timeout || safety.last_proposal ? wrong("a hospital without a seat has signed") : Result<void>();
  const sup::Place self = *place;
  const sup::Rules rules = genesis.rules(roster);
  const sup::Verifier verifier(net, *committee, rules, [](ByteView) { return Checked<void>(); });
  if (const auto& vote = safety.last_vote) {
    if (vote->voter != self) return wrong("the last vote is another hospital's");
    if (const auto good = verifier.verify(self, *vote); !good) return wrong("the last vote", good.error());
  }
  if (const auto& timeout = safety.last_timeout) {
    if (const auto good = verifier.verify(self, *timeout); !good) return wrong("the last time-out", good.error());
  }
  if (const auto& proposal = safety.last_proposal) {
    // If leaders are not simply in turn, the leader depends on the block below, which may be gone.
    const bool may_lead = rules.names_proposers || sup::leader_in_turn(committee->size(), proposal->view) == self;
    if (!may_lead) return wrong("the last proposal is of another hospital's view");
    const Bytes statement = proposal_statement(net, proposal->view, proposal->block);
    const auto good = committee->verify(std::array{committee->part_of(self, statement, proposal->signature)});
    if (!good) return wrong("the last proposal", good.error());
  }
  return {};
}

Result<void> check_certificates(const Roster& roster, const sup::SafetyState& safety) {
  const NetworkId& net = roster.name;
  const auto& committee = roster.committee;
  if (const auto good = verify(net, *committee, safety.lock); !good) return wrong("the lock", good.error());
  if (const auto good = verify(net, *committee, safety.high_qc); !good) return wrong("the high QC", good.error());
  if (safety.lock.view > safety.high_qc.view) return wrong("the lock is above the high QC");
  if (safety.entered.value) {
    if (const auto good = verify(net, *committee, *safety.entered.value); !good)
      return wrong("what led into the last time-out's view", good.error());
  }
  if (!safety.tc) return {};
  std::vector<Claim> claims;
  auto good = add_claims(net, *committee, *safety.tc, claims);
  if (good) good = committee->verify(claims);
  if (!good) return wrong("the newest TC", good.error());
  return {};
}

}  // namespace

Result<void> check_safety(const sup::Genesis& genesis, const CommitteeChain& committees, const Identity& self,
                          const std::optional<sup::SafetyState>& safety, const std::optional<SupHeader>& newest, bool has_just_joined,
                          const HeldHeaders& held) {
  if (!safety) return held.empty() ? Result<void>() : wrong("it is missing, and blocks are held");
  const EpochNumber epoch = epoch_of(safety->high_qc.view);
  if (epoch > committees.epoch()) return wrong("the high QC", Reject::epoch_unknown);
  TRY_VOID(check_said(genesis, committees.at(epoch), self, *safety));
  TRY_VOID(check_certificates(committees.at(epoch), *safety));
  if (epoch > 0 && is_first_of_epoch(safety->high_qc.view)) return {};

  const BlockHash root = newest ? block_hash(*newest) : genesis.network();
  BlockHash at = safety->high_qc.block;
  for (auto found = held.find(at); at != root && found != held.end(); found = held.find(at)) at = found->second.parent();
  if (at == root || has_just_joined) return {};
  return wrong("the block of the high QC, or one below it, is missing: blocks has none of hash " + to_hex(at));
}

}  // namespace caduceus
