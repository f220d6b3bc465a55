#include "app/hospital/monitor/metrics_service.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

TEST(health_checks, tell_starting_behind_ready_and_stalled_apart) {
  MetricsService service([](MetricsText& /*metrics*/) {});
  const auto get = [&](const char* path) {
    HttpRequest request;
    request.path = path;
    std::string said;
    service.serve(request, [&](const HttpResponse& response) { said = std::to_string(response.status).append(" ").append(response.body); });
    return said;
  };
  EXPECT_EQ(get("/healthz") + get("/readyz"), "200 ok\n503 starting\n");
  service.publish({MetricsService::Clock::now(), false, {}});
  EXPECT_EQ(get("/healthz") + get("/readyz"), "200 ok\n503 sup_behind\n");
  service.publish({MetricsService::Clock::now(), true, {}});
  EXPECT_EQ(get("/healthz") + get("/readyz"), "200 ok\n200 ok\n");
  service.publish({MetricsService::Clock::now(), true, {}, false});
  EXPECT_EQ(get("/healthz") + get("/readyz"), "200 ok\n503 blobs_unavailable\n");
  service.publish({MetricsService::Clock::now(), true, {}, true, true, false});
  EXPECT_EQ(get("/healthz") + get("/readyz"), "200 ok\n503 disk_full\n");
  service.publish({MetricsService::Clock::now() - std::chrono::minutes(1), true, {}});
  EXPECT_EQ(get("/healthz") + get("/readyz"), "503 event_loop_stalled\n503 event_loop_stalled\n");
  EXPECT_NE(get("/metrics").find("\ncaduceus_ready 0\n"), std::string::npos);
}

}  // namespace
}  // namespace caduceus
