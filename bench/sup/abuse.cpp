#include "bench/sup/abuse.h"

#include "bench/sup/crowd.h"
#include "bench/sup/liar.h"
#include "core/chain/quorum_certificate.h"
#include "host/runtime/channel.h"

namespace caduceus::bench {
namespace {

using Clock = std::chrono::steady_clock;

// A hospital that is behind asks the others for blocks by their places, and the liar comes first.
constexpr std::size_t behind = 0, liar = 1, crowded = 2;

// Makes valid TIMEOUTs of views that nobody will see. A hospital verifies each one, unless it knows it.
std::vector<Frame> time_outs(const Consortium& consortium, const QuorumCertificate& high_qc, std::size_t count) {
  const auto key = consortium.genesis.committee_key(consortium.genesis.committees().newest(), consortium.key(liar));
  const NetworkId net = consortium.genesis.network();
  std::vector<Frame> frames;
  for (View view(1'000'000'000); frames.size() < count; ++view) {
    const SignaturePart part = key->sign(timeout_statement(net, view, high_qc.view));
    frames.push_back(frame_of(Channel::consensus, sup::Message(sup::Timeout{view, liar, high_qc.view, part, high_qc, {}, {}})));
  }
  return frames;
}

// Makes a part of a state that does not exist, from this number on. Its entries are small, which takes most memory.
sup::SnapshotPart invented_part(const sup::SnapshotRequest& request, std::uint64_t& number) {
  constexpr std::size_t entries = 50'000;  // almost a megabyte
  Writer content;
  for (std::size_t i = 0; i < entries; ++i) {
    const auto key = big_endian(number++);
    write(content, sup::SnapshotEntry{sup::SnapshotTrie::state, {{key.begin(), key.end()}}, {{1}}});
  }
  const auto next = big_endian(number);
  return {request.block, request.cursor, {content.take()}, {{next.begin(), next.end()}}, {}};
}

// Offers a snapshot to who asks for blocks, and gives one part after the other to who takes it.
Liar::Lies snapshot_without_end(const CommitProof& newest) {
  return {{}, [newest, number = std::uint64_t{0}](const sup::Message& heard) mutable -> std::optional<sup::Message> {
            if (std::holds_alternative<sup::FetchRequest>(heard)) return sup::SnapshotOffer{newest};
            if (const auto* const request = std::get_if<sup::SnapshotRequest>(&heard)) return invented_part(*request, number);
            return std::nullopt;
          }};
}

class Abuse {
 public:
  Abuse(Consortium& consortium, Cluster& cluster, const std::function<void(AbuseRow)>& report)
      : consortium_(consortium), cluster_(cluster), report_(report), client_(consortium, cluster) {}

  void nothing() {
    turn_off(liar);
    measure("none");
  }
  void valid_messages(std::string_view mode, std::size_t different) {
    const Liar talks(cluster_.transport_options(liar), {time_outs(consortium_, client_.newest(crowded).qc, different), {}}, others());
    measure(mode);
    CHECK(talks.connected() == others());  // the liar said nothing false
  }
  void connections() {
    const Crowd crowd(cluster_, crowded, identities());
    measure("connections");
    cluster_.kill(crowded);
    measure("connections.restart", crowded);
  }
  void snapshot() {
    turn_on(liar);
    turn_off(behind);
    static_cast<void>(client_.one_by_one(4 * kept_blocks));  // a block each
    const CommitProof newest = client_.newest(crowded);
    turn_off(liar);
    const Liar gives(cluster_.transport_options(liar), snapshot_without_end(newest), others() - 1);
    measure("snapshot", behind);
  }

 private:
  [[nodiscard]] std::size_t others() const { return cluster_.size() - 1; }
  // Returns identities that the liar's hospital could enrol.
  [[nodiscard]] std::vector<Identity> identities() const {
    std::vector<Identity> all{consortium_.world.hospital(liar).identity()};
    for (std::size_t i = liar; i < consortium_.world.doctors(); i += cluster_.size()) all.push_back(consortium_.world.doctor(i).identity());
    return all;
  }
  void turn_on(std::size_t place) {
    cluster_.start(place);
    client_.turned_on(place);
  }
  void turn_off(std::size_t place) {
    cluster_.kill(place);
    client_.turned_off(place);
  }
  // Measures a row. Starts the hospital `started` before.
  void measure(std::string_view mode, std::optional<std::size_t> started = {}) {
    cluster_.forget_most_mib();
    const auto began = Clock::now();
    if (started) turn_on(*started);
    static_cast<void>(client_.one_by_one(1));
    const double first = std::chrono::duration<double, std::milli>(Clock::now() - began).count();
    Latencies latencies = client_.one_by_one(200);
    report_({mode, std::move(latencies), first, cluster_.most_mib()});
  }

  Consortium& consortium_;
  Cluster& cluster_;
  const std::function<void(AbuseRow)>& report_;
  RealClient client_;
};

}  // namespace

void run_abuse(Consortium& consortium, Cluster& cluster, const std::function<void(AbuseRow)>& report) {
  cluster.start_all();
  Abuse abuse(consortium, cluster, report);
  abuse.nothing();
  // Needs the liar's hospital once more, as an honest one. So it comes before that hospital has said anything of late
  // views.
  abuse.snapshot();
  abuse.valid_messages("timeout.same", 1);
  abuse.valid_messages("timeout.rising", 2000);
  abuse.connections();
}

}  // namespace caduceus::bench
