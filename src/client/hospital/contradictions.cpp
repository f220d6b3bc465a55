#include "client/hospital/contradictions.h"

#include "client/words/refusals.h"
#include "core/sup/state_entries.h"

namespace caduceus {

Result<std::vector<Contradiction>> find_contradictions(const CommitteeChain& committees, const Prove& prove, Language language) {
  std::vector<Identity> hospitals;
  std::vector<sup::AskProof> questions;
  // Older evidence stays in the state, and is not asked for each time.
  constexpr EpochNumber epochs_looked_at = 8;
  for (EpochNumber epoch = committees.epoch() - std::min(committees.epoch(), epochs_looked_at - 1); epoch <= committees.epoch(); ++epoch) {
    sup::Place place = 0;
    for (const Seat& seat : committees.at(epoch).seats) {
      hospitals.push_back(seat.hospital);
      questions.push_back({sup::SnapshotTrie::state, {sup::StateKey::evidence(place++, epoch)}});
    }
  }
  TRY(const std::vector<Proven> answers, prove(questions));
  std::vector<Contradiction> found;
  for (std::size_t place = 0; place < answers.size(); ++place) {
    if (!answers[place].value) continue;
    const auto evidence = decode<Equivocation>(*answers[place].value);
    if (!evidence) {
      const std::string what = say(language, Phrase::unreadable_evidence);
      return failure(say(language, Phrase::refused_in_words, {what, in_words(language, evidence.error())}));
    }
    found.push_back({hospitals[place].name.value, evidence->view});
  }
  return found;
}

}  // namespace caduceus
