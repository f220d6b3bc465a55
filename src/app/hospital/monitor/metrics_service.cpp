#include "app/hospital/monitor/metrics_service.h"

namespace caduceus {
namespace {

constexpr std::chrono::seconds longest_loop_silence{30};

HttpResponse monitoring_line(unsigned status, std::string_view text) {
  return HttpResponse::of(status, "text/plain; charset=utf-8", std::string(text) + "\n");
}

}  // namespace

void MetricsText::add_series(std::string_view name, std::string_view help, const std::string& value, std::string_view labels) {
  if (name != last_name_) {
    last_name_ = name;
    text_.append("# HELP ").append(name).append(" ").append(help);
    text_.append("\n# TYPE ").append(name).append(name.ends_with("_total") ? " counter\n" : " gauge\n");
  }
  text_.append(name);
  if (!labels.empty()) text_.append("{").append(labels).append("}");
  text_.append(" ").append(value).append("\n");
}

void MetricsService::publish(Sample sample) {
  const std::scoped_lock lock(mutex_);
  sample_ = std::move(sample);
}

std::optional<MetricsService::Sample> MetricsService::newest() {
  const std::scoped_lock lock(mutex_);
  return sample_;
}

tl::expected<std::uint64_t, HttpResponse> MetricsService::admit(HttpRequest& request) {
  if (request.only_looks()) return 0;
  HttpResponse refusal = refuse(request, 405);
  refusal.headers.emplace_back("Allow", "GET, HEAD");
  return tl::unexpected(std::move(refusal));
}

HttpResponse MetricsService::refuse(const HttpRequest& /*request*/, unsigned status) { return monitoring_line(status, reason_of(status)); }

void MetricsService::serve(HttpRequest request, std::function<void(HttpResponse)> answer) {
  const std::optional<Sample> sample = newest();
  const std::chrono::duration<double> silence = sample ? Clock::now() - sample->taken : Clock::duration();
  const bool is_turning = silence <= longest_loop_silence;
  const bool is_alive = is_turning && (!sample || sample->has_database),
             is_ready = is_alive && sample && sample->serves_records && sample->has_blobs && sample->has_room;
  std::string_view state = is_ready ? "ok" : "sup_behind";
  if (sample && !sample->has_blobs) state = "blobs_unavailable";
  if (sample && !sample->has_room) state = "disk_full";
  if (!sample) state = "starting";
  if (!is_alive) state = is_turning ? "database_stalled" : "event_loop_stalled";

  if (request.path == "/healthz") return answer(is_alive ? monitoring_line(200, "ok") : monitoring_line(503, state));
  if (request.path == "/readyz") return answer(monitoring_line(is_ready ? 200 : 503, state));
  if (request.path != "/metrics") return answer(monitoring_line(404, "Not Found: this port serves /metrics, /healthz and /readyz"));
  MetricsText metrics = sample ? sample->metrics : MetricsText();
  metrics.add("caduceus_ready", "1 if the node serves records, as /readyz reports.", is_ready);
  metrics.add("caduceus_event_loop_silence_seconds", "Time since the event loop took its last sample; normally up to 1.", silence.count());
  of_machine_(metrics);
  answer(HttpResponse::of(200, "text/plain; version=0.0.4; charset=utf-8", metrics.text()));
}

}  // namespace caduceus
