// Tests that what endangers a patient is seen where a doctor looks first, however a hospital has recorded it.
#include "test/clinical/charts.h"

namespace caduceus::clinical {
namespace {

std::string drug(const std::string& type, const std::string& code, const std::string& name, const std::string& members) {
  return resource("Medication" + type,
                  coded("medicationCodeableConcept", code, name, "http://www.nlm.nih.gov/research/umls/rxnorm") + members);
}
std::string measured(const std::string& code, const std::string& name, const std::string& day, const std::string& value,
                     const std::string& more = "") {
  return observation(coded("code", code, name, "http://loinc.org") + more + "'status':'final','effectiveDateTime':'" + day +
                     "','valueString':'" + value + "'");
}

TEST(Bedside, AStopOfAnIngredientWarnsOnTheProduct) {
  const auto current = [](const std::string& product, const std::string& ordered, const std::string& ingredient) {
    const std::string order = drug("Request", "855332", product, "'status':'active','intent':'order','authoredOn':'" + ordered + "'");
    const std::string stop =
        drug("Statement", "11289", ingredient, "'status':'stopped','dateAsserted':'2026-03-01','statusReason':[{'text':'GI bleed'}]");
    return texts(chart_from({order, {stop, "h2"}}), Section::medicines).at(0);
  };
  EXPECT_THAT(current("Warfarin Sodium 5 MG Oral Tablet", "2025-02-01", "Warfarin"), HasSubstr("GI bleed"));
  EXPECT_THAT(current("华法林钠片", "2025-02-01", "华法林"), HasSubstr("GI bleed"));
  EXPECT_EQ(current("Warfarin Sodium 5 MG", "2026-09-01", "Warfarin"), "Warfarin Sodium 5 MG (Warfarin was stopped: GI bleed)")
      << "it was prescribed again";
  EXPECT_EQ(current("Insulin glargine", "2025-02-01", "Insulin lispro"), "Insulin glargine (not mentioned since 2025)");
}

TEST(Bedside, TwoBloodGroupsConflictWheneverTheyWereTaken) {
  const Chart chart =
      chart_from({measured("882-1", "Group", "2020-01-01", "O negative"), {measured("882-1", "Group", "2026-12-10", "A positive"), "h2"}});
  EXPECT_THAT(texts(chart, Section::results),
              ElementsAre(testing::AllOf(HasSubstr("A positive"), HasSubstr("Conflict"), HasSubstr("O negative"))));
}

TEST(Bedside, DiagnosesOperationsAndTestsReachTheFirstSections) {
  const Chart chart =
      chart_from({bundle({condition(coded("code", "91936005", "Allergy to penicillin") + "'id':'a'"),
                          condition(coded("code", "61582004", "Allergic rhinitis") + "'id':'b'"),
                          resource("Procedure", coded("code", "307280005", "Implantation of cardiac pacemaker") + "'status':'completed'"),
                          measured("2106-3", "hCG", "2026-12-20", "Positive"),
                          measured("8480-6", "Systolic pressure", "2026-12-26", "192",
                                   "'category':[{'coding':[{'code':'vital-signs'}]}],'interpretation':[{'coding':[{'code':'HH'}]}],")})});
  EXPECT_THAT(texts(chart, Section::allergies), ElementsAre(HasSubstr("penicillin")));
  EXPECT_THAT(texts(chart, Section::problems), ElementsAre("Allergic rhinitis"));
  EXPECT_THAT(texts(chart, Section::implants), ElementsAre(HasSubstr("pacemaker")));
  EXPECT_THAT(texts(chart, Section::pregnancy), ElementsAre(HasSubstr("hCG")));
  EXPECT_THAT(texts(chart, Section::results), ElementsAre(HasSubstr("192")));
}

TEST(Bedside, AMedicineThatStartsLaterSaysSo) {
  const std::string order =
      medicine("Request", "Enoxaparin",
               "'status':'active','intent':'order','dosageInstruction':[{'timing':{'repeat':{'boundsPeriod':{'start':'2027-02-01'}}}}]");
  EXPECT_THAT(texts(chart_from({order}), Section::medicines), ElementsAre(HasSubstr("not started: from 2027-02-01")));
}

TEST(Bedside, ARecordsViewSaysWhatOtherRecordsHaveMadeOfIt) {
  const Chart chart = chart_of_inputs({"update-result.1", "update-result.2", "b1", "b2"});
  const ChartPresenter presenter(chart);
  const auto remarks = [&](const std::string& record) {
    Texts all;
    for (const auto& [position, remark] : presenter.remarks_on(record)) all.push_back(remark.text);
    return all;
  };
  EXPECT_THAT(remarks("h1:1"), ElementsAre(testing::AllOf(HasSubstr("Changed since (h1:2)"), HasSubstr("4.1"))));
  EXPECT_THAT(remarks("h1:2"), IsEmpty());
  EXPECT_THAT(remarks("h1:3"), ElementsAre(HasSubstr("Do not rely on this")));
}

TEST(Bedside, KeywordsDoNotPassForWhatIsInForce) {
  const Resources record(bundle({allergy("'code':{'text':'No known allergy'}"), medicine("Statement", "Warfarin", "'status':'stopped'")}));
  EXPECT_THAT(keywords_of(entries_of(record, Formatter(Language::english), today)), ElementsAre("(stopped) Warfarin"));
}

TEST(Bedside, AnUpdateThatNamesItsEarlierVersionNeedsNoId) {
  const std::string codeine = "'code':{'text':'Codeine'}";
  const auto voided = [&](const std::string& earlier) {
    ChartInput made =
        chart_input({bundle({allergy(codeine)}),
                     bundle({allergy(codeine + ",'id':'served','verificationStatus':{'coding':[{'code':'entered-in-error'}]}," +
                                     "'meta':{'tag':[{'system':'caduceus:updates','code':'" + earlier + "'}]}")})});
    made.sources[0].id = "first";
    return texts(chart_of(std::move(made)), Section::allergies);
  };
  EXPECT_THAT(voided("first/0"), IsEmpty());
  EXPECT_THAT(voided("first/1"), ElementsAre("Codeine"));
  EXPECT_THAT(voided("other/0"), ElementsAre("Codeine"));
}

TEST(Bedside, TheKeywordsOfUnreadRecordsAreAmongTheGaps) {
  ChartInput made = chart_input({bundle({}), bundle({}), bundle({})});
  made.sources[0].keywords = {"Read already"};
  made.sources[1].keywords = {"Iodinated contrast", "Asthma"};
  made.sources[2].keywords = {"Do not resuscitate", "Asthma"};
  made.sources[1].content = made.sources[2].content = Content::not_fetched;
  const Chart chart = chart_of(std::move(made));
  EXPECT_THAT(ChartPresenter(chart).gaps(), Contains("Unread records mention: Iodinated contrast; Do not resuscitate; Asthma."));
}

TEST(Bedside, ARecordThatOnlyTheIndexNamesIsGivenByItsUrgentTopics) {
  ChartInput made = chart_input({bundle({}), bundle({})});
  made.language = Language::chinese;
  made.sources[0].keywords = {"allergies", "medicines", "problems"};
  made.sources[1].keywords = {"results"};
  for (Source& source : made.sources) {
    source.title.clear();
    source.content = Content::not_fetched;
  }
  const Chart chart = chart_of(std::move(made));
  const ChartPresenter presenter(chart);
  EXPECT_THAT(presenter.unread_allergies(), ElementsAre("过敏"));
  EXPECT_THAT(presenter.unread_keywords(), ElementsAre("用药"));
}

TEST(Bedside, EveryAllergyOfAnUnreadRecordIsNamedAsOne) {
  constexpr std::size_t count = 20;
  ChartInput made = chart_input(std::vector<Written>(count, bundle({})));
  for (std::size_t i = 0; i < count; ++i) {
    const std::string record = bundle({allergy("'code':{'text':'Drug " + std::to_string(i) + "'}"), condition("'code':{'text':'Gout'}")});
    made.sources[i].keywords = keywords_of(chart_from({record}).entries);
    made.sources[i].content = Content::not_fetched;
  }
  const Chart chart = chart_of(std::move(made));
  const ChartPresenter presenter(chart);
  EXPECT_THAT(presenter.unread_allergies(), testing::AllOf(testing::SizeIs(count), Contains("Allergy: Drug 19")));
  EXPECT_THAT(presenter.unread_keywords(), ElementsAre("Gout"));
  EXPECT_EQ(presenter.empty_text(Section::allergies), "Not known: some records are unread.");
}

TEST(Bedside, AnEmptyListIsUnknownWhileRecordsAreAwaited) {
  const auto empty_texts = [](SourceReason reason, Content second = Content::fhir) {
    ChartInput made = chart_input({bundle({}), bundle({})});
    made.coverage.findings.push_back({reason});
    made.sources[1].content = second;
    const Chart chart = chart_of(std::move(made));
    const ChartPresenter presenter(chart);
    return Texts{presenter.empty_text(Section::allergies), presenter.empty_text(Section::medicines),
                 presenter.empty_text(Section::problems)};
  };
  const Texts unknown(3, "Not known: some records are unread.");
  for (const SourceReason reason : {SourceReason::urgent_loading, SourceReason::index_loading, SourceReason::not_listed})
    EXPECT_EQ(empty_texts(reason), unknown);
  EXPECT_EQ(empty_texts(SourceReason::none, Content::not_fetched), unknown);
  EXPECT_THAT(empty_texts(SourceReason::consent_fixed), testing::Each(testing::StartsWith("Nothing was found")));
}

TEST(Bedside, LeavingOutAStopOrAnAllergyHasNamedEffects) {
  const auto warfarin = [](const std::string& status) {
    return resource("MedicationRequest",
                    "'id':'w','intent':'order','medicationCodeableConcept':{'text':'Warfarin'},'status':'" + status + "'");
  };
  const Written order = bundle({warfarin("active")}),
                stop = bundle({warfarin("stopped"), allergy("'code':{'text':'Latex'}"), condition("'code':{'text':'Stroke'}")});
  const Chart whole = chart_from({order, stop});
  EXPECT_THAT(effects_of_leaving_out(whole, chart_from({order})),
              ElementsAre("Doctors would take this to be true now, although it is not: Medicines (Warfarin).",
                          "The summary for doctors would lack: Allergies (Latex); Problems (Stroke)."));
  EXPECT_THAT(effects_of_leaving_out(whole, chart_from({stop})), IsEmpty());
  const Written aspirin = medicine("Statement", "Aspirin", "'status':'active','dosage':[{'text':'daily since the stroke'}]");
  EXPECT_THAT(effects_of_leaving_out(chart_from({aspirin, stop}), chart_from({aspirin})),
              Contains("Doctors could still read of this in other records: Stroke (h1:1)."));
}

}  // namespace
}  // namespace caduceus::clinical
