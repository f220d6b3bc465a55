#include "host/formats/dicom_study.h"

#include <algorithm>
#include <map>

#include "host/fhir/file.h"
#include "host/files/data_file_io.h"
#include "host/formats/dicom.h"

namespace caduceus::formats {
namespace {

// Returns the header of a member of a POSIX ustar archive.
std::string tar_header(const std::string& name, std::uint64_t size) {
  std::string header(tar_block, '\0');
  const auto put_octal = [&](std::size_t at, std::size_t digits, std::uint64_t value) {
    for (; digits > 0; value /= 8) header[at + --digits] = static_cast<char>('0' + value % 8);
  };
  header.replace(0, name.size(), name);
  put_octal(100, 7, 0600);  // mode
  put_octal(108, 7, 0);     // owner
  put_octal(116, 7, 0);     // group
  put_octal(124, 11, size);
  put_octal(136, 11, 0);  // time
  header.replace(148, 9, "        0").replace(257, 5, "ustar").replace(263, 2, "00");
  std::uint64_t checksum = 0;
  for (const char c : header) checksum += static_cast<unsigned char>(c);
  put_octal(148, 7, checksum);
  return header;
}

// Keeps the names below the files' common directory, to which a DICOMDIR refers. If one is too long, all are numbered.
std::vector<std::string> member_names(const FileGroup& files) {
  constexpr std::size_t longest_name = 100;
  std::vector<std::string> names;
  names.reserve(files.size());
  for (const auto& file : files) names.push_back(std::filesystem::absolute(file.path()).lexically_normal().string());
  const auto [first, last] = std::ranges::minmax(names);
  const std::size_t common = std::string(first.begin(), std::ranges::mismatch(first, last).in1).rfind('/') + 1;
  const bool fits = std::ranges::all_of(names, [&](const std::string& name) { return name.size() - common <= longest_name; });
  for (std::size_t i = 0; i < names.size(); ++i) names[i] = fits ? names[i].substr(common) : std::to_string(i + 1) + ".dcm";
  return names;
}

Result<void> write_archive(const FileGroup& files, const DataFile& archive) {
  constexpr std::uint64_t largest_member = std::uint64_t{1} << 33U;
  DataFileWriter out(archive);
  const std::vector<std::string> names = member_names(files);
  for (std::size_t i = 0; i < files.size(); ++i) {
    TRY(DataFileReader in, DataFileReader::open(files[i]));
    if (in.size() >= largest_member) return failure("cannot read {0}"_t, {files[i].path().string()});
    TRY_VOID(out.add(as_bytes(tar_header(names[i], in.size()))));
    TRY_VOID(in.for_each_piece([&](ByteView piece) { return out.add(piece); }));
    TRY_VOID(out.add(Bytes((tar_block - in.size() % tar_block) % tar_block)));
  }
  TRY_VOID(out.add(Bytes(2 * tar_block)));
  return out.finish();
}

// Devices have reused a study's UID, so all that is said of the patient counts, too. Empty: the file is of no study.
clinical::Texts study_key(const DataFile& file) {
  const auto typed = fhir::import_file(file);
  const auto heading = typed && typed->media_type == dicom_media_type ? dicom_heading(file, {}) : std::nullopt;
  if (!heading || heading->identity.value.empty()) return {};
  const clinical::Person& patient = heading->patient;
  return {heading->identity.value, patient.name(), patient.birth_date,
          patient.identifiers.empty() ? "" : patient.identifiers.front().value};
}

}  // namespace

std::optional<Heading> dicom_heading(const DataFile& file, const Decoding& decoding, std::size_t offset) {
  constexpr std::size_t usual_header = std::size_t{16} << 10U;
  auto heading = read_dicom(file_part(file, offset, usual_header).value_or(""), decoding);
  if (heading && !heading->identity.value.empty()) return heading;
  return read_dicom(file_part(file, offset, longest_dicom_header).value_or(""), decoding);
}

Result<void> pack_study(const FileGroup& files, const DataFile& archive) {
  Result<void> written = write_archive(files, archive);
  if (std::error_code ignored; !written) std::filesystem::remove(archive.location(), ignored);
  return written;
}

std::vector<FileGroup> group_studies(std::span<const DataFile> files) {
  std::vector<FileGroup> groups;
  std::map<clinical::Texts, std::size_t> by_key;
  std::multimap<std::string, std::size_t> by_path;  // of each study's first file
  for (const auto& file : files) {
    const clinical::Texts key = study_key(file);
    const std::size_t group = key.empty() ? groups.size() : by_key.emplace(key, groups.size()).first->second;
    if (group == groups.size()) groups.emplace_back();
    if (!key.empty() && groups[group].empty()) by_path.emplace(file.path().string(), group);
    groups[group].push_back(file);
  }
  // The index of a disc goes with the study if the disc has only one.
  for (FileGroup& group : groups) {
    if (group.size() != 1 || group.front().path().filename() != "DICOMDIR") continue;
    const std::string disc = (group.front().path().parent_path() / "").string();
    const auto is_on_disc = [&](auto study) { return study != by_path.end() && study->first.starts_with(disc); };
    const auto study = by_path.lower_bound(disc);
    if (!is_on_disc(study) || is_on_disc(std::next(study)) || &groups[study->second] == &group) continue;
    groups[study->second].push_back(group.front());
    group.clear();
  }
  std::erase(groups, FileGroup());
  return groups;
}

}  // namespace caduceus::formats
