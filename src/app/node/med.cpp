// caduceus med: a node on the public chain, of a hospital or a miner.
#include <boost/asio/io_context.hpp>

#include "app/commands.h"
#include "app/node/med_query.h"
#include "app/node/member_options.h"
#include "app/node/serve.h"
#include "app/show.h"
#include "client/network/med_peers.h"
#include "client/network/network_file.h"
#include "host/med/med_server.h"
#include "host/store/rocks_store.h"

namespace caduceus {
namespace {

struct MedInitOptions : MemberOptions {
  std::filesystem::path genesis;
  std::string listen;
  std::vector<std::string> nodes;

  void declare(const Command& command) {
    MemberOptions::declare(command, "the hospital's or the miner's folder");
    command.add_option("--genesis", genesis, "the consortium's genesis").required();
    command.add_option("--listen", listen, "HOST:PORT where this node listens").required();
    command
        .add_option("--node", nodes,
                    "a node of MED, h2=HOST:PORT or miner:m1=HOST:PORT; those that this one is to know, which know it; itself, too")
        .required();
  }
};

// Of a miner, who finds in the network file where it listens and whom it knows.
struct MinerOptions : MemberOptions {
  std::filesystem::path genesis;
  std::filesystem::path network;

  void declare(const Command& command) {
    MemberOptions::declare(command, "the miner's folder");
    command.add_option("--genesis", genesis, "the consortium's genesis").required();
    command.add_option("--network", network, "the consortium's network file, which says where the miner listens").required();
  }
};

struct MedServeOptions : MemberOptions {
  std::size_t threads = 1;

  void declare(const Command& command) {
    MemberOptions::declare(command, "the hospital's or the miner's folder");
    command.add_option("--threads", threads, "that verify signatures").range(1, 256).shows_default();
  }
};
struct MineOptions : MedServeOptions {
  std::size_t miners = 1;
  unsigned share = 100;

  void declare(const Command& command) {
    MedServeOptions::declare(command);
    command.add_option("--mining-threads", miners, "that search for blocks").range(1, 256).shows_default();
    command.add_option("--cpu-share", share, "of a core, that each of these takes at most, in hundredths").range(1, 100).shows_default();
  }
};

// Done again with other addresses, those count.
Result<void> make_node(const MemberOptions& options, const sup::Genesis& genesis, const Member& known, const NodeConfig& config) {
  TRY_VOID(check_med_member(known, genesis));
  TRY_VOID(med_addresses(genesis, config.nodes));
  TRY_VOID(NodeFolder(options.directory, "med").make(genesis, config, IfExists::replace));
  show(options.json, {{"identity", options.say(Phrase::node_of), to_string(known.identity)},
                      {"listen", options.say(Phrase::listens_on), config.listen},
                      {"network", options.say(Phrase::network), to_hex(genesis.network())},
                      {"mblock", options.say(Phrase::first_block_of_med), to_hex(mblock_hash(genesis.first_mblock()))}});
  return {};
}

Result<void> init(const MedInitOptions& options) {
  TRY(const sup::Genesis genesis, options.load_genesis(options.genesis));
  TRY(const MemberSecrets secrets, options.open_member(Phrase::nodes_passphrase));
  return make_node(options, genesis, secrets.known, {options.listen, options.nodes});
}

Result<void> init_miner(const MinerOptions& options) {
  TRY(const sup::Genesis genesis, options.load_genesis(options.genesis));
  TRY(const Network network, load_network(options.network, genesis));
  TRY(const MemberSecrets secrets, options.open_member(Phrase::miners_passphrase));
  const Identity& self = secrets.known.identity;
  const auto own = network.miners.find(self.name.value);
  if (self.role != Role::miner || own == network.miners.end()) {
    return options.fail(Phrase::miner_listens_nowhere, {options.network.string(), to_string(self)});
  }
  return make_node(options, genesis, secrets.known, {own->second, network.med_nodes()});
}

Result<void> run_node(const MedServeOptions& options, const MineOptions* mine) {
  const NodeFolder folder(options.directory, "med");
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const NodeConfig config, folder.config());
  TRY(const MemberSecrets secrets, options.open_member(Phrase::nodes_passphrase));
  TRY_VOID(check_med_member(secrets.known, genesis));
  TRY(std::vector<PeerAddress> peers, med_peers(genesis, secrets.known.identity, config.nodes));

  TRY(const auto store, store::open_rocks_store(folder.store(), MedStore::columns));
  boost::asio::io_context loop(1);
  MedServer::Options server_options;
  server_options.threads = options.threads;
  if (mine != nullptr) server_options.mining = MedServer::Mining{secrets.known.identity, mine->miners, mine->share};
  TRY(const MedTerms terms, MedTerms::of(genesis, options.directory));
  TRY(const auto server, MedServer::open(loop, terms, identities_of(peers), *store, server_options));
  std::vector<ServedPort> listeners;
  listeners.push_back({"", {secrets.credentials(), config.listen, std::move(peers), {}, MedServer::limits(), {}}, server->events()});
  return serve_until_stopped(
      loop, std::move(listeners), [&](auto transports) { server->start(*transports[0]); },
      {{"height", options.say(Phrase::newest_block), server->node().node().chain().best().height().value()},
       {"network", options.say(Phrase::network), to_hex(genesis.network())},
       {"mining", "", mine != nullptr},
       {"", options.say(Phrase::mining), options.say(mine != nullptr ? Phrase::it_is : Phrase::it_is_not)}},
      options.json, options.spoken());
}

Result<void> serve(const MedServeOptions& options) { return run_node(options, nullptr); }
Result<void> mine(const MineOptions& options) { return run_node(options, &options); }

}  // namespace

void add_med(const Command& app) {
  const Command med = app.add_group("med", "the public chain: a node, mining, and what anybody enrolled asks a node");
  add_command<MedInitOptions>(
      med, "init", "make a hospital's or a miner's node",
      "med init --dir m1 --genesis genesis --listen 0.0.0.0:7101 --node miner:m1=m1.example:7101 --node h2=h2.example:7101 …", init);
  add_command<MedServeOptions>(med, "serve", "take part in MED, until SIGTERM", "med serve --dir h1 --passphrase-file passphrase", serve);
  add_command<MineOptions>(med, "mine", "take part, and mine, until SIGTERM",
                           "med mine --dir m1 --passphrase-file passphrase --cpu-share 25", mine);
  add_med_questions(med);
}

void add_miner(const Command& app) {
  const Command miner = app.add_group("miner", "a miner's node of the public chain");
  add_command<MinerOptions>(miner, "init", "make a miner's node, or say anew where all listen",
                            "miner init --dir m1 --genesis genesis --network network.json", init_miner);
  add_command<MineOptions>(miner, "serve", "mine, until SIGTERM", "miner serve --dir m1 --passphrase-file passphrase --cpu-share 25", mine);
  add_med_status(miner);
}

}  // namespace caduceus
