#include "core/roles/directory.h"

#include <algorithm>

namespace caduceus::roles {
namespace {

constexpr std::string_view directory_purpose = "directory";

}  // namespace

SignedDirectory sign_directory(const G1& ppub, const SigningKey& hospital, Directory directory, Rng& rng) {
  const Signature signature = sign(ppub, hospital, directory_purpose, encode(directory), rng);
  return {std::move(directory), signature};
}

Checked<void> verify(const G1& ppub, const VerificationKey& hospital, const SignedDirectory& one) {
  const auto is_doctor = [](const ListedDoctor& listed) { return listed.doctor.role == Role::doctor; };
  if (hospital.identity.role != Role::hospital || !std::ranges::all_of(one.directory.doctors.items, is_doctor))
    return reject(Reject::licence_parties);
  if (one.directory.hospital != hospital.identity) return reject(Reject::licence_issuer);
  return verify(ppub, hospital, directory_purpose, encode(one.directory), one.signature);
}

}  // namespace caduceus::roles
