// Reads the first picture of a TIFF file with libtiff.
#include <tiffio.h>

#include <algorithm>
#include <memory>

#include "host/picture/formats.h"

namespace caduceus::picture_formats {
namespace {

using Tiff = std::unique_ptr<TIFF, decltype(&TIFFClose)>;

// TiffSource lets libtiff read bytes in memory as a file.
struct TiffSource {
  Fields file;
  toff_t position = 0;

  static tmsize_t read(thandle_t handle, void* to, tmsize_t count) {
    auto& source = *static_cast<TiffSource*>(handle);
    const ByteView bytes = source.file.range(source.position, static_cast<std::size_t>(count));
    std::ranges::copy(bytes, static_cast<Byte*>(to));
    source.position += bytes.size();
    return std::ssize(bytes);
  }
  static toff_t seek(thandle_t handle, toff_t offset, int from) {
    auto& source = *static_cast<TiffSource*>(handle);
    if (from != SEEK_CUR) source.position = from == SEEK_END ? size(handle) : 0;
    return source.position += offset;
  }
  static toff_t size(thandle_t handle) { return static_cast<TiffSource*>(handle)->file.bytes.size(); }
  static tmsize_t write(thandle_t, void*, tmsize_t) { return -1; }
  static int close(thandle_t) { return 0; }
};

Tiff open_tiff(TiffSource& source) {
  const auto stay_silent = [](TIFF*, void*, const char*, const char*, va_list) { return 1; };
  const std::unique_ptr<TIFFOpenOptions, decltype(&TIFFOpenOptionsFree)> options(TIFFOpenOptionsAlloc(), TIFFOpenOptionsFree);
  TIFFOpenOptionsSetMaxSingleMemAlloc(options.get(), tmsize_t{128} << 20);
  TIFFOpenOptionsSetErrorHandlerExtR(options.get(), stay_silent, nullptr);
  TIFFOpenOptionsSetWarningHandlerExtR(options.get(), stay_silent, nullptr);
  return {TIFFClientOpenExt("picture", "rm", &source, TiffSource::read, TiffSource::write, TiffSource::seek, TiffSource::close,
                            TiffSource::size, nullptr, nullptr, options.get()),
          TIFFClose};
}

template <class T>
T tiff_tag(const Tiff& tiff, std::uint32_t tag, T value = 0) {
  TIFFGetField(tiff.get(), tag, &value);
  return value;
}

}  // namespace

Decoded decode_tiff(ByteView file) {
  TiffSource source{{file}};
  const Tiff tiff = open_tiff(source);
  if (!tiff) return damaged;
  const auto width = tiff_tag<std::uint32_t>(tiff, TIFFTAG_IMAGEWIDTH), height = tiff_tag<std::uint32_t>(tiff, TIFFTAG_IMAGELENGTH);
  if (finger::is_too_large(tiff_tag<std::uint32_t>(tiff, TIFFTAG_TILEWIDTH), tiff_tag<std::uint32_t>(tiff, TIFFTAG_TILELENGTH))) {
    return tl::unexpected(finger::Problem::too_large);
  }
  const double units_an_inch = tiff_tag<std::uint16_t>(tiff, TIFFTAG_RESOLUTIONUNIT) == RESUNIT_CENTIMETER ? 2.54 : 1;
  TRY(Picture picture, blank_picture(width, height, units_an_inch * tiff_tag<float>(tiff, TIFFTAG_XRESOLUTION)));

  // libtiff mirrors but does not transpose, so it is asked for the pixels as they are stored.
  const auto orientation = tiff_tag<std::uint16_t>(tiff, TIFFTAG_ORIENTATION, ORIENTATION_TOPLEFT);
  std::vector<std::uint32_t, WipingAllocator<std::uint32_t>> colours(picture.gray.size());
  if (TIFFReadRGBAImageOriented(tiff.get(), width, height, colours.data(), orientation, 1) == 0) return damaged;
  std::ranges::transform(colours, picture.gray.expose().begin(), [](std::uint32_t colour) {
    return static_cast<Byte>(std::min(255U, luminance(TIFFGetR(colour), TIFFGetG(colour), TIFFGetB(colour)) + 255U - TIFFGetA(colour)));
  });
  return oriented(std::move(picture), orientation);
}

}  // namespace caduceus::picture_formats
