#include "client/hospital/people/hospital_directory.h"

#include "client/directory/directory_operation.h"
#include "client/hospital/people/kept_licences.h"
#include "core/base/shown_text.h"
#include "core/roles/people/profession.h"

namespace caduceus {
namespace {

template <std::size_t Most>
Result<void> check_length(const std::string& option, const Text<0, Most>& text) {
  if (text.value.size() <= Most) return {};
  return failure("{0} takes {1} to {2} bytes, not {3}"_t, {option, "0", std::to_string(Most), std::to_string(text.value.size())});
}

template <std::size_t Most>
Result<void> check_length(const std::string& option, const roles::Bilingual<Most>& text) {
  TRY_VOID(check_length(option, text.english));
  return check_length(option + "-zh", text.chinese);
}

template <std::size_t Most>
Result<void> check_display_name(const std::string& option, const roles::Bilingual<Most>& name) {
  for (const Language language : {Language::english, Language::chinese}) {
    if (one_line(name.in(language)).empty()) return failure("give a name in English, in Chinese, or in both"_t);
  }
  return check_length(option, name);
}

struct HospitalProfileInput {
  roles::HospitalProfile profile;

  void declare(const Command& command) {
    command.add_option("--name", profile.name.english.value, "The hospital's name in English"_t);
    command.add_option("--name-zh", profile.name.chinese.value, "The hospital's name in Chinese"_t);
    command.add_option("--address", profile.address.english.value, "The street address in English"_t);
    command.add_option("--address-zh", profile.address.chinese.value, "The street address in Chinese"_t);
    command.add_option("--telephone", profile.telephone.value, "The number that patients and other hospitals call"_t);
  }

  [[nodiscard]] Result<void> check() const {
    TRY_VOID(check_display_name("--name", profile.name));
    TRY_VOID(check_length("--address", profile.address));
    const std::string& number = profile.telephone.value;
    const bool is_number =
        number.find_first_not_of("0123456789 +-()") == std::string::npos && number.find_first_of("0123456789") != std::string::npos;
    if (!number.empty() && !is_number) return failure("a telephone number has digits, and may have spaces, +, - and brackets"_t);
    return check_length("--telephone", profile.telephone);
  }
};

struct NameDoctorInput : DoctorProfileInput {
  std::string doctor;

  void declare(const Command& command) {
    command.add_option("--doctor", doctor, "The doctor's account name, from caduceus hospital doctors"_t).required();
    DoctorProfileInput::declare(command);
  }
};

struct PublishedNameOutput {
  std::string identity, name;
  CADUCEUS_KEYS(PublishedNameOutput, identity, name);
};

// Lists all licences, and gives the profile to that of `named`.
Result<roles::UpdateDirectory> licences_update(const KeptLicences& kept, const Identity& named, const roles::DoctorProfile& profile) {
  if (kept.doctors.size() > roles::Directory::most_doctors) return tl::unexpected(Failure::of(Reject::too_long));
  roles::UpdateDirectory update;
  for (const auto& [doctor, end] : licence_ends_of(kept)) {
    update.doctors.items.push_back({doctor, end, doctor == named ? profile : roles::DoctorProfile()});
  }
  return update;
}

Result<void> send_update(const HospitalFolder& folder, const MemberSecrets& hospital, const roles::UpdateDirectory& update) {
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const Network network, folder.network(genesis));
  TRY_VOID(RecordsClient(network, hospital.credentials()).ask(hospital.known.identity, update));
  return {};
}

void refresh_directory(Desk& desk, std::vector<Message>& troubles) {
  if (const auto done = desk.directory().refresh(desk.records(), desk.sup(), desk.self()); !done) troubles.push_back(done.error());
}

Result<Reported<PublishedNameOutput>> publish_name(Desk& desk, const roles::UpdateDirectory& update, const Identity& who,
                                                   const std::string& name) {
  TRY_VOID(desk.ask(update));
  Reported<PublishedNameOutput> report({to_string(who), one_line(name)});
  refresh_directory(desk, report.troubles);
  if (name.empty()) report.output.name = desk.display_name(who);
  report.say(desk.say("Patients and doctors will see {0} as {1}."_t, {who.name.value, report.output.name}));
  return report;
}

Result<Reported<PublishedNameOutput>> set_profile(Desk& desk, const HospitalProfileInput& input) {
  TRY_VOID(input.check());
  TRY(auto update, licences_update(kept_licences(desk.folder().licences(), desk.self()), {}, {}));
  update.profile = input.profile;
  return publish_name(desk, update, desk.self(), input.profile.name.in(desk.language()));
}

Result<Reported<PublishedNameOutput>> name_doctor(Desk& desk, const NameDoctorInput& input) {
  if (!input.is_given() && input.profession.empty()) return failure("give a name in English, in Chinese, or in both"_t);
  TRY_VOID(input.check());
  const KeptLicences kept = kept_licences(desk.folder().licences(), desk.self());
  TRY(const Identity doctor, doctor_named(kept, input.doctor, desk.language()));
  TRY_VOID(register_profession(desk.folder(), desk.member(), doctor, input));
  TRY(auto update, licences_update(kept, doctor, input.profile));
  return publish_name(desk, update, doctor, input.profile.name.in(desk.language()));
}

Result<Reported<DirectoryOutput>> desks_directory(Desk& desk, const DirectoryInput& input) {
  std::vector<Message> troubles;
  if (!input.is_offline) refresh_directory(desk, troubles);
  TRY(const CommitteeChain committees, desk.committees());
  auto report = list_directory(desk, desk.self(), *desk.directory().names(), committees, input);
  report.troubles = std::move(troubles);
  return report;
}

}  // namespace

void DoctorProfileInput::declare(const Command& command) {
  command.add_option("--full-name", profile.name.english.value, "The doctor's name as patients see it, in English"_t);
  command.add_option("--full-name-zh", profile.name.chinese.value, "The doctor's name as patients see it, in Chinese"_t);
  command.add_option("--speciality", profile.speciality.english.value, "The doctor's speciality in English"_t);
  command.add_option("--speciality-zh", profile.speciality.chinese.value, "The doctor's speciality in Chinese"_t);
  command
      .add_option("--profession", profession,
                  "The profession; nurses and pharmacists write only notes and allergies. New staff are doctors by default"_t)
      .one_of({"doctor", "nurse", "pharmacist"});
}

Result<void> DoctorProfileInput::check() const {
  if (!is_given()) return {};
  TRY_VOID(check_display_name("--full-name", profile.name));
  return check_length("--speciality", profile.speciality);
}

Result<void> register_profession(const HospitalFolder& folder, const MemberSecrets& hospital, const Identity& doctor,
                                 const DoctorProfileInput& given) {
  const auto* const key = std::ranges::find(roles::profession_keys, given.profession);
  if (key == roles::profession_keys.end()) return {};
  const auto profession = static_cast<roles::Profession>(key - roles::profession_keys.begin());
  const Result<void> sent = send_update(folder, hospital, {{}, {}, {std::pair(doctor, profession)}});
  // The profession is only the first step of an invitation or a licence, which must not count as made.
  return !sent && sent.error().has_cause(Reject::not_confirmed) ? failure(Message::of(Reject::sup_behind)) : sent;
}

void publish_licences(const HospitalFolder& folder, const MemberSecrets& hospital, const Identity& doctor, const DoctorProfileInput& given,
                      std::vector<Message>& troubles) {
  const Identity& self = hospital.known.identity;
  const auto done = [&]() -> Result<void> {
    TRY(auto update, licences_update(kept_licences(folder.licences(), self), doctor, given.profile));
    return send_update(folder, hospital, update);
  }();
  if (!done && given.is_given())
    troubles.push_back(Message(
        "The licence is valid, but the doctor's name was not published. Enter it again when the hospital's node is running. Use caduceus hospital name-doctor: {0}"_t,
        {done.error()}));
}

std::optional<std::map<Identity, Time>> published_doctors(Desk& desk) {
  const auto committees = desk.check_node().and_then([&] { return desk.committees(); });
  if (!committees) return std::nullopt;
  roles::AskDirectories only_own;
  for (const Seat& seat : committees->newest().seats) {
    if (seat.hospital != desk.self()) only_own.held.items.emplace_back(seat.hospital, Time(UINT64_MAX));
  }
  const auto answer = desk.ask(only_own);
  if (!answer) return std::nullopt;
  for (const roles::SignedDirectory& one : answer->newer.items) {
    if (one.directory.hospital != desk.self()) continue;
    std::map<Identity, Time> listed;
    for (const roles::ListedDoctor& entry : one.directory.doctors.items) listed.emplace(entry.doctor, entry.licensed_until);
    return listed;
  }
  return std::nullopt;
}

void add_hospital_directory(std::vector<Operation<Desk>>& table) {
  table.push_back(directory_operation("hospital directory --dir h1", desks_directory).open_to(LeastRole::any_staff));
  table.push_back(operation(Effect::writes, "profile", "Publish or replace the hospital's name, address and telephone number"_t,
                            "hospital profile --dir h1 --name \"Riverside General Hospital\" --telephone \"020 7946 0101\"", set_profile));
  table.push_back(operation(Effect::writes, "name-doctor", "Publish or replace a doctor's name and speciality"_t,
                            "hospital name-doctor --dir h1 --doctor dr-lee.h1 --full-name \"Dr Grace Lee\" --speciality Cardiology",
                            name_doctor));
}

}  // namespace caduceus
