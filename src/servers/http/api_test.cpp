// Inputs as pages send them, and each way in which one can be wrong.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "host/runtime/system.h"
#include "servers/http/api_description.h"
#include "servers/http/page_service.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

struct Input {
  bool is_offline = false, is_quick = false;
  std::string purpose, language;
  std::uint64_t hours = 24;
  int offset = 0;
  std::optional<std::uint32_t> uses;
  std::vector<std::string> keywords;
  std::vector<std::uint64_t> only;
  std::filesystem::path scan, out;

  void declare(const Command& command) {
    const auto offline = command.add_flag("--offline", is_offline, "ask nobody"_t);
    command.add_flag("--quick", is_quick, "do not wait"_t).excludes(offline);
    command.add_option("--purpose,purpose", purpose, "why"_t).required();
    command.add_option("--language", language, "of the letter"_t).one_of({"en", "zh"});
    const auto hours_given = command.add_option("--hours", hours, "how long"_t).range(1, 72).shows_default();
    command.add_option("--offset", offset, "hours from here */ to there"_t);
    command.add_option("--uses", uses, "how often"_t).positive().needs(hours_given);
    command.add_option("--keyword", keywords, "what it is about"_t).expected(1, 2);
    command.add_option("--only", only, "of its records these"_t).delimiter(',');
    command.add_option("--scan", scan, "a scanner's file"_t);
    command.add_option("--out", out, "a new file"_t).makes_file();
  }
};

class Api : public testing::Test {
 protected:
  // Returns what is said against an input, or nothing.
  std::string refusal(const std::string& body, Language language = Language::english) {
    const Command command;
    input_ = {};
    input_.declare(command);
    const auto filled = fill_input(command, body, files_);
    return filled ? "" : in_words(language, filled.error());
  }

  const TemporaryFolder folder_;
  PageFiles files_{folder_.path()};
  Input input_;
};

TEST_F(Api, fills_every_kind_of_variable) {
  EXPECT_EQ(refusal(R"({"offline": true, "purpose": "检查\n<b>", "hours": 72, "offset": -3, "uses": 5, "keyword": ["a", "b"],
                        "only": [0, 18446744073709551615], "out": "my records.pdf", "quick": false})"),
            "");
  EXPECT_TRUE(input_.is_offline);
  EXPECT_EQ(input_.purpose, "检查\n<b>");
  EXPECT_EQ(input_.hours, 72U);
  EXPECT_EQ(input_.offset, -3);
  EXPECT_EQ(input_.uses, 5U);
  EXPECT_EQ(input_.keywords, (std::vector<std::string>{"a", "b"}));
  EXPECT_EQ(input_.only, (std::vector<std::uint64_t>{0, ~std::uint64_t{0}}));
  EXPECT_EQ(input_.out, folder_.path() / "received" / "my records.pdf");
  EXPECT_TRUE(std::filesystem::is_directory(folder_.path() / "received"));
}

TEST_F(Api, says_which_rule_is_broken) {
  const std::vector<std::pair<std::string, std::string>> all{
      {"", "the body has to be one JSON object"},
      {"[]", "the body has to be one JSON object"},
      {"{\"purpose\": \"\xff\"}", "the body has to be one JSON object"},
      {std::string(100'000, '['), "the body has to be one JSON object"},
      {"{}", "\"purpose\" is missing: why"},
      {R"({"porpose": "a"})", "\"porpose\" is not known here: did you mean \"purpose\"?"},
      {R"({"<img src=x onerror=alert(1)>": 1})", "\"<img src=x onerror=alert(1)>\" is not known here"},
      {R"({"purpose": 5})", "\"purpose\" has to be a string"},
      {R"({"purpose": null})", "\"purpose\" has to be a string"},
      {R"({"purpose": "a", "offline": 1})", "\"offline\" has to be true or false"},
      {R"({"purpose": "a", "language": "fr"})", "\"language\" has to be one of these: en, zh"},
      {R"({"purpose": "a", "hours": 0})", "\"hours\" has to be a whole number from 1 to 72"},
      {R"({"purpose": "a", "hours": 73})", "\"hours\" has to be a whole number from 1 to 72"},
      {R"({"purpose": "a", "hours": 1.5})", "\"hours\" has to be a whole number from 1 to 72"},
      {R"({"purpose": "a", "hours": "1"})", "\"hours\" has to be a whole number from 1 to 72"},
      {R"({"purpose": "a", "offset": -2147483649})", "\"offset\" has to be a whole number from -2147483648 to 2147483647"},
      {R"({"purpose": "a", "hours": 1, "uses": 0})", "\"uses\" has to be a whole number from 1 to 4294967295"},
      {R"({"purpose": "a", "hours": 1, "uses": 4294967296})", "\"uses\" has to be a whole number from 1 to 4294967295"},
      {R"({"purpose": "a", "uses": 1})", "\"uses\" needs \"hours\", too"},
      {R"({"purpose": "a", "quick": true, "offline": true})", "\"quick\" and \"offline\" cannot be used together"},
      {R"({"purpose": "a", "keyword": "b"})", "\"keyword\" has to be a list"},
      {R"({"purpose": "a", "keyword": []})", "\"keyword\" takes 1 to 2 values"},
      {R"({"purpose": "a", "keyword": ["a", "b", "c"]})", "\"keyword\" takes 1 to 2 values"},
      {R"({"purpose": "a", "only": [1, -1]})", "\"only\" has to be a whole number from 0 to 18446744073709551615"},
  };
  for (const auto& [body, why] : all) EXPECT_EQ(refusal(body), why) << body.substr(0, 200);
  EXPECT_EQ(refusal("{}", Language::chinese), "缺少“purpose”：why");
}

TEST_F(Api, takes_files_that_were_sent_and_no_path) {
  SystemRandom random;
  const auto sent = files_.begin("../../photo \u202Egpj.exe", random);
  ASSERT_TRUE(sent);
  ASSERT_TRUE(sent->bytes.add(as_bytes("bytes")) && sent->bytes.finish());
  EXPECT_EQ(refusal(R"({"purpose": "a", "scan": ")" + sent->id + "\"}"), "");
  EXPECT_EQ(input_.scan.filename(), "_.._photo gpj.exe");
  EXPECT_EQ(std::filesystem::file_size(input_.scan), 5U);
  for (const std::string path : {"/etc/passwd", "..", "", "../received", "00112233445566778899aabbccddeeff"}) {
    EXPECT_NE(refusal(R"({"purpose": "a", "scan": ")" + path + "\"}").find("is not a file uploaded"), std::string::npos) << path;
  }
}

TEST_F(Api, makes_files_in_one_folder_only) {
  for (const std::string name : {"/etc/x", "../x", "a/b", "..", ".profile", "", "a\\\\b", "a\\nb", "\\u202efdp.exe", " a"}) {
    EXPECT_NE(refusal(R"({"purpose": "a", "out": ")" + name + "\"}").find("is not a plain file name"), std::string::npos) << name;
  }
}

struct SharedKeys {
  std::string for_;
  CADUCEUS_KEYS(SharedKeys, for_);
};
struct SampleOutput {
  Omittable<Flattened<SharedKeys>> shared{};
  std::optional<Time> until;
  OneOf<"open", "ended"> state;
  std::vector<SampleOutput> parts;
  CADUCEUS_KEYS(SampleOutput, shared, until, state, parts);
};

const std::vector<Operation<int>> table{
    {"grant", Wording("let a doctor read"), "patient grant",
     [](const Command& command) -> Operation<int>::Run {
       const auto input = std::make_shared<Input>();
       input->declare(command);
       return [input](int&) { return Report(); };
     },
     Effect::writes, &OutputTypeOf<SampleOutput>::value},
    {"biometrics enrol", Wording("lock your index"), "patient biometrics enrol",
     [](const Command&) { return [](int&) { return Report(); }; }, Effect::reads, &OutputTypeOf<NoOutput>::value}};

TEST(api_description, is_an_openapi_document) {
  const nlohmann::json all = openapi(described("patient", table), "1.2");
  const nlohmann::json& operation = all.at("paths").at("/api/v1/patient/grant").at("post");
  const nlohmann::json& input = operation.at("requestBody").at("content").at("application/json").at("schema");
  EXPECT_EQ(input.at("required"), nlohmann::json({"purpose"}));
  EXPECT_EQ(input.at("properties").at("hours"),
            (nlohmann::json{{"type", "integer"}, {"minimum", 1}, {"maximum", 72}, {"default", 24}, {"description", "how long"}}));
  EXPECT_EQ(input.at("properties").at("keyword").at("maxItems"), 2);
  EXPECT_EQ(input.at("dependentRequired"), (nlohmann::json{{"uses", {"hours"}}}));
  EXPECT_EQ(input.at("allOf").dump(), R"([{"not":{"required":["quick","offline"]}}])");
  EXPECT_TRUE(all.at("paths").contains("/api/v1/patient/biometrics-enrol"));
}

TEST(api_description, gives_json_schema_and_type_the_same_keys) {
  const SampleOutput sample{SharedKeys{"all"}, Time(5), "ended", {SampleOutput{}}};
  EXPECT_EQ(output_json(sample).dump(), R"({"for":"all","parts":[{"parts":[],"state":"open","until":null}],"state":"ended","until":5})");
  const nlohmann::json all = openapi(described("patient", table), "1.2");
  EXPECT_EQ(all.at("components").at("schemas").at("SampleOutput").at("required"), nlohmann::json({"until", "state", "parts"}));
  EXPECT_EQ(all.at("paths").at("/api/v1/patient/grant").at("post").at("x-writes"), true);
  const std::string types = typescript({described("patient", table)});
  EXPECT_NE(types.find("{\n  for?: string;\n  until: number | null;\n  state: \"open\" | \"ended\";\n  parts: SampleOutput[];\n}"),
            std::string::npos);
  EXPECT_NE(types.find("report: SampleOutput; writes: true"), std::string::npos);
}

TEST(api_description, is_typescript) {
  const std::string types = typescript({described("patient", table)});
  EXPECT_NE(types.find("export type PatientInputs = {"), std::string::npos);
  EXPECT_NE(types.find("\"purpose\": string;"), std::string::npos);
  EXPECT_NE(types.find("\"language\"?: \"en\" | \"zh\";"), std::string::npos);
  EXPECT_NE(types.find("\"only\"?: number[];"), std::string::npos);
  EXPECT_NE(types.find("/** hours from here * / to there */"), std::string::npos);
  EXPECT_NE(types.find("\"biometrics-enrol\": {};"), std::string::npos);
}

}  // namespace
}  // namespace caduceus
