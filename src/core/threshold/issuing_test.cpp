#include "core/chain/sup_transaction.h"
#include "test/attacks/refusal.h"
#include "test/threshold_world.h"

namespace caduceus::threshold {
namespace {

static_assert(!std::is_copy_constructible_v<IssuingSession> && !HasFields<OneTimeScalars>);

class issuing : public testing::Test {
 protected:
  SeededRng rng{2};
  HandedOver world{2, 4, rng};
  const Issuers& issuers = world.issuers;
  Newcomer ann{world, the_patient, her_account, {1, 3}, rng};

  Checked<KeyPart> part_of_first(IssuingSession& session, const NonceCommitments& quorum) {
    return issue_part(issuers, world.shares(1), session, quorum, rng);
  }
  Checked<IssuingSession> begin(const RegistrationRequest& request) {
    return begin_issuing(issuers, world.shares(1), ann.admission, request, rng);
  }
  Checked<MemberKeys> combine(const std::vector<KeyPart>& parts) {
    return combine_key_parts(issuers, ann.admission, ann.pending, ann.quorum, parts);
  }
  SecretBytes content_of(const KeyPart& part) {
    return open_sealed({the_patient, ann.pending.secret_value.copy(), {}}, "key-part", part.sealed).value();
  }
};

TEST_F(issuing, every_quorum_gives_the_keys_that_the_authority_would) {
  const G1& ppub = issuers.parameters.signing;
  for (const Numbers& holders : std::vector<Numbers>{{1, 2}, {1, 3}, {1, 4}, {2, 3}, {2, 4}, {3, 4}, {1, 2, 3, 4}}) {
    const MemberKeys member = Newcomer(world, the_doctor, hospital_at(1), holders, rng).finish(world, rng);
    const SigningKey& key = member.keys.signing;
    EXPECT_EQ(member.keys.agreement.g2.expose(), extract_agreement_key(world.master.agreement, the_doctor).g2.expose());
    EXPECT_THAT(verify(ppub, key.verification_key(), "test", {}, sign(ppub, key, "test", {}, rng)), accepted());
    const RegistrationTerms terms{the_doctor, EncodedG1::of(key.public_point), {}, {}, {}, hospital_at(1), {}};
    EXPECT_THAT(verify_part(AffineG2(issuers.accounts_key), account_statement(issuers.net, terms), member.account_signature), accepted());
    EXPECT_FALSE(member.account_key);
  }
  EXPECT_EQ(ann.finish(world, rng).account_key.value().k1.expose(), extract_aggregate_key(world.master.aggregate, her_account).k1.expose());
}

TEST_F(issuing, only_the_admitted_newcomer_gets_keys) {
  const PendingRegistration thief = begin_registration(issuers.parameters.signing, the_patient, rng);
  EXPECT_THAT(begin(thief.request), refused_as(Reject::token_used));
  EXPECT_THAT(begin(begin_registration(issuers.parameters.signing, the_doctor, rng).request), refused_as(Reject::token_identity));
  RegistrationRequest copied = thief.request;
  copied.commitment = ann.admission.commitment;
  EXPECT_THAT(begin(copied), refused_as(Reject::registration_proof));
  ann.finish(world, rng);
  EXPECT_THAT(combine_key_parts(issuers, ann.admission, thief, ann.quorum, ann.parts), refused_as(Reject::key_part_invalid));
  // A patient whose account were a hospital would be given that hospital's aggregate key.
  ann.admission.account = hospital_at(2);
  EXPECT_THAT(begin(ann.pending.request), refused_as(Reject::transaction_parties));
}

TEST_F(issuing, a_holder_who_changes_any_value_is_named) {
  ann.finish(world, rng);
  const auto check = [&](const KeyPart& part) { return check_key_part(issuers, ann.admission, ann.pending, ann.quorum, part); };
  EXPECT_THAT(check(ann.parts[0]), accepted());
  // These bytes are the last of the response, and the first of each point, where the bit 0x20 is the sign.
  for (const std::size_t at : {31U, 32U, 256U, 304U, 352U, 400U, 448U, 496U}) {
    SecretBytes content = content_of(ann.parts[1]);
    content.expose()[at] ^= 0x20;
    const KeyPart wrong{3, seal_to(the_patient, ann.admission.commitment, "key-part", content.expose(), rng)};
    EXPECT_THAT(combine({ann.parts[0], wrong}), refused_as(Reject::key_part_invalid)) << at;
    EXPECT_THAT(check(wrong), refused_as(Reject::key_part_invalid)) << at;
  }
  EXPECT_THAT(check({2, ann.parts[0].sealed}), refused_as(Reject::holder_unknown));
  EXPECT_THAT(combine({ann.parts[0]}), refused_as(Reject::holders_too_few));
  EXPECT_THAT(combine({ann.parts[0], ann.parts[0]}), refused_as(Reject::holder_unknown));
}

TEST_F(issuing, a_nonce_serves_once_and_only_in_a_quorum) {
  EXPECT_THAT(part_of_first(ann.sessions[0], ann.quorum), accepted());
  EXPECT_THAT(part_of_first(ann.sessions[0], ann.quorum), refused_as(Reject::nonce_unknown));
  IssuingSession restarted = begin(ann.pending.request).value();
  EXPECT_THAT(part_of_first(restarted, ann.quorum), refused_as(Reject::nonce_unknown));
  IssuingSession alone = begin(ann.pending.request).value();
  EXPECT_THAT(part_of_first(alone, {{alone.commitment}}), refused_as(Reject::holders_too_few));
  IssuingSession twice = begin(ann.pending.request).value();
  EXPECT_THAT(part_of_first(twice, {{twice.commitment, twice.commitment}}), refused_as(Reject::holder_unknown));
}

TEST_F(issuing, nonces_that_came_back_from_a_disk_would_give_the_share_away) {
  const SecretScalars on_disk = ann.sessions[0].nonces.take().value();
  // Each answer is an equation z = d + b·e + f·λ·s in the three unknowns d, e and s.
  std::array<Scalar, 3> z, b, f;
  for (std::size_t i = 0; i < 3; ++i) {
    ann.sessions[0].nonces = OneTimeScalars(on_disk);
    ann.quorum.items[1].hiding += G1::generator();
    z[i] = Scalar::decode(content_of(part_of_first(ann.sessions[0], ann.quorum).value()).expose().first(32)).value();
    const Bytes32 id = digest("issuance", issuers.net, issuers.secrets, ann.admission, ann.quorum);
    const auto binding = [&](HolderNumber j) { return hash_to_scalar(ScalarHash::h2, {as_bytes("binding"), id, encode(j)}); };
    G1 point = ann.admission.commitment;
    for (const NonceCommitment& one : ann.quorum.items) point += one.hiding + binding(one.holder) * one.binding;
    b[i] = binding(1);
    f[i] = identity_factor(the_patient, issuers.parameters.signing, point) * lagrange(Numbers{1, 3}, 1);
  }
  const auto eliminated = [&](const auto& v) { return (v[1] - v[0]) * (b[2] - b[0]) - (v[2] - v[0]) * (b[1] - b[0]); };
  EXPECT_EQ(eliminated(z) * eliminated(f).inverse(), world.dealt[0].of(1).value.expose());
}

}  // namespace
}  // namespace caduceus::threshold
