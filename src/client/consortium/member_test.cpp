#include "client/consortium/member.h"

#include <gtest/gtest.h>

#include "test/own_certificates.h"

namespace caduceus {
namespace {

TEST(member, an_own_certificate_is_by_the_members_own_key) {
  test::OwnCertificates world;
  const Identity miner{Role::miner, {"m1"}, 1};
  const SigningKey key = world.key_of(miner);
  const BlsKey accounts = BlsKey::random(world.rng);
  const auto verdict = [&](Bytes certificate) -> std::string_view {
    Member known;
    known.identity = known.hospital = miner;
    known.authority = {world.parameters, accounts.public_key, prove_possession(accounts), {{1}}};
    known.certificate = {std::move(certificate)};
    known.public_point = key.public_point;
    known.sign(key, world.rng);
    const auto checked = known.check();
    return checked ? "accepted" : name(checked.error());
  };
  EXPECT_EQ(verdict(world.make(key).certificate), "accepted");
  EXPECT_EQ(verdict(world.make(world.key_of(miner)).certificate), "member_keys");  // the same name with another L
  EXPECT_EQ(verdict(world.make(world.key_of({Role::miner, {"m2"}, 1})).certificate), "member_keys");
  test::OwnCertificates elsewhere(2);
  EXPECT_EQ(verdict(elsewhere.make(elsewhere.key_of(miner)).certificate), "certificate_signature");
}

}  // namespace
}  // namespace caduceus
