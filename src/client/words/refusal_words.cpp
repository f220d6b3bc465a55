// Has the sentences for people, by the reason's name. A sentence says what happened, and what to do.
#include <array>

#include "client/words/refusals.h"

namespace caduceus {
namespace {

// Sentences that several reasons share: what went wrong differs for programs only.
constexpr std::string_view damaged = "it is damaged, or is the wrong kind of file: check which file you chose, or get a new copy";
constexpr std::string_view wrong_keys = "the keys that came with it do not match each other: ask the enrolment authority for help";
constexpr std::string_view no_contact = "the key exchange with the other party failed: start again";
constexpr std::string_view meddled =
    "the connection was tampered with and has been closed: try again, and tell the hospital if this keeps happening";
constexpr std::string_view clock_off = "the computer's clock is wrong: set it, then try again";
constexpr std::string_view write_again = "the doctor's signature does not match these records: write them again";
constexpr std::string_view open_again = "the hospitals have no matching emergency request: start emergency access again";
constexpr std::string_view not_the_record =
    "the record received is not the one that its doctor signed: do not use it, and tell the hospital";
constexpr std::string_view busy = "the server is busy: try again in a minute";
constexpr std::string_view changed_meanwhile = "the emergency index has just been changed on another device: try again";
constexpr std::string_view bad_import = "the file cannot be read as medical records: export it again from the program that made it";

const auto refusal_sentences = std::to_array<RefusalWords>({
    // Files and texts.
    {"truncated", damaged},
    {"trailing_bytes", damaged},
    {"too_long", "it is too long, or is the wrong kind of file: shorten the text, or check which file you chose"},
    {"too_short", damaged},
    {"unknown_value", "it is damaged, or was made by a newer release: get a new copy, or upgrade"},
    {"not_canonical", damaged},
    {"identity_name", "a name may contain only a to z, 0 to 9, dots and hyphens: write it in lower case, without spaces"},
    {"identity_version", damaged},
    {"point_encoding", damaged},
    {"point_not_on_curve", damaged},
    {"point_not_in_group", damaged},
    {"point_is_identity", damaged},
    {"scalar_out_of_range", damaged},
    {"scalar_is_zero", damaged},
    {"gt_is_one", damaged},
    {"sealed_invalid", "it was changed, is incomplete, or is not meant for you: get a new copy from its source"},
    {"stream_truncated", "it is incomplete: get a new copy"},
    {"stream_after_last", damaged},
    {"keystore_format", "this is not a key file, or it was made by a newer release: check which file you chose, or upgrade"},
    {"keystore_parameters", damaged},
    {"keystore_passphrase", "wrong passphrase, or the file was changed: type it again, or use your backup"},
    {"wallet_backup", "this is not a backup of this wallet, or it is incomplete: choose another file"},
    {"backup_older", "the hospital has a newer backup of your wallet, from another phone or computer: try again to merge the two"},
    {"patient_moved", "this patient has a new card, for example after losing a phone: scan the new code in their app, and send this again"},
    {"successor_limit", "too many new keys were requested today: try again tomorrow, or go to the hospital's front desk"},
    {"name_replaced", "these keys were replaced: use your new wallet. If you did not replace them, go to the hospital's front desk"},
    {"replica_full", "there is no room to pass your changes on to your other devices: tell the hospital"},
    {"backups_full", "this hospital has no room for more backups: another hospital will store yours"},

    // Enrolment and accounts.
    {"parameters_inconsistent", wrong_keys},
    {"registration_proof", wrong_keys},
    {"issued_identity", wrong_keys},
    {"issued_partial_key", wrong_keys},
    {"issued_agreement_key", wrong_keys},
    {"issued_aggregate_key", wrong_keys},
    {"possession_invalid", wrong_keys},
    {"possession_of_sealing_key", wrong_keys},
    {"member_keys", "the keys in this public file do not belong to the member that it names: ask that member for a new copy"},
    {"token_unknown", "this invitation is not known: ask whoever gave it to you for a new one"},
    {"token_expired", "the invitation has expired: ask whoever gave it to you for a new one"},
    {"patient_unregistered", "this patient is not in the register, or has a new id: look them up in the list of patients"},
    {"code_other_person",
     "the hospital has these records under another name or date of birth than the code: use it for the right person, or ask the front desk"},
    {"representation_none", "nobody acts for this patient, so there is nothing to end: check the patient and the dates"},
    {"representation_ended",
     "the representative no longer acts for this patient, so their access and what they shared have ended: the hospital's front desk can move the records to the patient's own phone"},
    {"token_identity", "the invitation is for somebody else: use your own"},
    {"token_used", "somebody has used this invitation: if it was not you, tell whoever gave it to you at once"},
    {"invitation_damaged", "it is incomplete or was changed: copy all of it, from the first character to the last, and nothing else"},
    {"invitation_version", "it was made by a newer release: upgrade, then try again"},
    {"identity_enrolled", "there are keys for this name already: to replace them, ask for an invitation with the next --version"},
    {"certificate_request", wrong_keys},
    {"certificate_encoding", damaged},
    {"certificate_name", damaged},
    {"account_issued", "these are not the keys that the enrolment authority issued: use the folder in which you last enrolled"},
    {"transaction_pkg", "this account was not signed by this network's enrolment authority: check --pkg"},
    {"account_taken", "somebody has registered under this name: if it was not you, tell the enrolment authority at once"},
    {"account_unknown", "one of the people or hospitals involved is not registered yet: run caduceus register there first"},
    {"account_hospital", "this person belongs to another hospital: ask that hospital"},
    {"patient_unknown", "the patient is not registered, or the card does not match their registered keys: ask for a new card"},
    {"signature_other_key", "it was not signed with the registered keys: do not trust it, and ask its owner for a new one"},
    {"signature_invalid", "it was changed, or does not come from the stated sender: ask the sender for a new copy"},
    {"sender_other", "it was sent in somebody else's name: use the folder of the person concerned"},
    {"caller_other", "only the person concerned can do this: use that person's folder"},

    // Doctors' licences.
    {"licence_device", "the device number must be from 0 to 15: choose another"},
    {"licence_parties", "a licence must be issued by a hospital to a doctor: check both folders"},
    {"licence_issuer", "the licence was not signed by the hospital that it names: ask your hospital for a new one"},
    {"licence_period", "the licence would end before it begins: choose a later end"},
    {"licence_not_yet_valid", "the licence is not valid yet: check the computer's clock, or wait"},
    {"licence_expired", "the doctor's licence has expired: ask the hospital to renew it"},
    {"request_licence", "the licence is another doctor's: use your own"},
    {"doctor_revoked", "the hospital has withdrawn this doctor's licence: ask the hospital for the reason, or to reinstate it"},
    {"revocation_licence", "this licence is another doctor's or hospital's: give the file that was made when the doctor was hired"},
    {"revocation_redundant", "this is already in effect: no action is needed"},
    {"revocation_expired", "the licence has already expired: no action is needed"},

    // Signing records.
    {"slot_device", "the device number must be from 0 to 15: choose another"},
    {"slot_exhausted", "this device has reached its signing limit for now: try again in ten minutes"},
    {"slot_clock", clock_off},
    {"slot_epoch", clock_off},
    {"slot_waiting", "this device cannot sign for a while after a restore or a clock change: try again in 20 minutes"},
    {"slot_used", "the signature on these records reuses a one-time value: write them again"},
    {"aggregate_w_order", write_again},
    {"aggregate_w_set", write_again},
    {"aggregate_w_reused", write_again},
    {"aggregate_invalid", write_again},
    {"delivery_records", write_again},
    {"upload_unknown", "the hospital did not get all of the records: send them again"},
    {"upload_place", "the hospital did not get all of the records: send them again"},
    {"signer_retired", "these keys were used in an unsafe way and are permanently blocked: ask the enrolment authority for new ones"},

    // First contact of a patient with a hospital or a doctor.
    {"agreement_parties", no_contact},
    {"agreement_half", no_contact},
    {"agreement_peer", no_contact},
    {"agreement_mac", no_contact},
    {"agreement_state", "the key exchange is not complete yet: both sides have to sync, then try again"},
    {"agreement_pinned",
     "the other party knows you by earlier keys that this folder does not have: restore your latest backup, or ask the hospital's front desk to re-admit you"},
    {"agreement_unknown", "no keys have been exchanged with this person yet: both sides have to sync, then try again"},
    {"visit_unknown", "the patient has not linked to this hospital yet: ask them to add it in their app"},
    {"readmission", "this person is not a patient of this hospital: check whose card it is"},
    {"patient_name", "the patient's name must be 1 to 256 bytes long, and the date of birth written like 1950-03-02: check both"},
    {"card_parties", "this is not a patient's card, or it is damaged: ask the patient for a new one"},

    // Requests and consent.
    {"request_unknown", "there is no such request, or it was answered already: look at the list of requests"},
    {"session_server", meddled},
    {"session_signature", meddled},
    {"session_mixed", meddled},
    {"session_reflected", meddled},
    {"session_replayed", meddled},
    {"session_reordered", meddled},
    {"session_version", "this page and the hospital run different versions: reload the page"},
    {"session_certificate", "the identity of one side could not be verified: check the date on this phone, then ask the hospital"},
    {"grant_unknown", "there is no such grant: look for its number in the list of grants"},
    {"policy_parties", "a grant must be from a patient to a doctor, for one hospital: check the names"},
    {"policy_records", "choose from 1 to 256 records, each of them once"},
    {"policy_period", "the grant would end before it begins: choose a later end"},
    {"policy_uses", "a grant must allow 1 to 1,000 uses: choose another number"},
    {"grant_factors", "the grant is damaged: ask the patient for a new one"},
    {"grant_not_for_us", "the grant is for another doctor or hospital: choose one of your own"},
    {"grant_records", "the patient did not allow this record to be read: ask for it"},
    {"right_unknown", "the hospital has not seen this permission yet: refresh and try again"},
    {"catalogue_page", "the hospital sent an invalid list of records: try again, and tell the hospital if it happens again"},
    {"choice_limit", "you have changed what you share too often today: try again tomorrow, or end the sharing altogether"},
    {"team_other", "the patient's consent is for another hospital's care team: ask the patient for your own"},
    {"profession_limit",
     "nurses and pharmacists may add only notes and allergies, without ids of their own: use the form, or ask a doctor"},
    {"handover_limit", "this emergency access has been handed on too often: your colleague must open it with the patient's card or finger"},
    {"handover_other", "an emergency access can be handed over only to a colleague at the same hospital"},
    {"grant_not_yet_in_force", "the patient's consent starts later: try again then"},
    {"grant_expired", "the patient's consent has expired: ask again"},
    {"grant_used_up", "the records were read as often as the patient allowed: ask again"},
    {"grant_revoked", "the patient has withdrawn their consent: ask again if you need the records"},
    {"grant_forged", "this grant is not from the patient: ask them for one"},
    {"request_time", clock_off},
    {"request_signature", "the grant was given to another doctor, or to another folder of yours: ask from the folder that got it"},

    // Records.
    {"record_unknown", "there is no such record at this hospital: look for its number in the list of records"},
    {"record_place", "records have numbers like 1.2: look for it in the list of records"},
    {"records_loading", "your records have not all been loaded yet: try again when they have"},
    {"record_hidden", "the record is hidden while its erasure is pending: the hospital's front desk can undo that"},
    {"record_notice", "this is the hospital's own notice to the patient: only the operator can erase it"},
    {"record_erased", "the hospital has erased this record, or lost it in a restore: request the others without it"},
    {"record_hash", not_the_record},
    {"answer_records", not_the_record},
    {"record_not_on_chain", "the record is not confirmed yet: try again in a few minutes"},
    {"record-not-here", "the record is not confirmed yet: try again in a few minutes"},
    {"answer_unknown", "the download of these records has expired: request them again"},
    {"note_records", "the note refers to a record of another patient or hospital: check the record number"},
    {"access_log", "the hospital's list of who read your records is inconsistent with what it showed before: ask the hospital why"},

    // Mail.
    {"letter_parties", "the message was rejected because its sender or recipient is not the one stated"},
    {"letter_kind", "the message was rejected because its sender may not send this kind of message"},
    {"push_service", "the hospital does not send notifications to this browser: use e-mail or another browser"},
    {"email_not_offered", "the hospital does not send notifications by e-mail: ask at its front desk"},
    {"email_address", "that is not an e-mail address: write it like name@example.org"},
    {"notification_limit", "too many messages were sent just now: try again in 15 minutes"},
    {"mailbox_full", "the recipient's mailbox is full until they sync: try again later"},

    // Emergencies.
    {"emergency_not_committed", open_again},
    {"emergency_other_request", open_again},
    {"emergency_parties", open_again},
    {"emergency_used", "this emergency request has reached its limit of uses: start emergency access again"},
    {"emergency_expired", "this emergency request has expired: start emergency access again"},
    {"emergency_marks", "the patient's emergency index is still locked: unlock it with a card or a fingerprint before reading records"},
    {"emergency_limit", "this hospital has reached its daily limit for unlocking this patient's index: ask another hospital"},
    {"backing_unconfirmed", "your hospital requires your PIN for each emergency: try again and enter it"},
    {"backing_limit", "you have reached your daily limit of emergency accesses: ask a colleague, or your hospital"},
    {"backing_unknown", "your hospital is no longer waiting for this emergency request: start emergency access again"},
    {"backing_other", "your hospital is waiting for a different emergency request: start emergency access again"},
    {"pin_taken", "the doctor has another PIN already: the hospital can reset it"},
    {"template_unusable", "the scan is not clear enough: scan again"},
    {"biometrics_differ", "the scan does not match this patient: check that it is the right person and the right finger, and scan again"},
    {"scan_kind", "the patient has not set up this way of opening their records, or has cancelled it: use another one"},
    {"code_mistyped", "the code has a mistake, or is incomplete: compare it character by character, or scan it"},
    {"card_cancelled",
     "the patient has cancelled this card: look for a newer one, also on their phone's lock screen, or use a fingerprint"},
    {"card_pending",
     "this card is not active yet: try again in a few minutes, or use a fingerprint, or the previous card unless it was reported lost"},
    {"lookup_limit", "you or your hospital have used up today's searches for patients: ask a colleague, or use the patient's card"},
    {"keyslot_version", "the patient's emergency key was made by a newer release: upgrade this program"},
    {"keyslot_key", "the patient's emergency key is damaged at this hospital: ask another one"},
    {"keyslot_other", "this hospital has an outdated emergency key for the patient: ask another hospital"},
    {"keyslot_unknown", "no emergency key is stored here for this patient: the patient has to set up emergency access first"},

    // The patient's emergency index.
    {"index_entry_padding", damaged},
    {"index_version", changed_meanwhile},
    {"index_entry_unknown", changed_meanwhile},
    {"call_number", changed_meanwhile},
    {"index_limit", "the emergency index is full: publish fewer records or keywords"},
    {"index_holders", "from 1 to 16 hospitals can keep an emergency key: name each of them once"},

    // Disputes.
    {"dispute_request", "there was no such emergency: look for its number in the list of accesses"},
    {"dispute_repeated", "you have disputed this already: no action is needed"},
    {"dispute_unknown", "there is no such dispute: look for its number in the list of disputes"},
    {"dispute_hospital", "another hospital endorsed this emergency access and has to answer for it: ask that hospital"},
    {"dispute_answered", "the dispute has already been answered, and only the first answer counts: no action is needed"},

    // What the hospitals record together.
    {"sup_behind", "this hospital has lost contact with the others, and cannot release records for now: try again in a few minutes"},
    {"transaction_parties", "your role does not allow this: check that you are using the right folder"},
    {"transaction_known", "this has already been recorded: no action is needed"},
    {"transaction_time", clock_off},
    {"pool_known", "this has already been sent and is being recorded: wait a minute"},
    {"pool_full", busy},
    {"pool_share", "too many of your requests are waiting to be recorded: try again in a few minutes"},
    {"hospital_busy", busy},
    {"busy", busy},
    {"dropped", "the request timed out before it was recorded: try again"},
    {"older-release", "a hospital still runs release 0.1.0, which cannot follow this change: upgrade it first"},
    {"no-commit-yet", "the network has only just begun: try again in a minute"},
    {"block-not-here", "this node does not have that block: check its height, or ask another node"},
    {"no-network-file", "the hospital cannot read one of its own files: tell its front desk, and try again later"},
    {"authority-failed", "the enrolment authority cannot write to its disk: tell its operator, and try again later"},
    {"genesis_hospital", "a hospital is listed twice, or an entry is not a hospital: give each hospital's public file once"},

    // Members.
    {"seat_signer", "the signing key is not this hospital's current key in the consortium: see caduceus hospital members"},
    {"seat_taken", "this name or key has been used in the consortium before: enrol under another name"},
    {"seat_unknown", "that hospital is not a member: see caduceus hospital members"},
    {"seat_too_few", "too few members would be left: admit another hospital first"},
    {"seat_holds_shares",
     "too few hospitals would be left that hold shares of the master secrets: start those that are down, and try again when caduceus hospital shares lists them"},
    {"custody_none", "the authority has not handed its secrets over to the hospitals: ask the consortium's operators"},
    {"custody_held",
     "the hospitals hold the master secrets already: to join, ask a hospital for an invitation; for emergencies, enrol your biometrics again with the newest program"},
    {"share_missing",
     "this hospital has no share of the master secrets at the moment: try again in a few minutes, or ask another hospital"},
    {"holders_too_few", "too few hospitals are responding at the moment: try again in a few minutes"},
    {"admission_taken",
     "this name already has keys, or an unfinished enrolment: continue in the folder where the enrolment began, or ask the hospital for an invitation under another name"},
    {"admission_unknown", "the hospitals do not know of this admission yet: try again in a minute"},
    {"admission_waits", "a new hospital needs the approval of most members: ask their operators, then try again"},
    {"admission_limit", "the hospital has reached its daily limit of enrolments: try again tomorrow"},
    {"certificate_signature",
     "the certificate was not signed by the member that it names: check the address, and tell the hospital's operator"},
    {"hospital_gone", "the hospital has left the consortium: its patients' records are at its successor"},
    {"handover_unwanted",
     "the other hospital has not agreed to take over these records: ask its operator to run caduceus hospital take-over"},

    // Import.
    {"json_structure", bad_import},
    {"json_depth", bad_import},
    {"fhir_resource", bad_import},
    {"fhir_size", "the file has more than 64 MiB: export it in parts"},
    {"fhir_resources", "the file has more than 50,000 entries: export it in parts"},
    {"fhir_records", "the records come to more than 256 MiB: export them in parts"},
    {"media_type", "the media type contains invalid characters: write it like text/plain"},

    // Patients' documents and error reports.
    {"report_limit", "this hospital cannot take more of your reports: wait for its answers, or ask its front desk"},
    {"document_type", "only JPEG or PNG photos and PDF files can be added: save the file as one of these first"},
    {"document_size", "the file is larger than 25 MB: choose a smaller one, or add it in parts"},
    {"document_quota", "you have used your 500 MB or 1,000 documents here: withdraw large ones, or choose another hospital"},
    {"document_other", "you can withdraw only what you added yourself: report an error in this record instead"},
    {"signer_missing", "the hospital cannot take documents at the moment: try again in a few minutes, then tell its front desk"},
    {"submission_unsupported", "this hospital's software does not support this yet: ask its front desk"},
});

}  // namespace

std::span<const RefusalWords> all_refusal_words() { return refusal_sentences; }

}  // namespace caduceus
