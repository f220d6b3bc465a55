// People of a house at several browsers, with passphrases, security keys and TLS; and others who try to get in.
#include "servers/http/house_server.h"

#include <gtest/gtest.h>
#include <openssl/ssl.h>

#include <nlohmann/json.hpp>

#include "core/crypto/primitives/keystore.h"
#include "host/store/durable_file.h"
#include "servers/http/security_keys.h"
#include "test/http/test_browser.h"
#include "test/http/test_diary.h"
#include "test/temporary_folder.h"
#include "test/web_certificate.h"

namespace caduceus {
namespace {

using nlohmann::json;
using std::chrono::milliseconds;

// Asks over TLS, and looks at nobody's certificate but by this name.
std::string ask_over_tls(std::string at, const std::string& request, const char* name, const char* tls12_ciphers = nullptr) {
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  if (tls12_ciphers != nullptr) {
    SSL_CTX_set_max_proto_version(context.get(), TLS1_2_VERSION);
    SSL_CTX_set_cipher_list(context.get(), tls12_ciphers);
  }
  const std::unique_ptr<BIO, decltype(&BIO_free_all)> connection(BIO_new_ssl_connect(context.get()), BIO_free_all);
  BIO_set_conn_hostname(connection.get(), at.data());
  if (BIO_do_connect(connection.get()) != 1) return "no connection";
  SSL* tls = nullptr;
  BIO_get_ssl(connection.get(), &tls);
  if (X509_check_host(SSL_get0_peer_certificate(tls), name, 0, 0, nullptr) != 1) return "another certificate";
  BIO_write(connection.get(), request.data(), static_cast<int>(request.size()));
  std::string response;
  std::array<char, 4096> piece{};
  for (int size = 1; size > 0;) {
    size = BIO_read(connection.get(), piece.data(), static_cast<int>(piece.size()));
    if (size > 0) response.append(piece.data(), static_cast<std::size_t>(size));
  }
  return response;
}

class HouseServerTest : public testing::Test {
 protected:
  static constexpr Argon2Cost cheap{64, 1, 1};

  void SetUp() override {
    add("ann", "open sesame");
    add("dr-lee.h1", "开门开门开门开门");
    settings_.place.port = 0;
    settings_.name = "h1";
    settings_.find = [this](const std::string& name) { return find(name); };
    settings_.keystore_cost = cheap;
    start();
  }
  void start() {
    server_.reset();
    auto server = HouseServer::open(settings_);
    ASSERT_TRUE(server) << server.error().message;
    server_ = *std::move(server);
    server_->start();
    const std::string link = server_->link();
    port_ = static_cast<std::uint16_t>(std::stoul(link.substr(link.rfind(':') + 1)));
  }
  void add(const std::string& name, const std::string& passphrase) {
    SystemRandom random;
    ASSERT_TRUE(make_folder(folder_.path() / name));
    const Bytes sealed = seal_keystore({}, SecretBytes(as_bytes(passphrase)), cheap, random);
    ASSERT_TRUE(write_durably(folder_.path() / name / "keystore", sealed, IfExists::replace));
  }
  std::optional<HousePerson> find(const std::string& name) {
    const std::filesystem::path own = folder_.path() / name;
    if (!std::filesystem::exists(own / "keystore")) return std::nullopt;
    const auto open = [this, own, name](const SecretBytes&, HttpServer& server, Language) -> Result<std::shared_ptr<PageService>> {
      PageSettings settings;
      settings.folder = own;
      settings.who = {Role::doctor, {name}, 1};
      settings.is_in_house = true;
      std::unique_ptr<PageService> made = PageService::open(diaries_[name], diary_pages(), std::move(settings), server);
      made->start();
      ++open_;
      return std::shared_ptr<PageService>(made.release(), [this](PageService* one) {
        delete one;
        --open_;
      });
    };
    return HousePerson{own, own / "keystore", open, [this, name](const SecretBytes&, const SecretBytes& words) -> Result<void> {
                         add(name, std::string(as_text(words.expose())));
                         return {};
                       }};
  }
  [[nodiscard]] TestBrowser browser() const { return {port_, "localhost:" + std::to_string(port_), {}}; }
  static TestAnswer sign_in(TestBrowser& at, const std::string& name, const std::string& passphrase) {
    return at.ask("POST", "/api/v1/house/sign-in?name=" + name, "", passphrase);
  }
  static TestAnswer post(TestBrowser& at, const std::string& operation, const json& input) {
    return at.ask("POST", "/api/v1/doctor/" + operation, "Content-Type: application/json\r\n", input.dump());
  }
  static int status_of_me(TestBrowser& at) { return at.ask("GET", "/api/v1/me").status; }
  void wait_until_open(int count) const {
    for (int i = 0; i < 3'000 && open_ != count; ++i) std::this_thread::sleep_for(milliseconds(10));
    EXPECT_EQ(open_, count);
  }

  const TemporaryFolder folder_;
  std::map<std::string, Diary> diaries_;
  std::atomic<int> open_ = 0;  // sessions
  std::atomic<int> minute_ = 0;  // of settings_.now
  HouseSettings settings_;
  std::unique_ptr<HouseServer> server_;
  std::uint16_t port_ = 0;
};

TEST_F(HouseServerTest, shows_strangers_how_to_sign_in_and_nothing_else) {
  TestBrowser stranger = browser();
  EXPECT_EQ(stranger.ask("GET", "/").status, 200);
  EXPECT_EQ(stranger.ask("GET", "/api/v1/me").status, 401);
  EXPECT_EQ(stranger.ask("GET", "/content/a").status, 401);
  EXPECT_EQ(post(stranger, "notes", {}).status, 401);
  EXPECT_EQ(stranger.ask("POST", "/api/v1/house/new-key", "", "open sesame").status, 401);
  EXPECT_EQ(json::parse(stranger.ask("GET", "/api/v1/house").body),
            (json{{"house", "h1"}, {"begins", false}, {"name", ""}, {"keys", json::array()}}));
  EXPECT_EQ(stranger.ask("GET", "/", "Host: evil.example\r\n").status, 403);
  EXPECT_EQ(stranger.ask("POST", "/api/v1/house/sign-in?name=ann", "Origin: http://evil.example\r\n", "open sesame").status, 403);
  EXPECT_EQ(stranger.ask("POST", "/api/v1/house/sign-in?name=ann", "", std::string(20'000, 'a')).status, 413);
  EXPECT_EQ(open_, 0);
}

TEST_F(HouseServerTest, signs_each_person_in_to_his_own_pages) {
  TestBrowser ann = browser(), lee = browser();
  const TestAnswer wrong = sign_in(ann, "ann", "open barley"), nobody = sign_in(ann, "bob", "open sesame");
  EXPECT_EQ(wrong.status, 403);
  EXPECT_EQ(nobody.status, 403);
  EXPECT_EQ(wrong.body, nobody.body);
  EXPECT_EQ(sign_in(ann, "../ann", "open sesame").status, 403);
  const TestAnswer right = sign_in(ann, "ANN", "open sesame");
  EXPECT_EQ(right.status, 200) << right.body;
  EXPECT_NE(right.value("Set-Cookie").find("; HttpOnly; SameSite=Strict"), std::string::npos);
  EXPECT_EQ(sign_in(lee, "dr-lee.h1", "开门开门开门开门").status, 200);
  EXPECT_EQ(json::parse(lee.ask("GET", "/api/v1/me").body).at("house"), true);
  EXPECT_EQ(json::parse(ann.ask("GET", "/api/v1/house").body).at("name"), "ann");

  TestClient hears(port_);
  hears.send("GET /api/v1/events HTTP/1.1\r\nHost: " + ann.host + "\r\nCookie: " + ann.cookie + "\r\n\r\n");
  hears.read_to("retry: 2000\n\n");
  hears.read_to("\n\n");
  EXPECT_EQ(post(lee, "write", {{"text", "of Lee's patient"}}).status, 200);
  EXPECT_EQ(post(ann, "write", {{"text", "of Ann's"}}).status, 200);
  std::string heard = hears.read_to("event: news");
  ann.ask("POST", "/api/v1/house/sign-out");
  heard += hears.read_to("the end");  // which comes with that of her session
  EXPECT_NE(heard.find("event: news"), std::string::npos);
  EXPECT_EQ(heard.find("event: news"), heard.rfind("event: news")) << heard;
  EXPECT_EQ(diaries_["ann"].notes, std::vector<std::string>{"of Ann's"});
}

TEST_F(HouseServerTest, ends_a_session_with_its_last_browser) {
  TestBrowser first = browser(), second = browser();
  sign_in(first, "ann", "open sesame");
  sign_in(second, "ann", "open sesame");
  EXPECT_EQ(open_, 1);
  const std::string cookie = first.cookie;
  EXPECT_EQ(first.ask("POST", "/api/v1/house/sign-out").status, 200);
  first.cookie = cookie;
  EXPECT_EQ(status_of_me(first), 401);
  EXPECT_EQ(status_of_me(second), 200);
  // Another person at the same browser takes his place.
  sign_in(second, "dr-lee.h1", "开门开门开门开门");
  wait_until_open(1);
  EXPECT_EQ(json::parse(second.ask("GET", "/api/v1/me").body).at("name"), "dr-lee.h1");
}

TEST_F(HouseServerTest, answers_who_signs_out_while_something_is_done) {
  TestBrowser ann = browser();
  sign_in(ann, "ann", "open sesame");
  const auto ask = [&](const std::string& text) {
    auto client = std::make_unique<TestClient>(port_);
    client->send("POST /api/v1/doctor/write HTTP/1.1\r\nHost: " + ann.host + "\r\nCookie: " + ann.cookie +
                 "\r\nContent-Type: application/json\r\nContent-Length: " + std::to_string(text.size()) + "\r\n\r\n" + text);
    return client;
  };
  const auto under_way = ask(R"({"text": "slow"})");
  while (!diaries_["ann"].is_held) std::this_thread::sleep_for(milliseconds(1));
  const auto behind_it = ask(R"({"text": "late"})");
  std::this_thread::sleep_for(milliseconds(50));
  ann.ask("POST", "/api/v1/house/sign-out");
  diaries_["ann"].is_held = false;
  EXPECT_TRUE(under_way->read_response().starts_with("HTTP/1.1 200 "));
  EXPECT_TRUE(behind_it->read_response().starts_with("HTTP/1.1 401 "));
  EXPECT_EQ(diaries_["ann"].notes, std::vector<std::string>{"slow"});
}

TEST_F(HouseServerTest, signs_out_who_does_nothing_or_has_left_the_house) {
  settings_.now = [this] { return std::chrono::steady_clock::time_point(std::chrono::minutes(minute_)); };
  settings_.between_looks = milliseconds(10);
  start();
  TestBrowser ann = browser(), lee = browser();
  sign_in(ann, "ann", "open sesame");
  sign_in(lee, "dr-lee.h1", "开门开门开门开门");
  minute_ = 29;
  EXPECT_TRUE(json::parse(lee.ask("GET", "/api/v1/house/session").body).contains("warning"));
  EXPECT_EQ(status_of_me(lee), 200);  // which his page asks by itself
  EXPECT_EQ(json::parse(ann.ask("GET", "/api/v1/house").body).at("name"), "ann");
  minute_ = 30;
  wait_until_open(1);
  EXPECT_NE(lee.ask("GET", "/api/v1/house").body.find("the page was not used"), std::string::npos);
  EXPECT_EQ(status_of_me(lee), 401);
  EXPECT_EQ(status_of_me(ann), 200);
  std::filesystem::remove_all(folder_.path() / "ann");
  wait_until_open(0);
  EXPECT_EQ(status_of_me(ann), 401);
}

TEST_F(HouseServerTest, ends_a_busy_session_after_twelve_hours_and_warns_before) {
  settings_.now = [this] { return std::chrono::steady_clock::time_point(std::chrono::minutes(minute_)); };
  start();
  TestBrowser ann = browser();
  sign_in(ann, "ann", "open sesame");
  for (; minute_ < 720; minute_ += 10) {
    ASSERT_EQ(json::parse(ann.ask("GET", "/api/v1/house").body).at("name"), "ann");
    const json session = json::parse(ann.ask("GET", "/api/v1/house/session").body);
    EXPECT_EQ(session.at("ends_in"), (720 - minute_) * 60'000);
    EXPECT_EQ(session.contains("warning"), minute_ == 710);
  }
  EXPECT_EQ(status_of_me(ann), 401);
  EXPECT_EQ(json::parse(ann.ask("GET", "/api/v1/house").body).at("ended"), "your session reached its time limit: sign in again");
  sign_in(ann, "ann", "open sesame");
  EXPECT_EQ(status_of_me(ann), 200);
}

TEST_F(HouseServerTest, gives_no_session_before_a_required_key_is_added) {
  settings_.requires_security_keys = true;
  start();
  TestBrowser ann = browser(), other = browser();
  const auto first_key = [](TestBrowser& at, const TestAnswer& asked) {
    const TestSecurityKey key;
    const std::string question = json::parse(asked.body).at("question");
    const KeyAnswer made = key.make(*from_hex(question), {"http://" + at.host, "localhost"});
    const json input{{"question", question},
                     {"public_key", to_hex(key.public_key())},
                     {"client_data", to_hex(made.client_data)},
                     {"authenticator_data", to_hex(made.authenticator_data)}};
    return at.ask("POST", "/api/v1/house/first-key", "", input.dump()).status;
  };
  const TestAnswer asked = sign_in(ann, "ann", "open sesame"), asked_too = sign_in(other, "ann", "open sesame");
  EXPECT_EQ(json::parse(asked.body).at("enrol"), "ann");
  EXPECT_EQ(status_of_me(ann), 401);
  EXPECT_EQ(first_key(ann, asked), 200);
  EXPECT_EQ(status_of_me(ann), 200);

  EXPECT_EQ(first_key(other, asked_too), 403);
  EXPECT_EQ(first_key(other, sign_in(other, "ann", "open sesame")), 403);
  EXPECT_EQ(status_of_me(other), 401);
  const std::string id = to_hex(load_security_keys(folder_.path() / "ann").value().at(0).id);
  EXPECT_EQ(ann.ask("POST", "/api/v1/house/remove-key?id=" + id, "", "open sesame").status, 409);
}

TEST_F(HouseServerTest, waives_a_required_key_for_a_day) {
  settings_.requires_security_keys = true;
  start();
  ASSERT_TRUE(waive_security_key(folder_.path() / "ann"));
  for (const auto& [hours, status] : {std::pair(23, 200), std::pair(25, 401)}) {
    const auto since = std::filesystem::file_time_type::clock::now() - std::chrono::hours(hours);
    std::filesystem::last_write_time(folder_.path() / "ann" / "security-key-waived", since);
    TestBrowser ann = browser();
    sign_in(ann, "ann", "open sesame");
    EXPECT_EQ(status_of_me(ann), status);
  }
}

TEST_F(HouseServerTest, requires_keys_only_where_browsers_can_use_them) {
  settings_.requires_security_keys = true;
  for (const auto& [names, opens] : {std::pair("IP:127.0.0.1", false), std::pair("DNS:*.wards.example", true)}) {
    const WebCertificate certificate(folder_.path(), names, 90);
    settings_.place.certificate = HttpCertificate{certificate.chain, certificate.key};
    EXPECT_EQ(HouseServer::open(settings_).has_value(), opens) << names;
  }
}

TEST_F(HouseServerTest, slows_down_who_guesses) {
  TestBrowser guesser = browser(), lee = browser();
  sign_in(lee, "dr-lee.h1", "开门开门开门开门");
  for (int i = 0; i < 10; ++i) EXPECT_EQ(sign_in(guesser, "ann", "guess").status, 403) << i;
  const TestAnswer refused = sign_in(guesser, "ann", "open sesame");
  EXPECT_EQ(refused.status, 429);
  EXPECT_NE(refused.body.find("seconds"), std::string::npos);
  EXPECT_EQ(sign_in(lee, "dr-lee.h1", "开门开门开门开门").status, 200);
}

TEST_F(HouseServerTest, lets_a_ward_in_after_its_typing_errors) {
  TestBrowser ward = browser();
  for (int i = 0; i < 100; ++i) ASSERT_EQ(sign_in(ward, "nurse-" + std::to_string(i), "mistyped").status, 403) << i;
  EXPECT_EQ(sign_in(ward, "ann", "open sesame").status, 200);
}

TEST_F(HouseServerTest, counts_only_wrong_passphrases_among_those_that_come_at_once) {
  const auto count_at_once = [&](const std::string& passphrase, int status) {
    std::atomic<int> count = 0;
    std::vector<std::jthread> threads(40);
    for (std::jthread& one : threads) {
      one = std::jthread([&] {
        TestBrowser own = browser();
        if (sign_in(own, "ann", passphrase).status == status) ++count;
      });
    }
    threads.clear();
    return count.load();
  };
  EXPECT_EQ(count_at_once("open sesame", 200), 40);
  EXPECT_EQ(count_at_once("guess", 403), 10);
}

TEST_F(HouseServerTest, asks_for_a_security_key_once_there_is_one) {
  TestBrowser ann = browser(), other = browser();
  const WebSite site{"http://" + ann.host, "localhost"};
  TestSecurityKey key;
  const auto question_in = [](const TestAnswer& answer) { return json::parse(answer.body).value("question", ""); };
  const auto send = [](TestBrowser& at, const std::string& what, const KeyAnswer& answer, json more) {
    more["client_data"] = to_hex(answer.client_data);
    more["authenticator_data"] = to_hex(answer.authenticator_data);
    return at.ask("POST", "/api/v1/house/" + what, "", more.dump());
  };
  const auto add_key = [&](TestBrowser& at, const std::string& question) {
    return send(at, "add-key", key.make(*from_hex(question), site),
                {{"question", question}, {"public_key", to_hex(key.public_key())}, {"name", "blue <b>"}});
  };
  const auto answer = [&](const std::string& question) {
    const KeyAnswer given = key.answer(*from_hex(question), site);
    return send(other, "answer", given, {{"question", question}, {"id", to_hex(key.id())}, {"signature", to_hex(key.sign(given))}});
  };

  sign_in(ann, "ann", "open sesame");
  EXPECT_EQ(ann.ask("POST", "/api/v1/house/new-key", "", "open barley").status, 403);
  const std::string question = question_in(ann.ask("POST", "/api/v1/house/new-key", "", "open sesame"));
  sign_in(other, "dr-lee.h1", "开门开门开门开门");
  EXPECT_EQ(add_key(other, question).status, 403);  // it is not his question, and is used up now
  EXPECT_EQ(add_key(ann, question).status, 403);
  EXPECT_EQ(add_key(ann, question_in(ann.ask("POST", "/api/v1/house/new-key", "", "open sesame"))).status, 200);
  const json listed = json::parse(ann.ask("GET", "/api/v1/house").body).at("keys");
  ASSERT_EQ(listed.size(), 1U);
  EXPECT_EQ(listed[0].at("name"), "blue <b>");

  other = browser();
  const TestAnswer asked = sign_in(other, "ann", "open sesame");
  EXPECT_EQ(asked.status, 200);
  EXPECT_EQ(status_of_me(other), 401);
  EXPECT_EQ(json::parse(asked.body).at("keys"), json::array({to_hex(key.id())}));
  EXPECT_EQ(answer(std::string(64, '0')).status, 403);
  EXPECT_EQ(status_of_me(other), 401);
  EXPECT_EQ(answer(question_in(asked)).status, 200);
  EXPECT_EQ(status_of_me(other), 200);
  EXPECT_EQ(answer(question_in(asked)).status, 403);
  EXPECT_EQ(load_security_keys(folder_.path() / "ann")->front().counter, key.counter - 1);

  EXPECT_EQ(ann.ask("POST", "/api/v1/house/remove-key?id=" + to_hex(key.id()), "", "open barley").status, 403);
  EXPECT_EQ(ann.ask("POST", "/api/v1/house/remove-key?id=" + to_hex(key.id()), "", "open sesame").status, 200);
  TestBrowser with_the_key = std::exchange(other, browser());
  sign_in(other, "ann", "open sesame");
  EXPECT_EQ(status_of_me(other), 200);
  EXPECT_EQ(status_of_me(with_the_key), 401);

  // A challenge does not outlast its passphrase.
  EXPECT_EQ(add_key(ann, question_in(ann.ask("POST", "/api/v1/house/new-key", "", "open sesame"))).status, 200);
  const std::string waiting = question_in(sign_in(other, "ann", "open sesame"));
  const std::string adding = question_in(ann.ask("POST", "/api/v1/house/new-key", "", "open sesame"));
  add("ann", "another one");
  EXPECT_NE(add_key(ann, adding).status, 200);
  EXPECT_EQ(answer(waiting).status, 403);

  // The browser that removes its own key stays signed in.
  EXPECT_EQ(answer(question_in(sign_in(other, "ann", "another one"))).status, 200);
  EXPECT_EQ(other.ask("POST", "/api/v1/house/remove-key?id=" + to_hex(key.id()), "", "another one").status, 200);
  sign_in(ann, "ann", "another one");
  EXPECT_EQ(status_of_me(other), 200);
}

TEST_F(HouseServerTest, changes_a_passphrase) {
  TestBrowser ann = browser();
  sign_in(ann, "ann", "open sesame");
  EXPECT_EQ(ann.ask("POST", "/api/v1/house/passphrase", "", "open barley\nanother one").status, 403);
  EXPECT_EQ(ann.ask("POST", "/api/v1/house/passphrase", "", "open sesame\nshort").status, 400);
  EXPECT_EQ(ann.ask("POST", "/api/v1/house/passphrase", "", "open sesame\nanother one").status, 200);
  EXPECT_EQ(status_of_me(ann), 401);
  EXPECT_EQ(sign_in(ann, "ann", "open sesame").status, 403);
  EXPECT_EQ(sign_in(ann, "ann", "another one").status, 200);
}

TEST_F(HouseServerTest, ends_a_session_when_the_passphrase_is_reset_and_says_why) {
  settings_.between_looks = milliseconds(10);
  start();
  TestBrowser ann = browser(), lee = browser();
  sign_in(ann, "ann", "open sesame");
  sign_in(lee, "dr-lee.h1", "开门开门开门开门");
  add("ann", "another one");
  wait_until_open(1);
  const TestAnswer refused = ann.ask("GET", "/content/h1:1.1");
  EXPECT_EQ(refused.status, 401);
  EXPECT_EQ(json::parse(refused.body).at("detail"), "your passphrase was changed: sign in with the new one");
  EXPECT_EQ(json::parse(ann.ask("GET", "/api/v1/house", "Accept-Language: zh\r\n").body).at("ended"), "您的口令已更改：请用新口令登录");
  EXPECT_EQ(status_of_me(lee), 200);
}

TEST_F(HouseServerTest, shares_no_session_between_the_old_passphrase_and_the_new_one) {
  TestBrowser thief = browser(), ann = browser();
  sign_in(thief, "ann", "open sesame");
  add("ann", "another one");
  EXPECT_EQ(sign_in(ann, "ann", "another one").status, 200);
  EXPECT_EQ(status_of_me(thief), 401);
  EXPECT_EQ(status_of_me(ann), 200);
}

TEST_F(HouseServerTest, lets_a_newcomer_begin) {
  TestBrowser bob = browser();
  EXPECT_EQ(bob.ask("POST", "/api/v1/house/begin", "", "open sesame\ninvitation").status, 404);
  settings_.begin = [this](const std::string& invitation, const SecretBytes& passphrase, Language) -> Result<std::string> {
    if (invitation != "for bob") return failure("this is no invitation");
    add("bob", std::string(as_text(passphrase.expose())));
    return "bob";
  };
  start();
  bob = browser();
  EXPECT_EQ(bob.ask("POST", "/api/v1/house/begin", "", "short\nfor bob").status, 400);
  EXPECT_EQ(bob.ask("POST", "/api/v1/house/begin", "", "open sesame\nfor eve").status, 409);
  EXPECT_EQ(bob.ask("POST", "/api/v1/house/begin", "", "open sesame\nfor bob").status, 200);
  EXPECT_EQ(json::parse(bob.ask("GET", "/api/v1/me").body).at("name"), "bob");
}

TEST_F(HouseServerTest, shows_a_certificate_and_the_next_one) {
  const WebCertificate first(folder_.path(), "DNS:h1.example,DNS:*.wards.example", 90);
  settings_.place.certificate = HttpCertificate{first.chain, first.key};
  start();
  const std::string port = std::to_string(port_);
  EXPECT_EQ(server_->link(), "https://h1.example:" + port);
  const auto ask = [&](const std::string& request, const char* name) {
    return ask_over_tls("127.0.0.1:" + port, request + "Connection: close\r\n\r\n", name);
  };
  const auto get = [&](const std::string& host) { return ask("GET / HTTP/1.1\r\nHost: " + host + "\r\n", "h1.example"); };
  EXPECT_NE(get("h1.example:" + port).find("Strict-Transport-Security: max-age="), std::string::npos);
  EXPECT_TRUE(get("two.wards.example:" + port).starts_with("HTTP/1.1 200 "));
  EXPECT_TRUE(get("localhost:" + port).starts_with("HTTP/1.1 403 "));
  const std::string signed_in = ask(
      "POST /api/v1/house/sign-in?name=ann HTTP/1.1\r\nHost: h1.example\r\nOrigin: https://h1.example\r\nContent-Length: 11\r\n" "Connection: close\r\n\r\nopen sesame",
      "h1.example");
  EXPECT_NE(signed_in.find("Set-Cookie: __Host-caduceus="), std::string::npos) << signed_in;
  EXPECT_NE(signed_in.find("; Secure"), std::string::npos);

  std::this_thread::sleep_for(milliseconds(20));  // so that the files have another time
  const WebCertificate next(folder_.path(), "DNS:h2.example", 90);
  EXPECT_TRUE(ask("GET / HTTP/1.1\r\nHost: h2.example\r\n", "h2.example").starts_with("HTTP/1.1 200 "));
  EXPECT_EQ(ask("GET / HTTP/1.1\r\nHost: h1.example\r\n", "h1.example"), "another certificate");
}

TEST_F(HouseServerTest, speaks_tls_1_2_only_with_forward_secrecy_and_aead) {
  const WebCertificate certificate(folder_.path(), "DNS:h1.example", 90);
  settings_.place.certificate = HttpCertificate{certificate.chain, certificate.key};
  start();
  const auto ask = [&](const char* ciphers) {
    return ask_over_tls("127.0.0.1:" + std::to_string(port_), "GET / HTTP/1.0\r\nHost: h1.example\r\n\r\n", "h1.example", ciphers);
  };
  for (const char* const good : {"ECDHE+AESGCM", "ECDHE+CHACHA20"}) EXPECT_TRUE(ask(good).starts_with("HTTP/1.1 200 ")) << good;
  EXPECT_EQ(ask("ALL:!ECDHE+AESGCM:!ECDHE+CHACHA20"), "no connection");
}

}  // namespace
}  // namespace caduceus
