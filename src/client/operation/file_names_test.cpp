#include "client/operation/file_names.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

TEST(harmless_file_name, has_the_ending_of_its_type_once) {
  EXPECT_EQ(harmless_file_name("Discharge summary", "Application/PDF ; name=x"), "Discharge summary.pdf");
  EXPECT_EQ(harmless_file_name("scan.PDF ", "application/pdf"), "scan.pdf");
  EXPECT_EQ(harmless_file_name("arm.jpeg", "image/jpeg"), "arm.jpeg");
  EXPECT_EQ(harmless_file_name("Slide", "image/tiff"), "Slide.tif");
  EXPECT_EQ(harmless_file_name("original.hl7", "x-application/hl7-v2+er7"), "original.hl7");
  EXPECT_EQ(harmless_file_name("Data", "application/x-lab"), "Data.bin");
}

TEST(harmless_file_name, never_ends_like_a_program_or_a_web_page) {
  for (const std::string ending : {".exe", ".hta", ".lnk", ".jnlp", ".docm", ".html", ".xhtml", ".svg", ".settingcontent-ms"}) {
    const std::string title = "Echo report.pdf" + ending;
    EXPECT_EQ(harmless_file_name(title, "application/pdf"), title + ".pdf");
    for (const char* type : {"", "application/octet-stream", "application/x-msdownload", "image/exe"})
      EXPECT_EQ(harmless_file_name(title, type), title + ".bin");
    for (const char* type : {"text/plain", "text/html; charset=utf-8", "image/svg+xml"})
      EXPECT_EQ(harmless_file_name(title, type), title + ".txt");
  }
}

}  // namespace
}  // namespace caduceus
