#include "test/sim/sup_node.h"

#include <algorithm>

namespace caduceus::sim {
namespace {

constexpr std::uint64_t planted_delay = 1000;  // ms, by which a planted bug puts one step of entering an epoch off

}  // namespace

void SupDisk::write(const sup::Output& output) {
  if (output.safety) safety = *output.safety;
  if (output.abstention) abstention = output.abstention;
  if (output.is_back) abstention.reset();
  for (const SupBlock& block : output.held) held.emplace(block_hash(block.header), block);
  if (output.joined) {
    committed.clear();
    first_kept = output.joined->height + 1;
  }
  for (const SupBlock& block : output.committed) {
    committed.push_back(block);
    if (committed.size() <= kept) continue;
    committed.pop_front();
    ++first_kept;
  }
  if (!output.proof) return;
  newest = output.proof;
  std::erase_if(held, [&](const auto& entry) { return entry.second.header.height <= newest->block.height; });
}

void SupDisk::sync(std::size_t outputs) {
  for (; outputs > 0; --outputs) {
    write(*unsynced.front());
    unsynced.pop_front();
  }
}

Height SupDisk::first() const {
  Height first = first_kept;
  for (const auto& output : unsynced) {
    if (output->joined) first = output->joined->height + 1;
  }
  return first;
}

std::optional<SupBlock> SupDisk::at(Height height) const {
  for (const auto& output : unsynced) {
    const auto found = std::ranges::find(output->committed, height, [](const SupBlock& block) { return block.header.height; });
    if (found != output->committed.end()) return *found;
  }
  if (height < first_kept || height.value() - first_kept.value() >= committed.size()) return std::nullopt;
  return committed[height.value() - first_kept.value()];
}

sup::Recovered SupDisk::recover() const {
  sup::Recovered recovered{safety, newest, {}, abstention, resumption};
  for (const auto& [hash, block] : held) recovered.uncommitted.push_back(block);
  std::ranges::sort(recovered.uncommitted, {}, [](const SupBlock& block) { return block.header.height; });
  return recovered;
}

SupNode::SupNode(SupCluster& cluster, std::size_t number, std::size_t hospital, Kind kind)
    : cluster_(cluster),
      number_(number),
      hospital_(hospital),
      kind_(kind),
      skew_(cluster.kernel_.between(0, 1500)),
      sync_time_(cluster.setup_.faults.power ? cluster.kernel_.between(1, 20) : cluster.setup_.sync_time),
      sitting_(cluster.sittings_.front().get()),
      gossip_(cluster.timing_.base),
      votes_(*roster().committee),
      is_spoiler_(kind == Kind::lying && cluster.kernel_.happens(2)),
      is_mute_(kind == Kind::lying && !is_spoiler_ && cluster.kernel_.happens(3)) {
  clear_disk();
}

void SupNode::clear_disk() {
  disk_ = SupDisk{};
  if (cluster_.setup_.faults.prune) disk_.kept = 4;
  disk_.committees = cluster_.sittings_.front()->committees;
  disk_.safety = sup::initial_safety(genesis_certificate(cluster_.net_, cluster_.setup_.replicas));
}

void SupNode::start() {
  if (kind_ == Kind::down || has_left_ || is_running()) return;
  if (epoch_of(disk_.safety.high_qc.view) > disk_.committees.epoch()) return cluster_.checker_.lacks_an_end();
  ++life_;
  clock_guard_ = sup::ClockGuard(has(Plant::forget_clock_jump) ? std::nullopt : disk_.clock_jump);
  sup::Membership me = take_seat(disk_.committees);
  ledger_ = make_ledger();
  replica_ = std::make_unique<sup::Replica>(me, ledger_->ledger(), disk_, disk_.recover(), cluster_.kernel_.now(), wall());
  cluster_.checker_.restarts(number_, disk_.height());
  if (committees_.epoch() > 0) cluster_.broadcast(*this, sup::newest_end(committees_));
  flush();
}

std::unique_ptr<SimLedger> SupNode::make_ledger() {
  if (!cluster_.setup_.real_ledger) {
    auto ledger = std::make_unique<CountingLedger>(cluster_.members_.changes());
    ledger->let_time_go_back();
    return ledger;
  }
  return std::make_unique<RealLedger>(sup::SupTerms{cluster_.net_, *roster().committee, sitting_->rules, {}, {}}, states_,
                                      [this] { return wall(); });
}

void SupNode::crash() {
  replica_.reset();
  ledger_.reset();
  if (!disk_.unsynced.empty()) disk_.sync(cluster_.kernel_.rng().below(disk_.unsynced.size() + 1));
  disk_.unsynced.clear();
  outdated_ = 0;
  if (has(Plant::forget_vote_on_crash)) disk_.safety.last_vote.reset();
  if (has(Plant::forget_block_on_crash)) disk_.held.clear();
  if (is_honest() && cluster_.may_lose_disk() && cluster_.kernel_.happens(4)) lose_disk();
}

void SupNode::leave() {
  has_left_ = true;
  if (is_running()) crash();
}

void SupNode::lose_disk() {
  // Ms, for a cluster whose clocks are 1.5 s apart, and whose blocks are 2 s ahead at most.
  constexpr std::uint64_t margin = 4000;
  clear_disk();
  clock_ahead_ = 0;  // of the new machine
  if (!has(Plant::restore_without_wait)) disk_.abstention = sup::abstain_from(wall(), margin);
}

void SupNode::resume(const sup::Resumption& resumption) {
  cluster_.checker_.resumes(number_);
  disk_.resumption = resumption;
  replica_->resume(resumption);
  tick();
}

Time SupNode::wall() {
  const Tick now = cluster_.kernel_.now();
  const Time system(1'000'000 + now.value() + skew_ + clock_ahead_);
  if (has(Plant::follow_clock_jump) || believes_clock()) return system;
  const Time time = clock_guard_.read(now, system, disk_.newest ? disk_.newest->block.time : Time());
  disk_.clock_jump = clock_guard_.jump();
  return time;
}

bool SupNode::believes_clock() const {
  const SupFaults& faults = cluster_.setup_.faults;
  return faults.believed && !faults.restored && !faults.disaster && !cluster_.setup_.real_ledger;
}

void SupNode::tell_time() {
  replica_->trust_clock(believes_clock() && clock_ahead_ == 0 && !has(Plant::keep_future_time));
  replica_->tick(cluster_.kernel_.now(), wall());
}

void SupNode::set_clock_ahead(std::uint64_t milliseconds) {
  if (std::exchange(clock_ahead_, milliseconds) != milliseconds && is_running()) tick();
}

void SupNode::receive(const sup::Verified<sup::Message>& message) {
  if (!is_running()) return;
  if (has(Plant::ignore_late_votes)) {
    const auto is_late = [&](const auto* with_vote) { return with_vote != nullptr && with_vote->view < replica_->view(); };
    if (is_late(std::get_if<sup::Vote>(&message.value())) || is_late(std::get_if<sup::Timeout>(&message.value()))) return;
  }
  tell_time();
  const auto* vote = std::get_if<sup::Vote>(&message.value());
  if (vote != nullptr && vote->voter == message.sender()) {
    votes_.add(*vote);
  } else {
    replica_->step(message);
  }
  flush();
}

// Certifies votes as the product does, which does not know that all of them are valid.
void SupNode::certify() {
  for (auto votes = votes_.take(replica_->votes()); !votes.empty(); votes = votes_.take(replica_->votes())) {
    const auto qc = sitting_->verifier->certify(place(), votes);
    CHECK(qc);
    replica_->step(*qc);
  }
}

void SupNode::pool(std::uint64_t transaction) {
  if (!is_running()) return;
  ledger_->pool(transaction);
  tell_time();
  flush();
}

void SupNode::tick() {
  tell_time();
  flush();
}

void SupNode::flush() {
  for (certify();; certify()) {
    sup::Output output = replica_->take_output();
    if (output.diverged && is_honest()) cluster_.checker_.halts(*output.diverged);
    if (output.is_empty()) break;
    for (const sup::Send& send : sup::take_urgent(output, sup::fence(disk_.safety))) say(send);
    if (has(Plant::order_before_disk)) {
      for (const sup::Send& send : output.send) {
        if (std::holds_alternative<sup::Order>(send.message)) say(send);
      }
    }
    report(output);
    const std::optional<EpochEnd> ended = output.ended;
    disk_.unsynced.push_back(std::make_shared<const sup::Output>(std::move(output)));
    if (cluster_.setup_.faults.torn && !cluster_.is_healed_ && cluster_.kernel_.happens(400)) {
      crash();
      return;
    }
    if (sync_time_ == 0) {
      sync(1);
    } else if (disk_.unsynced.size() == 1) {
      sync_soon();
    }
    if (!ended) continue;
    CommitteeChain longer = committees_;
    CHECK(longer.add_verified(*ended).has_value());
    enter(longer);
    if (!is_running()) return;
  }
  if (is_spoiler_ && replica_->view() > spoilt_) spoil();
  schedule();
}

// One write is under way at a time. What comes meanwhile goes into the next one.
void SupNode::sync_soon() {
  cluster_.kernel_.after(sync_time_, [this, life = life_, outputs = disk_.unsynced.size()] {
    if (!is_running() || life != life_) return;
    sync(outputs);
    if (!disk_.unsynced.empty()) sync_soon();
    flush();
  });
}

void SupNode::sync(std::size_t outputs) {
  const std::vector<std::shared_ptr<const sup::Output>> written(disk_.unsynced.begin(),
                                                                disk_.unsynced.begin() + static_cast<std::ptrdiff_t>(outputs));
  disk_.sync(outputs);
  for (const auto& output : written) {
    if (outdated_ > 0) {
      --outdated_;
    } else {
      for (const sup::Send& send : output->send) say(send);
    }
    replica_->written(*output);
  }
}

void SupNode::report(const sup::Output& output) {
  if (!is_honest()) return;
  if (output.joined) cluster_.checker_.joins(number_, *output.joined);
  for (const SupBlock& block : output.committed) {
    cluster_.checker_.commits(number_, block, cluster_.sittings_.at(epoch_of(block.header.view))->rules);
    if (!cluster_.setup_.real_ledger) {
      cluster_.checker_.counts(block.header, CountingLedger::changes_in(block.header.roots));
      continue;
    }
    const auto body = decode_body(block.body.value);
    CHECK(body.has_value());
    for (const SupTransaction& one : body->transactions.items) cluster_.checker_.carries(block.header.height, hash_of(one));
  }
  if (output.ended && has(Plant::commit_past_the_end)) cluster_.checker_.commits(number_, {output.ended->proof.block, {}}, sitting_->rules);
}

void SupNode::schedule() {
  const Tick next = std::max(replica_->next_tick(), cluster_.kernel_.now() + 1);
  if (next_tick_ > cluster_.kernel_.now() && next_tick_ <= next) return;
  next_tick_ = next;
  cluster_.kernel_.at(next, [this, life = life_] {
    if (!is_running() || life != life_ || cluster_.kernel_.now() != next_tick_) return;
    tick();
  });
}

void SupNode::say(const sup::Send& send) {
  if (const auto* proposal = std::get_if<sup::Proposal>(&send.message)) {
    cluster_.checker_.proposed(proposal->block.header, place());
  }
  if (kind_ == Kind::lying) {
    say_lying(send);
    return;
  }
  sup::Message message = send.message;
  if (auto* timeout = std::get_if<sup::Timeout>(&message)) {
    if (has(Plant::timeout_without_vote)) timeout->vote.reset();
    const bool is_repeat = std::exchange(repeated_, timeout->view) == timeout->view;
    if (has(Plant::no_timeout_repeat) && is_repeat) return;
    if (has(Plant::repeat_without_tc) && is_repeat) timeout->tc.reset();
  }
  if (has(Plant::timeout_without_entry) && std::holds_alternative<QuorumCertificate>(message)) return;
  if (auto* blocks = std::get_if<sup::FetchResponse>(&message); blocks != nullptr && has(Plant::blocks_without_certificate))
    blocks->last.value.reset();
  if (is_honest()) cluster_.checker_.says(number_, has_seat(), message);
  if (send.to) {
    cluster_.send(*this, *send.to, message);
  } else {
    cluster_.broadcast(*this, message);
  }
}

// ---- From epoch to epoch, as the product's host goes

sup::Membership SupNode::take_seat(CommitteeChain committees) {
  committees_ = std::move(committees);
  sitting_ = &cluster_.sitting(committees_);
  const Roster& roster = sitting_->committees.newest();
  if (has_seat()) key_ = cluster_.members_.key(roster, place());
  // A liar without a seat signs by the key that it had.
  if (!key_) key_ = cluster_.members_.key(committees_.at(0), hospital_ % cluster_.setup_.replicas);
  votes_ = sup::UnverifiedVotes(*roster.committee);
  gossip_.moved_on();
  return {roster.name, *roster.committee, *key_, place(), sitting_->rules, cluster_.timing_, Time(1'000'000), cluster_.net_};
}

void SupNode::enter(const CommitteeChain& longer) {
  // Who has stolen a key, or is about to lose it, may stay behind and go on with it.
  const bool loses_key = longer.newest().began->closing.change.hospital == SupMembers::identity_of(hospital_);
  if (!is_honest() && loses_key && cluster_.kernel_.happens(2)) stays_behind_ = true;
  if (stays_behind_) return;
  if (is_honest()) cluster_.checker_.ends(number_, longer);
  const auto later = [&](std::function<void()> what) {
    cluster_.kernel_.after(planted_delay, [this, life = life_, what = std::move(what)] {
      if (is_running() && life == life_) what();
    });
  };
  const auto keep = [this, longer] {
    if (longer.epoch() > disk_.committees.epoch()) disk_.committees = longer;
  };
  has(Plant::begin_before_the_end_is_durable) ? later(keep) : keep();
  if (has(Plant::vote_in_the_old_epoch)) return later([this, longer] { begin(longer); });
  if (cluster_.setup_.faults.torn && !cluster_.is_healed_ && cluster_.kernel_.happens(20)) return crash();
  begin(longer);
}

void SupNode::begin(const CommitteeChain& longer) {
  if (longer.epoch() <= committees_.epoch()) return;
  const auto key_before = key_;  // the old replica refers to it
  replica_ = std::make_unique<sup::Replica>(take_seat(longer), std::move(*replica_));
  outdated_ = disk_.unsynced.size();
  cluster_.broadcast(*this, sup::newest_end(committees_));
  flush();
}

void SupNode::heard_in(std::size_t hospital, EpochNumber epoch) {
  const auto word = gossip_.heard(committees_, hospital, epoch, cluster_.kernel_.now());
  if (word) cluster_.tell(*this, hospital, *word);
}

bool SupNode::hears_of_epochs(std::size_t from, const sup::Message& message) {
  if (const auto* asked = std::get_if<AskEpochs>(&message)) {
    cluster_.tell(*this, from, committees_.answer(*asked));
    return true;
  }
  if (const auto* ends = std::get_if<EpochEnds>(&message)) {
    if (stays_behind_ || ends->newest <= committees_.epoch()) return true;
    CommitteeChain longer = committees_;
    if (const auto added = longer.add(*ends); !added) {
      if (cluster_.node_of(from).is_honest()) cluster_.checker_.refuses(added.error());
      return true;
    }
    if (longer.epoch() > committees_.epoch()) enter(longer);
    if (is_running() && ends->newest > committees_.epoch()) heard_in(from, ends->newest);
    return true;
  }
  const auto shown = sup::epoch_shown(message);
  if (!shown || *shown == committees_.epoch() || (*shown < committees_.epoch() && !sup::is_of_one_epoch(message))) return false;
  heard_in(from, *shown);
  return true;
}

}  // namespace caduceus::sim
