#include "client/doctor/chart/chart_coverage.h"

#include <gtest/gtest.h>

#include "client/doctor/chart/doctor_chart.h"
#include "client/operation/results_report.h"
#include "core/clinical/read/topics.h"
#include "core/roles/records/record_origin.h"

namespace caduceus {
namespace {

struct ChartCoverage : testing::Test {
  // Returns noon UTC on a day of March 2026.
  static Time march(std::uint64_t day) { return Time(1'772'366'400'000 + ((day - 1) * 86'400'000)); }
  roles::agent::HospitalBasis& at(const std::string& name) { return basis.hospitals[{Role::hospital, {name}, 1}]; }
  [[nodiscard]] DoctorChart charted(Language language = Language::english) const {
    DoctorChart made = chart_of(std::vector<ReadableRecord>(), language, march(20));
    made.chart.coverage = coverage_of(basis, language, [](const Identity& hospital) { return hospital.name.value; }, march(20));
    return made;
  }
  [[nodiscard]] ChartSummary said() const { return chart_summary(clinical::ChartPresenter(charted().chart)); }
  void follow(const std::string& name) { at(name) = {.as_of = march(20), .is_granted = true, .topics = 1}; }
  void fix(const std::string& name, std::uint64_t day) { at(name) = {.as_of = march(20), .is_granted = true, .cutoff = march(day)}; }

  roles::agent::ChartBasis basis;
};

TEST_F(ChartCoverage, a_following_chart_that_lacks_nothing_is_complete_and_silent) {
  follow("h1");
  basis.conditions[{Role::hospital, {"h1"}, 1}].lacks_journal = true;
  at("h1").hold_gaps = {.has_unseen = true, .omits_confidential = true};
  const ChartSummary summary = said();
  EXPECT_TRUE(summary.is_complete && summary.gaps.empty() && summary.footnotes.empty() && !summary.sources.alert);
  EXPECT_EQ(summary.sources.line, "Sources: h1, up to date at 2026-03-20 12:00:00 UTC. Patients can withhold records.");
  EXPECT_EQ(summary.sources.hospitals.at(0).text, "Up to date at 2026-03-20 12:00:00 UTC. New records are added for: allergies.");
}

TEST_F(ChartCoverage, missing_care_is_a_warning_for_ninety_days_and_is_still_named_afterwards) {
  follow("h1");
  const auto after_days = [&](std::uint64_t days) {
    const Time until(march(20).value() - (days * 86'400'000));
    basis.notes[{Role::hospital, {"h1"}, 1}] = {.absent_from = Time(1), .absent_until = until};
    return said();
  };
  const ChartSummary recent = after_days(89), old = after_days(90);
  EXPECT_TRUE(recent.sources.alert);
  EXPECT_FALSE(old.sources.alert);
  EXPECT_FALSE(recent.is_complete || old.is_complete);
  EXPECT_EQ(old.sources.line.find("up to date"), std::string::npos);
}

TEST_F(ChartCoverage, missing_care_that_lasts_stays_a_warning) {
  follow("h1");
  basis.notes[{Role::hospital, {"h1"}, 1}] = {.absent_from = Time(1)};
  EXPECT_TRUE(said().sources.alert);
  EXPECT_FALSE(said().is_complete);
}

TEST_F(ChartCoverage, the_earliest_cutoff_decides_and_counts_later_records) {
  fix("h1", 8);
  fix("h2", 3);
  for (const std::uint64_t day : {3U, 8U, 19U}) basis.records.emplace_back().row.written = march(day);
  EXPECT_EQ(said().gaps, clinical::Texts{"Records after 2026-03-03 12:00:00 UTC are not included."}) << "none has been fetched";
  for (roles::agent::ReadableRow& one : basis.records) one.row.copies.items.emplace_back();
  EXPECT_EQ(said().gaps, clinical::Texts{"Records after 2026-03-03 12:00:00 UTC are not included, except for 2 in this chart."});
}

TEST_F(ChartCoverage, a_fixed_consent_warns_after_a_day_however_old_its_records_are) {
  fix("h1", 3);
  at("h1").granted = march(19) + 1000;
  EXPECT_FALSE(said().sources.alert);
  EXPECT_EQ(said().sources.hospitals.at(0).state.text(), "until");
  at("h1").granted = march(19);
  EXPECT_EQ(said().sources.alert.value().action.text(), "ask_consent");
}

TEST_F(ChartCoverage, a_missing_grant_is_no_gap_once_its_hospital_has_listed_in_an_emergency) {
  follow("h2");
  at("h1").lacks_grant = true;
  EXPECT_EQ(said().sources.hospitals.at(0).reason.text(), "consent_missing");
  at("h1").is_listed_in_emergency = true;
  EXPECT_TRUE(said().is_complete);
}

TEST_F(ChartCoverage, names_which_hospital_is_fixed_and_silent) {
  follow("h1");
  at("h2") = {.as_of = march(4), .is_behind = true, .cutoff = march(3)};
  EXPECT_EQ(said().gaps, (clinical::Texts{"h2 has not confirmed its records since 2026-03-04 12:00:00 UTC, so later ones may be missing.",
                                          "h2: Records after 2026-03-03 12:00:00 UTC are not included."}));
}

TEST_F(ChartCoverage, a_consent_that_does_not_follow_allergies_is_partial_without_a_warning) {
  follow("h1");
  at("h1").topics = clinical::bit_of(clinical::Topic::results);
  EXPECT_EQ(said().sources.hospitals.at(0).text,
            "The consent does not cover new allergies at h1. New records are added for: test results (except reports filed as documents).");
  EXPECT_TRUE(!said().is_complete && !said().sources.alert);
}

TEST_F(ChartCoverage, a_hospital_that_shares_nothing_is_named_without_a_warning) {
  follow("h1");
  at("h2") = {.as_of = march(20), .is_granted = true, .shares_nothing = true};
  EXPECT_EQ(said().gaps, clinical::Texts{"The consent covers no records at h2."});
  EXPECT_EQ(said().sources.hospitals.at(1).reason.text(), "nothing_shared");
  EXPECT_FALSE(said().sources.alert);
  at("h2").is_listed_in_emergency = true;
  EXPECT_TRUE(said().is_complete);
}

TEST_F(ChartCoverage, waiting_history_makes_its_hospital_partial) {
  follow("h1");
  at("h1").has_waiting_history = true;
  EXPECT_EQ(said().sources.hospitals.at(0).state.text(), "partial");
  EXPECT_EQ(said().sources.alert.value().action.text(), "ask_patient");
}

TEST_F(ChartCoverage, an_inherited_record_of_a_feed_is_a_gap) {
  follow("h1");
  roles::agent::Row& row = basis.records.emplace_back().row;
  row.writer = roles::service_signer(roles::RecordOrigin::system, {});
  EXPECT_TRUE(said().is_complete);
  row.is_inherited = true;
  EXPECT_TRUE(said().gaps.at(0).starts_with("Some records come from the systems"));
}

TEST_F(ChartCoverage, the_outage_of_a_feed_is_a_gap_and_another_silence_a_footnote) {
  follow("h1");
  for (const bool is_outage : {true, false}) {
    basis.conditions[{Role::hospital, {"h1"}, 1}].silence = roles::FeedSilence{march(3), is_outage};
    const ChartSummary summary = said();
    EXPECT_TRUE(
        (is_outage ? summary.gaps : summary.footnotes).at(0).starts_with("A computer system at h1 has sent no records since 2026-03-03"));
    EXPECT_EQ(summary.gaps.size() + summary.footnotes.size(), 1U);
  }
}

TEST_F(ChartCoverage, own_records_alone_are_never_complete) {
  EXPECT_EQ(said().gaps, clinical::Texts{"Without consent you see only what you wrote."});
  basis.emergency.emplace();
  EXPECT_TRUE(said().is_complete);
}

TEST_F(ChartCoverage, an_ended_consent_warns_only_beside_one_in_force) {
  for (const char* name : {"h1", "h2"}) basis.ended[{Role::hospital, {name}, 1}] = march(4);
  const std::string ended = "A consent for h1, h2 ended on or before 2026-03-04, so its records are missing.";
  EXPECT_EQ(said().gaps.at(1), ended);
  EXPECT_FALSE(said().sources.alert);
  follow("h3");
  EXPECT_EQ(said().sources.alert.value().text, ended);
}

TEST_F(ChartCoverage, only_a_teenagers_chart_remarks_on_confidential_records) {
  follow("h1");
  at("h1").hold_gaps.omits_confidential = true;
  for (const auto& [born, remarks] : {std::pair("2024-01-01", 1U), std::pair("2014-03-01", 2U)}) {
    DoctorChart made = charted();
    made.chart.patient.birth_date = born;
    add_hold_notes(made.chart, basis);
    EXPECT_EQ(made.chart.coverage.remarks.size(), remarks);
    EXPECT_TRUE(clinical::ChartPresenter(made.chart).is_complete());
  }
}

TEST_F(ChartCoverage, an_outdated_entry_says_so_itself_and_nowhere_else) {
  basis.records.emplace_back().row.cover({}).outdated.items = {0};
  clinical::ChartInput input;
  input.sources.resize(1);
  input.json_of = [](std::size_t /*source*/) { return R"({"resourceType":"Condition","code":{"text":"Gout"}})"; };
  clinical::Chart chart = clinical::chart_of(input);
  label_entries(chart, basis);
  EXPECT_EQ(chart.entries.at(0).labels, clinical::Texts{"may be outdated: ask the patient"});
  EXPECT_TRUE(clinical::ChartPresenter(chart).is_complete() && chart.patient_warnings.empty());
}

TEST_F(ChartCoverage, the_cutoff_is_the_first_gap_in_the_language_of_its_reader) {
  fix("h1", 5);
  const DoctorChart made = charted(Language::chinese);
  const clinical::ChartPresenter presenter(made.chart);
  const ChartSummary summary = chart_summary(presenter);
  EXPECT_EQ(summary.gaps.at(0), "不含 2026-03-05 12:00:00 UTC 之后的病历。");
  EXPECT_EQ(summary.cutoff.value().text, summary.gaps.at(0));
  EXPECT_EQ(summary.cutoff.value().time, march(5));
  Reported<ChartResults> report;
  EXPECT_EQ(say_results(presenter, "", report).cutoff.value().time, march(5));
}

}  // namespace
}  // namespace caduceus
