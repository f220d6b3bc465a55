// Runs `caduceus pkg`: the enrolment authority, which makes the system's parameters and every identity's keys
// (docs/protocol.md §2).
#include "app/consortium/pkg.h"

#include "app/commands.h"
#include "app/consortium/authority.h"
#include "app/language_option.h"
#include "app/passphrase_options.h"
#include "app/show.h"

namespace caduceus {
namespace {

struct PkgOptions : LanguageOption {
  std::filesystem::path directory;
  PassphraseOptions passphrase;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--dir", directory, "the authority's folder").required();
    passphrase.declare(command);
    declare_language(command);
    command.add_flag("--json", json, "print one JSON object");
  }
};

void show_parameters(const PkgOptions& options, const AuthoritySecrets& secrets) {
  const AuthorityFolder folder(options.directory);
  const Bytes bytes = encode(secrets.known.parameters);
  show(options.json, {{"keystore", options.say(Phrase::master_secrets), folder.keystore().string()},
                      {"authority", options.say(Phrase::public_for_everybody), folder.known().string()},
                      {"parameters", options.say(Phrase::system_parameters), to_hex(bytes)},
                      {"sha256", options.say(Phrase::their_sha256), to_hex(sha256(bytes))},
                      {"server", options.say(Phrase::its_servers_certificate), to_hex(fingerprint(secrets.server_certificate.value))}});
}

Result<void> init(const PkgOptions& options) {
  const AuthorityFolder folder(options.directory);
  if (folder.exists()) {
    TRY_VOID(folder.check(language_of(options.language)));
    return options.fail(Phrase::authority_is_there, {folder.keystore().string()});
  }
  TRY(const SecretBytes passphrase,
      options.passphrase.read(options.say(Phrase::new_master_passphrase), options.say(Phrase::the_same_again)));
  TRY(const AuthoritySecrets secrets, folder.make(passphrase));
  show_parameters(options, secrets);
  return {};
}

Result<void> parameters(const PkgOptions& options) {
  const AuthorityFolder folder(options.directory);
  TRY_VOID(folder.check(language_of(options.language)));
  TRY(const SecretBytes passphrase, options.passphrase.read(options.say(Phrase::master_passphrase)));
  TRY(const AuthoritySecrets secrets, folder.open(passphrase, language_of(options.language)));
  show_parameters(options, secrets);
  return {};
}

}  // namespace

void add_pkg(const Command& app) {
  const Command pkg = app.add_group("pkg", "the enrolment authority: system parameters and identity keys");
  add_command<PkgOptions>(pkg, "init", "make the master secrets, in an encrypted keystore, and the public file of the authority",
                          "pkg init --dir authority --passphrase-file passphrase --json", init);
  add_command<PkgOptions>(pkg, "parameters", "print the system parameters again",
                          "pkg parameters --dir authority --passphrase-file passphrase", parameters);
  add_pkg_token(pkg);
  add_pkg_serve(pkg);
  add_pkg_hand_over(pkg);
}

}  // namespace caduceus
