// The options of `caduceus hospital serve` that turn on notifications for patients.
#pragma once

#include "app/terminal.h"
#include "host/notify/notification_sender.h"

namespace caduceus {

struct NotificationOptions {
  NotificationSender::Config config;
  std::filesystem::path smtp_password_file;

  void declare(const Command& command);
  // Checks the options, and returns the mail server's password, which is empty if there is none.
  [[nodiscard]] Result<SecretBytes> check_and_read_password(const LanguageOption& words, const std::filesystem::path& config_file,
                                                            const std::string& gateway_url) const;
  // Adds the contact for push services: the sender's address, or else the gateway's URL.
  [[nodiscard]] NotificationSender::Config with_contact(const std::string& gateway_url) const;
};

}  // namespace caduceus
