// Holds what is said about founding a network, and about networks of fewer than four hospitals (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_FOUNDING_PHRASES(X) \
  X(found_bad_name, "\"{0}\" cannot name a hospital: use up to 64 of a-z, 0-9, dots and hyphens") \
  X(found_other_member, "{0} already holds another member's keys: choose another directory or name") \
  X(setup_open_ports, "Open TCP ports {0} to {1} in your firewall, so that other machines can reach the node.") \
  X(found_start_node, "Next, start the node:") \
  X(setup_needs_backup, "with --dir, also give --backup: a directory on another disk") \
  X(setup_port_range, "the node needs ports from one below --port to eight above it: choose another --port") \
  X(setup_port_taken, "cannot listen on {0}: {1}. Check --host, or choose another --port") \
  X(setup_host_unknown, "this machine cannot resolve {0}: add the name to DNS or /etc/hosts") \
  X(setup_bad_path, "{0} has a quotation mark or a control character: choose another path") \
  X(setup_backup_used, "{0} already holds a hospital's backup. To get that hospital back, run caduceus hospital restore; otherwise use an empty directory") \
  X(setup_back_up, "Then back it up at once, and every hour:") \
  X(setup_settings, "settings") \
  X(setup_gateway, "public gateway") \
  X(setup_portal, "staff portal") \
  X(setup_login, "portal login") \
  X(setup_login_passphrase, "its passphrase, shown once") \
  X(setup_copy_passphrase, "Copy the hospital's passphrase from {0} to paper, too. No backup opens without it.") \
  X(setup_settings_kept, "{0} has other settings than these options, and was kept: edit that file to change them") \
  X(setup_only_loopback, "without --certificate, the staff portal and the patients' web app work only on this machine") \
  X(setup_same_disk, "{0} is on the same disk as the data, and would be lost with it: move it to another disk, mounted there") \
  X(limit_emergency, "Emergency cards and fingerprints do not work in this network yet. They need four hospitals and the hand-over. Until then, doctors need another way to get the records of a patient who cannot consent.") \
  X(limit_authority, "One machine holds the network's master secrets. Whoever controls it can issue keys in anybody's name, and a stolen copy stays valid after the hand-over.") \
  X(limit_alone, "This hospital is the only member, so nobody else checks it. It could rewrite both chains, nobody else has a copy of them, and everything stops while it is down.") \
  X(limit_few, "With fewer than four hospitals, one hospital's outage stops record sharing at all of them. The network tolerates no faulty or dishonest member.") \
  X(limit_founder, "{0} founded this network alone, and had its master secrets. Nobody can prove that it keeps no copy after the hand-over.") \
  X(warn_hand_over, "This hospital still has the master secrets, which the members can now share. Run caduceus hospital hand-over.") \
  X(warn_authority_locked, "No patient or doctor can enrol until the master secrets are restored. Run caduceus hospital restore-shares with the offline key, and restart the node.") \
  X(authority_restored, "The master secrets are restored. Start the node, or restart it.") \
  X(offline_key_of_founder, "Without it, a restored network can never enrol anybody again.") \
  X(invite_needs_founder, "until the hand-over, only the founding hospital invites hospitals and miners, or the authority's operator with caduceus pkg token") \
  X(hand_over_not_founder, "this hospital has no master secrets to hand over: caduceus hospital shares shows who holds them") \
  X(hand_over_too_few, "the hand-over needs four members, and the network has {0}: caduceus hospital members shows who is still joining") \
  X(hand_over_busy, "somebody is enrolling, or another hand-over is running: try again in a moment") \
  X(hand_over_old_key, "The hospitals share the master secrets now. Destroy the paper with the old offline key, which opens them in earlier backups, and all earlier snapshots of this disk. The new key follows.") \
  X(small_network, "Emergency cards and fingerprints do not work until at least four hospitals have joined this network. Carry a list of your allergies and medicines.")
// clang-format on
