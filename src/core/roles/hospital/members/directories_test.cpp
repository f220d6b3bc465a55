#include "core/roles/hospital/members/directories.h"

#include <gtest/gtest.h>

#include <set>

#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/members/hospital_enrolment.h"
#include "core/roles/hospital/state/patient_rows.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct DirectoriesTest : testing::Test, HospitalTables {
  // Counts the bytes that a step reads.
  struct Counted final : Tables {
    explicit Counted(const Tables& counted) : inner(counted) {}
    [[nodiscard]] std::optional<SecretBytes> get(TableId table, ByteView key) const override {
      auto value = inner.get(table, key);
      bytes += value ? value->size() : 0;
      return value;
    }
    void for_each_from(TableId table, ByteView first, const Visit& visit) const override {
      inner.for_each_from(table, first, [&](ByteView key, ByteView value) {
        bytes += value.size();
        return visit(key, value);
      });
    }
    const Tables& inner;
    mutable std::size_t bytes = 0;
  };

  SignedDirectory publish(const SigningKey& key, const UpdateDirectory& update, Time time) {
    step([&](WriteSet& writes) { EXPECT_TRUE(update_directory(writes, ppub, key, update, time, rng, on_sup)); });
    return read().get(directories, key.identity).value();
  }
  static UpdateDirectory staff(std::size_t size, const std::string& name, std::size_t first = 0) {
    UpdateDirectory update;
    for (std::size_t i = first; i < first + size; ++i) {
      update.doctors.items.push_back({{Role::doctor, {std::to_string(10'000 + i)}, 1}, Time(5), {{{name}, {}}}});
    }
    return update;
  }
  // Publishes the end of the first doctor's licence, and returns what the directory then lists.
  std::optional<Time> listed_after(Time end) {
    UpdateDirectory update = staff(1, "");
    update.doctors.items[0].licensed_until = end;
    publish(employer.signing, update, now);
    return DirectoryIndex().licensed_until(read(), employer.signing.identity, first_doctor);
  }

  const Identity first_doctor = staff(1, "").doctors.items[0].doctor;
  std::set<Identity> revoked, enrolled;
  StaffOnSup on_sup{Time(), [this](const Identity& one) { return revoked.contains(one); },
                    [this](const Identity& one) { return enrolled.contains(one); }};
};

TEST_F(DirectoriesTest, ANameOutlivesItsLicenceAndAClockThatGoesBack) {
  publish(employer.signing, staff(2, "Dr Lee"), now);
  const UpdateDirectory dismissal = staff(1, "");
  EXPECT_EQ(publish(employer.signing, dismissal, now + 9).directory.issued, now) << "nothing has changed";
  revoked.insert(first_doctor);
  const Directory after = publish(employer.signing, dismissal, Time(1)).directory;
  EXPECT_GT(after.issued, now);
  ASSERT_EQ(after.doctors.items.size(), 2U);
  EXPECT_EQ(after.doctors.items[0].licensed_until, Time());
  EXPECT_EQ(after.doctors.items[0].profile.name.in(Language::chinese), "Dr Lee");
}

TEST_F(DirectoriesTest, AnUpdateKeepsADismissal) {
  EXPECT_EQ(listed_after(now + 9), now + 9);
  EXPECT_EQ(listed_after(now + 5), now + 9) << "a restore may have lost the later licence";
  revoked.insert(first_doctor);
  EXPECT_EQ(listed_after(now + 9), Time());
  revoked.clear();
  EXPECT_EQ(listed_after(now), Time()) << "the revocation has expired with the licence";
  on_sup.time = now + 9;
  EXPECT_EQ(listed_after(now + 9), Time()) << "it has expired on SUP, whose clock is ahead";
  EXPECT_EQ(listed_after(now + 10), now + 10) << "the doctor is reinstated, or has a new licence";
}

TEST_F(DirectoriesTest, ADoctorWhoseInvitationIsCancelledIsNotLicensed) {
  publish(employer.signing, staff(2, "Dr Lee"), now);
  step([&](WriteSet& writes) { writes.put(cancelled_invitations, first_doctor, InvitationCancelled{first_doctor, now}); });
  EXPECT_EQ(publish(employer.signing, {}, now).directory.doctors.items.size(), 1U);
  EXPECT_FALSE(listed_after(now + 9).has_value());
  enrolled.insert(first_doctor);
  EXPECT_EQ(listed_after(now + 9), Time());
  step([&](WriteSet& writes) { writes.put(cancelled_invitations, first_doctor, InvitationCancelled{first_doctor, now, true}); });
  EXPECT_EQ(listed_after(now + 9), now + 9);
}

TEST_F(DirectoriesTest, OnlyTheHospitalsOwnNewerWordIsTaken) {
  const SignedDirectory older = publish(employer.signing, staff(1, "Dr Li"), now);
  SignedDirectory changed = publish(employer.signing, staff(1, "Dr Lee"), now);
  changed.directory.issued = now + 9;
  WriteSet writes = read();
  const auto take = [&](const SigningKey& of, const SignedDirectory& one) {
    return take_directory(writes, ppub, of.verification_key(), one);
  };
  EXPECT_TRUE(take(employer.signing, older));
  EXPECT_EQ(take(employer.signing, changed).error(), Reject::signature_invalid);
  EXPECT_EQ(take(hospital.signing, sign_directory(ppub, hospital.signing, changed.directory, rng)).error(), Reject::licence_issuer);
  EXPECT_EQ(take(doctor.signing, sign_directory(ppub, doctor.signing, {doctor.signing.identity}, rng)).error(), Reject::licence_parties);
  EXPECT_TRUE(writes.writes().empty());
}

TEST_F(DirectoriesTest, ACallerWhoIsUpToDateCostsTheSameAtAnySize) {
  for (const std::size_t size : {100U, 1000U}) {
    publish(employer.signing, staff(size, "Dr Lee"), now);
    const Counted counted(tables);
    EXPECT_TRUE(newer_directories(WriteSet(counted), held_directories(read())).newer.items.empty());
    EXPECT_EQ(counted.bytes, 8U);
  }
}

TEST_F(DirectoriesTest, AWalletsNamesCostTheSameAtAnySize) {
  const Identity& id = employer.signing.identity;
  const ListedDoctor own = staff(1, "Dr Lee", 7).doctors.items[0];
  DirectoryIndex index;
  std::vector<std::size_t> sizes;
  for (const std::size_t size : {500U, 5000U}) {
    publish(employer.signing, staff(size, "Dr Lee"), now);
    const AskNames current{profiles_hash({}, id, {}), {{{id, own.doctor, sha256(encode(own))}}}};
    EXPECT_TRUE(index.answer(read(), current).items.empty()) << "other doctors' changes cost a wallet nothing";
    const Counted counted(tables);
    const DirectoryExcerpts first = index.answer(WriteSet(counted), {Bytes32{}, {{{id, own.doctor}}}});
    ASSERT_EQ(first.items.size(), 2U);
    for (const DirectoryExcerpt& one : first.items) EXPECT_TRUE(verify(ppub, employer.signing.verification_key(), one));
    EXPECT_EQ(counted.bytes, 16U);
    sizes.push_back(encode(first).size());
  }
  EXPECT_EQ(sizes[1] - sizes[0], 4 * sizeof(Bytes32));
}

TEST_F(DirectoriesTest, AnExcerptHasTheNewestNameAndCannotBeChanged) {
  const VerificationKey key = employer.signing.verification_key();
  const Identity listed = publish(employer.signing, staff(3, "Dr Li"), now).directory.doctors.items[0].doctor;
  const AskNames ask{{}, {{{key.identity, listed}, {key.identity, doctor.signing.identity}, {hospital.signing.identity, listed}}}};
  DirectoryIndex index;
  EXPECT_EQ(index.answer(read(), ask).items.size(), 1U);
  publish(employer.signing, staff(1, "Dr Lee"), now);
  DirectoryExcerpt excerpt = index.answer(read(), ask).items.at(0);
  EXPECT_EQ(verify(ppub, hospital.signing.verification_key(), excerpt).error(), Reject::licence_issuer);
  excerpt.head.profile.telephone.value = "1";
  EXPECT_EQ(verify(ppub, key, excerpt).error(), Reject::signature_invalid);
  EXPECT_EQ(std::exchange(excerpt.doctor.value().first.profile.name.english.value, "Dr Other"), "Dr Lee");
  EXPECT_EQ(verify(ppub, key, excerpt).error(), Reject::merkle_root);
}

TEST_F(DirectoriesTest, FullDirectoriesComeOneAnAnswerAndGrowNoFurther) {
  for (const auto* const one : {&employer, &hospital}) publish(one->signing, staff(Directory::most_doctors, std::string(96, 'a')), now);
  AskDirectories ask;
  for (const bool is_last : {false, true}) {
    const Directories page = newer_directories(read(), ask);
    ASSERT_EQ(page.newer.items.size(), 1U);
    EXPECT_EQ(page.is_all, is_last);
    ask.held.items.emplace_back(page.newer.items[0].directory.hospital, now);
  }
  WriteSet writes = read();
  EXPECT_EQ(update_directory(writes, ppub, employer.signing, staff(1, "", Directory::most_doctors), now, rng).error(), Reject::too_long);
}

}  // namespace
}  // namespace caduceus::roles
