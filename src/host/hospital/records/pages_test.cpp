// Tests a wallet's pages, and the bound on its mail, at the records port.
#include "host/hospital/records/pages.h"

#include "core/crypto/primitives/aead.h"
#include "core/roles/grant_messages.h"
#include "core/roles/hospital/records/mail_limit.h"
#include "core/roles/hospital/state/counts.h"
#include "test/node/access_world.h"

namespace caduceus {
namespace {

class OwnPagesTest : public AccessWorld {
 protected:
  std::vector<RecordPlace> order_after(std::optional<RecordPlace> after) {
    return answer_to(patient(), roles::AskOwnOrder{after}).records.items;
  }
  roles::OwnPage page_of(std::vector<RecordPlace> records) {
    const roles::AskOwnPage ask{{std::move(records)}, {7}};
    const auto answer = answer_to(patient(), ask);
    const SecretKey key = roles::own_record_key(agreement_->keys(), {catalogue_place, ask.nonce});
    return decode<roles::OwnPage>(caduceus::open(key, as_bytes(roles::OwnPage::associated), answer.value).value().expose()).value();
  }
  void keep_results(std::uint32_t count) {
    std::vector<std::string> all(count);
    for (std::string& one : all) one = text(++written_);
    keep(all);
  }

 private:
  std::uint32_t written_ = 0;
};

TEST_F(OwnPagesTest, OrdersTheRecordsAfterACursor) {
  visit();
  keep_results(3);
  EXPECT_EQ(order_after({}).size(), 3U);
  EXPECT_EQ(order_after(RecordPlace{1, 2}), (std::vector<RecordPlace>{{1, 3}}));
  EXPECT_TRUE(order_after(RecordPlace{1, 3}).empty());
  EXPECT_EQ(refusal(doctor().identity(), roles::AskOwnOrder{}), name_of(Reject::caller_other));
}

TEST_F(OwnPagesTest, APageHasRecordsAndReceiptsAndSkipsUnknownNumbers) {
  const roles::AskOwnPage first{{{{1, 1}}}};
  EXPECT_EQ(refusal(patient(), first), name_of(Reject::visit_unknown));
  visit();
  const auto kept = keep({text(1), text(2)});
  erase(kept[0]);
  const roles::OwnPage page = page_of({{1, 2}, {9, 1}, {1, 1}});
  EXPECT_EQ(page.answered, 3U);
  ASSERT_EQ(page.contents.items.size(), 2U);
  const auto& notice = std::get<roles::RecordNotice>(page.contents.items[0]);
  EXPECT_EQ(record_hash(notice.salt, notice.emr.value().value), notice.terms.record);
  EXPECT_EQ(std::get<roles::ErasureReceipt>(page.contents.items[1]).htxm, kept[0]);
  EXPECT_EQ(refusal(doctor().identity(), first), name_of(Reject::caller_other));
}

TEST_F(OwnPagesTest, ListsTheErasedRecords) {
  visit();
  const auto kept = keep({text(1), text(2)});
  EXPECT_TRUE(answer_to(patient(), roles::AskErased{}).items.empty());
  erase(kept[1]);
  const roles::ErasedRecords listed = answer_to(patient(), roles::AskErased{});
  ASSERT_EQ(listed.items.size(), 1U);
  EXPECT_EQ(listed.items[0].htxm, kept[1]);
  EXPECT_EQ(listed.items[0].place, (RecordPlace{1, 2}));
}

TEST_F(OwnPagesTest, APageEndsWhenItIsFull) {
  visit();
  keep({std::string(600'000, 'a')});
  EXPECT_EQ(page_of({{1, 1}, {1, 1}, {1, 1}}).answered, 2U);
}

TEST_F(OwnPagesTest, AWalletThatLoadsPagesStillGetsItsMail) {
  visit();
  order_after({});
  keep_results(40);
  EXPECT_TRUE(until([&] { return letters_of<roles::RecordNotice>().size() == 40; }));
}

TEST_F(OwnPagesTest, SeveralFeedsLeaveRoomForOtherMessages) {
  visit();
  order_after({});
  stop();
  change_tables([&](roles::WriteSet& step) { step.put(roles::mail_accounts, patient(), {1, roles::MailLimits{}.bytes / 8 * 7, 0}); });
  start();
  const auto kept = keep({text(1), text(2)});
  erase(kept[1]);
  EXPECT_TRUE(until([&] { return letters_of<roles::ErasureReceipt>().size() == 1; }));
  EXPECT_TRUE(letters_of<roles::RecordNotice>().empty());
  roles::Deposit deposit{{patient(), {{}, {Bytes(100)}}}, {roles::NotificationKind::record}};
  EXPECT_EQ(refusal(doctor().identity(), deposit), name_of(Reject::mailbox_full));
  deposit.notification = {};
  get<roles::Done>(doctor().identity(), deposit);
}

TEST_F(OwnPagesTest, RecordsTakeOnlyAShareOfTheMailbox) {
  const roles::MemoryTables tables;
  roles::WriteSet step(tables);
  roles::HeldRecord record;
  record.patient = patient();
  record.terms = {doctor().identity(), hospital().identity(), {}, Time(1)};
  const auto mailed = [&](std::size_t count, std::uint64_t size) {
    const std::uint64_t before = roles::counts_of(step).next_notice;
    record.size = size;
    for (std::size_t i = 0; i < count; ++i) roles::mail_record(step, {}, record);
    return roles::counts_of(step).next_notice - before;
  };
  constexpr std::uint64_t large = roles::RecordNotice::most_inline;
  EXPECT_EQ(mailed(400, large), 400U) << "an earlier wallet may have nothing but its mail";
  roles::set_loads_pages(step, patient());
  EXPECT_EQ(mailed(400, large), 128U);
  record.terms.written = record.terms.written + 3'600'000;
  EXPECT_EQ(mailed(2, large), 1U);
  record.note.value = roles::RecordNote{{{{"Allergy: Penicillin"}}}, {}, false};
  EXPECT_EQ(mailed(1, large), 2U) << "the record and its note";
  record.note = {};
  record.terms.written = record.terms.written + roles::MailLimits{}.life;
  EXPECT_EQ(mailed(20'000, 4000), 20'000U);
}

}  // namespace
}  // namespace caduceus
