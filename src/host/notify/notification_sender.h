// Sends notifications to push services (RFC 8030) and to a mail server. It has threads of its own, so a server that
// hangs delays neither the node's loop nor its workers.
#pragma once

#include <atomic>
#include <filesystem>

#include "core/roles/hospital/mail/notifications.h"
#include "host/notify/sender_health.h"
#include "host/notify/web_push.h"
#include "host/runtime/runtime.h"

namespace caduceus {

class NotificationSender {
 public:
  static constexpr std::size_t threads_per_lane = 3;

  struct Config {
    std::vector<std::string> push_services;  // each passes is_push_service()
    std::string from;  // passes is_email_address(); may be empty without e-mail
    std::string push_contact;  // a mailto: or https: URL at which push services find the operator (RFC 8292)
    std::string smtp;  // a ServerOrigin with smtp or smtps; empty: no e-mail
    std::string smtp_user;
    std::filesystem::path smtp_ca;
    std::string smtp_helo;  // empty, or passes is_domain_name()
  };
  struct Sent {
    roles::SendOutcome outcome = roles::SendOutcome::accepted;
    std::string trouble{};  // for the operator; never has a patient's address
    Time pause_until{};  // the endpoint, or the mail server, is left alone until then
  };

  // The VAPID key is derived from `secret`. REQUIRES: the loop outlives the sender.
  NotificationSender(boost::asio::io_context& loop, Config config, SecretBytes smtp_password, const SecretKey& secret,
                     std::filesystem::path failures_note);
  NotificationSender(const NotificationSender&) = delete;
  NotificationSender& operator=(const NotificationSender&) = delete;
  // Aborts the transfers that are under way, and calls no more `then`.
  ~NotificationSender() { is_stopping_ = true; }

  [[nodiscard]] const roles::NotificationOffer& offer() const { return offer_; }
  [[nodiscard]] const SenderHealth& health() const { return health_; }
  // Makes one attempt, and calls `then` on the loop. Refuses a channel that the offer does not allow any more.
  void send(const roles::QueuedNotification& notification, std::function<void(const Sent&)> then);

 private:
  [[nodiscard]] Sent attempt(const roles::QueuedNotification& notification);
  [[nodiscard]] Sent attempt_unless_paused(const roles::QueuedNotification& notification);
  [[nodiscard]] std::string token_for(const std::string& origin);
  [[nodiscard]] Sent push(const roles::QueuedNotification& notification);
  [[nodiscard]] Sent email(const roles::QueuedNotification& notification) const;

  boost::asio::io_context& loop_;
  Config config_;
  SecretBytes smtp_password_;  // ends with a zero
  VapidKey key_;
  roles::NotificationOffer offer_;
  SenderHealth health_;
  std::mutex mutex_;  // guards the next two
  std::map<std::string, std::pair<Time, std::string>> tokens_;  // by origin, with when each was made
  std::map<std::string, Sent> pauses_;  // by endpoint or mail server
  std::atomic<bool> is_stopping_ = false;
  std::optional<WorkerPool> pool_;  // from the first notification on
};

}  // namespace caduceus
