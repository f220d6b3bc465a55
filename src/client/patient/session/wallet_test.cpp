#include "client/patient/session/wallet.h"

#include <gtest/gtest.h>

#include "client/patient/session/wallet_migrations.h"

namespace caduceus {
namespace {

TEST(chosen_records, are_read_as_people_write_them) {
  EXPECT_EQ(parse_records("1.25"), (std::vector<ChosenRecord>{{"", {1, 25}}}));
  EXPECT_EQ(parse_records(" 1.25, H2:1.11\n"), (std::vector<ChosenRecord>{{"", {1, 25}}, {"h2", {1, 11}}}));
}

TEST(chosen_records, name_the_part_that_is_none) {
  for (const std::string part : {"", "1", "1.", ".1", "1.0", "h2", "h2:", ":1.2", "1.2.3", "-1.2", "1.99999999999"}) {
    const auto parsed = parse_records("1.1," + part);
    ASSERT_FALSE(parsed) << part;
    EXPECT_EQ(parsed.error(), part);
  }
}

TEST(wallet_format, the_first_migration_erases_the_medicines_of_the_index_in_parts) {
  constexpr roles::Table<std::uint32_t, Byte> medicines{roles::patient_table::medicine_records},
      kept{roles::patient_table::renumbered_records};
  constexpr roles::Table<Byte, Byte> digest{roles::patient_table::indexed_medicines};
  roles::MemoryTables tables;
  roles::WriteSet before(tables);
  for (std::uint32_t i = 0; i < 5000; ++i) before.put(medicines, i, Byte{1});
  before.put(digest, Byte{0}, Byte{1});
  before.put(kept, 0U, Byte{1});
  tables.apply(before);

  int parts = 0;
  const auto write = [&](const roles::WriteSet& step) {
    tables.apply(step);
    ++parts;
    return Result<void>();
  };
  ASSERT_TRUE(migrate_tables("the wallet", tables, wallet_migrations, Time(0), write));
  const roles::WriteSet after(tables);
  EXPECT_EQ(parts, 2);
  EXPECT_FALSE(after.has_under(medicines, {}));
  EXPECT_FALSE(after.has_under(digest, {}));
  EXPECT_TRUE(after.has_under(kept, {}));
  EXPECT_EQ(format_of(tables).number, 1U);
}

}  // namespace
}  // namespace caduceus
