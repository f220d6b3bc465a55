// What a doctor's agent does with files and patients when no hospital answers (docs/reference/commands.md, "A doctor").
#include "core/crypto/registration.h"
#include "test/one_hospital.h"
#include "test/paths.h"

namespace caduceus {
namespace {

using nlohmann::json;

class DoctorAlone : public WithoutNode {
 protected:
  const std::string luna = sample_patients() + "/Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json";

  void SetUp() override {
    WithoutNode::SetUp();
    const auto done = init(network());
    ASSERT_TRUE(done) << done.error().message;
    constexpr std::uint64_t hour = 3'600'000;
    give_licence(path("dr-lee/licence"), wall_clock() + hour);
    const Outcome ann = caduceus("patient init --relay h1 --dir " + path("ann") + sesame() + " --genesis " + path("genesis") +
                                 " --network " + path("network.json"));
    ASSERT_EQ(ann.status, 0) << ann.output;
    std::ofstream(path("letter.txt")) << "fever\n";
  }
  void give_licence(const std::string& file, Time expires) {
    const MemberSecrets hospital = secrets_of("h1");
    const Licence terms{hospital.known.identity, secrets_of("dr-lee").known.identity, 0, Time(1), expires};
    const auto licence = issue_licence(genesis_.authority.parameters.signing, hospital.keys.signing, terms, random_);
    ASSERT_TRUE(licence && write_durably(file, encode(*licence), IfExists::fail));
  }
  [[nodiscard]] Outcome doctor(const std::string& command, const std::string& folder = "dr-lee") const {
    return caduceus("doctor " + command + " --dir " + path(folder) + sesame());
  }
  [[nodiscard]] json report(const std::string& command) const {
    const Outcome done = doctor(command + " --json");
    EXPECT_EQ(done.status, 0) << done.output;
    return json::parse(done.output, nullptr, false);
  }
  [[nodiscard]] std::string card() const { return " --patient " + path("ann/card"); }
};

TEST_F(DoctorAlone, takes_over_no_licence_that_has_ended) {
  give_licence(path("old.licence"), Time(wall_clock().value() - 1000));
  const std::string init = "init --genesis " + path("genesis") + " --network " + path("network.json") + " --licence ";
  expect_failure(doctor(init + path("old.licence")), "(licence_expired)");
  EXPECT_EQ(doctor(init + path("dr-lee/licence")).status, 0);
}

// What is printed on a card will do where the card itself is not at hand.
TEST_F(DoctorAlone, knows_a_patient_by_what_is_printed_in_an_emergency) {
  const auto why = [&](const std::string& patient) {
    return doctor("emergency open --scan " + path("genesis") + " --reason 1 --patient " + patient).output;
  };
  for (const std::string patient : {"'patient:ann#1'", "'patient:ann#1 '", "ann"}) {
    EXPECT_NE(why(patient).find("is not a picture"), std::string::npos) << why(patient);
  }
  EXPECT_NE(why("'An n!'").find("(identity_name)"), std::string::npos) << why("'An n!'");
}

TEST_F(DoctorAlone, checks_files_before_anything_is_written) {
  std::ofstream(path("empty.txt")) << "";
  const json found = report("check" + card() + " " + luna + " " + path("letter.txt") + " " + path("empty.txt"));
  EXPECT_EQ(found.at("names"), json::array({"Luna60 McCullough561"}));
  EXPECT_EQ(found.at("fits"), true);
  ASSERT_EQ(found.at("records").size(), 25U);
  EXPECT_GT(found.at("records").at(0).at("resources"), 1);
  EXPECT_EQ(found.at("records").at(0).at("before"), false);
  EXPECT_EQ(found.at("records").at(24).at("title"), "letter.txt");
  EXPECT_EQ(found.at("records").at(24).at("resources"), 0);
  ASSERT_EQ(found.at("refused").size(), 2U);
  EXPECT_NE(found.at("refused").at(0).at("why").get<std::string>().find("R4"), std::string::npos);
  ASSERT_EQ(found.at("failed").size(), 1U);
  EXPECT_EQ(found.at("failed").at(0).at("source"), path("empty.txt"));

  const json other = report("check --patient-name 'Ann Lee'" + card() + " " + luna);
  EXPECT_EQ(other.at("fits"), false);
  EXPECT_NE(other.at("why").get<std::string>().find("this card belongs to Ann Lee"), std::string::npos);
  EXPECT_NE(doctor("check --lang zh" + card() + " " + path("letter.txt")).output.find("尚未写入任何内容"), std::string::npos);
  // Neither a record nor the patient nor a file of hers is left behind.
  EXPECT_EQ(report("patients --offline").at("patients"), json::array());
  EXPECT_TRUE(std::filesystem::is_empty(path("dr-lee/unsent")));
}

TEST_F(DoctorAlone, writes_all_files_or_none) {
  std::ofstream(path("empty.txt")) << "";
  expect_failure(doctor("write" + card() + " " + path("letter.txt") + " " + path("empty.txt")), "it is empty");
  expect_failure(doctor("write " + path("letter.txt")), "which patient?");
  expect_failure(doctor("write" + card() + " --patient-name 'Ann Lee' " + luna), "is it the right card?");
  expect_failure(doctor("write" + card()), "nothing to write");
}

TEST_F(DoctorAlone, finds_a_patient_by_name_or_id_once_he_saw_her_card) {
  expect_failure(doctor("written --offline --known 'Ann Lee'"), "is not one of your known patients");
  // Nothing can be signed without MED, but he has met her.
  expect_failure(doctor("write --patient-name 'Ann Lee'" + card() + " " + path("letter.txt")), "nothing was written");
  const json met = report("patients --offline").at("patients");
  ASSERT_EQ(met.size(), 1U);
  EXPECT_EQ(met.at(0).at("name"), "Ann Lee");
  const std::string id = met.at(0).at("patient");
  for (const std::string& known : {std::string("'LEE, Ann'"), id, id.substr(0, 14), id.substr(8, 6)}) {
    EXPECT_EQ(report("written --offline --known " + known).at("records"), json::array()) << known;
  }
  EXPECT_EQ(report("check --known 'Ann Lee' " + path("letter.txt")).at("patient"), id);
}

TEST_F(DoctorAlone, has_no_open_emergency) {
  EXPECT_EQ(report("emergency cases").at("cases"), json::array());
  expect_failure(doctor("emergency read --all --case 3f --out " + path("out")), "request_unknown");
  expect_failure(doctor("emergency open --reason tired --scan " + path("letter.txt") + card()), "there is no reason");
  // A PIN is never among the words of a command line.
  EXPECT_EQ(doctor("pin --pin 246810").status, 2);
  EXPECT_EQ(doctor("emergency read --all --case 3f --out x --pin 246810").status, 2);
}

TEST_F(DoctorAlone, is_restored_from_his_backup) {
  const Outcome backup = doctor("backup --out " + path("dr-lee.backup"));
  ASSERT_EQ(backup.status, 0) << backup.output;
  const Outcome restored = doctor("restore --from " + path("dr-lee.backup"), "dr-again");
  ASSERT_EQ(restored.status, 0) << restored.output;
  EXPECT_EQ(secrets_of("dr-again").known.identity, secrets_of("dr-lee").known.identity);
  EXPECT_EQ(doctor("patients --offline", "dr-again").status, 0);
  expect_failure(caduceus("patient restore --dir " + path("elsewhere") + " --from " + path("dr-lee.backup") + sesame()), "(wallet_backup)");
  expect_failure(doctor("backup --out " + path("other"), "ann"), "is not a doctor");
}

}  // namespace
}  // namespace caduceus
