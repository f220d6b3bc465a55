// Takes what the hospital's own systems send into its patients' records (docs/hospital-fhir.md). The FHIR server, the
// MLLP listener and `hospital import` all write through this class, which is a client of the hospital's records port.
#pragma once

#include "client/intake/sent_orders.h"
#include "client/network/node_client.h"
#include "core/base/language.h"
#include "core/clinical/person.h"
#include "host/fhir/bundle.h"

namespace caduceus {

struct IntakeSource {
  static constexpr std::size_t longest_name = 64;  // bytes

  // Names the sending system, such as "ehr". Resource ids and document keys mean something only within one source.
  std::string name;
  // What the node has, or has deleted, is replaced only by a resource whose `meta` proves it newer, and by no document.
  bool is_back_catalogue = false;
  Language language = Language::english;  // of IntakeOutcome::why
  std::string base{};  // the address that it sends to, which its absolute references may have
};

// One FHIR R4 resource, or the order to delete one. It is recognised by its id, else by an identifier, else by its content.
struct IntakeEntry {
  // `write` trusts the resource's id. `create` is FHIR's POST, whose ids may be local to one bundle: it corrects an
  // earlier resource only if patient, code and time agree as well.
  enum class Action : std::uint8_t { write, create_if_absent, remove, create, unsupported };

  std::string resource{};  // JSON; empty for `remove`
  std::string full_url{};  // by which other entries of the call may refer to it
  Action action = Action::write;
  std::string target{};  // "Type/id" or "Type?identifier=system|value"; empty if the resource itself says which it is
};

// One record that is kept as it is: a message, a document or a study of formats::read_any(), or any file.
struct IntakeDocument {
  // Says what another content under a known key does.
  enum class Action : std::uint8_t {
    replace,   // corrects the earlier record, or withdraws it if that is another patient's
    add,       // leaves the earlier record; the key then counts for this patient alone
    withdraw,  // withdraws the earlier record; `record` is not stored
    create,  // leaves the earlier record, which keeps the key: the files of a study share one, and senders reuse them
  };

  clinical::Person patient{};  // with a medical record number, or with the id of a Patient that this source has sent
  fhir::Emr record{};          // a file is read in parts, up to 4 GiB
  std::string key{};           // such as the document's number; if it is empty, patient and content are the key
  Action action = Action::replace;
  std::string replaces{};           // the key of another document, which this one corrects if the node has it
  std::optional<Bytes32> digest{};  // stands for the content: a repeat has the key's latest digest
  std::string message{};            // a message with this id is a repeat whatever came since; may be empty
  intake::SentOrders orders{};  // by which it is recognised in another patient's chart
};

struct IntakeOutcome {
  enum class Status : std::uint8_t {
    written,     // it is on disk
    repeat,      // it was on disk before, or there was nothing to delete
    outdated,    // the node has a newer version
    not_member,  // nothing is kept but a count
    refused,     // sending it again will not help
    try_again,   // the node is down or busy; sending it again is safe
  };

  Status status = Status::try_again;
  std::string code{};      // of a refusal or warning, such as "patient_other"
  std::string why{};       // for the sender; it may quote the input, so it is not for logs
  std::string location{};  // "Observation/7", or "Binary/…" for a document
  bool is_update = false;  // it corrected or withdrew an earlier version
};

// Is used by one thread at a time. Any number may work at once, each with a client of its own.
class Intake {
 public:
  // With `all`, one refused entry keeps all others from being written. Entries about non-members do not.
  enum class Atomicity : std::uint8_t { each, all };

  // REQUIRES: the client has the hospital's own credentials, and outlives this.
  Intake(RecordsClient& node, Identity hospital) : node_(node), hospital_(std::move(hospital)) {}

  // Both return one outcome for each input, in order. Inputs may be about any number of patients. A call costs a few
  // round trips and syncs whatever its size, so pass hundreds at a time.
  // Resources that are about nobody (Medication, Practitioner…) are kept, and copied into the records that refer to them.
  [[nodiscard]] std::vector<IntakeOutcome> take(const IntakeSource& source, std::span<const IntakeEntry> entries,
                                                Atomicity atomicity = Atomicity::each);
  [[nodiscard]] std::vector<IntakeOutcome> take(const IntakeSource& source, std::span<const IntakeDocument> documents);

  // Adds a message that was refused before it came to take() to the counts of `hospital feeds`, if the node answers.
  void count_refusal(const IntakeSource& source);

  // Counts the records that this object has stored.
  [[nodiscard]] std::uint64_t records_written() const { return records_written_; }

 private:
  RecordsClient& node_;
  Identity hospital_;
  std::uint64_t records_written_ = 0;
};

namespace formats {
struct Reading;
}
// Makes a document of each record, with the patient and the keys of its heading. Without headings, the caller names the patient.
[[nodiscard]] std::vector<IntakeDocument> documents_of(formats::Reading reading);

// Returns the entries of any FHIR JSON text: a resource, NDJSON, or a bundle with its `request`s. A document bundle is
// one entry. Failure: the text is not that.
[[nodiscard]] Result<std::vector<IntakeEntry>> intake_entries(std::string_view json);

}  // namespace caduceus
