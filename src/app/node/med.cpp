// Runs `caduceus med` and `caduceus miner`: a node on the public chain, of a hospital or a miner, and what a node is
// asked (status, block, tx, proof).
#include <boost/asio/io_context.hpp>

#include "app/commands.h"
#include "app/node/member_options.h"
#include "app/node/serve.h"
#include "app/terminal.h"
#include "client/consortium/member.h"
#include "client/network/network_file.h"
#include "client/network/node_client.h"
#include "client/network/node_peers.h"
#include "client/operation/command.h"
#include "core/med/pow.h"
#include "core/med/query.h"
#include "host/med/med_server.h"
#include "host/med/med_service.h"
#include "host/store/rocks_store.h"

namespace caduceus {
namespace {

struct ItemOptions : QuestionOptions {
  std::filesystem::path item;
  void declare(const Command& command) {
    QuestionOptions::declare(command);
    command.add_option("--item", item, "The encoded bundle, call or evidence (docs/reference/formats.md)").required();
  }
};
struct MblockOptions : QuestionOptions {
  std::optional<std::uint64_t> height;
  void declare(const Command& command) {
    QuestionOptions::declare(command);
    command.add_option("--height", height, "The block height; by default the latest");
  }
};
struct RecordProofOptions : QuestionOptions {
  std::string record;
  void declare(const Command& command) {
    QuestionOptions::declare(command);
    command.add_option("--record", record, "The record's id on MED (htxM), in hexadecimal").required();
  }
};

// Returns the reply of the kind that the request asks for. Errors: none, a refusal, another kind.
template <class T>
Result<T> ask(const QueryOptions::Opened& opened, med::Request request) {
  constexpr std::chrono::seconds patience{30};
  const auto fail = [&](Phrase phrase, std::initializer_list<std::string> with = {}) {
    return failure(say(opened.language, phrase, with));
  };
  TRY(std::vector<PeerAddress> nodes, med_addresses(opened.genesis, opened.nodes));
  if (opened.member.known.authority != opened.genesis.authority) return fail(Phrase::other_authority);
  NodeClient client(opened.member.credentials(), std::move(nodes), most_med_frame);
  TRY(auto answer, client.ask<med::ClientResponse>(med::ClientRequest{0, std::move(request)}, patience));
  if (auto* const wanted = std::get_if<T>(&answer.response)) return std::move(*wanted);
  if (const auto* const refusal = std::get_if<Refusal>(&answer.response)) {
    return fail(Phrase::refused_in_words, {say(opened.language, Phrase::node_refuses), in_words(opened.language, *refusal)});
  }
  return fail(Phrase::node_answers_otherwise);
}

Result<void> med_status(const QuestionOptions& options) {
  TRY(const QueryOptions::Opened opened, options.open("med"));
  TRY(const med::Status status, ask<med::Status>(opened, med::AskStatus{}));
  if (status.net != opened.genesis.network()) return options.fail(Phrase::node_of_other_network, {to_hex(status.net)});
  std::vector<std::string> connected;
  connected.reserve(status.connected.items.size());
  for (const Identity& one : status.connected.items) connected.push_back(to_string(one));
  show(options.json, {{"network", options.say(Phrase::network), to_hex(status.net)},
                      {"height", options.say(Phrase::newest_block), status.height.value()},
                      {"block", options.say(Phrase::its_hash), to_hex(status.best)},
                      {"time", options.say(Phrase::its_time), status.time},
                      {"target", options.say(Phrase::next_target), to_hex(status.target)},
                      {"headers", options.say(Phrase::best_header), status.headers.value()},
                      {"anchor", options.say(Phrase::anchored_mblock), to_hex(status.anchor)},
                      {"anchor_height", options.say(Phrase::its_height), status.anchor_height.value()},
                      {"pooled", options.say(Phrase::items_that_wait), status.pooled},
                      {"connected", options.say(Phrase::connected_to), connected}});
  return {};
}

Result<void> med_block(const MblockOptions& options) {
  TRY(const QueryOptions::Opened opened, options.open("med"));
  std::optional<Height> height;
  if (options.height) height = Height(*options.height);
  TRY(const MedBlock block, ask<MedBlock>(opened, med::AskBlock{height}));
  const MblockHeader& header = block.header;
  if (header.height != Height(0) && transaction_tree(block.body).root() != header.transactions) {
    return options.refuse(Phrase::nodes_block, Reject::mblock_transactions);
  }
  std::size_t records = 0;
  for (const Bundle& bundle : block.body.bundles.items) records += bundle.records();
  show(options.json, {{"height", options.say(Phrase::block_height), header.height.value()},
                      {"block", options.say(Phrase::its_hash), to_hex(mblock_hash(header))},
                      {"previous", options.say(Phrase::block_before), to_hex(header.previous)},
                      {"time", options.say(Phrase::its_time), header.time},
                      {"target", options.say(Phrase::block_target), to_hex(header.target)},
                      {"miner", options.say(Phrase::block_miner), to_string(header.miner)},
                      {"transactions", options.say(Phrase::transaction_root), to_hex(header.transactions)},
                      {"state", options.say(Phrase::state_root), to_hex(header.state)},
                      {"bundles", options.say(Phrase::bundles_in_it), block.body.bundles.items.size()},
                      {"records", options.say(Phrase::records_in_them), records},
                      {"calls", options.say(Phrase::calls_in_it), block.body.calls.items.size()},
                      {"evidence", options.say(Phrase::slot_evidence), block.body.evidence.items.size()}});
  return {};
}

Result<void> med_submit(const ItemOptions& options) {
  TRY(const auto item, load<med::Item>(options.item, "a MED bundle, call or evidence", most_med_request));
  TRY(const QueryOptions::Opened opened, options.open("med"));
  TRY(const med::Taken taken, ask<med::Taken>(opened, med::Submit{item}));
  constexpr std::array<std::string_view, 3> kinds{"bundle", "call", "evidence"};
  show(options.json, {{"kind", options.say(Phrase::taken_for_block), kinds.at(static_cast<std::size_t>(taken.id.kind))},
                      {"id", options.say(Phrase::its_hash), to_hex(taken.id.hash)}});
  return {};
}

Result<void> med_proof(const RecordProofOptions& options) {
  const auto bytes = from_hex(options.record);
  const auto htxm = bytes ? decode<TransactionHash>(*bytes) : reject(Reject::too_short);
  if (!htxm) return options.fail(Phrase::no_htxm, {options.record});
  TRY(const QueryOptions::Opened opened, options.open("med"));
  TRY(const med::Place place, ask<med::Place>(opened, med::AskPlace{*htxm}));
  const MblockHash hash = mblock_hash(place.header);
  if (!med::meets_target(hash, place.header.target)) return options.refuse(Phrase::nodes_block, Reject::mblock_work);
  if (const auto good = verify(place.header.transactions, *htxm, place.proof); !good) {
    return options.refuse(Phrase::nodes_proof, good.error());
  }
  show(options.json, {{"record", options.say(Phrase::the_record), to_hex(*htxm)},
                      {"doctor", options.say(Phrase::written_by), to_string(place.proof.terms.doctor)},
                      {"hospital", options.say(Phrase::hospital), to_string(place.proof.terms.hospital)},
                      {"written", options.say(Phrase::written_at), place.proof.terms.written},
                      {"height", options.say(Phrase::proved_in_block), place.header.height.value()},
                      {"block", options.say(Phrase::its_hash), to_hex(hash)},
                      {"above", options.say(Phrase::blocks_on_top), place.above},
                      {"final", "", place.is_final},
                      {"", options.say(Phrase::is_anchored), options.say(place.is_final ? Phrase::it_is : Phrase::it_is_not)}});
  return {};
}

struct MedInitOptions : MemberOptions {
  std::filesystem::path genesis;
  std::string listen;
  std::vector<std::string> nodes;

  void declare(const Command& command) {
    MemberOptions::declare(command, "The hospital's or miner's data directory");
    command.add_option("--genesis", genesis, "The consortium's genesis file").required();
    command.add_option("--listen", listen, "The HOST:PORT to listen on").required();
    command
        .add_option("--node", nodes,
                    "A MED node, as h2=HOST:PORT or miner:m1=HOST:PORT; list this node and its peers, which must list it too")
        .required();
  }
};

// Of a miner, who finds in the network file where it listens and whom it knows.
struct MinerOptions : MemberOptions {
  std::filesystem::path genesis;
  std::filesystem::path network;

  void declare(const Command& command) {
    MemberOptions::declare(command, "The miner's data directory");
    command.add_option("--genesis", genesis, "The consortium's genesis file").required();
    command.add_option("--network", network, "The network file, with the addresses of all hospitals and miners, including this one")
        .required();
  }
};

struct MedServeOptions : MemberOptions {
  std::uint64_t keep_med_blocks = 0;
  std::size_t threads = 1;

  void declare(const Command& command) {
    MemberOptions::declare(command, "The hospital's or miner's data directory");
    command.add_option("--threads", threads, "The number of threads that verify signatures").range(1, 256).shows_default();
    command
        .add_option("--keep-med-blocks", keep_med_blocks,
                    "How many final MED blocks to keep whole; all by default. Records in older blocks can still be proven")
        .range(std::uint64_t{1}, ~std::uint64_t{0});
  }
};
struct MineOptions : MedServeOptions {
  std::size_t miners = 1;
  unsigned share = 100;

  void declare(const Command& command) {
    MedServeOptions::declare(command);
    command.add_option("--mining-threads", miners, "The number of mining threads").range(1, 256).shows_default();
    command.add_option("--cpu-share", share, "The maximum percentage of a core that each mining thread uses").range(1, 100).shows_default();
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

Result<void> init_med(const MedInitOptions& options) {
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
  if (options.keep_med_blocks > 0) server_options.kept_bodies = options.keep_med_blocks;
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

Result<void> serve_med(const MedServeOptions& options) { return run_node(options, nullptr); }
Result<void> mine(const MineOptions& options) { return run_node(options, &options); }

void add_med_status(const Command& parent) {
  add_command<QuestionOptions>(parent, "status", "Show a node's block height and connected peers",
                               parent.description().name + " status --dir h1 --json", med_status);
}

void add_med_questions(const Command& med) {
  add_med_status(med);
  add_command<MblockOptions>(med, "block", "Show a block of a node's chain", "med block --dir h1 --height 5 --json", med_block);
  add_command<ItemOptions>(med, "tx", "Submit a bundle, call or evidence for mining", "med tx --dir h1 --item bundle --json", med_submit);
  add_command<RecordProofOptions>(med, "proof", "Verify that a record is in a block", "med proof --dir h1 --record 3f…", med_proof);
}

}  // namespace

void add_med(const Command& app) {
  const Command med = app.add_group("med", "Run or query a node of the public chain (MED)");
  add_command<MedInitOptions>(
      med, "init", "Set up a hospital's or miner's MED node",
      "med init --dir m1 --genesis genesis --listen 0.0.0.0:7101 --node miner:m1=m1.example:7101 --node h2=h2.example:7101 …", init_med);
  add_command<MedServeOptions>(med, "serve", "Run the MED node until stopped", "med serve --dir h1 --passphrase-file passphrase",
                               serve_med);
  add_command<MineOptions>(med, "mine", "Run the MED node and mine blocks until stopped",
                           "med mine --dir m1 --passphrase-file passphrase --cpu-share 25", mine);
  add_med_questions(med);
}

void add_miner(const Command& app) {
  const Command miner = app.add_group("miner", "Run a miner of the public chain (MED)");
  add_command<MinerOptions>(miner, "init", "Set up a miner's node, or update its network addresses",
                            "miner init --dir m1 --genesis genesis --network network.json", init_miner);
  add_command<MineOptions>(miner, "serve", "Mine blocks until stopped", "miner serve --dir m1 --passphrase-file passphrase --cpu-share 25",
                           mine);
  add_med_status(miner);
}

}  // namespace caduceus
