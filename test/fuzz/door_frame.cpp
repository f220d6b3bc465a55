#include "core/door/session.h"
#include "test/fuzz/decoder.h"

namespace caduceus::fuzz {

// What a door passes on, read as either end of a session reads it. Nobody who lacks the keys is let in, or believed.
FUZZ_DECODER(door_frame, door::Relayed) {
  door::Session session({}, SecretKey(Bytes32{1}), true);
  round_trip<door::Request>(value.frame.value, [](const door::Request& /*request*/) {});
  const bool is_request = accepted;
  round_trip<door::Answer>(value.frame.value, [](const door::Answer& answer) {
    SeededRng rng(1);
    if (const auto* const welcome = std::get_if<door::Welcome>(&answer)) CHECK(!door::ClientHandshake({}, rng).finish(*welcome, {}, {}));
    if (const auto* const sealed = std::get_if<door::Sealed>(&answer))
      CHECK(!door::Session({}, SecretKey(Bytes32{1}), false).open(*sealed));
  });
  accepted = accepted || is_request;
  // A stranger has a session's keys, and seals what he likes as his proof.
  const auto who = session.open_proof(door::Session({}, SecretKey(Bytes32{1}), false).seal(value.frame.value), {}, {});
  CHECK(!who || !*who);
}

}  // namespace caduceus::fuzz
