#include "client/hospital/people/kept_licences.h"

#include <algorithm>

#include "client/hospital/session/record_search.h"
#include "host/store/public_file.h"

namespace caduceus {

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
    auto found = load<SignedLicence>(entry.path(), "a licence"_t);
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

std::map<Identity, Time> licence_ends_of(const KeptLicences& kept) {
  std::map<Identity, Time> ends;
  for (const auto& [doctor, licences] : kept.doctors) ends.emplace(doctor, last_of(licences).licence.expires);
  return ends;
}

Result<Identity> doctor_named(const KeptLicences& kept, const std::string& name, Language language) {
  std::vector<Identity> found;
  for (const auto& [doctor, licences] : kept.doctors) {
    const std::string whole = to_string(doctor);
    if (name == doctor.name.value || name == whole || "doctor:" + name == whole) found.push_back(doctor);
  }
  if (found.empty())
    return failure("this hospital has issued no licence to a doctor named {0}: caduceus hospital doctors lists them"_t, {name});
  if (found.size() == 1) return found.front();
  std::string all;
  for (const Identity& one : found) {
    if (!all.empty()) all += say(language, " or "_t);
    all += one.name.value + "#" + std::to_string(one.version);
  }
  return failure("{0} was enrolled more than once: specify {1}"_t, {name, all});
}

Result<SignedLicence> licence_to_revoke(const KeptLicences& kept, const std::string& name, const std::optional<SignedLicence>& given,
                                        Language language) {
  if (name.empty() && !given) return failure("whose licence? Give --doctor NAME"_t);
  Identity doctor;
  if (name.empty()) {
    doctor = given->licence.doctor;
  } else {
    TRY(doctor, doctor_named(kept, name, language));
  }
  if (given && given->licence.doctor != doctor) {
    return failure("the licence belongs to {0}, not to {1}"_t, {to_string(given->licence.doctor), to_string(doctor)});
  }
  const auto found = kept.doctors.find(doctor);
  if (found == kept.doctors.end()) return *given;
  const SignedLicence& last = last_of(found->second);
  if (given && given->licence.expires >= last.licence.expires) return *given;
  if (given && !name.empty()) {
    return failure(Message(
        "this licence ends {0}, but {1} has another that ends {2}: leave --licence out, so that the revocation lasts until the last one ends"_t,
        {to_text(given->licence.expires), to_string(doctor), to_text(last.licence.expires)}));
  }
  return last;
}

}  // namespace caduceus
