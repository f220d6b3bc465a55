// Reads JPEG with libjpeg-turbo.
#include <turbojpeg.h>

#include <memory>

#include "host/picture/formats.h"

namespace caduceus::picture_formats {
namespace {

// Returns what follows the name in the first application segment of that name, or no bytes.
Fields jpeg_segment(ByteView file, std::string_view name) {
  const Fields fields{file, true};
  for (std::size_t at = 2; fields.number(at, 1) == 0xff; at += std::size_t{2} + fields.number(at + 2, 2)) {
    const ByteView data = fields.range(at + 4, fields.number(at + 2, 2));
    if (as_text(data).starts_with(name)) return {data.subspan(name.size()), true};
  }
  return {};
}

double jpeg_dpi(ByteView file) {
  const Fields jfif = jpeg_segment(file, {"JFIF\0", 5});
  switch (jfif.number(2, 1)) {
    case 1: return jfif.number(3, 2);
    case 2: return jfif.number(3, 2) * 2.54;
    default: return 0;
  }
}

}  // namespace

Decoded decode_jpeg(ByteView file) {
  const std::unique_ptr<void, decltype(&tjDestroy)> decoder(tjInitDecompress(), tjDestroy);
  int width = 0, height = 0, sampling = 0, colours = 0;
  if (!decoder || tjDecompressHeader3(decoder.get(), file.data(), file.size(), &width, &height, &sampling, &colours) != 0) return damaged;
  TRY(Picture picture, blank_picture(static_cast<std::size_t>(width), static_cast<std::size_t>(height), jpeg_dpi(file)));
  constexpr int flags = TJFLAG_LIMITSCANS | TJFLAG_STOPONWARNING;
  if (tjDecompress2(decoder.get(), file.data(), file.size(), picture.gray.expose().data(), width, 0, height, TJPF_GRAY, flags) != 0)
    return damaged;
  return oriented(std::move(picture), exif_orientation(jpeg_segment(file, {"Exif\0\0", 6}).bytes));
}

}  // namespace caduceus::picture_formats
