// Defines the messages inside an AskNumbers, by which a hospital asks its own node about medical record numbers
// (docs/protocol.md §4, "Medical record numbers").
#pragma once

#include "core/clinical/person.h"
#include "core/roles/history_request.h"

namespace caduceus::roles {

// The identifier system of "caduceus:patient:NAME:VERSION".
constexpr std::string_view member_uri_system = "urn:ietf:rfc:3986";

[[nodiscard]] std::vector<clinical::Identifier> identifiers_of(const MedicalRecordNumbers& numbers);
[[nodiscard]] std::vector<std::string> system_declarations(const IdentifierSystems& systems);
// Returns the numbers that are of declared systems, each once, under the system's first spelling.
[[nodiscard]] MedicalRecordNumbers declared_numbers(const MedicalRecordNumbers& numbers, std::span<const std::string> systems);
// Reads a person's id and `caduceus:` identifiers as identities of patients, who need not exist.
[[nodiscard]] std::vector<Identity> identities_named_by(const clinical::Person& person);

// A clinical::Person as it travels.
struct StatedPerson {
  static constexpr std::size_t most_names = 16;

  List<Text<0, 256>, most_names> names{};
  Text<0, 10> born{};
  MedicalRecordNumbers numbers{};
  Text<0, 80> id{};

  // The result always decodes: long texts are cut, and numbers that nobody can be bound to are left out.
  [[nodiscard]] static StatedPerson of(const clinical::Person& person);
  [[nodiscard]] clinical::Person person() const;
  static auto fields(auto& self, auto visit) { return visit(self.names, self.born, self.numbers, self.id); }
};

// A patient with the hospital's register entry.
struct NumberedPatient {
  Identity patient{};  // the present identity
  Text<0, 256> name{};
  Text<0, 10> born{};
  MedicalRecordNumbers numbers{};  // in use
  MedicalRecordNumbers former{};   // merged into those; they still match

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.name, self.born, self.numbers, self.former); }
};

enum class NumberVerdict : std::uint8_t {
  member,
  not_member,
  no_known_system,  // no number is of a system that the hospital has declared: most likely a mistake in the set-up
  // These four are conflicts, for which nothing may be stored.
  two_members,
  other_birth_date,
  other_name,
  other_number,
  left,  // only what is stored may still be corrected
};
constexpr bool is_known(NumberVerdict verdict) { return verdict <= NumberVerdict::left; }
constexpr bool is_conflict(NumberVerdict verdict) { return verdict >= NumberVerdict::two_members && verdict != NumberVerdict::left; }

struct NumberMatch {
  NumberVerdict verdict = NumberVerdict::not_member;
  std::optional<NumberedPatient> member{};  // only with NumberVerdict::member and left
  bool is_other_spelling = false;           // number and birth date agree, but not the name, which is worth a warning

  static auto fields(auto& self, auto visit) { return visit(self.verdict, self.member, self.is_other_spelling); }
};

struct JoinedPatient {
  std::uint64_t cursor = 0;
  Time time{};
  NumberedPatient member{};

  static auto fields(auto& self, auto visit) { return visit(self.cursor, self.time, self.member); }
};
struct JoinedPage {
  static constexpr std::size_t most = 256;

  List<JoinedPatient, most> patients{};  // the oldest first
  std::uint64_t cursor = 0;              // to ask with next, also after the last page
  bool is_all = true;

  static auto fields(auto& self, auto visit) { return visit(self.patients, self.cursor, self.is_all); }
};

enum class NumberOutcome : std::uint8_t { done, unknown_system, unregistered, unnamed, taken, too_many, not_bound };
constexpr bool is_known(NumberOutcome outcome) { return outcome <= NumberOutcome::not_bound; }

// Unless it is done, nothing has changed.
struct NumberChange {
  NumberOutcome outcome = NumberOutcome::done;
  std::optional<NumberedPatient> patient{};  // after the change, or whose the number is if it is taken

  explicit operator bool() const { return outcome == NumberOutcome::done; }
  static auto fields(auto& self, auto visit) { return visit(self.outcome, self.patient); }
};

// It has no name or birth date from the message, which may be those of somebody who has not joined.
struct RefusedMerge {
  using Id = ByteArray<8>;
  static constexpr std::size_t most_patients = 8;

  Id id{};
  Time time{};
  NumberVerdict verdict{};
  MedicalRecordNumber surviving{};
  MedicalRecordNumber prior{};
  List<Identity, most_patients> patients{};

  static auto fields(auto& self, auto visit) { return visit(self.id, self.time, self.verdict, self.surviving, self.prior, self.patients); }
};

struct MatchPeople {
  static constexpr std::size_t most = 256;
  using Answer = List<NumberMatch, most>;

  List<StatedPerson, most> people{};

  static auto fields(auto& self, auto visit) { return visit(self.people); }
};

struct MergeNumbers {
  using Answer = NumberMatch;

  StatedPerson surviving{};
  StatedPerson prior{};

  static auto fields(auto& self, auto visit) { return visit(self.surviving, self.prior); }
};

struct ListJoined {
  using Answer = JoinedPage;

  std::uint64_t cursor = 0;
  std::uint16_t most = 0;

  static auto fields(auto& self, auto visit) { return visit(self.cursor, self.most); }
};

// Asks for this patient and the holders of these numbers. Somebody who is only invited has the cursor 0.
struct FindNumbers {
  using Answer = List<JoinedPatient, JoinedPage::most>;

  std::optional<Identity> patient{};
  MedicalRecordNumbers numbers{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.numbers); }
};

// For somebody who is only invited, it reserves the number until the invitation expires.
struct BindNumber {
  using Answer = NumberChange;

  Identity patient{};
  MedicalRecordNumber number{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.number); }
};

// Precedes the KeepDeskCode with the same newcomer and patient. Whoever uses that code gets the numbers.
struct ReserveNumbers {
  using Answer = NumberChange;

  Identity newcomer{};
  Identity patient{};
  Text<0, 256> name{};
  Text<0, 10> born{};
  MedicalRecordNumbers numbers{};
  Time expires{};

  static auto fields(auto& self, auto visit) {
    return visit(self.newcomer, self.patient, self.name, self.born, self.numbers, self.expires);
  }
};

struct UnbindNumber {
  using Answer = NumberChange;

  Identity patient{};
  std::optional<MedicalRecordNumber> number{};  // none: all

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.number); }
};

struct ListRefusedMerges {
  static constexpr std::size_t most = 256;
  using Answer = List<RefusedMerge, most>;

  std::optional<RefusedMerge::Id> after{};

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

// The answer says whether the merge was listed.
struct DismissMerge {
  using Answer = bool;

  RefusedMerge::Id id{};

  static auto fields(auto& self, auto visit) { return visit(self.id); }
};

// A hospital that closes repeats this until the answer says that none is left.
struct ForgetAllNumbers {
  using Answer = bool;

  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

using NumberQuestion = std::variant<MatchPeople, MergeNumbers, ListJoined, FindNumbers, BindNumber, ReserveNumbers, UnbindNumber,
                                    ListRefusedMerges, DismissMerge, ForgetAllNumbers>;

}  // namespace caduceus::roles
