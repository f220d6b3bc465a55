// Runs a consortium of one hospital, for tests of commands.
#pragma once

#include <arpa/inet.h>
#include <sys/socket.h>

#include <boost/asio/io_context.hpp>
#include <fstream>
#include <thread>

#include "client/hospital/session/hospital_folder.h"
#include "client/network/chain_reader.h"
#include "client/network/sup_client.h"
#include "core/chain/sup_signing.h"
#include "host/net/tls_transport.h"
#include "host/runtime/system.h"
#include "host/store/blob_store.h"
#include "host/store/durable_file.h"
#include "host/store/public_file.h"
#include "host/store/rocks_store.h"
#include "host/sup/sup_server.h"
#include "test/app_world.h"
#include "test/paths.h"
#include "test/store/memory_store.h"

namespace caduceus {

// OnSup is a consortium whose one hospital runs SUP, with a doctor and a patient who have enrolled.
class OnSup : public AppWorld {
 protected:
  void SetUp() override {
    AppWorld::SetUp();
    join("hospital", "h1");
    join("doctor", "dr-lee", " --hospital h1");
    join_patient("ann");
    ASSERT_EQ(caduceus("consortium new --name demo --devnet --authority " + path("authority/authority") + " --hospital " + member("h1") +
                       " --out " + path("genesis"))
                  .status,
              0);
    genesis_ = *load<sup::Genesis>(path("genesis"), "a genesis"_t);
    start_hospital();
  }
  void TearDown() override {
    loop_.stop();
    thread_.join();
    transport_.reset();
    AppWorld::TearDown();
  }

  void start_hospital() {
    MemberSecrets secrets = secrets_of("h1");
    auto server = SupServer::open(loop_, genesis_, SupMember::founder(genesis_, 0, *std::move(secrets.consensus)), store_, {});
    ASSERT_TRUE(server) << server.error().message;
    server_ = *std::move(server);
    TlsTransportOptions options;
    options.credentials = secrets.credentials();
    options.listen = "127.0.0.1:0";
    options.admits = [](const Caller& who) { return who.has_value(); };
    auto transport = start_tls_transport(loop_, std::move(options), server_->events(), random_);
    ASSERT_TRUE(transport) << transport.error().message;
    transport_ = *std::move(transport);
    server_->start(*transport_);
    thread_ = std::thread([this] { loop_.run(); });
  }
  // A dead address first: the next one is tried.
  [[nodiscard]] std::string at_genesis() const {
    return " --genesis " + path("genesis") + " --node h1=127.0.0.1:1 --node h1=" + node() + sesame();
  }
  [[nodiscard]] std::string node() const { return "127.0.0.1:" + std::to_string(transport_->port()); }
  [[nodiscard]] Outcome register_member(const std::string& name) const {
    return caduceus("register --json --dir " + path(name) + " --pkg " + address() + at_genesis());
  }
  [[nodiscard]] SupClient client(const std::string& name) const {
    auto made = SupClient::make(genesis_, secrets_of(name).credentials(), {"h1=" + node()});
    CHECK(made.has_value());
    return *std::move(made);
  }

  sup::Genesis genesis_;
  SystemRandom random_;
  store::MemoryStore store_{SupStore::columns.size()};
  boost::asio::io_context loop_;
  std::unique_ptr<SupServer> server_;
  std::unique_ptr<TlsTransport> transport_;
  std::thread thread_;
};

// The same, after all three have registered. Of the hospital's ports only SUP's is there.
class WithoutNode : public OnSup {
 protected:
  void SetUp() override {
    OnSup::SetUp();
    for (const char* name : {"h1", "dr-lee", "ann"}) ASSERT_EQ(register_member(name).status, 0);
  }
  [[nodiscard]] nlohmann::json network() const {
    return {{"hospitals", {{"h1", {{"sup", node()}, {"med", "127.0.0.1:1"}, {"records", "127.0.0.1:2"}}}}},
            {"miners", {{"m1", "127.0.0.1:3"}}},
            {"pkg", address()}};
  }
  [[nodiscard]] Result<sup::Genesis> init(const nlohmann::json& network) const {
    std::ofstream(path("network.json")) << network.dump();
    return ChainReader::init(path("dr-lee"), path("genesis"), path("network.json"));
  }
  [[nodiscard]] ChainReader reader() const {
    const auto done = init(network());
    CHECK(done.has_value());
    auto opened = ChainReader::open(path("dr-lee"), SecretBytes(as_bytes("open sesame")));
    CHECK(opened.has_value());
    return *std::move(opened);
  }
  // Signed by both, and committed.
  TransactionHash open_emergency(std::uint16_t reason) {
    const MemberSecrets doctor = secrets_of("dr-lee"), hospital = secrets_of("h1");
    const EmergencyTerms terms{EmergencyKind::open, doctor.known.identity, hospital.known.identity, random_.bytes<32>(), {}, reason,
                               wall_clock()};
    OwnNonce first = OwnNonce::draw(random_), second = OwnNonce::draw(random_);
    const EmergencyTransaction draft{terms, {first.value(), second.value()}, {}};
    const NetworkId net = genesis_.network();
    const auto one = sign_part(net, draft, std::move(first), doctor.keys.aggregate, random_);
    const auto other = sign_part(net, draft, std::move(second), hospital.keys.aggregate, random_);
    const auto outcome = client("h1").submit(*complete(draft, {*one, *other}));
    EXPECT_TRUE(outcome && std::holds_alternative<sup::Committed>(*outcome));
    return hash_of(terms);
  }
};

// ServedHospital is a hospital whose node runs and has records of a patient.
class ServedHospital : public AppWorld {
 protected:
  static constexpr Byte records = 4;  // 1.1 to 1.4, the last one the newest

  void SetUp() override {
    AppWorld::SetUp();
    join("hospital", "h1");
    ASSERT_EQ(caduceus("consortium new --devnet --name demo --authority " + path("authority/authority") + " --hospital " + member("h1") +
                       " --out " + path("genesis"))
                  .status,
              0);
    const auto at = free_addresses();
    Network network;
    network.hospitals["h1"] = {at[0], at[1], at[2]};
    network.pkg = address();
    ASSERT_TRUE(save_network(path("network.json"), network));
    const Outcome made =
        caduceus("hospital init --dir " + path("h1") + " --genesis " + path("genesis") + " --network " + path("network.json") + sesame());
    ASSERT_EQ(made.status, 0) << made.output;
    write_records();
    serve("h1");
  }
  void TearDown() override {
    node_.reset();
    AppWorld::TearDown();
  }

  void serve(const std::string& name) {
    node_.reset();
    node_ = std::make_unique<Process>(program_path() + " hospital serve --json --dir " + path(name) + sesame() + " 2>>" + path("log"));
    ASSERT_FALSE(node_->line().empty()) << run("tail -3 " + path("log")).output;
  }

 private:
  // Returns three that were free a moment ago.
  static std::vector<std::string> free_addresses() {
    std::vector<FileDescriptor> sockets;
    std::vector<std::string> addresses;
    for (int i = 0; i < 3; ++i) {
      sockets.emplace_back(::socket(AF_INET, SOCK_STREAM, 0));
      sockaddr_in address{};
      address.sin_family = AF_INET;
      address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
      socklen_t size = sizeof address;
      auto* const any = reinterpret_cast<sockaddr*>(&address);
      CHECK(::bind(sockets.back().get(), any, size) == 0 && ::getsockname(sockets.back().get(), any, &size) == 0);
      addresses.push_back("127.0.0.1:" + std::to_string(ntohs(address.sin_port)));
    }
    return addresses;
  }
  void write_records() {
    MemberSecrets secrets = secrets_of("h1");
    const HospitalKeys keys = hospital_keys(secrets);
    const HospitalFolder folder(path("h1"));
    const auto store = store::open_rocks_store(folder.records(), RecordContext::columns).value();
    const auto blobs = store::open_file_blob_store(folder.blobs()).value();
    SystemRandom random;
    auto kept = RecordStore::open(*store, *blobs, keys.records.copy(), random);
    ASSERT_TRUE(kept) << kept.error().message;
    SealedTables tables(*store, RecordContext::tables_column, keys.tables.copy(), random);
    roles::WriteSet step(tables);
    for (Byte i = 0; i < records; ++i) {
      auto writer = kept->create(Secret<Bytes32>(Bytes32{i}), 100'000, {{"text/plain"}}).value();
      ASSERT_TRUE(writer.append(Bytes(100'000, i)) && writer.commit());
      bodies_.push_back(writer.id());
      roles::HeldRecord held;
      held.patient = {Role::patient, {"ann"}, 1};
      held.place = {1, i + 1U};
      held.terms = {{Role::doctor, {"dr-lee"}, 1}, secrets.known.identity, Bytes32{i}, wall_clock() + i};
      held.body = writer.id();
      held.media_type = {"text/plain"};
      held.factor = Secret<Scalar>(Scalar(7));
      held.title.value = "note " + std::to_string(held.place.index);
      step.put(roles::held_records, {i}, held);
      step.put(roles::records_by_place, {held.patient, held.place}, {i});
    }
    ASSERT_TRUE(tables.write(step));
  }

 protected:
  std::vector<Bytes32> bodies_;
  std::unique_ptr<Process> node_;
};

}  // namespace caduceus
