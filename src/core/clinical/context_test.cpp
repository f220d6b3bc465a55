// Tests that a chart hides nothing on a guess, and that entries keep their stays, lists and reports.
#include "core/clinical/merge/stops.h"
#include "core/clinical/show/visit_rows.h"
#include "test/clinical/charts.h"
#include "test/paths.h"

namespace caduceus::clinical {
namespace {

using testing::AllOf;
using testing::StartsWith;

// Returns the records in test/clinical/context whose names begin so.
std::vector<Written> case_records(std::string_view name) {
  std::map<std::string, std::string> files;
  for (const auto& file : std::filesystem::directory_iterator(checkout_path("test/clinical/context"))) {
    if (file.path().filename().string().starts_with(name)) files[file.path().string()] = file_text(file.path());
  }
  std::vector<Written> records;
  records.reserve(files.size());
  for (const auto& [path, json] : files) records.emplace_back(json);
  return records;
}
Chart case_chart(std::string_view name) { return chart_from(case_records(name)); }
Texts case_summary(std::string_view name) { return summary_texts(case_chart(name)); }
const Entry& line_head(const Chart& chart, Section section, std::size_t line = 0) {
  return chart.entries[chart.lines(section).at(line).entry];
}

TEST(context, an_ending_under_the_same_code_does_not_end_another_thing) {
  EXPECT_THAT(case_summary("a01"),
              ElementsAre(StartsWith("medicines: Tacrolimus 1 mg capsules ("), "past_medicines: Coal tar shampoo (stopped)"));
  EXPECT_THAT(case_summary("a02"),
              ElementsAre(StartsWith("medicines: Hydrocortisone tablets ("), StartsWith("past_medicines: Hydrocortisone cream (stopped)")));
  EXPECT_THAT(case_summary("a04"), ElementsAre(StartsWith("problems: Brugada syndrome —"), StartsWith("past_problems: Junctional")));
}

TEST(context, an_identifier_counts_only_with_its_issuer) {
  const auto after_stop = [](const std::string& ours, const std::string& theirs) {
    return texts(chart_from({medicine("Request", "Warfarin", "'status':'active'," + ours),
                             resource("MedicationRequest", "'status':'stopped'," + theirs)}),
                 Section::medicines);
  };
  const auto by = [](const std::string& name) { return "'identifier':[{'value':'5001','assigner':{'display':'" + name + "'}}]"; };
  const auto on = [](const std::string& name) {
    return "'id':'1','identifier':[{'value':'5001'}],'meta':{'source':'https://" + name + "'}";
  };
  EXPECT_THAT(after_stop(by("PHARM"), by("PHARM")), IsEmpty());
  EXPECT_THAT(after_stop(by("PHARM"), by("ONCO")), ElementsAre("Warfarin"));
  EXPECT_THAT(after_stop(on("pharmacy"), on("oncology")), ElementsAre("Warfarin"));
}

TEST(context, the_items_of_one_order_are_no_versions_of_each_other) {
  const std::string order = "'identifier':[{'system':'urn:orders','value':'1'}],";
  const auto item = [&](const std::string& name, const std::string& state) {
    return resource("MedicationRequest",
                    order + coded("medicationCodeableConcept", "5492", name) + "'id':'" + name + "','status':'" + state + "'");
  };
  const auto culture = [&](const std::string& value) {
    return observation(order + "'code':{'text':'Culture'},'status':'final','id':'" + value + "','valueString':'" + value + "'");
  };
  EXPECT_THAT(charted({item("Tablets", "active"), item("Cream", "stopped")}), Contains(StartsWith("medicines: Tablets")));
  EXPECT_THAT(charted({item("", "active"), item("Tablets", "active"), item("Cream", "stopped")}),
              Contains(StartsWith("medicines: Tablets")));
  EXPECT_THAT(charted({culture("MRSA"), culture("Sterile")}), Contains("results: Culture: MRSA"));
}

TEST(context, a_reused_id_or_a_mistyped_year_hides_nothing) {
  EXPECT_THAT(charted({medicine("Request", "Hydrocortisone tablets", "'id':'1','status':'active','authoredOn':'2026-11-01'"),
                       medicine("Request", "Hydrocortisone cream", "'id':'1','status':'stopped','authoredOn':'2026-12-01'")}),
              Contains(StartsWith("medicines: Hydrocortisone tablets")));
  const Chart chart = chart_from({observation("'code':{'text':'K'},'valueInteger':7,'effectiveDateTime':'2026-12-01'"),
                                  observation("'code':{'text':'K'},'valueInteger':4,'effectiveDateTime':'2062-11-01'")});
  EXPECT_THAT(texts(chart, Section::results), ElementsAre(AllOf(StartsWith("K: 4 — Not understood"), HasSubstr("2062")), "K: 7"));
}

TEST(context, results_in_words_keep_their_lines) {
  EXPECT_THAT(case_summary("a03"), ElementsAre("results: Lyme serology: Negative", "results: Heparin-PF4 antibody: Positive (abnormal)"));
  EXPECT_THAT(case_summary("a06"),
              ElementsAre("results: Blood culture: Staphylococcus aureus (critical)", "results: Blood culture: No growth"));
  EXPECT_THAT(case_summary("a05"),
              ElementsAre("results: Urine culture: Klebsiella pneumoniae", HasSubstr("Ciprofloxacin, Klebsiella pneumoniae: Resistant"),
                          "results: Urine culture: Escherichia coli", HasSubstr("Ciprofloxacin, Escherichia coli: Susceptible")));
}

TEST(context, a_specimens_fault_is_beside_the_value) {
  const auto warned = ElementsAre(AllOf(HasSubstr("7.1"), HasSubstr("unsatisfactory; Grossly haemolysed; Unreliable")));
  EXPECT_THAT(case_summary("a07"), warned);
  EXPECT_THAT(viewed_texts(case_records("a07").at(0).json, "results"), warned);
}

TEST(context, only_dated_measurements_form_a_series) {
  const Chart chart = case_chart("a08");
  EXPECT_THAT(texts(chart, Section::results), ElementsAre("Creatinine: 412 umol/L (high)", "Creatinine: 71 umol/L"));
  EXPECT_EQ(ChartPresenter(chart).when_of(line_head(chart, Section::results, 1)), "undated");
  EXPECT_EQ(chart_from({observation("'issued':'2026-12-01T08:00:00Z','meta':{'tag':[{'system':'caduceus:derived'}]}")}).entries.at(0).time,
            "");
  EXPECT_THAT(case_summary("a09"), ElementsAre("results: Haemoglobin: 68 g/L (critically low)"));
  EXPECT_EQ(case_chart("a09").entries.at(2).time, "2014-02-11");
  EXPECT_THAT(case_summary("a14"), ElementsAre("results: Sodium, Serum specimen: 140 mmol/L"));
  EXPECT_THAT(case_summary("a22"), ElementsAre("results: TSH: 2.2 mU/L"));
}

std::string report_line(const std::string& id, const std::string& name, const std::string& text, const std::string& state = "final") {
  return observation("'id':'" + id + "','status':'" + state + "','code':{'text':'" + name + "'},'valueString':'" + text + "'");
}
std::string report_with(const std::string& title, const std::string& day, const Texts& ids) {
  Texts lines;
  lines.reserve(ids.size());
  for (const std::string& id : ids) lines.push_back("{'reference':'Observation/" + id + "'}");
  return resource("DiagnosticReport", "'status':'final','code':{'text':'" + title + "'},'effectiveDateTime':'" + day + "','result':[" +
                                          joined(lines, ",") + "]");
}

TEST(context, a_report_reads_in_its_senders_order_in_whichever_records_it_came) {
  const Texts parts{report_line("3", "Impression", "Operate."), report_line("2", "CT head", "No fracture."),
                    report_line("1", "CT head", "Subdural haematoma."), report_with("CT head", "2024-03-05", {"1", "2", "3"})};
  const auto whole = ElementsAre("documents: CT head: Subdural haematoma. No fracture. Impression: Operate.");
  EXPECT_THAT(charted({bundle(parts)}), whole);
  EXPECT_THAT(charted({parts.begin(), parts.end()}), whole);
  EXPECT_THAT(charted({bundle(parts), report_line("2", "CT head", "Fracture.", "corrected")}),
              ElementsAre(HasSubstr("haematoma. Fracture. (corrected result) Impression")));
  EXPECT_EQ(viewed(bundle(parts), "documents").at(0).value, "Subdural haematoma.\nNo fracture.\nImpression: Operate.");
  EXPECT_THAT(charted({bundle({report_line("1", "Impression", "Mass."), report_with("CT head", "2024-03-05", {"1"})}),
                       bundle({report_line("1", "Impression", "Normal."), report_with("X-ray knee", "2024-03-06", {"1"})})}),
              ElementsAre("results: X-ray knee: Impression: Normal.", "results: CT head: Impression: Mass."));
}

TEST(context, every_kind_of_range_is_shown_and_compared) {
  for (const auto& [name, range] :
       Facts{{"a15", "≤ 34 ng/L (Male); ≤ 16 ng/L (Female)"}, {"a16", "0.6–1.2 mmol/L (therapeutic)"}, {"a17", "<150"}}) {
    const Chart chart = case_chart(name);
    EXPECT_EQ(line_head(chart, Section::results).range, range);
    EXPECT_EQ(line_head(chart, Section::results).flag, Flag::high);
  }
  const std::string unsure = "not compared: check its range";
  for (const Texts& row : std::vector<Texts>{{"7,4 mmol/l", "3,5-5,1", "high"},
                                             {"1,250", "1-2", unsure},
                                             {"950", "<14", "high"},
                                             {"14", "< 14", "high"},
                                             {"14", "<=14", ""},
                                             {">60", ">60", ""},
                                             {"<5", "0-5", ""},
                                             {"<20", "12-16", unsure},
                                             {"-4", "-2 - +2", "low"},
                                             {"9 g/L", "12-16 g/dL", unsure},
                                             {"1:640", "<80", unsure},
                                             {"2+", "0-5", unsure},
                                             {"Positive", "Negative", unsure},
                                             {"negative", "Negative", ""}}) {
    const Entry result =
        viewed(observation("'valueString':'" + row[0] + "','referenceRange':[{'text':'" + row[1] + "'}]"), "results").at(0);
    EXPECT_EQ(joined(result.labels, ""), row[2]) << row[0];
    EXPECT_EQ(result.assessment == Assessment::normal, row[2].empty()) << row[0];
  }
}

TEST(context, what_was_not_assessed_is_not_normal) {
  const std::string potassium = "'valueQuantity':{'value':7.4}", flagged = potassium + ",'interpretation':[{'coding':[{'code':'CH'}]}]";
  EXPECT_EQ(viewed(observation(potassium), "results").at(0).assessment, Assessment::none);
  EXPECT_TRUE(stands_out(viewed(observation(flagged), "results").at(0)));
  EXPECT_THAT(viewed(observation(flagged + ",'referenceRange':[{'text':'3.5-5.1'}]"), "results").at(0).labels, ElementsAre("high", "CH"));
  EXPECT_THAT(charted({allergy(coded("code", "1631000175102", "Not on File") + "'id':'a'"), allergy("'code':{'text':'Unable to Assess'}")}),
              ElementsAre("allergies: Unable to Assess (allergies not assessed)", "allergies: Not on File (allergies not assessed)"));
  EXPECT_FALSE(viewed(allergy(coded("code", "91936005", "Unable to assess") + "'id':'a'"), "allergies").at(0).is_denial);
}

TEST(context, the_end_of_a_stay_moves_its_orders_and_diagnoses) {
  EXPECT_THAT(all_texts(case_chart("a10")),
              ElementsAre(StartsWith("past_medicines: Heparin infusion (during the stay of 2019-03-01 – 2019-03-06)")));
  EXPECT_THAT(case_summary("a11"), ElementsAre("past_problems: Acute appendicitis (during the stay of 2012-06-01)"));
}

TEST(context, a_reader_of_bare_resources_is_told_what_speaks_against_them) {
  for (const auto& [name, doubt] : Facts{{"a10", "during the stay"}, {"a20", "Replaced by"}}) {
    const Chart chart = case_chart(name);
    EXPECT_THAT(ChartPresenter(chart).doubted_entries(), ElementsAre(testing::Pair(testing::_, HasSubstr(doubt))));
  }
}

TEST(context, a_stay_is_followed_across_records) {
  const auto stay = [](const std::string& state, const std::string& more = "'period':{'start':'2021-03-01'}") {
    return resource("Encounter", "'identifier':[{'value':'V1'}],'class':{'code':'IMP'},'status':'" + state + "'," + more);
  };
  const std::string order = medicine(
      "Request", "Heparin", "'authoredOn':'2021-03-02','encounter':{'identifier':{'value':'V1'}}," + status("category", "inpatient"));
  const std::string admitted = stay("in-progress", "'period':{'start':'2021-03-01'},'reasonCode':[{'text':'Chest pain'}]");
  const std::string left = stay("finished", "'period':{'end':'2021-03-06'}");
  const auto current = ElementsAre("medicines: Heparin (inpatient order; not known whether it continues; not mentioned since 2021)");
  EXPECT_THAT(charted({admitted, order, {left, "h2"}}), current);
  EXPECT_THAT(charted({admitted, order, left, admitted}), current) << "the discharge was cancelled";
  EXPECT_THAT(charted({admitted, order, stay("cancelled")}), ElementsAre(HasSubstr("admission that was cancelled")));
  const Chart chart = chart_from({admitted, order, left, stay("unknown")});
  EXPECT_THAT(all_texts(chart), ElementsAre("past_medicines: Heparin (during the stay of 2021-03-01 – 2021-03-06)"));
  ASSERT_EQ(chart.stays.size(), 1U);
  EXPECT_EQ(visit_rows(chart).at(0).title, "hospital stay: Chest pain");
}

TEST(context, an_order_ends_with_the_whole_admission_and_an_unclear_one_is_marked) {
  const auto after = [](const std::string& ward, const std::string& admission, const std::string& category) {
    const std::string stay = "'class':{'code':'IMP'},'period':{'start':'2026-12-20'},'status':'";
    return charted({resource("Encounter", stay + admission + "','id':'all'"),
                    resource("Encounter", stay + ward + "','id':'icu','partOf':{'reference':'Encounter/all'}"),
                    medicine("Request", "Heparin", "'encounter':{'reference':'Encounter/icu'}," + status("category", category))})
        .at(0);
  };
  EXPECT_EQ(after("finished", "in-progress", "inpatient"), "medicines: Heparin (inpatient order)");
  EXPECT_EQ(after("in-progress", "finished", "inpatient"), "past_medicines: Heparin (during the stay of 2026-12-20)");
  EXPECT_EQ(after("finished", "finished", ""), "medicines: Heparin (during the stay of 2026-12-20; not known whether it continues)");
  EXPECT_EQ(after("finished", "finished", "discharge"), "medicines: Heparin");
}

TEST(context, a_number_hides_no_abnormal_one_that_may_be_later_or_of_another_test) {
  const std::string high = "'id':'a','code':{'text':'X'},'valueInteger':62," + status("interpretation", "H"),
                    plain = "'id':'b','code':{'text':'X'},'valueInteger':4";
  const auto after = [&](const std::string& time) {
    return charted({observation(high + ",'effectiveDateTime':'2026-12-01'"), observation(plain + "," + time)});
  };
  EXPECT_THAT(after("'effectiveDateTime':'2026-12-02'"), ElementsAre("results: X: 4"));
  EXPECT_THAT(after("'effectiveDateTime':'2026-12-01T08:00:00Z'"), ElementsAre(HasSubstr("X: 62 (high)")));
  EXPECT_THAT(after("'issued':'2019-12-20T08:00:00Z'"), ElementsAre("results: X: 62 (high)"));
  EXPECT_THAT(after("'issued':'2026-12-20T08:00:00Z'"), Contains("results: X: 62 (high)"));
  EXPECT_THAT(charted({bundle({observation(high), report_with("Aorta", "2025", {"a"})}),
                       bundle({observation(plain), report_with("Bile duct", "2026", {"b"})})}),
              ElementsAre("results: X: 4 — Also recorded (h1:1, 2025, Aorta): X: 62 (high)."));
  EXPECT_THAT(
      charted({observation("'code':{'text':'Gas'},'effectiveDateTime':'2025','component':[{" + high + "}]"),
               observation("'code':{'text':'Gas'},'effectiveDateTime':'2026','component':[{'code':{'text':'pH'},'valueInteger':7}]")}),
      Contains("results: Gas: X 62 (high)"));
}

TEST(context, routine_results_and_messages_push_no_finding_or_note_off_the_summary) {
  const Texts names{"a", "b", "c", "d", "e", "f", "g"};
  Texts all{resource("DiagnosticReport", "'code':{'text':'CT'},'effectiveDateTime':'2025','conclusion':'Haematoma'"),
            resource("DocumentReference", "'description':'Letter','date':'2025'"), report_with("Urine", "2026", names)};
  for (const std::string& name : names) {
    all.push_back(observation(coded("code", name).append("'valueCodeableConcept':{'text':'None'},'id':'").append(name).append("'")));
    all.push_back(observation(coded("code", name + "2") + "'valueInteger':4,'effectiveDateTime':'2026'"));
    all.push_back(resource("Composition", "'title':'Transfer','date':'2026','meta':{'tag':[{'system':'caduceus:derived'}]}"));
  }
  EXPECT_THAT(summary_texts(chart_from({bundle(all)})), AllOf(Contains("results: CT: Haematoma"), Contains("documents: Letter")));
}

TEST(context, a_later_entry_of_the_same_code_does_not_rewrite_the_past) {
  const std::string clot = coded("code", "128053003", "DVT");
  EXPECT_THAT(charted({condition(clot + "'recordedDate':'2010'," + status("clinicalStatus", "resolved")),
                       condition(clot + "'recordedDate':'2020'," + status("verificationStatus", "refuted"))}),
              ElementsAre("past_problems: DVT (resolved) — Conflict (h1:2, 2020): DVT (refuted, ruled out)."));
  const auto operation = [](const std::string& name) {
    return resource("Procedure", coded("code", "387713003", name) + "'status':'completed'");
  };
  EXPECT_THAT(charted({operation("Splenectomy"), operation("Biopsy")}), ElementsAre("procedures: Biopsy", "procedures: Splenectomy"));
  const std::string device = "'patient':{},'type':{'text':'Pacemaker'},'status':";
  EXPECT_THAT(charted({resource("Device", device + "'active'"), resource("Device", device + "'inactive'")}),
              Contains("implants: Pacemaker"));
}

TEST(context, a_number_or_the_order_of_arrival_alone_decides_nothing_in_silence) {
  const auto item = [](const std::string& name, const std::string& state, const std::string& year) {
    return medicine("Request", name, "'identifier':[{'system':'urn:a','value':'5'}],'status':'" + state + "','authoredOn':'" + year + "'");
  };
  EXPECT_THAT(charted({item("Cortisone tablets", "active", "2025"), item("Cortisone cream", "stopped", "2026")}),
              Contains(StartsWith("medicines: Cortisone tablets")));
  EXPECT_THAT(charted({item("X", "stopped", "2025"), item("X", "active", "2025")}), ElementsAre(HasSubstr("also sent as stopped")));
  EXPECT_THAT(charted({item("X", "stopped", "2025"), item("X", "active", "2026")}), ElementsAre("medicines: X"));
}

TEST(context, advice_against_a_vaccine_or_a_treatment_is_an_alert) {
  const Chart chart = chart_from(
      {resource("ServiceRequest", "'code':{'text':'MRI'},'intent':'proposal','doNotPerform':true"),
       resource(
           "ImmunizationRecommendation",
           "'recommendation':[{'vaccineCode':[{'text':'Flu'}],'contraindicatedVaccineCode':[{'text':'BCG'}]},{'vaccineCode':[{'text':'MMR'}]," +
               status("forecastStatus", "contraindicated") + "}]")});
  EXPECT_THAT(texts(chart, Section::alerts),
              ElementsAre("Vaccination advice: must not be done: BCG; MMR", StartsWith("Order: MRI (must not be done")));
  EXPECT_THAT(summary_texts(chart_from(
                  {resource("Immunization", "'vaccineCode':{'text':'MMR'},'status':'not-done','statusReason':{'text':'steroids'}")})),
              ElementsAre("other_entries: MMR (not done; reason: steroids)"));
}

TEST(context, a_list_marks_what_its_own_issuers_earlier_list_had) {
  const auto list = [](const std::string& issuer, const std::string& year, const std::string& name) {
    return bundle({medicine("Statement", name, "'id':'" + year + "'"),
                   resource("List", "'source':{'display':'" + issuer + "'},'date':'" + year +
                                        "','entry':[{'item':{'reference':'MedicationStatement/" + year + "'}}]")});
  };
  const auto after = [&](const std::string& later) {
    return texts(chart_from({later, list("GP", "2019", "Warfarin")}), Section::medicines);
  };
  EXPECT_THAT(after(list("GP", "2024", "Apixaban")), ElementsAre("Warfarin (not in the newest list, of 2024)", "Apixaban"));
  EXPECT_THAT(after(list("Eye clinic", "2024", "Timolol")), ElementsAre("Warfarin", "Timolol"));
  EXPECT_THAT(after(list("GP", "2024", "Warfarin")), ElementsAre("Warfarin"));
  EXPECT_THAT(case_summary("a12"), ElementsAre(AllOf(StartsWith("medicines: Spironolactone"), HasSubstr("Its list says: Ceased."))));
}

TEST(context, the_highest_version_of_a_document_replaces_the_others) {
  const auto version = [](const std::string& number, const std::string& name) {
    return bundle(
        {resource(
             "Composition",
             "'meta':{'tag':[{'system':'caduceus:derived'}]},'extension':[{'url':'caduceus:set-id'," "'valueIdentifier':{'value':'S'}},{'url':'clinicaldocument-versionNumber','valueString':'" +
                 number + "'}]"),
         name.empty() ? resource("Binary", "'contentType':'application/pdf'") : medicine("Statement", name, "'status':'active'")});
  };
  EXPECT_THAT(texts(chart_from({version("2", "Hydroxyzine"), version("1", "Hydralazine")}), Section::medicines),
              ElementsAre("Hydroxyzine"));
  EXPECT_THAT(texts(chart_from({version("2", "Hydroxyzine"), version("3", ""), version("1", "Hydralazine")}), Section::medicines),
              ElementsAre("Hydroxyzine (may be outdated: its document was replaced)"));
  EXPECT_THAT(texts(chart_from({version("1", "Hydralazine"), version("2", ""), version("3", "Hydroxyzine")}), Section::medicines),
              ElementsAre("Hydroxyzine"));
}

TEST(context, orders_and_dispenses_show_what_they_follow) {
  const Chart chart = case_chart("a20");
  EXPECT_THAT(line_head(chart, Section::medicines).facts, ElementsAre(Fact{"Replaces", "Apixaban 2.5 mg tablet"}));
  EXPECT_THAT(texts(chart, Section::medicines).at(1), HasSubstr("Replaced by Apixaban 5 mg tablet"));
  EXPECT_THAT(
      charted({medicine("Dispense", "X", "'whenHandedOver':'2026-12-01','authorizingPrescription':[{'reference':'MedicationRequest/1'}]"),
               medicine("Request", "X", "'id':'1','status':'stopped','authoredOn':'2026-11-01'")}),
      ElementsAre("stopped_medicines: X (stopped)"));
}

TEST(context, a_medicine_with_an_allergys_code_or_whole_name_is_marked) {
  EXPECT_THAT(case_summary("a18").at(1), HasSubstr("an allergy with its name or code: Allopurinol."));
  const auto is_marked = [](const std::string& allergen, const std::string& name) {
    return chart_from({allergy("'code':{'text':'" + allergen + "'}"), medicine("Request", name, "'id':'m'")}).entries.back().is_allergen;
  };
  EXPECT_TRUE(is_marked("Allergy to penicillins", "Oral penicillin V"));
  EXPECT_TRUE(is_marked("青霉素过敏", "注射用青霉素钠"));
  EXPECT_TRUE(is_marked("Érythromycine", "érythromycine 500 mg"));
  EXPECT_TRUE(is_marked("Penicillin", "Benzylpenicillin"));
  EXPECT_FALSE(is_marked("Diclofenac sodium", "Sodium chloride 0.9%"));
  EXPECT_FALSE(is_marked("Iron", "Spironolactone"));
}

TEST(context, a_prescriber_gets_every_allergy_and_every_reason_for_a_stop) {
  const Chart chart = chart_from(
      {allergy("'code':{'text':'Penicillin'}"), medicine("Statement", "Warfarin", "'status':'stopped','statusReason':[{'text':'bleed'}]")});
  EXPECT_THAT(ChartPresenter(chart).before_prescribing(), ElementsAre("Allergies: Penicillin", "Stopped before: Warfarin (bleed)."));
}

TEST(context, the_summary_has_the_past_and_what_was_right_stays) {
  EXPECT_THAT(case_summary("a19"), ElementsAre("past_problems: Intracerebral haemorrhage (resolved)", "procedures: Splenectomy"));
  EXPECT_THAT(case_summary("a21"), ElementsAre("allergies: Gelatin / Teicoplanin", StartsWith("medicines: Sertraline"),
                                               "results: Iron: 29.5 umol/L", "results: Blood film: See note", "results: Iron: 165 ug/dL"));
  const Chart pregnant = case_chart("a13"), dead = case_chart("d1"), newborn = case_chart("n1");
  EXPECT_TRUE(is_endable(pregnant, pregnant.lines(Section::pregnancy).at(0)));
  EXPECT_THAT(ChartPresenter(dead).patient_line(), HasSubstr("died aged 75 years"));
  EXPECT_EQ(chart_from({resource("Patient", "'deceasedBoolean':true"), resource("Patient", "'deceasedBoolean':false")}).died, "");
  EXPECT_THAT(ChartPresenter(newborn).patient_line(), HasSubstr("9 days"));
}

TEST(context, a_records_view_has_the_elements_that_no_rule_used) {
  const std::string order = medicine(
      "Request", "Lithium",
      "'status':'active','authoredOn':'2026-01-02','substitution':{'allowedBoolean':false}," "'dispenseRequest':{'numberOfRepeatsAllowed':0},'extension':[{'url':'https://a.example/shared-care','valueString':'monthly bloods'}]");
  EXPECT_THAT(viewed(order, "medicines").at(0).elements,
              UnorderedElementsAre(Fact{"substitution allowed", "no"}, Fact{"dispense request number of repeats allowed", "0"},
                                   Fact{"shared-care", "monthly bloods"}));
  const Resources specimen(resource("Specimen", "'collection':{'method':{'text':'from the drip arm'}}"));
  EXPECT_THAT(view_of(specimen, Formatter(Language::english), today).elements,
              ElementsAre(Fact{"Specimen", "collection method: from the drip arm"}));
  const std::string note = resource("DocumentReference", "'docStatus':'final','author':[{'type':'Practitioner','display':'Dr Lee'}]");
  EXPECT_THAT(viewed(note, "documents").at(0).elements, IsEmpty());
}

}  // namespace
}  // namespace caduceus::clinical
