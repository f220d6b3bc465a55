// Finds doctors' questions and a patient's grants as commands need them, and says in words what was asked for and what
// was granted.
#pragma once

#include <map>
#include <set>

#include "client/operation/operation.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/wallet.h"
#include "client/words/messages.h"
#include "core/roles/patient/audit/patient_access_list.h"
#include "core/roles/patient/consent/consents.h"
#include "core/roles/patient/consent/patient_grants.h"
#include "core/roles/patient/patient_letters.h"

namespace caduceus {

// Finds what is meant on the command line by the number that a list showed, by an id, or by the beginning of one.
// Returns the id that is meant. A text of up to four decimal digits is a number; anything longer begins an id.
template <std::ranges::forward_range Ids>
[[nodiscard]] std::optional<ByteArray<16>> choose_numbered(const roles::WriteSet& step, roles::patient::NumberedList list,
                                                           std::string_view text, const Ids& known) {
  const std::string trimmed = trimmed_id(text);
  const auto is_digit = [](char one) { return one >= '0' && one <= '9'; };
  if (!trimmed.empty() && trimmed.size() <= 4 && std::ranges::all_of(trimmed, is_digit)) {
    return roles::patient::id_of_number(step, list, std::stoul(trimmed));
  }
  return choose_id(trimmed, known);
}

// Returns the questions that she can answer, the oldest first.
[[nodiscard]] std::vector<roles::patient::HeldQuestion> questions_in_order(const roles::WriteSet& step);

// Returns the doctors whose questions wait until keys are agreed on with them: that takes another sync of theirs.
[[nodiscard]] std::set<Identity> doctors_agreeing(const roles::WriteSet& step);

// Finds an open question by its number, its id or the beginning of that. `what`: what is not done otherwise.
// Errors: there is none; she has answered it, and the message says what.
[[nodiscard]] Result<roles::patient::HeldQuestion> find_open_question(const Wallet& wallet, const std::string& text, Wording what);

// Returns the name of the hospital that a doctor works for; empty: he has never written.
[[nodiscard]] std::string employer_of(const roles::WriteSet& step, const Identity& doctor);
// Says whether the doctor's hospital has dismissed them, as SUP or that hospital's directory has it now. Nothing: SUP
// cannot be asked, which is a trouble.
[[nodiscard]] std::optional<bool> is_dismissed(Wallet& wallet, const Identity& doctor, std::vector<Message>& troubles);

// Finds a doctor with whom the wallet has agreed on keys, by name.
[[nodiscard]] Result<Identity> find_doctor(const Wallet& wallet, const std::string& text);

// The option that names a grant. `what`: what is not done if there is none.
struct GrantNumber {
  std::string text;

  void declare(const Command& command);
  [[nodiscard]] Result<roles::patient::HeldGrant> find(const Wallet& wallet, Wording what) const;
  [[nodiscard]] Result<std::vector<roles::patient::GrantView>> consent(const Wallet& wallet, Wording what) const;
};
[[nodiscard]] std::map<roles::patient::PolicyId, std::size_t> number_grants(roles::WriteSet& step);

struct GrantReader {
  std::string doctor;  // "care-team" for a team
  std::optional<std::string> team;  // its hospital
  CADUCEUS_KEYS(GrantReader, doctor, team);
};
[[nodiscard]] GrantReader grant_reader(const Identity& reader);

struct GivenGrant {
  std::size_t number = 0;
  std::string grant;
  std::optional<std::string> question;  // that it answers
  Flattened<GrantReader> reader;
  std::string hospital;
  std::vector<std::string> records;
  std::string purpose;
  Time expires;
  std::uint32_t uses = 0;
  std::string sentence;
  std::optional<RepresentativeName> given_by{};  // null: the patient
  std::string consent{};  // the same in all grants of one decision
  std::vector<std::string> follows{};  // topics
  bool spends_uses = true;
  bool terms_known = true;  // otherwise `records` and `follows` are empty, although it may have both
  CADUCEUS_KEYS(GivenGrant, number, grant, question, reader, hospital, records, purpose, expires, uses, sentence, given_by, consent,
                follows, spends_uses, terms_known);
};
[[nodiscard]] GivenGrant given_grant(const Wallet& wallet, const roles::patient::GrantView& grant, std::size_t number);

// Returns "dr-okafor of h4", or the name alone of a doctor who has never written.
[[nodiscard]] std::string doctor_in_words(Language language, const roles::WriteSet& step, const Identity& doctor);
// Does the same with the names that people use. A hospital stands for its care team.
[[nodiscard]] std::string doctor_in_words(const Wallet& wallet, const Identity& doctor);
[[nodiscard]] std::string hospitals_in_words(const Wallet& wallet, const std::set<Identity>& hospitals);
// Returns "once", or "3 times".
[[nodiscard]] std::string times_in_words(Language language, std::size_t times);
// Returns "1.1 MRI of the knee; 1.2 blood count": records of one hospital, with their titles on one line.
[[nodiscard]] std::string records_in_words(const roles::WriteSet& step, const Identity& hospital, std::span<const RecordPlace> places);
// Returns one sentence: who may read what, where, until when, how often, and for what.
[[nodiscard]] std::string grant_in_words(Language language, const roles::WriteSet& step, const Policy& policy);
// Returns what a grant is worth now: "in force, used 1 of 3 times", "revoked".
[[nodiscard]] std::string standing_in_words(Language language, const roles::patient::HeldGrant& grant, std::size_t used, Time now);

}  // namespace caduceus
