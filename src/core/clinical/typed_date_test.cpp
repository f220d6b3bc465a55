#include "core/clinical/typed_date.h"

#include <gtest/gtest.h>

#include "core/clinical/record_heading.h"

namespace caduceus::clinical {
namespace {

TEST(typed_date, takes_a_day_as_people_type_it) {
  for (const char* const text : {"1948-01-02", "1948-1-2", " 1948/1/2\n", "19480102", "1948年1月2日", "1948 年 1 月 2 号",
                                 "１９４８．０１．０２", "2 Jan 1948", "02JAN1948", "January 2nd, 1948", "1948 jan 2"})
    EXPECT_EQ(typed_day(text), "1948-01-02") << text;
}

TEST(typed_date, takes_a_month_only_where_no_day_is_needed) {
  for (const char* const text : {"2020-9", "Sept 2020", "2020年9月"}) {
    EXPECT_EQ(typed_date(text), "2020-09") << text;
    EXPECT_EQ(typed_day(text), std::nullopt) << text;
  }
}

TEST(typed_date, never_guesses) {
  for (const char* const text :
       {"", "5/6/1941", "02011948", "1948", "1948-02-30", "1948-13-01", "48-01-02", "1948-001-2", "2 Jan 48", "May", "2 Ju 1948",
        "Jan Feb 1948", "1948-01-02T10:00:00Z", "1948-1-2-3", "1798707610000", "1948-1-2 血压"})
    EXPECT_EQ(typed_date(text), std::nullopt) << text;
}

TEST(record_instant, is_known_only_where_the_day_came_from_a_time_with_a_zone) {
  const Seconds written = seconds_of("2026-12-15T05:06:07Z").value_or(0);
  EXPECT_EQ(record_instant("Letter", "2026-12-15", written, {}), "2026-12-15T05:06:07Z");
  EXPECT_EQ(record_instant("2026-12-15 Letter", "2026-12-15", written, {}), "");
  std::vector<Entry> entries(1);
  for (const std::string_view time : {"2026-12-15T03:30:00Z", "2026-12-15T03:30:00", "2026-12-15", "2020-01-01T03:30:00+01:00"}) {
    entries.front().time = time;
    EXPECT_EQ(record_instant("2026-12-15 Potassium", "2026-12-15", written, entries), time.ends_with('Z') ? time : "");
  }
}

}  // namespace
}  // namespace caduceus::clinical
