// Hands each message of docs/protocol.md §12 and §13 to its verifier, which has to accept the honest ones and no other.
#include "test/fuzz/decoder.h"
#include "test/fuzz/threshold_run.h"

namespace caduceus::threshold {
namespace {

struct MessageJudge : HonestRun {
  template <class T>
  static void only(const std::vector<T>& honest, const T& message, const auto& verdict) {
    CHECK(verdict.has_value() == std::ranges::any_of(honest, [&](const T& one) { return encode(one) == encode(message); }));
  }
  [[nodiscard]] DealRound after_deals() const {
    DealRound round(anew.terms);
    for (const Deal& deal : anew.deals) CHECK(round.add(deal));
    round.end_deals();
    return round;
  }
  [[nodiscard]] Checked<void> check(const Admission& admission, const NonceCommitments& quorum, const KeyPart& part) const {
    return check_key_part(ann.world.issuers, admission, asked.pending, quorum, part);
  }
  const Newcomer& asked = ann.newcomer;

  void operator()(const DealTerms& m) const { only({anew.terms}, m, DealRound(m).add(anew.deals[0])); }
  void operator()(const Deal& m) const { only(anew.deals, m, DealRound(anew.terms).add(m)); }
  void operator()(const Complaint& m) const { CHECK(!after_deals().add(m)); }
  void operator()(const ShareReceipt& m) const {
    DealRound round = after_deals();
    CHECK(round.end_complaints());
    only({receipt}, m, round.add(m));
  }
  void operator()(const SharedSecret& m) const { CHECK(m.share_key(m.holders)); }
  void operator()(const KeyShare& m) const { CHECK(!anew.deals[0].open_share(m.holder, m.value.expose() * G1::generator())); }
  void operator()(const Admission& m) const { only({asked.admission}, m, check(m, asked.quorum, asked.parts[0])); }
  void operator()(const NonceCommitments& m) const { only({asked.quorum}, m, check(asked.admission, m, asked.parts[0])); }
  void operator()(const KeyPart& m) const { only(asked.parts, m, check(asked.admission, asked.quorum, m)); }
  void operator()(const MatchingSlot& m) const { only({ann.slot}, m, ann.load(m)); }
  void operator()(const OpeningRequest& m) const { only({opened.request}, m, verify_scan(ann.loaded, m.guess, m.proof)); }
  void operator()(const Blindings& m) const { only(opened.blindings.items, m.items.back(), opened.comparison.verify(m.items.back())); }
  void operator()(const OpeningPart& m) const { only(opened.parts, m, opened.comparison.verify(m, opened.blinded)); }
};

}  // namespace

FUZZ_DECODER(threshold_message, AnyMessage) {
  static const MessageJudge judge;
  std::visit(judge, value);
}

}  // namespace caduceus::threshold
