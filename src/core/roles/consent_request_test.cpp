#include "core/roles/consent_request.h"

#include "test/consenting_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct RequestForAll : PatientTest {
  ScopedQuestion request{question(), {clinical::summary_topics, {}, {}}, {}};
};

TEST_F(RequestForAll, is_one_request_in_whichever_order_its_letters_come) {
  agree();
  EXPECT_EQ(from_doctor(request.question), LetterOutcome::question);
  EXPECT_EQ(from_doctor(request), LetterOutcome::nothing_new);
  EXPECT_EQ(from_doctor(request.question), LetterOutcome::nothing_new);
  ASSERT_EQ(open_questions(view()).size(), 1U);
  EXPECT_TRUE(open_questions(view()).front().scoped.value);
  ASSERT_TRUE(step([&](WriteSet& one) { return deny(one, self, request.question.id, "", Sharing::now, world.rng); }));
  EXPECT_EQ(from_doctor(request), LetterOutcome::nothing_new);
  EXPECT_TRUE(open_questions(view()).empty());
}

TEST_F(RequestForAll, names_a_referrer_only_for_what_that_doctor_signed) {
  const auto signed_for = [&](const Identity& colleague) {
    const Bytes statement = referral_statement(self.identity(), colleague, Sharing::now, request);
    return ScopedQuestion{
        request.question, request.scope,
        Referrer{doctor_id, Sharing::now, sign(world.ppub, world.doctor.signing, referral_purpose, statement, world.rng)}};
  };
  EXPECT_FALSE(from_doctor(signed_for({Role::doctor, {"dr-other"}, 1})));
  ScopedQuestion changed = signed_for(doctor_id);
  changed.scope.topics = clinical::all_topics;
  EXPECT_FALSE(from_doctor(changed));
  changed.scope.topics = 0;
  EXPECT_EQ(from_doctor(changed), reject(Reject::letter_kind));
  EXPECT_EQ(from_doctor(signed_for(doctor_id)), LetterOutcome::question);
}

TEST_F(RequestForAll, takes_two_letters_for_any_number_of_records_at_a_hospital) {
  visit();
  take_all(300);
  agree();
  for (const std::uint32_t size : {30U, 300U}) {
    ++request.question.id[0];
    ASSERT_TRUE(from_doctor(request));
    ConsentChoice choice{doctor_id, "treatment", request.question.until, 1, request.question.id};
    for (std::uint32_t i = size; i > 0; --i) choice.chosen.insert(RecordName{hospital_id, {1, i}});
    const std::size_t before = letters_to_send(view()).size();
    ASSERT_TRUE(step([&](WriteSet& one) { return give_consent(one, self, choice, Sharing::now, world.rng); }));
    EXPECT_EQ(letters_to_send(view()).size() - before, 2U);
  }
}

}  // namespace
}  // namespace caduceus::roles::patient
