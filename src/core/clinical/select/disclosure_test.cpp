#include "core/clinical/select/disclosure.h"

#include "core/clinical/read/mentions.h"
#include "core/clinical/select/chart_facts.h"
#include "test/clinical/charts.h"

namespace caduceus::clinical::judging {
namespace {

using enum Standing;

std::string diagnosed(const std::string& name, const std::string& more = "") { return condition(more + "'code':{'text':'" + name + "'}"); }
std::string prescribed(const std::string& name, const std::string& more = "") {
  return medicine("Statement", name, more + "'status':'active'");
}
std::string prescribed_for(const std::string& name, const std::string& reason) {
  return prescribed(name, "'reasonCode':[{'text':'" + reason + "'}],");
}
std::string stopped(const std::string& name, const std::string& more = "") {
  return medicine("Statement", name, more + "'status':'stopped'");
}
std::string allergic_to(const std::string& name, const std::string& more = "") { return allergy(more + "'code':{'text':'" + name + "'}"); }
std::string remark(const std::string& text) {
  return observation("'status':'final','code':{'text':'Remark " + std::to_string(text.size()) + "'},'valueString':'" + text + "'");
}
std::string flagged(const std::string& name) { return resource("Flag", "'status':'active','code':{'text':'" + name + "'}"); }
// Returns the member by which a resource names the first entry of a record.
std::string naming(const std::string& relation, std::size_t record) {
  return "'meta':{'tag':[{'system':'caduceus:" + relation + "','code':'r" + std::to_string(record) + "/0'}]},";
}
std::string hiv_care() { return bundle({diagnosed("HIV infection"), prescribed("Dolutegravir 50 mg")}); }

// Returns "w" for a withheld record, "-" for a repeat, "s" for one that passes for safety, and "x" for any other.
std::string letters_of(const DisclosureJudge& judge, std::size_t count) {
  std::string all;
  for (std::size_t i = 0; i < count; ++i) {
    const Disclosure& one = judge.verdict(i);
    all += one.is_withheld ? 'w' : one.is_repeat ? '-' : one.is_for_safety ? 's' : 'x';
  }
  return all;
}

ChartInput named_input(const std::vector<Written>& written) {
  ChartInput made = chart_input(written);
  for (std::size_t i = 0; i < written.size(); ++i) made.sources[i].id = "r" + std::to_string(i);
  return made;
}

// A hospital's file, in which each record is a batch.
class File {
 public:
  File(const std::vector<Written>& written, const Standings& standings) {
    const ChartInput made = named_input(written);
    for (const Source& source : made.sources) analysed_.push_back({source, static_cast<std::uint32_t>(analysed_.size())});
    FactFinder finder(analysed_, today);
    while (!finder.is_done()) CHECK(finder.advance([&](std::size_t i) { return SecretBytes(as_bytes(written[i].json)); }).has_value());
    analysed_ = finder.records();
    for (std::size_t i = 0; i < analysed_.size(); ++i)
      records.push_back({&*analysed_[i].facts, analysed_[i].source.sequence, i, standings.contains(i) ? standings.at(i) : ordinary});
  }

  [[nodiscard]] std::string verdicts(JudgeOptions options = {}) const {
    return letters_of(DisclosureJudge(records, options), records.size());
  }

  std::vector<JudgedRecord> records;

 private:
  std::vector<AnalysedRecord> analysed_;
};

std::string in_wallet(const Chart& chart, const Standings& standings, JudgeOptions options = {}) {
  const ChartFacts facts(chart);
  options.looks_back = true;
  return letters_of(DisclosureJudge(facts.judged(standings), options), chart.sources.size());
}

// Returns a hospital's verdicts, and expects the same of a wallet.
std::string verdicts(const std::vector<Written>& written, const Standings& standings = as_withheld({0}), JudgeOptions options = {}) {
  const std::string found = File(written, standings).verdicts(options);
  EXPECT_EQ(in_wallet(chart_of(named_input(written)), standings, options), found) << "The wallet disagrees with the hospital.";
  return found;
}

TEST(disclosure, a_name_stays_hidden_until_a_tick) {
  const std::vector<Written> records{hiv_care(),
                                     prescribed("dolutegravir 25 mg"),
                                     diagnosed("HIV infection"),
                                     prescribed("Dolutegravir"),
                                     remark("Known HIV infection"),
                                     prescribed("Aspirin")};
  EXPECT_EQ(verdicts(records, {}), "xxxxxx");
  EXPECT_EQ(verdicts(records), "w----x");
  EXPECT_EQ(verdicts(records, {{0, withheld}, {1, ticked}}), "wx-x-x");
  EXPECT_EQ(verdicts(records, {{0, withheld}, {4, ticked}}), "w-x-xx");
  EXPECT_EQ(verdicts(records, {{0, withheld}, {4, ticked}}, {JudgedFor::older_consent}), "w---xx");
}

TEST(disclosure, a_verdict_names_its_cause) {
  const Chart chart =
      chart_from({prescribed("Aspirin"), hiv_care(), prescribed_for("Efavirenz", "HIV infection"), prescribed("Efavirenz")});
  const ChartFacts facts(chart);
  const DisclosureJudge judge(facts.judged(as_withheld({1})), {.looks_back = true});
  EXPECT_THAT(facts.shown(judge.verdict(2).names), testing::Contains("HIV infection"));
  EXPECT_TRUE(judge.verdict(2).names_problem());
  const Disclosure& renewal = judge.verdict(3);
  EXPECT_THAT(facts.shown(renewal.names), ElementsAre("Efavirenz"));
  EXPECT_FALSE(renewal.names_problem());
  EXPECT_EQ(renewal.names.at(0).source, 2U);
  EXPECT_EQ(renewal.cause, 1U);
  EXPECT_THAT(facts.shown(judge.hidden_names()), ElementsAre("HIV infection", "Dolutegravir", "Efavirenz"));
}

TEST(disclosure, an_earlier_record_keeps_a_name_open) {
  const std::string known = bundle({diagnosed("Hypertension"), prescribed("Ramipril")});
  const std::vector<Written> records{known, bundle({diagnosed("Hypertension"), prescribed("Ramipril"), diagnosed("Syphilis")}),
                                     prescribed("Ramipril 5 mg"), remark("Hypertension is controlled"), remark("Syphilis was treated")};
  EXPECT_EQ(verdicts(records, as_withheld({1})), "xwxx-");
  EXPECT_EQ(File(records, as_withheld({1})).verdicts({JudgedFor::older_consent}), "xwx--");
  File file(records, as_withheld({1}));
  const auto open = DisclosureJudge(file.records).open_names(1);
  EXPECT_THAT(open, ElementsAre(std::pair(RecordFacts::Name{"hypertension"}, 0U), std::pair(RecordFacts::Name{"systemic|ramipril"}, 0U)));
  for (bool JudgedRecord::* const flag : {&JudgedRecord::is_by_reader, &JudgedRecord::is_delayed, &JudgedRecord::is_upload}) {
    file.records[0].*flag = true;
    EXPECT_EQ(file.verdicts(), "xw---");
    file.records[0].*flag = false;
  }
  file.records[0].standing = unshared;
  EXPECT_EQ(file.verdicts(), "xw---");
}

TEST(disclosure, a_withdrawn_record_keeps_no_name_open) {
  File file({prescribed("Lithium"), prescribed("Lithium 400 mg"), prescribed("Lithium"), remark("Entered in error"), remark("On lithium")},
            {{1, withheld}, {2, unshared}});
  EXPECT_EQ(file.verdicts(), "xwxxx");
  file.records[3].replaces = 0;
  EXPECT_EQ(file.verdicts(), "xwxx-");
}

TEST(disclosure, neither_an_earlier_reason_nor_an_earlier_mention_opens_a_diagnosis) {
  const std::vector<Written> records{prescribed_for("Efavirenz", "HIV"), diagnosed("HIV"), remark("Has HIV"), prescribed("Efavirenz")};
  EXPECT_EQ(File(records, as_withheld({1})).verdicts(), "xw-x") << "A hospital cannot take back what a reader has.";
  EXPECT_EQ(in_wallet(chart_from(records), as_withheld({1})), "-w--");
  EXPECT_EQ(verdicts({remark("HIV test ordered"), diagnosed("HIV"), remark("Has HIV")}, {{0, ticked}, {1, withheld}}), "xw-");
}

TEST(disclosure, a_letter_repeats_a_medicine) {
  EXPECT_EQ(verdicts({hiv_care(), remark("Continue DOLUTEGRAVIR."), remark("Continue aspirin")}), "w-x");
  EXPECT_EQ(verdicts({prescribed("富马酸喹硫平片"), remark("继续服用喹硫平。")}), "w-");
  EXPECT_EQ(verdicts({bundle({prescribed("Potassium chloride"), prescribed("Normal saline")}), remark("Potassium chloride is normal")}),
            "wx");
  EXPECT_EQ(verdicts({prescribed("Hydrocortisone cream"), prescribed("Hydrocortisone tablets")}), "wx");
}

TEST(disclosure, a_repeat_does_not_spread) {
  const std::vector<Written> records{hiv_care(), bundle({diagnosed("HIV infection"), diagnosed("Knee sprain"), prescribed("Ibuprofen")}),
                                     remark("Physiotherapy for a knee sprain"), prescribed("Ibuprofen")};
  EXPECT_EQ(verdicts(records), "w-xx");
  EXPECT_EQ(verdicts(records, as_withheld({0}), {JudgedFor::older_consent}), "w---");
}

TEST(disclosure, an_update_of_a_repeats_other_care_passes) {
  const std::vector<Written> records{hiv_care(), bundle({prescribed("Heparin"), diagnosed("HIV infection")}),
                                     stopped("Heparin", naming("updates", 1)), prescribed("Dolutegravir"),
                                     prescribed("Tivicay", naming("updates", 3))};
  EXPECT_EQ(verdicts(records), "w-x--");
  EXPECT_EQ(File(records, as_withheld({0})).verdicts({JudgedFor::older_consent}), "w----");
}

TEST(disclosure, every_later_version_of_a_withheld_entry_is_a_repeat) {
  const auto version = [](const std::string& more) {
    return resource("Flag", more + "'status':'active','code':{'text':'Violent partner'}");
  };
  EXPECT_EQ(verdicts({version(""), version(naming("updates", 0)), version(naming("updates", 1))}), "w--");
}

TEST(disclosure, a_medicine_for_a_hidden_reason_is_hidden_under_a_consent_only) {
  const std::vector<Written> records{diagnosed("HIV"), prescribed_for("Efavirenz", "HIV infection"), prescribed("Efavirenz")};
  EXPECT_EQ(verdicts(records), "w--");
  EXPECT_EQ(verdicts(records, as_withheld({0}), {JudgedFor::emergency}), "w-x");
}

TEST(disclosure, a_stop_is_a_repeat_once_other_hospitals_can_mark_its_entry) {
  const std::vector<Written> records{prescribed("Sertraline"), stopped("Sertraline"), stopped("Sertraline", naming("ends", 0))};
  EXPECT_EQ(verdicts(records), "w--");
  EXPECT_EQ(verdicts(records, as_withheld({0}), {.holds_stops = false}), "wx-");
}

TEST(disclosure, only_a_new_allergy_passes) {
  const auto beside_the_secret = [](const std::string& entry) { return bundle({entry, diagnosed("HIV infection")}); };
  const std::string no_allergy = allergy(coded("code", "716186003", "No known allergy") + "'id':'n'");
  const std::vector<Written> records{bundle({diagnosed("HIV infection"), allergic_to("Abacavir")}),
                                     beside_the_secret(allergic_to("Penicillin")),
                                     beside_the_secret(allergic_to("Allergy to penicillins", "'reaction':[{'description':'Rash'}],")),
                                     beside_the_secret(allergic_to("Abacavir")),
                                     beside_the_secret(allergic_to("Latex", status("clinicalStatus", "resolved") + ",")),
                                     beside_the_secret(no_allergy),
                                     beside_the_secret(flagged("Difficult airway"))};
  EXPECT_EQ(verdicts(records), "ws-----");
  EXPECT_EQ(verdicts(records, as_withheld({0}), {JudgedFor::older_consent}), "w------");
  EXPECT_EQ(verdicts(records, as_withheld({0, 1})), "ww-----");
}

TEST(disclosure, only_the_first_stop_of_an_entry_that_the_reader_has_passes) {
  const auto stop = [](const std::string& entry) { return bundle({stopped("Warfarin", naming("ends", 1)), entry}); };
  const std::string why = remark("Interacts with dolutegravir");
  EXPECT_EQ(verdicts({hiv_care(), prescribed("Warfarin"), stop(why), stop(remark("Has HIV infection"))}), "wxs-");
  EXPECT_EQ(verdicts({hiv_care(), prescribed("Warfarin"), bundle({stopped("Warfarin"), why})}), "wxs");
  EXPECT_EQ(verdicts({hiv_care(), prescribed("Warfarin"), stop(diagnosed("HIV infection")), stop(prescribed("Dolutegravir"))}), "wx--");
  EXPECT_EQ(verdicts({hiv_care(), prescribed("Warfarin"), stop(why)}, {{0, withheld}, {1, unshared}}), "wx-");
  EXPECT_EQ(verdicts({hiv_care(), prescribed("Warfarin", "'dosage':[{'text':'3 mg'}],"), bundle({prescribed("Warfarin"), why})}), "wx-");
}

TEST(disclosure, a_stop_does_not_pass_for_a_version_that_a_withheld_correction_has_replaced) {
  const std::string stop = bundle({stopped("Warfarin", naming("ends", 1)), remark("Has HIV infection")});
  File file({hiv_care(), prescribed("Warfarin"), prescribed("Warfarin", "'dosage':[{'text':'3 mg'}],"), stop}, as_withheld({0, 2}));
  file.records[2].replaces = 1;
  EXPECT_EQ(file.verdicts(), "wxw-");
}

TEST(disclosure, the_stop_of_a_correction_of_a_withheld_record_is_a_repeat) {
  const auto dose = [](const std::string& text) { return prescribed("Warfarin", "'dosage':[{'text':'" + text + "'}],"); };
  File file({dose("1 mg"), dose("2 mg"), dose("3 mg"), stopped("Warfarin", naming("ends", 2))}, {{0, ticked}, {1, withheld}});
  file.records[1].replaces = 0;
  file.records[2].replaces = 1;
  EXPECT_EQ(file.verdicts(), "xw--");
}

TEST(disclosure, a_record_that_passes_for_safety_opens_nothing) {
  const std::vector<Written> records{hiv_care(), bundle({allergic_to("Latex"), diagnosed("HIV infection"), prescribed("Dolutegravir")}),
                                     prescribed("Dolutegravir"), remark("Has HIV infection")};
  EXPECT_EQ(verdicts(records), "ws--");
  EXPECT_EQ(verdicts(records, {{0, withheld}, {1, shown}}), "ws--");
}

TEST(disclosure, a_correction_of_a_withheld_record_never_passes) {
  File file({remark("A private note"), allergic_to("Latex")}, as_withheld({0}));
  file.records[1].replaces = 0;
  EXPECT_EQ(file.verdicts(), "w-");
  EXPECT_EQ(DisclosureJudge(file.records).verdict(1).updates, 0U);
}

TEST(disclosure, a_version_is_judged_by_what_it_adds) {
  const auto order = [](const std::string& note, const std::string& more) {
    return prescribed("Zinc", more + "'note':[{'text':'" + note + "'}],");
  };
  EXPECT_EQ(verdicts({order("Ask about HIV", ""), prescribed("Iron"), diagnosed("HIV"), order("Asked about HIV", naming("updates", 0)),
                      order("For HIV", naming("updates", 1))},
                     {{0, ticked}, {2, withheld}}),
            "xxwx-");
}

TEST(disclosure, the_records_of_a_batch_depend_on_each_other_in_any_order) {
  File file({prescribed("Efavirenz"), prescribed_for("Efavirenz", "HIV"), diagnosed("HIV"), prescribed("Aspirin")}, as_withheld({2}));
  for (JudgedRecord& one : file.records) one.batch = 1;
  EXPECT_EQ(file.verdicts(), "--wx");
}

TEST(disclosure, the_caller_decides_what_the_reader_gets) {
  const File file({prescribed("Lithium"), prescribed("Lithium 400 mg"), remark("On lithium")}, as_withheld({1}));
  const auto all_but = [&](std::size_t left_out) {
    const DisclosureJudge judge(file.records, {}, [&](const DisclosureJudge& /*judge*/, std::size_t i, const Disclosure& verdict) {
      return i != left_out && verdict.passes();
    });
    return letters_of(judge, 3);
  };
  EXPECT_EQ(all_but(2), "xwx");
  EXPECT_EQ(all_but(0), "xw-");
}

TEST(disclosure, a_name_that_is_hidden_elsewhere_makes_a_repeat_until_a_tick) {
  File file({remark("Takes methadone"), prescribed("Methadone"), remark("Methadone again"), prescribed("Methadone gel")}, {});
  for (JudgedRecord& one : file.records) one.hidden_elsewhere.items = {{"methadone"}};
  file.records[1].hidden_elsewhere.items.push_back({"systemic|methadone"});
  EXPECT_EQ(file.verdicts(), "---x");
  file.records[1].standing = ticked;
  EXPECT_EQ(file.verdicts(), "xxxx");
}

TEST(disclosure, a_repeat_is_mixed_if_the_reader_would_lose_other_care_with_it) {
  const std::string hidden = prescribed("Sertraline");
  const File file({bundle({hidden, flagged("Risk of self-harm")}), prescribed("Aspirin"), bundle({hidden, prescribed("Aspirin")}),
                   bundle({hidden, flagged("Risk of self-harm")}), bundle({hidden, prescribed("Warfarin"), flagged("Difficult airway")})},
                  as_withheld({0}));
  EXPECT_THAT(DisclosureJudge(file.records, {JudgedFor::emergency}).mixed_repeats(), ElementsAre(testing::Pair(4U, ElementsAre(1U, 2U))));
}

TEST(disclosure, a_shorter_form_repeats_a_name) {
  const auto is_repeat = [](const std::string& secret, const std::string& later) { return verdicts({secret, later}) == "w-"; };
  EXPECT_TRUE(is_repeat(diagnosed("Chronic hepatitis C"), remark("Known hepatitis C")));
  EXPECT_TRUE(is_repeat(diagnosed("HIV-1 infection"), remark("Known HIV infection")));
  EXPECT_TRUE(is_repeat(diagnosed("Major depressive disorder, single episode"), diagnosed("Depressive disorder")));
  EXPECT_TRUE(is_repeat(diagnosed("Chlamydia infection"), remark("Treated for chlamydia")));
  EXPECT_TRUE(is_repeat(diagnosed("慢性乙型病毒性肝炎"), diagnosed("乙型病毒性肝炎")));
  EXPECT_TRUE(is_repeat(prescribed("Sodium valproate 500 mg"), prescribed("Valproate")));
  EXPECT_TRUE(is_repeat(diagnosed("Systolic (congestive) heart failure"), remark("Known systolic heart failure")));
  EXPECT_TRUE(is_repeat(diagnosed("Schizophrenia (paranoid type"), remark("Known schizophrenia")));
  EXPECT_TRUE(is_repeat(diagnosed("Human immunodeficiency virus (HIV) disease"), remark("Has human immunodeficiency virus infection")));
  EXPECT_FALSE(is_repeat(diagnosed("Chronic systolic (congestive) heart failure"), remark("Systolic pressure 120")));
  EXPECT_FALSE(is_repeat(diagnosed("Systolic (congestive) heart failure"), remark("Systolic pressure 120")));
  EXPECT_FALSE(is_repeat(diagnosed("Chronic pain"), remark("No pain")));
  EXPECT_FALSE(is_repeat(diagnosed("Respiratory infection"), remark("Respiratory rate 14")));
  EXPECT_FALSE(is_repeat(diagnosed("Chronic hepatitis C"), remark("Vaccinated against hepatitis B")));
  EXPECT_FALSE(is_repeat(prescribed("Sodium chloride 0.9 %"), remark("Chloride 101")));
}

TEST(disclosure, a_shorter_form_that_was_diagnosed_before_the_secret_is_no_repeat) {
  const std::string shorter = diagnosed("Heart failure"), whole = diagnosed("Heart failure, unspecified");
  const std::vector<Written> records{shorter, whole, remark("Known heart failure"), whole};
  EXPECT_EQ(verdicts(records, as_withheld({1})), "xwx-");
  EXPECT_EQ(verdicts(records, as_withheld({1}), {.looks_back = true}), "xwx-");
  EXPECT_EQ(verdicts(records, {{0, unshared}, {1, withheld}}), "xw--");
  EXPECT_EQ(verdicts({whole, bundle({allergic_to("Latex"), shorter}), remark("Known heart failure")}), "ws-");
}

TEST(disclosure, an_unspecified_diagnosis_opens_its_plain_name) {
  const std::string plain = diagnosed("Gout"), billed = diagnosed("Gout, unspecified");
  const std::vector<Written> records{billed, plain, remark("Known gout")};
  EXPECT_EQ(verdicts(records, as_withheld({1}), {.looks_back = true}), "xwx");
  EXPECT_EQ(verdicts(records, {{0, ticked}, {1, withheld}}), "xwx");
  EXPECT_EQ(verdicts(records, {{0, ticked}, {1, withheld}}, {JudgedFor::older_consent}), "xw-");
  EXPECT_EQ(verdicts({diagnosed("Unspecified dementia"), diagnosed("Dementia"), remark("Known dementia")}, as_withheld({1})), "xwx");
  EXPECT_EQ(File({diagnosed("Gout, suspected"), plain, remark("Known gout")}, as_withheld({1})).verdicts(), "xw-");
  EXPECT_EQ(verdicts({plain, bundle({allergic_to("Latex"), billed}), remark("Known gout")}), "ws-");
  File corrected({billed, remark("Wrong patient"), plain, remark("Known gout")}, as_withheld({2}));
  corrected.records[1].replaces = 0;
  EXPECT_EQ(corrected.verdicts(), "xxw-");
}

TEST(disclosure, a_ticked_shorter_form_opens_nothing) {
  EXPECT_EQ(verdicts({diagnosed("Chronic hepatitis C"), remark("Hepatitis C test ordered"), diagnosed("Chronic hepatitis C")},
                     {{0, withheld}, {1, ticked}}),
            "wx-");
}

TEST(disclosure, history_that_arrives_later_opens_no_name) {
  const std::string old = diagnosed("Gout", "'recordedDate':'2015-03-01',");
  EXPECT_EQ(in_wallet(chart_from({diagnosed("Gout"), {old, "h2"}}), as_withheld({0})), "w-");
  EXPECT_EQ(verdicts({diagnosed("Gout"), old}), "w-");
  EXPECT_EQ(in_wallet(chart_from({{old, "h2"}, old}), as_withheld({1})), "xw");
  EXPECT_EQ(in_wallet(chart_from({diagnosed("Gout"), {diagnosed("Gout", "'recordedDate':'2026-12-26',"), "h2"}}), as_withheld({0})), "w-");
}

TEST(disclosure, an_old_order_does_not_date_the_diagnosis_beside_it) {
  const std::string list = bundle({prescribed("Ramipril", "'dateAsserted':'2015-03-01',"), diagnosed("HIV infection")});
  EXPECT_EQ(in_wallet(chart_from({hiv_care(), {list, "h2"}}), as_withheld({0})), "w-");
  EXPECT_EQ(verdicts({prescribed("Ramipril", "'dateAsserted':'2015-03-01',"), list}, as_withheld({1})), "xw");
}

TEST(disclosure, a_wallet_orders_a_moved_history_by_its_times_of_signing) {
  Chart chart = chart_from({diagnosed("Gout"), diagnosed("Gout"), remark("Has gout")});
  for (Source& source : chart.sources) source.sequence = std::uint64_t{1} << 32U;
  EXPECT_EQ(in_wallet(chart, as_withheld({1})), "xwx");
  chart.sources[0].written = chart.sources[1].written;
  EXPECT_EQ(in_wallet(chart, as_withheld({1})), "-w-");
}

TEST(disclosure, judging_costs_in_proportion_to_the_records) {
  for (const std::size_t size : {100U, 1000U}) {
    std::vector<Written> written{hiv_care()};
    for (std::size_t i = 1; i < size; ++i)
      written.emplace_back(i % 2 == 0 ? prescribed_for("Efavirenz", "HIV infection") : prescribed_for("Ramipril", "Hypertension"));
    const Chart chart = chart_from(written);
    const ChartFacts facts(chart);
    const DisclosureJudge judge(facts.judged(as_withheld({0})), {.looks_back = true});
    EXPECT_EQ(std::ranges::count(letters_of(judge, size), '-'), (size / 2) - 1);
    EXPECT_THAT(judge.lookups(), testing::AllOf(testing::Ge(size), testing::Le(25 * size)));
    EXPECT_EQ(DisclosureJudge(facts.judged({})).lookups(), 0U) << "A patient without secrets costs nothing.";
  }
}

TEST(word_runs, a_text_has_the_run_of_each_name_that_it_mentions) {
  const auto has = [](std::string_view text, std::string_view name) {
    bool is_found = false;
    for_each_word_run(text, [&](std::string_view run) { is_found = is_found || run == name_in_words(name); });
    return is_found;
  };
  EXPECT_EQ(name_in_words("type-2 diabetes (adult), 2型糖尿病"), "type 2 diabetes adult 2 型");
  EXPECT_TRUE(has("one two three four five six seven: known  hiv-infection.", "hiv infection"));
  EXPECT_TRUE(has("two seizures", "seizure"));
  EXPECT_TRUE(has("患者因“抑郁症”就诊", "抑郁症"));
  EXPECT_TRUE(has("因hiv感染", "hiv"));
  EXPECT_TRUE(has("maladie de ménière", "ménière"));
  EXPECT_TRUE(has("see a b c d e f", "a b c d e f g"));
  EXPECT_FALSE(has("hives and shivering", "hiv"));
  EXPECT_FALSE(has("a hearing aid", "aids"));
  EXPECT_FALSE(has("\xe6", "抑郁症"));
}

}  // namespace
}  // namespace caduceus::clinical::judging
