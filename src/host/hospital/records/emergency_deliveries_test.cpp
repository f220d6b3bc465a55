// Tests what another hospital's doctor may add to a patient's file during an emergency.
#include "core/roles/catalogue_request.h"
#include "core/roles/emergency/index_entries.h"
#include "core/roles/hospital/members/directories.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/people/profession.h"
#include "test/node/access_world.h"

namespace caduceus {
namespace {

class emergency_deliveries : public AccessWorld {
 protected:
  void SetUp() override {
    visit();
    const Keyslot keyslot = enrol(1);
    name_keyslot(keyslot);
    slot_ = keyslot_hash(keyslot);
  }
  void open_emergency() {
    const EmergencyRequest unlock = guest_opening().request();
    const roles::ShownRight right =
        roles::EmergencyRight{unlock, roles::list_proof(roles::list_token(agreement_->factors(), slot_), unlock)};
    const roles::Party storing{hospital().keys.signing.verification_key(), hospital().sealing.public_key, hospital().identity()};
    const auto asking =
        roles::CatalogueRequester::begin(ppub(), guest().keys.signing, unlock.licence, storing,
                                         {{right_id(right, guest().identity()), {}, right}}, NodeClock::wall(), world().rng);
    get<roles::CatalogueReply>(guest().identity(), roles::AskCatalogue{asking.value().sealed()});
  }
  void change_stored(const std::function<void(roles::WriteSet&)>& how) {
    stop();
    change_tables(how);
    start();
  }
  void list_guest_as(roles::Profession profession) {
    const SigningKey& employer = world().hospital(1).keys.signing;
    const roles::Directory directory{
        employer.identity, Time(++directories_), {}, {{{guest().identity(), Time(UINT64_MAX), roles::with_profession({}, profession)}}}};
    change_stored([&](roles::WriteSet& step) {
      const roles::SignedDirectory listed = roles::sign_directory(ppub(), employer, directory, world().rng);
      EXPECT_TRUE(roles::take_directory(step, ppub(), employer.verification_key(), listed));
    });
  }
  std::string refusal_of_guest(const roles::RecordRequest& request) { return refusal(guest().identity(), request); }

 private:
  Bytes32 slot_{};
  std::uint64_t directories_ = 0;
};

TEST_F(emergency_deliveries, a_finding_reaches_the_patient_and_med_under_the_storing_hospital) {
  EXPECT_EQ(refusal_of_guest(roles::Upload{{1}, {}, 1, 0, {{1}}}), name_of(Reject::caller_other));
  list_guest_as(roles::Profession::doctor);
  open_emergency();
  EXPECT_EQ(get<roles::Delivered>(guest().identity(), write(guest(), {text(1)})).records, 1U);
  ASSERT_TRUE(until([&] { return !letters_of<roles::RecordNotice>().empty(); }));
  const RecordTerms terms = letters_of<roles::RecordNotice>().front().terms;
  EXPECT_EQ(terms.doctor, guest().identity());
  EXPECT_EQ(terms.hospital, hospital().identity());
  EXPECT_TRUE(until([&] { return get<roles::RecordStatus>(hospital().identity(), roles::AskRecordStatus{}).unpublished == 0; }));
}

TEST_F(emergency_deliveries, an_outside_nurse_cannot_prescribe) {
  open_emergency();
  EXPECT_EQ(refusal_of_guest(write(guest(), {text(1)})), name_of(Reject::profession_limit)) << "who is not listed counts as a nurse";
  list_guest_as(roles::Profession::nurse);
  EXPECT_EQ(refusal_of_guest(write(guest(), {text(2)})), name_of(Reject::profession_limit));
  list_guest_as(roles::Profession::doctor);
  EXPECT_EQ(get<roles::Delivered>(guest().identity(), write(guest(), {text(3)})).batch, 1U);
}

TEST_F(emergency_deliveries, a_bar_ends_the_right_but_a_repetition_keeps_its_answer) {
  list_guest_as(roles::Profession::doctor);
  open_emergency();
  const roles::Deliver stored = write(guest(), {text(1)}), late = write(guest(), {text(2)});
  const std::uint32_t batch = get<roles::Delivered>(guest().identity(), stored).batch;
  change_stored([&](roles::WriteSet& step) {
    EXPECT_TRUE(roles::keep_bar(step, patient(), {guest().identity().name, NodeClock::wall(), false}, NodeClock::wall()));
  });
  EXPECT_EQ(refusal_of_guest(late), name_of(Reject::emergency_barred));
  EXPECT_EQ(refusal_of_guest(roles::Upload{{1}, {}, 1, 0, {{1}}}), name_of(Reject::caller_other));
  EXPECT_EQ(get<roles::Delivered>(guest().identity(), stored).batch, batch);
}

TEST_F(emergency_deliveries, the_right_is_for_one_patient_who_has_not_hidden_the_hospital) {
  list_guest_as(roles::Profession::doctor);
  open_emergency();
  const roles::Deliver delivery = write(guest(), {text(1)});
  roles::Deliver for_another = delivery;
  for_another.patient = world().enrol_patient().identity();
  EXPECT_EQ(refusal_of_guest(for_another), name_of(Reject::right_unknown));
  roles::Deliver licensed_here = delivery;
  licensed_here.licence.licence.hospital = hospital().identity();
  EXPECT_EQ(refusal_of_guest(licensed_here), name_of(Reject::request_licence));
  const roles::Exclusion hidden{roles::subject_of(hospital().identity()), true, Time(1)};
  get<roles::Done>(patient(), roles::sign_exclusion(ppub(), patient_->member.keys.signing, hospital().identity(), hidden, world().rng));
  EXPECT_EQ(refusal_of_guest(delivery), name_of(Reject::visit_unknown));
}

TEST_F(emergency_deliveries, one_emergency_brings_a_limited_number_of_limited_records) {
  list_guest_as(roles::Profession::doctor);
  open_emergency();
  EXPECT_EQ(refusal_of_guest(roles::Upload{{1}, {}, roles::largest_outside_record + 1, 0, {{1}}}), name_of(Reject::too_long));
  std::vector<std::string> texts;
  texts.reserve(roles::most_outside_records);
  for (std::size_t i = 0; i < roles::most_outside_records; ++i) texts.push_back("finding " + std::to_string(i));
  EXPECT_EQ(get<roles::Delivered>(guest().identity(), write(guest(), texts)).records, roles::most_outside_records);
  const roles::Deliver one_more = write(guest(), {text(1)});
  EXPECT_EQ(refusal_of_guest(one_more), name_of(Reject::emergency_limit));
  open_emergency();
  EXPECT_EQ(get<roles::Delivered>(guest().identity(), one_more).records, 1U);
}

TEST_F(emergency_deliveries, a_revoked_doctor_adds_nothing) {
  list_guest_as(roles::Profession::doctor);
  open_emergency();
  const roles::Deliver delivery = write(guest(), {text(1)});
  const Time now = NodeClock::wall();
  commit(world().revocation(guest(), RevocationAction::add, now + hour, now));
  EXPECT_EQ(refusal_of_guest(delivery), name_of(Reject::doctor_revoked));
  EXPECT_EQ(refusal_of_guest(roles::Upload{{1}, {}, 1, 0, {{1}}}), name_of(Reject::doctor_revoked));
}

}  // namespace
}  // namespace caduceus
