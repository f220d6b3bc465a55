#include "core/roles/excerpt_holders.h"

#include <gtest/gtest.h>

namespace caduceus::roles {
namespace {

Identity lettered_hospital(char letter) { return {Role::hospital, {std::string(1, letter)}, 1}; }

// Returns the signers and the holders, such as "ad/db".
std::string excerpt_parties_of(char hospital, std::string_view members, const std::vector<FormerMember>& former = {}) {
  std::vector<Identity> seated;
  for (const char one : members) seated.push_back(lettered_hospital(one));
  const ExcerptParties parties = excerpt_parties(lettered_hospital(hospital), seated, former);
  std::string text;
  for (const Identity& one : parties.signers) text += one.name.value;
  text += '/';
  for (const Identity& one : parties.holders) text += one.name.value;
  return text;
}
FormerMember former_member(char hospital, char successor, bool was_broken_into = false) {
  return {lettered_hospital(hospital), lettered_hospital(successor), was_broken_into};
}

TEST(excerpt_holders, are_the_two_members_that_follow_by_name) {
  EXPECT_EQ(excerpt_parties_of('a', "dcba"), "a/bc");
  EXPECT_EQ(excerpt_parties_of('c', "abcd"), "c/da");
  EXPECT_EQ(excerpt_parties_of('a', "ab"), "a/b");
  EXPECT_EQ(excerpt_parties_of('a', "a"), "a/");
  EXPECT_EQ(excerpt_parties_of('a', "bcd", {{lettered_hospital('a')}}), "a/bc");
}

TEST(excerpt_holders, include_the_present_successor_after_a_closure) {
  EXPECT_EQ(excerpt_parties_of('a', "bcd", {former_member('a', 'd')}), "ad/db");
  EXPECT_EQ(excerpt_parties_of('a', "bcd", {former_member('a', 'b')}), "ab/bc");
  EXPECT_EQ(excerpt_parties_of('a', "bce", {former_member('a', 'd'), former_member('d', 'e')}), "ade/eb");
  EXPECT_EQ(excerpt_parties_of('a', "bce", {former_member('a', 'd'), {lettered_hospital('d')}}), "ad/bc");
}

TEST(excerpt_holders, are_none_after_a_break_in_at_any_signer) {
  EXPECT_EQ(excerpt_parties_of('a', "bcd", {former_member('a', 'd', true)}), "/");
  EXPECT_EQ(excerpt_parties_of('a', "bce", {former_member('a', 'd'), former_member('d', 'e', true)}), "/");
}

}  // namespace
}  // namespace caduceus::roles
