#include "host/notify/notification_sender.h"

#include <curl/curl.h>
#include <unistd.h>

#include "core/base/shown_text.h"
#include "host/notify/notification_text.h"

namespace caduceus {
namespace {

using roles::SendOutcome;

constexpr std::uint64_t sender_hour = 3'600'000;  // ms
constexpr std::size_t most_remembered = 4096;  // tokens, and pauses: patients choose their endpoints

// Splits a text into runs of letters and digits, and runs of other bytes.
std::vector<std::string_view> runs_of(std::string_view text) {
  const auto is_word = [](char one) { return std::isalnum(static_cast<unsigned char>(one)) != 0; };
  std::vector<std::string_view> runs;
  while (!text.empty()) {
    runs.emplace_back(text.begin(), std::ranges::find(text, !is_word(text.front()), is_word));
    text.remove_prefix(runs.back().size());
  }
  return runs;
}

// Servers quote an address whole or in parts, and in any case, so each of its words is left out.
std::string without_address(std::string_view text, std::string_view address) {
  const auto lower = [](unsigned char one) { return std::tolower(one); };
  const std::vector<std::string_view> hidden = runs_of(address);
  std::string rest;
  for (const std::string_view run : runs_of(text)) {
    const auto is_same = [&](std::string_view one) { return std::ranges::equal(run, one, {}, lower, lower); };
    rest += std::isalnum(static_cast<unsigned char>(run.front())) != 0 && std::ranges::any_of(hidden, is_same) ? "*" : run;
  }
  return rest;
}

// One request by libcurl, which follows no redirect.
class Transfer {
 public:
  Transfer(const std::string& url, const char* protocols, const std::atomic<bool>& is_stopping) {
    CHECK(curl_ != nullptr);
    set(CURLOPT_URL, url.c_str());
    set(CURLOPT_PROTOCOLS_STR, protocols);
    set(CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
    if (!url.starts_with("https:")) set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_CONNECTTIMEOUT, 10L);
    set(CURLOPT_TIMEOUT, 30L);
    set(CURLOPT_ERRORBUFFER, error_.data());
    set(CURLOPT_WRITEFUNCTION, &take_reason);
    set(CURLOPT_WRITEDATA, &reason_);
    if (url.starts_with("smtp")) {
      set(CURLOPT_HEADERFUNCTION, &take_smtp_reply);
      set(CURLOPT_HEADERDATA, &reason_);
    }
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFODATA, &is_stopping);
    set(
        CURLOPT_XFERINFOFUNCTION,
        +[](void* flag, curl_off_t, curl_off_t, curl_off_t, curl_off_t) { return static_cast<std::atomic<bool>*>(flag)->load() ? 1 : 0; });
  }

  template <class T>
  void set(CURLoption option, T value) {
    if (code_ == CURLE_OK) code_ = curl_easy_setopt(curl_.get(), option, value);
  }
  // REQUIRES: it is called once.
  void set_list(CURLoption option, std::initializer_list<std::string> lines) {
    for (const std::string& line : lines) {
      list_.reset(curl_slist_append(list_.release(), line.c_str()));
      CHECK(list_ != nullptr);
    }
    set(option, list_.get());
  }
  CURLcode run() {
    if (code_ == CURLE_OK) code_ = curl_easy_perform(curl_.get());
    CHECK(curl_easy_getinfo(curl_.get(), CURLINFO_RESPONSE_CODE, &status_) == CURLE_OK);
    return code_;
  }

  [[nodiscard]] long status() const { return status_; }
  // Returns the milliseconds of Retry-After, up to a day.
  [[nodiscard]] std::uint64_t retry_after() const {
    curl_off_t seconds = 0;
    CHECK(curl_easy_getinfo(curl_.get(), CURLINFO_RETRY_AFTER, &seconds) == CURLE_OK);
    return static_cast<std::uint64_t>(std::clamp<curl_off_t>(seconds, 0, 86'400)) * 1000;
  }
  // Says whether the mail server knows no such recipient (RFC 3463, RFC 7505). The other codes 5.1.x are also given for a sender.
  [[nodiscard]] bool is_unknown_mailbox() const {
    const auto has_code = [&](const char* code) { return reason_.starts_with(code); };
    return std::string_view(error_.data()).starts_with("RCPT") &&
           std::ranges::any_of(std::array{"5.1.1 ", "5.1.2 ", "5.1.3 ", "5.1.6 ", "5.1.10 "}, has_code);
  }
  // `address` is what identifies the patient.
  [[nodiscard]] std::string trouble_at(std::string_view server, std::string_view address) const {
    std::string text(server);
    if (status_ >= 300) text.append(" answered ").append(std::to_string(status_));
    if (const std::string reason = shown_text(without_address(reason_, address), 200); !reason.empty()) return text + ": " + reason;
    if (code_ != CURLE_OK) text.append(": ").append(curl_easy_strerror(code_));
    return text;
  }

 private:
  static std::size_t take_reason(char* data, std::size_t size, std::size_t count, void* user) {
    constexpr std::size_t longest = 8192;
    std::string& reason = *static_cast<std::string*>(user);
    reason.append(data, std::min(size * count, longest - reason.size()));
    return size * count;
  }
  // Keeps the lines of negative replies, without their number.
  static std::size_t take_smtp_reply(char* line, std::size_t size, std::size_t count, void* user) {
    constexpr std::size_t number = 4;
    if (size * count > number && (*line == '4' || *line == '5')) take_reason(std::next(line, number), 1, (size * count) - number, user);
    return size * count;
  }

  std::string reason_;  // what the server said: the body of an HTTP answer, or a negative SMTP reply
  std::array<char, CURL_ERROR_SIZE> error_{};
  std::unique_ptr<curl_slist, void (*)(curl_slist*)> list_{nullptr, curl_slist_free_all};
  std::unique_ptr<CURL, void (*)(CURL*)> curl_{curl_easy_init(), curl_easy_cleanup};
  CURLcode code_ = CURLE_OK;
  long status_ = 0;
};

std::size_t read_message(char* out, std::size_t size, std::size_t count, void* user) {
  std::string_view& rest = *static_cast<std::string_view*>(user);
  const std::size_t copied = rest.copy(out, size * count);
  rest.remove_prefix(copied);
  return copied;
}

// EHLO needs a fully qualified name (RFC 5321, section 2.3.5).
std::string helo_name(const NotificationSender::Config& config) {
  if (!config.smtp_helo.empty()) return config.smtp_helo;
  std::array<char, 256> buffer{};
  const std::string host = ::gethostname(buffer.data(), buffer.size() - 1) == 0 ? buffer.data() : "";
  std::string domain = config.from.substr(config.from.find('@') + 1);
  const std::string qualified = host + "." + domain;
  for (const std::string& name : {host, qualified}) {
    if (roles::is_domain_name(name)) return name;
  }
  return domain;
}

}  // namespace

NotificationSender::NotificationSender(boost::asio::io_context& loop, Config config, SecretBytes smtp_password, const SecretKey& secret,
                                       std::filesystem::path failures_note)
    : loop_(loop),
      config_(std::move(config)),
      smtp_password_(std::move(smtp_password)),
      key_(secret),
      offer_{config_.push_services, key_.public_key(), !config_.smtp.empty()},
      health_(config_.push_services, config_.smtp, std::move(failures_note)) {
  smtp_password_.append(ByteArray<1>{});
  CHECK(curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK);
}

void NotificationSender::send(const roles::QueuedNotification& notification, std::function<void(const Sent&)> then) {
  if (!pool_) pool_.emplace(loop_, threads_per_lane * roles::notification_lanes);
  pool_->run([this, notification, then = std::move(then)](std::size_t /*thread*/) -> WorkerPool::Then {
    return [then, sent = attempt(notification)] { then(sent); };
  });
}

NotificationSender::Sent NotificationSender::attempt(const roles::QueuedNotification& notification) {
  if (const auto allowed = offer_.allows(notification.to); !allowed) return {SendOutcome::refused, std::string(explain(allowed.error()))};
  Sent sent = attempt_unless_paused(notification);
  const roles::NotificationChannel& to = notification.to;
  // An ended subscription or an unknown mailbox is no fault of the service.
  const bool is_wrong_address = sent.outcome == (to.push ? SendOutcome::gone : SendOutcome::refused);
  if (!is_wrong_address) health_.count(to.push ? *offer_.service_of(to.address.value) : config_.smtp, sent.trouble);
  return sent;
}

// During a pause the server's last answer stands, and the queue backs off as usual.
NotificationSender::Sent NotificationSender::attempt_unless_paused(const roles::QueuedNotification& notification) {
  const std::string& target = notification.to.push ? notification.to.address.value : config_.smtp;
  std::unique_lock lock(mutex_);
  if (const auto pause = pauses_.find(target); pause != pauses_.end() && wall_clock() < pause->second.pause_until) return pause->second;
  lock.unlock();
  Sent sent = notification.to.push ? push(notification) : email(notification);
  const Time now = wall_clock();
  if (sent.pause_until <= now) return sent;
  lock.lock();
  std::erase_if(pauses_, [&](const auto& one) { return one.second.pause_until <= now; });
  if (pauses_.size() < most_remembered) pauses_[target] = sent;
  return sent;
}

// Apple asks for at most one new token an hour. One is valid for twelve.
std::string NotificationSender::token_for(const std::string& origin) {
  const Time now = wall_clock();
  const std::scoped_lock lock(mutex_);
  if (tokens_.size() >= most_remembered) tokens_.clear();
  auto& [made, token] = tokens_[origin];
  if (distance(made, now) >= 6 * sender_hour) {
    made = now;
    token = key_.authorization(origin, config_.push_contact, now);
  }
  return token;
}

NotificationSender::Sent NotificationSender::push(const roles::QueuedNotification& notification) {
  SystemRandom random;
  const auto body = encrypt_push(*notification.to.push, push_message(notification), random);
  if (!body) return {SendOutcome::gone};
  const std::string_view origin = roles::origin_of_url(notification.to.address.value);
  Transfer transfer(notification.to.address.value, "https,http", is_stopping_);
  // The headers are the same for every kind, which the push service is not to learn. A phone may be off for four weeks.
  transfer.set_list(CURLOPT_HTTPHEADER, {"Authorization: " + token_for(std::string(origin)), "TTL: 2419200", "Urgency: high",
                                         "Content-Encoding: aes128gcm", "Content-Type: application/octet-stream"});
  transfer.set(CURLOPT_POSTFIELDSIZE, static_cast<long>(body->size()));
  transfer.set(CURLOPT_POSTFIELDS, body->data());
  transfer.run();
  const long status = transfer.status();
  if (status / 100 == 2) return {};
  if (status == 404 || status == 410) return {SendOutcome::gone};
  // Microsoft's service throttles with 406.
  const bool may_pass = status < 200 || status == 406 || status == 408 || status == 429 || status >= 500;
  const std::string trouble = transfer.trouble_at(origin, notification.to.address.value.substr(origin.size()));
  if (!may_pass) return {SendOutcome::refused, trouble};
  return {SendOutcome::try_again, trouble, wall_clock() + transfer.retry_after()};
}

NotificationSender::Sent NotificationSender::email(const roles::QueuedNotification& notification) const {
  SystemRandom random;
  const std::string message = email_message(notification, config_.from, wall_clock(), random);
  std::string_view rest = message;
  Transfer transfer(config_.smtp + "/" + helo_name(config_), "smtps,smtp", is_stopping_);
  const bool signs_in = !config_.smtp_user.empty();
  if (signs_in || !roles::ServerOrigin::parse(config_.smtp).value().is_loopback()) {
    transfer.set(CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_ALL));
  }
  if (signs_in) {
    // libcurl would prefer Kerberos, which Exchange offers, and then never try the password.
    transfer.set(CURLOPT_LOGIN_OPTIONS, "AUTH=PLAIN;AUTH=LOGIN");
    transfer.set(CURLOPT_USERNAME, config_.smtp_user.c_str());
    transfer.set(CURLOPT_PASSWORD, smtp_password_.expose().data());
  }
  if (!config_.smtp_ca.empty()) transfer.set(CURLOPT_CAINFO, config_.smtp_ca.c_str());
  transfer.set(CURLOPT_MAIL_FROM, config_.from.c_str());
  transfer.set_list(CURLOPT_MAIL_RCPT, {notification.to.address.value});
  transfer.set(CURLOPT_UPLOAD, 1L);
  transfer.set(CURLOPT_READFUNCTION, &read_message);
  transfer.set(CURLOPT_READDATA, &rest);
  const CURLcode code = transfer.run();
  if (code == CURLE_OK) return {};
  const std::string trouble = transfer.trouble_at(config_.smtp, notification.to.address.value);
  if (transfer.is_unknown_mailbox()) return {SendOutcome::refused, trouble};
  // The operator can fix anything else while the messages wait. Many refused sign-ins would lock the account.
  const bool is_denied = (code == CURLE_LOGIN_DENIED && transfer.status() >= 500) || transfer.status() == 530;
  return {SendOutcome::try_again, trouble, is_denied ? wall_clock() + sender_hour : Time()};
}

}  // namespace caduceus
