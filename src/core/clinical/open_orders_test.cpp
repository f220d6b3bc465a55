// An active order, plan or goal that no rule classifies may be the one that matters most.
#include "core/clinical/select/proposal.h"
#include "core/clinical/select/record_facts.h"
#include "test/clinical/bedside_inputs.h"

namespace caduceus::clinical::bedside {
namespace {

std::string order_in_words(const std::string& words, int days, const std::string& more = "'status':'active'") {
  return resource("ServiceRequest", "'intent':'order','code':{'text':'" + words + "'},'authoredOn':'" + ago(days) + "'," + more);
}

RecordFacts facts_of_record(const std::string& json) {
  FactFinder finder({AnalysedRecord()}, today);
  while (!finder.is_done() && finder.advance([&](std::size_t) { return SecretBytes(as_bytes(json)); })) {
  }
  return finder.records().at(0).facts.value_or(RecordFacts());
}

TEST(open_orders, one_in_any_words_is_on_the_summary_and_is_shared_and_loaded_with_it) {
  Texts all{resource("CarePlan", "'status':'active','intent':'plan','title':'Palliative care at home'"),
            resource("Goal", "'lifecycleStatus':'active','description':{'text':'To die at home'}"),
            resource("NutritionOrder", "'status':'active','oralDiet':{'type':[{'text':'Nil by mouth'}]}")};
  for (const char* const words :
       {"Full treatment", "Full escalation", "For full escalation including ICU", "CPR: yes", "Resuscitation: yes",
        "All resuscitative measures", "Comfort care only", "Ward-based ceiling of care", "No intubation", "No escalation of treatment",
        "Keine Reanimation", "Ne pas réanimer", "No reanimar", "不插管"})
    all.push_back(order_in_words(words, 3 * years));
  for (const std::string& one : all) {
    const Chart chart = chart_from({one});
    EXPECT_EQ(running_text(chart, Section::other).size(), 1U) << one;
    EXPECT_TRUE(propose(chart, {summary_topics, "2026"}, {}).at(0).is_proposed) << one;
    EXPECT_EQ(rank_sources(chart).at(0).rank, Rank::current) << one;
    EXPECT_NE(facts_of_record(one).topics & bit_of(Topic::alerts), 0) << one;
  }
}

TEST(open_orders, one_that_is_over_or_is_a_known_test_is_left_out) {
  for (const std::string& more : {std::string("'status':'completed'"), std::string("'status':'revoked'"), std::string("'status':'draft'"),
                                  coded("category", "108252007") + "'status':'active'"}) {
    const Chart chart = chart_from({order_in_words("Blood count", 3, more)});
    EXPECT_THAT(summary_texts(chart), IsEmpty()) << more;
    EXPECT_FALSE(propose(chart, {}, {}).at(0).is_proposed) << more;
  }
}

TEST(open_orders, a_directive_in_the_banner_names_the_later_ones) {
  const Chart chart = chart_from(
      {order_in_words("Walking frame", 90), order_in_words("Do not attempt resuscitation", 20), order_in_words("Code: Full", 2)});
  EXPECT_THAT(banner(chart, Section::directives), ElementsAre("Order: Do not attempt resuscitation | check later orders: Code: Full"));
  EXPECT_THAT(running_text(chart, Section::other), ElementsAre("Order: Code: Full", "Order: Walking frame"));
}

TEST(open_orders, routine_orders_do_not_crowd_out_one_about_resuscitation_and_are_named_once) {
  std::vector<Written> records{order_in_words("DNR", 300), order_in_words("Do not intubate", 200),
                               order_in_words("Reanimation erwünscht", 90)};
  for (int days = 1; days <= 9; ++days) records.emplace_back(order_in_words("Test " + std::to_string(days), days));
  EXPECT_THAT(banner(chart_from(records), Section::directives),
              ElementsAre(HasSubstr("check later orders: Reanimation erwünscht, Test 1"), "Order: DNR"));
}

TEST(open_orders, a_diet_is_named) {
  EXPECT_THAT(summary_texts(chart_from({resource("NutritionOrder", "'status':'active','oralDiet':{'type':[{'text':'Nil by mouth'}]}")})),
              ElementsAre(HasSubstr("Nil by mouth")));
}

TEST(open_orders, repeats_do_not_lengthen_the_summary_and_many_orders_do_not_lengthen_the_banner) {
  std::vector<Written> repeats{order_in_words("DNR", 300)}, different = repeats;
  for (int days = 1; days <= 200; ++days) {
    repeats.emplace_back(order_in_words("Blood count", days));
    different.emplace_back(order_in_words("Test " + std::to_string(days), days));
  }
  EXPECT_EQ(summary_texts(chart_from(repeats)).size(), 2U);
  EXPECT_THAT(banner(chart_from(different), Section::directives), ElementsAre(testing::EndsWith("Test 6, and 194 more")));
}

TEST(open_orders, one_for_a_withheld_illness_is_not_shared_as_an_alert_would_be) {
  const std::string reason = "'status':'active','reasonCode':[{'text':'HIV disease'}]", test = order_in_words("Viral load", 3, reason);
  EXPECT_TRUE(propose(chart_from({medicine("Request", "Dolutegravir", reason), test}), {}, as_withheld({0})).at(1).is_sensitive);
}

}  // namespace
}  // namespace caduceus::clinical::bedside
