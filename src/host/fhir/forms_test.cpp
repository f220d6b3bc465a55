#include "host/fhir/forms.h"

#include "core/clinical/merge/stops.h"
#include "core/clinical/merge/versions.h"
#include "core/clinical/read/form_record.h"
#include "core/clinical/select/proposal.h"
#include "host/fhir/bundle.h"
#include "host/fhir/validate.h"
#include "test/clinical/charts.h"

namespace caduceus::clinical {
namespace {

fhir::FormContext form_at(const std::string& clock) { return {"p1", "Dr Okafor", "2026-12-26T" + clock + ":00+08:00"}; }

// Checks a form's resource against R4's schema, and returns its record as the third hospital has it.
Written signed_form(const std::string& resource) {
  static Bytes32 digest{};
  ++digest.front();
  const std::string record = clinical::form_record(resource, digest);
  EXPECT_TRUE(fhir::parse_resource(record)) << record;
  return {record, "h3"};
}

Chart chart_with_ids(const std::vector<Written>& records) {
  ChartInput made = chart_input(records);
  for (std::size_t i = 0; i < records.size(); ++i) made.sources[i].id = std::to_string(std::hash<std::string>()(records[i].json));
  return chart_of(made);
}

Written ending_of(const std::vector<Written>& records, Section section) {
  const Chart chart = chart_with_ids(records);
  return signed_form(fhir::ending_resource(form_at("10:00"), chart, chart.lines(section).at(0), "a bleed"));
}

Written warfarin_order(const std::string& hospital, const std::string& id, const std::string& day) {
  return {medicine("Request", "Warfarin", "'id':'" + id + "','status':'active','intent':'order','authoredOn':'" + day + "'"), hospital};
}

TEST(forms, what_is_typed_is_what_the_chart_says) {
  const Chart chart = chart_with_ids({signed_form(fhir::allergy_resource(form_at("09:00"), {"青霉素", "hives", "high", true})),
                                      signed_form(fhir::order_resource(form_at("09:01"), "Ramipril 5 mg", "1 \"tablet\" daily", "", 0)),
                                      signed_form(fhir::note_resource(form_at("09:02"), "Ward round", "One.\n\tTwo."))});
  EXPECT_THAT(texts(chart, Section::allergies), ElementsAre(testing::AllOf(HasSubstr("青霉素: hives"), HasSubstr("dangerous"))));
  EXPECT_EQ(chart.entries.front().certainty, Certainty::unconfirmed);
  EXPECT_THAT(texts(chart, Section::medicines), ElementsAre(HasSubstr("1 \"tablet\" daily")));
  EXPECT_THAT(texts(chart, Section::documents), ElementsAre("Ward round"));
  EXPECT_THAT(texts(chart, Section::not_understood), IsEmpty());
}

TEST(forms, a_course_ends_after_its_days) {
  ChartInput made = chart_input({signed_form(fhir::order_resource(form_at("09:00"), "Amoxicillin", "three times a day", "", 5))});
  EXPECT_EQ(chart_of(made).lines(Section::medicines).size(), 1U);
  made.now += 7 * one_day;
  EXPECT_THAT(chart_of(made).lines(Section::medicines), IsEmpty());
}

TEST(forms, a_stop_ends_every_order_that_the_doctor_saw_for_a_reader_of_any_of_them) {
  const std::vector<Written> seen{warfarin_order("h1", "a", "2024-01-01"), warfarin_order("h1", "a", "2025-01-01"),
                                  warfarin_order("h2", "b", "2026-01-01")};
  const Written stop = ending_of(seen, Section::medicines);
  for (unsigned subset = 0; subset < 8; ++subset) {
    std::vector<Written> held{stop};
    for (unsigned i = 0; i < seen.size(); ++i) {
      if ((subset >> i & 1U) != 0) held.push_back(seen[i]);
    }
    EXPECT_THAT(all_texts(chart_with_ids(held)), ElementsAre("stopped_medicines: Warfarin (stopped; reason: a bleed)")) << subset;
  }
}

// Returns the current medicines of a reader who has a stop, and only the correction of the record that it names.
Texts after_correction(const Written& first, const Written& correction, bool has_identities = true) {
  Written stop = ending_of({first}, Section::medicines);
  while (!has_identities && stop.json.find(identity_tag) != std::string::npos)
    stop.json.replace(stop.json.find(identity_tag), 8, "unknown");
  ChartInput made = chart_input({stop, correction});
  made.sources[1].id = "correction";
  made.sources[1].earlier_ids = {"between", chart_with_ids({first}).sources[0].id};
  return texts(chart_of(made), Section::medicines);
}

TEST(forms, a_stop_follows_its_entry_through_corrections) {
  const std::string other = medicine("Request", "Ramipril", "'authoredOn':'2020'");
  for (const bool has_identities : {true, false}) {
    for (const std::string id : {"w", ""}) {
      const std::string order = warfarin_order("h1", id, "2025-02-03").json, again = warfarin_order("h1", "new", "2026-12-27").json;
      EXPECT_THAT(after_correction(bundle({order, other}), bundle({other, order}), has_identities),
                  ElementsAre("Ramipril (not mentioned since 2020)"));
      EXPECT_THAT(after_correction(bundle({order, other}), bundle({other}), has_identities),
                  ElementsAre("Ramipril (not mentioned since 2020)"));
      EXPECT_THAT(after_correction(order, bundle({again, order}), has_identities), ElementsAre(HasSubstr("a bleed")));
    }
  }
  const Written first = warfarin_order("h1", "w", "2025-02-03");
  EXPECT_THAT(after_correction(first, medicine("Request", "Warfarin sodium 3 mg", "'id':'w'")), IsEmpty());
  EXPECT_THAT(after_correction(first, medicine("Request", "Apixaban", "'id':'w'")), ElementsAre("Apixaban"));
}

TEST(forms, a_stop_follows_a_typed_order_whose_strength_is_corrected) {
  const auto order = [](const std::string& name) { return signed_form(fhir::order_resource(form_at("09:00"), name, "daily", "", 0)); };
  EXPECT_THAT(after_correction(order("Bisoprolol 25 mg"), order("Bisoprolol 2.5 mg")), IsEmpty());
  EXPECT_THAT(after_correction(order("Bisoprolol 25 mg"), order("Ramipril 5 mg")), ElementsAre(HasSubstr("Ramipril")));
}

TEST(forms, a_corrected_stop_leaves_an_order_that_was_renewed_after_the_first_version) {
  const Written first = warfarin_order("h1", "w", "2025-02-03");
  ChartInput made = chart_input({first, warfarin_order("h1", "w", "2026-12-27"), ending_of({first}, Section::medicines)});
  made.sources[0].id = chart_with_ids({first}).sources[0].id;
  made.sources[2].written = seconds_of("2026-12-29").value();
  made.sources[2].earlier_ids = {"the first stop"};
  made.now = made.sources[2].written;
  EXPECT_EQ(chart_of(made).lines(Section::medicines).size(), 1U);
}

using TypedFields = std::map<std::string, std::string>;

TEST(forms, a_record_gives_back_what_was_typed) {
  using enum fhir::TypedRecord::Form;
  const auto expect = [](const std::string& resource, fhir::TypedRecord::Form form, const TypedFields& fields) {
    const fhir::TypedRecord typed = fhir::read_typed(resource);
    EXPECT_EQ(std::tuple(typed.form, typed.time, typed.fields), std::tuple(form, form_at("09:00").time, fields));
  };
  const fhir::FormContext context = form_at("09:00");
  expect(fhir::note_resource(context, "Ward round", "One.\n\t二。"), note, {{"title", "Ward round"}, {"text", "One.\n\t二。"}});
  expect(fhir::labelled_as_sensitive(fhir::note_resource(context, "", "Seen.")), note, {{"text", "Seen."}, {"sensitive", "yes"}});
  expect(fhir::allergy_resource(context, {"Latex", "shock", "high", true}), fhir::TypedRecord::Form::allergy,
         {{"substance", "Latex"}, {"reaction", "shock"}, {"criticality", "high"}, {"suspected", "yes"}});
  expect(fhir::order_resource(context, "Amoxicillin", "500 mg", "otitis", 5), prescribe,
         {{"medicine", "Amoxicillin"}, {"dosage", "500 mg"}, {"reason", "otitis"}, {"days", "5"}});
}

TEST(forms, a_corrected_ending_ends_the_same_entry_for_the_new_reason) {
  const std::vector<std::pair<Written, Section>> all{
      {warfarin_order("h1", "a", "2024-01-01"), Section::medicines},
      {allergy("'code':{'text':'Latex'}"), Section::allergies},
      {condition("'code':{'text':'Gout'}"), Section::problems},
      {Written(R"({"resourceType":"Flag","status":"active","code":{"text":"MRSA"}})"), Section::alerts}};
  for (const auto& [record, section] : all) {
    const fhir::TypedRecord typed = fhir::read_typed(form_resource(ending_of({record}, section).json));
    EXPECT_EQ(typed.form, section == Section::medicines ? fhir::TypedRecord::Form::stop : fhir::TypedRecord::Form::resolve);
    EXPECT_EQ(typed.time, form_at("10:00").time);
    EXPECT_EQ(typed.field("reason"), "a bleed");
    const std::string corrected = fhir::corrected_ending(form_at("10:00"), typed, "a cough");
    EXPECT_EQ(fhir::read_typed(corrected).field("reason"), "a cough");
    EXPECT_THAT(chart_with_ids({record, signed_form(corrected)}).lines(section), IsEmpty());
  }
}

TEST(forms, a_file_has_to_keep_the_allergies_medicines_and_stops_that_it_replaces) {
  const auto dropped = [](const std::string& record, const std::string& correction) {
    return dropped_entries(record_entries(record, Language::english, 0).entries, record_entries(correction, Language::english, 0).entries);
  };
  const std::string latex = allergy("'code':{'text':'Latex'}"), gout = condition("'code':{'text':'Gout'}");
  const std::string order = medicine("Request", "Bisoprolol 25 mg", "'status':'active'"), all = bundle({latex, gout, order});
  EXPECT_THAT(dropped(all, "Allergy: latex."), ElementsAre("Latex", "Bisoprolol 25 mg"));
  EXPECT_THAT(dropped(all, bundle({gout, order})), ElementsAre("Latex"));
  EXPECT_THAT(dropped(all, bundle({medicine("Request", "Bisoprolol 2.5 mg", "'status':'active'"), latex})), IsEmpty());
  EXPECT_THAT(dropped(ending_of({order}, Section::medicines).json, order), ElementsAre("Bisoprolol 25 mg"));
}

TEST(forms, a_stop_leaves_the_same_medicine_by_another_route) {
  const std::string cream = medicine("Statement", "Hydrocortisone", "'dateAsserted':'2025','dosage':[{'route':{'text':'topical'}}]");
  const std::string tablets = medicine("Statement", "Hydrocortisone", "'dateAsserted':'2020','dosage':[{'route':{'text':'oral'}}]");
  for (const std::string& correction : {bundle({tablets, cream}), tablets})
    EXPECT_THAT(after_correction(bundle({cream, tablets}), correction),
                ElementsAre(testing::StartsWith("Hydrocortisone (not mentioned since 2020) — route: oral")));
}

TEST(forms, a_relapse_or_a_new_reaction_outlasts_an_ending) {
  const std::string gout = "'id':'g','code':{'text':'Gout'},", latex = "'id':'l','code':{'text':'Latex'}";
  const Written ill = condition(gout + status("clinicalStatus", "active")), resolved = ending_of({ill}, Section::problems);
  EXPECT_THAT(texts(chart_with_ids({ill, resolved, condition(gout + "'severity':{'text':'mild'}")}), Section::problems), IsEmpty());
  EXPECT_EQ(chart_with_ids({ill, resolved, condition(gout + status("clinicalStatus", "relapse"))}).lines(Section::problems).size(), 1U);
  const Written ended = ending_of({allergy(latex)}, Section::allergies);
  EXPECT_THAT(summary_texts(chart_with_ids({allergy(latex), ended})), ElementsAre("past_allergies: Latex (inactive)"));
  EXPECT_THAT(summary_texts(chart_with_ids({allergy(latex), ended, allergy(latex + ",'reaction':[{'description':'shock'}]")})),
              ElementsAre(testing::StartsWith("allergies: Latex: shock")));
}

TEST(forms, a_doctor_can_end_a_pregnancy) {
  for (const std::string& pregnant : {input("b4"), condition("'code':{'text':'Pregnant'}")}) {
    EXPECT_THAT(all_texts(chart_with_ids({pregnant, ending_of({pregnant}, Section::pregnancy)})),
                ElementsAre(testing::StartsWith("past_problems:")));
  }
}

TEST(forms, a_stop_names_the_hospital_of_an_older_order_that_the_doctor_did_not_see) {
  const Written stop = ending_of({warfarin_order("h1", "a", "2024-01-01")}, Section::medicines);
  const Chart chart = chart_with_ids({warfarin_order("h2", "b", "2026-01-01"), stop});
  EXPECT_THAT(texts(chart, Section::medicines), IsEmpty());
  EXPECT_THAT(texts(chart, Section::stopped_medicines), ElementsAre(HasSubstr("Still listed at h2")));
}

TEST(forms, a_medicine_can_be_started_again_with_another_dose) {
  const Written first = signed_form(fhir::order_resource(form_at("09:00"), "Warfarin", "5 mg", "", 0));
  const Written again = signed_form(fhir::order_resource(form_at("10:01"), "Warfarin", "2 mg", "", 0));
  EXPECT_THAT(all_texts(chart_with_ids({first, ending_of({first}, Section::medicines), again})),
              ElementsAre(testing::AllOf(testing::StartsWith("medicines:"), testing::EndsWith("2 mg — Stopped before: a bleed."))));
}

TEST(forms, a_stop_is_shared_with_its_order_and_is_as_sensitive) {
  const Written order = warfarin_order("h1", "a", "2024-01-01");
  const Chart chart = chart_with_ids({order, ending_of({order}, Section::medicines), warfarin_order("h3", "b", "2026-12-27")});
  EXPECT_THAT(propose(chart, {}, {}).at(0).updated_by, Contains(1));
  EXPECT_TRUE(propose(chart, {}, as_withheld({0})).at(1).is_sensitive);
}

TEST(bundle_labels, a_restricting_one_stays_on_each_record) {
  for (const std::string code : {"R", "N"}) {
    std::string text = bundle({condition("'subject':{'reference':'Patient/1'}")});
    text.insert(1, quoted_json("'type':'collection','meta':{'security':[{'code':'" + code + "'}]},"));
    const auto imported = fhir::import_bundle(as_bytes(text));
    ASSERT_TRUE(imported);
    EXPECT_EQ(has_security_label(as_text(std::get<Bytes>(imported->records.at(0).content))), code == "R");
  }
}

TEST(forms, the_sensitive_tick_is_a_valid_label_that_proposals_honour) {
  const std::string plain = fhir::note_resource({"p", "Dr Wu", "2026-11-30T14:05:00Z"}, "Note", "Low mood.");
  const std::string labelled = fhir::labelled_as_sensitive(plain);
  EXPECT_FALSE(has_security_label(plain));
  EXPECT_TRUE(has_security_label(labelled));
  EXPECT_TRUE(fhir::examine_resource(labelled).issues.empty());
}

TEST(forms, a_suspicion_that_ends_stays_a_suspicion) {
  const Written suspected = condition(coded("code", "59282003", "Embolism") + status("verificationStatus", "provisional"));
  const Chart chart = chart_with_ids({suspected, ending_of({suspected}, Section::problems)});
  EXPECT_THAT(chart.lines(Section::problems), IsEmpty());
  EXPECT_EQ(chart.entries[chart.lines(Section::past_problems).at(0).entry].certainty, Certainty::unconfirmed);
}

TEST(forms, a_tag_without_identities_ends_no_allergy) {
  const Written latex = allergy("'code':{'text':'Latex'}");
  const Chart before = chart_with_ids({latex});
  const std::string tag = "'meta':{'tag':[{'system':'caduceus:ends','code':'" + handle_of(before, before.entries.front()) + "'}]},";
  const Written ending{allergy(tag + "'code':{'text':'Nuts'}," + status("clinicalStatus", "resolved")), "h2"};
  EXPECT_THAT(texts(chart_with_ids({latex, ending}), Section::allergies), ElementsAre("Latex"));
}

}  // namespace
}  // namespace caduceus::clinical
