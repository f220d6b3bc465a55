#include "host/formats/cda.h"

#include <iconv.h>

#include "core/base/bounded_json.h"
#include "core/clinical/read/original.h"
#include "core/clinical/select/proposal.h"
#include "host/fhir/validate.h"
#include "host/formats/any_file.h"
#include "test/clinical/charts.h"
#include "test/sample_documents.h"

namespace caduceus::formats::cda_test {
namespace {

using namespace samples;
using clinical::Texts;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

constexpr const char *allergies = "48765-2", *medicines = "10160-0", *problems = "11450-4", *results = "30954-2",
                     *negated = "negationInd='true'";
constexpr const char* ended = "<effectiveTime><low value='20100101'/><high value='20110101'/></effectiveTime>";

fhir::Emr imported(const std::string& document) { return read_any(NamedBytes{as_bytes(document)}).value().imported.records.at(0); }

// Checks that the record is valid R4, and has the original.
std::string record_of(const std::string& document) {
  std::string record(as_text(std::get<Bytes>(imported(document).content)));
  EXPECT_EQ(as_text(clinical::original_in(record).value().bytes), document);
  const auto bundle = parse_json(record);
  for (const auto& entry : bundle.at("entry")) {
    const auto valid = fhir::parse_resource(entry.at("resource").dump());
    EXPECT_TRUE(valid) << valid.error().to_json();
  }
  return record;
}

Texts lines_of(const Texts& documents) {
  std::vector<clinical::Written> records;
  records.reserve(documents.size());
  for (const std::string& one : documents) records.emplace_back(record_of(one));
  Texts lines = clinical::charted(records);
  std::erase_if(lines, [](const std::string& line) { return line.starts_with("documents") || line.starts_with("not_understood"); });
  EXPECT_THAT(lines, testing::Each(testing::Not(HasSubstr("derived from the original"))));
  return lines;
}
Texts lines(const std::string& code, const std::string& entries, const std::string& text = "") {
  return lines_of({cda_document(cda_section(code, entries, text))});
}
testing::Matcher<const Texts&> only(const std::string& beginning) { return ElementsAre(StartsWith(beginning)); }
std::string stated(const std::string& name) { return cda_related("REFR", "<code code='33999-4'/><value displayName='" + name + "'/>"); }
std::string penicillin() { return cda_section(allergies, cda_concern("active", cda_allergen()), "Penicillin"); }

std::string refusal(const std::string& document) {
  const auto read = read_any(NamedBytes{as_bytes(document)});
  return read ? "" : read.error().message;
}
std::string replaced(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) text.replace(at, from.size(), to);
  return text;
}
std::string encoded(std::string text, const char* encoding) {
  std::string out(4 * text.size() + 4, '\0');
  char *from = text.data(), *to = out.data();
  std::size_t left = text.size(), room = out.size();
  iconv_t converter = iconv_open(encoding, "UTF-8");
  EXPECT_EQ(iconv(converter, &from, &left, &to, &room), 0U);
  iconv_close(converter);
  return out.substr(0, out.size() - room);
}

TEST(cda, gives_heading_keywords_narrative_and_original) {
  const std::string document =
      cda_document(penicillin() + cda_section("8648-8", "", "WBC &lt;4 × 10<sup>9</sup> <content revised='delete'>not </content>stable"));
  const fhir::Emr emr = imported(document);
  EXPECT_EQ(emr.title, "2026-12-01 Summary");
  EXPECT_THAT(emr.keywords, ElementsAre("Allergy: Penicillin (derived)"));
  EXPECT_EQ(read_cda(document)->heading.patient,
            (clinical::Person{{"José Müller"}, "1950-02-02", "", {{"urn:oid:2.999.2", "1001", ""}}, ""}));
  const auto shown = clinical::viewed(record_of(document), "documents");
  ASSERT_EQ(shown.size(), 1U);
  EXPECT_THAT(shown[0].parts.at(1).notes, ElementsAre("WBC <4 × 10^9 stable"));
  EXPECT_EQ(shown[0].attachments.at(0).title, "original.xml");
  EXPECT_FALSE(clinical::has_security_label(record_of(document)));
  EXPECT_TRUE(clinical::has_security_label(record_of(cda_document("", "<confidentialityCode code='V'/>"))));
  EXPECT_EQ(clinical::security_labels(record_of(cda_document("", "<confidentialityCode code='NOPAT'/>"))), clinical::SecurityLabels{true});
}

TEST(cda, ends_an_allergy_only_if_the_document_says_so) {
  for (const char* const concern : {"active", "completed", "suspended", "aborted", ""})
    EXPECT_THAT(lines(allergies, cda_concern(concern, cda_allergen())), only("allergies: Penicillin"));
  EXPECT_THAT(lines(allergies, cda_concern("completed", cda_allergen() + ended + stated("Active"))),
              only("allergies: Penicillin (status unknown"));
  EXPECT_THAT(lines(allergies, cda_concern("completed", cda_allergen() + ended)), only("past_allergies: Penicillin"));
  EXPECT_THAT(lines(allergies, cda_concern("completed", cda_allergen() + stated("Inactive"))), only("past_allergies: Penicillin"));
  EXPECT_THAT(lines(allergies, cda_concern("nullified", cda_allergen())), IsEmpty());
}

TEST(cda, tells_denials_from_allergies_and_from_ignorance) {
  const std::string shock = cda_related("MFST", "<value code='39579001' displayName='Anaphylaxis'/>");
  EXPECT_THAT(lines(allergies, cda_concern("active", cda_allergen() + shock)), only("allergies: Penicillin: Anaphylaxis (dangerous"));
  EXPECT_THAT(lines(allergies, cda_concern("active", cda_allergen(), negated)), only("past_allergies: Penicillin"));
  EXPECT_THAT(lines(allergies, cda_concern("active", cda_allergen("nullFlavor='NA'"), negated)), only("allergies: No known drug allergy"));
  for (const std::string& entry :
       {cda_concern("active", cda_allergen("nullFlavor='UNK'")), cda_concern("active", cda_allergen("nullFlavor='OTH'"), negated),
        cda_concern("active", cda_allergen() + shock, negated), cda_concern("active", cda_allergen() + "<subject/>"),
        std::string("<entry><other/></entry>")})
    EXPECT_THAT(lines(allergies, entry), only("allergies: Unread part of a document"));
  for (const std::string& entry : {std::string(), cda_concern("active", "<value nullFlavor='NI'/>")})
    EXPECT_THAT(lines(allergies, entry), only("allergies: No information about allergies"));
}

TEST(cda, quotes_what_only_the_narrative_says) {
  EXPECT_THAT(lines(allergies, "", "Latex"), only("allergies: Unread part of a document: Latex"));
  EXPECT_THAT(lines(allergies, "", "No known allergies."), only("allergies: No known allergies."));
  EXPECT_THAT(lines(medicines, "", "Stop warfarin"), only("medicines: Unread part of a document: Stop warfarin"));
  for (const char* const text : {"Penicillin and Latex", "<list><item>Penicillin</item><item>Latex</item></list>",
                                 "<table><tr><td>Penicillin</td><td>Rash</td></tr><tr><td>Latex</td><td>Rash</td></tr></table>",
                                 "<table><tr ID='a'><td>Penicillin, Latex</td></tr></table>"}) {
    EXPECT_THAT(lines(allergies, cda_concern("active", "<text><reference value='#a'/></text>" + cda_allergen()), text),
                AllOf(Contains(StartsWith("allergies: Penicillin")), Contains(HasSubstr("Latex"))));
  }
  EXPECT_THAT(imported(cda_document(cda_section(allergies, "", "Latex"))).keywords, only("Allergies: unread"));
}

TEST(cda, sorts_medicines_by_all_that_is_said_of_them) {
  EXPECT_THAT(lines(medicines, cda_warfarin("completed")), only("medicines: Warfarin (status unknown"));
  EXPECT_THAT(lines(medicines, cda_warfarin("completed", stated("Active"))), ElementsAre("medicines: Warfarin"));
  EXPECT_THAT(lines(medicines, cda_warfarin("completed", "<effectiveTime><high value='2028'/></effectiveTime>")), only("medicines: "));
  EXPECT_THAT(lines(medicines, cda_warfarin("active", ended)), only("past_medicines: "));
  EXPECT_THAT(lines(medicines, cda_warfarin("suspended")), only("paused_medicines: "));
  for (const std::string& entry :
       {cda_warfarin("aborted"), cda_warfarin("completed", stated("No Longer Active")), cda_warfarin("active", "", negated)})
    EXPECT_THAT(lines(medicines, entry), only("stopped_medicines: "));
  EXPECT_THAT(lines(medicines, cda_warfarin("completed"), "<table><tr><td>Warfarin</td><td>Discontinued</td></tr></table>"),
              only("stopped_medicines: "));
  EXPECT_THAT(lines("29549-3", cda_warfarin("completed")), only("stopped_medicines: "));
  EXPECT_THAT(
      lines(medicines,
            cda_warfarin("active", "<effectiveTime><period value='1' unit='wk'/></effectiveTime><doseQuantity value='.50' unit='mg'/>")),
      ElementsAre(HasSubstr("amount: 0.50 mg; how often: once a week")));
}

TEST(cda, a_later_document_ends_a_medicine_in_any_order_of_import) {
  const std::string first = cda_document(cda_section(medicines, cda_warfarin("active")), "", "20100101");
  const std::string second = cda_document(cda_section(medicines, cda_warfarin("completed", ended)));
  EXPECT_THAT(lines_of({first, second}), only("past_medicines: "));
  EXPECT_THAT(lines_of({second, first}), only("past_medicines: "));
}

TEST(cda, a_replacement_supersedes_the_entries_of_its_parent) {
  const auto header = [](const std::string& own, const std::string& parent) {
    return "<id root='2.999.1' extension='" + own + "'/><relatedDocument typeCode='RPLC'><parentDocument><id root='2.999.1' extension='" +
           parent + "'/></parentDocument></relatedDocument>";
  };
  const std::string wrong = cda_document(cda_section(medicines, cda_warfarin("active"))),
                    right = cda_document(penicillin(), header("2", "1"));
  EXPECT_THAT(lines_of({wrong, right}), only("allergies: Penicillin"));
  EXPECT_THAT(lines_of({right, wrong}), only("allergies: Penicillin"));
  EXPECT_THAT(lines_of({right, cda_document(penicillin(), header("1", "2"))}), only("allergies: Penicillin"));
}

TEST(cda, copes_with_what_real_systems_write) {
  const std::string severe = cda_related("MFST", "<value code='183964008'/>");
  EXPECT_THAT(lines(allergies, cda_concern("active", cda_allergen("displayName='No information'") + severe, "nullFlavor='NI'")),
              only("allergies: Unread"));
  EXPECT_THAT(lines(medicines, replaced(cda_warfarin("active"), "code='11289' displayName='Warfarin'", "displayName='Unknown'")),
              only("medicines: Unread"));
  EXPECT_THAT(lines(medicines, cda_warfarin("completed", ended + stated("Active"))), only("past_medicines: "));
  EXPECT_THAT(lines(medicines, cda_warfarin("completed", ended), "<table><tr><td>Warfarin</td><td>PRN</td><td>Active</td></tr></table>"),
              ElementsAre(AllOf(StartsWith("medicines: Warfarin (status unknown"), HasSubstr("PRN"))));
  EXPECT_THAT(
      lines_of({replaced(replaced(cda_document(penicillin()), "<component><structuredBody>", ""), "</structuredBody></component>", "")}),
      only("allergies: Penicillin"));
}

TEST(cda, quotes_an_entry_below_a_misspelt_element) {
  const std::string sound = cda_document(penicillin() + cda_section(problems, ""));
  const auto misspelt = [&](const std::string& name) {
    const std::string start = "<" + name, end = "</" + name;
    return replaced(replaced(replaced(sound, end + ">", end + "s>"), start + " ", start + "s "), start + ">", start + "s>");
  };
  for (const char* const name : {"section", "entry", "entryRelationship", "observation"}) {
    const std::string document = replaced(misspelt(name), "<observations", "<observations moodCode='EVN'");
    EXPECT_THAT(read_cda(document, {}).value().unread, Contains(AllOf(testing::Field(&Unread::topic, Unread::Topic::other),
                                                                      testing::Field(&Unread::text, HasSubstr("enicillin")))))
        << name;
  }
  EXPECT_THAT(read_cda(sound, {}).value().unread, IsEmpty());
}

TEST(cda, reads_problems) {
  const std::string gout = "<value code='90560007' displayName='Gout'/>";
  EXPECT_THAT(lines(problems, cda_concern("active", gout)), only("problems: Gout"));
  EXPECT_THAT(lines(problems, cda_concern("completed", gout + ended)), only("past_problems: Gout"));
  EXPECT_THAT(lines(problems, cda_concern("active", gout, negated)), only("past_problems: Gout"));
  EXPECT_THAT(lines(problems, cda_concern("active", "<value code='55607006'/>", negated)), only("problems: No known problems"));
  EXPECT_THAT(lines("10157-6", cda_section(problems, cda_concern("active", gout)), "Father"), IsEmpty());
}

TEST(cda, quotes_a_narrative_that_calls_a_current_problem_resolved) {
  const std::string gout = cda_concern("active", "<value code='90560007' displayName='Gout (disorder)'/>");
  for (const auto& [text, note] : std::vector<std::pair<std::string, std::string>>{
           {"Gout, resolved in 2019", "Gout, resolved in 2019"},
           {"<table><tr><td>Gout</td><td>Resolved</td></tr></table>", "Gout | Resolved"},
           {"<table><tr><td>Gout (disorder)</td><td>Not resolved</td></tr></table>", "Gout (disorder) | Not resolved"},
           {"<table><tr><th>Code</th><th>Resolved</th></tr><tr><td>90560007</td><td>2019</td></tr></table>",
            "Code: 90560007; Resolved: 2019"},
           {"<list><caption>Resolved problems</caption><item>Gout</item></list>", "Resolved problems: Gout"}}) {
    EXPECT_THAT(lines(problems, gout, text), Contains(StartsWith("problems: Gout (status unknown"))) << text;
    EXPECT_THAT(clinical::viewed(record_of(cda_document(cda_section(problems, gout, text))), "problems").at(0).notes, ElementsAre(note));
  }
  EXPECT_THAT(lines(problems, gout, "<item>Gout</item><item>Sleep disorder, resolved</item>"), Contains("problems: Gout"));
}

TEST(cda, reads_devices_and_quotes_directives) {
  const std::string device =
      "<entry><supply><participant><participantRole><playingDevice><code code='14106009' displayName='Pacemaker'/>" "</playingDevice></participantRole></participant></supply></entry>";
  EXPECT_THAT(lines("46264-8", device), ElementsAre("implants: Pacemaker"));
  EXPECT_THAT(lines("46264-8", device, "Pacemaker removed"), Contains(StartsWith("implants: Pacemaker removed (text of a document")));
  EXPECT_THAT(lines("46264-8", replaced(device, "<supply>", "<supply negationInd='true'>"), "No implants"), IsEmpty());
  EXPECT_THAT(lines("42348-3", "", "No CPR"), only("directives: Unread part of a document: No CPR"));
  EXPECT_THAT(lines("42348-3", cda_concern("active", "<value code='304253006'/>")), only("directives: Unread part"));
  EXPECT_THAT(lines("42348-3", "", "No data available for this section."), IsEmpty());
  EXPECT_THAT(imported(cda_document(cda_section("42348-3", "", "No CPR"))).keywords, only("Advance directives: unread"));
}

TEST(wst500, keeps_a_denial_of_food_allergies_beside_the_allergies_that_its_author_knew) {
  const auto history = [](const std::string& words) { return wst_element("DE02.10.022.00", "过敏史", "<value>" + words + "</value>"); };
  const std::string both = cda_document(cda_section(allergies, history("头孢曲松") + history("否认食物过敏史")));
  EXPECT_THAT(lines_of({both}), ElementsAre(StartsWith("allergies: 头孢曲松"), StartsWith("allergies: 否认食物过敏史")));
  EXPECT_THAT(lines_of({both, cda_document(cda_section(allergies, history("花生")), "")}), testing::Not(Contains(HasSubstr("否认"))));
  EXPECT_THAT(lines(allergies, history("头孢曲松") + history("否认药物及食物过敏史")), only("allergies: 头孢曲松"));
}

TEST(cda, reads_results_with_their_digits) {
  EXPECT_THAT(lines(results, cda_result("<value value='0.040' unit='ug/L'/><interpretationCode code='HH'/>")),
              only("results: Troponin: 0.040 ug/L (critically high"));
  EXPECT_THAT(lines(results, cda_result("<value><high value='5' unit='ng/L' inclusive='false'/></value>")),
              only("results: Troponin: <5 ng/L"));
  EXPECT_THAT(lines(results, cda_result("<value value='1,5' unit='ng/L'/>")), only("results: Troponin: 1,5 ng/L"));
  EXPECT_THAT(lines(results, cda_result("<value nullFlavor='NAV'/>")), only("results: Troponin (no value"));
  EXPECT_THAT(lines(results, cda_result("<value value='9'/>", "nullified")), IsEmpty());
}

TEST(wst500, reads_an_allergy_with_its_flag) {
  const std::string yes = wst_element("DE02.10.023.00", "过敏史标志", "<value value='true'/>"), no = replaced(yes, "true", "false");
  const std::string history = wst_element("DE02.10.022.00", "过敏史", "<value>头孢曲松过敏</value>");
  EXPECT_THAT(lines(allergies, yes + history), only("allergies: 头孢曲松过敏"));
  EXPECT_THAT(lines("11348-0", history), only("allergies: 头孢曲松过敏"));
  EXPECT_THAT(lines(allergies, yes), only("allergies: Allergy to a substance that the record does not name"));
  EXPECT_THAT(lines(allergies, no), only("allergies: 无药物过敏史"));
  EXPECT_THAT(lines(allergies, no + history), only("allergies: Unread part of a document: 过敏史：头孢曲松过敏"));
  EXPECT_THAT(lines(allergies, replaced(history, "头孢曲松过敏", "")), only("allergies: Unread"));
}

TEST(wst500, reads_diagnoses_and_tests) {
  EXPECT_THAT(lines(problems, wst_element("DE05.01.025.00", "初步诊断", "<value>痛风</value>") +
                                  wst_element("DE05.01.024.00", "编码", "<value code='M10' displayName='痛风'/>")),
              ElementsAre(AllOf(StartsWith("problems: 痛风 ("), HasSubstr(clinical::Formatter(Language::english).code("provisional")))));
  const std::string potassium = wst_element("DE04.30.019.00", "", "<value>钾</value>") +
                                wst_element("DE04.30.015.00", "", "<value value='4.10'/>") +
                                wst_element("DE04.30.016.00", "", "<value>mmol/L</value>");
  EXPECT_THAT(lines(results, potassium + replaced(replaced(potassium, "钾", "钠"), "4.10", "140")),
              ElementsAre(StartsWith("results: 钾: 4.10 mmol/L"), StartsWith("results: 钠: 140 mmol/L")));
}

TEST(wst500, two_visits_are_one_patient) {
  const std::string visit = replaced(cda_document(""), "2.999.2", "2.16.156.10011.1.12");
  EXPECT_FALSE(refuses(compare(read_cda(visit)->heading.patient, read_cda(replaced(visit, "'1001'", "'1002'"))->heading.patient, {})));
}

TEST(cda, reads_the_same_however_it_was_saved) {
  const std::string plain = cda_document(penicillin()), chinese = replaced(replaced(plain, "José", "丽华"), "Müller", "王");
  const std::string prefixed = replaced(replaced(replaced(plain, "<", "<v3:"), "<v3:/", "</v3:"), "<v3:?", "<?");
  for (const std::string& saved : {"\xef\xbb\xbf" + plain, replaced(plain, "\n", "\r\n"), replaced(plain, "\n", "\r"), "\n\n" + plain,
                                   prefixed, encoded(plain, "UTF-16"), encoded(plain, "UTF-16BE"), encoded(plain, "UTF-32"),
                                   encoded(replaced(plain, "UTF-8", "ISO-8859-1"), "LATIN1"), replaced(plain, "UTF-8", "UTF-16"),
                                   replaced(plain, "?>", "?><!-- <html>" + std::string(9000, ' ') + "-->")}) {
    EXPECT_EQ(imported(saved).patient, "José Müller");
    EXPECT_THAT(lines_of({saved}), only("allergies: Penicillin"));
  }
  EXPECT_THAT(refusal(encoded(plain, "LATIN1")), HasSubstr("cannot be read as utf-8"));
  for (const char* const declared : {"GB2312", "gbk"})
    EXPECT_EQ(imported(encoded(replaced(chinese, "UTF-8", declared), "GB18030")).patient, "王丽华");
}

TEST(cda, refuses_with_the_cause) {
  const std::string plain = cda_document(penicillin());
  EXPECT_THAT(refusal(replaced(plain, "</text>", "</txt>")), HasSubstr("line 6"));
  EXPECT_THAT(refusal(plain.substr(0, plain.find("</structuredBody"))), HasSubstr("broken"));
  EXPECT_THAT(refusal(plain + plain), HasSubstr("several XML documents"));
  EXPECT_THAT(refusal(replaced(plain, "?>", "?><!DOCTYPE d [<!ENTITY e SYSTEM 'other.txt'>]>")), HasSubstr("entities"));
  EXPECT_THAT(
      refusal(replaced(plain, "</recordTarget>",
                       "</recordTarget><recordTarget><patientRole><id root='2.999.2' extension='2'/></patientRole></recordTarget>")),
      HasSubstr("several patients"));
  const std::string many(2000, '.');
  EXPECT_THAT(refusal(cda_document(replaced(many, ".", "<a>") + replaced(many, ".", "</a>"))), HasSubstr("nested"));
  const std::string quotes = replaced(many, ".", "<entry><act><text><reference value='#a'/></text></act></entry>");
  EXPECT_THAT(refusal(cda_document(cda_section(allergies, quotes, "<item ID='a'>" + many + "</item>"))), HasSubstr("more entries or text"));
}

}  // namespace
}  // namespace caduceus::formats::cda_test
