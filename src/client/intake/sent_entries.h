// Reads and validates the FHIR entries of one call, as far as that needs no node.
#pragma once

#include "client/intake/filing.h"
#include "host/formats/unwrapping.h"

namespace caduceus::intake {

struct SentEntry {
  IntakeEntry::Action action = IntakeEntry::Action::write;
  fhir::Accepted sent{};                   // with the target's type and id
  bool has_trusted_id = false;             // the sender means the same resource by it in every call
  std::string condition{};                 // an alias
  std::vector<std::string> aliases{};
  Stamp stamp{};
  std::optional<fhir::Emr> whole{};        // of a document bundle
  std::vector<StatedSubject> people{};     // whom it describes itself: a Patient, a contained one, a document's
  bool has_subject = false;                // even if that names no patient
  std::optional<IntakeOutcome> refusal{};
  std::string flaw{};                      // a violation of R4 that does not keep it from being read
  formats::Enclosed enclosed{};

  [[nodiscard]] const fhir::Resource& resource() const { return sent.resource; }
  // Says whether the id is so long that no sender reuses it, as a UUID is.
  [[nodiscard]] bool has_unique_id() const { return resource().id.size() >= 32; }
  [[nodiscard]] bool is_written() const { return !refusal && action != IntakeEntry::Action::remove; }
};

struct SentEntries {
  std::vector<SentEntry> all;
  fhir::References references;
  std::multimap<std::string, std::size_t> by_alias;

  SentEntries(std::span<const IntakeEntry> entries, Language language, const std::string& charset);
  // Returns the entry that a reference means, which may be conditional.
  [[nodiscard]] std::optional<std::size_t> find(const std::string& reference, const SentEntry& from) const;
};

// Remembers the entries of a bundle or an export whose type or id cannot be read. A reference that leads nowhere else may mean
// one of them, so it must not get what an earlier bundle has stored under that name.
class UnreadNames {
 public:
  // Returns the type and id of a Patient or a shared resource, if they can be read.
  std::optional<fhir::Accepted> add(const IntakeEntry& given);
  [[nodiscard]] bool empty() const { return types_.empty(); }
  // Says whether a reference names, by its id, a Patient or a shared resource that may be among them.
  [[nodiscard]] bool may_have(std::string_view reference) const;

 private:
  std::set<std::string> types_;  // an empty one may be any
};

// Says why an entry with IntakeAction::unresolvable is refused.
[[nodiscard]] Failure unresolvable_reference();
// Returns the alias that a conditional or an absolute reference asks for; empty for any other.
[[nodiscard]] std::string alias_in(const std::string& reference);
[[nodiscard]] bool is_resource_id(std::string_view id);

}  // namespace caduceus::intake
