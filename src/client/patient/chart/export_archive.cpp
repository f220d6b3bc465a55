#include "client/patient/chart/export_archive.h"

#include "host/formats/any_file.h"
#include "host/formats/common/zip_archive.h"

namespace caduceus {

Checked<std::vector<roles::patient::ExportFile>> unpack_export(const std::filesystem::path& file) {
  std::vector<roles::patient::ExportFile> files;
  if (formats::file_part(file, 0, 4).value_or("") != "PK\3\4") return files;
  const std::variant<Bytes, DataFile> content = file;
  formats::ZipArchive archive(content);
  const std::vector<formats::ZipArchive::Member> members = archive.members();
  if (members.empty()) return reject(Reject::document_damaged);
  files.reserve(members.size());
  for (const formats::ZipArchive::Member& one : members) files.push_back({{one.path}, one.size});
  TRY(const std::vector<std::size_t> picked, roles::patient::pick_files(files));
  for (const std::size_t i : picked) {
    const auto bytes = archive.read(members[i], members[i].size);
    if (!bytes) return reject(Reject::document_damaged);
    files[i].bytes.value.assign(bytes->begin(), bytes->end());
  }
  return files;
}

}  // namespace caduceus
