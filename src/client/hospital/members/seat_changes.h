// What the desk's operations on the consortium's members have in common (docs/protocol.md §14).
#pragma once

#include "client/hospital/session/desk.h"
#include "client/operation/report.h"
#include "core/roles/people/newcomer.h"
#include "core/sup/state/custody.h"

namespace caduceus {

// Returns the committees as SUP has them now. Errors: no node answers.
[[nodiscard]] Result<CommitteeChain> newest_committees(Desk& desk);
// Finds a member by its name. Errors: there is none, and the message names those that there are.
[[nodiscard]] Result<Identity> member_named(const CommitteeChain& committees, const std::string& name);
// Says why the hospital does not vote in the newest epoch, if it does not.
[[nodiscard]] std::optional<Message> seat_warning(const Desk& desk, const CommitteeChain& committees);
// Has the hospital's word for a change committed, or that it takes its approval back. Errors: it lacks a seat or the key of
// that; SUP refuses.
[[nodiscard]] Result<void> say_on_sup(Desk& desk, const CommitteeChain& committees, const SeatChange& change, bool withdraws = false);
// Has the hospital's node commit an Admit, a SettingVote or a SuccessionVote, and returns the height of its block. Errors: as
// say_on_sup(); the node does not run.
[[nodiscard]] Result<Height> say_through_node(Desk& desk, const CommitteeChain& committees, const sup::CustodyWord& word);
// Waits until the committees are as wanted, for a minute at most. Returns nothing if they are not by then.
[[nodiscard]] Result<std::optional<CommitteeChain>> wait_for_epoch(Desk& desk, const std::function<bool(const CommitteeChain&)>& is_there);

struct MemberApplication {
  std::string file, fingerprint;
  CADUCEUS_KEYS(MemberApplication, file, fingerprint);
};

// Writes the hospital's application, which stays the same while its key and addresses do.
[[nodiscard]] Result<Reported<MemberApplication>> apply_for_seat(Desk& desk, const std::filesystem::path& out);

struct SuccessionTally {
  std::string successor;
  std::uint64_t trusted_height = 0;
  Time trusted_time;
  std::vector<std::string> approvers;
  bool done = false;
  CADUCEUS_KEYS(SuccessionTally, successor, trusted_height, trusted_time, approvers, done);
};

struct MemberVote {
  std::string hospital;
  std::vector<std::string> approvers;
  std::uint64_t quorum = 0;
  bool done = false;
  Omittable<SuccessionTally> succession{};
  CADUCEUS_KEYS(MemberVote, hospital, approvers, quorum, done, succession);
};

// Gives a member's word that the holders may issue keys to a new hospital (docs/protocol.md §12, "Admissions").
// Admits the hospital of this name to its keys, and says how it stands then. Returns nothing if it has not begun to enrol,
// or has its keys and the fingerprint is of something else. Errors: it waits under another fingerprint; this hospital
// lacks a seat or the key of that; its node does not run; SUP refuses.
[[nodiscard]] Result<std::optional<Reported<MemberVote>>> admit_to_keys(Desk& desk, const CommitteeChain& committees,
                                                                        const std::string& name, const std::string& fingerprint);

}  // namespace caduceus
