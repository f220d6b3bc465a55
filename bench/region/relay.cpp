#include "bench/region/relay.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

#include "core/base/check.h"

namespace caduceus::bench {
namespace {

sockaddr_in loopback_port(std::uint16_t port) { return {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}}; }

// Accepted sockets inherit the option.
FileDescriptor undelayed_socket(int flags) {
  FileDescriptor made(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | flags, 0));
  const int on = 1;
  CHECK(made.is_open() && ::setsockopt(made.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) == 0);
  return made;
}

}  // namespace

std::string CountingRelay::add(const std::string& address) {
  FileDescriptor listener = undelayed_socket(SOCK_NONBLOCK);
  sockaddr_in own = loopback_port(0);
  auto* const any = reinterpret_cast<sockaddr*>(&own);
  socklen_t size = sizeof own;
  CHECK(::bind(listener.get(), any, size) == 0 && ::listen(listener.get(), SOMAXCONN) == 0);
  CHECK(::getsockname(listener.get(), any, &size) == 0);
  listeners_.emplace_back(std::move(listener), static_cast<std::uint16_t>(std::stoi(address.substr(address.find(':') + 1))));
  return "127.0.0.1:" + std::to_string(ntohs(own.sin_port));
}

void CountingRelay::reset(std::function<bool()> is_idle) {
  links_.clear();
  is_idle_ = std::move(is_idle);
  round_ = bytes_ = idle_turns_ = 0;
}

void CountingRelay::turn() {
  std::vector<pollfd> watched;
  watched.reserve(listeners_.size() + (2 * links_.size()));
  for (const auto& [listener, port] : listeners_) watched.push_back({listener.get(), POLLIN, 0});
  for (const Link& link : links_) {
    for (const End* end : {&link.client, &link.server}) watched.push_back({end->has_closed ? -1 : end->socket.get(), POLLIN, 0});
  }
  if (::poll(watched.data(), watched.size(), 10) != 0) {
    idle_turns_ = 0;
    accept_all();
  } else if (is_idle_) {
    end_round_if_idle();
  }
  for (Link& link : links_) {
    if (receive(link.client, link.server, 0)) {
      link.due = std::max(link.due, round_ + 1);
      link.is_answered = false;
    }
    if (receive(link.server, link.client, is_idle_ ? link.due : 0)) link.is_answered = true;
    deliver(link.server);
    deliver(link.client);
  }
  links_.remove_if([](const Link& link) { return link.client.has_closed && link.server.unsent.empty(); });
}

void CountingRelay::accept_all() {
  for (const auto& [listener, port] : listeners_) {
    FileDescriptor client(::accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC));
    if (!client.is_open()) continue;
    FileDescriptor server = undelayed_socket(0);
    const sockaddr_in address = loopback_port(port);
    if (::connect(server.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) continue;
    links_.push_back({{std::move(client)}, {std::move(server)}, round_ + 2});
  }
}

bool CountingRelay::receive(End& from, End& to, std::size_t round) {
  if (from.has_closed) return false;
  Bytes piece(65'536);
  const ssize_t size = ::recv(from.socket.get(), piece.data(), piece.size(), MSG_DONTWAIT);
  if (size < 0 && errno == EAGAIN) return false;
  from.has_closed = size <= 0;
  piece.resize(from.has_closed ? 0 : static_cast<std::size_t>(size));
  bytes_ += piece.size();
  to.unsent.push_back({round, std::move(piece)});
  return !from.has_closed;
}

void CountingRelay::deliver(End& to) const {
  while (!to.unsent.empty() && to.unsent.front().round <= round_) {
    Bytes& piece = to.unsent.front().bytes;
    const int socket = to.socket.get();
    const ssize_t sent =
        piece.empty() ? ::shutdown(socket, SHUT_WR) : ::send(socket, piece.data(), piece.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent < 0 && errno == EAGAIN) return;
    piece.erase(piece.begin(), sent < 0 ? piece.end() : piece.begin() + sent);
    if (piece.empty()) to.unsent.pop_front();
  }
}

void CountingRelay::end_round_if_idle() {
  if (std::ranges::all_of(links_, [](const Link& link) { return link.client.unsent.empty(); }) || !is_idle_()) return;
  // The last message of a TLS handshake gets no answer.
  const bool are_answered = std::ranges::all_of(links_, [&](const Link& link) { return link.is_answered || link.due <= round_; });
  if (++idle_turns_ < (are_answered ? 4U : 15U)) return;
  idle_turns_ = 0;
  ++round_;
}

}  // namespace caduceus::bench
