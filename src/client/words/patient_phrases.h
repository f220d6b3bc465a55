// Holds what is said of a patient's wallet, its recovery and its vault (phrases.h).
#pragma once

// What only a patient's commands say.
#define CADUCEUS_PATIENT_PHRASES(X)                                                                                                                                               \
  /* Labels. */                                                                                                                                                                   \
  X(identity, "identity")                                                                                                                                                         \
  X(account, "account of your emergency index")                                                                                                                                   \
  X(card, "card, for hospitals and doctors")                                                                                                                                      \
  X(relay, "mailbox host")                                                                                                                                                        \
  X(state, "state")                                                                                                                                                               \
  X(refused_letters, "messages rejected")                                                                                                                                         \
  X(new_records, "new records")                                                                                                                                                   \
  X(new_accesses, "new entries on who read your records")                                                                                                                         \
  X(new_replies, "answers from hospitals")                                                                                                                                        \
  X(open_questions, "requests waiting for you")                                                                                                                                   \
  X(slot, "lock of your emergency index")                                                                                                                                         \
  X(holders, "held by")                                                                                                                                                           \
  X(published, "records put into your emergency index")                                                                                                                           \
  X(waiting, "records waiting for the chain")                                                                                                                                     \
  X(dispute, "dispute")                                                                                                                                                           \
  X(told, "the hospital has your note")                                                                                                                                           \
  X(backup, "backup")                                                                                                                                                             \
  X(restored, "restored to")                                                                                                                                                      \
  X(entries, "entries")                                                                                                                                                           \
  X(file, "file")                                                                                                                                                                 \
  X(bytes, "bytes")                                                                                                                                                               \
  X(media_type, "media type")                                                                                                                                                     \
  X(complete, "all hospitals, and the chain that they share, were asked")                                                                                                         \
  X(yes, "yes")                                                                                                                                                                   \
  X(no, "no")                                                                                                                                                                     \
  /* Questions on the terminal. */                                                                                                                                                \
  X(backup_passphrase, "the passphrase of the backup: ")                                                                                                                          \
  /* Where a record stands. */                                                                                                                                                    \
  X(erased, "erased by the hospital")                                                                                                                                             \
  /* What was done with records. */                                                                                                                                               \
  X(access_consented, "{0} read with your consent at {1}, for {2}: {3}")                                                                                                          \
  X(access_opened, "{0} asked to open your emergency index ({1})")                                                                                                                \
  X(access_read, "{0} read in an emergency ({1}): {2}")                                                                                                                           \
  X(access_asked, "{0} asked in an emergency ({1}) for {2}")                                                                                                                      \
  X(no_reason_known, "no reason is known")                                                                                                                                        \
  X(concern_not_answered, "the hospitals' chain has the request; no hospital says yet that it gave anything out")                                                                 \
  X(concern_not_on_sup, "ALARM: {0} released records, but the hospitals' chain has no such request")                                                                              \
  X(concern_not_granted, "ALARM: {0} released records under a grant that is not yours")                                                                                           \
  X(concern_not_logged, "ALARM: the doctor reported this access, but the audit log of {0} does not have it")                                                                      \
  X(concern_after_revocation, "ALARM: {0} released records after it had revoked the grant")                                                                                       \
  X(concern_not_signed, "ALARM: the doctor did not sign what {0} shows")                                                                                                          \
  X(concern_other_log, "{0} showed a different log before: it was restored from a backup, or is hiding something")                                                                \
  X(disputed, "disputed by you")                                                                                                                                                  \
  X(answered, "the hospital answered: {0}")                                                                                                                                       \
  X(log_refused, "its audit log was rejected")                                                                                                                                    \
  /* What went wrong. */                                                                                                                                                          \
  X(not_a_patient, "{0} is not a patient")                                                                                                                                        \
  X(not_initialised, "there is no wallet in {0}: run caduceus patient init first")                                                                                                \
  X(file_is_there, "{0} already exists: give another file")                                                                                                                       \
  X(enrolled_there, "somebody has enrolled in {0}: give another --dir")                                                                                                           \
  X(the_backup, "the backup")                                                                                                                                                     \
  X(keys_in_backup, "the keys in the backup")                                                                                                                                     \
  X(not_restored, "{0} was not restored")                                                                                                                                         \
  X(not_granted, "the grant was not made")                                                                                                                                        \
  X(not_denied, "the request was not denied")                                                                                                                                     \
  X(not_revoked, "the grant was not revoked")                                                                                                                                     \
  X(not_disputed, "the dispute was not made")                                                                                                                                     \
  X(other_words, "the answer that {0} sent you differs from the one it recorded for this dispute on the hospitals' chain")                                                        \
  X(visit_refused, "the hospital could not be linked")                                                                                                                            \
  X(not_enrolled, "your biometrics were not enrolled")                                                                                                                            \
  X(not_published, "your emergency index was not brought up to date")                                                                                                             \
  X(no_bytes, "the record was not received")                                                                                                                                      \
  X(publish_slow, "not all records are on the chain yet: the next sync will continue")                                                                                            \
  X(newer_slot,                                                                                                                                                                   \
    "your emergency index is newer than this wallet, so the card shown here may be cancelled: use the device that changed it, or make a new card or enrol your biometrics again") \
  X(revocation_waits, "the revocation is not confirmed yet: the next sync asks the hospital to confirm it")                                                                       \
  /* How current a list is. */                                                                                                                                                    \
  X(as_of, "as of {0}")                                                                                                                                                           \
  X(never_fetched, "nothing was fetched yet: run this again without --offline")                                                                                                   \
  X(mail_not_fetched, "your messages could not be fetched, so this may be out of date: {0}")                                                                                      \
  X(mail_by_fallback, "{0} is unavailable. Until it is back, your new messages come through {1}.")                                                                                \
  X(mail_diverted,                                                                                                                                                                \
    "{0} is unavailable, so messages for its mailboxes were left with another hospital. Ask the recipients to open their apps.")                                                  \
  X(letter_dropped, "a message was dropped: {0}")                                                                                                                                 \
  X(choice_not_changed, "nothing was changed")                                                                                                                                    \
  X(own_records_loading, "Records still to be loaded: {0}.")                                                                                                                      \
  X(own_urgent_loading, "Records still to be loaded: {0}. Allergies and medicines may be missing or out of date.")                                                                \
  X(so_far_letters, "{0} messages read so far")                                                                                                                                   \
  X(licence_not_checked, "whether {0} still works there could not be checked: {1}")                                                                                               \
  X(chain_not_asked, "the status of your records on the chain could not be looked up: {0}")                                                                                       \
  X(serving, "checking for messages every {0} s, until you press Ctrl-C")                                                                                                         \
  /* First visits and backups. */                                                                                                                                                 \
  X(first_visit_done, "{0} is now linked, and can send you your records")                                                                                                         \
  X(visited_again, "{0} has your newest card, and sends you your records again")                                                                                                  \
  X(other_keys_there,                                                                                                                                                             \
    "{0} knows you by keys that this wallet has lost: restore a newer backup, or go to its front desk with your identity card")                                                   \
  X(make_a_backup,                                                                                                                                                                \
    "if this computer is lost, you will lose access to your records at that hospital. Make a backup now: caduceus patient backup --dir {0} --out FILE")                           \
  X(backup_written, "the backup was brought up to date: {0}")                                                                                                                     \
  X(backup_failed, "the backup was not brought up to date: {0}. Run caduceus patient backup --dir {1} --out FILE")                                                                \
  X(no_such_folder, "there is no folder {0}: make it first, or connect the disk")                                                                                                 \
  X(backup_inside, "{0} is inside {1}, and would be lost with it: choose a location outside it, preferably on another disk")                                                      \
  X(last_backup, "last backup")                                                                                                                                                   \
  X(backup_age, "{0}, in {1}")                                                                                                                                                    \
  X(no_backup, "none is known")                                                                                                                                                   \
  X(backup_lacks, "it lacks the keys for {0}: run caduceus patient backup --dir {1} --out FILE")                                                                                  \
  X(warns_no_backup, "You have no backup: if this computer is lost, so are your keys. Make one now, preferably on another disk.")                                                 \
  X(warns_old_backup,                                                                                                                                                             \
    "Your backup lacks the keys for {0}: make a new one, or you will lose access to your records there if this computer is lost.")                                                \
  X(minutes_ago, "{0} min ago")                                                                                                                                                   \
  X(hours_ago, "{0} h ago")                                                                                                                                                       \
  X(days_ago, "{0} days ago")                                                                                                                                                     \
  X(new_passphrase, "the new passphrase: ")                                                                                                                                       \
  X(passphrase_changed, "the passphrase was changed. Earlier backups still use the old passphrase: make a new backup")                                                            \
  /* Emergency index. */                                                                                                                                                          \
  X(emergency_index, "emergency index")                                                                                                                                           \
  X(no_emergency_index, "none, so doctors cannot find your records in an emergency: caduceus patient emergency card --dir {0}")                                                   \
  X(index_has_all, "has all your records")                                                                                                                                        \
  X(index_lacks, "{0} of your records are not in it yet: caduceus patient sync puts them there")                                                                                  \
  X(index_waits, "your emergency index is not up to date yet: {0}")                                                                                                               \
  X(index_is_written, "waiting for the chain: {0} of your records are not in your emergency index yet")                                                                           \
  X(warns_no_index, "Emergency access is not set up: if you are unconscious, no doctor can find your records.")                                                                   \
  X(warns_not_in_index, "{0} of your records would not be found in an emergency yet: syncing adds them once they are on the chain.")                                              \
  X(summary_title, "Patient summary")                                                                                                                                             \
  X(summary_in_words, "{0} ({1}) appears in the file as text only: its record is not valid FHIR")                                                                                 \
  /* Records. */                                                                                                                                                                  \
  X(hospitals_visited, "linked hospitals")                                                                                                                                        \
  X(records_confirmed, "of these confirmed on the chain")                                                                                                                         \
  X(record_confirmed, "confirmed on the chain")                                                                                                                                   \
  X(record_in_block, "on the chain, confirmed soon")                                                                                                                              \
  X(record_on_its_way, "on its way to the chain, which can take a few minutes")                                                                                                   \
  X(record_late, "not on the chain: ask {0} why")                                                                                                                                 \
  X(record_replaced_by, "replaced by {0}")                                                                                                                                        \
  X(record_withdrawn, "withdrawn by the doctor or hospital")                                                                                                                      \
  X(no_records_yet, "you have no records yet: add a hospital, and they will arrive when you sync")                                                                                \
  X(several_places, "several hospitals have a record {0}: write one of {1}")                                                                                                      \
  X(place_elsewhere, "{0} is a record at {1}, but only records at {2} can be chosen here")                                                                                        \
  X(hospitals_there_are, "there is no hospital {0} here: choose from {1}")                                                                                                        \
  X(read_which, "which record? Give --record 1.2, or --all")                                                                                                                      \
  X(all_read, "Records written to {1}: {0}; already there: {2}")                                                                                                                  \
  X(erased_not_read, "Records that their hospitals have erased: {0}")                                                                                                             \
  X(not_all_read, "Records not received: {0}. The same command tries them again:")                                                                                                \
  X(so_far_read, "{0} of {1} records are here")                                                                                                                                   \
  X(so_far_received, "{0} of {1} MB received")                                                                                                                                    \
  X(too_long_to_show, "{0} is longer than {1} MB: save it with caduceus patient read --record {0} --out FILE")                                                                    \
  /* Requests and grants. */                                                                                                                                                      \
  X(doctor_of, "{0} of {1}")                                                                                                                                                      \
  X(works_there_no_longer, ", who no longer works at {0},")                                                                                                                       \
  X(once, "once")                                                                                                                                                                 \
  X(so_many_times, "{0} times")                                                                                                                                                   \
  X(request_sentence, "{0} asks for records of {1}, for {2} h, {3}: {4} (\"{5}\")")                                                                                               \
  X(records_there, "your records of {0}: {1}")                                                                                                                                    \
  X(newest_records_there, "your newest records of {0}: {1}")                                                                                                                      \
  X(keys_come_first, "{0} has sent you a request: you will see it once the doctor has synced again")                                                                              \
  X(no_requests, "no requests are waiting for your answer")                                                                                                                       \
  X(how_to_answer, "to answer: caduceus patient grant {0} --records 1.1,1.2, or caduceus patient deny {0}")                                                                       \
  X(you_said_no, "you said no to {0}")                                                                                                                                            \
  X(you_said_no_unsent, "you said no to {0}, who will be told with the next sync")                                                                                                \
  X(denied_before, "you have answered this request: you said no to {0}")                                                                                                          \
  X(granted_before, "you have answered this request. {0}")                                                                                                                        \
  X(grant_sentence, "{0} may read records of {1} until {2}, {3}, for {4}: {5}")                                                                                                   \
  X(how_to_revoke, "to revoke it: caduceus patient revoke {0}")                                                                                                                   \
  X(grant_unsent, "the doctor gets it with the next sync")                                                                                                                        \
  X(grant_to_whom, "which request are you answering? See caduceus patient requests. Without a request, give --doctor")                                                            \
  X(unasked_needs, "without a request, give --purpose, and --hours or --days")                                                                                                    \
  X(no_keys_with_doctor,                                                                                                                                                          \
    "{0} has to ask you once (caduceus doctor ask), and you both sync: from then on you can share records without a request")                                                     \
  X(several_doctors, "several doctors are called {0}: write one of {1}")                                                                                                          \
  X(asked_time_is_over, "the time that the doctor asked for is over: set a duration with --hours")                                                                                \
  X(doctor_is_dismissed, "{0} no longer works at {1}. If you still want to grant this, add --yes")                                                                                \
  X(given_in_force, "in force, used {0} of {1}")                                                                                                                                  \
  X(given_used_up, "used up")                                                                                                                                                     \
  X(grant_ended, "ended")                                                                                                                                                         \
  X(grant_being_revoked, "taken back, {0} does not know yet")                                                                                                                     \
  X(grant_is_revoked, "revoked")                                                                                                                                                  \
  X(no_grants, "no doctor may read your records, except in an emergency")                                                                                                         \
  X(seen_stays, "The doctor's app deletes its copies. What the doctor has already seen, printed or saved cannot be taken back.")                                                  \
  X(you_revoked, "{0} can no longer read your records of {1} by this grant. Other grants and emergency access are not affected.")                                                 \
  /* Refusals. */                                                                                                                                                                 \
  /* Emergency index and accesses. */                                                                                                                                             \
  X(concern_other_records, "ALARM: {0} released records that your grant does not name")                                                                                           \
  X(concern_not_in_force, "ALARM: {0} released records before your grant began, or after it had ended")                                                                           \
  X(concern_too_many_uses, "ALARM: {0} released records more often than you granted")                                                                                             \
  X(for_reason, "reason {0} of the consortium's list")                                                                                                                            \
  X(which_grant, "which grant? Give its number: caduceus patient grants shows them")                                                                                              \
  X(which_request, "which request? Give its number: caduceus patient requests shows them")                                                                                        \
  X(no_index_yet, "you have no emergency index yet: run caduceus patient biometrics enrol first")

// What is said about recovery codes and sealed backups.
#define CADUCEUS_RECOVERY_PHRASES(X)                                                                                                                                                          \
  /* The code. */                                                                                                                                                                             \
  X(recovery_code, "your recovery code")                                                                                                                                                      \
  X(recovery_left, "recovery backup")                                                                                                                                                         \
  X(recovery_left_at, "from {0}, at {1}")                                                                                                                                                     \
  X(recovery_not_left, "no hospital has one yet, so the code cannot restore your wallet yet")                                                                                                 \
  X(recovery_no_code_yet, "none, since you have no recovery code yet: caduceus patient recovery --dir {0}")                                                                                   \
  X(recovery_advice,                                                                                                                                                                          \
    "Write the code down on paper, and keep it where you keep your passport: whoever has it can open your wallet. " "If this computer is lost, run on another one: caduceus patient recover") \
  /* What went wrong with a backup. */                                                                                                                                                        \
  X(recovery_no_room, "{0} entries did not fit in your recovery backup: make one in a file, too (caduceus patient backup)")                                                                   \
  X(recovery_not_sealed, "your wallet has no recovery backup: make one in a file (caduceus patient backup)")                                                                                  \
  X(recovery_odd_answer, "{0} sent an unexpected reply")                                                                                                                                      \
  X(recovery_nowhere, "no hospital has accepted your newest backup; the wallet will try again:")                                                                                              \
  X(recovery_one_place, "only one hospital has your newest backup; the wallet will keep trying to store a second copy:")                                                                      \
  X(device_computer, "Caduceus on a computer")                                                                                                                                                \
  X(device_current, "this device")                                                                                                                                                            \
  X(device_last_used, "last used {0}")                                                                                                                                                        \
  X(replica_unusable, "the changes from your other devices could not be read at {0}: tell the hospital if this goes on")                                                                      \
  X(recovery_records_wait, "{0} has not started resending your records; the wallet will ask again")                                                                                           \
  X(recovery_code_ended, "this recovery code was replaced by a newer one: use that, or ask for one with caduceus patient recovery")                                                           \
  X(recovery_end_unconfirmed,                                                                                                                                                                 \
    "{0} has emptied the backup of your old code, but could not confirm that this will survive a restore of its own data: {1}")                                                               \
  X(recovery_code_stays, "you have the same recovery code as before, because it could not be cancelled everywhere: try again later. {0}")                                                     \
  /* Recovering. */                                                                                                                                                                           \
  X(recovery_asks_code, "your recovery code (it is not shown): ")                                                                                                                             \
  X(recovery_no_code, "no recovery code was given: type it on the terminal, or give it with --code-file or --code-fd")                                                                        \
  X(recovery_code_length, "the recovery code has {0} characters, and should have {1}")                                                                                                        \
  X(recovery_code_group, "the recovery code is mistyped: look at group {0} first")                                                                                                            \
  X(recovery_code_wrong, "the recovery code is mistyped: several characters are wrong, or two are swapped")                                                                                   \
  X(recovery_where, "a hospital's address is needed: give any hospital's with --at, like h1.example:7013")                                                                                    \
  X(recovery_asks, "asking {0} …")                                                                                                                                                            \
  X(recovery_restores, "your wallet was found, and is being restored …")                                                                                                                      \
  X(recovery_not_found,                                                                                                                                                                       \
    "none of the hospitals that responded has a backup for this code: check that it is your latest code, or try again when all hospitals are reachable")                                      \
  X(recovery_done, "Your wallet is back. Your records will arrive within minutes: caduceus patient records --dir {0}")

// What is said about keyslots of version 3, which several hospitals open together.
#define CADUCEUS_VAULT_PHRASES(X)                                                                                                                                                                                                           \
  /* To patients. */                                                                                                                                                                                                                        \
  X(enrol_again,                                                                                                                                                                                                                            \
    "Please set up emergency access again: the hospitals now guard your scan together, so that none of them can guess or use it alone. Use another finger or your other eye, since the old lock could still reveal the one that you used.") \
  X(enrol_again_how, "caduceus patient biometrics enrol --dir {0} --scan FILE --holder HOSPITAL")                                                                                                                                           \
  X(too_many_scans, "at most {0} fingers or eyes can lock your index: give fewer scans")                                                                                                                                                    \
  X(too_few_keepers, "only {0} hospitals have the lock of your index, and {1} are needed; sync again when more of them answer: {2}")                                                                                                        \
  X(slot_is_lost,                                                                                                                                                                                                                           \
    "neither this wallet nor a hospital that answers has the lock of your index: sync later, or enrol your biometrics again")                                                                                                               \
  /* To doctors. */                                                                                                                                                                                                                         \
  X(the_scan, "the scan")                                                                                                                                                                                                                   \
  X(other_scan_count, "the patient enrolled {0} fingers or eyes, and {1} scans were given: give one of each, in the order of enrolment")                                                                                                    \
  X(scan_differs, "{0}. Each scan needs a new emergency request, which the patient sees: start emergency access again with the new scan")                                                                                                   \
  X(holder_lied, "{0} answered wrongly and was left out; tell your hospital's operator: {1}")                                                                                                                                               \
  X(too_few_holders,                                                                                                                                                                                                                        \
    "{0} hospitals have to compare the scan together, but fewer did; start emergency access again when more of them answer: {1}")                                                                                                           \
  X(openings_used_up,                                                                                                                                                                                                                       \
    "the daily limit of emergency accesses for this patient, or for you, has been reached until midnight UTC; a doctor at another hospital can still open the index: {0}")                                                                  \
  X(slot_not_had, "no hospital provided the patient's emergency key; try again in a moment: {0}")
