// Deals, enrols by two holders, makes a slot of version 3, deals anew, and opens the slot. Then hospitals take
// their part in a round over SUP, whose rules would branch on any secret that a word had.
#include "test/custody_steps.h"
#include "test/secrets/marks.h"
#include "test/secrets/sections.h"
#include "test/threshold_world.h"

namespace caduceus {

void shared_secrets(Rng& rng) {
  const threshold::Vaulted ann(1, Template::least_usable, rng);
  still_secret(ann.patient.keys.signing.partial);
  still_secret(ann.patient.account_key->k0);
  still_secret(ann.templates[0].value);
  const threshold::Newcomer& newcomer = ann.newcomer;
  CHECK(check_key_part(ann.world.issuers, newcomer.admission, newcomer.pending, newcomer.quorum, newcomer.parts[0]));

  const threshold::Dealt anew(&ann.holders, {2, 3}, 2, 3, rng);
  still_secret(anew.of(1).value);
  CHECK(!is_poisoned(encode(make_complaint(anew.deals[0], anew.keys[0], rng))));
  CHECK(!is_poisoned(encode(make_receipt(anew.terms, anew.of(1), rng))));

  const threshold::PendingGuess pending = ann.guess(100, rng);
  CHECK(is_poisoned(memory_of(pending.signs[0])));
  still_secret(threshold::Compared(anew, {1, 3}, ann.loaded, pending, rng).outcome.value());

  sup::CustodySteps hospitals;
  hospitals.hospitals_rng = &rng;
  hospitals.hand_over();
  still_secret(hospitals.held(1).value().vault.value);
}

}  // namespace caduceus
