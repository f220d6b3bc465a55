// Lets people in at a hospital's desk. `invite` lets a newcomer in, `readmit` a patient who stands there without her keys
// (docs/protocol.md §4, "Re-admission"), and `name-patient` changes the name that an invitation gave her at this desk.
#include "client/hospital/people/hospital_invite.h"

#include "client/consortium/enrolling.h"
#include "client/consortium/enrolment.h"
#include "client/hospital/members/peer_versions.h"
#include "client/hospital/people/kept_licences.h"
#include "client/hospital/session/desk.h"
#include "client/hospital/session/patient_numbers.h"
#include "client/hospital/session/record_search.h"
#include "core/base/shown_text.h"
#include "core/roles/hospital/lifecycle/console_indexes.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/people/newcomer.h"
#include "core/roles/people/profession.h"
#include "core/roles/records/record_origin.h"
#include "host/hospital/lifecycle/migrations.h"
#include "host/net/address.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

constexpr std::uint64_t licence_day = 86'400'000;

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

Result<GivenToken> token_of_authority(const std::optional<InNetwork>& known, const MemberSecrets& hospital, const InviteInput& input) {
  const Role role = invited_role(input);
  const bool is_founder = known && known->genesis.hospitals.items.size() == 1 && known->genesis.place_of(hospital.known.identity);
  if (role != Role::doctor && role != Role::patient && !is_founder)
    return failure(
        "until the hand-over, only the founding hospital invites hospitals and miners, or the authority's operator with caduceus pkg token"_t);
  const std::string address = input.authority.empty() && known ? known->network.pkg : input.authority;
  if (address.empty()) return failure("where is the enrolment authority? Give its address with --authority"_t);
  if (!parse_address(address) || address.size() > 255) return failure("\"{0}\" is not an address: write host:port"_t, {address});
  TRY(AuthorityClient client, AuthorityClient::connect(address, hospital.credentials()));
  TRY(Invitation given, client.ask(InvitationRequest{role, {input.name}, input.version}));
  return GivenToken{std::move(given), address};
}

// Has the hospital's node keep a new token. The node says if that is still the authority's business.
Result<GivenToken> get_token(const std::optional<InNetwork>& known, const MemberSecrets& hospital, const InviteInput& input) {
  const Identity& self = hospital.known.identity;
  SystemRandom random;
  const Role role = invited_role(input);
  // A patient's name does not say who she is: it has 80 random bits (docs/protocol.md §1).
  const Identity newcomer{role, {role == Role::patient ? to_hex(random.bytes<10>()) : input.name}, input.version};
  if (!known) return token_of_authority(known, hospital, input);
  if (const auto is_name = decode<Identity>(encode(newcomer)); !is_name)
    return failure("{0}: {1}"_t, {input.name, Failure::of(is_name.error())});
  // A node that has run since before the certificate was renewed still shows the old one.
  Invitation made{{}, fingerprint(certificate_of_node(known->records, hospital)), newcomer, {}};
  random.fill(made.secret.expose());
  const roles::KeepToken order{token_name(made.secret), newcomer};
  const auto response = RecordsClient(known->network, hospital.credentials()).exchange(self, order);
  if (!response) {
    auto given = token_of_authority(known, hospital, input);
    if (given) return given;
    return failure("{0}\nIf the authority has handed over, this hospital's node must be running: {1}"_t, {given.error(), response.error()});
  }
  const auto* const refusal = std::get_if<Refusal>(&*response);
  if (refusal != nullptr && refusal->reason.value == name(Reject::custody_none)) return token_of_authority(known, hospital, input);
  if (refusal != nullptr &&
      (refusal->reason.value == name(Reject::account_issued) || refusal->reason.value == name(Reject::token_identity)))
    return failure("--version must be one higher than a doctor's or miner's last key version, and 1 for everybody else ({0})"_t,
                   {refusal->reason.value});
  TRY(made.expires, RecordsClient::answer_to<roles::KeepToken>(self, response));
  return GivenToken{std::move(made), known->records};
}

// Makes a step in the tables of a node that does not run. Failure: `silence`, if the node has the tables after all.
Result<void> step_without_node(const HospitalFolder& folder, const MemberSecrets& hospital, const Failure& silence,
                               const std::function<Checked<void>(roles::WriteSet&)>& change) {
  const auto store = JournalledStore::open(folder.records());
  if (!store) return tl::unexpected(silence);
  TRY_VOID(migrate_hospital_store(folder.records().string(), **store, hospital.table_key()));
  SystemRandom random;
  SealedTables tables(**store, RecordContext::tables_column, hospital.table_key(), random);
  roles::WriteSet step(tables);
  if (const auto changed = change(step); !changed) return tl::unexpected(Failure::of(changed.error()));
  return tables.write(step);
}

// Tells the node as whom the desk knows the patient.
Result<void> keep_name(const HospitalFolder& folder, const InNetwork& known, const MemberSecrets& hospital,
                       const roles::NamePatient& order) {
  const auto told = RecordsClient(known.network, hospital.credentials()).ask(hospital.known.identity, order);
  if (told) return {};
  return step_without_node(folder, hospital, told.error(),
                           [&](roles::WriteSet& step) { return roles::name_patient(step, order, wall_clock()); });
}

// Whom a patient's code is for.
struct InvitedPatient {
  std::optional<Identity> registered;
  roles::PatientName name;
  std::optional<roles::Appointment> appointment;
};

Result<InvitedPatient> invited_patient(const std::optional<InNetwork>& known, const MemberSecrets& hospital, const InviteInput& input) {
  InvitedPatient invited{{}, input.person, {}};
  if (known && !input.patient.empty()) {
    RecordsClient node(known->network, hospital.credentials());
    TRY(const roles::NamePatient entry, register_entry(node, hospital.known.identity, input.patient));
    invited = {entry.patient, entry.name, {}};
  }
  TRY(invited.appointment, input.representative.appointment(invited.name.born.value, wall_clock()));
  return invited;
}

// Tells the node what a patient's code is for. A plain invitation also works where the node cannot be told.
Result<void> keep_code(const HospitalFolder& folder, const InNetwork& known, const MemberSecrets& hospital, roles::KeepDeskCode order) {
  const Identity& self = hospital.known.identity;
  const bool is_plain = order.patient == order.newcomer && !order.appointment;
  RecordsClient node(known.network, hospital.credentials());
  const Result<void> reached = node.reach(self);
  if (!reached) {
    const auto kept = step_without_node(folder, hospital, reached.error(),
                                        [&](roles::WriteSet& step) { return roles::keep_desk_code(step, self, order, wall_clock()); });
    return is_plain ? Result<void>() : kept;
  }
  TRY_VOID(node.ask(self, order));
  return {};
}

Result<roles::MedicalRecordNumbers> typed_numbers(const NumbersClient& node, const InviteInput& input) {
  roles::MedicalRecordNumbers numbers;
  for (const std::string& text : input.numbers) {
    TRY(auto number, node.number_in(text));
    numbers.items.push_back(std::move(number));
  }
  return numbers;
}

Result<Omittable<OrderRow>> order_code(Desk& desk, const InviteInput& input, roles::KeepDeskCode code, Report& report) {
  roles::InvitePatient change{code.newcomer, code.patient, code.reason, code.expires, code.appointment};
  if (!input.person.known_as.value.empty()) change.name = input.person;
  TRY(change.numbers, typed_numbers({desk.records(), desk.self()}, input));
  return place_order(desk, std::move(change), report, std::move(code.key));
}

Result<void> reserve_numbers(const InNetwork& known, const MemberSecrets& hospital, const InviteInput& input,
                             const roles::PatientName& person, const roles::KeepDeskCode& code) {
  if (input.numbers.empty()) return {};
  RecordsClient records(known.network, hospital.credentials());
  const NumbersClient node(records, hospital.known.identity);
  roles::ReserveNumbers order{code.newcomer, code.patient, {person.known_as.value}, person.born, {}, code.expires};
  TRY(order.numbers, typed_numbers(node, input));
  TRY_VOID(records.ask(hospital.known.identity, order).and_then(changed_patient));
  return {};
}

Result<void> register_invited(const HospitalFolder& folder, const InNetwork& known, const MemberSecrets& hospital, const InviteInput& input,
                              roles::KeepDeskCode order) {
  const roles::NamePatient entry{order.newcomer, input.person};
  TRY_VOID(keep_code(folder, known, hospital, std::move(order)));
  if (entry.name.known_as.value.empty()) return {};
  const auto kept = keep_name(folder, known, hospital, entry);
  return kept ? kept : failure("the name could not be saved, so nobody was invited: {0}"_t, {kept.error()});
}

void say_invited_patient(const InvitedPatient& invited, const Identity& hospital, const Speaker& speaker,
                         Reported<MadeInvitation>& report) {
  if (invited.registered)
    report.say(speaker.say("Whoever uses this code gets the records of {0} ({1}). Hand it over in person."_t,
                           {one_line(invited.name.known_as.value), plain_name(*invited.registered)}));
  if (!invited.appointment) return;
  report.say(in_words(speaker.language(), report.output.representative.emplace(representative_output(*invited.appointment, hospital))));
}

// Returns a way to ask for namesakes and to list an invitation. REQUIRES: the arguments outlive it.
OwnNode node_or_its_tables(RecordsClient& node, const HospitalFolder& folder, const MemberSecrets& hospital) {
  const Identity& self = hospital.known.identity;
  const Result<void> reached = node.reach(self);
  // Without a running node, the two requests are handled on its tables here.
  const auto from_disk = [&folder, &hospital, self, reached](const roles::RecordRequest& request) -> Result<roles::RecordResponse> {
    roles::RecordResponse response = roles::still_indexing();
    SystemRandom random;
    const auto serve = [&](roles::WriteSet& step) -> Checked<void> {
      const roles::RequestContext context{step, self, self, wall_clock(), random};
      if (!roles::catch_up_indexes(context, request.row()->waits)) return {};
      const auto plainly = [&](const auto& one) {
        return roles::handle(context, one).map([](auto answer) { return roles::response_with(answer); });
      };
      TRY(response, request.is<roles::ListNamesakes>() ? request.as<roles::ListNamesakes>().and_then(plainly)
                                                       : request.as<roles::PendingInvitation>().and_then(plainly));
      return {};
    };
    while (roles::must_ask_again(request, response)) TRY_VOID(step_without_node(folder, hospital, reached.error(), serve));
    return roles::as_sent(request.row()->envelope, std::move(response));
  };
  return reached ? OwnNode(node, self) : OwnNode(from_disk, self);
}

// Returns the registered patients who may be the new one. Failure: there are some, or that is unknown, and --yes was not given.
Result<std::vector<NamesakeRow>> confirmed_namesakes(const HospitalFolder& folder, const std::optional<InNetwork>& known,
                                                     const MemberSecrets& hospital, const InviteInput& input) {
  if (!known || input.person.known_as.value.empty()) return std::vector<NamesakeRow>();
  RecordsClient node(known->network, hospital.credentials());
  auto found = find_namesakes(node_or_its_tables(node, folder, hospital), input.person);
  if (input.is_confirmed) return found.value_or(std::vector<NamesakeRow>());
  if (!found) return failure("nobody was invited, because the register could not be checked for namesakes: {0}"_t, {found.error()});
  if (found->empty()) return found;
  return failure("{0} Invite the same person with --patient, or add --yes if this is somebody else"_t, {namesake_warning(found->front())});
}

// Gives a doctor the licence for his first device.
Result<InvitedLicence> give_licence(const std::filesystem::path& folder, const MemberSecrets& hospital, const Identity& doctor,
                                    std::uint64_t days) {
  const Time now = wall_clock();
  SystemRandom random;
  const auto issued = issue_licence(hospital.known.authority.parameters.signing, hospital.keys.signing,
                                    {hospital.known.identity, doctor, 0, now, now + days * licence_day}, random);
  if (!issued) return failure("no licence"_t, issued.error());
  TRY_VOID(keep_licence(folder, *issued));
  return InvitedLicence{issued->licence.issued, issued->licence.expires, issued->signature.challenge, issued->signature.response};
}

Reported<MadeInvitation> report_of(const InviteInput& input, const Identity& newcomer, Time expires, const std::string& text,
                                   const Speaker& speaker) {
  Reported report(MadeInvitation{input.out.string(), to_string(newcomer), expires, {}, {}, {}});
  if (text.empty()) {
    report.say(speaker.say("{0} may enrol until {1}. Hand over {2} securely: it works once."_t,
                           {to_string(newcomer), to_text(expires), input.out.string()}));
    if (newcomer.role == Role::hospital) report.say(speaker.say("Its operator continues with caduceus hospital join."_t));
    return report;
  }
  const std::string& person = input.person.known_as.value;
  const std::string who = person.empty() ? to_string(newcomer) : one_line(person) + " (" + to_string(newcomer) + ")";
  report.output.invitation = text;
  report.say(speaker.say("{0} can enrol until {1} with this invitation:"_t, {who, to_text(expires)})).say("").say(text).say("");
  if (!input.out.empty()) report.say(speaker.say("It is also in the file {0}."_t, {input.out.string()}));
  report.say(speaker.say("It works once, and anyone who has it can enrol under this name: give it only to the person invited."_t));
  report.say(speaker.say("On the newcomer's own computer: caduceus {0} start INVITATION"_t, {input.role}));
  return report;
}

}  // namespace

void InviteInput::declare(const Command& command) {
  command.add_option("--authority", authority, "The enrolment authority's HOST:PORT; by default taken from the network file"_t)
      .for_operator();
  command.add_option("--role", role, "The new member's role; before the hand-over, only the founder invites miners and hospitals"_t)
      .required()
      .one_of({"doctor", "patient", "miner", "hospital"});
  command.add_option("--name", name, "The account name (a-z, 0-9, dots and hyphens); a patient gets a random one"_t);
  doctor.declare(command);
  command.add_option("--version", version, "The key version; increase it by one when someone enrols again"_t).positive().for_operator();
  command.add_option("--days", days, "How many days a doctor's licence is valid; 365 by default"_t)
      .range(std::uint64_t{1}, std::uint64_t{3660})
      .for_operator();
  const auto known_as = command.add_option("--known-as", person.known_as.value, "The patient's name, which only this hospital sees"_t);
  command.add_option("--born", person.born.value, "The patient's date of birth, such as 1950-03-02, which only this hospital sees"_t)
      .is_date()
      .needs(known_as);
  const auto registered =
      command
          .add_option("--patient", patient,
                      "The full id of a registered patient: the code gives their records here to the app that uses it"_t)
          .excludes(known_as);
  command.add_option("--reason", reason, "How you identified the patient, and what happened: it appears in their notice"_t)
      .needs(registered);
  command.add_option("--number", numbers, "The patient's medical record number: SYSTEM|VALUE, or VALUE in the first declared system"_t);
  representative.declare(command);
  command.add_flag("--yes", is_confirmed, "Invite a new patient although a registered one has the same or a similar name"_t);
  command.add_option("--out", out, "Save the invitation to this file; deliver it over a private channel"_t).makes_file().for_operator();
}

Result<void> InviteInput::check(const HospitalFolder& folder) const {
  const bool is_doctor = role == "doctor", is_named = person != roles::PatientName{};
  const bool is_patient = role == "patient";
  if (!is_patient && !is_doctor && (name.empty() || out.empty()))
    return failure("a miner or a hospital needs --name, and --out for its token file"_t);
  if (is_patient != name.empty() || name.size() > 64) return failure("a doctor needs a --name; a patient's is generated at random"_t);
  if (name.starts_with('.')) return failure("\"{0}\" is not a valid user name: use letters a-z, digits, dots and hyphens"_t, {name});
  if (roles::origin_of({Role::doctor, {name}, version}) != roles::RecordOrigin::doctor)
    return failure("this name is reserved for the hospital's own signing keys: choose another --name"_t);
  if (!is_doctor && (doctor.is_given() || !doctor.profession.empty()))
    return failure("only a doctor is invited with a full name and a speciality"_t);
  TRY_VOID(doctor.check());
  if ((!patient.empty() || !representative.name.empty()) && (!is_patient || !folder.is_made()))
    return failure("--patient and --representative need --role patient, and a hospital that has a node"_t);
  if (!patient.empty() && (reason.empty() || reason.size() > 256))
    return failure("say with --reason how you identified the patient, in at most 256 bytes"_t);
  if (!numbers.empty() && !is_named && patient.empty()) return failure("--number needs --known-as or --patient"_t);
  if (numbers.size() > roles::most_record_numbers) return failure("this patient has too many medical record numbers: remove one first"_t);
  if (!is_patient && is_named) return failure("--known-as and --born apply only to patients"_t);
  if (!folder.is_made() && (out.empty() || is_named || doctor.is_given()))
    return failure(
        "this hospital has not joined a network yet, so it cannot store names: use --out to create a token for caduceus enrol"_t);
  if (!out.empty() && std::filesystem::exists(out)) return failure("{0} already exists: give another file"_t, {out.string()});
  return is_named ? check_for_register(person, wall_clock()) : Result<void>();
}

Result<Reported<MadeInvitation>> invite(const HospitalFolder& folder, const MemberSecrets& hospital, const InviteInput& input,
                                        const Speaker& speaker, Desk* account) {
  const Identity& self = hospital.known.identity;
  TRY_VOID(input.check(folder));
  TRY(const auto known, find_network(folder, self));
  TRY(const InvitedPatient invited, invited_patient(known, hospital, input));
  TRY(auto namesakes, confirmed_namesakes(folder, known, hospital, input));
  TRY(GivenToken found, get_token(known, hospital, input));
  Invitation& given = found.token;
  TRY_VOID(register_profession(folder, hospital, given.identity, input.doctor));
  const bool is_doctor = input.role == "doctor";
  StartInvitation invitation{given.identity, self, {found.address}, given.server, std::move(given.secret), {}, {}, {}};
  if (!known || (!is_doctor && input.role != "patient")) {
    TRY_VOID(write_durably(input.out, encode_secret(invitation.token()).expose(), IfExists::fail));
    return report_of(input, given.identity, given.expires, "", speaker);
  }

  invitation.records.value = known->records;
  invitation.net = known->genesis.network();
  Reported<MadeInvitation> ordered;
  if (is_doctor) {
    TRY(invitation.licence, give_licence(folder.licences(), hospital, given.identity, input.days));
  } else {
    roles::KeepDeskCode code{roles::desk_code_key(invitation.secret),
                             given.identity,
                             invited.registered.value_or(given.identity),
                             {input.reason},
                             given.expires,
                             invited.appointment};
    if (account != nullptr) {
      TRY(ordered.output.order, order_code(*account, input, std::move(code), ordered));
    } else {
      TRY_VOID(reserve_numbers(*known, hospital, input, invited.name, code));
      TRY_VOID(register_invited(folder, *known, hospital, input, std::move(code)));
    }
  }
  const std::string text = invitation_text(invitation);
  if (!input.out.empty()) TRY_VOID(write_durably(input.out, as_bytes(text + "\n"), IfExists::fail));
  auto report = report_of(input, given.identity, given.expires, text, speaker);
  say_invited_patient(invited, self, speaker, report);
  report.output.order = std::move(ordered.output.order);
  std::ranges::move(ordered.shown, std::back_inserter(report.shown));
  if (const std::string wallet = folder.wallet_link(); !is_doctor && !wallet.empty()) {
    const std::string link = wallet + "#" + text;  // a browser sends nobody what stands behind the sign
    report.output.link = link;
    report.say(speaker.say("On a phone the patient needs only this link: {0}"_t, {link}));
  }
  for (const NamesakeRow& one : namesakes) report.say("! " + speaker.say(namesake_warning(one)));
  report.output.namesakes = std::move(namesakes);
  RecordsClient node(known->network, hospital.credentials());
  const auto listed = node_or_its_tables(node, folder, hospital).ask(roles::PendingInvitation{given.identity, given.expires});
  if (!listed)
    report.troubles.push_back(Message("The invitation is valid, but was not added to the list of invitations: {0}"_t, {listed.error()}));
  // This comes last, because the directory omits a doctor until the new invitation has replaced a cancelled one.
  if (is_doctor) publish_licences(folder, hospital, given.identity, input.doctor, report.troubles);
  return report;
}

Result<Reported<MadeInvitation>> invite_approved_doctor(const Desk& desk, const roles::InviteDoctor& order) {
  InviteInput input;
  input.role = "doctor";
  input.name = order.doctor.name.value;
  input.version = order.doctor.version;
  input.days = order.days;
  input.doctor.profile = order.profile;
  if (order.profession) input.doctor.profession = roles::profession_keys.at(static_cast<std::size_t>(*order.profession));
  return invite(desk.folder(), desk.member(), input, Speaker(desk.language()));
}

Result<std::pair<StartInvitation, Time>> new_patient_token(const Desk& desk) {
  TRY(const auto known, find_network(desk.folder(), desk.self()));
  TRY(GivenToken found, get_token(known, desk.member(), InviteInput()));
  Invitation& given = found.token;
  StartInvitation made{
      given.identity,           desk.self(), {found.address}, given.server, std::move(given.secret), {known.value().records},
      desk.genesis().network(), {}};
  return std::pair(std::move(made), given.expires);
}

Result<AggregateKey> enrol_service_signer(const HospitalFolder& folder, const MemberSecrets& hospital, const Identity& signer) {
  const Identity& self = hospital.known.identity;
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const auto known, find_network(folder, self));
  InviteInput input;
  input.role = name(signer.role);
  input.name = signer.name.value;
  TRY(GivenToken given, get_token(known, hospital, input));
  return enrol_for_signing({{given.address}, given.token.server, std::move(given.token.secret), signer, self},
                           {genesis.network(), genesis.authority});
}

Result<MadeInvitation> invite_person(const HospitalFolder& folder, const MemberSecrets& hospital, const clinical::Person& person) {
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const Network network, folder.network(genesis));
  RecordsClient node(network, hospital.credentials());
  TRY(const auto systems, NumbersClient(node, hospital.known.identity).systems());
  const roles::StatedPerson stated = roles::StatedPerson::of(person);
  InviteInput input;
  input.role = "patient";
  input.is_confirmed = true;  // A system tells its patients apart by their numbers, and cannot be asked.
  // The register has whole dates only.
  input.person = {{shown_text(person.name(), 256)}, {stated.born.value.size() == 10 ? stated.born.value : ""}};
  const roles::MedicalRecordNumbers numbers = roles::declared_numbers(stated.numbers, systems);
  if (numbers.items.empty()) return verdict_as_failure(roles::NumberVerdict::no_known_system, person);
  std::ranges::transform(numbers.items, std::back_inserter(input.numbers), &roles::MedicalRecordNumber::text);
  TRY(auto made, invite(folder, hospital, input, Speaker(Language::english)));
  return std::move(made.output);
}

}  // namespace caduceus
