// Notes the periods in which this hospital may have treated a patient without storing the records, until its systems have sent them again
// (docs/protocol.md §4, "Care that a hospital has not stored"). Meanwhile, every chart counts the hospital as partial.
#pragma once

#include "core/roles/messages/patients.h"
#include "core/roles/people/patient_standing.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

// A merge does not say when the care under the other number began.
constexpr std::uint64_t care_before_merge = 30ULL * 86'400'000;  // ms

// The period is open, and its end is 0, for as long as the patient lacks a record number.
[[nodiscard]] std::optional<MissingCare> missing_care_of(const WriteSet& step, const Identity& patient);
// Returns the period as it would be if it ended now, or nothing if no care can be missing from it.
[[nodiscard]] std::optional<MissingCare> missing_care_so_far(const WriteSet& step, const Identity& patient, Time now);

// Returns the standing as the patient and readers get it: the absence in its note includes the period of missing care.
[[nodiscard]] PatientStanding shown_standing(const WriteSet& step, const Identity& patient);

// Notes a period if one of this hospital's doctors has asked to unlock the patient's records, under any of the patient's names. It does
// nothing if an earlier name was linked here. REQUIRES: the patient is linking for the first time under this name.
void note_care_before_link(WriteSet& step, const Identity& hospital, const Identity& patient, Time now);
// Notes a period for a member who has got a number whose messages were discarded so far.
void note_care_before_merge(WriteSet& step, const Identity& patient, Time now);
// Opens a period if the hospital has declared a system of record numbers, and this linked patient has no such number. Ends the period once
// that has changed.
void review_record_number(WriteSet& step, const Identity& patient, Time now);
// Reviews a page of linked patients, and returns the cursor of the next page, which is empty after the last. New periods begin at `since`.
ConsoleCursor review_record_numbers(WriteSet& step, const ConsoleCursor& cursor, Time since, Time now);
// Moves the period of a patient's earlier name to the new one.
void pass_missing_care_on(WriteSet& step, const Identity& before, const Identity& patient);

}  // namespace caduceus::roles
