#include "app/node/service_notifier.h"

#include <gtest/gtest.h>

#include <boost/asio/local/datagram_protocol.hpp>
#include <cstdlib>
#include <thread>

#include "test/temporary_folder.h"

namespace caduceus {
namespace {

TEST(service_notifier, speaks_only_when_the_loop_turns) {
  using Datagrams = boost::asio::local::datagram_protocol;
  const TemporaryFolder folder;
  const std::string path = folder.path() / "notify";
  boost::asio::io_context loop;
  Datagrams::socket systemd(loop, Datagrams::endpoint(path));
  const auto heard = [&] {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    std::string all;
    while (systemd.available() > 0) {
      std::string one(systemd.available(), ' ');
      systemd.receive(boost::asio::buffer(one));
      all.append(one).append(";");
    }
    return all;
  };
  bool is_stuck = false;
  // NOLINTBEGIN(concurrency-mt-unsafe): the test has one thread
  ::setenv("NOTIFY_SOCKET", path.c_str(), 1);
  ::setenv("WATCHDOG_USEC", "1000", 1);
  const ServiceNotifier notifier(loop, [&] { return is_stuck; });
  EXPECT_EQ(heard(), "");
  loop.run_one();
  EXPECT_EQ(heard(), "READY=1;WATCHDOG=1;");
  EXPECT_EQ(heard(), "");
  is_stuck = true;
  loop.run_one();
  EXPECT_EQ(heard(), "");
  is_stuck = false;
  loop.run_one();
  ServiceNotifier::stopping();
  ::unsetenv("NOTIFY_SOCKET");
  ::unsetenv("WATCHDOG_USEC");
  // NOLINTEND(concurrency-mt-unsafe)
  EXPECT_EQ(heard(), "WATCHDOG=1;STOPPING=1;");
}

}  // namespace
}  // namespace caduceus
