// Holds what is said to a hospital's clerks and operators (phrases.h).
#pragma once

// What is said of a hospital's folder, its doctors and their PINs, its node, and its backups.
#define CADUCEUS_HOSPITAL_PHRASES(X)                                                                                                                                                     \
  /* A doctor's PIN. */                                                                                                                                                                  \
  X(new_pin, "a PIN for emergencies, at least 6 characters: ")                                                                                                                           \
  X(your_pin, "your PIN for emergencies: ")                                                                                                                                              \
  X(the_pin, "the key of your PIN")                                                                                                                                                      \
  X(pin_confirms, "your PIN confirms emergencies")                                                                                                                                       \
  X(pin_too_short, "a PIN must have at least {0} characters")                                                                                                                            \
  X(no_pin, "a PIN is required for emergency access: {0}")                                                                                                                               \
  X(wrong_pin, "this is not the PIN that you chose")                                                                                                                                     \
  X(choose_pin, "{0}. Choose a PIN: run caduceus doctor pin")                                                                                                                            \
  X(reset_pin, "{0}: caduceus hospital reset-pin --doctor {1}")                                                                                                                          \
  X(pin_is_wanted, "a PIN confirms emergencies")                                                                                                                                         \
  X(may_choose_pin, "{0} may choose a new PIN: caduceus doctor pin")                                                                                                                     \
  /* The hospital's folder. */                                                                                                                                                           \
  X(no_hospital_node, "{0} is not set up as a hospital node yet: run caduceus hospital init --dir {0} first")                                                                            \
  X(no_hospital_json, "{0} is not of the form {1}, from 1 to 3600 seconds: correct it, or remove it and run caduceus hospital init again")                                               \
  X(no_bucket, "--blobs takes s3://BUCKET, not \"{0}\"")                                                                                                                                 \
  X(bucket_needs, "--blobs needs --s3-endpoint and --s3-credentials")                                                                                                                    \
  /* Its doctors. */                                                                                                                                                                     \
  X(no_doctors, "the hospital has issued no licences yet: caduceus hospital hire")                                                                                                       \
  X(licence_until, "licence until {0}")                                                                                                                                                  \
  X(licence_ended, "licence ended {0}")                                                                                                                                                  \
  X(revoked_until, "revoked until {0}")                                                                                                                                                  \
  X(valid_until, "valid until")                                                                                                                                                          \
  X(hand_over_licence, "Hand {1} over to {0}, who runs caduceus doctor init with it.")                                                                                                   \
  X(which_device,                                                                                                                                                                        \
    "{0} has licences for these computers: {1}. Choose one with --device: an existing number renews that licence, and a new number adds a computer")                                     \
  X(odd_licence, "{0} was skipped: it is not a licence issued by this hospital")                                                                                                         \
  X(no_such_doctor, "this hospital has issued no licence to a doctor named {0}: caduceus hospital doctors lists them")                                                                   \
  X(same_named_doctors, "{0} was enrolled more than once: specify {1}")                                                                                                                  \
  X(one_or_other, " or ")                                                                                                                                                                \
  X(whose_licence, "whose licence? Give --doctor NAME")                                                                                                                                  \
  X(licence_of_another, "the licence belongs to {0}, not to {1}")                                                                                                                        \
  X(licence_ends_later,                                                                                                                                                                  \
    "this licence ends {0}, but {1} has another that ends {2}: leave --licence out, so that the revocation lasts until the last one ends")                                               \
  X(unreadable_revocation, "an invalid revocation list entry on SUP")                                                                                                                    \
  X(is_revoked, "{0} can no longer read patients' records, at any hospital, until {1}.")                                                                                                 \
  X(reinstate_first, "{0} is on the revocation list: reinstate the doctor before you renew the licence")                                                                                 \
  X(licence_is_longer, "the licence of {0} is already valid until {1}: to extend it, give more --days")                                                                                  \
  X(licence_renewed, "The licence of {0} is renewed until {1}. The doctor's agent collects it with its next sync.")                                                                      \
  X(protocol_level, "protocol level")                                                                                                                                                    \
  X(level_waits,                                                                                                                                                                         \
    "Level {0} starts when all members run this release and are connected. Until then a restore forgets revocations and erasures made after its backup.")                                \
  X(is_reinstated, "{0} is not on the revocation list, and may work until {1}.")                                                                                                         \
  /* Its node. */                                                                                                                                                                        \
  X(records_here, "records")                                                                                                                                                             \
  X(newest_backup, "last backup")                                                                                                                                                        \
  X(has_contradicted,                                                                                                                                                                    \
    "! {0} signed two proposals in one view of SUP ({1}). Two machines have its keys, or it is dishonest: its operator has to turn the second machine off.")                             \
  X(contradictions_unknown, "whether a hospital contradicted itself is unknown: {0}")                                                                                                    \
  /* Backups. */                                                                                                                                                                         \
  X(backup_is_in, "backup")                                                                                                                                                              \
  X(backup_made_at, "as of")                                                                                                                                                             \
  X(bodies_in_backup, "record bodies among them")                                                                                                                                        \
  X(new_bodies, "new since the last backup")                                                                                                                                             \
  X(unreadable_bodies, "bodies that cannot be read here")                                                                                                                                \
  X(backup_under_way, "another backup of {0} is under way: wait until it ends")                                                                                                          \
  X(backup_disk_missing,                                                                                                                                                                 \
    "cannot create a backup in {0}: its backups are on the disk of {1}, which is not mounted now. Mount it; or, if backups are to be on this disk from now on, remove {2}")              \
  X(backup_in_member,                                                                                                                                                                    \
    "cannot create a backup in {0}: {1} is a member's data directory. Give --out a separate folder, preferably on another machine's disk")                                               \
  X(erased_meanwhile, "records were erased during each of {0} attempts: try again")                                                                                                      \
  X(no_checkpoint, "the node could not copy its tables: {0}")                                                                                                                            \
  X(cannot_list, "cannot list {0}: {1}")                                                                                                                                                 \
  X(name_not_backed_up, "cannot back up {0}: its name may contain only A-Z a-z 0-9 . - _. Rename it, or move it elsewhere")                                                              \
  X(backup_lacks_bodies,                                                                                                                                                                 \
    "the backup was created without {0} record bodies that cannot be read, starting with {1}: check this disk, and copy them back from an older backup, where they have the same names") \
  /* Restoring. */                                                                                                                                                                       \
  X(hospital_restored, "restored")                                                                                                                                                       \
  X(no_manifest, "{0} is not a backup manifest: {1}")                                                                                                                                    \
  X(manifest_changed, "{0} was changed since the hospital wrote it")                                                                                                                     \
  X(backup_of_another, "{0} is a backup of {1}, not of {2}")                                                                                                                             \
  X(backup_of_two_networks, "the backup's genesis and manifest belong to different networks: use another backup")                                                                        \
  X(backup_not_whole, "{0} does not list {1}: the backup is incomplete")                                                                                                                 \
  X(damaged_in_backup, "{0} is damaged: its SHA-256 is {1}, not {2} as the backup's manifest says")                                                                                      \
  X(take_another_backup, "{0}. Use another backup")                                                                                                                                      \
  X(go_on_without_bodies, "{0}. Remove it and use another backup, or continue with --without-damaged-bodies")                                                                            \
  X(keystore_is_open,                                                                                                                                                                    \
    "{0} can be read by other users: only its passphrase protects the hospital's keys from anyone with access to this disk")                                                             \
  X(turn_old_off,                                                                                                                                                                        \
    "turn the hospital's old machine off permanently, and confirm with --old-machine-is-off: two nodes with the same keys contradict each other")                                        \
  X(folder_not_empty, "{0} is not empty: give another --dir")                                                                                                                            \
  X(clock_before_backup,                                                                                                                                                                 \
    "this machine's clock is behind the backup's time: correct it first, because the waiting periods after a restore depend on it")

// What is said at a hospital's desk: records, patients, disputes, the access log, re-admission, invitations, and
// what needs attention.
#define CADUCEUS_DESK_PHRASES(X)                                                                                                                                                             \
  X(desk_passphrase, "the passphrase of the hospital's keys: ")                                                                                                                              \
  X(desk_words_size, "{0} takes {1} to {2} bytes, not {3}")                                                                                                                                  \
  X(desk_odd_list, "the node returned an empty page but reports more results: is it the same release as this program?")                                                                      \
  /* Records and patients. */                                                                                                                                                                \
  X(desk_no_records, "no records: there are none yet, or none matches your search")                                                                                                          \
  X(desk_hidden, "(hidden, erasure pending) {0}")                                                                                                                                            \
  X(desk_erased, "(erased)")                                                                                                                                                                 \
  X(desk_of_patient, "of {0}")                                                                                                                                                               \
  X(desk_patients_records, "records: {0}, the newest from {1}")                                                                                                                              \
  X(desk_none_yet, "no records yet")                                                                                                                                                         \
  X(desk_no_patients, "no patient has records or a name here yet")                                                                                                                           \
  X(desk_bad_day, "\"{0}\" is not a date: write 2026-12-01")                                                                                                                                 \
  X(desk_bad_record, "\"{0}\" is neither a record number, like 1.24, nor the beginning of an htxM")                                                                                          \
  X(desk_whose_record, "record {0} of which patient? Specify one with --patient")                                                                                                            \
  X(desk_no_record, "{0} does not match exactly one record: look it up with caduceus hospital records")                                                                                      \
  X(erased_at, "erased at")                                                                                                                                                                  \
  X(erased_because, "reason")                                                                                                                                                                \
  X(erased_for_good,                                                                                                                                                                         \
    "The record's key is destroyed: the hospital cannot give it out any more. The patient gets a receipt, and keeps any copy of their own.")                                                 \
  /* The access log. */                                                                                                                                                                      \
  X(desk_no_log, "no records have been accessed yet")                                                                                                                                        \
  X(desk_with_consent, "{0} read {2} of {1}, with consent, for: {3}")                                                                                                                        \
  X(desk_opened, "{0} asked to open the emergency index of {1}")                                                                                                                             \
  X(desk_read, "{0} read {2} of {1} in an emergency")                                                                                                                                        \
  X(desk_listed, "{0} saw the list of records that {1} shares, for: {2}")                                                                                                                    \
  X(desk_authored, "{0} read {2} of {1}, as the author")                                                                                                                                     \
  X(given_to_authors, "read by their authors")                                                                                                                                               \
  X(desk_handed_over, "{1} of {0} was read for a hand-over to another hospital")                                                                                                             \
  X(desk_sent_to_patient, "{1} was sent to its patient, {0}")                                                                                                                                \
  X(log_has_gaps, "every logged access was authorised, but the entries for these periods were lost in a restore: {0}")                                                                       \
  X(erasures_no_member, "the network has no other hospital")                                                                                                                                 \
  X(erasure_rejected, "kept")                                                                                                                                                                \
  X(erasure_repeated, "will be erased again")                                                                                                                                                \
  X(erasures_since_backup, "Records erased after this backup, as of {0}: {1}")                                                                                                               \
  X(erasures_advice, "To choose which erasures are not repeated, run caduceus hospital reject-erasures before you start the node.")                                                          \
  X(erasures_unknown, "The node will repeat the erasures made after this backup. They could not be listed: {0}")                                                                             \
  X(erasures_too_late,                                                                                                                                                                       \
    "erasures can be rejected only between a restore and the node's start; stop the node and its backups, and restore again")                                                                \
  X(erasures_bad_time, "give the moment as a date or a time, such as 2026-11-30T12:00:00Z")                                                                                                  \
  X(erasures_rejected_from, "erasures rejected from")                                                                                                                                        \
  X(warn_notifications,                                                                                                                                                                      \
    "Patients may not be getting notifications. Check this service and its settings, since the last attempt failed: {0}")                                                                    \
  X(notify_bad_helo, "give --smtp-helo a full host name, such as node.hospital.example")                                                                                                     \
  X(erasure_unconfirmed,                                                                                                                                                                     \
    "the record may already be erased here, but the other hospitals have not confirmed that: repeat this when they are back (sup_behind)")                                                   \
  X(given_to_successor, "read for a hand-over")                                                                                                                                              \
  X(desk_read_some, "{0} read records of {1} in an emergency")                                                                                                                               \
  X(audited_earlier,                                                                                                                                                                         \
    "Earlier audits verified {0} of the entries; {1} of those were compared now and are unchanged. Use --all to verify everything again.")                                                   \
  X(entry_was_changed, "entry {0} of the audit log was changed or removed after an earlier audit verified it")                                                                               \
  X(desk_more, "There may be more. Continue with --cursor {0}")                                                                                                                              \
  X(desk_bad_cursor, "--cursor takes the value that the previous search printed")                                                                                                            \
  X(desk_no_such_patient, "No patient matches.")                                                                                                                                             \
  X(audited_so_far, "{0} of {1} entries verified")                                                                                                                                           \
  X(entry_does_not_hold, "entry {0} of the audit log is invalid: {1}")                                                                                                                       \
  X(entry_is_missing, "an entry before it is missing, or was changed")                                                                                                                       \
  X(entry_is_repeated, "its request already appears in entry {0}")                                                                                                                           \
  X(grant_of_others, "the grant is another patient's, or for another hospital")                                                                                                              \
  X(grant_not_for_this, "the grant was not in force, or does not name these records")                                                                                                        \
  X(right_overused, "it was used more often than allowed")                                                                                                                                   \
  X(request_of_others, "the request is for another patient, or for another hospital")                                                                                                        \
  X(request_not_on_sup, "SUP has no such emergency request: {0}")                                                                                                                            \
  X(request_differs, "this emergency request differs from the one on SUP: {0}")                                                                                                              \
  X(unreadable_evidence, "an invalid evidence entry on SUP")                                                                                                                                 \
  /* Disputes. */                                                                                                                                                                            \
  X(desk_no_disputes, "there are no disputes")                                                                                                                                               \
  X(desk_dispute, "dispute {0}")                                                                                                                                                             \
  X(desk_dispute_unknown, "emergency request {0}")                                                                                                                                           \
  X(desk_dispute_records, "records: {0}")                                                                                                                                                    \
  X(desk_dispute_words, "the patient says: {0}")                                                                                                                                             \
  X(desk_dispute_answered, "answered")                                                                                                                                                       \
  X(desk_dispute_open, "not answered yet: caduceus hospital answer --dispute {0} --words \"…\"")                                                                                             \
  X(desk_no_dispute, "\"{0}\" does not match exactly one dispute: caduceus hospital disputes lists them")                                                                                    \
  X(desk_answer_taken, "The patient gets your answer, and SUP has its hash.")                                                                                                                \
  X(desk_answer_stands, "This dispute has already been answered, and the patient has that answer. Nothing was changed.")                                                                     \
  /* A patient who comes again. */                                                                                                                                                           \
  X(desk_bad_patient, "\"{0}\" is not a patient's name: copy the full name from the card")                                                                                                   \
  X(desk_several_patients, "\"{0}\" does not match exactly one patient: give more of the name")                                                                                              \
  X(desk_readmitted, "{0} is re-admitted. Within 7 days the patient runs, on their own computer:")                                                                                           \
  X(desk_then, "Then all their records here are sent to them again, and their grants for these end.")                                                                                        \
  /* Invitations. */                                                                                                                                                                         \
  X(desk_no_authority, "where is the enrolment authority? Give its address with --authority")                                                                                                \
  X(desk_doctors_name, "a doctor needs a --name; a patient's is generated at random")                                                                                                        \
  X(desk_invited, "{0} may enrol until {1}. Hand over {2} securely: it works once.")                                                                                                         \
  /* What needs attention. */                                                                                                                                                                \
  X(warn_another,                                                                                                                                                                            \
    "ALARM: another machine is voting in this hospital's name. Turn that machine off permanently: two of them contradict each other.")                                                       \
  X(warn_clock,                                                                                                                                                                              \
    "This machine's clock is {0} s behind that of the other hospitals: set it. If it is right and SUP's time ran ahead, run this at each hospital: caduceus hospital accept-clock")          \
  X(warn_med_stalled,                                                                                                                                                                        \
    "MED has had no new block since {0}. New emergency cards do not work, and new records are not confirmed. Start a miner, or set mine = yes in this node's configuration and restart it.") \
  X(warn_silence,                                                                                                                                                                            \
    "The hospitals have not reached consensus for {0} minutes, and cannot release records until they do. Check this machine's clock, and then its connection to the other hospitals.")       \
  X(warn_disk, "Only {0} GiB are free on the hospital's disk: free up space. With less than 1 GiB it accepts no more records.")                                                              \
  X(warn_not_started,                                                                                                                                                                        \
    "This folder was restored, and its node has not started since. Another node answers at {0}, and these figures come from that node.")                                                     \
  X(warn_restored,                                                                                                                                                                           \
    "The hospital was restored from a backup, and rejoins at {0}. It serves records meanwhile, but their proofs wait. If other hospitals were restored, too, check again in a minute.")      \
  X(warn_no_backup,                                                                                                                                                                          \
    "No backup was made yet: records that only this hospital has would be lost with its disk. Run caduceus hospital backup, onto another disk.")                                             \
  X(warn_old_backup,                                                                                                                                                                         \
    "The last backup is from {0}, in {1}. Run caduceus hospital backup again, and check why it does not run automatically.")                                                                 \
  X(warn_licences, "Licences end soon: {0}. Renew them under Doctors in the admin console, or with caduceus hospital renew.")

// What is said about members that join, leave or change their keys.
#define CADUCEUS_MEMBER_PHRASES(X)                                                                                                                                                                            \
  /* Who belongs to the consortium. */                                                                                                                                                                        \
  X(seat_epoch, "epoch of the committee")                                                                                                                                                                     \
  X(seat_members, "members")                                                                                                                                                                                  \
  X(seat_version, "version of {0}")                                                                                                                                                                           \
  X(seat_version_unknown, "unknown: its node does not answer")                                                                                                                                                \
  X(seat_quorum, "members in a quorum")                                                                                                                                                                       \
  X(seat_rotates, "its key rotates on")                                                                                                                                                                       \
  X(seat_approvals, "the members' approvals")                                                                                                                                                                 \
  X(join_invited, "Its operator continues with caduceus hospital join.")                                                                                                                                      \
  X(join_not_for_hospital, "this invitation is not for a hospital: ask a member to run caduceus hospital invite --role hospital")                                                                             \
  X(join_bad_host, "--host takes the name or IP address that others connect to, without a port: h5.example, 192.0.2.5 or [2001:db8::5]")                                                                      \
  X(join_first_approval,                                                                                                                                                                                      \
    "Step 1 of 3: read the fingerprint to the members' operators by telephone. A quorum must approve your keys with:")                                                                                        \
  X(join_needs_network_id,                                                                                                                                                                                    \
    "Ask a member that did not invite you for the network's id, which caduceus consortium show prints. Add at least its first 32 digits to this command, as --network-id.")                                   \
  X(join_waits, "waiting for the members' approval: run this command again when they have given it")                                                                                                          \
  X(join_other_network,                                                                                                                                                                                       \
    "--network-id is not the id of the network that you were invited to. Check the digits; if they are right, do not join, and tell the members")                                                             \
  X(join_needs_files,                                                                                                                                                                                         \
    "this token is from the enrolment authority: get the genesis and the network file from a member, and add --genesis and --network")                                                                        \
  X(join_start_node, "Step 2 of 3: start the node:")                                                                                                                                                          \
  X(join_second_approval,                                                                                                                                                                                     \
    "Step 3 of 3: send the application to the members, and read them its new fingerprint. A quorum must approve with:")                                                                                       \
  X(join_then_member, "The node then becomes a member by itself. caduceus hospital members shows the progress.")                                                                                              \
  X(settings_are_valid, "The settings are valid. Certificates and ports are opened when the node starts.")                                                                                                    \
  X(seat_application, "the application")                                                                                                                                                                      \
  X(seat_fingerprint, "its fingerprint")                                                                                                                                                                      \
  X(seat_joined, "{0} has joined.")                                                                                                                                                                           \
  X(rule_admissions, "enrolments per hospital and day")                                                                                                                                                       \
  X(rule_votes, "vote routing")                                                                                                                                                                               \
  X(rule_next_votes, "vote routing in the next epoch")                                                                                                                                                        \
  X(rule_motion, "--{0} {1} is proposed. Approved so far by {2}; {3} approvals are needed.")                                                                                                                  \
  X(seat_rotated, "{0} has rotated its key.")                                                                                                                                                                 \
  X(seat_left, "{0} has closed; {1} keeps its records.")                                                                                                                                                      \
  X(seat_expelled, "{0} is expelled.")                                                                                                                                                                        \
  X(seat_join_stands, "{0} has applied. Approved so far by {1}; {2} approvals are needed.")                                                                                                                   \
  X(seat_expulsion_stands, "{0} is to be expelled. Approved so far by {1}; {2} approvals are needed.")                                                                                                        \
  X(seat_waits_for_node, "{0} is approved, and joins as soon as its node runs and has caught up with both chains.")                                                                                           \
  X(seat_gets_keys, "{0} is approved to receive its keys: its operator can now repeat caduceus hospital join, or caduceus enrol.")                                                                            \
  X(seat_withdrawn, "This hospital's approval concerning {0} is withdrawn.")                                                                                                                                  \
  X(seat_none, "this hospital is not a voting member of the consortium yet: see caduceus hospital apply")                                                                                                     \
  X(seat_gone, "this hospital has left the consortium, or was expelled: it can come back only under another name")                                                                                            \
  X(seat_has_one, "this hospital is already a voting member and has its consensus key: there is nothing to apply for")                                                                                        \
  X(seat_key_lacks,                                                                                                                                                                                           \
    "this hospital lacks its consensus key and cannot vote: was it restored from a backup made before a key rotation? The others can replace the key: caduceus hospital apply")                               \
  X(seat_applied,                                                                                                                                                                                             \
    "Give the file to a member, and start this hospital's node. Read the fingerprint out to the operators of {0} members: each approves with caduceus hospital admit.")                                       \
  X(seat_admit_whom, "specify the hospital to admit, with --application or --hospital")                                                                                                                       \
  X(seat_wants_fingerprint,                                                                                                                                                                                   \
    "ask the newcomer's operator for the fingerprint of the application, by phone, and give it with --fingerprint")                                                                                           \
  X(seat_other_fingerprint,                                                                                                                                                                                   \
    "the fingerprint does not match the application: check it again. If it still differs, the application has been altered and you must not approve it")                                                      \
  X(seat_no_application, "there is no application from {0}: the first member that approves gives its file with --application")                                                                                \
  X(seat_not_ours, "this hospital has not approved that")                                                                                                                                                     \
  X(seat_bad_day, "\"{0}\" is not a future date: write it as 2027-01-31")                                                                                                                                     \
  X(seat_planned, "The node rotates the key at {0}, or as soon after as it runs. Backups from now on have the new key.")                                                                                      \
  X(seat_called_off, "No rotation is planned.")                                                                                                                                                               \
  X(seat_rotating, "The node is rotating the key…")                                                                                                                                                           \
  X(seat_has_rotated,                                                                                                                                                                                         \
    "The hospital now votes with its new key, and the old one is no longer valid. Make a backup now: older ones lack the new key.")                                                                           \
  X(seat_node_silent,                                                                                                                                                                                         \
    "nothing has changed within a minute: is the hospital's node running and in sync? caduceus hospital members shows when it is done")                                                                       \
  /* A hospital closes. */                                                                                                                                                                                    \
  X(closing_refused, "the hospital cannot leave")                                                                                                                                                             \
  X(closing_not_oneself, "name a member other than this hospital")                                                                                                                                            \
  X(closing_for_good,                                                                                                                                                                                         \
    "this hands all records over to {0}, ends all licences of the hospital's doctors, and cannot be undone: confirm with --for-good")                                                                         \
  X(closing_too_few_up, "fewer than {0} other members are connected: SUP would stop without this hospital. Wait until they are back")                                                                         \
  X(closing_agreed, "This hospital will keep the records of {0}. Its operator can now run: caduceus hospital close --successor {1}")                                                                          \
  X(closing_so_far, "{0} records handed over…")                                                                                                                                                               \
  X(closing_waits, "Waiting for MED to include the last {0} records…")                                                                                                                                        \
  X(closing_not_on_med, "MED has not included the last records within an hour: check that a miner is running, and run this command again")                                                                    \
  X(closing_done,                                                                                                                                                                                             \
    "The hospital has left. {0} keeps its {1} records, and tells its {2} patients. Make a last backup, for the audit log, and then stop the node.")                                                           \
  X(warns_hospital_gone,                                                                                                                                                                                      \
    "{0} is no longer a member of the consortium, so your licence has ended: ask the hospital where you work now for an invitation")                                                                          \
  /* A patient replaces her keys. */                                                                                                                                                                          \
  X(replace_needs_new,                                                                                                                                                                                        \
    "the old and new wallets have the same identity, or belong to different networks: first create a new wallet with an invitation from any hospital")                                                        \
  X(replace_enrols, "Creating new keys…")                                                                                                                                                                     \
  X(replace_at, "Signing out the other devices at {0}…")                                                                                                                                                      \
  X(earlier_waiting,                                                                                                                                                                                          \
    "Your records and history at {0} are still under your old keys, so allergies and medicines may be missing here. Ask its front desk for a code.")                                                          \
  X(earlier_unknown, "{0} has not confirmed your new keys yet. If you were a patient there, records and history may be missing.")                                                                             \
  X(earlier_identity, "your old id")                                                                                                                                                                          \
  X(earlier_in_force, "Your old keys and card still work at other hospitals. Go to the hospital where you first signed up.")                                                                                  \
  X(replace_unread, "The last entries of your earlier access history at {0} could not be read. Its front desk can show them to you.")                                                                         \
  X(replace_nothing, "No hospital knows the old keys, so there is nothing to move. Continue with this new wallet.")                                                                                           \
  X(replace_done,                                                                                                                                                                                             \
    "Your records at {0} belong to your new keys now, and all grants made with the old keys have ended. Give your doctors your new card, set up emergency access again, and write down a new recovery code.") \
  X(replace_waits, "the old keys are still valid at {0}: run this command again, or go to the front desk there")

// What is said about the master secrets that hospitals hold together.
#define CADUCEUS_CUSTODY_PHRASES(X)                                                                                                                    \
  /* Who holds them. */                                                                                                                                \
  X(shares_holders, "hospitals that hold shares")                                                                                                      \
  X(shares_threshold, "hospitals required")                                                                                                            \
  X(shares_round, "share distribution round")                                                                                                          \
  X(shares_held, "Any {0} of these {1} hospitals together can issue keys and unlock emergency indexes. Fewer can do neither.")                         \
  X(shares_with_authority, "The authority still holds the master secrets alone: see caduceus pkg hand-over.")                                          \
  X(shares_lacking, "Without a share: {0}. A member gets one automatically, a few minutes after its node starts.")                                     \
  X(shares_dealing, "Shares are being distributed. This step waits for all hospitals until {0}.")                                                      \
  /* The authority hands over. */                                                                                                                      \
  X(hand_over_looks, "looking up the accounts of everyone the authority has enrolled")                                                                 \
  X(hand_over_keys, "1 of 4: waiting for the hospitals' keys, until {0} at the latest")                                                                \
  X(hand_over_deals, "2 of 4: distributing shares, until {0} at the latest")                                                                           \
  X(hand_over_verdicts, "3 of 4: the hospitals check their shares, until {0} at the latest")                                                           \
  X(hand_over_receipts, "4 of 4: the hospitals show that they have their shares, until {0} at the latest")                                             \
  X(hand_over_done, "The hospitals hold the master secrets now, and {0} is deleted. Destroy every copy of it, in backups too.")                        \
  X(hand_over_failed,                                                                                                                                  \
    "too few hospitals took part, so the authority keeps its secrets. Start the nodes that are down, and run this command again. Not heard from: {0}") \
  X(hand_over_refused, "the hospitals refused: {0}")                                                                                                   \
  X(hand_over_member_unregistered, "the member {0} has no account yet: it has to run caduceus register first")                                         \
  X(hand_over_a_patient, "a patient")                                                                                                                  \
  X(hand_over_unregistered,                                                                                                                            \
    "{0} have enrolled and have no account yet, among them: {1}. Afterwards they would need a new invitation. Let them finish, or give --anyway")      \
  X(hand_over_other_network,                                                                                                                           \
    "this authority serves another network too, where nobody could enrol any more. If you intend that, add --anyway")                                  \
  X(hand_over_serves, "caduceus pkg serve or pkg hand-over is running in {0}: stop it first")                                                          \
  X(hand_over_unfinished, "the authority in {0} has begun to hand its secrets over: run caduceus pkg hand-over again to continue")                     \
  X(hand_over_is_done, "the authority in {0} has handed its secrets over. Hospitals enrol newcomers now: see caduceus hospital invite")
