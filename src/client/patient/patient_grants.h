// Finds doctors' questions and a patient's grants as commands need them, and says in words what was asked for and what
// was granted.
#pragma once

#include <map>
#include <set>

#include "client/operation/operation.h"
#include "client/patient/wallet.h"
#include "client/words/phrases.h"
#include "core/roles/patient/patient_access_list.h"
#include "core/roles/patient/patient_grants.h"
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
[[nodiscard]] Result<roles::patient::HeldQuestion> find_open_question(const Wallet& wallet, const std::string& text, Phrase what);

// Returns the name of the hospital that a doctor works for; empty: he has never written.
[[nodiscard]] std::string employer_of(const roles::WriteSet& step, const Identity& doctor);
// Says whether his hospital has revoked his licence, as SUP has it now. Nothing: SUP cannot be asked, which is a
// trouble.
[[nodiscard]] std::optional<bool> is_dismissed(Wallet& wallet, const Identity& doctor, std::vector<std::string>& troubles);

// Counts how often each grant was used, as far as hospitals have told her.
[[nodiscard]] std::map<roles::patient::PolicyId, std::size_t> uses_of_grants(const roles::WriteSet& step);

// Returns "dr-okafor of h4", or the name alone of a doctor who has never written.
[[nodiscard]] std::string doctor_in_words(Language language, const roles::WriteSet& step, const Identity& doctor);
// Does the same with the names that people use.
[[nodiscard]] std::string doctor_in_words(const Wallet& wallet, const Identity& doctor);
// Returns "once", or "3 times".
[[nodiscard]] std::string times_in_words(Language language, std::size_t times);
// Returns "1.1 MRI of the knee; 1.2 blood count": records of one hospital, with their titles on one line.
[[nodiscard]] std::string records_in_words(const roles::WriteSet& step, const Identity& hospital, std::span<const RecordPlace> places);
// Returns one sentence: who may read what, where, until when, how often, and for what.
[[nodiscard]] std::string grant_in_words(Language language, const roles::WriteSet& step, const Policy& policy);
// Returns what a grant is worth now: "in force, used 1 of 3 times", "revoked".
[[nodiscard]] std::string standing_in_words(Language language, const roles::patient::HeldGrant& grant, std::size_t used, Time now);

}  // namespace caduceus
