#include "client/hospital/record_search.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

const Identity patient_ann{Role::patient, {"d077e5ce11"}, 1};
const Identity doctor_lee{Role::doctor, {"dr-lee.h1"}, 2};
const Identity hospital_h1{Role::hospital, {"h1"}, 1};

TEST(record_search, takes_names_as_people_copy_them) {
  for (const char* text : {"d077", "D077E5CE11", "patient:d077e5ce11#1", " d077\ne5ce11 "})
    EXPECT_TRUE(is_named(patient_ann, text)) << text;
  for (const char* text : {"", "  ", "077", "d077e5ce112", "doctor:d077"}) EXPECT_FALSE(is_named(patient_ann, text)) << text;
  EXPECT_EQ(patient_in("patient:d077e5ce11#1"), patient_ann);
  EXPECT_EQ(patient_in(" d077e5\n ce11"), patient_ann);
  EXPECT_EQ(patient_in("d077e5ce11#2"), (Identity{Role::patient, {"d077e5ce11"}, 2}));
  for (const char* text : {"", "#1", "a#0", "a#", "a#x", "hospital:h1#1", "a_b"}) EXPECT_FALSE(patient_in(text)) << text;
}

TEST(record_search, takes_days_and_places) {
  EXPECT_EQ(day_in("1970-01-02"), Time(86'400'000));
  EXPECT_EQ(day_in("2026-12-01"), Time(1'796'083'200'000));
  for (const char* text : {"", "2026-2-1", "2026-02-30", "1969-12-31", "2026-12-0x", "2026/12/01", "2026-12-011"}) {
    EXPECT_FALSE(day_in(text)) << text;
  }
  EXPECT_EQ(place_in("1.24", hospital_h1), (RecordPlace{1, 24}));
  EXPECT_EQ(place_in(" h1:1.24\n", hospital_h1), (RecordPlace{1, 24}));
  for (const char* text : {"", "1", "1.", ".1", "1.0", "1.65537", "h2:1.24", "1.2.3", "-1.2"})
    EXPECT_FALSE(place_in(text, hospital_h1)) << text;
}

TEST(record_search, leaves_out_what_was_not_asked_for) {
  const ListedRecord record{patient_ann, {1, 24}, {}, doctor_lee, Time(86'400'000), {"Wound photo 伤口.png"}, 5, false};
  EXPECT_TRUE(roles::SearchRecords{}.finds(record));
  EXPECT_TRUE((roles::SearchRecords{{"d0"}, {"dr-lee"}, {"PHOTO"}, Time(86'400'000)}.finds(record)));
  EXPECT_TRUE((roles::SearchRecords{{}, {}, {"伤口"}, {}}.finds(record)));
  EXPECT_FALSE((roles::SearchRecords{{"d1"}, {}, {}, {}}.finds(record)));
  EXPECT_FALSE((roles::SearchRecords{{}, {"dr-kim"}, {}, {}}.finds(record)));
  EXPECT_FALSE((roles::SearchRecords{{}, {}, {"mri"}, {}}.finds(record)));
  EXPECT_FALSE((roles::SearchRecords{{}, {}, {}, Time(86'400'001)}.finds(record)));
}

TEST(record_search, shows_the_newest_records_first) {
  std::vector<ListedRecord> all;
  for (const std::uint64_t day : {2U, 4U, 1U, 3U})
    all.push_back({patient_ann, {1, static_cast<std::uint32_t>(day)}, {}, doctor_lee, Time(day), {}, 5, false});
  keep_newest(all, 3);
  ASSERT_EQ(all.size(), 3U);
  EXPECT_EQ(place_name(all[0].place), "1.4");
  EXPECT_EQ(place_name(all[2].place), "1.2");
  keep_newest(all, 9);
  EXPECT_EQ(all.size(), 3U);
}

TEST(record_search, counts_what_a_patient_has) {
  const Identity bob{Role::patient, {"b0b"}, 1}, eve{Role::patient, {"e5e"}, 1};
  const std::vector<ListedRecord> all{{patient_ann, {1, 1}, {}, doctor_lee, Time(7), {}, 5, false},
                                      {patient_ann, {1, 2}, {}, doctor_lee, Time(9), {}, 5, true},
                                      {bob, {1, 3}, {}, doctor_lee, Time(8), {}, 5, false},
                                      {bob, {2, 1}, {}, doctor_lee, Time(12), {}, 5, false}};
  const NamesOfPatients names{{eve, {{"Eve Moreau"}, {}}}, {patient_ann, {{"Ann Lee"}, {}}}};
  std::vector<std::tuple<Identity, std::uint64_t, std::optional<Time>>> found;
  for (const auto& one : patients_in(all, names)) found.emplace_back(one.patient, one.records, one.last);
  EXPECT_EQ(found, (decltype(found){{bob, 2, Time(12)}, {patient_ann, 1, Time(9)}, {eve, 0, {}}}))
      << "an erased record is none, and a patient may have none yet";
  EXPECT_TRUE(patients_in({}, {}).empty());
}

}  // namespace
}  // namespace caduceus
