// What a wallet and a doctor's folder do when none of the hospitals answers (docs/reference/commands.md).
#include "client/patient/session/wallet.h"

#include "client/patient/records/own_records.h"
#include "test/one_hospital.h"

namespace caduceus {
namespace {

class WalletAlone : public WithoutNode {
 protected:
  void SetUp() override {
    WithoutNode::SetUp();
    std::ofstream(path("network.json")) << network().dump();
  }
  [[nodiscard]] Outcome patient(const std::string& command, const std::string& more = "", const std::string& folder = "ann") const {
    return caduceus("patient " + command + " --dir " + path(folder) + sesame() + more);
  }
  [[nodiscard]] Outcome make() const {
    return patient("init", " --json --genesis " + path("genesis") + " --network " + path("network.json") + " --relay h1");
  }
  // Has dr-lee ask her, with whom she has agreed on keys.
  void hold_question(const roles::GrantQuestion& question,
                     roles::patient::QuestionState state = roles::patient::QuestionState::open) const {
    const MemberSecrets secrets = secrets_of("dr-lee");
    const Identity& doctor = secrets.known.identity;
    const auto wallet = Wallet::open(path("ann"), SecretBytes(as_bytes("open sesame")), Language::english);
    ASSERT_TRUE(wallet) << wallet.error().message;
    const roles::patient::PatientSelf& self = (*wallet)->self();
    SystemRandom random;
    const VerificationKey asker = secrets.keys.signing.verification_key();
    Initiator asking = *Initiator::begin(asker, self.keys.signing.verification_key(), random);
    Responder agreed = *Responder::answer(self.ppub, self.keys, asker, asking.hello(), random);
    ASSERT_TRUE(agreed.receive(self.ppub, *asking.receive(self.ppub, secrets.keys, agreed.reply(), random)));
    roles::WriteSet step = (*wallet)->step();
    step.put(roles::patient::correspondents, doctor, roles::Party{asker, secrets.sealing->public_key, secrets.known.hospital});
    step.put(roles::patient::doctors, doctor, agreed);
    step.put(roles::patient::questions, question.id, roles::patient::HeldQuestion{doctor, question, Time(), state});
    ASSERT_TRUE((*wallet)->commit(step));
  }
};

TEST_F(WalletAlone, is_made_again_and_stays_the_same) {
  expect_failure(patient("records"), "run caduceus patient init first");
  const Outcome made = make();
  ASSERT_EQ(made.status, 0) << made.output;
  const auto card = *load<roles::Card>(path("ann/card"), Wording("a card"));
  EXPECT_TRUE(verify(genesis_.authority.parameters.signing, card));
  EXPECT_EQ(make().output, made.output);
  EXPECT_EQ(encode(*load<roles::Card>(path("ann/card"), Wording("a card"))), encode(card));
  EXPECT_EQ(patient("records", " --json --offline").output,
            "{\"as_of\":null,\"is_approximate\":false,\"not_searched\":0,\"records\":[]}\n");
  EXPECT_EQ(patient("grants", " --json --offline").output, "{\"as_of\":null,\"grants\":[]}\n");
  EXPECT_NE(patient("requests", " --lang zh --offline").output.find("没有医生"), std::string::npos);
  // A hospital that does not answer is named, and what is here is shown.
  const Outcome records = patient("records");
  EXPECT_EQ(records.status, 0);
  EXPECT_NE(records.output.find("127.0.0.1:2"), std::string::npos) << records.output;
  EXPECT_NE(records.output.find("you have no records yet"), std::string::npos) << records.output;
}

TEST_F(WalletAlone, says_what_is_wrong) {
  ASSERT_EQ(make().status, 0);
  expect_failure(patient("visit", " --hospital h9"), "there is no hospital h9 here");
  expect_failure(patient("visit", " --hospital h1"), "127.0.0.1:2");
  expect_failure(patient("sync"), "127.0.0.1:2");
  expect_failure(patient("revoke", " 12"), "(grant_unknown)");
  expect_failure(patient("revoke", " --grant " + std::string(32, 'a')), "(grant_unknown)");
  expect_failure(patient("deny", " --question " + std::string(32, 'a')), "(request_unknown)");
  expect_failure(patient("grant", " --records 1.1 --question " + std::string(32, 'a')), "(request_unknown)");
  expect_failure(patient("dispute", " --words no --htxu " + std::string(64, 'a')), "(dispute_request)");
  expect_failure(patient("read", " --record 1 --out " + path("x")), "is not a record number");
  expect_failure(patient("read", " --record 1.1 --out " + path("x")), "(record_unknown)");
  expect_failure(patient("read", " --out " + path("x")), "--all");
  expect_failure(patient("grant", " --records 1.1"), "which request");
  expect_failure(patient("grant", " --records 1.1 --hospital h1 --purpose care --hours 1 --doctor dr-lee"), "has to ask you once");
  expect_failure(patient("read", " --record h1:1.1 --out " + path("x")), "(record_unknown)");
  expect_failure(patient("biometrics enrol", " --holder h1 --scan " + path("genesis")), "is not a picture");
  expect_failure(patient("records", "", "dr-lee"), "run caduceus doctor init first");
  // No hospital's log could be read, but there is none that keeps anything of hers.
  const Outcome accesses = patient("accesses", " --json");
  EXPECT_EQ(accesses.output, "{\"accesses\":[],\"bars\":[],\"complete\":true,\"disputes\":[],\"emergencies\":[],\"link_uses\":[]}\n");
}

TEST_F(WalletAlone, a_doctors_words_make_no_line_and_stop_no_json) {
  ASSERT_EQ(make().status, 0);
  hold_question({{}, secrets_of("h1").known.identity, {"care\x1b[2K"}, {"now\xff\nh1, 1 h, 1×"}, 9, Time(18'000'000)});
  const std::string shown = patient("requests", " --offline").output;
  EXPECT_TRUE(shown.starts_with("1  " + short_name(secrets_of("dr-lee").known.identity) +
                                " of h1 asks for records of h1, for 5 h, 9 times: care [2K (\"now\ufffd h1, 1 h, 1×\")\n"))
      << shown;
  const Outcome json = patient("requests", " --json --offline");
  ASSERT_EQ(json.status, 0) << json.output;
  EXPECT_EQ(nlohmann::json::parse(json.output).at("requests").at(0).at("words"), "now\ufffd\nh1, 1 h, 1×");
}

TEST_F(WalletAlone, says_of_an_answer_that_is_none_what_is_wrong_with_it) {
  ASSERT_EQ(make().status, 0);
  const roles::GrantQuestion question{{7}, secrets_of("h1").known.identity, {"care"}, {""}, 1, wall_clock() + 3'600'000};
  hold_question(question);
  const std::string answer = " --records h2:1.25 --question " + to_hex(question.id);
  expect_failure(patient("grant", answer), "h2:1.25 is a record at h2, but only records at h1");
  ASSERT_EQ(patient("deny", " --question " + to_hex(question.id)).status, 0);
  expect_failure(patient("grant", answer), "you have answered this request: you said no");
  hold_question(question, roles::patient::QuestionState::granted);
  expect_failure(patient("grant", answer), "you have answered this request");
  expect_failure(patient("deny", " --question " + to_hex(question.id)), "you have answered this request");
}

TEST_F(WalletAlone, gives_a_page_a_records_bytes) {
  ASSERT_EQ(make().status, 0);
  auto wallet = *Wallet::open(path("ann"), SecretBytes(as_bytes("open sesame")), Language::english);
  namespace pat = roles::patient;
  const auto put = [&](std::uint32_t index, std::uint64_t size, bool is_short) {
    pat::HeldRecord record;
    record.notice.place = {1, index};
    record.notice.batch_size = 3;
    record.notice.terms = {secrets_of("dr-lee").known.identity, secrets_of("h1").known.identity, {}, Time(index)};
    record.notice.title = {"wound photo.png"};
    record.notice.media_type = {"image/png"};
    record.notice.size = size;
    roles::WriteSet step = wallet->step();
    step.put(pat::held_records, record.name(), record);
    if (is_short) step.put(pat::record_bytes, record.htxm(), pat::RecordBytes{{'p', 'n', 'g'}});
    ASSERT_TRUE(wallet->commit(step));
  };
  put(1, 3, true);
  put(2, longest_shown + 1, false);
  put(3, 1'000'000, false);

  const auto content = content_of(*wallet, "h1:1.1");
  ASSERT_TRUE(content) << content.error().message;
  EXPECT_EQ(content->media_type, "image/png");
  EXPECT_EQ(content->file_name, "1970-01-01 h1 1.1 wound photo.png");
  EXPECT_EQ(as_text(content->bytes), "png");
  ASSERT_TRUE(make_folder(wallet->received()));
  ASSERT_TRUE(write_durably(wallet->received() / "ann.backup", as_bytes("sealed"), IfExists::fail));
  EXPECT_EQ(as_text(content_of(*wallet, "ann.backup")->bytes), "sealed");
  const auto why = [&](const std::string& record) {
    const auto refused = content_of(*wallet, record);
    return refused ? "" : refused.error().message;
  };
  EXPECT_NE(why("h1:1.2").find("longer than 64 MB"), std::string::npos) << why("h1:1.2");
  EXPECT_NE(why("h1:1.3").find("(visit_unknown)"), std::string::npos) << why("h1:1.3");
  EXPECT_NE(why("h1:1.4").find("(record_unknown)"), std::string::npos) << why("h1:1.4");
  for (const std::string& none : {std::string("../card"), std::string(".."), std::string(), path("passphrase")}) {
    EXPECT_NE(why(none).find("is not a record number"), std::string::npos) << why(none);
  }

  wallet.reset();
  const Outcome read = patient("read", " --record 1.1 --out " + path("wound.png"));
  EXPECT_EQ(read.status, 0) << read.output;
  EXPECT_EQ(as_text(read_whole(path("wound.png"), 9)->expose()), "png");
}

TEST_F(WalletAlone, says_what_she_should_do_now) {
  ASSERT_EQ(make().status, 0);
  const auto warnings = [&](const std::string& more = "") {
    return nlohmann::json::parse(patient("status", " --json --offline" + more).output).at("warnings");
  };
  ASSERT_EQ(warnings().size(), 2U);
  EXPECT_NE(warnings().at(0).get<std::string>().find("no backup"), std::string::npos);
  EXPECT_NE(warnings(" --lang zh").at(1).get<std::string>().find("紧急访问"), std::string::npos);
  ASSERT_EQ(patient("backup", " --out " + path("ann.backup")).status, 0);
  ASSERT_EQ(warnings().size(), 1U);
  EXPECT_NE(warnings().at(0).get<std::string>().find("Emergency access"), std::string::npos);
}

TEST_F(WalletAlone, shows_its_lists_without_asking_anybody) {
  ASSERT_EQ(make().status, 0);
  for (const std::string list : {"status", "records --newest 20", "summary", "requests", "grants", "accesses --newest 20"}) {
    const Outcome shown = patient(list, " --json --offline");
    EXPECT_EQ(shown.status, 0) << shown.output;
    EXPECT_EQ(nlohmann::json::parse(shown.output).at("as_of"), nullptr) << list;
  }
  EXPECT_EQ(nlohmann::json::parse(patient("accesses", " --json --offline").output).at("complete"), false);
  EXPECT_EQ(patient("records", " --offline --verify").status, 2) << "the one asks nobody, the other has to ask";
}

TEST_F(WalletAlone, is_restored_from_its_backup_on_another_machine) {
  ASSERT_EQ(make().status, 0);
  // A visit that was begun: the backup has its secrets.
  expect_failure(patient("visit", " --hospital h1"), "127.0.0.1:2");
  const Outcome backup = patient("backup", " --json --out " + path("ann.backup"));
  ASSERT_EQ(backup.status, 0) << backup.output;
  EXPECT_GE(nlohmann::json::parse(backup.output).at("entries").get<int>(), 1);
  expect_failure(patient("backup", " --out " + path("ann.backup")), "already exists");

  const auto restore = [&](const std::string& from, const std::string& to) {
    return patient("restore", " --json --from " + path(from), to);
  };
  expect_failure(restore("ann.backup", "ann"), "somebody has enrolled in");
  const Outcome restored = restore("ann.backup", "ann-again");
  ASSERT_EQ(restored.status, 0) << restored.output;
  EXPECT_EQ(patient("records", " --json --offline", "ann-again").output,
            "{\"as_of\":null,\"is_approximate\":false,\"not_searched\":0,\"records\":[]}\n");
  const auto again = [&](const std::string& folder) {
    return nlohmann::json::parse(patient("backup", " --json --out " + path(folder + "2"), folder).output);
  };
  EXPECT_EQ(again("ann-again").at("entries"), again("ann").at("entries"));

  Bytes bytes = [&] {
    const SecretBytes whole = *read_whole(path("ann.backup"), 1U << 24U);
    return Bytes(whole.expose().begin(), whole.expose().end());
  }();
  bytes.back() ^= 1;
  ASSERT_TRUE(write_durably(path("changed"), bytes, IfExists::fail));
  expect_failure(restore("changed", "elsewhere"), "(sealed_invalid)");
  bytes.resize(100);
  ASSERT_TRUE(write_durably(path("short"), bytes, IfExists::fail));
  expect_failure(restore("short", "elsewhere"), "was not restored");
  std::ofstream(path("passphrase")) << "open barley\n";
  expect_failure(restore("ann.backup", "elsewhere"), "wrong passphrase");
}

TEST_F(WalletAlone, keeps_its_backup_elsewhere) {
  ASSERT_EQ(make().status, 0);
  expect_failure(patient("backup", " --out " + path("ann/inside")), "choose a location outside");
  expect_failure(patient("backup", " --out " + path("none/ann.backup")), "there is no folder");
  EXPECT_EQ(nlohmann::json::parse(patient("status", " --json --offline").output).at("last_backup"), nullptr);
  ASSERT_EQ(patient("backup", " --out " + path("ann.backup")).status, 0);
  const auto status = nlohmann::json::parse(patient("status", " --json --offline").output);
  EXPECT_TRUE(status.at("last_backup").is_number());
  EXPECT_EQ(status.at("not_in_backup"), nlohmann::json::array());

  // A page's copy is made inside, for her to save it elsewhere.
  std::filesystem::create_directories(path("ann/received"));
  EXPECT_EQ(patient("backup", " --out " + path("ann/received/ann.backup")).status, 0);
  expect_failure(patient("backup", " --out " + path("ann/received/../inside")), "choose a location outside");
}

TEST_F(WalletAlone, opens_by_its_new_passphrase_alone) {
  ASSERT_EQ(make().status, 0);
  std::ofstream(path("new")) << "open barley\n";
  const Outcome changed = patient("change-passphrase", " --new-passphrase-file " + path("new"));
  ASSERT_EQ(changed.status, 0) << changed.output;
  expect_failure(patient("status", " --offline"), "wrong passphrase");
  std::ofstream(path("passphrase")) << "open barley\n";
  EXPECT_EQ(patient("status", " --offline").status, 0);
  EXPECT_EQ(make().status, 0);  // the account's keystore, too
}

}  // namespace
}  // namespace caduceus
