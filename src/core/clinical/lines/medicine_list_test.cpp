// A product has one line, which its newest order or stop heads.
#include <gtest/gtest.h>

#include "core/clinical/read/medicine_words.h"
#include "test/clinical/bedside_inputs.h"

namespace caduceus::clinical::bedside::medicine_list_test {
namespace {

using testing::AllOf;
using testing::StartsWith;

std::string product(const std::string& type, const std::string& code, const std::string& name, const std::string& members) {
  return resource("Medication" + type,
                  coded("medicationCodeableConcept", code, name, "http://www.nlm.nih.gov/research/umls/rxnorm") + members);
}
std::string ordered(const std::string& code, const std::string& name, int days, const std::string& more = ",'status':'active'") {
  return product("Request", code, name, "'intent':'order','authoredOn':'" + ago(days) + "'" + more);
}
std::string stopped(int days, const std::string& reason = "") {
  return ",'status':'stopped','meta':{'lastUpdated':'" + ago(days) + "T12:00:00Z'}" + (reason.empty() ? "" : because(reason));
}
std::string dosed(const std::string& dose) { return ",'dosageInstruction':[{'text':'" + dose + "'}]"; }
std::string item(const std::string& code, const std::string& name, int began, int listed) {
  const std::string start = began < 0 ? "" : ",'effectivePeriod':{'start':'" + ago(began) + "'}";
  return product("Statement", code, name,
                 "'id':'i" + code + std::to_string(listed) + "','status':'active','dateAsserted':'" + ago(listed) + "'" + start);
}
// Returns the record of a stay that ended 35 days ago with this one medicine.
std::string discharge_with(const std::string& code, const std::string& name, int began = 35) {
  return bundle({stay("s", 40, 5), item(code, name, began, 35),
                 resource("List", coded("code", "10183-2", "", "http://loinc.org") + "'date':'" + ago(35) +
                                      "','entry':[{'item':{'reference':'MedicationStatement/i" + code + "35'}}]")});
}
Texts medicines_of(const std::vector<Written>& records) {
  Texts all = charted(records);
  std::erase_if(all, [](const std::string& line) { return line.find("medicines: ") == std::string::npos; });
  return all;
}

TEST(medicine_list, one_code_in_two_wordings_is_one_line_with_the_newest_dose) {
  for (const auto& [older, newer] : Facts{{"apixaban (ELIQUIS) 2.5 mg tablet", "Apixaban 2.5 mg tablet"},
                                          {"Levothyroxine Sodium 0.075 MG Oral Tablet", "levothyroxine 75 mcg"},
                                          {"24 HR metoprolol succinate 50 MG Extended Release", "Metoprolol succinate 50mg"},
                                          {"metformin (GLUCOPHAGE) 1,000 mg", "Glucophage 1 g"}}) {
    EXPECT_THAT(medicines_of({ordered("1", older, 90, dosed("one at night")), {ordered("1", newer, 30, dosed("two at night")), "h2"}}),
                ElementsAre("medicines: " + newer + " — directions: two at night"));
  }
}

TEST(medicine_list, only_an_rxnorm_code_joins_other_names_and_the_line_has_them) {
  EXPECT_THAT(
      medicines_of({ordered("1", "Atorvastatin 40 mg", 90), ordered("1", "阿托伐他汀片 40mg", 60), ordered("1", "Lipitor 40 mg", 30)}),
      ElementsAre("medicines: Lipitor 40 mg (also named: 阿托伐他汀片, Atorvastatin)"));
  const auto in_class = [](const std::string& name) {
    return resource("MedicationRequest", coded("medicationCodeableConcept", "A10A", name, "http://www.whocc.no/atc") + "'status':'active'");
  };
  EXPECT_EQ(medicines_of({in_class("Insulin glargine"), in_class("Insulin lispro"), in_class("Insulin lispro pen")}).size(), 2U);
}

TEST(medicine_list, eye_drops_are_one_product_also_in_a_formularys_abbreviations) {
  EXPECT_EQ(medicines_of(
                {ordered("1", "Pred Forte 1% eye drops", 90),
                 ordered("1", "PREDNISOLONE ACETATE 1% OPH SOLN", 30, ",'status':'active','dosageInstruction':[{'route':{'text':'OP'}}]")})
                .size(),
            1U);
}

TEST(medicine_list, one_code_does_not_join_other_strengths_or_forms) {
  for (const auto& [one, other] : Facts{{"Warfarin 5 mg", "Warfarin 3 mg"},
                                        {"Hydrocortisone tablets", "Hydrocortisone cream"},
                                        {"Amlodipine 5 mg / valsartan 160 mg", "Amlodipine 10 mg / valsartan 160 mg"}})
    EXPECT_EQ(medicines_of({ordered("1", one, 90), ordered("1", other, 30)}).size(), 2U) << one;
  EXPECT_EQ(medicines_of({ordered("1", "Warfarin", 9), ordered("1", "Warfarin 5 mg", 90), ordered("1", "Warfarin 3 mg", 30)}).size(), 3U);
  EXPECT_EQ(medicines_of({ordered("1", "Metoprolol 50 mg", 90), ordered("2", "Metoprolol 50 mg", 30)}).size(), 2U);
}

TEST(medicine_list, the_end_of_a_ward_order_counts_against_a_home_medicine_only_for_a_clinical_reason) {
  const auto after = [](const std::string& reason) {
    return medicines_of(
        {ordered("1", "Bisoprolol 5 mg", 300),
         {bundle({stay("s", 40, 5), ordered("1", "bisoprolol (ZEBETA) 5 mg", 40, at_visit("s") + stopped(35, reason))}), "h2"}});
  };
  for (const char* const reason : {"Patient discharged", "", "Dose changed", "患者出院"})
    EXPECT_THAT(after(reason), ElementsAre("medicines: Bisoprolol 5 mg")) << reason;
  EXPECT_THAT(after("Heart block"),
              ElementsAre("stopped_medicines: bisoprolol (ZEBETA) 5 mg (stopped; reason: Heart block) — Still listed at h1:1."));
}

TEST(medicine_list, a_wards_stop_or_a_cancellation_ends_a_home_medicine_only_for_a_known_harm) {
  const std::string home = ordered("1", "Apixaban 5 mg", 300);
  const auto on_ward = [&](const std::string& reason, const std::string& later = "") {
    Texts resources{stay("s", 40, 5), ordered("1", "Apixaban 5 mg", 40, at_visit("s") + stopped(39, reason)), later};
    std::erase(resources, "");
    return medicines_of({home, {bundle(resources), "h2"}});
  };
  const auto cancelled = [&](const std::string& reason) {
    return medicines_of({home, ordered("1", "Apixaban 5 mg", 9, ",'status':'cancelled'" + because(reason))});
  };
  const auto is_doubted = [](const std::string& reason) { return ElementsAre(AllOf(StartsWith("medicines: "), HasSubstr(reason))); };
  for (const char* const reason : {"Patient using own supply", "Formulary substitution", "Out of stock", "Sent to wrong pharmacy"})
    EXPECT_THAT(on_ward(reason), ElementsAre("medicines: Apixaban 5 mg")) << reason;
  for (const char* const reason :
       {"NPO for procedure", "Entlassung", "Blutung", "Prescription not collected", "No bleeding, held for endoscopy"}) {
    EXPECT_THAT(on_ward(reason), is_doubted(reason));
    EXPECT_THAT(cancelled(reason), is_doubted(reason));
  }
  EXPECT_THAT(cancelled("Sent to wrong pharmacy"), ElementsAre("medicines: Apixaban 5 mg"));
  for (const char* const reason : {"GI haemorrhage", "Rhabdomyolysis", "Acute kidney injury", "消化道出血"}) {
    EXPECT_THAT(on_ward(reason), ElementsAre(StartsWith("stopped_medicines: "))) << reason;
    EXPECT_THAT(cancelled(reason), ElementsAre(StartsWith("stopped_medicines: "))) << reason;
    EXPECT_THAT(on_ward(reason, ordered("1", "Apixaban 5 mg", 37, at_visit("s") + stopped(35, "Patient discharged"))), is_doubted(reason));
  }
}

TEST(medicine_list, a_harm_is_named_on_a_later_order_of_another_strength) {
  EXPECT_THAT(medicines_of({ordered("1", "Allopurinol 300 mg", 300, stopped(90, "Severe rash")), ordered("2", "Allopurinol 100 mg", 30)}),
              Contains("medicines: Allopurinol 100 mg (Allopurinol 300 mg was stopped: Severe rash)"));
}

TEST(medicine_list, a_dose_that_begins_later_does_not_head_the_line) {
  const std::string later = ",'dosageInstruction':[{'text':'6 weekly','timing':{'repeat':{'boundsPeriod':{'start':'" + ago(-20) + "'}}}}]";
  EXPECT_THAT(medicines_of({ordered("1", "Methotrexate", 60, ",'status':'active'" + dosed("4 weekly")),
                            ordered("1", "Methotrexate", 2, ",'status':'active'" + later)}),
              ElementsAre("medicines: Methotrexate (later dose: 6 weekly, from " + ago(-20) + ") — directions: 4 weekly"));
}

TEST(medicine_list, a_stop_ends_an_older_list_and_shows_its_own_day) {
  const Chart chart = chart_from({{discharge_with("1", "allopurinol (ZYLOPRIM) 100 mg"), "h2"},
                                  ordered("1", "Allopurinol 100 mg", 300, stopped(10, "DRESS")),
                                  allergy("'code':{'text':'Allopurinol'}")});
  EXPECT_THAT(texts(chart, Section::medicines), IsEmpty());
  ASSERT_THAT(texts(chart, Section::stopped_medicines), ElementsAre("Allopurinol 100 mg (stopped; reason: DRESS) — Still listed at h2:1."));
  const Line& line = chart.lines(Section::stopped_medicines).front();
  EXPECT_FALSE(line.is_in_banner);
  EXPECT_EQ(ChartPresenter(chart).when_of(chart.entries[line.entry]), ago(10));
  EXPECT_THAT(ChartPresenter(chart).doubted_entries(), ElementsAre(testing::Pair(testing::_, HasSubstr("since ended"))));
}

TEST(medicine_list, a_list_that_repeats_an_older_order_revives_nothing) {
  const Written stop = ordered("1", "Warfarin", 300, stopped(100, "Bleed"));
  const auto is_stopped = ElementsAre(AllOf(StartsWith("stopped_medicines: "), HasSubstr("Still listed at h2")));
  EXPECT_THAT(medicines_of({stop, {item("1", "Warfarin", 300, 5), "h2"}}), is_stopped);
  EXPECT_THAT(medicines_of({stop, {item("1", "Warfarin", -1, 200), "h2"}, {item("1", "Warfarin", -1, 5), "h2"}}), is_stopped);
  EXPECT_THAT(medicines_of({stop, {item("1", "Warfarin", -1, 5), "h2"}}),
              ElementsAre("medicines: Warfarin — Conflict (h1:1, " + ago(100) + "): stopped, Bleed."))
      << "it may have been started again";
  EXPECT_THAT(medicines_of({stop, {item("1", "Warfarin", 20, 5), "h2"}}), ElementsAre("medicines: Warfarin — Stopped before: Bleed."));
}

TEST(medicine_list, a_stop_without_a_date_counts_from_its_arrival_unless_it_came_with_its_order) {
  const auto after = [](int order_written) {
    ChartInput input = chart_input({ordered("1", "Ramipril", 300, ",'id':'r','status':'active'"),
                                    {ordered("1", "Ramipril", 50), "h2"},
                                    ordered("1", "Ramipril", 300, ",'id':'r','status':'stopped'")});
    input.sources[0].written = today - (order_written * one_day);
    return all_texts(chart_of(std::move(input)));
  };
  EXPECT_THAT(after(300), ElementsAre("stopped_medicines: Ramipril (stopped) — Still listed at h2:2."));
  EXPECT_THAT(after(1), ElementsAre(StartsWith("medicines: Ramipril — Conflict")));
}

TEST(medicine_list, a_discharge_list_ends_the_other_medicines_of_its_stay) {
  const Written ward = ordered("2", "Oxycodone 5 mg", 40, ",'status':'active'" + at_visit("s"));
  EXPECT_THAT(medicines_of({ward, stay("s", 40, 5)}), ElementsAre(HasSubstr("not known whether it continues")));
  EXPECT_THAT(medicines_of({ward, discharge_with("1", "Apixaban")}),
              ElementsAre("medicines: Apixaban", StartsWith("past_medicines: Oxycodone 5 mg (during the stay")));
  EXPECT_THAT(medicines_of({ward, stay("s", 40, 5), {discharge_with("1", "Apixaban"), "h2"}}),
              Contains(StartsWith("medicines: Oxycodone")));
}

TEST(medicine_list, a_discharge_list_marks_a_home_medicine_that_its_ward_knew_and_it_omits) {
  const Written ward = ordered("2", "Warfarin", 40, ",'status':'active'" + at_visit("s"));
  const Written discharge = discharge_with("1", "Apixaban"), home{ordered("2", "Warfarin", 300), "h2"};
  EXPECT_THAT(medicines_of({home, ward, discharge}), Contains("medicines: Warfarin (not on the discharge list of " + ago(35) + ")"));
  EXPECT_THAT(medicines_of({home, discharge}), Contains("medicines: Warfarin"));
  EXPECT_THAT(medicines_of({home, ward, discharge, {ordered("2", "Warfarin", 9), "h2"}}), Contains("medicines: Warfarin"));
}

TEST(medicine_list, a_discharge_list_resumes_what_the_ward_has_stopped) {
  EXPECT_THAT(
      medicines_of({ordered("1", "Ramipril", 40, at_visit("s") + stopped(39, "Kidney injury")), discharge_with("1", "Ramipril", 300)}),
      ElementsAre("medicines: Ramipril — Stopped before: Kidney injury."));
}

TEST(medicine_list, a_change_of_dose_is_no_warning) {
  for (const int closed : {40, 38}) {
    EXPECT_THAT(medicines_of({ordered("1", "Insulin glargine", 60, dosed("12 units") + stopped(closed, "Dose increased")),
                              ordered("1", "Insulin glargine", 40, dosed("16 units"))}),
                ElementsAre("medicines: Insulin glargine — directions: 16 units"));
  }
  const Chart chart =
      chart_from({ordered("1", "Furosemide 40 mg", 300, stopped(20, "Dose reduced")), {ordered("2", "Furosemide 20 mg", 30), "h2"}});
  EXPECT_THAT(texts(chart, Section::medicines), ElementsAre("Furosemide 20 mg"));
  EXPECT_THAT(running_text(chart, Section::stopped_medicines), ElementsAre(StartsWith("Furosemide 40 mg")));
}

TEST(medicine_list, the_stop_of_eye_drops_says_nothing_about_tablets) {
  const auto after = [](const std::string& other) {
    return texts(chart_from({ordered("1", "Prednisolone tablet", 90), {ordered("2", other, 300, stopped(3, "Glaucoma")), "h2"}}),
                 Section::medicines);
  };
  EXPECT_THAT(after("Prednisolone eye drops"), ElementsAre("Prednisolone tablet"));
  EXPECT_THAT(after("Prednisolone injection"), ElementsAre(HasSubstr("Prednisolone injection: stopped, Glaucoma")));
}

TEST(medicine_list, closing_a_duplicate_ends_nothing_else) {
  for (const char* const code : {"1", "2"}) {
    EXPECT_THAT(medicines_of({ordered("1", "Apixaban", 90), {ordered(code, "Apixaban tablet", 30, stopped(3, "Duplicate")), "h2"}}),
                Contains("medicines: Apixaban"));
  }
}

TEST(medicine_list, two_open_orders_of_one_sender_show_both_doses) {
  const Written regular = ordered("1", "Morphine", 60, dosed("10 mg twice a day"));
  EXPECT_THAT(medicines_of({regular, ordered("1", "Morphine", 30, dosed("5 mg as needed"))}),
              ElementsAre(AllOf(HasSubstr("directions: 5 mg as needed"), HasSubstr("another dose: 10 mg twice a day"))));
  EXPECT_THAT(medicines_of({regular, ordered("1", "Morphine", 30, dosed("5 mg as needed") + stopped(3))}),
              ElementsAre(AllOf(StartsWith("medicines: Morphine — directions: 10 mg"), HasSubstr("Conflict"))));
}

TEST(medicine_list, a_finished_course_ends_its_dispense_and_no_long_term_order) {
  const Written course =
      ordered("1", "Prednisolone", 30, ",'dosageInstruction':[{'timing':{'repeat':{'boundsPeriod':{'end':'" + ago(25) + "'}}}}]");
  EXPECT_THAT(
      medicines_of({course, {product("Dispense", "1", "Prednisolone", "'status':'completed','whenHandedOver':'" + ago(29) + "'"), "h2"}}),
      ElementsAre(StartsWith("stopped_medicines: Prednisolone (the course has ended)")));
  EXPECT_THAT(medicines_of({course, {ordered("1", "Prednisolone", 300), "h2"}}), ElementsAre("medicines: Prednisolone"));
}

TEST(medicine_list, a_pause_heads_older_orders_until_a_new_one) {
  const Written order = ordered("1", "Metformin", 300);
  const Written pause{product("Statement", "1", "Metformin", "'status':'on-hold','dateAsserted':'" + ago(9) + "'"), "h2"};
  EXPECT_THAT(medicines_of({order, pause}), ElementsAre("paused_medicines: Metformin (paused) — Still listed at h1:1."));
  EXPECT_THAT(medicines_of({order, pause, ordered("1", "Metformin", 2)}), ElementsAre("medicines: Metformin"));
}

TEST(medicine_list, a_stop_in_words_warns_on_the_order) {
  const auto after = [](const std::string& words) {
    const std::string section = coded("code", "10160-0") + "'text':{'div':'<div>" + words + "</div>'}";
    return medicines_of(
        {order("Warfarin sodium 5 mg", 300), resource("Composition", "'date':'" + ago(35) + "','section':[{" + section + "}]")});
  };
  const auto warned = Contains(AllOf(StartsWith("medicines: Warfarin sodium"), HasSubstr("a letter says to stop it")));
  EXPECT_THAT(after("STOP taking: warfarin 5 mg."), AllOf(warned, Contains(StartsWith("stopped_medicines: STOP"))));
  EXPECT_THAT(after("<p>STOP taking these medicines</p><p>Naproxen</p><p>Warfarin</p>"), warned);
  EXPECT_THAT(after("Stop naproxen. Continue warfarin."), testing::Not(warned));
  EXPECT_THAT(after("Do not stop warfarin."), testing::Not(warned));
  EXPECT_THAT(after("Stop warfarin, and do not restart it."), warned);
}

TEST(medicine_list, two_issuers_lists_with_one_title_each_mark_what_they_omit) {
  const auto list = [](const std::string& issuer, const std::string& code, const std::string& name, int days) {
    return bundle({item(code, name, 300, days),
                   resource("List", coded("code", "10160-0", "Medicines", "http://loinc.org") + "'source':{'display':'" + issuer +
                                        "'},'date':'" + ago(days) + "','entry':[{'item':{'reference':'MedicationStatement/i" + code +
                                        std::to_string(days) + "'}}]")});
  };
  EXPECT_THAT(
      medicines_of({list("Cardiology", "1", "Warfarin", 90), list("Cardiology", "2", "Apixaban", 30), list("GP", "2", "Apixaban", 9)}),
      Contains(AllOf(StartsWith("medicines: Warfarin"), HasSubstr("not in the newest list"))));
}

TEST(medicine_list, a_reason_is_clinical_unless_all_of_its_words_are_routine) {
  const auto kind = [](const std::string& reason) {
    Entry entry;
    entry.reason = reason;
    return stop_reason(entry);
  };
  for (const char* const reason : {"Renewed", "Stop Taking at Discharge", "Duplicate order", "Patient transferred", "患者已出院"})
    EXPECT_EQ(kind(reason), StopReason::clerical) << reason;
  for (const char* const reason :
       {"Dose increased to 10 mg", "Changed to insulin", "Therapy completed", "No longer needed", "调整剂量", "改用胰岛素", "更换药物"})
    EXPECT_EQ(kind(reason), StopReason::harmless) << reason;
  for (const char* const reason :
       {"Vaginal discharge", "Dose reduced for bradycardia", "Changed to apixaban after a bleed", "出血，改用阿哌沙班", "Blutung"})
    EXPECT_EQ(kind(reason), StopReason::clinical) << reason;
}

}  // namespace
}  // namespace caduceus::clinical::bedside::medicine_list_test
