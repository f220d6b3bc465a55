#include "test/fuzz/custody_run.h"
#include "test/fuzz/decoder.h"

namespace caduceus::sup {

// A refused word leaves no trace. After any other, the round comes to its end, and no foreign sharing is in force.
FUZZ_DECODER(custody_word, CustodyWord) {
  static HonestHandOver run;
  for (const auto& moment : run.moments) {
    run.steps = moment.before;
    if (moment.word.index() != value.index() || !run.say(moment.hospital, value, moment.key)) continue;
    while (run.view().round.phase != RoundPhase::over) run.wait_a_phase();
    if (const auto custody = run.custody()) CHECK(custody->secrets[0].public_key() == run.rules.custody.parameters.signing);
  }
}

}  // namespace caduceus::sup
