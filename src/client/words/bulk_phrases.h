// Holds what `hospital import` says (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_BULK_PHRASES(X) \
  X(bulk_listing, "Files found: {0}") \
  X(bulk_reading, "Reading file {0} of {1}; items read: {2}") \
  X(bulk_storing, "Storing: {0}% done; new records: {1}") \
  X(bulk_waiting, "Waiting for the hospital's node") \
  X(bulk_done, "Files: {0}; patients who have joined: {1}; new records: {2}") \
  X(bulk_items, "Items imported: {0}; already there: {1}") \
  X(bulk_not_member, "Skipped, about people who have not joined: {0}") \
  X(bulk_unresolved, "Skipped, it is not known whether the patient has joined: {0}") \
  X(bulk_unused, "Skipped, not needed by any imported record: {0}") \
  X(bulk_outdated, "Skipped, not newer than the hospital's version: {0}") \
  X(bulk_no_patient, "Skipped, the patient cannot be identified: {0}") \
  X(bulk_conflict, "Skipped, the patient's details conflict: {0}") \
  X(bulk_unreadable, "Skipped, unreadable: {0}") \
  X(bulk_refused, "Skipped, refused: {0}") \
  X(bulk_warnings, "Warnings: {0}") \
  X(bulk_incomplete, "items that need attention: {0}. Fix them and run the import again; --report lists them all")
// clang-format on
