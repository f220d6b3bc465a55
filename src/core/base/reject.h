// Why input from outside was refused: one entry a rule of docs/protocol.md. Tests assert the reason, not only the refusal.
#pragma once

#include <cstdint>
#include <string_view>

// X(entry, what the sender did wrong)
#define CADUCEUS_REJECTS(X)                                                                                       \
  /* Encodings: docs/protocol.md, "Encodings". */                                                                 \
  X(truncated, "fewer bytes than the value needs")                                                                \
  X(trailing_bytes, "bytes left over after the value")                                                            \
  X(too_long, "a length or count above the type's limit")                                                         \
  X(too_short, "a length or count below the type's minimum")                                                      \
  X(unknown_value, "a tag or enumeration without such an entry")                                                  \
  X(not_canonical, "a value that has another encoding")                                                           \
  X(identity_name, "a name with a character other than a-z 0-9 . -")                                              \
  X(identity_version, "key version 0")                                                                            \
  /* R1: points, scalars, GT. */                                                                                  \
  X(point_encoding, "not a compressed point: wrong flags, or a coordinate not below p")                           \
  X(point_not_on_curve, "no point of the curve has this coordinate")                                              \
  X(point_not_in_group, "a point of the curve outside the group of order r")                                      \
  X(point_is_identity, "the identity element, where it would void the check")                                     \
  X(scalar_out_of_range, "a scalar not below r")                                                                  \
  X(scalar_is_zero, "zero, where it would void the check")                                                        \
  X(gt_is_one, "a pairing value of 1")                                                                            \
  /* Registration, §2. */                                                                                         \
  X(parameters_inconsistent, "s·P1 and s·P2 of one scheme have different s")                                      \
  X(registration_proof, "the sender does not know the secret value it registers")                                 \
  X(issued_identity, "keys for another identity")                                                                 \
  X(issued_partial_key, "the partial key does not fit the public point")                                          \
  X(issued_agreement_key, "a key agreement key that is not this identity's")                                      \
  X(issued_aggregate_key, "an aggregate signing key that is not this identity's")                                 \
  X(token_unknown, "an enrolment token that this authority did not give")                                         \
  X(token_expired, "the enrolment token has expired")                                                             \
  X(token_identity, "an identity that does not match the enrolment token")                                        \
  X(token_used, "somebody has used the enrolment token")                                                          \
  X(invitation_damaged, "not the whole text of an invitation, or a changed one")                                  \
  X(invitation_version, "an invitation of a version that is not known here")                                      \
  X(identity_enrolled, "the identity is enrolled: it needs the next key version")                                 \
  X(member_keys, "a member's public file with keys of another role, or of somebody else")                         \
  X(account_issued, "an account whose L is not the one issued")                                                   \
  /* Certificateless signatures and licences, §2 and §3. */                                                       \
  X(signature_other_key, "not signed under the registered L (R3)")                                                \
  X(signature_invalid, "the signature does not verify")                                                           \
  X(licence_device, "a device number above 15")                                                                   \
  X(licence_parties, "a licence is given by a hospital to a doctor")                                              \
  X(licence_issuer, "not issued by the hospital that it names")                                                   \
  X(licence_period, "expires before it was issued")                                                               \
  X(licence_not_yet_valid, "issued later than now")                                                               \
  X(licence_expired, "expired")                                                                                   \
  /* Aggregate signatures and slots, R4 to R6. */                                                                 \
  X(aggregate_w_order, "the w's are not strictly ascending")                                                      \
  X(aggregate_w_set, "the w's are not exactly those of the messages")                                             \
  X(aggregate_w_reused, "one signer under one w twice")                                                           \
  X(aggregate_w_not_own, "asked to sign under a w that does not hold one's own unused nonce")                     \
  X(aggregate_invalid, "the aggregate does not verify")                                                           \
  X(slot_device, "a device number above 15")                                                                      \
  X(slot_exhausted, "all slots of the epoch are used")                                                            \
  X(slot_clock, "the clock is off the newest Sblock's time by more than is tolerated")                            \
  X(slot_waiting, "a ledger that was restored or overtaken waits for its epoch")                                  \
  /* BLS multi-signatures, §3. */                                                                                 \
  X(possession_invalid, "the proof of possession does not verify")                                                \
  X(signer_set_padding, "a padding bit of the signer set is set")                                                 \
  X(signer_set_size, "a signer set over another number of signers")                                               \
  X(quorum_too_small, "fewer signers than the quorum")                                                            \
  X(multi_signature_invalid, "the multi-signature does not verify")                                               \
  /* Key agreement, §4. */                                                                                        \
  X(agreement_parties, "these two roles do not agree on keys in this order")                                      \
  X(agreement_half, "T' is missing, unexpected, or not derived from the same secret as T")                        \
  X(agreement_peer, "a message from, or for, somebody else")                                                      \
  X(agreement_mac, "the key confirmation does not match (R7)")                                                    \
  X(agreement_state, "a message that does not follow the one before it")                                          \
  X(agreement_pinned, "another agreement with a peer whose values are pinned (R7)")                               \
  X(record_place, "record numbers are 1 to n in a batch of at most 65,536")                                       \
  /* Grants, §6. */                                                                                               \
  X(policy_parties, "a grant must be from a patient, for a doctor, at a hospital")                                \
  X(policy_records, "no records, or not strictly ascending")                                                      \
  X(policy_period, "a policy that expires before it begins")                                                      \
  X(policy_uses, "a policy for no use, or for more than 1,000")                                                   \
  X(grant_factors, "not one factor for each record")                                                              \
  X(grant_not_for_us, "the policy names another patient, doctor or hospital")                                     \
  X(grant_records, "a record that the policy does not name (R13)")                                                \
  X(grant_not_yet_in_force, "the policy is not in force yet")                                                     \
  X(grant_expired, "the policy has expired")                                                                      \
  X(grant_used_up, "no use is left")                                                                              \
  X(grant_revoked, "the patient revoked the grant")                                                               \
  X(grant_forged, "no consent of the patient: the factor does not fit the policy and T_b (R11)")                  \
  X(request_time, "the request's time is more than 120 s off")                                                    \
  X(request_signature, "the request is not signed by the doctor, or by someone who knows b")                      \
  X(request_licence, "the licence is another doctor's")                                                           \
  X(record_unknown, "no such record here")                                                                        \
  X(doctor_revoked, "the doctor's licence is revoked")                                                            \
  X(sup_behind, "the newest committed Sblock here is more than 120 s old")                                        \
  X(answer_records, "not one body for each record asked for")                                                     \
  X(record_hash, "the record is not the one whose hash is on chain")                                              \
  X(possession_of_sealing_key, "the sender does not know the encryption key it names")                            \
  /* Catalogues and care teams, §17. */                                                                           \
  X(right_unknown, "a right that this reader has not shown here")                                                 \
  X(catalogue_page, "a catalogue page that contradicts itself or its request")                                    \
  X(choice_limit, "the patient has reached the daily limit of sharing choices")                                   \
  X(team_other, "the grant is for another hospital's care team")                                                  \
  X(profession_limit, "a nurse or pharmacist may write only notes and allergies")                                 \
  X(handover_limit, "an emergency that has been handed on eight times")                                           \
  X(handover_other, "an emergency that was not handed to this reader within its endorsing hospital")              \
  /* Emergency, §7. */                                                                                            \
  X(emergency_kind, "an unlock request must name no records, and a read request at least one")                    \
  X(emergency_not_committed, "no such committed request on SUP")                                                  \
  X(emergency_other_request, "the committed request differs in kind, patient, records or nonce")                  \
  X(emergency_parties, "the committed request is another doctor's or hospital's")                                 \
  X(emergency_used, "the committed request has reached its limit of uses")                                        \
  X(emergency_expired, "the committed request is too old")                                                        \
  X(emergency_marks, "no proof that the patient's index was opened (R15)")                                        \
  X(backing_unconfirmed, "this hospital requires its doctor's PIN for each emergency (R23)")                      \
  X(backing_limit, "the doctor has reached the daily limit of emergency requests")                                \
  X(pin_taken, "the doctor has another PIN already, which only the hospital's operator resets")                   \
  /* Biometrics and the index, §5. */                                                                             \
  X(template_unusable, "too few usable bits")                                                                     \
  X(biometrics_differ, "another person, too different a scan, or an altered helper")                              \
  X(keyslot_version, "a keyslot of a version that is not known here")                                             \
  X(keyslot_key, "the key does not open the slot")                                                                \
  X(index_entry_padding, "an index entry with invalid padding")                                                   \
  /* Records, mail and their keepers: src/core/roles. */                                                          \
  X(card_parties, "a card whose owner is not a patient, or whose mailbox host is not a hospital")                 \
  X(letter_parties, "a message whose sender or recipient is not the one stated")                                  \
  X(letter_kind, "a kind of message that this role may not send")                                                 \
  X(push_service, "a push service that is not on the hospital's list")                                            \
  X(email_not_offered, "the hospital has no mail server configured")                                              \
  X(email_address, "not a plain e-mail address")                                                                  \
  X(notification_limit, "too many codes or test notifications")                                                   \
  X(mailbox_full, "the recipient's mailbox is full, or too many of your messages are queued")                     \
  X(caller_other, "the caller is not the party named in the request")                                             \
  X(visit_unknown, "the patient has not linked to this hospital")                                                 \
  X(patient_unknown, "a patient without an account on SUP, or under another L (R3)")                              \
  X(upload_unknown, "no such upload, or not the whole of it")                                                     \
  X(upload_place, "bytes that do not follow those that came before")                                              \
  X(delivery_records, "records that do not fit the signed group")                                                 \
  X(answer_unknown, "no such answer, or it is not kept any more")                                                 \
  X(access_log, "an entry of the audit log that does not follow the one before it")                               \
  X(keyslot_unknown, "no keyslot of this patient is held here")                                                   \
  X(emergency_limit, "the patient's keyslot has reached its daily limit of requests")                             \
  X(backing_unknown, "no emergency request of this doctor waits for its signature")                               \
  X(backing_other, "the signed request is not the one that was begun")                                            \
  X(records_loading, "the wallet is still loading records")                                                       \
  X(record_hidden, "the record is hidden")                                                                        \
  X(record_not_held, "the record is not held, or has a newer version")                                            \
  X(record_damaged, "the stored record is damaged")                                                               \
  X(record_notice, "the record is a notice")                                                                      \
  X(record_erased, "the record was erased")                                                                       \
  X(grant_unknown, "no such grant")                                                                               \
  X(agreement_unknown, "no agreement with this peer yet")                                                         \
  X(request_unknown, "no such request")                                                                           \
  X(note_records, "a note on a record of another patient or author")                                              \
  X(patient_left, "the patient has left this hospital")                                                           \
  X(patient_deceased, "the hospital has recorded the patient's death")                                            \
  X(leave_represented, "a representative can leave only with the front desk's approval")                          \
  X(leave_own, "the patient chose to leave: only the patient or a re-admission can undo that")                    \
  X(death_date, "a date of death that is invalid, in the future, or before the birth")                            \
  X(patient_moved, "the patient has replaced their keys, and has a new card")                                     \
  X(successor_limit, "too many new identities were requested today")                                              \
  X(name_replaced, "a patient's name whose keys were replaced")                                                   \
  X(patient_on_paper, "a patient without the app, who cannot receive requests")                                   \
  X(readmission, "re-admission of someone who is not a patient, or has no records here")                          \
  X(patient_unregistered, "a patient who is not in this hospital's register, or whose keys were replaced")        \
  X(code_other_person, "a front desk's code for another person than the caller")                                  \
  X(order_pending, "a code whose order has not been approved")                                                    \
  X(order_unknown, "an order that this hospital does not have")                                                   \
  X(order_closed, "an order that has ended, or can no longer be changed")                                         \
  X(order_own, "an approval by the account that made the order")                                                  \
  X(order_objected, "an approval that has not seen the patient's objection")                                      \
  X(order_limit, "too many open orders of one kind about one person")                                             \
  X(invitation_cancelled, "an invitation that the hospital has cancelled")                                        \
  X(representation_none, "the end of a representation that was never recorded")                                   \
  X(representation_ended, "the keys of somebody who no longer acts for the patient")                              \
  X(patient_name, "a name for someone who is not a patient, or an invalid date of birth")                         \
  X(record_not_on_chain, "no block of MED has this record")                                                       \
  X(keyslot_other, "not the keyslot that MED names")                                                              \
  X(wallet_backup, "not a backup of this wallet")                                                                 \
  X(backup_older, "a recovery backup that is not newer than the one that is kept here")                           \
  X(replica_full, "no room for more of what a patient's devices share")                                           \
  X(backups_full, "no room for more recovery backups")                                                            \
  X(hospital_busy, "too many requests are queued: ask again later")                                               \
  X(disk_full, "the hospital's disk is full: ask again when its operator has freed space")                        \
  /* Consensus, §8. */                                                                                            \
  X(genesis_hospital, "a genesis member that is not a hospital, or is listed twice")                              \
  X(genesis_parameters, "parameters of the genesis out of their range")                                           \
  X(genesis_certificate, "a QC of an epoch's first view that is not QC0")                                         \
  X(timeout_high_views, "high views that do not fit the time-out, or the QC that comes with it")                  \
  X(timeout_attachment, "a TC or vote whose view differs from the time-out's")                                    \
  X(block_body, "a body that is not the header's")                                                                \
  X(block_view, "a view that is not above the parent's")                                                          \
  X(block_justification, "a view that does not follow from the block's certificates")                             \
  X(block_height, "a height that is not the parent's + 1")                                                        \
  X(block_time, "a time before the parent's")                                                                     \
  X(block_roots, "roots that do not match the state after the block")                                             \
  X(block_parent, "blocks that do not follow each other")                                                         \
  X(commit_views, "headers and a certificate that commit nothing")                                                \
  X(snapshot_roots, "a snapshot that does not match the block's state")                                           \
  X(evidence_order, "evidence of one proposal, or not in the order of the hashes")                                \
  X(sender_unknown, "a message from outside the committee")                                                       \
  X(sender_other, "a message in somebody else's name")                                                            \
  X(transaction_parties, "a transaction that these parties may not make")                                         \
  X(transaction_known, "committed before")                                                                        \
  X(transaction_time, "a time that is too far off the Sblock's")                                                  \
  X(transaction_pkg, "the PKG did not sign this account")                                                         \
  X(account_taken, "the identity has an account: the first one wins (R3)")                                        \
  X(account_unknown, "a signer without an account (R3)")                                                          \
  X(account_hospital, "the doctor belongs to another hospital")                                                   \
  X(revocation_licence, "a licence that names other parties than the revocation, or outlasts it")                 \
  X(revocation_redundant, "adds a doctor who is already revoked for that long, or removes one who is not listed") \
  X(revocation_expired, "a revocation whose licence has expired")                                                 \
  X(revocation_root, "a revocation list other than the committed one")                                            \
  X(dispute_request, "a dispute that names no committed emergency request")                                       \
  X(dispute_repeated, "this account disputed the request before")                                                 \
  X(dispute_unknown, "an answer that names no committed dispute")                                                 \
  X(dispute_hospital, "an answer from a hospital that did not endorse the request")                               \
  X(dispute_answered, "the dispute was answered before")                                                          \
  X(evidence_known, "evidence against this replica is already recorded")                                          \
  X(observed_known, "an Mblock that was observed before")                                                         \
  X(observed_parent, "an Mblock whose parent is neither the anchor nor observed above it")                        \
  X(observed_height, "an Mblock whose height is not its parent's + 1")                                            \
  X(observed_sblock, "names an Sblock that is not below this one, or older than the anchor's")                    \
  X(observed_time, "an Mblock that is older than the Sblock it names")                                            \
  X(observed_ahead, "an Mblock more than 120 s ahead of its Sblock: to be tried again")                           \
  X(pool_known, "a transaction that is already pending")                                                          \
  X(pool_full, "no room for more of its kind until some are committed")                                           \
  X(pool_share, "one signer's share of the pool is used up")                                                      \
  X(snapshot_order, "entries that are not in ascending order, or come after the last")                            \
  /* Epochs of the committee, §14. */                                                                             \
  X(epoch_other, "a view outside the epoch of the signing committee")                                             \
  X(epoch_unknown, "a certificate of an epoch whose committee is not known here")                                 \
  X(epoch_ended, "a block above the last one of its epoch")                                                       \
  X(epoch_end, "a proof that does not end the newest epoch")                                                      \
  X(block_closing, "a closing block where none belongs, or another block where one does")                         \
  X(seat_change, "a committee change with the wrong fields, or beyond a limit")                                   \
  X(seat_changing, "the block has a change of the committee already: to be tried again")                          \
  X(seat_signer, "not signed with the current key of an authorised member")                                       \
  X(seat_taken, "a key that a member has already used, or the name of a former member")                           \
  X(seat_unknown, "a hospital that is not a member")                                                              \
  X(seat_too_few, "too few members would be left")                                                                \
  X(seat_too_soon, "the hospital got its key a short time ago")                                                   \
  X(seat_not_approved, "no quorum of the members approves of this newcomer")                                      \
  X(seat_holds_shares, "too few holders would be left: the shares must be redistributed first")                   \
  X(hospital_gone, "the hospital has left the consortium, or was expelled")                                       \
  X(handover_unwanted, "this hospital has not agreed to take over those records")                                 \
  /* MED, §5 and §9. */                                                                                           \
  X(mblock_version, "a block of a version that is not known here")                                                \
  X(mblock_known, "a block that is held already")                                                                 \
  X(mblock_parent, "a block whose parent is not held")                                                            \
  X(mblock_below_root, "a block that forks off below the newest anchor")                                          \
  X(mblock_invalid_ancestor, "a block above an invalid one")                                                      \
  X(mblock_height, "a height that is not the parent's + 1")                                                       \
  X(mblock_target, "a target that does not match the schedule")                                                   \
  X(mblock_work, "a hash above the target")                                                                       \
  X(mblock_time, "a time not above the last eleven blocks' median, or before its parent's")                       \
  X(mblock_sblock_order, "names an Sblock that does not follow the one its parent names")                         \
  X(mblock_time_future, "a time more than 120 s ahead: to be tried again")                                        \
  X(mblock_full, "no room for more, and lighter than what is held")                                               \
  X(mblock_tip, "names a tip, but withholds the headers that lead to it")                                         \
  X(reply_kind, "a reply that does not match the query")                                                          \
  X(record_proof_other, "a proof of another record, or in another hospital's bundle")                             \
  X(mblock_transactions, "a body that is not under the header's transaction root")                                \
  X(mblock_parts, "asks for parts that the block does not have, or for a part or an item twice")                  \
  X(mblock_state, "a state that does not match the one after the block")                                          \
  X(mblock_size, "a body of more than 8 MiB")                                                                     \
  X(slot_epoch, "a slot of an epoch too far off the median time past's")                                          \
  X(slot_used, "a slot under which the signer has signed on this branch")                                         \
  X(signer_retired, "a signer who retired: it had used a w twice")                                                \
  X(call_number, "a call whose number is not the account's next")                                                 \
  X(contract_unknown, "no contract of this name")                                                                 \
  X(index_version, "an entry whose version does not follow the one there")                                        \
  X(index_entry_unknown, "no such entry in the account's index")                                                  \
  X(index_limit, "more entries or bytes than an account may have")                                                \
  X(index_holders, "holders that are not hospitals, or not strictly ascending")                                   \
  /* Merkle trees and tries: core/chain. */                                                                       \
  X(merkle_index, "an index that is not below the tree's size")                                                   \
  X(merkle_path_length, "not as many hashes as lead from that leaf to the root")                                  \
  X(merkle_root, "the leaf is not at that position under this root")                                              \
  X(rlp_list, "a list where a byte string belongs")                                                               \
  X(rlp_string, "a byte string where a list belongs")                                                             \
  X(trie_node_items, "a node of neither 2 nor 17 items")                                                          \
  X(trie_node_path, "a path with a wrong prefix, or an empty or too long one")                                    \
  X(trie_node_child, "neither a hash nor a whole node below 32 bytes")                                            \
  X(trie_node_spare, "a node without which the trie would be the same")                                           \
  X(trie_value, "a value that is empty or too long")                                                              \
  X(trie_proof_hash, "not the node that its parent, or the root, names")                                          \
  X(trie_proof_short, "the proof ends before the key does")                                                       \
  X(trie_proof_long, "nodes beyond those that the key leads through")                                             \
  /* Certificates and frames: docs/reference/formats.md. */                                                       \
  X(certificate_request, "not a request for an Ed25519 key, signed by that key")                                  \
  X(certificate_encoding, "not an X.509 certificate of at most 4 KiB")                                            \
  X(certificate_name, "not exactly one name, or not one of ours")                                                 \
  X(certificate_signature, "a member's self-signed certificate that its identity did not sign")                   \
  /* A browser's session, §11. */                                                                                 \
  X(session_version, "a session of a version that is not known here")                                             \
  X(session_server, "the session reached the wrong server")                                                       \
  X(session_certificate, "a certificate that the authority did not issue, or that is not currently valid")        \
  X(session_signature, "not signed for this session by the owner of the certificate")                             \
  X(session_mixed, "a frame of another session")                                                                  \
  X(session_reflected, "a frame that came back to its sender")                                                    \
  X(session_replayed, "a frame that has come before")                                                             \
  X(session_reordered, "a frame before its turn: one was dropped or held back")                                   \
  /* Shared secrets and the vault by matching, §12 and §13. */                                                    \
  X(holder_unknown, "not a holder of this secret, or a holder listed twice")                                      \
  X(holders_too_few, "fewer holders or dealers than the threshold")                                               \
  X(deal_terms, "a deal for another secret, round, threshold or set of holders")                                  \
  X(deal_proof, "the dealer does not know what it committed to")                                                  \
  X(deal_secret, "a deal of a secret that is not the dealer's own")                                               \
  X(deal_share, "a share that does not fit the dealer's commitments")                                             \
  X(complaint_proof, "not the key under which the share was encrypted")                                           \
  X(complaint_false, "the disputed share is valid")                                                               \
  X(custody_none, "the hospitals hold no shares: the authority has not handed over")                              \
  X(custody_held, "the authority has handed its secrets over already")                                            \
  X(custody_round, "a message for another round or phase of dealing, or a duplicate")                             \
  X(level_known, "a protocol level that is not above the one the member has announced")                           \
  X(level_missing, "a rule that starts only when all members have announced its level")                           \
  X(earlier_blocks, "a vote on other blocks than those that the accumulator lacks")                               \
  X(share_missing, "this hospital has no share of the sharing in force")                                          \
  X(admission_taken, "an identity that has keys already, or is admitted for somebody else")                       \
  X(admission_unknown, "SUP has no admission of this identity for this newcomer")                                 \
  X(admission_waits, "a new hospital that no quorum of the members has admitted yet")                             \
  X(admission_limit, "the hospital has reached its daily limit of enrolments")                                    \
  X(key_part_invalid, "a holder's part of a key that does not fit its share")                                     \
  X(nonce_unknown, "a signing nonce that this holder did not draw, or has used")                                  \
  X(scan_positions, "too few positions of the scan, or ones that the template lacks")                             \
  X(scan_kind, "the keyslot has no lock for this kind of scan, or for this finger")                               \
  X(code_mistyped, "a code whose check digits are wrong")                                                         \
  X(card_cancelled, "the patient has made a newer emergency card")                                                \
  X(card_pending, "an emergency card that is newer than the keyslot")                                             \
  X(lookup_limit, "the daily limit of patient searches has been reached")                                         \
  X(scan_proof, "no proof that every position counts once")                                                       \
  X(blinding_proof, "a holder does not know its blinding factor")                                                 \
  X(opening_share, "a holder's part of an unlock that does not match its share")                                  \
  /* Import of records: docs/reference/commands.md. */                                                            \
  X(json_structure, "not JSON: a string, a bracket or a member that does not end")                                \
  X(json_depth, "JSON nested deeper than 64")                                                                     \
  X(fhir_resource, "not a FHIR resource: expected an object with a resourceType")                                 \
  X(fhir_size, "a FHIR document above 64 MiB")                                                                    \
  X(fhir_resources, "more than 50,000 entries in one bundle")                                                     \
  X(fhir_records, "records that come to more than 256 MiB: what they share goes with each")                       \
  X(media_type, "a media type that is not visible ASCII")                                                         \
  /* Patients' documents and error reports: §5. */                                                                \
  X(report_limit, "too many error reports of one patient")                                                        \
  X(document_type, "a document that is not JPEG, PNG, PDF, FHIR, CDA or a ZIP of these")                          \
  X(document_damaged, "a photo, export or archive that cannot be read")                                           \
  X(document_archive, "an archive that expands beyond the limit")                                                 \
  X(document_empty, "an export without clinical records")                                                         \
  X(document_person, "an export about somebody with another birth date, or about several people")                 \
  X(document_name, "an export under another name, which the patient has not confirmed")                           \
  X(document_size, "a document above 25 MiB")                                                                     \
  X(document_quota, "the patient's quota of documents is used up")                                                \
  X(document_other, "not a document that this patient provided")                                                  \
  X(signer_missing, "the hospital could not enrol its service signer")                                            \
  X(intake_conflict, "another write has changed the same resources meanwhile")                                    \
  X(submission_unsupported, "a hospital whose release takes no documents or error reports")                       \
  /* SMART Health Links. */                                                                                       \
  X(link_unknown, "no such link, or one that has ended")                                                          \
  X(link_limit, "too many links of one patient")                                                                  \
  X(link_expiry, "a link that has expired, or would last more than 90 days")                                      \
  X(link_part, "a part of a link's file that is out of order, or beyond its size")                                \
  /* Sealed data. */                                                                                              \
  X(sealed_invalid, "changed, or encrypted under another key or for another use")                                 \
  X(stream_truncated, "ended before the chunk that is marked last")                                               \
  X(stream_after_last, "data after the chunk that is marked last")                                                \
  X(keystore_format, "not a keystore of a version that is known here")                                            \
  X(keystore_parameters, "Argon2id parameters outside the accepted range")                                        \
  X(keystore_passphrase, "wrong passphrase, or the keystore was changed")                                         \
  X(program_outdated, "this program is too old for this hospital: upgrade it to 0.4.0 or later")                  \
  X(document_charset, "an export with text that is not UTF-8, and whose character set is missing or wrong")       \
  X(excerpt_unknown, "no excerpt of this hospital for this patient and keyslot")                                  \
  X(not_confirmed, "the change is saved at this hospital, but the other hospitals have not confirmed it")         \
  X(emergency_barred, "the patient has ended this doctor's emergency access")

namespace caduceus {

enum class Reject : std::uint16_t {
#define X(entry, meaning) entry,
  CADUCEUS_REJECTS(X)
#undef X
};

// The entry's name, for logs, --json and tests.
std::string_view name(Reject reason);

// What the sender did wrong, for people.
std::string_view explain(Reject reason);

}  // namespace caduceus
