// Runs `caduceus pkg`: the enrolment authority, which makes the system's parameters and every identity's keys
// (docs/protocol.md §2).
#include "app/commands.h"
#include "app/consortium/authority.h"
#include "app/terminal.h"
#include "client/consortium/member.h"
#include "host/net/address.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

struct PkgOptions : LanguageOption {
  std::filesystem::path directory;
  PassphraseOptions passphrase;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--dir", directory, "The authority's data directory").required();
    passphrase.declare(command);
    declare_language(command);
    command.add_flag("--json", json, "Print one JSON object");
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

Result<void> init_authority(const PkgOptions& options) {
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

constexpr std::uint64_t token_day = 86'400'000;

struct TokenOptions : LanguageOption {
  std::filesystem::path directory;
  std::string role;
  std::string name;
  std::uint32_t version = 1;
  std::string hospital;
  std::uint32_t hospital_version = 1;
  std::string address;
  std::uint64_t days = 7;
  std::filesystem::path out;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--dir", directory, "The authority's data directory").required();
    command.add_option("--role", role, "The new member's role").required().one_of({"hospital", "doctor", "patient", "miner"});
    command.add_option("--name", name, "The account name (a-z, 0-9, dots and hyphens); omit it for a patient, who gets a random one");
    command.add_option("--version", version, "The key version; increase it by one when someone enrols again").positive();
    command.add_option("--hospital", hospital, "For a doctor: the hospital's name");
    command.add_option("--hospital-version", hospital_version, "The hospital's key version").positive();
    command.add_option("--address", address, "The HOST:PORT at which new members reach caduceus pkg serve").required();
    command.add_option("--days", days, "How many days the token is valid").range(std::uint64_t{1}, std::uint64_t{366});
    command.add_option("--out", out, "The token file to create; deliver it over a private channel").required();
    declare_language(command);
    command.add_flag("--json", json, "Print one JSON object");
  }
};

Role role_of(const TokenOptions& options) {
  for (const Role role : {Role::hospital, Role::doctor, Role::patient}) {
    if (options.role == name(role)) return role;
  }
  return Role::miner;
}

Result<Identity> checked(const TokenOptions& options, const Identity& identity) {
  if (identity.name.value.empty()) return options.fail(Phrase::no_name);
  if (const auto known = decode<Identity>(encode(identity)); !known)
    return options.refuse("\"" + identity.name.value + "\"", known.error());
  return identity;
}

Result<Identity> identity_of(const TokenOptions& options, Rng& random) {
  const Role role = role_of(options);
  if (role != Role::patient) return checked(options, {role, {options.name}, options.version});
  // A patient's name does not say who she is: it has 80 random bits (docs/protocol.md §1). Who enrols again keeps it.
  if (options.name.empty()) return Identity{Role::patient, {to_hex(random.bytes<10>())}, options.version};
  if (options.version == 1) return options.fail(Phrase::name_is_drawn);
  return checked(options, {Role::patient, {options.name}, options.version});
}

Result<Identity> hospital_of(const TokenOptions& options, const Identity& identity) {
  const bool is_doctor = role_of(options) == Role::doctor;
  if (is_doctor && options.hospital.empty()) return options.fail(Phrase::which_hospital);
  if (!is_doctor && !options.hospital.empty()) return options.fail(Phrase::only_doctors_have_one);
  if (options.hospital.empty()) return identity;
  return checked(options, {Role::hospital, {options.hospital}, options.hospital_version});
}

// Runs `caduceus pkg token`: lets one newcomer enrol, once. The authority keeps the secret's hash only.
Result<void> give_token(const TokenOptions& options) {
  using Certificate = Blob<1, 4096>;
  SystemRandom random;
  const AuthorityFolder folder(options.directory);
  TRY_VOID(folder.check(language_of(options.language)));
  if (!parse_address(options.address) || options.address.size() > 255) {
    return options.fail(Phrase::no_address, {options.address});
  }
  EnrolmentToken token;
  TRY(token.identity, identity_of(options, random));
  TRY(token.hospital, hospital_of(options, token.identity));
  TRY(const auto server, load<Certificate>(folder.server(), "the certificate of the authority's server"));
  token.address.value = options.address;
  token.server = fingerprint(server.value);
  random.fill(token.secret.expose());

  const IssuedToken issued{token.identity, token.hospital, wall_clock() + options.days * token_day};
  // The authority's file comes first: a token that the authority does not know is of no use to anybody.
  TRY_VOID(write_durably(folder.token(token.secret), encode(issued), IfExists::fail));
  TRY_VOID(write_durably(options.out, encode_secret(token).expose(), IfExists::fail));
  show(options.json, {{"token", options.say(Phrase::token), options.out.string()},
                      {"identity", options.say(Phrase::token_is_for), to_string(token.identity)},
                      {"server", options.say(Phrase::the_authoritys_server), to_hex(token.server)},
                      {"days", options.say(Phrase::days), options.days}});
  return {};
}

}  // namespace

void add_pkg(const Command& app) {
  const Command pkg = app.add_group("pkg", "Run the enrolment authority (private key generator), which issues identity keys");
  add_command<PkgOptions>(pkg, "init", "Create the master secrets in an encrypted keystore, and the authority's public file",
                          "pkg init --dir authority --passphrase-file passphrase --json", init_authority);
  add_command<PkgOptions>(pkg, "parameters", "Print the system parameters", "pkg parameters --dir authority --passphrase-file passphrase",
                          parameters);
  add_pkg_token(pkg);
  add_pkg_serve(pkg);
  add_pkg_hand_over(pkg);
}

void add_pkg_token(const Command& pkg) {
  add_command<TokenOptions>(
      pkg, "token", "Create a single-use enrolment token",
      "pkg token --dir authority --role doctor --name dr-lee --hospital h1 --address pkg.example:7000 --out dr-lee.token", give_token);
}

}  // namespace caduceus
