#include "test/sim/med_node.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/med/pow.h"
#include "test/med_nodes.h"
#include "test/sim/med_cluster.h"

namespace caduceus::sim {

MedDisk::MedDisk(const MblockHeader& genesis) : final_{genesis}, final_heights_{{mblock_hash(genesis), Height(0)}} {}

void MedDisk::write(const med::Output& output) {
  for (const auto& one : output.executed) {
    if (blocks_.insert_or_assign(one.hash, Stored{one.block, one.state}).second) order_.push_back(one.hash);
  }
  for (const CommitProof& named : output.named) sblocks_.insert_or_assign(named.block.height, named);
  for (const MblockHeader& header : output.final) {
    final_heights_.emplace(mblock_hash(header), header.height);
    final_.push_back(header);
  }
  if (output.anchor) put(*output.anchor);
}

void MedDisk::put(const CommitProof& anchor) { anchors_.insert_or_assign(anchor.block.roots.anchor_height, anchor); }

void MedDisk::lose_newest_final() {
  if (final_.size() == 1) return;
  final_heights_.erase(mblock_hash(final_.back()));
  final_.pop_back();
}

med::Node::Recovered MedDisk::recover() const {
  med::Node::Recovered recovered;
  const std::size_t first = final_.size() > med::HeaderTree::median_span ? final_.size() - med::HeaderTree::median_span : 0;
  recovered.recent.assign(final_.begin() + static_cast<std::ptrdiff_t>(first), final_.end());
  if (const auto root = blocks_.find(mblock_hash(final_.back())); root != blocks_.end()) recovered.after_root = root->second.state;
  for (const MblockHash& hash : order_) {
    const Stored& stored = blocks_.at(hash);
    if (stored.block.header.height > final_.back().height) recovered.above.emplace_back(stored.block.header, stored.state);
  }
  for (const auto& [height, proof] : sblocks_) recovered.named.push_back(proof);
  if (!anchors_.empty()) recovered.anchor = anchors_.rbegin()->second;
  return recovered;
}

std::optional<MedBody> MedDisk::body(const MblockHash& block) const {
  const auto found = blocks_.find(block);
  return found == blocks_.end() ? std::nullopt : std::optional(found->second.block.body);
}

std::optional<MblockHeader> MedDisk::header_at(Height height) const {
  return height.value() < final_.size() ? std::optional(final_[height.value()]) : std::nullopt;
}

std::optional<Height> MedDisk::height_of(const MblockHash& block) const {
  const auto found = final_heights_.find(block);
  return found == final_heights_.end() ? std::nullopt : std::optional(found->second);
}

std::optional<CommitProof> MedDisk::anchor(Height most) const {
  if (anchors_.empty()) return std::nullopt;
  const auto above = anchors_.upper_bound(most);
  return above == anchors_.begin() ? anchors_.rbegin()->second : std::prev(above)->second;
}

std::optional<med::Archive::RecordPlace> MedDisk::place_of(const MblockHash& block, const TransactionHash& htxm) const {
  const auto found = blocks_.find(block);
  return found == blocks_.end() ? std::nullopt : med::find_record(found->second.block.body, htxm);
}

MedNode::MedNode(MedCluster& cluster, std::size_t number, bool lies)
    : cluster_(cluster), number_(number), lies_(lies), disk_(cluster.genesis_) {}

void MedNode::start() {
  if (is_running()) return;
  ++life_;
  wakes_.reset();
  node_ = std::make_unique<med::Node>(cluster_.committees_, cluster_.parameters_, cluster_.genesis_, disk_.recover(), disk_,
                                      cluster_.kernel_.now(), cluster_.wall());
  if (cluster_.proof_) set_anchor(*cluster_.proof_);
}

void MedNode::crash() {
  if (!is_running()) return;
  node_.reset();
  ++life_;
  if (cluster_.setup_.plant == MedPlant::forget_block_on_crash) disk_.lose_newest_final();
  cluster_.links_.cut_off(number_);
}

void MedNode::run(const std::function<void()>& what) {
  if (!is_running()) return;
  what();
  flush();
}

void MedNode::receive(med::Peer peer, const med::Message& message) {
  run([&] { node_->receive(peer, message, cluster_.wall()); });
}

void MedNode::set_anchor(const CommitProof& proof) {
  if (!is_running() || (cluster_.setup_.plant == MedPlant::keep_losing_branch && number_ == 1)) return;
  const SupRoots& roots = proof.block.roots;
  disk_.put(proof);
  run([&] { node_->set_anchor(roots.anchor, roots.anchor_height); });
}

void MedNode::flush() {
  Kernel& kernel = cluster_.kernel_;
  med::Output output = node_->take_output();
  if (output.is_diverged) return cluster_.fail("an anchored block is invalid at node " + std::to_string(number_));
  const bool is_torn = !cluster_.is_healed_ && cluster_.setup_.faults.torn && !output.executed.empty();
  if (is_torn && kernel.happens(40)) return crash();
  disk_.write(output);
  for (const MblockHeader& header : output.final) cluster_.became_final(*this, header);
  if (is_torn && kernel.happens(40)) return crash();
  for (med::Job& job : output.jobs) verify(std::move(job));
  for (med::Send& send : output.sends) {
    if (auto message = twisted(std::move(send.message))) cluster_.send(number_, send.peer, *message);
  }
  for (const med::Banned& banned : output.banned) {
    if (is_honest()) cluster_.banned(number_, banned);
    cluster_.links_.hang_up(banned.peer);
  }
  for (const med::Peer peer : output.given_up) cluster_.links_.hang_up(peer);
  wake();
}

void MedNode::verify(med::Job job) {
  // Workers finish in any order.
  cluster_.kernel_.after(cluster_.kernel_.between(1, 50), [this, life = life_, job = std::move(job)]() mutable {
    if (life != life_) return;
    run([&] { node_->verified(cluster_.verified(std::move(job))); });
  });
}

void MedNode::wake() {
  if (!is_running()) return;
  const auto next = node_->next_tick();
  if (!next || (wakes_ && *wakes_ <= *next)) return;
  wakes_ = *next;
  cluster_.kernel_.at(*next, [this, life = life_, due = *next] {
    if (life != life_ || wakes_ != due) return;
    wakes_.reset();
    run([&] { node_->tick(cluster_.kernel_.now()); });
  });
}

void MedNode::submit(const med::SignedBundle& bundle) {
  run([&] {
    auto result = cluster_.verified({med::Peer(0), bundle});
    (void)node_->submit(*std::get<med::VerifiedItem>(result.what).item);
  });
}

void MedNode::submit(const med::SignedCall& call) {
  run([&] {
    auto result = cluster_.verified({med::Peer(0), call});
    (void)node_->submit(*std::get<med::VerifiedItem>(result.what).item);
  });
}

void MedNode::mine() {
  run([&] {
    const Identity miner{Role::miner, {std::string("m").append(std::to_string(number_))}, 1};
    med::Candidate candidate = node_->candidate(miner, cluster_.wall());
    const auto nonce = med::search(candidate.header, cluster_.kernel_.rng().next(), 1U << 24U);
    CHECK(nonce.has_value());
    candidate.header.nonce = *nonce;
    CHECK(node_->mined(std::move(candidate), cluster_.wall()).has_value());
  });
}

// Returns what a liar sends in place of a message, or nothing if it keeps the message back.
std::optional<med::Message> MedNode::twisted(med::Message message) {
  Kernel& kernel = cluster_.kernel_;
  if (!lies_ || cluster_.is_healed_) return message;
  if (auto* body = std::get_if<med::Body>(&message)) {
    if (kernel.happens(3)) return std::nullopt;
    if (kernel.happens(3) && !body->body.bundles.items.empty()) body->body.bundles.items.pop_back();
    if (kernel.happens(5)) body->body.aggregate.value.back() ^= 1;
  } else if (auto* headers = std::get_if<med::HeaderList>(&message)) {
    // This work is for another header.
    if (kernel.happens(20) && !headers->headers.items.empty()) ++headers->headers.items.back().nonce;
  } else if (auto* item = std::get_if<med::ItemMessage>(&message)) {
    auto* bundle = std::get_if<med::SignedBundle>(&item->item);
    if (bundle != nullptr && kernel.happens(4)) bundle->aggregate.value.back() ^= 1;
  }
  return message;
}

std::optional<med::Reply> MedNode::answer(const med::Question& question) {
  if (!is_running()) return std::nullopt;
  return twisted(node_->answer(question));
}

// Returns what a liar answers a light client. It lies as long as light clients listen.
std::optional<med::Reply> MedNode::twisted(med::Reply reply) {
  Kernel& kernel = cluster_.kernel_;
  if (!lies_ || !kernel.happens(3)) return reply;
  if (kernel.happens(4)) return std::nullopt;
  if (auto* list = std::get_if<med::HeaderList>(&reply)) {
    if (kernel.happens(2) || list->headers.items.empty()) {
      list->tip[0] ^= 1;
    } else {
      ++list->headers.items.back().nonce;
    }
  } else if (auto* proof = std::get_if<CommitProof>(&reply)) {
    proof->block.roots.anchor_height = proof->block.roots.anchor_height + 1;
  } else if (auto* state = std::get_if<TrieProof>(&reply)) {
    if (!state->nodes.items.empty()) state->nodes.items.pop_back();
  } else if (auto* record = std::get_if<RecordProof>(&reply)) {
    record->terms.record[0] ^= 1;
  }
  return reply;
}

void MedClient::start() {
  if (is_running()) return;
  if (recent_.empty()) recent_.push_back(cluster_.genesis_);
  client_ = std::make_unique<med::LightClient>(cluster_.trust(), recent_, anchor_);
  run([&] {
    client_->tick(cluster_.kernel_.now(), cluster_.wall());
    for (std::size_t node = 0; node < cluster_.nodes_.size(); ++node) {
      const med::Peer peer(next_peer_++);
      nodes_.emplace(peer, node);
      client_->connected(peer);
    }
  });
}

void MedClient::stop() {
  client_.reset();
  ++life_;
  nodes_.clear();
  expected_.clear();
  records_.clear();
  open_ = 0;
}

void MedClient::run(const std::function<void()>& what) {
  if (!is_running()) return;
  what();
  flush();
}

void MedClient::tick() {
  run([&] { client_->tick(cluster_.kernel_.now(), cluster_.wall()); });
}

void MedClient::look_up(const Bytes& state_key, const std::optional<Bytes>& expected) {
  run([&] { expected_.emplace(client_->look_up(state_key), expected); });
  ++open_;
}

void MedClient::look_up(const MblockHeader& header, const TransactionHash& htxm) {
  run([&] { records_.emplace(client_->look_up(header, htxm), htxm); });
  ++open_;
}

bool MedClient::is_done(const MblockHash& anchor) const { return is_running() && client_->headers().root().hash == anchor && open_ == 0; }

void MedClient::flush() {
  med::LightClient::Output out = client_->take_output();
  const std::string who = "light client " + std::to_string(number_);
  if (out.is_split) return cluster_.fail(who + " was shown two anchors of one height");
  for (const MblockHeader& header : out.final) {
    if (header.height != recent_.back().height + 1) return cluster_.fail(who + " goes back on a block that was final");
    recent_.push_back(header);
    cluster_.is_final(who, header);
  }
  if (recent_.size() > med::HeaderTree::median_span) recent_.erase(recent_.begin(), recent_.end() - med::HeaderTree::median_span);
  if (out.anchor) anchor_ = std::move(out.anchor);
  for (const auto& send : out.sends) ask(send);
  for (const auto& answer : out.answers) {
    const auto expected = expected_.find(answer.look_up);
    if (expected != expected_.end() && std::get<0>(answer.proven) != expected->second) cluster_.fail(who + " was shown another state");
    const auto record = records_.find(answer.look_up);
    if (record != records_.end()) is_shown(std::get<RecordProof>(answer.proven), record->second);
    --open_;
    ++cluster_.report_.answers;
  }
  for (const auto& [peer, reason] : out.banned) {
    const std::size_t node = nodes_.at(peer);
    nodes_.erase(peer);
    ++cluster_.report_.client_bans;
    if (cluster_.is_honest(node)) cluster_.fail(who + " bans an honest node: " + std::string(name(reason)));
  }
}

void MedClient::is_shown(const RecordProof& proof, const TransactionHash& htxm) {
  if (hash_of(proof.terms) != htxm) cluster_.fail("light client " + std::to_string(number_) + " was shown another record");
}

void MedClient::ask(const med::LightClient::Send& send) {
  const std::size_t node = nodes_.at(send.peer);
  cluster_.network_.send(number_, node, [this, node, life = life_, peer = send.peer, asked = send.asked] {
    auto reply = cluster_.nodes_[node]->answer(asked.question);
    if (!reply) return;
    cluster_.network_.send(node, number_, [this, life, peer, asked, replied = med::Replied{asked.number, *std::move(reply)}] {
      if (life != life_) return;
      cluster_.traced(number_, replied.reply.index());
      const auto* const record = std::get_if<RecordProof>(&replied.reply);
      if (record != nullptr && cluster_.setup_.plant == MedPlant::believe_any_record) {
        is_shown(*record, std::get<med::AskRecord>(asked.question).htxm);
      }
      run([&] { client_->step(peer, replied); });
    });
  });
}

}  // namespace caduceus::sim
