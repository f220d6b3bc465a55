// Steps holders through dealing anew, enrolment and opening while a seed takes them down, restarts them and lets k − 1
// of them lie. Nobody honest may be blamed, no wrong result may be accepted, and every task has to end.
#include <map>
#include <set>

#include "test/attacks/refusal.h"
#include "test/threshold_world.h"

namespace caduceus::threshold {
namespace {

template <class Message>
Message over_the_wire(const Message& message) {
  return decode<Message>(encode_secret(message).expose()).value();
}

class stepped_holders : public testing::Test {
 protected:
  SeededRng rng{0};
  std::map<std::string, int> seen;

  bool happens(const std::string& fault, std::uint64_t one_in) {
    if (rng.below(one_in) != 0) return false;
    ++seen[fault];
    return true;
  }
  // The first k − 1 holders of a sharing are those who may lie.
  static bool may_lie(const SharedSecret& secret, HolderNumber j) { return j < secret.commitments.items.size(); }
  // A holder that missed its share has 0 in its place.
  static bool has_share(const Held& held, HolderNumber j) { return !held.of(j).value.expose().is_zero(); }

  void step_deal(DealRound& round, const DealTerms& terms, const KeyShare& own, std::set<HolderNumber>& dealt) {
    SeededRng same = rng;
    Deal deal = make_deal(terms, own, rng);
    if (may_lie(*terms.previous, own.holder) && happens("bad share", 2)) {
      SecretScalars logarithms = random_scalars(terms.threshold + 2U, same);
      logarithms.front() = logarithms.back() = own.value.expose();
      deal.shares.items[rng.below(deal.shares.items.size())] += Scalar(1);
      deal.proof = prove_logarithms(deal.id(), logarithms, rng);
    }
    EXPECT_EQ(round.add(over_the_wire(deal)).has_value(), dealt.insert(own.holder).second);
  }

  // Runs one round. The old shares stay unless the round comes into force.
  bool try_dealing(Held& held, HolderNumber k, HolderNumber n) {
    const RoundSetup setup(held.secret, k, n, rng);
    DealRound round(over_the_wire(setup.terms));
    std::set<HolderNumber> dealt;
    for (const KeyShare& own : held.shares) {
      if (!has_share(held, own.holder) || happens("dealer down", 4)) continue;
      do step_deal(round, setup.terms, own, dealt);
      while (happens("dealer restarted", 5));
    }
    round.end_deals();
    for (const RoundKey& key : setup.keys) {
      if (happens("down for complaints", 4)) continue;
      for (const Complaint& complaint : round.complaints(over_the_wire(key), rng)) {
        EXPECT_TRUE(may_lie(held.secret, complaint.dealer));
        EXPECT_THAT(round.add(over_the_wire(complaint)), accepted());
        ++seen["complaint"];
      }
    }
    const Checked<SharedSecret> secret = round.end_complaints();
    if (!secret) return false;
    Held next{*secret, {}};
    for (const RoundKey& key : setup.keys) {
      next.shares.push_back(round.share(key).value_or(KeyShare{key.holder, {}}));
      if (!has_share(next, key.holder)) ++seen["share missed"];
      if (happens("down for receipts", 8)) continue;
      EXPECT_EQ(round.add(over_the_wire(make_receipt(setup.terms, next.shares.back(), rng))).has_value(), has_share(next, key.holder));
    }
    if (!round.is_in_force()) return false;
    EXPECT_EQ(secret->public_key(), held.secret.public_key());
    held = std::move(next);
    return true;
  }

  void deal_anew(Held& held, HolderNumber k, HolderNumber n) {
    for (int rounds = 1; !try_dealing(held, k, n); ++rounds) {
      ++seen["round failed"];
      ASSERT_LT(rounds, 50);
    }
  }

  // Asks the first k holders that are up and not left out, until an attempt succeeds.
  void until_done(const SharedSecret& secret, const std::set<HolderNumber>& left_out, const std::function<bool(const Numbers&)>& attempt) {
    for (int attempts = 0; attempts < 50; ++attempts) {
      Numbers quorum;
      for (HolderNumber j = 1; j <= secret.holders && !secret.check_quorum(quorum); ++j) {
        if (!left_out.contains(j) && !happens("holder down", 3)) quorum.push_back(j);
      }
      if (secret.check_quorum(quorum) && attempt(quorum)) return;
    }
    FAIL() << "the task does not end";
  }

  bool try_enrolment(const HandedOver& world, const Numbers& quorum, std::set<HolderNumber>& left_out) {
    Newcomer lee(world, the_doctor, hospital_at(1), quorum, rng);
    std::set<HolderNumber> liars;
    for (IssuingSession& session : lee.sessions) {
      const HolderNumber j = session.commitment.holder;
      IssuingShares shares = over_the_wire(world.shares(j));
      if (happens("issuer restarted", 6)) {
        session = {};
        EXPECT_THAT(issue_part(world.issuers, shares, session, lee.quorum, rng), refused_as(Reject::nonce_unknown));
        return false;
      }
      if (may_lie(world.issuers.secrets[0], j) && happens("wrong key part", 2)) {
        shares[rng.below(4)].value.expose() = Scalar::random(rng);
        liars.insert(j);
      }
      lee.parts.push_back(over_the_wire(issue_part(world.issuers, shares, session, over_the_wire(lee.quorum), rng).value()));
    }
    EXPECT_EQ(combine_key_parts(world.issuers, lee.admission, lee.pending, lee.quorum, lee.parts).has_value(), liars.empty());
    for (const KeyPart& part : lee.parts) {
      if (!check_key_part(world.issuers, lee.admission, lee.pending, lee.quorum, part)) left_out.insert(part.holder);
      EXPECT_EQ(left_out.contains(part.holder), liars.contains(part.holder));
    }
    return liars.empty();
  }

  static std::set<HolderNumber> without_shares(std::span<const Dealt> sharings) {
    std::set<HolderNumber> holders;
    for (const Held& held : sharings) {
      for (const KeyShare& share : held.shares) {
        if (!has_share(held, share.holder)) holders.insert(share.holder);
      }
    }
    return holders;
  }

  void open(const Vaulted& ann) {
    const Held& held = ann.holders;
    const PendingGuess pending = ann.guess(rng.below(150), rng);
    const OpeningRequest request = over_the_wire(OpeningRequest{pending.guess, prove_scan(ann.loaded, pending, rng)});
    const Comparison comparison = Comparison::of(held.secret, ann.loaded, pending.guess).value();
    std::vector disks(held.shares.size(), committed_for(pending.guess));
    std::set<HolderNumber> left_out = without_shares({&ann.holders, 1});
    until_done(held.secret, left_out, [&](const Numbers& quorum) {
      std::map<HolderNumber, ComparisonSession> memory;
      Blindings blindings;
      std::vector<Row> rows;
      std::vector<Row> parts;
      for (const HolderNumber j : quorum) {
        memory[j] = begin_comparison(held.secret, held.of(j), ann.loaded, disks[j - 1U], request, rng).value();
        blindings.items.push_back(over_the_wire(memory[j].blinding));
        rows.push_back(comparison.verify(blindings.items.back()).value());
      }
      for (const HolderNumber j : quorum) {
        if (!seen.contains("comparer restarted") && happens("comparer restarted", 2)) {
          memory.erase(j);
          EXPECT_THAT(finish_comparison(held.of(j), memory[j], blindings, rng), refused_as(Reject::nonce_unknown));
          return false;
        }
        OpeningPart part = finish_comparison(held.of(j), memory[j], blindings, rng).value();
        const bool lies = may_lie(held.secret, j) && happens("wrong opening part", 1);
        if (lies) part.points.items[rng.below(part.points.items.size())].bytes[0] ^= 0x20;
        const Checked<Row> row = comparison.verify(over_the_wire(part), rows);
        EXPECT_EQ(!row, lies);
        if (!row) {
          left_out.insert(j);
          return false;
        }
        parts.push_back(*row);
      }
      EXPECT_EQ(comparison.open_vault(ann.loaded, pending.reply_secret, parts).value().expose(), ann.vault.expose());
      return true;
    });
  }
};

TEST_F(stepped_holders, enrol_while_the_consortium_grows_and_shrinks) {
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    SCOPED_TRACE(seed);
    rng = SeededRng(seed);
    HandedOver world(2, 4, rng);
    for (const auto& [k, n] : {std::pair<HolderNumber, HolderNumber>{3, 7}, {2, 4}}) {
      std::set<HolderNumber> left_out;
      // Enrolment needs 2k − 1 holders that each have all four shares.
      do {
        for (std::size_t i = 0; i < 4; ++i) {
          ASSERT_NO_FATAL_FAILURE(deal_anew(world.dealt[i], k, n));
          world.issuers.secrets[i] = world.dealt[i].secret;
        }
        left_out = without_shares(world.dealt);
      } while (n - left_out.size() < 2U * k - 1);
      until_done(world.issuers.secrets[0], left_out, [&](const Numbers& quorum) { return try_enrolment(world, quorum, left_out); });
    }
  }
  for (const char* fault :
       {"complaint", "share missed", "round failed", "dealer restarted", "holder down", "issuer restarted", "wrong key part"}) {
    EXPECT_GT(seen[fault], 0) << fault;
  }
}

TEST_F(stepped_holders, open_one_slot_before_and_after_dealing_anew) {
  Vaulted ann(1, 1536, rng);
  open(ann);
  ASSERT_NO_FATAL_FAILURE(deal_anew(ann.holders, 3, 7));
  open(ann);
  for (const char* fault : {"holder down", "comparer restarted", "wrong opening part"}) EXPECT_GT(seen[fault], 0) << fault;
}

}  // namespace
}  // namespace caduceus::threshold
