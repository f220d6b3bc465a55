#include "core/clinical/select/proposal.h"

#include "test/clinical/charts.h"

namespace caduceus::clinical {
namespace {

// Returns "x" for each record that is proposed, and "-" for each other one.
std::string ticks(const std::vector<Written>& records, const Scope& scope, const std::set<std::size_t>& sensitive = {}) {
  std::string all;
  for (const SourceProposal& one : propose(chart_from(records), scope, as_withheld(sensitive))) all += one.is_proposed ? "x" : "-";
  return all;
}
std::string warfarin_in(const std::string& year, const std::string& state) {
  return medicine("Statement", "Warfarin", "'status':'" + state + "','effectiveDateTime':'" + year + "'");
}
std::string sodium_on(const std::string& day) {
  return observation(
      "'status':'final','category':[{'coding':[{'code':'laboratory'}]}],'code':{'text':'Sodium'},'valueString':'140','effectiveDateTime':'" +
      day + "'");
}

TEST(proposal, a_period_has_its_ends_and_what_was_still_in_force) {
  const std::vector<Written> records{sodium_on("2019-12-31"), sodium_on("2020-01-01"), sodium_on("2020-02-29"), sodium_on("2020-03-01"),
                                     warfarin_in("2010", "active")};
  EXPECT_EQ(ticks(records, {}), "xxxxx");
  EXPECT_EQ(ticks(records, {summary_topics, "2020", "2020-02"}), "-xx-x");
  EXPECT_EQ(ticks(records, {bit_of(Topic::results)}), "xxxx-");
}

TEST(proposal, an_ending_comes_along_unless_it_is_sensitive) {
  for (const char* const hospital : {"h1", "h2"}) {
    const std::vector<Written> records{bundle({sodium_on("2010"), warfarin_in("2010", "active")}),
                                       {warfarin_in("2020", "stopped"), hospital}};
    EXPECT_EQ(ticks(records, {bit_of(Topic::results)}), "xx");
    EXPECT_EQ(ticks(records, {}, {1}), "x-");
    EXPECT_THAT(propose(chart_from(records), {}, as_withheld({1}))[0].updated_by, testing::ElementsAre(1));
  }
}

TEST(proposal, no_record_with_its_updates_puts_in_force_what_the_whole_chart_does_not) {
  std::vector<Written> records;
  for (const char* const name : {"b1", "a02", "a03", "a04", "a05", "a06", "a09", "a13", "a14", "a17", "a18", "update-allergy.1",
                                 "update-allergy.2", "update-medicine.1", "update-medicine.2"})
    records.emplace_back(input(name));
  const auto in_force = [](const Chart& chart) {
    std::set<std::string> names;
    for (const Section section : {Section::allergies, Section::medicines, Section::problems, Section::results}) {
      for (const Line& line : chart.lines(section)) {
        names.insert(chart.entries[line.entry].name);
        for (const std::size_t i : line.merged) names.insert(chart.entries[i].name);
      }
    }
    return names;
  };
  const Chart whole = chart_from(records);
  const auto proposals = propose(whole, {}, {});
  for (std::size_t first = 0; first < records.size(); ++first) {
    std::set<std::size_t> chosen{first};
    for (std::size_t before = 0; std::exchange(before, chosen.size()) != chosen.size();) {
      for (const std::size_t i : chosen) chosen.insert(proposals[i].updated_by.begin(), proposals[i].updated_by.end());
    }
    std::vector<Written> shared;
    shared.reserve(chosen.size());
    for (const std::size_t i : chosen) shared.push_back(records[i]);
    EXPECT_THAT(in_force(chart_from(shared)), testing::IsSubsetOf(in_force(whole))) << first;
  }
}

TEST(proposal, links_grow_in_proportion_to_the_records) {
  for (const std::size_t size : {100U, 1000U}) {
    std::vector<Written> records;
    records.reserve(size);
    for (std::size_t i = 0; i < size; ++i) records.emplace_back(warfarin_in(std::to_string(1000 + i), i % 2 == 0 ? "active" : "stopped"));
    std::size_t links = 0;
    for (const SourceProposal& one : propose(chart_from(records), {}, {})) links += one.updated_by.size();
    EXPECT_THAT(links, testing::AllOf(testing::Ge(size / 2), testing::Le(size)));
  }
}

TEST(proposal, the_directions_of_a_medicine_disclose_the_condition_that_they_name) {
  const Chart chart = chart_from({condition("'code':{'text':'Depression'}"),
                                  medicine("Statement", "Sertraline", "'status':'active','dosage':[{'text':'50 mg for depression'}]")});
  EXPECT_THAT(propose(chart, {}, {})[1].problems, testing::ElementsAre("Depression"));
  const SourceProposal beside_a_hidden_diagnosis = propose(chart, {}, as_withheld({0}))[1];
  EXPECT_FALSE(beside_a_hidden_diagnosis.is_proposed);
  EXPECT_THAT(beside_a_hidden_diagnosis.dangers, testing::ElementsAre("Sertraline"));
}

TEST(proposal, the_reason_of_a_sensitive_record_is_hidden_unless_an_earlier_one_states_it) {
  const std::string reason = "'status':'active','reasonCode':[{'text':'HIV'}]";
  std::vector<Written> records{medicine("Statement", "Efavirenz", reason), medicine("Statement", "Dolutegravir", reason),
                               allergy("'code':{'text':'Abacavir'},'note':[{'text':'for HIV'}]")};
  EXPECT_EQ(ticks(records, {}, {0}), "--x");
  EXPECT_THAT(propose(chart_from(records), {}, {})[1].problems, ElementsAre("HIV"));
  EXPECT_THAT(propose(chart_from(records), {}, as_withheld({0}))[2].hidden_names, ElementsAre("HIV")) << "It passes for safety.";
  records.emplace_back(condition("'code':{'text':'HIV'}"));
  EXPECT_EQ(ticks(records, {}, {0}), "--x-");
  std::ranges::rotate(records, records.end() - 1);
  EXPECT_EQ(ticks(records, {}, {1}), "x-xx");
}

TEST(proposal, the_readers_own_records_answer_no_guess_and_free_no_other_record) {
  const auto taken_for = [](const std::string& why) { return medicine("Statement", "Zinc", "'reasonCode':[{'text':'" + why + "'}]"); };
  for (const std::string& secret : {condition("'code':{'text':'HIV'}"), taken_for("HIV")}) {
    Chart chart = chart_from({secret, taken_for("HIV"), taken_for("HIV"), taken_for("Hepatitis C"), condition("'code':{'text':'HIV'}")});
    for (std::size_t own = 2; own < chart.sources.size(); ++own) chart.sources[own].is_own = true;
    std::string ticked;
    for (const SourceProposal& one : propose(chart, {}, as_withheld({0}))) ticked += one.is_proposed ? "x" : "-";
    EXPECT_EQ(ticked, "--xxx") << secret;
  }
}

TEST(proposal, resolving_a_hidden_condition_does_not_open_it) {
  ChartInput records = chart_input({condition("'code':{'text':'Syphilis'}"),
                                    condition("'code':{'text':'Syphilis'},'meta':{'tag':[{'system':'caduceus:ends','code':'a/0'}]}"),
                                    medicine("Statement", "Penicillin", "'dosage':[{'text':'for syphilis'}]")});
  records.sources[0].id = "a";
  EXPECT_TRUE(propose(chart_of(records), {}, as_withheld({0}))[2].is_sensitive);
}

TEST(proposal, a_hidden_condition_is_found_as_whole_words_and_in_letters) {
  const auto taken_for = [](const std::string& why) { return medicine("Statement", "Zinc", "'dosage':[{'text':'" + why + "'}]"); };
  Chart chart = chart_from({bundle({condition("'code':{'text':'HIV'}"), condition("'code':{'text':'抑郁症'}")}),
                            taken_for("for hives or shivering"), taken_for("因HIV感染"), taken_for("用于抑郁症治疗"), sodium_on("2020")});
  chart.sources[4].letters = "Shivers. Known to be HIV-positive.";
  const auto all = propose(chart, {}, as_withheld({0}));
  EXPECT_THAT(all[0].hidden_names, IsEmpty());
  EXPECT_FALSE(all[1].is_sensitive);
  EXPECT_THAT(all[2].hidden_names, ElementsAre("HIV"));
  EXPECT_THAT(all[3].hidden_names, ElementsAre("抑郁症"));
  EXPECT_TRUE(all[4].is_sensitive);
  EXPECT_EQ(all[4].topics, bit_of(Topic::results));
}

TEST(proposal, any_label_but_a_harmless_one_is_sensitive) {
  for (const char* const members : {"'meta':{'security':[{'code':'N'},{'code':'HIV'}]}", "'securityLabel':[{'text':'private'}]",
                                    "'confidentiality':'V'", "'contained':[{'meta':{'\\u0073ecurity':[{'code':'R'}]}}]"}) {
    EXPECT_TRUE(has_security_label(bundle({condition(members)}))) << members;
  }
  for (const char* const members : {"'securityLabel':[{'coding':[{'code':'N'}]}]", "'code':{'text':'security'}", "'confidentiality':'N'"}) {
    EXPECT_FALSE(has_security_label(condition(members))) << members;
  }
}

TEST(proposal, a_scope_needs_known_topics_and_real_dates) {
  EXPECT_TRUE((Scope{1, "2020-06-01", "2020"}.is_valid()));
  for (const Scope& scope :
       {Scope{0}, Scope{1024}, Scope{1, "2021", "2020"}, Scope{1, "2021-02-30"}, Scope{1, "2020/01"}, Scope{1, "", "2"}}) {
    EXPECT_FALSE(scope.is_valid()) << scope.from;
  }
}

}  // namespace
}  // namespace caduceus::clinical
