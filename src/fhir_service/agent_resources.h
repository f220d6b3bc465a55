// What a doctor's agent knows, as FHIR's resources: its patients, the records that he may read, with their proofs, what
// he was granted, and what he read.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "client/doctor/access_tokens.h"
#include "client/words/phrases.h"
#include "core/base/result.h"
#include "core/roles/doctor/doctor_grants.h"
#include "fhir_service/record_resources.h"

namespace caduceus {

// Copies of what other programs had written: whoever POSTs a resource may read it again. Each is named by its htxM.
// Returns the files by their htxM, in hexadecimal.
[[nodiscard]] std::map<std::string, std::filesystem::path> written_copies(const std::filesystem::path& folder);
// Keeps a file that does not change any more: as another name of the same bytes, where the file system can do that.
[[nodiscard]] Result<void> keep_copy(const std::filesystem::path& folder, const std::string& htxm, const std::filesystem::path& file);

// What a doctor may read now, record by record: what patients grant him, what an emergency of the last day brought, and
// what he wrote himself. A grant that ended or was taken back gives nothing, although its files may still lie here.
struct ReadableRecord {
  enum class State : std::uint8_t { current, replaced, withdrawn };

  std::string id;  // of its DocumentReference, Binary, Bundle and Provenance
  Identity patient;
  Identity hospital;
  std::optional<RecordPlace> place;  // none: he signed it, and his hospital does not have it yet
  std::string title;
  Time since;  // when the agent got to know of it
  std::optional<TransactionHash> htxm;  // unknown before it was fetched
  std::filesystem::path file;  // has its bytes; empty: they are not here
  std::optional<roles::FetchedFile> fetched;  // as the hospital gave it
  std::optional<roles::GrantId> fetch_by;  // the grant by which its hospital can be asked for the bytes
  bool is_own = false;  // he wrote it
  State state = State::current;
  std::string replaces;  // another one's id
};

// Whose agent it is, and for whom it reads.
struct ReaderTerms {
  Identity hospital;  // the doctor's
  std::filesystem::path written;  // the folder of written_copies()
  const TokenTerms& token;
  Time now;
};

// Returns the id under which a record is served, whether it may be read or not.
[[nodiscard]] std::string record_id(const std::vector<ReadableRecord>& readable, const Identity& patient, const Identity& hospital,
                                    const RecordPlace& place);

// Returns the records in the order in which they came. A record to which there are several rights is there once.
[[nodiscard]] std::vector<ReadableRecord> readable_records(const roles::WriteSet& view, const ReaderTerms& terms);

// What a request sees of the agent.
struct AgentView {
  const roles::WriteSet& tables;
  Identity doctor;
  std::string base;  // the service's address
  Language language;
  Time now;
  const TokenTerms& token;
  std::vector<ReadableRecord> records;  // that may be read
};

// Tells what a file is, by its first bytes.
[[nodiscard]] std::string media_type_of_record(const std::filesystem::path& file);

// Make a record's DocumentReference, and its Provenance, which has the proof that nobody changed it. Nothing: its bytes
// were not here yet.
[[nodiscard]] ServedResource document_reference(const AgentView& view, const ReadableRecord& record);
[[nodiscard]] std::optional<ServedResource> provenance(const AgentView& view, const ReadableRecord& record);

// Returns what patients granted, as IHE's PCF has it, and what he asked them for: a request is a Consent that is
// proposed, and keeps its id when she answers.
[[nodiscard]] std::vector<ServedResource> consents(const AgentView& view);

// Returns what he read, an AuditEvent a record, as IHE's BALP has it.
[[nodiscard]] std::vector<ServedResource> audit_events(const AgentView& view);

// Returns the patients whose cards he was shown. `found`: Patients out of their records; the newest has what is known
// of a person.
[[nodiscard]] std::vector<ServedResource> patients(const AgentView& view, const std::vector<ServedResource>& found);

// Returns XHTML that shows this text.
[[nodiscard]] FhirJson narrative_of(std::string_view text);

}  // namespace caduceus
