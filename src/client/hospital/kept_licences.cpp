// Gives doctors their licences (`hospital hire`, docs/protocol.md §2), and keeps and finds those that were given.
#include "client/hospital/kept_licences.h"

#include <algorithm>

#include "client/consortium/member.h"
#include "client/hospital/desk.h"
#include "client/hospital/hospital_directory.h"
#include "client/hospital/record_search.h"
#include "client/operation/report.h"
#include "host/runtime/system.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

struct HireInput {
  std::filesystem::path doctor;
  std::optional<std::uint32_t> device;
  std::uint64_t days = 365;
  std::filesystem::path out;
  DoctorProfileInput named;

  void declare(const Command& command) {
    command.add_option("--doctor", doctor, "The doctor's public file").required();
    command.add_option("--device", device, "The number of the doctor's device; each device needs its own. 0 by default")
        .range(0, devices_per_signer - 1U);
    command.add_option("--days", days, "How many days the licence is valid").range(1, 3660).shows_default();
    command.add_option("--out", out, "The licence file to create").required().makes_file();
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
    return desk.fail(Phrase::not_of_a_hospital, {desk.folder().path().string(), to_string(hospital.identity)});
  }
  TRY(auto doctor, load_member(path));
  const std::string name = to_string(doctor.identity);
  if (doctor.authority != hospital.authority) return desk.fail(Phrase::hospital_of_other_authority, {name, path.string()});
  if (doctor.hospital != hospital.identity) {
    return desk.fail(Phrase::doctor_of_another, {name, to_string(hospital.identity), to_string(doctor.hospital)});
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
  return desk.fail(Phrase::which_device, {plain_name(doctor), devices});
}

Result<Reported<HireOutput>> hire(Desk& desk, const HireInput& input) {
  TRY_VOID(input.named.check(Speaker(desk.language())));
  TRY(const Member doctor, doctor_in(desk, input.doctor));
  if (std::filesystem::exists(input.out)) return desk.fail(Phrase::file_is_there, {input.out.string()});
  constexpr std::uint64_t day = 86'400'000;
  const Time now = wall_clock();
  TRY(const std::uint8_t device, device_for(desk, input, doctor.identity, now));
  TRY_VOID(register_profession(desk.folder(), desk.member(), doctor.identity, input.named, desk.language()));
  const Licence licence{desk.self(), doctor.identity, device, now, now + input.days * day};
  SystemRandom random;
  const auto issued = issue_licence(doctor.authority.parameters.signing, desk.member().keys.signing, licence, random);
  if (!issued) return desk.refused(Phrase::no_licence_given, issued.error());

  TRY(const std::filesystem::path kept, keep_licence(desk.folder().licences(), *issued));
  if (const auto given = write_durably(input.out, encode(*issued), IfExists::fail); !given) {
    // Nobody has this licence, so the list of doctors is not to have it either.
    std::error_code ignored;
    std::filesystem::remove(kept, ignored);
    return tl::unexpected(given.error());
  }
  Reported<HireOutput> report({input.out.string(), kept.string(), to_string(doctor.identity), device, licence.expires});
  report.say(desk.say(Phrase::licence_file), report.output.licence)
      .say(desk.say(Phrase::hospitals_copy), report.output.kept)
      .say(desk.say(Phrase::doctor), report.output.doctor)
      .say(desk.say(Phrase::device), device)
      .say(desk.say(Phrase::valid_until), licence.expires)
      .say(desk.say(Phrase::hand_over_licence, {plain_name(doctor.identity), input.out.string()}));
  publish_licences(desk.folder(), desk.member(), doctor.identity, input.named, desk.language(), report.troubles);
  return report;
}

}  // namespace

Result<std::filesystem::path> keep_licence(const std::filesystem::path& folder, const SignedLicence& given) {
  const Licence& licence = given.licence;
  std::filesystem::path copy = folder / (licence.doctor.name.value + "-" + std::to_string(licence.doctor.version) + "-" +
                                         std::to_string(licence.device) + "-" + std::to_string(licence.issued.value()));
  TRY_VOID(make_folder(folder));
  TRY_VOID(write_durably(copy, encode(given), IfExists::fail));
  return copy;
}

const SignedLicence& last_of(const DoctorsLicences& licences) {
  return std::ranges::max_element(licences, {}, [](const auto& one) { return one.second.licence.expires; })->second;
}

KeptLicences kept_licences(const std::filesystem::path& folder, const Identity& hospital) {
  KeptLicences kept;
  std::error_code none_yet;
  for (const auto& entry : std::filesystem::directory_iterator(folder, none_yet)) {
    auto found = load<SignedLicence>(entry.path(), "a licence");
    if (!found || found->licence.hospital != hospital) {
      kept.odd.push_back(entry.path());
      continue;
    }
    const Licence& licence = found->licence;
    SignedLicence& last = kept.doctors[licence.doctor].try_emplace(licence.device, *found).first->second;
    if (last.licence.expires < licence.expires) last = *std::move(found);
  }
  return kept;
}

Result<Identity> doctor_named(const KeptLicences& kept, const std::string& name, Language language) {
  std::vector<Identity> found;
  for (const auto& [doctor, licences] : kept.doctors) {
    const std::string whole = to_string(doctor);
    if (name == doctor.name.value || name == whole || "doctor:" + name == whole) found.push_back(doctor);
  }
  if (found.empty()) return failure(say(language, Phrase::no_such_doctor, {name}));
  if (found.size() == 1) return found.front();
  std::string all;
  for (const Identity& one : found) {
    if (!all.empty()) all += say(language, Phrase::one_or_other);
    all += one.name.value + "#" + std::to_string(one.version);
  }
  return failure(say(language, Phrase::same_named_doctors, {name, all}));
}

Result<SignedLicence> licence_to_revoke(const KeptLicences& kept, const std::string& name, const std::optional<SignedLicence>& given,
                                        Language language) {
  if (name.empty() && !given) return failure(say(language, Phrase::whose_licence));
  Identity doctor;
  if (name.empty()) {
    doctor = given->licence.doctor;
  } else {
    TRY(doctor, doctor_named(kept, name, language));
  }
  if (given && given->licence.doctor != doctor) {
    return failure(say(language, Phrase::licence_of_another, {to_string(given->licence.doctor), to_string(doctor)}));
  }
  const auto found = kept.doctors.find(doctor);
  if (found == kept.doctors.end()) return *given;
  const SignedLicence& last = last_of(found->second);
  if (given && given->licence.expires >= last.licence.expires) return *given;
  if (given && !name.empty()) {
    return failure(
        say(language, Phrase::licence_ends_later, {to_text(given->licence.expires), to_string(doctor), to_text(last.licence.expires)}));
  }
  return last;
}

void add_hiring(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::writes, "hire", "Issue a licence to a doctor",
                            "hospital hire --dir h1 --doctor dr-lee/member --device 0 --out dr-lee.licence", hire));
}

}  // namespace caduceus
