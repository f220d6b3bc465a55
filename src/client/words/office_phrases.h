// Holds what is said while the network is run and newcomers are let into it (phrases.h).
#pragma once

// What the commands of both chains' nodes say, and what is said of the files that every command reads.
#define CADUCEUS_NODE_PHRASES(X)                                                                                              \
  /* Files. */                                                                                                                \
  X(file_is_missing, "there is no file {0}")                                                                                  \
  X(no_authority_here, "there is no authority in {0}: make one with caduceus pkg init --dir {0}")                             \
  X(cannot_make, "cannot make {0}: {1}")                                                                                      \
  /* Questions on the terminal. */                                                                                            \
  X(nodes_passphrase, "the passphrase of the node's keys: ")                                                                  \
  X(miners_passphrase, "the passphrase of the miner's keys: ")                                                                \
  /* Labels of a node. */                                                                                                     \
  X(node_of, "node of")                                                                                                       \
  X(listens_on, "listening on")                                                                                               \
  X(its_port, "port")                                                                                                         \
  X(place_on_committee, "replica index")                                                                                      \
  X(connected_to, "connected to")                                                                                             \
  X(items_that_wait, "waiting for a block")                                                                                   \
  X(light_client_of, "light client of")                                                                                       \
  X(nodes_to_ask, "nodes")                                                                                                    \
  /* Labels of a block. */                                                                                                    \
  X(newest_block, "newest block")                                                                                             \
  X(oldest_block, "oldest block kept")                                                                                        \
  X(block_height, "height")                                                                                                   \
  X(its_height, "its height")                                                                                                 \
  X(its_hash, "its hash")                                                                                                     \
  X(block_before, "the block before")                                                                                         \
  X(sup_view, "view")                                                                                                         \
  X(state_root, "state root")                                                                                                 \
  X(revocation_root, "root of the revocation list")                                                                           \
  X(transaction_root, "transaction root")                                                                                     \
  X(transactions_in_it, "transactions")                                                                                       \
  X(evidence_in_it, "evidence against hospitals")                                                                             \
  X(observed_mblocks, "observed blocks of MED")                                                                               \
  X(anchored_mblock, "anchored block of MED")                                                                                 \
  X(next_target, "target of the next block")                                                                                  \
  X(block_target, "target")                                                                                                   \
  X(best_header, "height of the best header")                                                                                 \
  X(block_miner, "miner")                                                                                                     \
  X(bundles_in_it, "bundles")                                                                                                 \
  X(records_in_them, "records in them")                                                                                       \
  X(calls_in_it, "calls")                                                                                                     \
  X(slot_evidence, "evidence of signatures used twice")                                                                       \
  X(work_up_to_it, "work up to it, in hexadecimal")                                                                           \
  X(certified_by_block, "certified by SUP's block")                                                                           \
  /* Labels of what is proved. */                                                                                             \
  X(the_transaction, "transaction")                                                                                           \
  X(taken_for_block, "taken, to be put into a block")                                                                         \
  X(as_of_block, "as of SUP's block")                                                                                         \
  X(as_of_anchored, "as of MED's anchored block")                                                                             \
  X(has_account, "has an account")                                                                                            \
  X(opened_in_block, "opened in SUP's block")                                                                                 \
  X(public_key, "public key L")                                                                                               \
  X(belongs_to, "belongs to")                                                                                                 \
  X(the_record, "record")                                                                                                     \
  X(written_by, "written by")                                                                                                 \
  X(written_at, "written at")                                                                                                 \
  X(proved_in_block, "proved to be in MED's block")                                                                           \
  X(blocks_on_top, "blocks on top")                                                                                           \
  X(is_anchored, "anchored")                                                                                                  \
  X(whose_identity, "identity")                                                                                               \
  X(it_is, "yes")                                                                                                             \
  X(it_is_not, "no")                                                                                                          \
  X(index_entries, "entries")                                                                                                 \
  X(its_keyslot, "keyslot of the index")                                                                                      \
  X(keyslot_holders, "held by")                                                                                               \
  X(the_account, "account")                                                                                                   \
  X(is_there, "exists")                                                                                                       \
  X(bytes_in_entries, "total bytes")                                                                                          \
  X(entry_version, "version")                                                                                                 \
  X(sealed_entry, "encrypted")                                                                                                \
  /* Labels of both chains. */                                                                                                \
  X(oldest_sblock, "oldest block of SUP")                                                                                     \
  X(sblocks_executed, "blocks of SUP executed again")                                                                         \
  X(sup_transactions, "transactions of SUP")                                                                                  \
  X(sup_states, "states of SUP")                                                                                              \
  X(sup_state_nodes, "nodes of SUP's states")                                                                                 \
  X(med_blocks, "blocks of MED")                                                                                              \
  X(med_state_nodes, "nodes of MED's states")                                                                                 \
  X(has_anchored_block, "MED has the block that SUP anchored")                                                                \
  X(bytes_of_file, "bytes of the file")                                                                                       \
  /* How far long work is. */                                                                                                 \
  X(chain_right_up_to, "{0} is valid up to block {1}")                                                                        \
  X(written_up_to, "{0} is written up to block {1}")                                                                          \
  X(light_progress, "block {0} {1}, anchored {2} {3}, {4} of {5} nodes")                                                      \
  X(answers_not, "does not answer")                                                                                           \
  X(is_banned, "banned: {0}")                                                                                                 \
  X(height_and_work, "height {0}, work {1}")                                                                                  \
  X(silent_so_often, ", no response {0} times")                                                                               \
  /* What went wrong with a node that was asked. */                                                                           \
  X(which_node, "which node? Give one: --node h2=HOST:PORT")                                                                  \
  X(miner_listens_nowhere, "{0} does not say where a miner {1} listens: add it under \"miners\"")                             \
  X(node_refuses, "the node refused")                                                                                         \
  X(node_answers_otherwise, "the node sent an unexpected reply: is it the same release as this program?")                     \
  X(node_of_other_network, "the node belongs to another network: {0}")                                                        \
  X(nodes_block, "the node's block is invalid")                                                                               \
  X(nodes_proof, "the node's proof is invalid")                                                                               \
  X(commit_not_proved, "the node does not prove which block is committed")                                                    \
  X(node_keeps_few, "the node keeps no block below {0}: ask a hospital that keeps the full chain")                            \
  X(other_block_committed, "the node's block {0} is not the one that it proves committed")                                    \
  X(blocks_do_not_follow, "the node's blocks do not follow each other")                                                       \
  X(nodes_have_it_not, "none of its nodes has that, or they are withholding it")                                              \
  X(no_htxm, "\"{0}\" is not an htxM: 64 hexadecimal digits")                                                                 \
  X(no_entry_id, "\"{0}\" is not an entry's id: 32 hexadecimal digits")                                                       \
  X(unreadable_index, "an invalid emergency index on MED")                                                                    \
  X(proof_of_what, "specify what to prove: --account hospital:NAME, --account doctor:NAME, or --hospital NAME --doctor NAME") \
  /* What went wrong with a chain, or with a file that has both. */                                                           \
  X(no_node_ran, "no node with both chains has ever run in {0}")                                                              \
  X(no_node_to_check, "no node has ever run in {0}: name the nodes to query with --med-node or --sup-node")                   \
  X(node_has_run, "{0} already exists: import into a node that never ran")                                                    \
  X(chain_is_there, "a {0} chain already exists, and will not be replaced")                                                   \
  X(no_committed_block, "SUP has no committed block here yet: let the node run for a while")                                  \
  X(anchor_not_reached, "MED has not reached SUP's newest anchored block here: let the node run for a while")                 \
  X(block_is_lost, "the disk has lost MED's block {0}: restore the node, or import both chains")                              \
  X(no_whole_snapshot, "{0} is not a complete snapshot of both chains")                                                       \
  X(snapshot_out_of_order, "this is not a snapshot of both chains, or its parts are out of order")                            \
  X(snapshot_of_other_network, "the snapshot belongs to another network: {0}")                                                \
  X(snapshot_ends_elsewhere, "MED's blocks do not end with the one that SUP anchored, {0} of height {1}")                     \
  X(state_in_snapshot, "SUP's state in the snapshot")                                                                         \
  X(proof_in_snapshot, "the proof of SUP's block in the snapshot")                                                            \
  X(block_in_snapshot, "a block of MED in the snapshot")

// What the commands of those who run the network say: the enrolment authority's, newcomers', and a hospital's.
#define CADUCEUS_OFFICE_PHRASES(X)                                                                                                                         \
  CADUCEUS_NODE_PHRASES(X)                                                                                                                                 \
  /* Labels of who enrols or registers. */                                                                                                                 \
  X(enrolled, "enrolled")                                                                                                                                  \
  X(all_its_secrets, "all its secrets")                                                                                                                    \
  X(public_for_others, "public, for others")                                                                                                               \
  X(fingerprint, "fingerprint")                                                                                                                            \
  X(registered, "registered")                                                                                                                              \
  X(in_block_of_height, "in the block of height")                                                                                                          \
  X(network, "network")                                                                                                                                    \
  /* Labels of a consortium. */                                                                                                                            \
  X(consortium, "consortium")                                                                                                                              \
  X(made_at, "made at")                                                                                                                                    \
  X(authority, "authority")                                                                                                                                \
  X(format, "format version")                                                                                                                              \
  X(commit_depth, "commit depth")                                                                                                                          \
  X(hospitals_that_may_lie, "faulty hospitals tolerated")                                                                                                  \
  X(first_block_of_med, "block 0 of MED")                                                                                                                  \
  X(timing_of_sup, "ms: base, idle, flush, ahead")                                                                                                         \
  X(timing_of_med, "MED, ms: interval, half-life, epoch")                                                                                                  \
  X(easiest_target, "MED's easiest target")                                                                                                                \
  /* Labels of the enrolment authority. */                                                                                                                 \
  X(master_secrets, "master secrets")                                                                                                                      \
  X(public_for_everybody, "public, for everybody")                                                                                                         \
  X(system_parameters, "system parameters")                                                                                                                \
  X(their_sha256, "their SHA-256")                                                                                                                         \
  X(its_servers_certificate, "its server's certificate")                                                                                                   \
  X(token, "token")                                                                                                                                        \
  X(token_is_for, "for")                                                                                                                                   \
  X(the_authoritys_server, "the authority's server")                                                                                                       \
  X(days, "days")                                                                                                                                          \
  X(listening, "listening on {0}, with the certificate {1}")                                                                                               \
  /* Labels of a hospital's commands: its node, its licences, its backups. */                                                                              \
  X(hospitals_passphrase, "the passphrase of the hospital's keys: ")                                                                                       \
  X(patients_here, "patients")                                                                                                                             \
  X(bytes_of_these, "total bytes")                                                                                                                         \
  X(not_final_yet, "of these not final on MED")                                                                                                            \
  X(letters_that_wait, "messages waiting")                                                                                                                 \
  X(entries_of_log, "audit log entries")                                                                                                                   \
  X(newest_sblock, "newest block of SUP")                                                                                                                  \
  X(its_time, "its time")                                                                                                                                  \
  X(newest_mblock, "newest block of MED")                                                                                                                  \
  X(newest_final_mblock, "newest anchored block of MED")                                                                                                   \
  X(publishes_again, "restored: publishes records again at")                                                                                               \
  X(votes_again, "restored: votes again once SUP has a block as late as")                                                                                  \
  X(bytes_are_in, "records' bytes are in")                                                                                                                 \
  X(next_licence, "next licence to expire")                                                                                                                \
  X(next_licence_ends, "it ends")                                                                                                                          \
  X(log_is_well, "all is well: no entry is missing, and every access was authorised")                                                                      \
  X(given_with_consent, "with the patient's consent")                                                                                                      \
  X(given_in_emergency, "in an emergency")                                                                                                                 \
  X(sup_listens, "SUP listens on")                                                                                                                         \
  X(med_listens, "MED listens on")                                                                                                                         \
  X(records_listen, "records on")                                                                                                                          \
  X(mining, "mining")                                                                                                                                      \
  X(publishes_every, "publishes every, in seconds")                                                                                                        \
  X(licence_file, "licence")                                                                                                                               \
  X(hospitals_copy, "the hospital's copy")                                                                                                                 \
  X(on_revocation_list, "on the revocation list")                                                                                                          \
  X(copied_bytes, "bytes copied")                                                                                                                          \
  X(files_in_backup, "files")                                                                                                                              \
  X(lost_bodies, "records whose bodies are lost")                                                                                                          \
  /* Questions on the terminal. */                                                                                                                         \
  X(new_keys_passphrase, "a passphrase for the keys: ")                                                                                                    \
  X(begun_passphrase, "the passphrase that this enrolment began with: ")                                                                                   \
  X(new_master_passphrase, "a passphrase for the master secrets: ")                                                                                        \
  X(master_passphrase, "the passphrase of the master secrets: ")                                                                                           \
  /* What went wrong. */                                                                                                                                   \
  X(refused_in_words, "{0}: {1}")                                                                                                                          \
  X(no_address, "\"{0}\" is not an address: write host:port")                                                                                              \
  X(authoritys_parameters, "the authority's parameters")                                                                                                   \
  X(authoritys_answer, "the authority's answer was rejected")                                                                                              \
  X(wrong_keys_issued, "the authority issued wrong keys, which were rejected")                                                                             \
  X(wrong_account_issued, "the authority issued a wrong account, which was rejected")                                                                      \
  X(authority_signed_wrong, "the authority's signature over the account does not verify")                                                                  \
  X(other_enrolment_begun, "{0} holds the unfinished enrolment of {1}: choose another --dir for {2}")                                                      \
  X(enrolled_here, "{0} already exists: somebody has enrolled here; choose another --dir")                                                                 \
  X(other_has_enrolled, "{0} has enrolled in {1}: choose another --dir")                                                                                   \
  X(miners_have_no_accounts, "miners have no accounts, and you are {0}")                                                                                   \
  X(other_authority, "you were not enrolled by the authority named in the genesis")                                                                        \
  X(alarm_consensus_key, "ALARM: genesis names {0} with a consensus key that is not yours: do not use it")                                                 \
  X(alarm_account_keys,                                                                                                                                    \
    "ALARM: the account of {0} on SUP has keys that are not yours. Somebody has registered in your name: tell the authority's operator and the hospitals") \
  X(unreadable_account, "an invalid account entry on SUP")                                                                                                 \
  X(sup_refused_account, "SUP refused the account")                                                                                                        \
  X(not_of_a_hospital, "{0} belongs to {1}, which is not a hospital")                                                                                      \
  X(hospital_of_other_authority, "{0} was enrolled by another authority: {1}")                                                                             \
  X(no_consortium, "cannot create the consortium")                                                                                                         \
  X(authority_is_there, "{0} already exists: this authority has its master secrets (see caduceus pkg parameters)")                                         \
  X(no_name, "a name is required: give it with --name")                                                                                                    \
  X(name_is_drawn, "a patient's name is generated at random: leave --name out, or give the next --version")                                                \
  X(which_hospital, "which hospital does the doctor work at? Give it with --hospital")                                                                     \
  X(only_doctors_have_one, "only a doctor has a --hospital")                                                                                               \
  X(only_its_hospital, "only {0}, which issued this licence, can revoke it")                                                                               \
  X(doctor_of_another, "{0} was not enrolled as a doctor of {1} but of {2}")                                                                               \
  X(no_licence_given, "no licence")                                                                                                                        \
  X(sup_refused_it, "SUP refused it")                                                                                                                      \
  X(still_on_list, "{0} is still on the revocation list: try again")                                                                                       \
  X(not_on_list, "{0} is not on the revocation list: try again")                                                                                           \
  X(listens_nowhere, "{0} does not say where {1} listens")                                                                                                 \
  X(some_not_imported, "{0} of {1} files could not be imported")

// What is said about invitations, and the first start of a patient or a doctor.
#define CADUCEUS_INVITATION_PHRASES(X)                                                                                            \
  /* What the desk sees when it invites. */                                                                                       \
  X(invited_until, "{0} can enrol until {1} with this invitation:")                                                               \
  X(invited_by_file, "It is also in the file {0}.")                                                                               \
  X(invited_once, "It works once, and anyone who has it can enrol under this name: give it only to the person invited.")          \
  X(invited_runs, "On the newcomer's own computer: caduceus {0} start INVITATION")                                                \
  X(invited_alone, "--known-as and --born apply only to patients")                                                                \
  X(invited_to_file,                                                                                                              \
    "this hospital has not joined a network yet, so it cannot store names: use --out to create a token for caduceus enrol")       \
  X(invited_name_lost, "the name could not be saved, so nobody was invited: {0}")                                                 \
  /* As whom the desk knows patients. */                                                                                          \
  X(known_as_born, "{0}, born {1}")                                                                                               \
  X(known_as, "{0} is known here as {1}")                                                                                         \
  X(the_patients_name, "the patient's name")                                                                                      \
  /* The invitation that a newcomer gives. */                                                                                     \
  X(the_invitation, "the invitation")                                                                                             \
  X(invitation_no_file, "there is no file {0}, and this is not the text of an invitation either")                                 \
  X(invitation_is_token, "{0} is an enrolment token, which only gets keys (caduceus enrol): ask your hospital for an invitation") \
  X(invitation_for_doctor, "this invitation is for a doctor: use it with caduceus doctor start")                                  \
  X(invitation_for_patient, "this invitation is for a patient: use it with caduceus patient start")                               \
  /* The start, step by step. */                                                                                                  \
  X(start_new_passphrase, "choose a passphrase (it cannot be recovered if you forget it): ")                                      \
  X(start_where, "choose a folder for your data with --dir")                                                                      \
  X(start_enrols, "getting your keys …")                                                                                          \
  X(start_asks, "getting the network's addresses from {0} …")                                                                     \
  X(start_registers, "opening your account …")                                                                                    \
  X(start_visits, "linking to {0} …")                                                                                             \
  X(start_done_patient, "Setup is complete: {0} is linked, and will send you your records. They are kept in {1}.")                \
  X(start_done_doctor, "Setup is complete: you work for {0} until {1}. Your folder is {2}.")                                      \
  X(start_next, "Next, run: caduceus {0} serve --dir {1}")                                                                        \
  /* What went wrong. */                                                                                                          \
  X(start_hospital_silent, "{0} did not send the network's addresses. Try again later: setup will resume from here.\n{1}")        \
  X(start_bad_genesis, "the hospital's network configuration")                                                                    \
  X(start_other_network, "ALARM: {0} is not in the network that your invitation names. Do not continue; contact its front desk")
