#include "client/hospital/hospital_audit.h"

#include <gtest/gtest.h>

#include "test/sharing.h"

namespace caduceus {
namespace {

struct HospitalAudit : testing::Test {
  Sharing world;
  roles::MemoryTables tables;
  std::vector<roles::LogEntry> entries;

  roles::AccessRequest request() { return world.ask(world.grant(world.policy()), {{1, 2}}).request(); }
  void add(roles::AccessRequest request) {
    roles::WriteSet step(tables);
    entries.push_back(roles::AccessLog(step).add(world.patient.signing.identity, std::move(request), Sharing::now));
    tables.apply(step);
  }
  std::string found() {
    const auto checked = check_chains(entries, Language::english);
    return checked ? "" : checked.error().message;
  }
};

TEST_F(HospitalAudit, finds_a_use_that_is_counted_twice) {
  const roles::AccessRequest first = request();
  add(first);
  add(request());
  EXPECT_EQ(found(), "");
  add(first);
  EXPECT_EQ(found(), "entry 3 of the audit log is invalid: its request already appears in entry 1");
}

TEST_F(HospitalAudit, finds_an_entry_that_was_left_out) {
  for (int i = 0; i < 3; ++i) add(request());
  entries.erase(entries.begin() + 1);
  EXPECT_NE(found().find("entry 3 of the audit log"), std::string::npos);
}

}  // namespace
}  // namespace caduceus
