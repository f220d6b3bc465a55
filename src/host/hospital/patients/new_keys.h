// Learns which patients have got new keys at other hospitals, by reading those hospitals' notices, and serves this hospital's own
// (docs/protocol.md §4, "Retirement"). Hospitals without news exchange nothing.
#pragma once

#include <set>

#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/mail/notices.h"
#include "host/hospital/state/endings.h"

namespace caduceus {

// REQUIRES: the context outlives the result.
[[nodiscard]] roles::AdmitterOf admitters_on_sup(RecordContext& context);

class RecordNewKeys {
 public:
  // REQUIRES: both outlive it.
  RecordNewKeys(RecordContext& context, RecordEndings& endings) : context_(context), endings_(endings) {}

  void start();
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskRetirements& ask);

  void on_response(const Identity& member, const roles::NumberedResponse& response);
  void connected(const Identity& member, PeerId peer) { members_[member].peer = peer; }
  void disconnected(const Identity& member) { members_.erase(member); }

 private:
  struct Member {
    std::optional<PeerId> peer{};  // while it is connected
    std::uint64_t told = 0;  // the newest move of this hospital's that it has been told of
    std::uint64_t offered = 0;  // the newest of its own
    bool is_asked = false;
  };

  // Each costs up to two Argon2id. Further ones wait for the next day.
  static constexpr std::uint64_t daily_notices = 20'000;
  static constexpr std::size_t most_members = 1024;

  void tick();
  // A page that cannot be judged now is asked for again.
  void read(const Identity& sender, const roles::RetirementNotices& page);
  void take(const Identity& sender, std::uint64_t next, std::vector<roles::CheckedNotice> notices);
  [[nodiscard]] bool is_current() { return context_.is_sup_current() && endings_.are_applied(); }
  [[nodiscard]] std::uint64_t heard_from(const Identity& member) const;

  RecordContext& context_;
  RecordEndings& endings_;
  std::map<Identity, Member> members_;
  std::set<Identity> reading_;  // a worker has a page of theirs
  DailyBudget budget_{daily_notices, most_members};
};

}  // namespace caduceus
