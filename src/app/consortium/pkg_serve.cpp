// caduceus pkg serve: enrols newcomers, and signs members' accounts, over TLS (docs/protocol.md §2, R3).
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <iostream>
#include <map>

#include "app/consortium/authority.h"
#include "app/terminal.h"
#include "host/net/address.h"
#include "host/net/callers.h"
#include "host/runtime/door_sessions.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

using Clock = std::chrono::steady_clock;

struct PkgServeOptions : LanguageOption {
  std::filesystem::path directory;
  std::string listen;
  PassphraseOptions passphrase;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--dir", directory, "The authority's data directory").required();
    command.add_option("--listen", listen, "The HOST:PORT to listen on; port 0 picks a free port").required();
    passphrase.declare(command);
    declare_language(command);
    command.add_flag("--json", json, "Print one JSON object once the server is listening");
  }
};

// Makes a frame whose bytes are wiped when it is sent: an answer may hold a newcomer's keys.
Frame secret_frame(const SecretBytes& content) {
  const auto wipe_and_free = [](const Bytes* bytes) {
    const std::unique_ptr<Bytes> owner(const_cast<Bytes*>(bytes));  // NOLINT(cppcoreguidelines-pro-type-const-cast): its last owner
    wipe(owner->data(), owner->size());
  };
  return {new Bytes(content.expose().begin(), content.expose().end()), wipe_and_free};
}

// Takes a patient's name out of what the disk says of her files, which are called after her.
std::string without_name(std::string message, const Identity& identity) {
  const std::string& name = identity.name.value;
  if (identity.role != Role::patient) return message;
  for (std::size_t at = message.find(name); at != std::string::npos; at = message.find(name, at)) message.replace(at, name.size(), "*");
  return message;
}

class AuthorityServer final : public TransportEvents {
 public:
  AuthorityServer(boost::asio::io_context& loop, EnrolmentAuthority authority) : authority_(std::move(authority)), timer_(loop) {}

  [[nodiscard]] TlsCredentials credentials() const { return authority_.credentials(); }
  void serve(Transport& transport) {
    transport_ = &transport;
    end_idle();
  }

  void on_up(PeerId peer, const Caller& who) override { callers_[peer] = {who, Clock::now()}; }
  void on_down(PeerId peer) override { callers_.erase(peer); }
  void on_trouble(const std::string& what) override { std::cerr << what << '\n'; }

  void on_frame(PeerId from, Bytes frame) override {
    const AuthorityAnswer answer = answer_to(callers_.at(from).who, frame);
    wipe(frame.data(), frame.size());
    transport_->send(from, secret_frame(encode_secret(answer)));
  }

 private:
  struct Connection {
    Caller who;
    Clock::time_point since;
  };
  // Is enough for a newcomer, who asks once, and for a member, who asks a few times.
  static constexpr std::chrono::seconds longest_visit{60};

  AuthorityAnswer answer_to(const Caller& who, ByteView frame) {
    const auto request = decode<AuthorityRequest>(frame);
    if (!request) return Refusal::of(request.error());
    return std::visit([&](const auto& one) { return answer_to(who, one); }, *request);
  }

  AuthorityAnswer answer_to(const Caller& /*who*/, const AskAuthority& /*request*/) { return authority_.known(); }

  AuthorityAnswer answer_to(const Caller& who, const InvitationRequest& request) {
    const auto* const member = who ? std::get_if<Identity>(&*who) : nullptr;
    if (member == nullptr) return Refusal::of(Reject::sender_other);
    return said(*member, "gave a newcomer's token to", authority_.invite(*member, request, wall_clock()));
  }

  AuthorityAnswer answer_to(const Caller& /*who*/, const EnrolmentRequest& request) {
    return said(request.registration.identity, "enrolled", authority_.enrol(request, wall_clock()));
  }

  template <class Request>
    requires std::same_as<Request, AccountRequest> || std::same_as<Request, PatientAccountRequest>
  AuthorityAnswer answer_to(const Caller& who, const Request& request) {
    const auto* const member = who ? std::get_if<Identity>(&*who) : nullptr;
    if (member == nullptr) return Refusal::of(Reject::sender_other);
    return said(*member, "signed the account of", authority_.account(*member, request));
  }

  // Makes the answer, and writes a line to the log.
  template <class Answer>
  static AuthorityAnswer said(const Identity& identity, const std::string& what, Result<Checked<Answer>> done) {
    const std::string who = logged_name(identity);
    if (!done) {
      std::cerr << "ERROR: " << who << ": " << without_name(done.error().message, identity) << '\n';
      return Refusal{{"authority-failed"}, {"the authority could not write to its disk: tell its operator, and try again later"}};
    }
    if (!*done) {
      std::cerr << "refused " << who << ": " << explain(done->error()) << " (" << name(done->error()) << ")" << '\n';
      return Refusal::of(done->error());
    }
    std::cerr << what << " " << who << '\n';
    return std::move(**done);
  }

  void end_idle() {
    for (const auto& [peer, connection] : callers_) {
      if (Clock::now() - connection.since > longest_visit) transport_->disconnect(peer);
    }
    timer_.expires_after(longest_visit / 4);
    timer_.async_wait([this](const boost::system::error_code& error) {
      if (!error) end_idle();
    });
  }

  EnrolmentAuthority authority_;
  boost::asio::steady_timer timer_;
  Transport* transport_ = nullptr;
  std::map<PeerId, Connection> callers_;
};

Result<void> serve_authority(const PkgServeOptions& options) {
  const auto address = parse_address(options.listen);
  if (!address) return options.fail(Phrase::no_address, {options.listen});
  const AuthorityFolder folder(options.directory);
  TRY_VOID(folder.check(language_of(options.language)));
  TRY(const FileDescriptor lock, folder.lock(AuthorityFolder::Use::beside_others, language_of(options.language)));
  TRY(const SecretBytes passphrase, options.passphrase.read(options.say(Phrase::master_passphrase)));
  TRY(AuthoritySecrets secrets, folder.open(passphrase, language_of(options.language)));
  const std::string server = to_hex(fingerprint(secrets.server_certificate.value));

  boost::asio::io_context loop(1);
  SystemRandom random;
  AuthorityServer authority(loop, {folder, std::move(secrets)});
  TlsTransportOptions transport_options;
  transport_options.credentials = authority.credentials();
  transport_options.listen = options.listen;
  transport_options.admits = [](const Caller&) { return true; };
  transport_options.limits.client_frame = 16 << 10;
  transport_options.limits.client_queue = 64 << 10;
  transport_options.limits.client_connections = 16;  // a hospital's newcomers may share an address
  TRY(const auto transport, start_port(loop, std::move(transport_options), authority, random));
  authority.serve(*transport);

  boost::asio::signal_set signals(loop, SIGINT, SIGTERM);
  signals.async_wait([&](const boost::system::error_code& /*error*/, int /*signal*/) {
    transport->stop();
    loop.stop();
  });
  const std::string where =
      (options.listen.front() == '[' ? "[" + address->host + "]" : address->host) + ":" + std::to_string(transport->port());
  if (options.json) {
    show(true, {{"listen", "", where}, {"port", "", transport->port()}, {"server", "", server}});
  } else {
    std::cout << options.say(Phrase::listening, {where, server}) << '\n' << std::flush;
  }
  loop.run();
  return {};
}

}  // namespace

void add_pkg_serve(const Command& pkg) {
  add_command<PkgServeOptions>(pkg, "serve", "Enrol new members and sign their accounts, until stopped",
                               "pkg serve --dir authority --listen 0.0.0.0:7000 --passphrase-file passphrase", serve_authority);
}

}  // namespace caduceus
