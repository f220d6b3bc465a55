#include "core/roles/people/patient_search.h"

#include <gtest/gtest.h>

namespace caduceus::roles {
namespace {

bool is_found_by(std::string_view text, const std::string& name, const std::string& born) {
  return PatientSearch(text).finds({Role::patient, {"ba4609e5ce11a4b0c95f"}, 2}, {{name}, {born}}, false);
}

TEST(patient_search, finds_a_name_in_either_order) {
  for (const char* text : {"Nora Vik", "Vik Nora", "VIK, Nóra", " no "}) EXPECT_TRUE(is_found_by(text, "Nora Vik", "")) << text;
  for (const char* text : {"ora", "Nora Berg", "", " ", "?"}) EXPECT_FALSE(is_found_by(text, "Nora Vik", "")) << text;
}

TEST(patient_search, finds_a_birth_date_as_it_is_displayed) {
  for (const char* text :
       {"2 Sept 1961", "2 Sep 1961", "Sep 2, 1961", "Sept. 2, 1961", "02-Sep-1961", "2nd September 1961", "1961年9月2日", "1961-09-02",
        "1961/9/2", "１９６１／９／２", "19610902", "September 1961", "1961年9月", "Vik 2 Sept 1961", "Sep 2, 1961 nora"}) {
    EXPECT_TRUE(is_found_by(text, "Nora Vik", "1961-09-02")) << text;
    for (const char* other : {"1961-02-09", "1962-09-02", ""}) EXPECT_FALSE(is_found_by(text, "Nora Vik", other)) << text << other;
  }
  EXPECT_FALSE(is_found_by("2 Sept 1961", "Nora Vik", "1961-09-20"));
  for (const char* text : {"王1961年9月2日", "1961年9月2日小明", "1961年"}) EXPECT_TRUE(is_found_by(text, "王小明", "1961-09-02")) << text;
  EXPECT_TRUE(is_found_by("September 1961", "Nora Vik", "1961-09"));
}

TEST(patient_search, tries_both_readings_of_what_is_ambiguous) {
  for (const char* born : {"1980-03-02", "1980-02-03"}) {
    for (const char* text : {"02/03/1980", "3/2/1980", "2.3.1980"}) EXPECT_TRUE(is_found_by(text, "Ann Lee", born)) << text;
  }
  for (const char* text : {"May 1980", "1980 may", "May 2 Mar 1980", "May 1980/3/2", "1980-03 May"})
    EXPECT_TRUE(is_found_by(text, "May Lee", "1980-03-02")) << text;
  EXPECT_FALSE(is_found_by("May 1980", "Ann Lee", "1980-03-02"));
  EXPECT_FALSE(is_found_by("2 May 1980", "May Lee", "1980-03-02"));
}

TEST(patient_search, takes_only_a_whole_id) {
  for (const char* text : {"ba4609e5ce11a4b0c95f", " BA4609E5CE11A4B0C95F#2", "patient:ba4609e5ce11a4b0c95f#2"})
    EXPECT_TRUE(is_found_by(text, "", "")) << text;
  for (const char* text : {"pat", "patient:", "Ba", "4609", "ba4609e5ce11a4b0c95", "ba4609e5ce11a4b0c95f#1", "#"})
    EXPECT_FALSE(is_found_by(text, "Rosa Lindqvist", "1948-01-31")) << text;
}

TEST(patient_search, a_written_day_is_no_record_number) {
  for (const char* text : {"7007", "1961", "L7", "19610514", "2024-01", "19800302-1234"})
    EXPECT_TRUE(PatientSearch(text).may_be_number()) << text;
  for (const char* text : {"Vik", "1961-05-14", "14 May 1961", "14/05/1961", "1961年5月14日"})
    EXPECT_FALSE(PatientSearch(text).may_be_number()) << text;
  EXPECT_EQ(PatientSearch(" ７００８ ").number(), "7008");
}

}  // namespace
}  // namespace caduceus::roles
