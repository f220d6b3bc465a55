#include "host/fhir/file.h"

#include <algorithm>
#include <array>
#include <system_error>

#include "core/base/shown_text.h"
#include "core/clinical/text/text_conversion.h"
#include "host/fhir/bundle.h"
#include "host/fhir/resource.h"
#include "host/files/data_file_io.h"

namespace caduceus::fhir {
namespace {

using namespace std::string_view_literals;

struct Known {
  std::string_view sign, type;
  std::size_t at = 0;
};

// What stands after RIFF and a length.
constexpr std::array<Known, 3> by_riff{{{"WEBP", "image/webp"}, {"WAVE", "audio/wav"}, {"AVI ", "video/x-msvideo"}}};

constexpr std::array<Known, 33> by_sign{{
    {"DICM"sv, "application/dicom", 128},
    {"{\\rtf"sv, "application/rtf"},
    {"\x89PNG\r\n\x1a\n"sv, "image/png"},
    {"\xff\xd8\xff"sv, "image/jpeg"},
    {"GIF8"sv, "image/gif"},
    {"II*\0"sv, "image/tiff"},
    {"MM\0*"sv, "image/tiff"},
    {"II+\0"sv, "image/tiff"},
    {"MM\0+"sv, "image/tiff"},
    {"\0\0\0\x0cjP  "sv, "image/jp2"},
    {"\xff\x4f\xff\x51"sv, "image/jp2"},
    {"\0\0\0\x0cJXL "sv, "image/jxl"},
    {"ID3"sv, "audio/mpeg"},
    {"\xff\xfb"sv, "audio/mpeg"},
    {"\xff\xf3"sv, "audio/mpeg"},
    {"\xff\xf1"sv, "audio/aac"},
    {"#!AMR"sv, "audio/amr"},
    {"fLaC"sv, "audio/flac"},
    {"OggS"sv, "audio/ogg"},
    {"caff"sv, "audio/x-caf"},
    {"\x1a\x45\xdf\xa3"sv, "video/webm"},
    {"\0\0\x01\xba"sv, "video/mpeg"},
    {"\0\0\x01\xb3"sv, "video/mpeg"},
    {"0&\xb2u\x8e\x66\xcf\x11"sv, "video/x-ms-wmv"},
    {"PK\x03\x04"sv, "application/zip"},
    {"PK\x05\x06"sv, "application/zip"},
    {"\x1f\x8b"sv, "application/gzip"},
    {"7z\xbc\xaf\x27\x1c"sv, "application/x-7z-compressed"},
    {"Rar!\x1a\x07"sv, "application/vnd.rar"},
    {"BZh"sv, "application/x-bzip2"},
    {"\xfd" "7zXZ\0"sv, "application/x-xz"},
    {"ustar"sv, "application/x-tar", 257},
    {"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"sv, "application/x-ole-storage"},
}};

// What a file in a known container is, by its name's ending.
constexpr std::array<Known, 16> by_ending{{
    {".docx", "application/vnd.openxmlformats-officedocument.wordprocessingml.document"},
    {".xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"},
    {".pptx", "application/vnd.openxmlformats-officedocument.presentationml.presentation"},
    {".doc", "application/msword"},
    {".xls", "application/vnd.ms-excel"},
    {".ppt", "application/vnd.ms-powerpoint"},
    {".msg", "application/vnd.ms-outlook"},
    {".csv", "text/csv"},
    {".tsv", "text/tab-separated-values"},
    {".html", "text/html"},
    {".htm", "text/html"},
    {".xhtml", "text/html"},
    {".eml", "message/rfc822"},
    {".vcf", "text/vcard"},
    {".ics", "text/calendar"},
    {".dcm", "application/dicom"},
}};

std::string_view from(std::string_view text, std::size_t at) { return text.substr(std::min(at, text.size())); }

std::string lower(std::string_view text) {
  std::string all(text);
  for (char& c : all) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return all;
}

// By the ending, if it is one of these types: "text/" for all of them.
std::string_view type_by_ending(std::string_view ending, std::initializer_list<std::string_view> types) {
  const auto found = std::ranges::find(by_ending, ending, &Known::sign);
  const bool is_wanted =
      found != by_ending.end() && std::ranges::any_of(types, [&](std::string_view type) { return found->type.starts_with(type); });
  return is_wanted ? found->type : std::string_view();
}

// Office documents are archives, too. The names of what is in them stand among the first bytes.
std::string type_of_zip(std::string_view text, std::string_view ending) {
  constexpr std::string_view says = "mimetype";
  if (from(text, 30).starts_with(says)) {  // OpenDocument and EPUB: the first file in it says what it is
    const std::string_view type = from(text, 30 + says.size()).substr(0, 100);
    const std::size_t end = type.find("PK");
    if (type.starts_with("application/") && end != std::string_view::npos) return std::string(type.substr(0, end));
  }
  // Some programs put this list at the end. Then only the name tells.
  const bool lists_parts = text.find("[Content_Types].xml") != std::string_view::npos;
  for (const auto& [folder, as] : {std::pair{"word/"sv, ".docx"sv}, {"xl/"sv, ".xlsx"sv}, {"ppt/"sv, ".pptx"sv}}) {
    if (lists_parts && text.find(folder) != std::string_view::npos) ending = as;
  }
  const std::string_view type = type_by_ending(ending, {"application/vnd.openxml"});
  return std::string(type.empty() ? "application/zip" : type);
}

// ISO 14496-12: what phones make of pictures and films.
std::string type_of_ftyp(std::string_view text) {
  const std::string_view brands = text.substr(8, 56), brand = text.substr(8, 4);
  const auto has = [&](std::string_view one) { return brands.find(one) != std::string_view::npos; };
  if (brand.starts_with("av") || has("avif")) return "image/avif";
  if (brand.starts_with("he") || has("heic")) return "image/heic";
  if (brand == "mif1" || brand == "msf1") return "image/heif";
  if (brand == "qt  ") return "video/quicktime";
  if (brand.starts_with("M4A") || brand.starts_with("M4B")) return "audio/mp4";
  return brand.starts_with("3g") ? "video/3gpp" : "video/mp4";
}

// A DICOM data set without the preamble: its first element is of group 0002 or 0008, and short.
bool is_bare_dicom(std::string_view text) {
  if (text.size() < 12 || (text[0] != 2 && text[0] != 8) || text[1] != 0 || text[3] != 0) return false;
  const auto is_letter = [&](std::size_t i) { return text[i] >= 'A' && text[i] <= 'Z'; };
  return (is_letter(4) && is_letter(5)) || (text[5] == 0 && text[6] == 0 && text[7] == 0);
}

std::string type_of_xml(std::string_view text) {
  if (text.find("ClinicalDocument") != std::string_view::npos && text.find("urn:hl7-org:v3") != std::string_view::npos) {
    return "application/hl7-v3+xml";  // as FHIR's own examples have C-CDA
  }
  const bool is_fhir =
      text.find("=\"http://hl7.org/fhir\"") != std::string_view::npos || text.find("='http://hl7.org/fhir'") != std::string_view::npos;
  if (is_fhir) return "application/fhir+xml";
  return text.find("<svg") != std::string_view::npos ? "image/svg+xml" : "application/xml";
}

// Messages of HL7 v2 are framed by 0b, 1c; old texts end with 1a, and Japanese ones have 1b.
bool is_text(std::string_view text) {
  return std::ranges::none_of(text, [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte == 0x7f || (byte < 0x20 && "\t\n\v\f\r\x1a\x1b\x1c"sv.find(c) == std::string_view::npos);
  });
}

bool is_json(std::string_view text, std::string_view ending) {
  if (text.starts_with('{')) return true;
  const std::size_t next = text.starts_with('[') ? text.find_first_not_of(" \t\r\n", 1) : std::string_view::npos;
  return next != std::string_view::npos && (text[next] == '{' || ending == ".json");
}

std::string type_of_text(std::string_view text, std::string_view ending) {
  const std::string_view named = type_by_ending(ending, {"text/", "message/"});
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n\v"), text.size()));
  if (text.starts_with('<') && text.find('\0') == std::string_view::npos) {
    const std::string begin = lower(text.substr(0, 1024));
    const bool is_html = begin.starts_with("<!doctype html") || begin.find("<html") != std::string::npos;
    return is_html || named == "text/html" ? "text/html" : type_of_xml(text);
  }
  if (!is_text(text)) return "application/octet-stream";
  if (is_json(text, ending) || ending == ".ndjson") return "application/json";
  if (text.starts_with("BEGIN:VCARD")) return "text/vcard";
  if (text.starts_with("BEGIN:VCALENDAR")) return "text/calendar";
  return std::string(named.empty() || named == "text/html" ? "text/plain" : named);
}

constexpr std::size_t beginning_size = 4096;

// Whether a file has this word; it is never whole in memory.
Result<bool> has_word(DataFileReader& file, std::string_view word) {
  constexpr std::size_t step = 1U << 20U;
  for (std::uint64_t offset = 0; offset < file.size(); offset += step) {
    TRY(const SecretBytes piece, file.read(offset, step + word.size()));
    if (as_text(piece.expose()).find(word) != std::string_view::npos) return true;
  }
  return false;
}

}  // namespace

std::string media_type_of(ByteView beginning, const std::filesystem::path& path) {
  std::string_view text = as_text(beginning);
  const std::string ending = lower(path.extension().string());
  const std::size_t pdf = text.substr(0, 1024).find("%PDF-");
  if (pdf != std::string_view::npos && (pdf == 0 || "\n\r\0\xbf"sv.find(text[pdf - 1]) != std::string_view::npos)) return "application/pdf";
  if (from(text, 4).starts_with("ftyp")) return type_of_ftyp(text);
  for (const Known& known : by_riff) {
    if (text.starts_with("RIFF") && from(text, 8).starts_with(known.sign)) return std::string(known.type);
  }
  for (const Known& known : by_sign) {
    if (!from(text, known.at).starts_with(known.sign)) continue;
    if (known.type == "application/zip") return type_of_zip(text, ending);
    const std::string_view named = type_by_ending(ending, {"application/ms", "application/vnd.ms"});
    return std::string(known.type == "application/x-ole-storage" && !named.empty() ? named : known.type);
  }
  if (is_bare_dicom(text) || ending == ".dcm") return "application/dicom";
  const std::string narrowed = clinical::narrowed_text(text);
  text = narrowed;
  if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
  return type_of_text(text, ending);
}

bool is_archive(std::string_view media_type) {
  constexpr std::array<std::string_view, 7> types{"application/zip",     "application/gzip",    "application/x-7z-compressed",
                                                  "application/vnd.rar", "application/x-bzip2", "application/x-xz",
                                                  "application/x-tar"};
  return std::ranges::find(types, media_type) != types.end();
}

Result<Emr> import_file(const DataFile& file) {
  const std::filesystem::path& path = file.path();
  std::error_code error;
  if (!std::filesystem::is_regular_file(file.location(), error))
    return failure(error ? Failure(error.message()) : Failure("it is not a file"_t));
  TRY(DataFileReader reader, DataFileReader::open(file));
  TRY(const SecretBytes beginning, reader.read(0, beginning_size));
  if (beginning.size() == 0) return failure("it is empty"_t);
  Emr emr;
  emr.title = shown_text(path.filename().string(), most_title);
  emr.media_type = media_type_of(beginning.expose(), path);
  emr.content = file;
  if (emr.media_type == "application/fhir+xml") {
    return failure("it is FHIR XML, but only FHIR JSON is supported: export it as JSON (_format=json)"_t);
  }
  if (emr.media_type == "application/json" && reader.size() > most_bundle_size) {
    TRY(const bool is_fhir, has_word(reader, "\"resourceType\""));
    if (is_fhir) return failure("a FHIR document above 64 MiB: export it as several smaller files, for example one per year"_t);
  }
  if (is_archive(emr.media_type))
    emr.advice = "it is an archive, and kept as it is: unpack it and import the folder to get one record per file"_t;
  return emr;
}

}  // namespace caduceus::fhir
