// Shuts out the patient's other devices from a browser, by replacing the keys (client/patient/account/replaced_keys.h). Each stage
// is in the storage before it begins, so a tab may close at any point:
//
//   enrolling   the new wallet is made in next_folder; the present one is still in use
//   moving      the new wallet is in use; the old one stays in old_folder until every hospital has confirmed
//   done        the old one is erased; what has ended is shown until the patient dismisses it
#pragma once

#include "client/patient/session/wallet.h"

namespace caduceus::browser {

// Notes that the patient is to be asked whether a device was lost. Either of the next two is the answer.
void ask_about_lost_device();
void keep_other_devices();
void begin_shut_out();  // unless one is under way
// Attempts the present stage of a shut-out, if there is one. It may replace `wallet` with the new one. Returns what held it up.
[[nodiscard]] std::vector<Message> resume_shut_out(std::unique_ptr<Wallet>& wallet);
// Forgets a shut-out that is done.
[[nodiscard]] Result<void> dismiss_shut_out(Wallet& wallet);

// Reports what a shut-out would end, in sentences.
[[nodiscard]] Report what_ends(Wallet& wallet);
// Remembers from the outcome of a sync whether this device was shut out. Nothing is erased: a front desk can undo it.
void note_whether_signed_out(const Result<Report>& synced);
// Adds is_question_due, is_signed_out and shut_out.
void add_shut_out_standing(const Wallet& wallet, Report& standing);

}  // namespace caduceus::browser
