// Holds the phrases of notifications by push and e-mail.
#pragma once

#define CADUCEUS_NOTIFY_PHRASES(X)                                                                                                       \
  X(notify_bad_from, "give --notify-from as an e-mail address, such as records@hospital.example")                                        \
  X(notify_bad_service, "\"{0}\" is not a push service: give --push-services as https://NAME or https://*.NAME, with no slash after it") \
  X(notify_bad_smtp, "give --smtp as smtp://HOST:PORT or smtps://HOST:PORT, without a user name or password")                            \
  X(notify_bad_ca, "cannot read {0}: give --smtp-ca a file of CA certificates")                                                          \
  X(notify_what, "give exactly one of --email, --code, --push, --off and --test")                                                        \
  X(notify_bad_off, "give --off as email, push, or the id of a browser")                                                                 \
  X(notify_bad_subscription, "this browser's notification settings cannot be used: use e-mail or another browser")                       \
  X(notify_wrong_code, "That is not the code we sent. Check the newest message, or ask for the code again.")                             \
  X(notify_by_push, "Push notifications go to the browser {0}.")                                                                         \
  X(notify_by_email, "Notifications go to {0}.")                                                                                         \
  X(notify_channel_failed, "Notifications could not be delivered there.")                                                                \
  X(notify_none, "Notifications are off.")                                                                                               \
  X(notify_no_email, "{0} does not send notifications by e-mail.")                                                                       \
  X(notify_enter_code, "A code is on its way to {0}. Confirm it with caduceus patient notify --code.")                                   \
  X(notified_waiting, "The patient has not been notified yet.")                                                                          \
  X(notified_sent, "A notification was sent to the patient.")                                                                            \
  X(notified_failed, "The notification could not be delivered. Tell the patient yourself.")                                              \
  X(notified_off, "The patient gets no notifications. Tell them yourself.")
