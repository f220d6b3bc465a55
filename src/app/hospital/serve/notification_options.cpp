#include "app/hospital/serve/notification_options.h"

#include <fstream>

#include "app/config_file.h"
#include "host/store/passphrase.h"

namespace caduceus {

void NotificationOptions::declare(const Command& command) {
  const Option from = command.add_option("--notify-from", config.from,
                                         "The e-mail address that notifications come from, and that push services may contact"_t);
  command
      .add_option("--push-services", config.push_services,
                  "Send Web Push notifications, only to these services: https://NAME or https://*.NAME; off by default"_t)
      .delimiter(',');
  const Option server =
      command.add_option("--smtp", config.smtp, "Send e-mail notifications through smtp://HOST:PORT or smtps://HOST:PORT; off by default"_t)
          .needs(from);
  Option user = command.add_option("--smtp-user", config.smtp_user, "The user name at the mail server"_t).needs(server);
  user.needs(
      command.add_option("--smtp-password-file", smtp_password_file, "A file whose first line is that user's password"_t).needs(user));
  command
      .add_option("--smtp-helo", config.smtp_helo,
                  "This machine's full host name for the mail server; by default a short name gets the domain of --notify-from"_t)
      .needs(server);
  command.add_option("--smtp-ca", config.smtp_ca, "The mail server's CA certificates (PEM), if the system does not trust it"_t)
      .needs(server);
}

Result<SecretBytes> NotificationOptions::check_and_read_password(const LanguageOption& words, const std::filesystem::path& config_file,
                                                                 const std::string& gateway_url) const {
  const auto wrong = [&](const std::string& name, const std::string& value, const std::string& why) {
    return at_setting(config_file, {name}, value, Failure(why));
  };
  if (config.push_services.empty() && config.smtp.empty()) return SecretBytes();
  const bool uses_from = !config.from.empty() || !config.smtp.empty() || gateway_url.empty();
  if (uses_from && !roles::is_email_address(config.from))
    return wrong("notify-from", config.from, words.say("give --notify-from as an e-mail address, such as records@hospital.example"_t));
  for (const std::string& service : config.push_services) {
    if (!roles::is_push_service(service))
      return wrong(
          "push-services", service,
          words.say("\"{0}\" is not a push service: give --push-services as https://NAME or https://*.NAME, with no slash after it"_t,
                    {service}));
  }
  const auto server = roles::ServerOrigin::parse(config.smtp);
  const bool is_server = server && (server->scheme == "smtp" || server->scheme == "smtps") && !server->host.starts_with('*');
  if (!config.smtp.empty() && !is_server)
    return wrong("smtp", config.smtp, words.say("give --smtp as smtp://HOST:PORT or smtps://HOST:PORT, without a user name or password"_t));
  if (!config.smtp_helo.empty() && !roles::is_domain_name(config.smtp_helo))
    return wrong("smtp-helo", config.smtp_helo, words.say("give --smtp-helo a full host name, such as node.hospital.example"_t));
  if (!config.smtp_ca.empty() && !std::ifstream(config.smtp_ca))
    return wrong("smtp-ca", config.smtp_ca.string(),
                 words.say("cannot read {0}: give --smtp-ca a file of CA certificates"_t, {config.smtp_ca.string()}));
  if (smtp_password_file.empty()) return SecretBytes();
  return read_passphrase(ReadFromFile{smtp_password_file}, "");
}

NotificationSender::Config NotificationOptions::with_contact(const std::string& gateway_url) const {
  NotificationSender::Config all = config;
  all.push_contact = config.from.empty() ? gateway_url : "mailto:" + config.from;
  if (all.push_contact.starts_with("http:")) all.push_contact.insert(4, "s");  // a trial's gateway on loopback
  return all;
}

}  // namespace caduceus
