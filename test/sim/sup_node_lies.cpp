// Says what a simulated replica says when it lies.
#include <algorithm>

#include "test/sim/sup_node.h"

namespace caduceus::sim {

void SupNode::spoil() {
  spoilt_ = replica_->view();
  time_out(spoilt_, first_view_of(roster().epoch()), genesis_certificate(roster().name, roster().committee->size(), roster().epoch()));
}

void SupNode::time_out(View view, View high_view, const QuorumCertificate& high_qc) {
  const SignaturePart part = key().sign(timeout_statement(roster().name, view, high_view));
  cluster_.broadcast(*this, sup::Timeout{view, place(), high_view, part, high_qc, {}, {}});
}

// Passes on what a liar's replica says, or holds it back, or says something else as well.
void SupNode::say_lying(const sup::Send& send) {
  Kernel& kernel = cluster_.kernel_;
  // A liar holds votes back (R16). A spoiler lets out nothing that could help.
  const bool is_order = std::holds_alternative<sup::Order>(send.message);
  const bool is_vote = is_order || std::holds_alternative<sup::Vote>(send.message);
  if (is_spoiler_ ? send.message.index() < 3 || is_order : !is_mute_ && is_vote && kernel.happens(2)) return;
  if (is_mute_ && std::holds_alternative<sup::Proposal>(send.message)) return;
  // Offers a state in place of the blocks, to keep them from who asks.
  if (std::holds_alternative<sup::FetchResponse>(send.message) && replica_->proof() && kernel.happens(2)) {
    cluster_.send(*this, send.to.value(), sup::SnapshotOffer{*replica_->proof()});
    return;
  }
  // Sends a QC that the liar alone knows, and kept for later.
  if (const auto* timeout = std::get_if<sup::Timeout>(&send.message); timeout != nullptr && kernel.happens(2)) {
    time_out(timeout->view, replica_->safety().lock.view, replica_->safety().lock);
    return;
  }
  // Tells everybody of a block of its own making where the epoch is to be closed.
  if (const auto* due = std::get_if<sup::Proposal>(&send.message); due != nullptr && is_closing(due->block.header) && kernel.happens(2)) {
    cluster_.broadcast(*this, forge(due->block.header.view, ledger_->body_of(any_transaction())));
    return;
  }
  if (std::holds_alternative<sup::Proposal>(send.message) && kernel.happens(3)) return;
  if (const auto* proposal = std::get_if<sup::Proposal>(&send.message); proposal != nullptr && kernel.happens(2)) {
    // Sends another block of the same view to half of the others.
    const sup::Proposal other =
        forge(proposal->block.header.view, ledger_->body_of(kernel.happens(4) ? SimLedger::invalid : any_transaction()));
    for (sup::Place to = 0; to < roster().committee->size(); ++to) {
      if (kernel.happens(2)) cluster_.send(*this, to, kernel.happens(2) ? sup::Message(other) : send.message);
    }
    return;
  }
  if (const auto* part = std::get_if<sup::SnapshotPart>(&send.message); part != nullptr && kernel.happens(2)) {
    // Sends a part of a state that nobody has, and perhaps one part more, for as long as it is asked for.
    sup::SnapshotPart wrong = *part;
    if (!wrong.content.value.empty()) wrong.content.value.back() ^= 1;
    if (kernel.happens(2)) wrong.next.value = {1};
    cluster_.send(*this, send.to.value(), wrong);
    return;
  }
  if (send.to) {
    cluster_.send(*this, *send.to, send.message);
  } else {
    cluster_.broadcast(*this, send.message);
  }
}

// A liar's block has megabytes only where that fault is drawn.
std::uint64_t SupNode::any_transaction() {
  const std::uint64_t number = cluster_.kernel_.rng().next();
  return cluster_.setup_.faults.large ? number : number & ~CountingLedger::large;
}

sup::Proposal SupNode::forge(View view, Bytes body) {
  const sup::SafetyState& safety = replica_->safety();
  sup::Proposal proposal;
  SupHeader& header = proposal.block.header;
  const auto parent = disk_.held.find(safety.high_qc.block);
  header.height = (parent != disk_.held.end() ? parent->second.header.height : replica_->committed().height()) + 1;
  header.view = view;
  header.justify = safety.high_qc;
  if (header.justify.view + 1 != view) header.tc = safety.tc;
  header.time = wall();
  proposal.block.body.value = std::move(body);
  header.body = body_hash(proposal.block.body.value);
  const sup::StateRef below = parent != disk_.held.end() ? ledger_->state_of(parent->second.header) : replica_->committed().state;
  const sup::BlockPlace where{header.parent(), header.height, header.time};
  if (const auto state = ledger_->ledger().execute(below, where, proposal.block.body.value)) header.roots = (*state)->roots;
  if (cluster_.setup_.faults.members) {
    // Closes the epoch as it is due, or on a block of its own choice, or not at all.
    const sup::HeldBlock held =
        parent != disk_.held.end() ? sup::HeldBlock{parent->second, parent->first, nullptr, below} : replica_->committed();
    auto closing = sup::closing_above(ledger_->ledger(), held, roster().epoch());
    if (cluster_.kernel_.happens(8)) {
      closing = encode(Closing{held.hash, held.height(), held.block.header.time, {SeatAction::expel, roster().seats[0].hospital}});
    }
    if (closing && cluster_.kernel_.happens(2)) {
      proposal.block.body.value = *closing;
      header.body = body_hash(*closing);
      header.roots = closing_roots();
    }
  }
  proposal.signature = key().sign(proposal_statement(roster().name, view, block_hash(header)));
  cluster_.checker_.proposed(header, place());
  return proposal;
}

void SupNode::lie() {
  if (kind_ != Kind::lying || !is_running()) return;
  Kernel& kernel = cluster_.kernel_;
  const View view = replica_->view();
  const QuorumCertificate& high_qc = replica_->safety().high_qc;
  if (is_spoiler_) {
    spoil();
    return;
  }
  if (is_mute_) return;
  if (roster().epoch() > 0 && kernel.happens(4)) lie_about_epochs();
  switch (kernel.rng().below(8)) {
    case 0: cluster_.broadcast(*this, forge(view, ledger_->body_of(any_transaction()))); break;  // out of turn
    case 1: time_out(view, high_qc.view, high_qc); break;                              // too soon (R16)
    case 2: time_out(view + kernel.between(1, 1000), high_qc.view, high_qc); break;    // of a view nobody is in
    case 3: time_out(view, high_qc.view + kernel.between(1, 5), high_qc); break;       // a high view without its QC
    case 4: {
      const BlockHash block = kernel.rng().bytes<32>();
      cluster_.broadcast(*this, sup::Vote{view, block, place(), key().sign(vote_statement(roster().name, view, block))});
      break;
    }
    case 5: {  // makes a QC for another block than its signers voted for, in a proposal and in a time-out
      sup::Proposal proposal = forge(view, ledger_->body_of(any_transaction()));
      proposal.block.header.justify.block = disk_.held.empty() ? kernel.rng().bytes<32>() : disk_.held.begin()->first;
      proposal.signature = key().sign(proposal_statement(roster().name, view, block_hash(proposal.block.header)));
      cluster_.checker_.proposed(proposal.block.header, place());
      cluster_.broadcast(*this, proposal);
      time_out(view, high_qc.view, proposal.block.header.justify);
      break;
    }
    case 6: forge_large(view); break;
    case 7: {  // orders a block that may have no certificate
      const auto newest = std::ranges::max_element(disk_.held, {}, [](const auto& one) { return one.second.header.view; });
      if (newest == disk_.held.end()) break;
      const View its = newest->second.header.view;
      cluster_.broadcast(*this, sup::Order{{its, newest->first, place(), key().sign(order_statement(roster().name, its, newest->first))}});
      break;
    }
    default: break;
  }
}

// Proposes more transactions than a block may carry, in its turn or not, and now and then more bytes.
void SupNode::forge_large(View view) {
  const View next = sitting_->rules.leader(view, nullptr) == place() ? view : view + 1;
  cluster_.broadcast(*this, forge(next, cluster_.kernel_.happens(20) ? Bytes(most_body_bytes + 1) : ledger_->body_too_long()));
}

void SupNode::lie_about_epochs() {
  Kernel& kernel = cluster_.kernel_;
  // Tells of an end that is another than the one that was proven.
  EpochEnds ends = committees_.answer({static_cast<EpochNumber>(kernel.rng().below(roster().epoch()))});
  ends.ends.items.front().closing.change = {SeatAction::expel, roster().seats[0].hospital, {}, {}, roster().seats[0].hospital};
  if (kernel.happens(2)) ends.ends.items.front().closing = committees_.newest().began->closing;
  cluster_.broadcast(*this, ends);
  // Votes with the key and the place that it had at first, in this epoch and in that one.
  const Roster& first = committees_.at(0);
  const Roster& in = kernel.happens(2) ? first : roster();
  const View view = in.epoch() == 0 ? View(kernel.between(1, 100)) : replica_->view();
  const BlockHash block = disk_.held.empty() ? roster().name : disk_.held.begin()->first;
  const SignaturePart part = cluster_.members_.key(first, hospital_)->sign(vote_statement(in.name, view, block));
  cluster_.broadcast(*this, sup::Vote{view, block, static_cast<sup::Place>(hospital_), part});
}

}  // namespace caduceus::sim
