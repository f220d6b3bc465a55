// Reads and writes PNG with libpng.
#include <png.h>

#include <algorithm>
#include <memory>

#include "core/base/check.h"
#include "host/picture/formats.h"

namespace caduceus {
namespace picture_formats {
namespace {

// Returns the data of the first chunk of a type, or no bytes.
Fields png_chunk(ByteView file, std::string_view type) {
  const Fields fields{file, true};
  for (std::size_t at = 8; at < file.size(); at += std::size_t{12} + fields.number(at, 4)) {
    if (as_text(fields.range(at + 4, 4)) == type) return {fields.range(at + 8, fields.number(at, 4)), true};
  }
  return {};
}

// Returns the file with only the chunks that make pixels. libpng would inflate and keep every text chunk.
SecretBytes without_metadata(ByteView file) {
  const Fields fields{file, true};
  SecretBytes kept(fields.range(0, 8));
  for (std::size_t at = 8; at < file.size();) {
    const std::size_t size = std::size_t{12} + fields.number(at, 4);
    const std::string_view type = as_text(fields.range(at + 4, 4));
    if (type == "IHDR" || type == "PLTE" || type == "tRNS" || type == "IDAT" || type == "IEND") kept.append(fields.range(at, size));
    at += size;
  }
  return kept;
}

}  // namespace

Decoded decode_png(ByteView file) {
  const Fields header = png_chunk(file, "IHDR"), density = png_chunk(file, "pHYs");
  const bool is_per_metre = density.number(8, 1) == 1;
  TRY(Picture picture, blank_picture(header.number(0, 4), header.number(4, 4), is_per_metre ? density.number(0, 4) * 0.0254 : 0));

  const SecretBytes plain = without_metadata(file);
  png_image image{};
  image.version = PNG_IMAGE_VERSION;
  const std::unique_ptr<png_image, decltype(&png_image_free)> owner(&image, png_image_free);
  if (png_image_begin_read_from_memory(&image, plain.expose().data(), plain.size()) == 0) return damaged;
  if (image.width != picture.width || image.height != picture.height) return damaged;
  image.format = PNG_FORMAT_RGBA;
  image.flags |= PNG_IMAGE_FLAG_16BIT_sRGB;
  SecretBytes colours(4 * picture.gray.size());
  if (png_image_finish_read(&image, nullptr, colours.expose().data(), 0, nullptr) == 0) return damaged;
  for (ByteView rgba = colours.expose(); Byte & gray : picture.gray.expose()) {
    gray = static_cast<Byte>(255 - (255 - luminance(rgba[0], rgba[1], rgba[2])) * rgba[3] / 255);
    rgba = rgba.subspan(4);
  }
  return oriented(std::move(picture), exif_orientation(png_chunk(file, "eXIf").bytes));
}

}  // namespace picture_formats

SecretBytes to_png(const finger::Picture& picture) {
  CHECK(picture.gray.size() == picture.width * picture.height);
  png_image image{};
  image.version = PNG_IMAGE_VERSION;
  image.width = static_cast<png_uint_32>(picture.width);
  image.height = static_cast<png_uint_32>(picture.height);
  image.format = PNG_FORMAT_GRAY;
  png_alloc_size_t size = 3 * picture.gray.size() + 1024;
  SecretBytes file(size);
  CHECK(png_image_write_to_memory(&image, file.expose().data(), &size, 0, picture.gray.expose().data(), 0, nullptr) != 0);
  file.resize(size);
  return file;
}

}  // namespace caduceus
