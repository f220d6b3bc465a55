// Serves the wallet that runs in a patient's browser, and passes its sealed frames on (docs/protocol.md §11). It keeps
// nothing of anybody, and reaches only the servers that it was told of.
//
//   GET  /wallet/…               the pages and the module
//   GET  /wallet/hospital.json   where a lost wallet's backup is asked for first
//   POST /wallet/relay?to=NAME   a frame for that server; its frame comes back, or status 503
#pragma once

#include "explorer/rate_limits.h"
#include "explorer/relay.h"
#include "http/http_server.h"

namespace caduceus {

class WalletDoor final : public HttpService {
 public:
  struct Server {
    std::string address;
    Subject subject;
  };
  struct Setting {
    TlsCredentials hospital;
    std::string records;  // the address of its records port
    std::map<std::string, Server> servers;  // by the names that wallets call them
    // Adds the servers of hospitals that have joined since. It is called when a wallet names one that is not known.
    std::function<void(std::map<std::string, Server>&)> add_newcomers{};
  };
  // `others` gets what is not below /wallet. REQUIRES: it outlives the door.
  WalletDoor(Setting setting, HttpService& others, Rng& rng);

  // Ends all connections to servers. What waits is never answered. REQUIRES: no request comes any more.
  void stop() { relays_.clear(); }

  [[nodiscard]] tl::expected<std::uint64_t, HttpResponse> admit(HttpRequest& request) override;
  void serve(HttpRequest request, std::function<void(HttpResponse)> answer) override;
  [[nodiscard]] HttpResponse refuse(const HttpRequest& request, unsigned status) override { return others_.refuse(request, status); }

 private:
  void pass_on(const HttpRequest& request, const std::function<void(HttpResponse)>& answer);

  Setting setting_;
  HttpService& others_;
  RateLimits limits_;
  Bytes32 salt_;  // keeps browsers' addresses from the servers
  std::map<std::string, DoorRelay> relays_;
};

}  // namespace caduceus
