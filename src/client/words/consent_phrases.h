// Holds the phrases of consent requests for all hospitals, and of those that are passed on.
#pragma once

#define CADUCEUS_CONSENT_PHRASES(X)                                                                                                                            \
  X(bad_request_period, "give --from and --to as 2020, 2020-03 or 2020-03-15, with --from not after --to")                                                     \
  X(handover_sent, "Sent to {0}. Make sure that they accept it; it ends for both of you at {1}.")                                                              \
  X(handover_waits, "{0} has not confirmed the hand-over yet.")                                                                                                \
  X(handover_accepted, "{0} has accepted the hand-over.")                                                                                                      \
  X(handover_lacks, "Your colleague may not get the records of {0}. Tell them what is important there.")                                                       \
  X(handover_line, "{0}  {1}, from {2}, until {3}")                                                                                                            \
  X(handover_missing, "no hand-over {0} is waiting: it may have ended, or been accepted already")                                                              \
  X(no_such_colleague, "no other doctor \"{0}\" works at a member hospital: give the whole name, such as dr-lee.h1")                                           \
  X(all_hospitals_scope, "all hospitals ({0})")                                                                                                                \
  X(older_wallet_answered, "The patient's app is an older version and answered for {0} only. Ask for other hospitals one at a time.")                          \
  X(grants_on_their_way, "Part of the patient's answer has not arrived yet.")                                                                                  \
  X(request_passed_by, "Passed on by {0}.")                                                                                                                    \
  X(referral_waits, "{0} has not received the request yet. Their program has to be running and up to date.")                                                   \
  X(referral_taken, "{0} has received the request, and will get the patient's answer.")                                                                        \
  X(referral_unchecked, "a colleague's request could not be checked, and will be tried again: {0}")                                                            \
  X(how_to_review, "see what would be shared: caduceus patient proposal {0}")                                                                                  \
  X(how_to_accept, "share the records marked [x]: caduceus patient grant {0}; change the choice with --add or --without")                                      \
  X(proposal_has_text, "It also has a letter or note: open it to see what that says.")                                                                         \
  X(proposal_sensitive, "Sensitive: shared only if you choose it.")                                                                                            \
  X(proposal_mentions, "Sensitive: it mentions {0}, which you have kept private.")                                                                             \
  X(dangers_not_shared, "The doctor will not see these allergies, alerts or medicines, which could make treatment unsafe: {0}.")                               \
  X(nothing_to_mark, "name what you have seen with --records, --emergencies or --answers")                                                                     \
  X(unknown_to_mark, "{0} is not one of your records, emergency accesses or answers")                                                                          \
  X(marked_as_seen, "Marked as seen: {0}.")                                                                                                                    \
  X(proposal_withheld, "You did not share it with this doctor last time.")                                                                                     \
  X(proposal_unread, "Its contents could not be read: please decide yourself.")                                                                                \
  X(proposal_update, "Updates another suggested record.")                                                                                                      \
  X(unread_not_shared, "{0} could not be read, and was not shared")                                                                                            \
  X(nothing_chosen, "no record is chosen: name some with --records")                                                                                           \
  X(updates_left_out,                                                                                                                                          \
    "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Include them with --add, or confirm with --without-updates.") \
  X(grant_record_count, "{0} in all")                                                                                                                          \
  X(grant_to_dismissed, "{0} has left that hospital, and cannot read your records of {1} by this grant")
