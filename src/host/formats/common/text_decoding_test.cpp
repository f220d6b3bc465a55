#include "host/formats/common/text_decoding.h"

#include <fstream>

#include "core/clinical/read/original.h"
#include "core/clinical/text/charset.h"
#include "core/clinical/text/text_conversion.h"
#include "host/formats/current_reading.h"
#include "host/formats/patient_export.h"
#include "test/documents/file_charts.h"
#include "test/documents/wrappings.h"
#include "test/temporary_folder.h"

namespace caduceus::formats::text_decoding_test {
namespace {

using namespace samples;
using namespace testing;
using namespace std::string_literals;

struct Note {
  std::string saved, typed;
  std::string charset = "windows-1252";
};
// All are valid GB18030, too, which is how the apps once showed "50 µg" as "50 礸".
std::vector<Note> notes() {
  return {{"Levothyroxine 50 \xb5g daily", "Levothyroxine 50 µg daily"},
          {"Fentanyl patch 25 \xb5g/h. Creatinine 88 \xb5mol/L.", "Fentanyl patch 25 µg/h. Creatinine 88 µmol/L."},
          {"Temp 38.5\260C on admission", "Temp 38.5°C on admission"},
          {"Patient M\xfcller, J\xfcrgen", "Patient Müller, Jürgen"},
          {"The patient\x92s pain is better.", "The patient’s pain is better."},
          {"Ni\xf1o de 5 a\xf1os.", "Niño de 5 años."},
          {"\xc7\xe0\xc3\xb9\xcb\xd8\xb9\xfd\xc3\xf4", "青霉素过敏", "gb18030"}};
}

// No guess finds Big5.
constexpr const char* penicillin_in_big5 = "\xab\x43\xc5\xf0\xaf\xc0";

Result<std::string> record_of(const std::string& file, const std::string& charset = {}) {
  TRY(const Reading reading, read_any(NamedBytes{as_bytes(file), "note.txt"}, {.charset = charset}));
  return std::string(as_text(std::get<Bytes>(reading.imported.records.back().content)));
}

// Decodes a file as the apps do, by the media type that they are given.
std::string as_shown(const std::string& media_type, const std::string& bytes) {
  const std::string charset = clinical::charset_parameter(clinical::shown_media_type(media_type, bytes));
  return clinical::converted_text(bytes, clinical::first_of({charset, "utf-8"})).value_or("(damaged)");
}

clinical::Texts attached_texts(const std::string& record) {
  const clinical::Resources resources(record);
  clinical::Texts all;
  for (const clinical::Entry& entry : entries_of(resources, clinical::Formatter(Language::english), 0)) {
    for (const clinical::Attachment& file : entry.attachments) {
      if (entry.kind == clinical::Kind::document && clinical::is_text_type(file.media_type))
        all.push_back(as_shown(file.media_type, std::string(as_text(from_base64(file.data->raw()).value()))));
    }
  }
  return all;
}

std::string attachment(const std::string& bytes, const std::string& type = "text/plain") {
  return "'contentType':'" + type + "','data':'" + to_base64(as_bytes(bytes)) + "'";
}
std::string attached(const std::string& bytes, const std::string& type = "text/plain") {
  return patients_bundle(reference_entry(attachment(bytes, type)));
}

std::string allergy_message(const std::string& allergen) {
  return "MSH|^~\\&|EHR|H1|||202612010800+0100||ADT^A08|1|P|2.5.1\rPID|1||1001^^^H1^MR||||19500202\rAL1|1|DA|^" + allergen + "\r";
}
clinical::Texts lines_of_record(const std::string& record) { return clinical_lines(clinical::chart_from({current_reading(record)})); }

// Returns the record as readers of an earlier version would have marked it, so that it is derived again.
std::string from_older_readers(const std::string& record) {
  return with_text(record, R"("version":")" + std::to_string(clinical::derivation_version), R"("version":"2)");
}

TEST(text_decoding, follows_the_mark_then_utf_8_then_the_declaration_then_the_sender) {
  const auto text = [](const std::string& bytes, const char* declared, const char* stated) {
    return decoded_text(bytes, declared, {stated}).value_or("(refused)");
  };
  for (const std::string& marked : {"\xef\xbb\xbfµg"s, "\xff\xfe\xb5\0g\0"s, "\xfe\xff\0\xb5\0g"s, "\xff\xfe\0\0\xb5\0\0\0g\0\0\0"s})
    EXPECT_EQ(text(marked, "GBK", "Big5"), "µg");
  EXPECT_EQ(text("µg", "ISO-8859-1", "GBK"), "µg");
  EXPECT_EQ(text("\x1b$B;3ED\x1b(B", "ISO-2022-JP", ""), "山田");
  EXPECT_EQ(text("\xb5g", "ISO-8859-1", "GBK"), "µg");
  EXPECT_EQ(text("\xb5g", "", "GBK"), "礸");
  EXPECT_EQ(text("\xb5g", "US-ASCII", "windows-1252"), "µg");
  EXPECT_EQ(text("\xb5g", "", ""), "(refused)");
  EXPECT_EQ(text("\xb5g", "UTF-8", "windows-1252"), "(refused)");
  EXPECT_EQ(text("\xef\xbb\xbf\xb5g", "", "windows-1252"), "(refused)");
  EXPECT_EQ(text("\xff\xfe\x3e\xd8g\0"s, "", ""), "(refused)");
}

TEST(text_decoding, a_refusal_names_the_cause_and_the_setting) {
  for (const std::string& file :
       {"50 \xb5g"s, attached("50 \xb5g"), allergy_message("50 \xb5g"), allergy_message("50 \\XB5\\g"), DicomSample{"M\xfcller", ""}.file(),
        zipped({{"a.hl7", allergy_message("Latex")}, {"note.txt", "50 \xb5g"}}),
        zipped({{"image", DicomSample{"M\xfcller", ""}.file()}})}) {
    EXPECT_THAT(why_refused(file), AllOf(HasSubstr("declares no character set"), HasSubstr("--charset")));
    EXPECT_TRUE(record_of(file, "windows-1252"));
  }
  EXPECT_THAT(record_of("50 \xb5", "GB18030").error().message, AllOf(HasSubstr("cannot be read as gb18030"), HasSubstr("--charset")));
  EXPECT_THAT(record_of("50 \xb5g", "runes").error().message, HasSubstr("cannot be read as runes"));
  EXPECT_THAT(record_of(with_text(attached("a"), "Müller", "M\xfcller"), "windows-1252").error().message, HasSubstr("line 1"));
  EXPECT_EQ(examine_export(as_bytes(zipped({{"a.hl7", allergy_message("50 \xb5g")}}))).error(), Reject::document_charset);
  const std::string latin = "{\"resourceType\":\"Patient\",\"name\":[{\"family\":\"M\xfcller\"}]}";
  EXPECT_EQ(examine_export(as_bytes(zipped({{"provided-by-the-patient/a.json", latin}}))).error(), Reject::document_charset);
  EXPECT_TRUE(check_charset("") && check_charset("GBK"));
  EXPECT_FALSE(check_charset("runes") || check_charset("GBK//IGNORE") || check_charset("ISO 8859-1"));
}

TEST(text_decoding, fhir_may_be_utf_16) {
  const std::string file = with_text(attached("a"), "José Müller", "Li");
  std::string little, big;
  for (const char one : file) {
    little.append({one, '\0'});
    big.append({'\0', one});
  }
  for (const std::string& wide : {"\xff\xfe" + little, "\xfe\xff" + big, little, big})
    EXPECT_EQ(record_of(wide).value(), record_of(file).value());
}

TEST(text_decoding, a_new_text_file_is_shown_as_typed_and_keeps_its_original) {
  for (const Note& one : notes()) {
    const std::string record = record_of(one.saved, one.charset).value();
    EXPECT_THAT(attached_texts(record), ElementsAre(one.typed));
    EXPECT_EQ(as_text(clinical::original_in(record).value().bytes), one.saved);
    EXPECT_EQ(clinical::original_in(record).value().media_type, "text/plain; charset=" + one.charset);
    EXPECT_THAT(attached_texts(current_reading(from_older_readers(record))), ElementsAre(one.typed));
    EXPECT_EQ(record_of(one.typed, one.charset).value(), one.typed);
  }
  const std::string page = "<html><meta charset='windows-1250'>Wa\xb3";
  EXPECT_EQ(record_of(page, "GBK").value(), page);
  EXPECT_THAT(as_shown("text/html", page), EndsWith("Wał"));
}

TEST(text_decoding, a_long_text_is_checked_by_its_first_lines) {
  const TemporaryFolder folder;
  const FileGroup file{folder.path() / "long.txt"};
  const auto read = [&](const std::string& line) {
    std::ofstream out(file.front().path());
    for (std::size_t size = 0; size < 17U << 20U; size += line.size()) out << line;
    out.close();
    return read_any(file, {.charset = "GB18030"});
  };
  EXPECT_EQ(read("过敏过\n").value().imported.records.at(0).media_type, "text/plain");
  EXPECT_THAT(read("\xb9\xfd\xc3\xf4\n").error().message, HasSubstr("16 MiB"));
}

TEST(text_decoding, a_new_attachment_is_shown_as_typed) {
  for (const Note& one : notes()) {
    const std::string binary = ",{'fullUrl':'urn:uuid:1','resource':{'resourceType':'Binary'," + attachment(one.saved) + "}}";
    for (const std::string& file :
         {attached(one.saved), patients_bundle(reference_entry("'contentType':'text/plain','url':'urn:uuid:1'") + binary),
          in_reference(attached(one.saved)), in_cda(one.saved)}) {
      const std::string record = record_of(file, one.charset).value();
      EXPECT_THAT(record, HasSubstr("text/plain; charset=" + one.charset));
      EXPECT_THAT(attached_texts(record), AllOf(Not(IsEmpty()), Each(one.typed)));
    }
    EXPECT_THAT(attached_texts(record_of(attached(one.saved, "text/plain;charset=" + one.charset), "Big5").value()),
                ElementsAre(one.typed));
    EXPECT_EQ(record_of(attached(one.typed), "Big5").value(), record_of(attached(one.typed)).value());
  }
  EXPECT_TRUE(record_of(attached("%PDF-1.4\n\xb5\xb5")));
}

TEST(text_decoding, each_text_in_the_stated_character_set_gives_a_sample_for_the_doctor) {
  const auto samples = [](const std::string& file, const std::string& charset) {
    return read_any(NamedBytes{as_bytes(file), "note.txt"}, {.charset = charset}).value().samples;
  };
  for (const Note& one : notes()) {
    for (const std::string& file : {one.saved, attached(one.saved), in_reference(attached(one.saved)), in_cda(one.saved)})
      EXPECT_THAT(samples(file, one.charset), ElementsAre(one.typed));
    EXPECT_THAT(samples(attached(one.typed), one.charset), IsEmpty());
  }
  EXPECT_THAT(samples(attached("50 \xb5g"), "GB18030"), ElementsAre("50 礸"));
  EXPECT_THAT(samples(allergy_message(penicillin_in_big5), "Big5"), ElementsAre(HasSubstr("青黴素")));
}

TEST(text_decoding, a_new_record_is_read_again_in_the_stated_character_set) {
  const std::string message = allergy_message(penicillin_in_big5);
  const auto allergy = Contains(line_like("allergies: 青黴素"));
  EXPECT_THAT(lines_of_record(from_older_readers(record_of(message, "Big5").value())), allergy);
  for (const auto& wrapped : wrappings) {
    EXPECT_THAT(why_refused(wrapped(message)), HasSubstr("--charset"));
    const std::string record = record_of(wrapped(message), "Big5").value();
    EXPECT_THAT(lines_of_record(record), allergy);
    const std::string older = record.starts_with(clinical::derived_beginning)
                                  ? from_older_readers(record)
                                  : with_text(record, clinical::current_enclosed_mark(), R"({"url":"caduceus:derived","valueInteger":2})");
    EXPECT_TRUE(clinical::needs_new_reading(older));
    EXPECT_THAT(lines_of_record(older), AllOf(allergy, SizeIs(lines_of_record(record).size())));
  }
}

TEST(text_decoding, stored_texts_are_shown_as_typed) {
  for (const Note& one : notes()) {
    for (const std::string& type : {"text/plain"s, "text/plain; charset=utf-8"s, "text/csv; charset=" + one.charset}) {
      EXPECT_EQ(as_shown(type, one.saved), one.typed);
      EXPECT_EQ(as_shown(type, one.typed), one.typed);
    }
  }
  EXPECT_EQ(as_shown("text/plain; charset=Big5", penicillin_in_big5), "青黴素");
  EXPECT_EQ(as_shown("text/plain", "\xff\xfe\xb5\0g\0"s), "µg");
  EXPECT_EQ(clinical::shown_media_type("application/pdf", "\xb5g"), "application/pdf");
}

TEST(text_decoding, the_charts_of_stored_originals_do_not_change) {
  for (const Note& one : notes()) {
    const std::string typed = allergy_message(one.typed), saved = allergy_message(one.saved);
    const std::string derived = from_older_readers(record_of(typed).value());
    const clinical::Texts lines = lines_of_record(derived);
    EXPECT_THAT(lines, Contains(line_like("allergies: " + one.typed)));
    for (const std::string& stored : {saved, zipped({{"a.hl7", saved}}), in_reference(saved),
                                      with_text(derived, to_base64(as_bytes(typed)), to_base64(as_bytes(saved)))}) {
      EXPECT_NE(current_reading(stored), stored);
      EXPECT_EQ(lines_of_record(stored), lines);
    }
  }
}

// Release 0.4.0 gives these results, of which some are wrong.
TEST(text_decoding, the_reader_of_stored_text_is_frozen) {
  const auto text = [](const std::string& bytes, const char* declared = "") {
    return decoded_text(bytes, declared, {.is_stored = true}).value_or("(refused)");
  };
  EXPECT_EQ(text("Wa\xb3 Jan"), "Wa³ Jan");
  EXPECT_EQ(text("Wa\xb3 Jan", "ISO-8859-2"), "Wał Jan");
  EXPECT_EQ(text("\xc4\xd6 dose"), "闹 dose");
  EXPECT_EQ(text("\xcd\xf5\xd0\xa1\xc3\xf7", "UTF-8"), "王小明");
  EXPECT_EQ(text("\x80", "ISO-8859-1"), "€");
  EXPECT_EQ(text("\x81\x30\x81\x30", "gb2312"), "\u0080");
  EXPECT_EQ(text("caf\xe9", "ASCII"), "café");
  EXPECT_EQ(text("é caf\xe9"), "(refused)");
  EXPECT_EQ(text("äöü \xff and more"), "(refused)");
  EXPECT_EQ(text("\xef\xbb\xbf\xef\xbb\xbfµg", "GBK"), "µg");
  EXPECT_EQ(text("a\0b\0"s), "ab");
  EXPECT_EQ(text("\xff\xfe\x0b\x73\x3e\xd8\x7a\xde\x3e\xd8x"), "猋🩺\ufffd");
}

}  // namespace
}  // namespace caduceus::formats::text_decoding_test
