// Makes the first page of the explorer, and answers its search field.
#pragma once

#include <map>

#include "explorer/med_pages.h"

namespace caduceus {

// Overview draws both chains as they are now. It remembers what cannot change any more, so that a new block costs a few
// reads.
class Overview {
 public:
  static constexpr std::uint64_t heights = 12;  // of MED, the newest
  static constexpr std::uint64_t days = 7;      // of emergencies, with today
  static constexpr std::uint64_t recount = 60'000;  // ms from one count of today's emergencies to the next

  // `hospital` is whose page it is. REQUIRES: genesis outlives the overview.
  Overview(const sup::Genesis& genesis, std::string hospital) : genesis_(genesis), hospital_(std::move(hospital)) {}

  [[nodiscard]] Result<nlohmann::json> draw(const ChainView& view, Time now);

 private:
  using Kept = std::shared_ptr<const nlohmann::json>;
  [[nodiscard]] Result<Kept> blocks_of(const ChainView& view, Height height);
  [[nodiscard]] Result<Kept> emergencies_of(const ChainView& view, std::uint64_t day, Time now);

  const sup::Genesis& genesis_;
  std::string hospital_;
  struct Day {
    Kept counts;
    Time counted;
    bool is_over = false;  // SUP has a block of the next day
  };
  std::map<Height, Kept> blocks_;  // of heights that are final
  std::map<std::uint64_t, Day> days_;
};

// Finds what people type: the number of a block, the hash of a block of MED, a record's htxM, the hash of a transaction
// of SUP, or a hospital's name. Costs a few reads whatever is typed. Null: it is none of these.
[[nodiscard]] Result<nlohmann::json> search_chains(const ChainView& view, std::string_view text);

}  // namespace caduceus
