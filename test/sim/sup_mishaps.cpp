// Simulates what strikes more than f honest hospitals at once, lost disks and wrong clocks, and what their operators do.
#include <algorithm>

#include "test/sim/sup_node.h"

namespace caduceus::sim {
namespace {

bool meets_every_quorum(std::size_t survivors, std::size_t members) { return survivors + quorum_of(members) > members; }

}  // namespace

std::vector<sup::Place> SupCluster::survivors_among(std::span<const Seat> seats, const SupNode& without) const {
  std::vector<sup::Place> places;
  for (std::size_t place = 0; place < seats.size(); ++place) {
    const SupNode& node = node_of(SupMembers::number_of(seats[place]));
    if (&node != &without && node.is_honest() && !node.abstains() && !node.has_left()) places.push_back(static_cast<sup::Place>(place));
  }
  return places;
}

void SupCluster::destroy_disks() {
  const std::size_t first = kernel_.rng().below(nodes_.size());
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    SupNode& node = *nodes_[(first + i) % nodes_.size()];
    const auto can_spare = [&](const auto& seats) {
      // Nobody fetches blocks from a hospital that has left, so it must not be the only one to hold an epoch's last block.
      const auto stays = [&](sup::Place place) {
        return std::ranges::count(members_.seats().back(), seats[place].hospital, &Seat::hospital) > 0;
      };
      return meets_every_quorum(static_cast<std::size_t>(std::ranges::count_if(survivors_among(seats, node), stays)), seats.size());
    };
    if (!node.is_honest() || !std::ranges::all_of(members_.seats(), can_spare)) continue;
    if (node.is_running()) node.crash();
    node.lose_disk();
    had_disaster_ = true;
    // A quick restore meets the old machine's messages on their way.
    if (kernel_.happens(2)) node.start();
  }
}

void SupCluster::resume(SupNode& restored) {
  const Roster& roster = restored.sitting().committees.newest();
  std::vector<sup::Place> survivors = survivors_among(roster.seats, restored);
  if (!meets_every_quorum(survivors.size(), roster.seats.size())) return;
  if (setup_.plant == Plant::resume_on_one_survivor) survivors.resize(1);
  const auto& earlier = restored.resumption();
  if (earlier && epoch_of(earlier->view) == roster.epoch() && std::ranges::includes(survivors, earlier->survivors.items)) return;
  View highest;
  for (const sup::Place place : survivors) {
    const SupNode& survivor = node_of(restored.sitting().hospital_at(place));
    if (!survivor.is_running() || epoch_of(survivor.replica().view()) != roster.epoch()) return;
    highest = std::max(highest, survivor.replica().view());
  }
  if (setup_.plant == Plant::resume_from_old_view) highest = first_view_of(roster.epoch());
  restored.resume({highest, {std::move(survivors)}});
}

void SupCluster::move_clocks() {
  constexpr std::uint64_t day = 86'400'000;
  const std::uint64_t jump = kernel_.happens(10) ? kernel_.between(day, 500 * day) : 0;
  const std::uint64_t one_in = kernel_.between(1, 2);
  for (auto& node : nodes_) {
    if (jump > 0 && node->is_running() && kernel_.happens(one_in)) node->set_clock_ahead(jump);
    if (kernel_.happens(40)) node->set_clock_ahead(0);
  }
}

}  // namespace caduceus::sim
