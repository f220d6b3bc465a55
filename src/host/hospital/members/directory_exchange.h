// Serves the hospitals' directories, and copies them from the other nodes in the background, so that a client gets all
// names from one hospital (docs/protocol.md §2, "Directories"). A network that has published none exchanges nothing.
#pragma once

#include "core/roles/hospital/members/directories.h"
#include "host/hospital/state/endings.h"

namespace caduceus {

class DirectoryExchange {
 public:
  // REQUIRES: both outlive it.
  DirectoryExchange(RecordContext& context, RecordEndings& endings) : context_(context), endings_(endings) {}

  void start();
  void on(const RecordCall& call, roles::UpdateDirectory update);
  void on(const RecordCall& call, const roles::AskDirectories& ask);
  void on(const RecordCall& call, const roles::AskNames& ask) {
    context_.answer(call, roles::response_with(names_.answer(context_.step(), ask)));
  }

  void connected(PeerId hospital) { peers_[hospital] = Peer::idle; }
  void disconnected(PeerId hospital) { peers_.erase(hospital); }
  void on_response(PeerId from, const roles::NumberedResponse& response);

 private:
  enum class Peer : std::uint8_t { idle, asked };

  void begin_rounds();
  void ask_next();
  void ask(PeerId peer, Peer& state);

  RecordContext& context_;
  RecordEndings& endings_;
  roles::DirectoryIndex names_;
  std::map<PeerId, Peer> peers_;
  PeerId last_asked_;
  bool has_rounds_ = false;
};

}  // namespace caduceus
