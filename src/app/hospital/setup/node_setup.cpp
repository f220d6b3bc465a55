#include "app/hospital/setup/node_setup.h"

#include <sys/stat.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cerrno>

#include "app/hospital/backup/share_backup.h"
#include "app/installed_hospital.h"
#include "client/consortium/enrolling.h"
#include "client/hospital/session/hospital_folder.h"
#include "client/hospital/session/staff_accounts.h"
#include "host/net/address.h"
#include "servers/http/http_tls.h"
#include "servers/http/listen_address.h"

namespace caduceus {
namespace {

namespace fs = std::filesystem;

constexpr unsigned portal_offset = 3, gateway_offset = 4, metrics_offset = 8;  // from SUP's port
constexpr std::string_view settings_heading = "# Written by caduceus. Restart the node after a change.\n";
constexpr std::string_view unshown_secrets_file = "secrets-not-shown";
constexpr const char* first_login = "operator";
// The node contacts one of these only for a patient whose browser has subscribed there.
constexpr const char* browsers_push_services =
    "https://fcm.googleapis.com,https://jmt17.google.com,https://updates.push.services.mozilla.com,https://*.push.apple.com," "https://*.notify.windows.com";

fs::path plain_folder(const fs::path& path) { return (fs::absolute(path) / "").lexically_normal().parent_path(); }

std::string quoted_path(const fs::path& path) { return "\"" + fs::absolute(path).string() + "\""; }

// 120 bits, in characters that are not mistaken for each other on paper.
SecretBytes drawn_passphrase() {
  constexpr std::string_view alphabet = "23456789abcdefghijkmnpqrstuvwxyz";
  Secret<ByteArray<29>> text;
  SystemRandom().fill(text.expose());
  std::size_t count = 0;
  for (Byte& one : text.expose()) one = static_cast<Byte>(++count % 5 == 0 ? '-' : alphabet[one % alphabet.size()]);
  return SecretBytes(ByteView(text.expose()));
}

// A host name stands for all addresses, as it does for the node.
Result<void> check_port_is_free(const std::string& host, unsigned port) {
  using boost::asio::ip::tcp;
  if (port == 0 || port > UINT16_MAX)
    return failure("the node needs ports from one below --port to eight above it: choose another --port"_t);
  boost::system::error_code is_name;
  const tcp::endpoint place(boost::asio::ip::make_address(host, is_name), static_cast<std::uint16_t>(port));
  boost::asio::io_context loop;
  tcp::acceptor socket(loop);
  boost::system::error_code error;
  if (socket.open(place.protocol(), error) || socket.set_option(tcp::acceptor::reuse_address(true), error) || socket.bind(place, error))
    return failure("cannot listen on {0}: {1}. Check --host, or choose another --port"_t,
                   {host + ":" + std::to_string(port), Failure(error.message())});
  return {};
}

Result<void> advise_on_backup_rights(const Result<void>& made, const fs::path& backup) {
  if (made || made.error().message.find(std::generic_category().message(EACCES)) == std::string::npos) return made;
  return failure(
      "{0}. If {1} is on NFS, let the user caduceus own the exported directory, with the same numeric id on both machines, or change the export's option root_squash to no_root_squash"_t,
      {made.error(), backup.string()});
}

bool share_a_disk(const fs::path& one, const fs::path& other) {
  struct stat first{}, second{};
  return ::stat(one.c_str(), &first) == 0 && ::stat(other.c_str(), &second) == 0 && first.st_dev == second.st_dev;
}

}  // namespace

void SetupOptions::declare(const Command& command) {
  command.add_option("--host", host, "The host name at which others reach this hospital's node"_t).required();
  command
      .add_option(
          "--port", port,
          "SUP's port. The next four are for MED, records, the staff portal and the gateway. Metrics use this port plus 8, and a founder's enrolment this port minus 1"_t)
      .range(1, 65'533)
      .shows_default();
  const Option chain = command.add_option(
      "--certificate", certificate, "The certificate chain (PEM) for the staff portal and gateway; without it, both serve only loopback"_t);
  command.add_option("--key", key, "The certificate's private key (PEM), if it is in a separate file"_t).needs(chain);
  const Option own = command.add_option("--dir", directory, "The data directory; without it, root sets up the package's service"_t);
  command.add_option("--backup", backup, "With --dir: the directory for backups and the journal, on another disk"_t).needs(own);
  passphrase.declare(command);
  declare_language(command);
  command.add_flag("--json", json, "Print one JSON object"_t);
}

Result<HospitalPorts> SetupOptions::ports() const {
  const auto at = [&](unsigned offset) { return host + ":" + std::to_string(port + offset); };
  const auto is_plain = [](unsigned char one) { return std::isalnum(one) != 0 || std::ranges::count(std::string_view(".-_[:]"), one) > 0; };
  if (!parse_address(at(0)) || host.size() > 249 || !std::ranges::all_of(host, is_plain) || host == "0.0.0.0" || host == "[::]") {
    return failure("--host takes the name or IP address that others connect to, without a port: h5.example, 192.0.2.5 or [2001:db8::5]"_t);
  }
  return HospitalPorts{at(0), at(1), at(2)};
}

NodeSetup::NodeSetup(const SetupOptions& options, const Identity& hospital, Kind kind)
    : options_(&options), hospital_(hospital), kind_(kind) {
  const InstalledHospital installed{hospital.name.value};
  directory_ = is_installed() ? installed.data() : options.directory;
  settings_ = is_installed() ? installed.settings() : fs::path(plain_folder(directory_).string() + ".conf");
  backup_ = options.backup.empty() ? installed.backup() : plain_folder(options.backup);
}

Result<NodeSetup> NodeSetup::begin(const SetupOptions& options, const Identity& hospital, Kind kind) {
  if (!options.sets_up() && (kind == Kind::founder || !options.certificate.empty()))
    return failure("with --dir, also give --backup: a directory on another disk"_t);
  NodeSetup setup(options, hospital, kind);
  if (setup.is_installed()) {
    TRY_VOID(setup.install());
    return setup;
  }
  if (options.sets_up()) TRY_VOID(setup.check_machine());
  const bool is_new = enrolment_in(MemberFolder(setup.directory_)) == Enrolment::none;
  TRY(setup.passphrase_,
      options.passphrase.read(options.say(is_new ? "a passphrase for the keys: "_t : "the passphrase of the hospital's keys: "_t),
                              is_new ? options.say("enter it again: "_t) : ""));
  if (options.sets_up()) TRY_VOID(setup.write_settings());
  return setup;
}

Result<void> NodeSetup::install() {
  if (hospital_.name.value.starts_with('.'))
    return failure("\"{0}\" cannot name a hospital: use up to 64 of a-z, 0-9, dots and hyphens"_t, {hospital_.name.value});
  TRY(const ServiceUser user, ServiceUser::find());
  TRY_VOID(advise_on_backup_rights(user.give_folder(backup_), backup_));
  if (std::error_code ignored; fs::is_directory(directory_, ignored)) TRY_VOID(user.give_folder(directory_));  // a fresh volume
  TRY_VOID(user.attempt([&] { return check_machine(); }));
  const fs::path file = InstalledHospital{hospital_.name.value}.passphrase();
  if (!fs::exists(file)) {
    const bool is_known = options_->passphrase.is_given() || enrolment_in(MemberFolder(directory_)) != Enrolment::none;
    TRY(const SecretBytes words,
        is_known ? options_->passphrase.read(options_->say("the passphrase of the hospital's keys: "_t)) : drawn_passphrase());
    if (const MemberFolder keys(directory_); fs::exists(keys.keystore())) TRY_VOID(keys.open(words));
    TRY_VOID(write_durably(file, words.expose(), IfExists::fail));
  }
  TRY(passphrase_, read_passphrase(ReadFromFile{file}, ""));
  TRY_VOID(write_settings());
  return user.become();
}

Result<void> NodeSetup::check_ports() const {
  TRY(const HospitalPorts ports, options_->ports());
  const std::string host = parse_address(ports.sup)->host;
  boost::asio::io_context loop;
  boost::system::error_code error;
  boost::asio::ip::tcp::resolver(loop).resolve(host, "", error);
  if (error) return failure("this machine cannot resolve {0}: add the name to DNS or /etc/hosts"_t, {host});
  for (unsigned port = first_port(); port <= options_->port + gateway_offset; ++port)
    TRY_VOID(check_port_is_free(port < options_->port + portal_offset ? host : web_address(), port));
  return check_port_is_free("127.0.0.1", options_->port + metrics_offset);
}

Result<void> NodeSetup::check_backup() const {
  std::error_code error;
  const std::string data = fs::weakly_canonical(plain_folder(directory_), error) / "", copy = fs::weakly_canonical(backup_, error) / "";
  if (copy.starts_with(data) || data.starts_with(copy))
    return failure(
        "cannot create a backup in {0}: {1} is a member's data directory. Give --out a separate folder, preferably on another machine's disk"_t,
        {backup_.string(), directory_.string()});
  if (!fs::is_directory(backup_.parent_path(), error))
    return failure("there is no folder {0}: make it first, or connect the disk"_t, {backup_.parent_path().string()});
  if (fs::exists(backup_ / "manifest", error) || fs::directory_iterator(backup_ / "journal", error) != fs::directory_iterator())
    return failure(
        "{0} already holds a hospital's backup. To get that hospital back, run caduceus hospital restore; otherwise use an empty directory"_t,
        {backup_.string()});
  return advise_on_backup_rights(make_folder(backup_ / "journal"), backup_);
}

// A node that is set up may be running, and has a backup.
Result<void> NodeSetup::check_machine() const {
  if (HospitalFolder(directory_).is_made()) return {};
  for (const fs::path& path : {directory_, backup_, options_->certificate, options_->key}) {
    if (!path.empty() && fs::absolute(path).string().find_first_of("\"\n\r\t") != std::string::npos)
      return failure("{0} has a quotation mark or a control character: choose another path"_t, {path.string()});
  }
  TRY_VOID(check_ports());
  if (const fs::path& chain = options_->certificate; !chain.empty())
    TRY_VOID(HttpTls::open({chain, options_->key.empty() ? chain : options_->key}));
  return check_backup();
}

std::string NodeSetup::url(unsigned offset) const {
  return (options_->certificate.empty() ? "http://127.0.0.1" : "https://" + options_->host) + ":" + std::to_string(options_->port + offset);
}

std::string NodeSetup::settings_text() const {
  std::string text(settings_heading);
  const auto set = [&](const std::string& name, const std::string& value) { text += name + " = " + value + "\n"; };
  const auto serve = [&](const std::string& name, unsigned offset) {
    set(name, web_address() + ":" + std::to_string(options_->port + offset));
    if (options_->certificate.empty()) return;
    set(name + "-certificate", quoted_path(options_->certificate));
    set(name + "-key", quoted_path(options_->key.empty() ? options_->certificate : options_->key));
  };
  set("journal", quoted_path(backup_ / "journal"));
  set("mine", "yes");
  set("cpu-share", "5");
  set("metrics", std::to_string(options_->port + metrics_offset));
  serve("web", portal_offset);
  set("doctors", quoted_path(directory_ / "doctors"));
  serve("gateway", gateway_offset);
  set("gateway-url", url(gateway_offset));
  set("push-services", browsers_push_services);
  return text;
}

Result<void> NodeSetup::write_settings() {
  constexpr std::size_t longest = 1U << 20U;
  const std::string text = settings_text();
  const bool is_made = HospitalFolder(directory_).is_made();
  if (fs::exists(settings_)) {
    TRY(const SecretBytes present, read_whole(settings_, longest));
    if (is_made || !as_text(present.expose()).starts_with(settings_heading)) {
      has_other_settings_ = as_text(present.expose()) != text;
      return {};
    }
  }
  TRY_VOID(make_folder(settings_.parent_path()));
  return write_durably(settings_, as_bytes(text), IfExists::replace);
}

void NodeSetup::say_start(Report& report) const {
  const unsigned last = options_->port + (options_->certificate.empty() ? 2 : gateway_offset);
  if (options_->host != "localhost" && !is_loopback_address(options_->host))
    report.say(options_->say("Open TCP ports {0} to {1} in your firewall, so that other machines can reach the node."_t,
                             {std::to_string(first_port()), std::to_string(last)}));
  report.say(options_->say(kind_ == Kind::founder ? "Next, start the node:"_t : "Step 2 of 3: start the node:"_t));
  const fs::path folder = plain_folder(directory_);
  const std::string name = folder.filename().string(), service = "  systemctl enable --now caduceus-hospital@" + name;
  const std::string serve = "  caduceus hospital serve --dir " + quoted_path(folder);
  if (is_installed()) {
    report.say(service + " caduceus-backup@" + name + ".{service,timer}");
  } else if (options_->sets_up()) {
    report.say(serve + " --config " + quoted_path(settings_)).say(options_->say("Then back it up at once, and every hour:"_t));
    report.say("  caduceus hospital backup --dir " + quoted_path(folder) + " --out " + quoted_path(backup_));
  } else {
    report.say(folder == InstalledHospital{name}.data() ? service : serve);
  }
}

Result<void> NodeSetup::make_secrets(Report& report) const {
  const StaffAccount account(directory_, first_login);
  const fs::path unshown = directory_ / unshown_secrets_file;
  if (!fs::exists(unshown) && (account.exists() || fs::exists(directory_ / backup_key_file))) return {};
  TRY_VOID(write_durably(unshown, {}, IfExists::replace));
  const SecretBytes words = drawn_passphrase();
  TRY_VOID(account.exists() ? account.set_passphrase(words) : account.create(roles::StaffRole::node_operator, words));
  report.add({"login", options_->say("portal login"_t), first_login});
  report.add({"login_passphrase", options_->say("its passphrase, shown once"_t), as_text(words.expose())});
  TRY_VOID(make_offline_key(directory_, hospital_, passphrase_, *options_, report));
  if (is_installed())
    report.say(options_->say("Copy the hospital's passphrase from {0} to paper, too. No backup opens without it."_t,
                             {InstalledHospital{hospital_.name.value}.passphrase().string()}));
  return {};
}

Result<void> NodeSetup::finish(const Report& rest) const {
  if (!options_->sets_up()) return show_report(*options_, options_->json, rest);
  TRY_VOID(make_folder(directory_ / "doctors"));
  Report report{{"config", options_->say("settings"_t), settings_.string()}};
  if (has_other_settings_) {
    report.troubles.push_back(
        Message("{0} has other settings than these options, and was kept: edit that file to change them"_t, {settings_.string()}));
  } else {
    report.add({"backup", options_->say("place\4backup"_t), backup_.string()});
    report.add({"gateway", options_->say("public gateway"_t), url(gateway_offset)});
    report.add({"portal", options_->say("staff portal"_t), url(portal_offset)});
    if (options_->certificate.empty())
      report.troubles.emplace_back("without --certificate, the staff portal and the patients' web app work only on this machine"_t);
    if (share_a_disk(directory_, backup_))
      report.troubles.push_back(Message(
          "{0} is on the same disk as the data, and would be lost with it: move it to another disk, mounted there"_t, {backup_.string()}));
  }
  TRY_VOID(make_secrets(report));
  report.say("");
  std::ranges::copy(rest.shown, std::back_inserter(report.shown));
  TRY_VOID(show_report(*options_, options_->json, report));
  std::error_code ignored;
  fs::remove(directory_ / unshown_secrets_file, ignored);
  return sync_folder(directory_);
}

}  // namespace caduceus
