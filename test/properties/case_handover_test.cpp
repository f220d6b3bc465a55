// Follows a hand-over from the doctor who unlocked the index, through the colleague, to a read at the storing hospital.
#include "core/roles/doctor/records/case_handover.h"

#include "core/roles/doctor/records/case_excerpts.h"
#include "core/roles/doctor/records/case_records.h"
#include "core/roles/doctor/records/catalogue_refresh.h"
#include "core/roles/doctor/records/doctor_grants.h"
#include "core/roles/hospital/emergency/handed_reads.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/records/history.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct CaseHandoverTest : testing::Test, HospitalTables {
  const Identity& storing = hospital.signing.identity;
  const Identity& ward = employer.signing.identity;
  const Bytes32 slot{7};
  const IdentityKeys first = enrol({Role::doctor, {"dr-day"}, 1});
  const SignedLicence first_licence = license(first.signing.identity);
  const SealingKey own = SealingKey::random(doctor.signing.identity, rng);
  const SealingKey first_sealing = SealingKey::random(first.signing.identity, rng);
  const DoctorSelf sender{net, ppub, first, first_sealing, first_licence};
  const DoctorSelf colleague{net, ppub, doctor, own, licence};
  Party from{first.signing.verification_key(), first_sealing.public_key, ward};
  Party to{doctor.signing.verification_key(), own.public_key, ward};
  MemoryTables senders, colleagues;
  WriteSet sending{senders}, receiving{colleagues};
  // It ends a minute from now. The ward has a record in the index, and no entry of its own.
  EmergencyCase original = begin_opening(sending, sender, patient.signing.identity, ward, 1, Time(now.value() - case_life + 60'000), rng);

  CaseHandoverTest() {
    CaseHospital& linked = original.hospitals.value.emplace().items.emplace_back();
    linked.hospital = storing;
    linked.token = list_token(hospital_side.factors(), slot);
    original.entries.items.push_back({{}, {1}, ward, {1, 1}, SecretKey(rng.bytes<32>())});
    agent::add_emergency(sending, original);
    agent::CaseKeys keys{slot};
    keys.awaited.items.push_back({ward, {5}, SecretKey(rng.bytes<32>())});
    sending.put(agent::case_keys, agent::right_id_of(original), keys);
  }
  Letter send() {
    EXPECT_TRUE(hand_over(sending, sender, original, to, now, rng));
    return must(open_letter(own, doctor_letters(sending).back().second.envelope));
  }
  Letter send_keys() {
    send();
    return must(open_letter(own, doctor_letters(sending).front().second.envelope));
  }
  EmergencyCase accept() {
    EXPECT_TRUE(take_handover(receiving, colleague, from, send(), now));
    const auto waiting = sweep_handovers(receiving, now);
    EmergencyCase opened = begin_handed_case(receiving, colleague, waiting.at(0), now, rng);
    opened.committed.emplace();
    keep_handed_case(receiving, colleague, waiting[0], opened, rng);
    return opened;
  }
  [[nodiscard]] EmergencyView on_sup(const EmergencyTerms& terms) const {
    const CommittedEmergency entry{terms.kind, terms.doctor, terms.hospital, terms.hur, terms.marks.items, terms.ts3, terms.ts3};
    return {now, now, entry, to.key, employer.signing.verification_key()};
  }
  [[nodiscard]] ReaderView at(Time time) const {
    return {storing, licence.licence, time, [this](const Identity& /*patient*/) { return std::vector{slot}; }};
  }
  void show(const EmergencyCase& opened) {
    const auto right = receiving.get(agent::reader_rights, {opened.patient, storing, emergency_right_id(opened.patient, opened.htxu())});
    const auto shown = std::get<EmergencyRight>(must(agent::show_right(receiving, colleague, right.value(), now, rng)));
    const auto verified = verify_emergency_right(ppub, storing, shown, on_sup(opened.terms), on_sup(original.terms).committed,
                                                 &hospital_side.factors(), {&slot, 1});
    step([&](WriteSet& writes) { admit_emergency(writes, shown, must(verified), now); });
  }
};

TEST_F(CaseHandoverTest, TheColleagueReadsUnderThePatientsMarksUntilTheOriginalEnds) {
  deliver(7);
  const EmergencyCase opened = accept();
  const AskMarks ask{licence, opened.patient, opened.htxu(), {{{1, 1}}}, now};
  EXPECT_EQ(marks_for(read(), ask, at(now), hospital_side.factors()).error(), Reject::right_unknown);
  show(opened);
  EXPECT_EQ(read().get(log_heads_of_patients, opened.patient).value().number, 1U);
  const auto marks = must(marks_for(read(), ask, at(now), hospital_side.factors()));
  const SecretKey token = emergency_token(factor({1, 1}), slot);
  EXPECT_EQ(marks.items.at(0), emergency_mark(token, colleague.identity(), now));

  CataloguePage page;
  page.items.items.push_back({.place = {1, 1}, .terms = RecordTerms{colleague.identity(), storing, {}, now}});
  EXPECT_FALSE(agent::take_result(receiving, agent::key_of(opened, storing), {}, std::move(page), now));
  const auto reading = must(begin_reading(receiving, colleague, opened.htxu(), storing, {{1, 1}}, now, rng, marks.items));
  ASSERT_TRUE(ask_reading(receiving, colleague, reading.htxu(), own.public_key, now, rng));
  const EmergencyRequest request = receiving.get(doctor_asked_readings, reading.htxu()).value().requester.request();
  const HandedToken handed = handed_token(read(), request, at(now), hospital_side.factors()).value();
  EXPECT_TRUE(AcceptedEmergency::check(ppub, hospital, request, std::array{&token}, on_sup(reading.terms), {}, rng, &handed.token));

  EXPECT_FALSE(handed_token(read(), request, at(original.until()), hospital_side.factors()));
  EXPECT_EQ(AcceptedEmergency::check(ppub, hospital, request, std::array{&token}, on_sup(reading.terms), {}, rng).error(),
            Reject::emergency_marks);
  EXPECT_EQ(marks_for(read(), ask, at(original.until()), hospital_side.factors()).error(), Reject::emergency_expired);
  step([&](WriteSet& writes) {
    writes.put(excluded_subjects, {opened.patient, subject_of(storing)}, Exclusion{subject_of(storing), true, now});
  });
  EXPECT_NE(must(marks_for(read(), ask, at(now), hospital_side.factors())), marks);
}

TEST_F(CaseHandoverTest, EveryHospitalIsNamedAndNoTokenOfTheIndexIsPassed) {
  const EmergencyCase opened = accept();
  const auto rights = agent::rights_of(receiving, opened.patient);
  ASSERT_EQ(rights.size(), 2U);
  EXPECT_EQ(rights[0].until, original.until());
  const SecretBytes kept = encode_secret(opened);
  EXPECT_TRUE(std::ranges::search(kept.expose(), original.linked()[0].token.expose()).empty());
  EXPECT_TRUE(std::ranges::search(kept.expose(), original.entries.items[0].token.expose()).empty());
  EXPECT_TRUE(take_handover(receiving, colleague, from, send(), now));
  EXPECT_TRUE(sweep_handovers(receiving, now).empty()) << "a repeated message is not offered again";
  expire_cases(receiving, original.until() + 1);
  EXPECT_TRUE(open_cases(receiving).empty());
}

TEST_F(CaseHandoverTest, AColleagueOpensTheExcerptWithoutItsToken) {
  ASSERT_TRUE(take_handed_keys(receiving, colleague, from, send_keys(), now));
  const EmergencyCase opened = accept();
  const ExcerptKeys keys = excerpt_keys(original.linked()[0].token);
  const agent::Right right = receiving.get(agent::reader_rights, agent::key_of(opened, storing)).value();
  EXPECT_TRUE(is_proved_by(must(agent::ask_excerpt(receiving, colleague, right, ward, now, rng)).right, keys.token));

  Excerpt excerpt;
  excerpt.left_out = 3;
  ExcerptChange change = seal_excerpt({opened.patient, storing, slot}, keys, 1, excerpt, rng).change;
  sign_change(ppub, hospital.signing, change, rng);
  const auto reply = agent::open_reply(receiving, ppub, right, std::array{hospital.signing.verification_key()}, {change, now});
  EXPECT_EQ(reply.value().content.value().left_out, 3U);

  const agent::CaseKeys kept = receiving.get(agent::case_keys, right.key.id).value();
  const SecretBytes stored = encode_secret(kept);
  EXPECT_TRUE(std::ranges::search(stored.expose(), keys.token.expose()).empty());
  ASSERT_EQ(kept.awaited.items.size(), 1U);
  EXPECT_EQ(kept.awaited.items[0].id, ByteArray<16>{5});
  EXPECT_FALSE(kept.awaited.items[0].key);
}

TEST_F(CaseHandoverTest, TheKeysOfExcerptsMayComeLateButOnlyFromTheSender) {
  const Letter letter = send_keys();
  const EmergencyCase opened = accept();
  EXPECT_FALSE(agent::excerpt_keys_of(receiving, opened, storing));
  const Letter forwarded = must(open_letter(own, write_letter(ppub, doctor.signing, to, letter.content, now, rng)));
  EXPECT_TRUE(take_handed_keys(receiving, colleague, to, forwarded, now));
  EXPECT_FALSE(agent::excerpt_keys_of(receiving, opened, storing));
  EXPECT_EQ(take_handed_keys(receiving, colleague, from, letter, original.until()), reject(Reject::emergency_expired));
  EXPECT_TRUE(take_handed_keys(receiving, colleague, from, letter, now));
  EXPECT_TRUE(agent::excerpt_keys_of(receiving, opened, storing));
}

TEST_F(CaseHandoverTest, TheSenderGetsAReceiptThatOnlyTheColleagueCanSign) {
  accept();
  ASSERT_EQ(doctor_letters(receiving).size(), 1U);
  const Envelope envelope = doctor_letters(receiving)[0].second.envelope;
  const auto receipt = std::get<ReferralTaken>(must(open_letter(first_sealing, envelope)).content);
  const auto is_accepted = [&] { return sending.get(sent_handovers, receipt.question).value().is_accepted; };
  send_letter(sending, sender, from, receipt, now, rng);
  EXPECT_FALSE(receive_letter(sending, sender, doctor_letters(sending).back().second.envelope, now, rng));
  EXPECT_FALSE(is_accepted());
  EXPECT_TRUE(receive_letter(sending, sender, envelope, now, rng));
  send();
  EXPECT_TRUE(is_accepted());
  sweep_handovers(sending, original.until());
  EXPECT_EQ(receive_letter(sending, sender, envelope, now, rng).error(), Reject::request_unknown);
}

TEST_F(CaseHandoverTest, IsRefusedByName) {
  const Letter letter = send();
  EXPECT_EQ(take_handover(receiving, colleague, from, letter, original.until()), reject(Reject::emergency_expired));
  from.relay = storing;
  EXPECT_EQ(take_handover(receiving, colleague, from, letter, now), reject(Reject::handover_other));
  original.origin.value = CaseOrigin{{{}, {}, {std::vector(HandoverChain::most, sender.identity())}}, now + 1};
  EXPECT_EQ(hand_over(sending, sender, original, to, now, rng).error(), Reject::handover_limit);
  to.relay = storing;
  EXPECT_EQ(hand_over(sending, sender, original, to, now, rng).error(), Reject::handover_other);
}

}  // namespace
}  // namespace caduceus::roles
