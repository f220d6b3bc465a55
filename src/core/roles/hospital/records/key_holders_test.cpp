#include "core/roles/hospital/records/key_holders.h"

#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/register_search.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/restore/handed_patients.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/catalogue_tables.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct KeyHoldersTest : testing::Test, CatalogueTables {
  static constexpr std::uint64_t year = 366 * day;
  using Patients = std::vector<Identity>;

  HospitalTables linked;
  const Visit agreed = linked.read().get(visits, linked.patient.signing.identity).value();
  const Appointment parent{{{"Ann Lee"}}, now + (2 * year), true};

  KeyHoldersTest() {
    while (!build_search_index(step, linked.rng)) {
    }
    step.put(visits, patient, agreed);
    set_born("2010-06-01");
  }
  void set_born(const std::string& born) { set_registered_name(step, patient, PatientName{{"Kim Lee"}, {born}}); }
  Identity stranger() { return {Role::patient, {to_hex(linked.rng.bytes<10>())}, 1}; }
  Patients to_see() {
    const auto page = list_unconfirmed(step, {}, now);
    Patients all;
    std::ranges::transform(page.rows.items, std::back_inserter(all), &FoundPatient::patient);
    return all;
  }
  void new_keys(std::string_view reason) {
    const Identity before = std::exchange(patient, stranger());
    Visit visit = HospitalTables::copy(agreed);
    visit.card.patient.identity = patient;
    step.put(visits, patient, visit);
    put_readmission(step, before, {patient, {std::string(reason)}, now + day, {}});
    bring_waiting_records(step, hospital, patient, now);
  }
  // Release 0.3.0 let a parent's keys be replaced after majority, and left the representation behind.
  void take_over_as_in_release_3() {
    step.erase(representations, patient);
    set_key_holder(step, patient, KeyHolder::taken_over, now);
  }
  void use_code(bool is_for_entry, const std::optional<Appointment>& appointment = {}) {
    const Identity newcomer = stranger();
    const KeepDeskCode order{
        SecretKey(linked.rng.bytes<32>()), newcomer, is_for_entry ? patient : newcomer, {"passport"}, now + day, appointment};
    ASSERT_TRUE(keep_desk_code(step, hospital, order, now));
    spend_desk_code(step, hospital, desk_code_of_newcomer(step, newcomer).value(), patient, now);
  }
};

TEST_F(KeyHoldersTest, TheListFollowsNewKeysUntilAReadmissionThoughNothingIsHeld) {
  appoint(step, hospital, patient, parent, now);
  new_keys(own_order);
  EXPECT_EQ(to_see(), Patients{});
  now = now + (2 * year);
  EXPECT_EQ(to_see(), Patients{patient});
  EXPECT_FALSE(confirm_keys(step, patient, now)) << "these are the parent's keys";
  take_over_as_in_release_3();
  new_keys(own_order);
  EXPECT_TRUE(hold_news_of(step, patient).is_unconfirmed);
  EXPECT_EQ(to_see(), Patients{patient});
  new_keys("passport");
  new_keys(own_order);
  EXPECT_EQ(to_see(), Patients{});
}

TEST_F(KeyHoldersTest, OnlyACodeForTheEntryDisclosesToKeysThatTookOver) {
  appoint(step, hospital, patient, parent, now);
  const auto secret = write(result("Pregnancy test", label()));
  now = now + (2 * year);
  const auto unexplained = write(result("Biopsy", "'meta':{'security':[{'code':'R'},{'code':'NOPAT'}]},"));
  take_over_as_in_release_3();
  use_code(false);
  EXPECT_TRUE(is_held(step, secret)) << "one clerk can make a first invitation";
  use_code(true);
  EXPECT_FALSE(is_held(step, secret));
  EXPECT_TRUE(is_held(step, unexplained));
  EXPECT_FALSE(hold_of(step, unexplained).mark.is_confidential);
  EXPECT_FALSE(hold_news_of(step, patient).is_unconfirmed);
  EXPECT_EQ(to_see(), Patients{});
}

TEST_F(KeyHoldersTest, ACodeDisclosesNothingToAMinorsWalletOrARepresentative) {
  const auto secret = write(result("Pregnancy test", label()));
  use_code(true);
  now = now + (2 * year);
  EXPECT_EQ(to_see(), Patients{patient});
  use_code(true, Appointment{{{"Ann Lee"}}});
  EXPECT_TRUE(is_held(step, secret));
  EXPECT_EQ(to_see(), Patients{});
}

TEST_F(KeyHoldersTest, WhoeverIsReadmittedForASmallChildDoesNotBecomeTheTeenager) {
  set_born("2020-06-01");
  new_keys("passport");
  now = now + (9 * year);
  EXPECT_TRUE(is_childs_wallet(step, patient, now));
  now = now + (3 * year);
  EXPECT_EQ(to_see(), Patients{patient});
}

TEST_F(KeyHoldersTest, ASmallChildsWalletStaysTheFamilysWhenARepresentationIsLeftBehind) {
  set_born("2020-06-01");
  appoint(step, hospital, patient, parent, now);
  end_representation(step, hospital, patient, now + 1);
  const auto secret = write(result("Safeguarding report", label()));
  new_keys("passport");
  EXPECT_FALSE(step.get(representations, patient).value().appointment());
  EXPECT_TRUE(is_held(step, secret));
  now = now + (9 * year);
  EXPECT_TRUE(is_childs_wallet(step, patient, now));
}

TEST_F(KeyHoldersTest, AWithdrawalMakesOnlyAnOlderChildsKeysTheirOwn) {
  appoint(step, hospital, patient, parent, now);
  ASSERT_TRUE(set_representative(step, hospital, {patient, {}, true}, now));
  EXPECT_FALSE(is_childs_wallet(step, patient, now));
  set_born("2020-06-01");
  EXPECT_TRUE(is_childs_wallet(step, patient, now));
  set_born("");
  EXPECT_EQ(fate_of_restricted(step, patient, {}, now), RestrictedFate::kept_for_birth_date);
}

TEST_F(KeyHoldersTest, AFormerCarersPatientIsListedWhileAlive) {
  set_born("1938-01-01");
  appoint(step, hospital, patient, {{{"Sam Roe"}}}, now);
  EXPECT_EQ(to_see(), Patients{});
  end_representation(step, hospital, patient, now + 1);
  EXPECT_EQ(to_see(), Patients{patient});
  ASSERT_TRUE(record_death(step, {patient, {"2026-12-26"}}, now));
  EXPECT_EQ(to_see(), Patients{});
}

TEST_F(KeyHoldersTest, ASuccessorListsThePatientToo) {
  sweep_key_holders(step, now);
  now = now + (2 * year);
  const MemoryTables empty;
  WriteSet successor(empty);
  ASSERT_TRUE(take_handed_patient(successor, licence.hospital, handed_patient(step, hospital, patient, false, now), now, linked.rng));
  EXPECT_TRUE(has_unconfirmed_keys(successor, patient));
}

TEST_F(KeyHoldersTest, TheSweepReachesEverybodyByBoundedSteps) {
  std::vector<std::size_t> reads;
  for (const std::size_t size : {600U, 6000U}) {
    MemoryTables stored;
    WriteSet filling(stored);
    Patients all(size);
    for (Identity& one : all) {
      one = stranger();
      filling.put_bytes(visits.id, encode(one), encode_secret(Byte{0}));
      end_representation(filling, hospital, one, now);
    }
    stored.apply(filling);
    const CountingTables counted(stored);
    WriteSet sweeping(counted);
    sweep_key_holders(sweeping, now);
    reads.push_back(counted.reads());
    for (std::size_t done = 500; done < size; done += 500) sweep_key_holders(sweeping, now);
    EXPECT_TRUE(std::ranges::all_of(all, [&](const Identity& one) { return has_unconfirmed_keys(sweeping, one); }));
  }
  EXPECT_EQ(reads.front(), reads.back());
}

}  // namespace
}  // namespace caduceus::roles
