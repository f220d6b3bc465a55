// Tests the table of docs/protocol.md §17, "What a grant covers", as a reader and the patient see it.
#include "core/roles/hospital/consent/coverage.h"

#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/records/intake.h"
#include "core/roles/records/record_origin.h"
#include "test/catalogue_tables.h"

namespace caduceus::roles {
namespace {

struct CoverageTest : testing::Test, CatalogueTables {
  using Why = HeldBackReason;

  static constexpr clinical::Topics only_results = bit_of(clinical::Topic::results);
  static std::string taken_for(const std::string& name, const std::string& reason, const std::string& more = "") {
    return taking(name, "active", more + "'reasonCode':[{'text':'" + reason + "'}],");
  }
  static std::string no_allergy() { return clinical::allergy(clinical::coded("code", "716186003", "No known allergy") + "'id':'n'"); }
};

TEST_F(CoverageTest, LaterRecordsOfTheTopicsFollowAndOldOnesDoNot) {
  const auto warfarin = write(taking("Warfarin"));
  write(no_allergy());
  unticked.push_back({{2, 1}, {}});
  grant({{1, 1}});
  store({allergy_to("Penicillin"), taking("Warfarin", "stopped", tag("ends", warfarin)), "A letter"});
  EXPECT_EQ(states(), "x-xx-");
  EXPECT_TRUE(reasons().empty());
  EXPECT_EQ(held_back(step, policy, now)->added.items, (std::vector<RecordPlace>{{3, 1}, {3, 2}}));
}

TEST_F(CoverageTest, AGrantThatDoesNotFollowCoversOnlyVersions) {
  const auto first = write(result("Potassium"));
  const auto aspirin = write(taking("Aspirin"));
  write(problem("Gout"));
  grant({{1, 1}, {2, 1}}, 0);
  EXPECT_EQ(states(), "xx-");
  EXPECT_EQ(bodies_read, 0U);
  const auto second = correct(first, result("Sodium"));
  write(taking("Aspirin", "stopped", tag("updates", aspirin)));
  write(clinical::bundle({taking("Aspirin", "stopped", tag("updates", aspirin)), problem("Ulcer")}));
  EXPECT_EQ(states(), "cx-xx-");
  EXPECT_EQ(listed.at({1, 1}).corrected_by, second);
  EXPECT_EQ(listed.at({4, 1}).earlier.items, std::vector{first});
  withdraw(second);
  EXPECT_EQ(states(), "wx-wx-n");
}

TEST_F(CoverageTest, OnlyVersionsAndReleasedRecordsCanBeDecryptedBeyondAFixedChoice) {
  const auto chosen = write(result("Potassium"));
  const auto old = write(problem("Gout"));
  grant({{1, 1}}, 0);
  correct(correct(chosen, result("Sodium")), result("Zinc"));
  correct(old, problem("Ulcer"));
  write(allergy_to("Penicillin"));
  EXPECT_EQ(states(), "c-cx--");
  EXPECT_EQ(decryptable(), "x-xx--");
  choose(released_subject(policy_hash(policy), old));
  EXPECT_EQ(decryptable(), "xxxxx-");
}

TEST_F(CoverageTest, UnderAGrantThatFollowsOnlyTheCoverageCheckKeepsALaterRecordBack) {
  write(problem("Gout"));
  grant({});
  write(problem("HIV", label()));
  EXPECT_EQ(states(), "--");
  EXPECT_EQ(decryptable(), "-x");
}

TEST_F(CoverageTest, ACorrectionOfAWithheldRecordCannotBeDecrypted) {
  const auto withheld = write(problem("HIV")), chosen = write(result("Iron"));
  unticked.push_back({{1, 1}, {}});
  grant({{2, 1}}, clinical::all_topics);
  const Identity clinic = std::exchange(author, licence.doctor);
  const auto second = correct(withheld, problem("Gout"));
  author = clinic;
  withdraw(correct(second, problem("Asthma")));
  correct(chosen, result("Zinc"));
  EXPECT_EQ(states(), "-c---x");
  EXPECT_EQ(decryptable(), "-x---x");
  choose(released_subject(policy_hash(policy), second));
  EXPECT_EQ(decryptable(), "-xxxxx");
}

TEST_F(CoverageTest, AVersionThatGainsALabelIsNotEvenNamed) {
  const auto plain = write(result("Potassium"));
  const auto labelled = write(result("CD4", label()));
  grant({{1, 1}, {2, 1}});
  const auto held = correct(plain, result("Potassium", label()));
  correct(labelled, result("CD8", label()));
  EXPECT_EQ(states(), "cc-x");
  EXPECT_FALSE(listed.at({1, 1}).corrected_by);
  EXPECT_EQ(reasons(), std::vector{Why::labelled});
  choose(released_subject(policy_hash(policy), held));
  EXPECT_EQ(states(), "ccxx");
}

TEST_F(CoverageTest, ACorrectionIsJudgedByWhatItsPredecessorWas) {
  const auto old = write(result("Iron"));
  grant({});
  correct(correct(old, result("Ferritin")), result("Zinc"));
  correct(write("A letter"), taking("Aspirin"));
  const auto erased = write(result("Potassium"));
  correct(erased, result("Sodium"));
  EXPECT_EQ(states(), "----xcx");
  erase(erased);
  EXPECT_EQ(states(), "----xex");
  EXPECT_EQ(encode(step.get(record_facts, {patient, {6, 1}}).value()), encode(clinical::RecordFacts{}));
  EXPECT_FALSE(step.get(record_digests, erased));
  EXPECT_EQ(reasons(), std::vector(2, Why::corrects_unshared));
}

TEST_F(CoverageTest, AHiddenProblemStaysHiddenAndRemovesNothingEarlier) {
  grant({}, clinical::all_topics);
  const auto order = write("HIV test ordered");
  const auto other = write("Blood taken");
  store({"Known to have Kaposi sarcoma", clinical::bundle({problem("HIV"), problem("Kaposi sarcoma")}), problem("HIV", label())});
  write(problem("HIV"));
  write("Shivers");
  EXPECT_EQ(states(), "xx----x");
  correct(order, "HIV test ordered today");
  correct(other, "Blood taken for HIV");
  EXPECT_EQ(states(), "cc----xx-");
}

TEST_F(CoverageTest, ErasingAWithheldRecordReleasesNothing) {
  grant({}, clinical::all_topics);
  const auto diagnosis = write(problem("HIV", label()));
  const auto letter = write("Known to have HIV");
  correct(diagnosis, problem("AIDS"));
  erase(diagnosis);
  EXPECT_EQ(states(), "---");
  choose(released_subject(policy_hash(policy), letter));
  EXPECT_EQ(states(), "-x-");
}

TEST_F(CoverageTest, AnErasureBeforeTheTermsComeFreesNothingAndKeepsOnlyWhatOthersName) {
  const auto diagnosis = write(clinical::bundle({problem("HIV"), problem("Syphilis"), taking("Dolutegravir")}));
  unticked.push_back({{1, 1}, {}});
  grant({}, clinical::all_topics);
  step.erase(known_rights, {patient, right});
  step.erase(granted_terms, right);
  const auto letter = write("Known to have HIV"), repeat = write(taking("Dolutegravir"));
  write("Sprained ankle");
  erase(diagnosis);
  ASSERT_TRUE(show());
  EXPECT_EQ(states(), "---x");
  const auto left = [&] { return step.get(record_facts, {patient, {1, 1}}).value(); };
  EXPECT_EQ(as_text(encode(left())).find("syphilis"), std::string::npos);
  erase(letter);
  erase(repeat);
  EXPECT_EQ(encode(left()), encode(clinical::RecordFacts{}));
}

TEST_F(CoverageTest, AHiddenRecordThatComesAgainStaysOutOfEmergenciesWithItsCorrections) {
  const std::string lithium = taking("Lithium");
  const auto in_emergency = [&] {
    EXPECT_TRUE(analyse());
    const FileCover cover = cover_file(step, PatientFile(step, hospital, patient), {{}, patient, now, KnownEmergency{}});
    std::string all;
    for (const RecordCover& one : cover.records) all += one.is_in ? 'x' : '-';
    return all;
  };
  write(lithium);
  choose(excluded_content_subject(record_digest(as_bytes(lithium))));
  const auto copy = write(lithium);
  correct(copy, taking("Lithium 400 mg"));
  write(taking("Aspirin"));
  EXPECT_EQ(in_emergency(), "x--x");
  erase(copy);
  EXPECT_EQ(in_emergency(), "x--x");
  choose(excluded_content_subject(record_digest(as_bytes(lithium))), false);
  EXPECT_EQ(in_emergency(), "xxxx");
}

TEST_F(CoverageTest, APlainFileIsJudgedAsAChartReadsIt) {
  write(no_allergy());
  grant({{1, 1}}, only_results);
  store({"MSH|allergy", "MSH|diagnosis", result("HIV viral load")});
  const std::map<std::string, std::string> readings{{"MSH|allergy", allergy_to("Latex")}, {"MSH|diagnosis", problem("HIV", label())}};
  const auto read = [&](const FileRecord& record) { return SecretBytes(as_bytes(bodies.at(record.body))); };
  const auto reading = [&](const std::string& stored) { return readings.contains(stored) ? readings.at(stored) : stored; };
  FileAnalysis analysis(step, hospital, patient, now);
  while (!analysis.is_done()) ASSERT_TRUE(analysis.advance(read, reading));
  analysis.keep(step);
  EXPECT_EQ(states(), "xx--");
  EXPECT_EQ(reasons(), (std::vector{Why::labelled, Why::hidden_problem}));
}

TEST_F(CoverageTest, AnOperationOrImplantFollowsByDefault) {
  grant({}, clinical::topics_to_follow(clinical::summary_topics));
  write(clinical::resource("Procedure", "'status':'completed','code':{'text':'Splenectomy'}"));
  write(clinical::resource("DeviceUseStatement", "'status':'active','device':{'display':'Pacemaker'}"));
  EXPECT_EQ(states(), "xx");
  EXPECT_EQ(clinical::topics_to_follow(only_results), only_results);
}

TEST_F(CoverageTest, ASummaryFollowsNewLettersAndProposesNoOldOnes) {
  const clinical::Topics summary = clinical::topics_to_follow(0);
  write("An old letter");
  grant({}, clinical::with_documents(summary));
  write("Stop digoxin");
  write(
      clinical::resource("DiagnosticReport", "'status':'final','code':{'text':'CT'},'presentedForm':[{'contentType':'application/pdf'}]"));
  EXPECT_EQ(states(), "-xx");
  EXPECT_EQ(clinical::topics_to_propose(open.terms.topics), summary);
  EXPECT_EQ(clinical::topics_to_propose(clinical::all_topics), clinical::all_topics);
  EXPECT_EQ(clinical::with_documents(only_results), only_results);
}

TEST_F(CoverageTest, TheReasonOfAWithheldMedicineIsHiddenWithoutADiagnosis) {
  write(clinical::bundle({taken_for("Efavirenz", "HIV", label()), taken_for("Codeine", "Pain"), taken_for("Ramipril", "Hypertension")}));
  write(taken_for("Amlodipine", "hypertension"));
  grant({{2, 1}}, clinical::all_topics);
  write(clinical::bundle({taken_for("Dolutegravir", "HIV infection"), taken_for("Colchicine", "Gout")}));
  write(taking("Dolutegravir 50 mg"));
  write("Known to have HIV");
  store({taken_for("Naproxen", "Gout"), taken_for("Morphine", "Pain"), taken_for("Losartan", "Hypertension")});
  write(allergy_to("Abacavir", "'note':[{'text':'given for HIV'}],"));
  EXPECT_EQ(states(), "-x---xxxx");
  EXPECT_EQ(reasons(), (std::vector{Why::hidden_problem, Why::updates_withheld, Why::hidden_problem}));
}

TEST_F(CoverageTest, ARepeatHasTheSameIngredientAndUse) {
  const auto is_repeat = [](const std::string& withheld, const std::string& later) {
    CatalogueTables file;
    file.write(withheld.starts_with('{') ? withheld : taking(withheld));
    file.unticked.push_back({{1, 1}, {}});
    file.grant({});
    file.write(later.starts_with('{') ? later : taking(later));
    return file.states() == "--";
  };
  const auto coded = [](const std::string& code, const std::string& name) {
    return clinical::resource("MedicationStatement", clinical::coded("medicationCodeableConcept", code, name) + "'status':'active'");
  };
  EXPECT_TRUE(is_repeat("Hydrocortisone 1% cream", "Hydrocortisone ointment"));
  EXPECT_TRUE(is_repeat("24 HR Quetiapine 50 MG Oral Tablet", "quetiapine fumarate 100 mg"));
  EXPECT_TRUE(is_repeat("Dolutegravir", "Abacavir 600 MG / Dolutegravir 50 MG"));
  EXPECT_TRUE(is_repeat("Emtricitabine/tenofovir", "Tenofovir 245 mg"));
  EXPECT_TRUE(is_repeat("富马酸喹硫平片", "喹硫平缓释片"));
  EXPECT_TRUE(is_repeat(coded("713464000", "Tivicay"), coded("713464000", "Dolutegravir")));
  EXPECT_TRUE(is_repeat("Methadone", clinical::medicine("Administration", "Methadone", "'status':'completed'")));
  EXPECT_FALSE(is_repeat("Warfarin", taking("Warfarin", "stopped"))) << "the reader may have it from another hospital";
  EXPECT_FALSE(is_repeat(coded("196421000000109", "Lithium"), coded("196421000000109", "Tacrolimus")));
  EXPECT_FALSE(is_repeat("Hydrocortisone 1% cream", "Hydrocortisone 10 mg tablets"));
  EXPECT_FALSE(is_repeat(coded("396458002", "Hydrocortisone cream"), coded("396458002", "Hydrocortisone")));
  EXPECT_FALSE(is_repeat(taking("Tacrolimus", "active", "'dosage':[{'route':{'text':'Topical'}}],"), "Tacrolimus"));
  EXPECT_FALSE(is_repeat("氢化可的松乳膏", "氢化可的松片"));
  EXPECT_FALSE(is_repeat("富马酸喹硫平片", "富马酸比索洛尔片"));
  EXPECT_FALSE(is_repeat("Product containing lithium", "Product containing warfarin"));
  EXPECT_FALSE(is_repeat("Sodium valproate", "Sodium chloride"));
  EXPECT_FALSE(is_repeat("Risperidone 25 mg/vial powder and solvent", "Glucagon 1 mg/vial powder and solvent"));
  EXPECT_FALSE(is_repeat(coded("713464000", ""), coded("372756006", "")));
}

TEST_F(CoverageTest, ImportedHistoryMarksADenialAndStaysBack) {
  write(no_allergy());
  grant({{1, 1}});
  author = service_signer(RecordOrigin::system, {});
  step.put(imported_records, write(allergy_to("Clozapine")), Byte{1});
  EXPECT_EQ(states(), "x-");
  EXPECT_EQ(reasons(), std::vector{Why::history});
  EXPECT_EQ(listed.at({1, 1}).outdated.items.size(), 1U);
}

TEST_F(CoverageTest, ARepeatOfAMedicineThatOnlyWithheldRecordsHaveIsHeldBack) {
  write(clinical::bundle({taking("Dolutegravir 50 mg"), taking("Warfarin")}));
  write(taking("Warfarin"));
  unticked.push_back({{1, 1}, {}});
  grant({{2, 1}});
  const auto repeat = write(clinical::bundle({taking("dolutegravir 25 mg"), taking("Aspirin")}));
  write(taking("Dolutegravir", "stopped", tag("ends", repeat)));
  store({taking("Warfarin 3 mg"), taking("Aspirin")});
  write(taking("Aspirin", "active", label()));
  write(taking("Aspirin 75 mg"));
  write(clinical::bundle({allergy_to("Penicillin"), taking("Dolutegravir")}));
  EXPECT_EQ(states(), "-x--xx-xx");
  EXPECT_EQ(reasons(), (std::vector{Why::updates_withheld, Why::updates_withheld, Why::labelled}));
}

struct GuessingTest : CoverageTest {
  static std::string unseen() { return "'meta':{'security':[{'code':'NOPAT'}]},"; }
  TransactionHash as_reader(const std::function<TransactionHash()>& writing) {
    const Identity clinic = std::exchange(author, licence.doctor);
    const TransactionHash htxm = writing();
    author = clinic;
    return htxm;
  }
  TransactionHash guess(const std::string& text) {
    return as_reader([&] { return write(text); });
  }
  void write_secrets() { write(clinical::bundle({problem("HIV infection", label()), taking("Dolutegravir", "active", label())})); }
};

TEST_F(GuessingTest, NeitherARightNorAWrongGuessIsListed) {
  write_secrets();
  grant({}, clinical::all_topics);
  for (const std::string& text : {problem("HIV infection"), problem("Hepatitis C"), taking("Dolutegravir"), taking("Lithium")}) guess(text);
  EXPECT_EQ(states(), "-----");
  EXPECT_TRUE(reasons().empty());
}

TEST_F(GuessingTest, CorrectionsOfChosenRecordsAnswerNoGuess) {
  write_secrets();
  const auto first = guess(problem("Gout")), second = guess(problem("Acne"));
  grant({{2, 1}, {3, 1}}, 0);
  as_reader([&] { return correct(first, problem("HIV infection")); });
  as_reader([&] { return correct(second, problem("Hepatitis C")); });
  EXPECT_EQ(states(), "-cc--");
  EXPECT_FALSE(listed.at({2, 1}).corrected_by || listed.at({3, 1}).corrected_by);
}

TEST_F(GuessingTest, AReadersRecordNeitherSharesNorHidesANameAndMarksNothing) {
  write_secrets();
  const auto aspirin = write(taking("Aspirin"));
  grant({{2, 1}}, clinical::all_topics);
  guess(clinical::bundle({allergy_to("Latex"), taking("Dolutegravir")}));
  guess(problem("Gout", label()));
  guess(taking("Aspirin", "stopped", tag("ends", aspirin)));
  write(taking("Dolutegravir"));
  write(problem("Gout"));
  EXPECT_EQ(states(), "-x----x");
  EXPECT_TRUE(listed.at({2, 1}).outdated.items.empty());
}

TEST_F(GuessingTest, AGuessDoesNotTurnAnotherRecordsWordsIntoASharedReason) {
  grant({}, clinical::all_topics);
  guess(problem("HIV"));
  write("HIV test ordered");
  write(taken_for("Efavirenz", "HIV", label()));
  write("Seen for HIV");
  EXPECT_EQ(states(), "-x--");
}

TEST_F(GuessingTest, ThePatientsChoiceAboutTheReadersRecordCounts) {
  guess(problem("Depression"));
  unticked.push_back({{1, 1}, {}});
  grant({}, clinical::all_topics);
  write(problem("Depression"));
  EXPECT_EQ(states(), "--");
}

TEST_F(GuessingTest, AChosenGuessFreesNoRepeat) {
  write_secrets();
  guess(clinical::bundle({problem("HIV infection"), taking("Dolutegravir")}));
  grant({{2, 1}}, clinical::all_topics);
  write(problem("HIV infection"));
  write(taking("Dolutegravir"));
  EXPECT_EQ(states(), "-x--");
}

TEST_F(GuessingTest, ARecordOutsideThePatientsChartSharesNoName) {
  grant({}, clinical::all_topics);
  write(clinical::bundle({allergy_to("Latex", unseen()), taking("Dolutegravir", "active", unseen())}));
  withdraw(write(clinical::bundle({allergy_to("Nuts"), taking("Dolutegravir")})));
  write_secrets();
  write(taking("Dolutegravir"));
  EXPECT_EQ(states(), "xwn--");
}

TEST_F(GuessingTest, AnAllergyDoesNotFreeTheWithheldMedicineBesideIt) {
  write_secrets();
  grant({}, clinical::all_topics);
  write(clinical::bundle({allergy_to("Latex"), taking("Dolutegravir")}));
  write(taking("Dolutegravir"));
  EXPECT_EQ(states(), "-x-");
}

TEST_F(GuessingTest, AHeldRecordBringsInOnlyItsCorrections) {
  grant({}, bit_of(clinical::Topic::allergies));
  const auto held = write(clinical::bundle({taking("Lithium", "active", unseen()), allergy_to("Latex", unseen())}));
  write(taking("Lithium", "stopped", tag("updates", held)));
  correct(held, taking("Aspirin"));
  EXPECT_EQ(states(), "c-x");
}

TEST_F(CoverageTest, ACorrectionComesWithItsEarlierVersionsOnTheSmallestPage) {
  correct(correct(write(allergy_to("Latex")), allergy_to("Nuts")), allergy_to("Penicillin"));
  write(result("Iron"));
  ASSERT_TRUE(analyse());
  unlock();
  page_size = 1;
  EXPECT_EQ(ask().value().waiting, 1U);
  EXPECT_EQ(listed.size(), 3U);
}

TEST_F(CoverageTest, AChosenDiagnosisIsNotHidden) {
  store({problem("Asthma"), problem("Asthma", label())});
  grant({{1, 1}});
  write(taking("Salbutamol", "active", "'note':[{'text':'for asthma'}],"));
  EXPECT_EQ(states(), "x-x");
}

TEST_F(CoverageTest, UpdatesAndCopiesOfAWithheldRecordAreHeldBack) {
  const std::string lithium = taking("Lithium"), iron = result("Iron");
  const auto first = write(lithium);
  write(taking("Sertraline", "active", "'id':'s',"));
  unticked = {{{1, 1}, record_digest(as_bytes(lithium))}, {{2, 1}, {}}};
  grant({});
  choose(taken_back_subject(licence.doctor, record_digest(as_bytes(iron))));
  choose(excluded_content_subject(record_digest(as_bytes("A letter"))));
  store({taking("Lithium", "stopped", tag("ends", first)), taking("Sertraline", "stopped", "'id':'s',"), lithium, iron, "A letter"});
  write(taking("Aspirin", "active", "'id':'s',"));
  EXPECT_EQ(states(), "-------x");
  EXPECT_EQ(reasons(), (std::vector{Why::updates_withheld, Why::updates_withheld, Why::withheld, Why::withheld, Why::excluded}));
}

TEST_F(CoverageTest, AnUpdateOfAnotherTopicFollowsWheneverTheReaderLooks) {
  const std::string ward =
      "'intent':'order','status':'active','encounter':{'reference':'Encounter/e'},'category':[{'coding':[{'code':'inpatient'}]}]";
  store({no_allergy(), taking("Warfarin"), clinical::medicine("Request", "Heparin", ward)});
  grant({{1, 1}, {1, 2}, {1, 3}}, only_results);
  write(allergy_to("Penicillin", "'criticality':'high',"));
  write(allergy_to("Latex"));
  write(taking("Warfarin", "stopped"));
  write(taking("Warfarin", "stopped", label()));
  write(taking("Aspirin"));
  write(clinical::resource("Encounter", "'id':'e','status':'finished','class':{'code':'IMP'}"));
  EXPECT_EQ(states(), "xxxxxx--x");
}

TEST_F(CoverageTest, HistoryUploadsAndUnreadableRecordsAreHeldBack) {
  grant({}, clinical::all_topics);
  store({problem("Gout", "'recordedDate':'2019',"), problem("Asthma", "'onsetDateTime':'2001',"), "{ broken"});
  author = service_signer(RecordOrigin::system, {});
  for (const char* const date : {"", "'recordedDate':'2026-12-26',", "'recordedDate':'2026-12-27',"})
    step.put(imported_records, write(allergy_to("Latex", date)), Byte{1});
  now = Time(now.value() - day);
  write(result("Iron"));
  now = now + day;
  author = service_signer(RecordOrigin::patient, {});
  write("An old letter");
  author = desk();
  write("A notice");
  EXPECT_EQ(states(), "-x---x---");
  EXPECT_EQ(reasons(), (std::vector{Why::history, Why::unreadable, Why::history, Why::history, Why::history, Why::uploaded}));
  EXPECT_EQ(ask()->unreadable, 1U);
}

TEST_F(CoverageTest, AHospitalThatLostTheCursorTakesItsFeedsForHistory) {
  open.withheld.after = RecordPlace{5, 1};
  grant({});
  step.put(batches_before_restore, Byte{0}, std::uint32_t{100});
  write(result("Iron"));
  author = service_signer(RecordOrigin::system, {});
  store({result("Zinc"), result("Sodium", "'issued':'2026-12-27T12:00:00Z',")});
  EXPECT_EQ(states(), "x-x");
}

TEST_F(CoverageTest, AnExclusionHoldsBackVersionsOnlyIfItIsNewerThanTheGrant) {
  const auto before = write(result("Iron")), after = write(result("Zinc"));
  choose(before);
  grant({{1, 1}, {2, 1}});
  choose(after);
  correct(before, result("Ferritin"));
  correct(after, result("Copper"));
  EXPECT_EQ(states(), "ccx-");
}

TEST_F(CoverageTest, AStopThatIsHeldBackMarksItsEntryHereAndElsewhere) {
  const auto warfarin = write(taking("Warfarin"));
  grant({{1, 1}});
  const auto fillers = ask()->outdated_tags.items;
  const CatalogueCursor before = cursor;
  write(problem("HIV", label()));
  EXPECT_EQ(ask()->outdated_tags.items, fillers);
  write(taking("Aspirin", "stopped", tag("ends", {7}, true)));
  const auto tags = ask()->outdated_tags.items;
  EXPECT_EQ(cursor, before);
  EXPECT_EQ(tags.size(), 16U);
  EXPECT_THAT(tags, testing::Contains(outdated_tag(policy_hash(policy), to_hex(TransactionHash{7}) + "/0")));

  const auto stop = write(taking("Warfarin", "stopped", tag("ends", warfarin, true)));
  EXPECT_THAT(ask()->items.items.at(0).outdated.items, testing::ElementsAre(0U));
  correct(warfarin, clinical::bundle({result("INR"), taking("Warfarin")}));
  EXPECT_THAT(ask()->items.items.at(0).outdated.items, testing::ElementsAre(1U)) << "the correction has it in another position";
  withdraw(stop);
  EXPECT_TRUE(ask()->items.items.at(0).outdated.items.empty());
}

TEST_F(CoverageTest, ANewResultIsTheOnlyRecordThatIsRead) {
  write(taking("Warfarin"));
  grant({{1, 1}});
  int year = 1000;
  const auto measure = [&] {
    const std::string own = "'id':'" + std::to_string(++year) + "','encounter':{'reference':'Encounter/e'},";
    write(result("Sodium", own + "'effectiveDateTime':'" + std::to_string(year + 900) + "',"));
  };
  for (const std::size_t size : {10U, 100U}) {
    bodies_read = 0;
    for (std::size_t i = 0; i < size; ++i) measure();
    EXPECT_EQ(states().find('-'), std::string::npos);
    EXPECT_LE(std::exchange(bodies_read, 0), size + 1);
    measure();
    EXPECT_EQ(ask()->items.items.size(), 2U) << "it, and the result that is no longer the latest";
    EXPECT_EQ(bodies_read, 1U);
  }
}

TEST_F(CoverageTest, AFaultOfTheStoreDecidesNothing) {
  grant({});
  write(allergy_to("Latex"));
  const auto kept = std::exchange(bodies, {});
  EXPECT_EQ(ask().error(), Reject::hospital_busy);
  EXPECT_EQ(check_covered(step, policy, {{{1, 1}}}).error(), Reject::grant_records);
  bodies = kept;
  EXPECT_EQ(states(), "x");
}

struct SecondTermsTest : CoverageTest {
  SecondTermsTest() { open.terms.set_version_2(); }

  // Unlike label(), it makes no record of a system confidential.
  static std::string sensitive() { return "'meta':{'security':[{'code':'PSY'}]},"; }
  TransactionHash imported(const std::string& text) {
    author = service_signer(RecordOrigin::system, {});
    const TransactionHash htxm = write(text);
    step.put(imported_records, htxm, Byte{1});
    return htxm;
  }
  bool history_waits() { return ask()->hold_gaps.has_unseen; }
  std::vector<std::uint32_t> marks_of(const RecordPlace& place) {
    static_cast<void>(states());
    return listed.at(place).outdated.items;
  }
};

TEST_F(SecondTermsTest, ARecordWithOnlyAllergiesOrAlertsIsNoHistory) {
  write(no_allergy());
  grant({{1, 1}});
  imported(clinical::bundle({clinical::resource("Encounter", "'id':'e','status':'finished'"), allergy_to("Penicillin")}));
  imported(clinical::resource("Flag", "'status':'active','code':{'text':'Difficult airway'}"));
  EXPECT_EQ(states(), "xxx");
  EXPECT_FALSE(history_waits());
  imported(allergy_to("Abacavir", sensitive()));
  imported(clinical::bundle({allergy_to("Latex"), taking("Warfarin")}));
  EXPECT_EQ(states(), "xxx--");
  EXPECT_EQ(reasons(), (std::vector{Why::labelled, Why::history}));
}

TEST_F(SecondTermsTest, AnAlertOfAClosedHospitalWaitsSinceThePatientMayHaveWithheldItThere) {
  grant({});
  const Identity successor = std::exchange(hospital, {Role::hospital, {"h3"}, 1});
  imported(clinical::resource("Flag", "'status':'active','code':{'text':'Violent partner'}"));
  hospital = successor;
  EXPECT_EQ(states(), "-");
  EXPECT_TRUE(history_waits());
}

TEST_F(SecondTermsTest, AMovedAlertWaitsAndCannotBeDecrypted) {
  grant({});
  const auto alert = write(clinical::resource("Flag", "'status':'active','code':{'text':'Hepatitis C carrier'}"));
  write(problem("HIV", sensitive()));
  for (const std::uint32_t batch : {1U, 2U}) step.put(moved_batches, {patient, batch}, Byte{1});
  correct(alert, allergy_to("Latex"));
  write(allergy_to("Nuts"));
  EXPECT_EQ(states(), "---x");
  EXPECT_EQ(reasons(), (std::vector{Why::history, Why::labelled, Why::corrects_unshared}));
  EXPECT_TRUE(history_waits());
  EXPECT_EQ(decryptable(), "---x");
  choose(released_subject(policy_hash(policy), alert));
  EXPECT_EQ(states(), "c-xx");
}

TEST_F(SecondTermsTest, AMovedUpdateMarksItsEntryAndAMoveBeforeTheGrantChangesNothing) {
  const auto warfarin = write(taking("Warfarin")), iron = write(result("Iron"));
  for (const std::uint32_t batch : {1U, 2U, 3U}) step.put(moved_batches, {patient, batch}, Byte{1});
  grant({{1, 1}, {2, 1}}, 0);
  write(taking("Warfarin", "stopped", tag("updates", warfarin)));
  correct(iron, result("Ferritin"));
  EXPECT_EQ(states(), "xc-x");
  EXPECT_THAT(marks_of({1, 1}), testing::ElementsAre(0U));
  EXPECT_FALSE(history_waits()) << "no wallet offers history under a grant that does not follow";
}

TEST_F(SecondTermsTest, TheWalletCanMarkAnEntry) {
  const auto both = write(clinical::bundle({taking("Warfarin"), taking("Aspirin")}));
  grant({{1, 1}}, 0);
  choose(outdated_subject(both, 1));
  EXPECT_THAT(marks_of({1, 1}), testing::IsEmpty());
  choose(outdated_subject(both));
  EXPECT_THAT(marks_of({1, 1}), testing::ElementsAre(1U));
  open.terms.salt = {};
  grant({{1, 1}}, 0);
  EXPECT_THAT(marks_of({1, 1}), testing::IsEmpty());
}

TEST_F(SecondTermsTest, AConfidentialRecordLeavesNoMarkOrTagUnderAGrantThatDoesNotFollow) {
  const auto warfarin = write(taking("Warfarin"));
  grant({{1, 1}}, 0);
  ASSERT_EQ(states(), "x");
  const CatalogueCursor before = cursor;
  ASSERT_TRUE(hold_of(step, imported(taking("Warfarin", "stopped", tag("ends", warfarin, true)))).mark.is_confidential);
  EXPECT_TRUE(ask()->outdated_tags.items.empty());
  EXPECT_EQ(cursor, before);
  EXPECT_TRUE(marks_of({1, 1}).empty());
}

TEST_F(SecondTermsTest, HistoryWaitsUntilThePatientHasAnsweredEitherWay) {
  grant({});
  const auto first = imported(taking("Warfarin"));
  EXPECT_TRUE(history_waits());
  choose(released_subject(policy_hash(policy), first));
  EXPECT_FALSE(history_waits());
  const auto second = imported(problem("Gout")), third = imported(problem("Asthma"));
  choose(history_answered_subject(licence.doctor, second));
  choose(history_answered_subject(hospital, third));
  EXPECT_TRUE(history_waits()) << "one answer is for an earlier record, and the other for another reader";
  choose(history_answered_subject(licence.doctor, third));
  correct(second, problem("Pseudogout"));
  EXPECT_FALSE(history_waits());
  EXPECT_EQ(states(), "x---") << "an answer shares nothing";
  const auto fourth = imported(problem("Eczema"));
  EXPECT_TRUE(history_waits());
  withdraw(fourth);
  EXPECT_FALSE(history_waits());
}

TEST_F(SecondTermsTest, NoHeldLabelledOrWithheldRecordDecidesWhetherHistoryWaits) {
  grant({});
  const CatalogueStamp before = ask()->stamp;
  choose(taken_back_subject(licence.doctor, record_digest(as_bytes(taking("Lithium")))));
  imported(taking("Lithium"));
  imported(problem("HIV", sensitive()));
  imported(problem("HIV"));
  imported(result("Biopsy", "'meta':{'security':[{'code':'NOPAT'}]},"));
  choose(imported(taking("Methadone")));
  EXPECT_EQ(ask()->stamp, before);
  EXPECT_TRUE(hold_of(step, imported(taking("Desogestrel", "active", label()))).mark.is_confidential);
  EXPECT_FALSE(history_waits());
  correct(imported(problem("Gout")), problem("Gout", sensitive()));
  EXPECT_TRUE(history_waits());
}

TEST_F(SecondTermsTest, AGrantThatDoesNotFollowMarksWhatHasChangedSince) {
  const auto warfarin = write(taking("Warfarin")), aspirin = write(taking("Aspirin"));
  write(no_allergy());
  write(problem("Gout"));
  grant({{1, 1}, {2, 1}, {3, 1}}, 0);
  EXPECT_TRUE(ask()->outdated_tags.items.empty());
  EXPECT_EQ(bodies_read, 0U);
  write(allergy_to("Latex"));
  EXPECT_TRUE(ask()->outdated_tags.items.empty());
  const auto stop = write(taking("Warfarin", "stopped", tag("ends", warfarin)));
  write(taking("Digoxin", "stopped", tag("ends", {7})));
  author = licence.doctor;
  write(taking("Aspirin", "stopped", tag("ends", aspirin)));
  EXPECT_EQ(states(), "xxx-----");
  EXPECT_THAT(marks_of({1, 1}), testing::ElementsAre(0U));
  EXPECT_THAT(marks_of({2, 1}), testing::IsEmpty()) << "the reader wrote that stop";
  EXPECT_THAT(marks_of({3, 1}), testing::ElementsAre(0U));
  EXPECT_THAT(ask()->outdated_tags.items,
              testing::AllOf(testing::SizeIs(16), testing::Contains(outdated_tag(policy_hash(policy), to_hex(TransactionHash{7}) + "/0"))));
  EXPECT_FALSE(history_waits());
  choose(released_subject(policy_hash(policy), stop));
  EXPECT_THAT(marks_of({1, 1}), testing::IsEmpty());
}

TEST_F(SecondTermsTest, AStopThatThePatientLeftOutMarksItsEntryAndHasNoTag) {
  write(taking("Warfarin", "stopped", tag("ends", write(taking("Warfarin")))));
  unticked.push_back({{2, 1}, {}});
  grant({{1, 1}}, 0);
  EXPECT_THAT(marks_of({1, 1}), testing::ElementsAre(0U));
  EXPECT_TRUE(ask()->outdated_tags.items.empty());
}

struct ThirdTermsTest : SecondTermsTest {
  ThirdTermsTest() { unticked.push_back({catalogue_place, {}}); }
};

TEST_F(ThirdTermsTest, AHiddenMedicinesStopIsHeldBackOnceAllHospitalsHaveTheStopKey) {
  write(taking("Methadone", "active", sensitive()));
  grant({});
  write(clinical::medicine("Request", "Methadone 40 mg", "'intent':'order','status':'stopped'"));
  set_stop_key(false);
  EXPECT_EQ(states(), "-x");
  set_stop_key();
  EXPECT_EQ(states(), "-g");
  EXPECT_THAT(ask()->stop_tags.value().stopped.items, testing::Contains(stop_tag(SecretKey(Bytes32{7}), "systemic|methadone")));
}

TEST_F(ThirdTermsTest, ARecordThatWasChosenForSafetyOpensNoName) {
  write(problem("HIV", sensitive()));
  const auto allergy = write(clinical::bundle({allergy_to("Abacavir"), problem("HIV")}));
  unticked.push_back({{2, 1}, {}});
  grant({{2, 1}});
  write(problem("HIV"));
  EXPECT_EQ(states(), "-x-");
  choose(released_subject(policy_hash(policy), allergy));
  EXPECT_EQ(states(), "-xx");
}

TEST_F(ThirdTermsTest, ARepeatThatTheWalletHidesFromEmergenciesIsJudgedForEachReader) {
  const auto first = write(taking("Sertraline"));
  choose(first);
  grant({{1, 1}});
  const std::string renewal = clinical::bundle({taking("Sertraline 100 mg"), taking("Warfarin")});
  const auto repeat = write(renewal);
  for (const Bytes32& subject : {hidden_as_repeat_subject(repeat), repeat, excluded_content_subject(record_digest(as_bytes(renewal)))})
    choose(subject);
  write(taking("Warfarin"));
  EXPECT_EQ(states(), "xxx");
  choose(taken_back_subject(licence.doctor, first));
  EXPECT_EQ(states(), "ggx");
}

TEST_F(CoverageTest, TermsOfVersionOneMarkNothingAndNameNoHistory) {
  const auto warfarin = write(taking("Warfarin"));
  grant({{1, 1}}, 0);
  write(taking("Warfarin", "stopped", tag("ends", warfarin)));
  EXPECT_TRUE(ask()->outdated_tags.items.empty());
  EXPECT_TRUE(listed.at({1, 1}).outdated.items.empty());
  grant({});
  write(problem("Gout", "'recordedDate':'2019',"));
  EXPECT_FALSE(ask()->hold_gaps.has_unseen);
  EXPECT_EQ(reasons(), std::vector{Why::history});
}

}  // namespace
}  // namespace caduceus::roles
