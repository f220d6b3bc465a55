// caduceus doctor serve: his pages, a sync every few seconds, and FHIR for other programs.
#include <charconv>
#include <nlohmann/json.hpp>

#include "app/doctor/doctor_commands.h"
#include "app/doctor/doctor_pages.h"
#include "app/serve_pages.h"
#include "client/doctor/doctor_operations.h"
#include "client/doctor/doctor_start.h"
#include "client/doctor/doctor_sync.h"
#include "client/doctor/received_content.h"
#include "fhir_service/fhir_server.h"
#include "host/net/address.h"

namespace caduceus {
namespace {

struct DoctorServeOptions : ServeOptions<DoctorSession> {
  std::string fhir = "off";  // an empty address is a mistake, and refused
  std::filesystem::path certificate;
  std::filesystem::path key;

  void declare(const Command& command) {
    ServeOptions::declare(command);
    const Option place =
        command.add_option("--fhir", fhir, "let other programs read and write by FHIR R4: a port of this computer, or ADDRESS:PORT");
    Option chain = command.add_option("--fhir-certificate", certificate, "for other computers: the certificate and those above it, as PEM");
    Option secret = command.add_option("--fhir-key", key, "the certificate's key, as PEM; both are read again when they change");
    chain.needs(place).needs(secret);
    secret.needs(chain);
  }

  // Returns where FHIR is served.
  [[nodiscard]] Result<HttpPlace> place() const {
    HttpPlace read;
    auto address = parse_address(fhir);
    if (!address) address = Address{read.address, fhir};
    const std::string& port = address->port;
    const auto [end, error] = std::from_chars(port.data(), port.data() + port.size(), read.port);
    if (error != std::errc() || end != port.data() + port.size()) return fail(Phrase::fhir_bad_address, {fhir});
    if (address->host != "localhost") read.address = address->host;
    if (!certificate.empty()) read.certificate = HttpCertificate{certificate, key};
    const bool is_here = read.address.starts_with("127.") || read.address == "::1";
    if (!is_here && !read.certificate) return fail(Phrase::fhir_needs_certificate, {read.address});
    return read;
  }
};

// Says how a round ended, if that is news: letters came, or it did not end like the one before.
class Rounds {
 public:
  explicit Rounds(bool json) : json_(json) {}

  void operator()(const Result<Report>& done) {
    const std::string trouble = done ? done->missing : done.error().message;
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
  show(options.json, {{"fhir", options.say(Phrase::fhir_served), server->address()}});
  std::cout << std::flush;
  server->start();
  return server;
}

Result<void> serve(const DoctorServeOptions& options) {
  const Welcome welcome{Role::doctor, "licence", start_doctor, {}};
  const Pages<DoctorSession> pages = doctor_pages();
  if (options.fhir == "off") return serve_pages<DoctorSession>(options, welcome, pages, Rounds(options.json));
  TRY(const HttpPlace place, options.place());
  return serve_pages<DoctorSession>(options, welcome, pages, Rounds(options.json), [&](DoctorSession& session, PageServer& server) {
    return serve_fhir(options, place, session, server);
  });
}

}  // namespace

Pages<DoctorSession> doctor_pages() {
  Pages<DoctorSession> pages;
  pages.operations = doctor_operations();
  pages.changes = {"sync",           "write",          "correct", "withdraw", "ask",        "fetch",
                   "emergency open", "emergency read", "pin",     "backup",   "token make", "token revoke"};
  pages.content = [](DoctorSession& session, const std::string& what) { return session.said(received_content(session, what)); };
  pages.is_content_here = true;
  pages.round = [](DoctorSession& session) { return session.said(sync_round(session)); };
  return pages;
}

void add_doctor_serve(const Command& doctor) {
  add_command<DoctorServeOptions>(doctor, "serve", "show your pages, and sync every few seconds, until SIGTERM",
                                  "doctor serve --dir dr-lee --every 5", serve);
}

}  // namespace caduceus
