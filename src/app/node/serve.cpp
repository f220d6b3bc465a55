#include "app/node/serve.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <csignal>

#include "app/show.h"
#include "host/runtime/door_sessions.h"
#include "host/runtime/system_random.h"

namespace caduceus {

Result<void> serve_until_stopped(boost::asio::io_context& loop, std::vector<ServedPort> listeners,
                                 const std::function<void(std::span<const std::unique_ptr<TlsTransport>>)>& start,
                                 const std::vector<Shown>& shown, bool json, Language language) {
  constexpr std::size_t most_later_peers = 4096;  // hospitals that join while the process runs
  SystemRandom random;
  std::vector<Shown> all;
  std::vector<std::unique_ptr<TlsTransport>> transports;
  for (ServedPort& one : listeners) {
    all.push_back({one.name + "listen", say(language, Phrase::listens_on), one.options.listen});
    if (!one.options.admits) one.options.admits = [](const Caller& caller) { return caller && std::holds_alternative<Identity>(*caller); };
    one.options.limits.later_peers = most_later_peers;
    TRY(auto transport, start_port(loop, std::move(one.options), one.events, random));
    all.push_back({one.name + "port", say(language, Phrase::its_port), transport->port()});
    transports.push_back(std::move(transport));
  }
  start(transports);

  boost::asio::signal_set signals(loop, SIGINT, SIGTERM);
  signals.async_wait([&](const boost::system::error_code& /*error*/, int /*signal*/) {
    for (const auto& transport : transports) transport->stop();
    loop.stop();
  });
  all.insert(all.end(), shown.begin(), shown.end());
  show(json, all);
  loop.run();
  return {};
}

}  // namespace caduceus
