// Takes what the hospital's own systems send into its patients' records (docs/connect/hospital-fhir.md). The FHIR server, the
// MLLP listener and `hospital import` all write through this class, which is a client of the hospital's records port.
#pragma once

#include "client/hospital/session/own_node.h"
#include "client/intake/sent_orders.h"
#include "core/base/language.h"
#include "core/clinical/read/person.h"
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
  std::string sender{};  // under which it is counted, if that is not its name
  bool retries_unresolved = false;  // an unresolved entry changes nothing and fails its transaction, since it will come again
  std::string charset{};  // of attachments that are not UTF-8 and declare none
};

// Says what the sender means by a name that the node knows already.
enum class IntakeAction : std::uint8_t {
  write,  // corrects the earlier version, or withdraws it if that is another patient's
  create_if_absent,
  remove,
  create,  // the name may be reused: it corrects a resource only if patient, code and time agree as well, and no document
  add,     // leaves the earlier document; the name counts for this patient alone
  unsupported,
  unsupported_precondition,
  unresolvable,  // is refused, because it may refer to an entry whose type or id cannot be read
};

// One FHIR R4 resource, or the order to delete one. It is recognised by its id, else by an identifier, else by its content.
struct IntakeEntry {
  using Action = IntakeAction;

  std::string resource{};  // JSON; empty for `remove`
  std::string full_url{};  // by which other entries of the call may refer to it
  Action action = Action::write;
  std::string target{};  // "Type/id" or "Type?identifier=system|value"; empty if the resource itself says which it is
};

// One record that is kept as it is: a message, a document or a study of formats::read_any(), or any file.
struct IntakeDocument {
  clinical::Person patient{};  // with a medical record number, or with the id of a Patient that this source has sent
  fhir::Emr record{};          // a file is read in parts, up to 4 GiB
  std::string key{};           // such as the document's number; if it is empty, patient and content are the key
  IntakeAction action = IntakeAction::create;
  std::string replaces{};           // the key of another document, which this one corrects if the node has it
  std::optional<Bytes32> digest{};  // stands for the content: a repeat has the key's latest digest
  std::string message{};            // a message with this id is a repeat whatever came since; may be empty
  intake::SentOrders orders{};  // by which it is recognised in another patient's chart
  std::vector<clinical::Person> enclosed{};  // whom the documents in its attachments are about
  bool has_links = false;  // in place of attachments
  bool is_partly_unread = false;  // of the file that it came in
  std::string item = "Binary";  // names it in the sender's journal
  std::string number{}, replaced_number{};  // of an MDM, with sender, namespace and patient
};

struct IntakeOutcome {
  enum class Status : std::uint8_t {
    written,     // it is on disk
    repeat,      // it was on disk before, or there was nothing to delete
    outdated,    // the node has a newer version
    not_member,  // it is not stored
    unresolved,  // it is not stored, though it may be about a member
    refused,     // sending it again will not help
    try_again,   // the node is down or busy; sending it again is safe
  };

  Status status = Status::try_again;
  std::string code{};      // of a refusal or warning, such as "patient_other"
  std::string why{};       // for the sender; it may quote the input, so it is not for logs
  std::string location{};  // "Observation/7", or "Binary/…" for a document
  bool is_update = false;  // it corrected or withdrew an earlier version
  bool needs_staff = false;  // whether or not it was stored, it has not done what the sender meant
};

// Is used by one thread at a time. Any number may work at once, each with a client of its own.
class Intake {
 public:
  // With `all`, one refused entry keeps all others from being written. Entries about non-members do not.
  enum class Atomicity : std::uint8_t { each, all };

  explicit Intake(OwnNode node) : node_(std::move(node)) {}

  // Both return one outcome for each input, in order. Inputs may be about any number of patients. A call costs a few
  // round trips and syncs whatever its size, so pass hundreds at a time.
  // Resources that are about nobody (Medication, Practitioner…) are kept, and copied into the records that refer to them.
  [[nodiscard]] std::vector<IntakeOutcome> take(const IntakeSource& source, std::span<const IntakeEntry> entries,
                                                Atomicity atomicity = Atomicity::each);
  [[nodiscard]] std::vector<IntakeOutcome> take(const IntakeSource& source, std::span<const IntakeDocument> documents);

  // Counts a message that did not come to take(), if the node answers. Without an outcome, only its time is kept.
  void count(const IntakeSource& source, const std::optional<IntakeOutcome>& outcome, const std::string& item);

  // Counts the records that this object has stored.
  [[nodiscard]] std::uint64_t records_written() const { return records_written_; }

 private:
  OwnNode node_;
  std::uint64_t records_written_ = 0;
};

// Returns the entries of any FHIR JSON text: a resource, NDJSON, or a bundle with its `request`s. A document bundle is
// one entry. Entries inherit their bundle's security labels. Failure: as formats::read_strictly().
[[nodiscard]] Result<std::vector<IntakeEntry>> intake_entries(std::string_view json);

}  // namespace caduceus
