// Reads a ZIP archive as the folder that it was made of (docs/connect/documents.md, "Wrapped documents").
#include <algorithm>
#include <pugixml.hpp>

#include "core/base/shown_text.h"
#include "host/fhir/bundle_reader.h"
#include "host/fhir/file.h"
#include "host/fhir/labels.h"
#include "host/formats/common/labelled_file.h"
#include "host/formats/common/zip_archive.h"
#include "host/formats/dicom.h"
#include "host/formats/payloads.h"

namespace caduceus::formats {
namespace {

constexpr std::size_t short_beginning = 8U << 10U, long_beginning = 64U << 10U;

// Returns the confidentiality codes in the metadata of IHE XDM, as a wrapper's labels. Nothing: the XML is broken, so codes may be lost.
std::optional<Json> media_labels(const std::string& metadata, bool is_stored) {
  pugi::xml_document xml;
  if (!xml.load_buffer(metadata.data(), metadata.size()) && !is_stored) return std::nullopt;
  Json labels;
  xml.find_node([&](pugi::xml_node one) {
    if (std::string_view(one.attribute("classificationScheme").value()) == "urn:uuid:f4f85eac-e6cb-4883-b524-f2705394840f")
      labels["meta"]["security"].push_back(Json{{"code", shown_text(one.attribute("nodeRepresentation").value(), 64)}});
    return false;
  });
  return std::make_optional(std::move(labels));
}

class ArchiveReader {
 public:
  ArchiveReader(fhir::Emr whole, const ReadOptions& options, Expansion& expansion)
      : whole_(std::move(whole)), options_{{}, {}, options.recognise}, expansion_(expansion) {}

  Result<void> read() {
    TRY_VOID(survey());
    // Images may be larger than memory, so a study stays in its archive, with whatever else is not read.
    if (study_ || std::ranges::count(files_, Format::other, &File::format) == std::ssize(files_))
      std::erase_if(files_, [](const File& one) { return one.format == Format::other || one.format == Format::dicom; });
    for (const File& one : files_) TRY_VOID(expansion_.count(one.member.size));
    for (const File& one : files_) TRY_VOID(take(one));
    if (!loose_.empty()) TRY_VOID(add(loose_, "resources.ndjson"));
    return {};
  }

  Reading finish() && {
    std::vector<fhir::Emr>& records = reading_.imported.records;
    for (fhir::Emr& one : records) {
      if (labels_ == fhir::wrapper_labels("{}")) break;
      label_record(labels_, one);
    }
    if (study_) {
      if (records.empty()) reading_.format = Format::dicom;
      records.push_back(headed_record(*study_));
      records.back().media_type = whole_.media_type;
      records.back().content = std::move(whole_.content);
      reading_.headings.push_back(*study_);
    } else if (records.empty()) {
      reading_.format = Format::other;
      records.push_back(std::move(whole_));
    }
    share_patient();
    return std::move(reading_);
  }

 private:
  struct File {
    ZipArchive::Member member;
    Format format;
  };

  Result<void> survey() {
    constexpr std::uint64_t most_compression = 100;
    const std::vector<ZipArchive::Member> members = archive_.members();
    TRY_VOID(expansion_.count(0, members.size()));
    // Even what is kept unread would fill the disk of whoever opens it.
    Expansion declared;
    for (const ZipArchive::Member& one : members) {
      if (one.size / most_compression > one.packed_size && !declared.count(one.size)) return expansion_.count(UINT64_MAX);
    }
    for (const ZipArchive::Member& one : members) TRY_VOID(look_at(one));
    return {};
  }

  Result<void> look_at(const ZipArchive::Member& member) {
    std::string beginning = archive_.read(member, short_beginning).value_or("");
    Format format = format_of(beginning, member.name);
    const bool may_be_xml = format == Format::other && beginning.substr(0, 16).find('<') != std::string::npos;
    if (may_be_xml || (format == Format::dicom && read_dicom(beginning).value_or(Heading()).identity.value.empty())) {
      beginning = archive_.read(member, long_beginning).value_or("");
      format = format_of(beginning, member.name);
    }
    files_.push_back({member, format});
    const std::optional<Heading> image = format == Format::dicom ? read_dicom(beginning, expansion_.decoding) : std::nullopt;
    if (image && image->undecoded) return tl::unexpected(*image->undecoded);
    if (image && image->patient != clinical::Person()) {
      if (!study_) study_ = image;
      if (are_different_people(study_->patient, image->patient)) return tl::unexpected(several_patients());
    }
    return expansion_.count(std::max<std::uint64_t>(beginning.size(), std::min<std::uint64_t>(member.size, short_beginning)));
  }

  Result<void> take(const File& file) {
    constexpr std::size_t longest_metadata = 16U << 20U;
    const std::string& name = file.member.name;
    const std::optional<std::string> bytes = archive_.read(file.member, file.member.size);
    const auto damaged = [&] { return failure("its file {0} is damaged or encrypted: unpack the archive, or make it again"_t, {name}); };
    if (!bytes) return damaged();
    if (clinical::lower_case(name) == "metadata.xml") {
      const auto stated = media_labels(bytes->substr(0, longest_metadata), expansion_.decoding.is_stored);
      if (!stated) return damaged();
      labels_ = fhir::with_labels_of(stated->dump(), labels_);
    }
    // Exports have a file for each resource or type, and these refer to each other.
    const bool is_loose = file.format == Format::fhir && bytes->starts_with('{') &&
                          (name.ends_with(".ndjson") || !clinical::is_among(fhir::type_of(*bytes), {"", "Bundle"}));
    if (!is_loose) return add(*bytes, name);
    loose_.append(*bytes).append("\n");
    return {};
  }

  Result<void> add(const std::string& bytes, const std::string& name) {
    auto read = read_payload({as_bytes(bytes), name}, options_, expansion_);
    if (!read && expansion_.refuses(read.error())) return tl::unexpected(read.error());
    if (!read) {
      fhir::Emr kept;
      kept.title = shown_text(name, fhir::most_title);
      kept.media_type = fhir::media_type_of(as_bytes(bytes.substr(0, short_beginning)), name);
      kept.advice = Failure("its file {0} is kept unread: {1}"_t, {name, bytes.empty() ? Failure("import\4it is empty"_t) : read.error()});
      kept.content = Bytes(bytes.begin(), bytes.end());
      read = Reading{};
      read->imported.records.push_back(std::move(kept));
    }
    fhir::ImportedBundle &from = read->imported, &to = reading_.imported;
    for (std::size_t i = 0; i < from.records.size(); ++i) {
      if (read->format != Format::other && read->format != Format::zip)
        TRY_VOID(expansion_.count(std::get<Bytes>(from.records[i].content).size()));
      reading_.headings.push_back(i < read->headings.size() ? read->headings[i] : member_heading(from.records[i]));
      to.records.push_back(std::move(from.records[i]));
    }
    to.resources += from.resources;
    std::ranges::move(from.refused, std::back_inserter(to.refused));
    std::ranges::move(from.warnings, std::back_inserter(to.warnings));
    reading_.unread += read->unread;
    return {};
  }

  static Heading member_heading(const fhir::Emr& record) {
    Heading heading{record.title, record.date};
    if (record.media_type == "application/fhir+json")
      heading.enclosed = subjects_of(clinical::Resources(as_text(std::get<Bytes>(record.content))));
    if (heading.enclosed.empty()) return heading;
    heading.patient = heading.enclosed.front();
    heading.enclosed.erase(heading.enclosed.begin());
    return heading;
  }

  // A letter or a picture is the patient's whom all other files are about.
  void share_patient() {
    clinical::Person patient;
    for (const Heading& one : reading_.headings) {
      if (patient == clinical::Person()) patient = one.patient;
      if (one.patient != clinical::Person() && one.patient != patient && compare(patient, one.patient, {}) >= clinical::Match::unknown)
        return;
    }
    for (Heading& one : reading_.headings) {
      if (one.patient == clinical::Person()) one.patient = patient;
    }
  }

  fhir::Emr whole_;
  ZipArchive archive_{whole_.content};
  ReadOptions options_;
  Expansion& expansion_;
  std::vector<File> files_;
  std::optional<Heading> study_;
  std::string loose_, labels_ = fhir::wrapper_labels("{}");
  Reading reading_{Format::zip};
};

}  // namespace

Result<Reading> read_archive(fhir::Emr whole, const ReadOptions& options, Expansion& expansion) {
  ArchiveReader reader(std::move(whole), options, expansion);
  TRY_VOID(expansion.descend([&] { return reader.read(); }));
  return std::move(reader).finish();
}

std::optional<Heading> archived_study(const DataFile& file, const Decoding& decoding) {
  const std::variant<Bytes, DataFile> content = file;
  ZipArchive archive(content);
  Expansion expansion;
  for (const ZipArchive::Member& one : archive.members()) {
    const std::string beginning = archive.read(one, long_beginning).value_or("");
    auto heading = format_of(beginning, one.name) == Format::dicom ? read_dicom(beginning, decoding) : std::nullopt;
    if (heading && heading->patient != clinical::Person()) return heading;
    if (!expansion.count(beginning.size(), 1)) break;
  }
  return std::nullopt;
}

}  // namespace caduceus::formats
