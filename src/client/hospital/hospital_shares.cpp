// caduceus hospital shares: which hospitals hold the master secrets (docs/protocol.md §12).
#include <nlohmann/json.hpp>

#include "client/hospital/desk_operations.h"
#include "client/hospital/seat_changes.h"
#include "client/network/custody_reader.h"
#include "core/sup/custody_round.h"

namespace caduceus {
namespace {

Result<Report> shares(Desk& desk, const NoInput& /*input*/) {
  TRY(const CommitteeChain committees, newest_committees(desk));
  TRY(const auto round, desk.sup().read<sup::CustodyRound>(sup::StateKey::custody_round()));
  TRY(const auto custody, read_custody(desk.sup()));
  const bool is_dealing = round.value && round.value->phase != sup::RoundPhase::over;
  std::vector<std::string> holders, lacking;
  for (const Seat& seat : committees.newest().seats)
    (custody && custody->has_confirmed(seat.hospital) ? holders : lacking).push_back(seat.hospital.name.value);
  const auto label = [&](Phrase phrase) { return custody ? desk.say(phrase) : ""; };
  Report report{{"handed_over", "", custody.has_value()},
                {"holders", label(Phrase::shares_holders), holders},
                {"threshold", label(Phrase::shares_threshold), custody ? custody->threshold() : 0},
                {"round", label(Phrase::shares_round), custody ? custody->round : 0},
                {"lacking", "", lacking},
                {"current", "", custody && custody->epoch == committees.epoch()},
                {"phase", "", std::string(name(is_dealing ? round.value->phase : sup::RoundPhase::over))}};
  if (custody) report.say(desk.say(Phrase::shares_held, {std::to_string(custody->threshold()), std::to_string(holders.size())}));
  if (!custody && !is_dealing) report.say(desk.say(Phrase::shares_with_authority));
  if (custody && !lacking.empty()) report.say("! " + desk.say(Phrase::shares_lacking, {ShownValue(lacking).text()}));
  if (is_dealing) report.say(desk.say(Phrase::shares_dealing, {to_text(round.value->ends)}));
  return report;
}

}  // namespace

void add_shares(std::vector<Operation<Desk>>& table) {
  table.push_back(operation("shares", "which hospitals hold the master secrets together", "hospital shares --dir h1", shares));
}

}  // namespace caduceus
