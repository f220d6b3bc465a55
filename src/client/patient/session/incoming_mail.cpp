#include "client/patient/session/incoming_mail.h"

#include "core/roles/patient/patient_letters.h"
#include "core/roles/records/patient_document.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

// Adds one letter to a page's step. A refused one is dropped, with its reason. `from` is the sender of the one before.
// Errors: the letter is to be read again.
Result<Checked<pat::LetterOutcome>> read_letter(Wallet& wallet, WriteSet& page, std::optional<Party>& from, const Envelope& envelope,
                                                Synced& synced) {
  const auto letter = open_letter(wallet.self().sealing, envelope, [&](const Letter& one) { return pat::is_duplicate(page, one); });
  if (!letter) return reject(letter.error());
  if (letter->from.role != Role::doctor && letter->from.role != Role::hospital) return reject(Reject::letter_kind);
  if (!from || from->key.identity != letter->from) from = page.get(pat::correspondents, letter->from);
  if (!from) {
    TRY(from, wallet.find_party(letter->from));
  }
  if (!from) return reject(Reject::account_unknown);
  const PendingTables pending(page);
  WriteSet step(pending);
  if (const auto* const request = std::get_if<ScopedQuestion>(&letter->content); request != nullptr && request->referrer) {
    if (request->referrer->doctor.role != Role::doctor) return reject(Reject::letter_kind);
    TRY(const auto referrer, wallet.find_party(request->referrer->doctor));
    if (referrer) step.put(pat::correspondents, request->referrer->doctor, *referrer);
  }
  auto outcome = receive(step, wallet.self(), *from, *letter, wall_clock(), wallet.rng());
  if (outcome) page.add(step);
  const auto* const notice = std::get_if<RecordNotice>(&letter->content);
  if (notice != nullptr && outcome == pat::LetterOutcome::record && is_export(notice->terms, notice->media_type.value))
    synced.has_new_export = true;
  return outcome;
}

void count_letter(const Checked<pat::LetterOutcome>& outcome, Synced& synced) {
  if (!outcome) {
    ++synced.refused;
    synced.troubles.push_back(Message("a message was dropped: {0}"_t, {Message::of(outcome.error())}));
    return;
  }
  if (*outcome == pat::LetterOutcome::record) ++synced.records;
  if (*outcome == pat::LetterOutcome::agreement) ++synced.agreements;
  if (*outcome == pat::LetterOutcome::access) ++synced.accesses;
  if (*outcome == pat::LetterOutcome::same_opening) ++synced.same_openings;
  if (*outcome == pat::LetterOutcome::report) ++synced.reports;
  if (*outcome == pat::LetterOutcome::dispute_reply) ++synced.replies;
}

}  // namespace

Result<void> take_letters(Wallet& wallet, std::span<const NumberedEnvelope> envelopes, Synced& synced) {
  WriteSet page = wallet.step();
  std::optional<Party> sender;
  for (const NumberedEnvelope& one : envelopes) {
    const auto outcome = read_letter(wallet, page, sender, one.envelope, synced);
    if (!outcome) {
      TRY_VOID(wallet.commit(page));
      return tl::unexpected(outcome.error());
    }
    count_letter(*outcome, synced);
  }
  return wallet.commit(page);
}

}  // namespace caduceus
