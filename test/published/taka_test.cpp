// Shows what the formulas of taka.h achieve, and which attacks succeed against them. They come from a summary of the paper, so none of
// these tests is a claim about the paper's text. docs/reference/security.md lists the attacks, and what each of them assumes.
#include "test/published/taka.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "core/roles/messages/envelopes.h"

namespace caduceus::published::taka {
namespace {

Bytes bytes_of(std::string_view text) { return {text.begin(), text.end()}; }
bool have_one_key(const Visit& one, const Visit& other) { return std::ranges::equal(one.session_key.expose(), other.session_key.expose()); }

// Patient C has three records at hospital A. Lee is the doctor whom C trusts, and Mallory is a registered doctor who cheats.
struct PublishedScheme : testing::Test {
  SeededRng rng{1};
  const Scalar s = Scalar::random(rng);
  const G1 ppub = s * G1::generator();
  const Member patient = register_member(s, {Role::patient, {"p4t13nt"}, 1}, rng);
  const Member hospital = register_member(s, {Role::hospital, {"st-mary"}, 1}, rng);
  const Member lee = register_member(s, {Role::doctor, {"dr-lee"}, 1}, rng);
  const Member mallory = register_member(s, {Role::doctor, {"dr-mallory"}, 1}, rng);
  const std::vector<Bytes> records{bytes_of("asthma"), bytes_of("broken wrist"), bytes_of("depression")};

  const Secrets c = Secrets::random(rng);
  const Secrets a = Secrets::random(rng);
  const Points t_c = points_of(c);
  const Points t_a = points_of(a);
  const Visit at_patient = visit_of_patient(patient, c, hospital.identity, t_a);
  const std::vector<Scalar> factors = encryption_factors(at_patient.alpha, at_patient.beta, records.size());
  const PatientFile file = file_after_visit(hospital, a, t_c);
  const Scalar b = Scalar::random(rng);

  // Returns what a hospital keeps after it has received these points in C's name.
  [[nodiscard]] PatientFile file_after_visit(const Member& visited, const Secrets& own, const Points& received) const {
    const Visit visit = visit_of_hospital(visited, own, patient.identity, received);
    const std::vector<Scalar> derived = encryption_factors(visit.alpha, visit.beta, records.size());
    return {patient.identity, received, own.first, points_of(own).first, derived, records};
  }
  [[nodiscard]] Grant grant_to_lee(std::uint32_t record) const {
    return make_grant(c.first, hospital.identity, lee.identity, record, factors.at(record - 1));
  }
  [[nodiscard]] Request request_of(const Member& doctor, const Grant& grant, const Scalar& secret) const {
    return make_request(ppub, doctor, patient.identity, grant, secret);
  }
  // Returns a request that Mallory makes without a grant: α_CB is any point, and g_b is what the hospital will recover from it.
  Request forged_request(std::uint32_t record, const Scalar& secret) {
    const G2 alpha_cb = Scalar::random(rng) * G2::generator();
    const Gt g_b = recover_g_b(t_c.first, hospital.identity, mallory.identity, alpha_cb);
    return make_request(ppub, mallory, {patient.identity, record}, alpha_cb, g_b, secret);
  }
  // Passes the request through its encoding, so that no attack depends on a point that the wire could not carry.
  std::optional<Answer> answer_to(const Request& request) {
    return serve(ppub, hospital.identity, file, *decode<Request>(encode(request)), rng);
  }
  [[nodiscard]] std::optional<Bytes> opened_by(const Member& doctor, const Scalar& secret, const G2& factor, const Answer& answer) const {
    return open_answer(doctor.identity, hospital.identity, secret, factor, answer);
  }
};

using published_scheme_holds = PublishedScheme;
using published_scheme_allows = PublishedScheme;

TEST_F(published_scheme_holds, both_sides_of_a_first_visit_derive_the_same_key_and_factors) {
  EXPECT_TRUE(have_one_key(at_patient, visit_of_hospital(hospital, a, patient.identity, t_c)));
  EXPECT_EQ(factors, file.factors);
}

TEST_F(published_scheme_holds, swapped_points_give_the_two_sides_different_keys) {
  Points to_patient = t_a;
  Points to_hospital = t_c;
  to_patient.second = to_hospital.second = Scalar::random(rng) * G1::generator();
  EXPECT_FALSE(have_one_key(visit_of_patient(patient, c, hospital.identity, to_patient),
                            visit_of_hospital(hospital, a, patient.identity, to_hospital)));
}

TEST_F(published_scheme_holds, a_doctor_with_a_grant_reads_its_record) {
  const Grant grant = grant_to_lee(2);
  const Answer answer = answer_to(request_of(lee, grant, b)).value();
  EXPECT_EQ(opened_by(lee, b, grant.factor, answer), records[1]);
  EXPECT_FALSE(opened_by(lee, Scalar::random(rng), grant.factor, answer));
}

// This is the design's central protection: the key depends on the record's factor, which only the patient hands out.
TEST_F(published_scheme_holds, a_record_that_was_not_granted_stays_encrypted_even_if_the_hospital_sends_it) {
  Grant widened = grant_to_lee(2);
  widened.record = 3;
  const Answer answer = answer_to(request_of(lee, widened, b)).value();
  EXPECT_FALSE(opened_by(lee, b, widened.factor, answer));
  EXPECT_EQ(opened_by(lee, b, grant_to_lee(3).factor, answer), records[2]);
}

TEST_F(published_scheme_holds, another_doctors_grant_and_a_changed_request_are_refused) {
  EXPECT_FALSE(answer_to(request_of(mallory, grant_to_lee(2), b)));
  const Request request = request_of(lee, grant_to_lee(2), b);
  Request changed = request;
  changed.n.value.back() ^= 1;  // j = 3
  EXPECT_FALSE(answer_to(changed));
  changed = request;
  changed.alpha_cb += G2::generator();
  EXPECT_FALSE(answer_to(changed));
  changed = request;
  changed.sigma.response += Scalar(1);
  EXPECT_FALSE(answer_to(changed));
}

// Two challenges under one b would reveal the signing key. But θ has no time, so a retry with the same b has the same challenge.
TEST_F(published_scheme_holds, a_retry_does_not_reveal_the_doctors_key) {
  const Grant grant = grant_to_lee(2);
  const Signature first = request_of(lee, grant, b).sigma;
  EXPECT_EQ(request_of(lee, grant, b).sigma, first);
  const Signature fresh = request_of(lee, grant, Scalar::random(rng)).sigma;
  EXPECT_NE((first.response - fresh.response) * (first.challenge - fresh.challenge).inverse(), lee.signing_secret);
}

TEST_F(published_scheme_holds, an_emergency_opens_only_the_committed_record) {
  const Wanted eta{patient.identity, 1};
  const UrgentTransaction committed = make_urgent_transaction(lee.identity, eta);
  const Answer answer = serve_emergency(hospital, file, committed, eta, b * G1::generator(), rng).value();
  EXPECT_EQ(open_emergency_answer(lee, hospital.identity, b, answer), records[0]);
  EXPECT_FALSE(serve_emergency(hospital, file, committed, {patient.identity, 2}, b * G1::generator(), rng));
}

// T_b is not signed, but the session key also needs the identity key of the doctor whom tx_ur names.
TEST_F(published_scheme_holds, a_substituted_t_b_does_not_divert_an_emergency_answer) {
  const Wanted eta{patient.identity, 1};
  const Answer answer = serve_emergency(hospital, file, make_urgent_transaction(lee.identity, eta), eta, b * G1::generator(), rng).value();
  // Mallory knows b, and uses Lee's name with the only identity key that Mallory has.
  const Member posing{lee.identity, lee.public_point, {}, extract_agreement_key(Secret<Scalar>(s), mallory.identity)};
  EXPECT_FALSE(open_emergency_answer(posing, hospital.identity, b, answer));
}

// R11: nothing ties α_CB to b, and T_c1 crosses the network at the first visit. The answer still needs the record's factor.
TEST_F(published_scheme_allows, a_doctor_who_knows_t_c1_to_pass_the_check_of_consent) {
  const auto answer = answer_to(forged_request(3, b));
  ASSERT_TRUE(answer);
  EXPECT_FALSE(opened_by(mallory, b, G2::generator(), *answer));
}

// R1: an honest b is never 0, but the summary lists no check of T_b'. With b = 0, K is 1 whatever the factor is.
TEST_F(published_scheme_allows, that_doctor_to_read_any_record_with_b_0) {
  for (std::uint32_t record = 1; record <= records.size(); ++record) {
    const Answer answer = answer_to(forged_request(record, Scalar(0))).value();
    EXPECT_EQ(opened_by(mallory, Scalar(0), G2::generator(), answer), records[record - 1]);
  }
}

// R12: the hospital recovers g_b without any secret.
TEST_F(published_scheme_allows, an_observer_who_knows_t_c1_to_see_which_record_is_requested) {
  const Request seen = request_of(lee, grant_to_lee(2), b);
  EXPECT_EQ(recover_theta(recover_g_b(t_c.first, hospital.identity, seen.doctor, seen.alpha_cb), seen), (Wanted{patient.identity, 2}));
}

// R13: a grant is a function of the parties and the record alone. It has no term by which a hospital could end one and accept the next.
TEST_F(published_scheme_allows, a_doctor_to_use_one_grant_again_and_again) {
  const Grant kept = grant_to_lee(2);
  for (int use = 0; use < 3; ++use) {
    const Scalar fresh = Scalar::random(rng);
    EXPECT_EQ(opened_by(lee, fresh, kept.factor, answer_to(request_of(lee, kept, fresh)).value()), records[1]);
  }
  EXPECT_EQ(kept.alpha, grant_to_lee(1).alpha);
}

// R14: the hospital has to keep a1 and the factors. If the paper means a fresh a1 for each answer, this attack does not apply to it.
TEST_F(published_scheme_allows, a_thief_of_the_hospitals_secrets_to_open_recorded_answers) {
  const Request seen = request_of(lee, grant_to_lee(2), b);
  const Answer answer = answer_to(seen).value();
  const G1 t_b = recover_t_b(ppub, seen);
  const Gt k = pairing((file.factors[1] * file.a1) * t_b, t_c.first_in_g2);
  EXPECT_EQ(open_answer(answer_key(seen.doctor, hospital.identity, file.a1 * t_b, k, t_b, answer.t_a1), answer), records[1]);
}

// R7: the session key depends on the identity keys, but the factors do not, and the summary has no step that confirms the key.
TEST_F(published_scheme_allows, whoever_sends_points_in_the_patients_name_to_make_grants) {
  const Secrets own = Secrets::random(rng);
  const PatientFile deceived = file_after_visit(hospital, a, points_of(own));
  const std::vector<Scalar> known = encryption_factors(own.first * t_a.second, own.second * t_a.first, records.size());
  const Grant grant = make_grant(own.first, hospital.identity, mallory.identity, 3, known[2]);
  const Answer answer = serve(ppub, hospital.identity, deceived, request_of(mallory, grant, b), rng).value();
  EXPECT_EQ(opened_by(mallory, b, grant.factor, answer), records[2]);
  // The patient can notice, since nothing that the hospital sends under its session key opens.
  EXPECT_FALSE(have_one_key(at_patient, visit_of_hospital(hospital, a, patient.identity, points_of(own))));
}

// R10: all of a patient's entries have one pad, so EEE1 ⊕ EEE2 = EE1 ⊕ EE2.
TEST_F(published_scheme_allows, whoever_knows_one_index_entry_to_read_another) {
  const Bytes fingerprint(256, 0x5a);
  const Bytes known = bytes_of("asthma, since 1991; record 1 at st-mary");
  const Bytes secret = bytes_of("hiv, since 2004; record 2 at st-luke");
  const Bytes known_on_chain = mask_entry(fingerprint, known);
  Bytes learnt = mask_entry(fingerprint, secret);
  ASSERT_NE(learnt, secret);
  ASSERT_EQ(mask_entry(fingerprint, learnt), secret);
  for (std::size_t i = 0; i < learnt.size(); ++i) learnt[i] ^= static_cast<Byte>(known_on_chain.at(i) ^ known.at(i));
  EXPECT_EQ(learnt, secret);
}

// R15: η has nothing that only the index reveals, and does not name the storing hospital. The access is still recorded on SUP.
TEST_F(published_scheme_allows, an_endorsed_doctor_to_read_a_guessed_record_at_every_hospital_without_the_fingerprint) {
  const Member other = register_member(s, {Role::hospital, {"st-luke"}, 1}, rng);
  const PatientFile other_file = file_after_visit(other, Secrets::random(rng), points_of(Secrets::random(rng)));
  const Wanted guess{patient.identity, 1};
  const UrgentTransaction committed = make_urgent_transaction(mallory.identity, guess);
  const Answer here = serve_emergency(hospital, file, committed, guess, b * G1::generator(), rng).value();
  const Answer there = serve_emergency(other, other_file, committed, guess, b * G1::generator(), rng).value();
  EXPECT_EQ(open_emergency_answer(mallory, hospital.identity, b, here), records[0]);
  EXPECT_EQ(open_emergency_answer(mallory, other.identity, b, there), records[0]);
}

// R15: hUR has no salt, so whoever has a list of identities can try them all.
TEST_F(published_scheme_allows, a_reader_of_sup_to_find_out_whose_emergency_it_was) {
  const UrgentTransaction seen = make_urgent_transaction(lee.identity, {patient.identity, 2});
  std::vector<Wanted> found;
  for (const Identity& candidate : {Identity{Role::patient, {"somebody"}, 1}, patient.identity}) {
    for (std::uint32_t record = 1; record <= 100; ++record) {
      const Wanted guess{candidate, record};
      if (make_urgent_transaction(seen.doctor, guess).request_hash == seen.request_hash) found.push_back(guess);
    }
  }
  EXPECT_EQ(found, (std::vector<Wanted>{{patient.identity, 2}}));
}

}  // namespace
}  // namespace caduceus::published::taka
