// Holds what is said to people. po/zh_CN.po has the Chinese; JSON is the same in both languages.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "client/words/bulk_phrases.h"
#include "client/words/chart_phrases.h"
#include "client/words/consent_phrases.h"
#include "client/words/console_phrases.h"
#include "client/words/continuity_phrases.h"
#include "client/words/directory_phrases.h"
#include "client/words/doctor_phrases.h"
#include "client/words/founding_phrases.h"
#include "client/words/front_desk_phrases.h"
#include "client/words/hospital_phrases.h"
#include "client/words/notification_phrases.h"
#include "client/words/office_phrases.h"
#include "client/words/page_phrases.h"
#include "client/words/patient_phrases.h"
#include "client/words/scan_phrases.h"
#include "client/words/sharing_phrases.h"
#include "client/words/submission_phrases.h"
#include "core/base/language.h"

namespace caduceus {

// Takes "en" or "zh"; of nothing, what the environment says (LC_ALL, LC_MESSAGES, LANG).
[[nodiscard]] Language language_of(const std::string& option);

// X(phrase, English). {0}, {1}, … stand for what is said with it. The phrases of one party stand in a file of
// its own.
#define CADUCEUS_COMMON_PHRASES(X)                                     \
  /* Labels. */                                                        \
  X(hospital, "hospital")                                              \
  X(letters, "messages read")                                          \
  X(records_held, "records")                                           \
  X(unreachable, "could not be reached")                               \
  X(question, "request")                                               \
  X(height, "in block of the hospitals' chain")                        \
  /* Questions on the terminal. */                                     \
  X(your_passphrase, "the passphrase of your keys: ")                  \
  X(the_same_again, "enter it again: ")                                \
  /* Where a record stands. */                                         \
  X(anchored, "verified: anchored")                                    \
  X(in_a_block, "not verified yet: in a block")                        \
  X(not_on_chain, "not verified: not on chain")                        \
  /* What was done with records. */                                    \
  X(nothing_here, "nothing")                                           \
  /* What doctors see beside that. */                                  \
  X(grants_in_force, "grants in force")                                \
  X(letters_waiting, "messages waiting to be sent")                    \
  /* What went wrong. */                                               \
  X(record_of, "record {0} of {1}")                                    \
  X(no_such_hospital, "the consortium has no hospital {0}")            \
  X(no_time, "give a time with --hours or --seconds")                  \
  X(bad_place, "\"{0}\" is not a record number: write 1.2, or h2:1.2") \
  X(bad_hex, "\"{0}\" is not {1} hexadecimal digits")                  \
  X(no_account_on_sup, "SUP has no account for {0}")                   \
  X(was_refused, "{0}: {1} ({2})")

#define CADUCEUS_PHRASES(X)      \
  CADUCEUS_COMMON_PHRASES(X)     \
  CADUCEUS_BULK_PHRASES(X)       \
  CADUCEUS_CHAIN_PHRASES(X)      \
  CADUCEUS_CHART_PHRASES(X)      \
  CADUCEUS_NOTIFY_PHRASES(X)     \
  CADUCEUS_CONSENT_PHRASES(X)    \
  CADUCEUS_CONSOLE_PHRASES(X)    \
  CADUCEUS_CONTINUITY_PHRASES(X) \
  CADUCEUS_OFFICE_PHRASES(X)     \
  CADUCEUS_DESK_PHRASES(X)       \
  CADUCEUS_DIRECTORY_PHRASES(X)  \
  CADUCEUS_DOCTOR_PHRASES(X)     \
  CADUCEUS_FOUNDING_PHRASES(X)   \
  CADUCEUS_FRONT_DESK_PHRASES(X) \
  CADUCEUS_HOSPITAL_PHRASES(X)   \
  CADUCEUS_HOUSE_PHRASES(X)      \
  CADUCEUS_INVITATION_PHRASES(X) \
  CADUCEUS_CUSTODY_PHRASES(X)    \
  CADUCEUS_MEMBER_PHRASES(X)     \
  CADUCEUS_PAGE_PHRASES(X)       \
  CADUCEUS_PATIENT_PHRASES(X)    \
  CADUCEUS_SHARING_PHRASES(X)    \
  CADUCEUS_RECOVERY_PHRASES(X)   \
  CADUCEUS_SCAN_PHRASES(X)       \
  CADUCEUS_SUBMISSION_PHRASES(X) \
  CADUCEUS_TRY_PHRASES(X)        \
  CADUCEUS_VAULT_PHRASES(X)      \
  CADUCEUS_WRITING_PHRASES(X)

enum class Phrase : std::uint16_t {
#define CADUCEUS_PHRASE(phrase, english) phrase,
  CADUCEUS_PHRASES(CADUCEUS_PHRASE)
#undef CADUCEUS_PHRASE
};

[[nodiscard]] std::string say(Language language, Phrase phrase, std::initializer_list<std::string> with = {});

}  // namespace caduceus
