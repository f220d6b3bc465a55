#include "host/fhir/file.h"

#include <gtest/gtest.h>

#include <fstream>

#include "test/temporary_folder.h"

namespace caduceus::fhir {
namespace {

using namespace std::string_view_literals;

std::string type(std::string_view text, const char* path = "file") { return media_type_of(as_bytes(text), path); }

TEST(media_type, documents) {
  EXPECT_EQ(type("\r\n%PDF-1.4\n"), "application/pdf");
  EXPECT_EQ(type("PK\x03\x04..........................[Content_Types].xml ... word/document.xml"),
            "application/vnd.openxmlformats-officedocument.wordprocessingml.document");
  EXPECT_EQ(type("PK\x03\x04..........................[Content_Types].xml ...", "values.XLSX"),
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");
  EXPECT_EQ(type("PK\x03\x04..........................mimetypeapplication/vnd.oasis.opendocument.textPK"),
            "application/vnd.oasis.opendocument.text");
  EXPECT_EQ(type("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "letter.doc"), "application/msword");
  EXPECT_EQ(type("<!DOCTYPE html>\n<html>", "visit.htm"), "text/html");
  EXPECT_EQ(type("<?xml version=\"1.0\"?><html xmlns=\"http://www.w3.org/1999/xhtml\">"), "text/html");
}

TEST(media_type, pictures_sound_and_video) {
  EXPECT_EQ(type("\0\0\0\x18" "ftypheic\0\0\0\0mif1heic"sv), "image/heic");
  EXPECT_EQ(type("\0\0\0\x18" "ftypmif1\0\0\0\0mif1heic"sv), "image/heic");
  EXPECT_EQ(type("\0\0\0\x14" "ftypqt  \0\0\0\0"sv), "video/quicktime");
  EXPECT_EQ(type("\0\0\0\x14" "ftypisom\0\0\0\0"sv), "video/mp4");
  EXPECT_EQ(type("\0\0\0\x14" "ftypM4A \0\0\0\0"sv), "audio/mp4");
  EXPECT_EQ(type("II*\0\x08\0\0\0"sv), "image/tiff");
  EXPECT_EQ(type("MM\0*\0\0\0\x08"sv), "image/tiff");
  EXPECT_EQ(type("RIFF\x10\0\0\0WEBPVP8 "sv), "image/webp");
  EXPECT_EQ(type("Patient WAVE therapy\n"), "text/plain");
}

TEST(media_type, what_hospitals_send) {
  EXPECT_EQ(type("\x08\0\x05\0\x0a\0\0\0ISO_IR 100"sv), "application/dicom");
  EXPECT_EQ(type("\x08\0\x05\0CS\x0a\0ISO_IR 100"sv), "application/dicom");
  EXPECT_EQ(type("\x0bMSH|^~\\&|LAB|\rPID|1\r\x1c\r"sv), "text/plain");
  EXPECT_EQ(type("<?xml version=\"1.0\"?>\n<HealthData unit=\"Scale\v\"/>"), "application/xml");
  std::string document;
  for (const char c : R"(<?xml version="1.0" encoding="UTF-16"?><ClinicalDocument xmlns="urn:hl7-org:v3">)"sv)
    document += std::string{c, '\0'};
  EXPECT_EQ(type("\xff\xfe" + document), "application/hl7-v3+xml");
  EXPECT_EQ(type("[{\"a\":1}]"), "application/json");
  EXPECT_EQ(type("[1] Smith et al.\n"), "text/plain");
}

TEST(media_type, archives) {
  for (const std::string_view sign : {"PK\x03\x04 some file"sv, "\x1f\x8b\x08"sv, "7z\xbc\xaf\x27\x1c"sv})
    EXPECT_TRUE(is_archive(type(sign)));
  EXPECT_FALSE(is_archive("application/pdf"));
}

TEST(file, has_a_media_type) {
  EXPECT_EQ(type("%PDF-1.7\n"), "application/pdf");
  EXPECT_EQ(type(std::string(128, '\0') + "DICM"), "application/dicom");
  EXPECT_EQ(type(std::string(200, '\0'), "IMAGE.DCM"), "application/dicom");
  EXPECT_EQ(type("\xff\xd8\xff\xe0"), "image/jpeg");
  EXPECT_EQ(type("\x89PNG\r\n\x1a\n"), "image/png");
  EXPECT_EQ(type("<?xml version=\"1.0\"?>\n<ClinicalDocument xmlns=\"urn:hl7-org:v3\">"), "application/hl7-v3+xml");
  EXPECT_EQ(type("\xef\xbb\xbf<Patient xmlns=\"http://hl7.org/fhir\"/>"), "application/fhir+xml");
  EXPECT_EQ(type("<a/>"), "application/xml");
  EXPECT_EQ(type(" {\"a\":1}"), "application/json");
  EXPECT_EQ(type("{\\rtf1"), "application/rtf");
  EXPECT_EQ(type("Discharge letter\n"), "text/plain");
  EXPECT_EQ(type("a,b\n", "lab.CSV"), "text/csv");
  EXPECT_EQ(type("\x01\x02"), "application/octet-stream");
  EXPECT_EQ(type("%PDF-1.7\n", "letter.txt"), "application/pdf");  // what it is, not what it is called
}

TEST(file, is_imported_by_its_path) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "scan\n1.pdf";
  // 8 GiB that no disk has: reading it would show.
  std::ofstream(path) << "%PDF-1.7\n";
  std::filesystem::resize_file(path, std::uintmax_t{8} << 30);
  const auto emr = import_file(path);
  ASSERT_TRUE(emr) << emr.error().message;
  EXPECT_EQ(emr->title, "scan 1.pdf");
  EXPECT_EQ(emr->media_type, "application/pdf");
  EXPECT_TRUE(emr->keywords.empty());
  EXPECT_EQ(std::get<DataFile>(emr->content).path(), path);
}

TEST(file, nothing_is_no_record) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "empty";
  EXPECT_NE(import_file(path).error().message.find("No such file"), std::string::npos);
  const std::ofstream made(path);
  EXPECT_NE(import_file(path).error().message.find("is empty"), std::string::npos);
  EXPECT_NE(import_file(folder.path()).error().message.find("not a file"), std::string::npos);
}

}  // namespace

}  // namespace caduceus::fhir
