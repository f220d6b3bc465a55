// Serves /metrics, /healthz and /readyz (docs/operate/monitoring.md). It answers on its own thread from the last sample that the
// event loop published, so requests cost the loop nothing, and a loop that hangs is reported.
#pragma once

#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "servers/http/http_server.h"

namespace caduceus {

// Writes Prometheus's text format. A metric whose name ends in "_total" is a counter, and any other a gauge.
class MetricsText {
 public:
  // REQUIRES: the series of one metric are added in a row; `labels` is empty, or like `kind="member"`.
  template <class Number>
  void add(std::string_view name, std::string_view help, Number value, std::string_view labels = {}) {
    add_series(name, help, std::to_string(value), labels);
  }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  void add_series(std::string_view name, std::string_view help, const std::string& value, std::string_view labels);

  std::string text_, last_name_;
};

class MetricsService final : public HttpService {
 public:
  using Clock = std::chrono::steady_clock;
  struct Sample {
    Clock::time_point taken;
    bool serves_records = false;
    MetricsText metrics;
    bool has_blobs = true;
    bool has_database = true;
    bool has_room = true;  // on the data directory's disk
  };

  // `of_machine` adds what needs no event loop. It is called on the server's thread.
  explicit MetricsService(std::function<void(MetricsText&)> of_machine) : of_machine_(std::move(of_machine)) {}

  // May be called on any thread.
  void publish(Sample sample);

  [[nodiscard]] tl::expected<std::uint64_t, HttpResponse> admit(HttpRequest& request) override;
  void serve(HttpRequest request, std::function<void(HttpResponse)> answer) override;
  [[nodiscard]] HttpResponse refuse(const HttpRequest& request, unsigned status) override;

 private:
  [[nodiscard]] std::optional<Sample> newest();

  std::function<void(MetricsText&)> of_machine_;
  std::mutex mutex_;
  std::optional<Sample> sample_;  // none while the node starts
};

}  // namespace caduceus
