// Runs `caduceus hospital join`: enrol, init, register and apply in one command. It goes as far as the members have
// approved, and says what comes next. Every step can be repeated, so the data directory is its only state.
#include <algorithm>
#include <cctype>
#include <iostream>

#include "app/hospital/hospital_commands.h"
#include "app/node/member_options.h"
#include "client/consortium/enrolling.h"
#include "client/hospital/seat_changes.h"
#include "client/network/joining.h"
#include "client/network/node_peers.h"
#include "host/net/address.h"
#include "host/runtime/epoch_files.h"

namespace caduceus {
namespace {

struct HospitalJoinOptions : MemberOptions {
  std::filesystem::path invitation, out, genesis, network;
  std::string host, network_id;
  unsigned port = 7001;

  void declare(const Command& command) {
    command.add_option("--invitation,invitation", invitation, "The file with your enrolment token or invitation").required();
    command.add_option("--host", host, "The host name at which others reach this hospital's node").required();
    command.add_option("--port", port, "The first of the node's three ports: SUP, MED and records").range(1, 65'533).shows_default();
    command.add_option("--network-id", network_id, "The network's id, or its first 32 digits, as read to you by a member's operator");
    command.add_option("--out", out, "The application file to create; by default in the data directory").makes_file();
    Option first = command.add_option("--genesis", genesis, "The consortium's genesis file; by default from the inviting hospital");
    first.needs(command.add_option("--network", network, "The network file; by default from the inviting hospital").needs(first));
    MemberOptions::declare(command, "The data directory in which to store the keys");
  }

  [[nodiscard]] Result<HospitalPorts> ports() const {
    const auto at = [&](unsigned offset) { return host + ":" + std::to_string(port + offset); };
    const auto is_plain = [](unsigned char one) {
      return std::isalnum(one) != 0 || std::ranges::count(std::string_view(".-_[:]"), one) > 0;
    };
    if (!parse_address(at(0)) || host.size() > 249 || !std::ranges::all_of(host, is_plain) || host == "0.0.0.0" || host == "[::]") {
      return fail(Phrase::join_bad_host);
    }
    return HospitalPorts{at(0), at(1), at(2)};
  }
};

struct JoinedNetwork {
  sup::Genesis genesis;
  Network network;
};

Result<JoinedNetwork> network_of_inviter(const HospitalJoinOptions& options, const EnrolmentToken& token, const MemberSecrets& member) {
  TRY(const Client pinned,
      Client::connect({.address = token.address.value, .self = std::nullopt, .server = token.server}, std::chrono::seconds(15)));
  const auto server = subject_of(pinned.server_certificate());
  const auto* const inviter = server ? std::get_if<Identity>(&*server) : nullptr;
  if (inviter == nullptr) return options.fail(Phrase::join_needs_files);
  Network way;
  way.hospitals[inviter->name.value].records = token.address.value;
  TRY(const auto files, RecordsClient(way, member.credentials()).ask<roles::NetworkFiles>(*inviter, roles::AskNetwork{}));
  auto genesis = decode<sup::Genesis>(files.genesis.value);
  if (!genesis) return options.refuse(Phrase::start_bad_genesis, genesis.error());
  TRY(Network network, parse_network(files.network.value, *genesis));
  return JoinedNetwork{*std::move(genesis), std::move(network)};
}

Result<JoinedNetwork> network_to_join(const HospitalJoinOptions& options, const EnrolmentToken& token, const MemberSecrets& member) {
  const HospitalFolder folder(options.directory);
  const bool is_given = !options.genesis.empty();
  if (!is_given && !folder.is_made()) return network_of_inviter(options, token, member);
  TRY(sup::Genesis genesis, is_given ? options.load_genesis(options.genesis) : folder.genesis());
  TRY(Network network, is_given ? load_network(options.network, genesis) : folder.network(genesis));
  return JoinedNetwork{std::move(genesis), std::move(network)};
}

// Checks the genesis against a second source, since an invitation could lead to a forged consortium. No message shows
// the id, which the operator would then copy instead of asking a member.
Result<void> confirm_network(const HospitalJoinOptions& options, const sup::Genesis& genesis) {
  constexpr std::size_t least_digits = 32;
  std::string digits = trimmed_id(options.network_id);
  std::erase(digits, '-');
  if (digits.empty() && HospitalFolder(options.directory).is_made()) return {};
  if (digits.size() < least_digits) return options.fail(Phrase::join_needs_network_id);
  return to_hex(genesis.network()).starts_with(digits) ? Result<void>() : options.fail(Phrase::join_other_network);
}

Report join_report(const HospitalJoinOptions& options, const Identity& self, const char* state) {
  return {{"identity", options.say(Phrase::hospital), to_string(self)}, {"state", "", state}};
}

Report report_of_waiting(const HospitalJoinOptions& options, const Identity& self, const std::string& fingerprint) {
  Report report = join_report(options, self, "waiting");
  report.add({"fingerprint", options.say(Phrase::fingerprint), fingerprint}).say("").say(options.say(Phrase::join_first_approval));
  report.say("  caduceus hospital admit --dir DIR --hospital " + self.name.value + " --fingerprint \"" + fingerprint + "\"");
  if (options.network_id.empty()) report.say(options.say(Phrase::join_needs_network_id));
  report.missing = options.say(Phrase::join_waits);
  return report;
}

Report report_of_applying(const HospitalJoinOptions& options, const Identity& self, const MemberApplication& application) {
  Report report = join_report(options, self, "applied");
  report.add({"file", options.say(Phrase::seat_application), application.file});
  report.add({"fingerprint", options.say(Phrase::fingerprint), application.fingerprint}).say("");
  report.say(options.say(Phrase::join_start_node, {std::to_string(options.port), std::to_string(options.port + 2)}));
  const std::filesystem::path folder = std::filesystem::canonical(options.directory);
  report.say(folder.parent_path() == "/var/lib/caduceus" ? "  systemctl enable --now caduceus-hospital@" + folder.filename().string()
                                                         : "  caduceus hospital serve --dir \"" + folder.string() + "\"");
  report.say(options.say(Phrase::join_second_approval));
  report.say("  caduceus hospital admit --dir DIR --application FILE --fingerprint \"" + application.fingerprint + "\"");
  return report.say(options.say(Phrase::join_then_member));
}

Result<Report> join_steps(const HospitalJoinOptions& options) {
  const Speaker speaker(options.spoken(), [](const std::string& step) { std::cerr << step << '\n'; });
  TRY(const HospitalPorts ports, options.ports());
  TRY(const EnrolmentToken token, load_token(options.invitation));
  const Identity& self = token.identity;
  if (self.role != Role::hospital) return options.fail(Phrase::join_not_for_hospital);
  const MemberFolder keys(options.directory);
  const bool is_new = enrolment_in(keys) == Enrolment::none;
  TRY(const SecretBytes passphrase,
      options.passphrase.read(options.say(is_new ? Phrase::new_keys_passphrase : Phrase::hospitals_passphrase),
                              is_new ? options.say(Phrase::the_same_again) : ""));
  if (enrolment_in(keys) != Enrolment::done) speaker.tell(Phrase::start_enrols);
  const auto member = enrol(token, keys, passphrase, speaker);
  if (!member) {
    if (const auto fingerprint = awaited_fingerprint(member.error())) return report_of_waiting(options, self, *fingerprint);
    return tl::unexpected(member.error());
  }

  TRY(JoinedNetwork joined, network_to_join(options, token, *member));
  TRY_VOID(confirm_network(options, joined.genesis));
  TRY_VOID(check_sup_member(*member, joined.genesis));
  if (joined.genesis.place_of(self))
    return failure("{0} is a founding member, and does not have to join: run caduceus hospital init", {self.name.value});
  TRY(const CommitteeChain committees, load_epochs(options.directory, joined.genesis.committees()));
  if (committees.newest().place_of(self))
    return join_report(options, self, "member").say(options.say(Phrase::seat_joined, {self.name.value}));
  const HospitalFolder folder(options.directory);
  TRY(const HospitalConfig config, folder.config_or_new(options.spoken()));
  joined.network.hospitals.erase(self.name.value);
  const std::vector<std::string> members = joined.network.sup_nodes();
  joined.network.hospitals[self.name.value] = ports;
  TRY_VOID(folder.make(joined.genesis, joined.network, self, config));

  speaker.tell(Phrase::start_registers);
  TRY(SupClient sup, SupClient::make(joined.genesis, member->credentials(), members, options.directory));
  TRY_VOID(register_member({options.directory, *member, passphrase, token.address.value, joined.genesis, sup}, speaker));
  TRY(const auto desk, Desk::open(options.directory, passphrase, options.spoken()));
  TRY(const auto applied, apply_for_seat(*desk, options.out.empty() ? options.directory / "application" : options.out));
  return report_of_applying(options, self, applied.output);
}

Result<void> join_hospital(const HospitalJoinOptions& options) {
  TRY(const Report report, join_steps(options));
  return show_report(options.json, report);
}

}  // namespace

void add_hospital_join(const Command& hospital) {
  add_command<HospitalJoinOptions>(hospital, "join", "Set up a new hospital from its invitation; repeat the command to continue",
                                   "hospital join h5.invitation --dir h5 --host h5.example", join_hospital);
}

}  // namespace caduceus
