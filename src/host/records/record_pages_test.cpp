// Tests a wallet's pages, and the bound on its mail, at the records port.
#include "host/records/record_pages.h"

#include "core/crypto/aead.h"
#include "core/roles/grant_messages.h"
#include "test/node/access_world.h"

namespace caduceus {
namespace {

class OwnPagesTest : public AccessWorld {
 protected:
  static roles::AskConsent asking(const roles::ConsentQuestion& question) { return {{encode(question)}}; }
  std::vector<RecordPlace> order_after(std::optional<RecordPlace> after) {
    return decode<roles::OwnOrder>(get<roles::EncodedAnswer>(patient(), asking(roles::AskOwnOrder{after})).message.value)->records.items;
  }
  roles::OwnPage page_of(std::vector<RecordPlace> records) {
    const roles::AskOwnPage ask{{std::move(records)}, {7}};
    const auto answer = get<roles::EncodedAnswer>(patient(), asking(ask));
    const SecretKey key = roles::own_record_key(agreement_->keys(), {catalogue_place, ask.nonce});
    return decode<roles::OwnPage>(caduceus::open(key, as_bytes(roles::OwnPage::associated), answer.message.value).value().expose()).value();
  }
  void keep_results(std::uint32_t count) {
    std::vector<std::string> all(count);
    for (std::string& one : all) one = text(++written_);
    keep(all);
  }
  // Messages keep their order, so all have come once the receipt for a last record has.
  std::size_t mailed() {
    const TransactionHash last = markers_.back();
    markers_.pop_back();
    erase(last);
    EXPECT_TRUE(until([&] { return std::ranges::count(letters_of<roles::ErasureReceipt>(), last, &roles::ErasureReceipt::htxm) > 0; }));
    const auto notices = letters_of<roles::RecordNotice>();
    get<roles::Done>(patient(), roles::Discard{UINT64_MAX});
    return static_cast<std::size_t>(std::ranges::count_if(notices, [](const roles::RecordNotice& one) { return one.place.batch > 1; }));
  }

  std::vector<TransactionHash> markers_;  // the first batch

 private:
  std::uint32_t written_ = 0;
};

TEST_F(OwnPagesTest, OrdersTheRecordsAfterACursor) {
  visit();
  keep_results(3);
  EXPECT_EQ(order_after({}).size(), 3U);
  EXPECT_EQ(order_after(RecordPlace{1, 2}), (std::vector<RecordPlace>{{1, 3}}));
  EXPECT_TRUE(order_after(RecordPlace{1, 3}).empty());
  EXPECT_EQ(refusal(doctor().identity(), asking(roles::AskOwnOrder{})), name_of(Reject::caller_other));
}

TEST_F(OwnPagesTest, APageHasRecordsAndReceiptsAndSkipsUnknownNumbers) {
  const roles::AskConsent first = asking(roles::AskOwnPage{{{{1, 1}}}});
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

TEST_F(OwnPagesTest, APageEndsWhenItIsFull) {
  visit();
  keep({std::string(600'000, 'a')});
  EXPECT_EQ(page_of({{1, 1}, {1, 1}, {1, 1}}).answered, 2U);
}

TEST_F(OwnPagesTest, OnlyAWalletThatLoadsPagesGetsLessMail) {
  visit();
  markers_ = keep({text(101), text(102), text(103), text(104)});
  keep_results(40);
  EXPECT_EQ(mailed(), 40U);
  order_after({});
  keep_results(40);
  EXPECT_EQ(mailed(), roles::least_mailed_records);
  get<roles::History>(patient(), roles::AskHistory{});
  keep_results(1);
  EXPECT_EQ(mailed(), 1U);
  get<roles::Done>(patient(), roles::TellAgain{});
  EXPECT_EQ(mailed(), 81U);
}

}  // namespace
}  // namespace caduceus
