#include "servers/mllp/receiver.h"

#include "client/intake/released_records.h"
#include "client/intake/sent_documents.h"
#include "core/clinical/read/security_labels.h"
#include "core/clinical/text/base64.h"
#include "test/fed_hospital.h"

namespace caduceus::mllp {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

struct MllpReceiverTest : testing::Test, roles::FedHospital {
  std::string from = "EHR", pid = "7^^^H1^MR||Vik^Nora||19610514";
  int control_id = 10;

  std::string message(const std::string& type, const std::string& segments) {
    const std::string id = std::to_string(++control_id);
    return "MSH|^~\\&|" + from + "|H1|||202403050815" + id + "+0100||" + type + "|" + id + "|P|2.5.1\rPID|1||" + pid + "\r" + segments +
           "\r";
  }
  // Returns MSA-1 and the code in MSA-3.
  std::string send(const std::string& type, const std::string& segments = {}) {
    const std::string answer = receive(node, {message(type, segments)}).value();
    const std::string msa = answer.substr(answer.find("MSA|") + 4);
    return msa.substr(0, 2) + " " + msa.substr(6, msa.find_first_of(":\r") - 6);
  }
  static IntakeDocument file_of(const std::string& text) {
    return documents_of(formats::read_any(formats::NamedBytes{as_bytes(text)}).value()).at(0);
  }
  IntakeOutcome::Status take(const IntakeSource& source, const IntakeDocument& one) {
    return Intake(node).take(source, {&one, 1}).at(0).status;
  }
  IntakeOutcome::Status import_file(const std::string& text) { return take({hl7v2_source, true}, file_of(text)); }
  static std::string replaced(std::string text, const std::string& part, const std::string& by) {
    const std::size_t at = text.find(part);
    return at == std::string::npos ? text : text.replace(at, part.size(), by);
  }
  // Stores a message as release 3e897c2 did, with what is derived from another text.
  void store_as_released(const std::string& source, const std::string& original, const std::string& read) {
    IntakeDocument one = file_of(read);
    std::string text =
        replaced(std::string(as_text(std::get<Bytes>(one.record.content))), to_base64(as_bytes(read)), to_base64(as_bytes(original)));
    text.erase(text.find(R"("version")"), text.find(R"("code")") - text.find(R"("version")"));
    one.record.content = Bytes(text.begin(), text.end());
    one.digest = intake::content_digest(one.record).value();
    one.key = std::exchange(one.number, {});
    EXPECT_EQ(take({source}, one), IntakeOutcome::Status::written);
  }
  static std::string potassium_of(const std::string& number, const std::string& value, const std::string& status = "F") {
    return "OBR|1||" + number + "|K^Potassium|||202403050800\rOBX|1|NM|K^Potassium||" + value + "|mmol/L|||||" + status;
  }
  static std::string letter(const std::string& number, const std::string& obx) { return "TXA|1|DS||||||||||" + number + "\rOBX|1|" + obx; }
};

TEST_F(MllpReceiverTest, RefusesAnUndeclaredCharacterSetUnlessTheFeedStatesIt) {
  from = "H\xf4pital";
  const std::string order = message("ORM^O01", "ORC|NW|901^EHR\rRXO|^Levothyroxine 50 \xb5g|1||tablet");
  EXPECT_THAT(receive(node, {order}).value(), testing::AllOf(HasSubstr("MSA|AE|11|charset"), HasSubstr("--charset")));
  EXPECT_THAT(receive(node, {order}, {}, "windows-1252").value(), testing::AllOf(HasSubstr("MSA|AA|11|stored"), HasSubstr("|Hôpital|")));
  EXPECT_EQ(charted(clinical::Section::medicines), "Levothyroxine 50 µg");
}

TEST_F(MllpReceiverTest, AMergeOfATemporaryNumberAsksForItsMessagesUntilTheyAreSettled) {
  const std::string allergy = "AL1|1|DA|^Contrast medium", merged = "MRG|T42^^^H1^MR";
  const std::string own = std::exchange(pid, "T42^^^H1^MR||Trauma^Delta");
  EXPECT_EQ(send("ADT^A04", allergy), "AA not_member");
  pid = own;
  EXPECT_EQ(send("ADT^A40", merged), "AA send_again");
  EXPECT_EQ(send("ADT^A40", merged + "\rAL1|1|DA|^Latex"), "AA send_again");
  EXPECT_EQ(charted(), "Latex");
  EXPECT_EQ(send("ADT^A08", allergy), "AA stored");
  EXPECT_TRUE(node.ask(roles::SettleMissingCare{{{nora}}, now}));
  EXPECT_EQ(send("ADT^A40", merged), "AA merged");
}

TEST_F(MllpReceiverTest, ANewSurvivingNumberAsksForItsMessagesUnlessTheNumberOnlyChanges) {
  const std::size_t end_of_number = pid.find('^');
  const std::string first = pid.substr(0, end_of_number), rest = pid.substr(end_of_number);
  pid = "500" + rest;
  EXPECT_EQ(send("ADT^A47", "MRG|" + first + "^^^H1^MR"), "AA merged");
  pid = "600" + rest;
  EXPECT_EQ(send("ADT^A08", "AL1|1|DA|^Contrast medium"), "AA unresolved");
  EXPECT_EQ(send("ADT^A40", "MRG|500^^^H1^MR"), "AA send_again");
  EXPECT_TRUE(node.ask(roles::ListMissingCare{nora}).value().rows.items.at(0).care.follows_merge);
}

TEST_F(MllpReceiverTest, AFhirFeedStatesTheCharacterSetOfAttachments) {
  const std::string file = to_base64(as_bytes(message("ADT^A08", "AL1|1|DA|^\xab\x43\xc5\xf0\xaf\xc0")));
  const IntakeEntry entry{
      R"({"resourceType":"DocumentReference","id":"d","status":"current","subject":{"identifier":{"system":"H1","value":"7"}},
                              "content":[{"attachment":{"contentType":"text/plain","data":")" +
      file + R"("}}]})"};
  const IntakeOutcome refused = Intake(node).take({"ehr"}, {&entry, 1}).at(0);
  EXPECT_EQ(refused.code, "charset");
  EXPECT_THAT(refused.why, HasSubstr("--charset"));
  const IntakeOutcome stated = Intake(node).take({.name = "ehr", .charset = "Big5"}, {&entry, 1}).at(0);
  EXPECT_EQ(stated.status, IntakeOutcome::Status::written) << stated.why;
  EXPECT_EQ(charted(clinical::Section::allergies), "青黴素");
}

TEST_F(MllpReceiverTest, TakesAnOrderAndCountsEachSendersRefusals) {
  EXPECT_EQ(send("ORM^O01", "ORC|NW|901^EHR\rRXO|11289^Warfarin^RXNORM|5||mg"), "AA stored");
  EXPECT_EQ(charted(clinical::Section::medicines), "Warfarin");
  from = "LAB";
  EXPECT_EQ(send("DFT^P03"), "AR unsupported_type");
  EXPECT_EQ(send("ORU^R01", "broken"), "AE invalid");
  pid = "7^^^H1^MR||Vik^Nora||19990101";
  EXPECT_EQ(send("ADT^A08", "AL1|1||Latex"), "AE patient_other");
  EXPECT_TRUE(receive(node, {"hello"}));
  EXPECT_THAT(counts_of("hl7v2:EHR@H1"), ElementsAre(1, 0, 0, 0, 0));
  EXPECT_THAT(counts_of("hl7v2:LAB@H1"), ElementsAre(0, 0, 0, 0, 3));
  EXPECT_THAT(counts_of("hl7v2"), ElementsAre(0, 0, 0, 0, 1));
  EXPECT_THAT(journal_of("hl7v2:LAB@H1"), ElementsAre("invalid ORU^R01 13", "patient_other ADT^A08 14", "unsupported_type DFT^P03 12"));
}

TEST_F(MllpReceiverTest, AdmissionsDischargesAndCancellationsAreRecords) {
  const std::string stay = "PV1|1|I|W3||||||||||||||||V";
  EXPECT_EQ(send("ADT^A01", stay + "1"), "AA stored");
  EXPECT_EQ(send("ADT^A03", stay + "1"), "AA stored");
  EXPECT_EQ(send("ADT^A01", stay + "2\rDG1|1||I21.9^Infarction^I10|||A"), "AA stored");
  EXPECT_EQ(charted(clinical::Section::problems), "Infarction");
  EXPECT_EQ(send("ADT^A11", stay + "2"), "AA stored");
  EXPECT_EQ(charted(clinical::Section::problems), "");
  EXPECT_EQ(current().size(), 4U);
}

TEST_F(MllpReceiverTest, AMemberUnderAnotherNumberIsUnresolved) {
  for (const char* likely : {"007^^^H1^MR", "99^^^H1^MR||VIK^NORA||19610514"}) {
    pid = likely;
    EXPECT_EQ(send("ADT^A08", "AL1|1||Latex"), "AA unresolved");
  }
  pid = "99^^^H1^MR||Vik^Ida||19610514";
  EXPECT_EQ(send("ADT^A08", "AL1|1||Latex"), "AA not_member");
  EXPECT_THAT(counts_of("hl7v2:EHR@H1"), ElementsAre(0, 0, 1, 2, 0));
  EXPECT_THAT(current(), ElementsAre());
}

TEST_F(MllpReceiverTest, AWrappedDocumentIsCheckedReadAndWithdrawn) {
  const std::string wrapper = letter("D1", "ED|||^text^XML^Base64^");
  for (const std::string& cda : others_cdas()) EXPECT_EQ(send("MDM^T02", wrapper + cda), "AE patient_other");
  EXPECT_THAT(current(), ElementsAre());
  EXPECT_EQ(send("MDM^T02", wrapper + noras_cda()), "AA stored");
  EXPECT_EQ(charted(), "Codeine");
  EXPECT_EQ(send("MDM^T11", "TXA|1|DS||||||||||D1"), "AA stored");
  EXPECT_EQ(charted(), "");
}

TEST_F(MllpReceiverTest, LaterMessagesAboutAnOrderInheritItsLabels) {
  EXPECT_EQ(send("ORU^R01", "ARV|1|A|NOPAT\rARV|2|A|ALL\r" + potassium_of("5", "6.8", "P")), "AA stored");
  EXPECT_EQ(send("ORU^R01", potassium_of("5", "6.8")), "AA stored");
  EXPECT_EQ(send("ORU^R01", potassium_of("5", "4.6", "C")), "AA stored");
  const auto count = [&](bool clinical::SecurityLabels::* label) {
    return std::ranges::count_if(current(), [&](const std::string& one) { return clinical::security_labels(one).*label; });
  };
  EXPECT_EQ(send("ORM^O01", "ARV|1|A|ALL\rORC|NW|901^EHR\rRXO|6373^Levonorgestrel^RXNORM"), "AA stored");
  EXPECT_EQ(send("ORM^O01", "ORC|DC|901^EHR\rRXO|6373^Levonorgestrel^RXNORM"), "AA stored");
  EXPECT_EQ(send("MDM^T02", "ARV|1|A|NOPAT\r" + letter("D1", "TX|||Carcinoma")), "AA stored");
  EXPECT_EQ(send("MDM^T06", letter("D2|D1", "TX|||Grade 3")), "AA stored");
  EXPECT_EQ(send("ORU^R01", potassium_of("6", "4.1")), "AA stored");
  EXPECT_EQ(send("ORU^R01", replaced(potassium_of("5", "4.2"), "20240305", "20240312")), "AA stored");
  EXPECT_EQ(current().size(), 9U);
  EXPECT_EQ(count(&clinical::SecurityLabels::awaits_release), 5);
  EXPECT_EQ(count(&clinical::SecurityLabels::is_restricted), 6);
}

TEST_F(MllpReceiverTest, AChangedResultCorrectsTheRecordThatHadIt) {
  const std::string potassium = "OBR|1||5|K^Potassium|||202403050800\rOBX|1|NM|K^Potassium||";
  EXPECT_EQ(send("ORU^R01", potassium + "6.8|mmol/L|||||P"), "AA stored");
  EXPECT_EQ(send("ORU^R01", potassium + "4.6|mmol/L|||||C"), "AA stored");
  const auto has_new_value = testing::HasSubstr(R"("value":4.6)");
  EXPECT_THAT(current(), ElementsAre(has_new_value, has_new_value));
}

TEST_F(MllpReceiverTest, AnImportedDocumentReplacesOnlyAnOlderImportedOne) {
  using enum IntakeOutcome::Status;
  const std::string first = message("MDM^T02", letter("D1", "TX|||Left")), second = message("MDM^T08", letter("D1", "TX|||Right"));
  EXPECT_EQ(import_file(first), written);
  EXPECT_EQ(import_file(second), written);
  EXPECT_EQ(import_file(first), outdated);
  EXPECT_EQ(import_file(second), repeat);
  EXPECT_EQ(send("MDM^T08", letter("D1", "TX|||Both")), "AA stored");
  EXPECT_EQ(import_file(second), outdated);
  EXPECT_EQ(current().size(), 1U);
}

TEST_F(MllpReceiverTest, AResultsNumberCountsOnlyWithItsNamespace) {
  EXPECT_EQ(send("ORU^R01", potassium_of("5^CHEM", "6.8")), "AA stored");
  EXPECT_EQ(send("ORU^R01", potassium_of("5^POC", "4.1")), "AA stored");
  EXPECT_EQ(send("ORU^R01", potassium_of("5^POC", "4.6", "C")), "AA stored");
  EXPECT_THAT(current(), ElementsAre(HasSubstr(":6.8"), HasSubstr(":4.6"), HasSubstr(":4.6")));
  EXPECT_EQ(send("ORU^R01", potassium_of("5^POC", "4.6", "W")), "AA stored");
  EXPECT_EQ(charted(clinical::Section::results), "Potassium");
  pid = "99^^^H1^MR||Dahl^Per||19400102";
  EXPECT_EQ(send("ORU^R01", potassium_of("5^GAS", "6.8")), "AA not_member");
  EXPECT_EQ(send("ORU^R01", potassium_of("5^CHEM", "6.8")), "AA not_member moved");
  EXPECT_EQ(charted(clinical::Section::results), "");
}

TEST_F(MllpReceiverTest, APrescriptionLeavesTheWrongChartWithItsChangesAndDoses) {
  const auto order = [](const std::string& control, const std::string& time, const std::string& dose) {
    return "ORC|" + control + "|44^PHARM|||||||" + time + "\rRXE||^Digoxin|" + dose + "||mg";
  };
  const std::string first = order("NW", "202403010815", "0.25");
  EXPECT_EQ(send("RDE^O11", first), "AA stored");
  EXPECT_EQ(send("RDE^O11", order("XO", "202403030900", "0.125")), "AA stored");
  EXPECT_EQ(send("RAS^O17", order("RE", "202403010815", "0.125") + "\rRXA|0|1|202403040800||^Digoxin|0.125|mg"), "AA stored");
  pid = "99^^^H1^MR||Dahl^Per||19400102";
  EXPECT_EQ(send("RDE^O11", order("CA", "202403010815", "0.25")), "AA not_member");
  EXPECT_EQ(send("RDE^O11", replaced(first, "Digoxin", "Lithium")), "AA not_member");
  EXPECT_EQ(send("RDE^O11", order("NW", "202403011400", "0.25")), "AA not_member number_reused");
  EXPECT_EQ(current().size(), 3U);
  EXPECT_EQ(send("RDE^O11", first), "AA not_member moved");
  EXPECT_THAT(current(), ElementsAre());
}

TEST_F(MllpReceiverTest, AVaccinationMovesByItsNumberAndDay) {
  const std::string given = "ORC|RE|FLU|V7||CM\rRXA|0|1|20240301||141^Influenza^CVX|0.5|mL\rOBX|1|CE|64994-7^Funding^LN||V01||||||F";
  const std::string unnumbered = replaced(given, "V7", "9999");
  for (const std::string& one : {given, unnumbered}) EXPECT_EQ(send("VXU^V04", one), "AA stored");
  pid = "99^^^H1^MR||Dahl^Per||19400102";
  EXPECT_EQ(send("VXU^V04", unnumbered), "AA not_member");
  EXPECT_EQ(send("VXU^V04", replaced(given, "V7", "V8")), "AA not_member");
  EXPECT_EQ(send("VXU^V04", given), "AA not_member moved");
  EXPECT_EQ(current().size(), 1U);
}

TEST_F(MllpReceiverTest, APrescriptionThatCannotLeaveAloneIsRefused) {
  const std::string order = "ORC|NW|44|||||||202403010815\rRXO|^Digoxin|0.25||mg";
  EXPECT_EQ(send("ORM^O01", "AL1|1||Latex\r" + order), "AA stored");
  pid = "99^^^H1^MR||Dahl^Per||19400102";
  EXPECT_EQ(send("ORM^O01", order), "AE move_not_followed");
  EXPECT_EQ(charted(), "Latex");
}

TEST_F(MllpReceiverTest, AWithdrawalUnderAnUnknownNumberIsStoredAndReported) {
  EXPECT_EQ(send("ORM^O01", "ORC|NW|50071\rRXO|^Digoxin|0.25||mg"), "AA stored");
  EXPECT_EQ(send("RDE^O11", "ORC|CA|50701"), "AE nothing_withdrawn");
  EXPECT_EQ(send("VXU^V04", "ORC|RE||60091\rRXA|0|1|20240301||141^Influenza^CVX|0.5|mL|||||||||||||CP|D"), "AE nothing_withdrawn");
  EXPECT_EQ(send("ORU^R01", potassium_of("Z9", "5.9", "W")), "AE nothing_withdrawn");
  EXPECT_EQ(current().size(), 4U);
  EXPECT_EQ(send("ORU^R01", potassium_of("Z7", "4.1") + "\r" + potassium_of("Z8", "5.9", "D")), "AA stored nothing_withdrawn");
  EXPECT_EQ(send("RDE^O11", "ORC|CA|50071"), "AA stored");
  EXPECT_EQ(charted(clinical::Section::medicines), "");
}

TEST_F(MllpReceiverTest, AWithdrawalOfAnOrderOutsideTheIndexGetsOnlyAWarning) {
  EXPECT_EQ(take({"ehr"}, file_of(message("ORM^O01", "ORC|NW|50071\rRXO|^Digoxin|0.25||mg"))), IntakeOutcome::Status::written);
  EXPECT_EQ(send("RDE^O11", "ORC|CA|50071"), "AA stored nothing_withdrawn");
}

TEST_F(MllpReceiverTest, AMisspeltSegmentIsStoredAsUnread) {
  EXPECT_EQ(send("ADT^A08", "NK1|1|Vik^Per\rZPI|1"), "AA nothing_clinical");
  EXPECT_EQ(send("ADT^A08", "ALI|1||Latex"), "AA stored");
  EXPECT_THAT(journal_of("hl7v2:EHR@H1"), ElementsAre(testing::StartsWith("partly_unread")));
}

TEST_F(MllpReceiverTest, ADocumentsNumberCountsOnlyWithItsNamespace) {
  EXPECT_EQ(send("MDM^T02", letter("D1^WARD", "ED|||^text^XML^Base64^" + noras_cda())), "AA stored");
  EXPECT_EQ(send("MDM^T02", letter("D1^RAD", "TX|||Normal")), "AA stored");
  EXPECT_EQ(send("MDM^T11", "TXA|1|DS||||||||||D1^RAD"), "AA stored");
  EXPECT_EQ(charted(), "Codeine");
  EXPECT_EQ(send("MDM^T11", "TXA|1|DS||||||||||D1^WARD"), "AA stored");
  EXPECT_THAT(current(), ElementsAre(HasSubstr("[WITHDRAWN]"), HasSubstr("[WITHDRAWN]")));
}

TEST_F(MllpReceiverTest, ADocumentOfAnEarlierReleaseIsCorrectedOnlyByItsNamespace) {
  const std::string old = message("MDM^T02", letter("D1^RAD", "TX|||Mass"));
  store_as_released(hl7v2_source, old, replaced(old, "^RAD", ""));
  EXPECT_EQ(send("MDM^T02", letter("D1", "TX|||Normal")), "AA stored");
  EXPECT_EQ(current().size(), 2U);
  EXPECT_EQ(send("MDM^T11", "TXA|1|DS||||||||||D1^RAD"), "AA stored");
  EXPECT_THAT(current(), ElementsAre(HasSubstr(to_base64(as_bytes("Normal\n"))), HasSubstr("[WITHDRAWN]")));
  EXPECT_EQ(send("MDM^T02", letter("D1^PATH", "TX|||Benign")), "AA stored");
}

TEST_F(MllpReceiverTest, AResultOfAnEarlierReleaseIsCorrectedOnlyByItsNamespace) {
  // That release had corrected it once, so its record and its original differ.
  const std::string old = message("ORU^R01", potassium_of("5^CHEM", "6.1"));
  store_as_released(hl7v2_source, old, replaced(replaced(old, "^CHEM", ""), "6.1", "6.8"));
  EXPECT_EQ(send("ORU^R01", potassium_of("5", "4.1", "W")), "AA stored");
  EXPECT_EQ(charted(clinical::Section::results), "Potassium");
  EXPECT_EQ(send("ORU^R01", potassium_of("5^CHEM", "6.8", "W")), "AA stored");
  EXPECT_EQ(charted(clinical::Section::results), "");
  EXPECT_THAT(current(), testing::Each(HasSubstr("entered-in-error")));
}

TEST_F(MllpReceiverTest, AnImportRecognisesAFileWithoutIdsFromAnEarlierRelease) {
  const std::string old = message("ADT^A08", "AL1|1||Latex");
  store_as_released("archive", old, old);
  EXPECT_EQ(import_file(old), IntakeOutcome::Status::repeat);
  EXPECT_EQ(import_file(message("ADT^A08", "AL1|1||Kiwi")), IntakeOutcome::Status::written);
  const auto trips_after = [&](int messages) {
    for (int i = 0; i < messages; ++i) EXPECT_EQ(send("ORU^R01", potassium_of(std::to_string(control_id), "4")), "AA stored");
    round_trips = 0;
    EXPECT_EQ(import_file(old), IntakeOutcome::Status::repeat);
    return round_trips;
  };
  EXPECT_EQ(trips_after(1), trips_after(10));
}

TEST_F(MllpReceiverTest, ACancellationEndsAnotherSourcesDocumentInTheChartAndLeavesItsRecord) {
  EXPECT_EQ(take({"ehr"}, file_of(message("MDM^T02", letter("D1", "ED|||^text^XML^Base64^" + noras_cda())))),
            IntakeOutcome::Status::written);
  EXPECT_EQ(charted(), "Codeine");
  EXPECT_EQ(send("MDM^T11", "TXA|1|DS||||||||||D1"), "AA stored");
  EXPECT_EQ(charted(), "");
  EXPECT_THAT(current(), ElementsAre(HasSubstr("Codeine"), HasSubstr("[WITHDRAWN]")));
}

TEST_F(MllpReceiverTest, ASuccessorWithoutEntriesLeavesTheRecordThatHasThem) {
  EXPECT_EQ(send("MDM^T02", letter("D1", "ED|||^text^XML^Base64^" + noras_cda())), "AA stored");
  EXPECT_EQ(send("MDM^T10", letter("D2|D1", "TX|||Draft")), "AA stored");
  EXPECT_EQ(send("MDM^T08", letter("D2", "TX|||Signed")), "AA stored");
  EXPECT_THAT(current(), ElementsAre(HasSubstr("Codeine"), HasSubstr("replaces"), HasSubstr("/D2")));
  EXPECT_EQ(send("MDM^T11", "TXA|1|DS||||||||||D2"), "AA stored");
  EXPECT_THAT(current(), ElementsAre(HasSubstr("[WITHDRAWN]")));
}

TEST_F(MllpReceiverTest, ACertificateSpeaksOnlyForItsOwnSenders) {
  const std::vector<std::string> senders{"ehr=EHR@H1", "lab=LAB@H1"};
  const std::string allergy = message("ADT^A08", "AL1|1||Latex");
  for (const char* client : {"lab", "printer", ""})
    EXPECT_THAT(receive(node, {allergy, false, client}, senders).value(), HasSubstr("sender_other"));
  const std::string batch = "BHS|MSH|^~\\&|LAB|H1|||||ADT^A08|1|P|2.5.1\r" + allergy;
  EXPECT_THAT(receive(node, {batch, false, "lab"}, senders).value(), HasSubstr("sender_other"));
  EXPECT_THAT(counts_of("hl7v2:EHR@H1"), ElementsAre());
  EXPECT_THAT(receive(node, {allergy, false, "ehr"}, senders).value(), HasSubstr("|stored"));
}

}  // namespace
}  // namespace caduceus::mllp
