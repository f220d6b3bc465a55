// Composes the records of one transaction. A record and its corrections have one key. A correction has all resources
// of the record that did not change; a record that has none left is withdrawn.
#pragma once

#include <set>

#include "client/intake/node_rows.h"
#include "host/fhir/references.h"

namespace caduceus::intake {

// Every record calls its patient so, whatever the sender did, and whichever keys the patient has.
inline constexpr std::string_view subject_reference = "Patient/subject";

[[nodiscard]] bool is_in_error(const fhir::Resource& resource);
// Says whether a resource is about nobody, and is copied into the records that refer to it.
[[nodiscard]] bool is_shared(const fhir::Resource& resource);
// Says whether a reference is "Type/id" with a type of such resources.
[[nodiscard]] bool may_name_shared(std::string_view reference);
// Says whether a reference is to a Medication or a Substance, without which an order or an allergy has no name.
[[nodiscard]] bool names_medicine(std::string_view reference);
[[nodiscard]] inline std::string name_of(const fhir::Resource& resource) { return resource.type + "/" + resource.id; }
// Returns a reference without its version, and without the address of the sender or of this server.
[[nodiscard]] std::string relative(const std::string& reference, const fhir::Accepted& from, const std::string& own_base);

class RecordDrafts {
 public:
  // Returns the JSON of a shared resource that the record with this key refers to; empty if there is none.
  using SharedText = std::function<std::string(const std::string& name, const Bytes32& record)>;

  // `base` is that of the IntakeSource.
  RecordDrafts(NodeRows& rows, std::string base) : rows_(rows), base_(std::move(base)) {}

  // Returns nothing for a record that was erased or withdrawn.
  [[nodiscard]] std::optional<Identity> owner_of(const Bytes32& key);
  [[nodiscard]] Bytes32 begin(const Identity& patient);

  // These REQUIRE that the record has an owner. A null `whole` withdraws it; any other outlives this.
  void put_whole(const Bytes32& key, const fhir::Emr* whole) { draft(key, false).whole = whole; }
  void put(const Bytes32& key, fhir::Accepted resource, const std::string& patient_json);
  void remove(const Bytes32& key, const std::string& name);
  // Returns at least the title and bytes of a record that was put whole; no bytes if there are too many.
  [[nodiscard]] fhir::Emr read_whole(const Bytes32& key);
  // Corrects the record if a shared resource in it has changed.
  void refresh(const Bytes32& key) { draft(key, true); }

  // Returns each Binary that these records refer or referred to, and for each such record whether it does now.
  [[nodiscard]] std::map<std::string, std::map<Bytes32, bool>> attachments() const;
  // Passes the records to the rows.
  void finish(const SharedText& shared_text);

 private:
  struct Draft {
    Identity patient{};
    const fhir::Emr* whole = nullptr;
    std::string patient_json{};
    std::vector<fhir::Accepted> resources{};  // without shared ones
    Bytes32 before{};                         // the hash of the record that was read
    std::set<std::string> attached{};  // the Binaries that it referred to
  };

  Draft& draft(const Bytes32& key, bool needs_resources);
  [[nodiscard]] const fhir::Accepted& parsed(const std::string& json);
  // Returns a shared resource as records have it.
  [[nodiscard]] const fhir::Accepted& copy_for(const Draft& one, const std::string& name, const std::string& json);
  [[nodiscard]] fhir::Emr compose(const Bytes32& key, Draft& one, const SharedText& shared_text);

  NodeRows& rows_;
  std::string base_;
  std::map<Bytes32, Draft> drafts_;
  std::vector<Bytes32> order_;
  std::map<std::string, fhir::Accepted> parsed_;
  std::map<std::string, const fhir::Accepted*> copies_;  // by name
  std::size_t repeated_bytes_ = 0;  // of the second and later copies, in new records
};

}  // namespace caduceus::intake
