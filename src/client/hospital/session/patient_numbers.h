// Asks the hospital's own node whom medical record numbers belong to (docs/protocol.md §4, "Medical record numbers").
// Systems are passed as the sender spelt them: the node knows which spellings the hospital has declared as one.
#pragma once

#include "client/hospital/session/own_node.h"
#include "core/roles/people/record_numbers.h"

namespace caduceus {

// The patient may have been treated under both numbers of a merge, but not under the new number of a change.
enum class Renumbering : std::uint8_t { merge, change };

// Every call fails if the node does not answer, and may be repeated.
class NumbersClient {
 public:
  // REQUIRES: the client has the hospital's own credentials, and outlives this.
  NumbersClient(RecordsClient& node, const Identity& hospital) : node_(node, hospital) {}
  explicit NumbersClient(OwnNode node) : node_(std::move(node)) {}

  // Returns one match for each person, in their order, at one round trip for 256 people. A person is found by number,
  // by the Patient id that patient_id() gives, or by a `caduceus:` identifier, and never by name. Nothing is kept.
  [[nodiscard]] Result<std::vector<roles::NumberMatch>> match(std::span<const clinical::Person> people) const;

  // Follows a merge or a change of number (ADT A40, A47): `surviving` is the PID segment, and `prior` the MRG segment.
  // With the verdict `member`, the numbers of both find that member, and this is on disk. With `not_member`, neither has
  // joined. A conflict has changed no number, and is listed for the staff.
  [[nodiscard]] Result<roles::NumberMatch> merge(const clinical::Person& surviving, const clinical::Person& prior, Renumbering kind) const;

  // Says whether a merge's member has records under another number that were discarded, and were not sent again since.
  [[nodiscard]] Result<bool> lacks_merged_records(const roles::NumberMatch& merged) const;

  // Lists the members who got a number after this cursor; 0 lists all. A member who gets another number or new keys
  // moves to the end of the list.
  [[nodiscard]] Result<roles::JoinedPage> joined_since(std::uint64_t cursor, std::size_t most = roles::JoinedPage::most) const;

  // Binds a number to a registered patient. Failure: its system is not declared, or it is another patient's.
  [[nodiscard]] Result<roles::NumberedPatient> bind(const Identity& patient, const roles::MedicalRecordNumber& number) const;

  // Returns the hospital's declarations, as clinical::declared_system() takes them.
  [[nodiscard]] Result<std::vector<std::string>> systems() const;
  // Reads "SYSTEM|VALUE", or a value of the first declared system.
  [[nodiscard]] Result<roles::MedicalRecordNumber> number_in(std::string_view text) const;

 private:
  OwnNode node_;
};

// Failure: says why nothing was changed. It may name another patient, so it must not be logged.
[[nodiscard]] Result<roles::NumberedPatient> changed_patient(const roles::NumberChange& change);

// Says for the sender's engineer what a verdict means and what to do. It names the systems that `seen` has, but no
// number, name or date, so it may be logged.
[[nodiscard]] std::string explain_verdict(roles::NumberVerdict verdict, const clinical::Person& seen, Language language);
// Says the same as a failure.
[[nodiscard]] tl::unexpected<Failure> verdict_as_failure(roles::NumberVerdict verdict, const clinical::Person& seen);

}  // namespace caduceus
