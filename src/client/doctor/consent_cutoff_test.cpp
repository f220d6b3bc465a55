#include "client/doctor/consent_cutoff.h"

#include <gtest/gtest.h>

#include "client/doctor/doctor_chart.h"
#include "client/operation/results_report.h"

namespace caduceus {
namespace {

// Returns noon UTC on a day of March 2026.
Time march_noon(std::uint64_t day) { return Time(1'772'366'400'000 + ((day - 1) * 86'400'000)); }

ReadableRecord record_granted(const std::string& hospital, std::uint64_t written, std::uint64_t granted) {
  ReadableRecord record;
  record.hospital.name.value = hospital;
  record.written = march_noon(written);
  record.is_granted = true;
  record.first_granted = march_noon(granted);
  return record;
}

// Also checks that the order of the records does not matter.
std::string cutoff_sentence(std::vector<ReadableRecord> records) {
  const auto sentence = [&] { return consent_cutoff(records, Language::english).value_or(clinical::Coverage{}).text; };
  std::string first = sentence();
  std::ranges::reverse(records);
  EXPECT_EQ(sentence(), first);
  return first;
}

TEST(consent_cutoff, is_the_newest_shared_record_since_the_wallet_may_not_have_synced) {
  EXPECT_EQ(cutoff_sentence({record_granted("h1", 1, 20), record_granted("h1", 5, 20)}),
            "Records after 2026-03-05 12:00:00 UTC are not included.");
}

TEST(consent_cutoff, a_later_grant_at_the_same_hospital_does_not_move_it) {
  EXPECT_EQ(cutoff_sentence({record_granted("h1", 5, 6), record_granted("h1", 19, 20), record_granted("h1", 1, 21)}),
            "Records after 2026-03-05 12:00:00 UTC are not included, except for 1 in this chart.");
}

TEST(consent_cutoff, the_hospital_with_the_earliest_date_decides) {
  EXPECT_EQ(cutoff_sentence({record_granted("h1", 8, 10), record_granted("h2", 3, 10), record_granted("h3", 19, 20)}),
            "Records after 2026-03-03 12:00:00 UTC are not included, except for 2 in this chart.");
}

TEST(consent_cutoff, own_records_neither_cause_nor_move_it) {
  ReadableRecord own = record_granted("h1", 19, 6);
  own.is_granted = false;
  own.is_own = true;
  EXPECT_EQ(cutoff_sentence({own}), "");
  EXPECT_EQ(cutoff_sentence({own, record_granted("h1", 5, 6)}),
            "Records after 2026-03-05 12:00:00 UTC are not included, except for 1 in this chart.");
}

TEST(consent_cutoff, is_never_after_the_grant) {
  ReadableRecord record = record_granted("h1", 30, 6);
  EXPECT_EQ(cutoff_sentence({record}), "Records after 2026-03-06 12:00:00 UTC are not included, except for 1 in this chart.");
  record.written = Time(0);
  EXPECT_EQ(cutoff_sentence({record}), "Records after 2026-03-06 12:00:00 UTC are not included.");
  EXPECT_EQ(cutoff_sentence({record, record_granted("h1", 2, 6)}), "Records after 2026-03-02 12:00:00 UTC are not included.");
}

TEST(consent_cutoff, an_emergency_lifts_it_only_for_hospitals_that_listed_their_records) {
  const std::vector records{record_granted("h1", 3, 10), record_granted("h2", 8, 10)};
  EXPECT_EQ(consent_cutoff(records, Language::english, {records[0].hospital}).value().cutoff, seconds_at(march_noon(8)));
  EXPECT_FALSE(consent_cutoff(records, Language::english, {records[0].hospital, records[1].hospital}));
}

TEST(consent_cutoff, is_the_first_gap_of_a_chart_in_the_language_of_its_reader) {
  const std::vector records{record_granted("h1", 5, 6)};
  const DoctorChart made = chart_of(records, Language::chinese, march_noon(20), consent_coverage(records, Language::chinese));
  const clinical::ChartPresenter presenter(made.chart);
  const ChartSummary summary = chart_summary(presenter);
  EXPECT_EQ(summary.gaps.at(0), "不含 2026-03-05 12:00:00 UTC 之后的病历。");
  EXPECT_EQ(summary.cutoff.value().text, summary.gaps.at(0));
  EXPECT_EQ(summary.cutoff.value().time, march_noon(5));
  Reported<ChartResults> report;
  EXPECT_EQ(say_results(presenter, "", report).cutoff.value().time, march_noon(5));
}

}  // namespace
}  // namespace caduceus
