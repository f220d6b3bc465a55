#include "host/picture/picture_file.h"

#include "host/picture/formats.h"

namespace caduceus {

tl::expected<finger::Picture, finger::Problem> decode_picture(ByteView file) {
  const std::string_view text = as_text(file);
  if (text.starts_with("\x89PNG")) return picture_formats::decode_png(file);
  if (text.starts_with("\xff\xd8\xff")) return picture_formats::decode_jpeg(file);
  if (text.starts_with("BM")) return picture_formats::decode_bmp(file);
  if (text.starts_with("II") || text.starts_with("MM")) return picture_formats::decode_tiff(file);
  if (text.starts_with("P5") || text.starts_with("P2")) return picture_formats::decode_pgm(file);
  return picture_formats::damaged;
}

}  // namespace caduceus
