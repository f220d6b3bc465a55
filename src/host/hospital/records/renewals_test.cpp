#include "host/hospital/records/renewals.h"

#include "core/roles/hospital/records/hospital_publishing.h"
#include "test/node/records_world.h"

namespace caduceus {
namespace {

using RecordRenewalsTest = RecordsWorld;

TEST_F(RecordRenewalsTest, ALicenceWaitsForItsOwnDoctorAndDevice) {
  get<roles::Done>(hospital().identity(), roles::OfferLicence{licence(doctor())});
  restart();
  EXPECT_TRUE(get<roles::Renewals>(doctor().identity(), roles::AskRenewals{0}).licence);
  EXPECT_FALSE(get<roles::Renewals>(doctor().identity(), roles::AskRenewals{1}).licence);
  EXPECT_FALSE(get<roles::Renewals>(guest().identity(), roles::AskRenewals{0}).licence);
}

TEST_F(RecordRenewalsTest, ANewSignatureCountsOnlyForTheSameRecords) {
  const med::SignedGroup late = write(doctor(), {text(1)}).group;
  stop();
  change_tables([&](roles::WriteSet& step) { step.put(roles::lost_groups, std::uint64_t{7}, late); });
  start();
  const auto sign = [&](const med::SignedGroup& group) { return refusal(doctor().identity(), roles::SignAgain{{7, group}}); };
  med::SignedGroup other = write(doctor(), {text(2)}).group;
  EXPECT_EQ(sign(other), name_of(Reject::delivery_records));
  other.group.records = late.group.records;
  EXPECT_EQ(sign(other), name_of(Reject::aggregate_invalid));
  EXPECT_EQ(get<roles::Renewals>(doctor().identity(), roles::AskRenewals{}).late.items.size(), 1U);
  EXPECT_TRUE(get<roles::Renewals>(guest().identity(), roles::AskRenewals{}).late.items.empty());
  EXPECT_EQ(refusal(guest().identity(), roles::SignAgain{{7, late}}), name_of(Reject::caller_other));
}

}  // namespace
}  // namespace caduceus
