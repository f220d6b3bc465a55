// Fuzzes MED: its blocks, its state, and what its nodes and their clients say to each other.
#include "core/chain/mblock_header.h"
#include "core/med/emr_index.h"
#include "core/med/query.h"
#include "core/med/state.h"
#include "test/fuzz/chains.h"
#include "test/fuzz/mutator.h"

namespace caduceus::fuzz {
namespace {

FUZZ_DECODER(mblock_header, MblockHeader) {
  CHECK(value.work() > Work());
  CHECK(value.work() + value.work() >= value.work());
  static_cast<void>(mblock_hash(value));
}

FUZZ_DECODER(signed_bundle, med::SignedBundle) {
  MedChain& chain = med_chain();
  const auto verified = chain.verifier.verify(value, chain.people.rng);
  CHECK(verified.has_value() == (value == chain.bundle || value == chain.waiting));
}

// A body under the root of a header of its own: what verifies was really signed, has one state after it, and every record in it is proven.
FUZZ_DECODER(med_body, MedBody) {
  MedChain& chain = med_chain();
  const Bytes32 root = transaction_tree(value).root();
  for (std::size_t i = 0; i < value.bundles.items.size(); ++i) {
    const auto hashes = record_hashes(value.bundles.items[i]);
    const std::size_t last = hashes.size() - 1;
    CHECK(verify(root, hashes[last], prove_record(value, i, last)));
  }
  const auto verified = chain.verifier.verify(root, value, chain.people.rng);
  const MedBody honest = chain.body();
  const bool is_signed = value.bundles == honest.bundles && value.calls == honest.calls && value.aggregate == honest.aggregate;
  const bool is_empty = value.bundles.items.empty() && value.calls.items.empty();
  CHECK(!verified || is_signed || is_empty);
  CHECK(!(value == honest) || verified);

  const auto after = [&]() -> std::optional<Bytes32> {
    med::Transition next(med::State(), {Height(1), chain.full().time, MedWorld::epoch_length});
    if (!next.apply(value)) return std::nullopt;
    return next.state().root();
  };
  const auto state = after();
  CHECK(state == after());
  CHECK(!(value == honest) || state == chain.full().state);
}

FUZZ_DECODER(pruned_body, PrunedBody) {
  const MedChain& chain = med_chain();
  CHECK(!verify(chain.full().transactions, value) || value.bundles == chain.body().bundles);
}

// What verifies under the header's root is of a record that the block has, in the bundle that the block has it in. Indices and sizes of trees
// may lie (RFC 6962 binds them by the path's shape only), what stands in the leaves may not.
FUZZ_DECODER(record_proof, RecordProof) {
  MedChain& chain = med_chain();
  const Bytes32& root = chain.full().transactions;
  const TransactionHash htxm = hash_of(value.terms);
  const auto place = chain.source.place_of(mblock_hash(chain.full()), htxm);
  if (verify(root, htxm, value).has_value()) {
    CHECK(place.has_value());
    const RecordProof proof = prove_record(chain.body(), place->bundle, place->record);
    CHECK(value.terms == proof.terms && value.bundle == proof.bundle);
    CHECK(value.in_bundle.path == proof.in_bundle.path && value.in_block.path == proof.in_block.path);
  } else {
    CHECK(!place || value != prove_record(chain.body(), place->bundle, place->record));
  }
  CHECK(!verify(root, TransactionHash{1}, value));
}

struct Index {
  Index() {
    CHECK(call(0, med::PutEntry{{{1}, 1, {Bytes(540, 7)}}}));
    CHECK(call(0, med::SetSlot{{2}, {{med_chain().people.hospital(0).identity()}}}));
    CHECK(call(1, med::PutEntry{{{1}, 1, {Bytes(540, 8)}}}));
  }
  Checked<void> call(std::size_t patient, const med::IndexOperation& operation) {
    const Identity& account = med_chain().people.patient(patient).account.identity;
    med::Transition next(state, {Height(1), Time(), MedWorld::epoch_length});
    TRY_VOID(next.apply(Call{account, state.next_call(account), {std::string(med::emr_index_name)}, {encode(operation)}, {}}));
    state = next.state();
    return {};
  }
  [[nodiscard]] std::optional<Bytes> entry(std::size_t patient, const med::EntryId& id) const {
    return state.stored(med::emr_index_name, med::index_entry_key(med_chain().people.patient(patient).account.identity.name.value, id));
  }
  [[nodiscard]] med::IndexRecord record(std::size_t patient) const {
    const auto bytes =
        state.stored(med::emr_index_name, med::index_record_key(med_chain().people.patient(patient).account.identity.name.value));
    CHECK(bytes.has_value());
    return *decode<med::IndexRecord>(*bytes);
  }
  med::State state;
};

// A patient does this to an index that has one entry and a keyslot: it is refused and leaves no trace, or does what it says and nothing else.
FUZZ_DECODER(index_operation, med::IndexOperation) {
  static const Index before;
  Index after = before;
  const bool is_done = after.call(0, value).has_value();
  CHECK(after.record(1) == before.record(1) && after.entry(1, {1}) == before.entry(1, {1}));
  if (!is_done) {
    CHECK(after.state.root() == before.state.root());
    return;
  }
  const med::IndexRecord record = after.record(0);
  if (const auto* put = std::get_if<med::PutEntry>(&value)) {
    const bool is_new = !before.entry(0, put->entry.id);
    CHECK(put->entry.version == (is_new ? 1U : 2U) && record.entries == (is_new ? 2U : 1U));
    CHECK(after.entry(0, put->entry.id) == encode(put->entry));
  } else if (const auto* taken = std::get_if<med::DeleteEntry>(&value)) {
    CHECK(before.entry(0, taken->id) && !after.entry(0, taken->id) && record.entries == 0 && record.bytes == 0);
  } else {
    CHECK(record.slot == std::get<med::SetSlot>(value) && record.entries == 1);
  }
}

// As a proof shows it to a doctor in an emergency, who then asks the holders.
FUZZ_DECODER(index_record, med::IndexRecord) { CHECK(!value.slot || !value.slot->holders.items.empty()); }

// As a proof shows them to who signs, and goes on behind the newest.
FUZZ_DECODER(used_slots, med::UsedSlots) {
  const auto newest = med::newest_of_device(value, Epoch(1), 0);
  CHECK(!newest || std::ranges::find(value.items, newest->number) != value.items.end());
}

// An honest node's peer: what `node` asks it is answered by the chain's source.
void answer_honestly(MedChain& chain, med::DrivenNode& node, med::Peer peer) {
  static const med::Peer at_source = chain.source.connect();
  for (;;) {
    std::vector<med::Message> asked;
    for (const med::Send& send : std::exchange(node.said, {})) {
      if (send.peer == peer) asked.push_back(send.message);
    }
    if (asked.empty()) return;
    for (med::Message& message : asked) {
      chain.source.said.clear();
      // Its own announcements are no business of the source, which all inputs share.
      if (std::holds_alternative<med::HeaderList>(message) || std::holds_alternative<med::Have>(message)) continue;
      chain.source.hear(at_source, std::move(message));
      for (med::Send& send : std::exchange(chain.source.said, {})) node.hear(peer, std::move(send.message));
    }
  }
}

// A peer that says this, in the middle of what it was asked for, beside an honest one: the node comes to hold what is true, bans nobody
// else, and keeps nothing that is not verified.
FUZZ_DECODER(med_message, med::Message) {
  MedChain& chain = med_chain();
  med::DrivenNode node(chain.people, chain.miner);
  node.wall = chain.source.wall;
  const med::HeaderList list{mblock_hash(chain.headers.back()), {chain.headers}};
  const med::Peer liar = node.connect();
  node.hear(liar, list);
  node.hear(liar, med::Have{{{med::id_of(chain.bundle.bundle), med::id_of(chain.call.call)}}});
  node.hear(liar, value);
  node.hear(liar, value);
  const med::Peer honest = node.connect();
  node.hear(honest, list);
  answer_honestly(chain, node, honest);
  node.wait(med::Sync::patience);  // for what the liar was asked for
  answer_honestly(chain, node, honest);
  CHECK(node.best().header == chain.headers.back());
  CHECK(!node.banned.contains(honest) && !node.is_diverged);
  for (const med::ItemId& id : node.node.pool().ids(9)) {
    CHECK(id == med::id_of(chain.bundle.bundle) || id == med::id_of(chain.call.call));
  }
}

// Whatever is asked, there is a reply.
FUZZ_DECODER(med_question, med::Asked) { static_cast<void>(encode(med_light_world().node.reply(value.question))); }

// A node that says this to whatever it is asked, beside an honest one: the client learns what is true, and nothing else.
FUZZ_DECODER(med_reply, med::Replied) {
  const MedLightWorld& world = med_light_world();
  const auto& [chain, key] = std::tie(world.node.chain, world.key);
  med::LightNet net(world.trust(), {&world.miner.genesis, 1});
  net.connect([&](const med::Question&) { return value.reply; });
  net.connect(world.node);
  net.run();
  const auto state = net.client.look_up(key);
  net.client.look_up(chain[5], hash_of(world.record.terms));
  net.run();
  net.wait(net.period);

  CHECK(net.client.headers().root().header == chain[3]);
  CHECK(net.client.headers().find(mblock_hash(chain[5])) != nullptr);
  CHECK(!net.is_split && !net.banned.contains(med::Peer(1)));
  CHECK(net.answers.size() == 2);
  for (const auto& answer : net.answers) {
    if (answer.look_up == state) {
      CHECK(std::get<0>(answer.proven) == Bytes(40, 7));
    } else {
      CHECK(std::get<RecordProof>(answer.proven) == world.record);
    }
  }
}

// What is submitted has an id, and whatever is asked there is a reply.
FUZZ_DECODER(med_request, med::ClientRequest) {
  if (const auto* submit = std::get_if<med::Submit>(&value.request)) static_cast<void>(id_of(submit->item));
  if (const auto* question = std::get_if<med::Question>(&value.request)) static_cast<void>(encode(med_light_world().node.reply(*question)));
}

// No block but the one has its header's root, and nothing but the record's proof shows where it is.
FUZZ_DECODER(med_response, med::ClientResponse) {
  const MedChain& chain = med_chain();
  if (const auto* block = std::get_if<MedBlock>(&value.response)) {
    CHECK((transaction_tree(block->body).root() == chain.full().transactions) == (block->body == chain.body()));
  } else if (const auto* place = std::get_if<med::Place>(&value.response)) {
    const TransactionHash htxm = hash_of(place->proof.terms);
    if (verify(chain.full().transactions, htxm, place->proof)) CHECK(place->proof.terms == prove_record(chain.body(), 0, 0).terms);
  }
}

}  // namespace
}  // namespace caduceus::fuzz
