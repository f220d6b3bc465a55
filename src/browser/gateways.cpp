#include "browser/gateways.h"

#include <nlohmann/json.hpp>

#include "browser/worker.h"
#include "host/runtime/endpoints_file.h"

namespace caduceus::browser {
namespace {

std::map<std::string, std::string> relay_names;  // by the hospital's name, a space and the address
Time gateways_fetched;

}  // namespace

void offer_gateways(Wallet& wallet) {
  const roles::EndpointList held = load_endpoints(wallet.folder());
  if (held.all.items.empty()) return;
  Network network = wallet.chains().network();
  nlohmann::json gateways = nlohmann::json::array();
  relay_names.clear();
  for (const Identity& member : wallet.chains().addresses().members_from_home()) {
    const std::string& name = member.name.value;
    if (const auto* const one = held.of(member)) gateways.push_back({{"hospital", name}, {"url", one->endpoints.gateway.value}});
    for (const HospitalPort& port : hospital_ports) relay_names[name + ' ' + network.hospitals[name].*port.known] = name + port.suffix;
  }
  worker::give(worker::Gift::gateways, as_bytes(json_line(gateways)));
}

void refresh_gateways(Wallet& wallet) {
  constexpr std::uint64_t pause = 600'000;  // ms
  const std::optional<Identity>& host = wallet.chains().home();
  if (host && wallet.hospitals().is_reached(*host) && distance(gateways_fetched, wall_clock()) >= pause) {
    if (wallet.chains().addresses().refresh(wallet.hospitals(), {&*host, 1})) gateways_fetched = wall_clock();
  }
  offer_gateways(wallet);  // a member may have left, or a failed connection may have brought news
}

std::string relay_name(const Identity& hospital, const std::string& address) {
  const auto found = relay_names.find(hospital.name.value + ' ' + address);
  return found == relay_names.end() ? address : found->second;
}

}  // namespace caduceus::browser
