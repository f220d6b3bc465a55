#include "client/doctor/chart_coverage.h"

#include <gtest/gtest.h>

#include "client/doctor/doctor_chart.h"
#include "client/operation/results_report.h"
#include "core/clinical/topics.h"
#include "core/roles/record_origin.h"

namespace caduceus {
namespace {

struct ChartCoverage : testing::Test {
  // Returns noon UTC on a day of March 2026.
  static Time march(std::uint64_t day) { return Time(1'772'366'400'000 + ((day - 1) * 86'400'000)); }
  roles::agent::HospitalBasis& at(const std::string& name) { return basis.hospitals[{Role::hospital, {name}, 1}]; }
  [[nodiscard]] std::vector<clinical::Coverage> said(Language language = Language::english) const {
    return coverage_of(basis, language, [](const Identity& hospital) { return hospital.name.value; });
  }

  roles::agent::ChartBasis basis;
};

TEST_F(ChartCoverage, the_earliest_cutoff_decides_and_counts_later_records) {
  at("h1").cutoff = march(8);
  at("h2").cutoff = march(3);
  for (const std::uint64_t day : {3U, 8U, 19U}) basis.records.emplace_back().row.written = march(day);
  EXPECT_EQ(said().at(0).text, "Records after 2026-03-03 12:00:00 UTC are not included.") << "none has been fetched";
  for (roles::agent::ReadableRow& one : basis.records) one.row.copies.items.emplace_back();
  EXPECT_EQ(said().at(0).text, "Records after 2026-03-03 12:00:00 UTC are not included, except for 2 in this chart.");
}

TEST_F(ChartCoverage, a_missing_grant_is_no_gap_once_its_hospital_has_listed_in_an_emergency) {
  at("h1").lacks_grant = true;
  const auto is_about_grant = [](const clinical::Coverage& one) { return one.text.starts_with("The consent for h1"); };
  EXPECT_TRUE(std::ranges::any_of(said(), is_about_grant));
  at("h1").is_listed_in_emergency = true;
  EXPECT_FALSE(std::ranges::any_of(said(), is_about_grant));
}

TEST_F(ChartCoverage, names_which_hospital_follows_and_which_is_silent) {
  at("h1") = {.as_of = march(9), .topics = 1};
  at("h2") = {.as_of = march(4), .is_behind = true, .cutoff = march(3)};
  const auto all = said();
  EXPECT_EQ(all.at(0).text, "h2: Records after 2026-03-03 12:00:00 UTC are not included.");
  EXPECT_TRUE(all.at(1).is_gap && all.at(1).text.starts_with("This chart follows allergies at h1."));
  EXPECT_TRUE(!all.at(2).is_gap && all.at(2).text == "h1: as of 2026-03-09 12:00:00 UTC.");
  EXPECT_TRUE(all.at(3).is_gap && all.at(3).text.starts_with("h2 has not confirmed its records since 2026-03-04"));
}

TEST_F(ChartCoverage, results_without_documents_lack_some_reports) {
  at("h1").topics = clinical::bit_of(clinical::Topic::results);
  EXPECT_TRUE(said().at(0).text.starts_with("This chart follows test results (except reports filed as documents) at h1."));
  at("h1").topics |= clinical::bit_of(clinical::Topic::documents);
  EXPECT_TRUE(said().at(0).text.starts_with("This chart follows test results, documents at h1."));
}

TEST_F(ChartCoverage, an_inherited_record_of_a_feed_is_a_gap) {
  roles::agent::Row& row = basis.records.emplace_back().row;
  row.writer = roles::service_signer(roles::RecordOrigin::system, {});
  EXPECT_EQ(said().size(), 1U);
  row.is_inherited = true;
  EXPECT_TRUE(said().at(0).is_gap && said().at(0).text.starts_with("Some records come from the systems"));
}

TEST_F(ChartCoverage, hospitals_without_a_journal_share_one_footnote_which_is_no_gap) {
  basis.emergency.emplace();
  const auto summarise = [&] {
    const DoctorChart made = chart_of(std::vector<ReadableRecord>(), Language::english, march(20), said());
    return chart_summary(clinical::ChartPresenter(made.chart));
  };
  const ChartSummary with = summarise();
  EXPECT_TRUE(with.footnotes.empty());
  for (const char* name : {"h1", "h2"}) basis.conditions[{Role::hospital, {name}, 1}].lacks_journal = true;
  const ChartSummary without = summarise();
  ASSERT_EQ(without.footnotes.size(), 1U);
  EXPECT_TRUE(without.footnotes[0].starts_with("No continuous remote backup at h1, h2:"));
  EXPECT_EQ(without.completeness, with.completeness);
  EXPECT_EQ(without.is_complete, with.is_complete);
  const DoctorChart made = chart_of(std::vector<ReadableRecord>(), Language::english, march(20), said());
  Report report;
  EXPECT_EQ(say_results(clinical::ChartPresenter(made.chart), "", report).footnotes, without.footnotes);
}

TEST_F(ChartCoverage, the_outage_of_a_feed_is_a_gap_and_another_silence_a_footnote) {
  basis.emergency.emplace();
  for (const bool is_outage : {true, false}) {
    basis.conditions[{Role::hospital, {"h1"}, 1}].silence = roles::FeedSilence{march(3), is_outage};
    const clinical::Coverage one = said().at(0);
    EXPECT_TRUE(one.text.starts_with("One of the computer systems at h1 has sent no records since 2026-03-03"));
    EXPECT_TRUE(one.is_gap == is_outage && one.is_footnote != is_outage);
  }
}

TEST_F(ChartCoverage, own_records_alone_are_never_complete) {
  EXPECT_TRUE(said().at(0).is_gap && said().at(0).text.starts_with("Without consent"));
  basis.emergency.emplace();
  EXPECT_TRUE(said().empty());
}

TEST_F(ChartCoverage, an_ended_consent_has_its_hospitals_and_its_day) {
  for (const char* name : {"h1", "h2"}) basis.ended[{Role::hospital, {name}, 1}] = march(4);
  EXPECT_EQ(said().at(1).text, "A consent for h1, h2 ended on or before 2026-03-04.");
  EXPECT_TRUE(said().at(1).is_gap);
}

TEST_F(ChartCoverage, an_outdated_entry_is_named_in_the_banner_and_as_a_gap) {
  basis.records.emplace_back().row.cover({}).outdated.items = {0};
  clinical::ChartInput input;
  input.sources.resize(1);
  input.json_of = [](std::size_t /*source*/) { return R"({"resourceType":"Condition","code":{"text":"Gout"}})"; };
  clinical::Chart chart = clinical::chart_of(input);
  warn_of_outdated(chart, basis);
  EXPECT_EQ(chart.coverage.at(0).text, "These entries may be outdated, so ask the patient: Gout.");
  EXPECT_EQ(chart.patient_warnings, clinical::Texts{chart.coverage.at(0).text});
}

TEST_F(ChartCoverage, a_medicine_whose_stop_is_unread_may_be_outdated) {
  basis.records.resize(2);
  clinical::ChartInput input;
  input.sources.resize(2);
  input.sources[1].content = clinical::Content::not_fetched;
  input.sources[1].keywords = {"(stopped) Warfarin"};
  input.json_of = [](std::size_t /*source*/) {
    return R"({"resourceType":"MedicationStatement","status":"active","medicationCodeableConcept":{"text":"Warfarin 5 mg"}})";
  };
  clinical::Chart chart = clinical::chart_of(input);
  warn_of_outdated(chart, basis);
  EXPECT_EQ(chart.coverage.at(0).text, "These entries may be outdated, so ask the patient: Warfarin 5 mg.");
}

TEST_F(ChartCoverage, the_cutoff_is_the_first_gap_in_the_language_of_its_reader) {
  at("h1").cutoff = march(5);
  const DoctorChart made = chart_of(std::vector<ReadableRecord>(), Language::chinese, march(20), said(Language::chinese));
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
