// Decides whether what a system sends is new, a repeat, outdated, a correction, or has moved to another patient
// (docs/connect/hospital-fhir.md, "Versions"). Every resource, document and message of every way in passes Versions::take().
#pragma once

#include "client/intake/inherited_labels.h"
#include "client/intake/order_index.h"
#include "client/intake/sent_entries.h"

namespace caduceus::intake {

// Leaves out what changes whenever a server stores or exports the resource.
[[nodiscard]] Bytes32 resource_digest(std::string_view json);
// Leaves out what was derived from an original, which changes with each release. Failure: as content_digest().
[[nodiscard]] Result<Bytes32> document_digest(const fhir::Emr& record);
// Names a resource that cannot have its own id.
[[nodiscard]] std::string derived_name(const fhir::Resource& sent, const Subject* subject, const Bytes32& from);

// Returns the members that say what was observed or given.
[[nodiscard]] std::string subject_matter(std::string_view json);

// Returns the name under which a document's key is filed; empty for an empty key.
[[nodiscard]] std::string document_name(const std::string& key);

// What a version means for another patient's chart. The sender hears of the last that applies.
enum class Move : std::uint8_t { none, moved, reused, stays };

// Serves one call.
class Versions {
 public:
  Versions(NodeRows& rows, Filing& filing) : rows_(rows), filing_(filing), labels_(rows, filing) {}

  [[nodiscard]] InheritedLabels& labels() { return labels_; }
  // Gives a resource's version its digests, and a name unless the sender's is trusted. `endable` are the names of the resources
  // that it may end. Returns false if it ends one of several.
  [[nodiscard]] bool identify(const SentEntry& entry, Version& version, std::vector<std::string> endable);
  [[nodiscard]] IntakeOutcome take(Version version);
  // REQUIRES: the documents and subjects outlive the filing.
  [[nodiscard]] std::vector<IntakeOutcome> take(std::span<const IntakeDocument> documents, std::span<const Bytes32> digests,
                                                std::span<const Subject> subjects);
  // Refuses references to a known Patient until it is written again.
  void dispute(const std::string& name, const Stamp& stamp);

 private:
  [[nodiscard]] bool is_outdated(const Known& row, const Stamp& stamp) const;
  [[nodiscard]] bool may_have(const std::string& name, const Version& version);
  [[nodiscard]] std::string chosen_name(const SentEntry& entry, const Version& version);
  [[nodiscard]] bool name_as_ending(const SentEntry& entry, Version& version, std::vector<std::string> endable);
  void keep_meanings_apart(const SentEntry& entry, Version& version);
  [[nodiscard]] std::optional<IntakeOutcome> answer_for_taken_name(const Known& row, const Version& version);
  [[nodiscard]] IntakeOutcome disown(const Version& version);
  [[nodiscard]] std::string numbered_name(const std::string& number);
  [[nodiscard]] Version under_number(const IntakeDocument& document, Version version);
  [[nodiscard]] bool would_hide_entries(const Version& version);
  [[nodiscard]] Version against_earlier(const IntakeDocument& document, Version version);
  [[nodiscard]] IntakeOutcome take_document(const IntakeDocument& document, const Version& version);
  [[nodiscard]] bool is_anothers(const std::string& name, const Subject& subject);
  [[nodiscard]] Move move_away(const std::string& name, Known::State state = Known::State::deleted);
  [[nodiscard]] Move move_by_ids(const IntakeDocument& document, const Version& version);
  [[nodiscard]] std::vector<OrderHolder> in_other_charts(const SentOrder& order, const Subject& subject);
  [[nodiscard]] Move move_by_orders(const SentOrders& orders, const Subject& subject, const Bytes32& person);
  void correct_results(const SentOrders& orders, const std::string& name, const Subject& subject);

  NodeRows& rows_;
  Filing& filing_;
  InheritedLabels labels_;
  std::map<std::string, Bytes32> claimed_;
  std::map<std::string, std::string> meanings_;  // by the name of a shared resource
  std::map<std::string, std::optional<SentOrders>> stored_orders_;  // by the name of a message, if it has a record
};

}  // namespace caduceus::intake
