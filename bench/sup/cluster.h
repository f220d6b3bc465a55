// Runs hospitals as processes of their own on this machine, connected by TLS, and counts their cryptography. They use
// the loopback, unless `addresses` says otherwise.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <filesystem>
#include <functional>

#include "core/chain/committee.h"
#include "host/net/client.h"
#include "host/net/tls_transport.h"
#include "test/node/consortium.h"

namespace caduceus::bench {

// CryptoCounts are the calls so far, of all processes. They lie in memory that the processes share.
struct CryptoCounts {
  std::atomic<std::uint64_t> signs, products, claims, additions;

  void reset() { signs = products = claims = additions = 0; }
};

// Counts what a committee was asked: the cryptography that a run could not do without.
class CountedCommittee final : public Committee {
 public:
  CountedCommittee(const Committee& committee, CryptoCounts& counts) : committee_(committee), counts_(counts) {}

  [[nodiscard]] std::uint16_t size() const override { return committee_.size(); }
  [[nodiscard]] Checked<void> verify(std::span<const Claim> claims) const override {
    if (!claims.empty()) ++counts_.products;
    counts_.claims += claims.size();
    return committee_.verify(claims);
  }
  [[nodiscard]] Checked<SignaturePart> sum(std::span<const SignaturePart> parts) const override {
    ++counts_.additions;
    return committee_.sum(parts);
  }

 private:
  const Committee& committee_;
  CryptoCounts& counts_;
};

class CountedKey final : public CommitteeKey {
 public:
  CountedKey(const CommitteeKey& key, CryptoCounts& counts) : key_(key), counts_(counts) {}
  [[nodiscard]] SignaturePart sign(ByteView statement) const override {
    ++counts_.signs;
    return key_.sign(statement);
  }

 private:
  const CommitteeKey& key_;
  CryptoCounts& counts_;
};

class Cluster {
 public:
  enum class Mode : std::uint8_t { order, real };

  struct Options {
    Mode mode = Mode::order;
    std::filesystem::path folder;  // for the stores of real hospitals
    std::uint64_t kept_blocks = ~std::uint64_t{0};
    // Says where each hospital listens. If it is empty, they listen on the loopback.
    std::vector<std::string> addresses;
    // Is called in a hospital's process before anything else, to move the process to where its address is.
    std::function<void(std::size_t place)> before_it_runs;
  };

  // Starts no hospital yet. A process of its own, without any threads, starts the hospitals. REQUIRES: this process has
  // no threads yet.
  Cluster(const Consortium& consortium, const Options& options);
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;
  ~Cluster();  // kills all hospitals

  void start_all();
  void start(std::size_t place);
  void kill(std::size_t place);  // by SIGKILL; the process is gone when this returns
  [[nodiscard]] bool is_running(std::size_t place) const { return processes_[place] != 0; }
  [[nodiscard]] std::size_t size() const { return processes_.size(); }

  // Connects as this member. Failure: as Client::connect().
  [[nodiscard]] Result<Client> try_connect(std::size_t place, const Identity& as) const;
  // Connects as this member, and waits until the hospital is there.
  [[nodiscard]] Client connect(std::size_t place, const Identity& as) const;
  // Returns the options by which this hospital is one of the network, whoever runs it.
  [[nodiscard]] TlsTransportOptions transport_options(std::size_t place) const;
  [[nodiscard]] const std::string& address(std::size_t place) const { return addresses_[place]; }

  // Returns the processor time of all hospitals since they began.
  [[nodiscard]] double cpu_seconds() const;
  // Returns the most memory that one of the running hospitals had at one time, since it began or forget_most_mib().
  [[nodiscard]] double most_mib() const;
  void forget_most_mib() const;
  [[nodiscard]] CryptoCounts& counts() const { return *counts_; }

 private:
  [[noreturn]] void spawn(int control) const;
  [[noreturn]] void run(std::size_t place) const;

  const Consortium& consortium_;
  Options options_;
  CryptoCounts* counts_;  // in memory that the processes share
  std::vector<std::string> addresses_;
  pid_t spawner_;
  int control_;  // to the spawner: a place to start; from it: the process
  std::vector<pid_t> processes_;
};

}  // namespace caduceus::bench
