#include "host/fhir/forms.h"

#include "core/clinical/proposal.h"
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
  const std::string record = fhir::form_record(resource, digest);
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

TEST(forms, an_order_that_the_doctor_did_not_see_stays_with_a_conflict) {
  const Written stop = ending_of({warfarin_order("h1", "a", "2024-01-01")}, Section::medicines);
  EXPECT_THAT(texts(chart_with_ids({warfarin_order("h2", "b", "2026-01-01"), stop}), Section::medicines),
              ElementsAre(HasSubstr("Conflict")));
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
  EXPECT_TRUE(propose(chart, {}, {0}).at(1).is_sensitive);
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

TEST(forms, a_suspicion_that_ends_stays_a_suspicion) {
  const Written suspected = condition(coded("code", "59282003", "Embolism") + status("verificationStatus", "provisional"));
  const Chart chart = chart_with_ids({suspected, ending_of({suspected}, Section::problems)});
  EXPECT_THAT(chart.lines(Section::problems), IsEmpty());
  EXPECT_EQ(chart.entries[chart.lines(Section::past_problems).at(0).entry].certainty, Certainty::unconfirmed);
}

TEST(forms, the_tag_ends_no_allergy) {
  const Written latex = allergy("'code':{'text':'Latex'}");
  const Chart before = chart_with_ids({latex});
  const std::string tag = "'meta':{'tag':[{'system':'caduceus:ends','code':'" + handle_of(before, before.entries.front()) + "'}]},";
  const Written ending{allergy(tag + "'code':{'text':'Nuts'}," + status("clinicalStatus", "resolved")), "h2"};
  EXPECT_THAT(texts(chart_with_ids({latex, ending}), Section::allergies), ElementsAre("Latex"));
}

}  // namespace
}  // namespace caduceus::clinical
