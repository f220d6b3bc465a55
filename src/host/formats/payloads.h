// What the steps of reading one input share: any_file.cpp reads a payload, archive_reading.cpp finds those of a ZIP
// archive, and unwrapping.cpp those of a record. They call each other within one Expansion.
#pragma once

#include "host/formats/any_file.h"
#include "host/formats/common/record_bundle.h"
#include "host/formats/unwrapping.h"

namespace caduceus::formats {

// Counts what one input has expanded to, at all depths together.
class Expansion {
 public:
  static constexpr std::uint64_t most_bytes = fhir::most_records_size, most_files = 20'000, deepest = 8;

  explicit Expansion(Decoding of_input = {}) : decoding(std::move(of_input)) {
    decoding.samples = std::make_shared<std::set<std::string>>();
  }

  // Failure: a limit is exceeded, now or earlier.
  [[nodiscard]] Result<void> count(std::uint64_t bytes, std::uint64_t files = 0);
  // Runs a step one level deeper.
  [[nodiscard]] Result<void> descend(const std::function<Result<void>()>& step);
  // Says whether a payload's failure refuses the whole input. After any other, the payload is kept unread.
  [[nodiscard]] bool refuses(const Failure& why) const { return is_exceeded_ || is_about_another(why) || is_undecodable(why); }

  Decoding decoding;  // of the input, or of the attachment that is being read

 private:
  std::uint64_t bytes_ = 0, files_ = 0, depth_ = 0;
  bool is_exceeded_ = false;
};

[[nodiscard]] Failure several_patients();
// Says whether two descriptions cannot be of one person. Nothing is known here of which systems number a hospital's patients.
[[nodiscard]] bool are_different_people(const clinical::Person& one, const clinical::Person& other);

[[nodiscard]] Format format_of(std::string_view beginning, const std::string& name);

// Does what read_any() does, but leaves the records' attachments unopened.
[[nodiscard]] Result<Reading> read_payload(const NamedBytes& input, const ReadOptions& options, Expansion& expansion);

// Does the same for an archive, whose record as a plain file is `whole`.
[[nodiscard]] Result<Reading> read_archive(fhir::Emr whole, const ReadOptions& options, Expansion& expansion);
// Returns the heading of an archive's first DICOM file.
[[nodiscard]] std::optional<Heading> archived_study(const DataFile& file, const Decoding& decoding);

// A stored record cannot be refused any more: what would refuse it becomes an unread part.
enum class Arrival : std::uint8_t { now, earlier };
[[nodiscard]] Result<Enclosed> unwrap(RecordBundle& record, Expansion& expansion, Arrival arrival);
[[nodiscard]] Result<Enclosed> unwrap(fhir::Emr& record, Expansion& expansion);
[[nodiscard]] Result<Enclosed> enclosed_in(std::string_view json, Expansion& expansion);
// Returns the JSON, in which each attachment that needs the expansion's stated character set has it in its contentType.
[[nodiscard]] std::string with_charsets(std::string_view json, Expansion& expansion);

}  // namespace caduceus::formats
