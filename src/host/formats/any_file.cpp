#include "host/formats/any_file.h"

#include <algorithm>

#include "core/base/shown_text.h"
#include "core/clinical/text/base64.h"
#include "core/clinical/text/charset.h"
#include "core/clinical/text/terminology.h"
#include "host/fhir/file.h"
#include "host/fhir/resource.h"
#include "host/fhir/validate.h"
#include "host/files/data_file_io.h"
#include "host/formats/cda.h"
#include "host/formats/common/json_syntax.h"
#include "host/formats/common/strict_reading.h"
#include "host/formats/dicom.h"
#include "host/formats/dicom_study.h"
#include "host/formats/hl7v2.h"
#include "host/formats/payloads.h"

namespace caduceus::formats {
namespace {

constexpr std::size_t sniffed_size = std::size_t{64} << 10U, typed_size = 4096;
// The code of the first refusal in a file that check_whole_file() refuses.
constexpr const char* damaged_file_code = "incomplete";

Reading single_record(Format format, fhir::Emr record) {
  Reading reading{format};
  reading.imported.records.push_back(std::move(record));
  return reading;
}

// Finds an ASCII word in UTF-16, too.
bool has_ascii_word(std::string_view bytes, std::string_view word) {
  std::string wide;
  for (const char c : word) wide.append({c, '\0'});
  wide.pop_back();
  return bytes.find(word) != std::string_view::npos || bytes.find(wide) != std::string_view::npos;
}

// FHIR behind a comment or in a Markdown fence is meant to be FHIR. A letter that quotes some is not.
Format sniffed_format(std::string_view beginning, const std::string& media_type, const std::filesystem::path& name) {
  if (media_type == "application/zip") return Format::zip;
  if (is_cda(beginning)) return Format::cda;
  if (is_hl7v2(beginning)) return Format::hl7v2;
  if (media_type == dicom_media_type) return Format::dicom;
  const bool is_meant =
      clinical::lower_case(name.extension().string()).ends_with("json") || clinical::is_among(beginning.substr(0, 2), {"``", "//", "/*"});
  return media_type == "application/json" || (is_meant && has_ascii_word(beginning, "resourceType")) ? Format::fhir : Format::other;
}

// Nothing: there is no FHIR in it. What can be read of a damaged file is returned, because attachments and stored files cannot
// be sent again.
Result<std::optional<Reading>> fhir_reading(std::string_view input, const ReadOptions& options, const Decoding& decoding) {
  TRY(const std::string text, without_utf16(input, decoding));
  const std::string_view bytes = text;
  auto imported = fhir::import_json(as_bytes(bytes), options.progress, options.recognise);
  const auto is_unparsed = [](const fhir::RefusedResource& one) {
    return one.outcome.issues.front().diagnostics.pattern == fhir::syntax_error.key();
  };
  const bool is_json = fhir::media_type_of(as_bytes(bytes.substr(0, typed_size)), {}) == "application/json";
  const bool is_sound = is_json && imported && *imported && std::ranges::none_of((*imported)->refused, is_unparsed);
  if (!is_sound && has_ascii_word(bytes, "resourceType")) TRY_VOID(check_fhir_syntax(bytes));
  if (imported && !*imported) return std::nullopt;
  const auto whole = check_whole_file(bytes);
  if (!imported && !whole && whole.error().reason.empty()) return failure(whole.error());
  TRY(auto bundle, std::move(imported));
  if (!whole) {
    ++bundle->resources;
    bundle->refused.insert(bundle->refused.begin(), {0, "Bundle", {{{damaged_file_code, whole.error(), {}}}}});
  }
  return Reading{Format::fhir, *std::move(bundle)};
}

Result<Reading> translated_reading(const Derived& derived, ByteView original, std::string_view media_type) {
  TRY(fhir::Emr record, derived_record(derived, original, media_type));
  Reading reading = single_record(media_type == cda_media_type ? Format::cda : Format::hl7v2, std::move(record));
  reading.imported.resources = derived.resources.size();
  reading.headings = {derived.heading};
  const auto is_unread = [](const Unread& one) { return !one.is_remark && !clinical::is_denial_phrase(one.text); };
  reading.unread = static_cast<std::size_t>(std::ranges::count_if(derived.unread, is_unread));
  return reading;
}

Result<std::optional<Reading>> text_reading(Format format, std::string_view bytes, const ReadOptions& options, const Decoding& decoding) {
  if (format == Format::fhir) return fhir_reading(bytes, options, decoding);
  if (format == Format::hl7v2) return read_hl7v2_file(as_bytes(bytes), decoding);
  TRY(const Derived derived, read_cda(bytes, decoding));
  return translated_reading(derived, as_bytes(bytes), cda_media_type);
}

// Takes a record whose content is the input itself. Only DICOM has a heading then.
Result<Reading> kept_reading(fhir::Emr kept, Format format, std::string_view beginning, const std::optional<Heading>& heading) {
  if (!heading) {
    if (format != Format::fhir && (format != Format::other || has_ascii_word(beginning, "<ClinicalDocument")))
      kept.advice =
          "it looks like CDA, HL7 v2 or DICOM, but is damaged, wrapped or too large: it is kept unread, and its patient is not checked"_t;
    return single_record(Format::other, std::move(kept));
  }
  if (heading->undecoded) return tl::unexpected(*heading->undecoded);
  fhir::Emr record = headed_record(*heading);
  record.media_type = std::move(kept.media_type);
  record.content = std::move(kept.content);
  Reading reading = single_record(Format::dicom, std::move(record));
  reading.headings = {*heading};
  return reading;
}

bool is_read_whole(Format format, std::uint64_t size) {
  return format != Format::other && format < Format::dicom && size <= fhir::most_bundle_size;
}

Result<Reading> input_reading(const NamedBytes& input, const ReadOptions& options, Expansion& expansion) {
  const std::string_view bytes = as_text(input.bytes), beginning = bytes.substr(0, sniffed_size);
  if (bytes.empty()) return failure("it is empty"_t);
  fhir::Emr kept;
  kept.media_type = fhir::media_type_of(as_bytes(bytes.substr(0, typed_size)), input.name);
  const Format format = sniffed_format(beginning, kept.media_type, input.name);
  if (is_read_whole(format, bytes.size())) {
    TRY(auto reading, text_reading(format, bytes, options, expansion.decoding));
    if (reading) return *std::move(reading);
  }
  if (kept.media_type == "application/fhir+xml")
    return failure("it is FHIR XML, but only FHIR JSON is supported: export it as JSON (_format=json)"_t);
  kept.title = shown_text(input.name, fhir::most_title);
  kept.content = Bytes(input.bytes.begin(), input.bytes.end());
  if (format == Format::zip) return read_archive(std::move(kept), options, expansion);
  return kept_reading(std::move(kept), format, beginning, format == Format::dicom ? read_dicom(bytes, expansion.decoding) : std::nullopt);
}

Result<Reading> input_reading(const FileGroup& files, const ReadOptions& options, Expansion& expansion) {
  if (files.empty()) return failure("it is empty"_t);
  const DataFile& file = files.front();
  TRY(fhir::Emr kept, fhir::import_file(file));
  TRY(const std::string beginning, file_part(file, 0, sniffed_size));
  const Format format = files.size() > 1 ? Format::dicom : sniffed_format(beginning, kept.media_type, file.path());
  TRY(const DataFileReader reader, DataFileReader::open(file));
  if (is_read_whole(format, reader.size())) {
    TRY(const std::string bytes, file_part(file, 0, fhir::most_bundle_size));
    TRY(auto reading, text_reading(format, bytes, options, expansion.decoding));
    if (reading) return *std::move(reading);
  }
  if (format == Format::zip) return read_archive(std::move(kept), options, expansion);
  const auto heading = format == Format::dicom ? dicom_heading(file, expansion.decoding) : std::nullopt;
  if (files.size() > 1 && !(heading && heading->undecoded)) {
    kept.media_type = study_media_type;
    if (!options.archive.empty()) TRY_VOID(pack_study(files, options.archive));
    kept.content = options.archive;
  }
  return kept_reading(std::move(kept), format, beginning, heading);
}

constexpr std::size_t longest_text = std::size_t{16} << 20U;

// Returns one byte more than longest_text of a longer record.
Result<std::string> text_beginning(const fhir::Emr& record) {
  if (const auto* const bytes = std::get_if<Bytes>(&record.content)) return std::string(as_text(*bytes).substr(0, longest_text + 1));
  return file_part(std::get<DataFile>(record.content), 0, longest_text + 1);
}

// Readers get only a record's bytes, so a text file that needs the stated character set becomes a derived record, with the
// text in UTF-8 beside the original. Any other record stays as it is.
Result<void> keep_charset(fhir::Emr& record, const Decoding& stated) {
  if (!record.media_type.starts_with("text/")) return {};
  TRY(std::string bytes, text_beginning(record));
  // Of a long text, the first lines stand for all.
  const bool is_long = bytes.size() > longest_text;
  if (is_long && clinical::is_utf16(bytes)) return {};
  if (is_long) bytes.erase(bytes.find_last_of("\r\n ") + 1);
  const std::string declared = clinical::markup_charset(bytes), charset = clinical::charset_of(bytes, declared, stated.charset);
  TRY(const std::string text, decoded_text(bytes, declared, stated));
  if (charset == clinical::charset_of(bytes, declared)) return {};
  if (is_long) return failure("a text above 16 MiB has to be UTF-8: convert it, or split it"_t);
  Derived derived{{record.title}};
  Json letter{{"resourceType", "DocumentReference"}, {"status", "current"}, {"description", record.title}};
  letter["content"][0]["attachment"] = {{"contentType", clinical::with_charset(record.media_type, clinical::utf8_charset)},
                                        {"title", record.title},
                                        {"data", to_base64(as_bytes(text))}};
  derived.add(std::move(letter), 0);
  TRY(fhir::Emr made, derived_record(derived, as_bytes(bytes), clinical::with_charset(record.media_type, charset)));
  record.media_type = std::move(made.media_type);
  record.content = std::move(made.content);
  return {};
}

Result<Reading> unwrapped_within(Reading reading, Expansion& expansion) {
  for (std::size_t i = 0; i < reading.imported.records.size(); ++i) {
    TRY(Enclosed found, unwrap(reading.imported.records[i], expansion));
    if (i < reading.headings.size()) std::ranges::move(found.people, std::back_inserter(reading.headings[i].enclosed));
    reading.unread += found.unread;
    reading.links += found.links.size();
  }
  reading.samples = *expansion.decoding.samples;
  return reading;
}

}  // namespace

Format format_of(std::string_view beginning, const std::string& name) {
  const Format format =
      sniffed_format(beginning.substr(0, sniffed_size), fhir::media_type_of(as_bytes(beginning.substr(0, typed_size)), name), name);
  return format == Format::fhir && !has_ascii_word(beginning, "resourceType") && !has_ascii_word(beginning, "\"entry\"") ? Format::other
                                                                                                                         : format;
}

Result<Reading> read_payload(const NamedBytes& input, const ReadOptions& options, Expansion& expansion) {
  return input_reading(input, options, expansion);
}

Result<Reading> unwrapped(Reading reading, const std::string& charset) {
  Expansion expansion({charset});
  return unwrapped_within(std::move(reading), expansion);
}

Result<Reading> derived_reading(const Derived& derived, ByteView original, std::string_view media_type) {
  TRY(Reading reading, translated_reading(derived, original, media_type));
  return unwrapped(std::move(reading), derived.charset);
}

Result<std::string> file_part(const DataFile& file, std::size_t offset, std::size_t most) {
  TRY(DataFileReader reader, DataFileReader::open(file));
  const std::uint64_t begin = std::min<std::uint64_t>(reader.size(), offset);
  std::string bytes(std::min<std::uint64_t>(most, reader.size() - begin), '\0');
  TRY_VOID(reader.read_into(begin, {reinterpret_cast<Byte*>(bytes.data()), bytes.size()}));
  return bytes;
}

Result<Reading> read_any(const std::variant<FileGroup, NamedBytes>& input, const ReadOptions& options) {
  Expansion expansion({options.charset});
  const auto read = [&](const auto& one) { return input_reading(one, options, expansion); };
  TRY(Reading reading, std::visit(read, input));
  if (reading.format == Format::fhir && !reading.imported.refused.empty()) {
    const fhir::Issue& first = reading.imported.refused.front().outcome.issues.front();
    if (first.code == damaged_file_code) return failure(first.diagnostics);
  }
  for (fhir::Emr& record : reading.imported.records) {
    const auto kept = keep_charset(record, expansion.decoding);
    if (!kept) return reading.format == Format::zip ? failure("in {0}: {1}"_t, {record.title, kept.error()}) : tl::unexpected(kept.error());
  }
  return unwrapped_within(std::move(reading), expansion);
}

std::optional<Heading> heading_of_record(const DataFile& file, std::string_view media_type, const Decoding& decoding) {
  if (media_type == dicom_media_type) return dicom_heading(file, decoding);
  if (media_type == study_media_type) return dicom_heading(file, decoding, tar_block);
  if (media_type == "application/zip") return archived_study(file, decoding);
  if (media_type != cda_media_type) return std::nullopt;
  const auto derived =
      file_part(file, 0, fhir::most_bundle_size).and_then([&](const std::string& bytes) { return read_cda(bytes, decoding); });
  return derived ? std::optional(derived->heading) : std::nullopt;
}

}  // namespace caduceus::formats
