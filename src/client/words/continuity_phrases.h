// Holds what a hospital's operator reads about resuming SUP, clock jumps and shares in backups (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_CONTINUITY_PHRASES(X) \
  /* Resuming SUP. */ \
  X(warn_needs_resume, "SUP has stopped, so this restored hospital's wait cannot end. Start any hospital that is down. If several were restored at the same time, run at each of them: caduceus hospital resume --survivor NAME, naming every hospital that kept its disk.") \
  X(no_sup_status, "{0} did not report a status of this network") \
  X(resume_names_itself, "{0} is this hospital: name the others, which kept their disks") \
  X(resume_too_few, "it takes {0} survivors to be sure that no committed block is lost. Name every hospital that kept its disk; if there are no more, add --accept-lost-blocks") \
  X(resume_no_answer, "every survivor has to answer, and {0} did not: {1}") \
  X(resume_other_epoch, "{0} and this hospital do not know the same committee yet: try again in a minute") \
  X(resume_done, "This hospital no longer waits to vote on SUP.") \
  X(resume_pending, "The node will resume by itself once it has caught up and enough hospitals take part. Run this command at the other restored hospitals, and check that none of the named survivors was restored.") \
  /* Clock jumps. */ \
  X(warn_clock_jump, "This machine's clock jumped {0} s ahead, and SUP does not follow it. Correct the clock. Only if {1} is the right time, run: caduceus hospital accept-clock") \
  X(clock_is_followed, "SUP follows this machine's clock, which shows {0}.") \
  /* Shares in backups. */ \
  X(offline_key, "offline key") \
  X(offline_key_prompt, "the offline key: ") \
  X(offline_key_advice, "This key is shown only once. Keep it on paper in a safe, apart from the backups and the passphrase. Then make a backup.") \
  X(offline_key_exists, "the hospital already has an offline key: add --replace to create a new one") \
  X(offline_key_wrong, "this is not the offline key of that backup: check its 64 hexadecimal digits") \
  X(shares_in_backup, "encrypted shares") \
  X(shares_need_key, "none: create an offline key with caduceus hospital backup-key") \
  X(backup_has_no_shares, "the backup held no shares: it was made before the hospital had shares and an offline key") \
  X(stop_node_for_shares, "stop the hospital's node before restoring its shares: {0}") \
  X(shares_restored, "The shares are restored. Start the node; it uses them unless new ones were dealt after the backup.") \
  X(shares_not_replaced, "The hospital already has shares, so nothing was changed.")
// clang-format on
