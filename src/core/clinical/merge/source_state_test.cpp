#include "core/clinical/merge/source_state.h"

#include <gtest/gtest.h>

#include "core/clinical/read/mentions.h"
#include "test/clinical/charts.h"

namespace caduceus::clinical {
namespace {

constexpr Seconds noon = today + one_day / 2;

SourceFinding at_hospital(const std::string& name, SourceReason reason, Seconds time = noon) { return {reason, name, name, time}; }

WordedSources worded(std::vector<SourceFinding> findings, Language language = Language::english) {
  return word_sources(Formatter(language), std::move(findings), {"Patients can withhold records."});
}

std::string denial() { return allergy("'code':{'text':'No known allergy'}"); }

TEST(source_state, current_hospitals_give_one_line_and_nothing_else) {
  const WordedSources all = worded({at_hospital("h1", SourceReason::none), at_hospital("h2", SourceReason::none, noon - 60)});
  EXPECT_EQ(all.line, "Sources: h1, h2, up to date at 2026-12-27 11:59:00 UTC. Patients can withhold records.");
  EXPECT_THAT(all.gaps, IsEmpty());
  EXPECT_THAT(all.alert, IsEmpty());
  EXPECT_THAT(all.footnotes, IsEmpty());
  EXPECT_EQ(all.advice, "");
}

TEST(source_state, every_reason_for_missing_records_is_stated_exactly_once_in_both_languages) {
  for (auto i = 0; i < static_cast<int>(SourceReason::feed_idle); ++i) {
    for (const Language language : {Language::english, Language::chinese}) {
      const auto reason = static_cast<SourceReason>(i);
      const WordedSources all = worded({at_hospital("h1", SourceReason::none), at_hospital("h2", reason)}, language);
      ASSERT_EQ(all.gaps.size(), 1U) << i;
      EXPECT_NE(state_of(all.hospitals.at(1).deciding.reason), SourceState::current) << i;
      EXPECT_EQ(all.alert.empty(), all.advice.empty()) << i;
      EXPECT_TRUE(all.alert == all.gaps || all.line.find(all.gaps.front()) != std::string::npos) << i;
    }
  }
}

TEST(source_state, an_ended_emergency_is_one_warning_that_says_to_unlock_again) {
  const WordedSources all = worded({at_hospital("h1", SourceReason::emergency_ended),
                                    at_hospital("h2", SourceReason::emergency_ended),
                                    at_hospital("h1", SourceReason::unavailable),
                                    {SourceReason::no_longer_shared}});
  EXPECT_EQ(all.alert.size(), 1U);
  EXPECT_EQ(all.action, SourceAction::unlock_again);
}

TEST(source_state, the_most_serious_reason_decides_the_state_and_the_action) {
  SourceFinding damaged = at_hospital("h1", SourceReason::damaged);
  damaged.detail = "1: Allergy";
  const WordedSources all = worded({at_hospital("h1", SourceReason::not_answering), damaged, at_hospital("h1", SourceReason::none)});
  ASSERT_EQ(all.hospitals.size(), 1U);
  EXPECT_EQ(all.hospitals[0].deciding.reason, SourceReason::damaged);
  EXPECT_EQ(
      all.hospitals[0].text,
      "Some records are damaged at h1 (1: Allergy). h1 has not confirmed its records since 2026-12-27 12:00:00 UTC, so later ones " "may be missing.");
  EXPECT_EQ(all.action, SourceAction::ask_hospital);
}

TEST(source_state, a_silent_hospital_is_one_fault) {
  const WordedSources all = worded({at_hospital("h1", SourceReason::not_listed), at_hospital("h1", SourceReason::unavailable),
                                    at_hospital("h1", SourceReason::unchecked)});
  EXPECT_THAT(all.gaps, ElementsAre("h1 has not listed its records, so any of them may be missing."));
}

TEST(source_state, an_excerpt_is_one_warning_with_its_age) {
  const WordedSources all = worded({at_hospital("h1", SourceReason::not_listed), at_hospital("h1", SourceReason::excerpt_only),
                                    at_hospital("h1", SourceReason::unavailable)});
  EXPECT_THAT(
      all.alert,
      ElementsAre("Only the urgent records of h1 are here, as of 2026-12-27 12:00:00 UTC. Other records, and later ones, may be missing."));
  EXPECT_EQ(state_of(all.hospitals.at(0).deciding.reason), SourceState::partial);
}

TEST(source_state, a_silent_hospital_is_partial_if_it_has_not_delivered_an_earlier_record) {
  const WordedSources all = worded({at_hospital("h1", SourceReason::not_answering), at_hospital("h1", SourceReason::unavailable)});
  EXPECT_EQ(state_of(all.hospitals.at(0).deciding.reason), SourceState::partial);
  EXPECT_THAT(all.alert, ElementsAre(HasSubstr("were not available"), HasSubstr("has not confirmed its records")));
}

TEST(source_state, a_new_fixed_consent_has_its_cutoff_in_the_line_and_an_old_one_warns) {
  SourceFinding fixed = at_hospital("h1", SourceReason::consent_fixed);
  const std::string cutoff = "Records after 2026-12-27 12:00:00 UTC are not included.";
  EXPECT_THAT(worded({fixed}).alert, ElementsAre(cutoff));
  fixed.is_expected = true;
  const WordedSources all = worded({fixed});
  EXPECT_EQ(all.line, "Sources: h1. " + cutoff + " Patients can withhold records.");
  EXPECT_THAT(all.alert, IsEmpty());
  EXPECT_THAT(all.gaps, ElementsAre(cutoff));
  EXPECT_EQ(all.cutoff, noon);
}

TEST(source_state, a_denial_warns_only_while_a_hospital_is_not_current) {
  ChartInput input = chart_input({denial()});
  input.coverage.findings = {at_hospital("h1", SourceReason::none), at_hospital("h1", SourceReason::feed_idle)};
  EXPECT_THAT(texts(chart_of(input), Section::allergies), ElementsAre("No known allergy"));
  input.coverage.findings.push_back(at_hospital("h2", SourceReason::waiting_history));
  EXPECT_THAT(texts(chart_of(input), Section::allergies), ElementsAre(HasSubstr("Do not rely on this")));
}

TEST(source_state, a_letter_is_no_gap_and_warns_only_if_it_mentions_an_allergy) {
  const auto with_letter = [](const std::string& base64) {
    return chart_from(
        {denial(), resource("DocumentReference",
                            "'status':'current','type':{'text':'Letter'},'content':[{'attachment':{" "'contentType':'text/plain','data':'" +
                                base64 + "'}}]")});
  };
  const Chart plain = with_letter("U2VlbiB0b2RheS4gV2VsbC4=");  // Seen today. Well.
  EXPECT_TRUE(ChartPresenter(plain).is_complete());
  EXPECT_THAT(texts(plain, Section::allergies), ElementsAre("No known allergy"));
  const Chart warned = with_letter("QWxsZXJnaWMgdG8gbGF0ZXgu");  // Allergic to latex.
  EXPECT_TRUE(ChartPresenter(warned).is_complete());
  EXPECT_THAT(texts(warned, Section::allergies), ElementsAre(HasSubstr("letters mention an allergy")));
}

TEST(source_state, a_letter_that_only_denies_allergies_mentions_none) {
  for (const char* text : {"Allergies: none. Well.", "She has no known drug allergies.", "# Allergies\nNo Known Allergies.\n# Plan\nRest",
                           "NKDA", "既往体健，否认药物过敏史。", "过敏史：无"})
    EXPECT_FALSE(letter_mentions_allergy(text)) << text;
  for (const char* text : {"Allergies:\npenicillin", "No known allergies except codeine.", "Allergic to latex, and no known drug allergies",
                           "青霉素过敏，否认食物过敏史。"})
    EXPECT_TRUE(letter_mentions_allergy(text)) << text;
}

TEST(source_state, a_doubt_about_one_entry_stays_on_that_entry) {
  const Chart chart = chart_from({condition("'code':{'text':'Gout'},'modifierExtension':[{'url':'urn:x','valueBoolean':true}]")});
  EXPECT_TRUE(ChartPresenter(chart).is_complete());
  EXPECT_THAT(summary_texts(chart), ElementsAre(testing::StartsWith("problems: Gout — Not understood")));
}

}  // namespace
}  // namespace caduceus::clinical
