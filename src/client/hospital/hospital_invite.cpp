#include "client/hospital/hospital_invite.h"

#include "client/consortium/authority_client.h"
#include "client/consortium/invitation.h"
#include "client/hospital/kept_licences.h"
#include "core/base/shown_text.h"
#include "core/roles/hospital/hospital_patient_names.h"
#include "core/roles/issuing_request.h"
#include "host/net/address.h"
#include "host/runtime/wall_clock.h"
#include "host/store/rocks_store.h"

namespace caduceus {
namespace {

constexpr std::uint64_t day = 86'400'000;

// What a hospital knows that is in a network.
struct InNetwork {
  sup::Genesis genesis;
  Network network;
  std::string records;  // where newcomers find it
};
Result<std::optional<InNetwork>> find_network(const HospitalFolder& folder, const Identity& hospital) {
  if (!folder.is_made()) return std::nullopt;
  TRY(sup::Genesis genesis, folder.genesis());
  TRY(Network network, folder.network(genesis));
  TRY(std::string records, network.records_of(hospital));
  return InNetwork{std::move(genesis), std::move(network), std::move(records)};
}

Role invited_role(const InviteInput& input) {
  for (const Role role : {Role::hospital, Role::doctor, Role::miner}) {
    if (input.role == name(role)) return role;
  }
  return Role::patient;
}

// GivenToken is a token with the address at which the newcomer shows it.
struct GivenToken {
  Invitation token;
  std::string address;
};

Result<GivenToken> token_of_authority(const std::optional<InNetwork>& known, const MemberSecrets& hospital, const InviteInput& input,
                                      const Speaker& speaker) {
  const Role role = invited_role(input);
  if (role != Role::doctor && role != Role::patient) {
    return failure("until the authority has handed over, it alone invites hospitals and miners: ask its operator for caduceus pkg token");
  }
  const std::string address = input.authority.empty() && known ? known->network.pkg : input.authority;
  if (address.empty()) return speaker.fail(Phrase::desk_no_authority);
  if (!parse_address(address) || address.size() > 255) return speaker.fail(Phrase::no_address, {address});
  TRY(AuthorityClient client, AuthorityClient::connect(address, hospital.credentials()));
  TRY(Invitation given, client.ask(InvitationRequest{role, {input.name}, input.version}));
  return GivenToken{std::move(given), address};
}

// Has the hospital's node keep a new token. The node says if that is still the authority's business.
Result<GivenToken> get_token(const std::optional<InNetwork>& known, const MemberSecrets& hospital, const InviteInput& input,
                             const Speaker& speaker) {
  const Identity& self = hospital.known.identity;
  SystemRandom random;
  const Role role = invited_role(input);
  // A patient's name does not say who she is: it has 80 random bits (docs/protocol.md §1).
  const Identity newcomer{role, {role == Role::patient ? to_hex(random.bytes<10>()) : input.name}, input.version};
  if (!known) return token_of_authority(known, hospital, input, speaker);
  if (const auto is_name = decode<Identity>(encode(newcomer)); !is_name)
    return failure("{0}: {1}", {input.name, Failure::of(is_name.error())});
  Invitation made{{}, fingerprint(hospital.known.certificate.value), newcomer, {}};
  random.fill(made.secret.expose());
  const roles::AskIssuer order{{encode(roles::IssuerRequest(roles::KeepToken{token_name(made.secret), newcomer}))}};
  const auto response = RecordsClient(known->network, hospital.credentials()).exchange(self, order);
  if (!response) {
    auto given = token_of_authority(known, hospital, input, speaker);
    if (given) return given;
    return failure("{0}\nIf the authority has handed over, this hospital's node has to run: {1}", {given.error(), response.error()});
  }
  const auto* const refusal = std::get_if<Refusal>(&*response);
  if (refusal != nullptr && refusal->reason.value == name(Reject::custody_none)) return token_of_authority(known, hospital, input, speaker);
  if (refusal != nullptr &&
      (refusal->reason.value == name(Reject::account_issued) || refusal->reason.value == name(Reject::token_identity)))
    return failure("--version is one more than that of a doctor's or miner's last keys, and 1 for everybody else ({0})",
                   {refusal->reason.value});
  const auto* const kept = std::get_if<roles::HolderAnswer>(&*response);
  const auto expires = kept != nullptr ? decode<Time>(kept->message.value) : reject(Reject::reply_kind);
  if (!expires) return RecordsClient::unexpected(self, *response);
  made.expires = *expires;
  return GivenToken{std::move(made), known->records};
}

// Tells the node as whom the desk knows the patient. A node that does not run leaves its tables to others.
Result<void> keep_name(const HospitalFolder& folder, const InNetwork& known, const MemberSecrets& hospital,
                       const roles::NamePatient& order) {
  const auto told = RecordsClient(known.network, hospital.credentials()).ask<roles::Done>(hospital.known.identity, order);
  if (told) return {};
  const auto store = store::open_rocks_store(folder.records(), RecordContext::columns);
  if (!store) return tl::unexpected(told.error());
  SystemRandom random;
  SealedTables tables(**store, RecordContext::tables_column, hospital.table_key(), random);
  roles::WriteSet step(tables);
  if (const auto named = roles::name_patient(step, order, wall_clock()); !named) return tl::unexpected(Failure::of(named.error()));
  return tables.write(step);
}

// Gives a doctor the licence for his first device.
Result<InvitedLicence> give_licence(const std::filesystem::path& folder, const MemberSecrets& hospital, const Identity& doctor,
                                    std::uint64_t days, const Speaker& speaker) {
  const Time now = wall_clock();
  SystemRandom random;
  const auto issued = issue_licence(hospital.known.authority.parameters.signing, hospital.keys.signing,
                                    {hospital.known.identity, doctor, 0, now, now + days * day}, random);
  if (!issued) return speaker.refuse(Phrase::no_licence_given, issued.error());
  TRY_VOID(keep_licence(folder, *issued));
  return InvitedLicence{issued->licence.issued, issued->licence.expires, issued->signature.challenge, issued->signature.response};
}

Report report_of(const InviteInput& input, const Identity& newcomer, Time expires, const std::string& text, const Speaker& speaker) {
  Report report{{"token", "", input.out.string()}, {"identity", "", to_string(newcomer)}, {"expires", "", expires}};
  if (text.empty()) return report.say(speaker.say(Phrase::desk_invited, {to_string(newcomer), to_text(expires), input.out.string()}));
  const std::string& person = input.person.known_as.value;
  const std::string who = person.empty() ? to_string(newcomer) : one_line(person) + " (" + to_string(newcomer) + ")";
  report.add({"invitation", "", text});
  report.say(speaker.say(Phrase::invited_until, {who, to_text(expires)})).say("").say(text).say("");
  if (!input.out.empty()) report.say(speaker.say(Phrase::invited_by_file, {input.out.string()}));
  report.say(speaker.say(Phrase::invited_once));
  return report.say(speaker.say(Phrase::invited_runs, {input.role}));
}

}  // namespace

void InviteInput::declare(const Command& command) {
  command.add_option("--authority", authority, "HOST:PORT of the enrolment authority; by default as the network file has it");
  command.add_option("--role", role, "doctor or patient; after the hand-over also miner or hospital")
      .required()
      .one_of({"doctor", "patient", "miner", "hospital"});
  command.add_option("--name", name, "the newcomer's, of a-z 0-9 . - ; a patient's is drawn at random");
  command.add_option("--version", version, "the version of his keys: one more than before, when he enrols again").positive();
  command.add_option("--days", days, "for how long a doctor's licence is valid; 365 by default")
      .range(std::uint64_t{1}, std::uint64_t{3660});
  const auto known_as =
      command.add_option("--known-as", person.known_as.value, "a patient's name, for this hospital's own lists: nobody else learns it");
  command.add_option("--born", person.born.value, "her date of birth, for the same lists: 1950-03-02").needs(known_as);
  command.add_option("--out", out, "a file for the invitation, which the newcomer gets by a safe way").makes_file();
}

Result<void> InviteInput::check(const HospitalFolder& folder, const Speaker& speaker) const {
  const bool is_doctor = role == "doctor", is_named = person != roles::PatientName{};
  const bool is_patient = role == "patient";
  if (!is_patient && !is_doctor && (name.empty() || out.empty()))
    return failure("a miner or a hospital has a --name, and gets its token in the file --out");
  if (is_patient != name.empty() || name.size() > 64) return speaker.fail(Phrase::desk_doctors_name);
  if (!is_patient && is_named) return speaker.fail(Phrase::invited_alone);
  if (!folder.is_made() && (out.empty() || is_named)) return speaker.fail(Phrase::invited_to_file);
  if (!out.empty() && std::filesystem::exists(out)) return speaker.fail(Phrase::file_is_there, {out.string()});
  if (!is_named) return {};
  const auto is_good = roles::check(person, wall_clock());
  return is_good ? Result<void>() : speaker.refuse(Phrase::the_patients_name, is_good.error());
}

Result<Report> invite(const HospitalFolder& folder, const MemberSecrets& hospital, const InviteInput& input, const Speaker& speaker) {
  const Identity& self = hospital.known.identity;
  TRY_VOID(input.check(folder, speaker));
  TRY(const auto known, find_network(folder, self));
  TRY(GivenToken found, get_token(known, hospital, input, speaker));
  Invitation& given = found.token;
  const bool is_doctor = input.role == "doctor";
  StartInvitation invitation{given.identity, self, {found.address}, given.server, std::move(given.secret), {}, {}, {}};
  if (!known || (!is_doctor && input.role != "patient")) {
    TRY_VOID(write_durably(input.out, encode_secret(invitation.token()).expose(), IfExists::fail));
    return report_of(input, given.identity, given.expires, "", speaker);
  }

  invitation.records.value = known->records;
  invitation.net = known->genesis.network();
  if (is_doctor) {
    TRY(invitation.licence, give_licence(folder.licences(), hospital, given.identity, input.days, speaker));
  } else if (!input.person.known_as.value.empty()) {
    const auto kept = keep_name(folder, *known, hospital, {given.identity, input.person});
    if (!kept) return speaker.fail(Phrase::invited_name_lost, {speaker.say(kept.error())});
  }
  const std::string text = invitation_text(invitation);
  if (!input.out.empty()) TRY_VOID(write_durably(input.out, as_bytes(text + "\n"), IfExists::fail));
  Report report = report_of(input, given.identity, given.expires, text, speaker);
  if (const std::string wallet = folder.wallet_link(); !is_doctor && !wallet.empty()) {
    const std::string link = wallet + "#" + text;  // a browser sends nobody what stands behind the sign
    report.add({"link", "", link}).say(speaker.say(Phrase::door_invites, {link}));
  }
  return report;
}

namespace {

Result<Report> invite_at_desk(Desk& desk, const InviteInput& input) {
  return invite(desk.folder(), desk.member(), input, Speaker(desk.language()));
}

}  // namespace

Operation<Desk> invite_operation() {
  return operation("invite", "invite a patient or a doctor: one text to hand over",
                   "hospital invite --dir h1 --role patient --known-as \"Ann Lee\" --born 1950-03-02", invite_at_desk);
}

}  // namespace caduceus
