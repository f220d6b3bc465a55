#include "client/network/joining.h"

#include <algorithm>

#include "client/consortium/enrolling.h"
#include "client/network/chain_reader.h"
#include "client/network/records_client.h"
#include "client/network/registering.h"
#include "core/base/sort_by.h"

namespace caduceus {
namespace {

// Says what to do to who holds an invitation for somebody else than the folder is of.
Result<void> check_folder(const StartInvitation& invitation, const MemberFolder& folder, const Speaker& speaker) {
  if (!std::filesystem::exists(folder.known())) return {};
  TRY(const Member known, load_member(folder.known()));
  if (known.identity == invitation.newcomer) return {};
  const std::string where = folder.path().string();
  if (known.identity.role == Role::patient && invitation.newcomer.role == Role::patient) {
    return speaker.fail(Phrase::start_visit_instead, {where, invitation.hospital.name.value});
  }
  return speaker.fail(Phrase::other_has_enrolled, {to_string(known.identity), where});
}

struct KnownNetwork {
  sup::Genesis genesis;
  Network network;
};

// Asks the hospital, of which the newcomer knows one address, for all others.
Result<KnownNetwork> ask_network(const StartInvitation& invitation, const MemberSecrets& member, const Speaker& speaker) {
  const Identity& hospital = invitation.hospital;
  Network door;
  door.hospitals[hospital.name.value].records = invitation.records.value;
  RecordsClient records(door, member.credentials());
  const auto files = records.ask<roles::NetworkFiles>(hospital, roles::AskNetwork{});
  if (!files) return speaker.fail(Phrase::start_hospital_silent, {hospital.name.value, speaker.say(files.error())});
  auto genesis = decode<sup::Genesis>(files->genesis.value);
  if (!genesis) return speaker.refuse(Phrase::start_bad_genesis, genesis.error());
  if (genesis->network() != invitation.net) return speaker.fail(Phrase::start_other_network, {hospital.name.value});
  TRY(Network network, parse_network(files->network.value, *genesis));
  return KnownNetwork{*std::move(genesis), std::move(network)};
}

// Returns SUP's nodes with the hospital's first: it lets nobody visit whose account it has not seen.
std::vector<std::string> nodes_from(const Network& network, const Identity& hospital) {
  std::vector<std::string> nodes = network.sup_nodes();
  sort_by(nodes, [&](const std::string& node) { return !node.starts_with(hospital.name.value + "="); });
  return nodes;
}

}  // namespace

Result<void> join(const StartInvitation& invitation, const std::filesystem::path& folder, const SecretBytes& passphrase,
                  const Speaker& speaker) {
  const MemberFolder own(folder);
  TRY_VOID(check_folder(invitation, own, speaker));
  speaker.tell(Phrase::start_enrols);
  TRY(const MemberSecrets member, enrol(invitation.token(), own, passphrase, speaker));

  speaker.tell(Phrase::start_asks, {invitation.hospital.name.value});
  TRY(const KnownNetwork known, ask_network(invitation, member, speaker));
  TRY_VOID(ChainReader::init(folder, known.genesis, known.network));

  speaker.tell(Phrase::start_registers);
  TRY(SupClient sup, SupClient::make(known.genesis, member.credentials(), nodes_from(known.network, invitation.hospital), folder));
  TRY_VOID(register_member({folder, member, passphrase, invitation.authority.value, known.genesis, sup}, speaker));
  return {};
}

}  // namespace caduceus
