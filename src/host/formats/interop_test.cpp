// Checks the charts of messages and documents as hospitals send them.
#include "core/clinical/show/visit_rows.h"
#include "test/documents/file_charts.h"
#include "test/documents/wrappings.h"

namespace caduceus::formats::interop_test {
namespace {

using namespace samples;
using namespace testing;
using clinical::Texts;

Texts files_named(Texts names) {
  std::ranges::transform(names, names.begin(), sample_file);
  return names;
}
Texts lines(const Texts& names) { return lines_of_files(files_named(names)); }
clinical::Chart chart(const Texts& names) { return chart_from(records_of_files(files_named(names))); }
Texts section_lines(const std::string& code, const std::string& entries, const std::string& text = "") {
  return lines_of_files({cda_document(cda_section(code, entries, text))});
}

TEST(interop, ward_orders_end_with_their_stay_in_any_order_of_arrival) {
  Texts names{"ward-orders.1.hl7", "ward-orders.2.hl7", "ward-orders.3.hl7"};
  EXPECT_THAT(lines({names[0]}), ElementsAre(line_like("medicines: Heparin")));
  do {
    EXPECT_THAT(lines(names),
                UnorderedElementsAre(line_like("past_medicines: Heparin", "stay"), line_like("past_medicines: Succinylcholine", "stay")));
  } while (std::ranges::next_permutation(names).found);
}

TEST(interop, an_order_outlasts_a_discharge_that_is_not_its_end) {
  const std::string order = sample_file("ward-orders.1.hl7"), discharge = sample_file("ward-orders.3.hl7");
  const std::string outpatient = with_text(order, "|||||||20210301100000", "|||||||20210301100000" + std::string(20, '|') + "O");
  const std::string undone = with_text(discharge, "100000+0100||ADT^A03", "110000+0100||ADT^A13");
  for (const Texts& files : std::vector<Texts>{{outpatient, discharge},
                                               {with_text(order, "IV^Intravenous", "PO"), discharge},
                                               {with_text(order, "Q1H||||20210301100000", "Q1H||||20210301100000|2030"), discharge},
                                               {with_text(order, "[iU]", "[iU]|||||30||2"), discharge},
                                               {order, with_text(discharge, "V7100", "V7100^^^H2")},
                                               {order, discharge, undone}})
    EXPECT_THAT(lines_of_files(files), ElementsAre(line_like("medicines: Heparin")));
}

TEST(interop, an_order_number_counts_only_with_its_issuer) {
  const std::string order = sample_file("same-order-number.1.hl7"), stop = sample_file("same-order-number.2.hl7");
  EXPECT_THAT(lines_of_files({order, stop}), Contains(line_like("medicines: Warfarin")));
  EXPECT_THAT(lines_of_files({with_text(order, "^PHARM", ""), with_text(stop, "^ONCO", "")}), Contains(line_like("medicines: Warfarin")));
  EXPECT_THAT(lines_of_files({order, with_text(stop, "^ONCO", "^PHARM")}), ElementsAre(line_like("", "_medicines: Warfarin", "stopped")));
}

TEST(interop, another_systems_stop_without_a_namespace_needs_the_product) {
  const std::string order = with_text(sample_file("same-order-number.1.hl7"), "^PHARM", ""),
                    stop = with_text(sample_file("same-order-number.2.hl7"), "^ONCO", "");
  EXPECT_THAT(lines_of_files({order, stop}), Contains(line_like("medicines: Warfarin", "same number")));
  EXPECT_THAT(lines_of_files({order, stop + "RXE||11289^Warfarin^RXNORM"}), ElementsAre(line_like("", "_medicines: Warfarin", "stopped")));
}

TEST(interop, a_thinner_repeat_keeps_an_allergys_reaction) {
  const std::string first = patients_message("ADT^A60", "IAM|1||^Penicillin|SV|Anaphylaxis"),
                    repeat = patients_message("ADT^A60", "IAM|1||^Penicillin");
  EXPECT_THAT(lines_of_files({first, repeat}), ElementsAre(line_like("allergies: Penicillin", "Anaphylaxis")));
  EXPECT_THAT(lines_of_files({first, repeat, patients_message("ADT^A60", "IAM|1||^Penicillin|||D")}),
              ElementsAre(line_like("past_allergies")));
}

TEST(interop, a_line_that_a_correction_does_not_repeat_is_marked) {
  const std::string report = sample_file("report-lines.hl7");
  EXPECT_THAT(lines_of_files({report, report.substr(0, report.find("OBX")) + "OBX|1|TX|CTH^CT head^L|1|Normal.||||||C"}),
              ElementsAre(line_like("documents", "Normal.", "14 mm. (from an earlier version")));
}

TEST(interop, an_orm_orders_and_stops_a_medicine) {
  const std::string order = sample_file("orm.hl7");
  EXPECT_THAT(lines_of_files({order}), ElementsAre(line_like("medicines: Warfarin", "5 mg")));
  EXPECT_THAT(lines_of_files({order, order.substr(0, order.find("ORC")) + "ORC|DC|901"}),
              ElementsAre(line_like("", "_medicines: Warfarin", "stopped")));
}

TEST(interop, a_later_list_marks_what_it_omits) {
  EXPECT_THAT(lines({"later-list.1.xml", "later-list.2.xml"}),
              UnorderedElementsAre(line_like("medicines: Warfarin", "not in the newest list"), line_like("medicines: Apixaban")));
  const std::string first = sample_file("later-list.1.xml"), second = sample_file("later-list.2.xml");
  for (const std::string& other : {with_text(second, "2.999.5", "2.999.9"), with_text(second, "10160-0", "57828-6"),
                                   with_text(second, "<text>Apixaban", "<text>Apixaban<br/>Marevan")})
    EXPECT_THAT(lines_of_files({first, other}), Not(Contains(line_like("", "newest list"))));
}

TEST(interop, the_highest_version_of_a_set_counts) {
  EXPECT_THAT(lines({"set-version.1.xml", "set-version.2.xml"}), ElementsAre(line_like("medicines: Hydroxyzine")));
  EXPECT_THAT(lines({"set-version.2.xml", "set-version.1.xml"}), ElementsAre(line_like("medicines: Hydroxyzine")));
}

TEST(interop, a_diagnosis_belongs_to_its_visit) {
  EXPECT_THAT(lines({"visit-diagnosis.hl7"}), ElementsAre(line_like("past_problems: Sprain of ankle", "2015-06-10")));
  EXPECT_THAT(lines({"cancelled-admission.1.hl7"}), ElementsAre(line_like("problems: Acute myocardial")));
  EXPECT_THAT(lines({"cancelled-admission.1.hl7", "cancelled-admission.2.hl7"}),
              ElementsAre(line_like("past_problems: Acute myocardial", "cancelled")));
}

TEST(interop, a_stay_is_listed_once_with_its_dates) {
  const clinical::Chart made = chart({"stay.1.hl7", "stay.2.hl7"});
  ASSERT_EQ(made.stays.size(), 1U);
  const clinical::Entry& stay = made.entries[made.stays[0]];
  EXPECT_EQ((Texts{stay.time.substr(0, 10), stay.until.substr(0, 10), stay.reason}), (Texts{"2024-03-05", "2024-03-12", "Chest pain"}));
}

TEST(interop, a_stay_that_three_formats_report_is_one_with_its_diagnosis_and_its_letter) {
  const auto day = [](int days) { return clinical::day_at(clinical::today - (days * clinical::one_day)); };
  const auto digits = [&](int days) { return with_text(with_text(day(days), "-", ""), "-", ""); };
  const std::string discharge = "MSH|^~\\&|ADT|H2|||" + digits(35) +
                                "1400+0000||ADT^A03|1|P|2.5.1\rPID|1||7300^^^H2^MR||Vartan^Ines||19550617|F\r" + "PV1|1|I" +
                                std::string(17, '|') + "V1^^^H2^VN" + std::string(25, '|') + digits(40) + "0310+0000|" + digits(35) +
                                "1400+0000\rDG1|1||I26.9^Pulmonary embolism^I10|||F\r";
  const std::string header = R"(<componentOf><encompassingEncounter><id root="2.999.9" extension="V1"/><effectiveTime><low value=")" +
                             digits(40) + R"("/><high value=")" + digits(35) +
                             R"("/></effectiveTime></encompassingEncounter></componentOf>)";
  const std::string letter = with_text(cda_document(cda_section("8648-8", "", "She went home.")), "<component>", header + "<component>");
  std::vector<clinical::Written> records;
  for (const auto& record : records_of_files({discharge, letter})) records.emplace_back(record);
  records.emplace_back(clinical::resource("Encounter", "'status':'finished','class':{'code':'IMP'},'type':[{'text':'Chest ward'}]," +
                                                           ("'period':{'start':'" + day(40) + "','end':'" + day(35) + "'}")));
  const clinical::Chart made = chart_from(records);
  const std::vector<clinical::VisitRow> rows = visit_rows(made);
  ASSERT_EQ(rows.size(), 1U);
  EXPECT_EQ(rows[0].title, "Chest ward");
  EXPECT_THAT(rows[0].diagnoses, ElementsAre("Pulmonary embolism"));
  EXPECT_THAT(rows[0].letters, ElementsAre(Field(&clinical::VisitRow::Letter::source, 1U)));
  EXPECT_THAT(made.sources, Each(Field(&clinical::Source::visit, Optional(0U))));
  EXPECT_THAT(summary_texts(made), Contains(line_like("problems: Pulmonary embolism", "during the stay")));
  EXPECT_THAT(made.lines(clinical::Section::past_problems), IsEmpty());
}

TEST(interop, a_bare_stop_and_an_unread_goal_say_what_they_are_about) {
  EXPECT_THAT(lines({"same-order-number.2.hl7"}), Contains(line_like("not_understood", "Order number 5001, ONCO")));
  const std::string goal = with_text(cda_result("<value value='2' unit='g'/>"), "<observation>", "<observation moodCode='GOL'>");
  EXPECT_THAT(section_lines("30954-2", goal), Contains(line_like("results: Unread part", "Troponin")));
}

TEST(interop, a_death_heads_the_chart) {
  EXPECT_THAT(chart({"death.hl7"}).patient_warnings, ElementsAre(line_like("", "2024-03-05")));
  EXPECT_THAT(lines({"death.hl7"}), IsEmpty());
}

TEST(interop, only_the_register_takes_back_a_death) {
  const std::string death = sample_file("death.hl7"), alive = with_text(death, "20240305|Y", "|N");
  EXPECT_EQ(chart_from(records_of_files({death, alive})).died, "");
  EXPECT_EQ(chart_from(records_of_files({death, with_text(alive, "ADT^A08", "ORU^R01")})).died, "2024-03-05");
}

TEST(interop, a_report_stays_whole) {
  EXPECT_THAT(lines({"report-lines.hl7"}), ElementsAre(ContainsRegex("CT head.*without contrast.*haematoma.*Midline.*No fracture")));
  EXPECT_THAT(lines({"two-reports.1.hl7", "two-reports.2.hl7"}),
              UnorderedElementsAre(line_like("documents", "CT head", "Mass"), line_like("results", "X-ray knee", "Normal study")));
  EXPECT_THAT(lines({"two-organisms.hl7"}), AllOf(Contains(line_like("results", "Gentamicin, Staphylococcus aureus: R")),
                                                  Contains(line_like("results", "Gentamicin, Escherichia coli: S"))));
}

TEST(interop, a_value_is_compared_however_its_range_is_written) {
  for (const char* const name : {"local-flag.hl7", "one-sided-range.hl7", "comma.hl7"})
    EXPECT_THAT(lines({name}), ElementsAre(line_like("results", "high")));
}

TEST(interop, a_placeholder_is_no_allergy) {
  for (const clinical::Entry& one : chart({"placeholders.hl7"}).entries)
    EXPECT_EQ(one.is_unassessed, clinical::is_among(one.name, {"Unable to Assess", "Not on File"})) << one.name;
  EXPECT_THAT(lines({"placeholders.hl7"}), Contains(line_like("allergies", "not assessed")));
}

TEST(interop, a_wrapped_document_is_read_and_checked) {
  for (const char* const name : {"cda-in-fhir.json", "cda-in-mdm.hl7"})
    EXPECT_THAT(lines({name}), ElementsAre(line_like("allergies: Penicillin G")));
  EXPECT_THAT(why_refused(sample_file("another-patients-cda.hl7")), HasSubstr("another patient"));
  EXPECT_THAT(records_of_files({sample_file("restricted-bundle.json")}).at(0).json, HasSubstr(R"("code":"R")"));
  EXPECT_EQ(read_any(NamedBytes{as_bytes(sample_file("link-only.json"))}).value().links, 1U);
}

TEST(interop, cda_is_read_by_its_entries) {
  EXPECT_THAT(lines({"lab-report.xml"}), ElementsAre(line_like("results: Potassium: 7.1 mmol/L", "critically high")));
  EXPECT_THAT(lines({"prescription.xml"}), ElementsAre(line_like("medicines: Apixaban", "5 mg")));
  EXPECT_THAT(lines({"pacemaker.xml"}), ElementsAre(line_like("implants", "pacemaker")));
  EXPECT_THAT(
      section_lines("local", cda_warfarin("active") + cda_concern("active", cda_allergen()) + cda_result("<value value='9' unit='ng/L'/>")),
      ElementsAre(line_like("allergies: Penicillin"), line_like("medicines: Warfarin"), line_like("results: Troponin: 9")));
}

TEST(interop, a_cda_report_keeps_its_organisms_and_remarks) {
  const std::string report =
      "<entry><act><code code='18725-2' displayName='Microbiology'/><entryRelationship><organizer><specimen><specimenRole><specimenPlayingEntity classCode='MIC'><name>E. coli</name></specimenPlayingEntity></specimenRole></specimen><component><observation><code code='18928-2' displayName='Gentamicin'/><value value='16' unit='mg/L'/></observation></component></organizer></entryRelationship><entryRelationship><act><code code='48767-8'/><text>Please repeat</text></act></entryRelationship></act></entry>";
  EXPECT_THAT(section_lines("18725-2", report), UnorderedElementsAre(line_like("results", "Gentamicin, E. coli: 16 mg/L"),
                                                                     line_like("results: Microbiology: Please repeat")));
}

TEST(interop, a_visits_diagnosis_does_not_end_the_listed_problem) {
  const std::string gout =
      "<templateId root='2.16.840.1.113883.10.20.22.4.4'/><id root='2.999.4' extension='1'/><value code='90560007' displayName='Gout'/>";
  const std::string visit = cda_document(
      cda_section("46240-8", "<entry><encounter><effectiveTime value='20250101'/>" + cda_related("SUBJ", gout) + "</encounter></entry>"),
      "", "20261202");
  EXPECT_THAT(lines_of_files({visit}), ElementsAre(line_like("past_problems: Gout", "2025-01-01")));
  EXPECT_THAT(lines_of_files({cda_document(cda_section("11450-4", cda_concern("active", gout))), visit}),
              Contains(line_like("problems: Gout")));
}

TEST(interop, only_a_vaccination_that_was_given_counts) {
  const auto vaccine = [](const char* attributes) {
    return section_lines("local", with_text(cda_warfarin("completed", "<code code='IMMUNIZ'/>", attributes), "Warfarin", "MMR"));
  };
  EXPECT_THAT(vaccine(""), ElementsAre(line_like("immunizations: MMR")));
  for (const char* const attributes : {"negationInd='true'", "moodCode='INT'"})
    EXPECT_THAT(vaccine(attributes), ElementsAre(line_like("other", "MMR")));
}

TEST(interop, a_negated_plan_is_an_alert) {
  const std::string never = "moodCode='INT' negationInd='true'", why = cda_related("RSON", "<value code='1' displayName='Pregnancy'/>");
  for (const char* const section : {"11369-6", "10160-0", "18776-5"})
    EXPECT_THAT(section_lines(section, cda_warfarin("active", why, never)),
                ElementsAre(line_like("alerts: Warfarin", "must not be given", "Pregnancy")));
  for (const std::string& over : {cda_warfarin("aborted", "", never), cda_warfarin("nullified", "", never),
                                  cda_warfarin("active", "<effectiveTime><high value='2011'/></effectiveTime>", never)})
    EXPECT_THAT(section_lines("10160-0", over), Each(Not(AnyOf(line_like("alerts"), line_like("medicines")))));
  EXPECT_THAT(lines_of_files({cda_document(cda_section("10160-0", cda_warfarin("active"))),
                              cda_document(cda_section("10183-2", cda_warfarin("active", "", never)), "", "20261202")}),
              AllOf(Not(IsEmpty()), Each(HasSubstr("must not be given"))));
  const std::string transfusion = "<entry><procedure " + never + "><code code='116859006' displayName='Transfusion'/></procedure></entry>";
  EXPECT_THAT(section_lines("18776-5", transfusion), ElementsAre(line_like("alerts", "Transfusion", "must not be done")));
  EXPECT_THAT(section_lines("18776-5", with_text(transfusion, "'116859006' displayName='Transfusion'", "'71388002'")),
              Each(Not(line_like("alerts"))));
}

TEST(interop, a_product_is_named_with_its_ingredients_and_strengths) {
  const auto product = [](const std::string& material) {
    return section_lines("10160-0", with_text(cda_warfarin("active"), "<code code='11289' displayName='Warfarin'/>", material));
  };
  const std::string inside =
      "<ingredient><quantity><numerator value='10' unit='mg'/><denominator value='5' unit='mL'/></quantity><ingredient><name>morphine</name></ingredient></ingredient>";
  EXPECT_THAT(product("<name>Oramorph</name>" + inside), ElementsAre("medicines: Oramorph / morphine 10 mg/5 mL"));
  EXPECT_THAT(product("<name>Morphine 2 mg/mL</name>" + inside), ElementsAre("medicines: Morphine 2 mg/mL"));
  EXPECT_THAT(product("<formCode displayName='syrup'/>" + inside), ElementsAre("medicines: morphine 10 mg/5 mL, syrup"));
  EXPECT_THAT(
      product(
          "<code code='1' displayName='Blister'><translation code='N02AA01' codeSystem='2.16.840.1.113883.6.73' displayName='morphine'/></code>"),
      ElementsAre("medicines: Blister / morphine"));
}

TEST(interop, instructions_are_the_directions_of_a_medicine_without_a_dose) {
  const std::string instructions =
      "<entryRelationship typeCode='SUBJ'><act><templateId root='2.16.840.1.113883.10.20.22.4.20'/><text>2 at night</text></act></entryRelationship>";
  EXPECT_THAT(section_lines("10160-0", cda_warfarin("active", instructions)), ElementsAre("medicines: Warfarin — directions: 2 at night"));
  EXPECT_THAT(section_lines("10160-0", cda_warfarin("active", "<doseQuantity value='5' unit='mg'/>" + instructions)),
              ElementsAre(AllOf(line_like("medicines: Warfarin", "5 mg"), Not(HasSubstr("directions")))));
}

TEST(interop, the_stop_of_a_brand_warns_on_the_order_that_has_only_that_name) {
  const std::string order = patients_bundle(
      "{'resource':{'resourceType':'MedicationRequest','subject':{'reference':'Patient/p'},'status':'active','intent':'order','authoredOn':'2018','medicationCodeableConcept':{'text':'Coumadin'}}}");
  const std::string stop = with_text(cda_warfarin("aborted", "<effectiveTime><low value='2019'/><high value='20200115'/></effectiveTime>"),
                                     "</manufacturedMaterial>", "<name>Coumadin</name></manufacturedMaterial>");
  EXPECT_THAT(lines_of_files({order, cda_document(cda_section("10160-0", stop, ""))}),
              Contains(line_like("medicines: Coumadin", "Conflict")));
}

TEST(interop, a_short_course_that_is_active_on_its_last_day_may_have_ended) {
  const auto from = [](const std::string& start) {
    const std::string active =
        "<entryRelationship><observation><code code='33999-4'/><value code='55561003'/></observation></entryRelationship>";
    return lines_of_files({with_text(sample_file("later-list.2.xml"), R"(<low value="20230101"/></effectiveTime>)",
                                     "<low value='" + start + "'/><high value='20240201'/></effectiveTime>" + active)});
  };
  for (const char* const start : {"20240125", "20240201"})
    EXPECT_THAT(from(start), ElementsAre(line_like("medicines: Apixaban", "may have ended")));
  EXPECT_THAT(from("20230101"), ElementsAre(AllOf(line_like("medicines: Apixaban"), Not(HasSubstr("may have ended")))));
}

TEST(interop, an_impossible_end_or_amount_is_not_believed) {
  const std::string odd =
      "<effectiveTime><low value='20200116'/><high value='20200115'/></effectiveTime><doseQuantity value='0'/><effectiveTime institutionSpecified='true'><period value='0.3333' unit='d'/></effectiveTime>";
  EXPECT_THAT(section_lines("10160-0", cda_warfarin("completed", odd)),
              ElementsAre(AllOf(line_like("medicines: Warfarin (status unknown", "3 times a day"), Not(HasSubstr("amount")))));
}

TEST(interop, an_unknown_treatment_is_no_medicine_and_no_list) {
  const std::string unknown =
      cda_document(cda_section("10160-0", "<entry><substanceAdministration><code code='182904002'/></substanceAdministration></entry>"),
                   "<id root='2.999.1' extension='2'/>", "20261202");
  EXPECT_THAT(lines_of_files({unknown}), ElementsAre(line_like("medicines: No information about medicines")));
  EXPECT_THAT(lines_of_files({cda_document(cda_section("10160-0", cda_warfarin("active"))), unknown}),
              ElementsAre(AllOf(line_like("medicines: Warfarin"), Not(HasSubstr("list")))));
}

TEST(interop, words_that_only_fill_a_section_are_not_unread) {
  for (const char* const section : {"10160-0", "11450-4", "30954-2", "11369-6", "46264-8", "42348-3"}) {
    for (const char* const text : {"No lab results recorded.", "Information is not available", "Patient has no history of implants"})
      EXPECT_THAT(section_lines(section, "", text), IsEmpty()) << section;
    for (const char* const text : {"No IV", "Not administered", "No data. Directive on file", "Patient has implant", "7.1", "No warfarin"})
      EXPECT_THAT(section_lines(section, "", text), Contains(line_like("", "Unread", text))) << section;
  }
  EXPECT_THAT(section_lines("48765-2", "", "No information"), ElementsAre(line_like("allergies: No information about allergies")));
  EXPECT_THAT(section_lines("48765-2", cda_concern("active", cda_allergen("nullFlavor='NA'"), "negationInd='true'"), "Not available"),
              Contains(line_like("allergies: Not available (text")));
}

TEST(interop, headings_and_rows_with_an_entrys_code_are_not_unread) {
  const std::string table =
      "<table><tr><td>Code</td><td>Medication</td><td>Status</td></tr><tr><td>RxNorm:11289</td><td>Coumadin</td><td>Active</td></tr></table>";
  EXPECT_THAT(section_lines("10160-0", cda_warfarin("active"), table), ElementsAre(line_like("medicines: Warfarin")));
  const std::string gout = cda_concern("active", "<value code='90560007' displayName='Gout'/>"),
                    list = "<list><item>Gout (onset 2 Jun 2015)</item></list>";
  EXPECT_THAT(section_lines("11450-4", gout, "Active concerns" + list + "Resolved concerns"), ElementsAre("problems: Gout"));
  EXPECT_THAT(section_lines("11450-4", "", "Resolved concerns" + list), Contains(line_like("problems: Unread", "Resolved concerns: Gout")));
  EXPECT_THAT(section_lines("11450-4", gout, "Resolved concerns" + list), ElementsAre(line_like("problems: Gout (status unknown")));
}

TEST(interop, an_allergen_may_be_an_acts_agent_or_a_whole_row) {
  EXPECT_THAT(
      section_lines("local", "<title>Adverse Reactions</title><entry><act>" + with_text(cda_allergen(), "CSM", "CAGNT") + "</act></entry>"),
      ElementsAre(line_like("allergies: Penicillin")));
  const std::string by_row = with_text(cda_allergen(""), "<code />", "<code><originalText><reference value='#a'/></originalText></code>");
  EXPECT_THAT(section_lines("48765-2", cda_concern("active", by_row), "<table><tr ID='a'><td>420134006</td><td>Latex</td></tr></table>"),
              ElementsAre("allergies: Latex"));
}

TEST(interop, a_schedule_is_read_whole_or_warned_of) {
  const std::string document = sample_file("morning-and-evening.xml");
  EXPECT_THAT(lines_of_files({document}), ElementsAre(line_like("medicines: Metoprolol", "50 mg", "before breakfast", "before dinner")));
  EXPECT_THAT(lines_of_files({with_text(document, R"("50" unit="mg")", R"("0.5" unit="732936001")")}),
              ElementsAre(line_like("medicines", "0.5 tablet")));
  EXPECT_THAT(lines_of_files({with_text(document, R"(operator="I")", R"(operator="E")")}),
              Contains(line_like("not_understood: Metoprolol", "schedule")));
}

TEST(interop, a_pharmacists_cancellation_ends_the_prescription_that_it_names) {
  const std::string advice = cda_document(
      cda_section(
          "61357-0",
          "<entry><observation><templateId root='1.3.6.1.4.1.19376.1.9.1.3.3'/><code code='CANCEL'/><statusCode code='completed'/><entryRelationship typeCode='REFR'><substanceAdministration><id root='2.999.3' extension='9'/><code code='PREItem'/></substanceAdministration></entryRelationship></observation></entry>"),
      "", "20261202");
  const std::string order = cda_document(cda_section("57828-6", cda_warfarin("active")));
  EXPECT_THAT(lines_of_files({order, advice}), ElementsAre(line_like("stopped_medicines: Warfarin")));
  EXPECT_THAT(lines_of_files({order, with_text(advice, "completed", "active")}),
              AllOf(Contains(line_like("medicines: Warfarin")), Contains(line_like("medicines: Unread"))));
}

TEST(interop, a_narrative_that_repeats_an_entry_is_not_unread) {
  const std::string entry = cda_concern("active", cda_allergen() + cda_related("MFST", "<value code='247472004' displayName='Hives'/>"));
  for (const char* const text : {"Penicillin: hives", "<list><item>Pénicillin (severe)</item></list>"})
    EXPECT_THAT(section_lines("48765-2", entry, text), ElementsAre(line_like("allergies: Penicillin")));
  EXPECT_THAT(section_lines("48765-2", entry, "Penicillin, latex: hives"),
              Contains(line_like("allergies: Penicillin, latex: hives (text of a document")));
  EXPECT_THAT(section_lines("48765-2", entry, std::string(3000, 'x')), Contains(line_like("allergies: Unread")));
  EXPECT_THAT(
      lines_of_files({with_text(cda_document(cda_section("10160-0", "", "Keine Angaben")), "<section>", "<section nullFlavor='NI'>")}),
      ElementsAre(line_like("medicines: Keine Angaben (text of a document")));
}

TEST(interop, an_entry_without_name_words_or_number_is_nothing_to_read) {
  const std::string document = sample_file("result-marker.xml"),
                    marker = R"(xsi:type="CD" code="16" codeSystem="1.2.840.114350.1.72.1.5007")";
  const std::string privately = with_text(document, R"(<code nullFlavor="UNK"/>)", R"(<code code="T" codeSystem="2.999.8"/>)");
  for (const std::string& one : {document, privately}) {
    EXPECT_THAT(lines_of_files({one}), ElementsAre(line_like("results: Sodium: 139 mmol/L")));
    for (const char* const value : {R"(xsi:type="PQ" value="7.1")", R"(code="10828004" codeSystem="2.16.840.1.113883.6.96")"})
      EXPECT_THAT(lines_of_files({with_text(one, marker, value)}),
                  AllOf(Contains(line_like("results: Unread")), Each(Not(HasSubstr("urn:")))));
  }
  const std::string nothing =
      "<entry><substanceAdministration negationInd='true'><doseQuantity value='0'/></substanceAdministration></entry>";
  for (const char* const section : {"10160-0", "11369-6", "29549-3"}) {
    EXPECT_THAT(section_lines(section, nothing), IsEmpty());
    EXPECT_THAT(section_lines(section, with_text(nothing, "'0'", "'5'")), Contains(line_like("", "Unread")));
  }
  EXPECT_THAT(section_lines("11450-4", cda_concern("active", "<value code='55607006' displayName='Problem'/>")), IsEmpty());
  EXPECT_THAT(section_lines("10160-0", nothing, "Warfarin"), ElementsAre(line_like("medicines: Warfarin (text of a document")));
}

TEST(interop, words_without_a_name_have_the_title_of_their_report) {
  const std::string document = sample_file("nameless-narrative.xml");
  for (const std::string& one : {document, with_text(document, R"(code="NAR")", "")})
    EXPECT_THAT(lines_of_files({one}), ElementsAre(line_like("results: Basic panel: Slightly haemolysed")));
  EXPECT_THAT(lines_of_files({document, with_text(with_text(document, "Basic panel", "Urine"), "nameless-narrative", "2")}), SizeIs(2));
}

TEST(interop, an_allergy_that_ends_when_it_begins_has_not_ended) {
  const auto allergy = [](const std::string& end, const std::string& more = "") {
    const std::string time = "<effectiveTime><low value='20230502101500+0000'/><high value='" + end + "'/></effectiveTime>";
    return section_lines("48765-2", cda_concern("completed", time + cda_allergen() + more));
  };
  for (const char* const end : {"20230502101500+0000", "20230502111500+0100", "20230502", "20220101"})
    EXPECT_THAT(allergy(end), ElementsAre(line_like("allergies: Penicillin", "status unknown")));
  EXPECT_THAT(allergy("20230503"), ElementsAre(line_like("past_allergies: Penicillin")));
  EXPECT_THAT(allergy("20230502", cda_related("REFR", "<code code='33999-4'/><value displayName='Resolved'/>")),
              ElementsAre(line_like("past_allergies: Penicillin")));
}

TEST(interop, an_entry_that_only_denies_in_words_needs_no_warning) {
  const auto named = [](const std::string& words) {
    return section_lines("10160-0",
                         with_text(cda_warfarin("active"), "code='11289' displayName='Warfarin'", "displayName='" + words + "'"));
  };
  EXPECT_THAT(named("No known hospital discharge medications"), IsEmpty());
  EXPECT_THAT(named("No anticoagulants"), ElementsAre(line_like("medicines: No anticoagulants (text of a document")));
  EXPECT_THAT(section_lines("42348-3", "", "<table><tr><th>Directive</th><th>Yes / No</th></tr><tr><td>Unknown</td></tr></table>"),
              IsEmpty());
  for (const char* const wish : {"No hospital", "No medication to be administered", "No drug therapy",
                                 "<table><tr><th>Directive</th><th>Date</th></tr><tr><td>No CPR</td></tr></table>"})
    EXPECT_THAT(section_lines("42348-3", "", wish), Contains(line_like("directives: Unread")));
}

TEST(interop, a_row_that_spells_out_the_type_of_an_allergy_names_no_further_allergen) {
  const std::string table =
      "<table><tbody><tr><td><content ID='a'>Penicillin</content> (propensity to adverse reactions to drug)</td><td>Onset: 1980</td></tr>" "</tbody></table>";
  EXPECT_THAT(section_lines("48765-2", cda_concern("active", "<text><reference value='#a'/></text>" + cda_allergen()), table),
              ElementsAre(line_like("allergies: Penicillin")));
}

TEST(interop, an_allergen_may_be_the_wording_of_its_type) {
  const auto worded = [](const std::string& words, const std::string& code = "nullFlavor='UNK'") {
    const std::string type = "<value code='416098002'><originalText>" + words + "</originalText></value>";
    return section_lines("48765-2", cda_concern("active", with_text(cda_allergen(code), "<value code='416098002'/>", type)));
  };
  EXPECT_THAT(worded("Ampicillin"), ElementsAre(line_like("allergies: Ampicillin")));
  EXPECT_THAT(worded("Ampicillin", "code='733' codeSystem='2.16.840.1.113883.6.88'"), ElementsAre(line_like("allergies: Ampicillin")));
  EXPECT_THAT(worded("Adverse reactions to drug"), Contains(line_like("allergies: Unread")));
}

TEST(interop, a_cda_period_may_have_its_unit_in_words) {
  EXPECT_THAT(section_lines("10160-0", cda_warfarin("active", "<effectiveTime><period value='3' unit='hours'/></effectiveTime>")),
              ElementsAre(line_like("medicines: Warfarin", "every 3 hours")));
}

TEST(interop, an_operation_among_the_devices_is_shown_with_them) {
  EXPECT_THAT(section_lines("46264-8", "<entry><procedure><code displayName='Biliary stent'/></procedure></entry>"),
              ElementsAre(line_like("implants: Biliary stent (text of a document"), line_like("procedures: Biliary stent")));
}

TEST(interop, only_a_body_with_content_can_be_unread) {
  EXPECT_THAT(lines_of_files({cda_document("")}), IsEmpty());
  for (const std::string& body : {std::string("Takes warfarin"), cda_warfarin("active")})
    EXPECT_THAT(lines_of_files({cda_document(body)}), Contains(line_like("", "Unread")));
}

}  // namespace
}  // namespace caduceus::formats::interop_test
