// Groups emergency requests into emergencies, and keeps their reviews (docs/protocol.md §7, "Review"). A verdict belongs
// to the requests that the reviewer saw, so whatever the doctor does afterwards is reviewed again.
#pragma once

#include "core/roles/emergency/lookup.h"
#include "core/roles/messages/audit.h"

namespace caduceus::roles {

// Adds a request, or what is new about one, in any order. Regroups the doctor's emergencies around its time.
void note_emergency_act(WriteSet& step, const Identity& doctor, const Identity& hospital, const EmergencyAct& act);

// Marks a request of this time as disputed, and opens its review again. Returns false if it is not listed here, or is marked.
bool note_disputed(WriteSet& step, const Identity& doctor, const Bytes32& htxu, Time time);

// Returns the newest first. Reads only the period, and with only_open no justified emergency.
[[nodiscard]] ConsolePage<EmergencyEpisode> list_emergencies(const WriteSet& step, const ListEmergencies& list);

// Keeps a doctor's local case number, and returns the one in force. The staff log has each change.
// REQUIRES: the request is this doctor's.
[[nodiscard]] CaseNumber set_case_number(WriteSet& step, const Identity& doctor, const SetCaseNumber& order, Time now);

[[nodiscard]] ConsolePage<NumberedCase> case_numbers_of(const WriteSet& step, const AskCaseNumbers& ask);

// Returns the one emergency whose id begins so.
[[nodiscard]] std::optional<EmergencyEpisode> find_episode(const WriteSet& step, ByteView id);

// Adds a review, unless it repeats the last one of every request; earlier ones stay.
// REQUIRES: `number` is higher than that of any earlier review.
[[nodiscard]] ReviewOutcome review_emergency(WriteSet& step, ReviewEmergency order, std::uint64_t number, Time now);

}  // namespace caduceus::roles
