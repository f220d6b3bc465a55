#include "client/hospital/desk.h"

#include <algorithm>

#include "client/consortium/member.h"
#include "client/hospital/hospital_directory.h"
#include "client/hospital/hospital_invite.h"
#include "client/hospital/representatives.h"
#include "client/hospital/standing_commands.h"
#include "host/runtime/epoch_files.h"

namespace caduceus {
namespace {

// Returns the same operation, which says first that there is no node where there is none.
Operation<Desk> with_node(Operation<Desk> operation) {
  operation.begin = [begin = std::move(operation.begin)](const Command& command) -> Operation<Desk>::Run {
    return [run = begin(command)](Desk& desk) -> Result<Report> {
      TRY_VOID(desk.check_node());
      return run(desk);
    };
  };
  return operation;
}

}  // namespace

Desk::Desk(HospitalFolder folder, Language language, MemberSecrets member, sup::Genesis genesis, Network network)
    : Session(language),
      folder_(std::move(folder)),
      member_(std::move(member)),
      genesis_(std::move(genesis)),
      network_(std::move(network)),
      records_(
          [this](const Identity& hospital) -> Result<std::string> {
            if (hospital == self()) return network_.records_of(hospital);
            TRY(const CommitteeChain all, committees());
            return network_.of(all, self()).records_of(hospital);
          },
          member_.credentials()) {}

Result<CommitteeChain> Desk::committees() const { return load_epochs(folder_.path(), genesis_.committees()); }

Result<std::unique_ptr<Desk>> Desk::open(const std::filesystem::path& folder, const SecretBytes& passphrase, Language language) {
  HospitalFolder made(folder);
  TRY_VOID(made.check_is_whole());
  TRY(MemberSecrets member, MemberFolder(folder).open(passphrase));
  sup::Genesis genesis;
  Network network;
  const bool has_node = made.is_made();
  if (has_node) {
    TRY(genesis, made.genesis(language));
    TRY(network, made.network(genesis));
  }
  std::unique_ptr<Desk> desk(new Desk(std::move(made), language, std::move(member), std::move(genesis), std::move(network)));
  if (has_node) TRY_VOID(desk->renew_sup_reader());
  return desk;
}

Result<void> Desk::renew_sup_reader() {
  TRY(const CommitteeChain all, committees());
  const auto nodes = own_first(self(), network_.of(all, self()).sup_nodes());
  TRY(SupClient client, SupClient::make(genesis_, member_.credentials(), nodes, folder_.path()));
  sup_.emplace(std::move(client));
  return {};
}

void Desk::leave() {
  if (sup_) static_cast<void>(renew_sup_reader());  // if that fails, the old reader still works
}

Result<void> Desk::check_node() const {
  if (sup_) return {};
  return fail(Phrase::no_hospital_node, {folder_.path().string()});
}

std::vector<std::string> own_first(const Identity& self, std::vector<std::string> nodes) {
  std::ranges::stable_partition(nodes, [own = self.name.value + "="](const std::string& one) { return one.starts_with(own); });
  return nodes;
}

Result<std::vector<roles::LogEntry>> whole_log(Desk& desk, std::uint64_t after, std::optional<roles::LogChain> chain) {
  std::vector<roles::LogEntry> entries;
  for (bool is_all = false; !is_all;) {
    TRY(roles::LogList list, desk.ask(roles::AskLog{after + entries.size(), {chain}}));
    if (list.entries.items.empty() && !list.is_all) return desk.fail(Phrase::desk_odd_list);
    std::ranges::move(list.entries.items, std::back_inserter(entries));
    is_all = list.is_all;
  }
  return entries;
}

std::vector<Operation<Desk>> desk_operations() {
  std::vector<Operation<Desk>> table, of_node;
  add_hiring(table);
  add_doctors(table);
  add_fingers(table);
  table.push_back(invite_operation());
  add_hospital_status(of_node);
  add_access_log(of_node);
  add_log_search(of_node);
  add_staff_log(of_node);
  add_emergency_review(of_node);
  add_invitation_lists(of_node);
  add_pins(of_node);
  add_invitations(of_node);
  add_representatives(of_node);
  add_standing_commands(of_node);
  add_record_search(of_node);
  add_waiting_records(of_node);
  add_identifier_systems(of_node);
  add_number_commands(of_node);
  add_hospital_directory(of_node);
  add_disputes(of_node);
  add_feed_counts(of_node);
  add_error_work_list(of_node);
  add_readmission(of_node);
  add_orders(of_node);
  add_members(of_node);
  add_shares(of_node);
  add_consortium_rules(of_node);
  add_closing(of_node);
  for (Operation<Desk>& one : of_node) table.push_back(with_node(std::move(one)));
  return dispatched(std::move(table));
}

}  // namespace caduceus
