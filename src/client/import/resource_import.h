// Sorts FHIR resources by patient, and sends each member's with the shared resources that they refer to. Intake
// validates them, and has the last word on whose they are.
#pragma once

#include <set>

#include "client/import/import_run.h"
#include "client/import/resource_outline.h"
#include "client/intake/sent_entries.h"

namespace caduceus::importing {

class ResourceImport {
 public:
  explicit ResourceImport(Run& run) : run_(run), batch_(run) {}

  // Takes a line of NDJSON, or a whole file. What is about a non-member whose Patient came earlier is dropped at once.
  [[nodiscard]] Result<void> add(std::string text, const std::string& where);
  // Reports a line or a file that cannot be read. It may have had any resource, so references must then resolve inside the export.
  [[nodiscard]] Result<void> skip_unread(const std::string& where, const Failure& why);
  [[nodiscard]] Result<void> send();

 private:
  // References are resolved within their bundle first. A scope is a bundle's number, and empty outside of bundles.
  using Scope = std::string;
  using Items = std::vector<Spool::Item>;
  struct Located {
    IntakeEntry entry{};
    std::string where{};
    Scope scope{};
    std::uint64_t serial = 0;  // of a Patient or a shared resource
  };
  struct Group {
    Scope scope{};
    std::optional<Located> patient{};
    std::string member{};  // the identity; empty if only the node can tell
  };
  struct Part {
    std::vector<Located> resources{};
    std::set<std::string> references{};
    std::size_t bytes = 0;
  };

  Result<void> add_all(std::vector<IntakeEntry> entries, const std::string& where, bool is_bundle);
  Result<void> sort(const Located& one, const Outline& outline);
  Result<bool> sort_by_patient(const Located& one, const Outline& outline);
  Result<void> match_patients();
  Result<void> share(const Located& one, const Outline& outline);
  Result<std::string> open_group(const Scope& scope, const fhir::PatientLink& link, const Items& patients);
  Result<void> enqueue(const Located& one, const Outline& outline, const fhir::PatientLink& link, const Items& patients);
  [[nodiscard]] Result<Items> resolve(std::string_view kind, const Scope& scope, const std::string& reference) const;
  [[nodiscard]] static Result<void> keep(Spool& spool, const std::string& key, std::uint64_t rank, const Located& one);
  [[nodiscard]] static Result<Located> load(const Spool& spool, const Spool::Item& item);

  Result<bool> identify(Group& group, const fhir::PatientLink& link, const Items& items);
  Result<void> send_group(const Spool::Item& listed);
  [[nodiscard]] Result<bool> may_mean_unread(const Scope& scope, const std::string& reference) const;
  Result<void> extend(Part& part, const Scope& scope, Located one) const;
  Result<void> send_part(const Group& group, Part part);
  Result<bool> is_first_use(const Located& one);
  Result<void> touch_names(const Located& one, bool is_first);

  Run& run_;
  Batch<IntakeEntry> batch_;
  Scope batch_scope_;
  std::vector<Located> unmatched_;  // Patients
  std::map<std::string, std::uint64_t> unused_;  // by type
  intake::UnreadNames unread_;  // outside of bundles
  // In the index, a Patient who is no member has the NumberVerdict as its rank, and any other resource its serial.
  static constexpr std::uint64_t first_serial = 256;
  std::uint64_t next_serial_ = first_serial;
};

}  // namespace caduceus::importing
