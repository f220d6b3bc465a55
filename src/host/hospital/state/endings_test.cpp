// Tests at the records port that what has ended stays ended when the tables go back to a backup.
#include "host/hospital/state/endings.h"

#include "core/roles/grant_messages.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/hospital_publishing.h"
#include "core/roles/hospital/records/patient_file.h"
#include "test/node/records_world.h"

namespace caduceus {
namespace {

class RecordEndingsTest : public RecordsWorld {
 protected:
  void SetUp() override {
    visit();
    const roles::Deliver made = write(doctor(), {text(1), text(2)});
    get<roles::Delivered>(doctor().identity(), made);
    hashes_ = record_hashes(hospital().identity(), made.group.group);
    granted_ = grant(policy({{1, 1}, {1, 2}}, 9), 2);
    const auto level = [](ChainAccess& chains) { return sup::network_level(TrieDraft(chains.sup().state())); };
    const auto has_newest_level = [&] { return ask_chains(level) == sup::newest_level; };
    ASSERT_TRUE(until(has_newest_level));
    stop();
    for_each_row([&](ByteView key, ByteView value) { backup_.put(RecordContext::tables_column, key, value); });
    start();
    // The stop can lose the commit that raised the level. Until it is back, an ending is acknowledged without SUP.
    ASSERT_TRUE(until(has_newest_level));
  }
  void for_each_row(const auto& take) {
    ASSERT_TRUE(store_.for_each_from(RecordContext::tables_column, {}, [&](ByteView key, ByteView value) {
      take(key, value);
      return true;
    }));
  }
  void restore() {
    stop();
    store::Batch emptied;
    for_each_row([&](ByteView key, ByteView /*value*/) { emptied.erase(RecordContext::tables_column, key); });
    ASSERT_TRUE(store_.write(emptied) && store_.write(backup_));
    change_tables([&](roles::WriteSet& step) { roles::after_restore(step, {.net = net()}, NodeClock::wall()); });
    start();
  }
  [[nodiscard]] std::string reading(const Grant& by, const RecordPlace& place = {1, 1}) {
    return refusal(guest().identity(), sealed(request(by, {place}).request()));
  }
  [[nodiscard]] const SigningKey& patients_key() const { return patient_.value().member.keys.signing; }
  [[nodiscard]] std::string revoke() {
    return refusal(patient(), roles::sign_revocation(ppub(), patients_key(), hospital().identity(), policy_hash(granted_.policy),
                                                     NodeClock::wall(), world().rng));
  }
  // Makes a new identity the patient, and returns the one of before.
  SupWorld::Person enrol_anew() {
    SupWorld::Person before = std::exchange(patient_.value(), world().enrol_patient());
    commit(world().registration(patient_.value().known));
    return before;
  }
  [[nodiscard]] std::string order_replacement(const SigningKey& before) {
    roles::Readmit order{patient(), before.identity, {std::string(roles::own_order)}};
    get<roles::Done>(patient(), order);
    order.signature = {roles::sign_replacement(ppub(), before, hospital().identity(), patient(), world().rng)};
    return refusal(before.identity, order);
  }
  [[nodiscard]] std::string meeting() {
    const auto begun = Initiator::begin(patients_key().verification_key(), hospital().keys.signing.verification_key(), world().rng);
    return refusal(patient(), roles::Meet{card(), begun.value().hello()});
  }
  [[nodiscard]] roles::EndedRights ended_for(const SupWorld::Member& asker) {
    return get<roles::EndedRights>(asker.identity(), roles::AskEnded{{{{patient(), policy_hash(granted_.policy)}}}});
  }

  std::vector<TransactionHash> hashes_;
  Grant granted_;
  store::Batch backup_;
};

TEST_F(RecordEndingsTest, ARestoreMakesNoDoctorOfANurse) {
  get<roles::Done>(hospital().identity(), roles::UpdateDirectory{{}, {}, {std::pair(doctor().identity(), roles::Profession::nurse)}});
  restore();
  EXPECT_EQ(refusal(doctor().identity(), write(doctor(), {text(3)})), name_of(Reject::profession_limit));
}

TEST_F(RecordEndingsTest, AChoiceOutlastsARestoreAndHidesTheRecordThatComesAgain) {
  const roles::Exclusion hidden{roles::excluded_content_subject(record_digest(as_bytes(text(3)))), true,
                                Time(NodeClock::wall().value() - hour)};
  const auto choice = roles::sign_exclusion(ppub(), patients_key(), hospital().identity(), hidden, world().rng);
  sup_is_late_ = hour;
  EXPECT_EQ(refusal(patient(), choice), name_of(Reject::sup_behind));
  EXPECT_EQ(get<roles::History>(patient(), roles::AskHistory{}).exclusions.items.size(), 1U) << "it holds before it is acknowledged";
  sup_is_late_ = 0;
  EXPECT_EQ(refusal(patient(), choice), "");
  restore();
  get<roles::Delivered>(doctor().identity(), write(doctor(), {text(3), text(4)}));
  stop();
  change_tables([&](roles::WriteSet& step) {
    const roles::PatientFile file(step, hospital().identity(), patient());
    EXPECT_TRUE(file.records().at(2).excluded_since);
    EXPECT_FALSE(file.records().at(3).excluded_since);
  });
  start();
}

TEST_F(RecordEndingsTest, ARevocationAndAnErasureOutlastARestore) {
  const Grant other = grant(policy({{1, 1}}), 2);
  EXPECT_EQ(revoke(), "");
  get<roles::ErasureReceipt>(hospital().identity(), roles::EraseRecord{hashes_[1], {"on request"}});
  restore();
  EXPECT_EQ(reading(granted_), name_of(Reject::grant_revoked));
  EXPECT_EQ(get<roles::History>(patient(), roles::AskHistory{}).erased.items, std::vector{hashes_[1]});
  EXPECT_EQ(reading(other), "");
}

TEST_F(RecordEndingsTest, AHiddenRecordGoesToNobodyAlsoAfterAReadmission) {
  stop();
  change_tables([&](roles::WriteSet& step) { EXPECT_TRUE(roles::hide_record(step, hashes_[0])); });
  start();
  EXPECT_EQ(reading(granted_), name_of(Reject::record_erased));
  EXPECT_EQ(reading(granted_, {1, 2}), "");
  EXPECT_EQ(refusal(hospital().identity(), roles::AskToHandOver{hashes_[0], 0}), name_of(Reject::record_hidden));
  get<roles::Done>(hospital().identity(), roles::Readmit{patient(), patient(), {"passport shown"}});
  visit();
  const auto history = get<roles::History>(patient(), roles::AskHistory{});
  for (const auto& one : history.records.items) {
    const bool is_hidden = one.htxm == hashes_[0];
    EXPECT_EQ(refusal(patient(), roles::AskOwn{one.place, {}}), is_hidden ? name_of(Reject::record_hidden) : "");
    EXPECT_EQ(get<roles::MailList>(patient(), roles::AskLetters{{std::vector(1, one.htxm)}}).envelopes.items.empty(), is_hidden);
  }
  EXPECT_EQ(history.records.items.size(), 3U);
}

TEST_F(RecordEndingsTest, WithoutSupAnEndingHoldsAtOnceAndIsNotAcknowledged) {
  sup_is_late_ = hour;
  EXPECT_EQ(revoke(), name_of(Reject::sup_behind));
  EXPECT_EQ(ended_for(guest()).revoked.items.size(), 1U);
  sup_is_late_ = 0;
  EXPECT_EQ(revoke(), "");
}

TEST_F(RecordEndingsTest, ARestoredHospitalServesOnlyItsOperatorUntilItHasANewBlock) {
  sup_is_late_ = hour;
  restore();
  EXPECT_EQ(refusal(patient(), roles::AskOwn{{1, 1}, {}}), name_of(Reject::sup_behind));
  get<roles::RecordStatus>(hospital().identity(), roles::AskRecordStatus{});
  sup_is_late_ = 0;
  EXPECT_EQ(refusal(patient(), roles::AskOwn{{1, 1}, {}}), "");
}

TEST_F(RecordsWorld, ARestoredHospitalAcknowledgesNoEndingByAnOldLevel) {
  sup_is_late_ = hour;  // also keeps the level from rising
  stop();
  change_tables([&](roles::WriteSet& step) { roles::after_restore(step, {.net = net()}, NodeClock::wall()); });
  start();
  const roles::UpdateDirectory change{{}, {}, {std::pair(doctor().identity(), roles::Profession::nurse)}};
  EXPECT_EQ(refusal(hospital().identity(), change), name_of(Reject::not_confirmed));
  sup_is_late_ = 0;
  EXPECT_EQ(refusal(hospital().identity(), change), "");
}

TEST_F(RecordEndingsTest, RecordsFollowTwoReplacementsOfTheKeysOverARestore) {
  const Identity stolen = patient();
  for (int i = 0; i < 2; ++i) {
    EXPECT_EQ(order_replacement(enrol_anew().member.keys.signing), "");
    visit();
  }
  restore();
  EXPECT_EQ(reading(granted_), name_of(Reject::grant_forged));
  EXPECT_EQ(refusal(stolen, roles::AskOwn{{1, 1}, {}}), name_of(Reject::name_replaced));
  EXPECT_EQ(refusal(stolen, roles::Collect{}), name_of(Reject::name_replaced));
  EXPECT_EQ(refusal(stolen, roles::AskLetters{{hashes_}}), name_of(Reject::name_replaced));
  visit();
  EXPECT_EQ(get<roles::History>(patient(), roles::AskHistory{}).records.items.size(), 2U);
}

TEST_F(RecordEndingsTest, AnAgreementThatTheFrontDeskReplacedStaysEnded) {
  const roles::Readmit order{patient(), patient(), {"passport shown"}};
  get<roles::Done>(hospital().identity(), order);
  visit();
  restore();
  EXPECT_EQ(reading(granted_), name_of(Reject::grant_forged));
  EXPECT_EQ(meeting(), name_of(Reject::agreement_pinned));
  get<roles::Done>(hospital().identity(), order);
  visit();
  EXPECT_EQ(get<roles::History>(patient(), roles::AskHistory{}).records.items.size(), 3U) << "with the notice";
}

TEST_F(RecordEndingsTest, AReplacedNameEndsWhereItHasNeverBeen) {
  enrol_anew();
  SupWorld::Person other = enrol_anew();
  const SigningKey& stolen = other.member.keys.signing;
  const auto meeting_by_thief = [&] {
    std::swap(other, patient_.value());
    const std::string outcome = meeting();
    std::swap(other, patient_.value());
    return outcome;
  };
  EXPECT_EQ(order_replacement(world().enrol(stolen.identity, stolen.identity).keys.signing), name_of(Reject::visit_unknown));
  EXPECT_EQ(meeting_by_thief(), "") << "an order under another L ends nothing";
  EXPECT_EQ(order_replacement(stolen), name_of(Reject::visit_unknown));
  EXPECT_EQ(meeting_by_thief(), name_of(Reject::name_replaced));
  restore();
  EXPECT_EQ(meeting_by_thief(), name_of(Reject::name_replaced));
}

TEST_F(RecordEndingsTest, ADoctorHearsOnlyOfErasedRecordsThatTheyReadOrWrote) {
  EXPECT_EQ(reading(granted_), "");
  for (const TransactionHash& htxm : hashes_) get<roles::ErasureReceipt>(hospital().identity(), roles::EraseRecord{htxm, {"on request"}});
  EXPECT_EQ(ended_for(guest()).erased.items, std::vector{hashes_[0]});
  EXPECT_EQ(ended_for(doctor()).erased.items.size(), 2U);
  EXPECT_TRUE(ended_for(guest()).revoked.items.empty());
  EXPECT_EQ(log().size(), 1U) << "asking is no access";
}

}  // namespace
}  // namespace caduceus
