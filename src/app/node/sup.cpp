// Runs `caduceus sup`: a hospital's node on the consortium chain, and what a node is asked (submit, status, block,
// proof).
#include <boost/asio/io_context.hpp>
#include <nlohmann/json.hpp>

#include "app/commands.h"
#include "app/node/member_options.h"
#include "app/node/serve.h"
#include "app/terminal.h"
#include "client/consortium/member.h"
#include "client/network/network_file.h"
#include "client/network/node_peers.h"
#include "client/operation/command.h"
#include "core/chain/revocation.h"
#include "core/chain/sup_transaction.h"
#include "host/runtime/epoch_files.h"
#include "host/store/rocks_store.h"
#include "host/sup/sup_server.h"

namespace caduceus {
namespace {

struct SubmitOptions : QuestionOptions {
  std::filesystem::path transaction;
  void declare(const Command& command) {
    QuestionOptions::declare(command);
    command.add_option("--transaction", transaction, "The encoded transaction (docs/reference/formats.md)").required();
  }
};
struct SblockOptions : QuestionOptions {
  std::optional<std::uint64_t> height;
  void declare(const Command& command) {
    QuestionOptions::declare(command);
    command.add_option("--height", height, "The block height; by default the latest");
  }
};
struct SupProofOptions : QuestionOptions {
  std::string account;
  std::string hospital;
  std::string doctor;
  void declare(const Command& command) {
    QuestionOptions::declare(command);
    const auto of_account = command.add_option("--account", account, "The account to verify, as hospital:NAME or doctor:NAME");
    const auto by = command.add_option("--hospital", hospital, "The hospital whose revocation list to check").excludes(of_account);
    command.add_option("--doctor", doctor, "The doctor to look for on that list").needs(by);
  }
};

// Of the first version: later ones come with the renewal of keys.
Identity member(Role role, const std::string& name) { return {role, {name}, 1}; }

template <class T>
Result<T> expect(const LanguageOption& words, sup::Reply reply) {
  if (auto* const wanted = std::get_if<T>(&reply)) return std::move(*wanted);
  if (const auto* const refusal = std::get_if<Refusal>(&reply)) {
    return words.fail(Phrase::refused_in_words, {words.say(Phrase::node_refuses), in_words(language_of(words.language), *refusal)});
  }
  return words.fail(Phrase::node_answers_otherwise);
}

Result<void> sup_submit(const SubmitOptions& options) {
  TRY(const auto transaction, load<SupTransaction>(options.transaction, "a SUP transaction"));
  TRY(QueryContext asker, options.open());
  TRY(const auto outcome, asker.client.submit(transaction));
  if (const auto* const refusal = std::get_if<Refusal>(&outcome)) {
    return options.fail(Phrase::refused_in_words, {options.say(Phrase::sup_refused_it), in_words(language_of(options.language), *refusal)});
  }
  const auto& committed = std::get<sup::Committed>(outcome);
  show(options.json, {{"transaction", options.say(Phrase::the_transaction), to_hex(hash_of(transaction))},
                      {"height", options.say(Phrase::in_block_of_height), committed.height.value()},
                      {"time", options.say(Phrase::its_time), committed.time}});
  return {};
}

Result<void> sup_status(const QuestionOptions& options) {
  TRY(QueryContext asker, options.open());
  TRY(sup::Reply reply, asker.client.ask(sup::AskStatus{}));
  TRY(const sup::Status status, expect<sup::Status>(options, std::move(reply)));
  if (status.net != asker.genesis.network()) return options.fail(Phrase::node_of_other_network, {to_hex(status.net)});
  std::vector<std::string> connected;
  TRY_VOID(asker.client.reach(epoch_of(status.view)));
  const std::vector<Seat>& seats = asker.client.committees().at(epoch_of(status.view)).seats;
  for (const sup::Place place : status.connected.items) {
    if (place < seats.size()) connected.push_back(seats[place].hospital.name.value);
  }
  show(options.json, {{"network", options.say(Phrase::network), to_hex(status.net)},
                      {"place", options.say(Phrase::place_on_committee), status.place},
                      {"epoch", options.say(Phrase::seat_epoch), epoch_of(status.view)},
                      {"view", options.say(Phrase::sup_view), status.view.value()},
                      {"height", options.say(Phrase::newest_block), status.height.value()},
                      {"block", options.say(Phrase::its_hash), to_hex(status.newest)},
                      {"time", options.say(Phrase::its_time), status.time},
                      {"state", options.say(Phrase::state_root), to_hex(status.roots.state)},
                      {"revocations", options.say(Phrase::revocation_root), to_hex(status.roots.revocations)},
                      {"anchor", options.say(Phrase::anchored_mblock), to_hex(status.roots.anchor)},
                      {"anchor_height", options.say(Phrase::its_height), status.roots.anchor_height.value()},
                      {"first", options.say(Phrase::oldest_block), status.first.value()},
                      {"pooled", options.say(Phrase::items_that_wait), status.pooled},
                      {"connected", options.say(Phrase::connected_to), connected}});
  return {};
}

std::string_view kind_of(const SupTransaction& transaction) {
  constexpr std::array<std::string_view, 8> kinds{"tx_ur",  "tx_qr",          "tx_dispute", "tx_answer",
                                                  "tx_reg", "tx_reg.patient", "tx_member",  "tx_custody"};
  static_assert(std::variant_size_v<SupTransaction> == kinds.size());
  return kinds.at(transaction.index());
}

Result<void> sup_block(const SblockOptions& options) {
  TRY(QueryContext asker, options.open());
  std::optional<Height> height;
  if (options.height) height = Height(*options.height);
  TRY(sup::Reply reply, asker.client.ask(sup::AskBlock{height}));
  TRY(const SupBlock block, expect<SupBlock>(options, std::move(reply)));
  const auto body = decode_body(block.body.value);
  if (const auto good = block.check(); !good) return options.refuse(Phrase::nodes_block, good.error());
  if (!body) return options.refuse(Phrase::nodes_block, body.error());
  nlohmann::json transactions = nlohmann::json::array();
  std::vector<std::string> lines;
  for (const SupTransaction& one : body->transactions.items) {
    const std::string hash = to_hex(hash_of(one));
    transactions.push_back({{"kind", kind_of(one)}, {"transaction", hash}});
    lines.push_back(std::string(kind_of(one)) + " " + hash);
  }
  const SupHeader& header = block.header;
  show(options.json, {{"height", options.say(Phrase::block_height), header.height.value()},
                      {"block", options.say(Phrase::its_hash), to_hex(block_hash(header))},
                      {"parent", options.say(Phrase::block_before), to_hex(header.parent())},
                      {"view", options.say(Phrase::sup_view), header.view.value()},
                      {"time", options.say(Phrase::its_time), header.time},
                      {"state", options.say(Phrase::state_root), to_hex(header.roots.state)},
                      {"revocations", options.say(Phrase::revocation_root), to_hex(header.roots.revocations)},
                      {"transactions", "", transactions},
                      {"", options.say(Phrase::transactions_in_it), lines},
                      {"evidence", options.say(Phrase::evidence_in_it), body->evidence.items.size()},
                      {"observed", options.say(Phrase::observed_mblocks), body->observed.items.size()}});
  return {};
}

Result<void> prove_revocation(const SupProofOptions& options, SupClient& client) {
  const Bytes32 key = revocation_key(member(Role::hospital, options.hospital), member(Role::doctor, options.doctor));
  TRY(const Proven proven, client.prove({sup::SnapshotTrie::revocations, {Bytes(key.begin(), key.end())}}, Height(0)));
  show(options.json, {{"hospital", options.say(Phrase::hospital), options.hospital},
                      {"doctor", options.say(Phrase::doctor), options.doctor},
                      {"revoked", "", proven.value.has_value()},
                      {"", options.say(Phrase::on_revocation_list), options.say(proven.value ? Phrase::it_is : Phrase::it_is_not)},
                      {"height", options.say(Phrase::as_of_block), proven.height.value()},
                      {"time", options.say(Phrase::its_time), proven.time}});
  return {};
}

Result<void> sup_proof(const SupProofOptions& options) {
  const auto colon = options.account.find(':');
  const std::string role = options.account.substr(0, colon);
  const bool is_account = colon != std::string::npos && (role == "hospital" || role == "doctor");
  if (!is_account && options.doctor.empty()) return options.fail(Phrase::proof_of_what);
  TRY(QueryContext asker, options.open());
  if (!is_account) return prove_revocation(options, asker.client);
  const Identity whose = member(role == "hospital" ? Role::hospital : Role::doctor, options.account.substr(colon + 1));
  TRY(const Proven proven, asker.client.prove({sup::SnapshotTrie::state, {sup::StateKey::account(whose)}}, Height(0)));
  std::vector<Shown> shown{{"identity", options.say(Phrase::whose_identity), to_string(whose)},
                           {"account", "", proven.value.has_value()},
                           {"", options.say(Phrase::has_account), options.say(proven.value ? Phrase::it_is : Phrase::it_is_not)},
                           {"height", options.say(Phrase::as_of_block), proven.height.value()},
                           {"time", options.say(Phrase::its_time), proven.time}};
  if (proven.value) {
    const auto account = decode<sup::Account>(*proven.value);
    if (!account) return options.refuse(Phrase::unreadable_account, account.error());
    shown.push_back({"opened", options.say(Phrase::opened_in_block), account->opened.value()});
    shown.push_back({"public_point", options.say(Phrase::public_key), to_hex(encode(account->public_point))});
    shown.push_back({"hospital", options.say(Phrase::belongs_to), to_string(account->hospital)});
  }
  show(options.json, shown);
  return {};
}

struct SupInitOptions : MemberOptions {
  std::filesystem::path genesis;
  std::string listen;
  std::vector<std::string> nodes;

  void declare(const Command& command) {
    MemberOptions::declare(command, "The hospital's data directory");
    command.add_option("--genesis", genesis, "The consortium's genesis file").required();
    command.add_option("--listen", listen, "The HOST:PORT to listen on").required();
    command.add_option("--node", nodes, "A hospital's node, as h2=HOST:PORT; list all of them, including this one").required();
  }
};

struct SupServeOptions : MemberOptions {
  std::size_t threads = 1;
  std::uint64_t keep_blocks = 0;

  void declare(const Command& command) {
    MemberOptions::declare(command, "The hospital's data directory");
    command.add_option("--threads", threads, "The number of threads that verify signatures").range(1, 256).shows_default();
    command.add_option("--keep-blocks", keep_blocks, "How many recent blocks to keep; all by default. The state is never pruned")
        .range(std::uint64_t{1}, ~std::uint64_t{0});
  }
};

Result<void> init_sup(const SupInitOptions& options) {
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

Result<void> serve_sup(const SupServeOptions& options) {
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

void add_sup_questions(const Command& sup) {
  add_command<SubmitOptions>(sup, "submit", "Submit a transaction and wait until it is committed",
                             "sup submit --dir h1 --transaction tx --json", sup_submit);
  add_command<QuestionOptions>(sup, "status", "Show a node's block height and connected peers", "sup status --dir h1 --json", sup_status);
  add_command<SblockOptions>(sup, "block", "Show a committed block", "sup block --dir h1 --height 5 --json", sup_block);
  add_command<SupProofOptions>(sup, "proof", "Verify an account or a revocation against the latest committed block",
                               "sup proof --dir h1 --hospital h1 --doctor dr-lee.h1", sup_proof);
}

}  // namespace

void add_sup(const Command& app) {
  const Command sup = app.add_group("sup", "Run or query a node of the consortium chain (SUP)");
  add_command<SupInitOptions>(
      sup, "init", "Set up a hospital's SUP node",
      "sup init --dir h1 --genesis genesis --listen 0.0.0.0:7001 --node h1=h1.example:7001 --node h2=h2.example:7001 …", init_sup);
  add_command<SupServeOptions>(sup, "serve", "Run the SUP node until stopped", "sup serve --dir h1 --passphrase-file passphrase",
                               serve_sup);
  add_sup_questions(sup);
}

}  // namespace caduceus
