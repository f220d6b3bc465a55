// How records get on MED where the hospital does not know all that it published: it was put back from a backup.
#include "host/records/record_publisher.h"

#include "core/roles/hospital/hospital_records.h"
#include "test/node/records_world.h"

namespace caduceus {
namespace {

class record_publisher : public RecordsWorld {
 protected:
  roles::Deliver deliver_one(std::uint32_t i) {
    roles::Deliver made = write(doctor(), {text(i)});
    get<roles::Delivered>(doctor().identity(), made);
    return made;
  }
  std::uint64_t unpublished() { return get<roles::RecordStatus>(hospital().identity(), roles::AskRecordStatus{}).unpublished; }
};

// They waited when the backup was made, and the machine that is lost published them afterwards. Which group is a bundle's first is chance.
TEST_F(record_publisher, groups_that_are_on_chain_already_take_no_other_with_them) {
  visit();
  std::vector<roles::Deliver> before, since;
  for (std::uint32_t i = 0; i < 8; ++i) before.push_back(deliver_one(i));
  ASSERT_TRUE(until([&] { return unpublished() == 0; }));
  stop();
  change_tables([&](roles::WriteSet& step) {
    for (const roles::Deliver& one : before) roles::queue_group(step, one.group);
    roles::count(step, [&](roles::HospitalCounts& counts) { counts.unpublished += before.size(); });
  });
  sup_is_late_ = 3 * hour;  // no bundle is made, until there is one of all of them
  start();
  for (std::uint32_t i = 8; i < 10; ++i) since.push_back(deliver_one(i));
  EXPECT_EQ(unpublished(), 10U);
  sup_is_late_ = 0;
  ASSERT_TRUE(until([&] { return unpublished() == 0; }));
  for (const roles::Deliver& one : since) EXPECT_TRUE(is_published(one.group.group)) << one.group.group.slot.number;
}

}  // namespace
}  // namespace caduceus
