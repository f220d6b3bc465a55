// Runs `caduceus enrol`: a newcomer makes its keys, and has the authority's or the hospitals' part of them issued
// (client/consortium/enrolling.h).
#include "app/commands.h"
#include "app/language_option.h"
#include "app/passphrase_options.h"
#include "app/show.h"
#include "client/consortium/enrolling.h"
#include "client/consortium/invitation.h"

namespace caduceus {
namespace {

struct EnrolOptions : LanguageOption {
  std::filesystem::path token;
  std::filesystem::path directory;
  PassphraseOptions passphrase;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--token", token, "the file with the enrolment token, or invitation, that you were given").required();
    command.add_option("--dir", directory, "the folder that all keys go to").required();
    passphrase.declare(command);
    declare_language(command);
    command.add_flag("--json", json, "print one JSON object");
  }
};

void show_member(const EnrolOptions& options, const MemberFolder& folder, const Member& known) {
  std::vector<Shown> all{{"identity", options.say(Phrase::enrolled), to_string(known.identity)},
                         {"keystore", options.say(Phrase::all_its_secrets), folder.keystore().string()},
                         {"member", options.say(Phrase::public_for_others), folder.known().string()}};
  if (known.consensus) {
    all.push_back({"fingerprint", options.say(Phrase::fingerprint), fingerprint_of({known.identity, *known.consensus})});
  }
  show(options.json, all);
}

Result<void> enrol_member(const EnrolOptions& options) {
  const MemberFolder folder(options.directory);
  TRY(const EnrolmentToken token, load_token(options.token));
  const Enrolment stage = enrolment_in(folder);
  if (stage == Enrolment::done) return options.fail(Phrase::enrolled_here, {folder.keystore().string()});
  const bool is_new = stage == Enrolment::none;
  const std::string again = is_new ? options.say(Phrase::the_same_again) : "";
  TRY(const SecretBytes passphrase,
      options.passphrase.read(options.say(is_new ? Phrase::new_keys_passphrase : Phrase::begun_passphrase), again));
  TRY(const MemberSecrets secrets, enrol(token, folder, passphrase, Speaker(language_of(options.language))));
  show_member(options, folder, secrets.known);
  return {};
}

}  // namespace

void add_enrol(const Command& app) {
  add_command<EnrolOptions>(app, "enrol", "get an identity's keys from the authority, or from the hospitals",
                            "enrol --token h1.token --dir h1 --passphrase-file passphrase", enrol_member);
}

}  // namespace caduceus
