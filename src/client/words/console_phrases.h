// Holds what the admin console says about the audit log, reviews, invitations and staff roles (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_CONSOLE_PHRASES(X) \
  X(audit_bad_name, "\"{0}\" is neither a doctor's account name nor a patient number") \
  X(audit_bad_period, "the period ends before it begins") \
  X(audit_no_match, "no entry matches") \
  X(audit_erased, "(erased)") \
  X(audit_reason_number, "reason no. {0}") \
  X(staff_log_unwritable, "the staff log cannot be written: {0}. Ask the operator to check the data directory and its disk") \
  X(audit_columns, "Entry|Time|Kind|Doctor|Doctor's hospital|Patient|Date of birth|Purpose or reason|Records|Doctor's account|Patient number") \
  X(review_none, "no emergency access found") \
  X(review_patient_unknown, "patient not known here") \
  X(review_records, "records: {0} here, {1} elsewhere") \
  X(review_waits, "not reviewed") \
  X(review_justified, "justified, according to {0}") \
  X(review_investigate, "to be looked into, according to {0}") \
  X(review_needs_name, "give the reviewer's name") \
  X(review_needs_officer, "only a privacy officer can mark an emergency as justified") \
  X(review_own_name, "a review carries the name of the person who is signed in, and no other") \
  X(review_unknown, "there is no such emergency: choose one from the current list") \
  X(review_outdated, "this emergency has changed since you looked at it: check it again") \
  X(dispute_raised, "raised on {0}") \
  X(namesake_found, "{0}, born {1}, is already registered as {2}. A second invitation starts a separate chart.") \
  X(namesake_none, "no patient has this name and birth date") \
  X(unused_until, "valid until {0}") \
  X(unused_expired, "expired on {0}") \
  X(unused_none, "no unused invitations") \
  X(unused_not_listed, "The invitation is valid, but was not checked for namesakes or added to the list of invitations: {0}") \
  X(staff_role_forbids, "your role does not allow this") \
  X(staff_name_long, "a full name can have at most {0} bytes") \
  X(officer_signs_in, "{0} signs in as a privacy officer, who can read and review but change nothing else.")
// clang-format on
