// A hospital's desk: what its clerk and its operator do with the hospital's keys, and ask its own running node.
#pragma once

#include "client/directory/directory_cache.h"
#include "client/hospital/session/hospital_folder.h"
#include "client/network/node_client.h"
#include "client/network/sup_client.h"
#include "client/operation/operation.h"
#include "core/roles/people/staff_actor.h"

namespace caduceus {

class Desk final : public Session {
 public:
  static constexpr Wording folder_is = "The hospital's data directory"_t;
  static constexpr Wording asks_passphrase = "the passphrase of the hospital's keys: "_t;

  // Opens the folder of who enrolled there. Before `hospital init` the desk has no node: it can hire doctors and revoke
  // them, and that is all. Errors: nobody enrolled there; another passphrase.
  [[nodiscard]] static Result<std::unique_ptr<Desk>> open(const std::filesystem::path& folder, const SecretBytes& passphrase,
                                                          Language language);

  // The node has the folder; its desk asks the node.
  [[nodiscard]] Result<void> enter() override { return {}; }
  // Closes the connection to SUP: a node allows the hospital only two, for all its staff.
  void leave() override;

  [[nodiscard]] const HospitalFolder& folder() const { return folder_; }
  [[nodiscard]] const MemberSecrets& member() const { return member_; }
  [[nodiscard]] const Identity& self() const { return member_.known.identity; }
  [[nodiscard]] DirectoryCache& directory() { return directory_; }
  [[nodiscard]] std::string display_name(const Identity& who) const override { return directory_.names()->display_name(who, language()); }
  // Who acts: the operator on the command line, until act_as().
  [[nodiscard]] const roles::StaffActor& actor() const { return actor_; }
  void act_as(roles::StaffActor actor) { actor_ = std::move(actor); }
  // Whether the actor has this role's rights. An account that was since removed or given another role has none.
  [[nodiscard]] bool allows(LeastRole least) const;

  // Fails before `hospital init`. desk_operations() says it for every operation that asks the node.
  [[nodiscard]] Result<void> check_node() const;
  // What follows REQUIRES a node.
  [[nodiscard]] const sup::Genesis& genesis() const { return genesis_; }
  [[nodiscard]] const Network& network() const { return network_; }
  // Returns the committees as the folder has them. Failure: as load_epochs().
  [[nodiscard]] Result<CommitteeChain> committees() const;
  // SUP, asked by way of all hospitals, this one first.
  [[nodiscard]] SupReader& sup() { return *sup_; }
  // Asks the hospital's own node.
  template <roles::IsRequest Request>
  [[nodiscard]] Result<roles::AnswerTo<Request>> ask(const Request& request) {
    return records_.ask(self(), request);
  }
  [[nodiscard]] RecordsClient& records() { return records_; }

  // The change that an operation is making. Only staff_logging.h uses it.
  struct RunningChange {
    roles::StaffEvent started;
    roles::StaffOutcome outcome = roles::StaffOutcome::failed;  // what the staff log says if the operation fails now
  };
  std::optional<RunningChange> running_change;

 private:
  Desk(HospitalFolder folder, Language language, MemberSecrets member, sup::Genesis genesis, Network network);
  [[nodiscard]] Result<void> renew_sup_reader();

  HospitalFolder folder_;
  MemberSecrets member_;
  DirectoryCache directory_{folder_.path(), member_.known.authority.parameters.signing};
  roles::StaffActor actor_;
  sup::Genesis genesis_;
  Network network_;
  std::optional<SupReader> sup_;  // a desk with a node has it
  RecordsClient records_;
};

// Returns nodes, as commands take them, with this member's own first: it is the nearest.
[[nodiscard]] std::vector<std::string> own_first(const Identity& self, std::vector<std::string> nodes);

// Takes words that another party gets. `option` names the option that they came by.
template <std::size_t Min, std::size_t Max>
[[nodiscard]] Result<Text<Min, Max>> words_in(const std::string& option, const std::string& text) {
  if (text.size() >= Min && text.size() <= Max) return Text<Min, Max>{text};
  return failure("{0} takes {1} to {2} bytes, not {3}"_t, {option, std::to_string(Min), std::to_string(Max), std::to_string(text.size())});
}

// Reads the entries of the access log after the one of this number.
[[nodiscard]] Result<std::vector<roles::LogEntry>> whole_log(Desk& desk, std::uint64_t after, std::optional<roles::LogChain> chain = {});

}  // namespace caduceus
