#include "core/roles/excerpt.h"

#include <gmock/gmock.h>

#include "test/attacks/refusal.h"
#include "test/sharing.h"

namespace caduceus::roles {
namespace {

struct ExcerptSealingTest : testing::Test, Sharing {
  ExcerptName named{patient.signing.identity, hospital.signing.identity, {4}};
  ExcerptKeys keys = excerpt_keys(SecretKey(Bytes32{1}));

  ListedChange signed_with(std::size_t bytes) {
    Excerpt excerpt;
    excerpt.records.items.emplace_back().emr.value.assign(bytes, 'a');
    ListedChange listed = seal_excerpt(named, keys, 7, excerpt, rng);
    sign_change(ppub, hospital.signing, listed.change, rng);
    return listed;
  }
};

TEST_F(ExcerptSealingTest, TheCiphertextShowsOnlyAPowerOfTwo) {
  for (const auto& [bytes, padded] : {std::pair(0U, 8192U), {7000U, 8192U}, {9000U, 16'384U}, {500'000U, 524'288U}}) {
    const ListedChange listed = signed_with(bytes);
    EXPECT_EQ(listed.change.sealed.value.size(), padded + aead_nonce_size + aead_tag_size);
    EXPECT_EQ(as_text(encode(listed)).find("aaaaaaaa"), std::string_view::npos);
    const ExcerptChange received = decode<ExcerptChange>(encode(listed.change)).value();
    EXPECT_EQ(open_excerpt(named.patient, keys.key, received).value().records.items.at(0).emr.value, Bytes(bytes, 'a'));
  }
}

TEST_F(ExcerptSealingTest, OpensOnlyUnderItsKeyPatientHospitalAndNumber) {
  const ExcerptChange change = signed_with(10).change;
  const auto refusal_of = [](const Identity& whose, const SecretKey& key, const ExcerptChange& one) {
    return open_excerpt(whose, key, one).error();
  };
  EXPECT_EQ(refusal_of(named.patient, keys.token, change), Reject::sealed_invalid) << "a holder has the token";
  EXPECT_EQ(refusal_of({Role::patient, {"0b"}, 1}, keys.key, change), Reject::sealed_invalid);
  ExcerptChange other = change;
  ++other.number;
  EXPECT_EQ(refusal_of(named.patient, keys.key, other), Reject::sealed_invalid);
  other = change;
  other.hospital = employer.signing.identity;
  EXPECT_EQ(refusal_of(named.patient, keys.key, other), Reject::sealed_invalid);
  EXPECT_EQ(refusal_of(named.patient, keys.key, withdraw_excerpt(named.hospital, 8, change.address).change), Reject::excerpt_unknown);
}

TEST_F(ExcerptSealingTest, TheSignatureCoversEveryField) {
  const ListedChange listed = signed_with(10);
  EXPECT_TRUE(verify(ppub, hospital.signing.verification_key(), listed));
  EXPECT_FALSE(verify(ppub, employer.signing.verification_key(), listed));
  const std::vector<std::function<void(ListedChange&)>> edits{
      [&](ListedChange& one) { one.change.hospital = employer.signing.identity; },
      [](ListedChange& one) { ++one.change.number; },
      [](ListedChange& one) { ++one.change.address[0]; },
      [](ListedChange& one) { ++one.change.sealed.value[20]; },
      [](ListedChange& one) { one = {{one.change.hospital, one.change.number, one.change.address, {}, {}, one.change.signature}}; },
      [](ListedChange& one) { ++one.token[0]; },
      [](ListedChange& one) {
        ++one.token[0];
        one.change.token_hash = hash({one.token});
      }};
  for (const auto& edit : edits) {
    ListedChange edited = listed;
    edit(edited);
    EXPECT_THAT(verify(ppub, hospital.signing.verification_key(), edited), refused_as(Reject::signature_invalid));
  }
}

TEST_F(ExcerptSealingTest, TheAddressNeedsTheKeyslotAndTheLocator) {
  const Bytes32 address = signed_with(0).change.address;
  EXPECT_EQ(address, excerpt_address(named.patient, named.hospital, named.slot, excerpt_locator(keys.key)));
  EXPECT_NE(address, excerpt_address(named.patient, named.hospital, {5}, excerpt_locator(keys.key)));
  EXPECT_NE(address, excerpt_address(named.patient, named.hospital, named.slot, excerpt_locator(keys.token)));
}

}  // namespace
}  // namespace caduceus::roles
