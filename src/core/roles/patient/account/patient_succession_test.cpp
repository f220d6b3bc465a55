#include "core/roles/patient/account/patient_succession.h"

#include "core/roles/patient/emergency/card_details.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/session/family_members.h"
#include "core/roles/patient/session/own_standings.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct PatientSuccessionTest : PatientTest {
  void carry() {
    std::vector<EarlierAccess> all;
    for (const Access& one : accesses_of(view())) all.push_back(as_earlier(view(), one, doctor.relay, true));
    carry_over(successor, view(), self.identity(), all);
  }

  const CatalogueGrant content = granted();  // of records 1.1 and 1.2, for an hour
  MemoryTables empty;
  WriteSet successor{empty};
};

TEST_F(PatientSuccessionTest, AnEarlierAccessIsListedOnceAndFollowsItsRecord) {
  ASSERT_EQ(take(log(request_by(content))), true);
  carry();
  carry();
  ASSERT_EQ(accesses_of(successor).size(), 1U);
  EXPECT_EQ(accesses_of(successor)[0].records.at(0).place.batch, 0U) << "the old number may be another record's";
  const RecordName renumbered{hospital_id, {4, 2}};
  successor.put(records_by_hash, hash_of(notice({1, 1}).terms), renumbered);
  const Access listed = accesses_of(successor).at(0);
  EXPECT_EQ(listed.records, std::vector{renumbered});
  EXPECT_EQ(listed.doctor, doctor_id);
  EXPECT_EQ(listed.purpose, "treatment");
  EXPECT_EQ(listed.concern, AccessConcern::none) << "although the new wallet does not know the grant";
}

TEST_F(PatientSuccessionTest, AnExclusionCarriesOverButNotOverALaterChoice) {
  const Bytes32 subject = subject_of(hospital_id);
  change([&](WriteSet& one) { choose_exclusion(one, hospital_id, subject, true, Sharing::now); });
  carry();
  EXPECT_TRUE(is_excluded(successor, hospital_id, subject));
  choose_exclusion(successor, hospital_id, subject, false, Sharing::now);
  carry();
  EXPECT_FALSE(is_excluded(successor, hospital_id, subject));
}

TEST_F(PatientSuccessionTest, OnlyRecordsThatNoHospitalKeepsAreCopied) {
  carry();
  EXPECT_TRUE(records_of(successor).empty());
  change([&](WriteSet& one) { one.put(departures, hospital_id, Departure{{}, false, true}); });
  carry();
  ASSERT_EQ(records_of(successor).size(), 3U);
  for (const HeldRecord& record : records_of(successor)) EXPECT_TRUE(successor.get(record_bytes, record.htxm()));
  EXPECT_TRUE(visited(successor).empty());
}

TEST_F(PatientSuccessionTest, ASharedTableSurvivesOrIsListed) {
  // These are converted with their types, or belong to the old keys without being a loss.
  const std::set<TableId> others{patient_table::visits.id,
                                 patient_table::correspondents.id,
                                 patient_table::catalogue_support.id,
                                 patient_table::reported_accesses.id,
                                 patient_table::disputes.id,
                                 patient_table::disputes_by_hash.id,
                                 patient_table::doctor_bars.id,
                                 patient_table::earlier_accesses.id,
                                 patient_table::withdrawn_documents.id,
                                 patient_table::earlier_consents.id};
  const Bytes key{1, 2, 3};
  for (const TableDeclaration& table : patient_table::all) {
    if (table.scope != DeviceScope::shared || others.contains(table.id)) continue;
    WriteSet old(empty), next(empty);
    old.put_bytes(table.id, key, SecretBytes(ByteView(key)));
    carry_over(next, old, self.identity(), {});
    const bool is_listed = table.after_new_keys >= AfterNewKeys::consents_end;
    EXPECT_NE(next.get_bytes(table.id, key).has_value(), is_listed) << "table " << int{table.id};
  }
}

TEST_F(PatientSuccessionTest, NoKeyAgreementOrGrantIsCopied) {
  carry();
  for (const TableDeclaration& table : {patient_table::visits, patient_table::doctors, patient_table::grants}) {
    EXPECT_TRUE(std::ranges::none_of(successor.writes(), [&](const auto& one) { return one.first.first == table.id; }));
  }
}

TEST_F(PatientSuccessionTest, TheCardsDetailsSurviveButNotOverLaterOnes) {
  const CardChoices first{CardAllergies::on, {"Sam, 555 0100"}}, later{CardAllergies::off, {"Kim, 555 0101"}};
  change([&](WriteSet& one) { one.put(card_details, Byte{0}, CardDetails{first}); });
  carry();
  EXPECT_EQ(card_choices_of(successor), first);
  successor.put(card_details, Byte{0}, CardDetails{later});
  carry();
  EXPECT_EQ(card_choices_of(successor), later);
}

TEST_F(PatientSuccessionTest, AHospitalsCardDetailsCountOnlyUntilThePatientSavesSome) {
  const CardChoices kept{CardAllergies::on, {"Sam, 555 0100"}};
  adopt_card_choices(successor, {});
  EXPECT_FALSE(card_choices_of(successor)) << "the next hospital may have some";
  adopt_card_choices(successor, kept);
  adopt_card_choices(successor, {CardAllergies::with_sensitive, {}});
  EXPECT_EQ(card_choices_of(successor), kept);
  successor.put(card_details, Byte{0}, CardDetails{});
  adopt_card_choices(successor, kept);
  EXPECT_EQ(card_choices_of(successor), CardChoices{});
}

TEST(card_details, a_released_row_keeps_its_bytes) {
  const Bytes row{1, 0, 0, 0, 3, 'S', 'a', 'm', 0};
  EXPECT_EQ(encode(CardDetails{{CardAllergies::on, {"Sam"}}}), row);
}

TEST_F(PatientSuccessionTest, AChildsCodeSurvivesAndARemovedChildDoesNotReturn) {
  const FamilyMemberId child{"patient:leo"};
  change([&](WriteSet& one) { one.put(family_members, child, FamilyMember{{"Leo"}}); });
  carry();
  EXPECT_TRUE(successor.get(family_members, child));
  successor.put(key_replacements, self.identity(), KeyReplacement{});
  successor.erase(family_members, child);
  carry();
  EXPECT_FALSE(successor.get(family_members, child));
}

TEST_F(PatientSuccessionTest, OnlyWhatThePatientHasIsListedAsEnding) {
  using enum AfterNewKeys;
  const std::set always{devices_end, requests_end, notifications_end, numbers_end};
  const Time later = Sharing::now + 7'200'000;
  WriteSet old = view();
  OwnLink link{hospital_id, Sharing::now, Sharing::now + 60'000, {"surgeon"}};
  old.put(own_links, LinkHandle{1}, link);
  link.revocation = LinkRevocation::by_patient;
  old.put(own_links, LinkHandle{2}, link);
  EXPECT_EQ(what_ends(old, later).endings, always) << "the grant and the link have expired";

  choose_handles(old, Handle{1}, std::nullopt, Sharing::now);
  note_leave_choice(old, Identity{Role::hospital, {"elsewhere"}, 1}, LeaveScope::hospital, true, Sharing::now);
  const WhatEnds found = what_ends(old, Sharing::now);
  std::set expected{consents_end, links_end, lookup_ends, leaving_ends};
  expected.insert(always.begin(), always.end());
  EXPECT_EQ(found.endings, expected);
  EXPECT_EQ(found.readers, std::vector{doctor_id});
  ASSERT_EQ(found.links.size(), 1U);
  EXPECT_EQ(found.links[0].label.value, "surgeon");
}

}  // namespace
}  // namespace caduceus::roles::patient
