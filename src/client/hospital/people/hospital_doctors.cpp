// caduceus hospital hire, doctors, revoke, reinstate, reset-pin: who works for the hospital (docs/protocol.md §8), and lets a
// doctor choose another PIN (R23).

#include "client/consortium/member.h"
#include "client/hospital/people/hospital_directory.h"
#include "client/hospital/people/kept_licences.h"
#include "client/hospital/session/desk.h"
#include "client/hospital/session/lost_periods.h"
#include "client/hospital/session/order_client.h"
#include "client/hospital/session/record_search.h"
#include "client/hospital/session/staff_logging.h"
#include "core/chain/revocation.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

struct HireInput {
  std::filesystem::path doctor;
  std::optional<std::uint32_t> device;
  std::uint64_t days = 365;
  std::filesystem::path out;
  DoctorProfileInput named;

  void declare(const Command& command) {
    command.add_option("--doctor", doctor, "The doctor's public file"_t).required();
    command.add_option("--device", device, "The number of the doctor's device; each device needs its own. 0 by default"_t)
        .range(0, devices_per_signer - 1U);
    command.add_option("--days", days, "How many days the licence is valid"_t).range(1, 3660).shows_default();
    command.add_option("--out", out, "The licence file to create"_t).required().makes_file();
    named.declare(command);
  }
};

struct HireOutput {
  std::string licence, kept, doctor;
  unsigned device = 0;
  Time expires;
  CADUCEUS_KEYS(HireOutput, licence, kept, doctor, device, expires);
};

Result<Member> doctor_in(const Desk& desk, const std::filesystem::path& path) {
  const Member& hospital = desk.member().known;
  if (hospital.identity.role != Role::hospital) {
    return failure("{0} belongs to {1}, which is not a hospital"_t, {desk.folder().path().string(), to_string(hospital.identity)});
  }
  TRY(auto doctor, load_member(path));
  const std::string name = to_string(doctor.identity);
  if (doctor.authority != hospital.authority) return failure("{0} was enrolled by another authority: {1}"_t, {name, path.string()});
  if (doctor.hospital != hospital.identity) {
    return failure("{0} was not enrolled as a doctor of {1} but of {2}"_t,
                   {name, to_string(hospital.identity), to_string(doctor.hospital)});
  }
  return doctor;
}

// Returns the number that was given, or that of his first computer. Errors: none was given, and he has a licence: it
// may be for the same computer, or for another one.
Result<std::uint8_t> device_for(const Desk& desk, const HireInput& input, const Identity& doctor, Time now) {
  if (input.device) return static_cast<std::uint8_t>(*input.device);
  const KeptLicences kept = kept_licences(desk.folder().licences(), desk.self());
  const auto found = kept.doctors.find(doctor);
  std::string devices;
  if (found != kept.doctors.end()) {
    for (const auto& [device, licence] : found->second) {
      if (licence.licence.expires > now) devices += (devices.empty() ? "" : ", ") + std::to_string(device);
    }
  }
  if (devices.empty()) return std::uint8_t{0};
  return failure(
      "{0} has licences for these computers: {1}. Choose one with --device: an existing number renews that licence, and a new number adds a computer"_t,
      {plain_name(doctor), devices});
}

Result<Reported<HireOutput>> hire(Desk& desk, const HireInput& input) {
  TRY_VOID(input.named.check());
  TRY(const Member doctor, doctor_in(desk, input.doctor));
  if (std::filesystem::exists(input.out)) return failure("{0} already exists: give another file"_t, {input.out.string()});
  constexpr std::uint64_t day = 86'400'000;
  const Time now = wall_clock();
  TRY(const std::uint8_t device, device_for(desk, input, doctor.identity, now));
  TRY_VOID(register_profession(desk.folder(), desk.member(), doctor.identity, input.named));
  const Licence licence{desk.self(), doctor.identity, device, now, now + input.days * day};
  SystemRandom random;
  const auto issued = issue_licence(doctor.authority.parameters.signing, desk.member().keys.signing, licence, random);
  if (!issued) return failure("no licence"_t, issued.error());

  TRY(const std::filesystem::path kept, keep_licence(desk.folder().licences(), *issued));
  if (const auto given = write_durably(input.out, encode(*issued), IfExists::fail); !given) {
    // Nobody has this licence, so the list of doctors is not to have it either.
    std::error_code ignored;
    std::filesystem::remove(kept, ignored);
    return tl::unexpected(given.error());
  }
  Reported<HireOutput> report({input.out.string(), kept.string(), to_string(doctor.identity), device, licence.expires});
  report.say(desk.say("licence"_t), report.output.licence)
      .say(desk.say("the hospital's copy"_t), report.output.kept)
      .say(desk.say("doctor"_t), report.output.doctor)
      .say(desk.say("device"_t), device)
      .say(desk.say("valid until"_t), licence.expires)
      .say(desk.say("Hand {1} over to {0}, who runs caduceus doctor init with it."_t, {plain_name(doctor.identity), input.out.string()}));
  publish_licences(desk.folder(), desk.member(), doctor.identity, input.named, report.troubles);
  return report;
}

// By which genesis and nodes SUP is asked. A hospital's folder says both.
struct SupInput {
  std::filesystem::path genesis;
  std::vector<std::string> nodes;

  void declare(const Command& command) {
    command.add_option("--genesis", genesis, "The consortium's genesis file; by default the one in the data directory"_t).for_operator();
    command
        .add_option("--node", nodes,
                    "A node to query, as h2=HOST:PORT; several are tried in turn. By default the hospital's own comes first"_t)
        .for_operator();
  }
};
struct LicenceInput : SupInput {
  std::string doctor;
  std::filesystem::path licence;

  void declare(const Command& command) {
    SupInput::declare(command);
    command.add_option("--doctor", doctor, "The doctor's account name, from caduceus hospital doctors"_t);
    command.add_option("--licence", licence, "Identify the doctor by a licence file; licences that expire later are also affected"_t);
  }
};
struct DoctorInput {
  std::string doctor;

  void declare(const Command& command) {
    command.add_option("--doctor", doctor, "The doctor's account name, from caduceus hospital doctors"_t).required();
  }
};

struct RenewInput : DoctorInput {
  std::uint64_t days = 365;

  void declare(const Command& command) {
    DoctorInput::declare(command);
    command.add_option("--days", days, "How many days the new licence is valid, from today"_t).range(1, 3660).shows_default();
  }
};

struct DoctorRevocationOutput {
  std::string doctor;
  bool revoked = false;
  Omittable<Time> expires{};
  Omittable<std::uint64_t> height{};
  CADUCEUS_KEYS(DoctorRevocationOutput, doctor, revoked, expires, height);
};

struct LicensedDoctorRow {
  std::string doctor, name;
  Time expires;
  std::vector<unsigned> devices;
  bool revoked = false;
  OneOf<"in_force", "expired", "revoked"> state{};
  Omittable<Time> revoked_until{};
  CADUCEUS_KEYS(LicensedDoctorRow, doctor, name, expires, devices, revoked, state, revoked_until);
};

struct LicensedDoctorsOutput {
  std::vector<LicensedDoctorRow> doctors;
  CADUCEUS_KEYS(LicensedDoctorsOutput, doctors);
};

struct RenewOutput {
  std::string doctor;
  std::vector<unsigned> devices;
  Time expires;
  CADUCEUS_KEYS(RenewOutput, doctor, devices, expires);
};

struct ResetPinOutput {
  std::string doctor;
  bool reset = true;
  Omittable<OrderRow> order{};
  CADUCEUS_KEYS(ResetPinOutput, doctor, reset, order);
};

struct RevocationList {
  NetworkId net{};
  SupClient sup;
};

Result<RevocationList> open_list(const Desk& desk, const SupInput& input) {
  if (input.genesis.empty() && !std::filesystem::exists(desk.folder().path() / "genesis")) TRY_VOID(desk.check_node());
  const NodeFolder folder = desk.folder().sup();
  TRY(const sup::Genesis genesis, input.genesis.empty() ? folder.genesis() : load<sup::Genesis>(input.genesis, "a genesis"_t));
  std::vector<std::string> nodes = input.nodes;
  if (nodes.empty()) {
    TRY(const NodeConfig config, folder.config());
    nodes = own_first(desk.self(), config.nodes);
  }
  TRY(SupClient sup, SupClient::make(genesis, desk.member().credentials(), nodes, input.genesis.empty() ? desk.folder().path() : ""));
  return RevocationList{genesis.network(), std::move(sup)};
}

// Reads the doctors' entries of the revocation list, as committed roots prove them.
Result<std::vector<std::optional<RevocationEntry>>> see_list(Desk& desk, SupClient& sup, std::span<const Identity> doctors,
                                                             Height at_least) {
  std::vector<sup::AskProof> questions;
  for (const Identity& doctor : doctors) {
    const Bytes32 key = revocation_key(desk.self(), doctor);
    questions.push_back({sup::SnapshotTrie::revocations, {{key.begin(), key.end()}}});
  }
  TRY(const std::vector<Proven> answers, sup.prove(questions, at_least));
  std::vector<std::optional<RevocationEntry>> entries;
  for (const Proven& proven : answers) {
    if (!proven.value) {
      entries.emplace_back();
      continue;
    }
    const auto entry = decode_entry(*proven.value);
    if (!entry) return failure("an invalid revocation list entry on SUP"_t, entry.error());
    entries.emplace_back(*entry);
  }
  return entries;
}

// A revocation has to show a licence. If a restore has lost all of a doctor's, one that has just ended takes their place.
Result<void> replace_lost_licence(Desk& desk, const std::string& name) {
  const Identity doctor{Role::doctor, {name}, 1};
  if (!decode<Identity>(encode(doctor)) || kept_licences(desk.folder().licences(), desk.self()).doctors.contains(doctor)) return {};
  TRY(const auto account, desk.sup().account(doctor));
  if (!account.value || account.value->hospital != desk.self()) return {};
  const Time now = wall_clock();
  SystemRandom random;
  const auto issued = issue_licence(desk.genesis().authority.parameters.signing, desk.member().keys.signing,
                                    {desk.self(), doctor, 0, Time(now.value() - 1), now}, random);
  if (!issued) return failure("no licence"_t, issued.error());
  TRY_VOID(keep_licence(desk.folder().licences(), *issued));
  return {};
}

Result<Reported<DoctorRevocationOutput>> change_list(Desk& desk, const LicenceInput& input, RevocationAction action) {
  std::optional<SignedLicence> given;
  if (!input.licence.empty()) {
    TRY(given, load<SignedLicence>(input.licence, "a licence"_t));
  }
  if (given && given->licence.hospital != desk.self()) {
    return failure("only {0}, which issued this licence, can revoke it"_t, {to_string(given->licence.hospital)});
  }
  TRY(const std::vector<LostPeriod> lost, lost_periods(desk.folder().path()));
  if (!lost.empty()) TRY_VOID(replace_lost_licence(desk, input.doctor));
  const KeptLicences kept = kept_licences(desk.folder().licences(), desk.self());
  TRY(const SignedLicence last, licence_to_revoke(kept, input.doctor, given, desk.language()));
  TRY(RevocationList list, open_list(desk, input));

  const Licence& licence = last.licence;
  // The doctor may hold a licence of any length from a period that a restore has lost.
  constexpr std::uint64_t longest_licence = std::uint64_t{3660} * 86'400'000;
  const Time until = lost.empty() ? licence.expires : std::max(licence.expires, lost.back().until + longest_licence);
  const RevocationTerms terms{desk.self(), licence.doctor, until, action, licence, EncodedSignature::of(last.signature), wall_clock()};
  SystemRandom random;
  TRY(const auto outcome, submit_change(desk, list.sup, sign_terms(list.net, terms, desk.member().keys.aggregate, random)));
  Height height;
  if (const auto* const committed = std::get_if<sup::Committed>(&outcome)) {
    height = committed->height;
  } else if (const auto& refusal = std::get<Refusal>(outcome); refusal.reason.value != name(Reject::revocation_redundant)) {
    return failure("{0}: {1}"_t, {"SUP refused it"_t, Message::of(refusal)});
  }
  // A change is redundant that an earlier call has made. Either way the list says how it is.
  TRY(const auto entries, see_list(desk, list.sup, {&licence.doctor, 1}, height));
  const std::optional<RevocationEntry>& entry = entries.front();
  const std::string doctor = plain_name(licence.doctor);
  if (entry.has_value() != (action == RevocationAction::add)) {
    return failure(entry ? "{0} is still on the revocation list: try again"_t : "{0} is not on the revocation list: try again"_t, {doctor});
  }
  Reported<DoctorRevocationOutput> report({to_string(licence.doctor), entry.has_value()});
  if (entry) {
    report.output.expires = entry->expires;
    report.output.height = entry->height.value();
  }
  const auto reinstated = licence.expires > wall_clock()
                              ? "{0} is not on the revocation list, and may work until {1}."_t
                              : "{0} is not on the revocation list, but the licence ended on {1}. Renew it: caduceus hospital renew"_t;
  report.say(desk.say(entry ? "{0} is dismissed, and can no longer read patients' records at any hospital."_t : reinstated,
                      {doctor, to_text(licence.expires)}));
  publish_licences(desk.folder(), desk.member(), licence.doctor, {}, report.troubles);
  return report;
}

Result<Reported<DoctorRevocationOutput>> revoke(Desk& desk, const LicenceInput& input) {
  return change_list(desk, input, RevocationAction::add);
}
Result<Reported<DoctorRevocationOutput>> reinstate(Desk& desk, const LicenceInput& input) {
  return change_list(desk, input, RevocationAction::take_off);
}

// Adds a doctor to the list for programs, and to the lines for people.
void list_doctor(const Desk& desk, const Identity& doctor, const DoctorsLicences& licences, const std::optional<RevocationEntry>& revoked,
                 bool is_dismissed, std::vector<LicensedDoctorRow>& all, std::vector<std::vector<std::string>>& rows) {
  const Time ends = last_of(licences).licence.expires, now = wall_clock();
  std::vector<unsigned> devices;
  for (const auto& [device, licence] : licences) {
    if (licence.licence.expires > now) devices.push_back(device);
  }
  const bool is_over = ends <= now;
  // SUP forgets a revocation when the licence ends, and the directory does not.
  all.push_back({to_string(doctor), plain_name(doctor), ends, std::move(devices), revoked || (is_over && is_dismissed)});
  if (is_over) all.back().state = "expired";
  if (all.back().revoked) all.back().state = "revoked";
  if (revoked) all.back().revoked_until = revoked->expires;
  const std::string licence = desk.say(is_over ? "licence ended {0}"_t : "licence until {0}"_t, {to_text(ends)});
  rows.push_back({plain_name(doctor), all.back().revoked ? desk.say("dismissed"_t) : licence});
}

Result<Reported<LicensedDoctorsOutput>> doctors(Desk& desk, const SupInput& input) {
  constexpr std::size_t at_once = 64;
  const KeptLicences kept = kept_licences(desk.folder().licences(), desk.self());
  std::vector<Identity> names;
  names.reserve(kept.doctors.size());
  // The licence of a cancelled invitation is kept so that it can be revoked, but the directory no longer has its doctor.
  const auto published = published_doctors(desk);
  for (const auto& [doctor, licences] : kept.doctors) {
    if (!published || published->contains(doctor)) names.push_back(doctor);
  }
  std::vector<LicensedDoctorRow> all;
  std::vector<std::vector<std::string>> rows;
  if (!names.empty()) {
    TRY(RevocationList list, open_list(desk, input));
    for (std::span<const Identity> rest = names; !rest.empty(); rest = rest.subspan(std::min(at_once, rest.size()))) {
      const auto some = rest.first(std::min(at_once, rest.size()));
      TRY(const auto entries, see_list(desk, list.sup, some, Height(0)));
      for (std::size_t i = 0; i < some.size(); ++i)
        list_doctor(desk, some[i], kept.doctors.at(some[i]), entries[i], published && published->at(some[i]) == Time(), all, rows);
    }
  }
  Reported report(LicensedDoctorsOutput{std::move(all)});
  report.say_in_columns(rows);
  if (rows.empty()) report.say(desk.say("the hospital has issued no licences yet: caduceus hospital hire"_t));
  for (const std::filesystem::path& odd : kept.odd)
    report.troubles.push_back(Message("{0} was skipped: it is not a licence issued by this hospital"_t, {odd.string()}));
  return report;
}

// Renews the licences of the devices that are in use: those in force, or else the one that ended last.
Result<Reported<RenewOutput>> renew_licences(Desk& desk, const RenewInput& input) {
  constexpr std::uint64_t day = 86'400'000;
  TRY_VOID(desk.check_node());
  const KeptLicences kept = kept_licences(desk.folder().licences(), desk.self());
  TRY(const Identity doctor, doctor_named(kept, input.doctor, desk.language()));
  TRY(const auto listed, desk.sup().revocation(desk.self(), doctor));
  if (listed.value)
    return failure("{0} is on the revocation list: reinstate the doctor before you renew the licence"_t, {plain_name(doctor)});
  const Time now = wall_clock(), expires = now + input.days * day, last = last_of(kept.doctors.at(doctor)).licence.expires;
  if (expires <= last)
    return failure("the licence of {0} is already valid until {1}: to extend it, give more --days"_t, {plain_name(doctor), to_text(last)});
  SystemRandom random;
  std::vector<unsigned> devices;
  for (const auto& [device, held] : kept.doctors.at(doctor)) {
    if (held.licence.expires < std::min(now, last)) continue;
    // It takes the old one's place at once, so it has to be valid at hospitals whose clocks are behind.
    const Licence licence{desk.self(), doctor, device, Time(now.value() - request_window), expires};
    const auto issued = issue_licence(desk.genesis().authority.parameters.signing, desk.member().keys.signing, licence, random);
    if (!issued) return failure("no licence"_t, issued.error());
    TRY_VOID(keep_licence(desk.folder().licences(), *issued));
    TRY_VOID(desk.ask(roles::OfferLicence{*issued}));
    devices.push_back(device);
  }
  Reported<RenewOutput> report({to_string(doctor), std::move(devices), expires});
  report.say(desk.say("The licence of {0} is renewed until {1}. The doctor's agent collects it with its next sync."_t,
                      {plain_name(doctor), to_text(expires)}));
  publish_licences(desk.folder(), desk.member(), doctor, {}, report.troubles);
  return report;
}

Result<Reported<ResetPinOutput>> reset_pin(Desk& desk, const DoctorInput& input) {
  const KeptLicences kept = kept_licences(desk.folder().licences(), desk.self());
  TRY(const Identity doctor, doctor_named(kept, input.doctor, desk.language()));
  Reported report(ResetPinOutput{to_string(doctor), desk.actor().acts_alone()});
  if (!report.output.reset) {
    TRY(report.output.order, place_order(desk, roles::ResetPinKey{doctor}, report));
    return report;
  }
  TRY_VOID(desk.ask(roles::ResetPinKey{doctor}));
  report.say(desk.say("{0} may choose a new PIN: caduceus doctor pin"_t, {plain_name(doctor)}));
  return report;
}

}  // namespace

void add_hiring(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::writes, "hire", "Issue a licence to a doctor"_t,
                            "hospital hire --dir h1 --doctor dr-lee/member --device 0 --out dr-lee.licence", hire));
}

void add_doctors(std::vector<Operation<Desk>>& table) {
  const std::string example = " --dir h1 --doctor dr-lee.h1";
  table.push_back(operation(Effect::reads, "doctors", "List the hospital's doctors, with licence expiry and revocation status"_t,
                            "hospital doctors --dir h1", doctors)
                      .open_to(LeastRole::any_staff));
  table.push_back(operation(Effect::writes, "renew", "Renew a doctor's licence; the doctor's app collects it automatically"_t,
                            "hospital renew" + example, renew_licences));
  table.push_back(operation(Effect::writes, "revoke", "Dismiss a doctor, ending their access at every hospital"_t,
                            "hospital revoke" + example, revoke));
  table.push_back(
      operation(Effect::writes, "reinstate", "Take a doctor off the revocation list"_t, "hospital reinstate" + example, reinstate));
}

void add_pins(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::writes, "reset-pin", "Reset a doctor's emergency access PIN, so that they can choose a new one"_t,
                            "hospital reset-pin --dir h1 --doctor dr-lee.h1", reset_pin)
                      .open_to(LeastRole::clerk));
}

}  // namespace caduceus
