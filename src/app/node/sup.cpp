// caduceus sup: a hospital's node on the consortium chain.
#include <boost/asio/io_context.hpp>

#include "app/commands.h"
#include "app/node/member_options.h"
#include "app/node/serve.h"
#include "app/node/sup_member.h"
#include "app/node/sup_query.h"
#include "app/show.h"
#include "client/network/node_folder.h"
#include "client/network/sup_peers.h"
#include "host/runtime/epoch_files.h"
#include "host/store/rocks_store.h"
#include "host/sup/sup_server.h"

namespace caduceus {
namespace {

struct SupInitOptions : MemberOptions {
  std::filesystem::path genesis;
  std::string listen;
  std::vector<std::string> nodes;

  void declare(const Command& command) {
    MemberOptions::declare(command, "the hospital's folder");
    command.add_option("--genesis", genesis, "the consortium's genesis").required();
    command.add_option("--listen", listen, "HOST:PORT where this node listens").required();
    command.add_option("--node", nodes, "where a hospital's node is, h2=HOST:PORT; all of them, this one too").required();
  }
};

struct SupServeOptions : MemberOptions {
  std::size_t threads = 1;
  std::uint64_t keep_blocks = 0;

  void declare(const Command& command) {
    MemberOptions::declare(command, "the hospital's folder");
    command.add_option("--threads", threads, "that verify signatures").range(1, 256).shows_default();
    command.add_option("--keep-blocks", keep_blocks, "how many of the newest blocks stay on disk; all by default. The state always stays")
        .range(std::uint64_t{1}, ~std::uint64_t{0});
  }
};

Result<void> init(const SupInitOptions& options) {
  TRY(const sup::Genesis genesis, options.load_genesis(options.genesis));
  TRY(const MemberSecrets secrets, options.open_member(Phrase::hospitals_passphrase));
  TRY_VOID(check_sup_member(secrets, genesis));
  TRY(const CommitteeChain committees, load_epochs(options.directory, genesis.committees()));
  TRY_VOID(sup_peers(genesis, committees, secrets.known.identity, options.nodes));
  const sup::Place place = committees.newest().place_of(secrets.known.identity).value_or(committees.newest().committee->size());
  TRY_VOID(NodeFolder(options.directory, "sup").make(genesis, {options.listen, options.nodes}));
  show(options.json, {{"identity", options.say(Phrase::hospital), to_string(secrets.known.identity)},
                      {"place", options.say(Phrase::place_on_committee), place},
                      {"network", options.say(Phrase::network), to_hex(genesis.network())}});
  return {};
}

Result<void> serve(const SupServeOptions& options) {
  const NodeFolder folder(options.directory, "sup");
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const NodeConfig config, folder.config());
  TRY(const SecretBytes passphrase, options.passphrase.read(options.say(Phrase::hospitals_passphrase)));
  TRY(MemberSecrets secrets, MemberFolder(options.directory).open(passphrase));
  TRY_VOID(check_sup_member(secrets, genesis));
  TRY(const CommitteeChain committees, load_epochs(options.directory, genesis.committees()));
  TRY(std::vector<PeerAddress> peers, sup_peers(genesis, committees, secrets.known.identity, config.nodes));

  TRY(const auto store, store::open_rocks_store(folder.store(), SupStore::columns));
  boost::asio::io_context loop(1);
  const SupServer::Options server_options{options.threads, options.keep_blocks == 0 ? ~std::uint64_t{0} : options.keep_blocks};
  TRY(const auto server,
      SupServer::open(loop, genesis, sup_member(options.directory, secrets, passphrase, committees, peers), *store, server_options));
  secrets.consensus.reset();
  std::vector<ServedPort> listeners;
  listeners.push_back({"", {secrets.credentials(), config.listen, std::move(peers), {}, {}, {}}, server->events()});
  return serve_until_stopped(
      loop, std::move(listeners), [&](auto transports) { server->start(*transports[0]); },
      {{"height", options.say(Phrase::newest_block), server->node().replica().committed().height().value()},
       {"network", options.say(Phrase::network), to_hex(genesis.network())}},
      options.json, options.spoken());
}

}  // namespace

void add_sup(const Command& app) {
  const Command sup = app.add_group("sup", "the consortium chain: a hospital's node, and what anybody enrolled asks it");
  add_command<SupInitOptions>(
      sup, "init", "make a hospital's node",
      "sup init --dir h1 --genesis genesis --listen 0.0.0.0:7001 --node h1=h1.example:7001 --node h2=h2.example:7001 …", init);
  add_command<SupServeOptions>(sup, "serve", "take part in SUP, until SIGTERM", "sup serve --dir h1 --passphrase-file passphrase", serve);
  add_sup_questions(sup);
}

}  // namespace caduceus
