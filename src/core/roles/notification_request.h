// Defines what patients and doctors ask a mailbox host about notifications (docs/protocol.md, "Notifications").
#pragma once

#include "core/base/codec.h"
#include "core/base/identity.h"

namespace caduceus::roles {

// All that a notification says. `test` and `code` are the patient's own wish, and no depositor's.
enum class NotificationKind : Byte { request, record, emergency, answer, test, code, card, order, standing, link };
constexpr bool is_known(NotificationKind kind) { return kind <= NotificationKind::link; }

using P256Point = ByteArray<65>;  // uncompressed

// A browser's keys for RFC 8291.
struct PushKeys {
  P256Point receiver{};
  ByteArray<16> auth{};
  static auto fields(auto& self, auto visit) { return visit(self.receiver, self.auth); }
};

// A push subscription, or an e-mail address. As a change, it adds the channel.
struct NotificationChannel {
  static constexpr std::size_t longest_address = 2048;

  Text<1, longest_address> address;
  std::optional<PushKeys> push;
  Text<2, 8> language;  // "en" or "zh"
  static auto fields(auto& self, auto visit) { return visit(self.address, self.push, self.language); }
};

struct ListChannels {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
struct RemoveChannel {
  Bytes32 id{};  // SHA-256 of the address
  static auto fields(auto& self, auto visit) { return visit(self.id); }
};
// Sends a code to an address that is no channel yet, so that the wallet can tell whether it was mistyped.
struct SendEmailCode {
  static constexpr std::uint32_t least = 100'000, most = 999'999;

  NotificationChannel to;
  std::uint32_t code = 0;
  static auto fields(auto& self, auto visit) { return visit(self.to, self.code); }
};
struct TestChannels {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// A patient's. Answered by ChannelList once the change is on disk.
struct ManageChannels {
  std::variant<ListChannels, NotificationChannel, RemoveChannel, SendEmailCode, TestChannels> change;
  static auto fields(auto& self, auto visit) { return visit(self.change); }
};

constexpr std::size_t most_push_channels = 8;

struct ChannelList {
  struct Entry {
    Bytes32 id{};
    Text<0, 254> email;  // empty for a push subscription
    bool has_failed = false;  // the last notification was given up
    static auto fields(auto& self, auto visit) { return visit(self.id, self.email, self.has_failed); }
  };

  std::optional<P256Point> push_key;  // the hospital's VAPID key, if it sends pushes
  bool offers_email = false;
  List<Entry, most_push_channels + 1> channels;
  static auto fields(auto& self, auto visit) { return visit(self.push_key, self.offers_email, self.channels); }
};

// `sent`: a push service or mail server has accepted it. `off`: the patient had no channel.
enum class NotificationState : Byte { waiting, sent, failed, off };
constexpr bool is_known(NotificationState state) { return state <= NotificationState::off; }

// A doctor's, about their own newest consent request to this patient. Answered by Notified.
struct AskNotified {
  Identity patient;
  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};
struct Notified {
  NotificationState state = NotificationState::off;
  static auto fields(auto& self, auto visit) { return visit(self.state); }
};

}  // namespace caduceus::roles
