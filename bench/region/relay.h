// Passes a command's connections on to the hospitals, on loopback, and counts its bytes and its round trips in a row.
//
// Round trips are counted as in test/e2e/round_trips.mjs. Answers to what is sent in one round are held until the next,
// which begins when nobody can do more without them. A new connection costs one further round, for TCP's handshake.
#pragma once

#include <deque>
#include <functional>
#include <list>
#include <string>
#include <vector>

#include "host/store/durable_file.h"

namespace caduceus::bench {

class CountingRelay {
 public:
  // Returns the address that leads to this one. REQUIRES: it is "127.0.0.1:PORT".
  [[nodiscard]] std::string add(const std::string& address);

  // Closes all connections, and counts from zero. Round trips are counted only with `is_idle`, which says whether the command
  // and all hospitals are waiting.
  void reset(std::function<bool()> is_idle = {});
  // Relays what arrives within a few milliseconds.
  void turn();

  [[nodiscard]] std::size_t round_trips() const { return round_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  struct Piece {
    std::size_t round = 0;  // in which it may go on
    Bytes bytes;            // none: the sender has closed
  };
  struct End {
    FileDescriptor socket;
    bool has_closed = false;
    std::deque<Piece> unsent{};
  };
  struct Link {
    End client, server;
    std::size_t due = 0;  // the round of the next answer
    bool is_answered = false;
  };

  void accept_all();
  // Returns whether bytes came.
  bool receive(End& from, End& to, std::size_t round);
  void deliver(End& to) const;
  void end_round_if_idle();

  std::vector<std::pair<FileDescriptor, std::uint16_t>> listeners_;  // each with the hospital's port
  std::list<Link> links_;
  std::function<bool()> is_idle_;
  std::size_t round_ = 0, bytes_ = 0, idle_turns_ = 0;
};

}  // namespace caduceus::bench
