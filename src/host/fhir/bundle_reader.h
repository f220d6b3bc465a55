// The resources of a file, out of bundles and bundles within bundles: each is looked at, and accepted or refused, by
// itself.
#pragma once

#include <array>
#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "host/fhir/bundle.h"
#include "host/fhir/references.h"

namespace caduceus::fhir {

// Which version of FHIR some resources are written in. Files seldom say so; their members show it.
class VersionGuess {
 public:
  // A resource, valid or not.
  void add(const nlohmann::json& resource);
  // "STU3", "DSTU2" or "R5" when more members are of that version only than of R4 only; else empty.
  [[nodiscard]] std::string_view other_than_r4() const;

 private:
  std::array<std::ptrdiff_t, 3> lead_{};  // of versions.json's versions, in its order, before R4
};

// Whether another version than R4 has such a type of resources, and R4 has none.
[[nodiscard]] bool is_type_elsewhere(std::string_view name);

// The resources that may refer to each other: all of the file, but for documents.
struct Part {
  std::vector<Accepted> accepted;  // and what stands for refused ones
  References references;
  References untyped;  // the refused entries whose type could not be read, as if each were a Patient
  bool is_document = false;
  std::string members;    // of its records' bundles: a document's own, or a security label
  std::string timestamp;
  std::string labels = R"({"resourceType":"Bundle"})";  // of its bundles and those around them, as wrapper_labels() has them
};

struct ReadBundle {
  ImportedBundle imported;   // without records
  std::vector<Part> parts;
  std::string_view version;  // when it is another one than R4
};

class BundleReader {
 public:
  explicit BundleReader(const Progress& progress) : progress_(progress), parts_(1) {}

  // A resource, which may be a bundle. Reject::json_structure, json_depth, fhir_resources.
  Checked<void> take_file(std::string_view text);
  // Several, each as if it were an entry. Reject::fhir_resources
  Checked<void> take_all(std::span<const std::string_view> resources);
  [[nodiscard]] ReadBundle finish() &&;

 private:
  Checked<void> take_bundle(std::string_view text, std::size_t part, const std::size_t* outer_entry);
  Checked<void> take_entry(std::string_view text, std::size_t entry, std::size_t part);
  Checked<void> take(std::string_view text, std::size_t entry, const std::string& full_url, std::size_t part);
  void look_for_more_pages(std::string_view link, std::string_view total, std::size_t entries);
  void refuse(std::string_view text, std::size_t entry, const std::string& full_url, std::size_t part, std::vector<Issue> issues);
  void refuse_those_of_unreadable_patients(Part& part);
  void warn(std::size_t entry, std::string resource, Message what);

  const Progress& progress_;
  ImportedBundle imported_;
  std::vector<Part> parts_;
  struct Refused {
    Accepted accepted;
    std::size_t part;
  };
  std::vector<Refused> refused_;
  VersionGuess version_;
  std::size_t entries_ = 0;
};

// "Condition/8a2f", on one line.
[[nodiscard]] std::string name_of(const std::string& type, const std::string& id);
// What a JSON object has as its resourceType; empty when that is no text, or it is no object.
[[nodiscard]] std::string type_of(std::string_view resource);

}  // namespace caduceus::fhir
