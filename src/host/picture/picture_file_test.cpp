#include "host/picture/picture_file.h"

#include <gtest/gtest.h>

#include "core/finger/invented_finger.h"

namespace caduceus {
namespace {

struct SavedPicture {
  std::string_view name;
  unsigned dpi;
  std::string_view hex;
};

// Each file shows 3 × 2 pixels: black, white, white over black, black, white. Pillow wrote all but the last.
constexpr auto saved_pictures = std::to_array<SavedPicture>({
    {"PNG, ink on a transparent ground", 500,
     "89504e470d0a1a0a0000000d4948445200000003000000020804000000377dae91000000097048597300004ce500004ce50175cef0950000001649444154789c" "6360f8cfc0c0c0c0c4c0c0f09f8101000f0d0201af0a60890000000049454e44ae426082"},
    {"PNG, 16 bits at 72 dpi", 0,
     "89504e470d0a1a0a0000000d4948445200000003000000021000000000e88fe585000000097048597300000b1300000b1301009a9c180000001249444154789c" "636460f8ff9f0102feff0700180403fe0442d4540000000049454e44ae426082"},
    {"JPEG, turned by Exif", 500,
     "ffd8ffe000104a4649460001010101f401f40000ffe100224578696600004d4d002a00000008000101120003000000010006000000000000ffdb004300020101" "0101010201010102020202020403020202020504040304060506060605060606070908060709070606080b08090a0a0a0a0a06080b0c0b0a0c090a0a0affc000" "0b080003000201011100ffc40014000100000000000000000000000000000009ffc4001c1000020203010100000000000000000000020301040506090711ffda" "0008010100003f0023b6cec3f57b74dab27b8e63a47ee09b796c83aeda4e27d3b2742a831a726429ab55cb45654494c0a5400b01f8202231111fffd9"},
    {"TIFF, turned and LZW", 1000,
     "49492a0010000000803fe040082404000d0000010300010000000200000001010300010000000300000002010300010000000800000003010300010000000500" "00000601030001000000010000001101040001000000080000001201030001000000060000001601030001000000030000001701040001000000070000001a01" "050001000000b20000001b01050001000000ba0000001c010300010000000100000028010300010000000200000000000000e803000001000000e80300000100" "0000"},
    {"BMP, 1 bit at 96 dpi", 0,
     "424d46000000000000003e000000280000000300000002000000010001000000000008000000c40e0000c40e0000020000000200000000000000ffffffff2000" "000060000000"},
    {"BMP, colour", 500,
     "424d4e0000000000000036000000280000000300000002000000010018000000000018000000e54c0000e54c00000000000000000000000000000000ffffff00" "0000000000ffffffffffff000000"},
    {"BMP, in runs", 0,
     "424d4c000000000000003e00000028000000030000000200000001000800010000000e0000000000000000000000020000000000000000000000ffffff000200" "010100000003000101000001"},
});

Bytes pixels_of(const finger::Picture& picture) { return {picture.gray.expose().begin(), picture.gray.expose().end()}; }

std::optional<finger::Problem> problem_of(ByteView file) {
  const auto picture = decode_picture(file);
  return picture ? std::nullopt : std::optional(picture.error());
}

TEST(picture_file, every_format_gives_the_same_picture) {
  const Bytes expected{0, 255, 255, 0, 0, 255};
  for (const auto& [name, dpi, hex] : saved_pictures) {
    SCOPED_TRACE(name);
    const auto picture = decode_picture(from_hex(hex).value());
    ASSERT_TRUE(picture);
    ASSERT_EQ(picture->width, 3U);
    ASSERT_EQ(picture->height, 2U);
    EXPECT_EQ(picture->dpi, dpi);
    for (std::size_t i = 0; i < expected.size(); ++i) EXPECT_NEAR(picture->gray.expose()[i], expected[i], 16);
  }
}

TEST(picture_file, what_is_written_is_read_again) {
  const finger::Picture drawn = finger::draw_touch(1, 1), read = decode_picture(to_pgm(drawn).expose()).value();
  EXPECT_EQ(pixels_of(read), pixels_of(drawn));
  EXPECT_EQ(read.dpi, 500U);
  EXPECT_EQ(pixels_of(decode_picture(to_png(drawn).expose()).value()), pixels_of(drawn));
}

TEST(picture_file, plain_pgm_has_comments_and_its_own_white) {
  EXPECT_EQ(pixels_of(decode_picture(as_bytes("P2\r\n# a reader\r\n3 1\r\n1000\r\n0 200 1000")).value()), (Bytes{0, 51, 255}));
}

TEST(picture_file, truncated_and_foreign_files_are_refused) {
  for (const SavedPicture& saved : saved_pictures) {
    const Bytes file = from_hex(saved.hex).value();
    for (std::size_t size = 0; size < file.size() / 2; ++size) {
      EXPECT_EQ(problem_of(ByteView(file).first(size)), finger::Problem::not_a_picture) << saved.name << ' ' << size;
    }
  }
  EXPECT_EQ(problem_of(as_bytes("%PDF-1.7")), finger::Problem::not_a_picture);
}

TEST(picture_file, absurd_sizes_are_refused_from_the_header) {
  EXPECT_EQ(problem_of(as_bytes("P5 4294967296 4294967296 255 ")), finger::Problem::too_large);
  // These are headers of PNG, BMP, JPEG and TIFF for 32,768 × 32,768 pixels.
  for (const std::string_view header :
       {"89504e470d0a1a0a0000000d494844520000800000008000", "424d00000000000000003600000028000000008000000080000001001800",
        "ffd8ffc0000b088000800001011100ffda0008010100003f00",
        "49492a0008000000030000010400010000000080000001010400010000000080000011010400010000000800000000000000"}) {
    EXPECT_EQ(problem_of(from_hex(header).value()), finger::Problem::too_large) << header;
  }
}

}  // namespace
}  // namespace caduceus
