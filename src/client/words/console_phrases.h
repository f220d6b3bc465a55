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
  X(staff_log_which_patient, "several patient ids begin with {0}: give more of the id") \
  X(staff_log_columns, "Entry|Time|Account|Name|Role|Channel|Kind|Action|Outcome|Details|Patient|Patient number") \
  X(staff_log_entries, "staff log entries") \
  X(staff_entry_changed, "entry {0} of the staff log was changed or removed after an earlier audit verified it") \
  X(staff_entry_invalid, "entry {0} of the staff log is invalid: {1}") \
  X(cursor_invalid, "this log does not have the cursor's entry {0} (cursor_invalid): the hospital was restored from a backup, the log was changed, or the cursor is another log's. Keep the lines that you have, and start again without --cursor") \
  X(log_chain_broken, "the log's hash chain is broken after entry {0}: run caduceus hospital audit") \
  X(staff_activity_due, "takes effect at {0}") \
  X(local_case_number, "case number") \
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
  X(warn_no_role, "These accounts have no role, and can still act without approval: {0}. Give each a role: caduceus hospital clerk --dir DIR --name NAME --role clerk") \
  X(warn_keys_optional, "A passphrase alone is enough to sign in to the staff portal. Once all staff have security keys, start the node with --security-keys required.") \
  X(warn_no_security_key, "These people have no security key, and need one to sign in, even in an emergency: {0}. Ask them to sign in now and add one.") \
  X(operator_signs_in, "{0} signs in as an operator, who votes for the hospital and needs nobody's approval.") \
  X(login_taken, "somebody else already signs in as {0}: the operator must choose another name") \
  X(security_key_waived, "The user of {0} can sign in with the passphrase alone for 24 hours, and must then add a security key.") \
  X(last_key_stays, "this hospital requires a security key: add another before you remove this one") \
  X(keys_need_host_name, "the staff portal requires security keys, which browsers do not use at an IP address: give it a certificate for a host name, or set --security-keys optional") \
  X(keys_need_portal, "the admin console on a local port has no sign-in: give --web an address, or leave out --security-keys") \
  X(session_idle_soon, "You will be signed out within {0} min. Click or press a key to stay signed in.") \
  X(session_ends_soon, "Your session ends within {0} min. To avoid an interruption, sign out and in again now.") \
  X(wallet_needs_url, "give the gateway's URL, such as https://h1.example") \
  X(wallet_matches, "{0} serves the wallet of release {1}: all {2} files match.") \
  X(wallet_differs, "{0} does not serve the wallet of release {1} (files that differ or are missing: {2}). Ask its operator which release it runs; if it is this one, do not use that wallet") \
  X(staff_name_long, "a full name can have at most {0} bytes") \
  X(officer_signs_in, "{0} signs in as a privacy officer, who can read and review but change nothing else.")
// clang-format on
