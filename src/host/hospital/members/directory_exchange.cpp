#include "host/hospital/members/directory_exchange.h"

#include <set>

#include "core/roles/hospital/members/directories.h"

namespace caduceus {
namespace {

constexpr std::uint64_t directory_request = UINT64_MAX;  // no other request to a hospital has this number

}  // namespace

void DirectoryExchange::start() {
  if (!roles::held_directories(context_.step()).held.items.empty()) begin_rounds();
}

void DirectoryExchange::on(const RecordCall& call, roles::UpdateDirectory update) {
  for (roles::ListedDoctor& one : update.doctors.items) {
    if (context_.chains().sup().is_revoked(context_.self(), one.doctor)) one.licensed_until = {};
  }
  roles::WriteSet step = context_.step();
  const auto done = roles::update_directory(step, context_.ppub(), context_.keys().keys.signing, update, context_.now(), context_.random());
  if (!done) return context_.refuse(call, done.error());
  if (update.profession.value) {
    endings_.acknowledge(call, step, roles::Done{});
    return begin_rounds();
  }
  context_.write(step, [this, call] {
    context_.answer(call, roles::Done{});
    begin_rounds();
  });
}

void DirectoryExchange::on(const RecordCall& call, const roles::AskDirectories& ask) {
  if (!ask.held.items.empty()) begin_rounds();
  context_.answer(call, roles::newer_directories(context_.step(), ask));
}

void DirectoryExchange::begin_rounds() {
  if (!std::exchange(has_rounds_, true)) ask_next();
}

void DirectoryExchange::ask_next() {
  auto next = peers_.upper_bound(last_asked_);
  if (next == peers_.end()) next = peers_.begin();
  if (next != peers_.end()) {
    last_asked_ = next->first;
    ask(next->first, next->second);
  }
  context_.after(std::chrono::seconds(1), [this] { ask_next(); });
}

void DirectoryExchange::ask(PeerId peer, Peer& state) {
  if (std::exchange(state, Peer::asked) == Peer::asked) return;
  const roles::NumberedRequest request{directory_request, roles::held_directories(context_.step())};
  context_.transport().send(peer, frame_of(Channel::request, request));
}

void DirectoryExchange::on_response(PeerId from, const roles::NumberedResponse& response) {
  const auto peer = peers_.find(from);
  if (response.number != directory_request || peer == peers_.end()) return;
  if (std::exchange(peer->second, Peer::idle) != Peer::asked) return;
  const auto* const answer = std::get_if<roles::Directories>(&response.response);
  if (answer == nullptr) return;
  roles::WriteSet step = context_.step();
  std::set<Identity> seen;  // bounds the signatures that one answer has verified
  for (const roles::SignedDirectory& one : answer->newer.items) {
    // A hospital whose account has not arrived here yet is asked for again in a later round.
    const auto key = context_.key_of(one.directory.hospital);
    if (key && (!seen.insert(key->identity).second || !roles::take_directory(step, context_.ppub(), *key, one))) break;
  }
  if (!step.writes().empty()) context_.write(step, [] {});
}

}  // namespace caduceus
