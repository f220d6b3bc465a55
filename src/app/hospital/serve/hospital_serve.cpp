// Runs `caduceus hospital serve`: a hospital's node on both chains, its records port and its public door, in one
// process.
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <iostream>

#include "app/config_file.h"
#include "app/fhir_options.h"
#include "app/hospital/backup/portal_backup.h"
#include "app/hospital/monitor/hospital_monitor.h"
#include "app/hospital/monitor/storage_watch.h"
#include "app/hospital/restore/loss_notes.h"
#include "app/hospital/serve/address_announcer.h"
#include "app/hospital/serve/command_logging.h"
#include "app/hospital/serve/hospital_pages.h"
#include "app/hospital/serve/listener_check.h"
#include "app/hospital/serve/mllp_options.h"
#include "app/hospital/serve/node_journal.h"
#include "app/hospital/serve/notification_options.h"
#include "app/hospital/serve/public_gateway.h"
#include "app/hospital/serve/public_profiles.h"
#include "app/hospital/serve/scrub_setup.h"
#include "app/hospital/setup/founder_authority.h"
#include "app/node/serve.h"
#include "app/terminal.h"
#include "client/consortium/enrolling.h"
#include "client/hospital/people/hospital_invite.h"
#include "client/hospital/people/kept_licences.h"
#include "client/hospital/session/hospital_folder.h"
#include "client/hospital/session/staff_accounts.h"
#include "client/hospital/status/hospital_status.h"
#include "client/hospital/status/tls_note.h"
#include "client/network/node_peers.h"
#include "client/network/sup_client.h"
#include "client/operation/command.h"
#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "host/formats/common/text_decoding.h"
#include "host/hospital/chain_mirror.h"
#include "host/hospital/hospital_node.h"
#include "host/hospital/journal_barrier.h"
#include "host/hospital/lifecycle/migrations.h"
#include "host/hospital/record_server.h"
#include "host/hospital/state/blob_guard.h"
#include "host/runtime/epoch_files.h"
#include "host/runtime/runtime.h"
#include "host/runtime/system.h"
#include "host/store/rocks_store.h"
#include "host/store/s3_client.h"
#include "servers/hospital_fhir/feed_server.h"

namespace caduceus {
namespace {

// The threads for a service on another machine, for which they wait most of their time.
constexpr std::size_t wait_for_blobs = 8;

// Overrides what `hospital init` has stored, so that the configuration file can have every setting that may change.
struct InitOverrides {
  std::string mine, confirm;
  std::optional<std::uint64_t> publish_seconds;
  JournalOptions journal;

  void declare(const Command& command) {
    journal.declare(command);
    command.add_option("--mine", mine, "Whether to mine blocks of the public chain (MED); by default as set by init"_t)
        .one_of({"yes", "no"});
    command.add_option("--publish-seconds", publish_seconds, "How many seconds to collect new records for MED; by default as set by init"_t)
        .range(1, HospitalConfig::longest_publish);
    command.add_option("--confirm-emergencies", confirm, "Whether emergency access needs the doctor's PIN; by default as set by init"_t)
        .one_of({"yes", "no"});
  }

  [[nodiscard]] Result<HospitalConfig> config_of(const HospitalFolder& folder) const {
    TRY(HospitalConfig config, folder.config());
    if (!mine.empty()) config.mines = mine == "yes";
    if (!confirm.empty()) config.confirms_emergencies = confirm == "yes";
    config.publish_seconds = publish_seconds.value_or(config.publish_seconds);
    TRY(config.journal, journal.resolve(config.journal));
    TRY_VOID(check_journal_place(folder, config));
    return config;
  }
};

struct CapacityOptions {
  std::optional<std::uint64_t> clients;
  std::uint64_t backups_gib = roles::BackupLimits().bytes >> 30U;

  void declare(const Command& command) {
    command.add_option("--max-clients", clients, "The most client connections at each of the node's three ports"_t).range(16, 1'000'000);
    command.add_option("--recovery-backups-gib", backups_gib, "The space for patients' recovery backups, in GiB"_t)
        .range(1, 1'000'000)
        .shows_default();
  }

  // Lets each hospital's patients reserve more places as the space grows, and never fewer than by default.
  [[nodiscard]] roles::BackupLimits backups() const {
    roles::BackupLimits limits;
    const std::uint64_t places_a_gib = limits.reserved_by_sponsor / (limits.bytes >> 30U);
    limits.reserved_by_sponsor = std::max(limits.reserved_by_sponsor, static_cast<std::uint32_t>(backups_gib * places_a_gib));
    limits.bytes = backups_gib << 30U;
    return limits;
  }
};

struct HospitalServeOptions : LanguageOption {
  std::filesystem::path directory;
  std::size_t threads = 1;
  std::uint64_t keep_blocks = 0;
  std::uint64_t keep_med_blocks = 0;
  unsigned share = 100;
  std::size_t cache_mb = 64;
  FhirOptions fhir;
  PagesOptions pages;
  DoorOptions door;
  MllpOptions mllp;
  std::string charset;
  NotificationOptions notifications;
  std::vector<std::string> proxies;
  std::string metrics;
  InitOverrides overrides;
  CapacityOptions capacity;
  std::uint64_t hold_days = roles::usual_hold_days;
  std::filesystem::path config_file;  // app/config_file.h has read it by now
  bool only_checks = false;
  PassphraseOptions passphrase;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--dir", directory, "The hospital's data directory, set up by caduceus hospital init"_t).required();
    command.add_option("--config", config_file,
                       "A file that sets these options, as lines of name = value; the command line overrides it"_t);
    command.add_flag("--check", only_checks, "Check the options and the configuration file, and exit"_t);
    command.add_option("--threads", threads, "The number of worker threads for each chain and for the records service"_t)
        .range(1, 256)
        .shows_default();
    command.add_option("--keep-blocks", keep_blocks, "How many recent SUP blocks to keep; all by default. SUP's state is never pruned"_t)
        .range(std::uint64_t{1}, ~std::uint64_t{0});
    command
        .add_option("--keep-med-blocks", keep_med_blocks,
                    "How many final MED blocks to keep whole; all by default. Records in older blocks can still be proven"_t)
        .range(std::uint64_t{1}, ~std::uint64_t{0});
    command.add_option("--cpu-share", share, "The percentage of one core to use if the hospital mines"_t).range(1U, 100U).shows_default();
    command.add_option("--cache-mb", cache_mb, "The size of the databases' read cache, in MiB"_t).range(1, 1'048'576).shows_default();
    fhir.declare(command);
    pages.declare(command);
    door.declare(command);
    mllp.declare(command);
    command.add_option(
        "--charset", charset,
        "The character set of text from --fhir and --mllp that is not UTF-8 and declares none, such as windows-1252 or GB18030"_t);
    notifications.declare(command);
    command
        .add_option("--trusted-proxy", proxies,
                    "The addresses or CIDR ranges of reverse proxies whose X-Forwarded-For is believed, separated by commas"_t)
        .delimiter(',');
    command.add_option("--metrics", metrics,
                       "Serve /metrics, /healthz and /readyz at this ADDRESS:PORT, or PORT on loopback; off by default"_t);
    overrides.declare(command);
    capacity.declare(command);
    command.add_option("--hold-days", hold_days, "Days until a record labelled NOPAT reaches its patient unless a clinician releases it"_t)
        .range(0, roles::most_hold_days)
        .shows_default();
    passphrase.declare(command);
    declare_language(command);
    command.add_flag("--json", json, "Print one JSON object once the server is listening"_t);
  }

  [[nodiscard]] HospitalNode::Options of_node(const Identity& self, const HospitalConfig& config) const {
    HospitalNode::Options node;
    node.sup = {threads, keep_blocks == 0 ? ~std::uint64_t{0} : keep_blocks};
    node.med.threads = threads;
    if (keep_med_blocks > 0) node.med.kept_bodies = keep_med_blocks;
    if (config.mines) node.med.mining = MedServer::Mining{self, 1, share};
    node.folder = directory;
    return node;
  }
};

// The records ports of the other hospitals.
std::vector<PeerAddress> record_peers(const sup::Genesis& genesis, const Network& network, const Identity& self) {
  std::vector<PeerAddress> peers;
  for (const auto& [name, ports] : network.hospitals) {
    const auto hospital = hospital_by_name(genesis, name);
    if (hospital && *hospital != self) peers.push_back({*hospital, ports.records});
  }
  return peers;
}

// Tells the records' tables what the configuration says: the server reads its rules there.
Result<void> keep_rules(store::Store& records, const MemberSecrets& member, const HospitalConfig& config) {
  SystemRandom random;
  SealedTables tables(records, RecordContext::tables_column, member.table_key(), random);
  roles::WriteSet step(tables);
  if (roles::are_confirmations_required(step) == config.confirms_emergencies) return {};
  roles::require_confirmations(step, config.confirms_emergencies);
  return tables.write(step);
}

struct WatchedBlobs {
  std::unique_ptr<store::BlobStore> store;
  std::unique_ptr<StorageWatch> watch;
};

// Looks for the blob that marks the store as this database's, which a disk that is no longer mounted lacks.
Result<void> find_blob_mark(const store::BlobStore& blobs, const store::Store& records, const SecretKey& record_key) {
  TRY(const auto mark, read_blob_mark(records, record_key));
  if (!mark) return {};
  TRY(const auto blob, blobs.open(*mark));
  if (!blob) return failure("blobs: the blobs are not those of this store");
  return {};
}

Result<WatchedBlobs> open_guarded_blobs(const BlobService& service, const HospitalFolder& folder, store::Store& records,
                                        const MemberSecrets& member, std::size_t threads) {
  BlobSource source{[service, files = folder.blobs(), threads]() -> Result<std::unique_ptr<store::BlobStore>> {
    TRY(auto opened, open_blobs(service, files));
    return with_deadline(std::move(opened), threads + (service ? wait_for_blobs : 0));
  }};
  if (service) {
    store::S3Service impatient = *service;
    impatient.patience = std::chrono::seconds(10);
    TRY(const std::shared_ptr<store::S3Client> client, store::S3Client::make(std::move(impatient)));
    source.probe = [client]() -> Result<void> {
      TRY_VOID(client->ask_once({.query = "list-type=2&max-keys=1"}));
      return {};
    };
  }
  SystemRandom random;
  const SealedTables tables(records, RecordContext::tables_column, member.table_key(), random);
  const bool is_restored = roles::position_in_journal(roles::WriteSet(tables)).is_restored;
  auto copy = decode<MemberSecrets>(encode_secret(member).expose()).value();  // hospital_keys() takes the keys out
  const auto key = std::make_shared<const SecretKey>(hospital_keys(copy).records);
  TRY(auto blobs, guard_blobs(source, records, key->copy(), is_restored));
  TRY(const StorageProbe write, blob_write_probe(service, folder.blobs()));
  const auto probe = [write, &guarded = *blobs, &records, key]() -> Result<void> {
    TRY_VOID(write());
    return find_blob_mark(guarded, records, *key);
  };
  return WatchedBlobs{std::move(blobs), std::make_unique<StorageWatch>(folder.path(), probe, std::chrono::seconds(service ? 15 : 5))};
}

std::string port_of(const std::string& address) { return address.substr(address.rfind(':') + 1); }

// Says who serves, at which ports, and how far its chains are.
std::vector<Shown> shown_of_node(const LanguageOption& words, const Identity& self, const HospitalPorts& ports, HospitalNode& node) {
  const med::Chain& med = node.med().node().node().chain();
  const std::vector<std::string> all_ports{port_of(ports.sup), port_of(ports.med), port_of(ports.records)};
  return {{"identity", words.say("hospital"_t), to_string(self)},
          {"ports", words.say("ports of SUP, MED, records"_t), all_ports},
          {"sup_height", words.say("newest block of SUP"_t), node.sup().node().replica().committed().height().value()},
          {"height", words.say("newest block of MED"_t), med.best().height().value()},
          {"anchor_height", words.say("newest anchored block of MED"_t), med.anchor().height().value()}};
}

// REQUIRES: `hospital` outlives the records service.
SuccessorTokens::Options successor_options(const std::string& authority, const MemberSecrets& hospital) {
  const auto ask = [authority, &hospital]() -> Result<roles::SuccessorToken> {
    TRY(AuthorityClient client, AuthorityClient::connect(authority, hospital.credentials()));
    TRY(const Invitation given, client.ask(InvitationRequest{Role::patient, {}, 1}));
    return roles::SuccessorToken{given.identity, given.secret.expose(), {authority}, given.server};
  };
  return {fingerprint(hospital.known.certificate.value), ask};
}

// Returns null without --fhir.
Result<std::unique_ptr<FeedServer>> open_feed(const HospitalServeOptions& options, const Network& network, const SecretBytes& passphrase) {
  if (!options.fhir.is_on()) return nullptr;
  TRY(const HttpPlace place, options.fhir.place());
  return FeedServer::open(place, HospitalFolder(options.directory), network, passphrase, language_of(options.language), options.charset);
}

Result<std::unique_ptr<HospitalMonitor>> open_monitor(const HospitalServeOptions& options, const HospitalConfig& config,
                                                      const Member& self) {
  HospitalMonitor::Setup setup{options.directory, self.identity.name.value, self.certificate.value, {}};
  setup.certificates = {{"web", options.pages.certificate},
                        {"gateway", options.door.certificate},
                        {"fhir", options.fhir.certificate},
                        {"mllp", options.mllp.certificate}};
  setup.journal = config.journal_directory();
  return HospitalMonitor::open(options.metrics, std::move(setup));
}

Result<void> check_listeners(const HospitalServeOptions& options, ListenerCheck& listeners) {
  const auto check = [&](const std::vector<std::string>& names, const std::string& value, const Result<HttpPlace>& place) -> Result<void> {
    if (value.empty()) return {};
    Result<void> good = place ? listeners.add(names.front(), *place) : tl::unexpected(place.error());
    if (good && names.front() == "mllp") good = mllp::check_senders(*place, options.mllp.client_ca);
    return good ? good : at_setting(options.config_file, names, value, good.error());
  };
  TRY_VOID(check({"metrics"}, options.metrics, metrics_place(options.metrics)));
  TRY_VOID(check({"web", "pages"}, options.pages.place, options.pages.listens_at(language_of(options.language))));
  TRY_VOID(options.pages.sign_on.check(options.config_file));
  TRY_VOID(check({"gateway", "door"}, options.door.place, options.door.listens_at()));
  if (options.fhir.is_on()) TRY_VOID(check({"fhir"}, options.fhir.fhir, options.fhir.place()));
  TRY_VOID(check({"mllp"}, options.mllp.place, options.mllp.listens_at()));
  if (const auto known = formats::check_charset(options.charset); !known)
    return at_setting(options.config_file, {"charset"}, options.charset, known.error());
  for (const std::string& proxy : options.proxies) {
    const auto parsed = TrustedProxies::parse(std::vector{proxy});
    if (!parsed) return at_setting(options.config_file, {"trusted-proxy"}, proxy, parsed.error());
  }
  const auto good = options.door.check_url();
  return good ? good : at_setting(options.config_file, {"gateway-url", "door-url"}, options.door.url, good.error());
}

Result<HospitalPorts> own_ports(const HospitalServeOptions& options, const Network& network, const Identity& self) {
  const auto own = network.hospitals.find(self.name.value);
  if (own != network.hospitals.end()) return own->second;
  return failure("{0} does not say where {1} listens"_t, {(options.directory / "network.json").string(), to_string(self)});
}

// Needs no passphrase, takes no port and writes nothing, so the node may be running.
Result<void> check_settings(const HospitalServeOptions& options, const Network& network) {
  TRY(const Member self, load_member(MemberFolder(options.directory).known()));
  TRY(const HospitalPorts ports, own_ports(options, network, self.identity));
  ListenerCheck listeners;
  listeners.reserve("SUP", ports.sup);
  listeners.reserve("MED", ports.med);
  listeners.reserve("records", ports.records);
  TRY_VOID(check_listeners(options, listeners));
  const auto advise = [&](const std::string& name, std::uint64_t kept, std::uint64_t advised) {
    if (kept == 0 || kept >= advised) return;
    const Failure warning("{0} counts blocks, not days: {1} is less than the advised {2}. See Pruning in operations.md"_t,
                          {name, std::to_string(kept), std::to_string(advised)});
    std::cerr << "caduceus: " << options.say(warning) << '\n';
  };
  advise("keep-blocks", options.keep_blocks, 1'300'000);  // 30 days
  advise("keep-med-blocks", options.keep_med_blocks, 20'000);  // two weekly verifications
  if (options.only_checks)
    show(options.json,
         {{"valid", "", true}, {"", "", options.say("The settings are valid. Certificates and ports are opened when the node starts."_t)}});
  return {};
}

// Tells the log and `hospital status`.
Result<void> note_pruning(const HospitalServeOptions& options) {
  std::string settings;
  if (options.keep_blocks > 0) settings = "keep-blocks = " + std::to_string(options.keep_blocks);
  if (options.keep_med_blocks > 0)
    settings.append(settings.empty() ? "" : ", ").append("keep-med-blocks = " + std::to_string(options.keep_med_blocks));
  if (settings.empty()) {
    std::error_code ignored;
    std::filesystem::remove(options.directory / pruning_note, ignored);
    return {};
  }
  std::clog << "pruning is on: " + settings + "\n";
  return write_durably(options.directory / pruning_note, as_bytes(settings), IfExists::replace);
}

Result<void> serve_hospital(const HospitalServeOptions& options) {
  TRY(SecretBytes smtp_password, options.notifications.check_and_read_password(options, options.config_file, options.door.url));
  const HospitalFolder folder(options.directory);
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const Network network, folder.network(genesis));
  TRY(const HospitalConfig config, options.overrides.config_of(folder));
  if (auto checked = check_settings(options, network); !checked || options.only_checks) return checked;
  TRY(const TrustedProxies proxies, TrustedProxies::parse(options.proxies));
  TRY(const SecretBytes passphrase, options.passphrase.read(options.say("the passphrase of the hospital's keys: "_t)));
  TRY(MemberSecrets secrets, MemberFolder(options.directory).open(passphrase));
  TRY_VOID(check_sup_member(secrets, genesis));
  const Identity self = secrets.known.identity;
  TRY(const CommitteeChain committees, load_epochs(options.directory, genesis.committees()));
  TRY(const HospitalPorts ports, own_ports(options, network, self));
  TRY(std::vector<PeerAddress> sup_peers_of_ours, sup_peers(genesis, committees, self, network.sup_nodes()));
  TRY(std::vector<PeerAddress> med_peers_of_ours, med_peers(genesis, self, network.med_nodes()));
  std::vector<PeerAddress> record_peers_of_ours = record_peers(genesis, network, self);

  TRY_VOID(adopt_restored_doctors(folder.path(), options.pages.doctors));
  TRY(const auto monitor, open_monitor(options, config, secrets.known));
  TRY(const auto mllp, options.mllp.open(network, secrets, options.charset));
  TRY(const auto feed, open_feed(options, network, passphrase));
  std::unique_ptr<HospitalPages> pages;  // ends after the node, and then waits for no answer of it
  if (!options.pages.place.empty()) {
    TRY(pages, HospitalPages::open(options.pages, proxies, options.directory, passphrase, language_of(options.language)));
  }

  store::set_rocks_cache(options.cache_mb << 20U);
  TRY(const std::shared_ptr<store::Store> sup_store, store::open_rocks_store(folder.sup().store(), SupStore::columns));
  TRY(const std::shared_ptr<store::Store> med_store, store::open_rocks_store(folder.med().store(), MedStore::columns));
  TRY(const auto record_store, JournalledStore::open(folder.records()));
  TRY_VOID(migrate_hospital_store(folder.records().string(), *record_store, secrets.table_key()));
  const Explorer::Source public_data{genesis,    self.name.value,   *sup_store,
                                     *med_store, options.directory, public_profiles(network, self, secrets.credentials())};
  TRY(const auto door, PublicDoor::open(options.door, proxies, public_data, network, self, secrets.credentials()));
  const std::string wallet_link = door ? door->wallet_link() : "";
  TRY_VOID(folder.keep_wallet_link(wallet_link));
  TRY(const roles::Endpoints endpoints, own_endpoints(self, ports, wallet_link));
  TRY_VOID(note_pruning(options));
  const std::jthread tls_note = keep_tls_note(folder.path());
  TRY_VOID(keep_rules(*record_store, secrets, config));
  TRY_VOID(import_lost_periods(folder.path(), *record_store, secrets));
  TRY(const auto blobs, open_guarded_blobs(config.blobs, folder, *record_store, secrets, options.threads));
  folder.remove_old_checkpoint();
  boost::asio::io_context loop(1);
  TRY(const auto journal, NodeJournal::start(loop, folder, config.journal, *record_store, *blobs.store, secrets.table_key()));
  if (journal->journal().status() == Journal::Status::up && is_journal_at_risk(config.journal.value(), genesis))
    journal->journal().note_shared_disk();
  std::error_code ignored;
  std::filesystem::remove(folder.restored(), ignored);
  const auto journalled = journal_barrier(loop, journal->journal());
  ChainMirror mirror(*sup_store, *med_store, folder.path(), genesis.committees(), self,
                     {std::bind_front(&JournalledStore::attach, record_store.get()), journalled});
  const auto authority = start_founder_authority(folder.path(), network, secrets, passphrase, *record_store, journalled);
  if (!authority) std::clog << "ALARM: nobody can enrol, since the authority has not started: " + authority.error().message + "\n";
  SupMember member = sup_member(options.directory, secrets, passphrase, committees, sup_peers_of_ours);
  rotate_only_to_copied_keys(member, *record_store, secrets);
  TRY(const auto node, HospitalNode::open(loop, genesis, std::move(member), {mirror.sup(), mirror.med()}, identities_of(med_peers_of_ours),
                                          options.of_node(self, config)));
  secrets.consensus.reset();
  LocalChains chains(node->sup(), node->med());
  const auto credentials = [&] { return secrets.credentials(); };
  std::vector<ServedPort> listeners;
  listeners.push_back({"sup_", {credentials(), ports.sup, std::move(sup_peers_of_ours), {}, {}, {}}, node->sup().events()});
  // An agent that serves FHIR holds two, and its doctor may also run commands and other devices.
  listeners.back().options.limits.client_connections = 8;
  listeners.push_back(
      {"med_", {credentials(), ports.med, std::move(med_peers_of_ours), {}, MedServer::limits(), {}}, node->med().events()});
  ShareFile shares(options.directory / "shares");
  NotificationSender sender(loop, options.notifications.with_contact(options.door.url), std::move(smtp_password), secrets.table_key(),
                            folder.path() / notification_failures_note);
  RecordServer::Options record_options{std::chrono::seconds(config.publish_seconds), folder.checkpoint(), {}, &shares, &sender};
  record_options.successors = successor_options(network.pkg, secrets);
  record_options.mirrored = {folder.path(), portal_doctors_of(folder.path())};
  record_options.on_loss = note_losses_in(folder.path(), config.journal.has_value());
  record_options.journal = &journal->journal();
  record_options.on_checkpoint = std::bind_front(&ChainMirror::add_to, &mirror);
  record_options.backups = options.capacity.backups();
  record_options.hold_days = options.hold_days;
  record_options.licence_ends = licence_ends_of(kept_licences(folder.licences(), self));
  record_options.scrub = scrub_options(folder.path(), config.journal);
  record_options.is_current_account = [&](const roles::StaffActor& actor) { return is_current_account(folder.path(), actor); };
  record_options.enrol_signer = [&](const Identity& signer) { return enrol_service_signer(folder, secrets, signer); };
  for (const PeerAddress& one : record_peers_of_ours) record_options.elsewhere.push_back(one.address);
  const std::jthread staff_log = forward_staff_log(options.directory, network, secrets);
  AsioRuntime runtime(loop, *record_store, options.threads + (config.blobs ? wait_for_blobs : 0));
  TRY(const auto records, RecordServer::open(runtime, genesis, hospital_keys(secrets), identities_of(record_peers_of_ours), *record_store,
                                             *blobs.store, chains, record_options));
  node->sup().on_members([&server = *records](const Members& members) { server.meet(members); });
  const auto admits = [&server = *records](const Caller& caller) { return server.admits(caller); };
  listeners.push_back(
      {"records_", {credentials(), ports.records, std::move(record_peers_of_ours), admits, RecordServer::limits(), {}}, *records});
  listeners.back().options.limits.owner = self;
  listeners.back().is_stuck = [&] { return !blobs.watch->has_database(); };
  for (ServedPort& port : listeners) {
    port.options.limits.clients = options.capacity.clients.value_or(port.options.limits.clients);
    port.options.accepts_key = [&](const Identity& who, const CallerKey& key) { return may_be_genuine(chains.sup(), self, who, key); };
  }
  std::vector<Shown> shown = shown_of_node(options, self, ports, *node);
  shown.push_back({"mining", options.say("mining"_t), config.mines});
  shown.push_back({"blobs", options.say("records' bytes are in"_t), to_string(config.blobs, folder.blobs())});
  shown.push_back({"network", options.say("network"_t), to_hex(genesis.network())});
  if (monitor) shown.push_back({"metrics", "Prometheus", monitor->link()});
  if (mllp) shown.push_back(options.mllp.shown(*mllp));
  if (feed) shown.push_back({"fhir", options.say("FHIR R4 for other programs"_t), feed->address()});
  if (pages) shown.push_back(pages->shown());
  if (door) shown.push_back({"door", options.say("public chain explorer"_t), door->link()});
  if (!wallet_link.empty()) shown.push_back({"wallet", options.say("the wallet for patients' phones"_t), wallet_link});
  const std::jthread announcer = announce_addresses(network, committees, secrets);
  Result<void> served = serve_until_stopped(
      loop, std::move(listeners),
      [&](auto transports) {
        records->start(*transports[2]);
        records->endpoints().start(endpoints, transports);
        records->register_key_of(credentials().certificate);
        node->start(journal->leased(*transports[0]), *transports[1]);
        blobs.watch->probe_database(runtime);
        if (monitor) monitor->watch(loop, *node, *records, *blobs.watch);
        if (mllp) mllp->start();
        if (feed) feed->start();
        if (pages) pages->start(sup_store, med_store, committees);
        if (door) door->join_med(loop, node->med());
        if (door) door->start();
      },
      shown, options.json);
  if (door) door->leave_med();
  return served;
}

}  // namespace

void add_hospital_serve(const Command& hospital) {
  add_command<HospitalServeOptions>(hospital, "serve", "Run the hospital's node, with both chains and the records service, until stopped"_t,
                                    "hospital serve --dir h1 --passphrase-file passphrase", serve_hospital);
}

}  // namespace caduceus
