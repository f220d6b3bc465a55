#include "app/hospital/public_door.h"

#include <charconv>
#include <thread>

#include "explorer/priority.h"
#include "host/runtime/epoch_files.h"

namespace caduceus {
namespace {

// Reads "192.0.2.7:443" or "[::]:443".
std::optional<HttpPlace> place_in(const std::string& text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string::npos) return std::nullopt;
  HttpPlace place{text.substr(0, colon), 0, {}};
  const bool is_v6 = place.address.starts_with('[') && place.address.ends_with(']');
  if (is_v6) place.address = place.address.substr(1, place.address.size() - 2);
  const bool is_address = !place.address.empty() && (is_v6 || place.address.find(':') == std::string::npos);
  const char* const end = text.data() + text.size();
  const auto [stopped, error] = std::from_chars(text.data() + colon + 1, end, place.port);
  return is_address && stopped == end && error == std::errc() ? std::optional(place) : std::nullopt;
}

// Behind a proxy all connections are the proxy's.
HttpLimits limits_of(const HttpPlace& place) {
  HttpLimits limits;
  limits.connections = 500;
  const bool is_loopback = place.address.starts_with("127.") || place.address == "::1";
  limits.of_an_address = is_loopback ? limits.connections : 20;
  return limits;
}

// Browsers give storage only to pages that came by TLS, or from their own computer.
std::optional<std::string> wallet_link_at(std::string url) {
  if (url.ends_with('/')) url.pop_back();
  const bool is_safe = url.starts_with("https://") || url.starts_with("http://127.0.0.1:") || url.starts_with("http://localhost:");
  if (!is_safe || url.find_first_of("/?#@ ", url.find("//") + 2) != std::string::npos) return std::nullopt;
  return url + "/wallet/";
}

// Wallets call a hospital's port by its address in the network file, and the authority "pkg".
WalletDoor::Setting wallets_setting(const Explorer::Source& source, const Network& network, TlsCredentials hospital) {
  WalletDoor::Setting setting{std::move(hospital), network.hospitals.at(source.hospital).records, {}};
  if (!network.pkg.empty()) setting.servers["pkg"] = {network.pkg, Pkg{}};
  setting.add_newcomers = [network, folder = source.folder, known = source.genesis.committees()](auto& servers) mutable {
    known = load_epochs(folder, known).value_or(known);
    const Network now = network.of(known, {});
    for (const Seat& seat : known.newest().seats) {
      const auto found = now.hospitals.find(seat.hospital.name.value);
      if (found == now.hospitals.end()) continue;
      const HospitalPorts& ports = found->second;
      for (const std::string& address : {ports.sup, ports.med, ports.records}) servers[address] = {address, seat.hospital};
    }
  };
  setting.add_newcomers(setting.servers);
  return setting;
}

}  // namespace

void DoorOptions::declare(const Command& command) {
  const Option door = command.add_option("--door", place, "ADDRESS:PORT where everybody may look at both chains; none without it");
  const Option chain = command
                           .add_option("--door-certificate", certificate,
                                       "its certificate with those above it, PEM; a proxy in front of the door does without")
                           .needs(door);
  command.add_option("--door-key", key, "the certificate's key, PEM, if it is in a file of its own").needs(chain);
  command
      .add_option("--door-url", url, "https://NAME at which phones reach the door: it serves them the wallet, and invitations lead there")
      .needs(door);
}

Result<std::unique_ptr<PublicDoor>> PublicDoor::open(const DoorOptions& options, const Explorer::Source& source, const Network& network,
                                                     TlsCredentials hospital, const LanguageOption& words) {
  std::unique_ptr<PublicDoor> door;
  if (options.place.empty()) return door;
  auto place = place_in(options.place);
  if (!place) return words.fail(Phrase::door_wants_place, {options.place});
  if (!options.certificate.empty()) {
    place->certificate = HttpCertificate{options.certificate, options.key.empty() ? options.certificate : options.key};
  }
  door.reset(new PublicDoor(source));
  HttpService* service = &door->explorer_;
  if (!options.url.empty()) {
    const auto link = wallet_link_at(options.url);
    if (!link) return words.fail(Phrase::door_wants_url, {options.url});
    door->wallet_link_ = *link;
    service = &door->wallets_.emplace(wallets_setting(source, network, std::move(hospital)), door->explorer_, door->random_);
  }
  auto server = HttpServer::listen(*place, *service, limits_of(*place));
  if (!server) return words.fail(Phrase::door_cannot_open, {options.place, words.say(server.error())});
  door->server_ = *std::move(server);
  const std::string address = options.place.substr(0, options.place.rfind(':'));
  door->link_ = (place->certificate ? "https://" : "http://") + address + ":" + std::to_string(door->server_->port()) + "/chain";
  return door;
}

// The server's thread inherits the priority of the thread that starts it.
void PublicDoor::start() {
  std::thread([this] {
    lower_priority();
    server_->start();
  }).join();
}

// Nobody is answered any more once the server is gone.
PublicDoor::~PublicDoor() {
  if (server_) server_->stop();
  if (wallets_) wallets_->stop();
  explorer_.stop();
}

}  // namespace caduceus
