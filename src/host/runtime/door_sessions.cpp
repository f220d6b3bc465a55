#include "host/runtime/door_sessions.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <unordered_map>

#include "host/runtime/system.h"

namespace caduceus {
namespace {

constexpr std::size_t around_a_frame = 4096;  // bytes of heads and tags, at most
constexpr std::uint32_t most_frames = 1U << 24U;  // of one session

}  // namespace

DoorSessions::DoorSessions(const TlsTransportOptions& options, TransportEvents& server, Surroundings surroundings)
    : self_(options.credentials.copy()),
      admits_(options.admits),
      limits_(options.limits),
      server_(server),
      surroundings_(std::move(surroundings)) {}

DoorSessions::Browser* DoorSessions::find(PeerId peer) {
  const auto found = browsers_.find(peer);
  return found == browsers_.end() ? nullptr : &found->second;
}

void DoorSessions::on_up(PeerId peer, const Caller& who) {
  if (!below_->is_door(peer)) return server_.on_up(peer, who);
  doors_.emplace(peer, Door{});
}

void DoorSessions::on_down(PeerId peer) {
  if (!doors_.contains(peer)) return server_.on_down(peer);
  keep_at_most(0, [&](const Browser& one) { return one.door == peer; });
  doors_.erase(peer);
}

void DoorSessions::on_frame(PeerId from, Bytes frame) {
  if (!doors_.contains(from)) return server_.on_frame(from, std::move(frame));
  const auto relayed = decode<door::Relayed>(frame);
  if (!relayed) return below_->disconnect(from);
  if (const auto taken = take(from, *relayed); !taken) answer(from, relayed->number, Refusal::of(taken.error()));
}

Checked<void> DoorSessions::take(PeerId door, const door::Relayed& relayed) {
  TRY(const auto request, decode<door::Request>(relayed.frame.value));
  if (const auto* const hello = std::get_if<door::Hello>(&request)) return greet(door, relayed, *hello);
  const auto& sealed = std::get<door::Sealed>(request);
  const auto& sessions = doors_.at(door).sessions;
  if (!sessions.contains(sealed.session) || sealed.number > most_frames) return reject(Reject::session_mixed);
  const PeerId peer = sessions.at(sealed.session);
  Browser& browser = browsers_.at(peer);
  if (browser.is_up) return hand_on(peer, relayed.number, sealed);
  if (const auto admitted = admit(peer, sealed); !admitted) {
    disconnect(peer);
    return admitted;
  }
  answer(door, relayed.number, browser.session.seal({}));
  browser.is_up = true;
  server_.on_up(peer, Caller(browser.who));
  return {};
}

Checked<void> DoorSessions::greet(PeerId door, const door::Relayed& relayed, const door::Hello& hello) {
  Door& of = doors_.at(door);
  const Time now = surroundings_.now();
  if (distance(of.period, now) >= hello_period) {
    of.period = now;
    of.hellos = FairShare(most_hellos);
    keep_at_most(0, [&](const Browser& one) { return distance(one.heard, now) > longest_silence; });
    std::erase_if(banned_until_, [&](const auto& entry) { return entry.second <= now; });
  }
  if (!of.hellos.take(to_hex(relayed.network))) return reject(Reject::hospital_busy);
  TRY(auto welcomed, door::welcome(hello, {self_.key, self_.certificate}, surroundings_.rng));
  if (of.sessions.size() >= most_sessions) keep_at_most(most_sessions - 1, [&](const Browser& one) { return one.door == door; });
  of.sessions.emplace(welcomed.first.id(), ++last_);
  browsers_.emplace(last_, Browser{std::move(welcomed.first), door, to_hex(relayed.network), now});
  answer(door, relayed.number, welcomed.second);
  return {};
}

// Only patients come this way: a door lets the whole world reach ports that a consortium may keep to itself.
Checked<void> DoorSessions::admit(PeerId peer, const door::Sealed& proof) {
  Browser& browser = browsers_.at(peer);
  TRY(const auto shown, browser.session.open_proof(proof, self_.trust, surroundings_.now()));
  if (shown) {
    TRY(browser.who, parse_certificate_name(*shown));
    const auto* const member = std::get_if<Identity>(&*browser.who);
    if (member == nullptr || member->role != Role::patient) return reject(Reject::sender_other);
  }
  if (banned_until_.contains(browser.name()) || !admits_ || !admits_(browser.who)) return reject(Reject::hospital_busy);
  // A tab that was closed has said no goodbye, so the newer session takes the older one's place.
  // Nameless sessions have no limit by network, which may be a waiting room.
  keep_at_most((shown ? limits_.client_connections : most_nameless) - 1,
               [&](const Browser& one) { return one.is_up && one.who == browser.who && (one.who || one.door == browser.door); });
  return {};
}

Checked<void> DoorSessions::hand_on(PeerId peer, std::uint64_t number, const door::Sealed& sealed) {
  Browser& browser = browsers_.at(peer);
  TRY(const SecretBytes opened, browser.session.open(sealed));
  const bool is_goodbye = opened.size() == 0, is_early = browser.asked || browser.is_paused;
  if (is_goodbye) answer(browser.door, number, browser.session.seal({}));
  if (is_goodbye || is_early || opened.size() > limits_.client_frame) {
    disconnect(peer);
    return is_goodbye ? Checked<void>() : reject(is_early ? Reject::hospital_busy : Reject::too_long);
  }
  browser.heard = surroundings_.now();
  browser.asked = number;
  server_.on_frame(peer, {opened.expose().begin(), opened.expose().end()});
  return {};
}

void DoorSessions::answer(PeerId door, std::uint64_t number, const door::Answer& what) {
  below_->send(door, std::make_shared<const Bytes>(encode(door::Relayed{number, {}, {encode(what)}})));
}

void DoorSessions::keep_at_most(std::size_t count, const std::function<bool(const Browser&)>& is_chosen) {
  std::unordered_map<std::string_view, int> nameless;  // by network
  for (const auto& [peer, one] : browsers_) {
    if (!one.who && is_chosen(one)) ++nameless[one.network];
  }
  std::vector<std::tuple<int, Time, PeerId>> chosen;
  for (const auto& [peer, one] : browsers_) {
    if (is_chosen(one)) chosen.emplace_back(one.who ? 0 : -nameless[one.network], one.heard, peer);
  }
  if (chosen.size() > count) std::ranges::partial_sort(chosen, chosen.end() - static_cast<std::ptrdiff_t>(count));
  for (std::size_t i = 0; i + count < chosen.size(); ++i) disconnect(std::get<PeerId>(chosen[i]));
}

void DoorSessions::send(PeerId peer, Frame frame) {
  if (!is_session(peer)) return below_->send(peer, std::move(frame));
  Browser* const browser = find(peer);
  if (browser == nullptr || !browser->asked) return;
  const std::uint64_t number = *std::exchange(browser->asked, std::nullopt);
  const bool fits = frame->size() + around_a_frame <= std::min(limits_.peer_frame, door::most_answer);
  answer(browser->door, number, fits ? door::Answer(browser->session.seal(*frame)) : Refusal::of(Reject::too_long));
}

void DoorSessions::pause(PeerId peer) {
  if (!is_session(peer)) return below_->pause(peer);
  if (Browser* const browser = find(peer)) browser->is_paused = true;
}

void DoorSessions::resume(PeerId peer) {
  if (!is_session(peer)) return below_->resume(peer);
  if (Browser* const browser = find(peer)) browser->is_paused = false;
}

std::string DoorSessions::network_of(PeerId peer) {
  const Browser* const browser = find(peer);
  return browser == nullptr ? below_->network_of(peer) : browser->network;
}

std::optional<CallerKey> DoorSessions::key_of(PeerId peer) {
  const Browser* const browser = find(peer);
  return browser == nullptr ? below_->key_of(peer) : caller_key(browser->session.client_certificate(), self_.certificate);
}

void DoorSessions::disconnect(PeerId peer) {
  if (!is_session(peer)) return below_->disconnect(peer);
  const auto ended = browsers_.extract(peer);
  if (!ended) return;
  const Browser& browser = ended.mapped();
  doors_.at(browser.door).sessions.erase(browser.session.id());
  if (browser.asked) answer(browser.door, *browser.asked, Refusal::of(Reject::hospital_busy));
  if (!browser.is_up) return;
  surroundings_.later([this, peer, alive = std::weak_ptr(alive_)] {
    if (alive.lock()) server_.on_down(peer);
  });
}

void DoorSessions::ban(PeerId peer, std::chrono::milliseconds duration) {
  if (!is_session(peer)) return below_->ban(peer, duration);
  const Browser* const browser = find(peer);
  if (browser == nullptr) return;
  const std::string name = browser->name();
  banned_until_[name] = surroundings_.now() + static_cast<std::uint64_t>(duration.count());
  keep_at_most(0, [&](const Browser& one) { return one.is_up && one.name() == name; });
}

void DoorSessions::shut_out(const Identity& who) {
  below_->shut_out(who);
  banned_until_[certificate_name(who)] = Time(UINT64_MAX);
  keep_at_most(0, [&](const Browser& one) { return one.is_up && one.who == Caller(who); });
}

void DoorSessions::stop() {
  alive_.reset();
  below_->stop();
}

Result<std::unique_ptr<TlsTransport>> start_port(boost::asio::io_context& loop, TlsTransportOptions options, TransportEvents& server,
                                                 Rng& random) {
  const auto later = [&loop](std::function<void()> task) { boost::asio::post(loop, std::move(task)); };
  auto sessions = std::make_unique<DoorSessions>(options, server, DoorSessions::Surroundings{random, wall_clock, later});
  options.door_frame = door::most_request + around_a_frame;
  TRY(auto below, start_tls_transport(loop, std::move(options), *sessions, random));
  sessions->start(std::move(below));
  return sessions;
}

}  // namespace caduceus
