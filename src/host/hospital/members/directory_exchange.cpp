#include "host/hospital/members/directory_exchange.h"

#include <set>

#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/members/directories.h"

namespace caduceus {
namespace {

constexpr std::uint64_t directory_request = UINT64_MAX;  // no other request to a hospital has this number

}  // namespace

void DirectoryExchange::start() {
  if (!licence_ends_.empty() || !roles::held_directories(context_.step()).held.items.empty()) begin_rounds();
}

roles::Employment DirectoryExchange::employment_of(const Identity& doctor) {
  const auto account = context_.chains().sup().account(doctor);
  if (!account) return {};
  const Identity& employer = account->hospital;
  if (employer == context_.self()) refresh_own();
  return {employer, context_.chains().sup().is_revoked(employer, doctor), names_.licensed_until(context_.step(), employer, doctor)};
}

Checked<void> DirectoryExchange::update_own(roles::WriteSet& step, const roles::UpdateDirectory& update) {
  const sup::SupState& state = context_.chains().sup();
  const roles::StaffOnSup on_sup{context_.chains().heights().sup_time,
                                 [&](const Identity& doctor) { return state.is_revoked(context_.self(), doctor); },
                                 [&](const Identity& doctor) { return state.account(doctor).has_value(); }};
  return roles::update_directory(step, context_.ppub(), context_.keys().keys.signing, update, context_.now(), context_.random(), on_sup);
}

// Every cancellation of an invitation raises the revision of the orders.
Bytes DirectoryExchange::basis_of_own(const roles::WriteSet& step) {
  const std::pair rows(roles::order_revision(step), step.get(roles::directory_versions, context_.self()).value_or(Time()));
  return encode(std::pair(context_.chains().sup().roots.revocations, rows));
}

void DirectoryExchange::refresh_own() {
  roles::WriteSet step = context_.step();
  // A restored node has yet to repeat its cancellations, and to get its newest directory back from the others.
  if (roles::position_in_journal(step).is_restored || basis_of_own(step) == refreshed_basis_) return;
  roles::UpdateDirectory update;
  for (const auto& [doctor, end] : licence_ends_) update.doctors.items.push_back({doctor, end});
  const bool has_changed = update_own(step, update).has_value() && !step.writes().empty();
  refreshed_basis_ = basis_of_own(step);
  if (has_changed) context_.write(step, [this] { announce(); });
}

void DirectoryExchange::on(const RecordCall& call, const roles::UpdateDirectory& update) {
  roles::WriteSet step = context_.step();
  if (const auto done = update_own(step, update); !done) return context_.refuse(call, done.error());
  for (const roles::ListedDoctor& one : update.doctors.items) licence_ends_[one.doctor] = one.licensed_until;
  if (update.profession.value) {
    endings_.acknowledge(call, step, roles::Done{});
    return begin_rounds();
  }
  context_.write(step, [this, call] {
    context_.answer(call, roles::Done{});
    announce();
    begin_rounds();
  });
}

void DirectoryExchange::on(const RecordCall& call, const roles::AskDirectories& request) {
  if (!request.held.items.empty()) begin_rounds();
  refresh_own();
  context_.answer(call, roles::newer_directories(context_.step(), request));
  const auto peer = peers_.find(call.peer);
  const auto theirs = std::ranges::find(request.held.items, call.caller, &std::pair<Identity, Time>::first);
  if (peer == peers_.end() || theirs == request.held.items.end()) return;
  if (theirs->second > context_.step().get(roles::directory_versions, call.caller).value_or(Time())) ask(peer->first, peer->second);
}

void DirectoryExchange::announce() {
  for (auto& [peer, state] : peers_) ask(peer, state);
}

void DirectoryExchange::begin_rounds() {
  if (!std::exchange(has_rounds_, true)) ask_next();
}

void DirectoryExchange::ask_next() {
  refresh_own();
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
