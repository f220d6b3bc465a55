// Tests what a desk code does for each kind of wallet, and how a representation follows a patient's keys.
#include "core/roles/hospital/patients/desk_codes.h"

#include <gtest/gtest.h>

#include "core/clinical/text/dates.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/consent/protocol_3_readers.h"
#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct FrontDeskRulesTest : testing::Test, HospitalTables {
  static constexpr std::uint64_t one_week = 7 * std::uint64_t{86'400'000};

  Identity somebody() { return {Role::patient, {to_hex(rng.bytes<10>())}, 1}; }
  Bytes32 make_code(const Identity& newcomer, const Identity& meant, const std::optional<Appointment>& appointment = {}) {
    const KeepDeskCode order{SecretKey(rng.bytes<32>()), newcomer, meant, {"passport"}, now + one_week, appointment};
    EXPECT_TRUE(keep_desk_code(view, here, order, now));
    return desk_code_locator(order.key);
  }
  Checked<std::optional<Readmit>> use(const Bytes32& code, const Identity& user, const std::optional<Hello>& hello = {}, Time at = now) {
    auto order = check_desk_code(view, view.get(desk_codes, code).value(), user, hello, at);
    if (order) spend_desk_code(view, here, view.get(desk_codes, code).value(), user, at);
    return order;
  }
  CodePreview peek(const Bytes32& code, Time at = now) { return preview_desk_code(view, here, view.get(desk_codes, code).value(), at); }
  Representation decide(const std::optional<Appointment>& appointment, Time at = now) {
    return must(set_representative(view, here, {linked, appointment}, at));
  }
  bool is_passed_on(bool is_desks_order, Time at) {
    const Identity successor = somebody();
    pass_entry_on(view, linked, successor, is_desks_order, at);
    return view.get(representations, successor).value().appointment().has_value();
  }
  // Moves a name whose representation is `held` as release 0.4.0 did, and returns the new name after the migration.
  Identity migrate(const Representation& held, const std::optional<Representation>& own, bool is_own_order = false) {
    const Identity before = somebody();
    Identity successor = somebody();
    view.put(representations, before, held);
    if (own) view.put(representations, successor, *own);
    view.put(replaced_patients, before, successor);
    append_move(view, {before, successor, is_own_order}, now + one_week);
    EXPECT_TRUE(withdraw_ended_representations(view, {}).empty());
    return successor;
  }

  WriteSet view{tables};
  const Identity here = hospital.signing.identity, linked = patient.signing.identity, invited = somebody();
  const Hello pinned = patient_side.hello();
  const PatientName tom{{"Tom Lee"}, {"1969-03-02"}};
  const Appointment mother{{{"Mary Lee"}, Relationship::parent}, now + 2 * one_week, true};
  const Appointment carer{{{"Sam Roe"}, Relationship::carer}, now + 2 * one_week, false};
};

TEST_F(FrontDeskRulesTest, ANewPersonsEntryGoesToTheWalletThatUsesTheCodeOnce) {
  ASSERT_TRUE(name_patient(view, {invited, tom}, now));
  const Bytes32 code = make_code(invited, invited, mother);
  EXPECT_EQ(peek(code).name, tom);
  const Identity user = somebody();
  EXPECT_FALSE(must(use(code, user)));
  EXPECT_EQ(view.get(names_of_patients, user), tom);
  EXPECT_EQ(view.get(representations, user).value().until, mother.until);
  EXPECT_FALSE(is_in_register(view, invited) || view.get(representations, invited));
  EXPECT_TRUE(use(code, user, {}, now + one_week));
  EXPECT_EQ(use(code, invited).error(), Reject::token_used);
  EXPECT_TRUE(peek(code).state == CodeState::used && !peek(code).name && !peek(code).appointment);
}

TEST_F(FrontDeskRulesTest, OnlyAWalletThatNeedsItIsReadmitted) {
  EXPECT_FALSE(must(use(make_code(somebody(), linked), linked, pinned)));
  const Bytes32 code = make_code(somebody(), linked);
  EXPECT_EQ(must(use(code, linked)).value().before, linked);
  EXPECT_FALSE(must(use(code, linked))) << "a repeat orders nothing";
  const Readmit order = must(use(make_code(invited, linked), invited)).value();
  EXPECT_TRUE(order.patient == invited && order.before == linked);
}

TEST_F(FrontDeskRulesTest, ARefusalLeavesTheCodeUnused) {
  const Bytes32 code = make_code(invited, invited);
  EXPECT_EQ(use(code, linked).error(), Reject::agreement_pinned);
  ASSERT_TRUE(name_patient(view, {invited, tom}, now));
  for (const PatientName& other : {PatientName{{"Tim Lee"}, tom.born}, PatientName{tom.known_as, {"1940-03-02"}}}) {
    ASSERT_TRUE(name_patient(view, {linked, other}, now));
    EXPECT_EQ(use(code, linked, pinned).error(), Reject::code_other_person);
  }
  ASSERT_TRUE(name_patient(view, {linked, {{"LEE Tom"}, {}}}, now));
  EXPECT_TRUE(use(code, linked, pinned));
  EXPECT_EQ(view.get(names_of_patients, linked), tom);
}

TEST_F(FrontDeskRulesTest, ACodeEndsWithTimeANewerCodeOrTheRepresentation) {
  decide(mother);
  const Bytes32 first = make_code(invited, linked);
  EXPECT_EQ(use(first, invited, {}, now + one_week).error(), Reject::token_expired);
  EXPECT_FALSE(peek(first, now + one_week).appointment);
  const Bytes32 second = make_code(somebody(), linked);
  EXPECT_EQ(use(first, invited).error(), Reject::token_expired);
  EXPECT_EQ(peek(second).state, CodeState::unused);
  decide({});
  EXPECT_EQ(peek(second).state, CodeState::expired);
}

TEST_F(FrontDeskRulesTest, AFormerRepresentativeNeedsANewAppointment) {
  decide(mother);
  decide({});
  EXPECT_EQ(use(make_code(somebody(), linked), linked, pinned).error(), Reject::representation_ended);
  EXPECT_EQ(use(make_code(invited, invited, mother), linked, pinned).error(), Reject::representation_ended);
  const Bytes32 code = make_code(somebody(), linked, carer);
  EXPECT_TRUE(has_representation_ended(view, linked, now));
  EXPECT_TRUE(use(code, linked, pinned));
  EXPECT_FALSE(has_representation_ended(view, linked, now));
}

TEST_F(FrontDeskRulesTest, NewKeysLeaveARepresentationBehindOnlyAtTheDesk) {
  const Time end = mother.until.value(), just_before(end.value() - 1);
  decide(mother);
  EXPECT_FALSE(has_representation_ended(view, linked, just_before));
  EXPECT_TRUE(has_representation_ended(view, linked, end));
  EXPECT_TRUE(is_passed_on(false, just_before) && is_passed_on(true, just_before));
  EXPECT_TRUE(is_passed_on(false, end) && !is_passed_on(true, end));
  decide({});
  EXPECT_TRUE(is_passed_on(false, end) && !is_passed_on(true, now));
  decide(carer);
  EXPECT_TRUE(is_passed_on(false, end) && !is_passed_on(true, end));
}

TEST_F(FrontDeskRulesTest, AnEndedRepresentationStaysEndedInBothOrdersOfTheFrontDesks) {
  const Identity elsewhere{Role::hospital, {"elsewhere"}, 1};
  const Representation acting = decide(mother);
  decide({}, now + 1000);
  for (const bool is_other_first : {false, true}) {
    const Identity own = somebody();
    WriteSet other(tables);  // It has never heard of the end.
    other.put(representations, linked, acting);
    if (is_other_first) {
      pass_entry_on(other, linked, own, true, now + 2000);
      adopt_representation(view, here, {elsewhere, own, other.get(representations, own).value()});
    }
    pass_entry_on(view, linked, own, true, now + 3000);
    adopt_representation(view, here, {elsewhere, own, acting});
    adopt_representation(other, elsewhere, {here, own, view.get(representations, own).value()});
    if (!is_other_first) pass_entry_on(other, linked, own, true, now + 4000);
    for (const WriteSet* const one : {&view, &other}) {
      EXPECT_FALSE(one->get(representations, own).value().appointment());
      EXPECT_FALSE(has_representation_ended(*one, own, mother.until.value()));
    }
  }
}

TEST_F(FrontDeskRulesTest, ANewRepresentativeIsNotWithdrawn) {
  const Identity elsewhere{Role::hospital, {"elsewhere"}, 1}, named_here = somebody(), named_elsewhere = somebody();
  decide(mother);
  decide({}, now + 1000);
  appoint(view, here, named_here, carer, now + 2000);
  for (const Identity& one : {named_here, named_elsewhere}) pass_entry_on(view, linked, one, true, now + 3000);
  adopt_representation(view, here, {elsewhere, named_elsewhere, {elsewhere, now + 2000, {{{now + 2000, carer.who}}}}});
  for (const Identity& one : {named_here, named_elsewhere})
    EXPECT_EQ(view.get(representations, one).value().appointment().value().who, carer.who);
}

TEST_F(FrontDeskRulesTest, TheMigrationWithdrawsOnlyWhatAFrontDeskLeftBehind) {
  const Representation acting = decide(mother), ended = decide({}, now + 1000), next = decide(carer, now + 2000);
  const auto is_withdrawn = [&](const Identity& one) {
    const auto held = view.get(representations, one);
    return held && !held->appointment();
  };
  EXPECT_TRUE(is_withdrawn(migrate(ended, {})));
  EXPECT_TRUE(is_withdrawn(migrate(ended, acting))) << "another hospital had brought the parent back";
  EXPECT_FALSE(is_withdrawn(migrate(ended, {}, true))) << "a parent can give that order";
  EXPECT_FALSE(is_withdrawn(migrate(ended, ended)));
  EXPECT_FALSE(is_withdrawn(migrate(ended, next)));
  EXPECT_FALSE(is_withdrawn(migrate(acting, acting)));
}

TEST_F(FrontDeskRulesTest, NobodyIsShutOutWhoHadNoRepresentative) {
  EXPECT_EQ(set_representative(view, here, {linked}, now).error(), Reject::representation_none);
  EXPECT_EQ(set_representative(view, here, {linked, mother}, now + 3 * one_week).error(), Reject::representation_none);
  EXPECT_EQ(set_representative(view, here, {invited, mother}, now).error(), Reject::patient_unregistered);
  decide(mother);
  EXPECT_FALSE(must(set_representative(view, here, {linked, {}, true}, now)).appointment());
  EXPECT_FALSE(has_representation_ended(view, linked, now + 3 * one_week));
}

TEST_F(FrontDeskRulesTest, AnEndOutlastsOtherHospitalsStatementsAndARestore) {
  const Identity elsewhere{Role::hospital, {"elsewhere"}, 1};
  decide(mother);
  adopt_representation(view, here, {elsewhere, linked, {elsewhere, now}});
  EXPECT_EQ(view.get(representations, linked).value().recorded_by, here);
  decide({});
  adopt_representation(view, here, {elsewhere, linked, {elsewhere, now + 1000}});
  EXPECT_TRUE(has_representation_ended(view, linked, Time(0)));
  const auto ending = std::get<RepresentationEnded>(view.get(queued_endings, std::uint64_t{1}).value());
  WriteSet restored(tables);
  end_representation(restored, here, ending.patient, ending.decided);
  EXPECT_TRUE(has_representation_ended(restored, linked, now));
}

TEST_F(FrontDeskRulesTest, AGrantNamesWhoActedWhenItWasGiven) {
  decide(mother, now + 1000);
  const Representation both = decide(carer, now + 2000);
  const auto giver_at = [&](Time made) {
    Policy given;
    given.not_before = Time(made.value() - request_window);
    return both.giver_of(given);
  };
  EXPECT_FALSE(giver_at(now + 999));
  EXPECT_EQ(giver_at(now + 1999), mother.who);
  EXPECT_EQ(giver_at(now + 2000), carer.who);
}

TEST_F(FrontDeskRulesTest, OnlyADoctorWhoHasReadHearsOfTheEnd) {
  decide(mother);
  const PolicyKey used{linked, rng.bytes<32>()}, guessed{linked, rng.bytes<32>()};
  view.put(grant_memories, used, GrantMemory{});
  const AskEnded ask{{{used, guessed}}};
  EXPECT_TRUE(with_lapsed_grants(view, ask, {}, now).revoked.items.empty());
  EXPECT_EQ(with_lapsed_grants(view, ask, {}, mother.until.value()).revoked.items, std::vector<Bytes32>{used.second});
}

TEST_F(FrontDeskRulesTest, AStatementIsAHospitalsAboutOnePatient) {
  const VerificationKey key = hospital.signing.verification_key();
  SignedRepresentation statement = sign_representation(ppub, hospital.signing, linked, decide(mother), rng);
  EXPECT_TRUE(verify(ppub, key, linked, statement, now));
  EXPECT_EQ(verify(ppub, key, invited, statement, now).error(), Reject::letter_parties);
  EXPECT_EQ(verify(ppub, key, linked, statement, Time(0)).error(), Reject::request_time);
  statement.representation.until.reset();
  EXPECT_EQ(verify(ppub, key, linked, statement, now).error(), Reject::signature_invalid);
  statement = sign_representation(ppub, doctor.signing, linked, statement.representation, rng);
  EXPECT_EQ(verify(ppub, doctor.signing.verification_key(), linked, statement, now).error(), Reject::letter_parties);
}

TEST(DayOfMajorityTest, IsTheBirthday) {
  const auto day_of_age = [](std::string_view born, unsigned age) {
    return clinical::day_at(static_cast<clinical::Seconds>(day_of_majority(born, age).value().value() / 1000));
  };
  EXPECT_EQ(day_of_age("2012-12-31", 18), "2030-12-31");
  EXPECT_EQ(day_of_age("2012-02-29", 18), "2030-03-01");
  EXPECT_EQ(day_of_age("2012-02-29", 16), "2028-02-29");
  EXPECT_EQ(day_of_age("1931-05-05", 18), "1970-01-01");
  EXPECT_FALSE(day_of_majority("", 18) || day_of_majority("2012", 18));
}

}  // namespace
}  // namespace caduceus::roles
