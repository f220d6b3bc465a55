// Runs `caduceus doctor`: a doctor's agent. It has no node: it reads both chains by proofs, asks hospitals about
// records, and keeps what it needs, sealed, in its folder.
#include "app/doctor/doctor_commands.h"

#include <nlohmann/json.hpp>

#include "app/commands.h"
#include "app/fhir_options.h"
#include "app/party_commands.h"
#include "app/serve_pages.h"
#include "app/terminal.h"
#include "client/consortium/member.h"
#include "client/doctor/doctor_operations.h"
#include "client/doctor/doctor_status.h"
#include "client/doctor/patients/reading_access.h"
#include "client/doctor/session/access_tokens.h"
#include "client/doctor/session/doctor_folder.h"
#include "client/doctor/session/received_content.h"
#include "core/crypto/primitives/hash.h"
#include "host/net/address.h"
#include "host/runtime/system.h"
#include "host/store/public_file.h"
#include "servers/fhir_service/fhir_server.h"

namespace caduceus {
namespace {

// Runs `caduceus doctor start` (client/doctor/session/doctor_folder.h).
Result<void> run_doctor_start(const StartOptions& options) { return start(options, Role::doctor, start_doctor); }

struct DoctorFolderOptions : LanguageOption {
  std::filesystem::path directory;
  PassphraseOptions passphrase;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--dir", directory, "The doctor's data directory"_t).required();
    passphrase.declare(command);
    declare_language(command);
    command.add_flag("--json", json, "Print one JSON object"_t);
  }
};
struct DoctorRestoreOptions : DoctorFolderOptions {
  std::filesystem::path from;

  void declare(const Command& command) {
    DoctorFolderOptions::declare(command);
    command.add_option("--from", from, "The backup file"_t).required();
  }
};
struct DoctorChangeOptions : DoctorFolderOptions {
  PassphraseOptions replacement;

  void declare(const Command& command) {
    DoctorFolderOptions::declare(command);
    replacement.declare_new(command);
  }
};

Result<void> restore_doctors_folder(const DoctorRestoreOptions& options) {
  TRY(const SecretBytes words, options.passphrase.read(options.say("the passphrase of the backup: "_t)));
  TRY(const RestoredDoctor done, restore_doctor(options.from, words, options.directory, language_of(options.language)));
  std::vector<Shown> shown{{"restored", options.say("restored to"_t), options.directory.string()},
                           {"entries", options.say("entries"_t), done.entries},
                           {"warnings", "", done.warnings}};
  for (const std::string& warning : done.warnings) shown.push_back({"", "", warning});
  show(options.json, shown);
  return {};
}

Result<void> change_doctors_passphrase(const DoctorChangeOptions& options) {
  TRY(const SecretBytes old, options.passphrase.read(options.say("the passphrase of your keys: "_t)));
  TRY(const SecretBytes replacement, options.replacement.read(options.say("the new passphrase: "_t), options.say("enter it again: "_t)));
  TRY(const std::size_t ended, change_passphrase_and_end_tokens(options.directory, old, replacement));
  std::vector<Shown> shown{
      {"changed", "", true},
      {"tokens_ended", "", ended},
      {"", "", options.say("the passphrase was changed. Earlier backups still use the old passphrase: make a new backup"_t)}};
  if (ended > 0) shown.push_back({"", "", options.say("your access tokens have ended: make new ones with caduceus doctor token make"_t)});
  show(options.json, shown);
  return {};
}

struct DoctorServeOptions : ServeOptions<DoctorSession> {
  FhirOptions fhir;

  void declare(const Command& command) {
    ServeOptions::declare(command);
    fhir.declare(command);
  }
};

// Says how a round ended, if that is news: letters came, or it did not end like the one before.
class Rounds {
 public:
  Rounds(Language language, bool json) : language_(language), json_(json) {}

  void operator()(const Result<Report>& done) {
    const std::string trouble = in_words(language_, done ? done->missing : done.error());
    const nlohmann::json report = trouble.empty() ? to_json(done->shown) : nlohmann::json{{"trouble", trouble}};
    const std::string line = json_line(report);
    if (std::exchange(last_, line) == line && report.value("letters", 0) == 0) return;
    if (json_) {
      std::cout << line << '\n' << std::flush;
    } else if (!trouble.empty()) {
      std::cerr << "caduceus: " << trouble << '\n';
    } else {
      show(false, done->shown);
    }
  }

 private:
  Language language_;
  bool json_;
  std::string last_;
};

Result<std::shared_ptr<void>> serve_fhir(const DoctorServeOptions& options, const HttpPlace& place, DoctorSession& session,
                                         PageServer& pages) {
  FhirSettings settings;
  settings.place = place;
  settings.language = session.language();
  settings.add_job = [&pages](SessionWork::Needs needs, SessionWork::Job job) { return pages.pages().add(needs, std::move(job)); };
  settings.tell_news = [&pages] { pages.pages().tell_news(); };
  TRY(std::shared_ptr<FhirServer> server, FhirServer::open(session, std::move(settings)));
  show(options.json, {{"fhir", options.say("FHIR R4 for other programs"_t), server->address()}});
  std::cout << std::flush;
  server->start();
  return server;
}

// Runs `caduceus doctor serve`: his pages, a sync every few seconds, and FHIR for other programs.
Result<void> serve_doctor(const DoctorServeOptions& options) {
  const Welcome welcome{Role::doctor, "licence", start_doctor};
  const Pages<DoctorSession> pages = doctor_pages();
  if (!options.fhir.is_on())
    return serve_pages<DoctorSession>(options, welcome, pages, Rounds(language_of(options.language), options.json));
  TRY(const HttpPlace place, options.fhir.place());
  return serve_pages<DoctorSession>(
      options, welcome, pages, Rounds(language_of(options.language), options.json),
      [&](DoctorSession& session, PageServer& server) { return serve_fhir(options, place, session, server); });
}

struct DoctorInitOptions : SessionOptions<DoctorSession> {
  std::filesystem::path genesis;
  std::filesystem::path network;
  std::filesystem::path licence;

  void declare(const Command& command) {
    SessionOptions::declare(command);
    command.add_option("--genesis", genesis, "The consortium's genesis file"_t).required();
    command.add_option("--network", network, "The network file, with the addresses of all hospitals and miners"_t).required();
    command.add_option("--licence", licence, "The licence file, from caduceus hospital hire"_t).required();
  }
};

// Sets up the agent. Another device's or a newer licence takes the place of the one before.
Result<void> init_doctor(const DoctorInitOptions& options) {
  TRY(const Member known, load_member(MemberFolder(options.directory).known()));
  if (known.identity.role != Role::doctor) return failure("{0} is not a doctor"_t, {to_string(known.identity)});
  TRY(const SignedLicence licence, load<SignedLicence>(options.licence, "a licence"_t));
  if (licence.licence.doctor != known.identity || licence.licence.hospital != known.hospital) {
    return failure("the licence"_t, Reject::request_licence);
  }
  if (licence.licence.expires <= wall_clock()) return failure("the licence"_t, Reject::licence_expired);
  // The keys have to open before anything is written.
  TRY(const SecretBytes words, options.read_passphrase());
  TRY_VOID(MemberFolder(options.directory).open(words));
  TRY_VOID(ChainReader::init(options.directory, options.genesis, options.network));
  TRY_VOID(write_durably(options.directory / "licence", encode(licence), IfExists::replace));
  show(options.json, {{"identity", options.say("doctor"_t), to_string(known.identity)},
                      {"hospital", options.say("hospital"_t), to_string(licence.licence.hospital)},
                      {"device", options.say("device"_t), licence.licence.device},
                      {"expires", options.say("the licence expires"_t), licence.licence.expires}});
  return {};
}

}  // namespace

void add_doctor_start(const Command& doctor) {
  add_command<StartOptions>(doctor, "start", "Set up your account from a hospital's invitation, or resume an interrupted setup"_t,
                            "doctor start invitation.txt --dir dr-lee", run_doctor_start);
}

void add_doctor_restore(const Command& doctor) {
  add_command<DoctorRestoreOptions>(doctor, "restore", "Restore your data directory from a backup file"_t,
                                    "doctor restore --from dr-lee.backup --dir dr-lee", restore_doctors_folder);
  add_command<DoctorChangeOptions>(doctor, "change-passphrase", "Change your passphrase"_t, "doctor change-passphrase --dir dr-lee",
                                   change_doctors_passphrase);
}

Pages<DoctorSession> doctor_pages() {
  Pages<DoctorSession> pages;
  pages.operations = doctor_operations();
  pages.content = [](DoctorSession& session, const std::string& what) { return received_content(session, what); };
  pages.is_content_here = true;
  pages.record_key = [](DoctorSession& session) -> const SecretKey& { return session.copies_key(); };
  pages.draft_key = [](DoctorSession& session) {
    return derive_key(KeyHash::hsk, "drafts", {session.chains().member().table_key().expose()});
  };
  pages.readers = {reading_operations, check_reading_call, content_for_reading};
  pages.round = [](DoctorSession& session) { return untyped(session.language(), sync_round(session)); };
  return pages;
}

void add_doctor_serve(const Command& doctor) {
  add_command<DoctorServeOptions>(doctor, "serve", "Run the web app and sync until stopped"_t, "doctor serve --dir dr-lee --every 5",
                                  serve_doctor);
}

void add_doctor(const Command& app) {
  const Command doctor = app.add_group("doctor", "Work as a doctor: request consent, read charts and write records"_t);
  add_doctor_start(doctor);
  add_command<DoctorInitOptions>(doctor, "init", "Set the network addresses and install your licence"_t,
                                 "doctor init --dir dr-lee --genesis genesis --network network.json --licence dr-lee.licence", init_doctor);
  add_doctor_restore(doctor);
  add_doctor_serve(doctor);
  static_cast<void>(doctor.add_group(
      "emergency", "Use break-glass access if a patient cannot consent; your hospital endorses it, and the patient sees it"_t));
  static_cast<void>(doctor.add_group("draft", "Manage unsigned drafts from the web app"_t));
  static_cast<void>(doctor.add_group("finger", "Take a patient's fingerprint"_t));
  static_cast<void>(doctor.add_group("token", "Manage FHIR API tokens for other programs, such as an EHR"_t));
  add_operations(doctor, doctor_operations());
}

}  // namespace caduceus
