// Serves the hospitals' directories, and copies them from the other nodes in the background, so that a client gets all
// names from one hospital (docs/protocol.md §2, "Directories"). A network that has published none exchanges nothing.
// Keeps the hospital's own directory in step with its licences, revocations and cancelled invitations, since the gate reads it.
#pragma once

#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/members/directories.h"
#include "host/hospital/state/endings.h"

namespace caduceus {

class DirectoryExchange {
 public:
  // Has the end of each doctor's last licence.
  using LicenceEnds = std::map<Identity, Time>;

  // REQUIRES: the context and the endings outlive it.
  DirectoryExchange(RecordContext& context, RecordEndings& endings, LicenceEnds issued)
      : context_(context), endings_(endings), licence_ends_(std::move(issued)) {}

  void start();
  [[nodiscard]] roles::Employment employment_of(const Identity& doctor);
  void on(const RecordCall& call, const roles::UpdateDirectory& update);
  void on(const RecordCall& call, const roles::AskDirectories& request);
  void on(const RecordCall& call, const roles::AskNames& ask) {
    context_.answer(call, roles::response_with(names_.answer(context_.step(), ask)));
  }

  void connected(PeerId hospital) { peers_[hospital] = Peer::idle; }
  void disconnected(PeerId hospital) { peers_.erase(hospital); }
  void on_response(PeerId from, const roles::NumberedResponse& response);

 private:
  enum class Peer : std::uint8_t { idle, asked };

  [[nodiscard]] Checked<void> update_own(roles::WriteSet& step, const roles::UpdateDirectory& update);
  // Publishes what has changed without an update from the console. It reads three rows if nothing has.
  void refresh_own();
  // Returns bytes that change whenever refresh_own() may have something to publish.
  [[nodiscard]] Bytes basis_of_own(const roles::WriteSet& step);
  // Shows every peer the version of the own directory. A peer that lacks it asks back, so a renewal does not wait for the rounds.
  void announce();
  void begin_rounds();
  void ask_next();
  void ask(PeerId peer, Peer& state);

  RecordContext& context_;
  RecordEndings& endings_;
  LicenceEnds licence_ends_;  // A reinstated doctor's date comes from here, because the directory has 0 in its place.
  Bytes refreshed_basis_;
  roles::DirectoryIndex names_;
  std::map<PeerId, Peer> peers_;
  PeerId last_asked_;
  bool has_rounds_ = false;
};

}  // namespace caduceus
