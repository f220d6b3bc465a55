// Tests that each stay and visit is one row with its diagnoses and letters, and what becomes of those diagnoses.
#include "core/clinical/merge/record_days.h"
#include "core/clinical/merge/stops.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/select/record_facts.h"
#include "core/clinical/show/visit_rows.h"
#include "test/clinical/bedside_inputs.h"

namespace caduceus::clinical::bedside {
namespace {

constexpr const char* icd_10 = "http://hl7.org/fhir/sid/icd-10";

// An encounter without an end is in progress.
std::string encounter_of(const std::string& kind, const std::string& start, const std::string& end, const std::string& more = "") {
  return resource("Encounter", more + "'status':'" + (end.empty() ? "in-progress" : "finished") + "','class':{'code':'" + kind +
                                   "'},'period':{'start':'" + start + "','end':'" + end + "'}");
}
std::string visit_for(const std::string& reason, int days, const std::string& more = "") {
  return encounter_of("AMB", ago(days), ago(days), more + coded("reasonCode", "C90", reason, icd_10));
}
std::string diagnosed_at_visit(const std::string& name, const std::string& visit, const std::string& more = "") {
  return condition(more + "'code':{'text':'" + name + "'}," + status("category", "encounter-diagnosis") + at_visit(visit));
}
std::string letter_of(const std::string& title, int days, const std::string& more = "") {
  return resource("DocumentReference", more + "'status':'current','description':'" + title + "','date':'" + ago(days) + "'");
}

// Returns the days, the title, the diagnoses and the letters of each visit on the Summary.
Texts visit_texts(const Chart& chart) {
  Texts all;
  for (const VisitRow& row : visit_rows(chart)) {
    Texts parts{row.when, row.title, joined(row.diagnoses, "; ")};
    for (const VisitRow::Letter& letter : row.letters) parts.push_back(letter.title);
    if (row.is_on_summary) all.push_back(joined(parts, " | "));
  }
  return all;
}
Texts visits_in(const std::vector<Written>& records) { return visit_texts(chart_from(records)); }

TEST(visits, one_stay_in_other_words_and_precisions_is_one_row_in_any_order) {
  Texts reports{encounter_of("IMP", "2026-03-01", "2026-03-06", "'type':[{'text':'Cardiology'}],"),
                encounter_of("ACUTE", "2026-03-01T03:10:00+08:00", "2026-03-06T14:00:00+08:00"),
                encounter_of("IMP", "2026-03-01T03:10:00+08:00", ""), encounter_of("EMER", "2026-03-01", "2026-03-02"),
                encounter_of("IMP", "2026-03-03", "2026-03-05")};
  std::ranges::sort(reports);
  do {
    const Chart chart = chart_from({reports.begin(), reports.end()});
    EXPECT_THAT(visit_texts(chart), ElementsAre("2026-03-01 – 2026-03-06 | Cardiology"));
    EXPECT_EQ(chart.stays.size(), 1U);
  } while (std::ranges::next_permutation(reports).found);
}

TEST(visits, a_transfer_is_part_of_its_stay) {
  const std::string ward = encounter_of("IMP", "2026-12-01T08:00:00Z", "2026-12-03T10:00:00Z");
  EXPECT_THAT(visits_in({ward, encounter_of("IMP", "2026-12-03T10:00:00Z", "2026-12-09T10:00:00Z")}),
              ElementsAre("2026-12-01 – 2026-12-09 | hospital stay"));
  EXPECT_THAT(visits_in({ward, encounter_of("IMP", "2026-12-03T10:00:00Z", "")}),
              ElementsAre("2026-12-01 | hospital stay (no end was recorded)"));
  EXPECT_THAT(visits_in({encounter_of("IMP", "2026-12-01", "", "'id':'all',"),
                         encounter_of("IMP", "2026-12-01", "2026-12-03", "'id':'icu','partOf':{'reference':'Encounter/all'},"),
                         diagnosed_at_visit("Sepsis", "icu")}),
              ElementsAre("2026-12-01 | hospital stay (no end was recorded) | Sepsis"));
  EXPECT_THAT(visits_in({encounter_of("EMER", "2026-12-01", "2026-12-02"), encounter_of("IMP", "2026-12-01", "")}),
              ElementsAre("2026-12-01 | hospital stay (no end was recorded)"));
}

TEST(visits, a_readmission_and_a_stay_elsewhere_are_other_stays) {
  const std::string first = encounter_of("IMP", "2026-03-01", "2026-03-06");
  EXPECT_EQ(visits_in({first, encounter_of("IMP", "2026-03-06", "2026-03-09")}).size(), 2U);
  EXPECT_EQ(visits_in({first, encounter_of("IMP", "2026-03-06", "")}).size(), 2U);
  EXPECT_EQ(visits_in({first, {first, "h2"}}).size(), 2U);
  EXPECT_EQ(visits_in({encounter_of("IMP", "2026-03-01", ""), encounter_of("IMP", "2026-08-01", "2026-08-03")}).size(), 2U);
}

TEST(visits, the_summary_has_those_that_took_place_within_15_months) {
  const std::string planned = resource("Encounter", "'status':'planned','class':{'code':'IMP'},'period':{'start':'2026-12-01'}");
  const Chart chart = chart_from({stay("a", 470, 5), stay("b", 460, 5), stay("c", 3, 0), planned});
  EXPECT_THAT(visit_texts(chart), ElementsAre("2026-12-24 | outpatient visit", "2025-09-23 – 2025-09-28 | hospital stay"));
  EXPECT_EQ(chart.stays.size(), 3U);
}

TEST(visits, a_letter_belongs_to_the_visit_that_it_names_or_else_to_the_one_before_it) {
  ChartInput made = chart_input({stay("a", 100, 7),
                                 stay("b", 50, 0),
                                 letter_of("Late", 45, "'context':{'encounter':[{'reference':'Encounter/a'}]},"),
                                 letter_of("Clinic", 48),
                                 letter_of("Unrelated", 70),
                                 {letter_of("Elsewhere", 95), "h2"},
                                 std::string("%PDF")});
  for (const auto& [i, days] : {std::pair(3U, 48), std::pair(4U, 70), std::pair(5U, 95), std::pair(6U, 91)})
    made.sources[i].date = ago(days);
  made.sources[6].content = Content::document;
  made.sources[6].title = ago(91) + " Discharge letter";
  EXPECT_THAT(visit_texts(chart_of(made)),
              ElementsAre("2026-11-07 | outpatient visit | Clinic", "2026-09-18 – 2026-09-25 | hospital stay | Late | Discharge letter"));
}

TEST(visits, a_record_belongs_to_the_stay_that_it_names_or_falls_into) {
  const std::string result = "'code':{'text':'Sodium'},'valueInteger':140";
  ChartInput made = chart_input({stay("a", 100, 7), observation(result + at_visit("a")), observation(result), observation(result)});
  made.sources[2].date = ago(95);
  made.sources[3].date = ago(92);
  const Chart chart = chart_of(made);
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(chart.visit_of(chart.entries[i]), 0U) << i;
  EXPECT_FALSE(chart.visit_of(chart.entries[3]));
}

TEST(visits, a_later_stop_is_filed_on_its_own_day_and_not_under_the_stay_of_its_order) {
  const std::string named = ",'id':'w'" + at_visit("a"), updated = ",'meta':{'lastUpdated':'" + ago(9) + "T12:00:00Z'}";
  const auto filed = [](const std::vector<Written>& records) {
    ChartInput made = chart_input(records);
    for (Source& source : made.sources) source.date = ago(100);
    const Chart chart = chart_of(made);
    return day_of_record(chart.sources.back(), entries_by_source(chart).back()) + (chart.sources.back().visit ? " in the stay" : "");
  };
  const std::string admitted = stay("a", 100, 7), stopped = order("Warfarin", 100, named + updated, "stopped");
  EXPECT_EQ(filed({admitted, stopped}), ago(9));
  EXPECT_EQ(filed({admitted, order("Warfarin", 100, named), order("Warfarin", 100, named, "stopped")}), ago(1));
  EXPECT_EQ(filed({admitted, order("Warfarin", 100, named + updated)}), ago(100) + " in the stay");
  EXPECT_EQ(filed({bundle({admitted, stopped, diagnosed_at_visit("Stroke", "a")})}), ago(100) + " in the stay");
}

TEST(diagnoses, the_coded_reason_of_any_number_of_visits_is_one_problem) {
  for (const int count : {1, 39, 390}) {
    std::vector<Written> records;
    for (int days = 1; days <= count; ++days) records.emplace_back(visit_for("Multiple myeloma", days));
    const Chart chart = chart_from(records);
    EXPECT_THAT(summary_texts(chart), ElementsAre("problems: Multiple myeloma (reason for a visit)"));
    EXPECT_EQ(std::ssize(visit_texts(chart)), count);
    EXPECT_THAT(visit_texts(chart), testing::Each(testing::EndsWith("outpatient visit | Multiple myeloma")));
    EXPECT_EQ(std::ssize(chart.entries), 2 * count);
    EXPECT_THAT(ChartPresenter(chart).doubted_entries(), IsEmpty());
  }
  EXPECT_THAT(charted({visit_for("Multiple myeloma", 500)}), ElementsAre("past_problems: Multiple myeloma (reason for a visit)"));
  EXPECT_THAT(charted({encounter_of("AMB", ago(3), ago(3), "'reasonCode':[{'text':'Repeat prescription'}],")}), IsEmpty());
}

TEST(diagnoses, one_of_a_recent_stay_is_among_the_problems_and_a_doctor_can_end_it) {
  const Chart chart = chart_from({stay("a", 40, 5), diagnosed_at_visit("Pulmonary embolism", "a"), visit_for("Pulmonary embolism", 3),
                                  condition(coded("code", "160245001") + "'id':'none'")});
  EXPECT_THAT(running_text(chart, Section::problems), ElementsAre("Pulmonary embolism | during the stay of 2026-11-17 – 2026-11-22"));
  EXPECT_EQ(all_texts(chart).size(), 1U);
  EXPECT_TRUE(is_endable(chart, chart.lines(Section::problems).at(0)));
}

TEST(diagnoses, one_that_was_resolved_or_ruled_out_does_not_read_as_present) {
  for (const auto& [member, code] : {std::pair("clinicalStatus", "resolved"), std::pair("verificationStatus", "refuted")}) {
    const auto ending = [state = status(member, code)](int days) {
      return condition("'code':{'text':'Embolism'},'recordedDate':'" + ago(days) + "'," + state);
    };
    for (const std::string& visit : {bundle({stay("a", 40, 5), diagnosed_at_visit("Embolism", "a")}), visit_for("Embolism", 40)}) {
      const Chart chart = chart_from({visit, ending(40)});
      EXPECT_THAT(all_texts(chart), ElementsAre(testing::StartsWith("past_problems: Embolism"))) << code;
      EXPECT_THAT(visit_texts(chart), ElementsAre(HasSubstr("| Embolism (" + std::string(code))));
      EXPECT_THAT(texts(chart_from({visit, ending(400)}), Section::problems), ElementsAre(HasSubstr("Embolism"))) << "it came back";
    }
  }
}

TEST(diagnoses, a_reason_goes_when_its_visit_or_its_condition_is_taken_back) {
  const std::string number = "'identifier':[{'system':'urn:visits','value':'1'}],", first = visit_for("Myeloma", 3, number);
  EXPECT_THAT(charted({first, visit_for("Anaemia", 3, number)}), ElementsAre(HasSubstr("problems: Anaemia")));
  EXPECT_THAT(charted({first, encounter_of("AMB", ago(3), ago(3), number)}), ElementsAre(HasSubstr("problems: Myeloma")));
  for (const std::string state : {"cancelled", "entered-in-error"})
    EXPECT_THAT(charted({first, resource("Encounter", joined({number, "'status':'", state, "'"}, ""))}), IsEmpty());
  EXPECT_THAT(charted({bundle({first, condition("'code':{'text':'Myeloma'}," + status("verificationStatus", "entered-in-error"))})}),
              IsEmpty());
}

TEST(diagnoses, a_reason_is_proposed_with_the_problems_and_does_not_open_a_sensitive_one) {
  const Scope problems{bit_of(Topic::problems)};
  const Chart chart = chart_from({visit_for("HIV disease", 3), diagnosis("HIV disease", 9, "problem-list-item")});
  EXPECT_TRUE(propose(chart, problems, {})[0].is_proposed);
  EXPECT_TRUE(propose(chart, problems, as_withheld({1}))[0].is_sensitive);
  EXPECT_THAT(keywords_of(record_entries(visit_for("HIV disease", 3), Language::english, today).entries), IsEmpty());
  FactFinder finder({AnalysedRecord()}, today);
  while (!finder.is_done()) ASSERT_TRUE(finder.advance([](std::size_t) { return SecretBytes(as_bytes(visit_for("HIV disease", 3))); }));
  const RecordFacts facts = finder.records().at(0).facts.value_or(RecordFacts());
  EXPECT_EQ(facts.topics, problems.topics);
  EXPECT_THAT(facts.diagnoses.items, IsEmpty());
}

TEST(diagnoses, one_problem_in_the_same_words_is_one_line_in_any_order) {
  Texts all{condition(coded("code", "44054006", "Type 2 diabetes (disorder)") + "'id':'a'"),
            condition(coded("code", "E11", "type 2 Diabetes", icd_10) + "'id':'b'"),
            condition(coded("code", "E11", "Diabetic foot", icd_10) + "'id':'c'"),
            condition(coded("code", "E11.9", "Type 2 diabetes", icd_10) + "'id':'d'")};
  std::ranges::sort(all);
  do {
    EXPECT_THAT(charted({all.begin(), all.end()}), UnorderedElementsAre(HasSubstr("ype 2"), "problems: Diabetic foot"));
  } while (std::ranges::next_permutation(all).found);
}

TEST(denials, those_of_the_same_allergens_are_one_line) {
  const auto denial = [](const std::string& words, const std::string& more = "") {
    return allergy(more + "'code':{'text':'" + words + "'}");
  };
  EXPECT_THAT(
      charted({denial("NKDA"),
               {denial("否认药物过敏史"), "h2"},
               allergy(coded("code", "409137002", "No known drug allergy") + "'id':'a'"),
               denial("NKA"),
               denial("No Known Allergies"),
               denial("No known food allergies")}),
      UnorderedElementsAre("allergies: No known drug allergy", "allergies: No Known Allergies", "allergies: No known food allergies"));
  EXPECT_THAT(charted({denial("NKDA", "'note':[{'text':'but a rash on codeine'}],"), denial("No known drug allergy")}),
              Contains(HasSubstr("a rash on codeine")));
}

}  // namespace
}  // namespace caduceus::clinical::bedside
