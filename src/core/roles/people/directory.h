// Defines a hospital's directory: what people call the hospital and the doctors it has licensed, under its signature
// (docs/protocol.md §2, "Directories"). A directory gives no right, but its dates end a doctor's standing.
#pragma once

#include "core/base/language.h"
#include "core/base/number.h"
#include "core/crypto/certificateless_signature.h"

namespace caduceus::roles {

// A text in English, in Chinese, or in both.
template <std::size_t Most>
struct Bilingual {
  Text<0, Most> english{}, chinese{};

  static auto fields(auto& self, auto visit) { return visit(self.english, self.chinese); }
  // Returns the text in this language, or else in the other one.
  [[nodiscard]] const std::string& in(Language language) const {
    const bool is_chinese = language == Language::chinese ? !chinese.value.empty() : english.value.empty();
    return is_chinese ? chinese.value : english.value;
  }
  [[nodiscard]] bool empty() const { return in(Language::english).empty(); }
};

struct HospitalProfile {
  Bilingual<128> name{};
  Bilingual<256> address{};
  Text<0, 32> telephone{};

  static auto fields(auto& self, auto visit) { return visit(self.name, self.address, self.telephone); }
};

enum class Profession : std::uint8_t { doctor, nurse, pharmacist };
constexpr bool is_known(Profession profession) { return profession <= Profession::pharmacist; }

struct DoctorProfile {
  Bilingual<96> name{}, speciality{};

  static auto fields(auto& self, auto visit) { return visit(self.name, self.speciality); }
};

struct ListedDoctor {
  Identity doctor;
  Time licensed_until;  // 0 while the doctor is dismissed
  DoctorProfile profile{};

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.licensed_until, self.profile); }
};

struct Directory {
  static constexpr std::size_t most_doctors = 8192;

  Identity hospital;
  Time issued{};  // a later directory replaces an earlier one
  HospitalProfile profile{};
  List<ListedDoctor, most_doctors> doctors{};

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.issued, self.profile, self.doctors); }
};

struct SignedDirectory {
  Directory directory;
  Signature signature;

  static auto fields(auto& self, auto visit) { return visit(self.directory, self.signature); }
};
[[nodiscard]] SignedDirectory sign_directory(const G1& ppub, const SigningKey& hospital, Directory directory, Rng& rng);
// Errors: Reject::licence_parties unless a hospital lists doctors; licence_issuer; signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& hospital, const SignedDirectory& one);

}  // namespace caduceus::roles
