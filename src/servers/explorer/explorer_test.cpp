// Asks the explorer as the server does, without a socket, and its limits on how often one may.
#include "servers/explorer/explorer.h"

#include <gtest/gtest.h>

#include <future>
#include <nlohmann/json.hpp>

#include "servers/explorer/med_gateway.h"
#include "servers/explorer/rate_limits.h"
#include "test/long_chains.h"
#include "test/node/consortium.h"
#include "test/store/memory_store.h"

namespace caduceus {
namespace {

using nlohmann::json;

TEST(med_gateway, strangers_get_a_tenth_of_the_loop_and_eight_mebibytes_a_second) {
  using std::chrono::milliseconds;
  EXPECT_EQ(MedGateway::rest_after(milliseconds(2), 0), milliseconds(18));
  EXPECT_EQ(MedGateway::rest_after({}, 4 << 20), milliseconds(500));
}

class explorer : public testing::Test {
 protected:
  explorer() { chains_.grow(8); }
  ~explorer() override { explorer_.stop(); }

  static HttpRequest request(const std::string& path, const std::string& accept = "text/html,application/json;q=0.5") {
    HttpRequest made;
    made.method = "GET";
    made.path = path.substr(0, path.find('?'));
    made.query = path.find('?') == std::string::npos ? "" : path.substr(path.find('?') + 1);
    made.from = "192.0.2.7";
    made.headers = {{"accept", accept}, {"accept-encoding", "gzip"}, {"accept-language", "en"}};
    return made;
  }
  HttpResponse answer(HttpRequest asked) {
    if (const auto admitted = explorer_.admit(asked); !admitted) return admitted.error();
    std::promise<HttpResponse> answered;
    explorer_.serve(std::move(asked), [&](HttpResponse response) { answered.set_value(std::move(response)); });
    return answered.get_future().get();
  }
  HttpResponse get(const std::string& path) { return answer(request(path)); }
  static std::string header(const HttpResponse& response, const std::string& name) {
    std::string all;
    for (const auto& [key, value] : response.headers) {
      if (key == name) all += (all.empty() ? "" : ", ") + value;
    }
    return all;
  }

  store::MemoryStore sup_{SupStore::columns.size()}, med_{MedStore::columns.size()};
  LongChains chains_{sup_, med_};
  Consortium consortium_{5, LongChains::hospitals};
  SeededRng rng_{1};
  Explorer explorer_{{consortium_.genesis, "h1", sup_, med_}, rng_};
};

TEST_F(explorer, one_address_is_a_page_and_json) {
  EXPECT_EQ(header(get("/"), "Location"), "/chain");
  const HttpResponse page = get("/chain/med/3");
  EXPECT_EQ(page.status, 200U);
  EXPECT_TRUE(header(page, "Content-Type").starts_with("text/html"));
  for (const HttpResponse& same : {get("/chain/med/3.json"), answer(request("/chain/med/3", "application/json"))}) {
    EXPECT_EQ(same.status, 200U);
    EXPECT_EQ(json::parse(same.body)["height"], 3);
    EXPECT_NE(header(same, "Vary").find("Accept"), std::string::npos);
  }
  EXPECT_EQ(json::parse(get("/chain.json").body)["hospital"], "h1");
  EXPECT_EQ(json::parse(get("/chain.json").body)["recent"], json::parse(R"({
    "med": {"from": 1, "to": 7, "blocks": [], "searching": false},
    "sup": {"from": 1, "to": 8, "blocks": [], "searching": false}})"));
  EXPECT_EQ(json::parse(get("/chain/search.json?q=3").body)["found"].size(), 2U);
  EXPECT_EQ(get("/chain/genesis").body.size(), encode(consortium_.genesis).size());
}

TEST_F(explorer, what_never_changes_is_kept_for_ever) {
  const std::string network = "?network=" + to_hex(consortium_.genesis.network());
  for (const std::string path : {"/chain/med/3.json", "/chain/genesis"}) {
    EXPECT_EQ(header(get(path), "Cache-Control"), "no-cache") << "the address does not name the network";
    EXPECT_EQ(get(path + "?network=00").status, 404U);
  }
  const HttpResponse first = get("/chain/med/3.json" + network);
  EXPECT_NE(header(first, "Cache-Control").find("immutable"), std::string::npos);
  HttpRequest again = request("/chain/med/3.json");
  again.headers["if-none-match"] = header(first, "ETag");
  const HttpResponse same = answer(again);
  EXPECT_EQ(same.status, 304U);
  EXPECT_TRUE(same.body.empty());
  EXPECT_EQ(get("/chain/med/3.json").body, first.body);
  EXPECT_EQ(header(get("/chain/med/8.json" + network), "Cache-Control"), "no-cache");
}

TEST_F(explorer, what_is_not_there_is_said_in_words) {
  for (const char* const path :
       {"/chain/med/99.json", "/chain/med/x.json", "/chain/med/3/zz.json", "/chain/sup/0.json", "/chain/x.json", "/chain/med.json",
        "/chain/record/00.json", "/chain/med/99999999999999999999.json", "/chain/search.json"}) {
    const HttpResponse nothing = get(path);
    EXPECT_EQ(nothing.status, 404U) << path;
    EXPECT_FALSE(json::parse(nothing.body)["detail"].get<std::string>().empty());
  }
  HttpRequest change = request("/chain/med/3");
  change.method = "POST";
  EXPECT_EQ(answer(change).status, 405U);
  EXPECT_EQ(explorer_.refuse(change, 431).status, 431U);
  EXPECT_NE(explorer_.refuse(request("/chain/med/3.json"), 413).body.find("too large"), std::string::npos);
}

TEST_F(explorer, who_asks_too_often_has_to_wait) {
  unsigned answered = 0;
  while (get("/chain/search.json?q=3").status == 200 && answered < 1000) ++answered;
  EXPECT_GE(answered, 40U);
  EXPECT_LT(answered, 100U);
  const HttpResponse late = get("/chain/search.json?q=3");
  EXPECT_EQ(late.status, 429U);
  EXPECT_EQ(header(late, "Retry-After"), "5");
  HttpRequest other = request("/chain/med/3.json");
  other.from = "192.0.2.8";
  EXPECT_EQ(answer(other).status, 200U);
}

// A disk that cannot be read is said once, and takes nobody down.
TEST_F(explorer, trouble_with_a_store_is_passed_on) {
  struct Broken final : store::Store {
    [[nodiscard]] Result<std::optional<Bytes>> get(store::Column /*column*/, ByteView /*key*/) const override { return failure("broken"); }
    [[nodiscard]] Result<void> for_each_from(store::Column /*c*/, ByteView /*f*/, const store::Visit& /*v*/) const override {
      return failure("broken");
    }
    [[nodiscard]] Result<void> for_each_back_from(store::Column /*c*/, std::optional<ByteView> /*l*/,
                                                  const store::Visit& /*v*/) const override {
      return failure("broken");
    }
    [[nodiscard]] Result<void> write_batch(const store::Batch& /*batch*/) override { return failure("broken"); }
    [[nodiscard]] Result<void> copy_to(const std::filesystem::path& /*folder*/) override { return failure("broken"); }
    [[nodiscard]] Result<void> rewrite_without(store::Column /*column*/, ByteView /*key*/) override { return failure("broken"); }
  } broken;
  Explorer other({consortium_.genesis, "h1", broken, broken}, rng_);
  std::promise<HttpResponse> answered;
  other.serve(request("/chain.json"), [&](HttpResponse response) { answered.set_value(std::move(response)); });
  EXPECT_EQ(answered.get_future().get().status, 503U);
}

using std::chrono::seconds;

class rate_limits : public testing::Test {
 protected:
  [[nodiscard]] bool take(std::string_view address) { return limits_.take(address, 1, now_); }
  // Takes all that an address has.
  void use_up(std::string_view address) {
    while (take(address)) {
    }
  }

  SeededRng rng_{1};
  RateLimits limits_{1U << 16U, {3, 2}, rng_};
  RateLimits::Moment now_{seconds(1'000'000)};
};

TEST_F(rate_limits, tokens_come_back_with_time) {
  for (int i = 0; i < 3; ++i) EXPECT_TRUE(take("192.0.2.7"));
  EXPECT_FALSE(take("192.0.2.7"));
  EXPECT_TRUE(take("192.0.2.8")) << "another address has its own";
  now_ += seconds(1);
  EXPECT_TRUE(take("192.0.2.7"));
  EXPECT_TRUE(take("192.0.2.7"));
  EXPECT_FALSE(take("192.0.2.7"));
  now_ += seconds(1000);
  use_up("192.0.2.7");
  now_ -= seconds(5);  // a clock that goes back gives nothing, and takes nothing
  EXPECT_FALSE(take("192.0.2.7"));
}

TEST_F(rate_limits, an_ipv6_network_counts_as_one) {
  use_up("2001:db8:1:2::1");
  EXPECT_FALSE(take("2001:db8:1:2:ffff::9"));
  EXPECT_TRUE(take("2001:db8:1:3::1"));
  use_up("::ffff:192.0.2.7");
  EXPECT_FALSE(take("192.0.2.7")) << "the same, written as IPv6";
}

}  // namespace

}  // namespace caduceus
