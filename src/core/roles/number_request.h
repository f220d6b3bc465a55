// Defines the messages inside an AskNumbers, by which a hospital asks its own node about medical record numbers
// (docs/protocol.md §4, "Medical record numbers").
#pragma once

#include "core/clinical/person.h"
#include "core/roles/newcomer_request.h"

namespace caduceus::roles {

struct MedicalRecordNumber {
  Text<0, 512> system;
  Text<1, 256> value;

  [[nodiscard]] std::string text() const { return system.value + "|" + value.value; }
  static auto fields(auto& self, auto visit) { return visit(self.system, self.value); }
  friend bool operator==(const MedicalRecordNumber&, const MedicalRecordNumber&) = default;
};
constexpr std::size_t most_record_numbers = 64;  // of one person
using MedicalRecordNumbers = List<MedicalRecordNumber, most_record_numbers>;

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
  // The rest are conflicts, for which nothing may be stored.
  two_members,
  other_birth_date,
  other_name,
  other_number,
};
constexpr bool is_known(NumberVerdict verdict) { return verdict <= NumberVerdict::other_number; }
constexpr bool is_conflict(NumberVerdict verdict) { return verdict >= NumberVerdict::two_members; }

struct NumberMatch {
  NumberVerdict verdict = NumberVerdict::not_member;
  std::optional<NumberedPatient> member{};  // only with NumberVerdict::member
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

}  // namespace caduceus::roles
