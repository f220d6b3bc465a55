// Holds what a patient reads about grants that follow, care teams, and single records of a grant.
#pragma once

#define CADUCEUS_SHARING_PHRASES(X)                                                                                                                                                                           \
  X(care_team_of, "the care team of {0}")                                                                                                                                                                     \
  X(grant_without_uses, "{0} may read records of {1} until {2}, for {3}: {4}")                                                                                                                                \
  X(grant_follows, "{0} chosen, and later ones ({1})")                                                                                                                                                        \
  X(given_open, "in force")                                                                                                                                                                                   \
  X(given_undelivered, "not delivered yet")                                                                                                                                                                   \
  X(terms_unknown, "This device does not know yet what the grant covers; it may include later records.")                                                                                                      \
  X(follow_price,                                                                                                                                                                                             \
    "A new record that is not labelled sensitive can be read before you have seen it, and may name something that you left out, " "even at the same hospital. Each hospital can check only its own records.") \
  X(follow_documents, "New letters and reports are shared, too. A PDF or picture cannot be checked for what you left out.")                                                                                   \
  X(changes_are_marked, "If a shared entry changes later, the reader can be told that it may be outdated, but not how it changed.")                                                                           \
  X(follow_period_ends, "this request is for a period with an end, so it cannot follow: leave out --follow")                                                                                                  \
  X(follow_one_hospital, "this grant is only for the records of {0}, so it can follow only there")                                                                                                            \
  X(follow_nowhere, "you have excluded or left out each hospital: name those to follow with --hospitals")                                                                                                     \
  X(does_not_follow, "this grant does not follow: give a new one with --follow")                                                                                                                              \
  X(team_too_long, "a care team can be given access for at most 90 days")                                                                                                                                     \
  X(choice_waits, "{0} has not confirmed your choice, so it is not in effect yet. It will be sent again: {1}")                                                                                                \
  X(coverage_unchecked, "{0} has not said yet which of your newest records it shares.")                                                                                                                       \
  X(consent_extended, "This is now shared with {0}.")                                                                                                                                                         \
  X(no_such_grant, "the grant was not found")                                                                                                                                                                 \
  X(shared_chosen, "Chosen by you")                                                                                                                                                                           \
  X(shared_added, "Added automatically")                                                                                                                                                                      \
  X(shared_being_taken_back, "Still shared: the hospital has not confirmed that you took it back")                                                                                                            \
  X(shared_taken_back, "Taken back")                                                                                                                                                                          \
  X(shared_read, "read {0}")                                                                                                                                                                                  \
  X(held_labelled, "Held back: labelled sensitive")                                                                                                                                                           \
  X(held_hidden_problem, "Held back: it names a condition that you keep private")                                                                                                                             \
  X(held_excluded, "Held back: you have hidden it")                                                                                                                                                           \
  X(held_withheld, "Held back: you left it out before")                                                                                                                                                       \
  X(held_updates, "Held back: it updates or repeats a record that is not shared")                                                                                                                             \
  X(held_uploaded, "Held back: you added it yourself")                                                                                                                                                        \
  X(held_unreadable, "Held back: the hospital could not check its contents")                                                                                                                                  \
  X(held_history, "Held back: it is from before you began to share")                                                                                                                                          \
  X(not_taken_back, "nothing was taken back")                                                                                                                                                                 \
  X(too_many_take_backs,                                                                                                                                                                                      \
    "Too many single records were taken back at this hospital. Stop sharing, and then share the other records again.")                                                                                        \
  X(take_back_updates,                                                                                                                                                                                        \
    "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Confirm with --without-updates.")                                                                            \
  X(you_took_back, "Taken back from {0}, under all your grants: {1}. Emergency access is not affected, and authors keep what they wrote.")                                                                    \
  X(offer_held_back, "Held back from {0} at {1}: {2}")                                                                                                                                                        \
  X(offer_history, "Earlier history among these: {0}. Until you answer, the reader may be told that some history is missing.")                                                                                \
  X(offer_older_terms,                                                                                                                                                                                        \
    "Your consent for {0} is from an earlier release. A new one can also bring letters, reports and imported allergies, " "or else marks what may be outdated.")                                              \
  X(offer_update, "An allergy, a stop or a correction at {1} is not shared with {0}: {2}")                                                                                                                    \
  X(offer_hospital, "New records at {1} do not reach {0}.")                                                                                                                                                   \
  X(proposal_partly_read,                                                                                                                                                                                     \
    "Only partly read here: it may contain more, even an allergy or something sensitive. Open it before you decide.")                                                                                         \
  X(grant_lapsed, "{0} gets nothing more from {1} under this grant, because that hospital has closed or you were linked to it again.")                                                                        \
  X(still_on_team, "{0} can still read what you share with the care team of {1}.")                                                                                                                            \
  X(others_can_read, "This stays shared with {0}.")                                                                                                                                                           \
  X(offer_large, "A large record at {1}, which may have an allergy or a stop, is not shared with {0}: {2}")                                                                                                   \
  X(offer_renewal, "Sharing with {0} ended with your old keys. They get no new records, not even an allergy.")                                                                                                \
  X(how_to_renew, "to share again, give the doctor your new card and answer their request; or else: caduceus patient decline-offer {0}")                                                                      \
  X(how_to_renew_team,                                                                                                                                                                                        \
    "to share again: caduceus patient grant --team {0} --days 7 --purpose treatment; or else: caduceus patient decline-offer {1}")                                                                            \
  X(ends_with_representation, "Sharing will end earlier, on {0}, when you stop acting for this patient.")                                                                                                     \
  X(offer_expired, "Your consent for {0} has run out, so they are no longer kept up to date.")                                                                                                                \
  X(how_to_follow_again,                                                                                                                                                                                      \
    "to share again: caduceus patient grant --doctor {0} --follow --days 365 --purpose treatment; or else: caduceus patient decline-offer {1}")                                                               \
  X(shared_read_before, "{0}; only an earlier version was read")                                                                                                                                              \
  X(how_to_take_offer, "to share: caduceus patient extend {0} {1}; or else: caduceus patient decline-offer {2}")                                                                                              \
  X(which_offer, "which offer? Give its id: caduceus patient offers shows them")                                                                                                                              \
  X(offer_declined, "This is not shared, and will not be offered again.")                                                                                                                                     \
  X(access_listed, "{0} saw the titles of your shared records at {1}, for {2}")                                                                                                                               \
  X(access_authored, "{0} read, as their author, records at {1}: {2}")                                                                                                                                        \
  X(concern_after_take_back, "ALARM: {0} released a record after you had taken it back")
