#include "host/formats/any_file.h"

#include <gmock/gmock.h>

#include <fstream>

#include "host/files/data_file_io.h"
#include "host/formats/bulk_export.h"
#include "host/formats/dicom.h"
#include "test/documents/wrappings.h"
#include "test/sample_documents.h"
#include "test/temporary_folder.h"

namespace caduceus::formats::any_file_test {
namespace {

using samples::DicomSample;
using testing::ElementsAre;
using testing::HasSubstr;

std::filesystem::path saved(const TemporaryFolder& folder, const std::string& name, const std::string& bytes) {
  std::ofstream(folder.path() / name, std::ios::binary) << bytes;
  return folder.path() / name;
}

TEST(dicom, reads_every_transfer_syntax) {
  const DicomSample usual;
  const std::string bare = usual.data_set();
  const std::string deflated = DicomSample::meta(".1.99") + "\x01" + usual.number(bare.size(), 2) + usual.number(~bare.size(), 2) + bare;
  for (const std::string& file :
       {usual.file(), bare, deflated, DicomSample{.is_explicit = false}.file(), DicomSample{.is_big_endian = true}.file()}) {
    const Reading reading = read_any(NamedBytes{as_bytes(file)}).value();
    EXPECT_EQ(reading.imported.records.at(0).title, "2022-03-01 CT HEAD");
    EXPECT_EQ(reading.headings.at(0).patient, (clinical::Person{{"Nora Vik"}, "1961-05-14", "", {{"NORTH", "7007", ""}}, ""}));
    EXPECT_EQ(as_text(std::get<Bytes>(reading.imported.records[0].content)), file);
  }
}

TEST(dicom, decodes_character_sets) {
  const auto names = [](const char* name, const char* set) { return read_dicom(DicomSample{name, set}.file())->patient.names; };
  EXPECT_THAT(names("M\xfcller^Jos\xe9", "ISO_IR 100"), ElementsAre("José Müller"));
  EXPECT_THAT(names("Müller^José", "ISO_IR 192"), ElementsAre("José Müller"));
  EXPECT_THAT(names("Wang^Lihua=\xcd\xf5^\xc0\xf6\xbb\xaa=", "GB18030"), ElementsAre("王丽华", "Lihua Wang"));
  for (const Decoding& decoding : {Decoding{"GB18030"}, Decoding{.is_stored = true}})
    EXPECT_THAT(read_dicom(DicomSample{"\xcd\xf5\xc0\xf6\xbb\xaa", ""}.file(), decoding)->patient.names, ElementsAre("王丽华"));
  EXPECT_THAT(names("=\x1b$B;3ED\x1b(B^\x1b$BB@O:\x1b(B", "\\ISO 2022 IR 87"), ElementsAre("山田太郎"));
}

TEST(dicom, a_cut_file_never_gives_a_wrong_name) {
  const std::string file = DicomSample().file();
  for (std::size_t size = 0; size < file.size(); ++size)
    EXPECT_THAT(read_dicom(file.substr(0, size)).value_or(Heading()).patient.name(), testing::AnyOf("", "Nora Vik"));
  EXPECT_THAT(read_any(NamedBytes{as_bytes(file).first(140)})->imported.records.at(0).advice.message, HasSubstr("kept unread"));
}

TEST(dicom, a_study_of_one_patient_is_one_record) {
  const TemporaryFolder folder;
  const FileGroup files{saved(folder, "a", DicomSample().file()), saved(folder, "b", DicomSample{"Other^Olaf"}.file()),
                        saved(folder, "c", DicomSample().file()), saved(folder, "d", DicomSample{.study = "2.999.8"}.file()),
                        saved(folder, "DICOMDIR", DicomSample::meta(".1"))};
  const FileGroup study{files[0], files[2]};
  EXPECT_THAT(group_studies(files), ElementsAre(study, FileGroup{files[1]}, FileGroup{files[3]}, FileGroup{files[4]}));
  EXPECT_THAT(group_studies(FileGroup{files[4], files[0]}), ElementsAre(FileGroup{files[0], files[4]}));
  const fhir::Emr record = read_any(study, {folder.path() / "study.tar"}).value().imported.records.at(0);
  EXPECT_EQ(heading_of_record(std::get<DataFile>(record.content), record.media_type, {}).value().patient.name(), "Nora Vik");
}

DataFile encrypted(const TemporaryFolder& folder, const std::string& name, const std::string& bytes) {
  DataFile file = DataFile::temporary(folder.path() / name);
  EXPECT_TRUE(write_data_file(file, as_bytes(bytes)));
  return file;
}

std::string content_of(const fhir::Emr& record) { return file_part(std::get<DataFile>(record.content), 0, SIZE_MAX).value(); }

TEST(dicom, encrypted_files_give_the_same_study_which_stays_encrypted) {
  const TemporaryFolder plain, sealed;
  const std::string image = DicomSample().file() + std::string(200'000, 'x');
  const Reading expected = read_any(FileGroup{saved(plain, "a", image), saved(plain, "b", image)}, {plain.path() / "tar"}).value();
  const FileGroup files{encrypted(sealed, "a", image), encrypted(sealed, "b", image)};
  EXPECT_THAT(group_studies(files), ElementsAre(files));
  const DataFile archive = DataFile::temporary(sealed.path() / "tar");
  const fhir::Emr record = read_any(files, {archive}).value().imported.records.at(0);
  EXPECT_TRUE(content_of(record) == content_of(expected.imported.records.at(0)));
  EXPECT_EQ(heading_of_record(archive, record.media_type, {}).value().patient.name(), "Nora Vik");
  EXPECT_EQ(file_part(archive.location(), 0, SIZE_MAX).value().find("Vik^Nora"), std::string::npos);
}

TEST(any_file, reads_an_encrypted_archive_in_place) {
  const TemporaryFolder folder;
  const std::string zip = samples::zipped({{"padding.bin", std::string(200'000, '\0')}, {"1.dcm", DicomSample().file()}});
  const DataFile file = encrypted(folder, "disc.zip", zip);
  const Reading reading = read_any(FileGroup{file}).value();
  EXPECT_EQ(reading.headings.at(0).patient.name(), "Nora Vik");
  EXPECT_TRUE(content_of(reading.imported.records.at(0)) == zip);
  EXPECT_EQ(heading_of_record(file, "application/zip", {}).value().patient.name(), "Nora Vik");
}

TEST(any_file, refuses_broken_fhir_with_its_line) {
  const std::string good = R"({"resourceType":"Patient"})", bad = R"({"resourceType":"Patient",})",
                    bundle = R"({"resourceType":"Bundle","entry":[)";
  const std::vector<std::pair<std::string, std::string>> all{
      {bundle + "],\n}", "line 2"},        {bundle + "\r\r{", "line 3"},
      {good + "\r\n\r\n" + bad, "line 3"}, {bundle + "{\"resource\":" + good + "},\n{\"resource\":" + bad + "}]}", "line 2"},
      {"// export\n" + good, "line 1"},    {"```json\n" + good + "\n```", "line 1"}};
  for (const auto& [text, line] : all) {
    const auto read = read_any(NamedBytes{as_bytes(text)});
    EXPECT_THAT(read ? "kept" : read.error().message, HasSubstr(line)) << text;
  }
  EXPECT_EQ(read_any(NamedBytes{as_bytes("Dear colleague, " + bad), "letter.txt"}).value().format, Format::other);
}

TEST(bulk_export, gives_each_patient_their_own_records) {
  const TemporaryFolder folder;
  std::string patients, orders;
  for (const char* const id : {"a", "b"})
    patients.append(R"({"resourceType":"Patient","name":[{"text":")").append(id).append(R"("}],"id":")").append(id).append("\"}\r\n");
  for (const char* const id : {"b", "stranger"}) {
    orders.append(R"({"resourceType":"MedicationStatement","medicationReference":{"reference":"Medication/m"},)");
    orders.append(R"("subject":{"reference":"Patient/)").append(id).append("\"}}\n");
  }
  FileGroup files{saved(folder, "1.ndjson", orders), saved(folder, "2.ndjson", patients),
                  saved(folder, "3.ndjson", R"({"resourceType":"Medication","id":"m","code":{"text":"Warfarin"}})")};
  const FileGroup group = take_exports(files).at(0);
  const fhir::ImportedBundle read = read_export(group).value().imported;
  ASSERT_EQ(read.records.size(), 2U);
  EXPECT_TRUE(read.records[0].keywords.empty());
  EXPECT_EQ(read.records[1].patient, "b");
  EXPECT_THAT(read.records[1].keywords, ElementsAre("Warfarin"));
  EXPECT_EQ(read.refused.at(0).entry, 1U);
  saved(folder, "2.ndjson", patients + patients);
  EXPECT_THAT(read_export(group).error().message, HasSubstr("same id"));
}

}  // namespace
}  // namespace caduceus::formats::any_file_test
