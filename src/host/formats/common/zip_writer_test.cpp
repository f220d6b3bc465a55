// Has libzip read what ZipWriter writes.
#include "core/base/zip_writer.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>

#include "host/formats/common/zip_archive.h"

namespace caduceus::formats {
namespace {

TEST(zip_writer, has_the_standard_checksum) {
  ZipChecksum sum;
  sum.add(as_bytes("1234"));
  sum.add(as_bytes("56789"));
  EXPECT_EQ(sum.crc, 0xcbf43926U);
}

// The long file is a hole, which takes no room on disk.
TEST(zip_writer, goes_beyond_4_gib_and_65535_files) {
  const std::filesystem::path path = testing::TempDir() + "zip_writer-" + std::to_string(::getpid());
  std::ofstream out(path, std::ios::binary);
  ZipWriter writer([&](ByteView piece) -> Result<void> {
    out << as_text(piece);
    return {};
  });
  ASSERT_TRUE(writer.begin("long", {ZipWriter::longest_file, 0}));
  out.seekp(ZipWriter::longest_file, std::ios::cur);
  for (int i = 1; i <= 65'536; ++i) ASSERT_TRUE(writer.add("病历 " + std::to_string(i), as_bytes(std::to_string(i))));
  ASSERT_TRUE(writer.finish());
  out.close();

  const std::variant<Bytes, DataFile> content = path;
  ZipArchive archive(content);
  const auto members = archive.members();
  std::filesystem::remove(path);
  ASSERT_EQ(members.size(), 65'537U);
  EXPECT_EQ(members.back().name, "病历 65536");
  EXPECT_EQ(archive.read(members.back(), 9), "65536");
}

}  // namespace
}  // namespace caduceus::formats
