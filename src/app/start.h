// What `caduceus patient start` and `caduceus doctor start` have in common: one invitation takes a newcomer from nothing
// to the first screen.
#pragma once

#include <cstdlib>
#include <iostream>

#include "app/language_option.h"
#include "app/passphrase_options.h"
#include "app/show.h"
#include "client/consortium/enrolling.h"
#include "client/consortium/invitation.h"

namespace caduceus {

void add_patient_start(const Command& patient);
void add_doctor_start(const Command& doctor);

struct StartOptions : LanguageOption {
  std::string invitation;
  std::filesystem::path directory;
  PassphraseOptions passphrase;
  bool json = false;

  void declare(const Command& command) {
    command
        .add_option("--invitation,invitation", invitation,
                    "what your hospital gave you: the text, a link that ends in it, or a file with it")
        .required();
    command.add_option("--dir", directory, "your folder; by default one under caduceus in your home").makes_file();
    passphrase.declare(command);
    declare_language(command);
    command.add_flag("--json", json, "print one JSON object");
  }
  // Returns the folder that the person has chosen, or the role's in her home.
  [[nodiscard]] Result<std::filesystem::path> folder(Role role) const {
    if (!directory.empty()) return directory;
    const char* const home = std::getenv("HOME");  // NOLINT(concurrency-mt-unsafe): nobody sets it
    if (home == nullptr || *home == '\0') return fail(Phrase::start_where);
    return std::filesystem::path(home) / "caduceus" / std::string(name(role));
  }
};

// Start is start_patient() or start_doctor().
using Start = Result<Report> (*)(const StartInvitation&, const std::filesystem::path&, SecretBytes, const Speaker&);

inline Result<void> check_invited(const StartInvitation& invitation, Role role, const Speaker& speaker) {
  if (invitation.newcomer.role == role) return {};
  return speaker.fail(role == Role::patient ? Phrase::invitation_for_doctor : Phrase::invitation_for_patient);
}

inline Result<void> start(const StartOptions& options, Role role, Start work) {
  const Speaker speaker(language_of(options.language), [](const std::string& how_far) { std::cerr << how_far << '\n'; });
  TRY(const StartInvitation invitation, find_invitation(options.invitation, speaker));
  TRY_VOID(check_invited(invitation, role, speaker));
  TRY(const std::filesystem::path folder, options.folder(role));
  const bool is_new = enrolment_in(MemberFolder(folder)) == Enrolment::none;
  const std::string again = is_new ? speaker.say(Phrase::the_same_again) : "";
  TRY(SecretBytes words, options.passphrase.read(speaker.say(is_new ? Phrase::start_new_passphrase : Phrase::your_passphrase), again));
  TRY(const Report report, work(invitation, folder, std::move(words), speaker));
  return show_report(options.json, report);
}

}  // namespace caduceus
