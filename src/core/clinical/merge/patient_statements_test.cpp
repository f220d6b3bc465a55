#include "core/clinical/merge/patient_statements.h"

#include "core/clinical/merge/updates.h"
#include "core/clinical/select/proposal.h"
#include "test/clinical/charts.h"

namespace caduceus::clinical::patient_statements_test {
namespace {

Chart of_both(const std::string& clinicians, const std::string& patients) {
  ChartInput made = chart_input({clinicians, patients});
  made.sources[0].id = "c";
  made.sources[1].id = "p";
  made.sources[1].origin = RecordOrigin::patient;
  return chart_of(std::move(made));
}
std::string warfarin(const std::string& state, const std::string& more = "") {
  return medicine("Statement", "Warfarin", more + "'id':'1','status':'" + state + "'");
}
std::string tagged(const std::string& verb, const std::string& entry) {
  return "'meta':{'tag':[{'system':'caduceus:" + verb + "','code':'" + entry + "'}]},";
}

TEST(patient_statements, a_patients_stop_is_a_conflict_whatever_its_tags) {
  for (const char* const verb : {"ends", "updates"}) {
    const Chart chart = of_both(warfarin("active"), warfarin("stopped", tagged(verb, "c/0")));
    EXPECT_THAT(texts(chart, Section::medicines), ElementsAre(testing::AllOf(HasSubstr("Conflict"), HasSubstr("provided by the patient"))));
    EXPECT_TRUE(entry_updates(chart).empty());
  }
}

TEST(patient_statements, only_a_hospitals_entry_counts_as_from_a_system) {
  const std::string derived = tagged("derived", "hl7v2");
  const auto count = [](const Chart& chart) {
    return std::ranges::count_if(chart.entries, [&](const Entry& one) { return is_from_system(one, chart.sources[one.source]); });
  };
  EXPECT_EQ(count(of_both(warfarin("active", derived), warfarin("active"))), 1);
  EXPECT_EQ(count(of_both(warfarin("active"), warfarin("active", derived))), 0);
  ChartInput fed = chart_input({warfarin("active")});
  fed.sources[0].origin = RecordOrigin::system;
  const Chart chart = chart_of(std::move(fed));
  EXPECT_EQ(count(chart), 1);
  EXPECT_THAT(ChartPresenter(chart).footnotes(), IsEmpty()) << "what is true of every such entry is no note on this patient";
}

TEST(patient_statements, a_clinician_contradicts_or_ends_the_patients_entry) {
  EXPECT_THAT(texts(of_both(warfarin("stopped", "'effectiveDateTime':'2015',"), warfarin("active")), Section::medicines),
              ElementsAre(HasSubstr("Conflict")));
  EXPECT_THAT(texts(of_both(warfarin("stopped", tagged("ends", "p/0")), warfarin("active")), Section::medicines), IsEmpty());
}

TEST(patient_statements, an_allergy_comes_first_and_makes_a_denial_unsafe) {
  const Chart chart = of_both(allergy(coded("code", "716186003") + "'id':'1'"), allergy("'code':{'text':'Latex'}"));
  EXPECT_THAT(texts(chart, Section::allergies), ElementsAre("Latex (provided by the patient)", HasSubstr("Do not rely")));
  EXPECT_FALSE(ChartPresenter(chart).is_denial_safe());
}

TEST(patient_statements, an_export_states_neither_a_name_nor_a_death) {
  const Chart chart = of_both(resource("Patient", "'name':[{'text':'Nora Vik'}]"),
                              resource("Patient", "'name':[{'text':'Nora Berg'}],'deceasedBoolean':true"));
  EXPECT_EQ(chart.patient.name(), "Nora Vik");
  EXPECT_EQ(chart.died, "");
  EXPECT_THAT(ChartPresenter(chart).patient_warnings(), IsEmpty());
}

TEST(patient_statements, an_export_that_repeats_a_hidden_diagnosis_is_not_proposed) {
  const std::string diagnosis = condition("'code':{'text':'HIV infection'}");
  EXPECT_TRUE(propose(of_both(diagnosis, diagnosis), {}, {}).at(1).is_proposed);
  EXPECT_FALSE(propose(of_both(diagnosis, diagnosis), {}, as_withheld({0})).at(1).is_proposed);
}

TEST(patient_statements, an_error_report_is_on_its_line_or_else_heads_the_chart) {
  ChartInput made = chart_input({warfarin("active"), std::string("A letter")});
  made.sources[0].reports = {"I take\n2.5 mg"};
  made.sources[1].reports.resize(2);
  made.sources[1].content = Content::document;
  const Chart chart = chart_of(std::move(made));
  EXPECT_THAT(texts(chart, Section::medicines), ElementsAre(HasSubstr("“I take 2.5 mg”")));
  EXPECT_THAT(chart.patient_warnings, ElementsAre(HasSubstr("Ask the patient")));
}

}  // namespace
}  // namespace caduceus::clinical::patient_statements_test
