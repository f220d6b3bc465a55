// Finds patients and records as people at the desk name them: by the beginning of a name, a place, a day, a word of the
// title.
#pragma once

#include <map>
#include <set>
#include <span>

#include "client/hospital/session/desk.h"
#include "client/words/messages.h"
#include "core/roles/hospital/lifecycle/register_search.h"

namespace caduceus {

using ListedRecord = roles::RecordList::Record;

// Returns a name as people read it, without its role: "dr-lee.h1"; "dr-lee.h1#2", if he was enrolled more than once.
[[nodiscard]] std::string plain_name(const Identity& identity);
// Says whether the text names the identity: "dr-lee", "doctor:dr-lee.h1#1", or the beginning of either.
[[nodiscard]] bool is_named(const Identity& identity, std::string_view text);
// A text of spaces names nobody.
[[nodiscard]] roles::IdPrefix id_search(const std::string& text);
// Reads a patient's whole name, with or without role and version, as cards and programs show it. Nothing: it is none.
[[nodiscard]] std::optional<Identity> patient_in(std::string_view text);
[[nodiscard]] Result<Identity> whole_patient_id(const std::string& text);
// Says which of a name and a birth date, as a command has read them, the register would refuse.
[[nodiscard]] Result<void> check_for_register(const roles::PatientName& person, Time now);
// Reads "2026-12-01": the beginning of that day, in UTC. Nothing: it is no day.
[[nodiscard]] std::optional<Time> day_in(std::string_view text);
// Returns "1.24".
[[nodiscard]] std::string place_name(const RecordPlace& place);
// Reads "1.24", or "h1:1.24" at the hospital h1. Nothing: it is no place there.
[[nodiscard]] std::optional<RecordPlace> place_in(std::string_view text, const Identity& hospital);

// As whom the desk knows patients. A patient need not have a name here.
using NamesOfPatients = std::map<Identity, roles::PatientName>;

// Returns at most so many of the patients whom the text names, as is_named() has it.
[[nodiscard]] Result<std::vector<roles::FoundPatient>> patients_named(Desk& desk, const std::string& text, std::uint64_t most);
// Leaves out those who are unknown.
[[nodiscard]] Result<std::vector<roles::FoundPatient>> described_patients(Desk& desk, const std::set<Identity>& patients);
// Returns the standings of those patients who are leaving, have left or have died.
[[nodiscard]] Result<std::map<Identity, roles::PatientStanding>> notable_standings(Desk& desk, std::span<const Identity> patients);

}  // namespace caduceus
