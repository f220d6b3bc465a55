#include "host/formats/bulk_export.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/bounded_json.h"
#include "host/fhir/bundle_reader.h"
#include "host/formats/common/json_syntax.h"
#include "host/formats/common/text_decoding.h"

namespace caduceus::formats {
namespace {

// Calls `take` with each line that is not blank, and its number from 0.
void for_each_export_line(std::string_view text, const std::function<void(std::string_view, std::size_t)>& take) {
  for (std::size_t at = 0, number = 0; at < text.size(); ++number) {
    const std::string_view line = text.substr(at, text.find_first_of("\r\n", at) - at);
    at += line.size();
    at += text.substr(at).starts_with("\r\n") ? 2U : 1U;
    if (line.find_first_not_of(" \t") != std::string_view::npos) take(line, number);
  }
}

// Returns the type of a file's resources, if they have only one.
std::string only_type_in(const DataFile& file) {
  const std::string bytes = file_part(file, 0, fhir::most_bundle_size).value_or("");
  std::set<std::string> types;
  for_each_export_line(decoded_json(bytes).value_or(bytes),
                       [&](std::string_view line, std::size_t /*number*/) { types.insert(fhir::type_of(line)); });
  types.erase("");
  return types.size() == 1 ? *types.begin() : std::string();
}

class ExportReader {
 public:
  Result<void> add(const DataFile& file) {
    TRY(const std::string bytes, file_part(file, 0, fhir::most_records_size - size_ + 1));
    size_ += bytes.size();
    if (size_ > fhir::most_records_size) return failure("the export is larger than 256 MiB: use caduceus hospital import"_t);
    TRY_VOID(check_fhir_syntax(bytes));
    TRY(const std::string text, decoded_json(bytes));
    bool has_twins = false;
    for_each_export_line(text, [&](std::string_view line, std::size_t number) {
      const auto parsed = parse_json(line);
      all_.push_back(
          {parsed.is_object() && !fhir::type_of(line).empty() ? fhir::read_resource(parsed, line) : fhir::Resource(), {}, number});
      const bool is_new = references_.add(all_.back(), all_.size() - 1);
      has_twins = has_twins || (!is_new && all_.back().resource.type == "Patient");
    });
    if (has_twins) return failure("two patients in it have the same id: import each export by itself"_t);
    return {};
  }

  Result<Reading> finish(const std::string& charset) {
    std::map<std::size_t, std::vector<std::size_t>> by_patient;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (Failure doubt = references_.doubt_about(all_[i]); !doubt.empty()) return failure(std::move(doubt));
      if (const auto patient = patient_of(i)) by_patient[*patient].push_back(i);
    }
    is_used_.resize(all_.size());
    for (auto& [patient, own] : by_patient) TRY_VOID(add_patient(std::move(own)));
    const Failure why = "it belongs to no patient of this export"_t;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (!is_used_[i])
        imported_.refused.push_back({all_[i].entry, fhir::name_of(all_[i].resource.type, all_[i].resource.id), {{{"not-found", why, {}}}}});
    }
    imported_.resources = std::max(all_.size(), imported_.refused.size());
    if (imported_.records.empty()) return failure("there is no resource in it"_t);
    return unwrapped({Format::fhir, std::move(imported_)}, charset);
  }

 private:
  [[nodiscard]] std::optional<std::size_t> patient_of(std::size_t i) const {
    if (all_[i].resource.type == "Patient") return i;
    for (const bool is_about : {true, false}) {
      for (const fhir::PatientLink& link : all_[i].resource.patients) {
        const auto found = link.is_about == is_about ? references_.find(link.reference) : std::nullopt;
        if (found && all_[*found].resource.type == "Patient") return found;
      }
    }
    return std::nullopt;
  }

  // Imports a patient's resources with those that they refer to, such as medicines and practitioners.
  Result<void> add_patient(std::vector<std::size_t> own) {
    std::set<std::size_t> shared;
    std::string text;
    // NOLINTNEXTLINE(modernize-loop-convert): references add to the list
    for (std::size_t next = 0; next < own.size(); ++next) {
      const fhir::Resource& resource = all_[own[next]].resource;
      is_used_[own[next]] = true;
      text.append(resource.text).append("\n");
      for (const std::string& reference : resource.references) {
        const auto found = references_.find(reference);
        if (found && !patient_of(*found) && shared.insert(*found).second) own.push_back(*found);
      }
    }
    TRY(auto bundle, fhir::import_json(as_bytes(text)));
    if (!bundle) return failure("there is no resource in it"_t);
    const auto move_notes = [&](std::vector<fhir::RefusedResource>& from, std::vector<fhir::RefusedResource>& to) {
      for (fhir::RefusedResource& one : from) {
        one.entry = all_[own.at(one.entry)].entry;
        to.push_back(std::move(one));
      }
    };
    move_notes(bundle->refused, imported_.refused);
    move_notes(bundle->warnings, imported_.warnings);
    std::ranges::move(bundle->records, std::back_inserter(imported_.records));
    return {};
  }

  std::vector<fhir::Accepted> all_;
  fhir::References references_;
  std::vector<bool> is_used_;
  fhir::ImportedBundle imported_;
  std::size_t size_ = 0;
};

}  // namespace

std::vector<FileGroup> take_exports(std::vector<DataFile>& files) {
  std::map<std::filesystem::path, FileGroup> by_directory;
  std::set<std::filesystem::path> with_patients, taken;
  for (const auto& file : files) {
    const std::string type = clinical::lower_case(file.path().extension().string()) == ".ndjson" ? only_type_in(file) : "";
    if (!clinical::is_among(type, {"", "Bundle"})) by_directory[file.path().parent_path()].push_back(file);
    if (type == "Patient") with_patients.insert(file.path().parent_path());
  }
  std::vector<FileGroup> exports;
  for (auto& [directory, group] : by_directory) {
    if (group.size() < 2 || !with_patients.contains(directory)) continue;
    for (const DataFile& file : group) taken.insert(file.path());
    exports.push_back(std::move(group));
  }
  std::erase_if(files, [&](const auto& file) { return taken.contains(file.path()); });
  return exports;
}

Result<Reading> read_export(const FileGroup& files, const std::string& charset) {
  ExportReader reader;
  for (const auto& file : files) {
    if (const auto added = reader.add(file); !added) return failure("in {0}: {1}"_t, {file.path().filename().string(), added.error()});
  }
  return reader.finish(charset);
}

}  // namespace caduceus::formats
