#include "host/files/data_file_io.h"

#include <gtest/gtest.h>

#include <fstream>
#include <string>

#include "core/base/rng.h"
#include "core/crypto/primitives/hash.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

struct DataFileTest : testing::Test {
  TemporaryFolder folder;
  DataFile file = DataFile::temporary(folder.path() / "body").named("letter.txt");

  static std::string noise(std::size_t size) {
    Bytes bytes(size);
    SeededRng(1).fill(bytes);
    return std::string(as_text(bytes));
  }
  static std::string content_of(const DataFile& one) {
    const auto bytes = read_data_file(one, SIZE_MAX);
    return bytes ? std::string(as_text(bytes->expose())) : bytes.error().message;
  }
  [[nodiscard]] std::string stored() const { return content_of(file.location()); }
};

TEST_F(DataFileTest, GivesBackEveryRangeOfWhatWasWrittenInPieces) {
  for (const std::size_t size : {0U, 1U, 65'535U, 65'536U, 65'537U, 131'072U, 200'000U}) {
    const std::string text = noise(size);
    for (const DataFile& one : {file, DataFile(file.location())}) {
      DataFileWriter writer(one);
      for (std::size_t at = 0; at < size; at += 50'000) ASSERT_TRUE(writer.add(as_bytes(std::string_view(text).substr(at, 50'000))));
      ASSERT_TRUE(writer.finish());
      DataFileReader reader = DataFileReader::open(one).value();
      EXPECT_EQ(reader.size(), size);
      for (const std::size_t offset : {size, size / 2, std::size_t{0}, size + 1, std::size_t{65'535}}) {
        for (const std::size_t most : {0U, 2U, 70'000U, 300'000U})
          EXPECT_TRUE(as_text(reader.read(offset, most).value().expose()) == text.substr(std::min(offset, size), most)) << offset;
      }
    }
  }
}

TEST_F(DataFileTest, KeepsNeitherContentNorNameOnTheDisk) {
  ASSERT_TRUE(write_data_file(file, as_bytes("dolutegravir")));
  const std::string first = stored();
  EXPECT_EQ(first.find("dolutegravir"), std::string::npos);
  EXPECT_EQ(std::filesystem::directory_iterator(folder.path())->path().filename(), "body");
  EXPECT_EQ(std::filesystem::status(file.location()).permissions(), std::filesystem::perms(0600));
  EXPECT_FALSE(DataFileReader::open(DataFile::temporary(file.location())));
  ASSERT_TRUE(write_data_file(file, as_bytes("dolutegravir")));
  EXPECT_NE(stored().substr(64), first.substr(64)) << "a file that is written again has a key of its own";
}

TEST_F(DataFileTest, RefusesAFileThatWasCutChangedOrReordered) {
  ASSERT_TRUE(write_data_file(file, as_bytes(noise(3 * stream_chunk_size))));
  const std::string whole = stored();
  const auto chunk = [&](std::size_t index) { return whole.substr(64 + (index * stream_sealed_chunk_size), stream_sealed_chunk_size); };
  const auto flipped = [&](std::size_t at) { return std::string(whole).replace(at, 1, 1, static_cast<char>(~whole[at])); };
  for (const std::string& damaged :
       {whole.substr(0, 80), whole.substr(0, whole.size() - 1), whole.substr(0, whole.size() - stream_sealed_chunk_size), flipped(0),
        flipped(100'000), whole.substr(0, 64) + chunk(1) + chunk(0) + chunk(2), std::string("plain")}) {
    std::ofstream(file.location(), std::ios::binary) << damaged;
    EXPECT_EQ(content_of(file), "cannot read letter.txt, or it changed meanwhile") << damaged.size();
  }
}

TEST_F(DataFileTest, ReadsARangeWithoutTheOtherChunks) {
  const std::string text = noise(20 * stream_chunk_size);
  ASSERT_TRUE(write_data_file(file, as_bytes(text)));
  const std::size_t others = 19 * stream_sealed_chunk_size;
  const std::string only_last = stored().replace(64, others, others, '\0');
  std::ofstream(file.location(), std::ios::binary) << only_last;
  EXPECT_EQ(as_text(DataFileReader::open(file)->read(text.size() - 9, 9).value().expose()), text.substr(text.size() - 9));
}

TEST_F(DataFileTest, ReadsTheDocumentedFormatAndTakesOtherFilesForPlain) {
  const SecretKey key(Bytes32{1});
  const Bytes32 salt{2};
  const std::string text = noise(70'000);
  const Bytes stream =
      seal_stream(derive_key(KeyHash::hsk, "copy", {key.expose(), salt}), {}, as_bytes(text), ByteArray<stream_header_size>{});
  std::ofstream(file.location(), std::ios::binary)
      << as_text(salt) << as_text(mac(key, {salt})) << as_text(stream).substr(stream_header_size);
  EXPECT_TRUE(content_of({file.location(), &key}) == text);
  std::ofstream(file.location(), std::ios::binary) << text;
  EXPECT_TRUE(content_of({file.location(), &key}) == text);
}

TEST_F(DataFileTest, ReportsWhatCannotBeWrittenOrIsTooLarge) {
  EXPECT_EQ(write_data_file(file.at(folder.path() / "missing" / "body"), {}).error().message,
            "cannot write letter.txt: No such file or directory");
  ASSERT_TRUE(write_data_file(file, as_bytes("fever")));
  EXPECT_TRUE(read_data_file(file, 5));
  EXPECT_FALSE(read_data_file(file, 4));
}

}  // namespace
}  // namespace caduceus
