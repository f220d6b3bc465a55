#include "core/clinical/merge/chart.h"

#include "test/clinical/charts.h"

namespace caduceus::clinical {
namespace {

TEST(chart, shows_an_allergy_by_its_code_and_not_the_older_denial) {
  EXPECT_THAT(all_texts(chart_of_inputs({"b1"})), ElementsAre("allergies: No known allergy"));
  const Chart chart = chart_of_inputs({"b1", "b2"});
  EXPECT_THAT(all_texts(chart), ElementsAre("allergies: RxNorm 7980 (dangerous, high risk)"));
  EXPECT_THAT(chart.fates, Contains(Fate::outweighed));
  EXPECT_EQ(ChartPresenter(chart).shown(chart.lines(Section::allergies).at(0)).tone, Tone::danger);
}

TEST(chart, shows_entries_by_their_codes) {
  EXPECT_THAT(all_texts(chart_of_inputs({"b3"})), ElementsAre("medicines: RxNorm 855332", "problems: ICD-10 I48.0"));
  EXPECT_THAT(all_texts(chart_of_inputs({"code-only"})),
              ElementsAre("allergies: SNOMED CT 91936005 (dangerous, high risk)", "medicines: RxNorm 855332"));
}

TEST(chart, has_a_pregnancy_with_its_date) {
  const Chart chart = chart_of_inputs({"b4"});
  ASSERT_THAT(all_texts(chart), ElementsAre("pregnancy: Pregnancy status: Pregnant"));
  EXPECT_EQ(ChartPresenter(chart).date_of(chart.entries[chart.lines(Section::pregnancy)[0].entry]), "2026-12-01");
}

TEST(chart, keeps_allergies_whose_words_deny_others_and_has_the_dangerous_first) {
  EXPECT_THAT(texts(chart_of_inputs({"a01", "a02"}), Section::allergies),
              ElementsAre("青霉素过敏，否认食物过敏: 过敏性休克 (dangerous, high risk)",
                          "Ceftriaxone (no known reaction to carbapenems): Anaphylaxis (dangerous, high risk)",
                          "Iodinated contrast (dangerous, high risk)", "Birch pollen: Sneezing (mild)"));
  EXPECT_THAT(
      texts(chart_of_inputs({"allergy-and-denial"}), Section::allergies),
      ElementsAre("Sulfonamides (anaphylaxis), no known food allergies (dangerous, high risk)", "Latex", "青霉素过敏，否认食物过敏"));
}

TEST(chart, lets_a_later_version_end_an_earlier_one_whichever_came_first) {
  for (const Chart& chart : {chart_of_inputs({"a03", "a04"}), chart_of_inputs({"a04", "a03"})}) {
    EXPECT_THAT(all_texts(chart),
                ElementsAre("stopped_medicines: Warfarin 5 mg tablet (stopped; reason: Bleeding in the brain)",
                            "past_allergies: Amoxicillin (inactive; refuted, ruled out)", "past_problems: Pulmonary embolism (resolved)"));
  }
}

TEST(chart, warns_of_a_medicine_whose_stop_left_with_a_corrected_record) {
  const auto without_correction = [](RecordOrigin origin) {
    std::vector<Source> sources = chart_of_inputs({"a03", "a04"}).sources;
    sources[1].status = RecordStatus::corrected;
    sources[1].lacks_correction = true;
    sources[1].origin = origin;
    return chart_of(ChartInput{sources, [](std::size_t i) { return input(i == 0 ? "a03" : "a04"); }, {}, Language::english, 1'800'000'000});
  };
  const Chart chart = without_correction(RecordOrigin::system);
  EXPECT_THAT(ChartPresenter(chart).gaps(),
              ElementsAre(HasSubstr("missing here (Amoxicillin; Warfarin 5 mg tablet; Pulmonary embolism).")));
  EXPECT_THAT(texts(chart, Section::medicines), ElementsAre(HasSubstr("may be outdated: a correction is missing")));
  EXPECT_EQ(ChartPresenter(chart).sources().action, SourceAction::ask_hospital);
  EXPECT_EQ(without_correction(RecordOrigin::doctor).findings, chart.findings);
}

TEST(chart, tells_current_medicines_from_the_others) {
  EXPECT_THAT(
      all_texts(chart_of_inputs({"a05", "a06"})),
      ElementsAre("medicines: Apixaban 5 mg tablet (dispensed for 90 days)", "paused_medicines: Metformin 1000 mg (paused)",
                  "planned_medicines: Amiodarone 200 mg (proposed, not ordered)", "past_medicines: Enoxaparin 40 mg (ended 2016-05-22)",
                  "past_medicines: Propofol (given once; not mentioned since 2016) — amount: 140 mg; route: intravenous"));
}

TEST(chart, shows_a_possibility_as_one) {
  EXPECT_THAT(all_texts(chart_of_inputs({"a07"})), ElementsAre("problems: Lung cancer (possible, differential diagnosis)"));
}

TEST(chart, has_the_doses_that_the_view_has) {
  const Texts doses{"Methotrexate — amount: 15 mg; how often: on Mondays only",
                    "Morphine — amount: 10 mg; how often: every 4 to 6 hours, as needed; limit: at most 40 mg in 24 hours",
                    "Heparin — amount: 1200 IU/h; route: intravenous"};
  EXPECT_EQ(texts(chart_of_inputs({"a08"}), Section::medicines), doses);
  EXPECT_EQ(viewed_texts(input("a08"), "medicines"), doses);
}

TEST(chart, makes_an_alert_of_a_medicine_that_must_not_be_given) {
  EXPECT_THAT(all_texts(chart_of_inputs({"a09"})), ElementsAre("alerts: Ibuprofen 400 mg (must not be given; reason: Kidney failure)",
                                                               "stopped_medicines: Prednisolone 40 mg (completed)"));
  EXPECT_THAT(viewed_texts(input("a09"), "medicines"),
              ElementsAre("Ibuprofen 400 mg (must not be given; reason: Kidney failure)", "Prednisolone 40 mg (completed)"));
}

TEST(chart, has_alerts_directives_and_implants_first) {
  EXPECT_THAT(all_texts(chart_of_inputs({"a02", "a10"})),
              ElementsAre("alerts: Difficult airway: cannot be intubated by mouth", "directives: Do not resuscitate",
                          "implants: Cardiac pacemaker", HasSubstr("allergies: ")));
  EXPECT_EQ(viewed(input("a10"), "alerts").size(), 3U);
}

TEST(chart, keeps_what_gives_a_result_its_meaning) {
  EXPECT_THAT(all_texts(chart_of_inputs({"a11"})),
              ElementsAre("results: Glucose: negative", "results: Glucose: 31 mmol/L", "results: Sodium: 112 mmol/L (critically low)",
                          "results: C-reactive protein: <5 mg/L", "results: Antinuclear antibody titre: 1:640",
                          "results: Blood group: ABO O, RhD negative", "results: Blood culture: No growth (preliminary)",
                          "vital_signs: Blood pressure: 24.0/14.7 kPa", "other_entries: Lithium: 3.1 mmol/L (cancelled)"));
  EXPECT_THAT(viewed_texts(input("a11"), "results"), Contains("Lithium: 3.1 mmol/L (cancelled)"));
  EXPECT_THAT(all_texts(chart_of_inputs({"decimal"})), ElementsAre("results: TSH: 0.00005"));
}

TEST(chart, heads_a_series_with_its_last_value_and_the_view_has_it_in_order) {
  const Chart chart = chart_of_inputs({"a12"});
  ASSERT_THAT(all_texts(chart), ElementsAre("results: Troponin T: 890 ng/L"));
  EXPECT_EQ(chart.lines(Section::results)[0].merged.size(), 2U);
  Texts series;
  for (const Entry& entry : viewed(input("a12"), "results")) series.push_back(shown_time(entry.time) + " " + entry.value);
  EXPECT_THAT(series, ElementsAre("2026-11-05 08:00 UTC 12 ng/L", "2026-11-05 11:00 UTC 240 ng/L", "2026-11-05 14:00 UTC 890 ng/L"));
}

TEST(chart, counts_what_was_entered_in_error_and_the_view_marks_it) {
  const Chart chart = chart_of_inputs({"a13", "a14", "a15"});
  EXPECT_THAT(all_texts(chart), IsEmpty());
  EXPECT_THAT(ChartPresenter(chart).notes(), Contains("Entries left out because they were entered in error: 3."));
  EXPECT_THAT(viewed_texts(input("a15"), "results"), ElementsAre("CT of the head: No bleeding. (entered in error)"));
  EXPECT_THAT(viewed_texts(input("a15"), "documents"), ElementsAre("Discharge letter (entered in error)"));
}

TEST(chart, follows_updates_and_takes_a_retry_once) {
  EXPECT_THAT(all_texts(chart_of_inputs({"update-medicine.1", "update-medicine.2"})),
              ElementsAre("stopped_medicines: warfarin 5 mg (stopped)"));
  EXPECT_THAT(all_texts(chart_of_inputs({"update-allergy.1", "update-allergy.2"})), IsEmpty());
  EXPECT_THAT(all_texts(chart_of_inputs({"update-result.1", "update-result.2"})),
              ElementsAre("results: Potassium: 4.1 (corrected result)"));
  EXPECT_THAT(all_texts(chart_of_inputs({"update-result.2", "update-result.1"})),
              ElementsAre("results: Potassium: 4.1 (corrected result)"));
  EXPECT_THAT(chart_of_inputs({"retry.1", "retry.2"}).fates, ElementsAre(Fate::superseded, Fate::shown));
}

TEST(chart, is_headed_by_the_patient_and_marks_a_namesakes_record) {
  const Chart chart = chart_of_inputs({"a01", "a02", "a16"});
  EXPECT_EQ(ChartPresenter(chart).patient_line(), "Ida Brennholt, born 1948-01-01, 78 years, female");
  EXPECT_THAT(ChartPresenter(chart).patient_warnings(), ElementsAre(HasSubstr("Ida Brennholt, born 1991-07-23, male")));
  EXPECT_THAT(texts(chart, Section::problems), ElementsAre("Testicular torsion (its record names another person)"));
}

TEST(chart, takes_nothing_from_a_record_that_is_not_current) {
  for (const RecordStatus ended : {RecordStatus::withdrawn, RecordStatus::corrected}) {
    ChartInput records = chart_input({input("a16"), input("a17"), input("a18")});
    records.sources[0].status = records.sources[1].status = ended;
    const Chart chart = chart_of(std::move(records));
    EXPECT_THAT(all_texts(chart), ElementsAre("allergies: Vancomycin: Anaphylaxis (severe) (dangerous, high risk)"));
    EXPECT_EQ(chart.patient.birth_date, "1948-01-01");
  }
}

TEST(chart, has_the_newest_first_and_each_wording_once) {
  const auto since = [](const std::string& name, const std::string& date) {
    return condition("'code':{'text':'" + name + "'},'recordedDate':'" + date + "'");
  };
  const Chart chart = chart_from({bundle({since("Asthma", "2019-02-01"), since("Diabetes", "2021")}),
                                  bundle({since("asthma", "2024-05-06"), condition("'code':{'coding':[{'display':'Migraine'}]}")})});
  EXPECT_THAT(texts(chart, Section::problems), ElementsAre("Migraine", "asthma", "Diabetes")) << "an undated entry is as old as its record";
}

TEST(chart, finds_a_medicine_wherever_it_stands) {
  const std::string warfarin = resource("Medication", "'id':'m','code':{'text':'warfarin 5 mg'}");
  const auto ordered = [](const std::string& members) { return resource("MedicationRequest", "'status':'active'," + members); };
  for (const std::string& record : {ordered("'medicationCodeableConcept':{'text':'warfarin 5 mg'}"),
                                    bundle({ordered("'medicationReference':{'reference':'Medication/m'}"), warfarin}),
                                    ordered("'contained':[" + warfarin + "],'medicationReference':{'reference':'#m'}"),
                                    ordered("'medicationReference':{'reference':'Medication/far','display':'warfarin 5 mg'}")}) {
    EXPECT_THAT(charted({record}), ElementsAre("medicines: warfarin 5 mg")) << record;
  }
  EXPECT_THAT(charted({ordered("'medicationReference':{'reference':'Medication/far'}")}),
              ElementsAre("medicines: Medicine that the record does not name", HasSubstr("not_understood: ")));
}

TEST(chart, of_what_is_no_record_is_empty) {
  for (const char* text : {"", "null", "7", "[]", "{}", R"({"entry":7})", R"({"entry":[7,{},{"resource":[]}]})"}) {
    const Chart chart = chart_from({std::string(text)});
    EXPECT_THAT(all_texts(chart), IsEmpty()) << text;
    EXPECT_FALSE(ChartPresenter(chart).is_complete()) << text;
  }
}

std::string no_known_allergy(const std::string& more = "'id':'none'") { return allergy(coded("code", "716186003") + more); }

TEST(denial, is_a_known_code_or_a_whole_phrase) {
  const std::string nuts = allergy("'code':{'text':'Nuts'}");
  for (const std::string phrase : {"NKDA", "No known allergies.", "否认药物过敏史", "None"})
    EXPECT_THAT(charted({allergy("'code':{'text':'" + phrase + "'}"), nuts}), ElementsAre("allergies: Nuts")) << phrase;
  for (const std::string phrase : {"NKDA except codeine", "No known allergies apart from latex", "否认食物过敏，头孢过敏"})
    EXPECT_THAT(charted({allergy("'code':{'text':'" + phrase + "'}"), nuts}), Contains("allergies: " + phrase));
}

TEST(denial, hides_nothing_that_comes_with_it) {
  const std::string nuts = allergy("'code':{'text':'Nuts'}");
  EXPECT_THAT(charted({no_known_allergy("'note':[{'text':'but codeine'}]"), nuts}), Contains("allergies: No known allergy — but codeine"));
  EXPECT_THAT(charted({no_known_allergy("'reaction':[{'manifestation':[{'text':'Hives'}]}]"), nuts}),
              Contains(HasSubstr("allergies: No known allergy: Hives — Not understood")));
  EXPECT_THAT(charted({allergy(coded("code", "716186003", "Codeine") + "'id':'c'"), no_known_allergy()}),
              ElementsAre("allergies: Codeine"));
  EXPECT_THAT(charted({allergy(coded("code", "91936005", "NKDA") + "'id':'p'"), nuts}), Contains("allergies: NKDA / SNOMED CT 91936005"));
}

TEST(denial, never_stands_alone_beside_what_is_unread_or_missing) {
  const auto warned = ElementsAre(HasSubstr("No known allergy — Do not rely on this"));
  for (const Content content : {Content::not_fetched, Content::unreadable}) {
    ChartInput records = chart_input({no_known_allergy(), std::string()});
    records.sources[1].content = content;
    EXPECT_THAT(texts(chart_of(std::move(records)), Section::allergies), warned);
  }
  ChartInput silent = chart_input({no_known_allergy()});
  silent.coverage.findings.push_back({SourceReason::not_listed, "h2", "h2"});
  EXPECT_THAT(texts(chart_of(std::move(silent)), Section::allergies), warned);
  for (const std::string& other :
       {resource("Flag", "'code':{'text':'Latex allergy'}"), condition(coded("code", "39579001") + "'id':'c'"),
        condition("'code':{'text':'Sepsis'},'note':[{'text':'头孢过敏'}]"),
        resource("AdverseEvent", "'event':{'text':'Shock after contrast'}"),
        resource("Composition", "'section':[{" + coded("code", "48765-2") + "'entry':[{'reference':'AllergyIntolerance/far'}]}]")}) {
    EXPECT_THAT(texts(chart_from({no_known_allergy(), other}), Section::allergies), warned) << other;
  }
}

}  // namespace
}  // namespace caduceus::clinical
