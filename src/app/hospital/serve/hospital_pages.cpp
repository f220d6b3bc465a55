#include "app/hospital/serve/hospital_pages.h"

#include <boost/asio/ip/address.hpp>
#include <charconv>
#include <iostream>

#include "app/doctor/doctor_commands.h"
#include "app/paper_enrolment.h"
#include "client/doctor/patients/reading_access.h"
#include "client/doctor/session/access_tokens.h"
#include "client/doctor/session/doctor_folder.h"
#include "client/hospital/people/kept_licences.h"
#include "client/hospital/session/desk.h"
#include "client/hospital/session/own_node.h"
#include "client/hospital/session/staff_accounts.h"
#include "client/hospital/session/staff_log_queue.h"
#include "client/hospital/status/hospital_status.h"
#include "client/hospital/status/portal_note.h"
#include "core/crypto/primitives/hash.h"
#include "host/net/address.h"
#include "host/runtime/system.h"
#include "host/store/durable_file.h"
#include "servers/explorer/chain_view.h"
#include "servers/http/house_server.h"

namespace caduceus {
namespace {

namespace fs = std::filesystem;

// Counts what the desk's pages show: another number is news.
Result<Report> look_around(Desk& desk) {
  TRY(const auto list, desk.ask(roles::AskDisputes{}));
  const auto open = std::ranges::count(list.disputes.items, false, &roles::OpenDispute::is_answered);
  TRY(const auto node, desk.ask(roles::AskRecordStatus{}));
  TRY(const auto revision, desk.ask(roles::AskRevision{}));
  return Report{{"revision", "", revision},        {"disputes", "", list.disputes.items.size()},
                {"open", "", std::uint64_t(open)}, {"patients", "", node.patients},
                {"records", "", node.records},     {"unpublished", "", node.unpublished},
                {"accesses", "", node.log.number}};
}

// What a clerk sees in a browser. It asks the node by the records port, as the desk's commands do.
Pages<Desk> desk_pages() {
  Pages<Desk> pages;
  pages.operations = desk_and_paper_operations();
  std::erase_if(pages.operations, [](const Operation<Desk>& one) { return one.least_role == LeastRole::command_line; });
  pages.round = look_around;
  pages.draft_key = [](Desk& desk) {
    const roles::StaffActor& actor = desk.actor();
    return derive_key(KeyHash::hsk, "drafts", {desk.member().table_key().expose(), encode(actor.account), big_endian(actor.account_id)});
  };
  return pages;
}

// Makes a service that has its session with it.
template <class S>
std::shared_ptr<PageService> serve_session(std::unique_ptr<S> session, const Pages<S>& pages, PageSettings settings, HttpServer& server) {
  struct Both {
    std::unique_ptr<S> session;
    std::unique_ptr<PageService> service;
  };
  settings.is_in_house = true;
  settings.every = std::chrono::seconds(10);  // of many people together
  auto service = PageService::open(*session, pages, std::move(settings), server);
  service->start();
  const auto both = std::make_shared<Both>(std::move(session), std::move(service));
  return {both, both->service.get()};
}

// REQUIRES: the desk outlives the settings.
PageSettings desk_settings(const Desk& desk, const fs::path& own_folder) {
  PageSettings settings;
  settings.folder = own_folder;
  settings.who = desk.self();
  settings.person = desk.actor().person();
  settings.account = desk.actor().account.value;
  settings.role = roles::role_name(desk.actor().role);
  // Staff upload only fingerprint images and public files, to a disk that stops the node when it is full.
  settings.most_file = 16U << 20U;
  settings.most_uploads = 64;
  settings.allows = [&desk](LeastRole least) { return desk.allows(least); };
  settings.on_refused = [&desk](const std::string& action) {
    const roles::StaffEvent event = staff_event(desk.actor(), roles::StaffKind::change, action, roles::StaffOutcome::refused);
    std::ignore = queue_staff_event(desk.folder().path(), event);  // it is refused either way
  };
  return settings;
}

HousePerson clerk(const StaffAccount& own, const fs::path& hospital, const std::shared_ptr<const SecretBytes>& passphrase) {
  const Result<roles::StaffActor> actor = own.actor();
  const auto open = [own, actor, hospital, passphrase](const SecretBytes& /*his own opens no keys*/, HttpServer& server,
                                                       Language language) -> Result<std::shared_ptr<PageService>> {
    if (!actor) return tl::unexpected(actor.error());
    TRY(auto desk, Desk::open(hospital, *passphrase, language));
    desk->act_as(*actor);
    PageSettings settings = desk_settings(*desk, own.path());
    return serve_session(std::move(desk), desk_pages(), std::move(settings), server);
  };
  HousePerson person{own.path(), own.keystore(), open,
                     [own](const SecretBytes& /*before*/, const SecretBytes& words) { return own.set_passphrase(words); }};
  if (actor) person.role = roles::role_name(actor->role);
  return person;
}

// An agent collects a renewed licence only while it runs, and nobody signs in with one that has expired.
Result<void> replace_expired_licence(const fs::path& doctor, const fs::path& hospital) {
  TRY(const SignedLicence held, load<SignedLicence>(doctor / "licence", "a licence"_t));
  if (held.licence.expires > wall_clock()) return {};
  KeptLicences kept = kept_licences(HospitalFolder(hospital).licences(), held.licence.hospital);
  const SignedLicence& last = kept.doctors[held.licence.doctor].try_emplace(held.licence.device, held).first->second;
  return last.licence.expires > wall_clock() ? write_durably(doctor / "licence", encode(last), IfExists::replace) : Result<void>();
}

std::shared_ptr<PageService> serve_doctor_session(std::unique_ptr<DoctorSession> session, HttpServer& server) {
  PageSettings settings;
  settings.folder = session->folder();
  settings.who = session->chains().member().known.identity;
  return serve_session(std::move(session), doctor_pages(), std::move(settings), server);
}

HousePerson doctor(const MemberFolder& own, const fs::path& hospital, const IsDismissed& is_dismissed, PortalFhir& portal) {
  const auto open = [own, &portal](const SecretBytes& passphrase, HttpServer& server,
                                   Language language) -> Result<std::shared_ptr<PageService>> {
    TRY(MemberSecrets member, own.open(passphrase));
    // A session for reading may still have the directory, until this one has replaced it.
    TRY(auto session, DoctorSession::with_keys(own.path(), std::move(member), passphrase, language));
    DoctorSession& opened = *session;
    auto pages = serve_doctor_session(std::move(session), server);
    portal.sign_in(own.path().filename().string(), opened, *pages);
    return pages;
  };
  const auto change_passphrase = [own](const SecretBytes& before, const SecretBytes& words) -> Result<void> {
    TRY_VOID(change_passphrase_and_end_tokens(own.path(), before, words));
    return {};
  };
  const auto check_access = [own, hospital, is_dismissed]() -> Result<void> {
    TRY_VOID(replace_expired_licence(own.path(), hospital));
    return check_employment(own.path(), wall_clock(), is_dismissed);
  };
  HousePerson person{own.path(), own.keystore(), open, change_passphrase, check_access};
  person.reading_keys = [own](const SecretBytes& passphrase) { return own.open(passphrase).map(reading_keys_of); };
  // FHIR tokens do not work in this session.
  person.open_reading = [own](const SecretBytes& keys, HttpServer& server, Language language) -> Result<std::shared_ptr<PageService>> {
    TRY(auto session, open_for_reading(own.path(), keys, language));
    return serve_doctor_session(std::move(session), server);
  };
  person.is_dismissed = [own, is_dismissed] {
    const auto held = load<SignedLicence>(own.path() / "licence", "a licence"_t);
    return held && is_dismissed(held->licence).value_or(false);
  };
  return person;
}

// Starts a doctor in the house by his invitation. Who has none of this hospital's makes no folder here; and whatever the
// invitation says, no other computers are called than those of the hospital's own network file.
Result<std::string> begin_doctor(const fs::path& hospital, const fs::path& doctors, const std::string& text, const SecretBytes& passphrase,
                                 Language language) {
  const Speaker speaker(language);
  auto read = read_invitation(text);
  if (!read) return failure("the invitation"_t, read.error());
  StartInvitation invitation = *std::move(read);
  if (invitation.newcomer.role != Role::doctor) return failure("this invitation is for a patient: use it with caduceus patient start"_t);
  const HospitalFolder folder(hospital);
  TRY(const Member self, load_member(MemberFolder(hospital).known()));
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const Network network, folder.network(genesis));
  if (invitation.hospital != self.identity)
    return failure("this invitation is from {0}: open it there"_t, {invitation.hospital.name.value});
  const auto is_ours = verify_licence(self.authority.parameters.signing, {self.identity, self.public_point},
                                      invitation.licence_by(self.public_point), wall_clock());
  if (!is_ours) return failure("the invitation"_t, is_ours.error());
  const bool is_by_hospitals = invitation.server == fingerprint(self.certificate.value);
  TRY(invitation.records.value, network.records_of(self.identity));
  invitation.authority.value = is_by_hospitals ? invitation.records.value : network.pkg;
  const std::string& name = invitation.newcomer.name.value;
  if (!is_sign_in_name(name)) return failure("\"{0}\" is not a valid user name: use letters a-z, digits, dots and hyphens"_t, {name});
  if (StaffAccount(hospital, name).exists())
    return failure("somebody else already signs in as {0}: the operator must choose another name"_t, {name});
  if (fs::exists(doctors / name / "licence")) return failure("{0} is already enrolled here: sign in with that name"_t, {name});
  TRY_VOID(start_doctor(invitation, doctors / name, SecretBytes(passphrase.expose()), speaker));
  return name;
}

// Returns a phrase with the standard name of --pages, as the help and the configuration file have it.
tl::unexpected<Failure> web_failure(std::string text) {
  constexpr std::string_view released = "--pages";
  for (std::size_t at = text.find(released); at != std::string::npos; at = text.find(released)) text.replace(at, released.size(), "--web");
  return failure(std::move(text));
}

// Says where other computers find the pages. Errors: nobody may see them there without TLS.
Result<HttpPlace> house_place(const PagesOptions& options, Language language) {
  const auto given = parse_address(options.place);
  boost::system::error_code is_name;
  const auto address = boost::asio::ip::make_address(given ? given->host : "", is_name);
  std::uint16_t port = 0;
  if (given) std::from_chars(given->port.data(), given->port.data() + given->port.size(), port);
  if (is_name || port == 0)
    return web_failure(
        say(language,
            "--pages takes a port of this computer (7080), or an address and a port for the staff portal (0.0.0.0:7443), not \"{0}\""_t,
            {options.place}));
  HttpPlace place{address.to_string(), port, {}};
  if (options.certificate.empty() && address.is_loopback()) return place;
  if (options.certificate.empty())
    return web_failure(say(
        language,
        "the staff portal requires TLS: give --pages-certificate and --pages-key, the PEM files of a certificate that browsers trust. It must match the portal's host name, such as h1.example; get one from your hospital's certificate authority, or a public one such as Let's Encrypt"_t));
  place.certificate = HttpCertificate{options.certificate, options.key};
  return place;
}

Result<SecurityKeyRule> security_key_rule(const PagesOptions& options, const HttpPlace& place, const fs::path& hospital) {
  TRY(const HospitalConfig config, HospitalFolder(hospital).config());
  const std::optional<bool> chosen = options.security_keys.empty() ? config.requires_security_keys : options.security_keys == "required";
  if (chosen) return *chosen ? SecurityKeyRule::required : SecurityKeyRule::optional;
  const bool is_behind_proxy = place.certificate && !place.proxies.empty();
  return default_key_rule(hospital, is_behind_proxy || !boost::asio::ip::make_address(place.address).is_loopback());
}

// A decided rule goes into hospital.json, so that neither a restore nor a forgotten option changes it.
Result<void> remember_portal(const PagesOptions& options, SecurityKeyRule rule, const fs::path& hospital) {
  if (rule == SecurityKeyRule::required || !options.security_keys.empty()) {
    const HospitalFolder folder(hospital);
    TRY(HospitalConfig config, folder.config());
    const bool is_required = rule == SecurityKeyRule::required;
    if (std::exchange(config.requires_security_keys, is_required) != is_required) TRY_VOID(folder.save_config(config));
  }
  TRY_VOID(write_portal_note(hospital, {rule, {options.doctors.empty() ? "" : fs::absolute(options.doctors).string()}}));
  if (options.certificate.empty()) return remember_certificate(hospital, std::nullopt);
  return remember_certificate(hospital, PagesCertificate{options.certificate, options.key});
}

// A log that cannot be written keeps no doctor from signing in.
void log_sign_in(const fs::path& hospital, const std::string& login, const std::string& action, const std::string& details, bool is_done) {
  const roles::StaffActor as_doctor{{login}, roles::StaffRole::doctor, roles::StaffChannel::portal};
  const roles::StaffActor actor = StaffAccount(hospital, login).actor().value_or(as_doctor);
  const auto outcome = is_done ? roles::StaffOutcome::done : roles::StaffOutcome::refused;
  const auto queued = queue_staff_event(hospital, staff_event(actor, roles::StaffKind::sign_in, action, outcome, details));
  if (!queued) std::cerr << "pages: " + action + " of " + login + " is not in the staff log: " + queued.error().message + "\n";
}

}  // namespace

void PagesOptions::declare(const Command& command) {
  const auto pages = command.add_option(
      "--pages", place, "Serve the admin console on a local port (7080), or the staff portal on an address (0.0.0.0:7443)"_t);
  auto chain = command.add_option("--pages-certificate", certificate,
                                  "The staff portal's certificate chain (PEM, leaf first); it can be renewed without a restart"_t);
  const auto secret = command.add_option("--pages-key", key, "The staff portal's private key (PEM)"_t).needs(chain);
  chain.needs(pages).needs(secret);
  const Option with_doctors =
      command
          .add_option("--doctors", doctors, "A directory with one subdirectory for each doctor who signs in here, named after the login"_t)
          .needs(pages);
  command
      .add_option("--security-keys", security_keys,
                  "Whether staff need a security key to sign in; remembered, and required by default for a new portal off loopback"_t)
      .one_of({"required", "optional"})
      .needs(pages);
  command.add_option("--web-connections", connections, "The most connections to the staff portal; one address may have a quarter of them"_t)
      .range(32, 1'000'000)
      .shows_default()
      .needs(pages);
  sign_on.declare(command, with_doctors);
}

std::uint16_t PagesOptions::local_port() const {
  std::uint16_t port = 0;
  const char* const end = place.data() + place.size();
  return std::from_chars(place.data(), end, port).ptr == end ? port : std::uint16_t{0};
}

Result<HttpPlace> PagesOptions::listens_at(Language language) const {
  if (local_port() != 0 && (!certificate.empty() || !doctors.empty()))
    return web_failure(say(
        language,
        "--pages-certificate, --pages-key and --doctors are for the staff portal: give --pages an address, too, such as 0.0.0.0:7443"_t));
  if (local_port() != 0 && security_keys == "required")
    return failure("the admin console on a local port has no sign-in: give --web an address, or leave out --security-keys"_t);
  if (local_port() == 0) return house_place(*this, language);
  return HttpPlace{"127.0.0.1", local_port(), {}};
}

Result<std::unique_ptr<HospitalPages>> HospitalPages::open(const PagesOptions& options, const TrustedProxies& proxies,
                                                           const fs::path& hospital, const SecretBytes& passphrase, Language language) {
  auto made = std::make_unique<HospitalPages>();
  made->language_ = language;
  TRY_VOID(options.listens_at(language));
  if (const std::uint16_t port = options.local_port(); port != 0) {
    TRY_VOID(remember_certificate(hospital, std::nullopt));
    TRY(made->desk_, Desk::open(hospital, passphrase, language));
    made->desk_->act_as({{}, roles::StaffRole::node_operator, roles::StaffChannel::console});
    PageSettings settings = desk_settings(*made->desk_, hospital);
    TRY(made->server_,
        PageServer::open(*made->desk_, desk_pages(), std::move(settings), {made->desk_->member().table_key(), port, {}, {}}));
    return made;
  }

  HouseSettings settings;
  settings.language = language;
  TRY(settings.place, house_place(options, language));
  settings.place.proxies = proxies;
  TRY(const SecurityKeyRule keys, security_key_rule(options, settings.place, hospital));
  settings.requires_security_keys = keys == SecurityKeyRule::required;
  settings.limits.connections = options.connections;
  settings.limits.of_an_address = options.connections / 4;
  TRY(const Member self, load_member(MemberFolder(hospital).known()));
  settings.name = self.identity.name.value;
  const auto words = std::make_shared<const SecretBytes>(passphrase.expose());
  settings.find = [hospital, words, doctors = options.doctors, pages = made.get()](const std::string& name) -> std::optional<HousePerson> {
    const StaffAccount own(hospital, name);
    if (own.exists()) return clerk(own, hospital, words);
    const MemberFolder his(doctors / name);
    if (!doctors.empty() && fs::exists(his.keystore())) return doctor(his, hospital, pages->is_dismissed_, *pages->fhir_);
    return std::nullopt;
  };
  settings.on_event = std::bind_front(log_sign_in, hospital);
  settings.on_passphrase = [hospital](const std::string& name, const std::string& address, bool is_right) {
    std::cerr << (is_right ? "pages: " : "pages: WRONG passphrase of ") + name + " from " + address + "\n";
    if (!is_right) log_sign_in(hospital, name, "sign-in", "address=" + address, false);
  };
  if (!options.doctors.empty()) {
    made->fhir_ = std::make_unique<PortalFhir>(options.doctors, settings.place, language);
    settings.fhir = made->fhir_.get();
    settings.on_signed_out = [portal = made->fhir_.get()](const std::string& name) { portal->sign_out(name); };
    settings.begin = [hospital, doctors = options.doctors](const std::string& invitation, const SecretBytes& new_passphrase, Language his) {
      return begin_doctor(hospital, doctors, invitation, new_passphrase, his);
    };
  }
  TRY_VOID(options.sign_on.apply(settings, hospital, passphrase, options.doctors));
  TRY(made->house_, HouseServer::open(std::move(settings)));
  TRY_VOID(remember_portal(options, keys, hospital));
  for (const Message& warning : staff_warnings(hospital)) std::cerr << "caduceus: " << in_words(language, warning) << '\n';
  if (const auto warning = certificate_warning(hospital)) std::cerr << "caduceus: " << in_words(language, *warning) << '\n';
  return made;
}

void HospitalPages::start(std::shared_ptr<const store::Store> sup, std::shared_ptr<const store::Store> med,
                          const CommitteeChain& committees) {
  is_dismissed_ = [sup = std::move(sup), med = std::move(med), committees](const Licence& licence) -> Result<bool> {
    TRY(const ChainView view, ChainView::take(*sup, *med, committees));
    return view.newest() && view.state()->is_revoked(licence.hospital, licence.doctor);
  };
  if (server_) server_->start();
  if (fhir_) fhir_->start(is_dismissed_);
  if (house_) house_->start();
}

// The link is worth the hospital's keys until it is used, and services' output is kept where others read it: the file
// that has it is named.
Shown HospitalPages::shown() const {
  if (house_) return {"pages", say(language_, "staff portal"_t), house_->link()};
  return {"page_link", say(language_, "the link to the admin console is in"_t), server_->link_file().string()};
}

}  // namespace caduceus
